//! A node's state table, `{writer: version}`, which holds the updates that the node gossips.
//!
//! Each writer increments only its own version, so tables merge by keeping the newer version of each row. A row can
//! also hold a payload (see [`super::content`]) and protocol-specific state. Either can be `()`, which takes no space.
//!
//! If a writer has several keys, each key has its own row, which holds the newest write to that key.

use super::content::{Payload, Writer};
use super::small_list::SmallList;
use crate::dice::{mix, scale};
use crate::fingerprint::Fingerprint;
use crate::ids::{NodeId, Update};
use crate::knob::{Kind, Knob};
use crate::protocol::Order;
use crate::time::{Duration, Instant};
use serde::{Deserialize, Serialize};
use smallvec::SmallVec;

/// Bytes of a message header on the wire: the message kind and the number of entries.
pub const HEADER_BYTES: u32 = 4;
/// Bytes of an update's ID on the wire: its writer and version.
pub const NAME_BYTES: u32 = 8;

/// Returns the bytes on the wire of `count` updates, each with a value of `value_bytes`.
#[inline]
pub fn updates_bytes(count: u32, value_bytes: u32) -> u32 {
    count * (NAME_BYTES + value_bytes)
}

/// Setting: the size of each update's value, in bytes.
pub const VALUE_BYTES: Knob = Knob {
    name: "value-bytes",
    label: "Bytes per value",
    help: "The payload size of each update, excluding its key and version.",
    source: "100: a short configuration value",
    default: "100",
    kind: Kind::Int(0, 65_000),
    group: "network",
    live: true,
};

/// An update with its payload, as carried in a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateEntry<V = ()> {
    /// The writer and version.
    pub update: Update,
    /// The payload.
    pub payload: V,
}

impl<V: Payload> UpdateEntry<V> {
    /// Returns a corrupted copy, with one bit of the version flipped. See [`Update::corrupted`].
    pub fn corrupted(&self) -> Self {
        Self { update: self.update.corrupted(), payload: self.payload.clone() }
    }
}

impl From<Update> for UpdateEntry {
    #[inline]
    fn from(update: Update) -> Self {
        Self { update, payload: () }
    }
}

/// The list of updates in a message.
pub type Updates<V = ()> = SmallList<UpdateEntry<V>>;

/// The number of keys per writer.
///
/// A writer's first writes fill its keys in order, and later ones go to pseudorandom keys. The key is derived from the
/// version, so updates need not store it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Keys(pub u32);

impl Keys {
    /// One key per writer, so that each write replaces the previous one.
    pub const ONE: Self = Self(1);

    /// Returns the zero-based key that the write with this `version` goes to.
    #[inline]
    pub fn slot(self, version: u32) -> u32 {
        if self == Self::ONE {
            0
        } else if version <= self.0 {
            version - 1
        } else {
            scale(mix(u64::from(version)) >> 32, self.0)
        }
    }
}

/// A table row: the newest version that this node has of one writer's key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row<T, V = ()> {
    /// The writer and version.
    pub update: Update,
    /// The synchronous round in which the update was learned, or 0 under other clocks.
    pub round: u32,
    /// Protocol-specific state for this row.
    pub state: T,
    /// The payload.
    pub payload: V,
}

impl<T, V: Payload> Row<T, V> {
    /// Returns this row's update and payload, for sending in a message.
    #[inline]
    pub fn entry(&self) -> UpdateEntry<V> {
        UpdateEntry { update: self.update, payload: self.payload.clone() }
    }
}

/// A node's rows, sorted by writer and key. One row is stored inline, because most nodes in large runs have only one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table<T, V = ()> {
    rows: SmallVec<Row<T, V>, 1>,
}

impl<T, V> Default for Table<T, V> {
    fn default() -> Self {
        Self { rows: SmallVec::new() }
    }
}

impl<T: Copy, V: Payload> Table<T, V> {
    /// Returns the newest version from `writer`, or 0 if there is none.
    #[inline]
    pub fn version(&self, writer: NodeId) -> u32 {
        self.newest(writer).map_or(0, |row| row.update.version)
    }

