//! The token ring, which assigns keys to nodes (consistent hashing: Karger et al. 1997; several tokens per node: Dynamo
//! 2007, section 4.2).
//!
//! ```text
//!        2 ● ─── ● 7        a key belongs to the first token clockwise from its hash: here to 7,
//!       ╱      key  ╲       then to 4 and to 1, the next ones clockwise
//!      ● 1 ───── 4 ●
//! ```
//!
//! One ring holds the tokens of every possible member, and each caller filters out the nodes that it does not consider
//! members. All nodes can therefore share one ring, even when their membership views differ.

use crate::dice::{Dice, Purpose, mix};
use crate::ids::NodeId;
use smallvec::SmallVec;
use std::collections::BTreeSet;
use std::rc::Rc;

/// A token ring: tokens sorted by position, wrapping around at the end. Cheap to clone.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ring {
    tokens: Rc<[(u64, NodeId)]>,
    /// The number of distinct token owners. A walk around the ring can stop once it has seen them all.
    owners: usize,
}

impl Ring {
    /// Creates a ring with `tokens` tokens per node, at positions derived from `seed` and the node's number.
    pub fn random(seed: u32, nodes: u32, tokens: u32) -> Self {
        let tokens_of = |node: u32| {
            let mut dice = Dice::new(u64::from(seed), Purpose::Topology, u64::from(node));
            (0..tokens).map(move |_| (dice.bits(), NodeId::new(node)))
        };
        (1..=nodes).flat_map(tokens_of).collect()
    }

    /// Iterates over the distinct nodes clockwise from `position`, starting with the owner of that position.
    pub fn from(&self, position: u64) -> impl Iterator<Item = NodeId> + '_ {
        let first = self.tokens.partition_point(|(token, _)| *token < position);
        let (before, after) = self.tokens.split_at(first);
        each_once(after.iter().chain(before).map(|(_, owner)| *owner)).take(self.owners)
    }

    /// Returns the inclusive ranges that `node` owns, considering only the nodes for which `counts` returns `true`.
    ///
    /// Each range runs from just after the previous token to one of `node`'s tokens, and may wrap around.
    pub fn parts<R: From<(u64, u64)>>(&self, node: NodeId, counts: impl Fn(NodeId) -> bool) -> Vec<R> {
        if !counts(node) {
            return Vec::new();
        }
        let range_up_to = |index: usize| -> Option<R> {
            let (before, after) = self.tokens.split_at(index);
            // The walk back ends at this token itself, if no other counts.
            let previous = after.iter().chain(before).rfind(|(_, owner)| counts(*owner))?;
            Some((previous.0.wrapping_add(1), self.tokens[index].0).into())
        };
        (0..self.tokens.len()).filter(|index| self.tokens[*index].1 == node).filter_map(range_up_to).collect()
    }

    /// Returns the co-replicas of `node`: the nodes that share a key range with it, at a replication factor of
    /// `copies`.
    ///
    /// These are the nearest `copies - 1` nodes on both sides of each of its tokens, among those marked in `counted`.
    pub fn co_replicas(&self, node: NodeId, copies: usize, counted: &[bool]) -> BTreeSet<NodeId> {
        let owners: Vec<_> =
            self.tokens.iter().map(|(_, owner)| *owner).filter(|owner| counted[owner.index()]).collect();
        let others = counted.iter().filter(|counts| **counts).count().saturating_sub(1);
        let mut co_replicas = BTreeSet::new();
        for own in (0..owners.len()).filter(|position| owners[*position] == node) {
            let around = owners[own..].iter().chain(&owners[..own]).copied().filter(|owner| *owner != node);
            co_replicas.extend(each_once(around.clone()).take(copies - 1));
            co_replicas.extend(each_once(around.rev()).take(copies - 1));
            if co_replicas.len() == others {
                break;
            }
        }
        co_replicas
    }

    /// Returns all tokens with their owners, sorted by position.
    pub fn tokens(&self) -> &[(u64, NodeId)] {
        &self.tokens
    }

    /// Returns the first token at or clockwise from `position`. Positions with the same token have the same replicas.
    pub fn token(&self, position: u64) -> u64 {
        let first = self.tokens.partition_point(|(token, _)| *token < position);
        self.tokens.get(first).or(self.tokens.first()).map_or(position, |(token, _)| *token)
    }
}

