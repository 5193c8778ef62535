//! Digests and deltas: "I have 5 of yours, you have 7: send me 6 and 7" (Scuttlebutt: van Renesse, Dumitriu, Gough, Thomas
//! 2008; Cassandra's and chitchat's gossip).
//!
//! Each participant owns some entries and numbers its writes. A *scuttle* digest holds one number per participant, the
//! highest version known. That only works if nobody ever has a gap: so deltas go out lowest version first, and a
//! message that is too small for all of them leaves out the highest. A *precise* digest lists the version of every entry,
//! which is long, but any delta may then go first.
//!
//! What holds under scuttle orders: whoever knows a participant up to version v holds every entry whose current version,
//! at its owner, is at most v. It may lack a value that has been overwritten since.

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

/// What one participant knows of all.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Replica {
    owners: BTreeMap<Node, Owned>,
}

/// One owner's entries, as known here.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Owned {
    max: u32,
    entries: BTreeMap<u32, Entry>,
}

/// The value under one key of one owner.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The owner's count of writes when it was written.
    pub version: u32,
    pub value: Value,
    /// By the owner's clock.
    pub written: Instant,
}

/// An entry on its way.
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
    /// The version of each owner's each key.
    Precise(BTreeMap<(Node, u32), u32>),
}

impl Replica {
    /// Writes one of `owner`'s entries. Only the owner itself may do so.
    pub fn write(&mut self, owner: Node, key: u32, value: Value, now: Instant) {
        let owned = self.owners.entry(owner).or_default();
        owned.max += 1;
        owned.entries.insert(key, Entry { version: owned.max, value, written: now });
    }

    /// The entry under `key` of `owner`.
    pub fn get(&self, owner: Node, key: u32) -> Option<Entry> {
        self.owners.get(&owner)?.entries.get(&key).copied()
    }

    /// The highest version of `owner` known; 0 for none.
    pub fn max(&self, owner: Node) -> u32 {
        self.owners.get(&owner).map_or(0, |owned| owned.max)
    }

    /// Every entry, by owner and key.
    pub fn iter(&self) -> impl Iterator<Item = Delta> {
        self.owners.iter().flat_map(|(&owner, owned)| owned.deltas(owner))
    }

    /// The summary that `order` works from.
    pub fn digest(&self, order: Order) -> Digest {
        if order.is_precise() {
            Digest::Precise(self.iter().map(|delta| ((delta.owner, delta.key), delta.entry.version)).collect())
        } else {
            Digest::Scuttle(self.owners.iter().map(|(&owner, owned)| (owner, owned.max)).collect())
        }
    }

    /// The first `budget` deltas that the sender of the digest `theirs` lacks, in `order`. The dice settle which participants
    /// come first among equals: a fixed order would starve the last. Panics if the digest isn't the one that `order`
    /// works from: a gap would open and never be closed.
    pub fn deltas(&self, theirs: &Digest, order: Order, budget: usize, dice: &mut Dice) -> Vec<Delta> {
        assert_eq!(order.is_precise(), matches!(theirs, Digest::Precise(_)), "{order:?} needs its own digest");
        order.first(self.missing(theirs), budget, |delta| delta.entry.written, dice)
    }

    /// Takes over what is newer; true if anything was.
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

    /// What the sender of a digest lacks: by owner, lowest version first.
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
    /// Bytes on the wire.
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
