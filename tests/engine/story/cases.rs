//! Stories that were once false, misleading or incomplete, as `gossip-lab` tells them.

use super::snapshots::{gossip_lab, story_of};
use super::{begin, story};
use gossip_workshop::explain::{StoryEvent, StoryResult};
use gossip_workshop::registry::Registry;
use gossip_workshop::time::{Duration, Instant};

/// Returns the output of `gossip-lab ARGUMENTS FILE`. Tests run in parallel, so each has a file of its own.
pub(super) fn output(arguments: &[&str], scenario: &str) -> String {
    let file = format!("{}.gossip", std::thread::current().name().unwrap().replace(':', "-"));
    gossip_lab(arguments, &format!("gossip 7; {scenario}"), &file)
}

/// Returns the story's lines without their times. Durations that the protocol decides are replaced with `#`.
pub(super) fn lines_of(output: &str) -> Vec<String> {
    let without_times = |line: &str| {
        let (_, text) = line.split_once(" s  ").unwrap();
        match text.rsplit_once(" after ") {
            Some((start, _)) if text.ends_with(" s") => format!("{start} after #"),
            _ => text.to_string(),
        }
    };
    story_of(output).lines().map(without_times).collect()
}

fn replay(scenario: &str) -> Vec<String> {
    lines_of(&output(&["replay"], scenario))
}

pub(super) fn replay_until(end: &str, scenario: &str) -> Vec<String> {
    lines_of(&output(&["replay", "--until", end], scenario))
}

#[test]
fn a_cut_without_a_false_alarm_says_for_how_long() {
    let lines = replay_until("60s", "protocol swim; nodes 6; at 1s cut 1 | 2; at 29s freeze 4");
    assert_eq!(lines[0], "Cut link 1-2: no false alarm in 28.000 s");
    let lines = replay_until("90s", "protocol cassandra; nodes 6; at 1s cut 1 | 2; at 41s heal");
    assert_eq!(lines[0], "Cut link 1-2: no false alarm in 40.000 s");
}

#[test]
fn loss_that_leads_only_to_suspicions_says_that_nobody_was_marked_dead() {
    let scenario = "protocol swim; nodes 6; set tcp-fallback false; set suspicion-mult 30; at 1s set loss 50%";
    assert_eq!(replay_until("29s", scenario), ["Set loss to 50%: no live node was marked dead in 28.000 s"]);
}

#[test]
fn a_fault_that_leads_to_a_false_alarm_is_not_called_harmless() {
    let lines = replay_until("90s", "protocol swim; nodes 4; at 1s set loss 100%; at 60s set loss 90%");
    assert_eq!(lines[..3], ["Set loss to 100%", "! Marked dead while running: nodes 1-4", "Set loss to 90%"]);
}

#[test]
fn a_kill_does_not_take_the_credit_for_a_leave() {
    let lines = replay("protocol swim; nodes 6; at 1s leave 4; at 1.2s kill 4");
    assert_eq!(lines[1], "Killed node 4: 5 of 5 nodes knew of the leave of node 4 after #");
}

#[test]
#[ignore = "slow"]
fn a_stuck_line_gives_the_reason_of_the_answer() {
    for (scenario, reason) in [
        ("topology lists 1:2,3 2:1,3 3:1,2 4:5 5:4; at 0s inject 1 pizza", "no link leads to nodes 4 and 5"),
        ("topology line; at 0s kill 3; at 0s inject 1", "the only path onward goes through node 3, which is dead"),
    ] {
        let text = output(&["replay"], &format!("protocol rumor; nodes 5; {scenario}"));
        assert!(text.contains(&format!("Waiting cannot help: {reason}.")), "{text}");
        assert!(lines_of(&text).last().unwrap().ends_with(&format!("stuck, {reason}")), "{text}");
    }
}

