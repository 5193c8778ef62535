//! Anti-entropy by digests and deltas (Scuttlebutt: van Renesse, Dumitriu, Gough, Thomas 2008), as in Cassandra and
//! chitchat.
//!
//! Each participant owns some entries and numbers its writes. A *scuttle* digest holds the highest known version of
//! each participant. That requires a history without gaps, so deltas are sent lowest version first, and a full message
//! omits the highest. A *precise* digest lists the version of every entry. It is larger, but allows deltas in any
//! order.
//!
//! With scuttle digests, a replica that knows a participant up to version v holds every entry whose current version at
//! the owner is at most v. It may lack values that have since been overwritten.

use crate::dice::Dice;
use crate::kit::ranking::in_order;
pub use crate::kit::repair::order::Order;
use crate::kit::{COUNTER_BYTES, NODE_BYTES, Node, VALUE_BYTES, Value};
use crate::time::Instant;
use std::collections::BTreeMap;

/// Bytes of a key on the wire.
const KEY_BYTES: usize = 4;

/// Bytes of a delta on the wire: owner, key, version, value and the time of writing.
pub const DELTA_BYTES: usize = NODE_BYTES + KEY_BYTES + COUNTER_BYTES + VALUE_BYTES + 8;

/// One participant's copy of all participants' entries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Replica {
    owners: BTreeMap<Node, Owned>,
}

/// A replica's copy of one owner's entries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Owned {
    max: u32,
    entries: BTreeMap<u32, Entry>,
}

/// The value under one key of one owner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The owner's write counter at the time of this write.
    pub version: u32,
    pub value: Value,
    /// The time of the write, on the owner's clock.
    pub written: Instant,
}

/// An entry with its owner and key, as sent to another replica.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delta {
    pub owner: Node,
    pub key: u32,
    pub entry: Entry,
}

/// A summary of what a replica has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Digest {
    /// The highest version of each owner.
    Scuttle(BTreeMap<Node, u32>),
    /// The version of every entry, by owner and key.
    Precise(BTreeMap<(Node, u32), u32>),
}

impl Replica {
    /// Writes one of `owner`'s entries. Only the owner itself may do so.
    pub fn write(&mut self, owner: Node, key: u32, value: Value, now: Instant) {
        let owned = self.owners.entry(owner).or_default();
        owned.max += 1;
        owned.entries.insert(key, Entry { version: owned.max, value, written: now });
    }

    /// Returns `owner`'s entry for `key`.
    pub fn get(&self, owner: Node, key: u32) -> Option<Entry> {
        self.owners.get(&owner)?.entries.get(&key).copied()
    }

    /// Returns the highest known version of `owner`, or 0 for none.
    pub fn max(&self, owner: Node) -> u32 {
        self.owners.get(&owner).map_or(0, |owned| owned.max)
    }

    /// Iterates over all entries, sorted by owner and key.
    pub fn iter(&self) -> impl Iterator<Item = Delta> {
        self.owners.iter().flat_map(|(&owner, owned)| owned.deltas(owner))
    }

    /// Returns the kind of digest that `order` requires.
    pub fn digest(&self, order: Order) -> Digest {
        if order.is_precise() {
            Digest::Precise(self.iter().map(|delta| ((delta.owner, delta.key), delta.entry.version)).collect())
        } else {
            Digest::Scuttle(self.owners.iter().map(|(&owner, owned)| (owner, owned.max)).collect())
        }
    }

    /// Returns the first `budget` deltas, in `order`, that the sender of the digest `theirs` lacks.
    ///
    /// Ties between participants are broken at random, because a fixed order would starve the last.
    ///
    /// # Panics
    ///
    /// If `theirs` is not the kind of digest that `order` requires, as that would leave permanent gaps.
    pub fn deltas(&self, theirs: &Digest, order: Order, budget: usize, dice: &mut Dice) -> Vec<Delta> {
        assert_eq!(order.is_precise(), matches!(theirs, Digest::Precise(_)), "{order:?} needs its own digest");
        order.first(self.missing(theirs), budget, |delta| delta.entry.written, dice)
    }

    /// Applies the deltas that are newer than this replica's entries. Returns whether any was.
    pub fn apply(&mut self, deltas: &[Delta]) -> bool {
        let mut changed = false;
        for Delta { owner, key, entry } in deltas {
            let owned = self.owners.entry(*owner).or_default();
            owned.max = owned.max.max(entry.version);
            if owned.entries.get(key).is_none_or(|held| held.version < entry.version) {
                owned.entries.insert(*key, *entry);
                changed = true;
            }
        }
        changed
    }

    /// Returns the deltas that the sender of `theirs` lacks, grouped by owner, lowest version first.
    fn missing(&self, theirs: &Digest) -> Vec<Vec<Delta>> {
        let ahead = self.owners.iter().filter(|(owner, owned)| match theirs {
            Digest::Scuttle(maxima) => maxima.get(owner).is_none_or(|max| *max < owned.max),
            Digest::Precise(_) => true,
        });
        let lacking = ahead.map(|(&owner, owned)| {
            let deltas = owned.deltas(owner).filter(|delta| theirs.lacks(delta));
            in_order(deltas.collect(), |delta| u64::from(delta.entry.version))
        });
        lacking.filter(|deltas| !deltas.is_empty()).collect()
    }
}

impl Owned {
    fn deltas(&self, owner: Node) -> impl Iterator<Item = Delta> {
        self.entries.iter().map(move |(&key, &entry)| Delta { owner, key, entry })
    }
}

impl Digest {
    /// Returns the size on the wire, in bytes.
    pub fn size(&self) -> usize {
        match self {
            Self::Scuttle(maxima) => maxima.len() * (NODE_BYTES + COUNTER_BYTES),
            Self::Precise(versions) => versions.len() * (NODE_BYTES + KEY_BYTES + COUNTER_BYTES),
        }
    }

    fn lacks(&self, delta: &Delta) -> bool {
        let held = match self {
            Self::Scuttle(maxima) => maxima.get(&delta.owner),
            Self::Precise(versions) => versions.get(&(delta.owner, delta.key)),
        };
        held.is_none_or(|version| *version < delta.entry.version)
    }
}
