//! memberlist's messages and their sizes.
//!
//! Sizes follow memberlist's MessagePack encoding, which includes field names (`net.go`, `util.go: encode`). They
//! assume 12-character names, IPv4 and small incarnations; [`Format`] adjusts them to the settings.

use super::member_state::{MemberState, State};
use super::wire::Format;
use crate::kit::broadcast_queue::Broadcast;
use crate::kit::small_list::SmallList;
use crate::protocol::{MessageKind, NodeId, Priority, Shape, Update};
use serde::{Deserialize, Serialize};

/// A memberlist message with its piggybacked updates.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Message {
    /// The primary message, such as a ping or an ack.
    pub body: Body,
    /// The piggybacked membership updates.
    pub member_updates: SmallList<MemberUpdate>,
    /// The piggybacked user broadcasts.
    pub broadcasts: SmallList<Update>,
    /// The size in bytes, excluding transport headers.
    pub bytes: u32,
}

/// The primary content of a message. The first five variants are datagrams, and the rest are sent over TCP.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Body {
    /// Carries only piggybacked updates.
    Gossip,
    /// A direct probe.
    Ping { sequence: u32 },
    /// Asks the receiver to ping `target` (ping-req). If `nack` is set, the receiver also reports a timeout.
    IndirectPing { sequence: u32, target: NodeId, nack: bool },
    /// The reply to a direct or indirect ping.
    Ack { sequence: u32 },
    /// Reports that the target of an indirect ping did not answer.
    Nack { sequence: u32 },
    /// A fallback probe over TCP.
    StreamPing { sequence: u32 },
    /// The reply to a TCP ping.
    StreamAck { sequence: u32 },
    /// A push-pull request with the sender's full member list.
    Sync(Box<[MemberState]>),
    /// A push-pull reply with the sender's full member list.
    SyncReply(Box<[MemberState]>),
}

impl Message {
    /// Defers a datagram's piggybacked updates: removes them, and returns each as a separate message with its priority.
    ///
    /// memberlist handles pings and acks immediately but queues updates, with alive messages first (`net.go:
    /// handleCommand`).
    pub fn defer(&mut self) -> Vec<(Priority, Self)> {
        if self.body.is_stream() {
            return Vec::new();
        }
        let part = |member_updates, broadcasts| Self { member_updates, broadcasts, ..Self::idle() };
        let priority = |member_update: &MemberUpdate| {
            if member_update.member_state().is_alive() { Priority::High } else { Priority::Normal }
        };
        let (member_updates, broadcasts) =
            (std::mem::take(&mut self.member_updates), std::mem::take(&mut self.broadcasts));
        let member_updates = member_updates
            .iter()
            .map(|member_update| (priority(member_update), part(SmallList::One(*member_update), SmallList::None)));
        member_updates
            .chain(broadcasts.iter().map(|update| (Priority::Normal, part(SmallList::None, SmallList::One(*update)))))
            .collect()
    }
}

/// The name and label of each message kind, in the order of `Body`'s variants.
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "gossip", label: "gossip", shape: Shape::Push },
    MessageKind { name: "ping", label: "ping", shape: Shape::Probe },
    MessageKind { name: "indirect-ping", label: "ping-req", shape: Shape::Request },
    MessageKind { name: "ack", label: "ack", shape: Shape::Reply },
    MessageKind { name: "nack", label: "nack", shape: Shape::Reply },
    MessageKind { name: "tcp-ping", label: "TCP ping", shape: Shape::Probe },
    MessageKind { name: "tcp-ack", label: "TCP ack", shape: Shape::Reply },
    MessageKind { name: "push-pull", label: "push-pull", shape: Shape::Repair },
    MessageKind { name: "push-pull-reply", label: "push-pull reply", shape: Shape::Repair },
];

/// The default length of a member's name in bytes.
pub const NAME: u32 = 12;
/// The size of a member's entry in a push/pull, without its name and metadata.
pub const MEMBER: u32 = 62;
/// Bytes of a compound packet's header, and of the length before each of its parts (`util.go: makeCompoundMessage`).
pub const COMPOUND: u32 = 2;
/// Bytes of the checksum on a gossip packet.
const CHECKSUM: u32 = 5;

impl Body {
    /// Returns this variant's index in [`KINDS`].
    pub fn kind(&self) -> u8 {
        match self {
            Self::Gossip => 0,
            Self::Ping { .. } => 1,
            Self::IndirectPing { .. } => 2,
            Self::Ack { .. } => 3,
            Self::Nack { .. } => 4,
            Self::StreamPing { .. } => 5,
            Self::StreamAck { .. } => 6,
            Self::Sync(_) => 7,
            Self::SyncReply(_) => 8,
        }
    }

    /// Returns whether memberlist sends this message as a TCP stream rather than a packet.
    pub fn is_stream(&self) -> bool {
        self.kind() >= 5
    }

