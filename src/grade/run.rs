//! Runs one plan and checks its requirements.

use super::plan::{Plan, Timing};
use super::{Violation, explain};
use crate::observe::recorder::Recorder;
use crate::protocol::NodeId;
use crate::protocols::program::budget::BUDGETS;
use crate::protocols::program::monitor::Monitor;
use crate::protocols::program::probe::Probe;
use crate::protocols::program::watch::Watch;
use crate::protocols::program::{self, Program};
use crate::registry::family::{Family, Node};
use crate::registry::{self, Problems};
use crate::settings::Settings;
use crate::sim::Simulation;
use crate::sim::command::Timed;
use crate::time::{Duration, Instant};
use small_python::Data;
use std::cell::Ref;

/// The time between two checks of a requirement that spans a period.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// How many events are simulated between two checks for a halt.
const EVENTS_PER_BATCH: u64 = 256;
/// How many printed lines accompany a failure.
const PRINTED_LINES: usize = 5;

/// A monitored simulation of a program.
pub(super) struct Run {
    pub simulation: Simulation<Family, Recorder>,
    uptimes: Vec<Uptime>,
}

/// When a node last started and last crashed.
#[derive(Clone, Copy)]
pub(super) struct Uptime {
    pub is_up: bool,
    pub started: Instant,
    pub crashed: Option<Instant>,
    crashes: u16,
}

/// Returns a plan's settings, with its budgets.
pub(super) fn settings(plan: &Plan) -> Result<Settings, Problems> {
    let mut knobs = registry::BUILTIN.find(&plan.setup.protocol).map_err(|problem| vec![problem])?.knobs();
    knobs.extend(BUDGETS);
    let mut settings = Settings::check(&plan.setup, &knobs)?;
    for (budget, limit) in &plan.budgets {
        settings.set(budget, limit).map_err(|problem| vec![problem])?;
    }
    Ok(settings)
}

impl Run {
    pub fn start(plan: &Plan) -> Result<Self, Problems> {
        let settings = settings(plan)?;
        let commands = plan.setup.commands.iter().map(|command| Timed::parse(command)).collect::<Result<_, _>>();
        let simulation = commands.and_then(|commands| Simulation::new(settings, commands));
        let uptimes =
            vec![Uptime { is_up: true, started: Instant::ZERO, crashed: None, crashes: 0 }; plan.nodes as usize];
        Ok(Self { simulation: simulation.map_err(|problem| vec![problem])?, uptimes })
    }

    /// Runs until every requirement is met, or returns the first violation.
    pub fn judge(&mut self, plan: &Plan) -> Option<Violation> {
        if plan.requirements.iter().any(|requirement| requirement.property.reads_messages()) {
            self.install(Probe::default());
        }
        let mut pending = plan.requirements.clone();
        while let Some(next) = (0..pending.len()).min_by_key(|index| pending[*index].from) {
            let requirement = &mut pending[next];
            self.advance(requirement.from);
            if let Some(halt) = &self.monitor().halt {
                return Some(explain::halt(self, halt));
            }
            let is_last_check = requirement.from >= requirement.until;
            match requirement.property.violation(self) {
                Some(violation) if is_last_check || requirement.timing == Timing::Always => {
                    return Some(Violation { may_be_bad_luck: requirement.is_probabilistic, ..violation });
                }
                None if is_last_check || requirement.timing == Timing::Eventually => _ = pending.remove(next),
                _ => requirement.from = requirement.until.min(requirement.from + CHECK_INTERVAL),
            }
        }
        None
    }

    /// Advances the simulation to `until`. If the monitor halts the run, stops within one batch of events after that.
    pub fn advance(&mut self, until: Instant) {
        while self.monitor().halt.is_none() {
            let next_command = self.simulation.commands().get(self.simulation.executed());
            let stop = next_command.map_or(until, |command| command.at.min(until));
            if self.simulation.advance(stop, EVENTS_PER_BATCH) < EVENTS_PER_BATCH && stop == until {
                return self.record_uptimes(stop);
            }
            self.record_uptimes(stop);
        }
    }

    fn record_uptimes(&mut self, now: Instant) {
        for (index, uptime) in self.uptimes.iter_mut().enumerate() {
            let node = NodeId::at(index);
            let (is_up, crashes) = (self.simulation.is_up(node), self.simulation.process_epoch(node));
            if crashes != uptime.crashes {
                *uptime = Uptime { is_up: false, crashed: Some(now), crashes, ..*uptime };
            }
            if is_up && !uptime.is_up {
                *uptime = Uptime { is_up, started: now, ..*uptime };
            }
        }
    }

    pub fn install(&mut self, probe: Probe) {
        self.program().monitor_mut().expect("a graded run is monitored").probe = Some(probe);
    }

    pub fn watch(&mut self, watch: Watch) {
        self.program().monitor_mut().expect("a graded run is monitored").watch = Some(watch);
    }

    pub fn monitor(&self) -> Ref<'_, Monitor> {
        self.program().monitor().expect("a graded run is monitored")
    }

    pub fn program(&self) -> &Program {
        let Family::Program(program) = self.simulation.protocol() else { unreachable!("only programs are graded") };
        program
    }

    /// Returns the IDs of all nodes.
    pub fn nodes(&self) -> impl Iterator<Item = NodeId> {
        (1..=self.simulation.settings().nodes).map(NodeId::new)
    }

    /// Returns the IDs of the nodes that are up.
    pub fn running(&self) -> impl Iterator<Item = NodeId> {
        self.nodes().filter(|node| self.simulation.is_up(*node))
    }

    /// Returns the value of a global variable in the program on `node`.
    pub fn read(&self, node: NodeId, variable: &str) -> Option<Data> {
        self.simulation.protocol().read(self.simulation.node(node), variable)
    }

    pub fn now(&self) -> Instant {
        self.simulation.now()
    }

    pub fn uptime(&self, node: NodeId) -> Uptime {
        self.uptimes[node.index()]
    }

    /// Returns the last lines that a node printed, safe to show in a terminal.
    pub fn printed(&self, node: NodeId) -> Vec<String> {
        let lines = match (node != NodeId::NOBODY).then(|| self.simulation.node(node)) {
            Some(Node::Program(state)) => state.printed(),
            _ => &[],
        };
        lines[lines.len().saturating_sub(PRINTED_LINES)..].iter().map(|line| program::one_line(line)).collect()
    }
}
