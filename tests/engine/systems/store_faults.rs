//! The data stores lose no data and follow their products' rules when faults hit joins, repairs and slow replicas.

use super::cluster::{Run, advance, facts, said};
use gossip_workshop::protocol::{Belief, NodeId};
use gossip_workshop::registry;
use gossip_workshop::sim::scenario::{self, VERSION};

fn run(text: &str, seconds: u64) -> Run {
    let setup = scenario::read(&format!("gossip {VERSION}; {text}")).unwrap();
    let mut run = registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{text}: {problems:?}"));
    advance(&mut run, seconds);
    run
}

fn cassandra(text: &str, seconds: u64) -> Run {
    run(&format!("protocol cassandra; set latency 0.2ms..1ms; {text}"), seconds)
}

fn belief(run: &Run, observer: u32, subject: u32) -> u8 {
    run.beliefs(&[observer], &[subject])[0]
}

fn fault(run: &Run, node: u32) -> Option<String> {
    let lines = run.log(0, usize::MAX).into_iter().filter(|line| line.node == NodeId::new(node));
    lines.filter_map(|line| Some(line.text.split_once("error: ")?.1.to_string())).next_back()
}

#[test]
#[ignore = "slow"]
fn a_joining_node_that_is_cut_off_loses_no_key() {
    let faults = "nodes 4; set absent 1; at 1s put 1 item soup; at 10s join 4";
    for (protocol, settings) in [("cassandra", "set consistency one"), ("dynamo", "set r 1"), ("riak", "set r 1")] {
        // Isolate the new node before it knows any peer, well before it streams, and while it requests its data.
        for (seed, cut) in [(8, "16s"), (1, "10.5s"), (2, "11.5s"), (3, "35s"), (4, "41s"), (4, "49s")] {
            let commit = if protocol == "riak" { "at 10.4s commit 1;" } else { "" };
            let text = format!(
                "protocol {protocol}; seed {seed}; {settings}; set latency 0.2ms..1ms; {faults}; {commit} \
                 at {cut} isolate 4; at 100s heal; at 300s get all"
            );
            let answers = said(&run(&text, 310));
            let reads: Vec<_> = answers.iter().rev().take(3).collect();
            assert!(reads.iter().all(|answer| answer.ends_with("soup")), "{text}: {answers:?}");
            assert!(!answers.iter().any(|answer| answer.contains("not found")), "{text}: {answers:?}");
        }
    }
}

/// `RangeStreamer` needs the replica that gives a range up. An operator can start the node again later.
#[test]
fn cassandra_refuses_to_join_while_a_displaced_replica_is_down() {
    let text = "nodes 4; set absent 1; at 10s kill 3; at 60s join 4; at 150s getendpoints 1; \
                at 160s restart 3; at 170s restart 4";
    let mut run = cassandra(text, 155);
    assert_eq!(fault(&run, 4).unwrap(), "Unable to bootstrap: node 3 must hand over a token range, but is down");
    assert!(said(&run)[0].contains("3 (down)") && !said(&run)[0].contains("4 ("), "{:?}", said(&run));
    advance(&mut run, 218);
    run.command("decommission 4").unwrap();
    assert_eq!((run.status().up, said(&run).len()), (4, 1), "only a full member can leave without an objection");
}

#[test]
#[ignore = "slow"]
fn a_cassandra_node_that_replaces_itself_needs_any_replica() {
    let text = "nodes 3; at 1s put 1 item soup; at 5s kill 2,3; at 6s restart 3 empty";
    for (faults, fails) in [
        ("", false),
        ("at 6.5s isolate 3; at 80s heal; at 90s restart 3", true),
        // The last source crashes before it is convicted, so the stream waits for it.
        ("at 38s kill 1; at 80s restart 1", false),
    ] {
        let run = cassandra(&format!("{text}; {faults}"), 130);
        assert_eq!(fault(&run, 3).is_some(), fails, "{faults}");
        assert!(facts(&run, 3, "Key").iter().any(|(node, ..)| *node == 3), "{faults}");
    }
}

#[test]
#[ignore = "slow"]
fn a_cassandra_node_that_replaces_itself_gets_its_keys_back() {
    for seed in 1..=10 {
        let faults = "at 1s put 1 item soup; at 5s kill 4; at 6s restart 4 empty";
        let run = run(&format!("protocol cassandra; nodes 8; seed {seed}; set replication-factor 8; {faults}"), 53);
        assert_eq!(facts(&run, 8, "Key").len(), 8, "seed {seed}: {:?}", fault(&run, 4));
    }
}

