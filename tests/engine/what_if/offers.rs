//! How `what-if` applies a changed setting, and an offered fault schedule, to a run.

use crate::sampling::only_rows;
use gossip_workshop::lab::what_if::{Accepted, Schedule};
use gossip_workshop::registry::Registry;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;
use std::collections::BTreeSet;

pub fn setup(statements: &str) -> Setup {
    scenario::read(&format!("gossip {}; {statements}", scenario::VERSION)).unwrap()
}

pub fn accepted(statements: &str, setting: &str, value: &str) -> Accepted {
    let (registry, setup) = (Registry::builtin(), setup(statements));
    let change = registry.change(&setup, setting, value, &setup);
    registry.accept_offer(&change.before, &change.after, setting, None).unwrap()
}

#[test]
fn a_partition_in_halves_stays_in_halves_and_named_nodes_stay_on_their_side() {
    for (statements, nodes, expected) in [
        ("nodes 4; at 1s partition 1-2 | 3-4; at 2s inject 1", "20", "1s partition 1-10 | 11-20"),
        ("nodes 20; at 1s partition 1-10 | 11-20", "3", "1s partition 1 | 2-3"),
        ("nodes 4; at 1s cut 1-2 > 3-4", "10", "1s cut 1-5 > 6-10"),
        ("nodes 4; at 1s partition 1-2 | 3-4; at 2s inject 3", "10", "1s partition 1-2,4-6 | 3,7-10"),
        ("nodes 6; at 1s partition 1 | 2-6", "10", "1s partition 1 | 2-10"),
        ("nodes 6; at 1s partition 1 | 2", "10", "1s partition 1 | 2"),
    ] {
        let setup = setup(statements);
        assert_eq!(Registry::builtin().change(&setup, "nodes", nodes, &setup).after.commands[0], expected);
    }
}

#[test]
fn an_offered_update_avoids_a_paused_or_isolated_node() {
    let commands = accepted("nodes 6; at 1s freeze 1; at 1s isolate 2", "fanout", "3").after.commands;
    assert!(commands.last().unwrap().ends_with("inject 3"), "{commands:?}");
}

#[test]
fn a_change_lists_the_commands_that_it_leaves_out() {
    let (registry, setup) = (Registry::builtin(), setup("nodes 8; at 1s set fanout 2; at 2s inject 1; at 3s kill 8"));
    assert_eq!(registry.change(&setup, "fanout", "3", &setup).overridden, ["1s set fanout 2"]);
    let smaller = registry.change(&setup, "nodes", "4", &setup);
    assert_eq!((smaller.skipped, smaller.after.commands.len()), (vec!["3s kill 8".to_string()], 2));
    assert_eq!(registry.change(&setup, "fanout", "many", &setup).problems[0].field, "fanout");
    assert_eq!(registry.change(&setup, "nodes", "99999999999", &setup).problems[0].field, "nodes");
}

#[test]
fn each_seed_has_its_own_keys_and_victims_and_both_values_share_them() {
    let (registry, runs) = (Registry::builtin(), accepted("protocol riak; nodes 8", "n-val", "1"));
    let (mut keys, mut victims) = (BTreeSet::new(), BTreeSet::new());
    for seed in 1..=20 {
        let [before, after] = [&runs.before, &runs.after].map(|run| registry.with_seed(run, seed).unwrap().commands);
        assert_eq!(before, after);
        keys.insert(after[0].clone());
        victims.extend(after.into_iter().find(|command| command.contains("kill")));
    }
    assert!(keys.len() == 20 && victims.len() >= 5, "{keys:?} {victims:?}");
}

#[test]
fn a_measured_run_is_the_run_that_its_saved_scenario_plays() {
    let (registry, runs) = (Registry::builtin(), accepted("protocol dynamo; nodes 8; seed 7", "r", "1"));
    let scope = registry.question(&runs.before, &runs.after, "r").unwrap().scope;
    assert_eq!(registry.with_seed(&runs.after, 7).unwrap(), runs.after);
    let samples = registry.measure(&runs.after, &scope, &mut (7..10)).unwrap();
    for sample in &samples {
        let saved = scenario::read(&scenario::write(&registry.with_seed(&runs.after, sample.seed).unwrap())).unwrap();
        assert_eq!(registry.measure(&saved, &scope, &mut (7..10)).unwrap(), samples);
    }
}

#[test]
fn reseeding_keeps_commands_that_the_user_wrote_or_extended() {
    let registry = Registry::builtin();
    let mut extended = accepted("protocol riak; nodes 8", "n-val", "1").after;
    extended.commands.push("60s restart 3".into());
    for run in [extended, setup("protocol swim; at 3s kill 3")] {
        assert_eq!(registry.with_seed(&run, 2).unwrap().commands, run.commands);
    }
}

