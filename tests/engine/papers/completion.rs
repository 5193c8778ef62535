//! Rounds until all nodes are informed, in the random phone call model: one node starts informed, rounds are
//! synchronous, each call goes to a uniformly random other node, and no node stops.
//!
//! Frieze and Grimmett 1985 and Pittel 1987 give log₂n + ln n for push, Karp et al. 2000 give log₃n + O(ln ln n) for
//! push-pull, and Doerr and Kostrygin 2017 add loss and fanout. The exact probabilities come from a reference program
//! that solves the Markov chain on the number of informed nodes.

use super::lab::{ROUNDS, Run, Sample, all_know, fits, informed, round_by_round, rumor};
use crate::sampling::only_rows;
use gossip_workshop::lab::theory;
use gossip_workshop::lab::theory::{Clock, Setting, Stop};
use gossip_workshop::report::Direction;

fn rounds(run: &Run) -> f64 {
    run.round()
}

fn rounds_to_all(nodes: u32, runs: u32, knobs: &str) -> Sample {
    rumor(nodes, &format!("{ROUNDS} {knobs}")).runs(runs, all_know, rounds).into_iter().collect()
}

/// Bins the completion rounds for a χ² test, starting at round `first`, and returns the counts and probabilities.
/// Rounds out of range go into the first or last bin.
fn cells(sample: &Sample, first: usize, odds: &[f64]) -> (Vec<f64>, Vec<f64>) {
    let mut counts = vec![0.0; odds.len()];
    for round in sample.values() {
        counts[(round as usize).clamp(first, first + odds.len() - 1) - first] += 1.0;
    }
    // The listed probabilities sum to slightly less than 1, so the last bin gets the remainder.
    let rest = 1.0 - odds.iter().sum::<f64>();
    let mut odds = odds.to_vec();
    *odds.last_mut().expect("some cells") += rest;
    (counts, odds)
}

/// Compares the completion round of push among 100 nodes with its exact distribution, by a χ² test at 4σ.
#[test]
#[ignore = "slow"]
fn push_completion_matches_the_exact_distribution() {
    let odds = [0.0391, 0.2483, 0.3384, 0.2147, 0.0975, 0.0387, 0.0146, 0.0054, 0.0020];
    let found = rounds_to_all(100, 4_000, "mode=push");
    let (counts, odds) = cells(&found, 10, &odds);
    fits("push", &counts, &odds);
    found.is("mean of push", 12.3045, 0.000_05);
}

/// Compares the completion round of pull among 100 nodes with its exact distribution, by a χ² test at 4σ.
#[test]
#[ignore = "slow"]
fn pull_completion_matches_the_exact_distribution() {
    let odds = [0.0111, 0.1360, 0.3188, 0.2814, 0.1498, 0.0636, 0.0246, 0.0092, 0.0034, 0.0012];
    let found = rounds_to_all(100, 5_000, "mode=pull");
    let (counts, odds) = cells(&found, 7, &odds);
    fits("pull", &counts, &odds);
    found.is("mean of pull", 9.7932, 0.000_05);
}

/// Compares push and pull among 1,000 nodes with their exact means, within 4σ/√R.
#[test]
#[ignore = "slow"]
fn a_thousand_nodes_take_log_2_n_and_ln_n_rounds() {
    for (mode, rounds) in only_rows(&[0], [("push", 18.0383), ("pull", 13.7671)]) {
        rounds_to_all(1_000, 800, &format!("mode={mode}")).is(mode, rounds, 0.000_05);
    }
}

/// Compares push to 2 and 3 distinct targets with the reference means of 40,000 runs (100 nodes) and 20,000 (1,000).
#[test]
#[ignore = "slow"]
fn fanout_shortens_push() {
    for (fanout, hundred, thousand) in only_rows(&[0], [(2, 7.351, 10.668), (3, 5.630, 8.173)]) {
        let push = |nodes, runs| rounds_to_all(nodes, runs, &format!("fanout={fanout}"));
        push(100, 1_500).is_published(&format!("fanout {fanout}, 100 nodes"), hundred, 40_000.0, 0.000_5);
        push(1_000, 400).is_published(&format!("fanout {fanout}, 1,000 nodes"), thousand, 20_000.0, 0.000_5);
    }
}

