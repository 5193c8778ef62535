//! The Merkle tree of the first release. It is now called `MutableMerkleTree`, because the former `Snapshot` has taken
//! the name `MerkleTree`.

use crate::kit::COUNTER_BYTES;
use crate::kit::merkle_tree::{HASH_BYTES, INDEX_BYTES, MOST_BUCKETS, MerkleTree, bucket_of, cell_hash, entry_hash};
use std::collections::BTreeMap;

/// Bytes of a key and its version on the wire.
pub const ENTRY_BYTES: usize = 4 + COUNTER_BYTES;

/// The former name of [`MerkleTree`].
pub type Snapshot = MerkleTree;

/// A Merkle tree over keys and their versions, which is updated incrementally.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MutableMerkleTree {
    fanout: u32,
    /// The hashes of each level, from the root (level 0) to the buckets (level `depth`).
    levels: Vec<Vec<u64>>,
    buckets: Vec<BTreeMap<u32, u32>>,
}

/// The result of comparing two trees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Descent {
    /// Buckets that differ, in order.
    pub buckets: Vec<u32>,
    /// Bytes of hashes sent to compare each level.
    pub bytes: Vec<usize>,
}

impl MutableMerkleTree {
    /// Creates an empty tree with `fanout`^`depth` buckets. Trees must have the same shape to be compared. Panics if
    /// `fanout` is below 2 or there would be more than 2^20 buckets.
    pub fn new(fanout: u32, depth: u32) -> Self {
        let buckets = u64::from(fanout).checked_pow(depth).filter(|&buckets| buckets <= MOST_BUCKETS);
        let buckets = buckets.unwrap_or_else(|| panic!("{fanout}^{depth} buckets are too many"));
        assert!(fanout >= 2, "a tree of fanout {fanout} doesn't branch");
        Self {
            fanout,
            levels: (0..=depth).map(|level| vec![0; fanout.pow(level) as usize]).collect(),
            buckets: vec![BTreeMap::new(); buckets as usize],
        }
    }

    /// Returns the number of levels below the root.
    pub fn depth(&self) -> usize {
        self.levels.len() - 1
    }

    /// Returns the root hash.
    pub fn root(&self) -> u64 {
        self.levels[0][0]
    }

    /// Sets the version of `key`, and returns the previous one. Version 0 means absent, so setting it removes the key.
    pub fn set(&mut self, key: u32, version: u32) -> u32 {
        let bucket = self.bucket_of(key);
        let keys = &mut self.buckets[bucket as usize];
        let old = if version == 0 { keys.remove(&key) } else { keys.insert(key, version) }.unwrap_or(0);
        self.rehash(bucket, entry_hash(key, old) ^ entry_hash(key, version));
        old
    }

    /// Returns the version of `key`, or 0 if it is absent.
    pub fn get(&self, key: u32) -> u32 {
        self.bucket(self.bucket_of(key)).get(&key).copied().unwrap_or(0)
    }

    /// Returns the hashes of a cell's children. The slice is empty for a leaf.
    pub fn children(&self, level: usize, index: u32) -> &[u64] {
        let first = (index * self.fanout) as usize;
        self.levels.get(level + 1).map_or(&[], |below| &below[first..first + self.fanout as usize])
    }

    /// Returns the indexes of a cell's children whose hashes differ from `theirs`. If the lengths differ, so do the
    /// trees' shapes, and all children are returned.
    pub fn differing(&self, level: usize, index: u32, theirs: &[u64]) -> Vec<u32> {
        let mine = self.children(level, index);
        let same_shape = mine.len() == theirs.len();
        let cells = (0u32..).zip(mine);
        let differing = cells.filter(|&(i, hash)| !same_shape || theirs[i as usize] != *hash);
        differing.map(|(i, _)| index * self.fanout + i).collect()
    }

    /// Returns the keys and versions in a bucket, which is a leaf of the tree.
    pub fn bucket(&self, index: u32) -> &BTreeMap<u32, u32> {
        &self.buckets[index as usize]
    }

    /// Compares two trees in one call. This is equivalent to exchanging the roots and then, level by level, the
    /// [`Self::children`] of every cell that [`Self::differing`] returns.
    pub fn compare(&self, other: &Self) -> Descent {
        let mut cells = if self.root() == other.root() { Vec::new() } else { vec![0] };
        let mut bytes = vec![HASH_BYTES];
        for level in 0..self.depth() {
            bytes.push(cells.len() * (INDEX_BYTES + self.fanout as usize * HASH_BYTES));
            let below = |&cell: &u32| self.differing(level, cell, other.children(level, cell));
            cells = cells.iter().flat_map(below).collect();
        }
        Descent { buckets: cells, bytes }
    }

    fn bucket_of(&self, key: u32) -> u32 {
        bucket_of(key, self.buckets.len() as u32)
    }

    /// XORs `change` into a bucket's hash, and updates its ancestors.
    fn rehash(&mut self, bucket: u32, mut change: u64) {
        let mut index = bucket;
        for level in self.levels.iter_mut().rev() {
            let hash = &mut level[index as usize];
            let old = *hash;
            *hash ^= change;
            change = cell_hash(index, old) ^ cell_hash(index, *hash);
            index /= self.fanout;
        }
    }
}
