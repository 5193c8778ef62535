//! The results of a rolling restart, alone and with other actions.

use super::cases::{lines_of, output, replay_until};
use super::{begin, story};
use gossip_workshop::explain::StoryEvent;
use gossip_workshop::registry;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;

const CONSUL: &str = "protocol consul; nodes 8; seed 1";
const STORM: &str = "protocol serf; nodes 50; set capacity 8000; set contacts 1; at 5s rolling 4-50 1 100ms 80ms";

/// Real Consul 1.7.3 kept its leader and term while three clients restarted 2 s apart.
#[test]
fn a_leader_that_was_never_lost_is_unaffected() {
    let text = output(&["run"], &format!("{CONSUL}; at 1s rolling 4-8 1 2s 80ms"));
    assert!(text.contains("The leader was unaffected."), "{text}");
    assert_eq!(lines_of(&text).last().unwrap(), "Began a rolling restart of nodes 4-8: the leader was unaffected");

    let leaders = begin(CONSUL).reports().unwrap().questions().leaders;
    for server in 1..=3 {
        let lines = replay_until("30s", &format!("{CONSUL}; at 1s rolling {server} 1 2s 80ms"));
        assert_eq!(lines[0].ends_with("unaffected"), server != leaders[0].number(), "{lines:?}");
    }
}

#[test]
fn a_leader_that_is_killed_during_the_restarts_is_replaced_on_the_kills_line() {
    let leader = begin(CONSUL).reports().unwrap().questions().leaders[0];
    let lines = replay_until("40s", &format!("{CONSUL}; at 1s rolling 4-8 1 2s 80ms; at 2s kill {leader}"));
    assert!(lines[0].ends_with("3 of 3 servers had a leader by 2.000 s"), "{lines:?}");
    assert!(lines[1].contains("was elected") && lines[1].ends_with("had a leader after #"), "{lines:?}");
}

#[test]
fn a_restart_of_clients_does_not_take_the_election_of_a_later_action() {
    for (action, result) in [("rolling 1 1 1s 1s", "of downtime in total"), ("leave 1", "had a leader after #")] {
        let scenario = format!("protocol consul; nodes 6; at 1s rolling 4-6 1 5s 1s; at 3s {action}");
        let lines = replay_until("40s", &scenario);
        assert_eq!(lines.len(), 2, "{lines:?}");
        assert!(lines[0].ends_with("3 of 3 servers had a leader by 3.000 s"), "{lines:?}");
        assert!(lines[1].contains("was elected") && lines[1].ends_with(result), "{lines:?}");
    }
}

#[test]
fn masters_are_unaffected_only_by_restarts_of_replicas() {
    for (nodes, is_unaffected) in [("4-6", true), ("1-3", false)] {
        let lines = replay_until("20s", &format!("protocol redis; nodes 6; at 1s rolling {nodes} 1 2s 80ms"));
        assert_eq!(lines[0].ends_with("the masters were unaffected"), is_unaffected, "{lines:?}");
    }
}

#[test]
fn run_follows_the_question_past_the_last_restart() {
    let scenario = format!("{CONSUL}; at 5s rolling 1-3 1 60s 1s");
    let text = output(&["run"], &scenario);
    assert!(text.contains("3 of 3 servers have a leader."), "{text}");
    assert_eq!(lines_of(&text), lines_of(&output(&["run", "--until", "200s"], &scenario)));
}

/// Returns the number of nodes on each line of false deaths. The format is that of [`output`].
fn false_deaths(statements: &str, seconds: u64) -> Vec<u32> {
    let setup = scenario::read(&format!("gossip 7; {statements}")).unwrap();
    let mut run = registry::BUILTIN.begin(&setup).unwrap();
    run.seek(Instant::from_micros(seconds * 1_000_000));
    let counts = story(&*run).lines.into_iter().filter_map(|line| match line.event {
        StoryEvent::FalseDeath { nodes, .. } => Some(nodes.count),
        _ => None,
    });
    counts.collect()
}

#[test]
#[ignore = "slow"]
fn after_another_action_the_story_counts_a_storms_false_deaths_like_the_metric() {
    for action in ["14s set loss 0%", "8s inject 1", "12s kill 9", "8s add-node", "8s heal", "8s cut 1 > 2; at 9s heal"]
    {
        // Without an inject, `run` would add one at the start.
        let scenario = format!("{STORM}; at {action}; at 900s inject 1");
        let json = output(&["run", "--until", "90s", "--json"], &scenario);
        let json: serde_json::Value = serde_json::from_str(&json).unwrap();
        let metric = json["false_positives"].as_f64().unwrap();
        assert_eq!(false_deaths(&scenario, 90), [metric as u32], "{action}");
    }
}

#[test]
#[ignore = "slow"]
fn a_fault_at_one_node_does_not_excuse_the_rest_of_a_storm() {
    for fault in ["isolate 2", "freeze 2", "cut 2 | 3"] {
        let counts = false_deaths(&format!("{STORM}; at 8s {fault}"), 40);
        assert!(counts.iter().sum::<u32>() >= 10, "{fault}: {counts:?}");
    }
}

#[test]
#[ignore = "slow"]
fn a_split_during_a_storm_counts_no_victim_twice() {
    let counts = false_deaths(&format!("{STORM}; at 16s isolate 2; at 18s heal"), 40);
    assert_eq!(counts.len(), 1, "{counts:?}");
}

#[test]
fn a_leave_during_the_restarts_is_no_false_death() {
    let scenario = "protocol serf; nodes 8; at 1s rolling 4-8 1 5s 80ms; at 3s leave 2";
    let counts = false_deaths(scenario, 40);
    assert!(counts.is_empty(), "{counts:?}");
    let text = output(&["run"], scenario);
    assert!(!text.contains("Marked dead while running"), "{text}");
}

#[test]
fn a_first_write_during_the_restarts_has_its_own_result() {
    let script = "at 1s rolling 3-4 1 2s 80ms; at 2s inject 2 pizza";
    let text =
        output(&["run", "--until", "30s"], &format!("protocol anti-entropy; nodes 4; set merge union; {script}"));
    assert!(text.contains("Wrote “pizza” at node 2: 4 of 4 nodes had the update after 1.104 s"), "{text}");
    assert_eq!(lines_of(&text)[0], "Began a rolling restart of nodes 3 and 4");
}

#[test]
fn an_outage_is_timed_apart_from_the_restarts() {
    let json = output(&["run", "--json"], "protocol redis; nodes 6; at 1s rolling 1,5 1 120s 30s");
    let json: serde_json::Value = serde_json::from_str(&json).unwrap();
    let downtime = format!("{:.3} s of downtime", json["recovered"].as_f64().unwrap());
    for text in [&json["question"]["text"], &json["story"][1]["text"]] {
        assert!(text.as_str().unwrap().contains(&downtime), "{text} lacks {downtime}");
    }
    // Each master is down for 1 s, and then refuses clients for 2 s (`CLUSTER_WRITABLE_DELAY`).
    let lines = replay_until("40s", "protocol redis; nodes 6; at 1s rolling 1,2 1 20s 1s");
    assert!(lines[0].contains(": 6.") && lines[0].ends_with(" s of downtime in total"), "{lines:?}");
}