    /// Returns the row with the newest version from `writer`.
    #[inline]
    pub fn newest(&self, writer: NodeId) -> Option<&Row<T, V>> {
        let first = self.rows.partition_point(|row| row.update.subject < writer);
        let own = self.rows[first..].iter().take_while(|row| row.update.subject == writer);
        own.max_by_key(|row| row.update.version)
    }

    /// Returns the row of `writer`, assuming one key per writer.
    #[inline]
    pub fn row(&self, writer: NodeId) -> Option<&Row<T, V>> {
        self.find(writer, 0, Keys::ONE).ok().map(|index| &self.rows[index])
    }

    /// Returns the row that has the same writer and key as `update`, if there is one.
    #[inline]
    pub fn rival(&self, update: Update, keys: Keys) -> Option<&Row<T, V>> {
        self.find(update.subject, keys.slot(update.version), keys).ok().map(|index| &self.rows[index])
    }

    /// Returns the row of `writer` mutably, assuming one key per writer.
    #[inline]
    pub fn row_mut(&mut self, writer: NodeId) -> Option<&mut Row<T, V>> {
        self.find(writer, 0, Keys::ONE).ok().map(|index| &mut self.rows[index])
    }

    /// Stores `entry` if it is newer than the row for its writer and key.
    ///
    /// Returns what it replaced, or `None` if it was not newer.
    #[inline]
    pub fn store_if_newer(
        &mut self,
        entry: &UpdateEntry<V>,
        keys: Keys,
        round: u32,
        state: T,
    ) -> Option<Replaced<T, V>> {
        let update = entry.update;
        match self.find(update.subject, keys.slot(update.version), keys) {
            Ok(index) if self.rows[index].update.version >= update.version => None,
            Ok(index) => {
                let row = Row { update, round, state, payload: entry.payload.clone() };
                Some(Replaced(Some(std::mem::replace(&mut self.rows[index], row))))
            }
            Err(index) => {
                self.rows.insert(index, Row { update, round, state, payload: entry.payload.clone() });
                Some(Replaced(None))
            }
        }
    }

    /// Builds the update that node `me` writes for the command `order`, without storing it. `count` is the number of
    /// writes that `me` has made so far.
    ///
    /// Returns `None` if there is nothing to do under `rule`.
    pub fn write(
        &self,
        rule: V::Rule,
        order: Order<'_>,
        me: NodeId,
        count: u32,
        now: Instant,
    ) -> Option<UpdateEntry<V>> {
        if let Order::Tell(update) = order {
            return Some(UpdateEntry { update, payload: V::plain(now) });
        }
        let (own, update) = (self.newest(me), self.next_write(me, count));
        let writer = Writer { node: me, version: update.version, now };
        let all = self.rows.iter().map(|row| &row.payload);
        let payload = V::write(rule, order, writer, own.map(|row| &row.payload), all)?;
        Some(UpdateEntry { update, payload })
    }

    /// Returns the ID of the next update that node `me` will write. `count` is the number of writes that `me` has made
    /// so far.
    pub(crate) fn next_write(&self, me: NodeId, count: u32) -> Update {
        Update { subject: me, version: 1 + self.version(me).max(count) }
    }

    /// Removes the tombstones that are older than `grace`, and returns their rows.
    pub fn purge(&mut self, now: Instant, grace: Duration) -> Vec<Row<T, V>> {
        let is_old = |row: &Row<T, V>| row.payload.deleted_at().is_some_and(|at| now.since(at) > grace);
        let old = self.rows.iter().filter(|row| is_old(row)).cloned().collect();
        self.rows.retain(|row| !is_old(row));
        old
    }

    /// Iterates over the rows, except those learned in the current synchronous round, `sync_round`.
    #[inline]
    pub fn all(&self, sync_round: Option<u32>) -> impl Iterator<Item = &Row<T, V>> + Clone {
        self.rows.iter().filter(move |row| sync_round.is_none_or(|round| row.round < round))
    }

