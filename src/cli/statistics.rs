//! The statistics of a sweep, and their columns in tables and in CSV.

use super::runs_csv::SeedResult;
use crate::lab::metrics::METRICS;
use crate::lab::summary::Summary;
use crate::registry::Registry;
use crate::settings::Setup;
use crate::text::counted;
use std::collections::BTreeSet;

/// The column headings of a table of statistics.
pub const HEADING: [&str; 10] = ["", "unit", "count", "mean", "sd", "p5", "p50", "p95", "min", "max"];
/// The columns of the CSV that follow those of [`HEADING`].
const MORE_COLUMNS: [&str; 4] = ["runs", "unfinished", "unit", "p50_rounds"];
/// Says why a table with unfinished runs has empty cells.
pub const UNFINISHED_RULE: &str =
    "An unfinished run counts as the slowest, so a figure that depends on one is empty.\n";

/// The statistics of one combination, in the order of [`METRICS`].
pub type Summaries = Vec<Option<Summary>>;

/// Summarizes the runs of one combination. A file had no column for the metrics in `missing`, so a run without a value
/// for one of them may well have finished.
pub fn summaries(registry: &Registry, setup: &Setup, runs: &[SeedResult], missing: &BTreeSet<&str>) -> Summaries {
    let mut ranking = registry.ranking(setup);
    // Keeping only a bit for each metric saves a second copy of all values.
    let unfinished_in = |run: &SeedResult| {
        let ranked = ranking.rank(run.seed, &run.outcome.values);
        ranked.iter().rev().fold(0_u64, |bits, value| bits << 1 | u64::from(value.is_infinite()))
    };
    let unfinished: Vec<_> = runs.iter().map(unfinished_in).collect();
    let summary = |index: usize| {
        let is_known = !missing.contains(METRICS[index].name);
        let value = |(run, bits): (&SeedResult, &u64)| {
            run.outcome.values[index].or((is_known && bits >> index & 1 == 1).then_some(f64::INFINITY))
        };
        Summary::of(runs.iter().zip(&unfinished).filter_map(value).collect())
    };
    (0..METRICS.len()).map(summary).collect()
}

const _: () = assert!(METRICS.len() <= u64::BITS as usize);

/// Returns the figures that follow `count` in [`HEADING`]. Those that depend on an unfinished run are `None`.
pub fn figures(summary: Option<&Summary>) -> [Option<f64>; 7] {
    let Some(&Summary { mean, sd, p5, p50, p95, min, max, .. }) = summary else { return [None; 7] };
    [Some(mean), sd, Some(p5), Some(p50), Some(p95), Some(min), Some(max)]
        .map(|figure| figure.filter(|figure| figure.is_finite()))
}

/// Returns a line for each metric with unfinished runs, and then [`UNFINISHED_RULE`]. Empty if all runs finished.
pub fn unfinished_lines(summaries: &[(&str, Option<Summary>)], runs: usize) -> String {
    let mut text = String::new();
    for (name, summary) in summaries {
        if let Some(Summary { unfinished: unfinished @ 1.., .. }) = summary {
            text += &format!("{name}: {unfinished} of {} did not finish.\n", counted(runs, "run"));
        }
    }
    if text.is_empty() { text } else { text + UNFINISHED_RULE }
}

/// Returns the names of the CSV's columns from `metric` on.
pub fn csv_heading() -> impl Iterator<Item = String> {
    ["metric"].iter().chain(&HEADING[2..]).chain(&MORE_COLUMNS).map(ToString::to_string)
}

/// One metric or measure of one combination, as a row of the CSV.
pub struct CsvRow<'a> {
    pub name: &'a str,
    pub summary: Option<&'a Summary>,
    pub runs: usize,
    pub unit: &'a str,
    /// The median in rounds, if the page's Lab shows that.
    pub median_rounds: Option<f64>,
}

impl CsvRow<'_> {
    /// Returns the cells under [`csv_heading`], with numbers written by `format`.
    pub fn cells(&self, format: fn(f64) -> String) -> Vec<String> {
        let number = |value: Option<f64>| value.filter(|value| value.is_finite()).map(format).unwrap_or_default();
        let (count, unfinished) = self.summary.map_or((0, 0), |summary| (summary.count, summary.unfinished));
        let mut cells = vec![self.name.to_string(), count.to_string()];
        cells.extend(figures(self.summary).map(number));
        cells.extend([self.runs.to_string(), unfinished.to_string(), self.unit.into(), number(self.median_rounds)]);
        cells
    }
}
