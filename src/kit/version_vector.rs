//! Version vectors: one counter per writer, recording which writes a replica has seen (Parker et al. 1983).
//!
//! Vectors are only partially ordered. `None` from [`PartialOrd::partial_cmp`] means that they are *concurrent*: each
//! replica has seen a write that the other has not. Detecting this needs no clock.

use super::{COUNTER_BYTES, Merge, NODE_BYTES, Node};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::fmt;

/// The ID of one write: the node that made it, and that node's write counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot {
    pub node: Node,
    /// The write's sequence number at `node`, starting from 1.
    pub counter: u32,
}

/// How many writes of each node have been seen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct VersionVector(
    /// The nonzero counters, sorted by node.
    Vec<(Node, u32)>,
);

impl VersionVector {
    /// Returns the number of writes seen from `node`.
    pub fn get(&self, node: Node) -> u32 {
        self.position(node).map_or(0, |index| self.0[index].1)
    }

    /// Returns the index of `node`'s counter, or the index at which to insert it.
    fn position(&self, node: Node) -> Result<usize, usize> {
        self.0.binary_search_by_key(&node, |(writer, _)| *writer)
    }

    /// Returns `node`'s counter, which the caller must leave above zero.
    fn counter_mut(&mut self, node: Node) -> &mut u32 {
        match self.position(node) {
            Ok(index) => &mut self.0[index].1,
            Err(index) => &mut self.0.insert_mut(index, (node, 0)).1,
        }
    }

    /// Increments `node`'s counter and returns the new dot. Only `node` may call this, or two writes could share a dot.
    pub fn advance(&mut self, node: Node) -> Dot {
        let counter = self.counter_mut(node);
        *counter += 1;
        Dot { node, counter: *counter }
    }

    /// Returns `true` if the write `dot` has been seen.
    pub fn covers(&self, dot: Dot) -> bool {
        self.get(dot.node) >= dot.counter
    }

    /// Iterates over the `(node, counter)` pairs in node order.
    pub fn iter(&self) -> impl Iterator<Item = (Node, u32)> {
        self.0.iter().copied()
    }
}

impl FromIterator<(Node, u32)> for VersionVector {
    /// Collects `(node, counter)` pairs, omitting zero counters.
    fn from_iter<I: IntoIterator<Item = (Node, u32)>>(counters: I) -> Self {
        let sorted: BTreeMap<_, _> = counters.into_iter().filter(|&(_, counter)| counter > 0).collect();
        Self(sorted.into_iter().collect())
    }
}

impl PartialOrd for VersionVector {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        let (mut is_ahead, mut is_behind) = (false, false);
        let (mut mine, mut theirs) = (&self.0[..], &other.0[..]);
        while let ([(my_node, my_counter), my_rest @ ..], [(their_node, their_counter), their_rest @ ..]) =
            (mine, theirs)
        {
            match my_node.cmp(their_node) {
                Ordering::Less => (is_ahead, mine) = (true, my_rest),
                Ordering::Greater => (is_behind, theirs) = (true, their_rest),
                Ordering::Equal => {
                    is_ahead |= my_counter > their_counter;
                    is_behind |= my_counter < their_counter;
                    (mine, theirs) = (my_rest, their_rest);
                }
            }
        }
        match (is_ahead || !mine.is_empty(), is_behind || !theirs.is_empty()) {
            (false, false) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Greater),
            (false, true) => Some(Ordering::Less),
            (true, true) => None,
        }
    }
}

impl Merge for VersionVector {
    fn merge(&mut self, other: &Self) -> bool {
        let mut changed = false;
        for (node, theirs) in other.iter() {
            let mine = self.counter_mut(node);
            changed |= *mine < theirs;
            *mine = theirs.max(*mine);
        }
        changed
    }

    fn size(&self) -> usize {
        self.0.len() * (NODE_BYTES + COUNTER_BYTES)
    }
}

impl fmt::Display for VersionVector {
    /// Formats the vector as `1:5 3:2`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let pairs: Vec<_> = self.iter().map(|(node, counter)| format!("{node}:{counter}")).collect();
        f.write_str(&pairs.join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn one_vector_is_at_least_another_if_each_of_its_counters_is(
            counters in prop::collection::vec((0u32..3, 0u32..3), 0..5),
        ) {
            let one: VersionVector = (1..).zip(counters.iter().map(|pair| pair.0)).collect();
            let other: VersionVector = (1..).zip(counters.iter().map(|pair| pair.1)).collect();
            prop_assert_eq!(one >= other, counters.iter().all(|(one, other)| one >= other));
            prop_assert_eq!(one <= other, counters.iter().all(|(one, other)| one <= other));
        }
    }
}
