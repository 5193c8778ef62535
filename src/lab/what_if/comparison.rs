//! The paired test that decides whether a measure has changed.

use super::{Kind, Measured};
use crate::lab::summary::Summary;
use crate::report::{Measure, Reason, Role};
use serde::Serialize;

/// The minimum number of pairs for a verdict other than `Unknown`.
pub(super) const MIN_PAIRS: usize = 8;
/// The maximum number of seed pairs that are worth running. The test is exact up to this size.
pub const MAX_PAIRS: usize = 100;
/// The largest two-sided p-values that count as a difference, in the test of finished runs and in the signed-rank
/// test. Callers test after every 20 pairs, so the two share Pocock's level of 0.0158 for five tests at 5% overall.
const FINISHED_SIGNIFICANCE: f64 = 0.0028;
const RANK_SIGNIFICANCE: f64 = 0.013;
/// Medians that differ by less than this fraction of the larger one count as the same, however significant the
/// difference.
const MIN_DIFFERENCE: f64 = 0.05;
/// The relative difference at which two means count as different, even if the medians are close.
const NOTABLE_DIFFERENCE: f64 = 0.15;
/// If medians or means differ by this fraction, an insignificant result is reported as unclear rather than the same.
pub(super) const LARGE_DIFFERENCE: f64 = 0.2;
/// If the numbers of unfinished runs differ by this fraction of all runs, an insignificant result is also unclear.
const LARGE_GAP: f64 = 0.1;

/// How one measure differs between two sets of runs with the same seeds.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Comparison {
    /// How the second set compares with the first.
    pub verdict: Verdict,
    /// The median of the first set.
    pub before: Measured,
    /// The median of the second set.
    pub after: Measured,
    /// The number of seeds that have a result in both sets of runs.
    pub pairs: usize,
    /// The two-sided p-value of the test of finished runs if that decided, and otherwise of the signed-rank test.
    pub p: f64,
    /// Whether the results differ, but these seeds are too few to rule out chance.
    pub needs_more: bool,
    /// Why all results are zero or unfinished, or why there is nothing to compare.
    pub reason: Option<Reason>,
    /// The statistic on which the verdict rests.
    pub basis: Basis,
    /// The number of runs in which the measured outcome did not occur, before and after.
    pub unfinished: [usize; 2],
    /// The means of the runs that finished, before and after; zero if none did.
    pub means: [f64; 2],
    /// Whether the two sets are far apart, and the verdict is `Same` only because the runs vary too much.
    pub is_unclear: bool,
    /// Whether the change is a gain or a cost in this measure, if it is either.
    pub effect: Option<Role>,
    /// The measure whose change explains this verdict, which must then not be claimed. Only `judge` sets this.
    pub follows_from: Option<Measure>,
}

/// The statistic on which a verdict rests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ComparisonBasis"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Basis {
    /// The medians.
    Median,
    /// The means, because the medians are close, or move in the opposite direction to most pairs.
    Mean,
    /// The numbers of runs that never finish.
    Finished,
}

/// The conclusion of a comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ComparisonVerdict"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Verdict {
    /// The measure has grown.
    More,
    /// The measure has shrunk.
    Less,
    /// Any difference is small, or could be chance.
    Same,
    /// There are too few pairs of results.
    Unknown,
}

/// Compares one measure's results, which are paired by position.
///
/// First, McNemar's test compares how many runs finish. If that is not significant, a difference is claimed if
/// Wilcoxon's signed-rank test is significant, and the medians or the means differ enough in the same direction. An
/// outcome that did not occur counts as larger than every value, and equal to other such outcomes.
pub fn compare(before: &[Measured], after: &[Measured]) -> Comparison {
    let pairs: Vec<_> = before.iter().zip(after).filter_map(|(a, b)| Some([a.rank()?, b.rank()?])).collect();
    let common = if before.is_empty() || after.is_empty() { usize::MAX } else { before.len().min(after.len()) };
    let sides = [before, after].map(|results| &results[..common.min(results.len())]);
    let [before, after] = sides.map(median);
    let medians = [before, after].map(|median| median.rank().unwrap_or(0.0));
    let finished = [0, 1].map(|side| Vec::from_iter(pairs.iter().map(|pair| pair[side]).filter(|x| x.is_finite())));
    let unfinished = finished.each_ref().map(|values| pairs.len() - values.len());
    let means = finished.each_ref().map(|values| values.iter().fold(0.0, |a, b| a + b) / values.len().max(1) as f64);

    let (p, claim) = test(&pairs, medians, means, unfinished);
    let verdict = match claim {
        _ if pairs.len() < MIN_PAIRS => Verdict::Unknown,
        Some((true, _)) => Verdict::More,
        Some((false, _)) => Verdict::Less,
        None => Verdict::Same,
    };
    let reason = match (before.kind, after.kind) {
        (_, Kind::None) => after.reason,
        (Kind::None, _) => before.reason,
        _ => common_reason(sides),
    };
    let unfinished_gap = gap(unfinished, pairs.len());
    let is_open =
        differ(medians, MIN_DIFFERENCE) || differ(means, NOTABLE_DIFFERENCE) || unfinished_gap >= MIN_DIFFERENCE;
    // For a rare event, a single extra occurrence changes the mean by a large fraction, so require enough changed
    // pairs.
    let changed = pairs.iter().filter(|[a, b]| a != b).count();
    let is_far = differ(medians, LARGE_DIFFERENCE)
        || differ(means, LARGE_DIFFERENCE) && changed >= MIN_PAIRS
        || unfinished_gap >= LARGE_GAP;
    Comparison {
        verdict,
        before,
        after,
        pairs: pairs.len(),
        p,
        needs_more: verdict == Verdict::Same && is_open && pairs.len() < MAX_PAIRS,
        reason,
        basis: claim.map_or(Basis::Median, |(_, basis)| basis),
        unfinished,
        means,
        is_unclear: verdict == Verdict::Same && is_far,
        // Less is better in every measure.
        effect: match verdict {
            Verdict::Less => Some(Role::Gain),
            Verdict::More => Some(Role::Cost),
            Verdict::Same | Verdict::Unknown => None,
        },
        follows_from: None,
    }
}