/// `Gossiper.getFailedBootstrapTimeout`: ten ring delays in 5.0.6, and two in 4.1.7.
#[test]
#[ignore = "slow"]
fn cassandra_remembers_a_silent_joining_node() {
    for (version, timeout) in [("5.0.6", 300), ("5.0.9", 300), ("4.1.7", 60)] {
        let text = format!("nodes 5; set absent 1; set version {version}; at 10s join 5; at 25s freeze 5");
        let mut run = cassandra(&text, 20 + timeout);
        assert_eq!(belief(&run, 1, 5), Belief::Dead as u8, "{version}");
        advance(&mut run, 32 + timeout);
        assert_eq!(belief(&run, 1, 5), Belief::Unknown as u8, "{version}");
    }
    let run = cassandra("nodes 5; set absent 1; set version 5.0.6; at 10s join 5; at 25s freeze 5; at 85s thaw 5", 90);
    assert!((1..=4).all(|observer| belief(&run, observer, 5) == Belief::Alive as u8));
}

#[test]
fn a_cassandra_repair_fails_while_a_replica_is_down() {
    let run = cassandra("nodes 3; at 1s put 1 item soup; at 10s kill 3; at 60s repair 1", 70);
    assert_eq!(said(&run).last().unwrap(), "Repair failed: node 3 is down.");
    assert!(!run.log(0, usize::MAX).iter().any(|line| line.text.starts_with("compare")));
}

/// `MUTATION_REQ` expires after `write_request_timeout`, which is 2 s. The crash rules out a hint.
#[test]
fn a_cassandra_replica_drops_an_expired_write() {
    let read = |fault: &str| {
        let text = format!("nodes 3; set consistency one; {fault}; at 9s put 1 item tea; at 9.1s kill 1; at 34s get 2");
        said(&cassandra(&format!("at 1s put 1 key warm; {text}"), 40)).pop().unwrap()
    };
    let (kept, dropped) = ("Value of “lunch”: tea", "Key “lunch” not found");
    assert_eq!(read("at 9s delay 1 > 2 20s"), dropped);
    assert_eq!(read("at 9s delay 1 > 2 1.5s"), kept);
    assert_eq!(read("at 9s freeze 2; at 12s thaw 2"), dropped);
    assert_eq!(read("at 9s freeze 2; at 10s thaw 2"), kept);
    assert_eq!(read("at 0s drift 2 +50%; at 0s clock 2 +60s"), kept, "only the time in transit counts");
}

/// `ClientState.getTimestamp` returns one more than the last timestamp while the clock is behind it.
#[test]
fn a_cassandra_coordinator_keeps_the_order_of_its_writes_when_its_clock_goes_back() {
    let writes = "at 1s clock 1 +1h; at 2s put 1 item tea; at 3s clock 1 -1h; at 4s put 1 item soup";
    let run = cassandra(&format!("nodes 3; {writes}; at 5s get 2"), 6);
    assert_eq!(said(&run).last().unwrap(), "Value of “lunch”: soup");
}

#[test]
fn the_only_valkey_primary_is_a_majority_by_itself() {
    for (version, expected) in [
        ("redis-7.0", Belief::Suspect),
        ("valkey-8.1", Belief::Dead),
        ("valkey-9.0", Belief::Dead),
        ("valkey-9.1", Belief::Dead),
    ] {
        let text = format!("protocol redis; nodes 2; set masters 1; set version {version}");
        let run = run(&format!("{text}; at 20s kill 2"), 50);
        assert_eq!(belief(&run, 1, 2), expected as u8, "{version}");
    }
    let replica = run("protocol redis; nodes 2; set masters 1; set version valkey-8.1; at 20s kill 1", 50);
    assert_eq!(belief(&replica, 2, 1), Belief::Suspect as u8, "a replica has no vote");
}

/// This check was added by CASSANDRA-12510.
#[test]
#[ignore = "slow"]
fn a_decommission_below_the_replication_factor_needs_force() {
    for (text, up, refusal) in [
        ("nodes 3; at 1s put 1 item tea; at 5s decommission 3", 3, Some("RF = 3, N = 3")),
        ("nodes 3; at 5s decommission 3 force", 2, None),
        ("nodes 4; at 5s decommission 4; at 80s decommission 3", 3, Some("RF = 3, N = 3")),
        ("nodes 4; set absent 1; at 5s decommission 3", 3, Some("RF = 3, N = 3")),
        ("nodes 2; at 5s decommission 2 force; at 80s decommission 1 force", 1, Some("No other node")),
    ] {
        let run = cassandra(text, 160);
        let reply = said(&run).pop().unwrap_or_default();
        assert_eq!(run.status().up, up, "{text}");
        assert!(refusal.map_or(reply.is_empty(), |refusal| reply.contains(refusal)), "{text}: {reply}");
    }
}
