//! Stories and endings of runs with unusual combinations of commands.

use super::cases::{DELETE, lines_of, output, replay_until};

#[test]
fn run_does_not_wait_for_a_deleted_value_that_cannot_return() {
    let start = "protocol anti-entropy; nodes 4; set merge tombstones; set grace 30s; at 0s inject 1 pizza";
    for fault in ["partition 1,2 | 3,4", "freeze 4"] {
        let text = output(&["run"], &format!("{start}; at 5s {fault}; at 12s remove 1; at 100s kill 2"));
        assert!(text.contains("ended at 100s: "), "{text}");
        assert!(!text.contains("a deleted value was back"), "{text}");
    }
}

#[test]
fn a_second_removal_names_the_value_that_came_back() {
    let text = output(&["run"], &format!("{DELETE}; at 100s restart 3; at 120s remove 1"));
    let expected = "Removed “pizza” at node 1: 4 of 4 nodes had deleted “pizza” after #";
    assert_eq!(lines_of(&text).last().unwrap(), expected);
}

#[test]
fn a_value_that_came_back_does_not_replace_the_reason_for_the_end() {
    let text = output(&["run"], &format!("{DELETE}; at 100s restart 3; at 120s inject 2 tea"));
    let expected = "s: every live node had every update meant for it, with one exception: a deleted value was back";
    assert!(text.contains(expected), "{text}");
}

#[test]
fn a_network_command_for_a_node_that_was_never_added_is_refused() {
    let start = "protocol swim; nodes 4; at 1s kill 1-4; at 2s add-node";
    for command in ["cut 5 | 1", "block-udp 5 | 1", "delay 5 > 1 300ms", "isolate 5"] {
        let lines = replay_until("5s", &format!("{start}; at 4s {command}"));
        assert!(lines.last().unwrap().ends_with(": refused, node 5 does not exist"), "{lines:?}");
    }
}

#[test]
fn a_refused_link_command_is_not_told_as_done() {
    let lines = replay_until("5s", "protocol swim; nodes 4; at 1s kill 1-4; at 2s add-node; at 4s delay 1 > 5 300ms");
    assert_eq!(
        lines.last().unwrap(),
        "Tried to change the links between node 1 and a node: refused, node 5 does not exist"
    );
}

#[test]
fn run_does_not_wait_for_a_deleted_value_if_every_packet_is_lost() {
    let text = output(&["run"], &format!("{DELETE}; at 99s set loss 100%; at 100s restart 3"));
    assert!(text.contains("ended at 100s: "), "{text}");
}

#[test]
fn a_repair_is_refused_only_by_its_own_error() {
    let start = "protocol cassandra; nodes 5; at 1s kill 3";
    let lines = replay_until("80s", &format!("{start}; at 60s repair 1"));
    assert!(lines.last().unwrap().ends_with("refused with “Repair failed: node 3 is down.”"), "{lines:?}");
}
