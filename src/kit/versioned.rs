//! Finds a client's write in a node's data or hints, by its version.

use super::Stored;
use super::hints::Hints;
use super::last_writer::LastWriter;
use super::siblings::Siblings;
use super::store::Store;
use crate::ids::NodeId;
use crate::report::{Holding, Version};
use crate::time::Instant;
use std::cmp::Ordering;

/// A stored value that knows which writes it has seen.
pub(crate) trait Versioned: Stored {
    fn holding(&self, write: &Version) -> Holding;
}

impl Siblings {
    /// Returns the latest version of `writer`.
    pub(crate) fn version(&self, writer: u32, now: Instant) -> Version {
        Version::new(writer, self.count(writer).into(), now)
    }
}

impl Versioned for Siblings {
    fn holding(&self, write: &Version) -> Holding {
        if self.version(write.writer, write.at).includes(write) { Holding::Has } else { Holding::Lacks }
    }
}

impl LastWriter {
    /// Returns the version of the winning write. The version's `writer` field packs the node number with the index of
    /// the written item, which breaks ties.
    pub(crate) fn version(&self, now: Instant) -> Option<Version> {
        self.get().map(|write| Version::new(write.by << 8 | write.value.trailing_zeros(), write.at.micros(), now))
    }
}

impl Versioned for LastWriter {
    fn holding(&self, write: &Version) -> Holding {
        let own = self.version(write.at).map(|own| (own.counter, own.writer));
        match own.cmp(&Some((write.counter, write.writer))) {
            Ordering::Less => Holding::Lacks,
            Ordering::Equal => Holding::Has,
            Ordering::Greater => Holding::Overwritten,
        }
    }
}

/// Returns whether a node's copy of `key` lacks, has or has overwritten a write. If `hint_for` is given, checks the
/// hint held for that node instead. See `Reporter::holding`.
pub(crate) fn holding<T: Versioned>(
    store: &Store<T>,
    hints: &Hints<T>,
    key: &str,
    hint_for: Option<NodeId>,
    write: &[Version],
) -> Holding {
    let copy = hint_for.map_or_else(|| store.get(key), |owner| hints.get(owner, key));
    let mut holdings = write.iter().filter_map(|version| Some(copy?.holding(version)));
    holdings.find(|holding| *holding != Holding::Lacks).unwrap_or(Holding::Lacks)
}
