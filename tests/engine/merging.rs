//! The outcome of concurrent writes and of deletions (lessons 12 and 25), in every protocol that has a merge rule.

use gossip_workshop::engine::Engine;
use gossip_workshop::kit::content::Content;
use gossip_workshop::observe::recorder::Recorder;
use gossip_workshop::protocol::{NodeId, Protocol};
use gossip_workshop::protocols::rumor::{Rumor, RumorOf};
use gossip_workshop::registry;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::Simulation;
use gossip_workshop::time::Instant;

/// Each protocol, with settings under which updates reach every node.
const PROTOCOLS: [(&str, &[(&str, &str)]); 4] = [
    ("rumor", &[("mode", "push-pull")]),
    ("anti-entropy", &[("compare", "versions")]),
    ("anti-entropy", &[("compare", "merkle")]),
    ("mail", &[("anti-entropy", "true"), ("repair-interval", "1s")]),
];

const NODES: u32 = 4;

fn setup(protocol: &str, knobs: &[(&str, &str)], commands: &[&str]) -> Setup {
    Setup {
        protocol: protocol.into(),
        nodes: NODES.to_string(),
        seed: "1".into(),
        knobs: knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect(),
        commands: commands.iter().map(|command| command.to_string()).collect(),
        ..Setup::default()
    }
}

fn second(number: u64) -> Instant {
    Instant::from_micros(number * 1_000_000)
}

fn value(run: &dyn Engine, node: u32) -> String {
    let facts = run.inspect(NodeId::new(node)).expect("a node").facts;
    let value = facts.into_iter().find(|(label, _)| label == "Value");
    value.map_or("nothing".into(), |(_, value)| value)
}

/// Runs `commands` under a merge rule in each of `PROTOCOLS`, and returns the value that each run converges on.
#[track_caller]
fn agreed(rule: &[(&str, &str)], commands: &[&str]) -> Vec<String> {
    let agreed = PROTOCOLS.map(|(protocol, knobs)| {
        let mut run =
            registry::BUILTIN.begin(&setup(protocol, &[knobs, rule].concat(), commands)).expect("a set-up that runs");
        run.advance(second(120), u64::MAX);
        let values: Vec<_> = (1..=NODES).map(|node| value(&*run, node)).collect();
        assert!(values.iter().all(|value| *value == values[0]), "{protocol}: {values:?}");
        values[0].clone()
    });
    agreed.to_vec()
}

/// Nodes 1 and 3 write half a second apart, on opposite sides of a partition that later heals.
const CUT: &[&str] = &["1s partition 1,2 | 3,4", "5s inject 1", "5.5s inject 3", "20s heal"];

#[track_caller]
fn after_the_cut(rule: &str) -> Vec<String> {
    agreed(&[("merge", rule)], CUT)
}

#[test]
fn last_writer_wins_loses_exactly_one_of_two_concurrent_writes() {
    assert_eq!(after_the_cut("last-writer"), ["3001 (by 3 at 5.5s)"; 4]);
}

#[test]
#[ignore = "slow"]
fn the_other_rules_keep_both_concurrent_writes() {
    assert_eq!(after_the_cut("union"), ["{1001 3001}"; 4]);
    assert_eq!(after_the_cut("counter"), ["2 = 1:+1-0 3:+1-0"; 4]);
    assert_eq!(after_the_cut("or-set"), ["{1001 3001} seen 1:1 3:1"; 4]);
    assert_eq!(after_the_cut("siblings"), ["1001 | 3001 after 1:1 3:1"; 4]);
    assert_eq!(after_the_cut("tombstones"), ["1=1001 3=3001"; 4]);
    assert_eq!(after_the_cut("newest"), ["nothing"; 4], "each writer has its own version, and that is all");
}

#[test]
#[ignore = "slow"]
fn a_fast_clock_wins_against_a_write_that_came_later() {
    let commands = ["0s clock 3 +3600s", "5s inject 3", "60s inject 1"];
    assert_eq!(agreed(&[("merge", "last-writer")], &commands), ["3001 (by 3 at 3605s)"; 4]);
    assert_eq!(agreed(&[("merge", "last-writer")], &commands[1..]), ["1001 (by 1 at 60s)"; 4]);
}

#[test]
#[ignore = "slow"]
fn all_writes_of_a_node_count_although_only_its_newest_version_is_sent() {
    let writes = ["1s kill 4", "2s inject 1", "3s inject 1", "4s inject 1", "5s inject 2", "30s restart 4"];
    assert_eq!(agreed(&[("merge", "union")], &writes), ["{1001 1002 1003 2001}"; 4]);
    let and_back = [&writes[..], &["6s remove 2"]].concat();
    assert_eq!(agreed(&[("merge", "counter")], &and_back), ["3 = 1:+3-0 2:+1-1"; 4]);
}

