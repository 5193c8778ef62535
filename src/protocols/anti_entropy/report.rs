//! Describes anti-entropy for drawing.

use super::{AntiEntropy, Replica, listing};
use crate::kit::cards;
use crate::kit::content::{self, Content, Merged};
use crate::kit::repair::Message;
use crate::protocol::{NodeId, Reporter, Update};
use crate::report::Measure::{Bytes, LostWrites, Messages, MessagesPerNode, SpreadTime};
use crate::report::Trend::{Falls, Ranked, Rises, Varies};
use crate::report::listing::Listing;
use crate::report::{Caption, Card, Direction, ExchangeStep, Impact, Mechanisms, Merkle, Reason, TradeOff, common};
use crate::settings::Settings;

const TRADE_OFFS: &[TradeOff] = &[
    TradeOff::new(
        "nodes",
        &[Impact::gain(SpreadTime, Rises), Impact::cost(Messages, Rises), Impact::cost(MessagesPerNode, Varies)],
    ),
    common::SPREAD_LOSS,
    common::SPREAD_LATENCY,
    common::SPREAD_TOPOLOGY,
    TradeOff::new("mode", &[Impact::gain(SpreadTime, Ranked(common::MODES)), Impact::cost(Bytes, Varies)]),
    TradeOff::new(
        "compare",
        &[
            Impact::gain(Bytes, Ranked(&["merkle", "full"])),
            Impact::cost(SpreadTime, Ranked(&["full", "merkle"])).unless(Reason::CpuNotModeled),
        ],
    )
    .with_settings(&[("keys", "100"), ("preload", "true")]),
    TradeOff::new(
        "merge",
        &[
            Impact::gain(LostWrites, Ranked(&["union", "newest"])),
            // The model keeps sending the losing write, which a real register drops.
            Impact::cost(Bytes, Ranked(&["newest", "union", "or-set"])).except_for("last-writer"),
        ],
    ),
    TradeOff::new("interval", &[Impact::gain(SpreadTime, Rises), Impact::cost(Messages, Falls)]),
    common::GRACE,
];

impl Reporter<Self> for AntiEntropy {
    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        Mechanisms { direction: Direction::new(settings, "mode"), ..Mechanisms::new(settings) }
    }

    fn captions(&self) -> &'static [Caption] {
        const CAPTIONS: &[Caption] = &[
            Caption::spreading("Each round, every node pushes its data to a random peer.").when(&[("mode", "push")]),
            Caption::spreading("Each round, every node pulls data from a random peer.").when(&[("mode", "pull")]),
            Caption::spreading("Each round, every node exchanges data with a random peer.")
                .when(&[("mode", "push-pull")]),
            Caption::neighbors("Each round, every node pushes its data to a neighbor.").when(&[("mode", "push")]),
            Caption::neighbors("Each round, every node pulls data from a neighbor.").when(&[("mode", "pull")]),
            Caption::neighbors("Each round, every node exchanges data with a neighbor.").when(&[("mode", "push-pull")]),
        ];
        CAPTIONS
    }

    fn state(&self, node: &Replica) -> Option<Card> {
        Some(cards::table(&node.table, self.replicas.keys))
    }

    fn contents(&self, _: NodeId, message: &Message<Content>) -> Option<Card> {
        Some(self.replicas.exchange.card(message))
    }

    fn has_exchanges(&self) -> bool {
        true
    }

    fn exchange_step(&self, message: &Message<Content>, receiver: Option<&Replica>) -> Option<ExchangeStep> {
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

    fn retains(&self, node: &Replica, write: Update) -> Option<bool> {
        // A sum does not name its increments, and discards none.
        if let Some(Merged::Counter(_)) = content::sum(node.table.rows().iter().map(|row| &row.payload)) {
            return Some(node.knows(write));
        }
        let card = self.state(node)?;
        Some(card.rows.iter().flat_map(|row| &row.items).any(|item| item.write == Some(write)))
    }
}
