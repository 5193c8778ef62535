//! The types of the [`Questions`] report. Times are in microseconds.

mod answers;
mod details;
mod merge;
mod operations;
mod rule;

pub use answers::{AnswerChange, AnswerCount, AnswerRecord, MessageCount, Trigger};
pub use details::{
    Awareness, Donor, Gap, GapKind, JoinCommit, Mistakes, Newcomer, OutageCause, QuestionLink, SeriesCommand,
    StoreRing, StoreWrite, UnusedLink,
};
pub use merge::{MergedWrite, MergedWrites};
pub use operations::{Lookup, LookupMessage, RollingProgress};
pub use rule::Rule;

use crate::protocol::NodeId;
use crate::report::{Reason, RequestStatus, Services, Unavailability};
use serde::Serialize;

/// The cluster's progress after the latest actions. See the [module documentation](super) for the terms.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Questions {
    /// The progress after each of at most two actions, the newest first.
    pub questions: Vec<ActionQuestion>,
    /// The nodes' replies to the latest command, if it is protocol-specific and not a request to a store.
    pub replies: Vec<Reply>,
    /// The running nodes that consider themselves leader.
    pub leaders: Vec<NodeId>,
    /// A `[follower, leader]` pair for each running node that considers another node the leader.
    pub followers: Vec<[NodeId; 2]>,
    /// The distinct reasons for which running nodes refuse clients.
    #[cfg_attr(test, ts(inline))]
    pub unavailability: Vec<Unavailability>,
    /// The services that the nodes run, if the protocol has any.
    pub services: Option<Services>,
    /// The latest command's progress, if it is a service lookup at one node.
    pub lookup: Option<Lookup>,
    /// The latest command's progress, if it is a rolling restart of probing nodes, with no partition or pause.
    pub rolling: Option<RollingProgress>,
    /// The nodes that take longer to handle a message than the rest. `None` if that raises no question in this protocol.
    pub slow_nodes: Option<Vec<NodeId>>,
    /// The hash ring, in a store with at most 15 nodes.
    pub ring: Option<StoreRing>,
    /// The rule that explains the reaction to the latest action, or why nodes refuse clients.
    pub rule: Option<Rule>,
    /// Whether any action can set `rule` under the current settings.
    pub has_rules: bool,
}

/// A node's reply to a command.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct Reply {
    pub at: f64,
    pub node: NodeId,
    pub text: String,
}

