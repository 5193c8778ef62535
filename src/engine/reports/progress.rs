//! A node's running timers and its tallies, on the simulation's clock.

use super::Reports;
use crate::explain::{RunningTimer, waits};
use crate::knob::Problem;
use crate::protocol::NodeId;
use crate::report::{Count, Detector};
use crate::sim::query::Truth;
use crate::time::Duration;
use serde::Serialize;

/// What a node is waiting for. A crashed node waits for nothing.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NodeProgress {
    /// The node's running timers, in the order in which they expire.
    pub timers: Vec<RunningTimer>,
    /// The node's counts of votes, acks and the like.
    pub tallies: Vec<Count>,
    /// The incarnation number with which the node refutes suspicions, if its protocol has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub incarnation: Option<u32>,
    /// The current φ for each monitored peer, by node index, if the node has an accrual failure detector.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub phi: Option<Vec<Option<f64>>>,
    /// The φ above which the node marks a peer dead.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub phi_threshold: Option<f64>,
}

impl Reports<'_> {
    /// Returns a node's timers and tallies.
    pub fn progress(&self, node: NodeId) -> Result<NodeProgress, Problem> {
        let world = self.present;
        crate::engine::exists(node, world.settings().nodes)?;
        if world.truth(node) == Truth::Crashed {
            return Ok(NodeProgress::default());
        }
        let (own, alarms) = (world.progress(node), world.alarms(node));
        let due = alarms.iter().filter(|(_, alarm)| !alarm.awaits);
        let due = due.map(|(at, alarm)| RunningTimer::new(&alarm.label, NodeId::NOBODY, alarm.every, *at));
        let mut timers = waits(world, node, &own, &alarms);
        timers.extend(due);
        timers.sort_by(|a, b| a.end.total_cmp(&b.end));
        let mut progress = NodeProgress { timers, tallies: own.tallies, ..NodeProgress::default() };
        match world.mechanisms().detector {
            Some(Detector::Suspicion) => progress.incarnation = world.member_version(node, node),
            Some(Detector::Phi(threshold)) => {
                let phi = |peer| world.reading(node, peer).map(|reading| (reading.value_after)(Duration::ZERO));
                (progress.phi, progress.phi_threshold) = (Some(world.nodes().map(phi).collect()), Some(threshold));
            }
            _ => {}
        }
        Ok(progress)
    }
}
