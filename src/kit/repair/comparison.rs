//! Reports what the receiver of a message can tell about the two replicas. The exchange itself does not use this.

use super::message::{Scope, Versions};
use super::{Digest, Direction, Exchange, Message, versions};
use crate::ids::Update;
use crate::kit::cards;
use crate::kit::content::Payload;
use crate::kit::table::{Table, UpdateEntry};
use crate::report::{Comparison, Difference, ExchangeContent, ExchangeStep};

impl Exchange {
    /// Describes a message for display. If the `receiver`'s table is given, also compares the message with it. Call
    /// this before the receiver merges the message.
    pub fn describe<T: Copy, V: Payload>(&self, message: &Message<V>, receiver: Option<&Table<T, V>>) -> ExchangeStep {
        let content = match message {
            Message::State(_) | Message::Swap(_) => ExchangeContent::State,
            Message::Ask => ExchangeContent::Request,
            Message::Digest(_) => ExchangeContent::Versions,
            Message::Deltas(deltas) if deltas.entries.is_empty() => ExchangeContent::Versions,
            Message::Rest(_) | Message::Deltas(_) => ExchangeContent::Updates,
            Message::Hashes(_) => ExchangeContent::Hashes,
        };
        let updates = message.updates().iter().map(|entry| entry.update).collect();
        let comparison = receiver.and_then(|table| self.comparison(message, table));
        ExchangeStep { content, updates, comparison }
    }

    fn comparison<T: Copy, V: Payload>(&self, message: &Message<V>, table: &Table<T, V>) -> Option<Comparison> {
        match message {
            // `Rest` holds the sender's whole state only in reply to `Ask`. The engine ignores this comparison for any
            // other `Rest`.
            Message::State(entries) | Message::Rest(entries) => {
                Some(self.compare_entries(entries, table, Direction::Push))
            }
            Message::Swap(entries) => Some(self.compare_entries(entries, table, Direction::PushPull)),
            Message::Digest(digest) if digest.scope != Scope::Listed => Some(self.compare_digest(digest, table)),
            Message::Hashes(hashes) => {
                let theirs = hashes.shown.root_hash()?;
                Some(Comparison::Roots([theirs, self.tree(table.all(None)).root()]))
            }
            // These messages only request or deliver entries once the replicas have been compared, so there is nothing
            // to compare.
            Message::Ask | Message::Digest(_) | Message::Deltas(_) => None,
        }
    }

    fn compare_entries<T: Copy, V: Payload>(
        &self,
        entries: &[UpdateEntry<V>],
        table: &Table<T, V>,
        direction: Direction,
    ) -> Comparison {
        let theirs = versions(entries.iter().map(|entry| entry.update), self.keys);
        let mut mine = versions(table.all(None).map(|row| row.update), self.keys);
        let is_complete = entries.len() < self.budget;
        if !is_complete {
            // The message is full, so the sender may have more keys. Compare only those that it lists.
            mine.retain(|key, _| theirs.contains_key(key));
        }
        let mut contents = entries.iter().map(|entry| &entry.payload).chain(table.all(None).map(|row| &row.payload));
        let merges = is_complete && contents.any(|content| content.merged().is_some());
        let merged = merges.then(|| Box::new([cards::updates(entries, self.keys), cards::table(table, self.keys)]));
        Comparison::Entries { differences: differences(&theirs, &mine, direction), is_complete, merged }
    }

    fn compare_digest<T: Copy, V: Payload>(&self, digest: &Digest, table: &Table<T, V>) -> Comparison {
        let covered = table.all(None).filter(|row| match &digest.scope {
            Scope::Buckets(buckets) => buckets.binary_search(&self.bucket(row)).is_ok(),
            _ => true,
        });
        let mine = versions(covered.map(|row| row.update), digest.grain);
        Comparison::Entries {
            differences: differences(&digest.versions, &mine, digest.direction),
            is_complete: digest.scope == Scope::Everything,
            merged: None,
        }
    }
}

/// Lists the keys whose versions differ. `direction` is as the sender sees it.
fn differences(sender: &Versions, receiver: &Versions, direction: Direction) -> Vec<Difference> {
    let only_at_receiver = receiver.keys().filter(|key| !sender.contains_key(key));
    let mut differences = Vec::new();
    for key in sender.keys().chain(only_at_receiver) {
        let [theirs, mine] = [sender, receiver].map(|versions| versions.get(key).copied().unwrap_or(0));
        if theirs == mine {
            continue;
        }
        let update = |version| (version > 0).then_some(Update { subject: key.0, version });
        let useless_direction = if theirs > mine { Direction::Pull } else { Direction::Push };
        let is_repairable = direction != useless_direction;
        differences.push(Difference { sender: update(theirs), receiver: update(mine), is_repairable });
    }
    differences
}