/// Returns the p-value and, if there is a difference, whether the measure has grown and which figures show it.
fn test(
    pairs: &[[f64; 2]],
    medians: [f64; 2],
    means: [f64; 2],
    unfinished: [usize; 2],
) -> (f64, Option<(bool, Basis)>) {
    let differences: Vec<_> = pairs.iter().filter(|[a, b]| a != b).map(|[a, b]| b - a).collect();
    // With all ranks tied, the signed-rank test is the sign test, which is McNemar's exact test.
    let (p, has_grown) = signed_rank_test(differences.iter().copied().filter(|one| one.is_infinite()).collect());
    if p <= FINISHED_SIGNIFICANCE {
        return (p, Some((has_grown, Basis::Finished)));
    }
    let (p, has_grown) = signed_rank_test(differences);
    let agrees = |figures: [f64; 2], share| differ(figures, share) && has_grown == (figures[1] > figures[0]);
    let basis = if agrees(medians, MIN_DIFFERENCE) {
        Some(Basis::Median)
    } else if agrees(means, if medians[0] == medians[1] { MIN_DIFFERENCE } else { NOTABLE_DIFFERENCE }) {
        Some(Basis::Mean)
    } else {
        (gap(unfinished, pairs.len()) >= LARGE_GAP && has_grown == (unfinished[1] > unfinished[0]))
            .then_some(Basis::Finished)
    };
    (p, basis.filter(|_| p <= RANK_SIGNIFICANCE).map(|basis| (has_grown, basis)))
}

/// Returns the difference between two counts, as a share of all pairs.
fn gap([a, b]: [usize; 2], pairs: usize) -> f64 {
    a.abs_diff(b) as f64 / pairs.max(1) as f64
}

/// Returns whether two numbers differ by at least a share of the larger one.
pub(super) fn differ([a, b]: [f64; 2], share: f64) -> bool {
    a != b && a.min(b) <= (1.0 - share) * a.max(b)
}

/// Returns a reason that is true of all runs, if there is one.
fn common_reason(sides: [&[Measured]; 2]) -> Option<Reason> {
    let reasons = || sides.into_iter().flatten().map(|result| result.reason);
    let last = reasons().max()??;
    // The reasons for having no false alarms are ordered so that each is implied by the earlier ones.
    let no_alarms = Some(Reason::NoLoss)..=Some(Reason::OnlySuspected);
    let is_common = reasons().all(|reason| reason == Some(last)) || reasons().all(|reason| no_alarms.contains(&reason));
    is_common.then_some(last)
}

/// Returns the median of the runs that had something to measure. If it falls between a finished and an unfinished run,
/// it is the unfinished one.
fn median(results: &[Measured]) -> Measured {
    let mut sorted: Vec<_> = results.iter().filter_map(|result| Some((result.rank()?, *result))).collect();
    sorted.sort_by(|a, b| a.0.total_cmp(&b.0).then(a.1.kind.cmp(&b.1.kind)));
    let Some((_, upper)) = sorted.get(sorted.len() / 2).copied() else {
        return results.first().copied().unwrap_or(Measured { kind: Kind::None, ..Measured::NOT_WITHIN });
    };
    let summary = Summary::of(sorted.iter().map(|(rank, _)| *rank).collect());
    Measured { value: upper.value.and(summary.map(|summary| summary.p50)), ..upper }
}

