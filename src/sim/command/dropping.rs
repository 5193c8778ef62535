//! The `drop` command, which discards one chosen message in flight.
//!
//! ```text
//! drop 1 > 2                 the next message from node 1 to arrive at node 2
//! drop 1 > 2 ping            the next ping
//! drop 1 > 2 ping 1.043s     the ping that is due at 1.043 s
//! ```
//!
//! TCP resends a dropped stream message, and later messages on its connection wait for it. Under a round-based clock,
//! nothing is in flight between rounds, so the command refers to a message of the next round.
//!
//! A message is identified by its arrival time, because the event queue knows that whichever observer is in use.

use super::Selection;
use crate::knob::Problem;
use crate::observe::Observer;
use crate::observe::event::Delivery;
use crate::protocol::{MessageKind, NodeId, Protocol};
use crate::sim::{DeliveryCondition, QueuedEvent, Simulation};
use crate::time::{Instant, parse_duration};

const SENT_BY_COMMAND: &str = "With synchronous rounds, a message that an action sends arrives at once, so cut its link before the action instead.";

/// Identifies the message that a `drop` command applies to.
#[derive(Clone, Debug, PartialEq)]
pub struct Target {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The kind of message, or `None` for any.
    pub name: Option<String>,
    /// The arrival time, or `None` for the next message to arrive.
    due: Option<Instant>,
}

/// Pending drops under a round-based clock, whose messages have not been sent yet.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct RoundDrops(Vec<RoundDrop>);

#[derive(Clone, Copy, Debug, PartialEq)]
struct RoundDrop {
    from: NodeId,
    to: NodeId,
    kind: Option<usize>,
    due: Instant,
}

impl RoundDrops {
    /// Returns whether a pending drop matches this message, and removes that drop if so.
    #[inline(always)]
    pub fn take(&mut self, from: NodeId, to: NodeId, kind: u8, now: Instant) -> bool {
        !self.0.is_empty() && self.remove(from, to, kind.into(), now)
    }

    #[cold]
    fn remove(&mut self, from: NodeId, to: NodeId, kind: usize, now: Instant) -> bool {
        let matches = |drop: &RoundDrop| {
            (drop.from, drop.to, drop.due) == (from, to, now) && drop.kind.is_none_or(|wanted| wanted == kind)
        };
        self.0.iter().position(matches).map(|index| self.0.remove(index)).is_some()
    }
}

impl Target {
    /// Parses the arguments of `drop`. Returns `None` if they are malformed, or if either end is not a single node.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let node = |text| Selection::parse(text)?.single();
        let (from, rest) = text.split_once('>')?;
        let words = Vec::from_iter(rest.split_whitespace());
        let (to, words) = words.split_first()?;
        let due = words.last().and_then(|word| parse_duration(word)).map(|time| Instant::from_micros(time.micros()));
        let name = match &words[..words.len() - usize::from(due.is_some())] {
            [] => None,
            [name] => Some(name.to_string()),
            _ => return None,
        };
        Some(Self { from: node(from.trim())?, to: node(to)?, name, due })
    }

    /// Returns an error if the protocol has no message kind with the given name.
    pub(super) fn check(&self, kinds: &[MessageKind<'_>]) -> Result<(), Problem> {
        let names: Vec<_> = kinds.iter().map(|kind| kind.name).collect();
        let Some(name) = self.name.as_deref().filter(|name| !names.contains(name)) else { return Ok(()) };
        Err(Problem::new("command", format!("This protocol has no message “{name}”; it has {}.", names.join(", "))))
    }

    /// Returns the error for a drop that matches no message.
    fn not_in_flight(&self) -> Problem {
        Problem::new("command", format!("No such message is in flight from node {} to node {}.", self.from, self.to))
    }

    fn not_in_round(&self) -> Problem {
        let Self { from, to, .. } = self;
        Problem::new("command", format!("The next round delivers no such message from node {from} to node {to}."))
    }
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Returns when the next round begins, or `None` if the clock is not round-based.
    fn next_round_at(&self) -> Option<Instant> {
        let period = self.clock.period()?.micros();
        Some(Instant::from_micros((self.now.micros() / period + 1) * period))
    }

    /// Returns whether a drop may match a message. Under a round clock, that message has yet to be sent.
    pub(crate) fn may_drop(&self, target: &Target) -> bool {
        self.next_round_at().is_some() || self.find_in_flight(target).is_some()
    }

    /// Returns an error if the drop would match no message. Under a round-based clock, this simulates the next round on
    /// a clone of the run.
    pub(in crate::sim) fn check_drop(&self, target: &Target) -> Result<(), Problem>
    where
        Self: Clone,
    {
        let Some(round) = self.next_round_at() else {
            return self.find_in_flight(target).map(|_| ()).ok_or_else(|| target.not_in_flight());
        };
        let mut copy = self.clone();
        copy.commands.truncate(copy.next_command);
        copy.drop_in_flight(target);
        let added = copy.network.round_drops.0.last().copied();
        copy.advance(round, u64::MAX);
        if copy.network.round_drops.0.last().copied() != added {
            Ok(())
        } else if self.commands.iter().any(|timed| Some(timed.at) == target.due) {
            Err(Problem::new("command", SENT_BY_COMMAND))
        } else {
            Err(target.not_in_round())
        }
    }

    /// Returns the arrival time and the slot of the first message to arrive that matches `target`.
    #[inline(never)]
    fn find_in_flight(&self, target: &Target) -> Option<(Instant, u32)> {
        let kinds = self.protocol.messages();
        let mut first: Option<(Instant, u32)> = None;
        self.queue.each(&mut |due, queued| {
            let QueuedEvent::Arrival(slot) = *queued else { return };
            let in_flight = &self.messages[slot as usize];
            let is_named = |name| kinds[usize::from(self.protocol.wire(&in_flight.message).kind)].name == name;
            if (in_flight.from, in_flight.to, in_flight.condition == DeliveryCondition::Dropped)
                == (target.from, target.to, false)
                && target.due.is_none_or(|wanted| wanted == due)
                && target.name.as_deref().is_none_or(is_named)
                && first.is_none_or(|(earliest, _)| due < earliest)
            {
                first = Some((due, slot));
            }
        });
        first
    }

    /// Marks the matching message as dropped, so that it is not delivered when due. Does nothing if no message matches,
    /// which can happen when a scenario runs with another seed.
    #[cold]
    pub(super) fn drop_in_flight(&mut self, target: &Target) {
        if let Some(round) = self.next_round_at() {
            let kind = self.protocol.messages().iter().position(|kind| Some(kind.name) == target.name.as_deref());
            let drop = RoundDrop { from: target.from, to: target.to, kind, due: target.due.unwrap_or(round) };
            return self.network.round_drops.0.push(drop);
        }
        let Some((due, slot)) = self.find_in_flight(target) else { return };
        let in_flight = &mut self.messages[slot as usize];
        in_flight.condition = DeliveryCondition::Dropped;
        self.observer.dropped(in_flight.flight, self.now);
        if !self.resend_dropped(slot, due) {
            self.trace(|tracer, now| tracer.failed(now, slot, Delivery::Dropped));
        }
    }
}
