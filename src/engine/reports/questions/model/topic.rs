//! The conditions that are tracked after an action, and the result of checking one at every node.

use super::sides::Sides;
use super::{
    ActionQuestion, NodeAnswer, QuestionAction, QuestionKind, QuestionOutcome, QuestionSide, QuestionState, Waiting,
    backlog, failover, membership, spread, store,
};
use crate::engine::reports::Truth;
use crate::engine::reports::world::World;
use crate::protocol::{NodeId, Update};
use crate::report::Reason;

/// The condition to check at each node after an action, such as having an update. Lists of nodes are sorted.
#[derive(Clone, PartialEq)]
pub(super) enum Topic {
    /// Who has these updates? The list is empty if nothing has been written.
    Updates(Vec<Update>),
    /// The update that a paused node was told to write. Once the node resumes, `position` is its index among all
    /// updates.
    Held {
        writer: NodeId,
        position: Option<usize>,
    },
    Average,
    Dead(Vec<NodeId>),
    /// Who knows that `nodes` have left? If `is_staged` is set, they leave only after a commit.
    Left {
        nodes: Vec<NodeId>,
        is_staged: bool,
    },
    Back(Vec<NodeId>),
    Split,
    Members,
    /// Is every shard served? The listed nodes must also end up as masters.
    Service(Vec<NodeId>),
    Leader,
    Write(store::Write),
}

/// Whether the cluster has reached the tracked condition, and if not, what it waits for or why it never will.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Outlook {
    Answered,
    Waiting(Waiting),
    Never(Reason),
}

/// The result of checking a [`Topic`] at every node at one moment, such as which nodes have an update.
#[derive(Clone)]
pub(super) struct Poll {
    pub answers: Vec<NodeAnswer>,
    pub yes: u32,
    pub doubt: u32,
    pub total: u32,
    pub noun: &'static str,
    /// The node counts for each side of a partition. Has one entry if there is no partition.
    pub sides: Vec<QuestionSide>,
    pub value: Option<String>,
    pub is_removal: bool,
    pub writes: Vec<store::StoreWrite>,
    pub average: Option<f64>,
    pub outlook: Outlook,
    pub outcome: Option<QuestionOutcome>,
    pub unwatched: Vec<NodeId>,
}

impl Topic {
    pub fn kind(&self) -> QuestionKind {
        match self {
            Self::Updates(_) | Self::Held { .. } => QuestionKind::Update,
            Self::Average => QuestionKind::Average,
            Self::Dead(_) => QuestionKind::Dead,
            Self::Left { .. } => QuestionKind::Left,
            Self::Back(_) => QuestionKind::Back,
            Self::Split => QuestionKind::Split,
            Self::Members => QuestionKind::Members,
            Self::Service(_) => QuestionKind::Service,
            Self::Leader => QuestionKind::Leader,
            Self::Write(_) => QuestionKind::Replicas,
        }
    }

    pub fn key(&self) -> Option<&str> {
        if let Self::Write(write) = self { Some(&write.key) } else { None }
    }

    /// Returns whether tracking this topic makes it redundant to keep tracking `other`.
    pub fn replaces(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Write(_), Self::Write(_)) => self.key() == other.key(),
            (Self::Updates(new), Self::Updates(old)) => old.iter().all(|old| new.iter().any(|new| new.covers(*old))),
            (Self::Service(_), Self::Service(_)) | (Self::Split, Self::Members) => true,
            (Self::Held { writer: new, .. }, Self::Held { writer: old, .. }) => new == old,
            _ => self == other,
        }
    }

    pub fn poll(&self, world: &dyn World, sides: &Sides) -> Poll {
        match self {
            Self::Updates(updates) => spread::updates(world, sides, updates),
            Self::Held { writer, position } => spread::held(world, sides, *writer, *position),
            Self::Average => spread::average(world, sides),
            Self::Dead(_) | Self::Left { .. } | Self::Back(_) | Self::Split | Self::Members => {
                membership::poll(self, world, sides)
            }
            Self::Service(masters) => failover::service(world, sides, masters),
            Self::Leader => failover::leader(world, sides),
            Self::Write(write) if write.others.is_empty() => store::poll(world, sides, write),
            Self::Write(write) => backlog::poll(world, sides, write),
        }
    }
}

impl QuestionKind {
    pub(super) fn is_about_write(self) -> bool {
        matches!(self, Self::Update | Self::Replicas)
    }
}

impl Outlook {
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

impl Poll {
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
            outlook: Outlook::Answered,
            outcome: None,
            unwatched: Vec::new(),
        }
    }

    /// Calls `ask` for every node that has not crashed, and counts the results. Unless all are `Yes`, the caller must
    /// set the `outlook`.
    pub fn new(world: &dyn World, sides: &Sides, ask: &mut dyn FnMut(NodeId) -> NodeAnswer) -> Self {
        let answers = vec![NodeAnswer::Down; world.settings().nodes as usize];
        let mut poll = Self { answers, sides: vec![QuestionSide::default(); sides.count()], ..Self::empty() };
        for node in world.nodes().filter(|node| world.truth(*node) != Truth::Crashed) {
            poll.set(sides, node, ask(node));
        }
        poll.unanimous(world)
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
        Self { outlook: if self.total == 0 { Outlook::without_nodes(world) } else { Outlook::Answered }, ..self }
    }

    pub fn pending(self, outlook: Outlook) -> Self {
        Self { outlook, ..self }
    }

    /// Converts the poll to a report. The caller fills in the action and the times.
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
            steps: Vec::new(),
            store: None,
            gap: None,
            link: None,
            newcomer: None,
            rumor: None,
            series: Vec::new(),
            interrupts: false,
            outage_cause: None,
            is_unwritten: false,
            writes: self.writes,
            awareness: Vec::new(),
            informed: self.yes,
            sees: Vec::new(),
            leaderless: Vec::new(),
            outcome: self.outcome,
            unwatched: self.unwatched,
            state: self.outlook.state(),
            reason: if let Outlook::Never(reason) = self.outlook { Some(reason) } else { None },
            waiting: if let Outlook::Waiting(waiting) = self.outlook { Some(waiting) } else { None },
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

    pub fn dissents(&self, node: NodeId) -> bool {
        matches!(self.answers[node.index()], NodeAnswer::No | NodeAnswer::Doubt)
    }

    /// Returns the nodes that should have the tracked update or belief, but do not yet.
    pub fn dissenters(&self) -> impl DoubleEndedIterator<Item = NodeId> + Clone + '_ {
        (0..self.answers.len()).map(NodeId::at).filter(|node| self.dissents(*node))
    }
}

impl NodeAnswer {
    pub(super) fn of(is_yes: bool) -> Self {
        if is_yes { Self::Yes } else { Self::No }
    }
}