    /// Returns all rows, sorted by writer and key.
    #[inline]
    pub fn rows(&self) -> &[Row<T, V>] {
        &self.rows
    }

    /// Returns all rows mutably, for updating their protocol-specific state.
    #[inline]
    pub fn rows_mut(&mut self) -> &mut [Row<T, V>] {
        &mut self.rows
    }

    /// Returns the approximate heap size in bytes.
    pub fn heap(&self) -> usize {
        if self.rows.spilled() { self.rows.capacity() * size_of::<Row<T, V>>() } else { 0 }
    }

    /// Adds the rows to the run's digest. `state` converts a row's protocol-specific state to a number.
    pub fn fingerprint(&self, hasher: &mut Fingerprint, state: impl Fn(&T) -> u64) {
        for row in &self.rows {
            hasher.add(u64::from(row.update.subject.number()) << 32 | u64::from(row.update.version));
            hasher.add(state(&row.state));
            row.payload.fingerprint(hasher);
        }
    }

    #[inline]
    fn find(&self, writer: NodeId, slot: u32, keys: Keys) -> Result<usize, usize> {
        match self.rows.as_slice() {
            [only] if keys == Keys::ONE && only.update.subject == writer => Ok(0),
            rows => {
                rows.binary_search_by_key(&(writer, slot), |row| (row.update.subject, keys.slot(row.update.version)))
            }
        }
    }
}

/// The row that a newer update has replaced, if there was one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replaced<T, V = ()>(pub Option<Row<T, V>>);

impl<T, V> Replaced<T, V> {
    /// Returns the replaced version, or 0 if there was no row.
    pub fn version(&self) -> u32 {
        self.0.as_ref().map_or(0, |row| row.update.version)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn update(writer: u32, version: u32) -> UpdateEntry {
        UpdateEntry::from(Update { subject: NodeId::new(writer), version })
    }

    fn merged(updates: &[(u32, u32)], keys: Keys) -> Table<()> {
        let mut table = Table::default();
        for (writer, version) in updates {
            table.store_if_newer(&update(*writer, *version), keys, 0, ());
        }
        table
    }

    proptest! {
        /// Merging is commutative, associative and idempotent, so reordering and duplicates do not change the result.
        #[test]
        fn the_order_of_updates_does_not_matter(
            updates in prop::collection::vec((1u32..6, 1u32..9), 0..20),
            keys in 1u32..5,
            seed: u64,
        ) {
            use rand::seq::SliceRandom;
            let mut shuffled = [updates.clone(), updates.clone()].concat();
            shuffled.shuffle(&mut crate::dice::Dice::new(seed, crate::dice::Purpose::Order, 0));
            prop_assert_eq!(merged(&updates, Keys(keys)), merged(&shuffled, Keys(keys)));
        }
    }

    #[test]
    fn an_older_version_changes_nothing() {
        let mut table = merged(&[(1, 5)], Keys::ONE);
        assert_eq!(table.store_if_newer(&update(1, 5), Keys::ONE, 0, ()), None);
        assert_eq!(table.store_if_newer(&update(1, 4), Keys::ONE, 0, ()), None);
        assert_eq!(table.store_if_newer(&update(1, 7), Keys::ONE, 0, ()).map(|replaced| replaced.version()), Some(5));
        assert_eq!(table.version(NodeId::new(1)), 7);
        assert_eq!(table.version(NodeId::new(2)), 0);
    }

    #[test]
    fn every_key_keeps_its_newest_write() {
        let table = merged(&(1..=7).map(|version| (1, version)).collect::<Vec<_>>(), Keys(7));
        assert_eq!(table.rows().len(), 7, "the first writes go to one key after the other");
        let table = merged(&(1..=1_000).map(|version| (1, version)).collect::<Vec<_>>(), Keys(7));
        assert_eq!((table.rows().len(), table.version(NodeId::new(1))), (7, 1_000));
    }

    #[test]
    fn a_plain_row_takes_four_words() {
        assert_eq!(size_of::<Row<u32>>(), 16);
        assert_eq!(size_of::<Updates>(), 24);
    }
}
