//! What travels on the cluster bus, and its size by `cluster.h` of 7.0.15.

use super::Millis;
use super::entries::Entries;
use super::knobs::Version;
use super::slots::Claim;
use crate::protocol::{Belief, Connection, MessageKind, NodeId, Shape, Update, Wire};
use crate::time::Duration;
use std::rc::Rc;

/// What every packet says of its sender: 2,256 bytes, most of them the bitmap of slots.
#[derive(Clone, Debug)]
pub struct Header {
    /// Which of the identities that its machine has had: a node whose disk was lost is another node.
    pub birth: u8,
    /// Whose replica it is; nobody's, if it is a master.
    pub master: NodeId,
    /// The newest epoch that it has heard of.
    pub epoch: u32,
    /// The epoch at which it, or its master, claims its slots.
    pub claimed: u32,
    /// Its slots, or its master's. In an UPDATE, the slots of the owner that the packet names.
    pub slots: Claim,
    /// How much of the data it has.
    pub offset: u32,
    /// Whether it will not stand for election.
    pub abstains: bool,
    /// Whether it has stopped taking writes, so that a replica can catch up.
    pub paused: bool,
    /// Whether it has marked its master FAIL. Only Valkey 9 uses this.
    pub master_failed: bool,
}

impl Header {
    /// Whose slots the header claims.
    pub fn claimant(&self, sender: NodeId) -> NodeId {
        if self.master == NodeId::NOBODY { sender } else { self.master }
    }
}

/// What a packet calls a node: its machine, and which of that machine's identities.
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

/// A list that its sender and all who got it share.
pub type Names = Rc<Vec<Name>>;

/// The gossip section of a ping or pong.
#[derive(Clone, Debug)]
pub struct Gossip {
    /// Of some nodes, drawn by lot.
    pub rumors: Entries,
    /// All that are PFAIL.
    pub suspects: Names,
    /// Whether any name may be another than its machine's first. Not on the wire: it spares the receiver a look at each.
    pub knows_reborn: bool,
    /// Whether this is a PONG from a node that opens no link to its receiver. Not on the wire: a real node sees that.
    pub(super) is_to_stranger: bool,
}

/// What a ping or pong says of a third node.
#[derive(Clone, Copy, Debug, Default)]
pub struct Rumor {
    pub name: Name,
    pub has_failed: bool,
    /// When the sender last got a pong of it, or heard of one: in whole seconds.
    pub pong: Millis,
}

impl Rumor {
    pub(super) fn belief(&self) -> Belief {
        if self.has_failed { Belief::Dead } else { Belief::Alive }
    }
}

/// Why a ping, pong or meet is sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Greeting {
    Ping,
    /// The answer to a ping or meet, on the same link.
    Pong,
    /// A pong that nobody has asked for: something about the sender has changed.
    Announcement,
    /// A ping that asks to be taken in.
    Meet,
}

/// What travels.
#[derive(Clone, Debug)]
pub enum Message {
    /// TCP's first and second packet.
    Connect,
    Accept,
    Greeting(Greeting, Header, Gossip),
    /// A majority of masters misses these nodes: a packet for each, written in one go.
    Fail(Header, Rc<[NodeId]>),
    /// A replica wants its master's slots; `true`: by order, although the master lives.
    AskVote(Header, bool),
    Vote(Header),
    /// Somebody else claims the receiver's slots, since this later epoch.
    Update(Header, NodeId, u32),
    /// A replica was ordered to take over: its master shall stop taking writes.
    StartHandover(Header),
    /// A client that was sent on so often looks for a key of this slot.
    Query(u16, u8),
    /// The master's stream of writes goes on: here, its ping to each replica.
    Stream(u32),
    /// A message that `PUBLISH` sends to all subscribers.
    Publish(Header, Update),
}

/// One word and a few for each kind, in the order of [`Message::wire`].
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
/// An extension that says to which shard the sender belongs, from 7.2 on.
pub const SHARD: u32 = 48;
const ID: u32 = 40;
const BITMAP: u32 = 2_048;
/// Two lengths, the channel `lunch`, and a word of five letters.
const PUBLICATION: u32 = 8 + 5 + 5;
/// `GET` and a key of five letters, and
/// `PING` as Redis' own protocol writes it.
const QUERY: u32 = 24;
const STREAM_PING: u32 = 14;

/// A link of the cluster bus. Redis sets no timeout on it, but its cron drops a silent one.
pub const LINK: Connection = Connection::PERSISTENT.user_timeout(Connection::LINUX_TIMEOUT);
/// The replication stream, which ends after `repl-timeout`.
const REPLICATION: Connection = Connection::PERSISTENT.channel(1).user_timeout(Duration::from_secs(60));

impl Message {
    /// Returns the connection that it travels on. Before Valkey 8.1, only the end that accepts a link sets `TCP_NODELAY`.
    pub fn connection(&self, version: Version) -> Connection {
        match self {
            Self::Connect => Connection::CONTROL_SEGMENT,
            Self::Accept => Connection::CONTROL_SEGMENT.reply(),
            Self::Greeting(Greeting::Pong, ..) => LINK.reply(),
            Self::Stream(_) => REPLICATION,
            Self::Query(..) => LINK.channel(2),
            _ => LINK.nagle(version < Version::Valkey81),
        }
    }

    /// Kind and size.
    pub fn wire(&self) -> Wire {
        let (kind, payload) = match self {
            Self::Greeting(greeting, _, Gossip { rumors, suspects, .. }) => {
                let kind = match greeting {
                    Greeting::Ping => 0,
                    Greeting::Pong | Greeting::Announcement => 1,
                    Greeting::Meet => 2,
                };
                (kind, HEADER + RUMOR * (rumors.len() + suspects.len()) as u32)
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
