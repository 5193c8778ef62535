//! What travels, and its size. The paper gives no formats: a change of membership has a node, a time and what it is (16 bytes), and keys
//! are names.

use super::Standing;
use super::cart::{Answer, Task};
use crate::kit::Merge;
use crate::kit::siblings::Siblings;
use crate::kit::store::{Comparison, Entry, entry_bytes};
use crate::kit::table::{HEADER_BYTES, NAME_BYTES, Told};
use crate::protocol::{Belief, MessageKind, NodeId, Shape, Update, Wire};
use std::rc::Rc;

/// What travels.
#[derive(Clone, Debug)]
pub enum Message {
    /// The digest of everything that the sender knows of the ring.
    Offer(u64),
    /// The sender knows the same as who had this digest.
    Same(u64),
    /// Something differs: all that the sender knows.
    History(Rc<History>),
    /// What the other lacked of that.
    Rest(Rc<History>),
    /// A customer's task, for who keeps the cart.
    Order(u32, Rc<Task>),
    /// What came of it.
    Answer(u32, Rc<Answer>),
    /// What have you got of this cart?
    Read(u32, Rc<str>),
    /// This.
    Found(u32, Rc<Siblings>),
    /// Write this down, for this owner.
    Write(u32, NodeId, Rc<Entry>),
    /// It is written: the digest says what.
    Written(u32, Rc<str>, u64),
    /// Hashes over the carts of a range, which this token names; or those carts that differ.
    Compare(u64, Rc<Comparison>),
}

/// What a node knows of the ring.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// The nodes up to this number are members since the start, unless `members` says otherwise.
    pub founders: u32,
    /// Sorted by node.
    pub members: Vec<(NodeId, Standing)>,
    /// What else operators have written.
    pub notes: Vec<Told>,
}

/// Bytes of a change of membership.
const CHANGE_BYTES: u32 = 16;
/// Bytes of a request's number, of a digest, and of a token.
const NUMBER_BYTES: u32 = 8;

/// The kinds of message; [`Wire::kind`] is a position here.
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
    /// Kind and size.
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
            Self::Compare(_, told) => {
                let kind = if matches!(**told, Comparison::Hashes(_)) { 8 } else { 9 };
                (kind, NUMBER_BYTES + told.bytes())
            }
        };
        let opens = matches!(self, Self::Offer(_) | Self::Order(..) | Self::Read(..) | Self::Write(..));
        Wire { kind, payload: HEADER_BYTES + bytes, tells: !self.notes().is_empty(), opens, stream: true }
    }

    /// The news in it.
    pub fn notes(&self) -> &[Told] {
        match self {
            Self::History(history) | Self::Rest(history) => &history.notes,
            _ => &[],
        }
    }

    /// Whether it tells this or something newer about the same.
    pub fn carries(&self, update: Update) -> bool {
        self.notes().iter().any(|told| told.update.covers(update))
    }

    /// The same with a bit flipped in each piece of news.
    pub fn poisoned(&self) -> Option<Self> {
        let poison = |history: &History| {
            let notes = history.notes.iter().map(Told::poisoned).collect();
            Rc::new(History { members: history.members.clone(), notes, ..*history })
        };
        match self {
            Self::History(history) => Some(Self::History(poison(history))),
            Self::Rest(history) => Some(Self::Rest(poison(history))),
            _ => None,
        }
    }
}

impl History {
    /// What it says of a member.
    pub fn standing(&self, subject: NodeId) -> Standing {
        let place = self.members.binary_search_by_key(&subject, |(member, _)| *member);
        let belief = if subject.number() <= self.founders { Belief::Alive } else { Belief::Unknown };
        place.map_or(Standing { at: 0, belief }, |place| self.members[place].1)
    }

    /// Whether it says nothing.
    pub fn is_empty(&self) -> bool {
        self.member_count() == 0 && self.notes.is_empty()
    }

    /// Returns the number of members that it lists on the wire.
    fn member_count(&self) -> u32 {
        let overridden = self.members.partition_point(|(member, _)| member.number() <= self.founders);
        let known = self.members.iter().filter(|(_, standing)| standing.belief != Belief::Unknown).count();
        self.founders - overridden as u32 + known as u32
    }

    fn bytes(&self) -> u32 {
        self.member_count() * CHANGE_BYTES + self.notes.len() as u32 * NAME_BYTES
    }
}
