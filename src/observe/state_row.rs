//! A node's state as plain text, so that a trace can tell when one row changes.

use crate::protocol::Update;
use crate::report::{Card, Causality, Item, Row, Section};

/// The rows of a node's state card that share one key, merged into a single row of text.
pub(crate) struct StateRow {
    pub key: String,
    pub label: String,
    pub value: String,
    /// Whether the row shows replicated data.
    pub is_data: bool,
    /// The update that the row shows, if it shows exactly one.
    pub update: Option<Update>,
}

/// Converts a state card to rows of text. `name` returns the display name of an update.
pub(crate) fn from_card(card: Card, name: &dyn Fn(Update) -> String) -> Vec<StateRow> {
    let mut rows: Vec<StateRow> = Vec::new();
    for Row { key, label, items, section, causality, .. } in card.rows {
        let text = |item: Item| item.write.filter(|_| item.text.is_empty()).map_or(item.text, name);
        let value = items.into_iter().map(text).collect::<Vec<_>>().join(", ");
        match rows.last_mut().filter(|row| row.key == key) {
            Some(sibling) => sibling.value = format!("{} | {value}", sibling.value),
            None => {
                let update = if let Causality::Update(update) = causality { Some(update) } else { None };
                rows.push(StateRow { key, label, value, is_data: section == Section::Data, update });
            }
        }
    }
    rows
}

/// Builds a state card for a protocol that reports only (label, value) pairs.
pub(crate) fn card_of(facts: &[(String, String)]) -> Card {
    Card::new(facts.iter().map(|(label, value)| Row::detail(label, value)))
}