#[test]
fn each_kind_of_command_has_words_and_each_refusal_its_cause() {
    let commands = [
        ("add-node via 2", "Tried to add a node: refused, its contact is down"),
        ("kill 7", "Tried to kill a node: refused, node 7 does not exist"),
        ("kill 2", "Tried to kill node 2: refused, not running"),
        ("inject 2", "Tried to write at node 2: refused, not running"),
        ("leave 2", "Ordered “Leave” for node 2: refused, not running"),
        ("clock 2 +1s", "Tried to change the clock of node 2: refused, not running"),
        ("rolling 2 1 2s 1s", "Tried to restart node 2: refused, not running"),
        ("restart 1", "Tried to restart node 1: refused, not down"),
        ("thaw 1", "Tried to resume node 1: refused, not paused"),
        ("freeze 3", "Tried to pause node 3: refused, already paused"),
        ("drop 2 > 1", "Tried to drop a message from node 2 to node 1: refused, no such message is in flight"),
        ("delay 1 > 4,5 300ms", "Set the latency from node 1 to nodes 4 and 5 to 300ms"),
        ("slow 1,2 20ms", "Set node 1 to take 20ms per message"),
        ("clock 1 +1h", "Clock change of +1h at node 1"),
        ("drift 1 +5%", "Clock drift of +5% at node 1"),
        ("corrupt 1", "Corrupted the next update from node 1"),
        ("cut 1 > 4,5", "Cut the links from node 1 to nodes 4 and 5"),
        ("heal 1 | 4,5", "Restored the links between node 1 and nodes 4 and 5"),
        ("block-udp 1 | 4,5", "Blocked UDP between node 1 and nodes 4 and 5"),
        ("partition 1 | 4", "Split the cluster into 3 groups"),
    ];
    let script = commands.map(|(command, _)| format!("at 2s {command}")).join("; ");
    let lines = replay_until("2s", &format!("protocol swim; nodes 6; at 1s kill 2; at 1s freeze 3; {script}"));
    assert_eq!(lines.len(), 2 + commands.len());
    for (line, (_, expected)) in lines[2..].iter().zip(commands) {
        assert!(line.starts_with(expected), "{line}");
    }
}

#[test]
#[ignore = "slow"]
fn no_command_of_a_protocol_is_shown_raw() {
    let mut checked = 0;
    for entry in Registry::builtin().entries() {
        let start = format!("protocol {}; nodes 6; at 1s kill 3", entry.info.name);
        for deed in begin(&start).describe().deeds.iter() {
            let (down, up) = (format!("{} 3", deed.name), format!("{} 2", deed.name));
            for line in replay_until("4s", &format!("{start}; at 2s {down}; at 3s {up}")) {
                assert!(!line.contains(&format!("“{down}")) && !line.contains(&format!("“{up}")), "{line}");
                assert!(!line.is_empty() && !line.contains("0 nodes"), "{line}");
                checked += 1;
            }
        }
    }
    assert!(checked > 100, "{checked}");
}

#[test]
fn a_dropped_message_is_named() {
    let lines = replay("protocol central; nodes 4; at 1s inject 3; at 1s drop 3 > 1 write");
    assert_eq!(lines[1], "Dropped the write from node 3 to node 1");
}

#[test]
fn a_refusal_by_a_node_is_called_one() {
    for (scenario, refusal) in [
        ("redis; at 1s failover 1", "node 1 refused with “ERR You should send CLUSTER FAILOVER to a replica"),
        ("cassandra; at 1s removenode 2", "node 1 refused with “Node 2 is alive."),
        ("riak; at 1s commit 1", "node 1 refused with “There are no staged changes.”"),
        ("anti-entropy; set merge tombstones; at 1s remove 1", "node 1 refused with “Nothing to delete."),
    ] {
        let lines = replay_until("5s", &format!("nodes 6; protocol {scenario}"));
        assert!(lines[0].contains(refusal), "{lines:?}");
    }
    let lines = replay_until("5s", "protocol riak; nodes 6; at 1s leave 1; at 2s leave 2; at 3s commit 1");
    assert!(lines[2].contains("node 1 replied “Plan committed"), "{lines:?}");
}

#[test]
fn a_restart_says_that_its_replica_was_repaired() {
    let lines =
        replay("protocol dynamo; nodes 6; at 1s kill 1,5; at 2s put 6 item tea; at 12s restart 1; at 20s get 4");
    assert_eq!(lines[2], "Restarted node 1: node 1 caught up; 2 of 3 replicas had “tea”; still down: node 5");
}

