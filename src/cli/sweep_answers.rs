//! `sweep --answers`: how often, and how soon, the cluster finishes reacting to the last action, such as a crash or a
//! heal.

use super::answer::{Answers, conclude, horizon};
use super::args::{PlanArgs, Sweep};
use super::output::write_json;
use super::report::Described;
use super::statistics::UNFINISHED_RULE;
use super::{Failure, console, limits, progress, runs_csv, table};
use crate::explain::{ActionQuestion, Conclusion, QuestionState};
use crate::knob::Problem;
use crate::lab::Digest;
use crate::lab::grid::Cell;
use crate::lab::summary::Summary;
use crate::registry::Registry;
use crate::settings::{MAX_NODES_ON_PAGE, Setup};
use crate::sim::query::Until;
use serde::Serialize;
use std::collections::BTreeMap;
use std::io::Write;
use std::ops::Range;
use std::path::Path;

const HEADING: [&str; 8] = ["", "question", "answered", "median s", "p5–p95", "no effect", "stuck", "waiting"];
/// The last columns of the file that `--each` writes.
const RUN_COLUMNS: [&str; 4] = ["seed", "question", "result", "seconds"];
const CSV_COLUMNS: [&str; 8] = ["question", "answered", "no_effect", "stuck", "waiting", "p5", "p50", "p95"];

/// Prints a row for each combination and kind of awaited outcome, and the first run's result as an example of what was
/// timed.
pub fn print(
    registry: &Registry,
    cells: &[Cell],
    seeds: &Range<u64>,
    args: &Sweep,
    out: &mut impl Write,
) -> Result<(), Failure> {
    if cells.iter().any(|cell| Described::new(&cell.setup).nodes > MAX_NODES_ON_PAGE) {
        return Err(Problem::new("answers", format!("Questions are kept up to {MAX_NODES_ON_PAGE} nodes.")).into());
    }
    if let Some(path) = &args.each {
        // Such a file does not say which sweep wrote it.
        runs_csv::check_replaceable(path, None)?;
        if path.is_dir() || path.parent().is_some_and(|parent| parent != Path::new("") && !parent.is_dir()) {
            return Err(unwritable(path, "it is not a file in an existing directory").into());
        }
    }
    let mut runs = Vec::new();
    progress::count((seeds.end - seeds.start) * cells.len() as u64, "runs");
    let (mut rows, mut example, mut limited_runs) = (Vec::new(), None, 0);
    for cell in cells {
        // Group the runs by what they wait for. A random victim may be a master or a replica, and those times are not
        // comparable.
        let mut by_kind: BTreeMap<String, Counts> = BTreeMap::new();
        for seed in seeds.clone() {
            let conclusion = run(registry, &Setup { seed: seed.to_string(), ..cell.setup.clone() }, &args.plan)?;
            limited_runs += usize::from(conclusion.limits.metric().is_some());
            let unasked = || Problem::new("answers", "No command raised a question. Add one with --at.");
            let question = conclusion.questions.into_iter().next().ok_or_else(unasked)?;
            let (kind, result) = (format!("{:?}", question.kind).to_lowercase(), RunResult::of(&question));
            if args.each.is_some() {
                let (name, seconds) = result.cells();
                runs.push((cell, [seed.to_string(), kind.clone(), name.into(), seconds]));
            }
            by_kind.entry(kind).or_default().add(result);
            example.get_or_insert(question);
            progress::advance(1);
        }
        rows.extend(by_kind.into_iter().map(|(kind, counts)| counts.row(cell, kind)));
    }
    limits::note_count(limited_runs);
    if let Some(path) = &args.each {
        let mut text = Vec::new();
        write_csv(&cells[0], RUN_COLUMNS, runs, &mut text)?;
        std::fs::write(path, text).map_err(|error| unwritable(path, error))?;
    }
    if args.form.json {
        return write_json(&rows, out);
    }
    if args.form.csv {
        return write_csv(&cells[0], CSV_COLUMNS, rows.iter().map(|row| (row.cell, row.csv())), out);
    }
    let table = table::render(&HEADING, rows.iter().map(|row| row.text(registry)), &[2, 3, 4, 5, 6, 7], Some(0));
    let rule = if rows.iter().any(|row| row.stuck + row.waiting > 0) { UNFINISHED_RULE } else { "" };
    Ok(write!(out, "{table}{rule}\nIn the first run:{}", Answers::new(Vec::from_iter(example)).text())?)
}

fn unwritable(path: &Path, cause: impl std::fmt::Display) -> Problem {
    Problem::new("each", format!("Cannot write {}: {cause}.", path.display()))
}

