//! The parts of a report that exist only under a merge rule.

use crate::protocol::NodeId;
use serde::Serialize;

/// The writes that a node must have under a merge rule in order to be counted.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MergedWrites {
    /// The number of writes, including removals.
    pub count: u32,
    /// How many of them are lost, because a writer restarted without its data and reused their versions.
    pub lost: u32,
    /// The writes in order. Empty if there are more than four, or if one is a removal.
    pub writes: Vec<MergedWrite>,
    /// Whether the value keeps all of these writes. Otherwise one of them may replace another.
    pub keeps_all: bool,
    /// Whether the value is a counter.
    pub is_counter: bool,
    /// The counter's value, once all live nodes have the same writes.
    pub total: Option<i32>,
}

/// One write under a merge rule.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MergedWrite {
    /// The time of the write, in microseconds.
    pub at: f64,
    /// The writer.
    pub node: NodeId,
    /// The write's text or letter, or "+1" for a counter.
    pub name: String,
}
