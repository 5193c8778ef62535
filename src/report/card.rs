//! State cards, which display a node's state or a message's contents as rows of small labeled values (chips).

use super::{MerkleStep, default_id};
use crate::belief::Belief;
use crate::names::{NodeId, Update};
use serde::Serialize;

/// The contents of a node or a message.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Card {
    /// A one-line summary; may be empty.
    pub title: String,
    /// The contents.
    pub rows: Vec<Row>,
    /// How many rows the engine left out.
    pub omitted: usize,
    #[serde(skip)]
    pub(crate) merkle_step: Option<MerkleStep>,
}

/// One value on a card.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Row {
    /// The row's type, in kebab case: `update`, `member`, `key`, `hint`, or a protocol-specific one.
    #[cfg_attr(test, ts(type = "import('./ids.js').RowId"))]
    pub id: String,
    /// The node that the row is about: a member, an update's writer or a hint's owner. 0 for none.
    pub node: NodeId,
    /// That node's membership status, if the row describes a member.
    pub belief: Option<Belief>,
    /// Identifies the row across nodes, messages and time. Siblings share a key.
    pub key: String,
    /// The section of the card that the row belongs to.
    pub section: Section,
    /// The row's name. May be empty.
    pub label: String,
    /// Whether the label is the user's text, which is not translated.
    pub literal: bool,
    /// The row's value, as a list of chips.
    pub items: Vec<Item>,
    /// The value's version, if it has one.
    pub version: Option<u32>,
    /// The value's vector clock. Empty if it has none.
    pub clock: Vec<Counter>,
    /// Whether the row is current, new, stale, missing or a hint.
    pub status: Status,
    /// Whether the row describes only this node or message, such as its role, rather than replicated data.
    pub(crate) local: bool,
    #[serde(skip)]
    pub(crate) causality: Causality,
}

/// One value in a row, drawn as a small label (a chip).
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Item {
    /// The text to display.
    pub text: String,
    /// The numeric value, if the text is a number.
    pub number: Option<f64>,
    /// Whether it is a tombstone.
    pub deleted: bool,
    /// Whether the text is the user's, which is not translated.
    pub literal: bool,
    /// Whether the item is current, new, stale, missing or a hint.
    pub status: Status,
    /// The write that the item represents. The engine fills in its text, which the protocol does not know.
    #[serde(skip)]
    pub(crate) write: Option<Update>,
}

/// One entry of a vector clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Counter {
    /// The node that coordinated the writes.
    pub node: NodeId,
    /// The number of writes that the node has coordinated.
    pub counter: u32,
    /// Whether the counter has just advanced.
    pub changed: bool,
}

/// The parts of a card, in order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Section {
    /// Replicated data.
    #[default]
    Data,
    /// The membership status of other nodes.
    Members,
    /// Everything else.
    Details,
}

/// How a value compares with other nodes and with the past.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "RowStatus"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Status {
    /// Up to date.
    #[default]
    Current,
    /// Just changed; in a message, new to the receiver.
    New,
    /// Superseded on another node.
    Stale,
    /// Held only by other nodes.
    Missing,
    /// Held for another node.
    Hint,
}

/// Decides which of two rows with the same key replaces the other.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Causality {
    /// Neither row replaces the other.
    #[default]
    None,
    /// The row with the higher version wins. Every node is expected to have the row.
    Update(Update),
    /// The row with the higher timestamp wins.
    Timestamp(u64),
    /// Dotted version vectors: a row wins if its `past` covers the other's `dot`. Both hold pairs of writer and
    /// counter.
    Dotted { dot: (u32, u32), past: Vec<(u32, u32)>, coordinator: NodeId },
}

impl Card {
    /// Returns a card without a title.
    pub fn new(rows: impl IntoIterator<Item = Row>) -> Self {
        Self { rows: rows.into_iter().collect(), ..Self::default() }
    }

    /// Returns a card without rows.
    pub fn titled(title: impl Into<String>) -> Self {
        Self { title: title.into(), ..Self::default() }
    }

    /// Appends rows.
    pub fn with(mut self, rows: impl IntoIterator<Item = Row>) -> Self {
        self.rows.extend(rows);
        self
    }

