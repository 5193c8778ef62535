//! Das, Gupta, Motivala 2002: what the SWIM paper proves and measures, on memberlist's members with what SWIM's first version did not
//! have turned off. Numbers beside the published ones are from papers.md, section 3.

use super::{Belief, NodeId, Run, cluster, crash, mean, run_until};
use crate::laws::{swim_false_positive, swim_first_detection};
use crate::sampling::every_nth;
use std::collections::BTreeMap;

/// SWIM's first version.
const PLAIN: &[(&str, &str)] =
    &[("suspicion", "off"), ("health", "off"), ("buddy", "off"), ("tcp-fallback", "off"), ("anti-entropy", "off")];

#[test]
fn first_detection_takes_e_over_e_minus_one_periods() {
    // Whole periods from the crash to the end of that in which a live member first pings; the probe itself takes one more.
    // Random targets: exact. Round-robin with reshuffle: simulated for papers.md.
    let table =
        [("random", 8, swim_first_detection(8)), ("random", 32, swim_first_detection(32)), ("round-robin", 8, 1.462)];
    for (targets, nodes, expected) in every_nth(2, table) {
        let runs = 1_200;
        let periods = |seed| {
            let (first, _) = crash(nodes, seed, 26.0, &[PLAIN, &[("targets", targets)]].concat());
            (first - 1.0).max(0.001).ceil()
        };
        let periods: Vec<f64> = (1..=runs).map(periods).collect();
        // σ is about 0.95 periods (papers.md); four standard errors.
        let error = (mean(&periods) - expected).abs();
        assert!(
            error < 4.0 * 0.95 / f64::from(runs).sqrt(),
            "{targets}, {nodes}: {} against {expected}",
            mean(&periods)
        );
    }
}

#[test]
fn false_positives_come_as_often_as_lost_messages_make_them() {
    // 1 - e^-f per member and period. While a refutation is under way, for about a second, its member is not probed again,
    // which takes about the probability itself off.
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

/// Members' datagrams: pings and acks.
const PROBES: std::ops::RangeInclusive<u8> = 1..=3;

/// Runs an idle cluster of the first version for so many periods, and a little longer.
fn idle(nodes: u32, seed: u32, periods: u32) -> Run {
    run_until(cluster(nodes, seed, PLAIN, &[]), f64::from(periods) + 0.1)
}

#[test]
fn a_member_sends_fewer_than_five_messages_in_nearly_every_period() {
    // A ping, and an ack for each of the others that happens to ping it: at 28 members, P(at most 3 of 27 at 1/27 each).
    // The paper prints 0.99 for one run of some forty periods.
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
fn nobody_waits_longer_than_two_rounds_less_one_period_for_a_ping() {
    // Round-robin with reshuffle: first in one round and last in the next, so 2(n - 1) - 1 periods of n - 1 others.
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
fn what_rides_on_probes_alone_reaches_half_the_members_in_two_periods() {
    // Figure 3 (b), whose points are single runs; in papers.md means of 2,000, with a deviation of 0.41 from run to run. Half are half
    // of the others.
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
fn suspicion_keeps_members_that_lost_messages_would_cost() {
    // Figure 4: 17 members at 10 % loss for 175 s, one helper. Of 17, 12 are left with suspicion and 4 without: a direction.
    let mistakes = |suspicion| {
        let knobs = [PLAIN, &[("loss", "10%"), ("indirect-checks", "1"), ("suspicion", suspicion)]].concat();
        (1..=5)
            .map(|seed| run_until(cluster(17, seed, &knobs, &[]), 175.0).tally().detection.false_positives)
            .sum::<u64>()
    };
    let (with, without) = (mistakes("on"), mistakes("off"));
    assert!(without > 100 && with * 10 < without, "{with} with suspicion, {without} without");
}
