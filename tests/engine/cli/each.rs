//! An interrupted `sweep --each` keeps both the previous output file and the finished runs.

use super::Lab;
use std::time::Duration;
use std::{fs, thread};

#[test]
fn a_killed_sweep_keeps_the_old_file_and_its_finished_runs() {
    let lab = Lab::new("killed");
    let old = lab.read("sweep.csv");
    let mut child = lab.command("sweep --nodes 200 --runs 1000000 --cores 1 --each sweep.csv").spawn().unwrap();
    let lines = || fs::read_to_string(lab.0.join("sweep.csv.partial")).unwrap_or_default().lines().count();
    (0..6_000).take_while(|_| lines() < 4).for_each(|_| thread::sleep(Duration::from_millis(10)));
    child.kill().unwrap();
    child.wait().unwrap();
    assert_eq!(lab.read("sweep.csv"), old);

    let runs = lines() - 1;
    lab.refuses("summarize sweep.csv.partial", &format!("Found {runs} of 1000000 runs"));
    let again = lab.json(&format!("sweep --nodes 200 --runs {runs} --each sweep.csv"));
    assert_eq!(lab.json("summarize sweep.csv"), again);
    assert_eq!(lab.json("summarize sweep.csv.partial --partial"), again, "the next sweep leaves the rows alone");
    assert!(!lab.0.join("sweep.csv.2.partial").exists());
}

#[test]
fn a_partial_summary_skips_an_incomplete_last_row() {
    let lab = Lab::new("cut-off");
    let rows = lab.read("sweep.csv");
    lab.write("cut.csv", &rows[..rows.len() - 100]);
    lab.refuses("summarize cut.csv", "Line 17");
    let (_, err) = lab.exits(0, "summarize cut.csv --partial");
    assert!(err.contains("Line 17: Skipped") && err.contains("Found 15 of 16 runs"), "{err}");
}

#[test]
#[ignore = "slow"]
fn a_sweep_does_not_overwrite_its_input() {
    let lab = Lab::new("own-input");
    for (flag, file) in [("--scenario", "mail.gossip"), ("--program", "my_node.py")] {
        let old = lab.read(file);
        lab.refuses(&format!("sweep {flag} {file} --each ./{file}"), "is an input");
        assert_eq!(lab.read(file), old);
    }
}

#[cfg(unix)]
#[test]
fn rows_are_written_in_order_through_symlinks_and_pipes() {
    let lab = Lab::new("links");
    std::os::unix::fs::symlink("sweep.csv", lab.0.join("link.csv")).unwrap();
    lab.text("sweep --nodes 50,5 --runs 9 --cores 4 --each link.csv");
    assert_eq!(lab.text("sweep --nodes 50,5 --runs 9 --cores 1 --shard 1/1 --each /dev/stdout"), lab.read("sweep.csv"));
}

#[test]
fn oversized_sweeps_are_refused() {
    let lab = Lab::new("oversized");
    let values = (1..=50).map(|value| format!("{value}ms")).collect::<Vec<_>>().join(",");
    let axes = ["latency", "interval", "handling", "zone-latency"].map(|knob| format!("--set {knob}={values}"));
    lab.refuses(&format!("sweep {}", axes.join(" ")), "6250000 combinations; the limit is 100000");
    lab.refuses(&format!("sweep {} --runs 1000000", axes[0]), "50000000 runs; the limit is 10000000");
    lab.refuses("run --until 900000h", "100 years");
    lab.refuses("run --cap 900000h", "100 years");
    lab.write("huge.csv", lab.read("sweep.csv").replace(",16,1,feff", ",4000000000,4000000000,feff"));
    lab.refuses("summarize huge.csv", "shards: 17-4000000000 of 4000000000");
}
