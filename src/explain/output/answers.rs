//! The history of the nodes' answers to a question. Times are in microseconds.

use super::NodeAnswer;
use crate::protocol::{Belief, NodeId};
use serde::Serialize;

/// The history of each node's [`NodeAnswer`], such as whether it has an update, after an action. A later action that
/// concerns the same update or write continues the record.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct AnswerRecord {
    /// When the record begins.
    pub start: f64,
    /// The protocol's gossip interval, if updates spread in rounds.
    pub round: Option<f64>,
    /// How many earlier changes are left out, because they were not requested or are no longer kept.
    pub skipped: u32,
    /// Each node's state before the first of `changes`. Empty above 250 nodes.
    pub initial: Vec<NodeAnswer>,
    /// The changes, in the order in which they happened. Empty above 250 nodes.
    pub changes: Vec<AnswerChange>,
    /// The number of informed nodes over time. Of samples that follow each other closely, only the last is kept.
    pub counts: Vec<AnswerCount>,
}

impl AnswerRecord {
    /// Returns the record with only the last count of each round, and without `initial` and `changes`.
    /// If the protocol has no rounds, only the latest count is left.
    pub fn by_round(mut self) -> Self {
        self.skip(self.changes.len());
        let round_of = |count: &AnswerCount| self.round.map(|round| ((count.at - self.start) / round).ceil());
        let rounds = self.counts.chunk_by(|a, b| round_of(a) == round_of(b));
        Self { counts: rounds.filter_map(<[_]>::last).copied().collect(), initial: Vec::new(), ..self }
    }

    /// Applies the oldest `changes` changes to `initial`, and drops them.
    pub(crate) fn skip(&mut self, changes: usize) {
        for change in self.changes.drain(..changes.min(self.changes.len())) {
            self.initial[change.node.index()] = change.answer;
            self.skipped += 1;
        }
    }
}

/// A change in one node's [`NodeAnswer`], as when it receives the tracked update or notices a crash.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct AnswerChange {
    /// The time of the change.
    pub at: f64,
    /// The node that changed.
    pub node: NodeId,
    /// The node's new state, such as `Yes` once it has the tracked update or belief.
    pub answer: NodeAnswer,
    /// The member whose status changed in the node's view, or the leader that the node now follows.
    pub subject: Option<NodeId>,
    /// The status that the node now holds for that member.
    pub belief: Option<Belief>,
    /// The cause of the change.
    pub trigger: Trigger,
}

/// The cause of an [`AnswerChange`], such as a message or a timer.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "AnswerTrigger"))]
#[serde(tag = "type", rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Trigger {
    /// The node handled a message. `sent` is the time at which the successful transmission began.
    #[non_exhaustive]
    Message { from: NodeId, kind: u8, sent: f64 },
    /// One of the node's timers fired.
    #[non_exhaustive]
    Timer { id: String },
    /// The node's connection to `peer` was refused or reset, or timed out.
    #[non_exhaustive]
    Disconnect { peer: NodeId },
    /// The command with this index ran.
    #[non_exhaustive]
    Command { index: u32 },
    /// The cause lies outside the node, as when the leader that it follows has stepped down.
    Elsewhere,
}

/// How many nodes have the tracked update or belief (`yes`), are partway there (`doubt`), and are asked (`total`), from
/// time `at` on.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct AnswerCount {
    pub at: f64,
    pub yes: u32,
    pub doubt: u32,
    pub total: u32,
}

/// How many messages were sent, and how many times a node gained the tracked update or belief.
#[derive(Clone, Copy, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MessageCount {
    /// The messages that were sent until the latest of those gains.
    pub sent: u32,
    /// The number of gains.
    pub news: u32,
    /// The messages that were sent until the latest gain or, if that is later, until a node last stopped spreading.
    pub sent_until_stop: u32,
}
