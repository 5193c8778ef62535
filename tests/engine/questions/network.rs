//! Questions about cut links, disconnected topologies, one value from several writers, and added nodes.

use super::{begin, latest, micros};
use gossip_workshop::engine::Engine;
use gossip_workshop::explain::{ActionQuestion, GapKind, QuestionKind, QuestionState, UnusedLink, Waiting};
use gossip_workshop::protocol::NodeId;

const ONE_WAY: &str = "nodes 5; topology lists 1:2,3 2:3 3:4 4:5";
const TWO_PARTS: &str = "nodes 6; topology lists 1:2 2:1,3 3:2 4:5 5:4,6 6:5";

fn run_for(seconds: f64, scenario: &str) -> Box<dyn Engine> {
    let mut run = begin(scenario);
    run.advance(micros(seconds * 1e6), u64::MAX);
    run
}

fn at(seconds: f64, scenario: &str) -> ActionQuestion {
    latest(&*run_for(seconds, scenario))
}

#[test]
#[ignore = "slow"]
fn a_stuck_spread_names_what_is_in_the_way() {
    use GapKind::{CutLink, DeadNode, NoLink, OneWay};
    let (line, ring) = ("nodes 6; topology line", "nodes 6; topology ring");
    for (network, rest, yes, gap) in [
        (TWO_PARTS, "at 0s inject 1", 3, Some((NoLink, None))),
        (TWO_PARTS, "at 0s kill 5; at 0s inject 1", 3, Some((NoLink, None))),
        (TWO_PARTS, "protocol push-sum", 0, Some((NoLink, None))),
        (ONE_WAY, "at 0s inject 4", 2, Some((OneWay, None))),
        (ONE_WAY, "set mode pull; at 0s inject 4", 4, Some((OneWay, None))),
        (ONE_WAY, "protocol heartbeats; at 0s inject 4", 2, Some((OneWay, None))),
        (line, "at 0s kill 3; at 0s inject 1", 2, Some((DeadNode, Some(3)))),
        (line, "set stop sends; set k 20; at 0s kill 1,4; at 0s inject 2", 2, Some((DeadNode, Some(4)))),
        (ring, "at 0s kill 3,6; at 0s inject 1", 2, Some((DeadNode, None))),
        (line, "at 0s cut 3 | 4; at 0s inject 1", 3, Some((CutLink, None))),
        (line, "at 0s partition 1-3 | 4-6; at 0s inject 1", 3, None),
        (line, "protocol mail; at 0s inject 1", 2, None),
        ("nodes 5; topology lists 1:2 2:3 3:4 4:5 5:1", "protocol heartbeat; at 1s inject 1", 2, None),
    ] {
        let question = at(200.0, &format!("{network}; {rest}"));
        let found = question.gap.map(|gap| (gap.kind, gap.node.map(NodeId::number)));
        assert_eq!((question.state, question.yes, found), (QuestionState::Stuck, yes, gap), "{network}; {rest}");
    }
    assert_ne!(at(60.0, &format!("{TWO_PARTS}; at 0s kill 5; at 0s inject 1")).waiting, Some(Waiting::Restart));
}

#[test]
#[ignore = "slow"]
fn on_one_way_links_a_spread_is_stuck_only_once_it_has_reached_its_last_node() {
    for mode in ["push", "pull", "push-pull"] {
        for compare in ["full", "versions", "merkle"] {
            for rule in [
                "set mode",
                "set anti-entropy on; set repair-mode",
                "protocol anti-entropy; set mode",
                "protocol mail; set anti-entropy on; set repair-mode",
            ] {
                let scenario = format!("{ONE_WAY}; {rule} {mode}; set compare {compare}; at 0s inject 4");
                let last = at(500.0, &scenario);
                assert_ne!(last.state, QuestionState::Open, "{scenario}");
                for question in (0..20).map(|seconds| at(seconds.into(), &scenario)) {
                    assert!(question.state != QuestionState::Stuck || question.yes == last.yes, "{scenario}");
                }
            }
        }
    }
}

