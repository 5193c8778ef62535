//! Describes gossiped heartbeats for drawing.

use super::{Detector, GossipedHeartbeats, List, Node, listing};
use crate::kit::phi::{self, ArrivalWindow};
use crate::kit::views::Views;
use crate::protocol::{Belief, NodeId, Reporter, Update};
use crate::report::Measure::{DetectionTime, FalseAlarms};
use crate::report::Trend::Varies;
use crate::report::listing::Listing;
use crate::report::{
    self, Card, Clocks, Direction, Fact, Impact, Mechanisms, Progress, Reading, Row, Schedule, TradeOff, Wait, common,
};
use crate::settings::Settings;
use crate::time::Duration;

const TRADE_OFFS: &[TradeOff] = &[
    common::DETECTION_NODES,
    common::DETECTION_LOSS,
    common::DETECTION_LATENCY,
    TradeOff::new("timeout", common::TIMEOUT).under(Schedule::PauseCrash),
    TradeOff::new("detector", &[Impact::gain(DetectionTime, Varies), Impact::cost(FalseAlarms, Varies)])
        .under(Schedule::LossCrash),
    common::HEARTBEAT_INTERVAL,
    common::SPREAD_NODES,
    common::SPREAD_LOSS,
    common::SPREAD_LATENCY,
];

impl Reporter<Self> for GossipedHeartbeats {
    fn mechanisms(&self, settings: &Settings) -> Mechanisms {
        let detector = match self.detector {
            Detector::Timeout(timeout) => report::Detector::Timeout(timeout),
            Detector::Normal(threshold) | Detector::Exponential(threshold) => report::Detector::Phi(threshold),
        };
        Mechanisms {
            direction: Direction::Push,
            needs_live_writer: true,
            detector: Some(detector),
            ..Mechanisms::new(settings)
        }
    }

    fn facts(&self, node: &Node) -> Vec<Fact> {
        let others = node.members.iter().enumerate().filter(|(_, member)| member.heard.beats > 0).take(super::SHOWN);
        let heard: Vec<_> = others.map(|(index, member)| (NodeId::at(index), member.heard.beats)).collect();
        let texts: Vec<_> = heard.iter().map(|(peer, beats)| format!("{peer}: {beats}")).collect();
        let peers = Fact::new("peer-heartbeats", "Peer heartbeats", texts.join(", "))
            .with_nodes(heard.iter().map(|(peer, _)| *peer))
            .with_numbers(heard.iter().map(|(_, beats)| f64::from(*beats)));
        vec![Fact::number("heartbeats", "Heartbeats", node.own.beats), peers]
    }

    fn state(&self, node: &Node) -> Option<Card> {
        let latest = |subject| Update { subject, version: node.count(subject).written };
        let updates = (1..=self.nodes).map(NodeId::new).map(latest).filter(|update| update.version > 0);
        Some(Card::new(updates.map(Row::update)))
    }

    fn contents(&self, _: NodeId, list: &List) -> Option<Card> {
        let mut card = Card::titled("Heartbeat counters");
        for (subject, count) in (1..).map(NodeId::new).zip(list.iter()) {
            card.rows.extend((count.written > 0).then(|| Row::update(Update { subject, version: count.written })));
            card.rows.extend((count.beats > 0).then(|| Row::member(subject, Belief::Unknown, Some(count.beats))));
        }
        Some(card)
    }

    fn liveness_counter(
        &self,
        _: NodeId,
        node: &Node,
        _: &Views<Belief>,
        member: NodeId,
    ) -> Option<(&'static str, u32)> {
        Some(("heartbeat", node.count(member).beats))
    }

    fn reading(&self, node: &Node, subject: NodeId, clocks: Clocks) -> Option<Reading> {
        let arrival_window = node.members.get(subject.index())?.arrival_window;
        Some(match self.detector {
            Detector::Timeout(_) => {
                arrival_window.reading(clocks.steady, |arrival_window, now| arrival_window.silence(now).seconds())
            }
            Detector::Normal(_) => arrival_window.reading(clocks.steady, ArrivalWindow::normal),
            Detector::Exponential(_) => arrival_window.reading(clocks.steady, ArrivalWindow::exponential),
        })
    }

    fn heartbeat_age(&self, node: &Node, subject: NodeId, clocks: Clocks) -> Option<Duration> {
        Some(node.members.get(subject.index())?.arrival_window.silence(clocks.steady))
    }

    /// Returns the progress of the node's timeouts, for display. An expired timeout stays listed for one more interval,
    /// because nodes check only once per interval.
    fn progress(&self, node: &Node, clocks: Clocks) -> Progress {
        let deviations = if let Detector::Normal(threshold) = self.detector { phi::deviations(threshold) } else { 0.0 };
        let peers = (1..).map(NodeId::new).zip(&node.members).filter(|(peer, _)| *peer != node.me);
        let waits = peers.filter_map(|(peer, member)| {
            let (label, limit) = match self.detector {
                Detector::Timeout(timeout) => ("heartbeat timeout", timeout),
                Detector::Normal(_) => ("phi threshold", member.arrival_window.normal_limit(deviations)),
                Detector::Exponential(threshold) => {
                    ("phi threshold", member.arrival_window.exponential_limit(threshold))
                }
            };
            let silence = member.arrival_window.silence(clocks.steady);
            (silence <= limit + self.interval).then(|| Wait::running(label, peer, limit, silence))
        });
        Progress::new(waits, [])
    }

    fn listings(&self) -> &'static [Listing] {
        listing::LISTINGS
    }

    fn trade_offs(&self) -> &'static [TradeOff] {
        TRADE_OFFS
    }
}
