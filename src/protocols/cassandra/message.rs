//! The messages and their sizes, based on the serializers of Cassandra 4.0 with IPv4 (`gms/GossipDigest.java`,
//! `HeartBeatState.java`, `EndpointState.java`, `locator/InetAddressAndPort.java`).

use super::state::{Digest, ValuesId};
use crate::kit::last_writer::LastWriter;
use crate::kit::store::{self, Comparison, entry_bytes};
use crate::protocol::{MessageKind, NodeId, Shape, Update, Wire};
use crate::time::Instant;
use std::rc::Rc;

/// A key with its value.
pub type Entry = store::Entry<LastWriter>;

/// The gossiped state of one node: its heartbeat and its values.
#[derive(Clone, Copy, Debug)]
pub struct Delta {
    pub subject: NodeId,
    /// The generation and highest version of this state.
    pub digest: Digest,
    pub heartbeat: u32,
    pub values: ValuesId,
}

/// An ACK or ACK2.
#[derive(Clone, Debug, Default)]
pub struct Answer {
    /// The nodes whose state the sender requests, each with the digest of what it already has.
    pub requests: Vec<(NodeId, Digest)>,
    pub deltas: Vec<Delta>,
    /// The user writes, as opposed to Cassandra's own gossip state, that `deltas` contains.
    pub news: Vec<Update>,
    /// The size of `deltas` in bytes.
    pub payload: u32,
}

/// The header of a read or write.
#[derive(Clone, Copy, Debug)]
pub struct Header {
    /// The request ID assigned by the coordinator, or 0 for a hint.
    pub job: u32,
    /// The replica drops the message after this time on the simulation's global clock (`net/Verb.java`).
    pub expires: Instant,
}

/// A message between two Cassandra nodes.
#[derive(Clone, Debug)]
pub enum Message {
    /// The sender's digest for each node, and the number of nodes that it knows. An empty list is a shadow round
    /// request for the full state.
    Syn(Rc<[Digest]>, u32),
    Ack(Rc<Answer>),
    Ack2(Rc<Answer>),
    /// A liveness check, with its send time on the requester's clock. The reply returns that time.
    Echo(Instant),
    EchoReply(Instant),
    Shutdown,
    /// The schema at this version, either pushed or sent in reply to `AskSchema`.
    Schema(u32),
    AskSchema,
    /// A write to a replica, which replies with `Written`.
    Write(Header, Rc<Entry>),
    Written(u32, Rc<Entry>),
    /// A read from a replica, which replies with `Found`.
    Read(Header, Rc<str>),
    Found(u32, Rc<Entry>),
    /// A joining node's request for the data in its token ranges. The reply is `Share`.
    AskShare,
    Share(Rc<Vec<Entry>>),
    /// A step of a repair: Merkle tree hashes of the shared keys, or the entries that differ.
    Compare(Rc<Comparison<LastWriter>>),
}

/// The name and label of each message kind, in the order of [`Message::wire`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "syn", label: "SYN", shape: Shape::Request },
    MessageKind { name: "ack", label: "ACK", shape: Shape::Exchange },
    MessageKind { name: "ack2", label: "ACK2", shape: Shape::Push },
    MessageKind { name: "echo", label: "ECHO", shape: Shape::Probe },
    MessageKind { name: "echo-reply", label: "ECHO reply", shape: Shape::Reply },
    MessageKind { name: "shutdown", label: "SHUTDOWN", shape: Shape::Push },
    MessageKind { name: "schema", label: "schema push", shape: Shape::Repair },
    MessageKind { name: "ask-schema", label: "schema pull", shape: Shape::Request },
    MessageKind { name: "write", label: "write", shape: Shape::Push },
    MessageKind { name: "written", label: "write ack", shape: Shape::Reply },
    MessageKind { name: "read", label: "read", shape: Shape::Request },
    MessageKind { name: "found", label: "read reply", shape: Shape::Reply },
    MessageKind { name: "ask-share", label: "stream request", shape: Shape::Request },
    MessageKind { name: "share", label: "data stream", shape: Shape::Repair },
    MessageKind { name: "compare", label: "Merkle exchange", shape: Shape::Repair },
];

/// Bytes of overhead per message: 6 before the frame, 4 after it (`net/FrameEncoderCrc.java`), and a header of about
/// 16.
const ENVELOPE: u32 = 26;
/// Fixed bytes of a SYN: the length-prefixed strings "Test Cluster" and "org.apache.cassandra.dht.Murmur3Partitioner",
/// and the number of digests.
const SYN: u32 = 63;
/// Bytes per digest: an address, a generation and a version.
const DIGEST: u32 = 15;
/// Fixed bytes per gossiped node state: an address, a heartbeat and the number of values.
pub const DELTA: u32 = 19;
/// Bytes of a schema change, which is sent as a mutation of the schema tables.
const SCHEMA: u32 = 1_000;
/// Bytes of overhead per mutation: the IDs of the keyspace, table and columns (`db/Mutation.java`).
const MUTATION: u32 = 40;

impl Message {
    /// Returns the message's kind and size.
    pub fn wire(&self) -> Wire {
        let (kind, payload, tells) = match self {
            Self::Syn(_, known) => (0, SYN + DIGEST * known, false),
            Self::Ack(answer) => {
                let digests = 4 + DIGEST * answer.requests.len() as u32;
                (1, digests + 4 + answer.payload, !answer.news.is_empty())
            }
            Self::Ack2(answer) => (2, 4 + answer.payload, !answer.news.is_empty()),
            Self::Echo(_) => (3, 0, false),
            Self::EchoReply(_) => (4, 0, false),
            Self::Shutdown => (5, 0, false),
            Self::Schema(version) => (6, SCHEMA, *version > 0),
            Self::AskSchema => (7, 0, false),
            Self::Write(_, entry) => (8, MUTATION + entry_bytes(std::slice::from_ref(entry)), false),
            Self::Written(..) => (9, 0, false),
            Self::Read(_, key) => (10, MUTATION + key.len() as u32, false),
            Self::Found(_, entry) => (11, MUTATION + entry_bytes(std::slice::from_ref(entry)), false),
            Self::AskShare => (12, 0, false),
            Self::Share(entries) => (13, entry_bytes(entries), false),
            Self::Compare(comparison) => (14, comparison.bytes(), false),
        };
        Wire { kind, payload: ENVELOPE + payload, tells, opens: true, stream: true }
    }

    /// Returns whether the gossip stage handles this message. Such messages also have the highest priority
    /// (`net/Verb.java`).
    pub const fn is_gossip(&self) -> bool {
        use Message::{Ack, Ack2, Echo, EchoReply, Shutdown, Syn};
        matches!(self, Syn(..) | Ack(_) | Ack2(_) | Echo(_) | EchoReply(_) | Shutdown)
    }

    /// Returns whether the message carries `update` or a newer version of the same subject.
    pub fn carries(&self, update: Update) -> bool {
        match self {
            Self::Ack(answer) | Self::Ack2(answer) => answer.news.iter().any(|news| news.covers(update)),
            Self::Schema(version) => Update { subject: NodeId::NOBODY, version: *version }.covers(update),
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_syn_of_a_hundred_nodes_has_1563_bytes_within_its_envelope() {
        let syn = Message::Syn(vec![Digest::SAVED; 100].into(), 100);
        assert_eq!(syn.wire().payload, ENVELOPE + 1_563);
    }
}
