//! State cards: tables of each node's state, compared with other nodes and with the past.

use super::{Query, Reports};
use crate::knob::Problem;
use crate::protocol::{Belief, NodeId, Update};
use crate::report::{Card, Causality, Item, Row, Section, Status};
use crate::sim::query::{Truth, World};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of rows in each section of a card.
const MAX_ROWS: [(Section, usize); 3] = [(Section::Data, 32), (Section::Members, 16), (Section::Details, 16)];
const MAX_ITEMS: usize = 16;
const MAX_CHARS: usize = 80;
/// The largest cluster in which a node's state is compared with that of every other node. In a larger one, it is
/// compared only with the selected nodes and the writer of the highlighted update.
const SMALL_CLUSTER: u32 = 32;

/// A table of one node's state.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NodeCard {
    /// The node.
    pub node: NodeId,
    /// Whether the node is running, paused or crashed.
    pub truth: Truth,
    /// The node's current state.
    #[serde(flatten)]
    pub card: Card,
    /// The node's rows at the query's `since` time.
    pub before: Vec<Row>,
    /// The listed peers whose heartbeats the node monitors, each with the microseconds since its latest new heartbeat.
    /// Until the first one arrives, they count from the start of the timeout.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub heartbeat_ages: Option<Vec<(NodeId, f64)>>,
}

impl Reports<'_> {
    /// Returns the cards of `query.nodes`.
    pub fn cards(&self, query: &Query) -> Result<Vec<NodeCard>, Problem> {
        self.check(query)?;
        let world = self.present;
        let peers: Vec<_> = if world.settings().nodes <= SMALL_CLUSTER {
            world.nodes().collect()
        } else {
            query.nodes().iter().copied().chain(world.origin()).collect()
        };
        let elsewhere: Vec<_> = peers.into_iter().flat_map(|peer| world.state(peer).rows).collect();
        let elsewhere = Index::new(&elsewhere);
        let past = self.since(query).map(|since| self.past.rewind(since));
        let card = |&node: &NodeId| {
            let mut card = full_state(world, node);
            let before =
                past.as_deref().map(|past| if past.has_node(node) { full_state(past, node) } else { Card::default() });
            elsewhere.mark_stale(&mut card.rows);
            if let Some(before) = &before {
                Index::new(&before.rows).mark_new(&mut card.rows);
            }
            // A crashed node no longer has the role that it last recorded.
            if world.truth(node) == Truth::Crashed {
                let local = card.rows.iter_mut().filter(|row| row.section == Section::Data && !row.is_replicated());
                local.for_each(|row| set_status(row, Status::Stale));
            }
            elsewhere.add_missing(&mut card.rows);
            let before = finish(world, before.unwrap_or_default()).rows;
            let card = finish(world, card);
            NodeCard {
                node,
                truth: world.truth(node),
                heartbeat_ages: heartbeat_ages(world, node, &card),
                card,
                before,
            }
        };
        Ok(query.nodes().iter().map(card).collect())
    }
}

fn heartbeat_ages(world: &dyn World, node: NodeId, card: &Card) -> Option<Vec<(NodeId, f64)>> {
    let peers = card.rows.iter().filter(|row| row.id == "member" && row.node != node);
    let age = |row: &Row| Some((row.node, world.heartbeat_age(node, row.node)?.micros() as f64));
    let ages = Vec::from_iter(peers.filter_map(age));
    (world.is_up(node) && !ages.is_empty()).then_some(ages)
}

/// Returns a node's state card, plus a row for each member that it knows. Wrong member statuses are marked stale.
pub(super) fn full_state(world: &dyn World, node: NodeId) -> Card {
    let members = world.nodes().filter_map(|member| {
        let belief = Some(world.belief(node, member)).filter(|belief| *belief != Belief::Unknown)?;
        let mut row = Row::member(member, belief, world.member_version(node, member));
        if (belief == Belief::Alive) == (world.truth(member) == Truth::Crashed) {
            set_status(&mut row, Status::Stale);
        }
        Some(row)
    });
    world.state(node).with(members)
}

/// Rows of node state, indexed by key so that other rows can be compared with them.
pub(super) struct Index<'a>(BTreeMap<&'a str, Vec<&'a Row>>);

impl<'a> Index<'a> {
    pub fn new(rows: &'a [Row]) -> Self {
        let mut index = BTreeMap::<_, Vec<_>>::new();
        for row in rows {
            index.entry(&*row.key).or_default().push(row);
        }
        Self(index)
    }

    pub fn matching(&self, row: &Row) -> &[&'a Row] {
        self.0.get(&*row.key).map_or(&[], Vec::as_slice)
    }

