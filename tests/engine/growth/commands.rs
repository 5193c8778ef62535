//! The `add-node` command: rejections, the new node's links and partition side, and runs with other cluster sizes.

use super::{at, has_logged, protocols, run, setup};
use gossip_workshop::lab::Plan;
use gossip_workshop::protocol::{NodeId, TopologyUse};
use gossip_workshop::registry::{self, Registry};
use gossip_workshop::sim::query::Until;
use gossip_workshop::sim::scenario;

#[test]
fn a_refusal_gives_the_reason_and_changes_nothing() {
    for (text, command, reason) in [
        ("protocol heartbeat", "add-node", "no rule for joining"),
        ("protocol heartbeats", "add-node", "no rule for joining"),
        #[cfg(feature = "python")]
        ("protocol program", "add-node", "no rule for joining"),
        ("set zones 2", "add-node", "zones"),
        ("at 0s kill all", "add-node", "all nodes are down"),
        ("at 0s kill 2", "add-node via 2", "node 2, is down"),
        ("protocol redis; nodes 2000; set absent 1997", "add-node", "up to 2000 nodes"),
        ("", "add-node via 5", "There is no node 5"),
        ("", "add-node via 0", "numbered from 1"),
        ("", "add-node via 1,2", "add-node [via NODE]"),
        ("", "add-node 5", "add-node [via NODE]"),
    ] {
        let mut run = run(text, 2);
        run.seek(at(1));
        let before = (run.digest(), run.setup());
        let message = run.command(command).unwrap_err().message;
        assert!(message.contains(reason), "{text}: {message}");
        assert_eq!((run.digest(), run.setup()), before, "{text}");
    }
}

#[test]
fn a_scenario_can_name_a_node_only_once_it_is_added() {
    let problems = |text: &str| {
        let error = Registry::builtin().check_scenario(text, &scenario::read(text).unwrap()).unwrap_err();
        Vec::from_iter(error.problems.into_iter().map(|problem| problem.message))
    };
    assert_eq!(
        problems("gossip 7\nat 3s kill 5\nat 2s freeze 5\nat 2s add-node\nat 2s inject 5"),
        ["Line 3: There is no node 5; nodes are numbered 1 to 4."]
    );
    assert_eq!(
        problems("gossip 7; at 1s add-node; at 5s add-node; branch 3s seen 9s; at 6s kill 5\nat 6s kill 6"),
        ["Line 2: There is no node 6; nodes are numbered 1 to 5."]
    );
    assert_eq!(
        problems("gossip 7; protocol redis; nodes 1999\nat 1s add-node\nat 2s add-node"),
        ["Line 3: Cannot add a node. The Redis Cluster model supports up to 2000 nodes, not 2001."]
    );
}

#[test]
fn a_planned_addition_without_a_live_contact_is_skipped_with_its_commands() {
    let later = "at 3s kill 4-5; at 3s cut 1 | 5; at 3s heal 1 | 5; at 3s drop 1 > 5; at 4s add-node via 5";
    let run = run(&format!("protocol swim; at 1s kill 2; at 2s add-node via 2; {later}"), 9);
    assert_eq!((run.status().nodes, run.status().up), (4, 2));
    assert!(has_logged(&*run, "Cannot add a node: its contact, node 2, is down."));
}

#[test]
fn the_default_contact_is_running_and_reachable() {
    let run = run("nodes 6; at 0s isolate 1; at 0s kill 2; at 0s freeze 3; at 1s add-node", 1);
    assert!(has_logged(&*run, "Node 7 started and is joining through node 4"));
}

#[test]
fn outside_a_mesh_only_a_link_to_the_contact_is_added() {
    for shape in ["ring", "line", "star", "grid", "imperfect cube", "tree", "random 2", "lists 1:2 2:3"] {
        let links = |seconds| {
            let run = run(&format!("nodes 9; topology {shape}; at 1s add-node via 3"), seconds);
            Vec::from_iter((1..=run.status().nodes).map(|node| run.inspect(NodeId::new(node)).unwrap().neighbours))
        };
        let mut expected = links(0);
        expected[2].push(NodeId::new(10));
        expected.push(vec![NodeId::new(3)]);
        assert_eq!(links(1), expected, "{shape}");
    }
}

#[test]
fn a_new_node_is_in_the_partition_of_its_contact() {
    for (fault, contact, reached) in [
        ("partition 1,2 | 3,4", 3, &[3, 4][..]),
        ("isolate 2", 2, &[2]),
        ("isolate 2", 1, &[1, 3, 4]),
        ("block-udp 2", 1, &[1, 3, 4]),
        ("cut 1 | 2", 1, &[1, 2, 3, 4]),
        ("delay all > 4 60s", 1, &[1, 2, 3]),
    ] {
        let run = run(&format!("protocol mail; at 0s {fault}; at 1s add-node via {contact}; at 2s inject 5"), 5);
        let knows = |node: &u32| !run.inspect(NodeId::new(*node)).unwrap().known.is_empty();
        assert_eq!(Vec::from_iter((1..=4).filter(knows)), reached, "{fault}");
    }
}

#[test]
fn what_if_renumbers_added_nodes() {
    let before = setup(
        "nodes 6; at 1s add-node via 6; at 2s inject 7 7; at 3s partition 1-3 | 4-7; at 4s cut 1 > 7; at 5s kill 5",
    );
    let change = |size| Registry::builtin().change(&before, "nodes", size, &before);
    assert_eq!(
        change("10").after.commands,
        ["1s add-node via 6", "2s inject 11 7", "3s partition 1-4,7 | 5-6,8-11", "4s cut 1 > 11", "5s kill 5"]
    );
    let smaller = change("4");
    assert_eq!(smaller.after.commands, ["1s add-node", "2s inject 5 7", "3s partition 1-2 | 3-5", "4s cut 1 > 5"]);
    assert_eq!(smaller.skipped.len(), 1);
}

#[test]
fn sweeps_and_what_if_run_the_grown_cluster() {
    let registry = Registry::builtin();
    for protocol in protocols() {
        let text = format!("protocol {protocol}; nodes 6; at 0s inject 1; at 1s kill 2; at 2s add-node");
        let (before, plan) = (setup(&text), Plan { until: Some(Until::Time(at(9))), ..Plan::default() });
        let mut outcomes = Vec::new();
        registry.trials(&before, plan, &mut (1..=1), &mut |_, outcome| outcomes.push(outcome)).unwrap();
        assert_eq!((outcomes[0].digest, outcomes[0].metric("up")), (run(&text, 9).digest(), Some(6.0)), "{text}");
        let after = registry.change(&before, "nodes", "7", &before).after;
        let scope = registry.question(&before, &after, "nodes").unwrap().scope;
        assert_eq!(registry.measure(&after, &scope, &mut (1..=1)).unwrap().len(), 1);
    }
}

#[test]
fn each_protocol_declares_what_it_does_with_a_topology() {
    for entry in Registry::builtin().entries() {
        let digest = |shape| {
            // Reading a scenario would drop a topology that an earlier release ignored.
            let mut setup = setup(&format!("protocol {}; nodes 6; at 0s inject 1", entry.info.name));
            setup.topology = String::from(shape);
            let mut run = registry::BUILTIN.begin(&setup).ok()?;
            run.seek(at(10));
            Some(run.digest())
        };
        let found = match digest("line") {
            None => TopologyUse::Refused,
            line if line == digest("mesh") => panic!("{} accepts a topology and ignores it", entry.info.name),
            _ => TopologyUse::Used,
        };
        assert_eq!(entry.info.topology, found, "{}", entry.info.name);
    }
}
