//! Two replicas' Merkle trees side by side.
//!
//! With `since`, the graph follows the latest exchange between them that began after that time. Without it, the graph
//! shows the hashes that an exchange would compare now.

use super::Reports;
use super::cards::{Index, finish, set_status};
use super::graph::{Bar, BarPart, Edge, EdgeStyle, Graph, Layout, Vertex, VertexShape};
use crate::knob::Problem;
use crate::observe::Fate;
use crate::protocol::NodeId;
use crate::report::{Card, Cell, Merkle, Row, Status, short_hash};
use crate::sim::query::{Sent, World};
use crate::time::Instant;

const ROOT: Cell = (0, 0);
/// The maximum number of cells drawn on one level of one tree.
const MAX_WIDTH: usize = 8;
/// The maximum number of entries that get a segment of their own in the bar that shows the size of a full exchange.
const MAX_SEGMENTS: usize = 40;

struct Comparison<'a> {
    world: &'a dyn World,
    nodes: [NodeId; 2],
    trees: [Merkle; 2],
    before: Option<[Merkle; 2]>,
    exchange: Option<Exchange>,
}

/// The delivered messages of one exchange. Sizes exclude transport headers.
#[derive(Default)]
struct Exchange {
    compared: Vec<Cell>,
    search_bytes: f64,
    data_bytes: f64,
}

impl Reports<'_> {
    pub(super) fn merkle(&self, selected: &[NodeId], key: &str, since: Option<Instant>) -> Result<Graph, Problem> {
        let world = self.present;
        let replicas = world.placement(world.first_running(), key).into_iter().flat_map(|ring| ring.clockwise);
        let mut candidates = selected.iter().copied().chain(replicas).chain(world.nodes());
        let problem = || Problem::new("nodes", "Select two different nodes.");
        let a = candidates.next().ok_or_else(problem)?;
        let b = candidates.find(|node| *node != a).ok_or_else(problem)?;
        let trees_in = |world: &dyn World| Some([world.merkle(a, b, key)?, world.merkle(b, a, key)?]);
        let trees = trees_in(world).ok_or_else(problem)?;
        let past = since.map(|since| self.past.rewind(since)).filter(|past| past.has_node(a.max(b)));
        let before = past.and_then(|past| trees_in(&*past));
        let exchange = since.map(|since| self.latest_exchange([a, b], trees[0].range, since));
        Ok(Comparison { world, nodes: [a, b], trees, before, exchange }.graph())
    }

    fn latest_exchange(&self, nodes: [NodeId; 2], range: u64, since: Instant) -> Exchange {
        let is_between = |from, to| nodes.contains(&from) && nodes.contains(&to);
        let flights = self.present.recorder().flights(since).filter(|flight| is_between(flight.from, flight.to));
        let delivered: Vec<_> = flights.filter(|flight| flight.has_ended() && flight.fate == Fate::Arrives).collect();
        let matches = |sent: Sent| delivered.iter().any(|flight| sent.is(flight));
        let mut exchange = Exchange::default();
        // Both nodes may start an exchange at once. Within one, they take turns, and each turn goes a level deeper.
        let mut expected = None;
        self.replay_messages((since, self.present.now()), &matches, &mut |_, sent, card| {
            let Some(step) = card.merkle_step.filter(|step| step.range == range) else { return };
            let level = step.cells.first().map(|cell| cell.0);
            if level == Some(0) {
                exchange = Exchange::default();
            } else if !expected.is_some_and(|(sender, next)| sender == sent.from && (level.is_none() || level == next))
            {
                return;
            }
            expected = Some((sent.to, level.map(|level| level + 1)));
            let has_data = level.is_none() && card.rows.iter().any(|row| !row.items.is_empty()) || sent.wire.tells;
            let bytes = if has_data { &mut exchange.data_bytes } else { &mut exchange.search_bytes };
            *bytes += f64::from(sent.wire.payload);
            exchange.compared.extend(step.cells);
        });
        exchange
    }
}