    /// Marks each of `rows` stale if an indexed row supersedes it.
    pub fn mark_stale(&self, rows: &mut [Row]) {
        for row in rows {
            if self.matching(row).iter().any(|other| other.supersedes(row)) {
                set_status(row, Status::Stale);
            }
        }
    }

    /// Marks the rows, items and counters in `rows` as new if the index does not have them.
    pub fn mark_new(&self, rows: &mut [Row]) {
        for row in rows {
            mark_changes(row, self.matching(row));
        }
    }

    /// Adds a placeholder to `rows` for each indexed update that it lacks.
    fn add_missing(&self, rows: &mut Vec<Row>) {
        let held = Index::new(rows);
        let latest = self.0.values().filter_map(|copies| copies.iter().max_by_key(|row| row.version));
        let missing = latest.filter(|row| update_of(row).is_some() && held.matching(row).is_empty());
        let placeholder = |row: &&Row| Row { items: Vec::new(), status: Status::Missing, ..(*row).clone() };
        let missing: Vec<_> = missing.map(placeholder).collect();
        rows.extend(missing);
    }
}

/// Marks the items and counters of `row` that no row in `old` has.
pub(super) fn mark_changes(row: &mut Row, old: &[&Row]) {
    let same = |a: &Item, b: &Item| a.write == b.write && a.text == b.text;
    let mut changed = !old.iter().any(|old| old.version == row.version && old.items.len() == row.items.len());
    for item in row.items.iter_mut().take(MAX_ITEMS) {
        if !old.iter().flat_map(|old| &old.items).any(|other| same(item, other)) {
            item.status = Status::New;
            changed = true;
        }
    }
    for entry in &mut row.clock {
        let mut counters = old.iter().flat_map(|old| &old.clock);
        entry.changed = !counters.any(|other| other.node == entry.node && other.counter >= entry.counter);
        changed |= entry.changed;
    }
    if changed && row.status != Status::Hint {
        row.status = Status::New;
    }
}

/// Sets the status of a row and its items. The status of a hint is never replaced.
pub(super) fn set_status(row: &mut Row, status: Status) {
    row.items.iter_mut().for_each(|item| item.status = status);
    if row.status != Status::Hint {
        row.status = status;
    }
}

pub(super) fn update_of(row: &Row) -> Option<Update> {
    if let Causality::Update(update) = row.causality { Some(update) } else { None }
}

/// Orders a card's rows, drops those that don't fit (unremarkable ones first), and fills in the text of writes.
pub(super) fn finish(world: &dyn World, mut card: Card) -> Card {
    let mut rows = std::mem::take(&mut card.rows);
    rows.sort_by_key(|row| (update_of(row).is_none(), update_of(row)));
    let is_notable = |row: &Row| {
        let is_down = row.section == Section::Members && !row.items.is_empty() && row.belief != Some(Belief::Alive);
        row.status != Status::Current || is_down
    };
    for (section, limit) in MAX_ROWS {
        let section = rows.iter().filter(|row| row.section == section);
        let notable = section.clone().filter(|row| is_notable(row)).count().min(limit);
        let mut remaining = [limit - notable, notable];
        for row in section {
            let remaining = &mut remaining[usize::from(is_notable(row))];
            if *remaining > 0 {
                *remaining -= 1;
                card.rows.push(with_text(world, row.clone()));
            }
        }
    }
    card.omitted = rows.len() - card.rows.len();
    let count_alive = |rows: &[Row]| {
        rows.iter().filter(|row| row.belief == Some(Belief::Alive) && row.status != Status::Stale).count()
    };
    card.omitted_alive = count_alive(&rows) - count_alive(&card.rows);
    card
}

fn with_text(world: &dyn World, mut row: Row) -> Row {
    row.local = !row.is_replicated();
    if row.items.len() > MAX_ITEMS {
        let more = row.items.drain(MAX_ITEMS - 1..).len();
        row.items.push(Item::literal(format!("+{more}")));
    }
    for item in &mut row.items {
        if let Some(text) = item.write.and_then(|update| world.short_name(update)) {
            item.text = text;
        }
        shorten(&mut item.text);
    }
    if row.is_set() {
        let mut seen = BTreeSet::new();
        row.items.retain(|item| item.write.is_none() || seen.insert(item.text.clone()));
    }
    // Preloaded entries have a version but no text.
    row.items.retain(|item| !item.text.is_empty());
    shorten(&mut row.label);
    row
}

fn shorten(text: &mut String) {
    if let Some((end, _)) = text.char_indices().nth(MAX_CHARS) {
        text.replace_range(end.., "…");
    }
}
