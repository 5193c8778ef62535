//! The types of the [`Story`] report. Times are in microseconds.

use crate::engine::reports::questions::{
    QuestionAction, QuestionKind, QuestionLink, QuestionOutcome, StoreClient, StoreWrite, Waiting,
};
use crate::protocol::NodeId;
use crate::report::Reason;
use serde::Serialize;

/// A [`NodeSet`] names at most this many ranges.
const MAX_RANGES: usize = 8;

/// What was done to a run, in order, and what came of it.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Story {
    /// In order of time.
    pub lines: Vec<StoryLine>,
    /// Set while a result or a late update is on its way: the time after which it is no longer worth waiting for.
    pub open_until: Option<f64>,
}

/// An action with its result, or a consequence. It claims order, never cause.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoryLine {
    /// When its last command acted, or when the consequence first occurred.
    pub at: f64,
    /// What happened.
    pub event: StoryEvent,
    /// What came of an action. Many actions have none.
    pub result: Option<StoryResult>,
    /// Whether a result is on its way.
    pub is_open: bool,
    /// Whether `result` can no longer change. One that is stuck, or may relapse, is final at the next command.
    pub is_final: bool,
}

/// What a [`StoryLine`] tells. Every variant but the first is a consequence.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "kebab-case")]
#[non_exhaustive]
pub enum StoryEvent {
    /// A command, or several kills or restarts in a row.
    Action(StoryAction),
    /// Running nodes were marked dead. More are added until the network or a setting changes.
    #[non_exhaustive]
    FalseDeath { nodes: NodeSet },
    /// Nodes became leader or master, `count` times before the next command. The latest few are listed.
    #[non_exhaustive]
    Takeover { takeovers: Vec<Takeover>, count: u32 },
    /// A value was replaced by one whose writer had not seen it, or was outranked by an earlier write's timestamp.
    #[non_exhaustive]
    ValueLost { value: String, winner: String, cause: LossCause },
    /// An update arrived after its own line was frozen. `since` is the time of that line.
    LateUpdate(StoryCount),
    /// Nodes stopped without being told to. More with the same error are added until the next command.
    #[non_exhaustive]
    Stopped { nodes: NodeSet, error: Option<String> },
    /// A joining node has asked `source` for its data in vain.
    #[non_exhaustive]
    JoinStalled { node: NodeId, source: NodeId },
}

/// What was done.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoryAction {
    /// The indices of its commands among the run's commands.
    pub commands: Vec<u32>,
    /// The text of the last of them.
    pub command: String,
    /// `None` for a command that only its text describes, or that affected no node.
    pub action: Option<QuestionAction>,
    /// The id of the question that it brought up.
    pub question: Option<i32>,
    /// The nodes that it acted on.
    pub nodes: NodeSet,
    /// What all of them were just before a kill or a pause.
    pub role: Option<NodeRole>,
    /// The name of the update, the item, or the number that was written or removed.
    pub value: Option<String>,
    /// For `set`, the name of the setting and its new value.
    pub setting: Option<[String; 2]>,
    /// The link that was cut or restored, if the command named just one.
    pub link: Option<QuestionLink>,
    /// After a change of the network that leaves it split, its sides.
    pub sides: Vec<NodeSet>,
    /// How far an update had spread just before, if an earlier line is waiting for it.
    pub during: Option<Box<StoryCount>>,
}

/// What came of an action.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "kebab-case")]
#[non_exhaustive]
pub enum StoryResult {
    /// How its question ended.
    Count(StoryCount),
    /// Its requests to a store that have ended, usually one.
    #[non_exhaustive]
    Requests { clients: Vec<StoreClient> },
    /// The first reply to a command that raised no question.
    #[non_exhaustive]
    Reply { at: f64, node: NodeId, text: String },
}

/// A question's count at one moment.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoryCount {
    /// What was asked.
    pub kind: QuestionKind,
    /// How it ended.
    pub ending: StoryEnding,
    /// When the line's action came.
    pub since: f64,
    /// When the answer came, when a stuck count last changed, or when a command interrupted it.
    pub at: f64,
    /// For an update that spreads in rounds, the round of `at`, counted from `since`.
    pub rounds: Option<u32>,
    /// How many nodes said yes; for `service`, how many shards they served.
    pub yes: u32,
    /// How many could have.
    pub total: u32,
    /// What is counted, in the plural.
    pub noun: &'static str,
    /// For `dead`, `left` and `back`, the nodes that the count is about. A later command may have taken some out.
    pub subjects: NodeSet,
    /// The update or item. `None` for several, and under a merge rule, where having an update is not showing it.
    pub value: Option<String>,
    /// Whether `value` is an item that was removed.
    pub is_removal: bool,
    /// The writes, if it follows several.
    pub writes: Vec<StoreWrite>,
    /// If it is stuck, either why no answer will come, or `waiting`.
    pub reason: Option<Reason>,
    /// If it is stuck, the action that would help.
    pub waiting: Option<Waiting>,
    /// What happened instead, if there was nothing to time.
    pub outcome: Option<QuestionOutcome>,
    /// Whether a majority of the servers that elect a leader have the update.
    pub is_majority: bool,
    /// The takeovers from nodes that the action stopped or cut off, or that followed its repair of a stuck outage.
    pub takeovers: Vec<Takeover>,
}

/// How a question ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum StoryEnding {
    /// It had its answer.
    Answered,
    /// It could get no further without another action.
    Stuck,
    /// A later command came first. The count is from just before that.
    Interrupted,
}

/// A node has become leader or master.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Takeover {
    /// When.
    pub at: f64,
    /// Who.
    pub node: NodeId,
    /// Its predecessor, if it knew one. That is the node itself if it was re-elected.
    pub replaced: Option<NodeId>,
    /// What it has become.
    pub role: NodeRole,
}

/// What sets a node apart from the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum NodeRole {
    /// It was elected.
    Leader,
    /// It serves a shard.
    Master,
    /// Every message goes to or from it.
    Hub,
}

/// Why one value won over another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum LossCause {
    /// It was written later, and so has the higher version.
    Version,
    /// Its timestamp is later, by the writers' own clocks.
    Timestamp,
    /// Both were written at the same time, and a fixed order decided.
    Tie,
}

/// Some nodes.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NodeSet {
    /// How many.
    pub count: u32,
    /// Ascending ranges that include both ends. Empty if it would take more than eight.
    pub ranges: Vec<[NodeId; 2]>,
}

impl NodeSet {
    /// `nodes` must be in ascending order.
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
    /// Returns what was done, unless the line is a consequence.
    pub fn action(&self) -> Option<&StoryAction> {
        match &self.event {
            StoryEvent::Action(action) => Some(action),
            _ => None,
        }
    }
}