#[test]
fn an_offered_schedule_follows_a_change_of_size() {
    let (registry, run) = (Registry::builtin(), accepted("protocol riak; nodes 20", "n-val", "1").after);
    let smaller = registry.change(&run, "nodes", "4", &run);
    assert!(smaller.skipped.is_empty());
    assert_ne!(registry.with_seed(&smaller.after, 2).unwrap().commands, smaller.after.commands);
}

#[test]
fn an_offer_keeps_the_nodes_that_the_users_commands_name() {
    let runs = accepted("protocol dynamo; nodes 30; at 1s put 25", "w", "3");
    assert_eq!((runs.after.nodes.as_str(), Registry::builtin().check(&runs.after)), ("30", Ok(())));
}

#[test]
fn a_pause_lies_between_the_two_timeouts() {
    let (registry, before) = (Registry::builtin(), setup("protocol redis; nodes 6; set node-timeout 10s"));
    for (value, between) in [("2s", 2e6..10e6), ("60s", 10e6..60e6)] {
        let after = registry.with_setting(&before, "node-timeout", value).unwrap();
        let offer = registry.question(&before, &after, "node-timeout").unwrap().offer.unwrap();
        assert!(between.contains(&(offer.pause.unwrap() as f64)));
    }
}

#[test]
fn an_offer_for_a_run_with_a_fault_adds_only_requests_at_the_current_time() {
    let (registry, before) = (Registry::builtin(), setup("protocol dynamo; nodes 8; at 1s partition 1-4 | 5-8"));
    let after = registry.with_setting(&before, "r", "1").unwrap();
    let runs = registry.accept_offer(&before, &after, "r", Some(Instant::from_micros(40_000_000))).unwrap();
    assert_eq!((runs.start, &runs.after.commands[0]), (40_000_000, &before.commands[0]));
    assert!(runs.after.commands[1..].iter().all(|command| command.contains(" cart ")));
}

#[test]
fn comparing_five_servers_with_three_suggests_two_crashes() {
    let (registry, before) = (Registry::builtin(), setup("protocol consul; nodes 8; at 3s kill 1"));
    let after = registry.with_setting(&before, "servers", "5").unwrap();
    let offer = registry.question(&before, &after, "servers").unwrap().suggestion.unwrap();
    assert_eq!((offer.schedule, offer.victims, offer.lacks_fault), (Schedule::CrashServers, 2, true));
    let runs = registry.accept_offer(&before, &after, "servers", None).unwrap();
    assert_eq!((&runs.after.commands[..], &runs.dropped[..]), (&["3s kill 1-2".to_string()][..], &before.commands[..]));
}

#[test]
#[ignore = "slow"]
fn every_offer_is_valid_at_any_size_and_leaves_nothing_more_to_offer() {
    let registry = Registry::builtin();
    for entry in registry.entries().iter().filter(|entry| entry.info.name != "program") {
        for knob in entry.knobs().iter().filter(|knob| entry.info.main_settings.contains(&knob.name)) {
            let values =
                ["0", "1", "5", "2s", "60s", "true", "false", "all", "none", "wan", "plain", "merkle", "union", "30%"];
            for (nodes, value) in
                only_rows(&[0, 3], [1, 2, 3, 6, 50]).flat_map(|nodes| values.map(|value| (nodes, value)))
            {
                let setup = setup(&format!("protocol {}; nodes {nodes}", entry.info.name));
                let change = registry.change(&setup, knob.name, value, &setup);
                let Ok(question) = registry.question(&change.before, &change.after, knob.name) else { continue };
                let Some(offer) = question.offer.filter(|_| change.problems.is_empty()) else { continue };
                let label = format!("{}, {nodes} nodes, {} {value}", entry.info.name, knob.name);
                // Code written for earlier releases applies `offer.commands` directly, so those must be valid too.
                let commands = offer.commands.iter().map(|one| format!("{}us {}", one.after, one.text)).collect();
                assert_eq!(registry.check(&Setup { commands, ..change.after.clone() }), Ok(()), "{label}");
                let runs = registry.accept_offer(&change.before, &change.after, knob.name, None).unwrap();
                let next = registry.question(&runs.before, &runs.after, knob.name).expect(&label);
                assert!(next.offer.is_none(), "{label}");
                assert!(next.suggestion.is_none_or(|offer| offer.schedule == Schedule::Update), "{label}");
            }
        }
    }
}
