//! The messages that carried the watched update during the latest round. Times are in microseconds.

use super::Reports;
use crate::observe::{Fate, Flight};
use crate::protocol::NodeId;
use serde::Serialize;

/// A message that carries the watched update.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct RoundMessage {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// An index into the protocol's list of message kinds.
    pub kind: u8,
    /// When the message was sent.
    pub sent_at: f64,
    /// When the message arrives, or would have arrived.
    pub arrives_at: f64,
    /// The delivery outcome: a [`Fate`] as a number.
    pub fate: u8,
    /// Whether it was the first to tell its receiver or, while it is in flight, whether its receiver lacks the update.
    pub is_news: bool,
}

impl Reports<'_> {
    /// Returns the messages with the watched update that are in flight, or ended less than one gossip interval ago.
    ///
    /// The result is empty if there are more than `limit`, or if updates do not spread in rounds.
    pub fn latest_round(&self, limit: usize) -> Vec<RoundMessage> {
        let world = self.present;
        let Some(interval) = world.mechanisms().gossip_interval else { return Vec::new() };
        let Some(spread) = world.recorder().watched_spread() else { return Vec::new() };
        let Some(tally) = world.tally().of(spread.update) else { return Vec::new() };
        let since = world.now() - interval;
        // Before the write, `carries` referred to the previous update.
        let is_wanted = |flight: &&Flight| flight.carries() && flight.sent > tally.written_at && flight.arrives > since;
        let mut messages = Vec::new();
        for flight in world.recorder().flights(since).filter(is_wanted) {
            if messages.len() == limit {
                return Vec::new();
            }
            let receiver = flight.to.index();
            let is_first = if flight.has_ended() {
                let heard_at = spread.heard[receiver];
                spread.parent[receiver] == flight.from && heard_at >= flight.arrives
            } else {
                !world.knows(flight.to, spread.update)
            };
            messages.push(RoundMessage {
                from: flight.from,
                to: flight.to,
                kind: flight.kind,
                sent_at: flight.sent.micros() as f64,
                arrives_at: flight.arrives.micros() as f64,
                fate: flight.fate as u8,
                is_news: is_first && flight.fate == Fate::Arrives,
            });
        }
        messages
    }
}
