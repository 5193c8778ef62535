//! Identifies the writes within a merged value.
//!
//! A write stores the number `1000 * writer + version`, on which the digests of saved runs depend. That number alone is
//! ambiguous: 2001 is node 2's first write, and also node 1's 1,001st. So it is always decoded with its writer.

use super::Value;
use super::content::{self, Merged, Payload};
use super::table::{Table, UpdateEntry};
use crate::ids::{NodeId, Update};
use std::collections::BTreeSet;

/// The number of writes after which a writer's values run into those of the next node.
pub(crate) const VALUES_PER_WRITER: u32 = 1_000;

/// Returns the update in which `writer` wrote `value`.
pub(crate) fn update(writer: u32, value: Value) -> Update {
    Update { subject: NodeId::new(writer), version: value.saturating_sub(writer * VALUES_PER_WRITER) }
}

/// Returns a write's unique name: its value or, where that is another node's too, its writer and version.
pub(crate) fn label(writer: u32, value: Value) -> String {
    let version = update(writer, value).version;
    if version > VALUES_PER_WRITER { format!("{writer}:{version}") } else { value.to_string() }
}

/// Returns the writer and the value of each element of `sum`, which is the merge of `entries`. Only sets have elements.
pub(crate) fn elements<V: Payload>(sum: &Merged, entries: &[UpdateEntry<V>]) -> BTreeSet<(u32, Value)> {
    if let Merged::OrSet(set) = sum {
        return set.additions().collect();
    }
    let mut elements = BTreeSet::new();
    for UpdateEntry { update, payload } in entries {
        // In a union, each update holds only its own writer's elements.
        if let Some(Merged::Union(set)) = payload.merged() {
            elements.extend(set.iter().map(|value| (update.subject.number(), value)));
        }
    }
    elements
}

/// Returns a table's merged value as text, or `None` if there is no merge rule or no write.
pub(crate) fn value_text<T: Copy, V: Payload>(table: &Table<T, V>) -> Option<String> {
    let sum = content::sum(table.rows().iter().map(|row| &row.payload))?;
    let entries = Vec::from_iter(table.rows().iter().map(|row| row.entry()));
    let labels = Vec::from_iter(elements(&sum, &entries).into_iter().map(|(writer, value)| label(writer, value)));
    Some(match &sum {
        Merged::Union(_) => format!("{{{}}}", labels.join(" ")),
        Merged::OrSet(set) => format!("{{{}}} seen {}", labels.join(" "), set.seen()),
        _ => sum.to_string(),
    })
}
