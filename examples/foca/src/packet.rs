//! Classifies foca's packets, so that the web page can label and draw them.

use crate::instance::Id;
use foca::{Codec, Header, Message, PostcardCodec};
use gossip_workshop::protocol::{MessageKind, Shape};

pub const KINDS: &[MessageKind<'static>] = &[
    MessageKind { name: "ping", label: "ping", shape: Shape::Probe },
    MessageKind { name: "ack", label: "ack", shape: Shape::Reply },
    MessageKind { name: "ping-req", label: "ping request", shape: Shape::Request },
    MessageKind { name: "announce", label: "announce", shape: Shape::Request },
    MessageKind { name: "feed", label: "member list", shape: Shape::Repair },
    MessageKind { name: "gossip", label: "gossip", shape: Shape::Push },
    MessageKind { name: "turn-undead", label: "you were declared dead", shape: Shape::Reply },
];

/// Returns a packet's position in [`KINDS`].
pub fn kind(packet: &[u8]) -> u8 {
    let header: Header<Id> = PostcardCodec.decode_header(packet).expect("foca encoded this packet");
    match header.message {
        Message::Ping(_) | Message::IndirectPing { .. } => 0,
        Message::Ack(_) | Message::IndirectAck { .. } | Message::ForwardedAck { .. } => 1,
        Message::PingReq { .. } => 2,
        Message::Announce => 3,
        Message::Feed => 4,
        Message::Gossip | Message::Broadcast => 5,
        Message::TurnUndead => 6,
    }
}