/// Writes each row after the values of its combination. All combinations vary the same settings as `first`.
fn write_csv<'a, const N: usize>(
    first: &Cell,
    columns: [&str; N],
    rows: impl IntoIterator<Item = (&'a Cell, [String; N])>,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let mut csv = csv::Writer::from_writer(out);
    let names = first.chosen.iter().map(|(name, _)| name.as_str()).filter(|name| *name != "nodes");
    csv.write_record(["protocol", "nodes"].into_iter().chain(names).chain(columns))?;
    for (Cell { setup, chosen }, row) in rows {
        let values = chosen.iter().filter(|(name, _)| name != "nodes").map(|(_, value)| value);
        csv.write_record([&setup.protocol, &setup.nodes].into_iter().chain(values).chain(&row))?;
    }
    Ok(csv.flush()?)
}

fn run(registry: &Registry, setup: &Setup, args: &PlanArgs) -> Result<Conclusion, Failure> {
    let conclusion = conclude(registry, setup, args.plan(setup, Digest::Counters), horizon(registry, setup, args)?)?;
    match console::find_error(setup, Until::Time(conclusion.at))? {
        Some(error) => {
            super::output::diagnostic(format!("error: with seed {}, {error}", setup.seed));
            Err(Failure::Failed)
        }
        None => Ok(conclusion),
    }
}

/// Whether, and how soon, the cluster finished reacting to the last action in one run.
#[derive(Clone, Copy)]
enum RunResult {
    /// The cluster finished reacting after this many seconds.
    Answered(f64),
    NoEffect,
    Stuck,
    Waiting,
}

impl RunResult {
    fn of(question: &ActionQuestion) -> Self {
        match question.end {
            _ if question.outcome.is_some() => Self::NoEffect,
            Some(end) => Self::Answered((end - question.start) / 1e6),
            None if question.state == QuestionState::Stuck => Self::Stuck,
            None => Self::Waiting,
        }
    }

    /// Returns the columns `result` and `seconds`.
    fn cells(self) -> (&'static str, String) {
        match self {
            Self::Answered(seconds) => ("answered", seconds.to_string()),
            Self::NoEffect => ("no_effect", String::new()),
            Self::Stuck => ("stuck", String::new()),
            Self::Waiting => ("waiting", String::new()),
        }
    }
}

/// How the runs of one combination ended.
#[derive(Default)]
struct Counts {
    /// The reaction time of each run that finished, in seconds.
    seconds: Vec<f64>,
    no_effect: u32,
    stuck: u32,
    waiting: u32,
}

impl Counts {
    fn add(&mut self, result: RunResult) {
        match result {
            RunResult::Answered(seconds) => self.seconds.push(seconds),
            RunResult::NoEffect => self.no_effect += 1,
            RunResult::Stuck => self.stuck += 1,
            RunResult::Waiting => self.waiting += 1,
        }
    }

    fn row(self, cell: &Cell, question: String) -> Row<'_> {
        let Self { mut seconds, no_effect, stuck, waiting } = self;
        let (described, answered) = (Described::new(&cell.setup), seconds.len() as u32);
        seconds.extend((0..stuck + waiting).map(|_| f64::INFINITY));
        Row { cell, described, question, answered, no_effect, stuck, waiting, seconds: Summary::of(seconds) }
    }
}

/// The statistics of one combination of settings and one kind of awaited outcome.
#[derive(Serialize)]
struct Row<'a> {
    #[serde(skip)]
    cell: &'a Cell,
    #[serde(flatten)]
    described: Described<'a>,
    question: String,
    answered: u32,
    no_effect: u32,
    stuck: u32,
    waiting: u32,
    seconds: Option<Summary>,
}

impl Row<'_> {
    fn text(&self, registry: &Registry) -> Vec<String> {
        let mut row = vec![self.described.line(registry), self.question.clone(), self.answered.to_string()];
        row.extend(match self.seconds {
            Some(Summary { p5, p50, p95, .. }) => [table::number(Some(p50)), table::range(p5, p95)],
            None => [None; 2].map(table::number),
        });
        row.extend([self.no_effect, self.stuck, self.waiting].map(|count| count.to_string()));
        row
    }

    fn csv(&self) -> [String; 8] {
        let [answered, no_effect, stuck, waiting] =
            [self.answered, self.no_effect, self.stuck, self.waiting].map(|count| count.to_string());
        let text = |time: f64| if time.is_finite() { time.to_string() } else { String::new() };
        let times = self.seconds.map(|Summary { p5, p50, p95, .. }| [p5, p50, p95].map(text));
        let [p5, p50, p95] = times.unwrap_or_default();
        [self.question.clone(), answered, no_effect, stuck, waiting, p5, p50, p95]
    }
}
