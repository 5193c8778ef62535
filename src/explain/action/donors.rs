//! Finds the members from which a new node has taken its ranges of the ring.

use crate::explain::model::sides::Sides;
use crate::explain::output::{Donor, Newcomer};
use crate::protocol::NodeId;
use crate::sim::query::World;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// In a larger cluster, no node has room to say what it gave up.
const MAX_NODES: u32 = 60;

/// The ranges that the members served when a join began. No range wraps around, and they are sorted by their ends.
#[derive(Clone, Default)]
pub(crate) struct FormerOwners(Rc<[(RangeInclusive<u64>, NodeId)]>);

impl FormerOwners {
    /// Records who serves what, just after `newcomer` was added.
    pub(super) fn new(world: &dyn World, newcomer: Newcomer) -> Self {
        if world.settings().nodes > MAX_NODES {
            return Self::default();
        }
        let sides = Sides::of(world);
        // Each side of a partition serves the whole ring. So does another new node, until it has met the cluster.
        let is_member = |node: &NodeId| {
            let is_in_cluster = *node == newcomer.contact || super::newcomer::is_on_ring(world, *node);
            world.is_up(*node) && sides.side(*node) == sides.side(newcomer.contact) && is_in_cluster
        };
        let members = world.nodes().filter(is_member);
        let mut ranges = Vec::from_iter(members.flat_map(|node| served(world, node).map(move |range| (range, node))));
        ranges.sort_by_key(|(range, _)| *range.end());
        // While an earlier change spreads, two members can claim one range, and neither can be named as its donor.
        let is_disputed = ranges.windows(2).any(|pair| pair[1].0.start() <= pair[0].0.end());
        if is_disputed { Self::default() } else { Self(ranges.into()) }
    }

    /// Returns how much of the ring each member has given to `newcomer`. Empty until the join is complete.
    pub(crate) fn donors(&self, world: &dyn World, newcomer: Newcomer) -> Vec<Donor> {
        let Some(ring) = world.ring().filter(|_| newcomer.joined_at.is_some()) else { return Vec::new() };
        let mut given = BTreeMap::<NodeId, u128>::new();
        for taken in served(world, newcomer.node) {
            let first = self.0.partition_point(|(old, _)| old.end() < taken.start());
            for (old, owner) in self.0[first..].iter().take_while(|(old, _)| old.start() <= taken.end()) {
                let width = old.end().min(taken.end()) - old.start().max(taken.start());
                *given.entry(*owner).or_default() += u128::from(width) + 1;
            }
        }
        given.into_iter().map(|(node, places)| Donor { node, share: places as f64 / ring.places }).collect()
    }
}

/// Returns the ranges that a node serves in its own view. One that wraps around is split in two.
fn served(world: &dyn World, node: NodeId) -> impl Iterator<Item = RangeInclusive<u64>> {
    let ranges = world.ranges(node).into_iter().filter(|(_, serves)| *serves);
    ranges.flat_map(|(range, _)| {
        let wraps = range.first > range.last;
        let end = if wraps { u64::MAX } else { range.last };
        std::iter::once(range.first..=end).chain(wraps.then_some(0..=range.last))
    })
}
