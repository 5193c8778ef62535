//! A tree of hashes over a set of keys: two replicas find what differs without listing what doesn't.
//!
//! Keys fall into buckets by hash; a bucket's hash covers its keys and versions, a parent's its children. Equal roots mean
//! equal replicas. Otherwise the two descend, level by level, wherever hashes differ, and exchange only those
//! buckets' keys.
//!
//! ```text
//!   level 0           ●           8 bytes decide whether anything differs
//!   level 1      ●    ○    ○      fanout hashes for each differing parent
//!   level 2     ○●○               ... down to the buckets: fanout^depth of them
//! ```
//!
//! A hash is the exclusive or of its parts, each mixed with where it stands, so that a change costs one step per level
//! rather than a recount. Two replicas are taken for equal wrongly once in 2^64; nobody here attacks the hash.
//! Shapes of real trees: Riak 1024 × 1024 segments (riak_core `hashtree.erl: NUM_SEGMENTS, WIDTH`).

mod report;

#[allow(deprecated)]
pub use crate::compat::merkle_tree::*;

use crate::dice::{mix, scale};
use serde::{Deserialize, Serialize};

/// Bytes of a hash on the wire.
pub const HASH_BYTES: usize = 8;
/// Bytes of a cell's index on the wire.
pub const INDEX_BYTES: usize = 4;

/// Most buckets that a tree may have: Riak's number of segments.
pub const MOST_BUCKETS: u64 = 1 << 20;

/// The hashes over keys with versions. It keeps no cells, and hashes what it is asked for: a replica that compares now and then needs
/// no more than its entries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MerkleTree {
    fanout: u32,
    depth: u32,
    /// Bucket and hash of each entry, ordered by bucket.
    entries: Vec<(u32, u64)>,
}

/// The hashes of all children of some cells, or, without cells, the root's own: what one replica shows the other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shown {
    level: u32,
    cells: Vec<u32>,
    hashes: Vec<u64>,
}

impl Shown {
    /// Whether it begins a comparison.
    pub fn is_root(&self) -> bool {
        self.cells.is_empty()
    }

    /// Whether a tree of this shape has such cells above its buckets.
    pub fn is_plausible(&self, fanout: u32, depth: u32) -> bool {
        let is_there = |cell: &u32| u64::from(*cell) < u64::from(fanout).pow(self.level);
        let is_above = self.level < depth && self.cells.is_sorted_by(|a, b| a < b) && self.cells.iter().all(is_there);
        self.is_root() || is_above
    }

    /// Bytes on the wire.
    pub fn bytes(&self) -> u32 {
        (self.hashes.len() * HASH_BYTES + self.cells.len() * INDEX_BYTES) as u32
    }
}

/// What follows from what the other has shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// Both have the same.
    Same,
    /// Something differs: this is to be shown in return.
    Deeper(Shown),
    /// What differs lies in these buckets.
    Buckets(Vec<u32>),
}

impl MerkleTree {
    /// A tree with `fanout`^`depth` buckets, [`MOST_BUCKETS`] at most, over keys with their versions. Both replicas need the same shape.
    pub fn new(fanout: u32, depth: u32, entries: impl Iterator<Item = (u32, u32)>) -> Self {
        let buckets = fanout.pow(depth);
        let entry = |(key, version)| (bucket_of(key, buckets), entry_hash(key, version));
        let mut entries: Vec<_> = entries.map(entry).collect();
        entries.sort_unstable();
        Self { fanout, depth, entries }
    }

    /// The hash over everything.
    pub fn root(&self) -> u64 {
        self.hash(0, &self.entries)
    }

    /// How a comparison begins.
    pub fn show(&self) -> Shown {
        Shown { level: 0, cells: Vec::new(), hashes: vec![self.root()] }
    }

    /// One level down, wherever the other's hashes differ from these.
    pub fn compare(&self, theirs: &Shown) -> Finding {
        let (level, cells) = match theirs.is_root() {
            true if theirs.hashes == [self.root()] => return Finding::Same,
            true => (0, vec![0]),
            false => {
                let children = theirs.cells.iter().zip(theirs.hashes.chunks(self.fanout as usize));
                let below = children.flat_map(|(cell, hashes)| self.differing(theirs.level, *cell, hashes));
                (theirs.level + 1, below.collect::<Vec<_>>())
            }
        };
        if cells.is_empty() {
            Finding::Same
        } else if level < self.depth {
            let hashes = cells.iter().flat_map(|cell| self.children(level, *cell)).collect();
            Finding::Deeper(Shown { level, cells, hashes })
        } else {
            Finding::Buckets(cells)
        }
    }

