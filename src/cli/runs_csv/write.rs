//! Writes the file of `sweep --each` so that an interruption loses nothing.
//!
//! Each run is appended to `FILE.partial` when it ends. `FILE` is replaced, by a rename, only when all have ended.

use super::{AFTER, BEFORE, EARLY_METRICS, ERROR, Outcomes, Run, SeedResult, Shard, Sweep, Table};
use crate::cli::console::{Crashes, ProgramError};
use crate::cli::output::csv_error;
use crate::cli::report::{delays_in, digest};
use crate::cli::{input, progress};
use crate::knob::Problem;
use crate::lab::grid::Cell;
use crate::lab::metrics::METRICS;
use crate::settings::Setup;
use crate::sim::scenario;
use crate::text::{normalize, text_cell};
use csv::Writer;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Write};
use std::path::{Path, PathBuf};
use std::sync::Mutex;

/// Paths that refer to an open stream, even if it was redirected to a regular file.
const STREAMS: [&str; 3] = ["/dev/stdout", "/dev/stderr", "/dev/fd"];
/// How much of a file is read to find a sweep's header.
const MAX_HEADER_BYTES: u64 = 64 << 10;

pub struct RunsFile<'a> {
    path: &'a Path,
    target: Target,
    sweep: Sweep,
    cells: &'a [Cell],
    first_seed: u64,
    has_program: bool,
}

enum Target {
    /// A regular file, with symbolic links resolved.
    File { resolved: PathBuf, partial: PathBuf, journal: Mutex<File> },
    /// A pipe or a device. It cannot be replaced by a rename, so it gets all rows at the end.
    Stream(File),
}

impl Target {
    fn open(path: &Path) -> io::Result<Self> {
        let resolved = match File::options().append(true).open(path) {
            Ok(file) if !is_regular_file(path) => return Ok(Self::Stream(file)),
            Ok(_) => path.canonicalize()?,
            Err(error) if error.kind() == ErrorKind::NotFound => path.to_path_buf(),
            Err(error) => return Err(error),
        };
        let (partial, journal) = create_beside(&resolved, "partial")?;
        Ok(Self::File { resolved, partial, journal: journal.into() })
    }
}

impl<'a> RunsFile<'a> {
    /// Opens the output and writes its header. Call this before the first run, so that an unwritable path is reported
    /// at once.
    pub fn create(
        path: &'a Path,
        sweep: Sweep,
        shard: Shard,
        cells: &'a [Cell],
        first_seed: u64,
    ) -> Result<Self, Problem> {
        let has_program = cells.iter().any(|cell| cell.setup.protocol == "program");
        check_replaceable(path, Some((&sweep, shard, &columns(cells, has_program).join(","))))?;
        let target = Target::open(path).map_err(|error| unwritable(path, &error, None))?;
        let file = Self { path, target, sweep, cells, first_seed, has_program };
        file.journal(|rows| file.header(rows))?;
        Ok(file)
    }

    /// Saves one finished run of the cell with this index.
    pub fn append(&self, cell: usize, result: &SeedResult, error: Option<&ProgramError>) -> Result<(), Problem> {
        self.journal(|rows| self.row(rows, cell, result, error))
    }

    /// Writes all rows in the order of the sweep, and removes the partial file.
    pub fn finish(self, outcomes: &[Outcomes], crashes: &Crashes) -> Result<(), Problem> {
        match &self.target {
            Target::Stream(stream) => {
                match progress::hidden(|| self.write_rows(stream, outcomes, crashes)).map_err(csv_error) {
                    Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(unwritable(self.path, &error, None)),
                    _ => Ok(()),
                }
            }
            Target::File { resolved, partial, .. } => {
                self.replace(resolved, outcomes, crashes)
                    .map_err(|error| unwritable(self.path, &error, Some(partial)))?;
                // Ignore a failure to remove the partial file, since a leftover copy does no harm.
                let _ = fs::remove_file(partial);
                Ok(())
            }
        }
    }

    /// Appends a row in a single write, so that a killed process leaves whole rows.
    fn journal(&self, format: impl FnOnce(&mut Writer<Vec<u8>>) -> csv::Result<()>) -> Result<(), Problem> {
        let Target::File { partial, journal, .. } = &self.target else { return Ok(()) };
        let append = || {
            let mut row = Writer::from_writer(Vec::new());
            format(&mut row)?;
            row.flush()?;
            journal.lock().expect("writing does not panic").write_all(row.get_ref())
        };
        append().map_err(|error| unwritable(self.path, &error, Some(partial)))
    }

    fn replace(&self, path: &Path, outcomes: &[Outcomes], crashes: &Crashes) -> io::Result<()> {
        let (temporary, file) = create_beside(path, "tmp")?;
        let written = self.write_rows(&file, outcomes, crashes).map_err(csv_error).and_then(|()| file.sync_all());
        drop(file);
        written.and_then(|()| fs::rename(&temporary, path)).inspect_err(|_| _ = fs::remove_file(&temporary))
    }

