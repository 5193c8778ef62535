//! The parts of a report that only some actions or goals have.

#[cfg(doc)]
use super::NodeAnswer;
use super::QuestionAction;
use crate::protocol::NodeId;
use serde::Serialize;

/// The hash ring of a small store. A member has many tokens, but is listed once.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoreRing {
    /// The members, in the order in which a clockwise walk from the default key meets them. A new node is not listed
    /// until it has its tokens.
    pub nodes: Vec<NodeId>,
    /// The current key's replicas, and then the nodes up to the last fallback that holds a hint for it. Empty if a walk
    /// from that key meets the members in another order than `nodes`, read as a circle.
    pub walk: Vec<NodeId>,
}

/// What a node knows about a crash, leave or return, in cases where its [`NodeAnswer`] alone would be misleading.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Awareness {
    /// The node's view is at least partly right, but it has noticed nothing: it never saw the affected nodes as down,
    /// or does not list them.
    Unaware,
    /// The node already considers the affected nodes dead, but has not learned of this crash or leave.
    Presumes,
    /// The node has learned about only some of the nodes that crashed, left or returned.
    Partial,
    /// The node has learned that a peer restarted or joined, but will not mark the peer alive until it replies
    /// directly.
    Verifying,
}

/// A gap in the topology that keeps an update from reaching the remaining nodes.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "QuestionGap"))]
#[non_exhaustive]
pub struct Gap {
    /// The cause of the gap.
    pub kind: GapKind,
    /// The dead node that every path goes through, if there is just one.
    pub node: Option<NodeId>,
}

/// The cause of a [`Gap`] in the topology.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "QuestionGapKind"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum GapKind {
    /// The graph is not connected.
    NoLink,
    /// Every path would need a one-way link in the wrong direction.
    OneWay,
    /// Every path goes through a node that is down.
    DeadNode,
    /// Every path through live nodes uses a cut link.
    CutLink,
}

/// A link that was cut or restored, as it stood at that moment.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct QuestionLink {
    /// The nodes at the two ends of the link.
    pub ends: [NodeId; 2],
    /// Whether only the direction from the first to the second is affected.
    pub is_one_way: bool,
    /// Why the link would deliver nothing even without a cut, if that is the case.
    pub unused: Option<UnusedLink>,
    /// The mean time between direct probes across the link, in microseconds, if each node probes one member per round.
    pub probe_period: Option<f64>,
}

/// Why cutting a link changes nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum UnusedLink {
    /// The topology has no such link, or the two nodes share no gossip pool.
    NotNeighbors,
    /// Every message goes to or from a third node.
    NotHub,
    /// One of the two nodes is down.
    NodeDown,
    /// A partition already blocks the link.
    Partitioned,
}

/// The running peers that one node wrongly suspects or considers dead.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Mistakes {
    /// Those that it considers dead.
    pub dead: Vec<NodeId>,
    /// Those that it suspects.
    pub suspected: Vec<NodeId>,
}

/// A node that `add-node` has added.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Newcomer {
    /// The new node.
    pub node: NodeId,
    /// The member through which the new node joins.
    pub contact: NodeId,
    /// The fraction of the ring that the new node serves, in its own view. `None` if the protocol has no ring.
    pub ring_share: Option<f64>,
    /// When the new node first served a part of a store's ring, in microseconds.
    pub ring_since: Option<f64>,
    /// When the new node last replied to the operator before `ring_since`. In a staged join, that reply reports the
    /// commit.
    pub replied_at: Option<f64>,
    /// Whether the new node is running and still waiting for its part of the ring.
    pub awaits_ring: bool,
    /// Whether the new node is running and has its part of the ring, but a peer still lists it as joining.
    pub awaits_peers: bool,
    /// When the last peer stopped listing the new node as joining, in microseconds. Peers that are down, paused or
    /// across a partition do not count.
    pub joined_at: Option<f64>,
    /// A member that must agree to the new ring, but is down, paused or cut off.
    pub blocker: Option<NodeId>,
    /// Whether `contact` is none of the cluster's seed nodes, but serves as the new node's own.
    pub has_own_seed: bool,
    /// The reply with which the claimant assigned the new node a share. `None` if earlier transfers delayed that.
    pub commit: Option<JoinCommit>,
    /// How many members had to see the join before the claimant would commit it.
    #[serde(skip)]
    pub(crate) members_awaited: Option<u32>,
}

/// A member that has given a part of the ring to a new node.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Donor {
    /// The member.
    pub node: NodeId,
    /// The fraction of the whole ring that it served when the join began, and that the new node serves now.
    pub share: f64,
}

/// The claimant's reply to a successful commit. Times are in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct JoinCommit {
    pub claimant: NodeId,
    pub kind: u8,
    pub sent: f64,
    pub arrives: f64,
    /// The fraction of the ring that the claimant has assigned to the new node.
    pub share: f64,
}

/// The action that left a shard without a master, or a server without a leader.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct OutageCause {
    /// The kind of action.
    pub action: QuestionAction,
    /// The index of the action's command among the run's commands.
    pub command: u32,
    /// The nodes that the action, or its `series`, affected.
    pub subjects: Vec<NodeId>,
    /// The time of the action, in microseconds.
    pub start: f64,
    /// The consecutive kills that ended with this one, if there were several.
    pub series: Vec<SeriesCommand>,
}

/// One of several consecutive kills or restarts that are tracked as one action.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct SeriesCommand {
    /// When the command ran, in microseconds.
    pub at: f64,
    /// The nodes that the command affected.
    pub nodes: Vec<NodeId>,
}

/// What a client has written.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StoreWrite {
    /// The key.
    pub key: String,
    /// The item, once that is known.
    pub value: Option<String>,
    /// Whether the item was removed.
    pub is_removal: bool,
}
