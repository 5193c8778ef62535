//! Joins in Redis 7.0.15 (`cluster.c`) and Valkey (`cluster_legacy.c`).

use super::{at, has_logged, run};
use gossip_workshop::engine::Engine;
use gossip_workshop::protocol::Belief;
use gossip_workshop::time::Duration;

const VALKEY: [&str; 3] = ["valkey-8.1", "valkey-9.0", "valkey-9.1"];
const FORGET_6: &str = "protocol redis; nodes 6; at 1s forget 6 at 1-5";

fn believes(run: &dyn Engine, observers: &[u32], subject: u32, belief: Belief) -> bool {
    run.beliefs(observers, &[subject]).iter().all(|found| *found == belief as u8)
}

/// `clusterProcessGossipSection` creates a node with its gossiped flags. In six of six real joins, the new node showed
/// FAIL at once.
#[test]
#[ignore = "slow"]
fn a_new_node_adopts_a_gossiped_fail_flag() {
    for seed in 1..=5 {
        let scenario = "at 1s kill 3; at 30s add-node via 1; at 50s restart 3";
        let mut run = run(&format!("protocol redis; nodes 6; seed {seed}; {scenario}"), 30);
        while believes(&*run, &[7], 3, Belief::Unknown) && run.now() < at(45) {
            run.advance(run.now() + Duration::from_millis(10), u64::MAX);
        }
        assert!(believes(&*run, &[7], 3, Belief::Dead), "seed {seed}");
        run.advance(at(52), u64::MAX);
        assert!(believes(&*run, &[7], 3, Belief::Alive), "seed {seed}");
    }
}

/// With two of three masters down, there is no majority to turn PFAIL into FAIL.
#[test]
fn a_new_node_adopts_a_gossiped_pfail_flag() {
    let run = run("protocol redis; nodes 6; at 1s kill 2,3; at 40s add-node via 1", 41);
    assert!(has_logged(&*run, "Node 7 suspects node 3 (reported by node 1)"));
    assert!(!has_logged(&*run, "Node 7 marks node 3 alive"));
}

/// `clusterStartHandshake` rejects a MEET only if a handshake with that node is already in progress.
#[test]
fn a_second_meet_repairs_one_sided_membership() {
    let mut run = run(&format!("{FORGET_6}; at 70s meet 6 via 1"), 69);
    assert!(believes(&*run, &[1, 2, 3, 4, 5], 6, Belief::Unknown));
    run.advance(at(71), u64::MAX);
    assert!(believes(&*run, &[1], 6, Belief::Alive));
    run.advance(at(85), u64::MAX);
    assert!(believes(&*run, &[1, 2, 3, 4, 5], 6, Belief::Alive));
}

/// The handshake has a link of its own, so neither its start nor its timeout affects the existing one.
#[test]
fn meeting_a_member_does_no_harm() {
    let published = run("protocol redis; nodes 6; at 1s meet 2 via 1; at 1s inject 2", 2);
    assert_eq!(published.reports().unwrap().questions().questions[0].yes, 6);
    let expired = run("protocol redis; nodes 6; at 1s kill 4; at 2s meet 2 via 4; at 40s restart 4", 41);
    assert!(believes(&*expired, &[2], 4, Belief::Alive));
}

/// See Valkey pull requests 461 and 1307. The contact crashes after answering the MEET, at each stage of its own
/// handshake.
#[test]
#[ignore = "slow"]
fn valkey_repeats_its_meet_after_the_contact_restarts() {
    for version in VALKEY {
        for crash in (1_100..=1_400).step_by(50) {
            let faults = format!("at 1s add-node via 1; at {crash}ms kill 1; at 3s restart 1");
            let run = run(&format!("protocol redis; nodes 6; set version {version}; set latency 20ms; {faults}"), 45);
            assert!(believes(&*run, &[1, 2, 3, 4, 5, 6], 7, Belief::Alive), "{version}, crash at {crash} ms");
        }
    }
}

/// A real Valkey 9.1.0 with this timeout sent its first MEET 5.1 s after it was forgotten. The model first needs a
/// PONG, which can take a ping interval more.
#[test]
fn a_forgotten_valkey_node_that_still_runs_meets_the_cluster_again() {
    for version in VALKEY {
        let mut run = run(&format!("set version {version}; set node-timeout 5s; {FORGET_6}"), 6);
        assert!(believes(&*run, &[1, 2, 3, 4, 5], 6, Belief::Unknown), "{version}");
        run.advance(at(9), u64::MAX);
        assert!(believes(&*run, &[1, 2, 3, 4, 5], 6, Belief::Alive), "{version}");
    }
}
