//! `--preset classroom` gives the command line the page's settings.

use super::Lab;
use serde_json::{Value, json};

/// The first experiment of docs/first-ten-minutes.md.
const LATE_RESTART: &str = "--at '0s inject 1 pizza' --at '12s kill 3' --at '13s inject 1 sushi' --at '33s restart 3'";

/// Returns one setting of each combination of a sweep.
fn column(sweep: &Value, setting: &str) -> Value {
    sweep.as_array().unwrap().iter().map(|cell| cell["set"][setting].clone()).collect()
}

#[test]
fn a_late_restart_stays_behind_only_with_the_preset() {
    let lab = Lab::new("preset-restart");
    let state = |flags: &str| lab.json(&format!("run {LATE_RESTART} {flags}"))["question"]["state"].clone();
    assert_eq!(state("--preset classroom"), "stuck");
    assert_eq!(state(""), "answered");
}

#[test]
fn a_thousand_nodes_take_the_18_rounds_of_the_page() {
    let run = Lab::new("preset-thousand").json("run -n 1000 --preset classroom");
    assert_eq!(run["set"], json!({"clock": "rounds", "k": "13", "latency": "700ms..900ms", "stop": "sends"}));
    assert_eq!((&run["rounds_to_all"], &run["digest"]), (&json!(18.0), &json!("387058d9cf045019")));
}

#[test]
fn explicit_settings_win() {
    let lab = Lab::new("preset-explicit");
    let settings = |flags: &str| lab.json(&format!("run --preset classroom --until 1s {flags}"))["set"].clone();
    assert_eq!(settings("-n 10 --set k=2 --set latency=1s"), json!({"k": "2", "latency": "1s", "stop": "sends"}));
    assert_eq!(settings("-n 10 --set clock=poisson")["clock"], "poisson");
    assert_eq!(settings("dynamo"), json!({"retry-interval": "1s"}));
    assert_eq!(settings("dynamo --set retry-interval=10s"), json!({"retry-interval": "10s"}));
    lab.refuses("run --preset lecture", "classroom");
    lab.refuses("sweep --preset classroom --set nodes=3,4", "Write --nodes 3,4 instead");
}

#[test]
fn a_sweep_has_one_clock_and_one_kind_of_stop_rule() {
    let lab = Lab::new("preset-sweep");
    let sweep = |flags: &str| lab.json(&format!("sweep --preset classroom --runs 1 --until 1s {flags}"));
    let sizes = sweep("-n 3..5");
    assert_eq!(column(&sizes, "clock"), json!(["rounds", "rounds", "rounds"]));
    assert_eq!(column(&sizes, "k"), json!(["7", "7", "8"]));
    for timers in ["--set fanout=1,2", "-n 9 --set latency=1s,2s", "-n 8,9 --at '1s set latency 2s'"] {
        assert_eq!(column(&sweep(timers), "clock"), json!([null, null]), "{timers}");
    }
    assert_eq!(column(&sweep("--topology mesh,ring"), "stop"), json!([null, null]));
    assert_eq!(column(&sweep("--topology mesh,ring --set k=3"), "stop"), json!(["sends", "sends"]));
}

#[test]
fn a_sweeps_csv_gains_only_the_presets_columns() {
    let lab = Lab::new("preset-csv");
    let sweep = "sweep mail --runs 2 --until 3s -n 4,6 --set zones=1,2 --set loss=5% --csv";
    assert_eq!(lab.text(&format!("{sweep} --preset classroom")), lab.text(sweep));
    let csv = lab.text("sweep -n 4,10 --runs 1 --preset classroom --csv");
    assert!(csv.starts_with("protocol,nodes,clock,k,latency,stop,metric,"), "{csv}");
    assert!(csv.contains("\nrumor,10,rounds,8,700ms..900ms,sends,events,"), "{csv}");
}

#[test]
fn what_if_gives_each_size_its_sends_on_one_clock() {
    let report = Lab::new("preset-what-if").json("what-if --preset classroom --change nodes=50 --runs 1");
    let [before, after] = ["before", "after"].map(|side| &report[side]["set"]);
    assert_eq!([&before["k"], &after["k"]], ["7", "10"]);
    assert_eq!([&before["clock"], &after["clock"]], ["rounds", "rounds"]);
}

#[test]
fn without_the_preset_a_rumor_names_its_stop_rule() {
    let lab = Lab::new("preset-hint");
    let tasks = ["run", "sweep --runs 2", "sweep --runs 2 --measure messages", "what-if --runs 1 --change loss=5%"];
    for task in tasks {
        let text = |flags: &str| lab.text(&format!("{task} {flags}"));
        assert!(text("").contains("Stop rule: never") && text("").contains("--preset classroom"), "{task}");
        assert!(text("--set stop=coin").contains("Stop rule: coin."), "{task}");
        for flags in ["--preset classroom", "--preset classroom --topology ring", "--protocol mail", "--json"] {
            assert!(!text(flags).contains("Stop rule"), "{task} {flags}");
        }
    }
    assert!(!lab.text("run --at '0s set stop sends' --at '0s inject 1'").contains("Stop rule"));
}
