//! Joins, leaves and manual failovers that take several steps.

use super::Intent;
use crate::ids::NodeId;

/// One node's view of the joins, leaves and manual failovers that are under way.
#[allow(unused_variables)]
pub trait MembershipChanges {
    /// Returns whether this node's ring includes `member`, if nodes learn of a join by gossiping their rings.
    fn ring_includes(&self, member: NodeId) -> Option<bool> {
        None
    }

    /// Returns the node that assigns the shares of the ring, if one must commit each join.
    fn claimant(&self) -> Option<NodeId> {
        None
    }

    /// Returns what this node's ring says about the join of `joiner`, if a claimant must commit each join.
    fn join_plan(&self, joiner: NodeId) -> Option<JoinPlan> {
        None
    }

    /// Returns what the committed leave of `subject` is still waiting for, as this node sees it. Only for protocols in
    /// which the members must agree to a leave.
    fn pending_leave(&self, subject: NodeId) -> Option<PendingLeave> {
        None
    }

    /// Returns how far a staged leave or a manual failover of `subject` has progressed, as this node sees it. Returns
    /// `None` if the protocol does not report that.
    fn command_phase(&self, intent: Intent, subject: NodeId) -> Option<CommandPhase> {
        None
    }

    /// If this node is joining and is stuck, returns the member from which it has requested data without success.
    fn missing_source(&self) -> Option<NodeId> {
        None
    }

    /// Returns the nodes whose joins are staged but not committed, and so hold up data transfers. Only the node that
    /// plans ring changes reports any.
    fn transfer_blockers(&self) -> Vec<NodeId> {
        Vec::new()
    }
}

/// Stands in for a node that reports no changes.
impl MembershipChanges for () {}

/// The progress of an operator's command, such as a staged leave, as one node sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum CommandPhase {
    /// The node does not know of the command, or has abandoned it.
    Absent,
    /// The command is waiting for a commit.
    Staged,
    /// The command is being carried out.
    Active,
}

/// What a node's departure is still waiting for after it has been committed, as one node sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct PendingLeave {
    /// The members that have yet to agree to the leave.
    pub members: Vec<NodeId>,
    /// The nodes that have yet to receive data. Only the leaving node's list is used.
    pub recipients: Vec<NodeId>,
    /// Whether the leave is blocked by another staged change that has not been committed.
    pub needs_commit: bool,
}

/// What one node's ring says about a join that every member must see before it can be committed.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct JoinPlan {
    /// The number of members that must have seen the join.
    pub required: u32,
    /// How many of them are known to have seen it, until it is committed.
    pub confirmed: u32,
    /// Whether the join is committed.
    pub is_committed: bool,
    /// The fraction of the ring that the joining node will own after the planned transfers.
    pub share: f64,
}
