//! Finds out why no path in the topology leads to the nodes that still lack an update.

use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::model::sides::Sides;
use crate::explain::output::{Gap, GapKind};
use crate::protocol::{NodeId, Update};
use crate::report::{Direction, Reason};
use crate::sim::query::World;
use crate::topology::Shape;

/// Returns whether the topology limits who talks to whom. Stores, shards and a central server can address any node.
pub(crate) fn follows_topology(world: &dyn World) -> bool {
    world.settings().shape != Shape::Mesh
        && world.clients().is_none()
        && !world.has_shards()
        && world.mechanisms().hub.is_none()
}

/// Returns every `(sender, receiver)` pair along which the topology lets an update travel.
pub(super) fn arcs(world: &dyn World, direction: Direction) -> impl Iterator<Item = (NodeId, NodeId)> {
    let links = world.nodes().flat_map(move |node| world.topology().neighbours(node).map(move |peer| (node, peer)));
    links.flat_map(move |(node, peer)| {
        let push = (direction != Direction::Pull).then_some((node, peer));
        push.into_iter().chain((direction != Direction::Push).then_some((peer, node)))
    })
}

/// Returns whether a message between two nodes can carry an update, and not just ask for one or acknowledge it.
pub(super) fn is_arc(world: &dyn World, from: NodeId, to: NodeId) -> bool {
    match follows_topology(world).then(|| world.mechanisms().direction) {
        Some(Direction::Push) => world.topology().has_link(from, to),
        Some(Direction::Pull) => world.topology().has_link(to, from),
        _ => true,
    }
}

/// A directed graph that lists, for each node, the nodes to which it can pass an update.
struct Graph(Vec<Vec<NodeId>>);

impl Graph {
    fn new(world: &dyn World, direction: Direction) -> Self {
        let mut receivers = vec![Vec::new(); world.settings().nodes as usize];
        arcs(world, direction).for_each(|(from, to)| receivers[from.index()].push(to));
        Self(receivers)
    }

    /// Returns, for each node, whether a path of usable arcs leads to it from a source.
    fn reach(&self, sources: &[NodeId], is_usable: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<bool> {
        let (mut reached, mut frontier) = (vec![false; self.0.len()], sources.to_vec());
        sources.iter().for_each(|source| reached[source.index()] = true);
        while let Some(from) = frontier.pop() {
            let usable = self.0[from.index()].iter().filter(|to| is_usable(from, **to));
            frontier.extend(usable.filter(|to| !std::mem::replace(&mut reached[to.index()], true)));
        }
        reached
    }
}

impl Gap {
    /// Returns the gap in the topology that keeps the remaining nodes in `evaluation` from being informed, if there is
    /// one. `written` lists the tracked updates that have been written.
    pub(crate) fn of(written: &[Update], world: &dyn World, sides: &Sides, evaluation: &Evaluation) -> Option<Self> {
        match (written, evaluation.convergence) {
            (_, Convergence::Never(Reason::UpdateLost)) => None,
            ([], Convergence::Never(Reason::MassLost | Reason::SpreadStopped)) if follows_topology(world) => {
                let reached = Graph::new(world, Direction::PushPull).reach(&[NodeId::new(1)], &|_, _| true);
                reached.contains(&false).then_some(Self { kind: GapKind::NoLink, node: None })
            }
            (updates, _) => {
                let is_missing = |update: &&Update| evaluation.lagging_nodes().any(|node| !world.knows(node, **update));
                Self::before_update(world, sides, *updates.iter().rfind(is_missing)?)
            }
        }
    }

    /// Returns the gap between the nodes that have an update and the live ones that lack it, unless it is a partition.
    pub(super) fn before_update(world: &dyn World, sides: &Sides, update: Update) -> Option<Self> {
        let graph = follows_topology(world).then(|| Graph::new(world, world.mechanisms().direction))?;
        let (holders, mut lacking): (Vec<_>, Vec<_>) = world.nodes().partition(|node| world.knows(*node, update));
        lacking.retain(|node| world.is_up(*node));
        let helps = |reached: &[bool]| lacking.iter().any(|node| reached[node.index()]);
        let live = graph.reach(&holders, &|from, _| world.is_up(from));
        let (kind, node) = if helps(&live) {
            let open = graph.reach(&holders, &|from, to| world.is_up(from) && sides.is_open(world, from, to));
            (!helps(&open) && !sides.is_split()).then_some((GapKind::CutLink, None))?
        } else if helps(&graph.reach(&holders, &|_, _| true)) {
            let leads_on = |node: &NodeId| graph.0[node.index()].iter().any(|next| !live[next.index()]);
            let mut dead = world.nodes().filter(|node| live[node.index()] && leads_on(node));
            (GapKind::DeadNode, dead.next().filter(|_| dead.next().is_none()))
        } else if helps(&Graph::new(world, Direction::PushPull).reach(&holders, &|_, _| true)) {
            (GapKind::OneWay, None)
        } else {
            (GapKind::NoLink, None)
        };
        // If nodes do not relay updates, only a permanent gap is reported, because a longer path would not help.
        Some(Self { kind, node }).filter(|gap| gap.is_permanent() || world.mechanisms().relays)
    }

    /// Returns whether the gap would remain after any restart or heal.
    pub(super) fn is_permanent(self) -> bool {
        matches!(self.kind, GapKind::NoLink | GapKind::OneWay)
    }
}
