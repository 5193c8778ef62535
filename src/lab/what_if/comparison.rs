//! The paired test that decides whether a measure has changed.

use super::{Kind, Measured};
use crate::report::Reason;
use serde::Serialize;

/// With fewer pairs there is no verdict.
const MIN_PAIRS: usize = 8;
/// More seeds are worth running up to this many pairs. The test is exact up to here.
pub const MAX_PAIRS: usize = 100;
/// The largest two-sided p-value that counts as a difference. Callers test after every 20 pairs, so this is Pocock's
/// level for five tests with an overall level of 5%.
const SIGNIFICANCE: f64 = 0.0158;
/// Medians that differ by less than this share of the larger one are about the same, however certain the difference is.
const MIN_DIFFERENCE: f64 = 0.05;
/// Means that differ by this share are worth more seeds, even if the medians are close.
const NOTABLE_DIFFERENCE: f64 = 0.15;

/// How one measure differs between two sets of runs with the same seeds.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Comparison {
    /// The second set against the first.
    pub verdict: Verdict,
    /// The median of the first set.
    pub before: Measured,
    /// The median of the second set.
    pub after: Measured,
    /// The number of seeds with a result on both sides.
    pub pairs: usize,
    /// The two-sided p-value of Wilcoxon's signed-rank test.
    pub p: f64,
    /// Whether the results differ, but these seeds are too few to rule out chance.
    pub needs_more: bool,
    /// Why all results are zero or never came, or why there is nothing to compare.
    pub reason: Option<Reason>,
}

/// What the runs support.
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
/// A difference is claimed if Wilcoxon's signed-rank test gives p ≤ 0.0158, and the medians differ by at least 5% in the same
/// direction. If the medians are equal, as they are for an event that fewer than half of the runs have, the means decide.
/// An outcome that did not come counts as larger than every value, and ties with its like.
pub fn compare(before: &[Measured], after: &[Measured]) -> Comparison {
    let pairs: Vec<_> = before.iter().zip(after).filter_map(|(a, b)| Some((size(a)?, size(b)?))).collect();
    let differences = pairs.iter().filter(|(a, b)| a != b).map(|(a, b)| b - a);
    let (p, has_grown) = signed_rank_test(differences.collect());
    let common = if before.is_empty() || after.is_empty() { usize::MAX } else { before.len().min(after.len()) };
    let sides = [before, after].map(|results| &results[..common.min(results.len())]);
    let [before, after] = sides.map(median);
    let medians = (size(&before).unwrap_or(0.0), size(&after).unwrap_or(0.0));
    // These compare like the means.
    let sums = pairs.iter().fold((0.0, 0.0), |sums, pair| (sums.0 + pair.0, sums.1 + pair.1));
    let (old, new) = if medians.0 == medians.1 { sums } else { medians };
    let differs = differ((old, new), MIN_DIFFERENCE);
    let verdict = match differs && p <= SIGNIFICANCE && has_grown == (new > old) {
        _ if pairs.len() < MIN_PAIRS => Verdict::Unknown,
        true if has_grown => Verdict::More,
        true => Verdict::Less,
        false => Verdict::Same,
    };
    let reason = match (before.kind, after.kind) {
        (_, Kind::None) => after.reason,
        (Kind::None, _) => before.reason,
        _ => common_reason(sides),
    };
    let is_open = differs || differ(sums, NOTABLE_DIFFERENCE);
    let needs_more = verdict == Verdict::Same && is_open && pairs.len() < MAX_PAIRS;
    Comparison { verdict, before, after, pairs: pairs.len(), p, needs_more, reason }
}

/// Returns whether two numbers differ by at least a share of the larger one.
fn differ((a, b): (f64, f64), share: f64) -> bool {
    a != b && a.min(b) <= (1.0 - share) * a.max(b)
}

/// Returns a reason that is true of all runs, if there is one.
fn common_reason(sides: [&[Measured]; 2]) -> Option<Reason> {
    let reasons = || sides.into_iter().flatten().map(|result| result.reason);
    let last = reasons().max()??;
    // Of the reasons for no false alarms, each also holds where an earlier one does.
    let no_alarms = Some(Reason::NoLoss)..=Some(Reason::OnlySuspected);
    let is_common = reasons().all(|reason| reason == Some(last)) || reasons().all(|reason| no_alarms.contains(&reason));
    is_common.then_some(last)
}

fn size(result: &Measured) -> Option<f64> {
    match result.kind {
        Kind::Value => result.value.filter(|value| value.is_finite()),
        Kind::NotWithin | Kind::Never => Some(f64::INFINITY),
        Kind::None => None,
    }
}

/// Returns the median of the runs that had something to measure. Between a value and none, it is the latter.
fn median(results: &[Measured]) -> Measured {
    let mut sorted: Vec<_> = results.iter().filter_map(|result| Some((size(result)?, *result))).collect();
    sorted.sort_by(|a, b| a.0.total_cmp(&b.0).then(a.1.kind.cmp(&b.1.kind)));
    let Some((high, upper)) = sorted.get(sorted.len() / 2).copied() else {
        return results.first().copied().unwrap_or(Measured { kind: Kind::None, ..Measured::NOT_WITHIN });
    };
    let low = sorted[(sorted.len() - 1) / 2].0;
    Measured { value: upper.value.map(|_| (low + high) / 2.0), ..upper }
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
    for rank in ranks {
        for sum in (0..chances.len()).rev() {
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
