//! Checks who holds each *seat*: a shard, which has a master, or a datacenter, which has a leader.

use super::failover::is_voter_majority;
use crate::explain::model::sides::Sides;
use crate::protocol::{NodeId, Update};
use crate::sim::query::World;
use crate::sim::query::predicates::is_master;
use std::collections::BTreeSet;

/// Identifies a shard by its first key, or a datacenter by its first server.
pub(crate) type SeatId = u64;

/// Returns the seat that `node` holds or could be elected to.
pub(crate) fn seat_of(world: &dyn World, node: NodeId) -> Option<SeatId> {
    if world.has_shards() {
        return world.ranges(node).first().map(|(range, _)| range.first);
    }
    world.leadership(node)?;
    let servers = world.recipients(Update { subject: node, version: 0 }).unwrap_or_default();
    Some(servers.first().map_or(0, |first| first.number().into()))
}

/// Returns whether `node` is running, and considers itself a master or leader.
pub(crate) fn is_in_office(world: &dyn World, node: NodeId) -> bool {
    let leads = || world.leadership(node).is_some_and(|own| own.leader == Some(node));
    world.is_running(node) && if world.has_shards() { is_master(world, node) } else { leads() }
}

/// Finds the nodes that can reach a majority of the voters. Where there are shards, the masters are the voters.
pub(crate) struct Majority<'a> {
    world: &'a dyn World,
    sides: &'a Sides,
    holders: usize,
    /// How many holders each side has, and how many of those are running.
    by_side: Vec<(usize, usize)>,
}

impl<'a> Majority<'a> {
    pub fn new(world: &'a dyn World, sides: &'a Sides, holders: &[NodeId]) -> Self {
        let mut by_side = vec![(0, 0); sides.count()];
        for &holder in holders {
            let (all, running) = &mut by_side[sides.side(holder)];
            *all += 1;
            *running += usize::from(world.is_running(holder));
        }
        Self { world, sides, holders: holders.len(), by_side }
    }

    fn can_be_elected(&self, node: NodeId) -> bool {
        let Self { world, sides, .. } = *self;
        let can_vote = |voter| world.is_running(voter) && sides.side(voter) == sides.side(node);
        let (_, running) = self.by_side[sides.side(node)];
        world.is_running(node)
            && if world.has_shards() { 2 * running > self.holders } else { is_voter_majority(world, node, &can_vote) }
    }

    /// Returns whether `node` is running, and close enough to the voters to keep a seat. A leader steps down without
    /// running voters, but a master is replaced only if it is cut off from them.
    pub fn supports(&self, node: NodeId) -> bool {
        if !self.world.has_shards() {
            return self.can_be_elected(node);
        }
        let (all, _) = self.by_side[self.sides.side(node)];
        self.world.is_running(node) && (!self.sides.is_split() || 2 * all > self.holders)
    }

    pub fn can_serve(&self, node: NodeId) -> bool {
        is_in_office(self.world, node) && self.supports(node)
    }

    /// Returns the seats for which some node could get enough votes.
    pub fn fillable_seats(&self) -> BTreeSet<SeatId> {
        let candidates = self.world.nodes().filter(|node| self.can_be_elected(*node));
        candidates.filter_map(|node| seat_of(self.world, node)).collect()
    }
}
