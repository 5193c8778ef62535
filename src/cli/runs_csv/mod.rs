//! The per-run CSV file of `sweep --each`. Users can analyze it themselves, or merge several shards with `summarize`.

mod number;
mod read;
mod write;

pub use read::{Run, Table};
pub use write::{RunsFile, check_replaceable};

use crate::fingerprint::Fingerprint;
use crate::lab::grid::Cell;
use crate::lab::{Outcome, Plan};
use crate::sim::scenario;
use std::ops::Range;

/// The maximum number of runs that one process holds in memory. Percentiles need every run, at about 560 bytes each.
pub const MAX_RUNS: u64 = 10_000_000;

/// The two groups of columns before the metrics. The columns of the varied settings go between them.
const BEFORE: [[&str; 2]; 2] = [["protocol", "nodes"], ["seed", "ended"]];
/// The columns that only the sweep of a program has, right after the metrics. They are empty if it did not crash.
const ERROR: [&str; 4] = ["crashed_nodes", "error_node", "error_seconds", "error"];
/// The columns after the metrics. The last one always has 16 digits, so a truncated row can be detected.
const AFTER: [&str; 7] = ["delays_in", "digest", "scenario", "run", "runs", "shards", "sweep"];
/// How many metrics precede the columns in [`AFTER`]. The rest follow them, so that no column changes its position. They
/// are optional, because older files lack them, and some tools drop a row's empty last cells.
const EARLY_METRICS: usize = 33;

/// The result of the run with one seed.
#[derive(Clone, Copy)]
pub struct SeedResult {
    pub seed: u32,
    pub outcome: Outcome,
}

pub type Outcomes = Vec<SeedResult>;

/// One of the `of` shards of a sweep. Runs are assigned to the shards round-robin.
#[derive(Clone, Copy, Debug)]
pub struct Shard {
    /// The shard's number, counted from 1.
    pub number: u32,
    pub of: u32,
}

impl Shard {
    pub const WHOLE: Self = Self { number: 1, of: 1 };

    /// Parses a shard such as `3/100`.
    pub fn parse(text: &str) -> Result<Self, String> {
        let numbers = text.split_once('/').and_then(|(number, of)| Some((number.parse().ok()?, of.parse().ok()?)));
        let shard =
            numbers.map(|(number, of)| Self { number, of }).filter(|shard| (1..=shard.of).contains(&shard.number));
        shard.ok_or_else(|| "expected I/N with I from 1 to N, such as 3/100".into())
    }

    /// Returns which of `of` shards performs run number `run`. Both are counted from 1.
    pub fn of_run(run: u64, of: u32) -> u32 {
        ((run - 1) % u64::from(of)) as u32 + 1
    }

    /// Returns this shard's first seed for a combination of settings that is preceded by `before` runs. The shard takes
    /// every `of`th seed from there.
    pub fn first(self, seeds: &Range<u64>, before: u64) -> u64 {
        let (of, place) = (u64::from(self.of), u64::from(self.number - 1));
        seeds.start + (place + of - before % of) % of
    }
}

/// Identifies a sweep. The files of all of its shards have the same values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sweep {
    /// The total number of runs in all cells.
    pub runs: u64,
    pub shards: u32,
    /// A hash of all setups, the seeds and the plan.
    hash: u64,
}

impl Sweep {
    pub fn new(cells: &[Cell], seeds: &Range<u64>, plan: Plan, shard: Shard) -> Self {
        let mut hasher = Fingerprint::default();
        let texts = cells.iter().map(|cell| scenario::write(&cell.setup)).chain([format!("{seeds:?} {plan:?}")]);
        texts.for_each(|text| text.bytes().for_each(|byte| hasher.add(byte.into())));
        Self { runs: (seeds.end - seeds.start) * cells.len() as u64, shards: shard.of, hash: hasher.value() }
    }
}
