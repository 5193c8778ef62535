//! Remembers a time for each persistent stream, until that time has passed.

use super::StreamId;
use crate::dice::mix;
use crate::time::Instant;

const MIN_CAPACITY: usize = 64;

/// A map from each stream to a time and a value.
///
/// Every stream message passes through here, so this is a hash table with linear probing. Entries in the past are
/// dropped whenever it fills up, so its size follows the messages in flight.
#[derive(Clone, Default)]
pub(super) struct StreamTimes<T> {
    /// A key of 0 marks a free entry.
    entries: Vec<(u64, (Instant, T))>,
    used: usize,
}

impl<T: Copy + Default> StreamTimes<T> {
    /// Returns the entry for a stream on one socket, inserting one with time zero if there is none.
    pub fn entry(&mut self, id: StreamId, socket: u32, now: Instant) -> &mut (Instant, T) {
        if 2 * self.used >= self.entries.len() {
            self.rebuild(now);
        }
        self.find_or_insert(id.key(socket))
    }

    fn find_or_insert(&mut self, key: u64) -> &mut (Instant, T) {
        let mask = self.entries.len() - 1;
        let mut index = mix(key) as usize & mask;
        while self.entries[index].0 != key && self.entries[index].0 != 0 {
            index = (index + 1) & mask;
        }
        let entry = &mut self.entries[index];
        self.used += usize::from(entry.0 == 0);
        entry.0 = key;
        &mut entry.1
    }

    #[cold]
    fn rebuild(&mut self, now: Instant) {
        let mut pending = std::mem::take(&mut self.entries);
        // Shrink by at most half, because traffic comes in bursts.
        let smallest = (pending.len() / 2).max(MIN_CAPACITY);
        // This also removes free entries, whose time is zero.
        pending.retain(|(_, (time, _))| *time > now);
        self.entries = vec![(0, (Instant::ZERO, T::default())); (6 * pending.len()).next_power_of_two().max(smallest)];
        self.used = 0;
        for (key, value) in pending {
            *self.find_or_insert(key) = value;
        }
    }

    /// Returns the size of a clone, in bytes.
    pub fn size(&self) -> usize {
        size_of_val(&*self.entries)
    }
}
