//! Dynamo's messages and their sizes. The paper gives no formats, so this model assumes 16 bytes per membership change
//! (node, time and kind), and sends keys as strings.

use super::MemberState;
use super::cart::{Answer, Task};
use crate::kit::Merge;
use crate::kit::siblings::Siblings;
use crate::kit::store::{Comparison, Entry, entry_bytes};
use crate::kit::table::{HEADER_BYTES, NAME_BYTES, UpdateEntry};
use crate::protocol::{Belief, MessageKind, NodeId, Shape, Update, Wire};
use std::rc::Rc;

/// A message between Dynamo nodes. A leading `u32` is the ID that matches a reply to its request.
#[derive(Clone, Debug)]
pub enum Message {
    /// Starts a gossip exchange with a hash of the sender's membership history.
    Offer(u64),
    /// Answers an `Offer` whose hash matches, and echoes that hash.
    Same(u64),
    /// Answers an `Offer` whose hash differs, with the sender's full history.
    History(Rc<History>),
    /// Answers a `History` with the entries that it lacked.
    Rest(Rc<History>),
    /// Forwards a client request to a coordinator.
    Order(u32, Rc<Task>),
    /// Returns the result of a forwarded client request.
    Answer(u32, Rc<Answer>),
    /// Requests the receiver's versions of a cart.
    Read(u32, Rc<str>),
    /// Answers a `Read` with the sender's versions.
    Found(u32, Rc<Siblings>),
    /// Asks the receiver to store a cart for the given replica, as a hint if that is another node.
    Write(u32, NodeId, Rc<Entry>),
    /// Acknowledges a `Write`, with the cart's name and a hash of the versions received.
    Written(u32, Rc<str>, u64),
    /// One step of a Merkle tree comparison of the key range that ends at this token.
    Compare(u64, Rc<Comparison>),
}

/// A node's membership history, or a part of it.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// Nodes 1 to this number are initial members, unless `members` overrides them.
    pub initial_nodes: u32,
    /// The members whose records differ from the initial ones, sorted by node.
    pub members: Vec<(NodeId, MemberState)>,
    /// Gossiped updates that do not affect ring membership.
    pub notes: Vec<UpdateEntry>,
}

/// Bytes of one membership change on the wire.
const CHANGE_BYTES: u32 = 16;
/// Bytes of a request ID, a hash or a token on the wire.
const NUMBER_BYTES: u32 = 8;

/// The message kinds, indexed by [`Wire::kind`].
pub const KINDS: &[MessageKind] = &[
    MessageKind { name: "offer", label: "membership digest", shape: Shape::Exchange },
    MessageKind { name: "history", label: "membership history", shape: Shape::Push },
    MessageKind { name: "order", label: "client request", shape: Shape::Request },
    MessageKind { name: "answer", label: "client reply", shape: Shape::Reply },
    MessageKind { name: "read", label: "read", shape: Shape::Request },
    MessageKind { name: "found", label: "read reply", shape: Shape::Reply },
    MessageKind { name: "write", label: "write", shape: Shape::Push },
    MessageKind { name: "written", label: "write ack", shape: Shape::Reply },
    MessageKind { name: "compare", label: "Merkle hashes", shape: Shape::Repair },
    MessageKind { name: "differing", label: "entries", shape: Shape::Repair },
];

impl Message {
    /// Returns this message's kind and size on the wire.
    pub fn wire(&self) -> Wire {
        let name = |cart: &str| cart.len() as u32;
        let (kind, bytes) = match self {
            Self::Offer(_) | Self::Same(_) => (0, NUMBER_BYTES),
            Self::History(history) | Self::Rest(history) => (1, history.bytes()),
            Self::Order(_, task) => (2, NUMBER_BYTES + name(&task.cart)),
            Self::Answer(..) => (3, 2 * NUMBER_BYTES),
            Self::Read(_, cart) => (4, NUMBER_BYTES + name(cart)),
            Self::Found(_, versions) => (5, NUMBER_BYTES + versions.size() as u32),
            Self::Write(_, _, cart) => (6, 2 * NUMBER_BYTES + entry_bytes(std::slice::from_ref(cart))),
            Self::Written(_, cart, _) => (7, 2 * NUMBER_BYTES + name(cart)),
            Self::Compare(_, comparison) => {
                let kind = if matches!(**comparison, Comparison::Hashes(_)) { 8 } else { 9 };
                (kind, NUMBER_BYTES + comparison.bytes())
            }
        };
        let opens = matches!(self, Self::Offer(_) | Self::Order(..) | Self::Read(..) | Self::Write(..));
        Wire { kind, payload: HEADER_BYTES + bytes, tells: !self.notes().is_empty(), opens, stream: true }
    }

    /// Returns the gossiped updates that this message carries.
    pub fn notes(&self) -> &[UpdateEntry] {
        match self {
            Self::History(history) | Self::Rest(history) => &history.notes,
            _ => &[],
        }
    }

    /// Returns `true` if this message carries `update` or a newer version of it.
    pub fn carries(&self, update: Update) -> bool {
        self.notes().iter().any(|entry| entry.update.covers(update))
    }

    /// Returns a corrupted copy, with one bit flipped in each update's version, or `None` if it has no history.
    pub fn corrupted(&self) -> Option<Self> {
        let corrupt = |history: &History| {
            let notes = history.notes.iter().map(UpdateEntry::corrupted).collect();
            Rc::new(History { members: history.members.clone(), notes, ..*history })
        };
        match self {
            Self::History(history) => Some(Self::History(corrupt(history))),
            Self::Rest(history) => Some(Self::Rest(corrupt(history))),
            _ => None,
        }
    }
}

impl History {
    /// Returns the member state of `subject` according to this history.
    pub fn member_state(&self, subject: NodeId) -> MemberState {
        let index = self.members.binary_search_by_key(&subject, |(member, _)| *member);
        let belief = if subject.number() <= self.initial_nodes { Belief::Alive } else { Belief::Unknown };
        index.map_or(MemberState { at: 0, belief }, |index| self.members[index].1)
    }

    /// Returns `true` if this history has no members and no updates.
    pub fn is_empty(&self) -> bool {
        self.member_count() == 0 && self.notes.is_empty()
    }

    /// Returns the number of members that this history lists on the wire.
    fn member_count(&self) -> u32 {
        let overridden = self.members.partition_point(|(member, _)| member.number() <= self.initial_nodes);
        let known = self.members.iter().filter(|(_, member_state)| member_state.belief != Belief::Unknown).count();
        self.initial_nodes - overridden as u32 + known as u32
    }

    fn bytes(&self) -> u32 {
        self.member_count() * CHANGE_BYTES + self.notes.len() as u32 * NAME_BYTES
    }
}