    /// Marks a message as part of a Merkle tree comparison.
    pub fn in_comparison(self, step: MerkleStep) -> Self {
        Self { merkle_step: Some(step), ..self }
    }
}

impl Row {
    /// Whether the row's writes form a set, in which two writes of the same word are one element.
    pub(crate) fn is_set(&self) -> bool {
        matches!(self.causality, Causality::None)
    }

    /// Returns a row of data, keyed by its label. Its id is the label's [`default_id`].
    pub fn new(label: &str, items: Vec<Item>) -> Self {
        Self { id: default_id(label), key: label.to_lowercase(), label: label.into(), items, ..Self::default() }
    }

    /// Returns a row of data under a name that the user chose.
    pub fn named(name: &str, items: Vec<Item>) -> Self {
        Self {
            id: "key".into(),
            key: format!("name:{name}"),
            label: name.into(),
            literal: true,
            items,
            ..Self::default()
        }
    }

    /// Returns a row with one number or phrase.
    pub fn detail(label: &str, value: impl ToString) -> Self {
        Self { section: Section::Details, ..Self::new(label, vec![Item::new(value)]) }
    }

    /// Returns the row of an update that replaces its writer's previous one.
    pub fn update(update: Update) -> Self {
        Self::update_in(update, 0)
    }

    /// Returns the row of an update to one of its writer's keys.
    pub fn update_in(update: Update, slot: u32) -> Self {
        let writer = update.subject;
        Self {
            id: "update".into(),
            node: writer,
            key: format!("update:{writer}:{slot}"),
            label: if writer == NodeId::NOBODY { String::new() } else { format!("node {writer}") },
            items: vec![Item::write(update)],
            version: Some(update.version),
            causality: Causality::Update(update),
            ..Self::default()
        }
    }

    /// Returns a row about a member. [`Belief::Unknown`] shows only the version.
    pub fn member(node: NodeId, belief: Belief, version: Option<u32>) -> Self {
        let text = match belief {
            Belief::Unknown => None,
            Belief::Alive => Some("alive"),
            Belief::Suspect => Some("suspect"),
            Belief::Dead => Some("dead"),
            Belief::Left => Some("left"),
        };
        let items = text.map(Item::new).into_iter().collect();
        let row = Self::new(&format!("node {node}"), items).with_id("member").about(node);
        Self { section: Section::Members, version, belief: text.map(|_| belief), ..row }
    }

    /// Sets the id. A row needs its own if its label contains a value, or has been reworded.
    pub fn with_id(self, id: &str) -> Self {
        Self { id: id.into(), ..self }
    }

    /// Sets the node that the row is about.
    pub fn about(self, node: NodeId) -> Self {
        Self { node, ..self }
    }

    /// Sets the rule that decides whether this row supersedes another copy.
    pub fn ordered_by(self, causality: Causality) -> Self {
        Self { causality, ..self }
    }

    /// Returns whether the row holds replicated data, which can be current or stale.
    pub(crate) fn is_replicated(&self) -> bool {
        self.causality != Causality::None || self.key == "value" || self.items.iter().any(|item| item.write.is_some())
    }

    /// Returns whether this row replaces `other`, which has the same key.
    pub(crate) fn supersedes(&self, other: &Self) -> bool {
        match (&self.causality, &other.causality) {
            (Causality::Update(mine), Causality::Update(theirs)) => mine.version > theirs.version,
            (Causality::Timestamp(mine), Causality::Timestamp(theirs)) => mine > theirs,
            (Causality::Dotted { past, .. }, Causality::Dotted { dot, .. }) => {
                past.iter().any(|(writer, counter)| *writer == dot.0 && *counter >= dot.1)
            }
            _ => false,
        }
    }
}

impl Item {
    /// Returns a chip with a number or an English phrase.
    pub fn new(text: impl ToString) -> Self {
        let text = text.to_string();
        let number = text.parse().ok().filter(|number: &f64| number.is_finite());
        Self { text, number, ..Self::default() }
    }

    /// Returns a chip whose text is never translated.
    pub fn literal(text: impl ToString) -> Self {
        Self { literal: true, ..Self::new(text) }
    }

    /// Returns a chip that the engine fills with the text of a write.
    pub fn write(update: Update) -> Self {
        Self { literal: true, write: Some(update), ..Self::default() }
    }
}
