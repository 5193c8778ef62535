//! The types of the [`Questions`] report. Times are in microseconds.

use super::{Awareness, Gap, Newcomer, QuestionLink};
use crate::protocol::NodeId;
use crate::report::Reason;
use serde::Serialize;

/// The questions that the latest actions raised.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Questions {
    /// At most two, the newest first.
    pub questions: Vec<ActionQuestion>,
    /// What nodes said to the latest command, if that is one of the protocol's own and not a store's request.
    pub replies: Vec<Reply>,
    /// The running nodes that take themselves for the leader.
    pub leaders: Vec<NodeId>,
    /// Each running node that takes another for the leader, and that other node.
    pub followers: Vec<[NodeId; 2]>,
}

/// What a node said to a command.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct Reply {
    pub at: f64,
    pub node: NodeId,
    pub text: String,
}

/// A question that an action raised, and how far the cluster has got with it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ActionQuestion {
    /// The index of the command that last brought it up, or -1 if it stood from the start. Less for a real write.
    pub id: i32,
    /// What is asked.
    pub kind: QuestionKind,
    /// What raised it.
    pub action: QuestionAction,
    /// The text of that command.
    pub command: String,
    /// The nodes that it, or its `series`, acted on. One that a later command has restarted or killed may be left out.
    pub subjects: Vec<NodeId>,
    /// When it acted.
    pub start: f64,
    /// When the answer came, or came back after a relapse that began by `aftermath_end`. Set exactly if `state` is
    /// `answered`.
    pub end: Option<f64>,
    /// The protocol's detection time after the action.
    pub aftermath_end: f64,
    /// The latest relapses that did not move `end`, because they began later or with another command.
    pub relapses: Vec<Relapse>,
    /// What happened instead, if there is nothing to time.
    pub outcome: Option<QuestionOutcome>,
    /// How many times a node has changed its answer in the question's [`AnswerRecord`](super::AnswerRecord).
    pub revision: u32,
    /// The subjects that no live node watches.
    pub unwatched: Vec<NodeId>,
    /// Whether waiting helps.
    pub state: QuestionState,
    /// Why no answer will come. Unless the question is answered, either this or `waiting` is set.
    pub reason: Option<Reason>,
    /// What the cluster is waiting for.
    pub waiting: Option<Waiting>,
    /// Each node's answer.
    #[serde(skip_serializing)]
    #[cfg_attr(test, ts(type = "Uint8Array"))]
    pub answers: Vec<NodeAnswer>,
    /// How many nodes say yes; for `service`, how many shards they serve.
    pub yes: u32,
    /// `yes`, without the nodes that have not heard of this very crash, leave or return.
    pub informed: u32,
    /// For each node, what it has heard of that event if its answer alone would mislead. Empty if none would.
    pub awareness: Vec<Option<Awareness>>,
    /// For `members`, how many running nodes each node takes for alive, and how many it should. Both include itself.
    /// Empty above 60 nodes.
    pub sees: Vec<[u32; 2]>,
    /// If `reason` is `no-majority` and there are several datacenters, those that cannot elect a leader, from 1.
    pub leaderless: Vec<u32>,
    /// How many nodes are in doubt.
    pub doubt: u32,
    /// How many could say yes.
    pub total: u32,
    /// What is counted, in the plural.
    pub noun: &'static str,
    /// Each node's index in `sides`. Empty while the network is whole.
    #[serde(skip_serializing)]
    #[cfg_attr(test, ts(type = "Uint16Array"))]
    pub side_of: Vec<u16>,
    /// The groups of nodes that cannot reach each other, ordered by their lowest node. Empty while there is one.
    pub sides: Vec<QuestionSide>,
    /// The name of the update, the item that was written or removed, or the number that a node was given.
    pub value: Option<String>,
    /// Whether `value` is an item that was removed, so that a replica says yes if it has the removal.
    pub is_removal: bool,
    /// The true average.
    pub average: Option<f64>,
    /// The first event of each kind on the way to the answer, in order of time.
    pub steps: Vec<QuestionStep>,
    /// In a store, the data under the current key.
    pub store: Option<StoreView>,
    /// If it is stuck because no path leads to the other nodes, why. That is more exact than `reason` or `waiting`.
    pub gap: Option<Gap>,
    /// The link that was cut or restored, if the command named just one.
    pub link: Option<QuestionLink>,
    /// The node that was added.
    pub newcomer: Option<Newcomer>,
    /// If one word was written at several nodes at once, those writes compete, and this question is about the winner.
    /// `rumor` then asks who has the word from any of them. Its `id` is not a command's index.
    pub rumor: Option<Box<ActionQuestion>>,
    /// If kills, or restarts, followed one another before the answer, each of them in order. Otherwise empty.
    pub series: Vec<super::SeriesCommand>,
    /// Whether this kill came while the earlier question's update was still spreading, and caused no outage.
    pub interrupts: bool,
    /// If it follows several writes, each of them in order. `value` is then unset, and a replica needs those to its keys.
    pub writes: Vec<super::StoreWrite>,
    /// For `service` and `leader`, the earlier fault whose outage was still open at `start`.
    pub outage_cause: Option<super::OutageCause>,
    /// Whether a node was told to write the update while it was paused, and has not done so.
    pub is_unwritten: bool,
}

/// A period in which an answer no longer held.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Relapse {
    pub start: f64,
    /// `None` while it lasts.
    pub end: Option<f64>,
}