impl FromIterator<(u64, NodeId)> for Ring {
    fn from_iter<I: IntoIterator<Item = (u64, NodeId)>>(tokens: I) -> Self {
        let mut tokens: Vec<_> = tokens.into_iter().collect();
        let owners = tokens.iter().map(|(_, owner)| *owner).collect::<BTreeSet<_>>().len();
        tokens.sort_unstable();
        Self { tokens: tokens.into(), owners }
    }
}

fn each_once(owners: impl Iterator<Item = NodeId>) -> impl Iterator<Item = NodeId> {
    let mut met = SmallVec::<NodeId, 12>::new();
    owners.filter(move |owner| {
        let is_new = !met.contains(owner);
        met.extend(is_new.then_some(*owner));
        is_new
    })
}

/// Hashes a key to its position on the ring.
pub fn position(key: &str) -> u64 {
    key.bytes().fold(0, |hash, byte| mix(hash ^ (u64::from(byte) + 1)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn co_replicas_are_the_nodes_that_share_a_range() {
        for seed in 0..200 {
            let (ring, node, copies) = (Ring::random(seed, 12, 1 + seed % 3), NodeId::new(1), 1 + seed as usize % 5);
            let counted: Vec<_> = (0..12).map(|other| mix(u64::from(seed) + 1) >> other & 1 == 1).collect();
            let have = |token| ring.from(token).filter(|owner| counted[owner.index()]).take(copies).collect::<Vec<_>>();
            let shared = ring.tokens.iter().map(|(token, _)| have(*token)).filter(|owners| owners.contains(&node));
            assert_eq!(
                ring.co_replicas(node, copies, &counted),
                shared.flatten().filter(|other| *other != node).collect()
            );
        }
    }

    #[test]
    fn a_key_belongs_to_the_next_token_on_the_ring() {
        let ring: Ring =
            [(30, 3), (10, 1), (20, 2), (40, 1)].map(|(token, node)| (token, NodeId::new(node))).into_iter().collect();
        let from = |position| ring.from(position).map(NodeId::number).collect::<Vec<_>>();
        assert_eq!(
            [from(5), from(10), from(11), from(31), from(41)],
            [[1, 2, 3], [1, 2, 3], [2, 3, 1], [1, 2, 3], [1, 2, 3]]
        );
    }

    proptest! {
        #[test]
        fn a_walk_visits_each_node_once_and_removal_keeps_the_order(
            seed: u32, nodes in 1u32..30, tokens in 1u32..20, position: u64, gone in 1u32..30
        ) {
            let walk = |ring: Ring| ring.from(position).collect::<Vec<_>>();
            let ring = Ring::random(seed, nodes, tokens);
            let all = walk(ring.clone());
            let mut sorted = all.clone();
            sorted.sort_unstable();
            prop_assert_eq!(sorted, (1..=nodes).map(NodeId::new).collect::<Vec<_>>());
            let rest = ring.tokens.iter().copied().filter(|(_, owner)| owner.number() != gone).collect();
            prop_assert_eq!(walk(rest), all.into_iter().filter(|node| node.number() != gone).collect::<Vec<_>>());
        }
    }

    #[test]
    fn an_excluded_nodes_ranges_go_to_its_successor() {
        let ring: Ring =
            [(30, 3), (10, 1), (20, 2), (40, 1)].map(|(token, node)| (token, NodeId::new(node))).into_iter().collect();
        let parts = |node, gone| ring.parts::<(u64, u64)>(NodeId::new(node), |other| other.number() != gone);
        assert_eq!([parts(1, 0), parts(2, 0)], [vec![(41, 10), (31, 40)], vec![(11, 20)]]);
        assert_eq!([parts(3, 2), parts(2, 1)], [vec![(11, 30)], vec![(31, 20)]]);
    }

    #[test]
    fn more_tokens_share_the_keys_more_evenly() {
        let max_share = |tokens| {
            let ring = Ring::random(1, 10, tokens);
            let mut keys = [0u32; 10];
            (0..10_000).for_each(|key| {
                keys[ring.from(position(&format!("key {key}"))).next().expect("ten nodes").index()] += 1
            });
            *keys.iter().max().expect("ten nodes")
        };
        // The mean is 1,000 keys per node. The relative standard deviation is 1/√tokens from token placement and
        // 1/√1000 from key hashing. Three times their combination is 21%.
        assert!(max_share(256) < 1_210 && max_share(1) > 1_500, "{} and {}", max_share(256), max_share(1));
    }
}
