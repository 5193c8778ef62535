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
pub struct VersionVector(BTreeMap<Node, u32>);

impl VersionVector {
    /// Returns the number of writes seen from `node`.
    pub fn get(&self, node: Node) -> u32 {
        self.0.get(&node).copied().unwrap_or(0)
    }

    /// Increments `node`'s counter and returns the new dot. Only `node` may call this, or two writes could share a dot.
    pub fn advance(&mut self, node: Node) -> Dot {
        let counter = self.0.entry(node).or_insert(0);
        *counter += 1;
        Dot { node, counter: *counter }
    }

    /// Returns `true` if the write `dot` has been seen.
    pub fn covers(&self, dot: Dot) -> bool {
        self.get(dot.node) >= dot.counter
    }

    /// Iterates over the `(node, counter)` pairs in node order.
    pub fn iter(&self) -> impl Iterator<Item = (Node, u32)> {
        self.0.iter().map(|(&node, &counter)| (node, counter))
    }

    /// Returns `true` if this vector has seen every write that `other` has.
    fn includes(&self, other: &Self) -> bool {
        other.iter().all(|(node, counter)| self.get(node) >= counter)
    }
}

impl FromIterator<(Node, u32)> for VersionVector {
    /// Collects `(node, counter)` pairs, omitting zero counters.
    fn from_iter<I: IntoIterator<Item = (Node, u32)>>(counters: I) -> Self {
        Self(counters.into_iter().filter(|&(_, counter)| counter > 0).collect())
    }
}

impl PartialOrd for VersionVector {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        match (self.includes(other), other.includes(self)) {
            (true, true) => Some(Ordering::Equal),
            (true, false) => Some(Ordering::Greater),
            (false, true) => Some(Ordering::Less),
            (false, false) => None,
        }
    }
}

impl Merge for VersionVector {
    fn merge(&mut self, other: &Self) -> bool {
        let mut changed = false;
        for (node, theirs) in other.iter() {
            let mine = self.0.entry(node).or_insert(0);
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
