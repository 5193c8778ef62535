//! A multi-value register, which keeps concurrent writes as siblings until a client resolves them.
//!
//! A read returns all values and a *context*, the version vector of what was read. A write with that context replaces
//! exactly those values. This is how Dynamo and Riak avoid the lost writes of last-writer-wins. The register is a
//! dotted version vector set (Almeida et al. 2014): each node has a counter and its live values, newest first, so that
//! a value's position implies its dot.

use super::version_vector::VersionVector;
use super::{COUNTER_BYTES, Merge, NODE_BYTES, Node, Stored, VALUE_BYTES, Value};
use crate::fingerprint::Fingerprint;
use std::collections::BTreeMap;
use std::fmt;

/// A multi-value register: the concurrent values of one key, with their causal history.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Siblings(BTreeMap<Node, Writes>);

/// The writes that one node has coordinated.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Writes {
    /// The total number of writes, including superseded ones.
    count: u32,
    /// The live values, newest first. The first has the dot `count`, the next `count - 1`, and so on.
    values: Vec<Value>,
}

/// The effects of one merge. If several writers had the same effect, only the first is recorded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Merged {
    pub changed: bool,
    /// A writer of which the merge added new versions: its ID, its incoming write counter, and its previous counter.
    pub ahead: Option<(Node, u32, u32)>,
    /// A writer whose version was dropped, because the incoming versions supersede it.
    pub superseded: Option<Node>,
}

impl Siblings {
    /// Writes `value` at `node`, replacing the values that `context` covers.
    ///
    /// `context` is what [`Siblings::context`] returned when the client read. An empty context replaces nothing.
    pub fn write(&mut self, node: Node, context: &VersionVector, value: Value) {
        self.merge(&Self::settled_up_to(context));
        let own = self.0.entry(node).or_default();
        own.count += 1;
        own.values.insert(0, value);
    }

    /// Returns a register that has seen all writes in `context`, and treats them as superseded.
    fn settled_up_to(context: &VersionVector) -> Self {
        let settled = |count| Writes { count, values: Vec::new() };
        Self(context.iter().map(|(node, count)| (node, settled(count))).collect())
    }

    /// Merges `other` into these versions, and returns what that added and dropped.
    pub(crate) fn merge_and_report(&mut self, other: &Self) -> Merged {
        let mut merged = Merged::default();
        for (&node, theirs) in &other.0 {
            let mine = self.0.entry(node).or_default();
            let settled = mine.settled().max(theirs.settled());
            if settled > mine.settled() {
                merged.changed = true;
                merged.superseded = merged.superseded.or((!mine.values.is_empty()).then_some(node));
            }
            if theirs.count > mine.count {
                merged.changed = true;
                merged.ahead.get_or_insert((node, theirs.count, mine.count));
                *mine = theirs.clone();
            }
            mine.keep_after(settled);
        }
        merged
    }

    /// Returns how many of a writer's writes these versions include.
    pub(crate) fn count(&self, writer: Node) -> u32 {
        self.0.get(&writer).map_or(0, |writes| writes.count)
    }

    /// Returns the version vector of all writes seen, which a client passes back with its next write.
    pub fn context(&self) -> VersionVector {
        self.0.iter().map(|(&node, writes)| (node, writes.count)).collect()
    }

    /// Iterates over the live values, ordered by coordinating node. More than one value means a conflict.
    pub fn values(&self) -> impl Iterator<Item = Value> {
        self.0.values().flat_map(|writes| writes.values.iter().copied())
    }

    /// Returns each sibling with its dot: the writer and its counter.
    pub(crate) fn dotted(&self) -> impl Iterator<Item = ((Node, u32), Value)> {
        self.0.iter().flat_map(|(&node, writes)| {
            (1..=writes.count).rev().map(move |counter| (node, counter)).zip(writes.values.iter().copied())
        })
    }

    /// Returns how many of each writer's writes have been replaced.
    pub(crate) fn superseded(&self) -> impl Iterator<Item = (Node, u32)> {
        self.0.iter().map(|(&node, writes)| (node, writes.settled()))
    }

    /// Adds this register's state to `hasher`.
    pub fn fingerprint(&self, hasher: &mut Fingerprint) {
        for (node, writes) in &self.0 {
            hasher.add(u64::from(*node) << 32 | u64::from(writes.count));
            writes.values.iter().for_each(|value| hasher.add(1 << 32 | u64::from(*value)));
        }
    }
}

impl Writes {
    /// Drops the values with a dot of at most `seen`.
    fn keep_after(&mut self, seen: u32) {
        self.values.truncate(self.count.saturating_sub(seen) as usize);
    }

    /// Returns the number of superseded writes, which is also the highest superseded dot.
    fn settled(&self) -> u32 {
        self.count - self.values.len() as u32
    }
}

impl Merge for Siblings {
    fn merge(&mut self, other: &Self) -> bool {
        self.merge_and_report(other).changed
    }

    fn size(&self) -> usize {
        let writes = self.0.values();
        writes.map(|w| NODE_BYTES + COUNTER_BYTES + w.values.len() * VALUE_BYTES).sum()
    }
}

impl Stored for Siblings {
    fn digest(&self) -> u64 {
        let mut hasher = Fingerprint::default();
        self.fingerprint(&mut hasher);
        hasher.value()
    }
}

impl fmt::Display for Siblings {
    /// Formats the register as `7 | 9 after 1:2 3:1`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let values: Vec<_> = self.values().map(|value| value.to_string()).collect();
        write!(f, "{} after {}", values.join(" | "), self.context())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_merge_reports_the_sibling_that_it_drops() {
        let (mut first, mut second) = (Siblings::default(), Siblings::default());
        first.write(1, &VersionVector::default(), 10);
        second.write(2, &VersionVector::default(), 20);
        let concurrent = second.merge_and_report(&first);
        assert_eq!(concurrent, Merged { changed: true, ahead: Some((1, 1, 0)), superseded: None });

        first.write(1, &first.context(), 11);
        let newer = second.merge_and_report(&first);
        assert_eq!(newer, Merged { changed: true, ahead: Some((1, 2, 1)), superseded: Some(1) });
        assert_eq!(second.values().collect::<Vec<_>>(), [11, 20]);
        assert_eq!(second.merge_and_report(&first), Merged::default());
    }
}
