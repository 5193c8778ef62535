//! Riak's messages, which all use the single connection between two nodes.
//!
//! Sizes are estimated from Erlang's external term format, in which a node name takes 2 or 3 bytes after its first use.

use super::claimant::Change;
use super::ring::Document;
use crate::kit::siblings::Siblings;
use crate::kit::store::{Comparison, Entry, entry_bytes};
use crate::kit::table::{NAME_BYTES, UpdateEntry};
use crate::kit::version_vector::VersionVector;
use crate::kit::{Merge, Value};
use crate::protocol::{MessageKind, NodeId, Shape, Update, Wire};
use std::rc::Rc;

/// A metadata update and its position in a broadcast tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Notice {
    pub update: Update,
    /// The node that started the broadcast. `round` counts the hops from there.
    pub root: NodeId,
    pub round: u32,
}

/// An admin command for the claimant: stage a change, or commit the staged changes.
#[derive(Clone, Copy, Debug)]
pub enum AdminCommand {
    Plan(NodeId, Change),
    Commit,
}

/// A client request: a get if `value` is `None`, or else a put that replaces the versions in `context`.
#[derive(Clone, Debug)]
pub struct Task {
    pub key: Rc<str>,
    pub value: Option<Value>,
    pub context: VersionVector,
}

/// The result of a client request. `is_done` is false if it failed.
#[derive(Clone, Debug)]
pub struct Outcome {
    pub read: Siblings,
    pub is_done: bool,
}

/// A message between two nodes.
#[derive(Clone, Debug)]
pub enum Message {
    /// Gossips the sender's ring.
    Ring(Rc<Document>),
    /// Tells a node that it was marked down, and must adopt this ring and rejoin.
    Rejoin(Rc<Document>),
    /// Requests the receiver's ring, in order to join its cluster.
    Ask,
    /// The reply to `Ask`, with the sender's ring.
    Welcome(Rc<Document>),
    /// Tells a node that it has been removed from the cluster.
    Removed,
    /// An admin command forwarded to the claimant, which replies with `Answer`.
    AdminCommand(AdminCommand),
    Answer(Rc<str>),
    /// A keepalive on an idle connection. `Closed` ends the connection.
    Tick,
    Closed,
    /// Announces that the sender serves requests.
    Up,
    Broadcast(Notice),
    Have(Notice),
    Graft(Notice),
    Known(Notice),
    /// Asks the receiver to make the sender a lazy peer in the tree of the given root.
    Prune(NodeId),
    /// Starts a metadata exchange with a digest of the sender's metadata.
    Compare(u64),
    /// Metadata entries, and whether the receiver should reply with those that the sender lacks.
    Metadata(Rc<(Vec<UpdateEntry>, bool)>),
    /// A forwarded put, with its request ID and the node at which its client waits.
    Task(u32, NodeId, Rc<Task>),
    Outcome(u32, Rc<Outcome>),
    Read(u32, Rc<str>),
    Found(u32, Rc<Siblings>),
    /// Asks the receiver to store an entry for the given owner. It becomes a hint if the owner is another node.
    Write(u32, NodeId, Rc<Entry>),
    Written(u32, Rc<str>, u64),
    /// Transfers a partition's keys. `Taken` acknowledges them.
    Handoff(usize, Rc<Vec<Entry>>),
    Taken(usize),
    /// One step of a Merkle tree comparison for a partition.
    Compared(usize, Rc<Comparison>),
    /// Asks whether a vnode can coordinate a put.
    CheckMailbox(u32),
    MailboxOk(u32),
    /// Confirms that the sender coordinates a forwarded put.
    Accepted(u32),
}

