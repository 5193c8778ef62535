//! A node's running timers, on the simulation's clock.

use crate::protocol::{Alarm, NodeId};
use crate::report::Progress;
use crate::report::listing::timer_id;
use crate::sim::query::World;
use crate::time::{Duration, Instant, micros};
use serde::Serialize;

/// The id of a suspicion's timer.
pub(crate) const SUSPICION: &str = "suspicion";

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
    pub(crate) fn new(label: &str, subject: NodeId, length: Option<Duration>, end: Instant) -> Self {
        let length = length.map(|length| length.micros() as f64);
        Self { id: timer_id(label), label: label.into(), subject, length, end: micros(end) }
    }
}

/// Returns a node's running timeouts, including its suspicions. If a wait does not report its remaining time, its
/// deadline is looked up in `alarms`, and it is omitted if it is not there.
pub(crate) fn waits(
    world: &dyn World,
    node: NodeId,
    own: &Progress,
    alarms: &[(Instant, Alarm<'_>)],
) -> Vec<RunningTimer> {
    let waits = own.waits.iter().filter_map(|wait| {
        let latest = || alarms.iter().filter(|(_, alarm)| alarm.label == wait.label).map(|(at, _)| *at).max();
        let end = wait.left.map(|left| world.now() + left).or_else(latest)?;
        Some(RunningTimer::new(wait.label, wait.subject, Some(wait.length), end))
    });
    let suspicions = world.countdowns(node).into_iter().map(|countdown| RunningTimer {
        id: SUSPICION.into(),
        ..RunningTimer::new("suspicion timeout", countdown.subject, Some(countdown.longest), countdown.ends)
    });
    waits.chain(suspicions).collect()
}
