//! The experiment that each setting gets, whatever commands the run had.

use super::offers::setup;
use crate::sampling::only_rows;
use gossip_workshop::lab::what_if::{OwnExperiment, Schedule};
use gossip_workshop::registry::Registry;
use gossip_workshop::report::{Action, Measure};
use gossip_workshop::time::Instant;

fn own(statements: &str, change: &str, action: Option<Action>) -> OwnExperiment {
    let (registry, before) = (Registry::builtin(), setup(statements));
    let (setting, value) = change.split_once('=').unwrap();
    let after = registry.with_setting(&before, setting, value).unwrap();
    registry.own_experiment(&before, &after, setting, action).unwrap()
}

#[test]
fn the_last_action_chooses_the_experiment_only_for_general_settings() {
    for (protocol, change, action, expected) in [
        ("swim", "loss=10%", None, Schedule::Crash),
        ("swim", "loss=10%", Some(Action::Inject), Schedule::Update),
        ("swim", "nodes=20", Some(Action::RollingRestart), Schedule::RollingRestart),
        ("swim", "latency=1s", Some(Action::Requests), Schedule::Crash),
        ("swim", "suspicion=false", Some(Action::Inject), Schedule::LossCrash),
        ("swim", "probe-interval=5s", Some(Action::Inject), Schedule::Crash),
        ("swim", "protocol=serf", Some(Action::Inject), Schedule::Update),
        ("swim", "protocol=rumor", Some(Action::Crash), Schedule::Update),
        ("cassandra", "loss=10%", Some(Action::Requests), Schedule::Requests),
        ("redis", "loss=10%", Some(Action::Inject), Schedule::CrashMaster),
        ("consul", "loss=10%", None, Schedule::CrashServers),
        ("rumor", "protocol=mail", Some(Action::Crash), Schedule::LossUpdate),
    ] {
        let offer = own(&format!("protocol {protocol}; nodes 6"), change, action).offer.unwrap();
        assert_eq!(offer.schedule, expected, "{protocol} {change} {action:?}");
    }
    assert_eq!(own("protocol push-sum; nodes 6", "loss=10%", Some(Action::Inject)).offer, None);
}

#[test]
fn an_experiment_ignores_the_commands_and_names_every_setting_that_it_changes() {
    let experiment = own("protocol swim; nodes 3; set loss 5%; at 1s cut 1 | 2", "indirect=false", None);
    assert_eq!(experiment, own("protocol swim; nodes 3; set loss 5%", "indirect=false", None));
    let offer = experiment.offer.unwrap();
    let settings = Vec::from_iter(offer.settings.iter().map(|one| format!("{}={}", one.name, one.value)));
    assert_eq!(settings, ["nodes=6", "suspicion=false", "tcp-fallback=false"]);
    assert_eq!(offer.schedule, Schedule::LossCrash);
}

#[test]
fn an_experiment_has_more_nodes_only_if_it_needs_them() {
    for (statements, change, nodes) in [
        ("protocol rumor; nodes 4", "fanout=2", "4"),
        ("protocol heartbeat; nodes 4", "protocol=swim", "20"),
        ("protocol redis; nodes 3", "loss=10%", "6"),
        ("protocol dynamo; nodes 3", "hinted-handoff=false", "5"),
        ("protocol heartbeat; nodes 3; topology lists 1:2,3 2:1 3:1", "loss=10%", "3"),
    ] {
        assert_eq!(own(statements, change, None).after.nodes, nodes, "{statements}");
    }
}

#[test]
fn a_harm_is_measured_if_the_protocol_declares_it_and_the_experiment_can_cause_it() {
    use Measure::{BelievedDead, FailedRequests, FalseAlarms, OutageTime, StaleReads};
    let cases: [(_, _, _, &[Measure]); 9] = [
        ("rumor", "loss=10%", None, &[]),
        ("swim", "loss=50%", Some(Action::Inject), &[FalseAlarms]),
        ("swim; set loss 50%", "loss=70%", Some(Action::Inject), &[BelievedDead]),
        ("swim", "loss=10%", Some(Action::RollingRestart), &[]),
        ("redis", "latency=1s", None, &[OutageTime]),
        ("redis", "protocol=swim", None, &[FalseAlarms]),
        // One node's timeout is no false alarm in Dynamo, which has no verdict on its members.
        ("dynamo", "loss=10%", None, &[StaleReads]),
        ("dynamo", "hinted-handoff=false", None, &[FailedRequests]),
        ("dynamo", "read-repair=false", None, &[FailedRequests, StaleReads]),
    ];
    for (protocol, change, action, expected) in cases {
        let OwnExperiment { before, after, .. } = own(&format!("protocol {protocol}; nodes 8"), change, action);
        let question = Registry::builtin().question(&before, &after, change.split('=').next().unwrap()).unwrap();
        let extras = Vec::from_iter(question.measures.iter().filter(|asked| asked.is_extra).map(|asked| asked.id));
        assert_eq!(extras, expected, "{protocol} {change} {action:?}");
    }
}

#[test]
fn a_seeds_setup_plays_that_seeds_sample() {
    let registry = Registry::builtin();
    let OwnExperiment { before, after, .. } = own("protocol heartbeat; nodes 4", "timeout=2s", None);
    let scope = registry.question(&before, &after, "timeout").unwrap().scope;
    for sample in registry.measure(&after, &scope, &mut (1..4)).unwrap() {
        let mut run = registry.begin(&registry.with_seed(&after, sample.seed).unwrap()).unwrap();
        let detection = sample.results[0];
        run.advance(Instant::from_micros(detection.at), u64::MAX);
        let crash = run.detection().crashes.pop().unwrap();
        assert_eq!((crash.at as u64, crash.all.map(|micros| micros / 1e6)), (detection.from, detection.value));
    }
}

/// 0.2.11 offered these commands for a node timeout of 5 s.
#[test]
fn a_stored_redis_experiment_keeps_its_commands_for_every_seed() {
    let stored = setup("protocol redis; nodes 6; at 3s freeze 3; at 16s thaw 3; at 26s kill 1");
    let commands = |seed| Registry::builtin().with_seed(&stored, seed).unwrap().commands;
    assert!((1..6).all(|seed| commands(seed) == stored.commands));
}

#[test]
#[ignore = "slow"]
fn every_own_experiment_is_valid_and_leaves_nothing_to_add() {
    let registry = Registry::builtin();
    let protocols = Vec::from_iter(registry.entries().iter().filter(|entry| entry.info.name != "program"));
    let actions =
        [None, Some(Action::Inject), Some(Action::Crash), Some(Action::Requests), Some(Action::RollingRestart)];
    for (entry, nodes) in protocols.iter().flat_map(|entry| only_rows(&[0, 2], [2, 3, 12]).map(move |n| (entry, n))) {
        let before = setup(&format!("protocol {}; nodes {nodes}", entry.info.name));
        let rivals = registry.protocols_for(&before).unwrap().into_iter().map(|name| ("protocol", name));
        let changes = rivals.chain([("nodes", "20"), ("loss", "50%"), ("latency", "1s")]);
        for ((setting, value), action) in changes.flat_map(|change| actions.map(|action| (change, action))) {
            let after = registry.with_setting(&before, setting, value).unwrap();
            let label = format!("{}, {nodes} nodes, {setting} {value}, {action:?}", entry.info.name);
            let runs = registry.own_experiment(&before, &after, setting, action).expect(&label);
            let next = registry.question(&runs.before, &runs.after, setting).expect(&label);
            assert_eq!((next.offer, next.suggestion), (None, None), "{label}");
        }
    }
}
