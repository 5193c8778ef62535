//! The conditions that are tracked after an action.

use crate::explain::output::QuestionKind;
use crate::protocol::{NodeId, Update};
use crate::report::ClientRequest;
use crate::sim::query::World;

/// The condition to check at each node after an action, such as having an update. Lists of nodes are sorted.
#[derive(Clone, PartialEq)]
pub(crate) enum Goal {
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
    Write(Write),
}

impl Goal {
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

    /// Returns whether tracking this goal makes it redundant to keep tracking `other`.
    pub fn replaces(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Write(_), Self::Write(_)) => self.key() == other.key(),
            (Self::Updates(new), Self::Updates(old)) => old.iter().all(|old| new.iter().any(|new| new.covers(*old))),
            (Self::Service(_), Self::Service(_)) | (Self::Split, Self::Members) => true,
            (Self::Held { writer: new, .. }, Self::Held { writer: old, .. }) => new == old,
            _ => self == other,
        }
    }
}

impl QuestionKind {
    pub(crate) fn is_about_write(self) -> bool {
        matches!(self, Self::Update | Self::Replicas)
    }

    /// Returns whether an answer can still be undone without a command: by a timeout that was already running at the
    /// time of the action or, for an average, by a share that was still on its way.
    pub(crate) fn can_relapse(self) -> bool {
        matches!(self, Self::Back | Self::Members | Self::Service | Self::Leader | Self::Average)
    }
}

/// A write to a key.
#[derive(Clone, PartialEq)]
pub(crate) struct Write {
    pub key: String,
    /// The write's index among the run's requests. `None` if the key has never been written.
    pub request: Option<usize>,
    /// The request indices of further writes, to any key, that are tracked together with this one.
    pub others: Vec<usize>,
}

impl Write {
    /// Returns the request at `index` if it is a write, and otherwise the latest write to its key.
    pub fn of_request(world: &dyn World, index: usize) -> Self {
        let ClientRequest { key, written, .. } = world.request(index);
        let request = written.map(|_| index).or_else(|| world.latest_write(Some(&key)));
        Self { request, key: key.to_string(), others: Vec::new() }
    }

    /// Splits this into single writes: each of `others`, and then the main write.
    pub fn parts(&self, world: &dyn World) -> Vec<Self> {
        let mut parts = Vec::from_iter(self.others.iter().map(|index| Self::of_request(world, *index)));
        parts.push(Self { others: Vec::new(), ..self.clone() });
        parts
    }

    /// Returns the latest write to any key.
    pub fn last(world: &dyn World) -> Option<Self> {
        Some(Self::of_request(world, world.latest_write(None)?))
    }
}
