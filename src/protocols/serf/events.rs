//! User events (Serf's `serf.go: UserEvent, handleUserEvent`). Each is delivered at most once, in any order. An event
//! too old for the buffer is dropped, because it might be a duplicate.

use super::members::MAX_QUEUE_DEPTH;
use super::{Ctx, Node, Serf};
use crate::kit::broadcast_queue::Broadcast;
use crate::kit::table::{Keys, UpdateEntry};
use crate::protocol::{Means, NodeId, Note, Update};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The size of the event buffer, in ticks of the Lamport clock for events (`config.go: EventBuffer`).
const BUFFER: u32 = 512;

/// A user event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// The sender's Lamport time for events when it sent this one.
    pub ltime: u32,
    /// Identifies the event, in place of a name and a payload.
    pub update: Update,
    /// The event's size in bytes.
    pub bytes: u32,
}

impl Broadcast for Event {
    /// Returns `None`, because Serf's broadcasts never replace each other (`broadcast.go: Invalidates`).
    fn topic(&self) -> Option<u16> {
        None
    }

    fn bytes(&self) -> u32 {
        self.bytes
    }
}

/// The recent events, keyed by Lamport time modulo [`BUFFER`]. Events with the same time share a slot.
#[derive(Clone, Debug, Default)]
pub struct Buffer(BTreeMap<u32, Vec<Event>>);

impl Buffer {
    /// Stores `event` and returns `true`, unless it is a duplicate or too old at Lamport time `now`.
    fn take(&mut self, event: Event, now: u32) -> bool {
        if now > BUFFER && event.ltime < now - BUFFER {
            return false;
        }
        let slot = self.0.entry(event.ltime % BUFFER).or_default();
        if slot.first().is_some_and(|other| other.ltime != event.ltime) {
            slot.clear();
        }
        let is_new = !slot.iter().any(|other| other.update == event.update);
        if is_new {
            slot.push(event);
        }
        is_new
    }

    /// Returns all buffered events.
    pub fn all(&self) -> Vec<Event> {
        self.0.values().flatten().copied().collect()
    }
}

impl Node {
    /// Returns whether an event about `subject` is queued for broadcast.
    pub(super) fn is_spreading(&self, subject: NodeId) -> bool {
        self.events.iter().any(|event| event.update.subject == subject)
    }

    /// Returns the number of distinct subjects among the queued events.
    pub(super) fn subjects_spread(&self) -> u32 {
        self.events.iter().map(|event| event.update.subject).collect::<BTreeSet<_>>().len() as u32
    }
}

impl Serf {
    /// Creates a user event at this node, and queues it for broadcast.
    pub(super) fn send_event(&self, node: &mut Node, ctx: &mut Ctx<'_>, update: Update) {
        let bytes = super::swim::EVENT + self.swim.payload_bytes();
        let event = Event { ltime: node.event_clock.tick(), update, bytes };
        self.take_event(node, ctx, event, NodeId::NOBODY, Means::Own);
        self.spread(node, ctx, event);
    }

    /// Handles an event received from `from`. Returns `true` if it is new.
    pub(super) fn take_event(
        &self,
        node: &mut Node,
        ctx: &mut Ctx<'_>,
        event: Event,
        from: NodeId,
        means: Means,
    ) -> bool {
        node.event_clock.witness(event.ltime);
        if !node.buffer.take(event, node.event_clock.time()) {
            ctx.knew_it();
            return false;
        }
        let update = event.update;
        if let Some(replaced) = node.heard.store_if_newer(&UpdateEntry::from(update), Keys::ONE, 0, ()) {
            ctx.note(Note::Learned { update, held: replaced.version(), from, means });
            if means != Means::Own {
                ctx.note(Note::Needed(update));
            }
        }
        true
    }

    /// Queues an event for broadcast.
    pub(super) fn spread(&self, node: &mut Node, ctx: &mut Ctx<'_>, event: Event) {
        self.count_spread(node, ctx, |node| node.events.push(event));
    }

    /// Trims the event queue to its maximum depth, dropping the events that have been sent most often.
    pub(super) fn shorten_events(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        self.count_spread(node, ctx, |node| node.events.prune(MAX_QUEUE_DEPTH));
    }

    /// Applies `change` to the event queue, and reports any change in the number of subjects being spread.
    pub(super) fn count_spread<T>(&self, node: &mut Node, ctx: &mut Ctx<'_>, change: impl FnOnce(&mut Node) -> T) -> T {
        let before = node.subjects_spread();
        let answer = change(node);
        let after = node.subjects_spread();
        (before..after).for_each(|_| ctx.note(Note::Spreading(true)));
        (after..before).for_each(|_| ctx.note(Note::Spreading(false)));
        answer
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn event(ltime: u32, version: u32) -> Event {
        Event { ltime, update: Update { subject: NodeId::new(1), version }, bytes: 0 }
    }

    #[test]
    fn duplicate_and_expired_events_are_rejected() {
        // As in serf_test.go (TestSerf_eventBuffer): a duplicate, a second event at the same time, and one too old.
        let mut buffer = Buffer::default();
        assert!(buffer.take(event(1, 1), 2));
        assert!(!buffer.take(event(1, 1), 2));
        assert!(buffer.take(event(1, 2), 2));
        assert!(buffer.take(event(513, 3), 514), "the slot's old events make way");
        assert_eq!(buffer.all(), [event(513, 3)]);
        assert!(!buffer.take(event(1, 4), 514), "513 ticks ago");
        assert!(buffer.take(event(2, 5), 514), "512 ticks ago");
    }
}
