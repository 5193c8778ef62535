//! Measures how fanout changes the time that a rumor takes to reach 1,000 nodes: `cargo run --example measure`.

use gossip_workshop::lab::Plan;
use gossip_workshop::lab::summary::Summary;
use gossip_workshop::registry::Registry;
use gossip_workshop::sim::scenario;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let registry = Registry::builtin();
    let mut setup = scenario::read("gossip 8; protocol rumor; nodes 1000; set clock rounds; at 0s inject 1")?;

    for fanout in 1..=4 {
        setup.knobs.insert("fanout".into(), fanout.to_string());
        let mut rounds = Vec::new();
        registry.trials(&setup, Plan::default(), &mut (1..=100), &mut |_seed, outcome| {
            rounds.extend(outcome.metric("rounds_to_all"));
        })?;
        let Summary { mean, p95, .. } = Summary::of(rounds).ok_or("no run reached every node")?;
        println!("fanout {fanout}: mean {mean:.1} rounds, 95th percentile {p95:.1}");
    }
    Ok(())
}
