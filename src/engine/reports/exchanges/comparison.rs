//! Sums up a comparison of two nodes' states as one pair of values.

use crate::engine::reports::cards::{finish, update_of};
use crate::protocol::{NodeId, Update};
use crate::report::{Card, Causality, Comparison, ExchangeContent, ExchangeStep, Row, short_hash};
use crate::sim::query::World;
use crate::time::Instant;
use serde::Serialize;
use std::collections::BTreeMap;

/// What a node found when it compared a message with its own state.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StateComparison {
    /// The sender's state, as far as the message shows it. With synchronous rounds, this is the state at the start of
    /// the round.
    pub sender: Held,
    /// The receiver's state for the part that `sender` shows, before the message was merged.
    pub receiver: Held,
    /// How the sender's state relates to the receiver's.
    pub result: ComparisonResult,
    /// The number of differences besides the one shown in `sender` and `receiver`.
    pub more: usize,
    /// For a counter, each writer with its count at the sender and at the receiver.
    pub counts: Vec<(NodeId, [i32; 2])>,
    /// The two versions, if the nodes compared the one value that all nodes share. A node without it has 0.
    pub versions: Option<[u32; 2]>,
    /// If the last writer wins, the write that the sender holds, and the one that the receiver holds.
    pub stamps: [Option<WriteStamp>; 2],
    /// The index in `stamps` of the write that wins. `None` if they are equal.
    pub winner: Option<usize>,
    /// Whether each node has a sibling that the other has not seen, so that the merge keeps both.
    pub is_conflict: bool,
}

impl StateComparison {
    fn new([sender, receiver]: [Held; 2], result: ComparisonResult) -> Self {
        Self {
            sender,
            receiver,
            result,
            more: 0,
            counts: Vec::new(),
            versions: None,
            stamps: [None; 2],
            winner: None,
            is_conflict: false,
        }
    }
}

/// What orders the writes to a last-writer-wins register, from the first criterion to the last.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct WriteStamp {
    /// The time on the writer's clock, in microseconds.
    pub at: f64,
    /// The writer.
    pub node: NodeId,
    /// The number of the write among the writer's own.
    pub version: u32,
}

/// What one of the two nodes in a comparison holds.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", content = "text", rename_all = "lowercase")]
#[non_exhaustive]
pub enum Held {
    /// The node has no such entry, or no entry differs.
    Nothing,
    /// The name of an update, or the node's whole value under a merge rule.
    Value(String),
    /// The version of an entry. Used when the nodes compared digests.
    Version(u32),
    /// The first digits of a Merkle tree's root hash.
    Hash(String),
}

/// How the sender's state relates to the receiver's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ComparisonResult {
    /// The whole states are equal.
    Same,
    /// The sender's entry is newer.
    SenderNewer,
    /// The receiver's entry is newer.
    ReceiverNewer,
    /// The states differ, and a merge rule combines their values.
    Merges,
    /// The hashes differ, which does not tell whose state is newer.
    Differs,
}

/// Returns when an update was written; `None` if it was preloaded or is corrupt.
pub(super) fn written_at(world: &dyn World, update: Update) -> Option<Instant> {
    Some(world.tally().of(update)?.written_at)
}

/// Summarizes a comparison of two nodes' states. Of several differences, it shows the latest write that the exchange
/// can repair. Returns `None` if nothing was compared, or if only a part of the state was compared and that part is
/// equal.
pub(super) fn summarize(world: &dyn World, step: &ExchangeStep) -> Option<StateComparison> {
    let (differences, is_complete, merged) = match step.comparison.as_ref()? {
        Comparison::Entries { differences, is_complete, merged } => (differences, *is_complete, merged),
        Comparison::Roots(roots) => {
            let result = if roots[0] == roots[1] { ComparisonResult::Same } else { ComparisonResult::Differs };
            return Some(StateComparison::new(roots.map(|root| Held::Hash(short_hash(root))), result));
        }
    };
    let chosen = differences.iter().max_by_key(|difference| {
        let newer = difference.sender.max(difference.receiver);
        (difference.is_repairable, newer.and_then(|update| written_at(world, update)))
    });
    let Some(chosen) = chosen else {
        return is_complete.then(|| StateComparison::new([Held::Nothing, Held::Nothing], ComparisonResult::Same));
    };
    if let Some(cards) = merged {
        let stamps = cards.each_ref().map(stamp_of);
        return Some(StateComparison {
            counts: counts(world, cards),
            stamps,
            winner: (stamps[0] != stamps[1]).then(|| usize::from(stamps[1] > stamps[0])),
            is_conflict: has_unseen_sibling(&cards[0], &cards[1]) && has_unseen_sibling(&cards[1], &cards[0]),
            ..StateComparison::new(cards.each_ref().map(|card| merged_value(world, card)), ComparisonResult::Merges)
        });
    }
    let updates = [chosen.sender, chosen.receiver];
    let is_shared = updates.iter().flatten().all(|update| update.subject == NodeId::NOBODY);
    let shows_values = step.content != ExchangeContent::Versions;
    let versions = (is_shared && shows_values).then(|| updates.map(|update| update.map_or(0, |held| held.version)));
    let held = updates.map(|update| match update {
        None => Held::Nothing,
        Some(update) if !shows_values => Held::Version(update.version),
        Some(update) => Held::Value(world.update_name(update)),
    });
    let is_sender_newer = chosen.sender > chosen.receiver;
    let result = if is_sender_newer { ComparisonResult::SenderNewer } else { ComparisonResult::ReceiverNewer };
    Some(StateComparison { more: differences.len() - 1, versions, ..StateComparison::new(held, result) })
}

fn stamp_of(card: &Card) -> Option<WriteStamp> {
    let row = |id| card.rows.iter().find(|row| row.id == id);
    let Causality::Timestamp(at) = row("timestamp")?.causality else { return None };
    let write = row("value")?.items.first()?.write?;
    Some(WriteStamp { at: at as f64, node: write.subject, version: write.version })
}

/// Returns whether `own` has a sibling that `other` neither holds nor has replaced.
fn has_unseen_sibling(own: &Card, other: &Card) -> bool {
    let dot = |row: &Row| if let Causality::Dotted { dot, .. } = row.causality { Some(dot) } else { None };
    let is_seen = |row: &Row| other.rows.iter().any(|theirs| dot(theirs) == dot(row) || theirs.supersedes(row));
    own.rows.iter().any(|row| dot(row).is_some() && !is_seen(row))
}

fn merged_value(world: &dyn World, card: &Card) -> Held {
    let rows = finish(world, card.clone()).rows.into_iter().filter(|row| row.id == "value");
    let items: Vec<String> = rows.flat_map(|row| row.items).map(|item| item.text).collect();
    if items.is_empty() { Held::Nothing } else { Held::Value(items.join(", ")) }
}

/// Returns [`StateComparison::counts`].
fn counts(world: &dyn World, cards: &[Card; 2]) -> Vec<(NodeId, [i32; 2])> {
    if world.settings().text("merge").as_deref() != Some("counter") {
        return Vec::new();
    }
    let mut counts = BTreeMap::<NodeId, [i32; 2]>::new();
    for (side, card) in cards.iter().enumerate() {
        let held = Vec::from_iter(card.rows.iter().filter_map(update_of));
        for write in world.tally().order().iter().filter(|write| held.iter().any(|held| held.covers(**write))) {
            counts.entry(write.subject).or_default()[side] += if world.is_removal(*write) { -1 } else { 1 };
        }
    }
    counts.into_iter().collect()
}
