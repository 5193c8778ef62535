//! Summary statistics of a metric over the runs of a sweep.

use serde::Serialize;

/// Statistics of the runs to which a metric applies.
///
/// A run that did not finish counts as the slowest. A statistic that depends on such a run is infinite, and JSON has
/// `null` for it.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Summary {
    /// How many runs had a value.
    pub count: usize,
    /// How many runs had no value because their outcome was due and did not come.
    pub unfinished: usize,
    /// The arithmetic mean.
    pub mean: f64,
    /// The sample standard deviation (divisor n − 1), or `None` for a single run, or if any run is unfinished.
    pub sd: Option<f64>,
    /// The 5th percentile. Percentiles interpolate linearly between the two nearest values (Hyndman and Fan 1996, type
    /// 7).
    pub p5: f64,
    /// The median.
    pub p50: f64,
    /// The 95th percentile.
    pub p95: f64,
    /// The minimum.
    pub min: f64,
    /// The maximum.
    pub max: f64,
}

impl Summary {
    /// Summarizes `values`, ignoring NaN. Infinity stands for an unfinished run. Returns `None` if no values remain.
    ///
    /// The values are summed in ascending order, so that the result does not depend on the order in which runs
    /// finished.
    pub fn of(mut values: Vec<f64>) -> Option<Self> {
        values.retain(|value| !value.is_nan());
        values.sort_by(f64::total_cmp);
        let (min, max) = (*values.first()?, *values.last()?);
        let count = values.partition_point(|value| *value < f64::INFINITY);
        let unfinished = values.len() - count;
        let mean = (values.iter().sum::<f64>() / values.len() as f64).clamp(min, max);
        let squares: f64 = values.iter().map(|value| (value - mean) * (value - mean)).sum();
        let sd = (count > 1 && unfinished == 0).then(|| (squares / (count - 1) as f64).sqrt());
        let [p5, p50, p95] = [0.05, 0.5, 0.95].map(|share| quantile(&values, share));
        Some(Self { count, unfinished, mean, sd, p5, p50, p95, min, max })
    }
}

fn quantile(sorted: &[f64], share: f64) -> f64 {
    let position = share * (sorted.len() - 1) as f64;
    let below = sorted[position as usize];
    // Interpolating would give NaN next to an unfinished run.
    if position.fract() == 0.0 || below.is_infinite() {
        return below;
    }
    let above = sorted[position as usize + 1];
    below + (above - below) * position.fract()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_known_sample_has_its_known_statistics() {
        // numpy: mean 5, std(ddof=1) 2.13809, percentile 5, 50, 95: 2.7, 4.5, 8.3
        let summary = Summary::of(vec![9.0, 2.0, 4.0, 5.0, 4.0, 5.0, 7.0, 4.0]).unwrap();
        assert_eq!((summary.count, summary.mean, summary.min, summary.max), (8, 5.0, 2.0, 9.0));
        assert!((summary.sd.unwrap() - 2.138_089_935).abs() < 1e-9);
        assert!((summary.p5 - 2.7).abs() < 1e-12 && summary.p50 == 4.5 && (summary.p95 - 8.3).abs() < 1e-12);
    }

    #[test]
    fn an_unfinished_run_counts_as_the_slowest() {
        const NEVER: f64 = f64::INFINITY;
        let summary = Summary::of(vec![NEVER, 3.0, 1.0, NEVER, 2.0]).unwrap();
        assert_eq!((summary.count, summary.unfinished, summary.min, summary.p50), (3, 2, 1.0, 3.0));
        assert_eq!((summary.mean, summary.sd, summary.p95, summary.max), (NEVER, None, NEVER, NEVER));
        assert_eq!(Summary::of(vec![1.0, NEVER]).unwrap().p50, NEVER);
        let none = Summary::of(vec![NEVER; 2]).unwrap();
        assert_eq!((none.count, none.unfinished, none.min, none.p5), (0, 2, NEVER, NEVER));
    }

    #[test]
    fn one_value_has_no_deviation_and_an_empty_sample_has_no_summary() {
        let one = Summary::of(vec![3.0]).unwrap();
        assert_eq!((one.mean, one.sd, one.p5, one.p95), (3.0, None, 3.0, 3.0));
        assert_eq!(Summary::of(vec![]), None);
        assert_eq!(Summary::of(vec![f64::NAN, 3.0]), Some(one));
    }
}