/// Why an action left nothing to time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum QuestionOutcome {
    /// The write failed, and no node took it.
    Refused,
    /// The nodes were back before anyone had missed them.
    Unnoticed,
    /// A manual failover gave up.
    TimedOut,
    /// The answer already held before the action.
    Unaffected,
}

/// What a question asks each node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum QuestionKind {
    /// Does it have the update?
    Update,
    /// Is its estimate within 1% of the average?
    Average,
    /// Has it given up on the subjects, which have crashed or are paused?
    Dead,
    /// Has it given up on the subjects, which were told to leave?
    Left,
    /// Does it take the subjects for alive?
    Back,
    /// Has it declared the other sides dead?
    Split,
    /// Does it take every running node for alive?
    Members,
    /// Does it serve a shard?
    Service,
    /// Does it have a leader?
    Leader,
    /// Does this replica have the write?
    Replicas,
}

/// What raised a question.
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
    /// A setting was changed. That raises a question only if it frees a stuck update.
    Set,
}

/// Whether a question has its answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum QuestionState {
    /// Not yet, or not at the moment.
    Open,
    /// It has.
    Answered,
    /// Not without another action.
    Stuck,
}

/// One node's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "AnswerName"))]
#[serde(rename_all = "lowercase")]
#[repr(u8)]
#[non_exhaustive]
pub enum NodeAnswer {
    /// The question is not for this node.
    Unasked = 0,
    /// No.
    No = 1,
    /// It suspects, knows only a part, knows that it has no leader, or has a write that no leader has accepted.
    Doubt = 2,
    /// Yes.
    Yes = 3,
    /// The node is not running.
    Down = 4,
}

/// What a cluster is waiting for. The first six are actions, so the question is stuck.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Waiting {
    /// The end of the partition.
    Heal,
    /// A paused node to resume.
    Resume,
    /// A replica to restart.
    Restart,
    /// A join, because some nodes never met, or no longer contact each other.
    Join,
    /// The commit of a staged change.
    Commit,
    /// Packet loss to drop below 100%.
    Loss,
    /// Gossip to reach the others.
    Gossip,
    /// A probe or a heartbeat to time out.
    Detection,
    /// A suspicion to time out.
    Suspicion,
    /// Nodes to contact those that they took for dead.
    Reconnect,
    /// The election of a leader.
    Election,
    /// A replica to take over.
    Failover,
    /// Nodes that refuse clients to accept them again.
    Rejoin,
    /// Nodes without a majority to stop serving.
    StepDown,
    /// The reply to a client.
    Client,
    /// A hint to be delivered.
    Handoff,
    /// Read repair or anti-entropy.
    Repair,
    /// A leaving node to stop.
    Departure,
    /// The rest of a rolling restart.
    Rolling,
    /// Nothing in particular: a cut that splits nobody off may or may not cause false alarms.
    FalseAlarm,
    /// A way around a cut that splits nobody off. The answer is overdue, and may not come without a heal.
    Detour,
}

/// One side of a partition.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct QuestionSide {
    /// Its nodes, as ranges that include both ends.
    pub nodes: Vec<[NodeId; 2]>,
    /// The question's count on this side.
    pub yes: u32,
    /// See `yes`.
    pub total: u32,
    /// Why it cannot serve, or elect a leader.
    pub reason: Option<Reason>,
    /// In a store, whether a read of the current key succeeds at its running nodes. Unset if that depends on the node.
    pub can_read: Option<bool>,
    /// The same for a write.
    pub can_write: Option<bool>,
    /// Whether requests may hang, and then fail, until its nodes have noticed whom they cannot reach.
    pub may_hang: bool,
}

/// An event on the way to an answer.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct QuestionStep {
    /// What happened.
    pub id: StepId,
    /// When.
    pub at: f64,
    /// Who did it.
    pub node: NodeId,
    /// Whom it is about, or whom the node replaced.
    pub peer: NodeId,
    /// The votes that it won, and the number of voters.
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
    /// The nodes that are meant to store it.
    pub replicas: Vec<NodeId>,
    /// Each replica, and every other node that holds a copy or a hint.
    pub copies: Vec<StoreCopy>,
    /// The request that brought the question up, or that was still waiting then.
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
    /// The items in all of its versions.
    pub values: Vec<String>,
    /// How many versions it has. More than one are siblings.
    pub versions: u32,
    /// What it keeps for others.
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

/// A client's request, and what came of it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoreClient {
    /// The node that it was sent to.
    pub node: NodeId,
    /// When it was sent.
    pub at: f64,
    /// Whether it is a write or a removal.
    pub is_write: bool,
    /// How it went.
    pub verdict: ClientVerdict,
    /// If it failed because its node reaches too few replicas: how many it reaches, and how many it needs.
    pub shortfall: Option<[u32; 2]>,
    /// When it succeeded or failed.
    pub answered_at: Option<f64>,
    /// The items that a read returned, or that a write adds.
    pub values: Vec<String>,
    /// The items that a stale read lacks.
    pub missing: Vec<String>,
    /// The items that a stale read holds, although they were removed.
    pub removed: Vec<String>,
    /// The writes to its key that were under way during a read. A fresh read may or may not return them.
    pub overlapping: Vec<super::StoreWrite>,
    /// Whether the read found their removal, but they came back when siblings were merged.
    pub is_resurrected: bool,
}

/// How a client's request went.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum ClientVerdict {
    Waiting,
    Acknowledged,
    Fresh,
    Stale,
    Failed,
}
