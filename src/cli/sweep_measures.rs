//! `sweep --measure`: What if's measures for every combination, as in the page's Lab.

use super::args::Sweep;
use super::output::{diagnostic, note, write_json};
use super::report::{ByName, Described};
use super::statistics::{self, CsvRow, HEADING, UNFINISHED_RULE};
use super::sweep::all_cores;
use super::what_if::{first_crash, id};
use super::{Failure, limits, preset, progress, reasons, table};
use crate::knob::Problem;
use crate::lab::grid::Cell;
use crate::lab::summary::Summary;
use crate::lab::what_if::{Kind, Measured, OwnWindow, Sample, Scope};
use crate::registry::{Registry, SetupError};
use crate::report::Measure;
use crate::settings::Setup;
use crate::sim::clock::Clock;
use crate::text::counted;
use crate::time::{Duration, parse_duration};
use clap::Args;
use serde::Serialize;
use std::collections::BTreeMap;
use std::io::Write;
use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

#[derive(Args)]
pub struct MeasureArgs {
    /// Reports the measures that the page's Lab plots, such as spread-time,missed, instead of the metrics
    ///
    /// No update is injected unless you schedule one. Write commands for the scenario's size, or else for the first
    /// size of --nodes; they are adapted to the other sizes.
    #[arg(long, value_name = "IDS", value_delimiter = ',', value_parser = parse_measure)]
    #[arg(conflicts_with_all = ["answers", "until", "cap", "each", "shard", "brief"])]
    pub measure: Vec<Measure>,
    /// With --measure: the period that rates cover, or that one measure covers; repeatable [default: as in What if]
    #[arg(long, value_name = "[ID=]TIME", requires = "measure", value_parser = parse_window)]
    window: Vec<(Option<Measure>, Duration)>,
    /// With --measure: how long to wait for an outcome after the last command [default: as in What if, at least 2m]
    #[arg(long, value_name = "TIME", requires = "measure", value_parser = parse_length)]
    horizon: Option<Duration>,
}

fn parse_measure(text: &str) -> Result<Measure, String> {
    serde_json::from_value(text.trim().into()).map_err(|error| {
        // Serde's message ends with the list of ids.
        let message = error.to_string().replace('`', "");
        message.rfind("expected one of").map_or(message.as_str(), |start| &message[start..]).to_string()
    })
}

fn parse_window(text: &str) -> Result<(Option<Measure>, Duration), String> {
    match text.split_once('=') {
        Some((measure, length)) => Ok((Some(parse_measure(measure)?), parse_length(length)?)),
        None => Ok((None, parse_length(text)?)),
    }
}

fn parse_length(text: &str) -> Result<Duration, &'static str> {
    let length = parse_duration(text).filter(|length| Duration::ZERO < *length && *length <= Duration::LONGEST);
    length.ok_or("expected a time such as 500ms, 60s or 2h, above zero and up to 100 years")
}

/// The statistics of one combination.
#[derive(Serialize)]
struct Report<'a> {
    #[serde(flatten)]
    described: Described<'a>,
    runs: usize,
    scope: &'a Scope,
    measures: ByName<Option<Summary>, Measure>,
    #[serde(skip)]
    cell: &'a Cell,
    /// How many runs lack a value, by the measure's position and the cause.
    #[serde(skip)]
    gaps: BTreeMap<(usize, String), usize>,
    /// For each measure, its median in whole rounds, if it times a spread in synchronous rounds.
    #[serde(skip)]
    medians_in_rounds: Vec<Option<f64>>,
}

/// Measures every cell with every seed, and prints the statistics.
pub fn print(
    registry: &Registry,
    cells: &[Cell],
    seeds: &Range<u64>,
    args: &Sweep,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let scope = scope(registry, cells, &args.measures)?;
    let round = shared_round(registry, cells)?;
    progress::count((seeds.end - seeds.start) * cells.len() as u64, "runs");
    let mut reports = Vec::new();
    let mut limited_runs = 0;
    for cell in cells {
        let samples = samples(registry, &cell.setup, &scope, seeds, args.cores)?;
        if let Some((seed, error)) = first_crash(registry, &cell.setup, &samples)? {
            diagnostic(format!("error: with seed {seed}, {error}"));
            return Err(Failure::Failed);
        }
        limited_runs += samples.iter().filter(|sample| !sample.limits.is_empty()).count();
        reports.push(Report::new(cell, &scope, &samples, round));
    }
    limits::note_count(limited_runs);
    if !args.form.json && !args.form.csv {
        let tables: Vec<_> = reports.iter().map(|report| report.in_words(registry)).collect();
        let hint = preset::hint(registry, cells.iter().map(|cell| &cell.setup));
        return Ok(write!(out, "{}{hint}", tables.join("\n"))?);
    }
    for report in &reports {
        report.remarks().for_each(|remark| note(format!("{}: {remark}", report.described.line(registry))));
    }
    match reports.as_slice() {
        _ if args.form.csv => write_csv(&reports, out),
        [only] => write_json(only, out),
        _ => write_json(&reports, out),
    }
}

