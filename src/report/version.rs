//! Versions in a key-value store, which distinguish two writes of the same value.

use crate::time::Instant;

/// A version of a key, as a request's coordinator created or read it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Version {
    /// The writer's ID, in the protocol's own numbering.
    pub writer: u32,
    /// The writer's counter or timestamp.
    pub counter: u64,
    /// When the coordinator recorded the version, in global simulation time.
    pub at: Instant,
}

impl Version {
    /// Creates a version that the coordinator recorded at time `at`.
    pub fn new(writer: u32, counter: u64, at: Instant) -> Self {
        Self { writer, counter, at }
    }

    /// Returns whether this is `other`, or a later version by the same writer.
    pub(crate) fn includes(&self, other: &Self) -> bool {
        self.writer == other.writer && self.counter >= other.counter
    }
}

/// How one copy of a key relates to a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Holding {
    /// The copy is out of date.
    Lacks,
    /// The copy has the write, or a version that descends from it.
    Has,
    /// The copy has another write, which supersedes this one.
    Overwritten,
}
