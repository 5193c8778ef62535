//! The story has what decides an outcome: a command's arguments, a read that failed, and a tombstone's expiry.

use super::cases::{output, replay_until};
use super::{begin, story};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::time::{Duration, Instant};

const DELETION: &str = "protocol anti-entropy; nodes 3; set merge tombstones; at 0s inject 1 pizza; at 4s kill 3; \
                        at 5s remove 1";

fn seconds(count: u64) -> Instant {
    Instant::ZERO + Duration::from_secs(count)
}

#[test]
fn a_restart_says_that_the_disk_was_lost() {
    for protocol in ["redis", "swim", "rumor", "dynamo"] {
        let lines = replay_until("6s", &format!("protocol {protocol}; nodes 6; at 3s kill 1; at 5s restart 1 empty"));
        assert!(lines.iter().any(|line| line.starts_with("Restarted node 1 empty")), "{lines:?}");
    }
    let lines = replay_until("2s", "protocol swim; nodes 4; at 1s rolling all 1 2s 1s empty");
    assert!(lines[0].starts_with("Began a rolling restart of nodes 1-4 with empty disks"), "{lines:?}");
}

#[test]
fn restarts_with_and_without_a_disk_have_separate_lines() {
    let lines = replay_until("6s", "protocol rumor; nodes 4; at 1s kill 1-2; at 2s restart 1 empty; at 3s restart 2");
    assert_eq!(lines[1..], ["Restarted node 1 empty", "Restarted node 2"]);
    // Both restarts are tracked together, so only the second line has a result.
    let scenario = "protocol swim; nodes 6; at 1s kill 2-3; at 60s restart 2; at 60s restart 3 empty";
    let lines = replay_until("70s", scenario);
    assert_eq!(lines[1], "Restarted node 2");
    assert!(lines[2].contains("4 of 4 nodes considered nodes 2 and 3 alive"), "{lines:?}");
    // Node 2 is the server that restores the quorum, and node 4 only a client.
    let scenario = "protocol consul; nodes 6; at 1s kill 2-4; at 40s restart 2; at 41s restart 4 empty";
    let lines = replay_until("60s", scenario);
    assert!(lines.iter().any(|line| line.starts_with("Restarted node 2: node 1 was re-elected")), "{lines:?}");
}

#[test]
fn a_protocol_specific_command_keeps_its_arguments() {
    let lines = replay_until("9s", "protocol redis; nodes 6; at 3s move-slots 2 0-9; at 8s get 2 key foo");
    assert!(lines[0].starts_with("Ordered “Move slots here” (0-9) for node 2"), "{lines:?}");
    assert!(lines[1].starts_with("Ordered “Get a key” (key foo) for node 2"), "{lines:?}");
    let lines = replay_until("9s", "protocol dynamo; nodes 6; at 1s put 2 item tea cart party; at 5s get 3 cart party");
    assert!(lines[0].starts_with("Wrote “tea” (cart party) at node 2"), "{lines:?}");
    assert!(lines[1].starts_with("Read (cart party) at node 3"), "{lines:?}");
}

#[test]
fn a_read_that_is_redirected_to_a_dead_master_has_failed() {
    // Node 2 serves slot 8058, which has the key “lunch”.
    let lines = replay_until("5s", "protocol redis; nodes 6; at 3s get 6; at 4s kill 2; at 4.5s get 6");
    assert!(lines[0].ends_with("node 2 replied “OK, slot 8058 is served here”"), "{lines:?}");
    assert!(lines[2].ends_with("failed, node 6 replied “MOVED 8058 to node 2”, which did not answer"), "{lines:?}");
    let lines = replay_until("12s", "protocol redis; nodes 6; at 3s freeze 2; at 4s get 6; at 5s kill 2");
    assert!(lines[1].ends_with("which did not answer"), "{lines:?}");

    // The pings that node 6 goes on sending to node 2 are not the client's request.
    let mut run = begin("protocol redis; nodes 6; at 4s kill 2; at 4.5s get 6");
    for millis in (4_500..25_000).step_by(5) {
        run.advance(Instant::ZERO + Duration::from_millis(millis), u64::MAX);
        let result = serde_json::to_value(&story(&*run).lines[1].result).unwrap();
        assert_eq!(result["is_dead_end"], true, "at {millis} ms");
    }
}

#[test]
fn a_redirected_read_that_outlasts_a_partition_is_answered() {
    let lines = replay_until("12s", "protocol redis; nodes 6; at 4s isolate 2; at 4.1s get 6; at 4.5s heal");
    assert!(lines[1].ends_with("node 2 replied “OK, slot 8058 is served here”"), "{lines:?}");
}

#[test]
fn a_read_at_several_nodes_follows_the_first_redirect() {
    for (commands, first) in [("at 4s freeze 2; at 5s get 4-6", 4), ("at 12s get 1-2", 1)] {
        let lines = replay_until("12s", &format!("protocol redis; nodes 6; {commands}"));
        assert!(
            lines.last().unwrap().ends_with(&format!(": node {first} replied “MOVED 8058 to node 2”")),
            "{lines:?}"
        );
    }
}

#[test]
fn a_redis_node_without_slots_is_not_said_to_be_rejoining() {
    // Redis 7.0.15 answers “CLUSTERDOWN Hash slot not served” after such a restart, however long one waits.
    let mut run = begin("protocol redis; nodes 6; at 3s kill 1; at 5s restart 1 empty");
    for second in [6, 83] {
        run.advance(seconds(second), u64::MAX);
        let facts = format!("{:?}", run.inspect(NodeId::new(1)).unwrap().facts);
        assert!(facts.contains("rejected: this node knows no master of any slot"), "{facts}");
    }
}

#[test]
fn the_expiry_of_tombstones_is_in_the_story() {
    // The grace period is one minute, from the removal at 5 s.
    let text = output(&["replay", "--until", "90s"], DELETION);
    assert!(text.contains("65.000 s  Tombstones expired at nodes 1 and 2"), "{text}");
}

#[test]
fn the_story_says_when_tombstones_will_expire() {
    let expiry_at = |scenario: &str, second| {
        let mut run = begin(scenario);
        run.advance(seconds(second), u64::MAX);
        serde_json::to_value(story(&*run)).unwrap()["tombstones_expire_at"].as_f64().map(|at| (at / 1e6).round())
    };
    assert_eq!([4, 20, 66].map(|second| expiry_at(DELETION, second)), [None, Some(65.0), None]);
    assert_eq!(expiry_at(&format!("{DELETION}; at 8s inject 1 soup"), 20), None, "a write replaces the tombstone");
    assert_eq!(expiry_at(&format!("{DELETION}; at 8s clock 2 +30s"), 20), None, "each node goes by its own clock");
}
