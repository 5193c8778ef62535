//! `--program`: measures runs while recording why their nodes crash. `run` also shows what the program prints.

use super::Failure;
use super::output::diagnostic;
use super::report::Described;
use super::runs_csv::SeedResult;
use crate::explain::Conclusion;
use crate::lab;
use crate::lab::Plan;
use crate::lab::grid::Cell;
use crate::lab::metrics::Scale;
use crate::observe::{NodeEvent, Observer};
use crate::protocol::NodeId;
use crate::protocols::program::Program;
use crate::registry::{self, Problems, Registry};
use crate::settings::Setup;
use crate::sim::Simulation;
use crate::sim::query::Until;
use crate::time::{Duration, Instant};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// The first error of a run in which the program crashed.
#[derive(Clone, Serialize)]
pub struct ProgramError {
    pub message: String,
    pub node: NodeId,
    pub seconds: f64,
    /// How many nodes crashed with this or any later error.
    pub crashed_nodes: usize,
}

impl fmt::Display for ProgramError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { message, node, seconds, crashed_nodes } = self;
        write!(f, "the program crashed on ")?;
        if *crashed_nodes > 1 {
            write!(f, "{crashed_nodes} nodes, first on ")?;
        }
        write!(f, "node {node} at {seconds:.3} s: {message}")
    }
}

/// An observer that records a program's crashes. With `ECHO`, it also copies the program's output to standard error,
/// which keeps JSON and CSV on standard output intact.
#[derive(Clone, Default)]
struct Console<const ECHO: bool> {
    error: Option<ProgramError>,
    crashed: BTreeSet<NodeId>,
}

impl<const ECHO: bool> Observer for Console<ECHO> {
    fn new(_: u32, _: Duration) -> Self {
        Self::default()
    }

    fn on_node_event(&mut self, at: Instant, node: NodeId, node_event: NodeEvent) {
        let seconds = at.seconds();
        match node_event {
            NodeEvent::Replied(line) if ECHO => diagnostic(format_args!("[{seconds:.3} s] node {node}: {line}")),
            NodeEvent::Failed(message) => {
                self.crashed.insert(node);
                let first = || ProgramError { message: message.to_string(), node, seconds, crashed_nodes: 0 };
                self.error.get_or_insert_with(first).crashed_nodes = self.crashed.len();
            }
            _ => {}
        }
    }
}

fn start<const ECHO: bool>(setup: &Setup) -> Result<Simulation<Program, Console<ECHO>>, Problems> {
    let (settings, commands) = registry::prepare::<Program>(setup)?;
    Simulation::new(settings, commands).map_err(|problem| vec![problem])
}

/// Measures a run of a program, without showing what it prints.
pub fn run(setup: &Setup, plan: Plan) -> Result<(SeedResult, Option<ProgramError>), Problems> {
    let mut run = start::<false>(setup)?;
    let (seed, scale) = (run.settings().seed, Scale::new(run.settings()));
    let outcome = lab::finish(&mut run, plan, scale);
    Ok((SeedResult { seed, outcome }, run.observer().error.clone()))
}

/// Runs a program and shows what it prints. Then follows the cluster's reaction to the last action, at most until
/// `horizon`.
pub fn conclude(setup: &Setup, plan: Plan, horizon: Instant) -> Result<(Conclusion, Option<ProgramError>), Problems> {
    let mut run = start::<true>(setup)?;
    let conclusion = Conclusion::of_run(&mut run, plan, horizon);
    let error = run.observer().error.clone();
    Ok((conclusion.with_story(&mut run, horizon), error))
}

/// Repeats a run of a program, and returns its first error. Returns `None` for other protocols without running them.
pub fn find_error(setup: &Setup, until: Until) -> Result<Option<ProgramError>, Problems> {
    if setup.protocol != "program" {
        return Ok(None);
    }
    Ok(run(setup, Plan { until: Some(until), ..Plan::default() })?.1)
}

/// The runs of one combination in which the program crashed, with the error of the lowest seed.
#[derive(Serialize)]
pub struct CrashedRuns {
    runs: u32,
    seed: u32,
    #[serde(flatten)]
    error: ProgramError,
}

impl fmt::Display for CrashedRuns {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} of the runs failed. With seed {}, {}", self.runs, self.seed, self.error)
    }
}

/// A sweep's crashes, by the index of the combination and the seed.
#[derive(Default)]
pub struct Crashes(pub BTreeMap<(usize, u32), ProgramError>);

impl Crashes {
    pub fn of_cell(&self, cell: usize) -> Option<CrashedRuns> {
        let runs = self.0.range((cell, 0)..=(cell, u32::MAX));
        let (&(_, seed), error) = runs.clone().next()?;
        Some(CrashedRuns { runs: runs.count() as u32, seed, error: error.clone() })
    }

    /// Prints each combination's first crash, and fails if there was any.
    pub fn report(&self, registry: &Registry, cells: &[Cell]) -> Result<(), Failure> {
        for (index, cell) in cells.iter().enumerate() {
            if let Some(crashed) = self.of_cell(index) {
                diagnostic(format!("error: {}: {crashed}", Described::new(&cell.setup).line(registry)));
            }
        }
        if self.0.is_empty() { Ok(()) } else { Err(Failure::Failed) }
    }
}
