//! The types of the [`Narrative`] report. Times are in microseconds.

use crate::engine::reports::RunningTimer;
use crate::engine::reports::questions::NodeAnswer;
use crate::protocol::{Belief, NodeId};
use crate::report::Count;
use serde::Serialize;

/// How a question came to its answer. Each part has its times, so it can also be drawn at any earlier moment.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Narrative {
    /// At most six, in order of time. The first is the action.
    pub steps: Vec<NarrativeStep>,
    /// In order of arrival. Empty above 60 nodes.
    pub arrows: Vec<NarrativeArrow>,
    /// What nodes found out for themselves. Empty above 60 nodes.
    pub findings: Vec<Finding>,
    /// The timers that the answer waits for. Empty above 24 nodes.
    pub timers: Vec<NarrativeTimer>,
    /// What the steps count. Empty above 24 nodes.
    pub tallies: Vec<NarrativeTally>,
    /// The length of a round, if an update or an average spreads in rounds.
    pub round: Option<f64>,
    /// The messages from the start of the record to the latest node's yes.
    pub messages: MessageCount,
    /// The largest error of an estimate, at the action and after each round.
    pub errors: Vec<f64>,
    /// The question's `informed` and `total` at the moment when it was answered.
    pub final_count: Option<[u32; 2]>,
    /// The last node to lack the answer, if it ended the question by crashing or leaving.
    pub dropout: Option<NodeId>,
    /// When a majority of the voting servers had the update, or the action if that came later.
    pub majority_at: Option<f64>,
}

/// How many messages were sent, and how many of them brought news.
#[derive(Clone, Copy, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MessageCount {
    pub sent: u32,
    pub news: u32,
}

/// A stage on the way to the answer.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NarrativeStep {
    pub id: NarrativeStepId,
    /// When its first message leaves.
    pub since: f64,
    /// When it is complete.
    pub at: f64,
    /// Where it happens.
    pub node: NodeId,
    /// The node that it is about, or 0.
    pub peer: NodeId,
    /// The sender of the message that completes it, or 0.
    pub from: NodeId,
    /// That message's kind.
    pub kind: Option<u8>,
    /// What `node` then believes about `peer`.
    pub belief: Option<Belief>,
    /// The others that take part, such as helpers or voters.
    pub nodes: Vec<NodeId>,
    /// How many events it stands for.
    pub count: u32,
    /// How many its tally needs.
    pub needed: u32,
    /// The label of the sender's timer that began it, or that ran out.
    pub timer: Option<String>,
    /// The length of the timeout that it is about.
    pub timeout: Option<f64>,
    /// If `node` pulled an update from `from`, the kind of its request. Unset above 24 nodes.
    pub request: Option<u8>,
}

