//! The TCP model: single connections and whole clusters under faults, compared with real measurements.

mod clusters;
mod connection;
mod faults;
mod real_faults;
mod sender;
mod traces;

use gossip_workshop::engine::Engine;
use gossip_workshop::registry;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;

/// Runs scenario statements on the current model.
fn run(statements: &str, seconds: f64) -> Box<dyn Engine> {
    let mut run = registry::BUILTIN.begin(&scenario::read(&format!("gossip 6; {statements}")).unwrap()).unwrap();
    run_to(&mut *run, seconds);
    run
}

fn run_to(run: &mut dyn Engine, seconds: f64) {
    run.advance(Instant::from_micros((seconds * 1e6).round() as u64), u64::MAX);
}

/// Returns the times, in seconds, of the log's lines that contain `text`.
fn log(run: &dyn Engine, text: &str) -> Vec<f64> {
    let lines = run.log(0, usize::MAX).into_iter();
    lines.filter(|line| line.text.contains(text)).map(|line| line.at_us / 1e6).collect()
}
