//! A run's story, the summary of its actions and their results. `snapshots` has examples, `cases` has stories that
//! were once misleading, `oracle` checks stories against the log, `outage_causes` checks takeovers against the frames,
//! and `stage` checks which action a question is timed from.

#[cfg(feature = "cli")]
mod cases;
#[cfg(feature = "cli")]
mod edge_cases;
#[cfg(feature = "cli")]
mod failovers;
#[cfg(feature = "cli")]
mod lookups;
#[cfg(feature = "cli")]
mod merges;
#[cfg(feature = "cli")]
mod operators;
mod oracle;
mod outage_causes;
#[cfg(feature = "cli")]
mod outcomes;
#[cfg(feature = "cli")]
mod overlaps;
#[cfg(feature = "cli")]
mod rolling;
#[cfg(feature = "cli")]
mod snapshots;
mod stage;

use gossip_workshop::engine::Engine;
use gossip_workshop::explain::Story;
use gossip_workshop::registry;
use gossip_workshop::sim::scenario::{self, VERSION};

fn begin(scenario: &str) -> Box<dyn Engine> {
    let setup = scenario::read(&format!("gossip {VERSION}; {scenario}")).unwrap();
    registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{scenario}: {problems:?}"))
}

fn story(run: &dyn Engine) -> Story {
    run.reports().unwrap().story()
}