    /// The hashes of the children of a cell, one level further down. Most are of nothing, and cost nothing.
    pub fn children(&self, level: u32, index: u32) -> Vec<u64> {
        let first = self.entries.partition_point(|(bucket, _)| self.cell(level, *bucket) < index);
        let below = &self.entries[first..];
        let below = &below[..below.partition_point(|(bucket, _)| self.cell(level, *bucket) == index)];
        let mut hashes = vec![0; self.fanout as usize];
        for (child, entries) in self.split(level, below) {
            hashes[(child - index * self.fanout) as usize] = self.hash(level + 1, entries);
        }
        hashes
    }

    /// Which children of a cell differ from `theirs`: where to go on.
    pub fn differing(&self, level: u32, index: u32, theirs: &[u64]) -> Vec<u32> {
        let cells = (index * self.fanout..).zip(self.children(level, index)).zip(theirs);
        cells.filter(|((_, mine), theirs)| mine != *theirs).map(|((cell, _), _)| cell).collect()
    }

    /// The hash of a cell of this level, given all entries below it.
    fn hash(&self, level: u32, entries: &[(u32, u64)]) -> u64 {
        if level == self.depth {
            return entries.iter().fold(0, |sum, (_, hash)| sum ^ hash);
        }
        let parts = self.split(level, entries).map(|(child, entries)| cell_hash(child, self.hash(level + 1, entries)));
        parts.fold(0, |sum, part| sum ^ part)
    }

    /// The entries of a cell of this level by its children, less those without any.
    fn split<'a>(&self, level: u32, entries: &'a [(u32, u64)]) -> impl Iterator<Item = (u32, &'a [(u32, u64)])> {
        let child = move |(bucket, _): &(u32, u64)| self.cell(level + 1, *bucket);
        entries.chunk_by(move |a, b| child(a) == child(b)).map(move |entries| (child(&entries[0]), entries))
    }

    /// The cell of this level that a bucket lies under.
    fn cell(&self, level: u32, bucket: u32) -> u32 {
        bucket / self.fanout.pow(self.depth - level)
    }
}

/// The bucket that a key falls into, among so many.
pub fn bucket_of(key: u32, buckets: u32) -> u32 {
    // Multiply and shift: the buckets needn't be a power of two.
    scale(mix(u64::from(key)) >> 32, buckets)
}

/// What an entry adds to its bucket's hash. An absent key adds nothing.
pub(crate) fn entry_hash(key: u32, version: u32) -> u64 {
    if version == 0 { 0 } else { mix(u64::from(key) << 32 | u64::from(version)) }
}

/// What a cell adds to its parent's hash. An empty one adds nothing. The hash is mixed once more before it meets the index:
/// a small index mixed by itself is the hash of a small entry, and the two would cancel.
pub(crate) fn cell_hash(index: u32, hash: u64) -> u64 {
    if hash == 0 { 0 } else { mix(mix(hash) ^ (u64::from(index) + 1)) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeMap;

    type Entries = BTreeMap<u32, u32>;

    fn tree(entries: &Entries) -> MerkleTree {
        MerkleTree::new(4, 3, entries.iter().map(|(&key, &version)| (key, version)))
    }

    fn entries() -> impl Strategy<Value = Entries> {
        prop::collection::btree_map(0u32..200, 1u32..5, 0..60)
    }

    /// The buckets that differ, and how many cells' children were shown on the way.
    fn descend(one: &MerkleTree, two: &MerkleTree) -> (Vec<u32>, usize) {
        let (mut shown, mut asked) = (one.show(), 0);
        for tree in [two, one].into_iter().cycle() {
            match tree.compare(&shown) {
                Finding::Same => return (vec![], asked),
                Finding::Buckets(buckets) => return (buckets, asked),
                Finding::Deeper(further) => shown = further,
            }
            asked += shown.cells.len();
        }
        unreachable!("a tree has an end")
    }

    proptest! {
        #[test]
        fn descending_finds_exactly_the_buckets_that_differ(one in entries(), two in entries()) {
            let bucket = |entries: &Entries, index| {
                entries.iter().filter(|(key, _)| bucket_of(**key, 64) == index).map(|(&k, &v)| (k, v)).collect::<Vec<_>>()
            };
            let differ: Vec<u32> = (0..64).filter(|&index| bucket(&one, index) != bucket(&two, index)).collect();
            prop_assert_eq!(descend(&tree(&one), &tree(&two)).0, differ);
        }
    }

    #[test]
    fn one_difference_costs_one_cell_per_level() {
        let one: Entries = (0..10_000).map(|key| (key, 1)).collect();
        let mut two = one.clone();
        assert_eq!(descend(&tree(&one), &tree(&two)), (vec![], 0));
        two.insert(77, 2);
        assert_eq!(descend(&tree(&one), &tree(&two)), (vec![bucket_of(77, 64)], 3));
    }

    #[test]
    fn keys_spread_evenly() {
        let mut sizes = [0u32; 64];
        (0..64_000).for_each(|key| sizes[bucket_of(key, 64) as usize] += 1);
        // A thousand on average; five standard deviations are 158.
        assert!(sizes.iter().all(|size| size.abs_diff(1_000) < 158));
    }
}
