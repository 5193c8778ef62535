//! Checks the results of the SWIM paper (Das, Gupta, Motivala 2002), using the memberlist model with its later
//! extensions turned off. Expected values that the paper lacks come from a reference simulation.

use super::{Belief, NodeId, Run, cluster, crash, mean, run_until};
use crate::laws::{swim_false_positive, swim_first_detection};
use crate::sampling::every_nth;
use std::collections::BTreeMap;

/// The settings for basic SWIM, without suspicion or memberlist's extensions.
const PLAIN: &[(&str, &str)] =
    &[("suspicion", "off"), ("health", "off"), ("buddy", "off"), ("tcp-fallback", "off"), ("anti-entropy", "off")];

#[test]
#[ignore = "slow"]
fn first_detection_takes_e_over_e_minus_one_periods() {
    // Count whole periods from the crash through the one with the first ping; the probe takes one more. The value for
    // random targets is exact, and the one for round-robin is from the reference simulation.
    let table =
        [("random", 8, swim_first_detection(8)), ("random", 32, swim_first_detection(32)), ("round-robin", 8, 1.462)];
    for (targets, nodes, expected) in every_nth(2, table) {
        let runs = 1_200;
        let periods = |seed| {
            let (first, _) = crash(nodes, seed, 26.0, &[PLAIN, &[("targets", targets)]].concat());
            (first - 1.0).max(0.001).ceil()
        };
        let periods: Vec<f64> = (1..=runs).map(periods).collect();
        // The tolerance is four standard errors, with σ ≈ 0.95 periods from the reference simulation.
        let error = (mean(&periods) - expected).abs();
        assert!(
            error < 4.0 * 0.95 / f64::from(runs).sqrt(),
            "{targets}, {nodes}: {} against {expected}",
            mean(&periods)
        );
    }
}

#[test]
#[ignore = "slow"]
fn the_false_positive_rate_under_loss_matches_the_formula() {
    // The expected rate is p = 1 - e^-f per member and period. A member is not probed during the second or so that its
    // refutation takes, which lowers the rate by about p².
    let (nodes, periods) = (100, 600);
    for (loss, helpers) in [(0.05, 1), (0.10, 3)] {
        let (loss_text, helpers_text) = (loss.to_string(), helpers.to_string());
        let knobs = [PLAIN, &[("loss", loss_text.as_str()), ("indirect-checks", helpers_text.as_str())]].concat();
        let run = run_until(cluster(nodes, 1, &knobs, &[]), f64::from(periods) + 2.0);
        let own = run.observer().beliefs.iter().filter(|belief| belief.3 == Belief::Dead && belief.4 == NodeId::NOBODY);
        let mut declared: Vec<_> = own.map(|belief| (belief.0.micros() / 1_000_000, belief.2)).collect();
        declared.sort_unstable();
        declared.dedup();
        let share = declared.len() as f64 / f64::from(nodes * periods);
        let expected = swim_false_positive(1.0 - loss, helpers);
        let sigma = (expected / f64::from(nodes * periods)).sqrt();
        let unprobed = 1.5 * expected * expected;
        assert!(
            (share - expected).abs() < 4.0 * sigma + unprobed,
            "loss {loss}, {helpers} helpers: {share} against {expected}"
        );
    }
}

/// The message kinds of the probe datagrams, such as pings and acks.
const PROBES: std::ops::RangeInclusive<u8> = 1..=3;

/// Runs an idle cluster of basic SWIM for `periods` protocol periods, plus 0.1 s for the last replies.
fn idle(nodes: u32, seed: u32, periods: u32) -> Run {
    run_until(cluster(nodes, seed, PLAIN, &[]), f64::from(periods) + 0.1)
}

