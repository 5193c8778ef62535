//! A node's state as plain text, so that a trace can tell when one row changes.

use crate::protocol::Update;
use crate::report::{Card, Causality, Item, Row, Section};

/// All rows of a state card that have the same key.
pub(crate) struct StateRow {
    pub key: String,
    pub label: String,
    pub value: String,
    /// Whether it is replicated data.
    pub is_data: bool,
    /// The update that it shows, if it is simply that.
    pub update: Option<Update>,
}

/// Flattens a card. `name` returns the text of a write.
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

/// Returns the card of a protocol that reports only labels and values.
pub(crate) fn card_of(facts: &[(String, String)]) -> Card {
    Card::new(facts.iter().map(|(label, value)| Row::detail(label, value)))
}
