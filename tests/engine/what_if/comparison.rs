//! Checks the statistical test for a difference, on samples whose true effect is known.

use super::offers::{accepted, setup};
use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::lab::what_if::{Basis, Comparison, MAX_PAIRS, Measured, Scope, Verdict, compare};
use gossip_workshop::registry::Registry;
use gossip_workshop::report::Measure::{self, *};
use gossip_workshop::time::Duration;
use serde_json::json;

const NEVER: f64 = f64::INFINITY;

fn measured(value: f64) -> Measured {
    let kind = if value == NEVER { "never" } else { "value" };
    serde_json::from_value(json!({ "kind": kind, "value": value, "reason": null, "from": 0, "at": 0 })).unwrap()
}

/// Compares 100 pairs of values, which `before` and `after` compute from the index.
fn compared(before: impl Fn(f64) -> f64, after: impl Fn(f64) -> f64) -> Comparison {
    let side = |value: &dyn Fn(f64) -> f64| Vec::from_iter((0..100).map(|index| measured(value(index.into()))));
    compare(&side(&before), &side(&after))
}

#[test]
fn a_large_effect_is_found_whatever_the_medians_do() {
    type Side = fn(f64) -> f64;
    let base: Side = |i| 10.0 + i / 100.0;
    let effects: [(&str, Side, Side, Basis); 6] = [
        ("some never finish", base, |i| if i >= 58.0 { NEVER } else { 10.0 + i / 100.0 }, Basis::Finished),
        ("ties", |i| if i < 16.0 { NEVER } else { 1.0 }, |i| if i < 37.0 { NEVER } else { 1.0 }, Basis::Finished),
        ("the median falls", base, |i| if i < 30.0 { NEVER } else { 0.0 }, Basis::Finished),
        ("zeros", |_| 0.0, |i| if i < 20.0 { 5.0 } else { 0.0 }, Basis::Mean),
        ("a long tail", base, |i| if i >= 70.0 { 100.0 } else { 10.01 + i / 100.0 }, Basis::Mean),
        ("the median moves against the ranks", base, |i| if i < 45.0 { 100.0 + i } else { 8.0 }, Basis::Mean),
    ];
    for (name, before, after, basis) in effects {
        let (forward, backward) = (compared(before, after), compared(after, before));
        assert_eq!((forward.verdict, forward.basis), (Verdict::More, basis), "{name}");
        assert_eq!((backward.verdict, backward.basis), (Verdict::Less, basis), "{name}");
    }
    assert_eq!(compared(effects[0].1, effects[0].2).unfinished, [0, 42]);
}

#[test]
fn a_large_difference_that_could_be_chance_is_unclear_and_a_small_one_is_not() {
    // About half of the runs improve, and slightly more get worse by the same amount.
    let mixed = compared(|i| if i < 49.0 { 100.0 } else { 10.0 }, |i| if i < 49.0 { 10.0 } else { 100.0 });
    assert_eq!((mixed.verdict, mixed.is_unclear), (Verdict::Same, true));
    for small in [compared(|i| 100.0 + i, |i| 101.0 + i), compared(|_| 0.0, |_| 0.0), compared(|_| NEVER, |_| NEVER)] {
        assert_eq!((small.verdict, small.is_unclear, small.needs_more), (Verdict::Same, false, false));
    }
}

/// Returns how many of 1,000 comparisons claim a difference, if both sides are drawn from the same results, and seeds
/// are added as on the page.
fn false_claims(results: &[Measured]) -> usize {
    let claims = |seed: &u64| {
        let mut dice = Dice::new(*seed, Purpose::Command, 0);
        let mut draw = || Vec::from_iter((0..MAX_PAIRS).map(|_| results[dice.below(results.len() as u32) as usize]));
        let (before, after) = (draw(), draw());
        let mut tests = (20..=MAX_PAIRS).step_by(20).map(|pairs| compare(&before[..pairs], &after[..pairs]));
        tests.find(|test| !test.needs_more).is_some_and(|test| [Verdict::More, Verdict::Less].contains(&test.verdict))
    };
    (0..1_000).filter(claims).count()
}

#[test]
#[ignore = "slow"]
fn equal_distributions_are_called_different_at_most_5_percent_of_the_time() {
    // The values vary enough for every comparison to add seeds. Some runs never finish, so both kinds of test apply.
    let results = Vec::from_iter((0..100).map(|i| measured(if i % 3 == 0 { NEVER } else { f64::from(i * i) })));
    let claims = false_claims(&results);
    assert!((1..=50).contains(&claims), "{claims}");
}

#[test]
#[ignore = "makes 4,000 runs and 16,000 comparisons"]
fn the_false_claim_rate_is_at_most_5_percent_for_every_measure() {
    let runs: [(_, &[Measure]); 8] = [
        (setup("protocol mail; nodes 10; set loss 5%; at 3s inject 1"), &[SpreadTime]),
        (setup("nodes 20; set stop counter; set k 2; at 3s inject 1"), &[LastDelivery, Missed, Messages, Bytes]),
        (setup("protocol push-sum; nodes 10; set loss 1%"), &[EstimateTime, EstimateError]),
        (setup("protocol heartbeat; set timeout 3s; set loss 30%; at 3s kill 1"), &[DetectionTime, FalseAlarms]),
        (setup("protocol heartbeat; set timeout 3s; set loss 50%; at 3s kill 1"), &[BelievedDead]),
        (setup("protocol redis; nodes 6; set replicas 2; at 3s kill 30%"), &[OutageTime, StandbyNodes]),
        (accepted("protocol dynamo; nodes 8", "r", "3").before, &[StaleReads, FailedRequests, RequestLatency]),
        (accepted("protocol cassandra; nodes 6", "hinted-handoff-enabled", "false").before, &[OutOfDateTime]),
    ];
    for (setup, measures) in runs {
        let scope = Scope::new(measures.to_vec(), Duration::from_secs(30), Duration::from_secs(120));
        let samples = Registry::builtin().measure(&setup, &scope, &mut (1..=500)).unwrap();
        for (index, measure) in measures.iter().enumerate() {
            let claims = false_claims(&Vec::from_iter(samples.iter().map(|sample| sample.results[index])));
            println!("{measure:?}: {claims} of 1,000");
            assert!(claims <= 50, "{measure:?}: {claims}");
        }
    }
}
