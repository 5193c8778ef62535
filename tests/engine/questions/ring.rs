//! The walk around a store's ring, in whose order the stage places the nodes.

use super::{begin, report};
use gossip_workshop::engine::Engine;
use gossip_workshop::time::{Duration, Instant};
use serde_json::Value;

const STORES: [&str; 3] = ["dynamo", "riak", "cassandra"];

fn at(run: &mut dyn Engine, millis: u64) -> Value {
    run.advance(Instant::ZERO + Duration::from_millis(millis), u64::MAX);
    serde_json::to_value(report(run)).unwrap()
}

fn numbers(list: &Value) -> Vec<u64> {
    list.as_array().expect("a list of nodes").iter().map(|node| node.as_u64().unwrap()).collect()
}

fn ring_of(store: &str, nodes: u32) -> Vec<u64> {
    numbers(&at(&mut *begin(&format!("protocol {store}; nodes {nodes}")), 0)["ring"]["nodes"])
}

#[test]
fn every_member_is_on_the_ring_and_the_replicas_come_first() {
    for store in STORES {
        for nodes in 5..=15_u64 {
            let report = at(&mut *begin(&format!("protocol {store}; nodes {nodes}; at 0s put 1")), 2_000);
            let mut ring = numbers(&report["ring"]["nodes"]);
            assert_eq!(ring[..3], numbers(&report["questions"][0]["store"]["replicas"]), "{store} {nodes}");
            assert_eq!(numbers(&report["ring"]["walk"]), ring[..3]);
            ring.sort_unstable();
            assert_eq!(ring, Vec::from_iter(1..=nodes), "{store}");
        }
    }
    for scenario in ["protocol dynamo; nodes 16", "protocol redis; nodes 6", "protocol swim; nodes 6"] {
        assert!(at(&mut *begin(scenario), 0)["ring"].is_null(), "{scenario}");
    }
}

#[test]
fn a_sloppy_quorum_walks_on_to_the_holder_of_a_hint() {
    // Dynamo 2007, section 4.6: the next healthy node on the ring takes the write. Cassandra's coordinator keeps it.
    for (store, length) in [("dynamo", 4), ("riak", 4), ("cassandra", 3)] {
        let ring = ring_of(store, 8);
        let (dead, writer) = (ring[2], ring[6]);
        let commands = format!("at 1s kill {dead}; at 100s put {writer}; at 120s restart {dead}");
        let mut run = begin(&format!("protocol {store}; nodes 8; {commands}"));
        let report = at(&mut *run, 110_000);
        let copies = report["questions"][0]["store"]["copies"].as_array().unwrap().clone();
        let holder = copies.iter().find(|copy| copy["hints"][0]["owner"] == dead).expect("a hint")["node"].clone();
        assert_eq!(holder, if length == 4 { ring[3] } else { writer }, "{store}");
        assert_eq!(numbers(&report["ring"]["walk"]), ring[..length], "{store}");
        assert_eq!(numbers(&at(&mut *run, 400_000)["ring"]["walk"]), ring[..3], "{store} after the handoff");
    }
}

#[test]
fn an_isolated_node_is_the_fallback_of_every_replica() {
    let report = at(&mut *begin("protocol riak; nodes 8; at 1s isolate 2; at 100s put 2"), 105_000);
    assert_eq!(numbers(&report["ring"]["walk"]).last(), Some(&2));
}

#[test]
fn faults_and_other_keys_move_no_node() {
    for store in STORES {
        let key = if store == "dynamo" { "cart" } else { "key" };
        let commands = format!(
            "at 1s put 2 {key} party; at 3s kill 1-2; at 6s restart 1 empty; at 9s partition 1-3 | 4-8; \
             at 12s freeze 4; at 40s heal; at 42s kill 3-8; at 44s restart 5 empty; at 46s kill all; at 50s restart all"
        );
        let mut run = begin(&format!("protocol {store}; nodes 8; {commands}"));
        // A Cassandra node that has lost its disk joins again, and has no tokens meanwhile.
        let staying = |ring: Vec<u64>| Vec::from_iter(ring.into_iter().filter(|id| store != "cassandra" || *id != 5));
        let ring = staying(ring_of(store, 8));
        for millis in (0..70_000).step_by(250) {
            assert_eq!(staying(numbers(&at(&mut *run, millis)["ring"]["nodes"])), ring, "{store} at {millis} ms");
        }
    }
}

#[test]
fn another_key_has_a_walk_only_if_it_meets_the_nodes_in_their_order() {
    let mut hidden = 0;
    for store in STORES {
        for name in ["party", "a", "b", "c"] {
            let key = if store == "dynamo" { "cart" } else { "key" };
            let report = at(&mut *begin(&format!("protocol {store}; nodes 8; at 0s put 2 {key} {name}")), 2_000);
            let (ring, walk) = (numbers(&report["ring"]["nodes"]), numbers(&report["ring"]["walk"]));
            if walk.is_empty() {
                hidden += 1;
                continue;
            }
            assert_eq!(walk, numbers(&report["questions"][0]["store"]["replicas"]));
            assert!(ring.repeat(2).windows(3).any(|neighbors| neighbors == walk), "{store} {name}");
        }
    }
    assert!(hidden > 0, "with several tokens per node, other keys meet the nodes in another order");
}

#[test]
fn a_new_node_is_on_the_ring_only_once_it_has_tokens() {
    for store in STORES {
        let mut run = begin(&format!("protocol {store}; nodes 6; at 1s add-node"));
        assert_eq!(numbers(&at(&mut *run, 1_001)["ring"]["nodes"]), ring_of(store, 6), "{store}");
        assert!(numbers(&at(&mut *run, 600_000)["ring"]["nodes"]).contains(&7), "{store}");
    }
    // Riak's claimant commits a join only when every member has seen it.
    let mut run = begin("protocol riak; nodes 6; at 0s kill 4; at 1s add-node");
    assert_eq!(numbers(&at(&mut *run, 600_000)["ring"]["nodes"]), ring_of("riak", 6));
}
