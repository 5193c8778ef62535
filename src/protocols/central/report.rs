//! Describes polling a central server for drawing.

use super::{Central, Message, listing};
use crate::kit::cards;
use crate::kit::table::Keys;
use crate::protocol::{NodeId, Reporter};
use crate::report::Measure::{BusiestNode, Bytes, Messages, SpreadTime};
use crate::report::Trend::{Falls, Rises, Varies};
use crate::report::listing::Listing;
use crate::report::{Caption, Card, Impact, Mechanisms, Reason, Row, TradeOff, common};
use crate::settings::Settings;

/// The server takes part in every exchange, so its load matters more than the cluster's total.
const TRADE_OFFS: &[TradeOff] = &[
    TradeOff::new(
        "nodes",
        &[
            Impact::gain(SpreadTime, Rises).unless(Reason::TimersDominate),
            Impact::cost(Messages, Rises).hidden(),
            Impact::cost(BusiestNode, Rises),
        ],
    ),
    common::SPREAD_LOSS,
    common::SPREAD_LATENCY,
    TradeOff::new("interval", &[Impact::gain(SpreadTime, Rises), Impact::cost(Bytes, Falls)]),
    TradeOff::new(
        "protocol",
        &[Impact::gain(SpreadTime, Varies), Impact::cost(Messages, Varies).hidden(), Impact::cost(BusiestNode, Varies)],
    ),
];

impl Reporter<Self> for Central {
    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        Mechanisms { gossip_interval: None, hub: Some(super::MASTER), ..Mechanisms::new(settings) }
    }

    fn captions(&self) -> &'static [Caption] {
        const CAPTIONS: &[Caption] = &[Caption::spreading("Writes go to node 1, and every other node polls it.")];
        CAPTIONS
    }

    fn contents(&self, _: NodeId, message: &Message) -> Option<Card> {
        Some(match message {
            Message::Poll(_) => Card::titled("Has anything changed?"),
            Message::Answer(updates) => cards::updates(updates, Keys::ONE),
            Message::Unchanged => Card::titled("No updates."),
            Message::Write(entry) => Card::new([Row::update(entry.update)]),
        })
    }

    fn listings(&self) -> &'static [Listing] {
        listing::LISTINGS
    }

    fn trade_offs(&self) -> &'static [TradeOff] {
        TRADE_OFFS
    }
}
