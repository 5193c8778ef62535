//! What a node keeps for others until they can take it: hinted handoff (Dynamo 2007, section 4.6).

use super::Merge;
use crate::names::NodeId;
use std::collections::BTreeMap;
use std::rc::Rc;

/// By the node that is to have it, and by its key. What comes later about the same key joins what is there.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hints<T>(BTreeMap<(NodeId, Rc<str>), T>);

impl<T> Default for Hints<T> {
    fn default() -> Self {
        Self(BTreeMap::new())
    }
}

impl<T: Merge> Hints<T> {
    /// Keeps this for its owner.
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

    /// Returns the hint for an owner and a key, which starts empty.
    pub(crate) fn entry(&mut self, owner: NodeId, key: &Rc<str>) -> &mut T
    where
        T: Default,
    {
        self.0.entry((owner, key.clone())).or_default()
    }

    /// The owner has what `is_had` says. If that is all there is, it is kept no longer, and is the answer.
    pub fn deliver(&mut self, owner: NodeId, key: &Rc<str>, is_had: impl Fn(&T) -> bool) -> Option<T> {
        let place = (owner, key.clone());
        if self.0.get(&place).is_some_and(is_had) { self.0.remove(&place) } else { None }
    }

    /// Takes out what is kept for such owners.
    pub fn take(&mut self, is_meant: impl Fn(NodeId) -> bool) -> Vec<(Rc<str>, T)> {
        let taken = self.0.extract_if(.., |(owner, _), _| is_meant(*owner));
        taken.map(|((_, key), value)| (key, value)).collect()
    }

    /// Everything: for whom, under which key, and what.
    pub fn iter(&self) -> impl Iterator<Item = (NodeId, &Rc<str>, &T)> {
        self.0.iter().map(|((owner, key), value)| (*owner, key, value))
    }

    /// Whether nothing waits.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kit::grow_set::GrowSet;

    #[test]
    fn what_comes_while_a_hint_is_on_its_way_is_not_dropped_with_it() {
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
