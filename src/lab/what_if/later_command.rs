//! Finds a command that falls within a measured time. Such a time also depends on when that command comes.

use super::Measured;
use crate::report::{Measure, Unit};
use crate::sim::command::Timed;
use serde::Serialize;

/// The first command that falls within a measured time.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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
    let first_within = |result: &Measured| {
        // The result of a finished spread is known only after the last command, so `at` can be later than its end.
        let end = result.value.map_or(result.at, |seconds| result.from.saturating_add((seconds * 1e6).round() as u64));
        timed.iter().filter(|(at, _)| result.from < *at && *at <= end).min()
    };
    let found = Vec::from_iter(results.iter().filter_map(first_within));
    let (at, command) = found.iter().min()?;
    Some(LaterCommand { at: *at, command: command.to_string(), runs: found.len() })
}
