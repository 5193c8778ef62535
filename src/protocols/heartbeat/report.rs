//! Describes all-to-all heartbeats for drawing.

use super::{AllToAllHeartbeats, Beat, Node, listing};
use crate::protocol::{NodeId, Reporter, Update};
use crate::report::Measure::{DetectionTime, Messages};
use crate::report::Trend::Varies;
use crate::report::listing::Listing;
use crate::report::{
    Card, Clocks, Detector, Direction, Impact, Mechanisms, Progress, Reading, Row, Schedule, TradeOff, Wait, common,
};
use crate::settings::Settings;
use crate::time::Duration;
use crate::topology::Topology;

const TRADE_OFFS: &[TradeOff] = &[
    common::DETECTION_NODES,
    common::DETECTION_LOSS,
    common::DETECTION_LATENCY,
    TradeOff::new("timeout", common::TIMEOUT).under(Schedule::PauseCrash),
    common::HEARTBEAT_INTERVAL,
    // The traffic grows with the square of the cluster's size, which a few nodes do not show.
    TradeOff::new("protocol", &[Impact::gain(DetectionTime, Varies), Impact::cost(Messages, Varies)]).needing_nodes(20),
    common::SPREAD_NODES,
    common::SPREAD_LOSS,
    common::SPREAD_LATENCY,
];

impl Reporter<Self> for AllToAllHeartbeats {
    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        Mechanisms {
            direction: Direction::Push,
            relays: false,
            detector: Some(Detector::Timeout(self.timeout)),
            ..Mechanisms::new(settings)
        }
    }

    fn contents(&self, _: NodeId, beat: &Beat) -> Option<Card> {
        let update = Update { subject: beat.sender, version: beat.written };
        Some(Card::titled("I am alive.").with((beat.written > 0).then(|| Row::update(update))))
    }

    fn reading(&self, node: &Node, subject: NodeId, clocks: Clocks) -> Option<Reading> {
        let last = node.heard[node.heard.binary_search_by_key(&subject, |heard| heard.from).ok()?].at;
        Some(Reading::silence(last.micros(), clocks.steady.since(last)))
    }

    fn heartbeat_age(&self, node: &Node, subject: NodeId, clocks: Clocks) -> Option<Duration> {
        let index = node.heard.binary_search_by_key(&subject, |heard| heard.from).ok()?;
        Some(clocks.steady.since(node.heard[index].at))
    }

    /// Returns the progress of the node's timeouts, for display. An expired timeout stays listed for one more interval,
    /// because nodes check only once per interval.
    fn progress(&self, node: &Node, clocks: Clocks) -> Progress {
        let waits = node.heard.iter().filter_map(|heard| {
            let silence = clocks.steady.since(heard.at);
            let wait = Wait::running("heartbeat timeout", heard.from, self.timeout, silence);
            (silence <= self.timeout + self.interval).then_some(wait)
        });
        Progress::new(waits, [])
    }

    fn monitors(&self, observer: NodeId, subject: NodeId, topology: &Topology) -> bool {
        topology.degree(subject) + 1 == topology.nodes() || topology.has_link(subject, observer)
    }

    fn listings(&self) -> &'static [Listing] {
        listing::LISTINGS
    }

    fn trade_offs(&self) -> &'static [TradeOff] {
        TRADE_OFFS
    }
}
