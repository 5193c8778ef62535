//! What a protocol declares so that the engine can ask the right question after an action, and judge the answers.

use crate::names::NodeId;
use serde::Serialize;

/// What a protocol is for. The page's menu groups protocols by it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ProtocolCategory"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Category {
    /// It spreads updates.
    Spread,
    /// It detects failures.
    Detect,
    /// It replaces a failed leader or master.
    Failover,
    /// It stores data for clients.
    Store,
    /// None of these.
    #[default]
    Other,
}

/// What one of a protocol's own commands sets out to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Intent {
    /// The nodes leave the cluster.
    Leave,
    /// The nodes leave after the next [`Commit`](Self::Commit).
    StageLeave,
    /// Staged changes take effect.
    Commit,
    /// The nodes replace their masters.
    Failover,
    /// Replicas exchange what they have missed.
    Repair,
}

impl Intent {
    /// Returns the intent of a command with one of the usual names.
    pub fn from_name(command: &str) -> Option<Self> {
        match command {
            "leave" | "decommission" | "drain" => Some(Self::Leave),
            "commit" => Some(Self::Commit),
            "failover" | "takeover" => Some(Self::Failover),
            "repair" => Some(Self::Repair),
            _ => None,
        }
    }
}

/// One server's part in electing a leader.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Leadership {
    /// The server that it takes for the leader, which may be itself.
    pub leader: Option<NodeId>,
    /// The servers whose majority it needs. Empty until it has joined.
    pub voters: Vec<NodeId>,
    /// The term and index of its log. It votes only for a server whose log is at least as recent.
    pub log: (u32, u32),
}

impl Leadership {
    /// Returns the report of one server.
    pub fn new(leader: Option<NodeId>, voters: Vec<NodeId>, log: (u32, u32)) -> Self {
        Self { leader, voters, log }
    }

    /// Returns the leader that this server follows, if that is among the `servers` that it reaches, and still leads.
    pub(crate) fn acting_leader<'a>(&self, servers: &'a [(NodeId, Self)]) -> Option<&'a (NodeId, Self)> {
        servers.iter().find(|(id, server)| self.leader == Some(*id) && server.leader == Some(*id))
    }

    /// Returns whether server `me` leads or could win an election, if it reaches only `servers`, which include it.
    pub(crate) fn is_electable(&self, me: NodeId, servers: &[(NodeId, Self)]) -> bool {
        let supports = |other: &Self| self.leader == Some(me) || other.log <= self.log;
        let votes = servers.iter().filter(|(id, other)| self.voters.contains(id) && supports(other)).count();
        self.voters.contains(&me) && 2 * votes > self.voters.len()
    }
}

/// How far an operator's command about some node has got, as one node sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum CommandPhase {
    /// The node knows of no such command, or has given it up.
    Absent,
    /// It waits for a commit.
    Staged,
    /// It is being carried out.
    Active,
}

/// What a committed leave still needs, as one node sees it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct PendingLeave {
    /// The members that have yet to agree to it.
    pub members: Vec<NodeId>,
    /// The nodes that have yet to receive data. Only the leaving node's list is used.
    pub recipients: Vec<NodeId>,
    /// Whether another staged change holds it up.
    pub needs_commit: bool,
}

/// What a replica or master says when it gives up a manual failover. The log gives this line an id of its own.
pub(crate) const FAILOVER_TIMED_OUT: &str = "Manual failover timed out.";

/// How many replicas must answer a store's requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Quorums {
    /// For a read.
    pub read: u32,
    /// For a write.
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