#[test]
#[ignore = "slow"]
fn a_ring_that_cannot_change_is_told_until_it_does() {
    let lines = replay("protocol riak; nodes 6; at 1s add-node; at 2s kill 5; at 100s restart 5");
    assert_eq!(lines[2], "! The ring cannot change until node 5 can be reached");
    assert_eq!(lines[4..], ["Joined the ring: node 7"]);

    // The ring changes at 7.5 s, and node 5 has already agreed.
    let lines = replay_until("20s", "protocol riak; nodes 6; at 1s add-node; at 7.3s kill 5");
    assert_eq!(lines[2..], ["Joined the ring: node 7"]);
}

#[test]
fn a_redirected_read_ends_with_its_answer() {
    let lines = replay_until("2s", "protocol redis; nodes 6; at 1s get 1; at 1s get 3; at 1s get 2");
    let answer = "node 2 replied “OK, slot 8058 is served here”";
    assert_eq!(lines[0], format!("Ordered “Get a key” for node 1: after a redirect, {answer}"));
    assert_eq!(lines[1], format!("Ordered “Get a key” for node 3: after a redirect, {answer}"));
    assert_eq!(lines[2], format!("Ordered “Get a key” for node 2: {answer}"));

    let lines = replay_until("3s", "protocol redis; nodes 6; at 1s kill 2; at 1.1s get 1");
    assert_eq!(
        lines[1],
        "Ordered “Get a key” for node 1: failed, node 1 replied “MOVED 8058 to node 2”, which did not answer"
    );
}

#[test]
fn a_late_update_has_no_warning_mark() {
    let lines = replay("protocol consul; nodes 6; at 0.3s kill 2,3; at 3s inject 5; at 4s restart 2");
    assert_eq!(lines.last().unwrap(), "Late update: 2 of 2 servers had “A” after #");
}

#[test]
#[ignore = "slow"]
fn a_second_cassandra_join_succeeds_as_soon_as_the_story_says_that_the_first_has_finished() {
    for seed in 1..=8 {
        let scenario = format!("protocol cassandra; nodes 4; seed {seed}; at 0s add-node; at 4s add-node");
        let joins = |scenario: &str| {
            let mut run = begin(scenario);
            run.advance(Instant::ZERO + Duration::from_secs(120), u64::MAX);
            let lines = story(&*run).lines.into_iter();
            Vec::from_iter(lines.filter(|line| matches!(line.event, StoryEvent::Joined { .. })).map(|line| line.at))
        };
        let [first] = joins(&scenario)[..] else { panic!("{scenario}") };
        assert_eq!(joins(&format!("{scenario}; at {}us restart 6", first + 1.0)).len(), 2, "{scenario}");
    }
    let lines = replay("protocol cassandra; nodes 4; seed 7; at 0s add-node; at 4s add-node; at 13s restart 6");
    assert_eq!(lines.last().unwrap(), "Joined the ring: node 5");
}

#[test]
fn a_failed_bootstrap_leaves_a_rolling_restart_stuck() {
    let scenario = "protocol cassandra; nodes 4; at 1s add-node; at 4s add-node; at 8s rolling 6 1 1s 2s";
    let text = output(&["replay"], scenario);
    assert!(text.contains("at 8s: 5 of 6 nodes see every running node."), "{text}");
    let expected = "Began a rolling restart of node 6: 5 of 6 nodes saw every running node; stuck, needs a restart";
    assert_eq!(lines_of(&text)[2], expected);
}

pub(super) const DELETE: &str = "protocol anti-entropy; nodes 4; set merge tombstones; set grace 30s; \
    at 0s inject 1 pizza; at 10s kill 3; at 12s remove 1";

#[test]
fn run_waits_for_a_deleted_value_to_return_and_says_so() {
    let text = output(&["run"], &format!("{DELETE}; at 100s restart 3"));
    assert!(text.contains(": a deleted value was back, because its tombstones had expired\n"), "{text}");
    assert!(text.contains("0 of 4 nodes have deleted “pizza”."), "{text}");
    let expected = [
        "Removed “pizza” at node 1: 3 of 3 nodes had deleted “pizza” after #",
        "Tombstones expired at nodes 1, 2 and 4",
        "Restarted node 3: 0 of 4 nodes had deleted “pizza”; stuck, the tombstones expired while a node still \
         had the value",
        "! “pizza” was deleted, but is back",
    ];
    assert_eq!(lines_of(&text)[2..], expected);
}