#[test]
#[ignore = "slow"]
fn a_removal_takes_out_what_it_has_seen_and_nothing_else() {
    let seen = ["1s inject 1", "20s remove 3"];
    assert_eq!(agreed(&[("merge", "or-set")], &seen), ["{} seen 1:1"; 4]);
    let at_once = ["1s inject 1", "20s partition 1,2 | 3,4", "21s remove 3", "21s inject 2", "40s heal"];
    assert_eq!(agreed(&[("merge", "or-set")], &at_once), ["{2001} seen 1:1 2:1"; 4]);
}

#[test]
fn a_writer_that_has_read_the_siblings_resolves_them() {
    let commands = [CUT, &["40s inject 2"]].concat();
    assert_eq!(agreed(&[("merge", "siblings")], &commands), ["2001 after 1:1 2:1 3:1"; 4]);
}

#[test]
fn remove_is_refused_if_the_merge_rule_does_not_support_it() {
    let refusal = |protocol, knobs: &[(&str, &str)]| {
        let problems =
            registry::BUILTIN.begin(&setup(protocol, knobs, &["1s remove 1"])).err().expect("a refusal").problems;
        problems[0].message.clone()
    };
    assert!(refusal("rumor", &[]).contains("“newest”"));
    assert!(refusal("mail", &[("merge", "siblings")]).contains("counter, or-set or tombstones"));
    assert!(refusal("central", &[]).contains("This protocol"));
}

/// Returns commands in which node 3 deletes its value while node 4 is down, followed by the command `back`.
fn deleted_while_away(back: &str) -> [&str; 4] {
    ["1s inject 3", "20s kill 4", "21s remove 3", back]
}

#[test]
#[ignore = "slow"]
fn a_deletion_reaches_a_node_that_restarts_within_the_grace_period() {
    let knobs = [("merge", "tombstones"), ("grace", "30s")];
    for protocol in agreed(&knobs, &deleted_while_away("40s restart 4")) {
        assert_eq!(protocol, "nothing", "deleted everywhere, and forgotten everywhere");
    }
    let patient = [("merge", "tombstones"), ("grace", "3600s")];
    assert_eq!(agreed(&patient, &deleted_while_away("40s restart 4")), ["3†"; 4], "deleted, and remembered");
}

#[test]
fn deleted_data_reappears_if_a_node_restarts_after_the_grace_period() {
    let knobs = [("merge", "tombstones"), ("grace", "30s")];
    assert_eq!(agreed(&knobs, &deleted_while_away("60s restart 4")), ["3=3001"; 4]);
}

#[test]
fn the_log_shows_when_a_tombstone_is_purged() {
    let knobs = [("mode", "push-pull"), ("merge", "tombstones"), ("grace", "30s")];
    let setup = setup("rumor", &knobs, &["1s inject 3", "21s remove 3"]);
    assert_eq!(registry::BUILTIN.check(&setup), Ok(()), "a form asks first");
    let mut run = registry::BUILTIN.begin(&setup).expect("it runs");
    run.advance(second(60), u64::MAX);
    let told = run.log(0, 10_000).into_iter().filter(|line| line.kind == "forgot");
    let told: Vec<_> = told.map(|line| (line.text, line.at_us > 51e6)).collect();
    assert_eq!(told.len(), NODES as usize);
    assert!(told.contains(&("Node 2 purged the tombstone for “A”".into(), true)), "{told:?}");
}

#[test]
fn the_log_shows_a_removal_as_a_removal() {
    let log = |rule: &str, commands: &[&str]| {
        let mut run = registry::BUILTIN.begin(&setup("anti-entropy", &[("merge", rule)], commands)).expect("it runs");
        run.advance(second(20), u64::MAX);
        Vec::from_iter(run.log(0, 10_000).into_iter().map(|line| line.text)).join("\n")
    };
    for (rule, remover) in [("or-set", 2), ("tombstones", 1)] {
        let text = log(rule, &["0s inject 1 pear", &format!("10s remove {remover}")]);
        assert!(text.contains(&format!("Node {remover} removed “pear”\n")), "{text}");
        assert!(text.contains("Node 3 received the removal of “pear” from node"), "{text}");
        assert!(!text.contains("“B”"), "{text}");
    }
    let text = log("or-set", &["0s remove 2", "1s inject 1 pear", "1s inject 3 fig", "10s remove 2"]);
    assert!(text.contains("Node 2 removed nothing") && text.contains("Node 2 removed “fig”, “pear”"), "{text}");
    // A removal that finds nothing to delete takes no version, so the next write is no removal.
    assert!(log("tombstones", &["0s remove 2", "1s inject 2"]).contains("Node 2 wrote “A”"));
    let reused = log("or-set", &["0s remove 2", "0s kill 2", "1s restart 2 empty", "1s inject 2 fig"]);
    assert!(reused.contains("Node 2 wrote “fig”"), "{reused}");
    assert!(log("counter", &["0s remove 2"]).contains("Node 2 wrote “-1”"));
}

