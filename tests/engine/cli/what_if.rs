//! `gossip-lab what-if` claims only what its runs support, and what the page claims.

use super::Lab;
use serde_json::json;

/// Loss delays detection by about an eighth here, which the first 20 seeds do not establish.
const CLOSE_CALL: &str = "what-if --protocol serf --nodes 12 --seed 5000 --at '5s kill 4' --change loss=35%";

#[test]
#[ignore = "slow"]
fn seeds_are_added_until_the_test_decides() {
    let report = Lab::new("what-if-seeds").json(CLOSE_CALL);
    let seeds: Vec<_> = report["after"]["samples"].as_array().unwrap().iter().map(|one| one["seed"].clone()).collect();
    assert!(seeds.len() > 20);
    assert_eq!(seeds, Vec::from_iter(5000..5000 + seeds.len()));
    assert_eq!(report["measures"][0]["comparison"]["verdict"], "more");
}

#[test]
#[ignore = "slow"]
fn an_undecided_test_gives_no_reason() {
    let text = Lab::new("what-if-undecided").text(&format!("{CLOSE_CALL} --runs 20"));
    let row = text.lines().find(|line| line.starts_with("Time to detect")).unwrap();
    assert!(text.contains("medians of 20 seeds") && row.ends_with("undecided"), "{text}");
}

#[test]
fn a_quorum_without_a_gain_is_explained() {
    let text = Lab::new("what-if-overlap").text("what-if --protocol riak --nodes 6 --change w=3 --runs 8");
    assert!(text.contains("Stale reads: R + W > N with both values"), "{text}");
}

#[test]
fn a_later_command_within_a_measured_time_gets_a_warning() {
    let lab = Lab::new("what-if-later-command");
    let ask = |kill: &str| {
        let commands = format!("--at '0s inject 1' --at '{kill} kill 3'");
        lab.exits(0, &format!("what-if anti-entropy -n 20 {commands} --change interval=2s --runs 2 --json"))
    };
    let (out, err) = ask("500ms");
    assert!(err.contains("“500ms kill 3” falls within “Time to reach everyone” in 4 of 4 runs"), "{err}");
    let report: serde_json::Value = serde_json::from_str(&out).unwrap();
    assert_eq!(report["after"]["commands"], serde_json::json!(["0s inject 1", "500ms kill 3"]));
    // By then, the spread has ended.
    let (_, err) = ask("60s");
    assert!(!err.contains("falls within"), "{err}");
}

/// Release 0.2.12's `sweep --measure false-alarms` finds a median of 20 a minute in these runs.
#[test]
fn false_alarms_during_an_update_get_a_window_in_which_they_can_happen() {
    let lab = Lab::new("what-if-window");
    let run = "cassandra -n 5 --at '0s inject 1' --runs 20";
    let report = lab.json(&format!("what-if {run} --change loss=50%"));
    let alarms = report["measures"].as_array().unwrap().iter().find(|row| row["id"] == "false-alarms").unwrap();
    assert_eq!(
        (&alarms["comparison"]["after"]["value"], &alarms["comparison"]["effect"]),
        (&json!(20.0), &json!("cost"))
    );
    assert_eq!(report["scope"]["window"], 10_000_000);
    let text = lab.text("what-if cassandra -n 5 --at '0s inject 1' --runs 1 --change loss=50%");
    assert!(text.contains("“False alarms” covers 60s"), "{text}");
}

#[test]
fn a_measure_with_its_own_window_is_taken_as_if_it_were_the_only_one() {
    let lab = Lab::new("what-if-own-window");
    let run = "heartbeat --set loss=30% --set timeout=2s --at '1s inject 1' --at '20s kill 3' --runs 3";
    let measures = |flags: &str| lab.json(&format!("sweep {run} --measure {flags}"))["measures"].clone();
    let all = measures("detection-time,messages,false-alarms --window 10s --window false-alarms=60s");
    assert_eq!(all["messages"], measures("detection-time,messages --window 10s")["messages"]);
    assert_eq!(all["false-alarms"], measures("false-alarms --window 60s")["false-alarms"]);
    assert!(all["false-alarms"]["min"].as_f64().unwrap() > 0.0, "{all}");
}

#[test]
fn a_rumor_that_ends_sooner_because_it_dies_out_is_no_gain() {
    let text =
        Lab::new("what-if-symptom").text("what-if -n 20 --topology ring --set stop=sends --set k=30 --change k=3");
    let row = |label: &str| text.lines().find(|line| line.starts_with(label)).unwrap();
    assert!(row("Nodes missed").contains(" cost ") && row("Total for").contains(" gain "), "{text}");
    assert!(row("Time until").ends_with("less") && !row("Time until").contains("gain"), "{text}");
    assert!(text.contains("This is no gain: it only follows from the change in “Nodes missed”."), "{text}");
}

#[test]
fn without_commands_the_pages_experiment_is_played() {
    let lab = Lab::new("what-if-own-experiment");
    let line = "what-if --preset classroom --change fanout=3";
    let text = lab.text(line);
    assert!(text.contains("before: rumor, 4 nodes") && !text.contains("--suggested"), "{text}");
    assert!(!text.contains("\nMessages") && !text.lines().any(|row| row.contains("gain") && row.contains("same")));
    assert_eq!(lab.text(&format!("{line} --suggested")), text);
    // The page compares detectors in 20 nodes, where all-to-all heartbeats show their cost.
    assert_eq!(lab.json("what-if heartbeat --change protocol=swim --runs 1")["after"]["nodes"], 20);
}

#[test]
fn a_command_that_sets_the_changed_setting_counts_only_before_the_change() {
    let lab = Lab::new("what-if-commanded");
    let report = |flags: &str| lab.json(&format!("what-if -n 8 --runs 2 --change fanout=4 {flags}"));
    let commanded = report("--at '5s set fanout 2' --suggested");
    let expected = report("--set fanout=2");
    assert_ne!(commanded["before"]["samples"], commanded["after"]["samples"]);
    for side in ["before", "after"] {
        assert_eq!(commanded[side]["samples"], expected[side]["samples"], "{side}");
    }
}
