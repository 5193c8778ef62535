//! What a change of one setting changes besides: the cluster's size, and automatic values.

use super::offers::setup;
use super::{answer, comparison};
use gossip_workshop::catalog;
use gossip_workshop::registry::Registry;
use gossip_workshop::settings::Setup;
use serde_json::json;
use std::collections::BTreeSet;

fn side_effects(before: &Setup, after: &Setup, setting: &str) -> Vec<String> {
    let effects = Registry::builtin().question(before, after, setting).unwrap().side_effects;
    effects.iter().map(|effect| format!("{} {} to {}", effect.setting, effect.before, effect.after)).collect()
}

#[test]
fn more_redis_replicas_keep_the_masters_and_add_nodes() {
    for (statements, replicas, nodes) in [
        ("nodes 6", "2", "9"),
        ("nodes 7", "3", "12"),
        ("nodes 3; set replicas 0", "1", "6"),
        ("nodes 8; set absent 2", "2", "11"),
        ("nodes 6", "0", "6"),
        ("nodes 6; set masters 3", "2", "6"),
        // The model has no cluster of 2,250 nodes.
        ("nodes 1500", "2", "1500"),
    ] {
        let run = setup(&format!("protocol redis; {statements}"));
        let change = Registry::builtin().change(&run, "replicas", replicas, &run);
        assert_eq!((&change.before, change.after.nodes.as_str()), (&run, nodes), "{statements}");
        assert_eq!(change.problems, []);
    }
}

#[test]
fn a_sweep_and_a_fixed_size_keep_their_nodes() {
    let (registry, run) = (Registry::builtin(), setup("protocol redis; nodes 6"));
    assert_eq!(registry.with_setting(&run, "replicas", "2").unwrap().nodes, "6");
    let fixed = registry.change_at_size(&run, "replicas", "2", &run).after;
    assert_eq!(side_effects(&run, &fixed, "replicas"), ["masters 3 to 2"]);
}

#[test]
fn the_added_nodes_take_part_in_a_partition() {
    let run = setup("protocol redis; nodes 6; at 1s partition 1 | 2-6");
    assert_eq!(Registry::builtin().change(&run, "replicas", "2", &run).after.commands, ["1s partition 1 | 2-9"]);
}

/// Node 4 is the only replica of node 1 among six nodes. Among nine, node 7 is another.
#[test]
fn a_second_replica_survives_the_loss_of_a_master_and_its_first_replica() {
    let answer = answer("--protocol redis -n 6 --at '3s kill 1' --at '3s kill 4' --change replicas=2 --runs 2");
    let outage = comparison(&answer, "outage-time");
    assert_eq!([&outage["before"]["kind"], &outage["after"]["kind"]], ["never", "value"]);
    assert_eq!(answer["side_effects"], json!([{ "setting": "nodes", "before": "6", "after": "9" }]));
}

#[test]
fn an_experiment_that_needs_more_nodes_gives_both_runs_the_same_masters() {
    let (registry, run) = (Registry::builtin(), setup("protocol redis; nodes 6"));
    let change = registry.change(&run, "replicas", "2", &run);
    let own = registry.own_experiment(&change.before, &change.after, "replicas", None).unwrap();
    assert_eq!(side_effects(&own.before, &own.after, "replicas"), ["nodes 12 to 18"]);
    assert_eq!(own.before.commands.len(), own.after.commands.len());
    let question = registry.question(&own.before, &own.after, "replicas").unwrap();
    assert_eq!((question.offer, question.suggestion), (None, None));
}

/// A new entry here needs a decision: either the answer names the value, or the change keeps it.
#[test]
fn only_these_listed_settings_change_a_derived_value() {
    let registry = Registry::builtin();
    let mut found = BTreeSet::new();
    for entry in registry.entries().iter().filter(|entry| entry.info.name != "program") {
        let before = setup(&format!("protocol {}; nodes {}", entry.info.name, entry.default_nodes));
        let declared = registry.begin(&before).unwrap().describe().trade_offs;
        let knobs = catalog::of_registry(&registry).protocols.into_iter().find(|one| one.name == entry.info.name);
        let knobs = knobs.unwrap().knobs;
        for setting in ["nodes", "loss", "latency"].iter().chain(entry.info.main_settings).chain(&declared) {
            let choices = knobs.iter().filter(|knob| knob.name == *setting).flat_map(|knob| knob.choices);
            for value in ["0", "2", "20", "8000", "5s", "30%", "true", "false", "ring"].iter().chain(choices) {
                let change = registry.change(&before, setting, value, &before);
                if !change.problems.is_empty() {
                    continue;
                }
                let [old, new] = [&before, &change.after].map(|run| catalog::zeros(&registry, run));
                for zero in new.iter().filter(|zero| !old.contains(zero)) {
                    // A profile is nothing but its values.
                    let derived = if zero.kind == "profile" { "the profile's values" } else { zero.setting };
                    found.insert(format!("{} {setting}: {derived}", entry.info.name));
                    let effects = side_effects(&before, &change.after, setting);
                    let is_named = effects.iter().any(|effect| effect.starts_with(zero.setting));
                    let is_size = zero.value.as_ref() == Some(&change.after.nodes);
                    assert!(
                        is_named || is_size || zero.kind == "profile",
                        "{setting}={value} changes {}",
                        zero.setting
                    );
                }
            }
        }
    }
    assert_eq!(
        Vec::from_iter(found),
        [
            "consul nodes: contacts",
            "consul profile: the profile's values",
            "redis node-timeout: ping-interval",
            "redis nodes: masters",
            "redis replicas: masters",
            "serf nodes: contacts",
            "serf profile: the profile's values",
            "swim nodes: contacts",
            "swim profile: the profile's values",
        ]
    );
}
