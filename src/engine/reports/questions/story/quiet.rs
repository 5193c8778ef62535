//! Measures for how long a cut link or packet loss leads to no false alarm.

use super::action::Acted;
use super::{Scene, StoryResult};
use crate::engine::reports::world::World;
use crate::protocol::{Belief, NodeId, Note};
use crate::sim::operation::Operation;
use crate::time::Instant;

/// The time since a fault, in which no live node has been marked dead.
#[derive(Clone)]
pub(super) struct QuietPeriod {
    pub line: usize,
    start: Instant,
    has_false_suspicion: bool,
    /// The result just before the latest command. It stands if a live node is marked dead after that command.
    pub before_command: Option<StoryResult>,
}

impl QuietPeriod {
    /// Begins a period if the command hinders messages without partitioning the cluster.
    pub fn begin(scene: &Scene<'_>, acted: &Acted<'_>, line: usize) -> Option<Self> {
        let world = scene.world;
        let is_fault = match acted.operation {
            Operation::Cut(_) | Operation::BlockUdp(_) => true,
            Operation::Set("loss", _) => world.settings().share("loss") > 0.0,
            _ => false,
        };
        if !is_fault || scene.sides.is_split() {
            return None;
        }
        // A false alarm from before the fault would go unmentioned.
        let census = world.census()?;
        let mut opinions = world.nodes().zip(census.opinions());
        let is_quiet = opinions.all(|(node, opinion)| !world.is_up(node) || opinion.of(Belief::Dead) == 0);
        is_quiet.then_some(Self { line, start: world.now(), has_false_suspicion: false, before_command: None })
    }

    /// Returns the result so far. There is none within the first round, in which nothing can have timed out.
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
