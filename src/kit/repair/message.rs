//! Anti-entropy messages and their sizes on the wire.

use super::{Direction, Exchange};
use crate::ids::{NodeId, Update};
use crate::kit::content::Payload;
use crate::kit::merkle_tree::{INDEX_BYTES, SentHashes};
use crate::kit::table::{HEADER_BYTES, Keys, NAME_BYTES, UpdateEntry, Updates};
use crate::protocol::{MessageKind, Shape};
use crate::time::Instant;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

/// An anti-entropy message. Large payloads are reference-counted, so that a message is cheap to move.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Message<V = ()> {
    /// Starts a push with the sender's entries.
    State(Updates<V>),
    /// Starts a pull by requesting all of the receiver's entries.
    Ask,
    /// Starts a push-pull with the sender's entries. The receiver replies with those that the sender lacks.
    Swap(Updates<V>),
    /// Ends an exchange with the entries that were requested or found missing.
    Rest(Updates<V>),
    /// Lists the versions that the sender has.
    Digest(Rc<Digest>),
    /// Carries entries that the receiver lacks, and requests those that the sender lacks.
    Deltas(Rc<Deltas<V>>),
    /// Carries hashes from one level of the sender's Merkle tree.
    Hashes(Rc<Hashes>),
}

/// A summary of a replica that lists versions without their values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Digest {
    pub(super) versions: Versions,
    pub(super) scope: Scope,
    /// The direction of the exchange, from the sender's point of view.
    pub(super) direction: Direction,
    /// The number of keys listed per writer. [`Keys::ONE`] lists only each writer's highest version.
    pub(super) grain: Keys,
}

/// Maps a writer and a key to a version. Version 0 means that there is no entry.
pub(super) type Versions = BTreeMap<(NodeId, u32), u32>;

/// The set of entries that a digest covers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Scope {
    Everything,
    /// The entries in these Merkle tree buckets.
    Buckets(Vec<u32>),
    /// Only the entries that the digest lists. The sender requests newer versions of them.
    Listed,
}

/// Updates, and a digest of what the sender wants in return.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Deltas<V> {
    pub(super) entries: Updates<V>,
    pub(super) wants: Digest,
}

/// Hashes from one level of a Merkle tree.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Hashes {
    pub(super) shown: SentHashes,
    /// The direction of the exchange, from the sender's point of view.
    pub(super) direction: Direction,
}

/// Bytes of a key on the wire. Keys are sent only if a writer has more than one.
const KEY_BYTES: u32 = 4;
/// Bytes of a write's timestamp on the wire. Timestamps are sent only if the `order` setting is `precise-newest` or
/// `precise-oldest`.
const TIME_BYTES: u32 = 8;

/// The message kinds, indexed by [`Message::kind`].
pub const MESSAGES: [MessageKind; 4] = [
    MessageKind { name: "state", label: "entries", shape: Shape::Repair },
    MessageKind { name: "ask", label: "state request", shape: Shape::Request },
    MessageKind { name: "digest", label: "digest", shape: Shape::Exchange },
    MessageKind { name: "hashes", label: "Merkle hashes", shape: Shape::Probe },
];

impl<V> Message<V> {
    /// Returns the updates that this message carries.
    pub fn updates(&self) -> &[UpdateEntry<V>] {
        match self {
            Self::State(updates) | Self::Swap(updates) | Self::Rest(updates) => updates,
            Self::Deltas(deltas) => &deltas.entries,
            Self::Ask | Self::Digest(_) | Self::Hashes(_) => &[],
        }
    }

    /// Creates a push message that carries `updates`, each with a timestamp of zero.
    pub fn telling(updates: Vec<Update>) -> Self
    where
        V: Payload,
    {
        Self::State(
            updates.into_iter().map(|update| UpdateEntry { update, payload: V::plain(Instant::ZERO) }).collect(),
        )
    }

    /// Returns a corrupted copy, with one bit flipped in each update's version.
    ///
    /// Returns `None` for the variants that never carry updates.
    pub fn corrupted(&self) -> Option<Self>
    where
        V: Payload,
    {
        let updates = || self.updates().iter().map(UpdateEntry::corrupted).collect();
        match self {
            Self::State(_) => Some(Self::State(updates())),
            Self::Swap(_) => Some(Self::Swap(updates())),
            Self::Rest(_) => Some(Self::Rest(updates())),
            Self::Deltas(deltas) => {
                Some(Self::Deltas(Rc::new(Deltas { entries: updates(), wants: deltas.wants.clone() })))
            }
            Self::Ask | Self::Digest(_) | Self::Hashes(_) => None,
        }
    }

    /// Returns `true` if this message starts an exchange.
    pub fn opens(&self) -> bool {
        match self {
            Self::State(_) | Self::Ask | Self::Swap(_) => true,
            Self::Digest(digest) => digest.scope == Scope::Everything,
            Self::Hashes(hashes) => hashes.shown.is_root(),
            Self::Rest(_) | Self::Deltas(_) => false,
        }
    }

    /// Returns the index of this message's kind in [`MESSAGES`].
    pub fn kind(&self) -> u8 {
        match self {
            Self::Deltas(deltas) if deltas.entries.is_empty() => 2,
            Self::State(_) | Self::Swap(_) | Self::Rest(_) | Self::Deltas(_) => 0,
            Self::Ask => 1,
            Self::Digest(_) => 2,
            Self::Hashes(_) => 3,
        }
    }
}

impl Exchange {
    /// Returns the size of `message` on the wire, in bytes.
    pub fn bytes<V: Payload>(&self, message: &Message<V>) -> u32 {
        let digest = |digest: &Digest| {
            let key = if digest.grain == Keys::ONE { 0 } else { KEY_BYTES };
            let buckets = if let Scope::Buckets(buckets) = &digest.scope { buckets.len() } else { 0 };
            digest.versions.len() as u32 * (NAME_BYTES + key) + (buckets * INDEX_BYTES) as u32
        };
        let sizes = message.updates().iter().map(|entry| {
            let key = if self.keys == Keys::ONE { 0 } else { KEY_BYTES };
            let time = if self.order.is_precise() { TIME_BYTES } else { 0 };
            NAME_BYTES + key + time + self.value_bytes + entry.payload.bytes()
        });
        let asked = match message {
            Message::Digest(names) => digest(names),
            Message::Deltas(deltas) => digest(&deltas.wants),
            Message::Hashes(hashes) => hashes.shown.bytes(),
            _ => 0,
        };
        HEADER_BYTES + asked + sizes.sum::<u32>()
    }
}
