//! Follows a node's belief back to its causes, through the events of a traced replay.

mod chain;
mod evidence;
mod selection;

pub use crate::observe::event::{Delivery, TraceAttempt};
pub(crate) use chain::Chain;
pub(crate) use selection::{Outcomes, Selection};
pub use selection::{TraceEvent, TraceMessage};

use crate::protocol::{Belief, NodeId, Update};
use serde::Serialize;

/// What a belief is about.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum About {
    /// Whether this node is alive.
    Node(NodeId),
    /// The value that the given node writes. Node 0 stands for the value that all nodes share.
    Value(NodeId),
    /// The row of the node's state with this key.
    State(String),
}

/// One thing that a node believes.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Claim {
    /// The node that holds the belief.
    pub node: NodeId,
    /// The subject of the belief.
    pub about: About,
    /// The member status, if the claim is about a node.
    pub belief: Option<Belief>,
    /// The row's label, if the claim is about a state row.
    pub label: String,
    /// The row's value, or the name of the update that the node holds (or lacks, if `stale` is set).
    pub value: String,
    /// Whether the node lacks the newest update, or holds the wrong status for a member.
    pub stale: bool,
    #[serde(skip)]
    pub(crate) update: Update,
    #[serde(skip)]
    pub(crate) is_data: bool,
}