impl Comparison<'_> {
    fn graph(&self) -> Graph {
        let (cells, omitted) = self.visible_cells();
        let mut graph = Graph { layout: Layout::Tree, omitted, bars: self.bars(), ..Graph::default() };
        for side in 0..2 {
            for &cell in &cells {
                let vertex = self.vertex(side, cell);
                let is_lit = matches!(vertex.status, Status::New | Status::Stale);
                let style = if is_lit { EdgeStyle::Lit } else { EdgeStyle::Solid };
                graph.edges.extend(vertex.parent.as_ref().map(|parent| Edge::line(parent, &vertex.id, style)));
                graph.vertices.push(vertex);
            }
        }
        if self.is_compared(ROOT) {
            let label = if self.differs(ROOT) { "roots differ" } else { "roots match" };
            let line = Edge::line(self.id(0, ROOT), self.id(1, ROOT), EdgeStyle::Compare);
            graph.edges.push(Edge { label: label.into(), ..line });
        }
        graph
    }

    /// Returns the cells to draw, level by level, and how many nonempty subtrees are left out. A level that is too wide
    /// keeps the cells that differ, then other nonempty ones.
    fn visible_cells(&self) -> (Vec<Cell>, usize) {
        let Merkle { fanout, depth, .. } = self.trees[0];
        let (mut cells, mut omitted) = (vec![ROOT], 0);
        for level in 1..=depth {
            let parents = cells.iter().filter(|cell| cell.0 == level - 1);
            let indexes = parents.flat_map(|(_, index)| index * fanout..(index + 1) * fanout);
            let mut children: Vec<_> = indexes.map(|index| (level, index)).collect();
            if children.len() > MAX_WIDTH {
                children.retain(|cell| self.trees.iter().any(|tree| tree.hashes.contains_key(cell)));
                let (differing, same): (Vec<Cell>, Vec<Cell>) = children.iter().partition(|cell| self.differs(**cell));
                let kept: Vec<_> = differing.into_iter().chain(same).take(MAX_WIDTH).collect();
                omitted += children.len() - kept.len();
                children.retain(|cell| kept.contains(cell));
            }
            cells.extend(children);
        }
        (cells, omitted)
    }

    fn vertex(&self, side: usize, cell: Cell) -> Vertex {
        let hash = self.trees[side].hashes.get(&cell);
        let has_changed = self.before.as_ref().is_some_and(|before| before[side].hashes.get(&cell) != hash);
        let status = match (self.is_compared(cell), self.differs(cell)) {
            _ if has_changed => Status::New,
            (false, _) => Status::Missing,
            (true, false) => Status::Current,
            (true, true) if self.is_ahead(side, cell) => Status::New,
            (true, true) => Status::Stale,
        };
        let is_leaf = cell.0 == self.trees[side].depth;
        let card = is_leaf.then(|| {
            let mut rows = rows_below(&self.trees[side], cell);
            if matches!(status, Status::New | Status::Stale) {
                let reference = self.before.as_ref().filter(|_| has_changed).map(|before| &before[side]);
                let unchanged = rows_below(reference.unwrap_or(&self.trees[1 - side]), cell);
                let unchanged = Index::new(&unchanged);
                for row in &mut rows {
                    if !unchanged.matching(row).contains(&&*row) {
                        set_status(row, status);
                    }
                }
            }
            finish(self.world, Card::new(rows))
        });
        Vertex {
            id: self.id(side, cell),
            shape: VertexShape::Chip,
            label: short_hash(hash.copied().unwrap_or(0)),
            parent: self.parent(cell).map(|parent| self.id(side, parent)),
            card,
            note: if status == Status::Current && cell.0 == 1 && !is_leaf { "same hash: skipped" } else { "" },
            ..Vertex::disc(self.world, self.nodes[side], status)
        }
    }

    fn bars(&self) -> Vec<Bar> {
        let Some(exchange) = self.exchange.as_ref().filter(|exchange| !exchange.compared.is_empty()) else {
            return Vec::new();
        };
        let part = |label, bytes, status| BarPart { label, bytes, status };
        let sender = &self.trees[usize::from(self.is_ahead(1, ROOT))];
        let mut full: Vec<_> =
            sender.entries.iter().map(|entry| part("", entry.bytes.into(), Status::Current)).collect();
        if full.len() > MAX_SEGMENTS {
            full = vec![part("", full.iter().map(|part| part.bytes).sum(), Status::Current)];
        }
        let mut parts = vec![part("to find the difference", exchange.search_bytes, Status::Current)];
        parts.extend((exchange.data_bytes > 0.0).then(|| part("to repair it", exchange.data_bytes, Status::New)));
        vec![Bar { label: "All entries", parts: full }, Bar { label: "Merkle tree", parts }]
    }

    fn id(&self, side: usize, (level, index): Cell) -> String {
        format!("{}/{level}/{index}", self.nodes[side])
    }

    fn parent(&self, (level, index): Cell) -> Option<Cell> {
        Some((level.checked_sub(1)?, index / self.trees[0].fanout))
    }

    fn differs(&self, cell: Cell) -> bool {
        self.trees[0].hashes.get(&cell) != self.trees[1].hashes.get(&cell)
    }

    fn is_compared(&self, cell: Cell) -> bool {
        match &self.exchange {
            Some(exchange) => exchange.compared.contains(&cell),
            None => self.parent(cell).is_none_or(|parent| self.differs(parent)),
        }
    }

    /// Returns whether the replica with index `side` has an entry below `cell` that the other replica needs.
    fn is_ahead(&self, side: usize, cell: Cell) -> bool {
        let theirs = rows_below(&self.trees[1 - side], cell);
        let theirs = Index::new(&theirs);
        let is_needed = |row: &Row| !theirs.matching(row).iter().any(|other| *other == row || other.supersedes(row));
        rows_below(&self.trees[side], cell).iter().any(is_needed)
    }
}

fn rows_below(tree: &Merkle, (level, index): Cell) -> Vec<Row> {
    let leaves = tree.fanout.pow(tree.depth - level);
    tree.entries.iter().filter(|entry| entry.leaf / leaves == index).flat_map(|entry| entry.rows.clone()).collect()
}
