//! `add-node`: a running cluster grows.

mod commands;
mod failed_joins;
mod history;
mod outside;
mod redis_joins;
mod systems;

use gossip_workshop::engine::Engine;
use gossip_workshop::registry::{self, Registry};
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;

/// Returns the protocols that accept `add-node`.
fn protocols() -> Vec<&'static str> {
    Registry::builtin().entries().iter().filter(|entry| entry.can_add_nodes).map(|entry| entry.info.name).collect()
}

fn setup(text: &str) -> Setup {
    scenario::read(&format!("gossip 7; {text}")).unwrap()
}

fn at(seconds: u64) -> Instant {
    Instant::from_micros(seconds * 1_000_000)
}

fn run(text: &str, seconds: u64) -> Box<dyn Engine> {
    let mut run = registry::BUILTIN.begin(&setup(text)).unwrap_or_else(|problems| panic!("{text}: {problems:?}"));
    run.advance(at(seconds), u64::MAX);
    run
}

fn log(run: &dyn Engine) -> Vec<String> {
    run.log(0, usize::MAX).into_iter().map(|line| line.text).collect()
}

fn has_logged(run: &dyn Engine, text: &str) -> bool {
    log(run).iter().any(|line| line.contains(text))
}
