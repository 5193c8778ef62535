//! Tells the user when a saved run gives a different result because its model was corrected.

use super::report::digest;
use crate::registry::{Registry, corrections::correction};
use crate::settings::Setup;
use crate::time::Instant;

/// Longer runs are not replayed just for this check.
const MAX_EVENTS: u64 = 1_000_000;

/// Returns a note if `text` was saved with a digest that a corrected model does not reproduce.
pub fn note(registry: &Registry, text: &str, setup: &Setup) -> Option<String> {
    let correction = correction(&setup.protocol)?;
    let (at, saved) = text.lines().find_map(|line| line.strip_prefix("# stands at ")?.split_once(" us, digest "))?;
    let mut run = registry.begin(setup).ok()?;
    if run.advance(Instant::from_micros(at.parse().ok()?), MAX_EVENTS) >= MAX_EVENTS {
        return Some(format!("If an earlier release saved this run, its result may differ. {correction}"));
    }
    (digest(run.digest()) != saved.trim())
        .then(|| format!("This run's result has changed since it was saved. {correction}"))
}
