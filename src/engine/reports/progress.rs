//! A node's running timers and its tallies, on the simulation's clock.

use super::world::World;
use super::{Reports, Truth, micros};
use crate::knob::Problem;
use crate::protocol::{Alarm, NodeId};
use crate::report::listing::timer_id;
use crate::report::{Count, Detector, Progress};
use crate::time::{Duration, Instant};
use serde::Serialize;

/// The id of a suspicion's timer.
pub(super) const SUSPICION: &str = "suspicion";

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

/// A timer that has not expired, or whose expiry the node has yet to notice.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct RunningTimer {
    /// The kind of timer, in kebab case.
    pub id: String,
    /// The timer's display name.
    pub label: String,
    /// The node that the timer is about, or 0.
    pub subject: NodeId,
    /// The timer's full length in microseconds, if that is known.
    pub length: Option<f64>,
    /// When the timer expires, in microseconds.
    pub end: f64,
}

impl RunningTimer {
    pub(super) fn new(label: &str, subject: NodeId, length: Option<Duration>, end: Instant) -> Self {
        let length = length.map(|length| length.micros() as f64);
        Self { id: timer_id(label), label: label.into(), subject, length, end: micros(end) }
    }
}

/// Returns a node's running timeouts, including its suspicions. If a wait does not report its remaining time, its
/// deadline is looked up in `alarms`, and it is omitted if it is not there.
pub(super) fn waits(
    world: &dyn World,
    node: NodeId,
    own: &Progress,
    alarms: &[(Instant, Alarm<'_>)],
) -> Vec<RunningTimer> {
    let waits = own.waits.iter().filter_map(|wait| {
        let latest = || alarms.iter().filter(|(_, alarm)| alarm.says == wait.label).map(|(at, _)| *at).max();
        let end = wait.left.map(|left| world.now() + left).or_else(latest)?;
        Some(RunningTimer::new(wait.label, wait.subject, Some(wait.length), end))
    });
    let suspicions = world.countdowns(node).into_iter().map(|countdown| RunningTimer {
        id: SUSPICION.into(),
        ..RunningTimer::new("suspicion timeout", countdown.subject, Some(countdown.longest), countdown.ends)
    });
    waits.chain(suspicions).collect()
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
        let due = due.map(|(at, alarm)| RunningTimer::new(&alarm.says, NodeId::NOBODY, alarm.every, *at));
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
