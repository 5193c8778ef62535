//! Under a merge rule, a question is about all of the writes, and a write's line in the story is about that write.

use super::cases::{lines_of, output, replay_until};
use super::{begin, story};
use gossip_workshop::engine::Engine;
use gossip_workshop::explain::{StoryResult, Waiting};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::time::Instant;
use std::collections::BTreeSet;

/// Returns the different values that the 12 nodes have at a time.
fn values_at(run: &mut dyn Engine, micros: u64) -> BTreeSet<String> {
    run.seek(Instant::from_micros(micros));
    let value = |node| run.reports().unwrap().node_details(&run.inspect(NodeId::new(node)).unwrap()).holds.join(" ");
    (1..=12).map(value).collect()
}

#[test]
fn a_counters_writes_are_increments_and_run_prints_the_total() {
    let counter = "protocol anti-entropy; nodes 2; set merge counter; at 0s inject 1 4; at 0s inject 2 7";
    let text = output(&["run"], counter);
    assert!(text.contains("2 of 2 nodes have both writes (total: 2)."), "{text}");
    for (node, line) in (1..).zip(lines_of(&text)) {
        assert!(line.starts_with(&format!("Wrote “+1” at node {node}: 2 of 2 nodes had the write")), "{line}");
    }
    let lines = replay_until("20s", &format!("{counter}; at 9s remove 1"));
    assert_eq!(lines[2], "Removed “1” at node 1: 2 of 2 nodes had the write (total: 1) after #");
}

#[test]
fn a_heal_is_answered_when_the_replicas_first_agree() {
    let script = "at 1s partition 1-2 | 3-12; at 2s inject 1; at 3s inject 9; at 15s heal";
    for rule in ["counter", "union", "or-set", "siblings", "tombstones"] {
        for seed in 1..=3 {
            let mut run = begin(&format!("protocol anti-entropy; nodes 12; seed {seed}; set merge {rule}; {script}"));
            run.seek(Instant::from_micros(25_000_000));
            let end = run.reports().unwrap().questions().questions[0].end.unwrap() as u64;
            let expected = if rule == "counter" { "2" } else { "A B" };
            assert_eq!(values_at(&mut *run, end), BTreeSet::from([expected.into()]), "{rule}, seed {seed}");
            assert!(values_at(&mut *run, end - 1).len() > 1, "{rule}, seed {seed}");
        }
    }
}

#[test]
fn a_write_that_died_with_its_node_is_awaited_only_after_a_restart() {
    let script = "at 1s inject 1; at 1s kill 1; at 2s inject 2; at 20s restart 1";
    let lines = replay_until("40s", &format!("protocol anti-entropy; nodes 4; set merge union; {script}"));
    assert_eq!(lines[2], "Wrote “B” at node 2: 3 of 3 nodes had the update after #");
    assert_eq!(lines[3], "Restarted node 1: 4 of 4 nodes had “A” and “B” after #");
}

#[test]
fn writes_on_both_sides_of_a_partition_wait_for_the_heal() {
    let script = "at 0s partition 1-2 | 3-4; at 0s inject 1; at 5s inject 3";
    let mut run = begin(&format!("protocol anti-entropy; nodes 4; set merge union; {script}"));
    run.seek(Instant::from_micros(60_000_000));
    assert_eq!(run.reports().unwrap().questions().questions[0].waiting, Some(Waiting::Heal));
}

#[test]
fn each_write_reaches_its_own_side_of_a_partition() {
    let script = "at 0s partition 1-3 | 4-6; at 0s inject 1 pizza; at 0.1s inject 4 sushi";
    for rule in ["counter", "union", "or-set", "siblings", "tombstones", "last-writer"] {
        let lines = replay_until("20s", &format!("protocol anti-entropy; nodes 6; set merge {rule}; {script}"));
        for line in &lines[1..3] {
            assert!(line.contains(": 3 of 6 nodes had the ") && line.ends_with("needs a heal"), "{rule}: {line}");
        }
    }
}

#[test]
fn only_the_write_that_died_with_its_node_is_stuck() {
    let start = "protocol anti-entropy; nodes 6; set merge union; at 0s inject 1 pizza; at 0s inject 2 sushi";
    for (victim, survivor) in [(1, 2), (2, 1)] {
        let lines = replay_until("20s", &format!("{start}; at 0s kill {victim}"));
        assert!(lines[victim - 1].contains(": 0 of 5 nodes had the update; stuck"), "{lines:?}");
        assert!(lines[survivor - 1].ends_with(": 5 of 5 nodes had the update after #"), "{lines:?}");
        assert!(!lines[2].contains("stuck"), "{lines:?}");
    }
}

#[test]
fn a_writes_line_ends_when_the_last_node_gets_its_word() {
    let script = "at 0s inject 1 A; at 0.1s inject 7 B; at 0.5s inject 1 C";
    for seed in 1..=5 {
        let mut run = begin(&format!("protocol anti-entropy; nodes 12; seed {seed}; set merge union; {script}"));
        run.seek(Instant::from_micros(10_000_000));
        for (line, word) in story(&*run).lines.iter().zip(["A", "B", "C"]) {
            let Some(StoryResult::Count(count)) = &line.result else { panic!("{line:?}") };
            let mut is_everywhere = |at| values_at(&mut *run, at).iter().all(|value| value.contains(word));
            let end = count.at as u64;
            assert!(is_everywhere(end) && !is_everywhere(end - 1), "{word}, seed {seed}");
        }
    }
}

#[test]
fn a_counter_admits_the_increment_that_an_empty_restart_lost() {
    let start = "protocol anti-entropy; nodes 2; set merge counter; at 0s inject 1; at 3s kill 1";
    let run = |command| output(&["run"], &format!("{start}; at 4s restart 1 empty; {command}"));
    let text = run("at 4s inject 1");
    assert!(text.contains("have the surviving write (total: 1; 1 lost to an empty restart)."), "{text}");
    assert!(!text.contains("both writes"), "{text}");
    // By now, node 1 has its own count back.
    assert!(run("at 9s inject 1").contains("have both writes (total: 2)."));
    // Node 1 has -1 and node 2 has 1, for good.
    assert!(run("at 4s remove 1").contains("have the surviving write (1 lost to an empty restart)."));
}

#[test]
fn increments_that_never_left_their_node_are_all_lost_to_an_empty_restart() {
    let start = "protocol anti-entropy; nodes 4; set merge counter; at 0s inject 1; at 0s inject 1";
    for (kill, result) in [("0s", "(total: 1; 2 lost"), ("9s", "(total: 2; 1 lost")] {
        let scenario = format!("{start}; at {kill} kill 1; at 10s restart 1 empty; at 10s inject 1");
        let text = output(&["run", "--until", "40s"], &scenario);
        let answer = text.lines().find(|line| line.starts_with("After “inject 1” at 10s")).unwrap();
        assert!(answer.contains(result), "{text}");
    }
}

#[test]
fn no_write_survives_two_empty_restarts() {
    let loss = "at 1s inject 1; at 1s kill 1; at 1s restart 1 empty";
    let start = "protocol anti-entropy; nodes 4; set merge counter";
    let last = replay_until("9s", &format!("{start}; {loss}; {loss}")).pop().unwrap();
    assert!(last.contains("0 of 4 nodes had any of the writes (2 lost to an empty restart)"), "{last}");
    // Every node gets node 2's write, so “0 of 4” is not about the surviving one.
    let text = output(&["run", "--until", "9s"], &format!("{start}; at 0s inject 2; {loss}; {loss}"));
    assert!(text.contains("0 of 4 nodes have all 3 writes"), "{text}");
}
