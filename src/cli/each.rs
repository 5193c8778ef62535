//! A row for each run: for whoever counts for themselves, and for `summarise`, which makes one sweep of the files of its shards.

mod resaved;

use super::report::{delays_in, digest};
use crate::fingerprint::Fingerprint;
use crate::knob::Problem;
use crate::lab::grid::Cell;
use crate::lab::metrics::METRICS;
use crate::lab::{Ending, Outcome, Plan};
use crate::settings::Setup;
use crate::sim::scenario;
use crate::text::decode;
use crate::time::Instant;
use csv::{StringRecord, Writer};
use std::fs::File;
use std::ops::Range;
use std::path::Path;

/// Columns before the knobs that vary, and after them up to the metrics.
const BEFORE: [[&str; 2]; 2] = [["protocol", "nodes"], ["seed", "ended"]];
/// Columns after the metrics. The last one always has sixteen digits: a file that breaks off shows it.
const AFTER: [&str; 7] = ["delays_in", "digest", "scenario", "run", "runs", "shards", "sweep"];

/// Seeds, and what came of each.
pub type Outcomes = Vec<(u32, Outcome)>;

/// Which part of a sweep: one of so many, which take its runs in turns.
#[derive(Clone, Copy, Debug)]
pub struct Shard {
    /// From 1.
    pub number: u32,
    pub of: u32,
}

impl Shard {
    pub const WHOLE: Self = Self { number: 1, of: 1 };

    /// Reads `3/100`.
    pub fn parse(text: &str) -> Result<Self, String> {
        let numbers = text.split_once('/').and_then(|(number, of)| Some((number.parse().ok()?, of.parse().ok()?)));
        let shard =
            numbers.map(|(number, of)| Self { number, of }).filter(|shard| (1..=shard.of).contains(&shard.number));
        shard.ok_or_else(|| "write it as 3/100, the third of a hundred shards, from 1/100 to 100/100".into())
    }

    /// The shard that does a run, by the run's place in the sweep.
    pub fn of_run(run: u64, of: u32) -> u32 {
        ((run - 1) % u64::from(of)) as u32 + 1
    }

    /// The first of a cell's seeds that this shard takes, when so many runs stand before the cell. It takes every `of`th from there on.
    pub fn first(self, seeds: &Range<u64>, before: u64) -> u64 {
        let (of, place) = (u64::from(self.of), u64::from(self.number - 1));
        seeds.start + (place + of - before % of) % of
    }
}

/// What the files of one sweep have in common.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sweep {
    /// All runs of all cells.
    pub runs: u64,
    pub shards: u32,
    /// Of all set-ups, and of where their runs end.
    print: String,
}

impl Sweep {
    pub fn new(cells: &[Cell], seeds: &Range<u64>, plan: Plan, shard: Shard) -> Self {
        let mut print = Fingerprint::default();
        let texts = cells.iter().map(|cell| scenario::write(&cell.setup)).chain([format!("{seeds:?} {plan:?}")]);
        texts.for_each(|text| text.bytes().for_each(|byte| print.add(byte.into())));
        Self { runs: (seeds.end - seeds.start) * cells.len() as u64, shards: shard.of, print: digest(print.value()) }
    }
}

/// One run, as a file has it.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// Its place in the whole sweep, from 1.
    pub run: u64,
    pub seed: u32,
    pub outcome: Outcome,
    /// The very run: the page opens it, and `replay`.
    scenario: String,
    /// The values that vary.
    chosen: Vec<(String, String)>,
}

impl Row {
    /// The cell of which this is the first run.
    pub fn cell(&self) -> Result<Cell, Problem> {
        Ok(Cell { setup: scenario::read(&self.scenario)?, chosen: self.chosen.clone() })
    }
}

fn heading<'a>(knobs: impl Iterator<Item = &'a str>) -> StringRecord {
    let metrics = METRICS.iter().map(|metric| metric.name);
    BEFORE[0].into_iter().chain(knobs).chain(BEFORE[1]).chain(metrics).chain(AFTER).collect()
}

/// A file for rows, made before the first run: after hours it would be late to learn that it can't be written.
pub fn create(path: &Path) -> Result<Writer<File>, Problem> {
    Writer::from_path(path).map_err(|error| unwritten(path, &error))
}

fn unwritten(path: &Path, error: &csv::Error) -> Problem {
    Problem::new("each", format!("{} cannot be written: {error}.", path.display()))
}