/// Returns one scope for all cells. By default, its window and horizon are the longest that What if gives any of them.
fn scope(registry: &Registry, cells: &[Cell], args: &MeasureArgs) -> Result<Scope, SetupError> {
    let mut longest = Scope::new(args.measure.clone(), Duration::ZERO, Duration::ZERO);
    for cell in cells {
        let own = registry.model(&cell.setup)?.scope(args.measure.clone());
        longest.window = longest.window.max(own.window);
        longest.horizon = longest.horizon.max(own.horizon);
    }
    for (position, &(measure, length)) in args.window.iter().enumerate() {
        let refusal = |message: &str| Err(Problem::new("window", message).into());
        match measure {
            _ if args.window[..position].iter().any(|(earlier, _)| *earlier == measure) => {
                return refusal("This window is set twice.");
            }
            None => longest.window = length.micros(),
            Some(measure) if args.measure.contains(&measure) => {
                longest.own_windows.push(OwnWindow::new(measure, length))
            }
            Some(measure) => return refusal(&format!("Add “{}” to --measure, or leave out its window.", id(measure))),
        }
    }
    longest.horizon = args.horizon.map_or(longest.horizon, Duration::micros);
    Ok(longest)
}

/// Returns the length of a round, if all cells have the same synchronous rounds.
fn shared_round(registry: &Registry, cells: &[Cell]) -> Result<Option<Duration>, SetupError> {
    let mut rounds = Vec::new();
    for cell in cells {
        rounds.push(Clock::new(&registry.model(&cell.setup)?.settings).period());
    }
    Ok(rounds[0].filter(|_| rounds.iter().all(|round| *round == rounds[0])))
}

/// Returns the median of some times in whole rounds. Each time counts as the round in which it ends.
fn median_in_rounds(seconds: &[f64], round: Duration) -> Option<f64> {
    let rounds = seconds.iter().map(|time| ((time * 1e6).round() / round.micros() as f64).ceil());
    Summary::of(rounds.collect()).map(|summary| summary.p50.ceil())
}

/// Runs one setup on several threads, and returns its samples in the order of their seeds.
fn samples(
    registry: &Registry,
    setup: &Setup,
    scope: &Scope,
    seeds: &Range<u64>,
    cores: Option<u16>,
) -> Result<Vec<Sample>, SetupError> {
    let next = AtomicU64::new(seeds.start);
    let take = || Some(next.fetch_add(1, Ordering::Relaxed)).filter(|seed| seeds.contains(seed));
    let work = || {
        let mut seeds = std::iter::from_fn(take).map(|seed| seed as u32).inspect(|_| progress::advance(1));
        registry.measure(setup, scope, &mut seeds)
    };
    let cores = cores.map_or_else(all_cores, usize::from).min((seeds.end - seeds.start) as usize);
    let mut samples = thread::scope(|threads| {
        // If a thread cannot be spawned, the others do its share of the work.
        let others: Vec<_> = (1..cores).flat_map(|_| thread::Builder::new().spawn_scoped(threads, work)).collect();
        let mut samples = work()?;
        for other in others {
            samples.extend(other.join().expect("a run does not panic")?);
        }
        Ok::<_, SetupError>(samples)
    })?;
    samples.sort_unstable_by_key(|sample| sample.seed);
    Ok(samples)
}