#[test]
fn a_write_after_a_purged_tombstone_wins_over_the_deleted_value() {
    let knobs = [("merge", "tombstones"), ("grace", "30s")];
    let commands = [&deleted_while_away("60s inject 3")[..], &["70s restart 4"]].concat();
    assert_eq!(agreed(&knobs, &commands), ["3=3003"; 4]);
}

#[test]
fn update_counts_reflect_purged_tombstones() {
    let knobs = [("mode", "push-pull"), ("merge", "tombstones"), ("grace", "30s")];
    let setup = setup("rumor", &knobs, &deleted_while_away("60s restart 4"));
    let (settings, commands) = registry::prepare::<RumorOf<Content>>(&setup).expect("a set-up that runs");
    let mut run = Simulation::<RumorOf<Content>, Recorder>::new(settings, commands).expect("a set-up that runs");
    let mut knowing_at = |at| {
        run.advance(second(at), u64::MAX);
        let known = run.tally().updates().iter().map(|entry| entry.knowing).collect::<Vec<_>>();
        (known, run.tally().spreading)
    };
    assert_eq!(knowing_at(19), (vec![4], 4));
    assert_eq!(knowing_at(40), (vec![3, 3], 3), "node 4 is down; who knows of the deletion knows more than the value");
    assert_eq!(knowing_at(59), (vec![0, 0], 0), "all forgotten");
    assert_eq!(knowing_at(90), (vec![4, 0], 4), "the value is back, and nobody knows that it was deleted");
    assert!(run.tally().all_know(), "nobody waits for what was deleted and forgotten");
}

#[test]
fn update_contents_do_not_affect_spreading() {
    let commands = ["0s inject 1", "3s kill 2", "4s inject 3", "9s restart 2"];
    let setup = setup("rumor", &[("stop", "counter"), ("loss", "20%")], &commands);
    fn totals<P: Protocol>(setup: &Setup) -> (u64, u64, u64, Vec<u32>) {
        let (settings, commands) = registry::prepare::<P>(setup).expect("a set-up that runs");
        let mut run = Simulation::<P, Recorder>::new(settings, commands).expect("a set-up that runs");
        run.advance(second(60), u64::MAX);
        let tally = run.tally();
        (tally.events, tally.bytes, tally.redundant, tally.updates().iter().map(|entry| entry.knowing).collect())
    }
    assert_eq!(totals::<Rumor>(&setup), totals::<RumorOf<Content>>(&setup));
}

/// Runs `commands` under the merge rule `rule` for 30 s.
fn merged(protocol: &str, knobs: &[(&str, &str)], rule: &str, commands: &[&str]) -> Box<dyn Engine> {
    let mut run = registry::BUILTIN.begin(&setup(protocol, &[knobs, &[("merge", rule)]].concat(), commands)).unwrap();
    run.seek(second(30));
    run
}

#[test]
#[ignore = "slow"]
fn every_rule_applies_to_text_values() {
    let commands = ["0s clock 1 +10s", "0s partition 1-2 | 3-4", "1s inject 1 pizza", "2s inject 3 sushi", "5s heal"];
    for (protocol, knobs) in PROTOCOLS {
        for (rule, expected) in [
            ("union", "pizza, sushi"),
            ("or-set", "pizza, sushi"),
            ("siblings", "pizza, sushi"),
            ("tombstones", "pizza, sushi"),
            ("counter", "2"),
            // Node 1's clock is ahead.
            ("last-writer", "pizza"),
        ] {
            let run = merged(protocol, knobs, rule, &commands);
            assert!((1..=NODES).all(|node| value(&*run, node) == expected), "{protocol}, {rule}: {}", value(&*run, 4));
        }
    }
}

#[test]
fn text_values_are_deduplicated_and_can_be_removed() {
    for (protocol, knobs) in PROTOCOLS {
        let last = |rule, command| merged(protocol, knobs, rule, &["1s inject 1 tea", "1s inject 3 soup", command]);
        assert_eq!(value(&*last("union", "15s inject 2 tea"), 4), "tea, soup");
        assert_eq!(value(&*last("siblings", "15s inject 2 cake"), 4), "cake");
        assert_eq!(value(&*last("tombstones", "15s remove 1"), 4), "tombstone, soup");
        assert_eq!(value(&*last("or-set", "15s remove 2"), 4), "{}");
        let log = last("tombstones", "15s remove 2").log(0, usize::MAX);
        assert!(log.iter().any(|line| line.text.contains("can delete only its own value")), "{protocol}");
    }
}

#[test]
#[ignore = "slow"]
fn a_set_keeps_a_writers_1001st_value_apart_from_the_next_nodes_first() {
    let commands = [vec!["1s inject 2"], vec!["20s inject 1"; 1_001]].concat();
    for rule in ["union", "or-set"] {
        for value in agreed(&[("merge", rule)], &commands) {
            let (elements, _) = value.split_once('}').expect("a set");
            assert_eq!(elements.split(' ').count(), 1_002, "{rule}");
            assert!(elements.ends_with(" 1999 2000 1:1001 2001"), "{rule}: {value}");
        }
    }
}
