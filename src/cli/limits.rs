//! Tells the user when a limit of the simulator has changed a run.

use super::Failure;
use super::output::note;
use crate::engine::Engine;
use crate::lab::Outcome;
use crate::lab::metrics::LIMITS_REACHED;
use crate::protocol::Limit;
use crate::registry::Registry;
use crate::settings::Setup;

const WARNING: &str = "reached a limit of the simulator, so a real cluster may behave differently.";
const MANUAL: &str = "docs/validation.md lists the limits.";

/// A run is repeated to name its limits in steps of this many events, for a few seconds at most.
const STEP_EVENTS: u64 = 10_000;
const MAX_STEPS: usize = 200;

/// Names each of the limits once.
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

/// Names the limits of a bare run. Its outcome has only their number, so this repeats it until it has reached them.
pub fn note_outcome(registry: &Registry, setup: &Setup, outcome: &Outcome) -> Result<(), Failure> {
    let Some(count) = outcome.metric(LIMITS_REACHED) else { return Ok(()) };
    let mut run = registry.begin(setup)?;
    let found = (0..MAX_STEPS).find_map(|_| {
        run.advance(outcome.at, STEP_EVENTS);
        Some(reached(&*run)).filter(|limits| limits.len() >= count as usize)
    });
    match found {
        Some(limits) => note_each(limits),
        None => note(format!("The run {WARNING} {MANUAL}")),
    }
    Ok(())
}

/// Says how many of a sweep's runs have reached a limit, if any has.
pub fn note_count<'a>(outcomes: impl Iterator<Item = &'a Outcome>) {
    let column = super::relevant::index(LIMITS_REACHED);
    let count = outcomes.filter(|outcome| outcome.values[column].is_some()).count();
    if count > 0 {
        note(format!("{count} of the runs {WARNING} {MANUAL}"));
    }
}
