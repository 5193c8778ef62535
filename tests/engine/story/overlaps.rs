//! Results that a story once lost or overstated when actions overlapped. `tests/page/unit/agreement.test.js` searches
//! for more.

use super::cases::{output, replay_until};
use super::snapshots::story_of;

#[test]
fn a_node_that_nobody_watches_is_not_counted_as_detected() {
    assert_eq!(
        replay_until("20s", "protocol heartbeat; nodes 6; topology star; at 1s kill 1,5"),
        ["Killed nodes 1 and 5: 4 of 4 nodes considered node 1 dead; stuck, no live node watches node 5"]
    );
    assert_eq!(
        replay_until("20s", "protocol heartbeat; nodes 6; topology ring; at 1s kill 2-4"),
        ["Killed nodes 2-4: 2 of 2 nodes considered nodes 2 and 4 dead; stuck, no live node watches node 3"]
    );
}

#[test]
fn a_later_kill_keeps_the_takeover_of_the_line_that_it_joins() {
    let lines = replay_until("40s", "protocol redis; nodes 10; seed 1; at 1s pause 3; at 16s kill 2; at 25s kill 6");
    assert!(lines[1].starts_with("Killed nodes 2 and 6: node 7 replaced node 2 after 19.87"), "{lines:?}");
}

#[test]
fn an_outage_is_timed_from_no_later_than_its_takeover() {
    for (scenario, start) in [
        ("redis; nodes 6; seed 26; at 1s isolate 1; at 11s kill 2; at 24s restart 2", "fault at 1s"),
        ("consul; nodes 6; seed 198; at 1s leave 1; at 11s restart 1", "fault at 1s"),
        (
            "consul; nodes 6; seed 40; at 1s pause 1; at 16s pause 3; at 16.2s resume 3; at 16.4s resume 1",
            "repair at 16.2s",
        ),
    ] {
        let text = output(&["replay", "--until", "45s"], &format!("protocol {scenario}"));
        assert!(text.contains(&format!("counted from the {start}.")), "{scenario}: {}", story_of(&text));
    }
}

#[test]
fn a_heal_says_that_the_last_write_was_lost() {
    let writes = "at 1s partition 1-3 | 4-6; at 2s inject 1 pizza; at 10s inject 4 sushi";
    let start = format!("protocol anti-entropy; set merge last-writer; nodes 6; {writes}");
    let lines = replay_until("30s", &format!("{start}; at 19s kill 4-6; at 20s heal"));
    assert!(lines[4].starts_with("Healed the network: 0 of 3 nodes had "), "{lines:?}");
    assert!(lines[4].ends_with("; stuck, no running node has the update"), "{lines:?}");
    // The write of node 4 has its own line here, and the other one still has nodes to reach.
    let lines = replay_until("30s", &format!("{start}; at 10s kill 4; at 20s heal"));
    assert!(lines[4].starts_with("Healed the network: 5 of 5 nodes had "), "{lines:?}");
}
