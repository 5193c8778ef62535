//! The types of the [`Narrative`] report. Times are in microseconds.

use crate::explain::output::{MessageCount, NodeAnswer};
use crate::explain::timers::RunningTimer;
use crate::protocol::{Belief, NodeId};
use crate::report::Count;
use serde::Serialize;

/// A step-by-step explanation of how the cluster reacted to an action.
///
/// Every part is timestamped, so the narrative can also be drawn as of any earlier moment.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Narrative {
    /// At most six steps, in order of time. The first is the action.
    pub steps: Vec<NarrativeStep>,
    /// The relevant messages, in order of arrival. Empty above 60 nodes.
    pub arrows: Vec<NarrativeArrow>,
    /// The messages that first told each node of a join or a restart, where the causes in `arrows` are only the
    /// replies to the checks that followed.
    pub introductions: Vec<NarrativeArrow>,
    /// The heartbeats that restarted one of the `timers`. Empty above 12 nodes.
    pub heartbeats: Vec<NarrativeArrow>,
    /// The changes that nodes made because of their own timers or lost connections. Empty above 60 nodes.
    pub findings: Vec<Finding>,
    /// The timers that the cluster's reaction has to wait for. Empty above 24 nodes.
    pub timers: Vec<NarrativeTimer>,
    /// The nodes' counts of votes, acks and the like. Empty above 24 nodes.
    pub tallies: Vec<NarrativeTally>,
    /// The length of a round, if an update or an average spreads in rounds.
    pub round: Option<f64>,
    /// The message counts from the start of tracking until the last time that a node was informed.
    pub messages: MessageCount,
    /// The largest error of an estimate, at the action and after each round.
    pub errors: Vec<f64>,
    /// How many nodes were informed, and how many were asked, at the moment when the cluster finished reacting.
    pub final_count: Option<[u32; 2]>,
    /// The last uninformed node, if the wait for all nodes ended because that node crashed or left.
    pub dropout: Option<NodeId>,
    /// When a majority of the voting servers had the update, or the time of the action if that is later.
    pub majority_at: Option<f64>,
    /// The nodes that serve a client's request in place of a replica, and since when. Empty above 24 nodes.
    pub stand_ins: Vec<(NodeId, f64)>,
}

/// One step of a [`Narrative`].
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NarrativeStep {
    pub id: NarrativeStepId,
    /// When the step's first message is sent.
    pub since: f64,
    /// When the step is complete.
    pub at: f64,
    /// The node at which the step happens.
    pub node: NodeId,
    /// The node that the step is about, or 0.
    pub peer: NodeId,
    /// The sender of the message that completes the step, or 0.
    pub from: NodeId,
    /// The kind of the message that completes the step.
    pub kind: Option<u8>,
    /// What `node` then believes about `peer`.
    pub belief: Option<Belief>,
    /// The other nodes that take part, such as helpers or voters.
    pub nodes: Vec<NodeId>,
    /// How many events the step summarizes.
    pub count: u32,
    /// The count that the step's tally must reach, such as a quorum.
    pub needed: u32,
    /// The label of the timer that expired, or that made the sender begin the step.
    pub timer: Option<String>,
    /// The length of the timeout that the step is about.
    pub timeout: Option<f64>,
    /// If `node` pulled an update from `from`, the kind of its request. Unset in a cluster too large to trace.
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
    /// The first node receives an update. If the sender's own copy was uncommitted until then, `peer` is the sender.
    FirstTold,
    /// A node changes its view of a peer, in a way that no more specific variant describes.
    Noticed,
    /// A direct probe fails, as do the indirect probes through the helpers in `nodes`.
    ProbeFailed,
    /// A node's own message gets no reply in time.
    Unanswered,
    /// A peer is silent for too long.
    Silence,
    /// φ reaches its threshold.
    Phi,
    ConnectionClosed,
    ConnectionRefused,
    /// A suspicion has reached `count` of the `needed` nodes.
    SuspicionSpread,
    /// Confirmations by `nodes` shorten a suspicion to `timeout`.
    Confirmed,
    /// A suspicion times out. If a confirmation ended it at once, `nodes` lists all nodes that confirmed it.
    SuspicionExpired,
    /// Failure reports reach a majority.
    Reported,
    /// `count` nodes learn that a master was declared dead, and refuse clients.
    VerdictSpread,
    /// A leader or master stops serving on its own timer.
    SteppedDown,
    /// A master learns that another node now owns its keys, and becomes a replica.
    Demoted,
    /// A demoted master reaches a majority again, by contacting `nodes`, and accepts clients.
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
    /// The first of a coordinator's requests to the replicas in `nodes` arrives or fails.
    Asked,
    /// Hints are kept for `nodes`, the last of them by `node`.
    Hinted,
    /// A coordinator has received enough replies for a quorum.
    Quorum,
    /// The client receives its result.
    Replied,
    HandedOff,
    ReadRepaired,
    /// Anti-entropy brings a write or an update.
    Repaired,
    /// The last node is informed or, if the cluster is stuck, the last node that can be.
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
    /// Another member learns of the added node.
    Introduced,
    /// The added node hears that its staged join is committed.
    Committed,
    /// The added node begins to serve a part of the ring.
    TookRanges,
    /// The added node `peer` tells the first member that it is here.
    Announced,
    /// A second node declares a silent peer dead because its own timer expired, not because it was told.
    OwnVerdict,
}

