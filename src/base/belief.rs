//! Membership states that all protocols share, and counts of how many nodes hold each state for a member.

use crate::ids::NodeId;
use crate::time::{Duration, Instant};
use serde::Serialize;

/// A member's status, as seen by one observing node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[repr(u8)]
#[doc(alias = "member status")]
pub enum Belief {
    /// The observer has never heard of the member, or has forgotten it.
    #[default]
    Unknown = 0,
    /// The observer considers the member alive.
    Alive = 1,
    /// The observer suspects that the member has failed.
    Suspect = 2,
    /// The observer has declared the member dead.
    Dead = 3,
    /// The observer knows that the member left gracefully.
    Left = 4,
}

impl From<Belief> for u32 {
    fn from(belief: Belief) -> Self {
        belief as Self
    }
}

/// Status counts for one member: how many observers hold each [`Belief`] about it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StatusCounts([u32; 5]);

/// Status counts for every member, including each member's belief about itself.
///
/// The counts are updated incrementally, which avoids querying n² pairs. A stopped node counts as `Unknown`, so the
/// other counts cover only running nodes.
#[derive(Clone, Debug, Default)]
#[doc(alias = "status counts")]
pub struct Census {
    /// Indexed by the observed node.
    by_member: Vec<StatusCounts>,
}

/// A running suspicion timeout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(alias = "suspicion timeout")]
pub struct Countdown {
    /// The suspected node.
    pub subject: NodeId,
    /// When the suspect will be declared dead unless it refutes, on the observer's monotonic clock.
    pub ends: Instant,
    /// The maximum timeout, which applies if no other node confirms the suspicion.
    pub longest: Duration,
}

impl Belief {
    /// The states in which an observer still treats a node as a live member.
    pub(crate) const MEMBER: [Self; 2] = [Self::Alive, Self::Suspect];

    /// Returns the word for this status in recordings and reports, such as `alive`.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Unknown => "unknown",
            Self::Alive => "alive",
            Self::Suspect => "suspect",
            Self::Dead => "dead",
            Self::Left => "left",
        }
    }
}

impl StatusCounts {
    /// Returns the number of observers that hold `belief`.
    pub fn of(&self, belief: Belief) -> u32 {
        self.0[belief as usize]
    }

    /// Creates counts in which all `observers` are `Unknown`.
    pub fn unknown(observers: u32) -> Self {
        Self([observers, 0, 0, 0, 0])
    }

    /// Moves `observers` from the count of `held` to that of `belief`. The count of `held` must be at least that large.
    #[inline]
    pub fn shift(&mut self, observers: u32, held: Belief, belief: Belief) {
        if held != belief {
            let Self(counts) = self;
            counts[held as usize] -= observers;
            counts[belief as usize] += observers;
        }
    }

    /// Adds the status counts in `others` to these counts. The observers in `others` must have been counted here as
    /// `Unknown`, and are removed from that count.
    pub fn merge(&mut self, others: &Self) {
        for belief in [Belief::Alive, Belief::Suspect, Belief::Dead, Belief::Left] {
            self.shift(others.of(belief), Belief::Unknown, belief);
        }
    }

    /// Returns the counts without one observer that holds `belief`.
    pub fn without(mut self, belief: Belief) -> Self {
        self.0[belief as usize] -= 1;
        self
    }
}

impl Census {
    /// Creates the status counts of a cluster from those of each member, in node order.
    pub fn of(by_member: Vec<StatusCounts>) -> Self {
        Self { by_member }
    }

    /// Initializes the counts for a cluster of `nodes`. The first `present` nodes hold `belief` about each other, and
    /// all other pairs are `Unknown`.
    pub fn found(&mut self, nodes: usize, present: usize, belief: Belief) {
        self.by_member = vec![StatusCounts::unknown(nodes as u32); nodes];
        for status_counts in &mut self.by_member[..present] {
            status_counts.shift(present as u32, Belief::Unknown, belief);
        }
    }

    /// Adds a node that knows no member, and that no member knows.
    pub fn add_node(&mut self) {
        self.by_member.iter_mut().for_each(|status_counts| status_counts.0[Belief::Unknown as usize] += 1);
        self.by_member.push(StatusCounts::unknown(self.by_member.len() as u32 + 1));
    }

    /// Records that one observer changed its belief about `subject` from `held` to `belief`.
    #[inline]
    pub fn change(&mut self, subject: NodeId, held: Belief, belief: Belief) {
        self.by_member[subject.index()].shift(1, held, belief);
    }

    /// Returns the status counts of each node, in node order.
    pub fn by_member(&self) -> &[StatusCounts] {
        &self.by_member
    }
}
