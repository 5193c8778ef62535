//! The types of the [`Story`] report. Times are in microseconds.

use crate::explain::output::{
    Gap, MergedWrites, QuestionAction, QuestionKind, QuestionLink, QuestionOutcome, StoreClient, StoreWrite, Waiting,
};
use crate::protocol::NodeId;
use crate::report::{LookupResult, Reason};
use crate::sim::command::view::CommandView;
use serde::Serialize;

/// A [`NodeSet`] names at most this many ranges.
const MAX_RANGES: usize = 8;

/// A summary of a run: its actions in order, with their results and consequences.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Story {
    /// The actions and consequences, in order of time.
    pub lines: Vec<StoryLine>,
    /// The time at which to stop waiting for pending results and late updates. `None` if nothing is pending.
    pub open_until: Option<f64>,
    /// When the next tombstones will expire. `None` if no live node has one, or if a node's clock is wrong.
    pub tombstones_expire_at: Option<f64>,
}

/// An action with its result, or a consequence. The order of lines does not imply that one caused the next.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoryLine {
    /// When the line's last command ran, or when the consequence first occurred.
    pub at: f64,
    /// What happened.
    pub event: StoryEvent,
    /// The result of an action, unless its answer already held or can never come. If a later action raises the same
    /// question again, counting continues on that line.
    pub result: Option<StoryResult>,
    /// Whether a result is on its way.
    pub is_open: bool,
    /// Whether `result` can no longer change. A result that is stuck, or may relapse, becomes final at the next
    /// command.
    pub is_final: bool,
    /// Whether the line is a consequence other than good news.
    pub is_warning: bool,
}

/// The content of a [`StoryLine`]. Every variant but the first is a consequence.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "kebab-case")]
#[non_exhaustive]
pub enum StoryEvent {
    /// A command, several kills or restarts in a row, or a write in a recording of real nodes.
    Action(StoryAction),
    /// Running nodes were marked dead. Further ones are added to this line until the network or a setting changes,
    /// unless that happens during a rolling restart.
    #[non_exhaustive]
    FalseDeath { nodes: NodeSet },
    /// Nodes became leader or master, `count` times before the next command. The latest few are listed.
    #[non_exhaustive]
    Takeover { takeovers: Vec<Takeover>, count: u32 },
    /// A value was replaced by one whose writer had not seen it, or was outranked by an earlier write's timestamp.
    #[non_exhaustive]
    ValueLost { value: String, winner: String, cause: LossCause },
    /// An update finished spreading after the result of its action had become final. The count's `since` is the time of
    /// that action.
    LateUpdate(StoryCount),
    /// Nodes stopped without being told to. Further nodes with the same error are added to this line until the next
    /// command.
    #[non_exhaustive]
    Stopped { nodes: NodeSet, error: Option<String> },
    /// A joining node has asked `source` for its data without success. Each source is named only once.
    #[non_exhaustive]
    JoinStalled { node: NodeId, source: NodeId },
    /// An added node cannot get its part of the ring, because `member` must agree but is down, paused or cut off.
    #[non_exhaustive]
    RingBlocked { member: NodeId },
    /// Nodes have joined a store's ring, and no longer hold up another join. Further ones are added to this line until
    /// the next command.
    #[non_exhaustive]
    Joined { nodes: NodeSet },
    /// Nodes have purged a tombstone, so they would accept the deleted value again. Further ones are added to this line
    /// until the next command.
    #[non_exhaustive]
    TombstonesExpired { nodes: NodeSet },
    /// A deleted value is back, because its tombstones had expired or because siblings were merged.
    #[non_exhaustive]
    ValueReturned { value: String },
    /// A leader that considers nodes dead has marked them critical in the service catalog. Further ones are added to
    /// this line until the next command.
    #[non_exhaustive]
    MarkedCritical { leader: NodeId, nodes: NodeSet },
}

