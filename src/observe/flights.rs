//! The messages of a recorded run: those on their way, and those that have just ended.

use super::{Effectiveness, Fate};
use crate::names::{NodeId, Update};
use crate::time::Instant;
use std::collections::BTreeMap;

/// Messages kept, on their way or just ended.
const FLIGHTS: usize = 1 << 16;

/// A message, on its way or ended: half a cache line, for there are thousands a second and each is looked at twice.
#[derive(Clone, Copy, Debug)]
#[repr(align(32))]
pub struct Flight {
    /// When it was sent.
    pub sent: Instant,
    /// When it arrives, or would have.
    pub arrives: Instant,
    /// Who sent it.
    pub from: NodeId,
    /// To whom.
    pub to: NodeId,
    /// Its size on the wire.
    pub bytes: u32,
    /// Position in the protocol's list of message kinds.
    pub kind: u8,
    /// What became of it, or will, as far as is known.
    pub fate: Fate,
    /// Whether it tells the watched update, and what it did.
    pub marks: Marks,
}

/// What a [`Flight`] is to a message that TCP had to hold back or resend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Attempt {
    /// When the protocol sent the message.
    pub written: Instant,
    /// The number of earlier attempts.
    pub resends: u16,
}

/// A connection whose messages a closed link has held up.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stall {
    /// The one to show, as the protocol sent it: the oldest that carries the watched update, or else the oldest.
    pub message: Flight,
    /// How many wait.
    pub count: u32,
}

/// Four things that a message may have or have done, as bits. Above them is the tag of the update that it carries.
#[derive(Clone, Copy, Debug)]
pub struct Marks(u16);

const CARRIES: u16 = 1;
const USEFUL: u16 = 2;
const REDUNDANT: u16 = 4;
const ENDED: u16 = 8;
const TAG_SHIFT: u32 = 4;
/// An update's tag is its index among all writes modulo this, plus 1. A message is in flight for far fewer writes.
const TAGS: usize = (u16::MAX >> TAG_SHIFT) as usize;

impl Marks {
    /// Those of a message that leaves.
    #[inline(always)]
    pub fn leaving(carries: bool) -> Self {
        Self(if carries { CARRIES } else { 0 })
    }

    /// Records that the newest update in the message is the one at `index` among all writes.
    #[inline(always)]
    pub(crate) fn with_update(self, index: usize) -> Self {
        Self(self.0 | ((index % TAGS + 1) as u16) << TAG_SHIFT)
    }
}

impl Flight {
    /// Notes its end.
    #[inline(always)]
    pub fn end(&mut self, fate: Fate, effect: Effectiveness) {
        self.fate = fate;
        let mark = |thing, mark| if effect.has(thing) { mark } else { 0 };
        self.marks.0 |= ENDED | mark(Effectiveness::USEFUL, USEFUL) | mark(Effectiveness::REDUNDANT, REDUNDANT);
    }

    /// Whether it tells the watched update.
    pub fn carries(&self) -> bool {
        self.marks.0 & CARRIES > 0
    }

    /// Returns the newest update that it carries, given all writes in their order.
    pub(crate) fn update(&self, writes: &[Update]) -> Option<Update> {
        let first = usize::from(self.marks.0 >> TAG_SHIFT).checked_sub(1)?;
        writes.get(first..)?.iter().step_by(TAGS).next_back().copied()
    }

    /// Whether its target, or what stood in its way, is done with it.
    pub fn has_ended(&self) -> bool {
        self.marks.0 & ENDED > 0
    }

    /// Whether it told something needed.
    pub fn was_useful(&self) -> bool {
        self.marks.0 & USEFUL > 0
    }

    /// Whether it told something known.
    pub fn was_redundant(&self) -> bool {
        self.marks.0 & REDUNDANT > 0
    }
}

/// The messages sent last. Each has a number, counted from 0, and lies at that number modulo [`FLIGHTS`]: to find it is a mask, for
/// it is done twice per message.
#[derive(Clone, Debug, Default)]
pub struct Flights {
    ring: Vec<Flight>,
    /// How many there have been, modulo 2^32.
    count: u32,
    /// By number, those that had to make room before their end: they are not shown, but still counted when they arrive.
    ousted: BTreeMap<u32, Flight>,
    /// By place in the ring, the attempts that left later than their message was written. Each has its flight's send
    /// time, which shows whether the place has been reused.
    attempts: BTreeMap<u16, (Instant, Attempt)>,
}

impl Flights {
    /// Keeps a message, in the place of the oldest if there is no other; the answer is its number.
    #[inline(always)]
    pub fn push(&mut self, flight: Flight) -> u32 {
        let number = self.count;
        if self.ring.get(number as usize % FLIGHTS).is_none_or(|old| !old.has_ended() && old.fate == Fate::Arrives) {
            self.make_room();
        }
        self.ring[number as usize % FLIGHTS] = flight;
        self.count = number.wrapping_add(1);
        number
    }