    fn write_rows(&self, file: &File, outcomes: &[Outcomes], crashes: &Crashes) -> csv::Result<()> {
        let mut rows = Writer::from_writer(file);
        self.header(&mut rows)?;
        for (cell, outcomes) in outcomes.iter().enumerate() {
            for result in outcomes {
                self.row(&mut rows, cell, result, crashes.0.get(&(cell, result.seed)))?;
            }
        }
        Ok(rows.flush()?)
    }

    fn header(&self, rows: &mut Writer<impl Write>) -> csv::Result<()> {
        rows.write_record(columns(self.cells, self.has_program))
    }

    fn row(
        &self,
        rows: &mut Writer<impl Write>,
        cell: usize,
        result: &SeedResult,
        error: Option<&ProgramError>,
    ) -> csv::Result<()> {
        let Self { sweep, cells, first_seed, .. } = self;
        let SeedResult { seed, outcome } = *result;
        let run = cell as u64 * (sweep.runs / cells.len() as u64) + (u64::from(seed) - first_seed) + 1;
        let values: Vec<_> = cells[cell].settings().map(|(_, value)| value).collect();
        let setup = Setup { seed: seed.to_string(), ..cells[cell].setup.clone() };
        let measured = outcome.values.map(|value| value.map(|value| value.to_string()));
        let (early, late) = measured.split_at(EARLY_METRICS);
        let error = error.map(|ProgramError { message, node, seconds, crashed_nodes }| {
            [crashed_nodes.to_string(), node.to_string(), seconds.to_string(), text_cell(message)]
        });
        let error = if self.has_program { &error.unwrap_or_default()[..] } else { &[] };
        rows.serialize((
            (&setup.protocol, &setup.nodes, &values, seed, outcome.ending, early, error),
            (delays_in(outcome.in_rounds), digest(outcome.digest), single_line_scenario(&setup)),
            (run, sweep.runs, sweep.shards, digest(sweep.hash), late),
        ))
    }
}

fn columns(cells: &[Cell], has_program: bool) -> Vec<&str> {
    let knobs = cells[0].settings().map(|(name, _)| name.as_str());
    let names = Vec::from_iter(METRICS.iter().map(|metric| metric.name));
    let (early, late) = names.split_at(EARLY_METRICS);
    let metrics = early.iter().copied().chain(ERROR.into_iter().filter(|_| has_program));
    let after = AFTER.iter().chain(late).copied();
    BEFORE[0].into_iter().chain(knobs).chain(BEFORE[1]).chain(metrics).chain(after).collect()
}

/// Refuses an existing file, unless it is empty or holds only the header and runs of `rerun`, as after a requeued job.
pub fn check_replaceable(path: &Path, rerun: Option<(&Sweep, Shard, &str)>) -> Result<(), Problem> {
    if !is_regular_file(path) {
        return Ok(());
    }
    let read = |limit| {
        let mut bytes = Vec::new();
        File::open(path).and_then(|file| file.take(limit).read_to_end(&mut bytes))?;
        Ok(normalize(&String::from_utf8_lossy(&bytes)).to_string())
    };
    let unreadable = |error: io::Error| unwritable(path, &error, None);
    let start = read(MAX_HEADER_BYTES).map_err(unreadable)?;
    if start.is_empty() {
        return Ok(());
    }
    if let Some((sweep, shard, header)) = rerun
        && start.lines().next() == Some(header)
        && let Ok(table) = Table::new(&read(u64::MAX).map_err(unreadable)?)
    {
        let is_own = |run: Run| run.sweep == *sweep && Shard::of_run(run.number, shard.of) == shard.number;
        if table.rows().all(|row| row.run().is_ok_and(is_own)) {
            return Ok(());
        }
    }
    let name = input::printable(path);
    Err(Problem::new("each", format!("{name} exists, and --each would lose what it holds. Choose another file name.")))
}

fn is_regular_file(path: &Path) -> bool {
    path.is_file() && !STREAMS.iter().any(|stream| path.starts_with(stream))
}

/// Formats a scenario on one line, with semicolons between statements. A scenario with a program keeps its line breaks.
fn single_line_scenario(setup: &Setup) -> String {
    let text = scenario::write(setup);
    if setup.program.is_empty() { text.trim_end().replace('\n', ";") } else { text }
}

/// Creates `PATH.SUFFIX` with the permissions of `PATH`. If that name is taken, it tries `PATH.2.SUFFIX`, and so on.
fn create_beside(path: &Path, suffix: &str) -> io::Result<(PathBuf, File)> {
    let mut attempt = 1;
    loop {
        let mut name = path.as_os_str().to_owned();
        name.push(if attempt == 1 { format!(".{suffix}") } else { format!(".{attempt}.{suffix}") });
        match File::create_new(&name) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => attempt += 1,
            Err(error) => return Err(error),
            Ok(file) => {
                // Ignore errors: there may be no old file, and some file systems have no permissions.
                let _ = path.metadata().and_then(|old| file.set_permissions(old.permissions()));
                return Ok((name.into(), file));
            }
        }
    }
}

fn unwritable(path: &Path, error: &io::Error, partial: Option<&Path>) -> Problem {
    let kept = partial.map(|partial| format!(" The finished runs are in {}.", partial.display())).unwrap_or_default();
    Problem::new("each", format!("{} cannot be written: {error}.{kept}", path.display()))
}
