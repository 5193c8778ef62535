//! One value for all, but concurrent writes stay side by side until a reader settles them.
//!
//! A reader gets all values and a *context*, the version vector of what it read; its write replaces exactly that. This
//! is Dynamo's and Riak's answer to what last-writer-wins loses. Kept as a dotted version vector set (Almeida et al.
//! 2014): per node a counter and that node's standing values, newest first, so that position tells the dot.

use super::version_vector::VersionVector;
use super::{COUNTER_BYTES, Merge, NODE_BYTES, Node, Stored, VALUE_BYTES, Value};
use crate::fingerprint::Fingerprint;
use std::collections::BTreeMap;
use std::fmt;

/// A value with its siblings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Siblings(BTreeMap<Node, Writes>);

/// The writes that one node took in.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Writes {
    /// All that ever were.
    count: u32,
    /// Those that stand: the first has dot `count`, the next `count - 1`, and so on.
    values: Vec<Value>,
}

/// What one merge did. If it did the same for several writers, the first of them is given.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Merged {
    pub changed: bool,
    /// A writer whose new versions were added, with its incoming counter and its previous one.
    pub ahead: Option<(Node, u32, u32)>,
    /// A writer whose version was dropped, because the incoming versions supersede it.
    pub superseded: Option<Node>,
}

impl Siblings {
    /// Writes `value` at `node`, replacing what the writer had read: `context` is what [`Siblings::context`] gave then.
    /// An empty context replaces nothing.
    pub fn write(&mut self, node: Node, context: &VersionVector, value: Value) {
        self.merge(&Self::settled_up_to(context));
        let own = self.0.entry(node).or_default();
        own.count += 1;
        own.values.insert(0, value);
    }

    /// All writes up to `context`, none of them standing.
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

    /// What a reader has seen.
    pub fn context(&self) -> VersionVector {
        self.0.iter().map(|(&node, writes)| (node, writes.count)).collect()
    }

    /// The standing values, in the order of the nodes that took them in. More than one: a conflict.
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

    /// Adds it to a digest: a run's, or its own.
    pub fn fingerprint(&self, print: &mut Fingerprint) {
        for (node, writes) in &self.0 {
            print.add(u64::from(*node) << 32 | u64::from(writes.count));
            writes.values.iter().for_each(|value| print.add(1 << 32 | u64::from(*value)));
        }
    }
}

impl Writes {
    /// Drops the values with a dot of at most `seen`.
    fn keep_after(&mut self, seen: u32) {
        self.values.truncate(self.count.saturating_sub(seen) as usize);
    }

    /// The lowest dot below which nothing stands.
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
        let mut print = Fingerprint::default();
        self.fingerprint(&mut print);
        print.value()
    }
}

impl fmt::Display for Siblings {
    /// `7 | 9 after 1:2 3:1`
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
