//! Builds the cards that display the shared data structures, in node state and in messages.

use super::content::{self, Merged, Payload};
use super::hints::Hints;
use super::last_writer::LastWriter;
use super::shop::ITEMS;
use super::siblings::Siblings;
use super::store::{Comparison, Entry, Store};
use super::table::{Keys, Table, UpdateEntry};
use super::tombstone::Cell;
use super::{Stored, Value, writes};
use crate::ids::NodeId;
use crate::report::{Card, Causality, Counter, Item, MerkleStep, Row, Section, Status};

/// The bits of a writer's ID in a stored version vector that hold its node number. The higher bits hold an epoch.
const NODE_MASK: u32 = (1 << 14) - 1;

/// Returns the display rows of a node's table. If all rows are from one writer and there are several, the title gives
/// the latest version.
pub(crate) fn table<T: Copy, V: Payload>(table: &Table<T, V>, keys: Keys) -> Card {
    let entries: Vec<_> = table.rows().iter().map(|row| row.entry()).collect();
    let mut card = updates(&entries, keys);
    if let [first, .., last] = &entries[..]
        && first.update.subject == last.update.subject
    {
        card.title = format!("At version {}", table.version(first.update.subject));
    }
    card
}

/// Returns a card with one row per update. Under a merge rule, it shows the merged value, with the updates as details.
pub(crate) fn updates<V: Payload>(entries: &[UpdateEntry<V>], keys: Keys) -> Card {
    let row = |entry: &UpdateEntry<V>| {
        let row = Row::update_in(entry.update, keys.slot(entry.update.version));
        let items = match entry.payload.merged() {
            None => return row,
            Some(Merged::Counter(counter)) => {
                let (added, subtracted) = counter.sums(entry.update.subject.number());
                vec![Item::literal(format!("+{added}")), Item::literal(format!("-{subtracted}"))]
            }
            Some(_) => Vec::new(),
        };
        Row { section: Section::Details, items, ..row }
    };
    let value = content::sum(entries.iter().map(|entry| &entry.payload));
    Card::new(value.map(|value| merged(&value, entries)).unwrap_or_default()).with(entries.iter().map(row))
}

/// Returns the rows for `value`, which is the merge of `entries`.
fn merged<V: Payload>(value: &Merged, entries: &[UpdateEntry<V>]) -> Vec<Row> {
    let item =
        |writer, value| Item { text: writes::label(writer, value), ..Item::write(writes::update(writer, value)) };
    let row = |items| Row::new("Value", items);
    match value {
        Merged::LastWriter(register) => register.get().map_or_else(Vec::new, |write| {
            let timestamp = Row::new("Timestamp", vec![Item::new(format!("{:.1} s", write.at.seconds()))]);
            let order = Causality::Timestamp(write.at.micros());
            vec![row(vec![item(write.by, write.value)]).ordered_by(order.clone()), timestamp.ordered_by(order)]
        }),
        Merged::Union(_) | Merged::OrSet(_) => {
            let elements = writes::elements(value, entries);
            vec![row(elements.into_iter().map(|(writer, value)| item(writer, value)).collect())]
        }
        Merged::Counter(counter) => vec![row(vec![Item::new(counter.value())])],
        Merged::Siblings(versions) => siblings(versions, u32::MAX, &|writer, value| row(vec![item(writer, value)])),
        Merged::Tombstones(store) => {
            let items = store.iter().map(|(writer, _, cell)| match cell {
                Cell::Live(value) => item(writer, value),
                Cell::Deleted(_) => Item { deleted: true, ..Item::new("tombstone") },
            });
            // Versions only grow, so a copy with a lower total has missed a write or a deletion.
            let total = store.iter().map(|(_, version, _)| u64::from(version)).sum();
            vec![row(items.collect()).ordered_by(Causality::Timestamp(total))]
        }
    }
}

