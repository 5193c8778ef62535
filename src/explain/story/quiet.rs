//! Measures how long the cluster goes without a false positive after a cut, a slowdown or packet loss begins.

use super::action::ExecutedCommand;
use super::{StoryContext, StoryResult};
use crate::explain::output::QuestionAction;
use crate::protocol::{Belief, NodeId, Note};
use crate::sim::command::Command;
use crate::sim::query::World;
use crate::time::Instant;

/// A period that begins with a fault, and lasts as long as no live node is marked dead.
#[derive(Clone)]
pub(super) struct QuietPeriod {
    pub line: usize,
    start: Instant,
    has_false_suspicion: bool,
    /// The period's result just before the latest command. It becomes final if a live node is marked dead after that
    /// command.
    pub before_command: Option<StoryResult>,
}

impl QuietPeriod {
    /// Begins a period if the command hinders messages without partitioning the cluster.
    pub fn begin(context: &StoryContext<'_>, executed: &ExecutedCommand<'_>, line: usize) -> Option<Self> {
        let world = context.world;
        let is_fault = match executed.command {
            Command::Cut(_) | Command::BlockUdp(_) => true,
            Command::Slow(..) => executed.spec().is_some_and(|spec| spec.action == QuestionAction::Slow),
            Command::Set(name, _) if name == "loss" => world.settings().share("loss") > 0.0,
            _ => false,
        };
        if !is_fault || context.sides.is_split() {
            return None;
        }
        // Begin no period if a live node is already marked dead, because the result would hide that false positive.
        let census = world.census()?;
        let mut counts = world.nodes().zip(census.by_member());
        let is_quiet = counts.all(|(node, status_counts)| !world.is_up(node) || status_counts.of(Belief::Dead) == 0);
        is_quiet.then_some(Self { line, start: world.now(), has_false_suspicion: false, before_command: None })
    }

    /// Returns how long the period has lasted, as a result. Returns `None` within the first round, in which nothing can
    /// have timed out.
    pub fn result(&self, world: &dyn World) -> Option<StoryResult> {
        let duration = world.now().since(self.start);
        (duration >= world.interval()).then_some(StoryResult::NoFalseDeath {
            duration: duration.micros() as f64,
            has_false_suspicion: self.has_false_suspicion,
        })
    }

    /// Records a handler's notes, and returns whether one of them ends the period.
    pub fn observe(&mut self, world: &dyn World, notes: &[(NodeId, Note)]) -> bool {
        let accuses = |wanted: Belief| {
            notes.iter().any(|(_, note)| {
                matches!(*note, Note::Believes { subject, belief, .. } if belief == wanted && world.is_up(subject))
            })
        };
        self.has_false_suspicion |= accuses(Belief::Suspect);
        accuses(Belief::Dead)
    }
}
