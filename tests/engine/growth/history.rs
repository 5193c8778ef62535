//! Adding a node changes no earlier event, and replays and reports handle times before the node existed.

use super::{at, log, protocols, run};
use gossip_workshop::engine::reports::Query;
use gossip_workshop::engine::reports::code::CodeTrace;
use gossip_workshop::engine::trace::Trace;
use gossip_workshop::engine::{Engine, why};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::registry::Registry;
use gossip_workshop::sim::scenario;

const FAULTS: &str =
    "set loss 10%; at 0s inject 1; at 2s kill 30%; at 4s isolate random; at 6s restart all; at 8s inject random";

#[test]
#[ignore = "slow"]
fn a_later_addition_changes_no_earlier_event_byte_count_or_answer() {
    let past = |run: &dyn Engine| {
        let answer = format!("{:?}", run.reports().unwrap().questions());
        (run.digest(), log(run), run.status().bytes, run.frame(at(0)).state, answer)
    };
    for protocol in protocols() {
        for (nodes, seed) in [(2, 1), (6, 2), (9, 3), (20, 4)] {
            let text = format!("protocol {protocol}; nodes {nodes}; seed {seed}; {FAULTS}");
            let expected = past(&*run(&text, 12));
            let mut grown = run(&format!("{text}; at 13s add-node; at 14s add-node"), 12);
            assert!(past(&*grown) == expected, "{text}");
            grown.seek(at(20));
            assert_eq!(grown.frame(at(20)).state.len(), nodes + 2, "{text}");
            grown.seek(at(12));
            assert!(past(&*grown) == expected, "after a rewind: {text}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_run_and_its_branch_reopen_with_their_added_nodes() {
    let registry = Registry::builtin();
    for protocol in protocols() {
        let mut live = run(&format!("protocol {protocol}; nodes 6; {FAULTS}"), 9);
        assert!(!scenario::write(&live.setup()).starts_with("gossip 7"));
        let mut digests = Vec::new();
        for commands in [&["add-node via 2", "add-node via 7", "kill 8"][..], &["add-node", "inject 7"]] {
            live.seek(at(10 - digests.len() as u64));
            commands.iter().for_each(|command| live.command(command).unwrap());
            live.seek(at(20));
            digests.push(live.digest());
        }
        let text = scenario::write(&live.setup());
        assert!(text.contains("nodes 6"), "{text}");
        let setup = scenario::read(&text).unwrap();
        registry.check_scenario(&text, &setup).unwrap();
        let mut reopened = registry.begin(&setup).unwrap();
        reopened.seek(at(20));
        assert_eq!((reopened.status().nodes, reopened.digest()), (7, digests[1]), "{text}");
        reopened.enter(0).unwrap();
        reopened.seek(at(20));
        assert_eq!((reopened.status().nodes, reopened.digest()), (8, digests[0]), "{text}");
    }
}

#[test]
#[ignore = "slow"]
fn reports_reach_back_to_before_a_node_was_added() {
    for protocol in protocols() {
        let write = if ["dynamo", "cassandra", "riak"].contains(&protocol) { "put" } else { "inject" };
        let text =
            format!("protocol {protocol}; nodes 3; at 1s {write} 1; at 5s add-node; at 7s inject 4; at 50s kill 4");
        for seconds in [5, 6, 9, 45, 60] {
            let run = run(&text, seconds);
            for pair in [[1, 4], [4, 1]] {
                read_reports(&*run, pair.map(NodeId::new));
            }
        }
    }
}

fn read_reports(run: &dyn Engine, [node, other]: [NodeId; 2]) {
    let (reports, mut query) = (run.reports().unwrap(), Query::default());
    (query.nodes, query.since) = (Some(vec![node, other]), Some(2e6));
    (query.observer, query.subject) = (Some(node), Some(other));
    assert_eq!(reports.cards(&query).unwrap().len(), 2);
    reports.contents(&query).unwrap();
    for gauge in reports.catalog().gauges {
        query.name = gauge.name.into();
        reports.gauge(&query).unwrap();
    }
    for graph in reports.catalog().graphs {
        query.name = graph.name.into();
        reports.graph(&query).unwrap();
    }
    let mut code = CodeTrace::new(run, node).unwrap();
    while code.advance(run, 10_000).is_none() {}
    let mut trace = Trace::new(run, at(0), &[node, other], 1_000).unwrap();
    while trace.advance(run.now(), 10_000) < 1.0 {}
    assert!(!trace.events(run, at(0)).is_empty());
    for claim in why::claims(run, node).unwrap() {
        let mut inquiry = why::Why::new(run, node, Some(claim.about)).unwrap();
        while inquiry.advance(run, 10_000).is_none() {}
    }
}
