//! An interrupted `sweep --each` keeps both the previous output file and the finished runs.

use super::Lab;
use std::io::Write;
use std::process::Stdio;
use std::time::Duration;
use std::{fs, thread};

#[test]
fn a_killed_sweep_keeps_the_old_file_and_its_finished_runs() {
    let lab = Lab::new("killed");
    lab.write("sweep.csv", "");
    let mut child = lab.command("sweep --nodes 200 --runs 1000000 --cores 1 --each sweep.csv").spawn().unwrap();
    let lines = || fs::read_to_string(lab.0.join("sweep.csv.partial")).unwrap_or_default().lines().count();
    (0..6_000).take_while(|_| lines() < 4).for_each(|_| thread::sleep(Duration::from_millis(10)));
    child.kill().unwrap();
    child.wait().unwrap();
    assert_eq!(lab.read("sweep.csv"), "");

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
fn a_sweep_replaces_no_file_but_that_of_a_sweep() {
    let lab = Lab::new("own-input");
    lab.write("summary.csv", lab.text("sweep --runs 1 --csv"));
    for flags in ["", "--answers", "--scenario mail.gossip"] {
        for file in ["mail.gossip", "my_node.py", "summary.csv"] {
            let old = lab.read(file);
            lab.refuses(&format!("sweep --runs 1 {flags} --each ./{file}"), "would lose what it holds");
            assert_eq!(lab.read(file), old);
        }
    }
}

#[test]
fn only_the_same_sweep_and_shard_replace_their_runs() {
    let lab = Lab::new("other-sweep");
    let first = "sweep --runs 4 --shard 1/2 --each runs.csv";
    lab.write("runs.csv", "");
    lab.text(first);
    let rows = lab.read("runs.csv");
    for other in ["swim --runs 4 --shard 1/2", "--runs 4 --shard 2/2", "--runs 4", "--runs 6 --shard 1/2", "--answers"]
    {
        lab.refuses(&format!("sweep {other} --each runs.csv"), "would lose what it holds");
        assert_eq!(lab.read("runs.csv"), rows);
    }
    // A spreadsheet adds a byte order mark and CRLF.
    lab.write("runs.csv", format!("\u{feff}{}", rows.replace('\n', "\r\n")));
    lab.text(first);
    assert_eq!(lab.read("runs.csv"), rows);

    for annotated in [rows.replace('\n', ",note\n"), format!("My first try\n{rows}")] {
        lab.write("runs.csv", annotated);
        lab.refuses(first, "would lose what it holds");
    }

    lab.text("sweep --runs 4 --shard 2/2 --each second.csv");
    lab.write("runs.csv", rows + &lab.read("second.csv"));
    lab.refuses(first, "would lose what it holds");
}

#[test]
fn an_overlong_line_is_refused_before_the_rest_is_read() {
    let lab = Lab::new("long-line");
    let mut command = lab.command("summarize -");
    let mut child = command.stdin(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let (mut input, megabyte) = (child.stdin.take().unwrap(), vec![b','; 1 << 20]);
    let accepted = (0..80).take_while(|_| input.write_all(&megabyte).is_ok()).count();
    drop(input);
    let output = child.wait_with_output().unwrap();
    let error = String::from_utf8(output.stderr).unwrap();
    assert!(accepted < 20 && error.contains("a line has more than"), "{accepted} MiB: {error}");
    assert_eq!(output.status.code(), Some(2));
}

#[cfg(unix)]
#[test]
fn rows_are_written_in_order_through_symlinks_and_pipes() {
    let lab = Lab::new("links");
    lab.write("sweep.csv", "");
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