#[test]
fn a_member_sends_fewer_than_five_messages_in_nearly_every_period() {
    // A member sends one ping, and one ack per ping received. So it sends fewer than five messages if at most 3 of the
    // 27 others ping it, each with probability 1/27. The paper reports 0.99 from one run of about 40 periods.
    let (nodes, periods) = (28, 200);
    let chance = 1.0 / 27.0_f64;
    let ways = [1.0, 27.0, 351.0, 2_925.0];
    let expected: f64 = ways.iter().zip(0..).map(|(ways, k)| ways * chance.powi(k) * (1.0 - chance).powi(27 - k)).sum();
    let mut counts = BTreeMap::new();
    for seed in 1..=4 {
        let run = idle(nodes, seed, periods);
        for (sent, from, ..) in run.observer().sent.iter().filter(|sent| PROBES.contains(&sent.3)) {
            let second = sent.micros() / 1_000_000;
            if (1..u64::from(periods)).contains(&second) {
                *counts.entry((seed, second, *from)).or_insert(0) += 1;
            }
        }
    }
    let all = f64::from(4 * nodes * (periods - 1));
    assert!((counts.values().sum::<u32>() as f64 / all - 2.0).abs() < 0.01);
    let few = counts.values().filter(|count| **count < 5).count() as f64 / all;
    let sigma = (expected * (1.0 - expected) / all).sqrt();
    assert!((few - expected).abs() < 4.0 * sigma, "{few} against {expected}");
}

#[test]
fn round_robin_pings_each_member_within_two_rounds_less_one_period() {
    // With shuffled round-robin, a target can be first in one round and last in the next: a gap of 2(n - 1) - 1
    // periods.
    let nodes = 9;
    for seed in 1..=5 {
        let run = idle(nodes, seed, 400);
        let mut last = BTreeMap::new();
        let mut longest = 0.0_f64;
        for (sent, from, to, _) in run.observer().sent.iter().filter(|sent| sent.3 == 1) {
            if let Some(before) = last.insert((*from, *to), *sent) {
                longest = longest.max(sent.since(before).seconds());
            }
        }
        let bound = f64::from(2 * (nodes - 1) - 1);
        assert_eq!(last.len() as u32, nodes * (nodes - 1));
        assert!((bound - 1.5..=bound + 0.001).contains(&longest), "seed {seed}: {longest}");
    }
}

#[test]
#[ignore = "slow"]
fn a_piggybacked_update_reaches_half_the_members_in_about_two_periods() {
    // Figure 3(b) shows single runs, so the expected values are means of 2,000 reference runs, with σ = 0.41. "Half"
    // excludes the writer.
    let time = |nodes: u32, seed: u32| {
        let inject = format!("{}ms inject 1", 5_000 + seed * 37 % 1_000);
        let run = run_until(cluster(nodes, seed, &[PLAIN, &[("gossip", "off")]].concat(), &[&inject]), 15.0);
        let heard = &run.observer().heard;
        heard[(nodes / 2) as usize].since(heard[0]).seconds()
    };
    let runs = 300;
    let found = [(6, 0.93), (28, 1.93), (56, 2.37)].map(|(nodes, published)| {
        let times: Vec<f64> = (1..=runs).map(|seed| time(nodes, seed)).collect();
        (mean(&times), published)
    });
    let error = found.iter().map(|(mean, published)| (mean - published).abs()).fold(0.0, f64::max);
    assert!(error < 4.0 * 0.41 / f64::from(runs).sqrt(), "{found:?}");
}

#[test]
#[ignore = "slow"]
fn suspicion_prevents_most_false_positives_under_loss() {
    // Figure 4 has 17 members, 10% loss, one helper and 175 s. 12 members remain with suspicion, and 4 without. Check
    // only the direction.
    let mistakes = |suspicion| {
        let knobs = [PLAIN, &[("loss", "10%"), ("indirect-checks", "1"), ("suspicion", suspicion)]].concat();
        (1..=5)
            .map(|seed| run_until(cluster(17, seed, &knobs, &[]), 175.0).tally().detection.false_positives)
            .sum::<u64>()
    };
    let (with, without) = (mistakes("on"), mistakes("off"));
    assert!(without > 100 && with * 10 < without, "{with} with suspicion, {without} without");
}
