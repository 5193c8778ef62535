//! A replica's key-value store. Two replicas compare a shared key range by Merkle tree, and exchange only the buckets
//! that differ (Dynamo 2007, section 4.7; Riak's active anti-entropy).
//!
//! ```text
//!   A   Hashes(root) ────▶ B
//!                    ◀──── Hashes, level by level, wherever they differ
//!       Differing ────────▶          the entries in the differing buckets
//!                    ◀──── Differing the entries that A lacks
//! ```

use super::cards::StoredRows;
use super::hints::Hints;
use super::merkle_tree::{Finding, INDEX_BYTES, MerkleTree, SentHashes, bucket_of};
use super::ring::position;
use super::siblings::Siblings;
use super::{Merge, Stored};
use crate::ids::NodeId;
use crate::report::{Merkle, MerkleEntry};
use std::collections::BTreeMap;
use std::rc::Rc;

/// A key and its stored value.
pub type Entry<T = Siblings> = (Rc<str>, T);

/// A replica's keys and their values.
#[derive(Clone, Debug, Default)]
pub struct Store<T = Siblings>(BTreeMap<Rc<str>, T>);

/// A Merkle tree's fanout, and its number of levels below the root.
pub type Shape = (u32, u32);

/// A message in a Merkle tree comparison between two replicas.
#[derive(Clone, Debug)]
pub enum Comparison<T = Siblings> {
    /// Hashes from one level of the sender's tree.
    Hashes(SentHashes),
    /// The differing buckets, the sender's entries in them, and whether it requests the receiver's entries.
    Differing(Vec<u32>, Vec<Entry<T>>, bool),
}

impl<T: Stored> Store<T> {
    /// Returns the value of `key`, if it is present.
    pub fn get(&self, key: &str) -> Option<&T> {
        self.0.get(key)
    }

    /// Merges `versions` into the value of `key`.
    pub fn keep(&mut self, key: &Rc<str>, versions: &T) {
        self.entry(key).merge(versions);
    }

    /// Returns the value of `key`, inserting an empty one if there is none.
    pub(crate) fn entry(&mut self, key: &Rc<str>) -> &mut T {
        self.0.entry(key.clone()).or_default()
    }

    /// Iterates over all entries in key order.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&Rc<str>, &T)> {
        self.0.iter()
    }

    /// Returns `true` if the store has no keys.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Moves each key that `me` does not own into `hints`, once for each of its `owners`. A key without owners stays.
    pub fn sort(&mut self, me: NodeId, hints: &mut Hints<T>, owners: impl Fn(&str) -> Vec<NodeId>) {
        for key in self.0.keys().cloned().collect::<Vec<_>>() {
            let owners = owners(&key);
            if owners.is_empty() || owners.contains(&me) {
                continue;
            }
            if let Some(versions) = self.0.remove(&key) {
                owners.iter().for_each(|owner| hints.keep(*owner, &key, &versions));
            }
        }
    }

    /// Returns the first message of a comparison over the keys that `is_meant` selects.
    pub fn open(&self, shape: Shape, is_meant: impl Fn(&str) -> bool) -> Comparison<T> {
        Comparison::Hashes(self.tree(shape, is_meant).show())
    }

    /// Handles a comparison message, merging any entries that it carries. Returns the reply, if one is needed.
    pub fn answer(
        &mut self,
        shape: Shape,
        is_meant: impl Fn(&str) -> bool,
        theirs: &Comparison<T>,
    ) -> Option<Comparison<T>> {
        match theirs {
            Comparison::Hashes(shown) => match self.tree(shape, &is_meant).compare(shown) {
                Finding::Same => None,
                Finding::Deeper(shown) => Some(Comparison::Hashes(shown)),
                Finding::Buckets(buckets) => {
                    let entries = self.within(shape, is_meant, &buckets);
                    Some(Comparison::Differing(buckets, entries, true))
                }
            },
            Comparison::Differing(buckets, entries, asks) => {
                entries.iter().for_each(|(key, versions)| self.keep(key, versions));
                let mut lacking = self.within(shape, is_meant, buckets);
                lacking.retain(|entry| !entries.contains(entry));
                (*asks && !lacking.is_empty()).then(|| Comparison::Differing(buckets.clone(), lacking, false))
            }
        }
    }

    /// Returns the Merkle tree over a range of keys, for drawing.
    pub(crate) fn report(&self, shape: Shape, range: u64, is_in_range: &dyn Fn(&str) -> bool) -> Merkle
    where
        T: StoredRows,
    {
        let entries = self.0.iter().filter(|(key, _)| is_in_range(key)).map(|(key, value)| MerkleEntry {
            leaf: bucket_of(number(key), shape.0.pow(shape.1)),
            rows: value.rows(key),
            bytes: (key.len() + value.size()) as u32,
        });
        self.tree(shape, is_in_range).report(range, entries.collect())
    }

    fn tree(&self, (fanout, depth): Shape, is_meant: impl Fn(&str) -> bool) -> MerkleTree {
        let meant = self.0.iter().filter(|(key, _)| is_meant(key));
        MerkleTree::new(fanout, depth, meant.map(|(key, versions)| (number(key), versions.digest() as u32 | 1)))
    }

    fn within(&self, (fanout, depth): Shape, is_meant: impl Fn(&str) -> bool, buckets: &[u32]) -> Vec<Entry<T>> {
        let lies_there = |key: &str| buckets.contains(&bucket_of(number(key), fanout.pow(depth)));
        let those = self.0.iter().filter(|(key, _)| is_meant(key) && lies_there(key));
        those.map(|(key, versions)| (key.clone(), versions.clone())).collect()
    }
}

