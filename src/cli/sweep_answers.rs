//! `sweep --answers`: how often, and how soon, the question of the last action is answered.

use super::answer::{Answers, conclude, horizon};
use super::args::PlanArgs;
use super::report::Described;
use super::{Failure, console, limits, progress, table};
use crate::engine::reports::questions::{ActionQuestion, Conclusion, QuestionState};
use crate::knob::Problem;
use crate::lab::grid::Cell;
use crate::lab::summary::Summary;
use crate::lab::{Digest, Until};
use crate::registry::Registry;
use crate::settings::{MAX_NODES_ON_PAGE, Setup};
use std::collections::BTreeMap;
use std::io::Write;
use std::ops::Range;

const HEADING: [&str; 8] = ["", "question", "answered", "median s", "p5–p95", "no effect", "stuck", "waiting"];

/// Prints a row for each combination and kind of question, and the first run's answer to show what was asked.
pub fn print(
    registry: &Registry,
    cells: &[Cell],
    seeds: &Range<u64>,
    args: &PlanArgs,
    out: &mut impl Write,
) -> Result<(), Failure> {
    if cells.iter().any(|cell| Described::new(&cell.setup).nodes > MAX_NODES_ON_PAGE) {
        return Err(Problem::new("answers", format!("Questions are kept up to {MAX_NODES_ON_PAGE} nodes.")).into());
    }
    progress::count((seeds.end - seeds.start) * cells.len() as u64, "runs");
    let (mut rows, mut example, mut limited_runs) = (Vec::new(), None, 0);
    for cell in cells {
        // A random victim may be a master or a replica, and times of different questions have no common median.
        let mut by_kind: BTreeMap<String, Counts> = BTreeMap::new();
        for seed in seeds.clone() {
            let conclusion = run(registry, &Setup { seed: seed.to_string(), ..cell.setup.clone() }, args)?;
            limited_runs += usize::from(conclusion.limits.metric().is_some());
            let unasked = || Problem::new("answers", "No command raised a question. Add one with --at.");
            let question = conclusion.questions.into_iter().next().ok_or_else(unasked)?;
            by_kind.entry(format!("{:?}", question.kind).to_lowercase()).or_default().add(&question);
            example.get_or_insert(question);
            progress::advance(1);
        }
        rows.extend(by_kind.into_iter().map(|(kind, counts)| counts.row(cell, kind)));
    }
    limits::note_count(limited_runs);
    let table = table::render(&HEADING, rows, &[2, 3, 4, 5, 6, 7], Some(0));
    Ok(write!(out, "{table}\nIn the first run:{}", Answers::new(Vec::from_iter(example)).text())?)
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

/// How the runs of one combination ended.
#[derive(Default)]
struct Counts {
    /// The time of each answer.
    seconds: Vec<f64>,
    no_effect: u32,
    stuck: u32,
    waiting: u32,
}

impl Counts {
    fn add(&mut self, question: &ActionQuestion) {
        match question.end {
            _ if question.outcome.is_some() => self.no_effect += 1,
            Some(end) => self.seconds.push((end - question.start) / 1e6),
            None if question.state == QuestionState::Stuck => self.stuck += 1,
            None => self.waiting += 1,
        }
    }

    fn row(self, cell: &Cell, kind: String) -> Vec<String> {
        let mut row = vec![Described::new(&cell.setup).line(), kind, self.seconds.len().to_string()];
        let number = |value| table::number(Some(value));
        row.extend(match Summary::of(self.seconds) {
            Some(Summary { p5, p50, p95, .. }) => [number(p50), format!("{}–{}", number(p5), number(p95))],
            None => [None; 2].map(table::number),
        });
        row.extend([self.no_effect, self.stuck, self.waiting].map(|count| count.to_string()));
        row
    }
}
