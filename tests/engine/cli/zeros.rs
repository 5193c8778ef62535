//! Settings in which zero stands for another value, or for no limit.

use super::Lab;
use gossip_workshop::catalog::zeros;
use gossip_workshop::registry::Registry;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::scenario;
use gossip_workshop::time::Instant;

const LOSSY: &str = "swim -n 8 --set detector=plain --set loss=15% --at '1s kill 3'";

#[test]
fn a_heading_shows_what_zero_stands_for() {
    let lab = Lab::new("zero-headings");
    for command in ["run --until 2s", "sweep --runs 1 --until 2s", "sweep --runs 1 --measure false-alarms --window 1s"]
    {
        let (out, err) = lab.exits(0, &format!("{command} {LOSSY} --set indirect-checks=0"));
        assert!(out.lines().next().unwrap().contains("indirect-checks 3 (profile)"), "{out}");
        assert_eq!(err.matches("indirect-checks=0 stands for the profile's value, 3.").count(), 1, "{err}");
        assert!(err.contains("indirect=false"), "{err}");
    }
    let local = lab.text(&format!("run --until 2s {LOSSY} --set indirect-checks=0 --set profile=local"));
    assert!(local.contains("indirect-checks 1 (profile)"), "{local}");
    let table = lab.text(&format!("sweep --runs 1 --until 2s --brief {LOSSY} --set indirect-checks=0,1"));
    assert!(table.contains("3 (profile)"), "{table}");
    let (out, err) = lab.exits(0, "run --set limit=0 --set loss=0");
    assert!(out.contains("limit 0 (no limit), loss 0\n"), "{out}");
    assert!(err.contains("limit=0 stands for no limit.") && !err.contains("loss"), "{err}");
}

#[test]
fn json_and_csv_keep_the_zero() {
    let lab = Lab::new("zero-data");
    let command = format!("sweep --runs 1 --until 2s {LOSSY} --set indirect-checks=0,1");
    assert_eq!(lab.json(&command)[0]["set"]["indirect-checks"], "0");
    let (csv, err) = lab.exits(0, &format!("{command} --csv"));
    assert!(csv.contains(",0,") && !csv.contains("profile"), "{csv}");
    assert!(err.contains("indirect-checks=0 stands for"), "{err}");
}

#[test]
fn a_change_to_zero_and_a_command_that_sets_zero_are_explained() {
    let lab = Lab::new("zero-changes");
    let (out, err) = lab.exits(0, &format!("what-if {LOSSY} --change indirect-checks=0 --runs 1"));
    assert!(out.lines().nth(1).unwrap().contains("indirect-checks 3 (profile)"), "{out}");
    assert!(err.contains("indirect=false"), "{err}");
    let (_, err) = lab.exits(0, "run swim --until 3s --at '1s set profile wan' --at '2s set probe-interval 0s'");
    assert!(err.contains("probe-interval=0ms stands for the profile's value, 5s."), "{err}");
}

#[test]
fn the_list_shows_the_default_that_takes_effect() {
    let lab = Lab::new("zero-list");
    let swim = lab.text("list swim");
    assert!(swim.contains("  probe-interval=1s (profile)\n"), "{swim}");
    assert!(swim.contains("0 stands for the profile's value, 3. To turn this off, set indirect=false."), "{swim}");
    assert!(lab.text("list redis").contains("  ping-interval=7.5s (automatic)\n"));
    let listed = lab.json("list swim");
    let mut knobs = listed["protocols"][0]["knobs"].as_array().unwrap().iter();
    assert_eq!(knobs.find(|knob| knob["name"] == "indirect-checks").unwrap()["default"], "0");
}

/// Returns the totals of a run in which a node crashes and restarts on a lossy network.
fn traffic(registry: &Registry, setup: &Setup) -> [f64; 3] {
    let mut run = registry.begin(setup).unwrap();
    run.advance(Instant::from_micros(40_000_000), u64::MAX);
    let status = run.status();
    [status.events, status.sent, status.bytes]
}

#[test]
#[ignore = "slow"]
fn zero_gives_the_same_run_as_the_value_that_it_stands_for() {
    let registry = Registry::builtin();
    let systems = [
        "swim",
        "swim; set profile wan",
        "swim; set profile local",
        "serf",
        "consul",
        "redis; set replicas 2",
        "cassandra",
    ];
    for system in systems {
        let text = format!("gossip 8; protocol {system}; nodes 7; set loss 20%; at 1s kill 2; at 30s restart 2");
        let setup = scenario::read(&text).unwrap();
        let meanings = zeros(&registry, &setup);
        assert!(meanings.iter().any(|meaning| meaning.value.is_some()), "{system}");
        for meaning in meanings {
            let Some(value) = &meaning.value else { continue };
            let [with_zero, with_value] = [meaning.zero, value.as_str()].map(|text| {
                let changed = registry.with_setting(&setup, meaning.setting, text).unwrap();
                traffic(&registry, &changed)
            });
            assert_eq!(with_zero, with_value, "{system}: {} {value}", meaning.setting);
        }
    }
}

#[test]
fn every_setting_whose_help_gives_zero_a_meaning_declares_it() {
    let registry = Registry::builtin();
    let mut declared = std::collections::BTreeSet::new();
    for entry in registry.entries() {
        let setup = scenario::read(&format!("gossip 8; protocol {}; nodes 6", entry.info.name)).unwrap();
        let names: Vec<_> = zeros(&registry, &setup).iter().map(|meaning| meaning.setting).collect();
        for knob in entry.knobs() {
            let is_special = ["0 means", "0 derives", "0 disables", "0 leaves"].iter().any(|it| knob.help.contains(it));
            let is_from_profile = knob.source.contains(": lan ");
            assert_eq!(names.contains(&knob.name), is_special || is_from_profile, "{}: {}", entry.info.name, knob.name);
        }
        declared.extend(names);
    }
    assert_eq!(declared.len(), 19, "{declared:?}");
}
