//! Deletion by tombstones, which spread like updates and expire after a grace period.
//!
//! Dropping an entry does not delete it, because any replica that still has it brings it back. So a deletion writes a
//! tombstone, which wins like any newer version. A [table](super::table::Table::purge) purges tombstones after a
//! grace period, and a replica that was away for longer then resurrects the entry (Demers et al. 1987, section 2: death
//! certificates; Cassandra's `gc_grace_seconds` is 10 days).

use super::{COUNTER_BYTES, Merge, VALUE_BYTES, Value};
use crate::time::Instant;
use std::collections::BTreeMap;
use std::fmt;

/// Bytes of a key on the wire.
const KEY_BYTES: usize = 4;
/// Bytes of a tombstone's timestamp on the wire.
const TIME_BYTES: usize = 8;

/// Values and tombstones by key. The higher version wins a merge. Ties go to a tombstone, then to the larger value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Store(BTreeMap<u32, (u32, Cell)>);

/// A key's value or tombstone. Between equal versions, the greater cell wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Cell {
    /// A live value.
    Live(Value),
    /// A tombstone, with the time of the deletion by the deleting node's clock.
    Deleted(Instant),
}

impl Store {
    /// Writes the next version under `key`.
    pub fn write(&mut self, key: u32, value: Value) {
        self.put(key, Cell::Live(value));
    }

    /// Replaces the value of `key` with a tombstone. Returns `false` if there is no value to delete.
    pub fn delete(&mut self, key: u32, now: Instant) -> bool {
        let live = self.get(key).is_some();
        if live {
            self.put(key, Cell::Deleted(now));
        }
        live
    }

    /// Returns the value of `key`, or `None` if it is absent or deleted.
    pub fn get(&self, key: u32) -> Option<Value> {
        match self.0.get(&key) {
            Some((_, Cell::Live(value))) => Some(*value),
            _ => None,
        }
    }

    /// Iterates over all `(key, version, cell)` entries in key order.
    pub fn iter(&self) -> impl Iterator<Item = (u32, u32, Cell)> {
        self.0.iter().map(|(&key, &(version, cell))| (key, version, cell))
    }

    fn put(&mut self, key: u32, cell: Cell) {
        let version = self.0.get(&key).map_or(0, |(version, _)| *version);
        self.0.insert(key, (version + 1, cell));
    }
}

impl Merge for Store {
    fn merge(&mut self, other: &Self) -> bool {
        let mut changed = false;
        for (&key, theirs) in &other.0 {
            let newer = self.0.get(&key).is_none_or(|mine| mine < theirs);
            if newer {
                self.0.insert(key, *theirs);
            }
            changed |= newer;
        }
        changed
    }

    fn size(&self) -> usize {
        let cell = |cell: &Cell| if matches!(cell, Cell::Live(_)) { VALUE_BYTES } else { TIME_BYTES };
        self.0.values().map(|(_, held)| KEY_BYTES + COUNTER_BYTES + cell(held)).sum()
    }
}

impl fmt::Display for Store {
    /// Formats the store as `1=7 2† 3=0`, where `†` marks a tombstone.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let shown = |(key, _, cell)| match cell {
            Cell::Live(value) => format!("{key}={value}"),
            Cell::Deleted(_) => format!("{key}†"),
        };
        let cells: Vec<_> = self.iter().map(shown).collect();
        f.write_str(&cells.join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time::Duration;

    const DAY: Duration = Duration::from_secs(86_400);

    fn day(number: u64) -> Instant {
        Instant::ZERO + DAY * number
    }

    /// Returns two replicas: one that has deleted an entry, and one that missed the deletion.
    fn deleted_while_one_was_away() -> (Store, Store) {
        let mut here = Store::default();
        here.write(1, 7);
        let away = here.clone();
        assert!(here.delete(1, day(0)));
        (here, away)
    }

    #[test]
    fn a_tombstone_wins_over_the_value_that_it_deleted() {
        let (mut here, mut away) = deleted_while_one_was_away();
        away.merge(&here);
        here.merge(&away);
        assert_eq!((here.get(1), away.get(1)), (None, None));
    }

    #[test]
    fn a_deleted_entry_can_be_written_again() {
        let (mut here, away) = deleted_while_one_was_away();
        assert!(!here.delete(1, day(1)), "nothing left to delete");
        here.write(1, 8);
        here.merge(&away);
        assert_eq!(here.get(1), Some(8));
        assert_eq!(here.to_string(), "1=8");
    }
}
