//! Determines the cause of each replayed event.

use super::recording::{Recording, StateChange};
use super::{Node, Recorded};
use crate::protocol::{Belief, Means, NodeId, Note, Reporter, Update};
use crate::report::Origin;
use crate::time::{Duration, Instant};
use std::collections::VecDeque;

/// How long a message's send time is kept. This is much longer than a receiver can fall behind.
const RETENTION: Duration = Duration::from_secs(3);

/// A message's sender, its receiver, and the sender's timestamp.
pub type MessageId = (NodeId, NodeId, u64);

/// When recent messages were sent in the replay. That is later than in the recording if the sender had fallen behind.
#[derive(Clone, Debug, Default)]
pub struct Departures(VecDeque<(MessageId, u8, Instant)>);

impl Departures {
    pub fn add(&mut self, message: MessageId, kind: u8, now: Instant) {
        self.0.drain(..self.0.partition_point(|(.., left)| now.since(*left) > RETENTION));
        self.0.push_back((message, kind, now));
    }

    /// Returns the origin of a message received at `now`. If the replay has not sent it yet, uses its recorded send
    /// time.
    pub fn origin(&self, message: MessageId, recording: &Recording, now: Instant) -> Origin {
        let replayed = self.0.iter().rfind(|(id, ..)| *id == message).map(|&(_, kind, left)| (kind, left));
        let departure = replayed.or_else(|| recording.departure(message));
        departure.map_or(Origin::Unknown, |(kind, left)| Origin::Message { from: message.0, kind, sent: left.min(now) })
    }
}

/// Returns the likely cause of a recorded event that no message triggered (a `does` line). The cause is unknown if the
/// line may only list what the node already knew when its event stream opened.
pub fn of_own_event(words: &[StateChange]) -> Origin {
    if words.iter().any(|word| matches!(word, StateChange::Learned(_, Means::Own))) {
        Origin::Client
    } else if words
        .iter()
        .any(|word| matches!(word, StateChange::Learned(..) | StateChange::Believes(_, Belief::Alive, _)))
    {
        Origin::Unknown
    } else {
        Origin::Timer
    }
}

impl Reporter<Self> for Recorded {
    /// Names an update as real nodes print it: `subject:version`.
    fn update_name(&self, update: Update) -> Option<String> {
        Some(super::report::name(update))
    }

    fn note_origin(&self, node: &Node, note: &Note) -> Option<Origin> {
        node.origins.iter().rfind(|(own, _)| own == note).map(|(_, origin)| *origin)
    }
}
