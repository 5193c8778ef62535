//! Lists of which every node has one, and which waste little: a list that doubles has a third of itself empty on average, and
//! ten thousand of them are then a hundred megabytes of nothing.

/// For fewer entries it is not worth moving a list.
const STEP: usize = 27;

/// Lists double up to this length, which leaves a few kilobytes unused at most and saves most of the copying.
const DOUBLING_LIMIT: usize = 512;

/// Makes room for one more entry. A short list doubles, and a long one grows by a quarter.
#[inline]
pub fn make_room<T>(list: &mut Vec<T>) {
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

/// Gives back the room of a list of which more than half is empty; of an empty one, all.
#[inline]
pub fn give_back<T>(list: &mut Vec<T>) {
    if list.is_empty() || list.len().max(STEP) < list.capacity().div_ceil(2) {
        list.shrink_to(list.len() + list.len() / 4);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn little_is_wasted_on_the_way_up_and_down() {
        let mut list = Vec::new();
        for entry in 0..1_000 {
            make_room(&mut list);
            list.push(entry);
            let unused = if list.len() < DOUBLING_LIMIT { list.len().max(32) } else { list.len() / 4 };
            assert!(list.capacity() <= list.len() + unused);
        }
        while list.pop().is_some() {
            give_back(&mut list);
            assert!(list.capacity() <= 2 * list.len().max(STEP));
        }
        assert_eq!(list.capacity(), 0);
    }
}
