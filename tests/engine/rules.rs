//! Tests for the rules in the index of `docs/architecture.md` that no comparison with a paper or a product covers.

use gossip_workshop::engine::Engine;
use gossip_workshop::registry;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;
use std::collections::BTreeMap;

fn run(statements: &str, seconds: u64) -> Box<dyn Engine> {
    let setup = scenario::read(&format!("gossip 7; {statements}")).unwrap();
    let mut run = registry::BUILTIN.begin(&setup).unwrap();
    run.advance(Instant::from_micros(seconds * 1_000_000), u64::MAX);
    run
}

/// Asserts that `count` is within four standard deviations of the mean of a binomial distribution.
#[track_caller]
fn assert_binomial(count: f64, trials: f64, probability: f64) {
    let mean = trials * probability;
    let deviation = (mean * (1.0 - probability)).sqrt();
    assert!((count - mean).abs() <= 4.0 * deviation, "{count} of {trials}, but expected about {mean}");
}

#[test]
fn a_restarted_node_keeps_its_updates_but_stops_spreading_them() {
    // Node 1 is isolated, so it is the only sender, and cannot learn the update again.
    let spreading = "nodes 4; set stop sends; set k 100; at 0s isolate 1; at 0s inject 1";
    let killed = format!("{spreading}; at 3s kill 1");
    let sent_before_crash = run(&killed, 4).status().sent;
    assert!(run(spreading, 10).status().sent > sent_before_crash, "without a crash, it keeps sending");

    let restarted = run(&format!("{killed}; at 4s restart 1"), 10).status();
    assert_eq!(restarted.knows, 1);
    assert_eq!(restarted.sent, sent_before_crash);

    let wiped = run(&format!("{killed}; at 4s restart 1 empty"), 10).status();
    assert_eq!(wiped.knows, 0);
}

#[test]
fn anti_entropy_picks_each_neighbor_equally_often() {
    const ROUNDS: u32 = 300;
    // With these settings, an exchange is a single message.
    let cluster = "protocol anti-entropy; nodes 4; set compare full; set mode push";
    for (topology, neighbors) in [("mesh", 3_u32), ("ring", 2)] {
        let log = run(&format!("{cluster}; topology {topology}"), u64::from(ROUNDS)).log(0, usize::MAX);
        let mut exchanges = BTreeMap::new();
        for line in log.iter().filter(|line| line.kind == "message") {
            *exchanges.entry((line.peer.number(), line.node.number())).or_insert(0_u32) += 1;
        }
        assert_eq!(exchanges.len(), 4 * neighbors as usize, "{topology}: {exchanges:?}");
        for count in exchanges.into_values() {
            assert_binomial(f64::from(count), f64::from(ROUNDS), 1.0 / f64::from(neighbors));
        }
    }
}

#[test]
fn the_network_loses_the_configured_share_of_packets() {
    let status = run("nodes 20; set stop never; set loss 30%; at 0s inject all", 100).status();
    assert!(status.sent >= 1_000.0);
    assert_binomial(status.lost, status.sent, 0.3);
}

#[test]
#[ignore = "slow"]
fn the_redis_replica_with_more_data_is_elected_first() {
    // Nodes 4 and 7 replicate node 1. The one that is cut off misses the write at 10 s.
    let cluster = "protocol redis; nodes 9; set masters 3; set node-timeout 5s";
    for (behind, ahead) in [(4, 7_u32), (7, 4)] {
        for seed in 1..=4 {
            let statements = format!("{cluster}; seed {seed}; at 1s cut 1 | {behind}; at 15s kill 1");
            let log = run(&statements, 30).log(0, usize::MAX);
            let takeovers = log.iter().filter(|line| line.kind == "takeover");
            let elected: Vec<u32> = takeovers.map(|line| line.node.number()).collect();
            assert_eq!(elected, [ahead], "{statements}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_connection_limit_holds_for_more_than_65535_contacts_in_a_round() {
    let star = "nodes 70000; topology star; set mode pull; set clock rounds; set limit 1; at 0s inject 1";
    let (small, large) = (run(&star.replace("70000", "100"), 2).status(), run(star, 2).status());
    assert!(small.knows > 1);
    assert_eq!(large.knows, small.knows);
}
