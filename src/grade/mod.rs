//! Tests a program with fault injection and explains its failures.
//!
//! ```text
//!   challenges (built in) ─┐                   seed         run        property
//!                          ├─▶ Assignment ─▶ Test ─▶ Plan ─▶ simulation ─▶ Gap ─▶ shrink, explain ─▶ TestResult
//!   file (a teacher's) ────┘
//! ```
//!
//! Each run draws its writes and faults from its seed, and has counted budgets for messages, steps and memory.

mod assignment;
pub mod challenges;
mod explain;
mod file;
mod gap;
mod plan;
mod property;
mod rules;
mod run;

pub use crate::protocols::program::error_line;
pub use assignment::{Assignment, Test, TestResult};
pub use gap::{Gap, entry};
pub use plan::{Demand, Look, Plan};
pub use rules::{Description, TestDescription};

use crate::knob::{Problem, nearest};
use crate::registry::Problems;
use crate::time::Instant;
use serde::Serialize;

/// A task for a program.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Challenge {
    /// The name on the command line and in links.
    pub name: &'static str,
    /// What the program is to do, in one sentence.
    pub label: &'static str,
    /// What else there is to say about that.
    pub task: &'static str,
    /// The program that it begins with.
    pub starter: &'static str,
    /// The trouble that it goes through, the least first.
    pub rows: &'static [Row],
}

/// One kind of trouble.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Row {
    /// One word.
    pub name: &'static str,
    /// What happens, in a few words.
    pub label: &'static str,
    /// How many nodes there are.
    pub nodes: u32,
    /// With how many it still makes sense: where the row fails, the smallest cluster that fails is shown.
    pub smallest: u32,
    /// Plans a run.
    #[serde(skip)]
    pub plan: fn(&mut Plan),
}

/// How a program did.
#[derive(Clone, Debug, Serialize)]
pub struct Report {
    /// The challenge's name.
    pub challenge: &'static str,
    /// Whether all runs of all rows passed.
    pub passed: bool,
    /// Why the program can't run at all.
    pub problem: Option<String>,
    /// Row by row.
    pub rows: Vec<Verdict>,
}

/// How a program did in one kind of trouble.
#[derive(Clone, Debug, Serialize)]
pub struct Verdict {
    /// The row's name.
    pub name: &'static str,
    /// The row's label.
    pub label: &'static str,
    /// How many runs passed.
    pub passed: u32,
    /// How many there were.
    pub of: u32,
    /// Run by run, whether it passed.
    pub runs: Vec<bool>,
    /// The seed of the failing run that is shown.
    pub seed: Option<u32>,
    /// That run.
    #[serde(flatten)]
    pub failure: Option<Failure>,
}

/// The smallest run that failed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Failure {
    /// How many nodes it has.
    pub nodes: u32,
    /// What is missing, and how that came.
    pub says: String,
    /// The moment to look at, in microseconds.
    pub at: f64,
    /// The node to look at; 0 if it is about all.
    pub node: u32,
    /// The whole run, as a scenario.
    pub scenario: String,
}

/// The challenge of this name; the first one if there is none.
pub fn find(name: &str) -> Result<&'static Challenge, Problem> {
    let names = || challenges::ALL.iter().map(|challenge| challenge.name);
    let found = challenges::ALL.iter().find(|challenge| challenge.name == name);
    found.ok_or_else(|| {
        let hint = nearest(name, names()).map(|near| format!(" Did you mean “{near}”?")).unwrap_or_default();
        let names = names().collect::<Vec<_>>().join(", ");
        Problem::new("challenge", format!("There is no challenge “{name}”; there are {names}.{hint}"))
    })
}

impl Challenge {
    /// What came of all rows. A program that can't run passes none.
    pub fn report(&self, rows: Result<Vec<Verdict>, Problems>, runs: u32) -> Report {
        let none = |row: &Row| Verdict::new(row, vec![false; runs as usize]);
        let (rows, problem) = match rows {
            Ok(rows) => (rows, None),
            Err(problems) => {
                let says = problems.into_iter().map(|problem| problem.message).collect::<Vec<_>>().join(" ");
                (self.rows.iter().map(none).collect(), Some(says))
            }
        };
        Report { challenge: self.name, passed: rows.iter().all(|row| row.passed == row.of), problem, rows }
    }
}

impl Verdict {
    fn new(row: &Row, runs: Vec<bool>) -> Self {
        let passed = runs.iter().filter(|passed| **passed).count() as u32;
        Self { name: row.name, label: row.label, passed, of: runs.len() as u32, runs, seed: None, failure: None }
    }
}

/// Grades a program in one row.
pub fn grade_row(row: &Row, text: &str, runs: u32) -> Result<Verdict, Problems> {
    let TestResult { runs, seed, failure, .. } = Test::from(row).grade(text, runs, None)?;
    Ok(Verdict { seed, failure, ..Verdict::new(row, runs) })
}

/// A moment of a run, so many seconds after its beginning.
fn seconds(seconds: f64) -> Instant {
    Instant::from_micros((seconds * 1e6) as u64)
}