impl<'a> Report<'a> {
    fn new(cell: &'a Cell, scope: &'a Scope, samples: &[Sample], round: Option<Duration>) -> Self {
        let mut medians_in_rounds = Vec::new();
        let mut measures = Vec::new();
        let mut gaps = BTreeMap::new();
        for (position, measure) in scope.measures.iter().enumerate() {
            let results = || samples.iter().map(|sample| sample.results[position]);
            let values: Vec<_> = results().filter_map(|result| result.rank()).collect();
            let is_spread_time = matches!(measure, Measure::SpreadTime | Measure::LastDelivery);
            medians_in_rounds.push(round.filter(|_| is_spread_time).and_then(|round| median_in_rounds(&values, round)));
            measures.push((*measure, Summary::of(values)));
            for result in results().filter(|result| result.value.is_none()) {
                *gaps.entry((position, cause(result, scope))).or_default() += 1;
            }
        }
        let described = Described::new(&cell.setup);
        Self { described, runs: samples.len(), scope, measures: ByName(measures), cell, gaps, medians_in_rounds }
    }

    /// Returns a sentence for each group of runs without a value.
    fn remarks(&self) -> impl Iterator<Item = String> {
        self.gaps.iter().map(|((position, cause), runs)| {
            format!("{}: {runs} of {} {cause}", id(self.scope.measures[*position]), counted(self.runs, "run"))
        })
    }

    fn in_words(&self, registry: &Registry) -> String {
        let rows = self.measures.0.iter().map(|(measure, summary)| {
            std::array::from_fn(|column| match column {
                0 => id(measure),
                1 => id(measure.unit()).replace('-', " "),
                2 => summary.map_or(0, |summary| summary.count).to_string(),
                _ => table::number(statistics::figures(summary.as_ref())[column - 3]),
            })
        });
        let has_unfinished = self.measures.0.iter().any(|(_, summary)| summary.is_some_and(|all| all.unfinished > 0));
        format!(
            "{}, {}\n\n{}{}{}",
            self.described.line(registry),
            counted(self.runs, "run"),
            table::columns(HEADING.map(String::from), rows, &[2, 3, 4, 5, 6, 7, 8, 9]),
            self.remarks().map(|remark| remark + "\n").collect::<String>(),
            if has_unfinished { UNFINISHED_RULE } else { "" }
        )
    }
}

/// Completes a sentence about runs in which a measure has no value.
fn cause(result: Measured, scope: &Scope) -> String {
    let outcome = match result.kind {
        Kind::NotWithin => format!("did not finish within {} (see --horizon)", Duration::from_micros(scope.horizon)),
        Kind::Never => "did not finish".into(),
        Kind::Value | Kind::None => "had no value".into(),
    };
    match result.reason {
        Some(reason) => format!("{outcome}. {}", reasons::sentence(reason)),
        None => format!("{outcome}."),
    }
}

/// Writes one row per combination and measure, byte for byte as the page's Lab saves them.
fn write_csv(reports: &[Report<'_>], out: &mut impl Write) -> Result<(), Failure> {
    let mut rows = csv::Writer::from_writer(out);
    let names = reports[0].cell.settings().map(|(name, _)| name.as_str());
    let heading = ["protocol", "nodes"].into_iter().chain(names).map(String::from);
    rows.write_record(heading.chain(statistics::csv_heading()))?;
    for &Report { cell, ref measures, runs, ref medians_in_rounds, .. } in reports {
        for ((measure, summary), &median_rounds) in measures.0.iter().zip(medians_in_rounds) {
            let mut row = vec![cell.setup.protocol.clone(), cell.setup.nodes.clone()];
            row.extend(cell.settings().map(|(_, value)| value.clone()));
            let (name, unit) = (&id(measure), &id(measure.unit()));
            row.extend(CsvRow { name, summary: summary.as_ref(), runs, unit, median_rounds }.cells(as_in_javascript));
            rows.write_record(row)?;
        }
    }
    Ok(rows.flush()?)
}

/// Formats a finite number like JavaScript's `String`, which uses an exponent for very small and very large ones.
fn as_in_javascript(number: f64) -> String {
    match number.abs() {
        0.0 => "0".into(),
        ..1e-6 => format!("{number:e}"),
        1e21.. => format!("{number:e}").replace('e', "e+"),
        _ => number.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_written_as_in_javascript() {
        let texts = [-0.0, 1e-6, 9.5e-7, 1.25e-17, 0.1 + 0.2, 1e20, 1.5e21].map(as_in_javascript);
        let expected =
            ["0", "0.000001", "9.5e-7", "1.25e-17", "0.30000000000000004", "100000000000000000000", "1.5e+21"];
        assert_eq!(texts, expected);
    }
}