    /// Returns the size in bytes without piggybacked updates. `metadata` is the size of each member's metadata, which
    /// affects only push-pulls.
    pub fn bytes(&self, metadata: u32) -> u32 {
        match self {
            Self::Gossip => CHECKSUM,
            Self::Ping { .. } | Self::StreamPing { .. } => 59 + 2 * NAME,
            Self::IndirectPing { .. } => 85 + 2 * NAME,
            Self::Ack { .. } | Self::StreamAck { .. } => 20,
            Self::Nack { .. } => 11,
            Self::Sync(members) | Self::SyncReply(members) => {
                let known = members.iter().filter(|member_state| **member_state != MemberState::UNKNOWN).count() as u32;
                31 + known * (MEMBER + NAME + raw(metadata))
            }
        }
    }
}

/// Returns how many more bytes a MessagePack string of `length` takes than an empty one. From 32 bytes on, its header
/// is two bytes longer.
fn raw(length: u32) -> u32 {
    if length < 32 { length } else { length + 2 }
}

/// A membership update: memberlist's alive, suspect or dead message. Packed into eight bytes, because millions may be
/// queued.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MemberUpdate {
    subject: u16,
    source: u16,
    /// The state and incarnation, as encoded by [`MemberState::code`].
    code: u16,
    bytes: u16,
}

impl MemberUpdate {
    /// Creates an alive message for `subject`. Its size includes the member's metadata.
    pub fn alive(subject: NodeId, incarnation: u32, format: &Format) -> Self {
        Self::new(
            subject,
            subject,
            MemberState::alive(incarnation),
            56 + format.name_bytes + raw(format.metadata_bytes),
        )
    }

    /// Creates a message saying that `source` suspects `subject`.
    pub fn suspect(subject: NodeId, incarnation: u32, source: NodeId, format: &Format) -> Self {
        Self::new(subject, source, MemberState::new(State::Suspect, incarnation), 27 + 2 * format.name_bytes)
    }

    /// Creates a message in which `source` declares `subject` dead. If they are the same node, it means that the node
    /// has left.
    pub fn dead(subject: NodeId, incarnation: u32, source: NodeId, format: &Format) -> Self {
        let state = if source == subject { State::Left } else { State::Dead };
        Self::new(subject, source, MemberState::new(state, incarnation), 27 + 2 * format.name_bytes)
    }

    fn new(subject: NodeId, source: NodeId, member_state: MemberState, bytes: u32) -> Self {
        Self {
            subject: subject.number() as u16,
            source: source.number() as u16,
            code: member_state.code(),
            bytes: bytes as u16,
        }
    }

    /// Returns the member that this update is about.
    #[inline]
    pub fn subject(&self) -> NodeId {
        NodeId::new(u32::from(self.subject))
    }

    /// Returns the member that originated this update.
    #[inline]
    pub fn source(&self) -> NodeId {
        NodeId::new(u32::from(self.source))
    }

    /// Returns the state and incarnation that this update announces.
    #[inline]
    pub fn member_state(&self) -> MemberState {
        MemberState::from_code(self.code)
    }
}

impl Broadcast for MemberUpdate {
    #[inline]
    fn topic(&self) -> Option<u16> {
        Some(self.subject)
    }
    #[inline]
    fn bytes(&self) -> u32 {
        u32::from(self.bytes)
    }
}

/// A user broadcast, sized like a Serf user event with a short name (`serf/messages.go: messageUserEvent`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UserBroadcast {
    /// The update being broadcast.
    pub update: Update,
    /// The broadcast's size in bytes.
    pub bytes: u32,
}

/// Bytes of a user event, excluding its payload.
pub const EVENT: u32 = 31;

impl Broadcast for UserBroadcast {
    fn topic(&self) -> Option<u16> {
        Some(self.update.subject.number() as u16)
    }
    fn bytes(&self) -> u32 {
        self.bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_those_of_memberlist() {
        let (node, sequence, target) = (NodeId::new(3), 1, NodeId::new(2));
        assert_eq!(Body::Ping { sequence }.bytes(0), 83);
        assert_eq!(Body::IndirectPing { sequence, target, nack: true }.bytes(0), 109);
        assert_eq!((Body::Ack { sequence }.bytes(0), Body::Nack { sequence }.bytes(0)), (20, 11));
        assert_eq!(
            (
                MemberUpdate::suspect(node, 1, target, &Format::with_metadata(0)).bytes(),
                MemberUpdate::dead(node, 1, target, &Format::with_metadata(0)).bytes()
            ),
            (51, 51)
        );
        assert_eq!(
            [0, 100, 512].map(|metadata| MemberUpdate::alive(node, 1, &Format::with_metadata(metadata)).bytes()),
            [68, 170, 582]
        );
        let members = vec![MemberState::alive(1); 100].into_boxed_slice();
        // 100 nodes with 87 bytes of tags each come to 16.3 kB.
        assert_eq!(Body::Sync(members).bytes(87), 31 + 100 * (74 + 89));
    }

    #[test]
    fn a_member_update_takes_eight_bytes() {
        assert_eq!(size_of::<MemberUpdate>(), 8);
    }
}
