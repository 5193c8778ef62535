//! A request to those who keep a key: whom to ask, who stands in for whom, and when enough have answered.
//!
//! ```text
//!   on the way around from the key   A   B   C   D   E     three are to have it, and B is down
//!   asked                            A       C   D         D keeps it for B: a sloppy quorum (Dynamo 2007, section 4.6)
//! ```

use crate::names::NodeId;
use crate::report::Count;
use smallvec::SmallVec;

/// Somebody who keeps a key, and for whom: for itself, or for an owner who is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Keeper {
    /// Who is asked.
    pub node: NodeId,
    /// Whose place it takes.
    pub owner: NodeId,
}

/// Few are asked.
type Few<T> = SmallVec<[T; 4]>;

/// Who was asked, and who has answered.
#[derive(Clone, Debug)]
pub struct Quorum {
    needed: usize,
    keepers: Few<Keeper>,
    answered: Few<NodeId>,
}

impl Quorum {
    /// Waits for so many answers.
    pub fn new(needed: u32) -> Self {
        Self { needed: needed as usize, keepers: Few::new(), answered: Few::new() }
    }

    /// Finds a keeper for each of the first `copies` on the way around that none who is up keeps the key for: itself, or whoever comes next
    /// after all of them. The answer is whom to ask now; who has been asked before is not asked again.
    pub fn fill(
        &mut self,
        mut around: impl Iterator<Item = NodeId>,
        copies: u32,
        is_up: impl Fn(NodeId) -> bool,
    ) -> Few<Keeper> {
        let owners: Few<_> = around.by_ref().take(copies as usize).collect();
        let asked = self.keepers.len();
        for owner in owners {
            if self.keepers.iter().any(|keeper| keeper.owner == owner && is_up(keeper.node)) {
                continue;
            }
            let is_free = |node: &NodeId| is_up(*node) && self.keepers.iter().all(|keeper| keeper.node != *node);
            let found = if is_up(owner) { Some(owner) } else { around.find(is_free) };
            self.keepers.extend(found.map(|node| Keeper { node, owner }));
        }
        self.keepers[asked..].into()
    }

    /// Somebody has answered; who was not asked does not count, and nobody counts twice.
    pub fn answer(&mut self, node: NodeId) {
        if self.owner(node).is_some() && !self.answered.contains(&node) {
            self.answered.push(node);
        }
    }

    /// For whom `node` was asked to keep the key.
    pub fn owner(&self, node: NodeId) -> Option<NodeId> {
        self.keepers.iter().find(|keeper| keeper.node == node).map(|keeper| keeper.owner)
    }

    /// Who was asked, and has not answered.
    pub fn silent(&self) -> impl Iterator<Item = NodeId> {
        self.keepers.iter().map(|keeper| keeper.node).filter(|node| !self.answered.contains(node))
    }

    /// How many have answered.
    pub fn answers(&self) -> usize {
        self.answered.len()
    }

    /// Returns the nodes that have answered, in that order.
    pub fn answered(&self) -> &[NodeId] {
        &self.answered
    }

    /// How many must.
    pub fn needed(&self) -> usize {
        self.needed
    }

    /// Whether enough have.
    pub fn is_met(&self) -> bool {
        self.answered.len() >= self.needed
    }
}

/// Returns the tallies of a request's read and write quorums.
pub(crate) fn tallies(read: Option<&Quorum>, write: Option<&Quorum>) -> impl Iterator<Item = Count> {
    let tally = |is_write, quorum: &Quorum| Count::quorum(is_write, &quorum.answered, quorum.needed);
    read.map(|read| tally(false, read)).into_iter().chain(write.map(|write| tally(true, write)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn nodes(numbers: impl IntoIterator<Item = u32>) -> Vec<NodeId> {
        numbers.into_iter().map(NodeId::new).collect()
    }

    #[test]
    fn who_is_down_is_stood_in_for_and_two_of_three_are_enough() {
        let mut quorum = Quorum::new(2);
        let asked = quorum.fill(nodes(1..=5).into_iter(), 3, |node| node.number() != 2);
        let pairs: Vec<_> = asked.iter().map(|keeper| (keeper.node.number(), keeper.owner.number())).collect();
        assert_eq!(pairs, [(1, 1), (4, 2), (3, 3)]);
        for (node, is_met) in [(4, false), (4, false), (5, false), (1, true)] {
            quorum.answer(NodeId::new(node));
            assert_eq!(quorum.is_met(), is_met, "after {node}");
        }
    }

    proptest! {
        /// Nodes go down one after the other while the request goes on.
        #[test]
        fn every_owner_has_a_keeper_as_long_as_somebody_is_left(copies in 1u32..5, fall in prop::collection::vec(1u32..10, 0..9)) {
            let mut quorum = Quorum::new(1);
            for fallen in 0..=fall.len() {
                let is_up = |node: NodeId| !fall[..fallen].contains(&node.number());
                let asked = quorum.fill(nodes(1..10).into_iter(), copies, is_up);
                prop_assert!(asked.iter().all(|keeper| is_up(keeper.node)));
                let mut all: Vec<_> = quorum.keepers.iter().map(|keeper| keeper.node).collect();
                let kept = |owner: &NodeId| quorum.keepers.iter().any(|keeper| keeper.owner == *owner && is_up(keeper.node));
                let lacking = nodes(1..=copies).iter().filter(|owner| !kept(owner)).count();
                let idle = nodes(1..10).into_iter().filter(|node| is_up(*node) && !all.contains(node)).count();
                prop_assert!(lacking == 0 || idle == 0, "{lacking} owners lack a keeper, and {idle} nodes are idle");
                all.sort_unstable();
                all.dedup();
                prop_assert_eq!(all.len(), quorum.keepers.len(), "nobody is asked twice");
            }
        }
    }
}