    /// Notes which attempt the flight with this number and send time is.
    pub(super) fn note_attempt(&mut self, number: u32, sent: Instant, attempt: Attempt) {
        if attempt.written != sent {
            self.attempts.insert(number as u16, (sent, attempt));
        }
    }

    /// Returns which attempt a flight from [`iter`](Self::iter) or [`look`](Self::look) is.
    pub(super) fn attempt(&self, flight: &Flight) -> Attempt {
        let late = self.ring.element_offset(flight).and_then(|place| self.attempts.get(&(place as u16)));
        let late = late.filter(|(sent, _)| *sent == flight.sent);
        late.map_or(Attempt { written: flight.sent, resends: 0 }, |(_, attempt)| *attempt)
    }

    /// Frees the next place, or adds it. Apart from what goes there, which would else be put together elsewhere and copied.
    #[cold]
    fn make_room(&mut self) {
        if let Some(old) = self.ring.get(self.count as usize % FLIGHTS) {
            self.ousted.insert(self.count.wrapping_sub(FLIGHTS as u32), *old);
            return;
        }
        let (at, node, marks) = (Instant::ZERO, NodeId::NOBODY, Marks(ENDED));
        self.ring.push(Flight {
            sent: at,
            arrives: at,
            from: node,
            to: node,
            bytes: 0,
            kind: 0,
            fate: Fate::Lost,
            marks,
        });
    }

    /// Notes the end of the message of this number; the answer is its sender, its size, its kind, and whether it tells the watched update.
    #[inline(always)]
    pub fn end(&mut self, number: u32, fate: Fate, effect: Effectiveness) -> Option<(NodeId, u32, u8, bool)> {
        let about = |flight: &Flight| (flight.from, flight.bytes, flight.kind, flight.carries());
        if self.count.wrapping_sub(number) > FLIGHTS as u32 {
            std::hint::cold_path();
            return self.ousted.remove(&number).as_ref().map(about);
        }
        let flight = self.ring.get_mut(number as usize % FLIGHTS)?;
        flight.end(fate, effect);
        Some(about(flight))
    }

    /// Marks the message with this number as lost, and returns it.
    pub(super) fn lose(&mut self, number: u32) -> Option<Flight> {
        if self.count.wrapping_sub(number) > FLIGHTS as u32 {
            return self.ousted.remove(&number);
        }
        let flight = self.ring.get_mut(number as usize % FLIGHTS)?;
        flight.fate = Fate::Lost;
        Some(*flight)
    }

    /// Returns the message with this number, unless a newer one has replaced it.
    #[deprecated(since = "0.2.0", note = "use `look` or `end`")]
    pub fn get_mut(&mut self, number: u32) -> Option<&mut Flight> {
        let is_kept = self.count.wrapping_sub(number) <= FLIGHTS as u32;
        self.ring.get_mut(number as usize % FLIGHTS).filter(|_| is_kept)
    }

    /// Returns the message with this number, which must not have ended.
    pub(super) fn pending(&self, number: u32) -> Option<&Flight> {
        self.ousted.get(&number).or_else(|| self.look(number))
    }

    /// What lies where the message of this number lay.
    #[inline(always)]
    pub fn look(&self, number: u32) -> Option<&Flight> {
        self.ring.get(number as usize % FLIGHTS)
    }

    /// Roughly how many bytes a copy takes.
    pub fn size(&self) -> usize {
        (self.ring.len() + self.ousted.len() + self.attempts.len()) * size_of::<Flight>()
    }

    /// Those that are kept, in the order they were sent.
    pub fn iter(&self) -> impl Iterator<Item = &Flight> {
        let oldest = if self.ring.len() < FLIGHTS { 0 } else { self.count as usize % FLIGHTS };
        self.ring[oldest..].iter().chain(&self.ring[..oldest])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flight_takes_half_a_cache_line() {
        assert_eq!(size_of::<Flight>(), 32);
    }

    #[test]
    fn the_oldest_makes_room_and_is_kept_apart_until_it_ends() {
        let flight = |bytes| {
            let (node, at) = (NodeId::new(1), Instant::ZERO);
            let marks = Marks::leaving(false);
            Flight { sent: at, arrives: at, from: node, to: node, kind: 0, bytes, fate: Fate::Arrives, marks }
        };
        let mut flights = Flights::default();
        let numbers: Vec<u32> = (0..FLIGHTS as u32 + 2).map(|n| flights.push(flight(n))).collect();
        let mut end = |n: usize| flights.end(numbers[n], Fate::Arrives, Effectiveness::default()).map(|about| about.1);
        assert_eq!([end(1), end(1), end(2)], [Some(1), None, Some(2)]);
        let order: Vec<u32> = flights.iter().map(|flight| flight.bytes).collect();
        assert!(order.is_sorted() && order.len() == FLIGHTS);
    }
}
