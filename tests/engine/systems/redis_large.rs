//! Redis Cluster at sizes that take too long for every test run. `cargo xtask release sweeps` runs these.

use super::redis::{compare_kills, setup};
use gossip_workshop::observe::NoopObserver;
use gossip_workshop::protocols::redis::Redis;
use gossip_workshop::registry::prepare;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::Instant;

#[test]
#[ignore = "takes half a minute"]
fn larger_clusters_fail_over_as_fast_as_real_ones() {
    compare_kills(10..u32::MAX);
}

/// At this size, few nodes get failure reports from a majority in time, but such a node marks all dead nodes at once.
#[test]
#[ignore = "takes half a minute"]
fn detecting_the_crash_of_a_third_of_2000_nodes_needs_under_64_megabytes() {
    let (settings, commands) = prepare::<Redis>(&setup(2_000, 1, &[], &["2s kill 1-333,1334-1666"])).expect("a run");
    let mut run = Simulation::<Redis, NoopObserver>::new(settings, commands).expect("prepared");
    for second in 1..=35 {
        run.advance(Instant::from_micros(second * 1_000_000), u64::MAX);
        assert!(run.size() < 64_000_000, "{} bytes after {second} s", run.size());
    }
    assert!(run.tally().detection.all_noticed());
    let shards = run.shards().expect("Redis has shards");
    assert!(shards.orphaned < 333 / 2, "most win their first election: {shards:?}");
}
