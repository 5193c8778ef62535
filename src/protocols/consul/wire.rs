//! The kind, size and connection of each message.

use super::raft::RaftMessage;
use super::{Consul, Message, Node, swim};
use crate::protocol::{Connection, Protocol, Wire};
use crate::time::Duration;

/// The base size of an RPC in bytes.
const CALL: u32 = 200;
/// The size of each catalog entry in an RPC, in bytes.
const ENTRY: u32 = 150;

/// The longest that a yamux session outlasts a silent peer. It closes when a keepalive, sent every 30 s, stays
/// unanswered for 10 s (`yamux.DefaultConfig`).
pub(super) const SESSION_TIMEOUT: Duration = Duration::from_secs(40);
/// The connection for RPCs: a pooled yamux session with a 10 s dial timeout (`agent/pool/pool.go`).
const RPC: Connection = Connection::PERSISTENT.connect_timeout(Duration::from_secs(10)).user_timeout(SESSION_TIMEOUT);
/// The timeout on Raft's connections, both for dialing and for each call (`agent/consul/server.go`).
const RAFT_TIMEOUT: Duration = Duration::from_secs(10);
const RAFT: Connection = Connection::PERSISTENT.channel(1).connect_timeout(RAFT_TIMEOUT).user_timeout(RAFT_TIMEOUT);
/// The connection for replication. It is separate so that it does not delay heartbeats (hashicorp/raft
/// `replication.go`).
const REPLICATION: Connection = RAFT.channel(2);

impl Consul {
    /// Returns the connection on which `node` sends a message.
    pub(super) fn connection_for(&self, node: &Node, message: &Message) -> Connection {
        match message {
            Message::Lan(packet) => self.lans[self.datacenters.of(node.me)].connection(&node.lan, packet),
            Message::Wan(packet) => self.wan.connection(node.wan.as_deref().unwrap_or(&node.lan), packet),
            Message::Register { .. } | Message::Ask(_) => RPC,
            Message::Registered { .. } | Message::LookupOutcome(_) => RPC.reply(),
            Message::Replicate { .. } => REPLICATION,
            Message::Behind => REPLICATION.reply(),
            Message::Raft { message, .. } => match message {
                RaftMessage::Heartbeat { .. } | RaftMessage::RequestVote { .. } => RAFT,
                RaftMessage::Ack | RaftMessage::Vote { .. } => RAFT.reply(),
            },
        }
    }

    /// Returns a message's kind, size and transport.
    pub(super) fn measure(&self, message: &Message) -> Wire {
        let call = |kind: usize, entries: usize, tells| Wire {
            kind: (swim::KINDS.len() + kind) as u8,
            payload: CALL + ENTRY * entries as u32,
            tells,
            opens: true,
            stream: true,
        };
        match message {
            Message::Lan(packet) | Message::Wan(packet) => Wire { tells: false, ..self.wan.wire(packet) },
            Message::Register { version, .. } => call(0, 1, *version > 0),
            Message::Registered { .. } => call(1, 0, false),
            Message::Replicate { entries, .. } => {
                call(2, entries.len(), entries.iter().any(|(_, entry)| entry.version > 0))
            }
            Message::Behind => call(3, 0, false),
            Message::Ask(_) => call(4, 0, false),
            Message::Raft { message, .. } => match message {
                RaftMessage::Heartbeat { .. } => call(2, 0, false),
                RaftMessage::Ack => call(6, 0, false),
                RaftMessage::RequestVote { .. } => call(7, 0, false),
                RaftMessage::Vote { .. } => call(8, 0, false),
            },
            Message::LookupOutcome(found) => {
                call(5, found.named.len(), found.named.iter().any(|named| named.version > 0))
            }
        }
    }
}