/// Hashes a key to the 32-bit ID that it has in Merkle trees.
fn number(key: &str) -> u32 {
    (position(key) >> 32) as u32
}

impl<T: Merge> Comparison<T> {
    /// Returns the size on the wire, in bytes.
    pub fn bytes(&self) -> u32 {
        match self {
            Self::Hashes(shown) => shown.bytes(),
            Self::Differing(buckets, entries, _) => (buckets.len() * INDEX_BYTES) as u32 + entry_bytes(entries),
        }
    }
}

/// Returns the size of these keys and values on the wire, in bytes.
pub fn entry_bytes<T: Merge>(entries: &[Entry<T>]) -> u32 {
    entries.iter().map(|(key, versions)| (key.len() + versions.size()) as u32).sum()
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// Returns a store in which `node` has written each of `keys` once.
    fn store(node: u32, keys: &[u32]) -> Store {
        let mut store = Store::default();
        for key in keys {
            let mut versions = Siblings::default();
            versions.write(node, &versions.context(), *key);
            store.keep(&format!("key {key}").into(), &versions);
        }
        store
    }

    proptest! {
        #[test]
        fn a_comparison_syncs_only_the_selected_keys(
            ones in prop::collection::vec(0u32..100, 0..40),
            others in prop::collection::vec(0u32..100, 0..40),
        ) {
            let (mut one, mut other) = (store(1, &ones), store(2, &others));
            let is_meant = |key: &str| !key.ends_with('7');
            let aside = |store: &Store| store.iter().filter(|(key, _)| !is_meant(key)).count();
            let before = (aside(&one), aside(&other));
            let mut said = Some(one.open((4, 3), is_meant));
            for turn in 0.. {
                let Some(comparison) = said else { break };
                let listener = if turn % 2 == 0 { &mut other } else { &mut one };
                said = listener.answer((4, 3), is_meant, &comparison);
            }
            let meant = |store: &Store| store.iter().filter(|(key, _)| is_meant(key)).map(|(key, held)| (key.clone(), held.clone())).collect::<Vec<_>>();
            prop_assert_eq!(meant(&one), meant(&other));
            prop_assert_eq!((aside(&one), aside(&other)), before);
        }
    }
}
