//! Helpers that keep a `Vec`'s capacity close to its length.
//!
//! A vector that doubles is a third empty on average. With one per node at 10,000 nodes, that can waste 100 MB.

/// The shrink threshold: a nonempty list keeps its memory unless its capacity is more than twice this many entries.
/// Moving a smaller list is not worth the memory saved.
const STEP: usize = 27;

/// The capacity up to which a full list doubles. Doubling saves most of the copying, and at this size wastes only a few
/// kilobytes.
const DOUBLING_LIMIT: usize = 512;

/// Reserves capacity for one more entry. A short list doubles, and a long one grows by a quarter.
#[inline]
pub fn reserve_one<T>(list: &mut Vec<T>) {
    if list.len() == list.capacity() {
        list.reserve_exact(spare_capacity(list.len()));
    }
}

/// Returns the number of entries to reserve beyond `len`.
pub(crate) fn spare_capacity(len: usize) -> usize {
    match len {
        0 => 4,
        _ => (2 * len).clamp(32, DOUBLING_LIMIT).max(len + len / 4) - len,
    }
}

/// Shrinks a list that is more than half empty, unless it is small. An empty list frees all its memory.
#[inline]
pub fn shrink<T>(list: &mut Vec<T>) {
    if list.is_empty() || list.len().max(STEP) < list.capacity().div_ceil(2) {
        list.shrink_to(list.len() + list.len() / 4);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn capacity_stays_close_to_length() {
        let mut list = Vec::new();
        for entry in 0..1_000 {
            reserve_one(&mut list);
            list.push(entry);
            let unused = if list.len() < DOUBLING_LIMIT { list.len().max(32) } else { list.len() / 4 };
            assert!(list.capacity() <= list.len() + unused);
        }
        while list.pop().is_some() {
            shrink(&mut list);
            assert!(list.capacity() <= 2 * list.len().max(STEP));
        }
        assert_eq!(list.capacity(), 0);
    }
}