#[test]
fn a_delete_that_reaches_every_node_in_time_stays() {
    let lines = replay_until("200s", &format!("{DELETE}; at 20s restart 3; at 100s kill 2; at 110s restart 2"));
    assert_eq!(lines[3], "Restarted node 3: 4 of 4 nodes had deleted “pizza” after #");
    assert_eq!(lines[4..], ["Tombstones expired at nodes 1-4", "Killed node 2", "Restarted node 2"]);
}

#[test]
fn an_item_that_merged_siblings_bring_back_is_a_consequence() {
    let start = "protocol dynamo; nodes 6; at 1s put 2 item tea; at 2s partition 1-3 | 4-6; at 20s take 2 item tea";
    let lines = replay(&format!("{start}; at 21s put 5 item rice; at 30s heal"));
    assert_eq!(lines.last().unwrap(), "! “tea” was deleted, but is back");
    let lines = replay(&format!("{start}; at 30s heal; at 60s put 5 item tea"));
    assert!(lines.iter().all(|line| !line.starts_with('!')), "{lines:?}");
}

#[test]
fn a_real_nodes_write_has_its_line() {
    let recording = include_str!("../../fixtures/released/b83e716/recorded.gossip");
    let lines = lines_of(&gossip_lab(&["replay"], recording, "real-write.gossip"));
    assert_eq!(lines, ["Wrote “1:1” at node 1: 4 of 4 nodes had “1:1” after #"]);
}

#[test]
fn a_real_node_joins_without_being_told_to() {
    let recording = "gossip 8; protocol recorded; nodes 2; set absent 1; at 1s joined 2 via 1\n| since 0";
    let lines = lines_of(&gossip_lab(&["replay"], recording, "real-join.gossip"));
    assert_eq!(lines, ["Joined the cluster: node 2"]);
}

#[test]
fn a_clock_that_stops_at_zero_says_how_far_it_moved() {
    let text = output(&["run"], "protocol cassandra; nodes 3; at 10s clock 2 -1h; at 20s put 1 item soup");
    let expected = "Clock change of -1h at node 2: it moved back only 10.000 s, because a clock stops at zero; \
                    set the other clocks ahead instead";
    assert!(lines_of(&text).contains(&expected.to_string()), "{text}");

    let mut run = begin("protocol cassandra; nodes 3; at 10s clock 2 -10s");
    run.advance(Instant::ZERO + Duration::from_secs(11), u64::MAX);
    assert_eq!(story(&*run).lines[0].result, None::<StoryResult>);
}

#[test]
fn a_join_is_announced_once_every_peer_has_heard_of_it() {
    let mut run = begin("protocol dynamo; nodes 8; at 1s add-node");
    run.seek(Instant::from_micros(10_000_000));
    let question = run.reports().unwrap().questions().questions.remove(0);
    let joined = story(&*run).lines.into_iter().find(|line| matches!(line.event, StoryEvent::Joined { .. }));
    assert_eq!([Some(joined.unwrap().at), question.newcomer.unwrap().joined_at], [question.end; 2]);
}

#[test]
fn a_corrupt_version_of_an_earlier_write_does_not_count_as_the_latest() {
    let cluster = "protocol rumor; nodes 3; set mode push-pull; set stop never; set checksum off";
    let script = "at 0s inject 1 pizza; at 8s corrupt 1; at 9s inject 1 sushi";
    let lines = replay_until("40s", &format!("{cluster}; {script}"));
    assert!(lines[2].starts_with("Wrote “sushi” at node 1: 0 of 3 nodes had “sushi”; stuck"), "{lines:?}");
    // A corrupt copy of the write itself still has its value.
    let lines = replay_until("40s", &format!("{cluster}; at 0s corrupt 1; at 0s inject 1 pizza"));
    assert!(lines[1].ends_with("3 of 3 nodes had “pizza” after #"), "{lines:?}");
}
