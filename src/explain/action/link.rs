//! Describes the single link that a command has cut or restored.

use crate::explain::check::gap::follows_topology;
use crate::explain::output::{QuestionLink, UnusedLink};
use crate::protocol::NodeId;
use crate::report::Detector;
use crate::sim::command::{Command, Links};
use crate::sim::query::World;
use crate::sim::query::predicates::is_member;

impl QuestionLink {
    /// Returns the link that `command` has just cut or restored, if it names exactly one.
    pub(super) fn of(world: &dyn World, command: &Command) -> Option<Self> {
        let (Command::Cut(links) | Command::Restore(links)) = command else { return None };
        let Links { from, to, is_one_way } = links;
        let (from, to) = (world.selected(from, false), world.selected(to, false));
        let (&[a], &[b]) = (&from[..], &to[..]) else { return None };
        // A probe and its ack use both directions, so probes from either end count.
        let is_probed = |node: &NodeId| *node != a && world.monitors(a, *node) && is_member(world.belief(a, *node));
        let rounds = || world.nodes().filter(is_probed).count() as f64 / 2.0;
        let has_probes = world.mechanisms().detector == Some(Detector::Suspicion);
        let probe_period = has_probes.then(|| rounds() * world.interval().micros() as f64);
        (a != b).then(|| Self { ends: [a, b], is_one_way: *is_one_way, unused: why_unused(world, a, b), probe_period })
    }

    /// Returns whether `a` and `b` are the ends of this link, in either order.
    pub(crate) fn joins(self, a: NodeId, b: NodeId) -> bool {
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
    } else if world.mechanisms().hub.is_some_and(|hub| hub != a && hub != b) {
        Some(UnusedLink::NotHub)
    } else if !world.is_up(a) || !world.is_up(b) {
        Some(UnusedLink::NodeDown)
    } else {
        let sides = &world.cuts()?.sides;
        (sides.get(a.index()) != sides.get(b.index())).then_some(UnusedLink::Partitioned)
    }
}
