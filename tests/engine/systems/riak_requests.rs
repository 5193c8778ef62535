//! Riak's reads and writes under faults. The expectations follow riak_kv's get and put FSMs, and `riak_core_apl.erl`.

use super::cluster::{Run, System, facts, said};

const RIAK: System = System("riak");
const LAN: (&str, &str) = ("latency", "1ms");

fn holders(run: &Run, nodes: u32) -> Vec<u32> {
    facts(run, nodes, "Key “lunch”").into_iter().map(|(node, ..)| node).collect()
}

/// Returns when the only write was acknowledged, in seconds.
fn stored_at(run: &Run) -> f64 {
    let times: Vec<_> = run.log(0, usize::MAX).into_iter().filter(|line| line.text.contains("Stored under")).collect();
    assert_eq!(times.len(), 1, "{:?}", said(run));
    times[0].at_us / 1e6
}

#[test]
#[ignore = "slow"]
fn a_lone_node_hosts_every_fallback_and_hands_the_write_back() {
    let commands = ["1s isolate 1", "100s put 1 item tea", "101s get 1", "110s heal"];
    for quorum in ["2", "3"] {
        let run = RIAK.run(6, 1, &[("r", quorum), ("w", quorum), ("anti-entropy-tick", "24h")], &commands, 300);
        assert_eq!(said(&run), ["Stored under “lunch”: tea", "Value of “lunch”: tea"]);
        assert_eq!((holders(&run, 6), facts(&run, 6, "Hint").len()), (vec![4, 5, 6], 0));
    }
}

#[test]
fn two_nodes_meet_a_quorum_of_three() {
    let run = RIAK.run(2, 1, &[("r", "3"), ("w", "3")], &["1s put 1 item tea", "2s get 2"], 3);
    assert_eq!(said(&run), ["Stored under “lunch”: tea", "Value of “lunch”: tea"]);
}

/// Riak returns `insufficient_vnodes`, because a node hosts only one vnode for each partition that it owns.
#[test]
fn a_lone_node_with_one_partition_refuses_a_write_and_stores_nothing() {
    let run = RIAK.run(8, 1, &[("ring-size", "8")], &["1s isolate 1", "100s put 1 item tea"], 101);
    assert_eq!(said(&run), ["Too few replicas are available for “lunch”"]);
    assert!(holders(&run, 8).is_empty() && facts(&run, 8, "Hint").is_empty());
}

#[test]
fn a_put_goes_to_a_coordinator_that_answers() {
    let commands = ["1s isolate 4", "2s put 2 item soup"];
    assert!(stored_at(&RIAK.run(6, 1, &[], &commands, 70)) < 5.5);
    for seed in 1..=10 {
        assert!(stored_at(&RIAK.run(6, seed, &[LAN], &commands, 10)) < 2.1, "seed {seed}");
    }
}

/// The round trip exceeds the 100 ms of the mailbox check, so each coordinator is random. A fallback passes the put
/// on, possibly to the silent node again.
#[test]
fn a_put_tries_another_coordinator_after_three_seconds() {
    let run = |seed| RIAK.run(6, seed, &[("latency", "60ms")], &["1s isolate 4", "2s put 2 item soup"], 20);
    let (direct, retried): (Vec<_>, Vec<_>) = (1..=20).map(|seed| stored_at(&run(seed))).partition(|at| *at < 2.5);
    assert!(!direct.is_empty() && !retried.is_empty());
    // A failed attempt takes 3.1 s. The last takes at most a mailbox check and five messages.
    assert!(retried.iter().all(|at| (at - 2.0) % 3.1 < 0.41), "{retried:?}");
}

#[test]
fn an_accepted_put_is_not_retried_although_its_quorum_is_silent() {
    let run = RIAK.run(6, 1, &[LAN], &["1s freeze 5,6", "2s put 2 item soup"], 63);
    assert_eq!(said(&run), ["The request for “lunch” timed out after a minute"]);
    assert_eq!((holders(&run, 6), facts(&run, 6, "Hint").len()), (vec![4], 0));
}

#[test]
fn a_read_repairs_at_its_timeout_if_a_vnode_stays_silent() {
    let commands = ["1s put 4 item tea", "2s kill 5", "3s restart 5 empty", "5s freeze 6", "6s get 4"];
    let after = |seconds| holders(&RIAK.run(6, 1, &[("anti-entropy-tick", "24h")], &commands, seconds), 6);
    assert_eq!((after(65), after(67)), (vec![4, 6], vec![4, 5, 6]));
}
