//! `--program`: measures runs while recording why their nodes crash. `run` also shows what the program prints.

use super::output::diagnostic;
use crate::lab::metrics::Scale;
use crate::lab::{self, Outcome, Plan};
use crate::observe::{Observer, Occasion};
use crate::protocol::NodeId;
use crate::protocols::program::Program;
use crate::registry::{self, Problems};
use crate::settings::Setup;
use crate::sim::Simulation;
use crate::time::{Duration, Instant};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// The first error of a run in which the program crashed.
#[derive(Clone, Serialize)]
pub struct ProgramError {
    message: String,
    node: NodeId,
    seconds: f64,
    /// How many nodes crashed with this or any later error.
    crashed_nodes: usize,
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

/// With `ECHO`, copies the program's output to standard error, which keeps JSON and CSV on standard output intact.
#[derive(Clone, Default)]
struct Console<const ECHO: bool> {
    error: Option<ProgramError>,
    crashed: BTreeSet<NodeId>,
}

impl<const ECHO: bool> Observer for Console<ECHO> {
    fn new(_: u32, _: Duration) -> Self {
        Self::default()
    }

    fn befell(&mut self, at: Instant, node: NodeId, occasion: Occasion) {
        let seconds = at.seconds();
        match occasion {
            Occasion::Said(line) if ECHO => diagnostic(format_args!("[{seconds:.3} s] node {node}: {line}")),
            Occasion::Failed(message) => {
                self.crashed.insert(node);
                let first = || ProgramError { message: message.to_string(), node, seconds, crashed_nodes: 0 };
                self.error.get_or_insert_with(first).crashed_nodes = self.crashed.len();
            }
            _ => {}
        }
    }
}

pub fn run<const ECHO: bool>(setup: &Setup, plan: Plan) -> Result<(Outcome, Option<ProgramError>), Problems> {
    let (settings, commands) = registry::prepare::<Program>(setup)?;
    let scale = Scale::new(&settings);
    let mut run = Simulation::<Program, Console<ECHO>>::new(settings, commands).map_err(|problem| vec![problem])?;
    let outcome = lab::finish(&mut run, plan, scale);
    Ok((outcome, run.observer().error.clone()))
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

/// A sweep's crashes, by the index of the combination.
#[derive(Default)]
pub struct Crashes(pub BTreeMap<usize, CrashedRuns>);

impl Crashes {
    pub fn add(&mut self, cell: usize, seed: u32, error: ProgramError) {
        let crashed = self.0.entry(cell).or_insert_with(|| CrashedRuns { runs: 0, seed, error: error.clone() });
        crashed.runs += 1;
        if seed < crashed.seed {
            (crashed.seed, crashed.error) = (seed, error);
        }
    }
}
