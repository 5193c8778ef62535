//! Tracks which entries of a node's membership list differ from the list that the cluster started with.
//!
//! A history's wire size counts every member, but it stores only these entries, so unchanged ones cost no CPU time.

use super::MemberState;
use crate::protocol::NodeId;

/// A set of nodes, one bit each. It allocates nothing while the membership is unchanged.
#[derive(Clone, Debug, Default)]
pub struct Changes(Vec<u64>);

impl Changes {
    /// Adds or removes a node.
    pub fn set(&mut self, node: NodeId, has_changed: bool) {
        let (word, bit) = (node.index() / 64, node.index() % 64);
        self.0.resize(self.0.len().max(word + 1), 0);
        self.0[word] = self.0[word] & !(1 << bit) | u64::from(has_changed) << bit;
    }

    /// Returns the nodes in this set or in `others`, sorted.
    pub fn union(&self, others: &[(NodeId, MemberState)]) -> impl Iterator<Item = NodeId> + use<> {
        let mut all = self.clone();
        others.iter().for_each(|(node, _)| all.set(*node, true));
        all.0.into_iter().enumerate().filter(|(_, bits)| *bits != 0).flat_map(|(word, bits)| {
            (0..64).filter(move |bit| bits >> bit & 1 == 1).map(move |bit| NodeId::at(64 * word + bit))
        })
    }

    /// Returns the heap size in bytes.
    pub fn size(&self) -> usize {
        size_of_val(&*self.0)
    }
}
