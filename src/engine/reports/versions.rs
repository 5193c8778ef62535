//! The history of a key: each version below those that it replaced, and siblings side by side.
//!
//! Nodes discard replaced versions, so the history is collected by replay.

use super::Reports;
use super::cards::{finish, mark_changes};
use super::graph::{Edge, EdgeStyle, Graph, Layout, Note, Vertex, VertexShape};
use crate::protocol::NodeId;
use crate::report::{Card, Causality, Counter, Item, Row, Status};
use crate::sim::query::World;
use crate::time::Instant;

const MAX_ROUNDS: u64 = 3_600;
const MAX_VERSIONS: usize = 12;
/// The maximum number of layers to draw, which is enough for a fork and its merge.
const MAX_LAYERS: u32 = 3;

/// A version as it was first seen.
struct Version {
    id: String,
    at: Instant,
    coordinator: NodeId,
    row: Row,
}

impl Reports<'_> {
    pub(super) fn versions(&self, key: &str, since: Option<Instant>) -> Graph {
        let all = self.collect_versions(key);
        let versions = &all[all.len().saturating_sub(MAX_VERSIONS)..];
        let mut layers: Vec<u32> = Vec::new();
        for index in 0..versions.len() {
            layers.push(parents(versions, index).iter().map(|parent| layers[*parent] + 1).max().unwrap_or(0));
        }
        let top = layers.iter().max().map_or(0, |bottom| (bottom + 1).saturating_sub(MAX_LAYERS));
        let is_latest = |version: &Version| !versions.iter().any(|other| other.row.supersedes(&version.row));
        let is_drawn = |index: &usize| layers[*index] >= top || is_latest(&versions[*index]);
        let mut graph = Graph { layout: Layout::Layers, ..Graph::default() };
        for index in (0..versions.len()).filter(is_drawn) {
            let (version, parents) = (&versions[index], parents(versions, index));
            let parent_rows: Vec<_> = parents.iter().map(|parent| &versions[*parent].row).collect();
            let mut row = version.row.clone();
            if is_latest(version) {
                mark_changes(&mut row, &parent_rows);
            }
            pad_clock(&mut row, versions);
            row.status = if since.is_some_and(|since| version.at >= since) { Status::New } else { Status::Current };
            let mut label = describe_write(version, &parent_rows);
            for parent in parents.into_iter().rev().filter(is_drawn) {
                let arrow = Edge::arrow(&versions[parent].id, &version.id, EdgeStyle::Solid);
                graph.edges.push(Edge { label: std::mem::take(&mut label), ..arrow });
            }
            let disc = Vertex::disc(self.present, version.coordinator, row.status);
            let (layer, card) = (Some(layers[index].saturating_sub(top)), Some(finish(self.present, Card::new([row]))));
            graph.vertices.push(Vertex { id: version.id.clone(), shape: VertexShape::Card, layer, card, ..disc });
        }
        graph.omitted = all.len() - graph.vertices.len();
        let siblings = versions.iter().filter(|version| is_latest(version)).count();
        if siblings > 1 {
            graph.notes.push(Note { label: "concurrent writes", text: "siblings".into(), status: Status::Current });
        }
        graph
    }

    /// Returns the recent versions of a key, each after those that it replaced.
    fn collect_versions(&self, key: &str) -> Vec<Version> {
        let mut versions: Vec<Version> = Vec::new();
        let mut collect = |world: &dyn World, node: NodeId| {
            for row in world.copies(node, key) {
                let Causality::Dotted { dot, coordinator, .. } = row.causality else { continue };
                let id = format!("{}:{}", dot.0, dot.1);
                if versions.iter().all(|version| version.id != id) {
                    let index = versions.iter().position(|later| later.row.supersedes(&row)).unwrap_or(versions.len());
                    let row = Row { label: String::new(), ..row };
                    versions.insert(index, Version { id, at: world.now(), coordinator, row });
                }
            }
        };
        let mut world = self.past.rewind(self.recent(MAX_ROUNDS));
        world.nodes().for_each(|node| collect(&*world, node));
        world.capture_sends();
        while world.run_next(self.present.now()) {
            // A coordinator stores a version in the same event in which it sends it to the replicas.
            let mut senders = Vec::new();
            world.drain_sends(&mut |sent, _| senders.push(sent.from));
            senders.dedup();
            senders.into_iter().for_each(|node| collect(&*world, node));
        }
        world.nodes().for_each(|node| collect(&*world, node));
        versions
    }
}

/// Returns the indexes of the versions that `child` replaced directly.
fn parents(versions: &[Version], child: usize) -> Vec<usize> {
    let replaces = |later: usize, earlier: usize| versions[later].row.supersedes(&versions[earlier].row);
    let ancestors = (0..child).filter(|other| replaces(child, *other));
    ancestors.clone().filter(|one| !ancestors.clone().any(|other| replaces(other, *one))).collect()
}

/// Adds zeros so that all clocks in the picture list the same nodes.
fn pad_clock(row: &mut Row, versions: &[Version]) {
    for node in versions.iter().map(|version| version.coordinator) {
        if let Err(index) = row.clock.binary_search_by_key(&node, |entry| entry.node) {
            row.clock.insert(index, Counter { node, counter: 0, changed: false });
        }
    }
}

fn describe_write(version: &Version, parents: &[&Row]) -> String {
    let node = version.coordinator;
    let [parent] = parents else { return format!("merged via node {node}") };
    let only_in = |a: &[Item], b: &[Item]| -> Vec<String> {
        a.iter().filter(|item| !b.contains(item)).map(|item| item.text.clone()).collect()
    };
    match (&only_in(&version.row.items, &parent.items)[..], &only_in(&parent.items, &version.row.items)[..]) {
        ([added], []) => format!("node {node} adds {added}"),
        ([], [removed]) => format!("node {node} removes {removed}"),
        _ => format!("node {node} overwrites it"),
    }
}
