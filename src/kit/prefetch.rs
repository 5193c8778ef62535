//! Loads memory into the cache before it is needed.
//!
//! In a large cluster, nearly every access to a node's tables misses the cache, and two dozen misses at once take
//! little longer than one. WebAssembly has no prefetch instruction, so these functions use ordinary loads, in loops
//! short enough for the processor to have all of them in flight. They change nothing.

use std::hint::black_box;

const CACHE_LINE: usize = 64;
/// The maximum number of items that [`scattered`] loads.
const BATCH: usize = 32;

/// Loads `item` into the CPU cache, if there is one. `field` must read some part of the item.
#[inline(always)]
pub fn item<T>(item: Option<&T>, field: impl Fn(&T) -> u32) {
    black_box(item.map_or(0, field));
}

/// Loads every cache line of a slice.
#[inline(always)]
pub fn slice<T>(items: &[T], field: impl Fn(&T) -> u32) {
    let step = (CACHE_LINE / size_of::<T>().max(1)).max(1);
    black_box(items.iter().rev().step_by(step).fold(0, |all, item| all ^ field(item)));
}

/// Loads up to `BATCH` items that lie far apart in memory into the CPU cache. Collects all addresses first, so that the
/// loads overlap.
#[inline(always)]
pub fn scattered<'a, T: 'a>(mut items: impl Iterator<Item = &'a T>, field: impl Fn(&T) -> u32) {
    let Some(first) = items.next() else { return };
    let (mut batch, mut len) = ([first; BATCH], 1);
    for (slot, item) in batch[1..].iter_mut().zip(items) {
        *slot = item;
        len += 1;
    }
    black_box(batch[..len].iter().fold(0, |all, item| all ^ field(item)));
}
