//! What the merge rules make of two simultaneous writes.

use super::offers::{accepted, setup};
use super::{answer, comparison};
use gossip_workshop::registry::Registry;

#[test]
fn only_a_register_loses_one_of_two_simultaneous_writes() {
    let rules = [
        ("last-writer", 0.5),
        ("union", 0.0),
        ("counter", 0.0),
        ("or-set", 0.0),
        ("siblings", 0.0),
        ("tombstones", 0.0),
    ];
    for (rule, expected) in rules {
        let answer = answer(&format!("--protocol anti-entropy --change merge={rule} --runs 8"));
        let lost = comparison(&answer, "lost-writes");
        assert_eq!(lost["before"]["value"], 0.5, "newest");
        assert_eq!(lost["after"]["value"], expected, "{rule}");
    }
}

#[test]
fn the_offered_writes_avoid_a_crashed_node() {
    let runs = accepted("protocol anti-entropy; nodes 4; at 1s kill 1", "merge", "union");
    assert_eq!(runs.after.commands, ["1s kill 1", "4s inject 2 A", "4s inject 4 B"]);
}

#[test]
fn writes_are_offered_unless_the_last_two_are_simultaneous() {
    for (later, is_offered) in [
        ("at 1s inject 2 B", false),
        ("at 2s inject 2 B", true),
        ("at 1s inject 2 B; at 9s inject 3 C", true),
        ("at 1s inject 2 B; at 9s remove 1", true),
    ] {
        let run = setup(&format!("protocol anti-entropy; set merge or-set; at 1s inject 1 A; {later}"));
        let question = Registry::builtin().question(&run, &run, "merge").unwrap();
        assert_eq!(question.offer.is_some(), is_offered, "{later}");
    }
}
