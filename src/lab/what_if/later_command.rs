//! Finds a command that falls within a measured time. Such a time also depends on when that command comes.

use super::Measured;
use crate::report::{Measure, Unit};
use crate::sim::command::Timed;
use serde::Serialize;

/// The first command that falls within a measured time.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LaterCommand {
    /// The command's time, in microseconds.
    pub at: u64,
    /// The command as the setup has it.
    pub command: String,
    /// The number of runs in which any command falls within the measured time.
    pub runs: usize,
}

/// Returns the first of `commands` that comes after the start of one of a measure's `results`, and by its end.
pub fn later_command(commands: &[String], measure: Measure, results: &[Measured]) -> Option<LaterCommand> {
    // A latency is timed per request, not from one command.
    if measure.unit() != Unit::Seconds || measure == Measure::RequestLatency {
        return None;
    }
    let timed = Vec::from_iter(commands.iter().filter_map(|text| Some((Timed::parse(text).ok()?.at.micros(), text))));
    let times = Vec::from_iter(timed.iter().map(|(at, _)| *at));
    let first_within = |result: &Measured| {
        let (start, end) = interval(measure, result, &times);
        timed.iter().filter(|(at, _)| start < *at && *at <= end).min()
    };
    let found = Vec::from_iter(results.iter().filter_map(first_within));
    let (at, command) = found.iter().min()?;
    Some(LaterCommand { at: *at, command: command.to_string(), runs: found.len() })
}

/// Returns the start and the end of a measured time. `commands` are the times of the run's commands.
fn interval(measure: Measure, result: &Measured, commands: &[u64]) -> (u64, u64) {
    let Some(seconds) = result.value else { return (result.from, result.at) };
    let length = (seconds * 1e6).round() as u64;
    let latest_start = result.at.saturating_sub(length);
    // An outage is measured from the first fault, which may not be the one that causes it. Count back from the result
    // if that is when service returned: after all commands, or exactly one outage's length after one of them.
    let ends_with_result = commands.iter().all(|at| *at < result.at) || commands.contains(&latest_start);
    if measure == Measure::OutageTime && ends_with_result {
        return (latest_start, result.at);
    }
    // Some results are known only after the last command, so `at` can be later than the end.
    (result.from, result.from.saturating_add(length))
}
