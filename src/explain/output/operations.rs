//! The progress of a rolling restart or a service lookup, until the next command. Times are in microseconds.

use crate::protocol::NodeId;
use crate::report::LookupResult;
use serde::Serialize;

/// What a rolling restart has done so far.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct RollingProgress {
    /// When the first node was stopped.
    pub start: f64,
    /// When the last node starts again.
    pub end: f64,
    /// The time from one batch to the next.
    pub gap: f64,
    /// How many nodes are to be restarted.
    pub total: u32,
    /// How many of them have had their turn.
    pub restarted: u32,
    /// The latest of those.
    pub latest: NodeId,
    /// The nodes that were marked dead while they were up, by the rule of the metric `false_positives`.
    pub victims: Vec<NodeId>,
    /// Whether the restarts are over and had victims, all of which every running node now considers alive.
    pub has_recovered: bool,
}

/// One node's service lookup.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Lookup {
    /// The node that asks.
    pub node: NodeId,
    /// The number of the service. If the command names none, it is unset until a server has answered.
    pub service: Option<u32>,
    /// The requests and replies so far, in order of departure. Only a recorded run has them, while they are recent.
    pub messages: Vec<LookupMessage>,
    /// The server's answer, from the moment when it is sent.
    pub result: Option<LookupResult>,
    /// When the result reached the node.
    pub end: Option<f64>,
}

/// A request or a reply of a [`Lookup`].
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct LookupMessage {
    pub from: NodeId,
    pub to: NodeId,
    pub kind: u8,
    pub sent: f64,
    pub arrives: f64,
    /// The delivery outcome: a [`Fate`](crate::observe::Fate) as a number.
    pub fate: u8,
    pub is_reply: bool,
}
