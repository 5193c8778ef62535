//! A key's replicas on the hash ring, with their copies and hints.
//!
//! A node has many tokens. It is drawn once, in the order in which a clockwise walk from the key reaches it, and the
//! nodes are spaced evenly.

use super::Reports;
use super::cards::{Index, finish};
use super::graph::{Edge, EdgeStyle, Graph, Layout, Note, Vertex, VertexShape};
use crate::protocol::NodeId;
use crate::report::{Card, Row, Status};
use crate::time::Instant;

const KEY_ID: &str = "key";
const MAX_HINT_HOLDERS: usize = 6;

impl Reports<'_> {
    pub(super) fn preference_list(&self, key: &str, since: Option<Instant>) -> Graph {
        let world = self.present;
        let Some(placement) = world.placement(world.first_running(), key) else { return Graph::default() };
        let holds_hint = |node: &NodeId| world.copies(*node, key).iter().any(|row| row.status == Status::Hint);
        let holders: Vec<_> = world.nodes().filter(holds_hint).take(MAX_HINT_HOLDERS).collect();
        let distant = holders.iter().filter(|node| !placement.nearest().contains(node));
        let nodes: Vec<_> = placement.nearest().iter().chain(distant).copied().collect();
        let copies: Vec<_> = nodes.iter().flat_map(|node| world.copies(*node, key)).collect();
        let past = since.map(|since| self.past.rewind(since));

        let omitted = world.settings().nodes as usize - nodes.len();
        let mut graph = Graph { layout: Layout::HashRing, omitted, ..Graph::default() };
        let point = Vertex { id: KEY_ID.into(), shape: VertexShape::Point, position: Some(0.0), ..Vertex::default() };
        graph.vertices.push(Vertex { label: key.into(), ..point });
        for (index, &node) in nodes.iter().enumerate() {
            let mut rows = world.copies(node, key);
            Index::new(&copies).mark_stale(&mut rows);
            let before =
                past.as_ref().map(|past| if past.has_node(node) { past.copies(node, key) } else { Vec::new() });
            if let Some(before) = &before {
                Index::new(before).mark_new(&mut rows);
            }
            let had_hint = before.iter().flatten().any(|row| row.status == Status::Hint);
            let is_replica = index < placement.replicas;
            if is_replica || nodes[index..].iter().any(|later| holders.contains(later)) {
                let style = if is_replica { EdgeStyle::Solid } else { EdgeStyle::Dotted };
                graph.edges.push(Edge::line(&graph.vertices[index].id, node, style));
            }
            let status = rows.iter().map(|row| row.status).min_by_key(|status| *status == Status::Current);
            let disc = Vertex::disc(world, node, status.unwrap_or(Status::Missing));
            let card = (is_replica || had_hint || !rows.is_empty()).then(|| finish(world, role_card(rows, is_replica)));
            graph.vertices.push(Vertex { card, position: Some((index + 1) as f64 / (nodes.len() + 1) as f64), ..disc });
        }
        let list = |nodes: &[NodeId]| nodes.iter().map(NodeId::to_string).collect::<Vec<_>>().join(", ");
        graph.notes.push(Note { label: "preference list", text: list(placement.owners()), status: Status::Current });
        if !holders.is_empty() {
            graph.notes.push(Note { label: "hint on", text: list(&holders), status: Status::Hint });
        }
        graph
    }
}

/// Titles a node's copies with its role, and removes the labels that would repeat the title or the key.
fn role_card(mut rows: Vec<Row>, is_replica: bool) -> Card {
    let title = match rows.first() {
        _ if is_replica => "Replica".into(),
        Some(row) if row.status == Status::Hint => row.label.clone(),
        Some(_) => "Former replica".into(),
        None => "Hint released".into(),
    };
    rows.iter_mut().filter(|row| row.literal || row.label == title).for_each(|row| row.label.clear());
    Card::titled(title).with(rows)
}
