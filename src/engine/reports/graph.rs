//! Graphs: vertices and edges, with the kind of layout that suits them.

use super::{Query, Reports, find};
use crate::knob::Problem;
use crate::protocol::NodeId;
use crate::report::{Card, DEFAULT_KEY, Status};
use crate::sim::query::{Truth, World};
use crate::time::Instant;
use serde::Serialize;

/// A graph to draw, with layout hints and annotations.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Graph {
    /// The graph's name in the catalog.
    pub name: &'static str,
    /// A description of what the graph shows.
    pub title: &'static str,
    /// How to arrange the vertices.
    pub layout: Layout,
    /// The number of columns in a grid layout.
    pub columns: u32,
    /// The vertices, in drawing order.
    pub vertices: Vec<Vertex>,
    /// The edges between the vertices.
    pub edges: Vec<Edge>,
    /// How many nodes, versions or subtrees are left out.
    pub omitted: usize,
    /// Text for the middle of the picture.
    pub notes: Vec<Note>,
    /// What the edge styles mean.
    pub legend: Vec<LegendEntry>,
    /// Byte counts to compare.
    pub bars: Vec<Bar>,
}

/// How to arrange a graph.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum Layout {
    Mesh,
    Ring,
    Line,
    Star,
    Grid,
    #[default]
    Force,
    Tree,
    HashRing,
    Layers,
}

/// A vertex of a graph, which represents a node, a hash, a version or a key.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Vertex {
    /// An identifier that is unique in the graph, and stable over time.
    pub id: String,
    /// The shape to draw.
    pub shape: VertexShape,
    /// The text to show, which is not translated.
    pub label: String,
    /// The node that the vertex represents or belongs to, or 0.
    pub node: NodeId,
    /// Whether the vertex's node is running, paused or crashed.
    pub truth: Truth,
    /// Whether the vertex's data is up to date.
    pub status: Status,
    /// The id of the parent vertex in a tree.
    pub parent: Option<String>,
    /// The position on a hash ring, clockwise from 0 to 1.
    pub position: Option<f64>,
    /// The layer in a layered layout, counted from the top.
    pub layer: Option<u32>,
    /// The data to show with the vertex.
    pub card: Option<Card>,
    /// A remark; may be empty.
    pub note: &'static str,
}

/// How to draw a vertex.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum VertexShape {
    #[default]
    Disc,
    Chip,
    Card,
    Point,
}

/// A link between two vertices.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Edge {
    /// The id of the first vertex.
    pub from: String,
    /// The id of the second vertex.
    pub to: String,
    /// The line style.
    pub style: EdgeStyle,
    /// Whether to draw the edge as an arrow.
    pub directed: bool,
    /// The text to show; may be empty.
    pub label: String,
    /// Whether the edge may be omitted from a crowded picture.
    pub minor: bool,
}

/// How to draw an edge.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum EdgeStyle {
    Solid,
    Dotted,
    Lit,
    Broken,
    Compare,
    Message,
}

/// A labeled value that sums up a graph.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct Note {
    pub label: &'static str,
    pub text: String,
    pub status: Status,
}

/// The meaning of an edge style.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct LegendEntry {
    pub style: EdgeStyle,
    pub label: &'static str,
}

/// A stacked bar of byte counts.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct Bar {
    pub label: &'static str,
    pub parts: Vec<BarPart>,
}

/// One segment of a [`Bar`].
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct BarPart {
    pub label: &'static str,
    pub bytes: f64,
    pub status: Status,
}

impl Reports<'_> {
    /// Returns the graph `query.name`.
    pub fn graph(&self, query: &Query) -> Result<Graph, Problem> {
        self.check(query)?;
        let keys = self.keys();
        let info = find(&self.graphs(&keys), &query.name)?;
        let key = query.key.as_ref().or(keys.first()).map_or(DEFAULT_KEY, String::as_str);
        let since = self.since(query);
        let graph = match info.name {
            "broadcast" => self.broadcast(query.nodes(), since),
            "preference-list" => self.preference_list(key, since),
            "versions" => self.versions(key, since),
            "merkle" => self.merkle(query.nodes(), key, since)?,
            _ => self.neighbors(query.nodes(), since),
        };
        Ok(Graph { name: info.name, title: info.title, ..graph })
    }
}

impl Vertex {
    pub(super) fn disc(world: &dyn World, node: NodeId, status: Status) -> Self {
        Self {
            id: node.to_string(),
            label: node.to_string(),
            node,
            truth: world.truth(node),
            status,
            ..Self::default()
        }
    }

    /// Returns a vertex for `node`, whose status shows whether the node has the highlighted update.
    pub(super) fn informed(world: &dyn World, node: NodeId, since: Option<Instant>) -> Self {
        let status = match world.recorder().watched_spread() {
            Some(spread) if !world.knows(node, spread.update) => Status::Stale,
            Some(spread) if since.is_some_and(|since| spread.heard[node.index()] >= since) => Status::New,
            _ => Status::Current,
        };
        Self::disc(world, node, status)
    }
}

impl Edge {
    pub(super) fn line(from: impl ToString, to: impl ToString, style: EdgeStyle) -> Self {
        Self { from: from.to_string(), to: to.to_string(), style, directed: false, label: String::new(), minor: false }
    }

    pub(super) fn arrow(from: impl ToString, to: impl ToString, style: EdgeStyle) -> Self {
        Self { directed: true, ..Self::line(from, to, style) }
    }
}