/// The message kinds, indexed by [`Wire::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "ring", label: "ring gossip", shape: Shape::Push },
    MessageKind { name: "member", label: "membership change", shape: Shape::Request },
    MessageKind { name: "admin", label: "admin request", shape: Shape::Request },
    MessageKind { name: "tick", label: "net tick", shape: Shape::Probe },
    MessageKind { name: "up", label: "service up", shape: Shape::Probe },
    MessageKind { name: "broadcast", label: "broadcast", shape: Shape::Push },
    MessageKind { name: "i-have", label: "IHAVE", shape: Shape::Request },
    MessageKind { name: "graft", label: "GRAFT", shape: Shape::Exchange },
    MessageKind { name: "prune", label: "PRUNE or ack", shape: Shape::Reply },
    MessageKind { name: "exchange", label: "metadata exchange", shape: Shape::Repair },
    MessageKind { name: "request", label: "request", shape: Shape::Request },
    MessageKind { name: "read", label: "read", shape: Shape::Request },
    MessageKind { name: "write", label: "write", shape: Shape::Push },
    MessageKind { name: "reply", label: "reply", shape: Shape::Reply },
    MessageKind { name: "handoff", label: "handoff", shape: Shape::Push },
    MessageKind { name: "entropy", label: "Merkle exchange", shape: Shape::Repair },
];

/// Bytes of overhead per message: the destination process and the message type.
const HEADER: u32 = 20;
/// Bytes for a number or a name. `CLOCK` is for a vector clock with one or two entries.
const WORD: u32 = 9;
const CLOCK: u32 = 40;

impl Message {
    /// Returns the message's kind and size on the wire.
    pub fn wire(&self) -> Wire {
        let text = |text: &str| text.len() as u32;
        let (kind, bytes) = match self {
            Self::Ring(ring) => (0, ring.bytes()),
            Self::Rejoin(ring) | Self::Welcome(ring) => (1, ring.bytes()),
            Self::Ask | Self::Removed => (1, WORD),
            Self::AdminCommand(_) => (2, 2 * WORD),
            Self::Answer(answer) => (2, text(answer)),
            Self::Tick | Self::Closed => return Wire { kind: 3, payload: 4, tells: false, opens: true, stream: true },
            Self::Up => (4, 4 * WORD),
            Self::Broadcast(_) => (5, 2 * WORD + CLOCK + 100),
            Self::Have(_) => (6, 2 * WORD + CLOCK),
            Self::Graft(_) => (7, 2 * WORD + CLOCK),
            Self::Known(_) => (8, 2 * WORD + CLOCK),
            Self::Prune(_) => (8, 2 * WORD),
            Self::Compare(_) => (9, 2 * WORD),
            Self::Metadata(metadata) => (9, WORD + metadata.0.len() as u32 * (NAME_BYTES + CLOCK + 100)),
            Self::CheckMailbox(_) => (10, 2 * WORD),
            Self::MailboxOk(_) | Self::Accepted(_) => (13, 2 * WORD),
            Self::Task(.., task) => (10, 2 * WORD + text(&task.key) + task.context.size() as u32),
            Self::Read(_, key) => (11, 2 * WORD + text(key)),
            Self::Write(_, _, entry) => (12, 3 * WORD + entry_bytes(std::slice::from_ref(entry))),
            Self::Outcome(_, outcome) => (13, WORD + outcome.read.size() as u32),
            Self::Found(_, versions) => (13, WORD + versions.size() as u32),
            Self::Written(_, key, _) => (13, 2 * WORD + text(key)),
            Self::Handoff(_, entries) => (14, WORD + entry_bytes(entries)),
            Self::Taken(_) => (13, WORD),
            Self::Compared(_, comparison) => (15, WORD + comparison.bytes()),
        };
        Wire { kind, payload: HEADER + bytes, tells: self.tells(), opens: true, stream: true }
    }

    fn tells(&self) -> bool {
        match self {
            Self::Broadcast(_) => true,
            Self::Metadata(metadata) => !metadata.0.is_empty(),
            _ => false,
        }
    }

    /// Returns whether the message carries `update`, or a newer version of the same subject.
    pub fn carries(&self, update: Update) -> bool {
        match self {
            Self::Broadcast(notice) => notice.update.covers(update),
            Self::Metadata(metadata) => metadata.0.iter().any(|entry| entry.update.covers(update)),
            _ => false,
        }
    }
}