/// Returns the two-sided p-value of nonzero differences, and whether the positive ones have the larger rank sum.
fn signed_rank_test(mut differences: Vec<f64>) -> (f64, bool) {
    differences.sort_by(|a, b| a.abs().total_cmp(&b.abs()));
    // Ranks are doubled, so that the mean rank of tied differences is a whole number.
    let (mut ranks, mut positive) = (Vec::new(), 0);
    for tied in differences.chunk_by(|a, b| a.abs() == b.abs()) {
        let rank = (2 * ranks.len() + tied.len() + 1) as u64;
        ranks.extend(tied.iter().map(|_| rank));
        positive += rank * tied.iter().filter(|difference| **difference > 0.0).count() as u64;
    }
    let total: u64 = ranks.iter().sum();
    let smaller = positive.min(total - positive);
    let tail = if ranks.len() <= MAX_PAIRS { exact_tail(&ranks, smaller) } else { normal_tail(&ranks, smaller) };
    ((2.0 * tail).min(1.0), 2 * positive > total)
}

/// Returns the probability that ranks with random signs have a positive sum of at most `limit`.
fn exact_tail(ranks: &[u64], limit: u64) -> f64 {
    let mut chances = vec![0.0; limit as usize + 1];
    chances[0] = 1.0;
    let mut highest = 0;
    for rank in ranks {
        highest = limit.min(highest + rank);
        for sum in (0..=highest as usize).rev() {
            chances[sum] = (chances[sum] + sum.checked_sub(*rank as usize).map_or(0.0, |rest| chances[rest])) / 2.0;
        }
    }
    chances.iter().sum()
}

/// Like [`exact_tail`], by the normal approximation.
fn normal_tail(ranks: &[u64], limit: u64) -> f64 {
    let mean = ranks.iter().sum::<u64>() as f64 / 2.0;
    let variance = ranks.iter().map(|rank| *rank as f64 * *rank as f64).sum::<f64>() / 4.0;
    libm::erfc((mean - limit as f64) / libm::sqrt(2.0 * variance)) / 2.0
}

#[cfg(test)]
mod tests {
    use super::*;

    fn values(values: impl IntoIterator<Item = f64>) -> Vec<Measured> {
        values.into_iter().map(Measured::value).collect()
    }

    #[test]
    fn p_values_match_darwins_maize() {
        // Fisher (1935), Table 1. The exact two-sided p-value of the signed-rank test is 1352 / 2^15.
        let heights = [6, 8, 14, 16, 23, 24, 28, 29, 41, -48, 49, 56, 60, -67, 75];
        assert_eq!(signed_rank_test(heights.map(f64::from).to_vec()), (1352.0 / 32768.0, true));
        assert_eq!(signed_rank_test(vec![-1.0; 8]), (2.0 / 256.0, false));
        assert_eq!(signed_rank_test(Vec::new()).0, 1.0);
    }

    #[test]
    fn the_normal_approximation_continues_the_exact_test() {
        let ranks: Vec<u64> = (1..=100).map(|rank| 2 * rank).collect();
        assert!((exact_tail(&ranks, 3_900) - normal_tail(&ranks, 3_900)).abs() < 0.001);
    }

    #[test]
    fn a_difference_must_be_both_certain_and_large_enough() {
        let before = values((10..30).map(f64::from));
        let scaled = |factor: f64| values((10..30).map(|value| factor * f64::from(value)));
        assert_eq!(compare(&before, &scaled(1.1)).verdict, Verdict::More);
        assert_eq!(compare(&before, &scaled(1.01)).verdict, Verdict::Same);
        assert_eq!(compare(&before[..7], &scaled(2.0)).verdict, Verdict::Unknown);
        let noisy = compare(&before, &values((10..30).rev().map(|value| f64::from(value) + 2.0)));
        assert_eq!((noisy.verdict, noisy.needs_more), (Verdict::Same, true));
    }

    #[test]
    fn an_event_in_a_minority_of_runs_is_a_difference() {
        let none = [Measured::value(0.0).zero_because(Some(Reason::NoLoss)); 20];
        let some = compare(&none, &values((0..20).map(|run| f64::from(run < 8))));
        assert_eq!((some.verdict, some.after.value, some.reason), (Verdict::More, Some(0.0), None));
        let tolerated = [Measured::value(0.0).zero_because(Some(Reason::LossTolerated)); 20];
        assert_eq!(compare(&tolerated, &none).reason, Some(Reason::LossTolerated));
    }

    #[test]
    fn an_outcome_that_never_comes_is_larger_than_any_value() {
        let never = [Measured::never(Reason::NoReplica); 8];
        let comparison = compare(&never, &values([1e9; 8]));
        assert_eq!((comparison.verdict, comparison.before.kind), (Verdict::Less, Kind::Never));
        assert_eq!(compare(&never, &[Measured::NOT_WITHIN; 8]).verdict, Verdict::Same);
    }
}