/// Writes what came of the runs of a sweep, cell by cell.
pub fn write(
    mut rows: Writer<File>,
    path: &Path,
    sweep: &Sweep,
    cells: &[Cell],
    first: u64,
    outcomes: &[Outcomes],
) -> Result<(), Problem> {
    let of_cell = sweep.runs / cells.len() as u64;
    let mut all = || {
        let knobs = |cell: &Cell| cell.chosen.iter().filter(|(name, _)| name != "nodes").cloned().collect::<Vec<_>>();
        rows.write_record(&heading(knobs(&cells[0]).iter().map(|(name, _)| name.as_str())))?;
        for ((cell, outcomes), place) in cells.iter().zip(outcomes).zip(0..) {
            let values: Vec<_> = knobs(cell).into_iter().map(|(_, value)| value).collect();
            for (seed, outcome) in outcomes {
                let setup = Setup { seed: seed.to_string(), ..cell.setup.clone() };
                let run = place * of_cell + (u64::from(*seed) - first) + 1;
                let measured = outcome.values.map(|value| value.map(|value| value.to_string()));
                rows.serialize((
                    (&setup.protocol, &setup.nodes, &values, seed, outcome.ending, &measured[..]),
                    (delays_in(outcome.in_rounds), digest(outcome.digest), in_a_line(&setup)),
                    (run, sweep.runs, sweep.shards, &sweep.print),
                ))?;
            }
        }
        Ok(rows.flush()?)
    };
    all().map_err(|error| unwritten(path, &error))
}

/// A scenario as it is written by hand, unless a program needs its lines.
fn in_a_line(setup: &Setup) -> String {
    let text = scenario::write(setup);
    if setup.program.is_empty() { text.trim_end().replace('\n', ";") } else { text }
}

/// Reads a file of rows, each with the sweep that it is of. None stand in the file of a shard that was broken off.
pub fn read(path: &Path) -> Result<Vec<(Sweep, Row)>, Problem> {
    let refused = |says: String| Problem::new("file", format!("{} {says}", path.display()));
    let bytes = std::fs::read(path).map_err(|error| refused(format!("cannot be read: {error}.")))?;
    let text = decode(&bytes).map_err(|error| refused(format!("cannot be read: {error}")))?;
    if text.trim().is_empty() {
        return Ok(Vec::new());
    }
    let (names, records) = resaved::read(&text).map_err(refused)?;
    let fixed = heading([].into_iter()).len();
    let knobs: Vec<_> = names.iter().skip(2).take(names.len().saturating_sub(fixed)).collect();
    if names != heading(knobs.iter().copied()) {
        let required = heading([].into_iter());
        let missing = required.iter().find(|name| !names.iter().any(|present| present == *name));
        let cause = missing.map_or("some were added or moved".to_string(), |name| format!("{name} is missing"));
        return Err(refused(format!("doesn't have the columns that `gossip-lab sweep --each` writes: {cause}.")));
    }
    let broken = |run: usize| refused(format!("is broken off or was changed at run {run}: run its shard again."));
    records.zip(1..).map(|(record, run)| row(&record.map_err(refused)?, &knobs).map_err(|_| broken(run))).collect()
}

fn row(record: &StringRecord, knobs: &[&str]) -> Result<(Sweep, Row), csv::Error> {
    let part = |from: usize, length: usize| record.iter().skip(from).take(length).collect::<StringRecord>();
    let (measured, after) = (4 + knobs.len(), 4 + knobs.len() + METRICS.len());
    let (seed, ending): (u32, Ending) = part(measured - 2, 2).deserialize(None)?;
    let values: Vec<Option<f64>> = part(measured, METRICS.len()).deserialize(None)?;
    let (delays, printed, scenario, run, runs, shards, sweep): (String, String, String, u64, u64, u32, String) =
        part(after, AFTER.len()).deserialize(None)?;
    let number = |text: &str| u64::from_str_radix(text, 16).ok().filter(|_| text.len() == 16);
    let wrong = || csv::Error::from(std::io::Error::from(std::io::ErrorKind::InvalidData));
    let seconds = METRICS.iter().position(|metric| metric.name == "seconds").and_then(|place| values[place]);
    let outcome = Outcome {
        ending,
        at: Instant::from_micros((seconds.ok_or_else(wrong)? * 1e6).round() as u64),
        in_rounds: delays == delays_in(true),
        values: values.try_into().map_err(|_| wrong())?,
        digest: number(&printed).ok_or_else(wrong)?,
    };
    number(&sweep).filter(|_| (1..=runs).contains(&run) && shards > 0).ok_or_else(wrong)?;
    let chosen = knobs.iter().zip(record.iter().skip(2)).map(|(name, value)| (name.to_string(), value.to_string()));
    Ok((Sweep { runs, shards, print: sweep }, Row { run, seed, outcome, scenario, chosen: chosen.collect() }))
}
