//! A stable sort by integer key that keeps the binary small.
//!
//! The standard library's sort is monomorphized for each type and key, at 5 kB of WebAssembly each. Code that need not
//! be fast uses this sort instead, which shares one instantiation.

/// Sorts `list` by ascending key. The sort is stable.
pub fn in_order<T>(list: Vec<T>, key: impl Fn(&T) -> u64) -> Vec<T> {
    let mut places: Vec<(u64, u32)> = list.iter().zip(0..).map(|(entry, index)| (key(entry), index)).collect();
    places.sort_unstable();
    let mut list: Vec<Option<T>> = list.into_iter().map(Some).collect();
    places.into_iter().filter_map(|(_, index)| list[index as usize].take()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sort_is_stable() {
        let list: Vec<(u64, usize)> = [3, 1, 2, 1, 3, 0].into_iter().zip(0..).collect();
        let mut sorted = list.clone();
        sorted.sort_by_key(|(key, _)| *key);
        assert_eq!(in_order(list, |(key, _)| *key), sorted);
    }
}
