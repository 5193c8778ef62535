//! `run --program`: measures a run while showing what the program prints and why its nodes crash.

use super::output::diagnostic;
use crate::lab::metrics::{self, Scale};
use crate::lab::{self, Outcome, Plan};
use crate::observe::{Observer, Occasion};
use crate::protocol::NodeId;
use crate::protocols::program::Program;
use crate::registry::{self, Problems};
use crate::settings::Setup;
use crate::sim::Simulation;
use crate::time::{Duration, Instant};
use serde::Serialize;
use std::collections::BTreeSet;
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

/// Copies the program's output to the standard error, which keeps JSON and CSV on the standard output intact.
#[derive(Clone, Default)]
struct Console {
    error: Option<ProgramError>,
    crashed: BTreeSet<NodeId>,
}

impl Observer for Console {
    fn new(_: u32, _: Duration) -> Self {
        Self::default()
    }

    fn befell(&mut self, at: Instant, node: NodeId, occasion: Occasion) {
        let seconds = at.seconds();
        match occasion {
            Occasion::Said(line) => diagnostic(format_args!("[{seconds:.3} s] node {node}: {line}")),
            Occasion::Failed(message) => {
                self.crashed.insert(node);
                let first = || ProgramError { message: message.to_string(), node, seconds, crashed_nodes: 0 };
                self.error.get_or_insert_with(first).crashed_nodes = self.crashed.len();
            }
            _ => {}
        }
    }
}

pub fn run(setup: &Setup, plan: Plan) -> Result<(Outcome, Option<ProgramError>), Problems> {
    let (settings, commands) = registry::prepare::<Program>(setup)?;
    let scale = Scale::new(&settings);
    let mut run = Simulation::<Program, Console>::new(settings, commands).map_err(|problem| vec![problem])?;
    let ending = lab::drive(&mut run, plan);
    let values = metrics::measure(run.tally(), scale, run.now());
    let outcome = Outcome { ending, at: run.now(), in_rounds: scale.in_rounds(), values, digest: run.digest() };
    Ok((outcome, run.observer().error.clone()))
}
