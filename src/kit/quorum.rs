//! Tracks a quorum request for one key: which replicas or fallback nodes to ask, and whether enough have replied
//! (Dynamo 2007, section 4.6).
//!
//! ```text
//!   nodes clockwise from the key     A   B   C   D   E     three replicas, and B is down
//!   asked                            A       C   D         D is the fallback for B: a sloppy quorum
//! ```

use crate::ids::NodeId;
use crate::report::Count;
use smallvec::SmallVec;

/// A node that is asked to serve a key, either as a replica or as the fallback for a replica that is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct QuorumTarget {
    /// The node that receives the request.
    pub node: NodeId,
    /// The replica on whose behalf `node` acts. Equal to `node` unless that is a fallback.
    pub owner: NodeId,
}

/// A list that stays inline for typical replication factors.
type NodeList<T> = SmallVec<T, 4>;

/// The state of one quorum request: the nodes that were asked, and those that have replied.
#[derive(Clone, Debug)]
pub struct Quorum {
    needed: usize,
    targets: NodeList<QuorumTarget>,
    answered: NodeList<NodeId>,
}

impl Quorum {
    /// Creates a quorum that requires `needed` replies.
    pub fn new(needed: u32) -> Self {
        Self { needed: needed as usize, targets: NodeList::new(), answered: NodeList::new() }
    }

    /// Chooses a live node to ask for each replica that has none yet, and returns the newly chosen nodes. No node is
    /// asked twice.
    ///
    /// `around` yields the nodes in ring order, and the first `copies` of them are the replicas. A live replica is
    /// asked itself. For one that is down, the next unused live node is asked as a fallback.
    pub fn fill(
        &mut self,
        mut around: impl Iterator<Item = NodeId>,
        copies: u32,
        is_up: impl Fn(NodeId) -> bool,
    ) -> NodeList<QuorumTarget> {
        let owners: NodeList<_> = around.by_ref().take(copies as usize).collect();
        let asked = self.targets.len();
        for owner in owners {
            if self.targets.iter().any(|target| target.owner == owner && is_up(target.node)) {
                continue;
            }
            let is_free = |node: &NodeId| is_up(*node) && self.targets.iter().all(|target| target.node != *node);
            let found = if is_up(owner) { Some(owner) } else { around.find(is_free) };
            self.targets.extend(found.map(|node| QuorumTarget { node, owner }));
        }
        self.targets[asked..].into()
    }

    /// Records a reply from `node`. Ignores duplicates, and nodes that were not asked.
    pub fn answer(&mut self, node: NodeId) {
        if self.owner(node).is_some() && !self.answered.contains(&node) {
            self.answered.push(node);
        }
    }

    /// Returns the replica on whose behalf `node` was asked, or `None` if it was not asked.
    pub fn owner(&self, node: NodeId) -> Option<NodeId> {
        self.targets.iter().find(|target| target.node == node).map(|target| target.owner)
    }

    /// Iterates over the nodes that were asked and have not replied.
    pub fn silent(&self) -> impl Iterator<Item = NodeId> {
        self.targets.iter().map(|target| target.node).filter(|node| !self.answered.contains(node))
    }

    /// Returns the number of nodes that have replied.
    pub fn answers(&self) -> usize {
        self.answered.len()
    }

    /// Returns the number of replies required.
    pub fn needed(&self) -> usize {
        self.needed
    }

    /// Returns `true` if enough nodes have replied.
    pub fn is_met(&self) -> bool {
        self.answered.len() >= self.needed
    }
}

/// Returns the progress of a request's read and write quorums, for display.
pub(crate) fn tallies(
    request: (NodeId, u32),
    read: Option<&Quorum>,
    write: Option<&Quorum>,
) -> impl Iterator<Item = Count> {
    let tally = |is_write, quorum: &Quorum| Count::quorum(request, is_write, &quorum.answered, quorum.needed);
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
    fn a_fallback_replaces_a_down_replica_and_two_replies_suffice() {
        let mut quorum = Quorum::new(2);
        let asked = quorum.fill(nodes(1..=5).into_iter(), 3, |node| node.number() != 2);
        let pairs: Vec<_> = asked.iter().map(|target| (target.node.number(), target.owner.number())).collect();
        assert_eq!(pairs, [(1, 1), (4, 2), (3, 3)]);
        for (node, is_met) in [(4, false), (4, false), (5, false), (1, true)] {
            quorum.answer(NodeId::new(node));
            assert_eq!(quorum.is_met(), is_met, "after {node}");
        }
    }

    proptest! {
        /// Nodes fail one after another while the request is in progress.
        #[test]
        fn every_replica_has_a_live_target_while_fallbacks_remain(
            copies in 1u32..5,
            fall in prop::collection::vec(1u32..10, 0..9),
        ) {
            let mut quorum = Quorum::new(1);
            for fallen in 0..=fall.len() {
                let is_up = |node: NodeId| !fall[..fallen].contains(&node.number());
                let asked = quorum.fill(nodes(1..10).into_iter(), copies, is_up);
                prop_assert!(asked.iter().all(|target| is_up(target.node)));
                let mut all: Vec<_> = quorum.targets.iter().map(|target| target.node).collect();
                let kept = |owner: &NodeId| quorum.targets.iter().any(|target| target.owner == *owner && is_up(target.node));
                let lacking = nodes(1..=copies).iter().filter(|owner| !kept(owner)).count();
                let idle = nodes(1..10).into_iter().filter(|node| is_up(*node) && !all.contains(node)).count();
                prop_assert!(lacking == 0 || idle == 0, "{lacking} owners lack a keeper, and {idle} nodes are idle");
                all.sort_unstable();
                all.dedup();
                prop_assert_eq!(all.len(), quorum.targets.len(), "nobody is asked twice");
            }
        }
    }
}
