//! The facts from which the engine decides which [rule](crate::engine::reports::questions::Rule) holds in a run.

use crate::names::NodeId;
use crate::time::Duration;

/// The mechanisms that a protocol uses under its current settings. The default claims none.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Mechanisms {
    /// How many random peers each node asks for rumors in every round.
    pub pull_fanout: Option<u32>,
    /// Whether those requests also carry the sender's own rumors.
    pub is_push_pull: bool,
    /// If membership follows memberlist's rules, how many times a node sends each membership update at most.
    pub retransmit_limit: Option<u32>,
    /// Whether confirmations shorten a suspicion's timeout, as in Lifeguard.
    pub has_confirmations: bool,
    /// If updates spread by gossip, for how long it still goes to a member that was marked dead.
    pub(crate) gossip_to_the_dead: Option<Duration>,
    /// The configured seed nodes, if an added node uses its contact in their place.
    pub seeds: Option<Vec<NodeId>>,
}

/// What one node's ring says about a join that every member must see before it can be committed.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct JoinPlan {
    /// The node that assigns the shares of the ring.
    pub claimant: NodeId,
    /// The number of members that must have seen the join.
    pub required: u32,
    /// How many of them are known to have seen it, until it is committed.
    pub confirmed: u32,
    /// Whether the join is committed.
    pub is_committed: bool,
    /// The fraction of the ring that the joining node will own after the planned transfers.
    pub share: f64,
}
