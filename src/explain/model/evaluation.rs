//! The result of checking a goal at every node.

use super::sides::Sides;
use crate::explain::output::{
    ActionQuestion, NodeAnswer, QuestionAction, QuestionKind, QuestionOutcome, QuestionSide, QuestionState, StoreWrite,
    Waiting,
};
use crate::protocol::NodeId;
use crate::report::Reason;
use crate::sim::query::{Truth, World};

/// Whether the cluster has reached the tracked condition, and if not, what it waits for or why it never will.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Convergence {
    Answered,
    Waiting(Waiting),
    Never(Reason),
}

/// The result of checking a [`Goal`](super::goal::Goal) at every node at one moment, such as which nodes have an
/// update.
#[derive(Clone)]
pub(crate) struct Evaluation {
    pub answers: Vec<NodeAnswer>,
    pub yes: u32,
    pub doubt: u32,
    pub total: u32,
    pub noun: &'static str,
    /// The node counts for each side of a partition. Has one entry if there is no partition.
    pub sides: Vec<QuestionSide>,
    pub value: Option<String>,
    pub is_removal: bool,
    pub writes: Vec<StoreWrite>,
    pub average: Option<f64>,
    pub convergence: Convergence,
    pub outcome: Option<QuestionOutcome>,
    pub unwatched: Vec<NodeId>,
}

impl Convergence {
    /// Returns what the cluster is waiting for when none of the relevant nodes is running.
    pub fn without_nodes(world: &dyn World) -> Self {
        match world.tally().up {
            0 => Self::Never(Reason::NoLiveNodes),
            _ if world.nodes().any(|node| world.truth(node) == Truth::Paused) => Self::Waiting(Waiting::Resume),
            _ => Self::Waiting(Waiting::Restart),
        }
    }

    pub fn state(self) -> QuestionState {
        match self {
            Self::Answered => QuestionState::Answered,
            Self::Never(_)
            | Self::Waiting(
                Waiting::Heal | Waiting::Resume | Waiting::Restart | Waiting::Join | Waiting::Commit | Waiting::Loss,
            ) => QuestionState::Stuck,
            Self::Waiting(_) => QuestionState::Open,
        }
    }
}

impl Evaluation {
    pub fn empty() -> Self {
        Self {
            answers: Vec::new(),
            yes: 0,
            doubt: 0,
            total: 0,
            noun: "nodes",
            sides: Vec::new(),
            value: None,
            is_removal: false,
            writes: Vec::new(),
            average: None,
            convergence: Convergence::Answered,
            outcome: None,
            unwatched: Vec::new(),
        }
    }

    /// Calls `ask` for every node that has not crashed, and counts the results. Unless all are `Yes`, the caller must
    /// set the `convergence`.
    pub fn new(world: &dyn World, sides: &Sides, ask: &mut dyn FnMut(NodeId) -> NodeAnswer) -> Self {
        let answers = vec![NodeAnswer::Down; world.settings().nodes as usize];
        let mut evaluation = Self { answers, sides: vec![QuestionSide::default(); sides.count()], ..Self::empty() };
        for node in world.nodes().filter(|node| world.truth(*node) != Truth::Crashed) {
            evaluation.set(sides, node, ask(node));
        }
        evaluation.unanimous(world)
    }

    /// Sets the result for `node`, and updates the counts.
    pub fn set(&mut self, sides: &Sides, node: NodeId, new: NodeAnswer) {
        let old = std::mem::replace(&mut self.answers[node.index()], new);
        let shift = |count: &mut u32, counts: fn(NodeAnswer) -> bool| {
            *count = *count + u32::from(counts(new)) - u32::from(counts(old));
        };
        let side = &mut self.sides[sides.side(node)];
        for (yes, total) in [(&mut self.yes, &mut self.total), (&mut side.yes, &mut side.total)] {
            shift(yes, |answer| answer == NodeAnswer::Yes);
            shift(total, |answer| !matches!(answer, NodeAnswer::Down | NodeAnswer::Unasked));
        }
        shift(&mut self.doubt, |answer| answer == NodeAnswer::Doubt);
    }

    /// Marks the tracked condition as reached, unless there was no node to check.
    pub fn unanimous(self, world: &dyn World) -> Self {
        Self {
            convergence: if self.total == 0 { Convergence::without_nodes(world) } else { Convergence::Answered },
            ..self
        }
    }

    pub fn pending(self, convergence: Convergence) -> Self {
        Self { convergence, ..self }
    }

    /// Converts the evaluation to a report. The caller fills in the action and the times.
    pub fn into_report(self, sides: &Sides) -> ActionQuestion {
        ActionQuestion {
            id: 0,
            kind: QuestionKind::Update,
            action: QuestionAction::Start,
            command: String::new(),
            subjects: Vec::new(),
            start: 0.0,
            end: None,
            aftermath_end: 0.0,
            relapses: Vec::new(),
            revision: 0,
            cleared_before: 0.0,
            steps: Vec::new(),
            store: None,
            gap: None,
            link: None,
            newcomer: None,
            donors: Vec::new(),
            rumor: None,
            series: Vec::new(),
            interrupts: false,
            downtime: None,
            outage_cause: None,
            has_other_cause: false,
            is_unwritten: false,
            version: None,
            writes: self.writes,
            merge: None,
            awareness: Vec::new(),
            informed: self.yes,
            sees: Vec::new(),
            considered_dead: Vec::new(),
            mistakes: Vec::new(),
            leaderless: Vec::new(),
            outcome: self.outcome,
            unwatched: self.unwatched,
            state: self.convergence.state(),
            reason: if let Convergence::Never(reason) = self.convergence { Some(reason) } else { None },
            waiting: if let Convergence::Waiting(waiting) = self.convergence { Some(waiting) } else { None },
            answers: self.answers,
            yes: self.yes,
            doubt: self.doubt,
            total: self.total,
            noun: self.noun,
            side_of: sides.column().to_vec(),
            sides: if sides.is_split() { sides.label(self.sides) } else { Vec::new() },
            value: self.value,
            is_removal: self.is_removal,
            average: self.average,
        }
    }

    pub fn is_lagging(&self, node: NodeId) -> bool {
        matches!(self.answers[node.index()], NodeAnswer::No | NodeAnswer::Doubt)
    }

    /// Returns the nodes that should have the tracked update or belief, but do not yet.
    pub fn lagging_nodes(&self) -> impl DoubleEndedIterator<Item = NodeId> + Clone + '_ {
        (0..self.answers.len()).map(NodeId::at).filter(|node| self.is_lagging(*node))
    }
}

impl NodeAnswer {
    pub(crate) fn of(is_yes: bool) -> Self {
        if is_yes { Self::Yes } else { Self::No }
    }
}
