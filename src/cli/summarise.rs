//! `gossip-lab summarize`: merges the per-run files of a sweep's shards, and prints the statistics of the whole sweep.

use super::args::Summarise;
use super::console::{self, Crashes, ProgramError};
use super::output::note;
use super::runs_csv::{MAX_RUNS, Outcomes, Run, SeedResult, Shard, Sweep, Table};
use super::{Failure, input, sweep};
use crate::knob::Problem;
use crate::lab::Outcome;
use crate::lab::grid::Cell;
use crate::registry::Registry;
use crate::settings::Setup;
use crate::sim::query::{Ending, Until};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::Path;

/// The size limit for an input file, which is enough for [`MAX_RUNS`] typical rows.
const MAX_FILE_BYTES: u64 = 4 << 30;
/// The size limit for one line. A row holds a scenario of up to 4 MiB, which UTF-16 doubles.
const MAX_LINE_BYTES: u64 = 10 << 20;

/// Runs `gossip-lab summarize`.
pub fn summarise(registry: &Registry, args: &Summarise, out: &mut impl Write) -> Result<(), Failure> {
    let mut runs = Runs::default();
    for file in &args.files {
        let text =
            input::read_lines(file, MAX_FILE_BYTES, MAX_LINE_BYTES).map_err(|message| Problem::new("file", message))?;
        runs.add(file, &text, args.partial).map_err(|message| Problem::new(&input::printable(file), message))?;
    }
    let (sweep, _) = runs.first.as_ref().ok_or_else(|| Problem::new("file", "The input contains no runs."))?;
    if (runs.seen.len() as u64) < sweep.runs {
        let found = format!("Found {} of {} runs.", runs.seen.len(), sweep.runs);
        if !args.partial {
            let missing = format!("Missing or incomplete shards: {} of {}.", runs.missing_shards(sweep), sweep.shards);
            let message = format!("{found} {missing} Run them again, or add --partial to summarize what is there.");
            return Err(Problem::new("shards", message).into());
        }
        note(format!("{found} The statistics cover only those."));
    }
    if !runs.missing_metrics.is_empty() {
        note(format!(
            "Some or all files have no column for {}.",
            Vec::from_iter(runs.missing_metrics.iter().copied()).join(", ")
        ));
    }
    if runs.has_replaced_model {
        note(
            "These runs were measured on an older model of TCP, which has changed. Repeating them gives other results.",
        );
    }
    if runs.repeated > 0 {
        note(format!(
            "The program's errors are not in the input, so {} runs were repeated to find them.",
            runs.repeated
        ));
    }
    if runs.unchecked > 0 {
        let doubt = format!("The program may have crashed in {} of the runs.", runs.unchecked);
        note(format!("{doubt} Without the column seconds, they cannot be repeated to check."));
    }
    let keys: Vec<_> = runs.cells.keys().copied().collect();
    let by_index = |((key, seed), error)| ((keys.partition_point(|other| *other < key), seed), error);
    let crashes = Crashes(runs.errors.into_iter().map(by_index).collect());
    let (mut cells, mut outcomes): (Vec<_>, Vec<_>) = runs.cells.into_values().unzip();
    for (cell, outcomes) in cells.iter_mut().zip(&mut outcomes) {
        outcomes.sort_unstable_by_key(|run| run.seed);
        cell.setup.seed = outcomes[0].seed.to_string();
    }
    let origin = sweep::Origin { until: None, missing_metrics: runs.missing_metrics };
    sweep::print_statistics(registry, &cells, &outcomes, &crashes, &origin, &args.form, out)?;
    crashes.report(registry, &cells)
}

/// Returns whether a program may have crashed in a run. A crashed node is down at the end, unless it was restarted.
fn may_have_crashed(setup: &Setup, outcome: &Outcome) -> bool {
    let restarts = |command: &String| command.contains("restart") || command.contains("rolling");
    outcome.metric("up") != setup.nodes.parse().ok() || setup.commands.iter().any(restarts)
}

/// Returns an end condition that reproduces where a run stopped, if its row has enough information.
fn end_of(outcome: &Outcome) -> Option<Until> {
    match outcome.ending {
        Ending::All => Some(Until::All),
        Ending::Quiet => Some(Until::Quiet),
        Ending::Detected => Some(Until::Detected),
        Ending::Time | Ending::Cap => outcome.metric("seconds").map(|_| Until::Time(outcome.at)),
    }
}