/// An action in the story: one command, or several consecutive kills or restarts.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoryAction {
    /// The indices of the action's commands among the run's commands. Empty for a real node's write.
    pub commands: Vec<u32>,
    /// The text of the last of those commands.
    pub command: String,
    /// The last command in parsed form.
    pub decoded: Option<Box<CommandView>>,
    /// The label of a protocol-specific command.
    pub label: Option<String>,
    /// The kind of action. `None` if the command has no matching kind, or affected no node.
    pub action: Option<QuestionAction>,
    /// The id of the [`ActionQuestion`](crate::explain::ActionQuestion) that tracks the action's
    /// effect.
    pub question: Option<i32>,
    /// The nodes that the action affected, or else those that it named.
    pub nodes: NodeSet,
    /// For a command about links or a message, the nodes at the other end. For a command such as `forget 6 at 1`, the
    /// nodes that ran it.
    pub peers: NodeSet,
    /// The nodes that the command names, but that do not exist because they could not be added.
    pub missing: NodeSet,
    /// For a restart or a rolling restart, whether the nodes lose their disks.
    pub is_empty: bool,
    /// For a kill or a pause, the role that all affected nodes had just before.
    pub role: Option<NodeRole>,
    /// The update, item or number that was written or removed; the amount of a `delay`, `slow`, `clock` or `drift`; or
    /// the name of a dropped message.
    pub value: Option<String>,
    /// For `set`, the name of the setting and its new value.
    pub setting: Option<[String; 2]>,
    /// The link that was cut or restored, if the command named just one.
    pub link: Option<QuestionLink>,
    /// The sides of the partition, if the action changed the network and left it partitioned.
    pub sides: Vec<NodeSet>,
    /// How far an update had spread just before the action, if an earlier line is waiting for that update.
    pub during: Option<Box<StoryCount>>,
}

/// The result of an action.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(clippy::large_enum_variant, reason = "`Count` is released without a box, and is the usual result")]
pub enum StoryResult {
    /// How far the cluster converged after the action, such as how many nodes got an update.
    Count(StoryCount),
    /// The action's completed requests to a store, usually one.
    #[non_exhaustive]
    Requests { clients: Vec<StoreClient> },
    /// A node's first reply to a command that was refused or whose effect is not tracked. After redirects, the last
    /// reply.
    #[non_exhaustive]
    Reply {
        at: f64,
        node: NodeId,
        text: String,
        is_refusal: bool,
        is_redirected: bool,
        /// Whether the reply redirects the client to a node that its request did not reach.
        is_dead_end: bool,
        /// What the reply says, if the command is a service lookup.
        lookup: Option<Box<LookupResult>>,
    },
    /// The command reached no node or message that it could act on.
    #[non_exhaustive]
    Refused { cause: RefusalCause },
    /// After a cut or under packet loss, no live node was marked dead for this long. The period also ends when the
    /// network changes or a node stops by itself.
    #[non_exhaustive]
    NoFalseDeath { duration: f64, has_false_suspicion: bool },
    /// A clock that was set back has stopped at zero, and so has moved by only `moved`. For several clocks, this is the
    /// smallest amount.
    #[non_exhaustive]
    ClockStopped { moved: f64 },
    /// After a command that removes members, `removed` of the `total` other running nodes no longer list them at time
    /// `at`, and `added_back` list them again. `is_running` says whether all of these members are running.
    /// The line stays open until every node has removed them, or one detection time passes without a removal.
    #[non_exhaustive]
    Eviction { since: f64, at: f64, removed: u32, added_back: u32, total: u32, is_running: bool },
}

/// Why a command could not act.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum RefusalCause {
    /// The nodes do not exist, because they could not be added.
    NoNode,
    /// The nodes are down.
    Down,
    /// The nodes to pause are paused already.
    Paused,
    /// The nodes to resume are not paused.
    NotPaused,
    /// The nodes to restart are not down.
    NotDown,
    /// The contact of the node to add is down.
    NoContact,
    /// The message to drop is not in flight.
    NoMessage,
}

