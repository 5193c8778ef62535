//! Checks Cassandra's bootstrap and schema pulls against the source of 5.0.9.

use super::cluster::{Run, advance, said};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry;
use gossip_workshop::sim::scenario::{self, VERSION};

fn run(text: &str, seconds: u64) -> Run {
    let setup = scenario::read(&format!("gossip {VERSION}; protocol cassandra; {text}")).unwrap();
    let mut run = registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{text}: {problems:?}"));
    advance(&mut run, seconds);
    run
}

fn error(run: &Run, node: u32) -> Option<String> {
    run.inspect(NodeId::new(node)).unwrap().fault
}

fn is_on_ring(run: &mut Run, node: u32) -> bool {
    run.frame(run.now()).range_node.contains(&node)
}

fn has_logged(run: &Run, text: &str) -> bool {
    run.log(0, usize::MAX).iter().any(|line| line.text.contains(text))
}

/// `StorageService.checkForEndpointCollision` makes this check right after the shadow round.
#[test]
fn a_second_join_stops_at_startup_and_works_after_a_restart() {
    let mut run = run("nodes 3; at 5s add-node; at 20s add-node; at 60s restart 5", 22);
    assert!(error(&run, 5).unwrap().starts_with("Unable to bootstrap while node 4 is joining."));
    advance(&mut run, 59);
    assert_eq!(run.status().up, 4);
    assert!(is_on_ring(&mut run, 4));
    advance(&mut run, 105);
    assert!(is_on_ring(&mut run, 5));
}

#[test]
fn a_join_during_a_decommission_stops_at_startup_and_works_after_a_restart() {
    let mut run = run("nodes 5; at 1s decommission 5; at 10s add-node; at 70s restart 6", 12);
    assert!(error(&run, 6).unwrap().starts_with("Unable to bootstrap while node 5 is leaving."));
    advance(&mut run, 115);
    assert!(is_on_ring(&mut run, 6));
}

/// `StorageService.prepareForBootstrap` checks again, also for a node that replaces itself.
#[test]
fn a_conflict_that_the_shadow_round_misses_stops_the_node_once_gossip_has_settled() {
    for (commands, node, conflict) in [
        ("at 35s add-node; at 40s add-node", 7, "node 6 is joining"),
        ("at 40s add-node; at 43s decommission 5", 6, "node 5 is leaving"),
        ("at 1s kill 5; at 30s decommission 4; at 40s restart 5 empty", 5, "node 4 is leaving"),
    ] {
        let mut run = run(&format!("nodes 5; {commands}"), 48);
        assert_eq!(error(&run, node), None, "{commands}");
        advance(&mut run, 50);
        assert!(error(&run, node).is_some_and(|error| error.contains(conflict)), "{commands}");
    }
}

/// After the shadow round come `Gossiper.waitToSettle` (5 s and three polls of 1 s) and the ring delay of 30 s.
#[test]
fn a_joining_node_streams_after_gossip_has_settled_and_a_ring_delay_has_passed() {
    let mut run = run("nodes 6; set absent 1; at 1s join 6", 40);
    assert!(!has_logged(&run, "ask-share"));
    advance(&mut run, 41);
    assert!(has_logged(&run, "ask-share"));
}

/// Follows `CassandraDaemon.validateTransportsCanStart`.
#[test]
fn a_node_serves_no_clients_until_its_bootstrap_is_complete() {
    for (start, node) in [("at 1s add-node", 6), ("at 0s kill 5; at 1s restart 5 empty", 5)] {
        let requests = format!("at 10s put {node} item soup; at 12s get {node}; at 60s put {node} item tea");
        let replies = said(&run(&format!("nodes 5; {start}; {requests}"), 62));
        assert_eq!(replies[..2], ["This node is still joining, and accepts no clients yet."; 2], "{start}");
        assert!(replies[2].starts_with("Stored"), "{replies:?}");
    }
}

/// Node 2 sees the newer schema just after 40 s. Its pull fails a minute later, in the second partition, and
/// `MigrationCoordinator.pullComplete` retries after another minute.
#[test]
fn a_failed_schema_pull_is_retried_a_minute_later() {
    let faults = "at 1s partition 1 | 2; at 35s inject 1 pizza; at 40s heal; at 70s partition 1 | 2; at 140s heal";
    let mut run = run(&format!("nodes 2; {faults}"), 160);
    assert!(!has_logged(&run, "Node 2 received “pizza”"));
    advance(&mut run, 163);
    assert!(has_logged(&run, "Node 2 received “pizza”"));
}

const DECOMMISSION: &str = "nodes 5; at 5s put 1 item soup; at 10s decommission 5; at 100s put 1 item tea";

/// `StorageService.prepareToJoin`, since CASSANDRA-8801.
#[test]
#[ignore = "slow"]
fn a_decommissioned_node_refuses_every_restart() {
    let commands = "at 200s restart 5; at 210s restart 5; at 220s set consistency one; at 221s get 5";
    let run = run(&format!("{DECOMMISSION}; {commands}"), 230);
    let error = error(&run, 5).unwrap();
    for part in ["was decommissioned", "“join”", "empty", "cassandra.override_decommission"] {
        assert!(error.contains(part), "{error}");
    }
    assert_eq!(run.status().up, 4);
}

#[test]
#[ignore = "slow"]
fn a_decommissioned_node_bootstraps_again_after_a_join_or_an_empty_restart() {
    for remedy in ["join 5", "restart 5 empty"] {
        let commands = format!("at 200s restart 5; at 210s {remedy}; at 270s kill 5; at 271s restart 5");
        let mut run = run(&format!("{DECOMMISSION}; {commands}; at 290s set consistency one; at 291s get 5"), 295);
        assert!(is_on_ring(&mut run, 5) && has_logged(&run, "ask-share"), "{remedy}");
        assert!(said(&run).last().unwrap().contains("tea"), "{remedy}: {:?}", said(&run));
    }
}

/// `leaveRing` saves `NEEDS_BOOTSTRAP` before it announces `LEFT`, and `DECOMMISSIONED` follows a ring delay later.
#[test]
#[ignore = "slow"]
fn a_node_that_crashes_during_its_decommission_bootstraps_again_only_if_it_had_left_the_ring() {
    for (crash, bootstraps) in [(20, false), (60, true)] {
        let mut run = run(&format!("{DECOMMISSION}; at {crash}s kill 5; at 200s restart 5"), 250);
        assert!(is_on_ring(&mut run, 5), "{crash}");
        assert_eq!(has_logged(&run, "ask-share"), bootstraps, "{crash}");
    }
}

/// `Gossiper.advertiseRemoving` compares only generations.
#[test]
fn a_restart_during_removenode_aborts_it_because_the_generation_changed() {
    let replies = said(&run("nodes 5; at 1s kill 5; at 40s removenode 5; at 45s restart 5", 75));
    assert_eq!(replies, ["Node 5 is still alive: its generation changed during the removal."]);
}
