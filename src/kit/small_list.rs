//! A small immutable list for the entries that a message carries.
//!
//! Most messages in a large run carry one entry. [`SmallList`] stores it inline, which keeps a message small and cheap
//! to move. Longer lists are reference-counted, so sending the same entries to several peers copies nothing.

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::ops::Deref;
use std::rc::Rc;

/// A small immutable list that is cheap to move and to clone.
#[derive(Clone, Debug, Default)]
pub enum SmallList<T> {
    /// An empty list.
    #[default]
    None,
    /// One entry, stored inline.
    One(T),
    /// Several entries: their count, and a shared slice that starts with them.
    Many(u32, Rc<[T]>),
}

impl<T: PartialEq> PartialEq for SmallList<T> {
    fn eq(&self, other: &Self) -> bool {
        **self == **other
    }
}

impl<T> From<Vec<T>> for SmallList<T> {
    fn from(entries: Vec<T>) -> Self {
        Self::Many(entries.len() as u32, entries.into())
    }
}

impl<T> Deref for SmallList<T> {
    type Target = [T];

    #[inline]
    fn deref(&self) -> &[T] {
        match self {
            Self::None => &[],
            Self::One(entry) => std::slice::from_ref(entry),
            Self::Many(count, entries) => &entries[..*count as usize],
        }
    }
}

impl<T> FromIterator<T> for SmallList<T> {
    #[inline(always)]
    fn from_iter<I: IntoIterator<Item = T>>(entries: I) -> Self {
        let mut entries = entries.into_iter();
        let Some(first) = entries.next() else { return Self::None };
        match entries.next() {
            None => Self::One(first),
            Some(second) => Vec::from_iter([first, second].into_iter().chain(entries)).into(),
        }
    }
}

impl<T: Serialize> Serialize for SmallList<T> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_seq(self.iter())
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for SmallList<T> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Ok(Vec::<T>::deserialize(from)?.into_iter().collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn collecting_preserves_the_items() {
        for length in 0..5 {
            let list: Vec<u64> = (0..length).collect();
            assert_eq!(*list.iter().copied().collect::<SmallList<_>>(), *list);
        }
    }

    #[test]
    fn the_size_is_three_words() {
        assert_eq!(size_of::<SmallList<[u32; 3]>>(), 24);
    }
}
