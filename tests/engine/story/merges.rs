//! Under a merge rule, questions and stories are about all of the writes.

use super::begin;
use super::cases::{lines_of, output, replay_until};
use gossip_workshop::engine::Engine;
use gossip_workshop::engine::reports::questions::Waiting;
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
    assert_eq!(
        lines_of(&text),
        ["Wrote “+1” at node 1", "Wrote “+1” at node 2: 2 of 2 nodes had both writes (total: 2) after #"]
    );
    let lines = replay_until("20s", &format!("{counter}; at 9s remove 1"));
    assert_eq!(lines[2], "Removed “1” at node 1: 2 of 2 nodes had all 3 writes (total: 1) after #");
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
