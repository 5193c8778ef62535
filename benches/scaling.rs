//! How the cost of two expensive cases grows with the work: `cargo bench -- scaling`.

use crate::workloads::begin;
use cpu_time::ProcessTime;
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocols::dynamo::Dynamo;
use gossip_workshop::protocols::redis::Redis;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;

/// Prints one row for each case.
pub fn print() {
    let [small, large] = [1_000, 10_000].map(|nodes| crate::median((0..5).map(|_| dynamo(nodes)).collect()));
    println!("Dynamo: 10,000 nodes take {:.1} × as long as 1,000, at most 15", large / small);

    let commands = "at 5s kill 1-333,1334-1666; at 40s restart all";
    let mut run = begin::<Redis, NoopObserver>(&setup(&format!("protocol redis; nodes 2000; {commands}")));
    let [idle, _, restart] = [4_999, 39_999, 41_000].map(|millis| {
        let (start, sent) = (ProcessTime::now(), run.tally().sent);
        run.advance(Instant::from_micros(millis * 1_000), u64::MAX);
        (start.elapsed().as_secs_f64(), (run.tally().sent - sent) as f64)
    });
    let (seconds, messages) = restart;
    let ratio = seconds / messages / (idle.0 / idle.1);
    println!("Redis: restarting 666 of 2,000 nodes takes {seconds:.1} s; a message costs {ratio:.2} × an idle one");
}

/// Returns the CPU seconds for setting up a cluster and spreading one update for ten simulated seconds.
fn dynamo(nodes: u32) -> f64 {
    let start = ProcessTime::now();
    let mut run = begin::<Dynamo, NoopObserver>(&setup(&format!("protocol dynamo; nodes {nodes}; at 0s inject 1")));
    run.advance(Instant::from_micros(10_000_000), u64::MAX);
    start.elapsed().as_secs_f64()
}

fn setup(lines: &str) -> Setup {
    scenario::read(&format!("gossip 8; {lines}")).expect("a valid scenario")
}
