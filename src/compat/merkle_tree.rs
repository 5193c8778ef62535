//! The first release's Merkle trees. Its `Snapshot` is today's `MerkleTree`, so its `MerkleTree` needs another name.

use crate::kit::COUNTER_BYTES;
use crate::kit::merkle_tree::{HASH_BYTES, INDEX_BYTES, MOST_BUCKETS, MerkleTree, bucket_of, cell_hash, entry_hash};
use std::collections::BTreeMap;

/// Bytes of a key and its version on the wire.
pub const ENTRY_BYTES: usize = 4 + COUNTER_BYTES;

/// The former name of [`MerkleTree`].
pub type Snapshot = MerkleTree;

/// Keys with versions, and the hashes over them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MutableMerkleTree {
    fanout: u32,
    /// From the root, level 0, to the buckets, level `depth`.
    levels: Vec<Vec<u64>>,
    buckets: Vec<BTreeMap<u32, u32>>,
}

/// One comparison of two trees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Descent {
    /// Buckets that differ, in order.
    pub buckets: Vec<u32>,
    /// Bytes of hashes sent to compare each level.
    pub bytes: Vec<usize>,
}

impl MutableMerkleTree {
    /// An empty tree with `fanout`^`depth` buckets. Both replicas need the same shape. Panics if `fanout` is below
    /// 2 or there would be more than 2^20 buckets.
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

    /// Levels below the root.
    pub fn depth(&self) -> usize {
        self.levels.len() - 1
    }

    /// The hash over everything.
    pub fn root(&self) -> u64 {
        self.levels[0][0]
    }

    /// Sets the version of `key` and returns the one it had; 0 removes it, and means absent.
    pub fn set(&mut self, key: u32, version: u32) -> u32 {
        let bucket = self.bucket_of(key);
        let keys = &mut self.buckets[bucket as usize];
        let old = if version == 0 { keys.remove(&key) } else { keys.insert(key, version) }.unwrap_or(0);
        self.rehash(bucket, entry_hash(key, old) ^ entry_hash(key, version));
        old
    }

    /// The version of `key`, 0 if it is absent.
    pub fn get(&self, key: u32) -> u32 {
        self.bucket(self.bucket_of(key)).get(&key).copied().unwrap_or(0)
    }

    /// The hashes of the children of a cell, one level further down: what one replica sends when the other asks. Cells
    /// of the last level have none.
    pub fn children(&self, level: usize, index: u32) -> &[u64] {
        let first = (index * self.fanout) as usize;
        self.levels.get(level + 1).map_or(&[], |below| &below[first..first + self.fanout as usize])
    }

    /// Which children of a cell differ from `theirs`: where to go on. `theirs` of another length is from a tree of
    /// another shape, in which case all children count as different.
    pub fn differing(&self, level: usize, index: u32, theirs: &[u64]) -> Vec<u32> {
        let mine = self.children(level, index);
        let same_shape = mine.len() == theirs.len();
        let cells = (0u32..).zip(mine);
        let differing = cells.filter(|&(i, hash)| !same_shape || theirs[i as usize] != *hash);
        differing.map(|(i, _)| index * self.fanout + i).collect()
    }

    /// Keys and versions of a bucket, which are the cells of the last level.
    pub fn bucket(&self, index: u32) -> &BTreeMap<u32, u32> {
        &self.buckets[index as usize]
    }

    /// The whole comparison at once. Step by step it is the same: exchange roots, then [`Self::children`] of every
    /// cell that [`Self::differing`] named, level by level.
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

    /// A bucket's parts changed by `change`; so did all cells above it.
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
