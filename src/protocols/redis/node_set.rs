//! A bit set of nodes. Lookups must be fast, because each ping makes hundreds.

use super::MAX_NODES;
use crate::protocol::NodeId;
use std::ops::{BitAnd, BitOr, BitOrAssign, Sub, SubAssign};

const WORDS: usize = MAX_NODES as usize / 64 + 1;

/// A set of nodes. It can also hold `NodeId::NOBODY`.
///
/// It has room for the largest cluster, so in a small one, a copy costs far more than an operation in place.
#[derive(Clone, Copy, Debug, Default)]
pub struct NodeSet {
    words: [u64; WORDS],
    /// The words from this index on are all zero.
    used: usize,
}

/// Returns the index of the word that holds a node's bit, and the mask for that bit.
#[inline]
fn index_of(node: NodeId) -> (usize, u64) {
    (node.number() as usize / 64 % WORDS, 1 << (node.number() % 64))
}

impl NodeSet {
    #[inline]
    pub fn contains(&self, node: NodeId) -> bool {
        let (word, bit) = index_of(node);
        self.words[word] & bit > 0
    }

    #[inline]
    pub fn insert(&mut self, node: NodeId) {
        self.set(node, true);
    }

    /// Removes `node`, and returns whether it was in the set.
    #[inline]
    pub fn remove(&mut self, node: NodeId) -> bool {
        let (word, bit) = index_of(node);
        let was_in = self.words[word] & bit > 0;
        self.words[word] &= !bit;
        was_in
    }

    /// Inserts `node` if `is_in` is true, and removes it otherwise.
    #[inline]
    pub fn set(&mut self, node: NodeId, is_in: bool) {
        let (word, bit) = index_of(node);
        self.words[word] = self.words[word] & !bit | if is_in { bit } else { 0 };
        self.used = self.used.max(word + 1);
    }

    /// Returns the number of nodes in the set.
    pub fn count(&self) -> u32 {
        self.words[..self.used].iter().filter(|bits| **bits > 0).map(|bits| bits.count_ones()).sum()
    }

    /// Returns the block of 64 nodes that `node` belongs to, and how many members of that block come before it.
    pub fn rank_in_block(&self, node: NodeId) -> (usize, usize) {
        let (word, bit) = index_of(node);
        (word, (self.words[word] & (bit - 1)).count_ones() as usize)
    }

    #[inline]
    pub fn is_empty(&self) -> bool {
        self.words[..self.used].iter().all(|bits| *bits == 0)
    }

    /// Iterates over the nodes in ascending order.
    #[inline]
    pub fn iter(&self) -> impl Iterator<Item = NodeId> + '_ {
        let (words, mut word, mut bits) = (&self.words[..self.used], 0, self.words[0]);
        std::iter::from_fn(move || {
            while bits == 0 {
                word += 1;
                bits = *words.get(word)?;
            }
            let node = NodeId::new(word as u32 * 64 + bits.trailing_zeros());
            bits &= bits - 1;
            Some(node)
        })
    }

    /// Joins the first `count` words of this set with those of `other`.
    #[inline]
    fn combine(&mut self, other: &Self, count: usize, join: impl Fn(u64, u64) -> u64) {
        for (own, other) in self.words[..count].iter_mut().zip(&other.words) {
            *own = join(*own, *other);
        }
    }
}

impl PartialEq for NodeSet {
    fn eq(&self, other: &Self) -> bool {
        self.words == other.words
    }
}

impl Eq for NodeSet {}

impl BitOrAssign<&Self> for NodeSet {
    #[inline]
    fn bitor_assign(&mut self, other: &Self) {
        self.used = self.used.max(other.used);
        self.combine(other, other.used, |own, other| own | other);
    }
}

impl SubAssign<&Self> for NodeSet {
    #[inline]
    fn sub_assign(&mut self, other: &Self) {
        self.combine(other, other.used, |own, other| own & !other);
    }
}

impl BitOr for NodeSet {
    type Output = Self;
    #[inline]
    fn bitor(mut self, other: Self) -> Self {
        self |= &other;
        self
    }
}

impl BitAnd for NodeSet {
    type Output = Self;
    #[inline]
    fn bitand(mut self, other: Self) -> Self {
        self.combine(&other, self.used, |own, other| own & other);
        self
    }
}

impl Sub for NodeSet {
    type Output = Self;
    #[inline]
    fn sub(mut self, other: Self) -> Self {
        self -= &other;
        self
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = Self::default();
        nodes.into_iter().for_each(|node| set.insert(node));
        set
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeSet;

    fn nodes() -> impl Strategy<Value = BTreeSet<NodeId>> {
        prop::collection::btree_set(prop_oneof![1..4u32, 62..66u32, 1_998..=MAX_NODES].prop_map(NodeId::new), 0..5)
    }

    proptest! {
        #[test]
        fn operations_match_those_of_a_tree_set(one in nodes(), other in nodes()) {
            let [a, b] = [&one, &other].map(|nodes| nodes.iter().copied().collect::<NodeSet>());
            for (set, expected) in [(a | b, &one | &other), (a & b, &one & &other), (a - b, &one - &other)] {
                prop_assert!(set.iter().eq(expected.iter().copied()));
                prop_assert_eq!((set.count() as usize, set.is_empty()), (expected.len(), expected.is_empty()));
                prop_assert_eq!(set, expected.into_iter().collect::<NodeSet>());
            }
        }
    }
}