/// Repeats a run of a program to find its first error.
fn repeat(setup: &Setup, seed: u32, until: Until) -> Result<Option<ProgramError>, String> {
    let setup = Setup { seed: seed.to_string(), ..setup.clone() };
    console::find_error(&setup, until).map_err(|problems| problems[0].message.clone())
}

/// The runs of one sweep, from rows in any order.
#[derive(Default)]
struct Runs<'a> {
    /// The sweep, and the file that it was first found in.
    first: Option<(Sweep, &'a Path)>,
    /// Seed and digest by run number.
    seen: BTreeMap<u64, (u32, u64)>,
    /// The combinations of settings and their results, keyed by run number minus seed. That difference is constant
    /// within a combination, and grows from one to the next.
    cells: BTreeMap<i64, (Cell, Outcomes)>,
    missing_metrics: BTreeSet<&'static str>,
    has_replaced_model: bool,
    /// Why programs crashed, by the key in `cells` and the seed.
    errors: BTreeMap<(i64, u32), ProgramError>,
    /// How many runs were repeated because their file has no error columns.
    repeated: u64,
    /// How many runs needed repeating to find their errors, but could not be repeated because their end time is
    /// unknown.
    unchecked: u64,
}

impl<'a> Runs<'a> {
    fn add(&mut self, file: &'a Path, text: &str, partial: bool) -> Result<(), String> {
        if text.trim().is_empty() {
            return Ok(());
        }
        let table = Table::new(text)?;
        self.missing_metrics.extend(table.missing_metrics());
        let mut rows = table.rows().peekable();
        while let Some(row) = rows.next() {
            let Run { sweep, number, seed, outcome } = match row.run() {
                // Tolerate a truncated last row, as left by a full disk.
                Err(_) if partial && rows.peek().is_none() && !text.ends_with('\n') => {
                    note(format!("{}: {}", file.display(), row.error("Skipped an incomplete last row.")));
                    break;
                }
                run => run?,
            };
            let (first, source) = self.first.get_or_insert_with(|| (sweep.clone(), file));
            if *first != sweep {
                let source = source.display();
                let cause = "the columns sweep, runs and shards must match";
                return Err(
                    row.error(&format!("This run is from a different sweep than the first run in {source}: {cause}."))
                );
            }
            match self.seen.insert(number, (seed, outcome.digest)) {
                // Skip exact duplicates, which occur if a shard was run twice.
                Some(earlier) if earlier == (seed, outcome.digest) => continue,
                Some(_) => return Err(row.error(&format!("Run {number} appears twice, with different results."))),
                None if self.seen.len() as u64 > MAX_RUNS => return Err(format!("The limit is {MAX_RUNS} runs.")),
                None => {}
            }
            let key = number as i64 - i64::from(seed);
            let (Cell { setup, .. }, outcomes) = match self.cells.entry(key) {
                Entry::Occupied(entry) => entry.into_mut(),
                Entry::Vacant(entry) => {
                    let cell = row.cell()?;
                    self.has_replaced_model |= row.has_replaced_model();
                    if cell.setup.seed != seed.to_string() {
                        return Err(row.error("The columns seed and scenario name different seeds."));
                    }
                    entry.insert((cell, Vec::new()))
                }
            };
            let error = if table.has_errors() {
                row.program_error()?
            } else if setup.protocol != "program" || !may_have_crashed(setup, &outcome) {
                None
            } else if let Some(until) = end_of(&outcome) {
                self.repeated += 1;
                repeat(setup, seed, until).map_err(|message| row.error(&message))?
            } else {
                self.unchecked += 1;
                None
            };
            self.errors.extend(error.map(|error| ((key, seed), error)));
            outcomes.push(SeedResult { seed, outcome });
        }
        Ok(())
    }

    /// Lists the incomplete shards as Slurm's `--array` takes them: `3,17,40-52`. The cost depends only on the rows
    /// read.
    fn missing_shards(&self, sweep: &Sweep) -> String {
        let mut counts = BTreeMap::<u64, u64>::new();
        for run in self.seen.keys() {
            *counts.entry(Shard::of_run(*run, sweep.shards).into()).or_default() += 1;
        }
        let shards = u64::from(sweep.shards);
        counts.retain(|shard, count| *count > (sweep.runs - shard) / shards);
        let (mut gaps, mut next) = (Vec::new(), 1);
        for complete in counts.into_keys().chain([shards.min(sweep.runs) + 1]) {
            match complete - next {
                0 => {}
                1 => gaps.push(next.to_string()),
                _ => gaps.push(format!("{next}-{}", complete - 1)),
            }
            next = complete + 1;
        }
        gaps.join(",")
    }
}