/// A condition that is tracked after an action, such as "who has the update?", and the cluster's progress toward it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ActionQuestion {
    /// The index of the command that last raised the question. It is -1 for a question that exists from the start, and
    /// lower for a write in a recording of real nodes.
    pub id: i32,
    /// The condition that is checked at each node. `left` turns into `leader` if the leave costs the quorum.
    pub kind: QuestionKind,
    /// The kind of action that raised the question.
    pub action: QuestionAction,
    /// The text of the command that raised the question.
    pub command: String,
    /// The nodes that the action affected, including those of the commands in `series`. A node that was later restarted
    /// or killed may be left out.
    pub subjects: Vec<NodeId>,
    /// The time of the action.
    pub start: f64,
    /// When the cluster converged. If convergence was lost by `aftermath_end`, this is when it was regained. Set if and
    /// only if `state` is `answered`.
    pub end: Option<f64>,
    /// The time of the action plus the protocol's failure detection time. Until then, a timeout can still undo
    /// convergence.
    pub aftermath_end: f64,
    /// The latest periods in which convergence was lost again, but which did not move `end`, because they began after
    /// `aftermath_end` or with another command.
    pub relapses: Vec<Relapse>,
    /// The outcome of an action that has no duration to measure, such as a refused write.
    pub outcome: Option<QuestionOutcome>,
    /// The number of per-node changes so far in the question's history, the [`AnswerRecord`].
    pub revision: u32,
    /// The arrows, findings and tallies from before this time belong to a finished picture: a later command found the
    /// question answered or stuck. It is 0 if no command has.
    pub cleared_before: f64,
    /// The nodes in `subjects` that no live node monitors.
    pub unwatched: Vec<NodeId>,
    /// Whether the cluster is still converging, has converged, or is stuck.
    pub state: QuestionState,
    /// Why the cluster will never converge. Until it has converged, either this or `waiting` is set.
    pub reason: Option<Reason>,
    /// What the cluster is waiting for.
    pub waiting: Option<Waiting>,
    /// For each node, whether the tracked condition holds there.
    #[serde(skip_serializing)]
    #[cfg_attr(test, ts(type = "Uint8Array"))]
    pub answers: Vec<NodeAnswer>,
    /// The number of nodes at which the tracked condition holds, such as those that have the update. If `kind` is
    /// `service`, the number of shards that are served.
    pub yes: u32,
    /// The count in `yes`, minus the nodes that have not learned of this particular crash, leave or return.
    pub informed: u32,
    /// What each node knows of the crash, leave or return. Set only for nodes whose entry in `answers` would mislead on
    /// its own, and empty if there are none.
    pub awareness: Vec<Option<Awareness>>,
    /// If `kind` is `members`, two counts per node: the running nodes that it considers alive, and those that it
    /// should. Both counts include the node itself. Empty above 60 nodes.
    pub sees: Vec<[u32; 2]>,
    /// If `kind` is `split`, the nodes on other sides that each node considers dead. Empty above 60 nodes.
    pub considered_dead: Vec<Vec<NodeId>>,
    /// After a heal, join, restart or resume, what each node still believes wrongly. Empty above 60 nodes.
    pub mistakes: Vec<Mistakes>,
    /// If `reason` is `no-majority` and there are several datacenters, those that cannot elect a leader, numbered from
    /// 1.
    pub leaderless: Vec<u32>,
    /// The number of nodes that are only partway there, for example with a suspicion. See [`NodeAnswer::Doubt`].
    pub doubt: u32,
    /// The value that the count `yes` must reach, such as the number of nodes that should get the update.
    pub total: u32,
    /// The plural noun for what is counted, such as "nodes" or "shards".
    pub noun: &'static str,
    /// Each node's index in `sides`. Empty unless the network is partitioned.
    #[serde(skip_serializing)]
    #[cfg_attr(test, ts(type = "Uint16Array"))]
    pub side_of: Vec<u16>,
    /// The sides of the partition, ordered by their lowest node. Empty unless the network is partitioned.
    pub sides: Vec<QuestionSide>,
    /// The name of the update, the item that was written or removed, or the number that a node was given.
    pub value: Option<String>,
    /// Whether the action removed `value`, so that `yes` counts the nodes that have applied the removal.
    pub is_removal: bool,
    /// In an averaging protocol, the true average of the nodes' inputs.
    pub average: Option<f64>,
    /// The milestones on the way to convergence: the first event of each kind, in order of time.
    pub steps: Vec<QuestionStep>,
    /// In a store, the data under the current key.
    pub store: Option<StoreView>,
    /// The gap in the topology that keeps the update from the remaining nodes, if any. More specific than `reason` or
    /// `waiting`.
    pub gap: Option<Gap>,
    /// The link that was cut or restored, if the command named just one.
    pub link: Option<QuestionLink>,
    /// The node that was added.
    pub newcomer: Option<Newcomer>,
    /// The members that gave up ranges to `newcomer`, once it has joined, except those that were down. Empty beyond 60
    /// nodes, and if the members disagreed on the ring when the join began.
    pub donors: Vec<Donor>,
    /// If the same value was written at several nodes at once, the spread of that value from any of the writers. The
    /// outer question then tracks only the winning write. The nested `id` is not a command's index.
    pub rumor: Option<Box<ActionQuestion>>,
    /// If the question covers several consecutive kills or restarts, each of them in order. Otherwise empty.
    pub series: Vec<SeriesCommand>,
    /// Whether the action is a kill that caused no outage, and came while the previous action's update was still
    /// spreading.
    pub interrupts: bool,
    /// If the question tracks several writes, each of them in order. `value` is then unset, and a replica needs only
    /// the writes to its own keys.
    pub writes: Vec<StoreWrite>,
    /// Under a merge rule, the writes that the question tracks. `None` for a deletion.
    pub merge: Option<MergedWrites>,
    /// Once a rolling restart is over, the total length of its outages, if a leader or master was lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub downtime: Option<f64>,
    /// If `kind` is `service` or `leader`, the earlier fault whose outage was still going on at `start`. A partition
    /// stops being the cause at a heal, another partition, or the loss of a master or leader on the majority side.
    /// However, the cause is never later than the action from which a pending takeover is timed, which can be a repair.
    pub outage_cause: Option<OutageCause>,
    /// Whether the outage, or the first takeover in `steps`, has another cause than this action.
    pub has_other_cause: bool,
    /// Whether a node was told to write the update while it was paused, and has not done so.
    pub is_unwritten: bool,
    /// The update's version, if it is a single write of the value that all nodes share.
    pub version: Option<u32>,
}

