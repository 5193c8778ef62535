//! Cluster-level reports: a protocol's category, the purpose of its commands, its elections and its quorums. The engine
//! uses them to judge the outcome of a user's action.

use crate::ids::NodeId;
use serde::Serialize;

/// A protocol's main purpose, by which the page's menu groups protocols.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ProtocolCategory"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Category {
    /// Disseminating updates.
    Spread,
    /// Detecting failures.
    Detect,
    /// Replacing a failed leader or master.
    Failover,
    /// Storing data for clients.
    Store,
    /// None of these.
    #[default]
    Other,
}

/// The purpose of a protocol-specific command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Intent {
    /// The selected nodes leave the cluster.
    Leave,
    /// The selected nodes are scheduled to leave the cluster after the next [`Commit`](Self::Commit).
    StageLeave,
    /// Staged changes take effect.
    Commit,
    /// The selected replicas take over from their masters.
    Failover,
    /// Replicas exchange what they have missed.
    Repair,
    /// Another node removes the selected nodes from the cluster.
    Evict,
}

/// What a node's reply to a command means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ReplyKind {
    /// The reply is the command's result.
    Answer,
    /// The node did not carry out the command.
    Refusal,
    /// The command was passed on to this node, which will reply next with the command's ID.
    Redirect(NodeId),
}

impl Intent {
    /// Returns the purpose of a command with a well-known name, such as `leave` or `failover`, or else `None`.
    pub fn from_name(command: &str) -> Option<Self> {
        match command {
            "leave" | "decommission" | "drain" => Some(Self::Leave),
            "commit" => Some(Self::Commit),
            "failover" | "takeover" => Some(Self::Failover),
            "repair" => Some(Self::Repair),
            "force-leave" | "forget" | "removenode" | "assassinate" | "remove-node" => Some(Self::Evict),
            _ => None,
        }
    }
}

/// One server's leader election state.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Leadership {
    /// The leader according to this server, which may be the server itself.
    pub leader: Option<NodeId>,
    /// The voting servers, of which a leader needs a majority. Empty until this server has joined.
    pub voters: Vec<NodeId>,
    /// The term and index of the last entry in the server's log. The server votes only for a candidate whose log is at
    /// least as recent.
    pub log: (u32, u32),
}

impl Leadership {
    /// Creates the report of one server.
    pub fn new(leader: Option<NodeId>, voters: Vec<NodeId>, log: (u32, u32)) -> Self {
        Self { leader, voters, log }
    }

    /// Returns this server's leader, if it is among the reachable `servers` and still considers itself the leader.
    pub(crate) fn acting_leader<'a>(&self, servers: &'a [(NodeId, Self)]) -> Option<&'a (NodeId, Self)> {
        servers.iter().find(|(id, server)| self.leader == Some(*id) && server.leader == Some(*id))
    }

    /// Returns whether server `me` could keep or win the leadership. `servers` are those it can reach, including
    /// itself.
    pub(crate) fn is_electable(&self, me: NodeId, servers: &[(NodeId, Self)]) -> bool {
        let supports = |other: &Self| self.leader == Some(me) || other.log <= self.log;
        let votes = servers.iter().filter(|(id, other)| self.voters.contains(id) && supports(other)).count();
        self.voters.contains(&me) && 2 * votes > self.voters.len()
    }
}

/// The text with which a node replies when it abandons a manual failover. It is a constant so that the event log can
/// recognize it.
pub(crate) const FAILOVER_TIMED_OUT: &str = "Manual failover timed out.";

/// How many replicas must answer a store's requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Quorums {
    /// The read quorum.
    pub read: u32,
    /// The write quorum.
    pub write: u32,
    /// Whether other nodes stand in for replicas that cannot be reached.
    pub sloppy: bool,
}

impl Quorums {
    /// Returns the quorums of a store.
    pub const fn new(read: u32, write: u32, sloppy: bool) -> Self {
        Self { read, write, sloppy }
    }
}
