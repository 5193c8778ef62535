//! Tests a program with fault injection and explains its failures.
//!
//! ```text
//!   challenges (built in) ─┐                   seed         run        property
//!                          ├─▶ Assignment ─▶ Test ─▶ Plan ─▶ simulation ─▶ Violation ─▶ shrink, explain ─▶ TestResult
//!   file (a teacher's) ────┘
//! ```
//!
//! Each run draws its writes and faults from its seed, and has deterministic budgets for messages, steps and memory.

mod assignment;
pub mod challenges;
mod explain;
mod file;
mod plan;
mod property;
mod rules;
mod run;
pub mod stepper;
pub mod table;
mod violation;

pub use crate::protocols::program::error_line;
pub use assignment::{Assignment, MissingUpdate, Test, TestResult};
pub use plan::Plan;
pub use rules::{Description, TestDescription};

use crate::knob::Problem;
use crate::text::nearest;
use crate::time::Instant;
use serde::Serialize;
use violation::Violation;

/// A built-in programming exercise and its tests.
#[derive(Clone, Copy, Debug)]
pub struct Challenge {
    /// The name on the command line and in URLs.
    pub name: &'static str,
    /// The goal, in one sentence.
    pub label: &'static str,
    /// The full task description.
    pub task: &'static str,
    /// The program that students start from.
    pub starter: &'static str,
    /// The test scenarios, easiest first.
    pub rows: &'static [Row],
}

/// One test scenario of a built-in challenge.
#[derive(Clone, Copy, Debug)]
#[doc(alias = "test scenario")]
pub struct Row {
    /// The identifier in reports.
    pub name: &'static str,
    /// A short description of the scenario.
    pub label: &'static str,
    /// The number of nodes.
    pub nodes: u32,
    /// The smallest cluster size for which the scenario is valid. A failure is shrunk no further than this.
    pub smallest: u32,
    /// Adds the scenario's commands and requirements to the plan of one run.
    pub plan: fn(&mut Plan),
}

/// A failing run, shrunk to the smallest cluster that was found to fail in the same way.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Failure {
    /// The number of nodes in the run.
    pub nodes: u32,
    /// The explanation of the failure and its cause.
    #[doc(alias = "explanation")]
    pub says: String,
    /// The simulated time to show in the replay, in microseconds.
    pub at: f64,
    /// The node to show in the replay, or 0 if the failure concerns the whole cluster.
    pub node: u32,
    /// The text of a scenario that reproduces the run.
    pub scenario: String,
}

/// Looks up a built-in challenge by name. The error lists the valid names.
pub fn find(name: &str) -> Result<&'static Challenge, Problem> {
    let names = || challenges::ALL.iter().map(|challenge| challenge.name);
    let found = challenges::ALL.iter().find(|challenge| challenge.name == name);
    found.ok_or_else(|| {
        let hint = nearest(name, names()).map(|near| format!(" Did you mean “{near}”?")).unwrap_or_default();
        let names = names().collect::<Vec<_>>().join(", ");
        Problem::new("challenge", format!("There is no challenge “{name}”; there are {names}.{hint}"))
    })
}

/// Returns the instant that is `seconds` after the start of a run.
fn seconds(seconds: f64) -> Instant {
    Instant::from_micros((seconds * 1e6) as u64)
}