#[test]
fn cutting_an_unused_link_says_why_it_was_unused() {
    for (scenario, unused) in [
        ("protocol swim", None),
        ("topology line", Some(UnusedLink::NotNeighbors)),
        ("protocol redis; topology line", None),
        ("protocol central", Some(UnusedLink::NotHub)),
        ("protocol swim; at 0s kill 4", Some(UnusedLink::NodeDown)),
        ("protocol swim; at 0s partition 1-3 | 4-6", Some(UnusedLink::Partitioned)),
    ] {
        let link = at(2.0, &format!("nodes 6; {scenario}; at 1s cut 2 | 4")).link.unwrap();
        assert_eq!((link.ends.map(NodeId::number), link.unused), ([2, 4], unused), "{scenario}");
    }
    assert_eq!(at(2.0, "nodes 6; at 1s cut 1 > 2,3").link, None);
}

/// An independent simulation of synchronous push, with 400 runs, takes 12.3 rounds from one node and 8.8 from ten.
#[test]
#[ignore = "slow"]
fn one_value_from_ten_writers_spreads_as_one_rumor() {
    let (mut competing, mut shared) = (0.0, 0.0);
    for seed in 1..=100 {
        let question = at(40.0, &format!("nodes 100; seed {seed}; set clock rounds; at 0s inject 1-10 exam"));
        competing += question.end.unwrap() / 1e8;
        shared += question.rumor.unwrap().end.unwrap() / 1e8;
    }
    assert!((competing - 12.3).abs() < 0.5 && (shared - 8.8).abs() < 0.5, "{competing} and {shared}");
}

#[test]
fn only_simultaneous_writes_of_the_same_value_form_one_rumor() {
    for (scenario, yes) in [
        ("at 1s inject 1-4 exam", Some(4)),
        ("protocol swim; at 1s inject 1-4 exam", Some(4)),
        ("at 1s inject 1 exam; at 1s inject 5 exam", Some(2)),
        ("at 1s inject 8 tea; at 1s inject 1-4 exam; at 1s kill 4", Some(3)),
        ("at 0s inject 1 exam; at 1s inject 5 exam", None),
        ("at 1s inject 1-4", None),
        ("set merge union; at 1s inject 1-4 exam", None),
    ] {
        let run = run_for(1.0, &format!("nodes 8; {scenario}"));
        let rumor = latest(&*run).rumor;
        assert_eq!(rumor.as_ref().map(|rumor| rumor.yes), yes, "{scenario}");
        let record = rumor.and_then(|rumor| run.reports()?.answer_record(rumor.id, 0));
        assert_eq!(record.map(|record| record.counts.last().unwrap().yes), yes, "{scenario}");
    }
    assert_eq!(at(0.0, "nodes 8; at 0s inject 1-4 exam").yes, 1);
}

#[test]
#[ignore = "slow"]
fn an_added_node_gets_ring_ranges_in_a_store_but_no_slots_in_redis() {
    for protocol in ["swim", "serf", "consul", "redis", "cassandra", "dynamo", "riak"] {
        let scenario = format!("nodes 6; protocol {protocol}; at 1s add-node via 2");
        assert!(at(1.0, &scenario).newcomer.unwrap().ring_share <= Some(0.0), "{protocol}");
        let question = at(600.0, &scenario);
        assert_eq!((question.kind, question.yes, question.total), (QuestionKind::Back, 6, 6), "{protocol}");
        let newcomer = question.newcomer.unwrap();
        assert_eq!((newcomer.node.number(), newcomer.contact.number(), newcomer.awaits_ring), (7, 2, false));
        match protocol {
            "redis" => assert_eq!(newcomer.ring_share, Some(0.0)),
            "swim" | "serf" | "consul" => assert_eq!(newcomer.ring_share, None),
            _ => assert!((0.02..0.35).contains(&newcomer.ring_share.unwrap()), "{protocol}: {newcomer:?}"),
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_riak_join_names_the_member_that_blocks_it() {
    for (fault, remedy) in [("kill 5", "restart 5"), ("isolate 5", "heal")] {
        let mut run = run_for(300.0, &format!("nodes 6; protocol riak; at 1s {fault}; at 2s add-node"));
        let newcomer = latest(&*run).newcomer.unwrap();
        assert_eq!((newcomer.blocker, newcomer.ring_share), (Some(NodeId::new(5)), Some(0.0)), "{fault}");
        run.command(remedy).unwrap();
        run.advance(micros(900e6), u64::MAX);
        assert!(run.frame(run.now()).range_node.contains(&7), "{fault}");
    }
}
