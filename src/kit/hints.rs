//! Hinted handoff: writes that a node holds until their owner is reachable (Dynamo 2007, section 4.6).

use super::Merge;
use crate::ids::NodeId;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The hints that a node holds, by owner and key. Writes for the same owner and key are merged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hints<T>(BTreeMap<(NodeId, Rc<str>), T>);

impl<T> Default for Hints<T> {
    fn default() -> Self {
        Self(BTreeMap::new())
    }
}

impl<T: Merge> Hints<T> {
    /// Stores `value` as a hint for `owner`, merging it with any existing hint for `key`.
    pub fn keep(&mut self, owner: NodeId, key: &Rc<str>, value: &T) {
        let merge = |held: &mut T| {
            held.merge(value);
        };
        self.0.entry((owner, key.clone())).and_modify(merge).or_insert_with(|| value.clone());
    }

    /// Returns the hint for an owner and a key.
    pub(crate) fn get(&self, owner: NodeId, key: &str) -> Option<&T> {
        self.0.get(&(owner, key.into()))
    }

    /// Returns the hint for an owner and a key, inserting an empty one if there is none.
    pub(crate) fn entry(&mut self, owner: NodeId, key: &Rc<str>) -> &mut T
    where
        T: Default,
    {
        self.0.entry((owner, key.clone())).or_default()
    }

    /// Removes and returns the hint for `owner` and `key`, if `is_had` confirms that the owner has received the hint's
    /// whole value. Otherwise keeps the hint.
    pub fn deliver(&mut self, owner: NodeId, key: &Rc<str>, is_had: impl Fn(&T) -> bool) -> Option<T> {
        let entry_key = (owner, key.clone());
        if self.0.get(&entry_key).is_some_and(is_had) { self.0.remove(&entry_key) } else { None }
    }

    /// Removes and returns the hints of all owners for which `is_meant` returns `true`.
    pub fn take(&mut self, is_meant: impl Fn(NodeId) -> bool) -> Vec<(Rc<str>, T)> {
        let taken = self.0.extract_if(.., |(owner, _), _| is_meant(*owner));
        taken.map(|((_, key), value)| (key, value)).collect()
    }

    /// Iterates over all hints as `(owner, key, value)`.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &Rc<str>, &T)> {
        self.0.iter().map(|((owner, key), value)| (*owner, key, value))
    }

    /// Returns the owners that have a hint for `key`.
    pub(crate) fn owners(&self, key: &str) -> Vec<NodeId> {
        self.0.keys().filter(|(_, other)| **other == *key).map(|(owner, _)| *owner).collect()
    }

    /// Returns `true` if there are no hints.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kit::grow_set::GrowSet;

    #[test]
    fn an_ack_for_an_older_hint_keeps_the_newer_one() {
        let (owner, key) = (NodeId::new(2), Rc::from("lunch"));
        let set = |values: &[u32]| {
            let mut set = GrowSet::default();
            values.iter().for_each(|value| {
                set.add(*value);
            });
            set
        };
        let mut hints = Hints::default();
        hints.keep(owner, &key, &set(&[1]));
        hints.keep(owner, &key, &set(&[2]));
        assert_eq!(hints.deliver(owner, &key, |had| *had == set(&[1])), None);
        assert_eq!(hints.deliver(owner, &key, |had| *had == set(&[1, 2])), Some(set(&[1, 2])));
        assert!(hints.is_empty());
    }
}
