//! The messages of the cluster bus, with their sizes according to `cluster.h` in Redis 7.0.15.

use super::Millis;
use super::entries::Entries;
use super::knobs::Version;
use super::slots::Claim;
use crate::protocol::{Belief, CommandId, Connection, MessageKind, NodeId, Shape, Update, Wire};
use crate::time::Duration;
use std::rc::Rc;

/// The sender's state, included in every packet. It takes 2,256 bytes on the wire, mostly for the slot bitmap.
#[derive(Clone, Debug)]
pub struct Header {
    /// Distinguishes the node IDs that the sender's machine has had. A node that loses its disk gets a new ID.
    pub birth: u8,
    /// The sender's master, or `NOBODY` if the sender is a master.
    pub master: NodeId,
    /// The highest epoch that the sender has seen (`currentEpoch`).
    pub epoch: u32,
    /// The config epoch of the sender, or of its master if it is a replica.
    pub claimed: u32,
    /// The slots of the sender or its master. In an UPDATE, the slots of the owner that the packet names.
    pub slots: Claim,
    /// The sender's replication offset.
    pub offset: u32,
    /// Whether automatic failover is disabled on the sender.
    pub no_failover: bool,
    /// Whether the sender has paused writes for a manual failover, so that a replica can catch up.
    pub paused: bool,
    /// Whether the sender has marked its master FAIL. Only Valkey 9 uses this.
    pub master_failed: bool,
}

impl Header {
    /// Returns the node whose slots the header claims: `sender` if it is a master, or else its master.
    pub fn claimant(&self, sender: NodeId) -> NodeId {
        if self.master == NodeId::NOBODY { sender } else { self.master }
    }
}

/// A Redis node ID: a machine number, plus `birth`, which changes when the machine restarts without its data.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(Rust, packed)]
pub struct Name {
    number: u16,
    pub birth: u8,
}

impl Name {
    #[inline]
    pub fn new(node: NodeId, birth: u8) -> Self {
        Self { number: node.number() as u16, birth }
    }

    #[inline]
    pub fn node(self) -> NodeId {
        NodeId::new(u32::from(self.number))
    }
}

/// A list of node IDs, shared by its sender and all receivers.
pub type Names = Rc<Vec<Name>>;

/// The gossip section of a ping or pong.
#[derive(Clone, Debug)]
pub struct Gossip {
    /// Entries about a random sample of nodes.
    pub rumors: Entries,
    /// The nodes that the sender has flagged PFAIL.
    pub suspects: Names,
    /// Whether the sender knows any node with a nonzero `birth`. Not on the wire: it lets the receiver skip checking
    /// each name.
    pub knows_reborn: bool,
    /// Whether this is a PONG from a node that opens no link to the receiver. Not on the wire: a real node sees the
    /// missing connection.
    pub(super) is_to_unknown_node: bool,
    /// The nodes that the sender has forgotten, if any.
    pub(super) bans: Option<Rc<Vec<Ban>>>,
}

/// The ping extension that spreads a `CLUSTER FORGET` (`clusterMsgPingExtForgottenNode`).
#[derive(Clone, Copy, Debug)]
pub(super) struct Ban {
    pub name: Name,
    pub seconds_left: u32,
}

/// A gossip entry: the sender's view of one other node.
#[derive(Clone, Copy, Debug, Default)]
pub struct Rumor {
    pub name: Name,
    pub has_failed: bool,
    /// The time of the node's last pong, seen directly or through gossip, rounded down to a whole second.
    pub pong: Millis,
}

impl Rumor {
    pub(super) fn belief(&self) -> Belief {
        if self.has_failed { Belief::Dead } else { Belief::Alive }
    }
}

/// The type of a packet that carries a gossip section.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PingKind {
    Ping,
    /// The answer to a ping or meet, on the same link.
    Pong,
    /// An unsolicited pong that announces a change in the sender's state.
    Announcement,
    /// A ping that asks the receiver to add the sender to its cluster.
    Meet,
}

/// A message between two nodes.
#[derive(Clone, Debug)]
pub enum Message {
    /// A TCP SYN. `Accept` is the SYN-ACK.
    Connect,
    Accept,
    Heartbeat(PingKind, Header, Gossip),
    /// Announces that these nodes are FAIL. Stands for one packet per node, all sent together.
    Fail(Header, Rc<[NodeId]>),
    /// A replica's vote request. The flag marks a manual failover, for which the master need not have failed.
    AskVote(Header, bool),
    Vote(Header),
    /// Tells the receiver that the given node owns some of the slots it claimed, under the given higher config epoch.
    Update(Header, NodeId, u32),
    /// MFSTART: a replica asks its master to pause writes for a manual failover.
    StartHandover(Header),
    /// A redirected client request: the key's slot, the number of redirections so far, and the command that it is for.
    Query(u16, u8, CommandId),
    /// A master's ping on the replication stream, with its replication offset.
    Stream(u32),
    /// A message that `PUBLISH` sends to all subscribers.
    Publish(Header, Update),
}