/// Returns one row per sibling. A dotted version vector set keeps one history for all its siblings, so a row's clock is
/// that shared history plus the sibling's own write.
fn siblings(versions: &Siblings, node_mask: u32, row: &dyn Fn(u32, Value) -> Row) -> Vec<Row> {
    let past: Vec<_> = versions.superseded().collect();
    let sibling = |(dot, value): ((u32, u32), Value)| {
        let mut clock: Vec<Counter> = Vec::new();
        for &(writer, counter) in &past {
            let (node, counter) = (NodeId::new(writer & node_mask), if writer == dot.0 { dot.1 } else { counter });
            match clock.binary_search_by_key(&node, |entry| entry.node) {
                Ok(index) => clock[index].counter += counter,
                Err(index) if counter > 0 => clock.insert(index, Counter { node, counter, changed: false }),
                Err(_) => {}
            }
        }
        let coordinator = NodeId::new(dot.0 & node_mask);
        Row { clock, ..row(coordinator.number(), value) }.ordered_by(Causality::Dotted {
            dot,
            past: past.clone(),
            coordinator,
        })
    };
    versions.dotted().map(sibling).collect()
}

/// A stored value that can be displayed as rows of a card.
pub(crate) trait StoredRows: Stored {
    /// Returns one row per version.
    fn rows(&self, key: &str) -> Vec<Row>;
}

impl StoredRows for Siblings {
    fn rows(&self, key: &str) -> Vec<Row> {
        siblings(self, NODE_MASK, &|_, value| Row::named(key, shop_items(value)))
    }
}

impl StoredRows for LastWriter {
    fn rows(&self, key: &str) -> Vec<Row> {
        let Some(write) = self.get() else { return Vec::new() };
        vec![Row::named(key, shop_items(write.value)).ordered_by(Causality::Timestamp(write.at.micros()))]
    }
}

/// Returns one display item for each bit of `set`, a bit set of shop items.
pub(crate) fn shop_items(set: Value) -> Vec<Item> {
    (0..).zip(ITEMS).filter(|(bit, _)| set >> bit & 1 == 1).map(|(_, name)| Item::new(name)).collect()
}

/// Returns the rows of a node's data and hints, restricted to the key `only` if it is given.
pub(crate) fn stored<T: StoredRows>(store: &Store<T>, hints: &Hints<T>, only: Option<&str>) -> Vec<Row> {
    let mut rows = match only {
        Some(key) => store.get(key).map(|value| value.rows(key)).unwrap_or_default(),
        None => store.iter().flat_map(|(key, value)| value.rows(key)).collect(),
    };
    for (owner, key, value) in hints.iter().filter(|(_, key, _)| only.is_none_or(|only| only == &***key)) {
        let label = format!("Hint for node {owner}");
        let label = if only.is_some() { label } else { format!("{label}: “{key}”") };
        let hint = |row| {
            Row { label: label.clone(), literal: false, status: Status::Hint, ..row }.with_id("hint").about(owner)
        };
        rows.extend(value.rows(key).into_iter().map(hint));
    }
    rows
}

/// Returns a store's keys.
pub(crate) fn keys<T: Stored>(store: &Store<T>) -> Vec<String> {
    store.iter().map(|(key, _)| key.to_string()).collect()
}

/// Returns the card of a message that carries stored entries.
pub(crate) fn entries<T: StoredRows>(entries: &[Entry<T>]) -> Card {
    Card::new(entries.iter().flat_map(|(key, value)| value.rows(key)))
}

/// Returns the card of a message that only names a key.
pub(crate) fn key(key: &str) -> Card {
    Card::new([Row::new("Key", vec![Item::literal(key)])])
}

/// Returns the card of one step in comparing a key range.
pub(crate) fn comparison<T: StoredRows>(comparison: &Comparison<T>, range: u64) -> Card {
    match comparison {
        Comparison::Hashes(shown) => shown.card(range),
        Comparison::Differing(_, differing, _) => {
            entries(differing).in_comparison(MerkleStep { range, cells: Vec::new() })
        }
    }
}

/// Returns the card of a reply to a read, which does not repeat the key.
pub(crate) fn read_result(versions: &Siblings) -> Card {
    let rows = siblings(versions, NODE_MASK, &|_, value| Row::new("Value", shop_items(value)));
    if rows.is_empty() {
        return Card::titled("I have no entries.");
    }
    Card::new(rows.into_iter().map(|row| row.ordered_by(Causality::None)))
}
