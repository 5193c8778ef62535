//! How each protocol integrates a node added with `add-node`.

use super::{at, has_logged, log, protocols, run};
use gossip_workshop::engine::Engine;
use gossip_workshop::protocol::{Belief, NodeId};
use gossip_workshop::time::Duration;

const WITH_MEMBERSHIP: [&str; 7] = ["swim", "serf", "consul", "redis", "dynamo", "cassandra", "riak"];

fn is_known_to_all(run: &dyn Engine, node: u32) -> bool {
    let others = Vec::from_iter((1..=run.status().nodes).filter(|other| *other != node));
    run.beliefs(&others, &[node]).iter().all(|belief| *belief == Belief::Alive as u8)
}

fn has_ranges(run: &dyn Engine, node: u32) -> bool {
    run.frame(run.now()).range_node.contains(&node)
}

#[test]
#[ignore = "slow"]
fn a_new_node_starts_empty_and_catches_up_only_if_updates_still_spread() {
    for (settings, catches_up) in [
        ("protocol rumor; set stop never", true),
        ("protocol rumor; set stop counter", false),
        ("protocol rumor; set stop counter; at 40s anti-entropy on", true),
        ("protocol rumor; set stop never; set clock rounds", true),
        ("protocol anti-entropy; set preload true", true),
        ("protocol mail", false),
        ("protocol mail; set anti-entropy on", true),
        ("protocol central", true),
    ] {
        let mut run = run(&format!("{settings}; at 0s inject 1; at 30s add-node"), 30);
        assert!(run.inspect(NodeId::new(5)).unwrap().known.is_empty(), "{settings}");
        run.seek(at(120));
        assert_eq!(run.inspect(NodeId::new(5)).unwrap().heard_at.is_some(), catches_up, "{settings}");
    }
}

/// Each node's value is its number.
#[test]
fn the_average_moves_to_include_the_new_value() {
    for (seconds, average) in [(59, 2.5), (120, 3.0)] {
        let estimates = run("protocol push-sum; at 60s add-node", seconds).reports().unwrap().estimates();
        assert_eq!(estimates.true_value, Some(average));
        assert!(estimates.estimates.iter().all(|estimate| (estimate - average).abs() < 1e-3), "{estimates:?}");
    }
}

/// The means may differ by three standard errors, and by the step at which they are sampled.
#[test]
#[ignore = "slow"]
fn an_added_node_becomes_known_as_fast_as_an_initially_absent_one() {
    const STEP: Duration = Duration::from_millis(10);
    for protocol in WITH_MEMBERSHIP {
        let join = if protocol == "redis" { "meet" } else { "join" };
        let reserved = format!("nodes 13; set absent 1; at 3s {join} 13");
        let [added, reserved] = ["nodes 12; at 3s add-node", &reserved].map(|text| {
            let times = Vec::from_iter((1..=100).map(|seed| {
                let mut run = run(&format!("protocol {protocol}; seed {seed}; {text} via 2"), 3);
                while !is_known_to_all(&*run, 13) {
                    assert!(run.now() < at(200), "{protocol}, seed {seed}: {text}");
                    run.advance(run.now() + STEP, u64::MAX);
                }
                run.now().since(at(3)).seconds()
            }));
            let mean = times.iter().sum::<f64>() / 100.0;
            (mean, times.iter().map(|time| (time - mean).powi(2)).sum::<f64>() / 99.0 / 100.0)
        });
        println!("{protocol}: added {:.2} s, reserved {:.2} s", added.0, reserved.0);
        assert!((added.0 - reserved.0).abs() <= 3.0 * (added.1 + reserved.1).sqrt() + STEP.seconds(), "{protocol}");
    }
}

#[test]
#[ignore = "slow"]
fn a_single_node_grows_into_a_cluster() {
    for protocol in protocols() {
        let additions: String = (1..=4).map(|node| format!("at {}s add-node via {node}; ", 60 * node - 60)).collect();
        let run = run(&format!("protocol {protocol}; nodes 1; {additions}"), 300);
        run.audit().unwrap();
        assert_eq!(run.status().up, 5, "{protocol}");
        assert!(!WITH_MEMBERSHIP.contains(&protocol) || (1..=5).all(|node| is_known_to_all(&*run, node)), "{protocol}");
    }
}

