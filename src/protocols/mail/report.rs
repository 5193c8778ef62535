//! Describes direct mail for drawing.

use super::{Mail, Message, Replica, listing};
use crate::kit::cards;
use crate::protocol::{NodeId, Reporter};
use crate::report::Measure::{LastDelivery, Messages, Missed};
use crate::report::Trend::{Falls, Flat, Rises, Varies};
use crate::report::listing::Listing;
use crate::report::{
    Caption, Card, Direction, ExchangeStep, Impact, Mechanisms, Merkle, Reason, Schedule, TradeOff, common,
};
use crate::settings::Settings;

const TRADE_OFFS: &[TradeOff] = &[
    TradeOff::new("nodes", &[Impact::gain(LastDelivery, Rises).unless(Reason::Direct), Impact::cost(Messages, Rises)]),
    common::SPREAD_LOSS,
    TradeOff::new("latency", &[Impact::cost(LastDelivery, Rises), Impact::cost(Missed, Flat)]),
    TradeOff::new("anti-entropy", &[Impact::gain(Missed, Falls), Impact::cost(Messages, Rises)])
        .under(Schedule::LossUpdate),
    common::GRACE,
    // Direct mail is the fastest and the cheapest as long as no message is lost.
    TradeOff::new("protocol", &[Impact::cost(Missed, Varies)]).under(Schedule::LossUpdate),
];

impl Reporter<Self> for Mail {
    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        Mechanisms {
            gossip_interval: None,
            direction: Direction::Push.with_repair(settings),
            ..Mechanisms::new(settings)
        }
    }

    fn captions(&self) -> &'static [Caption] {
        const CAPTIONS: &[Caption] =
            &[Caption::spreading("The writer sends the update to each of its neighbors, once.")];
        CAPTIONS
    }

    fn state(&self, node: &Replica) -> Option<Card> {
        Some(cards::table(&node.table, self.replicas.keys))
    }

    fn contents(&self, _: NodeId, message: &Message) -> Option<Card> {
        Some(match message {
            Message::Mail(entry) => cards::updates(std::slice::from_ref(entry), self.replicas.keys),
            Message::Repair(repair) => self.replicas.exchange.card(repair),
        })
    }

    fn has_exchanges(&self) -> bool {
        self.repair_armed
    }

    fn exchange_step(&self, message: &Message, receiver: Option<&Replica>) -> Option<ExchangeStep> {
        let Message::Repair(message) = message else { return None };
        Some(self.replicas.exchange.describe(message, receiver.map(|node| &node.table)))
    }

    fn merkle(&self, node: &Replica, (): &(), _: NodeId, _: &str) -> Option<Merkle> {
        self.replicas.exchange.merkle(&node.table)
    }

    fn listings(&self) -> &'static [Listing] {
        listing::LISTINGS
    }

    fn trade_offs(&self) -> &'static [TradeOff] {
        TRADE_OFFS
    }
}