/// A period in which the cluster, having converged, lost that state again.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Relapse {
    pub start: f64,
    /// When the cluster converged again. `None` while the relapse lasts.
    pub end: Option<f64>,
}

/// The outcome of an action that has no duration to measure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum QuestionOutcome {
    /// The write failed, and no node stored it.
    Refused,
    /// The nodes came back before any other node noticed that they were gone.
    Unnoticed,
    /// A manual failover timed out.
    TimedOut,
    /// The tracked condition already held before the action, or a rolling restart interrupted no leader or master.
    Unaffected,
}

/// The condition that is checked at each node after an action. The *subjects* are the nodes that the action affected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum QuestionKind {
    /// Does the node have the update?
    Update,
    /// Is the node's estimate within 1% of the average?
    Average,
    /// Has the node declared the crashed or paused nodes dead?
    Dead,
    /// Has the node stopped treating the nodes that were told to leave as members?
    Left,
    /// Does the node consider the nodes that the action affected alive?
    Back,
    /// Has the node declared the other sides of the partition dead?
    Split,
    /// Does the node consider every running node alive?
    Members,
    /// Does the node serve a shard?
    Service,
    /// Does the node have a leader?
    Leader,
    /// Does this replica have the write?
    Replicas,
}

/// The kind of action whose effect is tracked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum QuestionAction {
    Start,
    Inject,
    Remove,
    Write,
    Read,
    Kill,
    Restart,
    Pause,
    Resume,
    Partition,
    Isolate,
    Cut,
    Heal,
    Join,
    Leave,
    Rolling,
    Failover,
    Repair,
    /// Nodes were set to take longer per message than the rest.
    Slow,
    /// Slow nodes were set back to the usual speed.
    SpeedUp,
    /// A setting was changed. That is tracked only if it lets a stuck update spread again.
    Set,
}

/// Whether the cluster has converged after an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum QuestionState {
    /// The cluster has not converged yet, but waiting may help.
    Open,
    /// The cluster has converged.
    Answered,
    /// The cluster cannot converge without another action.
    Stuck,
}

/// Whether the tracked condition, such as having an update, holds at one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "AnswerName"))]
#[serde(rename_all = "lowercase")]
#[repr(u8)]
#[non_exhaustive]
pub enum NodeAnswer {
    /// The condition does not apply to this node.
    Unasked = 0,
    /// The condition does not hold at this node.
    No = 1,
    /// The node is partway there: it only suspects the affected nodes, knows about only some of them, knows that it has
    /// no leader, or has a write that no leader has accepted.
    Doubt = 2,
    /// The condition holds at this node.
    Yes = 3,
    /// The node is not running.
    Down = 4,
}

/// What a cluster is waiting for. The first six variants need an action from the user, so the question is stuck.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Waiting {
    /// Waiting for the partition to heal.
    Heal,
    /// Waiting for a paused node to resume.
    Resume,
    /// Waiting for a crashed node to restart.
    Restart,
    /// Waiting for a join, because some nodes never met, or no longer contact each other.
    Join,
    /// Waiting for a staged change to be committed.
    Commit,
    /// Waiting for packet loss to drop below 100%.
    Loss,
    /// Waiting for gossip to reach the remaining nodes.
    Gossip,
    /// Waiting for a probe or a heartbeat to time out.
    Detection,
    /// Waiting for a suspicion to time out.
    Suspicion,
    /// Waiting for nodes to contact peers that they considered dead.
    Reconnect,
    /// Waiting for a leader to be elected.
    Election,
    /// Waiting for a replica to take over.
    Failover,
    /// Waiting for nodes that refuse clients to accept them again.
    Rejoin,
    /// Waiting for nodes without a majority to stop serving.
    StepDown,
    /// Waiting for the reply to a client.
    Client,
    /// Waiting for a hint to be delivered.
    Handoff,
    /// Waiting for read repair or anti-entropy.
    Repair,
    /// Waiting for a leaving node to stop.
    Departure,
    /// Waiting for a rolling restart to finish.
    Rolling,
    /// Waiting to see whether a slow node, or a cut that does not partition the cluster, causes false suspicions.
    FalseAlarm,
    /// Waiting for messages to get around a cut that does not partition the cluster. Convergence is overdue, and may
    /// not come without a heal.
    Detour,
}

