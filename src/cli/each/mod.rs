//! A row for each run: for whoever counts for themselves, and for `summarise`, which makes one sweep of the files of its shards.

mod number;
mod read;
mod write;

pub use read::{Run, Table};
pub use write::RunsFile;

use crate::fingerprint::Fingerprint;
use crate::lab::grid::Cell;
use crate::lab::{Outcome, Plan};
use crate::sim::scenario;
use std::ops::Range;

/// The most runs that one process holds. Percentiles need every run, at about 560 bytes each.
pub const MAX_RUNS: u64 = 10_000_000;

/// Columns before the knobs that vary, and after them up to the metrics.
const BEFORE: [[&str; 2]; 2] = [["protocol", "nodes"], ["seed", "ended"]];
/// Columns that only the sweep of a program has, right after the metrics. They are empty if it did not crash.
const ERROR: [&str; 4] = ["crashed_nodes", "error_node", "error_seconds", "error"];
/// Columns after the metrics. The last one always has sixteen digits: a file that breaks off shows it.
const AFTER: [&str; 7] = ["delays_in", "digest", "scenario", "run", "runs", "shards", "sweep"];

/// What came of one seed.
#[derive(Clone, Copy)]
pub struct SeedResult {
    pub seed: u32,
    pub outcome: Outcome,
    /// The metric `limits_reached`.
    pub limits: Option<f64>,
}

pub type Outcomes = Vec<SeedResult>;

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
        shard.ok_or_else(|| "expected I/N with I from 1 to N, such as 3/100".into())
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
    print: u64,
}

impl Sweep {
    pub fn new(cells: &[Cell], seeds: &Range<u64>, plan: Plan, shard: Shard) -> Self {
        let mut print = Fingerprint::default();
        let texts = cells.iter().map(|cell| scenario::write(&cell.setup)).chain([format!("{seeds:?} {plan:?}")]);
        texts.for_each(|text| text.bytes().for_each(|byte| print.add(byte.into())));
        Self { runs: (seeds.end - seeds.start) * cells.len() as u64, shards: shard.of, print: print.value() }
    }
}
