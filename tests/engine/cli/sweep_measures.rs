//! `sweep --measure` takes What if's measures over a grid.

use super::Lab;
use gossip_workshop::lab::summary::Summary;
use serde_json::{Value, json};

#[test]
fn the_statistics_are_those_of_what_ifs_samples() {
    let lab = Lab::new("measure-what-if");
    let run = "swim -n 6 --at '2.5s kill 3' --runs 9";
    let what_if = lab.json(&format!("what-if {run} --change loss=1%"));
    let samples = what_if["before"]["samples"].as_array().unwrap();
    let measures = what_if["scope"]["measures"].as_array().unwrap();
    let ids: Vec<_> = measures.iter().map(|id| id.as_str().unwrap()).collect();
    let sweep = lab.json(&format!("sweep {run} --measure {}", ids.join(",")));
    assert_eq!((&sweep["scope"], &sweep["commands"]), (&what_if["scope"], &json!(["2.5s kill 3"])));
    for (position, id) in ids.iter().enumerate() {
        let values = samples.iter().map(|sample| sample["results"][position]["value"].as_f64().unwrap());
        let expected = Summary::of(values.collect()).unwrap();
        assert_eq!(sweep["measures"][id]["count"], 9);
        assert!((sweep["measures"][id]["mean"].as_f64().unwrap() - expected.mean).abs() < 1e-9, "{id}");
    }
}

#[test]
fn commands_are_written_for_the_scenarios_size_or_else_the_first() {
    let lab = Lab::new("measure-sizes");
    let commands = |flags: &str| -> Value {
        let sweep = lab.json(&format!("sweep {flags} --runs 1 --measure messages"));
        sweep.as_array().unwrap().iter().map(|cell| cell["commands"][0].clone()).collect()
    };
    let halves = json!(["1s partition 1-3 | 4-6", "1s partition 1-5 | 6-10"]);
    assert_eq!(commands("-n 6,10 --at '1s partition 1-3 | 4-6'"), halves);
    lab.write("split.gossip", "gossip 6; nodes 8; at 1s partition 1-4 | 5-8");
    assert_eq!(commands("split.gossip -n 6,10"), halves);
}

#[test]
fn the_csv_has_a_column_for_each_changed_setting_and_sizes_vary_slowest() {
    let lab = Lab::new("measure-csv");
    let sweep = "sweep -n 4,6 --topology mesh,ring --set loss=1% --runs 3 --measure spread-time --csv";
    let (csv, notes) = lab.exits(0, sweep);
    let expected = "protocol,nodes,topology,loss,metric,count,mean,sd,p5,p50,p95,min,max,\
                    runs,unfinished,unit,p50_rounds\n\
                    rumor,4,mesh,1%,spread-time,0,,,,,,,,3,0,seconds,\n\
                    rumor,4,ring,1%,spread-time,0,,,,,,,,3,0,seconds,\n\
                    rumor,6,mesh,1%,spread-time,0,,,,,,,,3,0,seconds,\n\
                    rumor,6,ring,1%,spread-time,0,,,,,,,,3,0,seconds,\n";
    assert_eq!(csv, expected);
    assert!(notes.contains("3 of 3 runs had no value. No update was injected."), "{notes}");
    let injected = format!("{sweep} --at '0s inject 1'");
    assert_eq!(lab.text(&format!("{injected} --cores 1")), lab.text(&format!("{injected} --cores 3")));
}

#[test]
fn runs_that_do_not_finish_are_counted() {
    let lab = Lab::new("measure-unfinished");
    let sweep = "sweep --preset classroom --at '0s inject 1' --measure spread-time";
    let few_sends = lab.text(&format!("{sweep} -n 1000 --runs 20 --set k=7 --set clock=timers"));
    assert!(few_sends.contains("spread-time: 13 of 20 runs did not finish."), "{few_sends}");
    let line = format!("{sweep} -n 20 --runs 2 --topology line");
    assert!(lab.text(&format!("{line} --horizon 5s")).contains("2 of 2 runs did not finish within 5s"));
    assert!(!lab.text(&line).contains("did not finish"));
}

#[test]
fn a_crashing_program_fails_the_sweep() {
    let lab = Lab::new("measure-program");
    lab.write("broken.py", "def on_message(sender, message): pass\ndef on_tick(): 1 / 0\n");
    let (out, error) = lab.exits(1, "sweep broken.py --runs 2 --measure messages");
    assert!(out.is_empty() && error.contains("ZeroDivisionError"), "{error}");
}

#[test]
fn bad_flags_are_refused() {
    let lab = Lab::new("measure-flags");
    for flag in ["--answers", "--until 5s", "--cap 5s", "--each runs.csv", "--shard 1/2", "--brief"] {
        lab.refuses(&format!("sweep --measure messages {flag}"), "cannot be used with");
    }
    lab.refuses("sweep --measure rounds_to_all", "expected one of spread-time, last-delivery");
    lab.refuses("sweep --window 5s", "--measure");
    lab.refuses("sweep --measure messages --window bytes=5s", "Add “bytes” to --measure");
    lab.refuses("sweep --measure messages --window 5s --window 6s", "set twice");
    lab.refuses("sweep --measure messages --horizon 0s", "above zero");
    lab.refuses("sweep --measure messages -n 8,2 --at '1s kill 5'", "node 5");
    lab.refuses("sweep --measure messages -n 1..1000 --runs 1000000", "the limit is");
}
