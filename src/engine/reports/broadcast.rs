//! The tree along which the highlighted update spreads, with Plumtree's eager and lazy links.

use super::Reports;
use super::graph::{Edge, EdgeStyle, Graph, Layout, LegendEntry, Vertex};
use crate::observe::recorder::UpdateSpread;
use crate::protocol::NodeId;
use crate::sim::query::{Truth, World};
use crate::time::Instant;

const MAX_VERTICES: usize = 40;
const LEGEND: [LegendEntry; 2] = [
    LegendEntry { style: EdgeStyle::Solid, label: "eager: sends the update" },
    LegendEntry { style: EdgeStyle::Dotted, label: "lazy: sends only its ID" },
];

impl Reports<'_> {
    pub(super) fn broadcast(&self, focus: &[NodeId], since: Option<Instant>) -> Graph {
        let world = self.present;
        let spread = world.recorder().watched_spread();
        let parents = spread.map_or_else(|| vec![NodeId::NOBODY; world.settings().nodes as usize], |s| self.parents(s));
        let nodes = select(world, &parents, focus);
        let vertex = |&node: &NodeId| {
            let parent = Some(parents[node.index()]).filter(|parent| nodes.contains(parent));
            Vertex { parent: parent.map(|parent| parent.to_string()), ..Vertex::informed(world, node, since) }
        };
        let (vertices, omitted) = (nodes.iter().map(vertex).collect(), parents.len() - nodes.len());
        let mut graph = Graph { layout: Layout::Tree, vertices, omitted, ..Graph::default() };
        let Some(spread) = spread else { return graph };
        for (index, &node) in nodes.iter().enumerate() {
            graph
                .edges
                .extend(nodes[..index].iter().filter_map(|&other| link(world, spread, [other, node], focus, since)));
        }
        if !world.mechanisms().tree_repairs.is_empty() {
            for message in repairs(world, spread, &nodes, since.unwrap_or(world.now())) {
                // The message's arrow replaces the lazy link that it travels on.
                graph.edges.retain(|edge| edge.style != EdgeStyle::Dotted || !same_ends(edge, &message));
                graph.edges.push(message);
            }
            graph.legend = LEGEND.into();
        }
        graph
    }

    /// Returns each node's parent in the layout. A protocol that maintains a tree is laid out along the route of the
    /// origin's previous update, so that nodes keep their places while the tree breaks and heals.
    fn parents(&self, spread: &UpdateSpread) -> Vec<NodeId> {
        let origin = self.present.origin().filter(|_| !self.present.mechanisms().tree_repairs.is_empty());
        let past = origin.map(|origin| self.past.rewind(spread.heard[origin.index()].min(self.present.now())));
        let previous = past.as_deref().filter(|past| past.origin() == origin);
        let previous = previous.and_then(|past| past.recorder().watched_spread()).unwrap_or(spread);
        let mut parents = vec![NodeId::NOBODY; spread.parent.len()];
        for route in [previous, spread] {
            for (node, &parent) in self.present.nodes().zip(&route.parent) {
                // A node that lost its disk can learn the update again from its own descendant.
                if parents[node.index()] == NodeId::NOBODY && ancestry(&parents, parent).all(|above| above != node) {
                    parents[node.index()] = parent;
                }
            }
        }
        parents
    }
}

/// Returns a node and its ancestors in the tree.
fn ancestry(parents: &[NodeId], node: NodeId) -> impl Iterator<Item = NodeId> {
    let existing = |node: NodeId| (node != NodeId::NOBODY).then_some(node);
    std::iter::successors(existing(node), move |node| existing(parents[node.index()]))
}

/// Chooses the nodes to draw: the paths to `focus`, then the top of the tree, then nodes outside it.
fn select(world: &dyn World, parents: &[NodeId], focus: &[NodeId]) -> Vec<NodeId> {
    let mut top: Vec<_> = world.origin().into_iter().collect();
    let mut next = 0;
    while next < top.len() && top.len() < MAX_VERTICES {
        let parent = top[next];
        top.extend(world.nodes().filter(|node| parents[node.index()] == parent));
        next += 1;
    }
    let mut nodes = Vec::new();
    for node in focus.iter().flat_map(|node| ancestry(parents, *node)).chain(top).chain(world.nodes()) {
        if nodes.len() < MAX_VERTICES
            && let Err(index) = nodes.binary_search(&node)
        {
            nodes.insert(index, node);
        }
    }
    nodes
}

/// Returns the edge between two nodes: an arrow if the update traveled along it, or else their eager or lazy link.
fn link(
    world: &dyn World,
    spread: &UpdateSpread,
    [a, b]: [NodeId; 2],
    focus: &[NodeId],
    since: Option<Instant>,
) -> Option<Edge> {
    let is_broken = [a, b].iter().any(|end| world.truth(*end) == Truth::Crashed);
    let solid = if is_broken { EdgeStyle::Broken } else { EdgeStyle::Solid };
    let directions = [(a, b), (b, a)];
    if let Some((from, to)) = directions.into_iter().find(|(from, to)| spread.parent[to.index()] == *from) {
        let is_new = !is_broken && since.is_some_and(|since| spread.heard[to.index()] >= since);
        return Some(Edge::arrow(from, to, if is_new { EdgeStyle::Lit } else { solid }));
    }
    let can_repair = !is_broken && world.knows(a, spread.update) != world.knows(b, spread.update);
    // Each end has its own view of whether a link is eager or lazy. If only one end has the update, that end's view
    // decides what is sent.
    let decides =
        |node| if can_repair { world.knows(node, spread.update) } else { world.truth(node) != Truth::Crashed };
    let links = directions.into_iter().filter(|(from, _)| decides(*from));
    let links = links.filter_map(|(from, to)| world.links(from).into_iter().find(|(peer, _)| *peer == to));
    if links.map(|(_, is_eager)| is_eager).max()? {
        return Some(Edge::line(a, b, solid));
    }
    let matters = if focus.len() < 2 { can_repair } else { focus.contains(&a) && focus.contains(&b) };
    Some(Edge { minor: !matters, ..Edge::line(a, b, EdgeStyle::Dotted) })
}

/// Returns the latest repair message between each pair of nodes of which just one had the update.
fn repairs(world: &dyn World, spread: &UpdateSpread, nodes: &[NodeId], since: Instant) -> Vec<Edge> {
    let kinds = world.kinds();
    let mut edges: Vec<Edge> = Vec::new();
    // Skip a reply that is sent at this very instant, because it would hide the message that has just arrived.
    for flight in world.recorder().flights(since).filter(|flight| flight.sent < world.now()) {
        let (kind, ends) = (kinds[usize::from(flight.kind)], [flight.from, flight.to]);
        let had_update = ends.map(|end| spread.heard[end.index()] <= flight.sent);
        if world.mechanisms().tree_repairs.contains(&kind.name)
            && had_update[0] != had_update[1]
            && ends.iter().all(|end| nodes.contains(end) && world.truth(*end) != Truth::Crashed)
        {
            let edge = Edge { label: kind.label.into(), ..Edge::arrow(flight.from, flight.to, EdgeStyle::Message) };
            edges.retain(|old| !same_ends(old, &edge));
            edges.push(edge);
        }
    }
    edges
}

fn same_ends(a: &Edge, b: &Edge) -> bool {
    [&a.from, &a.to].iter().all(|end| **end == b.from || **end == b.to)
}
