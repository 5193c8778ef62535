//! A bit set of nodes. Lookups must be fast, because each ping makes hundreds.

use super::MAX_NODES;
use crate::protocol::NodeId;
use std::ops::{BitAnd, BitOr, Sub};

const WORDS: usize = MAX_NODES as usize / 64 + 1;

/// A set of nodes. It can also hold `NodeId::NOBODY`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct NodeSet([u64; WORDS]);

/// Returns the index of the word that holds a node's bit, and the mask for that bit.
#[inline]
fn index_of(node: NodeId) -> (usize, u64) {
    (node.number() as usize / 64 % WORDS, 1 << (node.number() % 64))
}

impl NodeSet {
    #[inline]
    pub fn contains(&self, node: NodeId) -> bool {
        let (word, bit) = index_of(node);
        self.0[word] & bit > 0
    }

    #[inline]
    pub fn insert(&mut self, node: NodeId) {
        self.set(node, true);
    }

    /// Removes `node`, and returns whether it was in the set.
    #[inline]
    pub fn remove(&mut self, node: NodeId) -> bool {
        let was_in = self.contains(node);
        self.set(node, false);
        was_in
    }

    /// Inserts `node` if `is_in` is true, and removes it otherwise.
    #[inline]
    pub fn set(&mut self, node: NodeId, is_in: bool) {
        let (word, bit) = index_of(node);
        self.0[word] = self.0[word] & !bit | if is_in { bit } else { 0 };
    }

    /// Returns the number of nodes in the set.
    pub fn count(&self) -> u32 {
        self.0.iter().filter(|bits| **bits > 0).map(|bits| bits.count_ones()).sum()
    }

    /// Returns the block of 64 nodes that `node` belongs to, and how many members of that block come before it.
    pub fn rank_in_block(&self, node: NodeId) -> (usize, usize) {
        let (word, bit) = index_of(node);
        (word, (self.0[word] & (bit - 1)).count_ones() as usize)
    }

    pub fn is_empty(&self) -> bool {
        self.0.iter().fold(0, |all, bits| all | bits) == 0
    }

    /// Iterates over the nodes in ascending order.
    #[inline]
    pub fn iter(&self) -> impl Iterator<Item = NodeId> + '_ {
        let (mut word, mut bits) = (0, self.0[0]);
        std::iter::from_fn(move || {
            while bits == 0 {
                word += 1;
                bits = *self.0.get(word)?;
            }
            let node = NodeId::new(word as u32 * 64 + bits.trailing_zeros());
            bits &= bits - 1;
            Some(node)
        })
    }

    #[inline]
    fn with(self, other: Self, join: impl Fn(u64, u64) -> u64) -> Self {
        Self(std::array::from_fn(|word| join(self.0[word], other.0[word])))
    }
}

impl BitOr for NodeSet {
    type Output = Self;
    fn bitor(self, other: Self) -> Self {
        self.with(other, |one, other| one | other)
    }
}

impl BitAnd for NodeSet {
    type Output = Self;
    fn bitand(self, other: Self) -> Self {
        self.with(other, |one, other| one & other)
    }
}

impl Sub for NodeSet {
    type Output = Self;
    fn sub(self, other: Self) -> Self {
        self.with(other, |one, other| one & !other)
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = Self::default();
        nodes.into_iter().for_each(|node| set.insert(node));
        set
    }
}
