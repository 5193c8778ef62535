//! A last-writer-wins register: a merge keeps the write with the later timestamp.
//!
//! One of two concurrent writes is silently lost, and the writers' clocks decide which. A node whose clock runs ahead
//! even beats writes made after its own, which are then discarded *on the node that makes them*. Cassandra's cells work
//! this way. Ties go to the larger node ID, so that all replicas agree.

use super::{Merge, NODE_BYTES, Node, Stored, VALUE_BYTES, Value};
use crate::fingerprint::Fingerprint;
use crate::time::Instant;
use std::fmt;

/// Bytes of a timestamp on the wire. As in Cassandra, timestamps are in microseconds.
const STAMP_BYTES: usize = 8;

/// A last-writer-wins register.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LastWriter(Option<Write>);

/// A write to the register. Writes are ordered by timestamp, then node, then value, and the greatest wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Write {
    /// The timestamp, by the writer's own clock.
    pub at: Instant,
    pub by: Node,
    pub value: Value,
}

impl LastWriter {
    /// Writes `value`. Returns `false` if the write is discarded because the stored one wins.
    pub fn write(&mut self, at: Instant, by: Node, value: Value) -> bool {
        self.merge(&Self(Some(Write { at, by, value })))
    }

    /// Returns the winning write, if there is one.
    pub fn get(&self) -> Option<Write> {
        self.0
    }
}

impl Merge for LastWriter {
    fn merge(&mut self, other: &Self) -> bool {
        let changed = self.0 < other.0;
        self.0 = self.0.max(other.0);
        changed
    }

    fn size(&self) -> usize {
        self.0.map_or(0, |_| STAMP_BYTES + NODE_BYTES + VALUE_BYTES)
    }
}

impl Stored for LastWriter {
    fn digest(&self) -> u64 {
        let mut hasher = Fingerprint::default();
        if let Some(write) = self.0 {
            hasher.add(write.at.micros());
            hasher.add(u64::from(write.by) << 32 | u64::from(write.value));
        }
        hasher.value()
    }
}

impl fmt::Display for LastWriter {
    /// Formats the register as `7 (by 3 at 1.5s)`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Some(write) => write!(f, "{} (by {} at {})", write.value, write.by, write.at),
            None => f.write_str("nothing"),
        }
    }
}
