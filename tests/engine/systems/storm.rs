//! A gossip storm, caused by a rolling restart of a healthy cluster on 250 kbit/s links.
//!
//! Of 100 agents, nodes 1 to 3 are the servers that all join through, as with Consul's `retry_join`. A restarted agent
//! exchanges the full member list with each server: 100 entries with 87 bytes of Consul tags, or 17 kB each way with
//! headers. A server's link carries 31 kB/s ÷ 17 kB = 1.8 such exchanges per second. Faster joins queue up, and delay
//! pings, acks and refutations.
//!
//! At a fixed fraction of restarts per minute, the load grows as n². So 100 nodes on 250 kbit/s correspond to 1,000 on
//! 25 Mbit/s, and to the 4,500 of memberlist's issue 312 on 500 Mbit/s. A message takes 1 ms to handle, as on a busy
//! host.

use crate::sampling::every_nth;
use gossip_workshop::observe::{NoopObserver, Tally};
use gossip_workshop::protocols::swim::Swim;
use gossip_workshop::registry::prepare;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::Instant;

/// Restarts nodes 4 to 100 one at a time, `gap_ms` apart, on links of `capacity` bytes per second.
fn rollout(gap_ms: u64, capacity: u64, seed: u32) -> Tally {
    let mut setup = Setup { protocol: "swim".into(), nodes: "100".into(), seed: seed.to_string(), ..Setup::default() };
    let capacity = capacity.to_string();
    let knobs = [
        ("latency", "0.5ms..2ms"),
        ("contacts", "3"),
        ("metadata-bytes", "87"),
        // Compression shrinks joins to a third, so a storm would need more joins or narrower links.
        ("compression", "off"),
        ("handling", "1ms"),
        ("capacity", capacity.as_str()),
    ];
    setup.knobs.extend(knobs.map(|(name, value)| (name.to_string(), value.to_string())));
    setup.commands.push(format!("10s rolling 4-100 1 {gap_ms}ms 1s"));
    let (settings, commands) = prepare::<Swim>(&setup).expect("a scenario");
    let mut run = Simulation::<Swim, NoopObserver>::new(settings, commands).expect("prepared");
    run.advance(Instant::from_micros((50_000 + 97 * gap_ms) * 1_000), u64::MAX);
    run.tally().clone()
}

/// 250 kbit/s, in bytes per second.
const QUARTER: u64 = 31_250;

/// Returns the number of rollouts that declared a live node dead, and the longest queuing delay on a link, in seconds.
fn storms(gap_ms: u64, capacity: u64, seeds: u32) -> (usize, f64) {
    let tallies = every_nth(10, 1..=seeds).map(|seed| rollout(gap_ms, capacity, seed));
    tallies.fold((0, 0.0), |(storms, longest), tally| {
        (storms + usize::from(tally.detection.falsely_accused() > 0), tally.slowest.seconds().max(longest))
    })
}

#[test]
#[ignore = "slow"]
fn a_fast_rollout_declares_healthy_nodes_dead_and_a_slow_one_none() {
    for seed in every_nth(20, 1..=20) {
        let fast = rollout(300, QUARTER, seed);
        assert!(fast.detection.falsely_accused() > 0, "seed {seed}: nobody was taken for dead");
        // Require about one false positive per node, so that a single node's mistake does not pass.
        assert!(fast.detection.false_positives > 90, "seed {seed}: {}", fast.detection.false_positives);
        // Suspicion lasts at least 8 s, so a refutation comes too late only if links are about that far behind.
        assert!(fast.slowest.seconds() > 5.0, "seed {seed}: links were {} s behind at most", fast.slowest.seconds());
        let slow = rollout(3_000, QUARTER, seed);
        assert_eq!(slow.detection.falsely_accused(), 0, "seed {seed}");
        // The bound is 2.5 s for one exchange and its gossip, plus 0.55 s for each of the agent's two further full
        // lists.
        assert!(slow.slowest.seconds() < 3.6, "seed {seed}: links were {} s behind", slow.slowest.seconds());
        assert!(slow.deepest_inbox > 0 && fast.deepest_inbox > 0, "inboxes were in use");
    }
}

#[test]
#[ignore = "slow"]
fn false_positives_start_when_the_links_saturate() {
    // The fast rollout above needs 1.8 times the link capacity, and this one needs a third of the capacity.
    assert_eq!(storms(1_500, QUARTER, 10).0, 0);
    // With four times the capacity, the fast rollout is harmless. With a fifth, even the slow one causes a storm.
    let (wide, behind) = storms(300, 4 * QUARTER, 10);
    assert!(wide == 0 && behind < 1.0, "{wide} storms on wide links, {behind} s behind");
    assert_eq!(storms(3_000, QUARTER / 5, 5).0, every_nth(10, 1..=5).count());
}
