//! Tells the user when a limit of the simulator has changed a run.

use super::output::note;
use super::runs_csv::Outcomes;
use crate::engine::Engine;
use crate::lab::metrics::LIMITS_REACHED;
use crate::protocol::Limit;

const WARNING: &str = "reached a limit of the simulator, so a real cluster may behave differently.";

/// Prints a note for each distinct limit.
pub fn note_each(limits: impl IntoIterator<Item = Limit>) {
    let mut named = Vec::new();
    for limit in limits {
        if !named.contains(&limit) {
            named.push(limit);
            note(format!("The run {WARNING} {}", limit.effect()));
        }
    }
}

/// Returns the limits that a recorded run has reached.
pub fn reached(run: &dyn Engine) -> Vec<Limit> {
    run.reports().map(|reports| reports.limits()).unwrap_or_default()
}

/// Returns how many of a sweep's runs have reached a limit.
pub fn count(outcomes: &[Outcomes]) -> usize {
    outcomes.iter().flatten().filter(|run| run.outcome.metric(LIMITS_REACHED) > Some(0.0)).count()
}

/// Prints a note with the number of runs that reached a limit, unless it is zero.
pub fn note_count(count: usize) {
    if count > 0 {
        note(format!("{count} of the runs {WARNING} docs/validation.md lists the limits."));
    }
}
