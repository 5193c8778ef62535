//! The kind and size of each message.

use super::raft::RaftMessage;
use super::{Consul, Message, swim};
use crate::protocol::{Protocol, Wire};

/// Bytes of a call, and of each entry of the catalog in it.
const CALL: u32 = 200;
const ENTRY: u32 = 150;

impl Consul {
    /// Describes a message to the network.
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
            Message::Ask(asked) => match asked.raft {
                None => call(4, 0, false),
                Some((_, RaftMessage::Heartbeat { .. })) => call(2, 0, false),
                Some((_, RaftMessage::Ack)) => call(6, 0, false),
                Some((_, RaftMessage::RequestVote { .. })) => call(7, 0, false),
                Some((_, RaftMessage::Vote { .. })) => call(8, 0, false),
            },
            Message::Found(found) => call(5, found.named.len(), found.named.iter().any(|told| told.version > 0)),
        }
    }
}
