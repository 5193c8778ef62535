//! The storm presets, and how `what-if` treats a run with a rolling restart.

use super::offers::{accepted, setup};
use gossip_workshop::lab::Plan;
use gossip_workshop::lab::what_if::Direction;
use gossip_workshop::registry::{self, Registry};
use gossip_workshop::report::{Measure, RollingRestart};
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::query::Until;
use gossip_workshop::time::Instant;

/// Long enough for the slow pace to finish, and for its last suspicions to time out.
const STORM_DURATION_US: u64 = 120_000_000;

fn declared(protocol: &str) -> RollingRestart {
    registry::BUILTIN.find(protocol).unwrap().info.rolling_restart.unwrap()
}

/// Returns a protocol's storm preset, with `gap` microseconds between restarts.
fn preset(protocol: &str, gap: u64) -> Setup {
    let RollingRestart { storm, spared, downtime, .. } = declared(protocol);
    let rolling = format!("rolling {}-{} 1 {gap}us {downtime}us", spared + 1, storm.nodes);
    let mut setup = setup(&format!("protocol {protocol}; nodes {}; at {}us {rolling}", storm.nodes, storm.start));
    setup.knobs.extend(storm.settings.iter().map(|(name, value)| (name.to_string(), value.to_string())));
    setup
}

/// Returns the metric for each of the first `seeds` seeds, at `until` microseconds.
fn false_positives(setup: &Setup, seeds: u32, until: u64) -> Vec<f64> {
    let plan = Plan { until: Some(Until::Time(Instant::from_micros(until))), ..Plan::default() };
    let mut counts = Vec::new();
    registry::BUILTIN
        .trials(setup, plan, &mut (1..=seeds), &mut |_, outcome| {
            counts.push(outcome.metric("false_positives").unwrap());
        })
        .unwrap();
    counts
}

#[test]
#[ignore = "slow"]
fn each_preset_has_many_false_deaths_at_the_fast_pace_and_few_at_the_slow_one() {
    for protocol in ["swim", "serf", "consul"] {
        let restart = declared(protocol);
        let end = restart.storm.start + STORM_DURATION_US;
        let fast = false_positives(&preset(protocol, restart.fast_gap), 20, end);
        assert!(fast.iter().all(|count| *count >= 10.0), "{protocol}, fast: {fast:?}");
        let slow = false_positives(&preset(protocol, restart.slow_gap), 20, end);
        assert!(slow.iter().all(|count| *count <= 2.0), "{protocol}, slow: {slow:?}");
    }
}

#[test]
#[ignore = "slow"]
fn false_deaths_agree_with_the_metric() {
    let registry = Registry::builtin();
    let storm = preset("serf", declared("serf").fast_gap);
    let scope = registry.question(&storm, &storm, "").unwrap().scope;
    let result = registry.measure(&storm, &scope, &mut (1..=1)).unwrap()[0].results[0];
    assert!(result.value > Some(0.0));
    assert_eq!(result.value, Some(false_positives(&storm, 1, result.at)[0]));
}

#[test]
fn a_change_of_capacity_offers_the_preset_and_keeps_both_capacities() {
    let runs = accepted("protocol serf; nodes 6", "capacity", "4000");
    assert_eq!(runs.after.commands, ["3s rolling 4-50 1 100ms 80ms"]);
    assert_eq!(runs.after.knobs["contacts"], "1");
    assert_eq!(runs.after.knobs["capacity"], "4000");
    assert!(!runs.before.knobs.contains_key("capacity"));
    let question = Registry::builtin().question(&runs.before, &runs.after, "capacity").unwrap();
    assert_eq!(question.measures[0].expected, Some(Direction::More));
}

#[test]
fn the_preset_is_measured_as_it_is() {
    let registry = Registry::builtin();
    let storm = preset("serf", declared("serf").fast_gap);
    for (setting, value) in [("capacity", "0"), ("nodes", "20"), ("loss", "10%"), ("protocol", "swim")] {
        let change = registry.change(&storm, setting, value, &storm);
        let question = registry.question(&change.before, &change.after, setting).unwrap();
        assert_eq!(question.scope.measures, [Measure::FalseDeaths, Measure::Bytes], "{setting}");
        assert_eq!((question.offer, question.suggestion), (None, None), "{setting}");
    }
}

#[test]
fn a_rolling_restart_follows_the_cluster_size() {
    let run = setup("protocol swim; nodes 50; at 5s rolling 4-50 1 2s 80ms");
    for nodes in ["20", "100"] {
        let change = Registry::builtin().change(&run, "nodes", nodes, &run);
        assert_eq!(change.after.commands, [format!("5s rolling 4-{nodes} 1 2s 80ms")]);
    }
}

#[test]
fn the_window_and_an_offered_crash_wait_for_the_last_restart() {
    let statements = "protocol swim; nodes 50; at 5s rolling 4-50 1 2s 80ms";
    let run = setup(statements);
    assert_eq!(Registry::builtin().question(&run, &run, "capacity").unwrap().scope.window, 180_000_000);
    assert_eq!(accepted(statements, "profile", "wan").start, 97_080_000);
}
