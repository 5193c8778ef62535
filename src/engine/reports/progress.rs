//! A node's running timers and its tallies, on the simulation's clock.

use super::world::World;
use super::{Reports, Truth, micros};
use crate::knob::Problem;
use crate::protocol::{Alarm, NodeId};
use crate::report::listing::timer_id;
use crate::report::{Count, Progress};
use crate::time::{Duration, Instant};
use serde::Serialize;

/// The id of a suspicion's timer.
pub(super) const SUSPICION: &str = "suspicion";

/// What a node is waiting for. A crashed node waits for nothing.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NodeProgress {
    /// Its running timers, in the order in which they expire.
    pub timers: Vec<RunningTimer>,
    /// What it counts.
    pub tallies: Vec<Count>,
}

/// A timer that has not expired, or whose expiry the node has yet to notice.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct RunningTimer {
    /// What kind of timer it is, in kebab case.
    pub id: String,
    /// Its name.
    pub label: String,
    /// The node that it is about, or 0.
    pub subject: NodeId,
    /// Its full length in microseconds, if that is known.
    pub length: Option<f64>,
    /// When it expires.
    pub end: f64,
}

impl RunningTimer {
    pub(super) fn new(label: &str, subject: NodeId, length: Option<Duration>, end: Instant) -> Self {
        let length = length.map(|length| length.micros() as f64);
        Self { id: timer_id(label), label: label.into(), subject, length, end: micros(end) }
    }
}

/// Returns the timers by which a node waits for something. One that was set as an alarm must be among `alarms`.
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
        Ok(NodeProgress { timers, tallies: own.tallies })
    }
}