#[test]
#[ignore = "slow"]
fn a_thousand_swim_nodes_learn_of_a_new_one_and_of_its_crash() {
    let mut run = run("protocol swim; nodes 1000; at 1s add-node; at 6s kill 1001", 5);
    assert!(is_known_to_all(&*run, 1_001));
    run.seek(at(35));
    assert_eq!(run.beliefs(&[1, 500], &[1_001]), [Belief::Dead as u8; 2]);
}

#[test]
fn a_new_redis_node_has_no_slots() {
    let run = run("protocol redis; nodes 6; at 1s add-node", 60);
    assert!(is_known_to_all(&*run, 7) && has_ranges(&*run, 1) && !has_ranges(&*run, 7));
}

#[test]
fn riak_names_what_blocks_the_commit_and_commits_afterward() {
    assert!(has_logged(&*run("protocol riak; nodes 5; at 1s add-node via 2", 5), "Plan committed"));
    for dead in [3, 1] {
        let reason = format!("Cannot commit until node {dead} is reachable");
        let mut run =
            run(&format!("protocol riak; nodes 5; at 1s kill {dead}; at 2s add-node; at 30s restart all"), 29);
        assert!(has_logged(&*run, &reason) && !has_ranges(&*run, 6), "{reason}");
        run.seek(at(120));
        assert!(has_ranges(&*run, 6), "{reason}");
    }
}

/// Writes continue before, during and after three joins, so that some keys move off all of their original replicas.
#[test]
#[ignore = "slow"]
fn a_store_hands_over_part_of_its_ring_and_loses_no_acknowledged_write() {
    for (protocol, key) in [("cassandra", "key"), ("dynamo", "cart"), ("riak", "key")] {
        for (seed, faults) in (1..=12).zip(
            ["", "set loss 10%", "at 12s isolate 5; at 25s heal", "at 9s partition 1,2 | 3,4; at 20s heal"]
                .iter()
                .cycle(),
        ) {
            // A joining Cassandra node exits if it learns of another join, so only joins that start together can
            // overlap.
            let last = if protocol == "cassandra" { "70s" } else { "72s" };
            let joins = format!("at 10s add-node; at 70s add-node via 2; at {last} add-node via 3; at 200s set loss 0");
            // Under packet loss, one of the two joins may still start too late and exit, so restart both nodes.
            let text = format!("protocol {protocol}; seed {seed}; {faults}; {joins}; at 130s restart 6-7");
            let mut run = run(&text, 0);
            let mut acknowledged = Vec::new();
            for index in 0..40 {
                run.seek(at(3 * index));
                let reply = request(&mut *run, &format!("put {} item soup {key} k{index}x", 1 + index % 4), index);

                acknowledged.extend(reply.contains("soup").then_some(index));
            }
            run.seek(at(500));
            assert!(acknowledged.len() >= 20 && (5..=7).all(|node| has_ranges(&*run, node)), "{text}");
            for index in acknowledged {
                let reply = request(&mut *run, &format!("get {} {key} k{index}x", 1 + index % 7), index);
                assert!(reply.ends_with("soup"), "{text}: key {index}: {reply}");
            }
        }
    }
}

/// Runs `command`, waits two simulated seconds, and returns the latest reply about key `index`.
fn request(run: &mut dyn Engine, command: &str, index: u64) -> String {
    run.command(command).unwrap();
    run.seek(run.now() + Duration::from_secs(2));
    let mut since = log(run).into_iter().rev().take_while(|line| !line.contains(command));
    since.find(|line| line.contains("replies") && line.contains(&format!("k{index}x"))).unwrap_or_default()
}

#[test]
#[ignore = "slow"]
fn a_node_that_joins_during_a_partition_can_call_one_that_crashed_before() {
    for protocol in WITH_MEMBERSHIP {
        let faults = "at 0s partition 1-3 | 4-6; at 8s kill 2; at 10s add-node via 1; at 60s restart 2; at 60s heal";
        let run = run(&format!("protocol {protocol}; nodes 6; {faults}"), 120);
        assert!(run.now() == at(120) && has_logged(&*run, "Node 2 restarted"), "{protocol}");
    }
}
