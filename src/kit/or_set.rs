//! An observed-remove set: a removal cancels only the additions that it has seen, so a concurrent addition wins.
//!
//! Every addition gets a [`Dot`]. A replica holds the dots of its current elements, and a version vector of all dots
//! that it has seen. A dot that was seen but is no longer held has been removed, so no tombstones are needed. The size
//! depends only on the current elements and the number of writers (Bieniusa et al. 2012, "An optimized conflict-free
//! replicated set").

use super::version_vector::{Dot, VersionVector};
use super::{COUNTER_BYTES, Merge, NODE_BYTES, Node, VALUE_BYTES, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// An observed-remove set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct OrSet {
    /// The additions that have not been removed.
    added: BTreeMap<Dot, Value>,
    seen: VersionVector,
}

impl OrSet {
    /// Adds `value` with a new dot even if it is present, so that it survives concurrent removals. Other nodes'
    /// additions of the same value stay.
    ///
    /// Only `node` itself may add under its ID.
    pub fn add(&mut self, node: Node, value: Value) {
        self.added.retain(|dot, held| (dot.node, *held) != (node, value));
        self.added.insert(self.seen.advance(node), value);
    }

    /// Iterates over the additions that have not been removed, each with the node that made it.
    pub(crate) fn additions(&self) -> impl Iterator<Item = (Node, Value)> {
        self.added.iter().map(|(dot, value)| (dot.node, *value))
    }

    /// Returns how many additions of each node this set has seen.
    pub(crate) fn seen(&self) -> &VersionVector {
        &self.seen
    }

    /// Removes all observed additions of `value`. Returns `false` if it was not present.
    pub fn remove(&mut self, value: Value) -> bool {
        let before = self.added.len();
        self.added.retain(|_, held| *held != value);
        self.added.len() < before
    }

    /// Returns the distinct elements.
    pub fn elements(&self) -> BTreeSet<Value> {
        self.added.values().copied().collect()
    }
}

impl Merge for OrSet {
    fn merge(&mut self, other: &Self) -> bool {
        let before = self.added.len();
        // Drop each dot that `other` has seen but no longer holds, because it was removed there.
        self.added.retain(|dot, _| other.added.contains_key(dot) || !other.seen.covers(*dot));
        let mut changed = self.added.len() < before;
        for (dot, value) in &other.added {
            if !self.seen.covers(*dot) {
                self.added.insert(*dot, *value);
                changed = true;
            }
        }
        self.seen.merge(&other.seen) || changed
    }

    fn size(&self) -> usize {
        self.added.len() * (NODE_BYTES + COUNTER_BYTES + VALUE_BYTES) + self.seen.size()
    }
}

impl fmt::Display for OrSet {
    /// Formats the set as `{1 2 5} seen 1:3 2:1`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let values: Vec<_> = self.elements().iter().map(Value::to_string).collect();
        write!(f, "{{{}}} seen {}", values.join(" "), self.seen)
    }
}
