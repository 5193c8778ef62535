//! The graph of which nodes may contact each other.

use super::Reports;
use super::graph::{Edge, EdgeStyle, Graph, Layout, Vertex};
use crate::protocol::NodeId;
use crate::sim::query::Truth;
use crate::time::Instant;
use crate::topology::{Shape, Topology};

/// A graph is drawn whole if it has at most this many nodes, and at most `MAX_WHOLE_LINKS` links.
const MAX_WHOLE_NODES: u32 = 300;
const MAX_WHOLE_LINKS: u32 = 1_500;
const MAX_VERTICES: usize = 100;
/// The vertex limit for a full mesh, which is lower because it has an edge for every pair.
const MAX_MESH_VERTICES: usize = 32;

impl Reports<'_> {
    pub(super) fn neighbors(&self, focus: &[NodeId], since: Option<Instant>) -> Graph {
        let world = self.present;
        let (topology, shape, count) = (world.topology(), &world.settings().shape, world.settings().nodes);
        let link_count = || world.nodes().map(|node| topology.degree(node)).sum::<u32>() / 2;
        let limit = match shape {
            Shape::Mesh => MAX_MESH_VERTICES,
            _ if count <= MAX_WHOLE_NODES && link_count() <= MAX_WHOLE_LINKS => count as usize,
            _ => MAX_VERTICES,
        };
        let nodes = if count as usize <= limit { world.nodes().collect() } else { nearest(topology, focus, limit) };
        let omitted = count as usize - nodes.len();
        let layout = match shape {
            Shape::Mesh => Layout::Mesh,
            _ if count > world.settings().initial_nodes() => Layout::Force,
            Shape::Star => Layout::Star,
            Shape::Tree => Layout::Tree,
            Shape::Ring if omitted == 0 => Layout::Ring,
            Shape::Line if omitted == 0 => Layout::Line,
            Shape::Grid { dimensions: 2, .. } if omitted == 0 => Layout::Grid,
            _ => Layout::Force,
        };
        let links = |from, to| layout == Layout::Mesh || topology.neighbours(from).any(|peer| peer == to);
        let mut graph = Graph { layout, omitted, columns: (count - 1).isqrt() + 1, ..Graph::default() };
        for (index, &node) in nodes.iter().enumerate() {
            let mut vertex = Vertex::informed(world, node, since);
            for &other in &nodes[..index] {
                let is_broken = [node, other].iter().any(|end| world.truth(*end) == Truth::Crashed);
                let style = if is_broken { EdgeStyle::Broken } else { EdgeStyle::Solid };
                graph.edges.push(match (links(other, node), links(node, other)) {
                    (true, true) => Edge::line(other, node, style),
                    (true, false) => Edge::arrow(other, node, style),
                    (false, true) => Edge::arrow(node, other, style),
                    (false, false) => continue,
                });
                vertex.parent = (layout == Layout::Tree).then(|| other.to_string());
            }
            graph.vertices.push(vertex);
        }
        graph
    }
}

/// Returns up to `limit` nodes in order of their numbers, found breadth-first from `focus` or from node 1.
fn nearest(topology: &Topology, focus: &[NodeId], limit: usize) -> Vec<NodeId> {
    let mut nodes = if focus.is_empty() { vec![NodeId::new(1)] } else { focus.to_vec() };
    let mut next = 0;
    while next < nodes.len() {
        for peer in topology.neighbours(nodes[next]).take(limit) {
            if nodes.len() < limit && !nodes.contains(&peer) {
                nodes.push(peer);
            }
        }
        next += 1;
    }
    nodes.sort_unstable();
    nodes.dedup();
    nodes
}