/// One side of a partition.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct QuestionSide {
    /// The side's nodes, as inclusive ranges.
    pub nodes: Vec<[NodeId; 2]>,
    /// The number of nodes on this side of the partition that have the tracked update or belief, or the number of
    /// shards that they serve.
    pub yes: u32,
    /// The value that the count `yes` must reach on this side of the partition.
    pub total: u32,
    /// Why the side cannot serve clients or elect a leader.
    pub reason: Option<Reason>,
    /// In a store, whether a read of the current key succeeds on this side. Unset if that depends on the node.
    pub can_read: Option<bool>,
    /// In a store, whether a write to the current key succeeds on this side. Unset if that depends on the node.
    pub can_write: Option<bool>,
    /// Whether requests may hang, and then fail, until the side's nodes have noticed which peers are unreachable.
    pub may_hang: bool,
}

/// A milestone on the cluster's way to convergence, such as the first suspicion.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct QuestionStep {
    /// The kind of event.
    pub id: StepId,
    /// The time of the event.
    pub at: f64,
    /// The node at which the event happened.
    pub node: NodeId,
    /// The node that the event is about, or that `node` replaced.
    pub peer: NodeId,
    /// The number of votes that `node` won, and the number of voters.
    pub votes: Option<[u32; 2]>,
}

/// What happened in a [`QuestionStep`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "QuestionStepId"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum StepId {
    Suspected,
    DeclaredDead,
    SeenLeaving,
    SeenAlive,
    Refused,
    TookOver,
    Elected,
}

/// What a store holds under one key.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoreView {
    /// The key.
    pub key: String,
    /// The nodes that are meant to store the key.
    pub replicas: Vec<NodeId>,
    /// Each replica, and every other node that holds a copy or a hint.
    pub copies: Vec<StoreCopy>,
    /// The client request that is being tracked, or one that was still pending when tracking began.
    pub client: Option<StoreClient>,
    /// Whether the key's latest write is a removal, whose item came back when siblings were merged.
    pub is_resurrected: bool,
}

/// What one node holds under a key.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoreCopy {
    /// The node.
    pub node: NodeId,
    /// The items, such as a cart's contents, that occur in any of the node's versions of the key.
    pub values: Vec<String>,
    /// How many versions the node has. If there are several, they are siblings.
    pub versions: u32,
    /// The hints that the node holds for other replicas.
    pub hints: Vec<StoreHint>,
}

/// Items that a node keeps for a replica that it could not reach.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct StoreHint {
    pub owner: NodeId,
    pub values: Vec<String>,
}

/// A client's request and its result.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoreClient {
    /// The request's ID at `node`.
    #[serde(skip)]
    pub(crate) id: u32,
    /// The node that the request was sent to.
    pub node: NodeId,
    /// When the request was sent.
    pub at: f64,
    /// Whether the request is a write or a removal, rather than a read.
    pub is_write: bool,
    /// The status of the request.
    pub verdict: RequestStatus,
    /// The `[reachable, needed]` replica counts, if the request failed because its node reaches too few replicas.
    pub shortfall: Option<[u32; 2]>,
    /// When the request succeeded or failed.
    pub answered_at: Option<f64>,
    /// The items that a read returned, or that a write adds.
    pub values: Vec<String>,
    /// The items that a stale read should have returned, but did not.
    pub missing: Vec<String>,
    /// The items that a stale read holds, although they were removed.
    pub removed: Vec<String>,
    /// For a read, the writes to the same key that overlapped it. A fresh read may or may not return them.
    pub overlapping: Vec<StoreWrite>,
    /// Whether the read saw the removal of the `removed` items, but they came back when siblings were merged.
    pub is_resurrected: bool,
}
