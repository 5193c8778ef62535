//! A node's pending timeouts, and the replies or votes that it is collecting.

use crate::ids::NodeId;
use crate::time::Duration;
use serde::Serialize;

/// A node's pending timeouts, and the replies or votes that it is counting.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Progress {
    /// The timeouts that the node is still waiting on. The engine adds suspicion timeouts and periodic timers.
    pub waits: Vec<Wait>,
    /// The replies or votes that the node is counting.
    pub tallies: Vec<Count>,
}

/// A running timer.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Wait {
    /// The timer's display name, from which [`default_id`](super::default_id) derives its ID.
    pub label: &'static str,
    /// The node that the timer is about, or 0 for none.
    pub subject: NodeId,
    /// The timer's full duration.
    pub length: Duration,
    /// The time left. With `None`, the engine takes it from the latest [`Alarm`](crate::protocol::Alarm) with this
    /// label.
    pub left: Option<Duration>,
}

/// The replies or votes that a node has collected, and the number that it needs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Count {
    /// The ID of what is counted, in kebab case, such as `acks`.
    pub id: &'static str,
    /// The display name.
    pub label: &'static str,
    /// The node that the count is about, or 0 for none.
    pub subject: NodeId,
    /// The nodes whose replies or votes have been received.
    pub nodes: Vec<NodeId>,
    /// The number of replies or votes required.
    pub needed: u32,
    /// For a store's quorum, the node that accepted the client's request, and the request's ID at that node.
    #[serde(skip)]
    pub(crate) request: Option<(NodeId, u32)>,
}

impl Progress {
    /// Returns a report of these timers and tallies.
    pub fn new(waits: impl IntoIterator<Item = Wait>, tallies: impl IntoIterator<Item = Count>) -> Self {
        Self { waits: waits.into_iter().collect(), tallies: tallies.into_iter().collect() }
    }
}

impl Wait {
    /// Describes a timeout whose remaining time, `left`, the protocol tracks itself.
    pub fn new(label: &'static str, subject: NodeId, length: Duration, left: Duration) -> Self {
        Self { label, subject, length, left: Some(left) }
    }

    /// Returns a timer that has run for `elapsed`.
    pub(crate) fn running(label: &'static str, subject: NodeId, length: Duration, elapsed: Duration) -> Self {
        Self::new(label, subject, length, Duration::from_micros(length.micros().saturating_sub(elapsed.micros())))
    }

    /// Describes a timeout that was set with `Context::set_timer`, whose remaining time the engine looks up. Such
    /// timers cannot be canceled, so report only those that the node is still waiting on.
    pub fn alarm(label: &'static str, subject: NodeId, length: Duration) -> Self {
        Self { label, subject, length, left: None }
    }
}

impl Count {
    /// Creates a count of the replies or votes from `nodes`, of which `needed` are required.
    pub fn new(id: &'static str, label: &'static str, nodes: Vec<NodeId>, needed: u32) -> Self {
        Self { id, label, subject: NodeId::NOBODY, nodes, needed, request: None }
    }

    /// Returns the tally of a store's read or write quorum.
    pub(crate) fn quorum(request: (NodeId, u32), is_write: bool, nodes: &[NodeId], needed: usize) -> Self {
        let (id, label) = if is_write { ("acks", "Acks") } else { ("replies", "Replies") };
        Self { request: Some(request), ..Self::new(id, label, nodes.to_vec(), needed as u32) }
    }

    pub(crate) fn is_complete(&self) -> bool {
        self.nodes.len() >= self.needed as usize
    }

    /// Sets the node that the replies or votes are about.
    pub fn about(self, subject: NodeId) -> Self {
        Self { subject, ..self }
    }
}