/// Compares push-pull with the reference means for rounds and for update messages per node, counting both directions.
/// The messages grow only as ln ln n (Karp et al. 2000): 4.51 at 100 nodes and 5.45 at 1,000.
#[test]
#[ignore = "slow"]
fn push_pull_is_faster_and_cheap() {
    for (nodes, runs, rounds, traffic) in only_rows(&[0], [(100, 1_500, 6.530, 4.51), (1_000, 400, 9.151, 5.45)]) {
        let look = |run: &Run| (run.round(), run.tally().telling as f64 / f64::from(nodes));
        let found = rumor(nodes, &format!("{ROUNDS} mode=push-pull")).runs(runs, all_know, look);
        let (time, told): (Vec<_>, Vec<_>) = found.into_iter().unzip();
        Sample::from_iter(time).is_published(&format!("{nodes} nodes, rounds"), rounds, 20_000.0, 0.000_5);
        Sample::from_iter(told).is_published(&format!("{nodes} nodes, traffic"), traffic, 20_000.0, 0.005);
    }
}

/// Returns, for each of `rounds` rounds, the informed fraction in each of `runs` runs of 100 nodes.
fn curve(runs: u32, rounds: usize, knobs: &str) -> Vec<Sample> {
    let lab = rumor(100, &format!("{ROUNDS} {knobs}"));
    let one = |seed| {
        let mut shares = Vec::new();
        round_by_round(&mut lab.begin(seed), |run: &Run| {
            shares.push(informed(run));
            shares.len() == rounds
        });
        shares
    };
    let all: Vec<Vec<f64>> = (1..=runs).map(one).collect();
    (0..rounds).map(|round| all.iter().map(|shares| shares[round]).collect()).collect()
}

/// Pull is push with time and the calls reversed, so both have the same mean curve. Compares both with the exact values
/// for 100 nodes, within 4σ/√R.
#[test]
#[ignore = "slow"]
fn push_and_pull_share_one_mean_curve() {
    let exact = [
        0.0200, 0.0397, 0.0776, 0.1475, 0.2659, 0.4389, 0.6393, 0.8100, 0.9156, 0.9663, 0.9872, 0.9953, 0.9983, 0.9994,
    ];
    let (push, pull) = (curve(1_500, exact.len(), "mode=push"), curve(1_500, exact.len(), "mode=pull"));
    for (round, want) in exact.into_iter().enumerate() {
        let name = format!("round {}", round + 1);
        push[round].is(&name, want, 0.000_05);
        pull[round].is(&name, want, 0.000_05);
        push[round].is_as(&name, &pull[round]);
    }
}

/// Returns the `theory` setting for synchronous rounds with fanout 1, in which 25% of the contacts fail.
fn lossy(nodes: u32, mode: Direction) -> Setting {
    let (clock, stop) = (Clock::Rounds, Stop::Never);
    Setting { nodes, mode, fanout: 1, clock, loss: 0.25, latency: 0.0, stop, disturbed: false }
}

/// Compares the mean curves at 25% loss with the exact Markov chain in `theory`.
#[test]
#[ignore = "slow"]
fn push_and_pull_share_one_mean_curve_under_loss() {
    let exact = theory::predict(&lossy(100, Direction::Push)).expect("push in rounds has a theory").points;
    let (push, pull) = (curve(1_000, 18, "mode=push loss=25%"), curve(1_000, 18, "mode=pull loss=25%"));
    for round in 0..18 {
        let name = format!("round {}", round + 1);
        push[round].is(&name, exact[round + 1].mean, 0.0);
        push[round].is_as(&name, &pull[round]);
    }
}

/// Loss slows push, and makes pull's final phase logarithmic instead of doubly logarithmic (Doerr and Kostrygin 2017:
/// log_1.75 n + ln n / ln 4 at 25% loss, or 3 more rounds at 1,000 nodes). Compares the means with the exact Markov
/// chain in `theory`, within 4σ/√R.
#[test]
#[ignore = "slow"]
fn rounds_under_loss_match_the_markov_chain() {
    for (mode, name) in [(Direction::Push, "push"), (Direction::Pull, "pull"), (Direction::PushPull, "push-pull")] {
        for (nodes, runs) in only_rows(&[0], [(100, 1_000), (1_000, 150)]) {
            let exact = theory::completion(&lossy(nodes, mode)).expect("rounds have a theory");
            let found = rounds_to_all(nodes, runs, &format!("mode={name} loss=25%"));
            found.is(&format!("{name} among {nodes}"), exact.mean, 0.0);
        }
    }
}
