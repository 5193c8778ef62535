//! Describes anti-entropy messages and Merkle trees for drawing.

use super::message::Scope;
use super::{Compare, Digest, Exchange, Message};
use crate::ids::Update;
use crate::kit::cards;
use crate::kit::content::Payload;
use crate::kit::table::{HEADER_BYTES, Keys, Table};
use crate::report::{Card, Causality, Merkle, MerkleEntry, MerkleStep, Row, Section};

impl Exchange {
    /// Returns the card that displays a message's contents.
    pub(crate) fn card<V: Payload>(&self, message: &Message<V>) -> Card {
        let card = match message {
            Message::Hashes(hashes) => return hashes.shown.card(0),
            Message::Ask => Card::titled("Send me everything you have."),
            Message::Digest(digest) => digest.card(),
            Message::Deltas(deltas) => deltas.wants.card(),
            _ if message.updates().is_empty() => Card::titled("I have no entries."),
            Message::State(_) | Message::Swap(_) | Message::Rest(_) => Card::default(),
        };
        card.with(cards::updates(message.updates(), self.keys).rows).in_comparison(MerkleStep::default())
    }

    /// Returns a table's Merkle tree, or `None` if replicas use another comparison method.
    pub(crate) fn merkle<T: Copy, V: Payload>(&self, table: &Table<T, V>) -> Option<Merkle> {
        let entries = table.all(None).map(|row| MerkleEntry {
            leaf: self.bucket(row),
            rows: vec![Row::update_in(row.update, self.keys.slot(row.update.version))],
            bytes: self.bytes(&Message::Rest(std::iter::once(row.entry()).collect())) - HEADER_BYTES,
        });
        (self.compare == Compare::Merkle).then(|| self.tree(table.all(None)).report(0, entries.collect()))
    }
}

impl Digest {
    fn card(&self) -> Card {
        let is_request = self.scope == Scope::Listed;
        let only = self.versions.values().next().filter(|_| self.versions.len() == 1 && self.grain == Keys::ONE);
        let title = match only {
            Some(version) if is_request => format!("I have version {version}. Send me the rest."),
            Some(version) => format!("I have version {version}."),
            None if self.versions.is_empty() => "I have no entries.".into(),
            None if is_request => "Send me anything newer than these.".into(),
            None => "I have these versions.".into(),
        };
        let rows = self.versions.iter().map(|(&(subject, slot), &version)| Row {
            section: if only.is_some() { Section::Details } else { Section::Data },
            items: Vec::new(),
            ..Row::update_in(Update { subject, version }, slot).ordered_by(Causality::None)
        });
        Card::titled(title).with(rows)
    }
}
