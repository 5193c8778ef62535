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
/// PONG, which can take a ping interval more. Until the ban ends, gossip removes the node again (Valkey issue 2788).
#[test]
fn a_forgotten_valkey_node_that_still_runs_meets_the_cluster_again() {
    for version in VALKEY {
        let mut run = run(&format!("set version {version}; set node-timeout 5s; {FORGET_6}"), 6);
        assert!(believes(&*run, &[1, 2, 3, 4, 5], 6, Belief::Unknown), "{version}");
        run.advance(at(9), u64::MAX);
        assert!(has_logged(&*run, "Node 1 marks node 6 alive"), "{version}");
        let mut seconds_as_member = 0;
        for second in 10..60 {
            run.advance(at(second), u64::MAX);
            seconds_as_member += u32::from(believes(&*run, &[1, 2, 3, 4, 5], 6, Belief::Alive));
        }
        assert_eq!(seconds_as_member, 0, "{version}");
        run.advance(at(70), u64::MAX);
        assert!(believes(&*run, &[1, 2, 3, 4, 5], 6, Belief::Alive), "{version}");
    }
}

#[test]
fn one_forget_reaches_every_node_since_redis_7_2() {
    for (settings, spreads) in [("redis-7.0", false), ("redis-7.2", true), ("valkey-9.1", true)] {
        let mut run =
            run(&format!("protocol redis; nodes 6; set version {settings}; at 1s kill 6; at 30s forget 6 at 1"), 35);
        assert_eq!(believes(&*run, &[2, 3, 4, 5], 6, Belief::Unknown), spreads, "{settings}");
        run.advance(at(200), u64::MAX);
        assert_eq!(believes(&*run, &[1], 6, Belief::Unknown), spreads, "{settings}");
    }
}

#[test]
fn a_gossiped_forget_spares_a_replicas_master_and_a_new_id() {
    let cluster = "protocol redis; nodes 6; set version redis-7.2";
    let master = run(&format!("{cluster}; at 1s forget 1 at 2; at 9s forget 1 at 3"), 10);
    assert!(believes(&*master, &[2, 3, 5, 6], 1, Belief::Unknown));
    assert!(believes(&*master, &[4], 1, Belief::Alive));
    assert!(!has_logged(&*master, "ERR Unknown node"));

    let replaced = run(&format!("{cluster}; at 1s kill 6; at 2s forget 6 at 1; at 10s meet 6 via 1"), 30);
    assert!(believes(&*replaced, &[1, 2, 3, 4, 5], 6, Belief::Alive));
}

/// `clusterCron` skips a node with the flag NOADDR.
#[test]
fn nobody_pings_a_node_whose_address_is_lost() {
    let mut run = run("protocol redis; nodes 6; at 1s kill 1; at 2s restart 1 empty", 10);
    let mut is_contacted = false;
    for second in (20..=300).step_by(10) {
        let next = run.log(0, usize::MAX).last().unwrap().index as u64 + 1;
        run.advance(at(second), u64::MAX);
        let is_ping = |text: &str| text.starts_with("ping from") && text.contains("to node 1 ");
        is_contacted |= run.log(next, usize::MAX).iter().any(|line| is_ping(&line.text));
    }
    assert!(!is_contacted);
}
