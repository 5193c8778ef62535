//! Reports Serf's state and messages for display.

use super::members::{Kind, Status};
use super::packets::SerfPayload;
use super::{Commons, Node, Packet, Serf};
use crate::belief::Countdown;
use crate::protocol::{NodeId, Reporter};
use crate::protocols::swim::listing;
use crate::protocols::swim::report::DETECTOR;
use crate::report::listing::Listing;
use crate::report::{Card, Clocks, Fact, Mechanisms, Progress, Row, TradeOff, common};
use crate::settings::Settings;

const TRADE_OFFS: &[TradeOff] = &[
    common::DETECTION_NODES,
    common::DETECTION_LOSS,
    common::DETECTION_LATENCY,
    common::ROLLING_NODES,
    common::ROLLING_LOSS,
    common::ROLLING_LATENCY,
    common::CAPACITY,
    common::PROFILE,
    DETECTOR,
    common::SPREAD_NODES,
    common::SPREAD_LOSS,
    common::SPREAD_LATENCY,
];

impl Reporter<Self> for Serf {
    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        self.swim.mechanisms(settings)
    }

    fn countdowns(&self, node: &Node) -> Vec<Countdown> {
        self.swim.countdowns(&node.member)
    }

    fn facts(&self, node: &Node) -> Vec<Fact> {
        let (membership, events) = (node.clock.time(), node.event_clock.time());
        let clocks = Fact::new("lamport-clocks", "Lamport clocks", format!("membership {membership}, events {events}"));
        let queued = [node.intents.len(), node.events.len()];
        let queue = Fact::new("serf-queue", "Serf queue", format!("{} intents, {} events", queued[0], queued[1]));
        let mut facts = vec![
            Fact::new("agent", "Agent", node.phase),
            Fact::new("serf-members", "Serf members", node.census()),
            clocks.with_numbers([membership.into(), events.into()]),
            queue.with_numbers(queued.map(|count| count as f64)),
        ];
        facts.extend(self.swim.facts(&node.member));
        facts
    }

    fn state(&self, node: &Node) -> Option<Card> {
        let card = Card::new(node.heard.rows().iter().map(|row| Row::update(row.update)));
        Some(card.with(self.swim.state(&node.member)?.rows).with([Row::detail("Lamport time", node.clock.time())]))
    }

    fn contents(&self, _: NodeId, packet: &Packet) -> Option<Card> {
        Some(packet.card(&|node| node))
    }

    fn liveness_counter(
        &self,
        me: NodeId,
        node: &Node,
        commons: &Commons,
        member: NodeId,
    ) -> Option<(&'static str, u32)> {
        self.swim.liveness_counter(me, &node.member, &commons.member_states, member)
    }

    fn progress(&self, node: &Node, clocks: Clocks) -> Progress {
        self.swim.progress(&node.member, clocks)
    }

    /// Returns whether `me` may still contact `peer`. Serf reconnects to failed members, but not to those that have
    /// left.
    fn dials(&self, me: NodeId, node: &Node, commons: &Commons, peer: NodeId) -> bool {
        let has_failed = matches!(commons.records.get(me, peer).status(), Status::Failed);
        has_failed || self.swim.dials(me, &node.member, &commons.member_states, peer)
    }

    fn listings(&self) -> &'static [Listing] {
        listing::SERF_LISTINGS
    }

    fn trade_offs(&self) -> &'static [TradeOff] {
        TRADE_OFFS
    }
}

impl Packet {
    /// Describes the packet's contents for display. `global` maps a node ID in the gossip pool to its ID in the
    /// cluster.
    pub(crate) fn card(&self, global: &dyn Fn(NodeId) -> NodeId) -> Card {
        let card = self.memberlist.card(global).with(self.events().map(|event| Row::update(event.update)));
        match &self.serf {
            SerfPayload::Nothing => card,
            SerfPayload::State(state) => card.with([Row::detail("Lamport time", state.ltime)]),
            SerfPayload::Broadcasts(broadcasts) => card.with(broadcasts.intents.iter().map(|intent| {
                let label = if matches!(intent.kind, Kind::Join) { "Join intent" } else { "Leave intent" };
                Row { version: Some(intent.ltime), ..Row::detail(label, format!("node {}", global(intent.subject))) }
            })),
        }
    }
}