/// What happens in a [`NarrativeStep`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum NarrativeStepId {
    #[default]
    Action,
    /// The first node gets an update. If the sender's own copy was pending until then, that is the `peer`.
    FirstTold,
    /// A node changes its mind about a peer, by none of the mechanisms below.
    Noticed,
    /// A probe fails, also through the helpers in `nodes`.
    ProbeFailed,
    /// A node's own message gets no reply in time.
    Unanswered,
    /// A peer is silent for too long.
    Silence,
    /// φ reaches its threshold.
    Phi,
    ConnectionClosed,
    ConnectionRefused,
    /// `count` of the `needed` nodes have a suspicion.
    SuspicionSpread,
    /// Confirmations by `nodes` shorten a suspicion to `timeout`.
    Confirmed,
    /// If a confirmation ended it at once, `nodes` are all that confirmed it.
    SuspicionExpired,
    /// Failure reports reach a majority.
    Reported,
    /// `count` nodes are told of a verdict, and refuse clients.
    VerdictSpread,
    /// A leader or master stops serving on its own timer.
    SteppedDown,
    /// A master hears that another has its keys, and becomes a replica.
    Demoted,
    /// That node reaches a majority again, now with `nodes`, and accepts clients.
    Rejoined,
    ElectionTimeout,
    VoteRefused,
    Elected,
    /// A message from a node that has started or resumed arrives, and leads to the next step.
    FirstMessage,
    /// A message crosses a healed partition, and leads to the first change.
    Crossed,
    /// A message that TCP had held since before the heal arrives.
    Resent,
    /// A node hears that it is suspected or dead, and raises its incarnation.
    Refuted,
    /// A node hears from `nodes` that a peer is alive, and checks with the peer itself.
    Verified,
    /// A peer replies to a node's own message of this `kind`, so the node marks it alive.
    Answered,
    /// A server hears that `peer` leads.
    Followed,
    /// A request is passed on to its coordinator.
    Forwarded,
    /// A coordinator has read the versions that its write will replace.
    ReadFirst,
    /// The first of a coordinator's requests to `nodes` arrives or fails.
    Asked,
    /// Hints are kept for `nodes`, the last of them by `node`.
    Hinted,
    /// A coordinator has counted enough answers.
    Quorum,
    /// The client has its result.
    Replied,
    HandedOff,
    ReadRepaired,
    /// Anti-entropy brings a write or an update.
    Repaired,
    /// The last node answers, or the last that can.
    Settled,
    /// A cut link stops a message of this `kind` from `node` to `peer`.
    Blocked,
    /// A node has no ack from `peer`, and asks the helpers in `nodes` to probe it.
    HelpersAsked,
    /// The helper `from` brings back the ack of `peer` in time.
    AckRelayed,
    /// The heartbeats of `peer` have kept reaching `node` around a cut link.
    Tolerated,
    /// The first member lists the added node `peer` as alive.
    Admitted,
    /// The news of that node reaches another member.
    Introduced,
    /// The added node hears that its staged join is committed.
    Committed,
    /// The added node begins to serve a part of the ring.
    TookRanges,
}

/// A message that matters to the answer.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NarrativeArrow {
    pub from: NodeId,
    pub to: NodeId,
    pub kind: u8,
    pub sent: f64,
    /// When it is handled, or would have arrived.
    pub arrives: f64,
    /// A [`Fate`](crate::observe::Fate).
    pub fate: u8,
    pub role: ArrowRole,
    /// The answer that it brings, or counts toward.
    pub answer: Option<NodeAnswer>,
    /// The node that its news or hint is about.
    pub subject: Option<NodeId>,
    /// What its receiver then believes about that node.
    pub belief: Option<Belief>,
    /// What the message itself says of that node. Known only where `belief` is suspect or dead.
    pub claim: Option<Belief>,
    /// Whose confirmations of a suspicion it brings.
    pub accusers: Vec<NodeId>,
    /// Whether its receiver is the first node to believe what the question asks.
    pub is_first: bool,
    /// Whether it belongs to a write that is still under way during the question's read.
    pub is_of_earlier_write: bool,
    /// The kind of step that it completes or counts in.
    pub step: Option<NarrativeStepId>,
    /// When it stops mattering.
    pub until: Option<f64>,
}

/// Why a message matters, from the most important reason to the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ArrowRole {
    /// A tally counts it.
    Counted,
    /// It changes its receiver's answer, or leaves a hint.
    Cause,
    /// It leads to a cause, as a request or a lost probe does.
    LeadUp,
}

/// A change that no message brought.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "OwnFinding"))]
#[non_exhaustive]
pub struct Finding {
    pub node: NodeId,
    pub at: f64,
    /// When the node changes again.
    pub until: Option<f64>,
    #[cfg_attr(test, ts(type = "'timer' | 'disconnect'"))]
    pub kind: &'static str,
    /// Its new answer, if that changed.
    pub answer: Option<NodeAnswer>,
    /// Whether no node found this out earlier.
    pub is_first: bool,
}

/// A node's timer, for as long as its end stays the same.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NarrativeTimer {
    pub node: NodeId,
    pub since: f64,
    pub until: Option<f64>,
    pub timer: RunningTimer,
}

/// A node's tally, for as long as it stays the same.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NarrativeTally {
    pub node: NodeId,
    pub since: f64,
    pub until: Option<f64>,
    pub tally: Count,
}