/// The cluster's progress after an action, at one moment, such as "3 of 4 nodes have the update".
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoryCount {
    /// The condition that was checked at each node.
    pub kind: QuestionKind,
    /// Whether the cluster converged, got stuck or was interrupted.
    pub ending: StoryEnding,
    /// The time of the line's action.
    pub since: f64,
    /// When the cluster converged, when a stuck count last changed, or when another command interrupted the tracking.
    pub at: f64,
    /// For an update that spreads in rounds, the round of `at`, counted from `since`.
    pub rounds: Option<u32>,
    /// The number of nodes at which the tracked condition held. If `kind` is `service`, the number of shards that were
    /// served.
    pub yes: u32,
    /// The value that the count `yes` must reach, such as the number of nodes that should get the update.
    pub total: u32,
    /// The plural noun for what is counted, such as "nodes" or "shards".
    pub noun: &'static str,
    /// If `kind` is `dead`, `left` or `back`, the nodes that died, left or came back. A later command may have removed
    /// some from this set. It omits the `unwatched` ones, unless that leaves none.
    pub subjects: NodeSet,
    /// The crashed or paused nodes that no live node monitors, and that the count says nothing about.
    pub unwatched: NodeSet,
    /// The update or item. `None` if there are several, and under a merge rule, where a node that has an update may
    /// still show another value.
    pub value: Option<String>,
    /// Whether the count is of the nodes that have removed `value`.
    pub is_removal: bool,
    /// The writes, if several are tracked together.
    pub writes: Vec<StoreWrite>,
    /// Under a merge rule, the writes that were tracked.
    pub merge: Option<MergedWrites>,
    /// Why the cluster will never converge. If `ending` is `stuck`, either this or `waiting` is set.
    pub reason: Option<Reason>,
    /// The action that a stuck cluster needs in order to converge.
    pub waiting: Option<Waiting>,
    /// The gap in the topology that keeps the update from the remaining nodes, if any. More specific than `reason` or
    /// `waiting`.
    pub gap: Option<Gap>,
    /// If there is a gap, the nodes that lack the update.
    pub lacking: NodeSet,
    /// If a store's write is stuck only because replicas are down, those replicas.
    pub down: NodeSet,
    /// If a store's write is stuck, the replicas that the action brought back and that have the write now.
    pub repaired: NodeSet,
    /// Whether the other nodes learned that a killed or paused node had left, and none detected a failure. Only set if
    /// `kind` is `left`.
    pub has_left: bool,
    /// Whether the count is of the nodes whose ring includes a joining node, which they may not have marked alive yet.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(test, ts(as = "Option<bool>", optional))]
    pub counts_rings: bool,
    /// The outcome of an action that has no duration to measure, such as a refused write.
    pub outcome: Option<QuestionOutcome>,
    /// Whether a majority of the servers that elect a leader have the update.
    pub is_majority: bool,
    /// The takeovers from nodes that the action stopped or cut off, or that followed when it unblocked a stuck outage.
    pub takeovers: Vec<Takeover>,
    /// Once a rolling restart is over, the total length of its outages, if a leader or master was lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub downtime: Option<f64>,
}

/// How the tracking of an action's effect ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum StoryEnding {
    /// The cluster converged, or a manual failover ended.
    Answered,
    /// The cluster could not converge without another action.
    Stuck,
    /// Another command came before the cluster converged. The count is from just before that command.
    Interrupted,
}

/// A node has become leader or master.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Takeover {
    /// When the wait for it began: the loss of the predecessor, a manual failover, or the repair that made an election
    /// possible. `None` if the cause is unknown, as under packet loss or a partial cut.
    pub since: Option<f64>,
    /// The time of the takeover.
    pub at: f64,
    /// The new leader or master.
    pub node: NodeId,
    /// The node's predecessor, if it knew one. That is the node itself if it was re-elected.
    pub replaced: Option<NodeId>,
    /// The node's new role.
    pub role: NodeRole,
}

/// A node's special role in the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum NodeRole {
    /// The node is an elected leader.
    Leader,
    /// The node serves a shard.
    Master,
    /// The node is a central server, which sends or receives every message.
    Hub,
}

/// Why one value won over another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum LossCause {
    /// The winner was written later, and so has the higher version.
    Version,
    /// The winner's timestamp is later, by the writers' own clocks.
    Timestamp,
    /// Both were written at the same time, and a fixed order decided.
    Tie,
}

/// A compact description of a set of nodes.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NodeSet {
    /// The number of nodes.
    pub count: u32,
    /// The nodes as ascending, inclusive ranges. Empty if that would take more than eight ranges.
    pub ranges: Vec<[NodeId; 2]>,
}

impl NodeSet {
    /// Creates a set from `nodes`, which must be in ascending order.
    pub(super) fn of(nodes: impl IntoIterator<Item = NodeId>) -> Self {
        let mut set = Self::default();
        for node in nodes {
            set.count += 1;
            match set.ranges.last_mut() {
                Some([_, last]) if last.number() + 1 == node.number() => *last = node,
                _ => set.ranges.push([node, node]),
            }
        }
        if set.ranges.len() > MAX_RANGES {
            set.ranges = Vec::new();
        }
        set
    }
}

impl StoryLine {
    /// Returns the line's action, or `None` if the line is a consequence.
    pub fn action(&self) -> Option<&StoryAction> {
        match &self.event {
            StoryEvent::Action(action) => Some(action),
            _ => None,
        }
    }
}