/// A message that a [`Narrative`] draws as an arrow.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NarrativeArrow {
    pub from: NodeId,
    pub to: NodeId,
    pub kind: u8,
    pub sent: f64,
    /// When the message is handled, or would have arrived.
    pub arrives: f64,
    /// The delivery outcome: a [`Fate`](crate::observe::Fate) as a number.
    pub fate: u8,
    pub role: ArrowRole,
    /// The state that the message moves its receiver to or toward, such as `Yes` for having the tracked update.
    pub answer: Option<NodeAnswer>,
    /// The node that the message's membership update or hint is about.
    pub subject: Option<NodeId>,
    /// What the receiver then believes about `subject`.
    pub belief: Option<Belief>,
    /// The status that the message itself gives for `subject`. Known only if `belief` is suspect or dead, or
    /// if the receiver refutes it.
    pub claim: Option<Belief>,
    /// The nodes whose confirmations of a suspicion the message carries.
    pub accusers: Vec<NodeId>,
    /// The heartbeat counter that the message carries for `subject`. Set only in [`Narrative::heartbeats`].
    pub counter: Option<u32>,
    /// Under a merge rule, the items that the receiver lacked, or the change of its counter, such as "+2".
    pub news: Vec<String>,
    /// Whether the receiver is the first node to learn of the tracked event, such as a crash.
    pub is_first: bool,
    /// Whether the message belongs to an earlier write that is still in progress during the read being explained.
    pub is_of_earlier_write: bool,
    /// The kind of step that the message completes or counts toward.
    pub step: Option<NarrativeStepId>,
    /// When to stop showing the message.
    pub until: Option<f64>,
}

/// Why a message matters, from the most important reason to the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ArrowRole {
    /// The message counts toward a tally, such as a quorum.
    Counted,
    /// The message informs its receiver or otherwise changes its [`NodeAnswer`], or makes it store a hint.
    Cause,
    /// The message only leads up to a change, as a request or a lost probe does.
    LeadUp,
}

/// A change at a node that was caused by its own timer or a lost connection, rather than by a message.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "OwnFinding"))]
#[non_exhaustive]
pub struct Finding {
    pub node: NodeId,
    pub at: f64,
    /// When a later change at the node replaces this one.
    pub until: Option<f64>,
    #[cfg_attr(test, ts(type = "'timer' | 'disconnect'"))]
    pub kind: &'static str,
    /// The node's new state with respect to the tracked event, such as `Doubt` for a suspicion, if that state changed.
    pub answer: Option<NodeAnswer>,
    /// Whether this node was the first to detect the fault.
    pub is_first: bool,
}

/// A node's timer, during a period in which its deadline does not change.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NarrativeTimer {
    pub node: NodeId,
    pub since: f64,
    pub until: Option<f64>,
    pub timer: RunningTimer,
    /// If the timer waits for a numbered heartbeat, the highest number that `node` has received, or 0.
    pub heartbeat: Option<u32>,
}

/// A node's tally, such as its votes or acks, during a period in which it does not change.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NarrativeTally {
    pub node: NodeId,
    pub since: f64,
    pub until: Option<f64>,
    pub tally: Count,
}
