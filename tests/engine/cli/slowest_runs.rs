//! A run that does not finish counts as the slowest, in `sweep` and in `summarize`.

use super::Lab;
use serde_json::{Value, json};

/// Release 0.2.12 wrote this for [`SWEEP`]. With k = 1, 2 and 7, it has 4, 14 and 20 times of convergence.
const SAVED: &str = include_str!("../../fixtures/cases/sweeps/dying-rumor.csv");
const SWEEP: &str = "sweep -n 4 --set stop=sends --set k=1,2,7 --runs 20";

fn counts(sweep: &Value, metric: &str) -> [u64; 2] {
    ["count", "unfinished"].map(|field| sweep[metric][field].as_u64().unwrap_or(0))
}

#[test]
fn a_rumor_that_dies_out_does_not_look_faster() {
    let lab = Lab::new("slowest-rumor");
    lab.write("saved.csv", SAVED);
    for line in [SWEEP, "summarize saved.csv"] {
        let sweep = lab.json(line);
        assert_eq!([0, 1, 2].map(|cell| counts(&sweep[cell], "rounds_to_all")), [[4, 16], [14, 6], [20, 0]]);
        let [one, two, seven] = [0, 1, 2].map(|cell| &sweep[cell]["rounds_to_all"]);
        assert_eq!((&one["min"], &one["p50"]), (&json!(1.331107), &Value::Null));
        // The file's 10th and 11th time.
        assert!((two["p50"].as_f64().unwrap() - (2.130225 + 2.277475) / 2.0).abs() < 1e-9, "{two}");
        assert!(["mean", "sd", "p95", "max"].iter().all(|name| two[name].is_null() && seven[name].is_f64()), "{two}");

        let brief = lab.text(&format!("{line} --brief"));
        let row: Vec<_> = brief.lines().find(|row| row.starts_with("1 ")).unwrap().split_whitespace().collect();
        assert_eq!(row[1..5], ["4/20", "–", "from", "1.528"], "{brief}");
        assert!(brief.contains("An unfinished run counts as the slowest"), "{brief}");
        assert!(lab.text(&format!("{line} --full")).contains("rounds_to_all: 16 of 20 runs did not finish."));
        let csv = lab.text(&format!("{line} --csv"));
        let row = csv.lines().find(|row| row.contains(",rounds_to_all,4,,,")).unwrap();
        assert!(row.ends_with(",,,1.331107,,20,16,seconds,"), "{row}");
    }
}

#[test]
fn a_file_without_a_column_has_no_unfinished_runs_in_it() {
    let lab = Lab::new("slowest-no-column");
    lab.write("saved.csv", SAVED.replacen("rounds_to_all", "notes", 1));
    assert_eq!(lab.json("summarize saved.csv")[2]["rounds_to_all"], Value::Null);
}

#[test]
fn an_ignored_topology_in_a_stored_sweep_hides_no_unfinished_run() {
    let lab = Lab::new("slowest-ignored-topology");
    lab.text("sweep redis -n 6 --at '3s kill 1' --until 22s --runs 10 --each runs.csv");
    let cells = std::iter::once("topology").chain(std::iter::repeat("ring"));
    let rows = lab.read("runs.csv").lines().zip(cells).map(|(row, cell)| format!("{cell},{row}\n")).collect::<String>();
    lab.write("ring.csv", rows);
    // In release 0.2.12, every node detects the crash in 4 of these 10 runs.
    assert_eq!(counts(&lab.json("summarize ring.csv"), "detect_all"), [4, 6]);
}

/// The counts of finished runs are those of release 0.2.12.
#[test]
fn a_time_is_unfinished_only_if_its_outcome_was_due() {
    let lab = Lab::new("slowest-due");
    let expect = |flags: &str, expected: &[(&str, [u64; 2])]| {
        lab.write("runs.csv", "");
        let sweep = lab.json(&format!("sweep {flags} --runs 10 --each runs.csv"));
        assert_eq!(lab.json("summarize runs.csv"), sweep, "{flags}");
        for (metric, expected) in expected {
            assert_eq!(counts(&sweep, metric), *expected, "{flags}: {metric}");
        }
    };
    // Node 1 is a master, and node 6 a replica, which nobody needs to replace.
    expect(
        "redis -n 6 --at '3s kill 1' --until 22s",
        &[("detect_all", [4, 6]), ("takeover", [2, 8]), ("recovered", [2, 8])],
    );
    expect(
        "redis -n 6 --at '3s crash 6' --until 22s",
        &[("detect_all", [8, 2]), ("takeover", [0, 0]), ("recovered", [0, 0])],
    );
    // Five of these seeds kill a master. No failover can come before the node timeout of 15 s.
    expect("redis -n 6 --at '3s kill random' --until 40s", &[("takeover", [5, 0])]);
    expect("redis -n 6 --at '3s kill random' --until 5s", &[("takeover", [0, 5])]);
    expect("swim -n 6 --at '3s kill 2' --until 4500ms", &[("suspect_first", [5, 5]), ("takeover", [0, 0])]);
    // A restart cuts off the slowest runs.
    expect(
        "swim -n 6 --at '3s kill 3' --at '10s restart 3' --until 30s",
        &[("suspect_first", [10, 0]), ("fail_first", [8, 2]), ("detect_all", [8, 2])],
    );
    expect("swim -n 6 --at '3s kill 2' --at '4500ms restart 2' --until 4500ms", &[("suspect_first", [5, 5])]);
    expect("redis -n 6 --at '3s kill 1' --at '22s restart 1' --until 22s", &[("takeover", [2, 8])]);
    expect("redis -n 6 --at '3s kill 1' --at '4s restart 1' --until 9s", &[("recovered", [0, 0])]);
    // The first of these seeds sees no suspicion.
    expect("swim -n 6 --seed 3 --at '3s rolling 2 1 1s 1500ms' --until 20s", &[("suspect_first", [4, 6])]);
    // A node that has left is not missed, unless it has come back.
    expect("swim -n 6 --at '3s leave 3' --at '10s kill 3'", &[("suspect_first", [0, 0]), ("detect_all", [0, 0])]);
    expect("swim -n 6 --at '3s leave 3' --at '6s restart 3' --at '10s kill 3' --until 11s", &[("detect_all", [0, 10])]);
    // Riak only stages a leave.
    expect("riak -n 6 --at '3s leave 3' --at '4s kill 3' --until 4001ms", &[("detect_all", [0, 10])]);
    // Heartbeats know no suspicion, and a rumor detects nothing.
    expect("heartbeat --at '3s kill 2' --until 5s", &[("suspect_first", [0, 0]), ("fail_first", [0, 10])]);
    for flags in ["rumor --at '3s kill 2'", "heartbeat --at '9s kill 2'"] {
        expect(&format!("{flags} --until 5s"), &[("detect_all", [0, 0])]);
    }
}

#[test]
fn answers_and_measures_follow_the_same_rule() {
    let lab = Lab::new("slowest-answers");
    let answers = lab.json(&format!("{SWEEP} --answers"));
    let measures = lab.json(&format!("{SWEEP} --at '0s inject 1' --measure spread-time"));
    let medians =
        [0, 1].map(|cell| [&answers[cell]["seconds"]["p50"], &measures[cell]["measures"]["spread-time"]["p50"]]);
    assert_eq!(medians[0], [&Value::Null; 2]);
    for median in medians[1] {
        assert!((median.as_f64().unwrap() - (2.130225 + 2.277475) / 2.0).abs() < 1e-9, "{median}");
    }
}
