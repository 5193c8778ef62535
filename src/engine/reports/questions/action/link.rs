//! Describes the single link that a command has cut or restored.

use super::obstacles::follows_topology;
use crate::engine::reports::world::World;
use crate::lab::facts::is_member;
use crate::protocol::NodeId;
use crate::report::Detector;
use crate::sim::command::operation::{Links, Operation};
use serde::Serialize;

/// A link that was cut or restored, as it stood at that moment.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct QuestionLink {
    /// The nodes at the two ends of the link.
    pub ends: [NodeId; 2],
    /// Whether only the direction from the first to the second is affected.
    pub is_one_way: bool,
    /// Why the link would deliver nothing even without a cut, if that is the case.
    pub unused: Option<UnusedLink>,
    /// The mean time between direct probes across the link, in microseconds, if each node probes one member per round.
    pub probe_period: Option<f64>,
}

/// Why cutting a link changes nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum UnusedLink {
    /// The topology has no such link, or the two nodes share no gossip pool.
    NotNeighbors,
    /// Every message goes to or from a third node.
    NotHub,
    /// One of the two nodes is down.
    NodeDown,
    /// A partition already blocks the link.
    Partitioned,
}

impl QuestionLink {
    /// Returns the link that `operation` has just cut or restored, if it names exactly one.
    pub(super) fn of(world: &dyn World, operation: Operation<'_>) -> Option<Self> {
        let (Operation::Cut(links) | Operation::Restore(links)) = operation else { return None };
        let Links { from, to, is_one_way } = links;
        let (from, to) = (world.selected(from, false), world.selected(to, false));
        let (&[a], &[b]) = (&from[..], &to[..]) else { return None };
        // A probe and its ack use both directions, so probes from either end count.
        let is_probed = |node: &NodeId| *node != a && world.monitors(a, *node) && is_member(world.belief(a, *node));
        let rounds = || world.nodes().filter(is_probed).count() as f64 / 2.0;
        let has_probes = world.detector() == Some(Detector::Suspicion);
        let probe_period = has_probes.then(|| rounds() * world.interval().micros() as f64);
        (a != b).then(|| Self { ends: [a, b], is_one_way, unused: why_unused(world, a, b), probe_period })
    }

    /// Returns whether `a` and `b` are the ends of this link, in either order.
    pub(super) fn joins(self, a: NodeId, b: NodeId) -> bool {
        self.ends == [a, b] || self.ends == [b, a]
    }
}

fn why_unused(world: &dyn World, a: NodeId, b: NodeId) -> Option<UnusedLink> {
    let contacts = |from, to| match follows_topology(world) {
        true => world.topology().has_link(from, to),
        false => world.monitors(from, to),
    };
    if !contacts(a, b) && !contacts(b, a) {
        Some(UnusedLink::NotNeighbors)
    } else if world.hub().is_some_and(|hub| hub != a && hub != b) {
        Some(UnusedLink::NotHub)
    } else if !world.is_up(a) || !world.is_up(b) {
        Some(UnusedLink::NodeDown)
    } else {
        let sides = &world.cuts()?.sides;
        (sides.get(a.index()) != sides.get(b.index())).then_some(UnusedLink::Partitioned)
    }
}
