//! State cards, which display a node's state or a message's contents as rows of small labeled values (chips).

use super::{MerkleStep, default_id};
use crate::belief::Belief;
use crate::ids::{NodeId, Update};
use serde::Serialize;

/// A node's state or a message's contents, as a titled list of rows for display.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Card {
    /// A one-line summary; may be empty.
    pub title: String,
    /// The rows of labeled values.
    pub rows: Vec<Row>,
    /// The number of rows that the engine left out of `rows`.
    pub omitted: usize,
    /// How many of those rows are about members that are rightly considered alive.
    pub omitted_alive: usize,
    #[serde(skip)]
    pub(crate) merkle_step: Option<MerkleStep>,
}

/// One labeled row of a [`Card`], such as a stored value or a member's status.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Row {
    /// The row's type, in kebab case: `update`, `member`, `key`, `hint`, or a protocol-specific one.
    #[cfg_attr(test, ts(type = "import('./ids.js').RowId"))]
    pub id: String,
    /// The node that the row is about: a member, an update's writer or a hint's owner. 0 for none.
    pub node: NodeId,
    /// The membership status of `node`, if the row describes a member.
    pub belief: Option<Belief>,
    /// An identifier that matches this row with its counterparts on other nodes, in messages and at other times.
    /// Concurrent versions (siblings) have the same key.
    pub key: String,
    /// The section of the card that the row belongs to.
    pub section: Section,
    /// The row's name. May be empty.
    pub label: String,
    /// Whether the label is the user's text, which is not translated.
    pub literal: bool,
    /// The row's value, as a list of items. Each is drawn as a small label.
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
    /// Whether the item is a tombstone, which marks a deleted value.
    pub deleted: bool,
    /// Whether `text` is user input, which must not be translated.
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

/// How a displayed value compares with the copies on other nodes, and with its own earlier state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "RowStatus"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Status {
    /// The value is up to date.
    #[default]
    Current,
    /// The value has just changed. In a message, this means that the receiver does not have the value yet.
    New,
    /// Another node has a newer value.
    Stale,
    /// This node lacks the value, but another node has it.
    Missing,
    /// The node holds the value on behalf of another node (hinted handoff).
    Hint,
}

/// The rule that decides which of two rows with the same key supersedes the other.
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

    /// Marks this card as that of a message in a Merkle tree comparison, at the given step.
    pub fn in_comparison(self, step: MerkleStep) -> Self {
        Self { merkle_step: Some(step), ..self }
    }
}

impl Row {
    /// Returns whether the row's items form a set, in which two writes of the same text count as one element.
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

    /// Creates the row that displays `update`, for a writer that has only one key.
    pub fn update(update: Update) -> Self {
        Self::update_in(update, 0)
    }

    /// Creates the row that displays `update`, which writes the key with index `slot` among its writer's keys.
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

    /// Creates the row that displays a member's status and version. With [`Belief::Unknown`], it shows only the
    /// version.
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

    /// Overrides the ID that is derived from the label. Use this if the label contains a variable value, or has been
    /// reworded.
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
    /// Creates an item that displays a number, or an English phrase that the page may translate.
    pub fn new(text: impl ToString) -> Self {
        let text = text.to_string();
        let number = text.parse().ok().filter(|number: &f64| number.is_finite());
        Self { text, number, ..Self::default() }
    }

    /// Creates an item whose text is never translated.
    pub fn literal(text: impl ToString) -> Self {
        Self { literal: true, ..Self::new(text) }
    }

    /// Creates an item that stands for `update`. The engine later fills in the update's text.
    pub fn write(update: Update) -> Self {
        Self { literal: true, write: Some(update), ..Self::default() }
    }
}