/// The name, label and shape of each message kind, indexed by the `kind` from [`Message::wire`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "ping", label: "PING", shape: Shape::Exchange },
    MessageKind { name: "pong", label: "PONG", shape: Shape::Reply },
    MessageKind { name: "meet", label: "MEET", shape: Shape::Request },
    MessageKind { name: "fail", label: "FAIL", shape: Shape::Push },
    MessageKind { name: "ask-vote", label: "vote request", shape: Shape::Request },
    MessageKind { name: "vote", label: "vote", shape: Shape::Push },
    MessageKind { name: "update", label: "UPDATE", shape: Shape::Repair },
    MessageKind { name: "handover", label: "MFSTART", shape: Shape::Request },
    MessageKind { name: "publish", label: "PUBLISH", shape: Shape::Push },
    MessageKind { name: "connect", label: "TCP SYN", shape: Shape::Probe },
    MessageKind { name: "accept", label: "TCP SYN-ACK", shape: Shape::Probe },
    MessageKind { name: "stream", label: "replication", shape: Shape::Push },
    MessageKind { name: "get", label: "redirected GET", shape: Shape::Request },
];

const HEADER: u32 = 2_256;
const RUMOR: u32 = 104;
/// The size in bytes of the shard ID extension, which pings carry since Redis 7.2.
pub const SHARD: u32 = 48;
const ID: u32 = 40;
/// The bytes in a [`Ban`]: the extension's header, an ID and a time to live.
const BAN: u32 = 8 + ID + 8;
const BITMAP: u32 = 2_048;
/// The bytes in a PUBLISH body: two length fields, the channel `lunch`, and a five-letter message.
const PUBLICATION: u32 = 8 + 5 + 5;
/// The bytes in a `GET` with a five-letter key, encoded in RESP. `STREAM_PING` is the same for a `PING`.
const QUERY: u32 = 24;
const STREAM_PING: u32 = 14;

/// A link of the cluster bus. Redis sets no timeout on it, but its cron drops a silent one.
pub const LINK: Connection = Connection::PERSISTENT.user_timeout(Connection::LINUX_TIMEOUT);
/// The replication stream, which ends after `repl-timeout`.
const REPLICATION: Connection = Connection::PERSISTENT.channel(1).user_timeout(Duration::from_secs(60));

impl Message {
    /// Returns the connection that carries this message. Before Valkey 8.1, only the accepting end sets `TCP_NODELAY`.
    pub fn connection(&self, version: Version) -> Connection {
        match self {
            Self::Connect => Connection::CONTROL_SEGMENT,
            Self::Accept => Connection::CONTROL_SEGMENT.reply(),
            Self::Heartbeat(PingKind::Pong, ..) => LINK.reply(),
            Self::Stream(_) => REPLICATION,
            Self::Query(..) => LINK.channel(2),
            _ => LINK.nagle(version < Version::Valkey81),
        }
    }

    /// Returns the message's kind and size on the wire.
    pub fn wire(&self) -> Wire {
        let (kind, payload) = match self {
            Self::Heartbeat(ping_kind, _, Gossip { rumors, suspects, bans, .. }) => {
                let kind = match ping_kind {
                    PingKind::Ping => 0,
                    PingKind::Pong | PingKind::Announcement => 1,
                    PingKind::Meet => 2,
                };
                let bans = bans.as_ref().map_or(0, |bans| bans.len() as u32);
                (kind, HEADER + RUMOR * (rumors.len() + suspects.len()) as u32 + BAN * bans)
            }
            Self::Fail(_, failed) => (3, (HEADER + ID) * failed.len() as u32),
            Self::AskVote(..) => (4, HEADER),
            Self::Vote(_) => (5, HEADER),
            Self::Update(..) => (6, HEADER + 8 + ID + BITMAP),
            Self::StartHandover(_) => (7, HEADER),
            Self::Publish(..) => (8, HEADER + PUBLICATION),
            Self::Connect => (9, 0),
            Self::Accept => (10, 0),
            Self::Stream(_) => (11, STREAM_PING),
            Self::Query(..) => (12, QUERY),
        };
        Wire { kind, payload, tells: kind == 8, opens: true, stream: true }
    }
}
