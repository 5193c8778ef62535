//! The questions that actions raise, such as "who has noticed the crash?". `cases` has examples, `claims` tests each
//! statement in a fork of the run, and `random` compares live runs with replays and the lab.

mod awareness;
mod cases;
mod claims;
mod network;
mod overlap;
#[cfg(feature = "cli")]
mod own_steps;
mod random;
mod record;
mod ring;
mod rolling;
mod staged_join;
mod steps;

use gossip_workshop::engine::Engine;
use gossip_workshop::explain::{ActionQuestion, Questions};
use gossip_workshop::registry;
use gossip_workshop::sim::scenario::{self, VERSION};
use gossip_workshop::time::Instant;

fn begin(scenario: &str) -> Box<dyn Engine> {
    let setup = scenario::read(&format!("gossip {VERSION}; {scenario}")).unwrap();
    registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{scenario}: {problems:?}"))
}

fn report(run: &dyn Engine) -> Questions {
    run.reports().unwrap().questions()
}

fn latest(run: &dyn Engine) -> ActionQuestion {
    report(run).questions.remove(0)
}

fn micros(at: f64) -> Instant {
    Instant::from_micros(at as u64)
}
