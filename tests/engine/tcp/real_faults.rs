//! Compares the model with real Serf, Redis and Linux TCP under latency, cut links, partitions and pauses.
//!
//! `faults.csv` has the real trials, and `docs/validation.md` the method. `--nocapture` shows the figures.

use super::{log, run, run_to};
use crate::sampling::every_nth;
use gossip_workshop::protocol::Belief;

/// One row of `faults.csv`.
struct Cell {
    subject: &'static str,
    nodes: u32,
    setting: &'static str,
    fault: &'static str,
    /// The shortest and the longest duration of the fault.
    seconds: (f64, f64),
    latency_ms: u32,
    trials: Vec<f64>,
}

fn cells(figure: &str) -> Vec<Cell> {
    let rows = include_str!("faults.csv").lines().map(|line| line.split(',').collect::<Vec<_>>());
    let cell = |row: Vec<&'static str>| {
        let (shortest, longest) = row[4].split_once("..").unwrap_or((row[4], row[4]));
        Cell {
            subject: row[0],
            nodes: row[1].parse().unwrap(),
            setting: row[2],
            fault: row[3],
            seconds: (shortest.parse().unwrap(), longest.parse().unwrap()),
            latency_ms: row[5].parse().unwrap(),
            trials: row[7].split(' ').map(|value| value.parse().unwrap()).collect(),
        }
    };
    rows.filter(|row| row[6] == figure).map(cell).collect()
}

fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len() as f64
}

/// Asserts that the model's mean matches each real mean, within three standard errors, plus `fixed`, plus `share` of
/// the real mean.
fn assert_agrees(figure: &str, step: usize, (fixed, share): (f64, f64), model: impl Fn(&Cell) -> Vec<f64>) {
    let (cells, mut misses) = (cells(figure), Vec::new());
    assert!(!cells.is_empty());
    for cell in every_nth(step, cells) {
        let (real, count) = (mean(&cell.trials), cell.trials.len() as f64);
        let variance = cell.trials.iter().map(|value| (value - real).powi(2)).sum::<f64>() / (count - 1.0);
        let (tolerance, simulated) = (fixed + share * real + 3.0 * (variance / count).sqrt(), mean(&model(&cell)));
        let Cell { subject, setting, fault, seconds, latency_ms, .. } = cell;
        let line = format!(
            "{subject}, {setting}, {fault} for {seconds:?} s at {latency_ms} ms: \
             {figure} {real:.2} ± {tolerance:.2}, simulated {simulated:.2}"
        );
        println!("{line}");
        // NaN, as from a row with one trial, agrees with nothing.
        let agrees = (simulated - real).abs() <= tolerance;
        misses.extend((!agrees).then_some(line));
    }
    assert!(misses.is_empty(), "{misses:#?}");
}

/// Returns a scenario, and the time at which its fault ends. As in the trials, the fault starts a few seconds into the
/// run.
fn cluster(cell: &Cell, seed: u32) -> (String, f64) {
    let Cell { subject, nodes, setting, fault, seconds: (shortest, longest), latency_ms, .. } = cell;
    let spread = |step: f64| (f64::from(seed) * step).fract();
    let start = if *subject == "redis" { 8.0 } else { 3.0 } + 2.0 * spread(0.309);
    let setup = format!("protocol {subject}; nodes {nodes}; seed {seed}; set {setting}; set latency 1ms");
    let fault = if fault.is_empty() { "heal" } else { fault };
    let text = format!("{setup}; at {start:.3}s set latency {latency_ms}ms; at {start:.3}s {fault}");
    (text, start + shortest + (longest - shortest) * spread(0.618))
}

#[test]
#[ignore = "slow"]
fn false_positives_are_as_frequent_as_in_real_clusters() {
    assert_agrees("verdicts", 5, (1.0, 0.15), |cell| {
        let verdicts = |seed| {
            let (text, end) = cluster(cell, seed);
            run(&text, end).detection().false_positives
        };
        (1..=20).map(verdicts).collect()
    });
}

/// Checks every row, because recovery from a pause is too fast to tell from an instant one.
fn assert_recovery_agrees(model: impl Fn(&Cell) -> Vec<f64>) {
    assert_agrees("recovery", 1, (0.3, 0.05), model);
}

#[test]
#[should_panic(expected = "simulated 0.00")]
fn an_instant_recovery_does_not_agree() {
    assert_recovery_agrees(|_| vec![0.0]);
}

#[test]
#[should_panic(expected = "simulated NaN")]
fn a_missing_figure_does_not_agree() {
    assert_recovery_agrees(|_| Vec::new());
}

#[test]
#[ignore = "slow"]
fn clusters_recover_as_fast_as_real_ones() {
    assert_recovery_agrees(|cell| {
        let all = Vec::from_iter(1..=cell.nodes);
        let recovery = |seed| {
            let (text, end) = cluster(cell, seed);
            let mut run = run(&format!("{text}; at {end:.3}s heal; at {end:.3}s thaw all"), end);
            let mut waits = (0..6_000).map(|step| f64::from(step) * 0.02);
            let has_recovered = |wait: &f64| {
                run_to(&mut *run, end + wait);
                !run.beliefs(&all, &all).contains(&(Belief::Dead as u8))
            };
            waits.find(has_recovered).unwrap()
        };
        (1..=if cell.seconds.0 < cell.seconds.1 { 100 } else { 20 }).map(recovery).collect()
    });
}

/// A Redis `PUBLISH` stands for a message on an open connection, and a join for one on a new connection.
#[test]
#[ignore = "slow"]
fn one_message_arrives_when_it_does_on_linux() {
    assert_agrees("arrival", 1, (0.015, 0.05), |Cell { subject, fault, seconds, .. }| {
        let (setup, send, name) = match *subject {
            "open" => ("protocol redis; set masters 2; set node-timeout 60s", "inject 1", "publish"),
            _ => ("protocol swim; set probe-interval 100h; set anti-entropy false", "join 1 via 2", "push-pull"),
        };
        let commands = format!("at 40s {fault}; at 40.01s {send}; at {}s heal", 40.0 + seconds.0);
        let run = run(&format!("{setup}; nodes 2; set latency 1ms; {commands}"), 60.0);
        let arrivals = ["arrived", "delivered"].map(|end| log(&*run, &format!("{name} from node 1 to node 2 {end}")));
        vec![arrivals.concat()[0] - 40.01]
    });
}
