//! The contents of past messages, recovered by replay.

use super::cards::{Index, finish, full_state, mark_changes, set_status};
use super::{Query, Reports};
use crate::knob::Problem;
use crate::observe::{Fate, Flight};
use crate::protocol::{Belief, NodeId};
use crate::report::{Card, Causality, Row, Section, Status};
use crate::sim::query::{Sent, World};
use crate::time::{Duration, Instant, instant, micros};
use serde::Serialize;
use std::collections::VecDeque;

const DEFAULT_LIMIT: u32 = 16;

/// One message and its contents.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MessageCard {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The index of the message's kind among the protocol's messages.
    pub kind: u8,
    /// When the message was sent, in microseconds.
    pub sent_at: f64,
    /// The size on the wire, in bytes.
    pub bytes: u32,
    /// The delivery status so far.
    pub outcome: Outcome,
    /// The message's contents, compared with what the receiver held when it was sent.
    #[serde(flatten)]
    pub card: Card,
}

/// The delivery status of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Outcome {
    /// The message is in flight, or queued in an inbox.
    InFlight,
    /// The receiver has handled the message.
    Delivered,
    /// The message was not delivered, for any reason.
    Lost,
    /// The message is too old, because the recorder keeps only a limited number of messages.
    Unknown,
}

impl Reports<'_> {
    /// Returns the latest messages that match the query, oldest first, whether or not they were delivered.
    pub fn contents(&self, query: &Query) -> Result<Vec<MessageCard>, Problem> {
        self.check(query)?;
        if query.nodes.is_none() && query.from.is_none() && query.to.is_none() {
            return Err(Problem::new("nodes", "Select the nodes whose messages to show."));
        }
        let now = self.present.now();
        let period = match query.sent_at.map(instant) {
            Some(at) if at > now => return Ok(Vec::new()),
            Some(at) => {
                let written = self.present.recorder().written_at(at, |flight| {
                    (Some(flight.from), Some(flight.to)) == (query.from, query.to)
                        && query.kind.is_none_or(|kind| kind == flight.kind)
                });
                (written, written)
            }
            None => (self.since(query).unwrap_or_else(|| self.recent(1)), now),
        };
        let matches = |sent: Sent| {
            query.from.is_none_or(|from| from == sent.from)
                && query.to.is_none_or(|to| to == sent.to)
                && query.kind.is_none_or(|kind| kind == sent.wire.kind)
                && query.nodes.as_ref().is_none_or(|nodes| nodes.contains(&sent.from) && nodes.contains(&sent.to))
        };
        let mut found = VecDeque::new();
        self.replay_messages(period, &matches, &mut |world, sent, mut card| {
            compare_with_receiver(&mut card.rows, &full_state(world, sent.to).rows);
            // If the sender lists a live member that the receiver does not know, that row is new to the receiver.
            let knows = |node, member| world.belief(node, member) != Belief::Unknown;
            let members = card.rows.iter_mut().filter(|row| row.belief == Some(Belief::Alive));
            members
                .filter(|row| row.node != sent.to && knows(sent.from, row.node) && !knows(sent.to, row.node))
                .for_each(|row| set_status(row, Status::New));
            found.push_back((sent, card));
            if found.len() > query.limit.unwrap_or(DEFAULT_LIMIT) as usize {
                found.pop_front();
            }
        });
        let cards = found.into_iter().map(|(sent, card)| MessageCard {
            from: sent.from,
            to: sent.to,
            kind: sent.wire.kind,
            sent_at: micros(sent.at),
            bytes: sent.wire.bytes(),
            outcome: self.outcome(sent),
            card: finish(self.present, card),
        });
        Ok(cards.collect())
    }

    fn outcome(&self, sent: Sent) -> Outcome {
        if self.present.is_queued(sent.from, sent.to, sent.at, sent.wire.kind) {
            return Outcome::InFlight;
        }
        let recorder = self.present.recorder();
        let is_resent = |flight: &&Flight| {
            let attempt = recorder.attempt(flight);
            flight.sent > sent.at && sent.is(&Flight { sent: attempt.written, ..**flight })
        };
        let first = recorder.flights(sent.at).find(|flight| sent.is(flight));
        let may_be_resent = sent.wire.stream && first.is_none_or(|flight| flight.fate != Fate::Arrives);
        match may_be_resent.then(|| recorder.flights(sent.at).filter(is_resent).last()).flatten().or(first) {
            None => Outcome::Unknown,
            Some(flight) if flight.arrives > self.present.now() => Outcome::InFlight,
            Some(flight) if flight.fate != Fate::Arrives => Outcome::Lost,
            Some(flight) if flight.has_ended() => Outcome::Delivered,
            Some(_) => Outcome::InFlight,
        }
    }

    /// Calls `visit` for each matching message sent in `since..=until`, with the run as it was just after sending.
    pub(super) fn replay_messages(
        &self,
        (since, until): (Instant, Instant),
        matches: &dyn Fn(Sent) -> bool,
        visit: &mut dyn FnMut(&dyn World, Sent, Card),
    ) {
        let mut world = self.past.rewind(since - Duration::from_micros(1));
        world.capture_sends();
        loop {
            let events = world.advance(until, 1);
            let mut found = Vec::new();
            world.drain_sends(&mut |sent, card| {
                if sent.at >= since && matches(sent) {
                    found.push((sent, card()));
                }
            });
            for (sent, card) in found {
                visit(&*world, sent, card);
            }
            if events == 0 {
                return;
            }
        }
    }
}

/// Marks each row as new if the receiver lacks it, or as stale if the receiver has a later version.
fn compare_with_receiver(rows: &mut [Row], held: &[Row]) {
    let held = Index::new(held);
    for row in rows {
        let copies = held.matching(row);
        let is_member = row.section == Section::Members;
        let is_replicated = row.causality != Causality::None;
        if copies.iter().any(|copy| copy.supersedes(row) || is_member && copy.version > row.version) {
            set_status(row, Status::Stale);
        } else if row.items.is_empty() {
            let is_compared = is_replicated || is_member && !copies.is_empty();
            if is_compared && copies.iter().all(|copy| copy.version < row.version) {
                row.status = Status::New;
            }
        } else if is_replicated || !copies.is_empty() && (is_member || row.key == "value") {
            mark_changes(row, copies);
        }
    }
}
