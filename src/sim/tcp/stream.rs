//! One direction of a connection, for as long as it has data outstanding or a stall has lengthened its timeout.
//!
//! The path keeps a connection's packets in order, so the fate of a segment and of its acknowledgment is drawn when the
//! segment leaves. The sender acts on that only when the acknowledgment is due. Every acknowledgment is selective
//! (RFC 2018), and so reveals each earlier loss (RFC 8985).

use super::handshake::{Dial, Progress};
use super::{Closed, HEADER_BYTES, Loss, Output, Path, Ticket, Write};
use crate::dice::Dice;
use crate::observe::{Attempt, Fate, Flight, Stall};
use crate::protocol::{Connection, Lifetime};
use crate::time::{Duration, Instant};
use std::collections::VecDeque;

/// The payload of a full segment on Ethernet, with timestamps.
pub(super) const SEGMENT_BYTES: u32 = 1_448;
/// A SYN or a SYN-ACK, with its options.
const SYN_BYTES: u32 = 60;
/// Linux's `TCP_RTO_MIN`, which it adds to the round trip, and `TCP_RTO_MAX`.
pub(in crate::sim) const MIN_RTO: Duration = Duration::from_millis(200);
pub(in crate::sim) const MAX_RTO: Duration = Duration::from_secs(120);
/// Roughly what the simulator needs for a waiting message, beside its payload.
const MESSAGE_BYTES: u64 = 1_024;

/// A message that the receiving process does not have yet.
#[derive(Clone)]
struct Message {
    letter: u32,
    /// As it was when the protocol sent it.
    flight: Flight,
    /// When it has passed the sender's link. Its deadline counts from then.
    leaves: Instant,
    payload: u32,
    missing_segments: u32,
    attempts: u16,
    /// Whether it has been reported as waiting at a closed link. That is done once, however often TCP tries.
    is_held: bool,
}

#[derive(Clone, Copy)]
struct Segment {
    sequence: u32,
    /// The number of its message on this stream.
    message: u32,
    payload: u16,
    /// Whether its acknowledgment has yet to be counted as traffic.
    counts_ack: bool,
    is_received: bool,
}

/// An acknowledgment on its way, and the send time that it echoes (RFC 7323).
#[derive(Clone, Copy)]
struct Ack {
    due: Instant,
    echo: Instant,
}

/// How the other end answers a segment.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Peer {
    Listens,
    /// It no longer has the connection.
    Resets,
    /// It listens, and its acknowledgments cross a cut. Timeouts act only while segments are being resent.
    Format5,
}

#[derive(Clone)]
pub(super) struct Stream {
    pub connection: Connection,
    pub ticket: Ticket,
    dice: Dice,
    dial: Option<Dial>,
    /// When a reset arrives.
    reset: Instant,
    queued: u64,
    messages: VecDeque<Message>,
    delivered: u32,
    /// In sequence order: segments that are new, or that the sender takes for lost.
    unsent: VecDeque<Segment>,
    /// In order of transmission, each with its acknowledgment if both get through.
    in_flight: VecDeque<(Segment, Option<Ack>)>,
    next_sequence: u32,
    highest_received: u32,
    /// The send time that the receiver echoes. A duplicate of an older segment does not renew it.
    echo: Instant,
    /// The congestion window and the slow start threshold, in segments (RFC 5681). Unlimited until the first loss.
    window: f64,
    threshold: f64,
    /// The smoothed round trip and its variation, in microseconds (RFC 6298).
    round_trip: Option<(u64, u64)>,
    /// Timeouts since the last acknowledgment.
    timeouts: u32,
    /// The sender recovers from a loss until all segments before this one are acknowledged.
    recovery_end: u32,
    /// Whether the first of those timeouts is a tail loss probe.
    probes: bool,
    timer: Option<Instant>,
    /// Since when the sender has been waiting for an acknowledgment.
    waiting_since: Option<Instant>,
    /// When the sender's link has passed on all that was written.
    link_free: Instant,
    last_arrival: Instant,
    last_ack: Instant,
}

impl Stream {
    /// Creates a stream. Unless it `is_open`, it begins with a handshake.
    pub fn new(connection: Connection, ticket: Ticket, is_open: bool, now: Instant, dice: Dice) -> Self {
        Self {
            connection,
            ticket,
            dice,
            dial: (!is_open).then_some(Dial::new(now)),
            reset: Instant::NEVER,
            queued: 0,
            messages: VecDeque::new(),
            delivered: 0,
            unsent: VecDeque::new(),
            in_flight: VecDeque::new(),
            next_sequence: 0,
            highest_received: 0,
            echo: now,
            window: f64::INFINITY,
            threshold: f64::INFINITY,
            round_trip: None,
            timeouts: 0,
            recovery_end: 0,
            probes: true,
            timer: None,
            waiting_since: None,
            link_free: now,
            last_arrival: now,
            last_ack: now,
        }
    }

    /// Becomes a new stream, and keeps the memory for its messages.
    #[inline]
    pub fn replace(&mut self, new: Self) {
        self.messages.clear();
        *self = Self { messages: std::mem::take(&mut self.messages), ..new };
    }

    /// Returns whether it has never held more than a few messages and segments.
    pub fn is_small(&self) -> bool {
        self.messages.capacity().max(self.unsent.capacity()).max(self.in_flight.capacity()) <= 4
    }

    /// Queues a message.
    pub fn write(&mut self, &Write { letter, flight, payload, leaves, .. }: &Write) {
        let (missing_segments, attempts, is_held) = (payload.div_ceil(SEGMENT_BYTES).max(1), 0, false);
        if self.messages.capacity() == 0 {
            self.messages.reserve_exact(1);
        }
        self.messages.push_back(Message { letter, flight, leaves, payload, missing_segments, attempts, is_held });
        self.queued += MESSAGE_BYTES + u64::from(payload);
        self.link_free = self.link_free.max(leaves);
        // At a partition, most connections never open, and need no segments.
        if !self.is_dialing() {
            self.queue_segments(self.messages.len() - 1);
        }
    }

    /// Cuts the message at `position` into segments.
    fn queue_segments(&mut self, position: usize) {
        let Message { payload, missing_segments, .. } = self.messages[position];
        let message = self.delivered + position as u32;
        for index in 0..missing_segments {
            self.unsent.push_back(Segment {
                sequence: self.next_sequence,
                message,
                payload: (payload - index * SEGMENT_BYTES).min(SEGMENT_BYTES) as u16,
                counts_ack: self.connection.lifetime == Lifetime::Persistent && index % 2 == 0,
                is_received: false,
            });
            self.next_sequence += 1;
        }
    }

    /// Goes on with the handshake. Returns when more is due, or `None` if the connection is open.
    pub fn connect(
        &mut self,
        path: &Path<'_>,
        is_full: bool,
        out: &mut Vec<Output>,
    ) -> Result<Option<Instant>, Closed> {
        let (now, deadline) = (path.now, self.deadline());
        if deadline <= now {
            return Err(Closed::TimedOut);
        }
        let Some(dial) = &mut self.dial else { return Ok(None) };
        let run = if is_full { Dial::run } else { Dial::run_format_5 };
        match run(dial, &self.connection, path, &mut self.dice)? {
            Progress::Open(life) => {
                if self.connection.lifetime == Lifetime::Persistent {
                    out.push(Output::Overhead(path.from, 2 * SYN_BYTES + HEADER_BYTES));
                }
                self.open(life, now);
                Ok(None)
            }
            Progress::Pending(next, failure) => {
                let is_held = is_full && !dial.is_under_way() && path.is_blocked();
                if let Some((fate, delay)) = failure {
                    self.report(self.delivered, SYN_BYTES, fate, (now, now + delay), out);
                }
                if is_held {
                    self.hold(now, out);
                }
                Ok(Some(next.min(deadline)))
            }
        }
    }

    pub fn is_dialing(&self) -> bool {
        self.dial.is_some()
    }

    /// Ends the handshake, which the receiver's process of `life` has accepted.
    pub fn open(&mut self, life: u16, now: Instant) {
        (self.dial, self.ticket.to_life) = (None, life);
        (0..self.messages.len()).for_each(|position| self.queue_segments(position));
        if let (true, Some(limit)) = (self.connection.deadline_excludes_opening, self.connection.deadline) {
            self.ticket.deadline = now.max(self.link_free) + limit;
        }
    }

    /// Does all that is due on an open connection. Returns when more will be, or `None` if the stream can be forgotten.
    pub fn run(&mut self, path: &Path<'_>, peer: Peer, out: &mut Vec<Output>) -> Result<Option<Instant>, Closed> {
        let (now, is_full) = (path.now, peer != Peer::Format5);
        if self.reset <= now {
            return Err(Closed::Reset);
        }
        self.take_acks(now);
        let has_expired = self.has_timer_expired(now);
        if (is_full || has_expired) && self.user_deadline() <= now {
            return Err(Closed::TimedOut);
        }
        if has_expired {
            self.restart();
        }
        self.transmit(path, peer, out);
        if is_full && path.is_blocked() {
            self.hold(now, out);
        }
        // Nothing waits behind a single message, and its reply or the closing of the connection acknowledges it.
        if self.connection.lifetime == Lifetime::SingleUse && self.messages.is_empty() {
            return Ok(None);
        }
        let ack = self.in_flight.iter().find_map(|(_, ack)| Some(ack.as_ref()?.due));
        let next = ack.or(self.timer).or(self.forget_at(now)).unwrap_or(Instant::NEVER);
        let next = next.min(self.deadline()).min(self.reset);
        let next = if is_full { next.min(self.user_deadline()) } else { next };
        Ok(Some(next).filter(|next| *next != Instant::NEVER))
    }

    /// Returns how long an idle stream is kept, so that the next message has its lengthened timeout.
    fn forget_at(&self, now: Instant) -> Option<Instant> {
        let (_, variation) = self.round_trip?;
        Some(self.last_ack + MAX_RTO).filter(|end| 4 * variation > MIN_RTO.micros() && now < *end)
    }

    /// Returns when the oldest undelivered message closes the connection.
    fn deadline(&self) -> Instant {
        match (self.messages.front(), self.connection.deadline) {
            (None, _) => Instant::NEVER,
            (Some(message), Some(limit)) if !self.connection.deadline_excludes_opening => {
                self.ticket.deadline.min(message.leaves + limit)
            }
            _ => self.ticket.deadline,
        }
    }

    fn take_acks(&mut self, now: Instant) {
        let acks = self.in_flight.iter().enumerate().filter_map(|(index, (_, ack))| Some((index, (*ack)?)));
        let Some((last, ack)) = acks.take_while(|(_, ack)| ack.due <= now).last() else { return };
        let outstanding = self.in_flight.len();
        let lost = self.requeue(last + 1, |segment| !segment.is_received);
        if self.timeouts > 0 {
            self.unsent.retain(|segment| !segment.is_received);
        }
        if lost == 0 {
            for _ in 0..=last {
                self.window += if self.window < self.threshold { 1.0 } else { 1.0 / self.window };
            }
        } else if self.window >= self.threshold {
            self.threshold = halved(outstanding);
            self.window = self.threshold;
        }
        let sample = now.since(ack.echo).micros();
        self.round_trip = (self.round_trip).map(|(smoothed, variation)| {
            ((7 * smoothed + sample) / 8, (3 * variation + smoothed.abs_diff(sample)) / 4)
        });
        (self.timeouts, self.timer, self.waiting_since) = (0, None, None);
    }

    /// The timer does not fire while an acknowledgment is on its way.
    fn has_timer_expired(&self, now: Instant) -> bool {
        self.timer.is_some_and(|timer| timer <= now) && self.in_flight.iter().all(|(_, ack)| ack.is_none())
    }

    /// Starts again from one segment, after a timeout.
    fn restart(&mut self) {
        if self.timeouts == 0 {
            self.threshold = halved(self.in_flight.len());
        }
        self.requeue(self.in_flight.len(), |_| true);
        (self.window, self.timeouts, self.timer) = (1.0, self.timeouts + 1, None);
    }

    fn user_deadline(&self) -> Instant {
        self.waiting_since.zip(self.connection.user_timeout).map_or(Instant::NEVER, |(since, limit)| since + limit)
    }

    /// Ends the first `count` transmissions, and queues the lost ones again. Returns their number.
    fn requeue(&mut self, count: usize, is_lost: fn(&Segment) -> bool) -> usize {
        let before = self.unsent.len();
        for (segment, _) in self.in_flight.drain(..count).rev().filter(|(segment, _)| is_lost(segment)) {
            let index = self.unsent.partition_point(|other| other.sequence < segment.sequence);
            self.unsent.insert(index, segment);
        }
        if self.unsent.len() > before {
            self.recovery_end = self.next_sequence;
        }
        self.unsent.len() - before
    }

    /// Sends as many segments as the window allows, and keeps the timer running.
    fn transmit(&mut self, path: &Path<'_>, peer: Peer, out: &mut Vec<Output>) {
        let leaves = path.now.max(self.link_free);
        let count = (self.window as usize).saturating_sub(self.in_flight.len()).min(self.unsent.len());
        if count > 0 {
            self.send_burst(count, leaves, path, peer, out);
        }
        if let (None, false, Some((smoothed, variation))) = (self.timer, self.in_flight.is_empty(), self.round_trip) {
            // Outside recovery, the first timeout is a probe, which does not double the next (RFC 8985, section 7.2).
            if self.timeouts == 0 {
                self.probes = self.in_flight.iter().all(|(segment, _)| segment.sequence >= self.recovery_end);
            }
            let base = smoothed + MIN_RTO.micros().max(4 * variation);
            let timeout = (base << self.timeouts.saturating_sub(self.probes.into()).min(10)).min(MAX_RTO.micros());
            let timer = leaves + Duration::from_micros(timeout);
            self.waiting_since.get_or_insert(leaves);
            self.timer = Some(timer.min(self.user_deadline()));
        }
    }

    fn send_burst(&mut self, count: usize, leaves: Instant, path: &Path<'_>, peer: Peer, out: &mut Vec<Output>) {
        let (now, way_back) = (path.now, path.reversed());
        let (delay, back) = (path.delay(&mut self.dice), way_back.delay(&mut self.dice));
        let answers_take = if peer == Peer::Format5 { path } else { &way_back };
        self.round_trip.get_or_insert(((delay + back).micros(), 0));
        self.last_arrival = self.last_arrival.max(leaves + delay);
        self.last_ack = self.last_ack.max(self.last_arrival + back).max(now + Duration::from_micros(1));
        let is_held = peer != Peer::Format5 && (path.is_closed() || peer == Peer::Resets && way_back.is_closed());
        let (mut bytes, mut failure) = (0, if is_held { Fate::Cut } else { Fate::Lost });
        for left in (0..count).rev() {
            let Some(mut segment) = self.unsent.pop_front() else { break };
            let (was_needed, arrives) = (!segment.is_received, path.passes(&mut self.dice));
            let counts_ack = arrives && (segment.counts_ack || !was_needed);
            let size = u32::from(segment.payload) + HEADER_BYTES * (1 + u32::from(counts_ack));
            match was_needed {
                true => bytes += size,
                false => out.push(Output::Overhead(path.from, size)),
            }
            let is_answered = arrives && answers_take.passes(&mut self.dice);
            if arrives && peer != Peer::Resets {
                self.receive(&mut segment, leaves);
            } else if is_answered {
                self.reset = self.reset.min(self.last_ack);
                failure = if path.receiver.is_up { Fate::Lost } else { Fate::Down };
            }
            let ack = (is_answered && peer != Peer::Resets).then_some(Ack { due: self.last_ack, echo: self.echo });
            self.in_flight.push_back((segment, ack));
            if bytes > 0 && (left == 0 || self.unsent.front().is_none_or(|next| next.message != segment.message)) {
                self.report(segment.message, std::mem::take(&mut bytes), failure, (now, self.last_arrival), out);
            }
        }
        while (peer == Peer::Format5 || self.last_arrival < self.deadline())
            && let Some(message) = self.messages.pop_front_if(|message| message.missing_segments == 0)
        {
            self.delivered += 1;
            self.queued -= MESSAGE_BYTES + u64::from(message.payload);
            out.push(Output::Deliver(message.letter, self.last_arrival));
        }
    }

    fn receive(&mut self, segment: &mut Segment, sent: Instant) {
        if !segment.is_received || segment.sequence == self.highest_received {
            self.echo = sent;
        }
        if !std::mem::replace(&mut segment.is_received, true) {
            self.highest_received = self.highest_received.max(segment.sequence);
            self.messages[(segment.message - self.delivered) as usize].missing_segments -= 1;
        }
    }

    /// Reports an attempt to get a message across. Its fate is `failure` unless it completes the message.
    fn report(&mut self, number: u32, bytes: u32, failure: Fate, times: (Instant, Instant), out: &mut Vec<Output>) {
        let message = &mut self.messages[(number - self.delivered) as usize];
        let fate = if message.missing_segments == 0 { Fate::Arrives } else { failure };
        if fate == Fate::Cut && std::mem::replace(&mut message.is_held, true) {
            return out.push(Output::Overhead(message.flight.from, bytes));
        }
        let (sent, arrives) = if fate == Fate::Cut { (times.0, times.0) } else { times };
        let attempt = Attempt { written: message.flight.sent, resends: message.attempts };
        out.push(Output::Transmit(message.letter, Flight { sent, arrives, bytes, fate, ..message.flight }, attempt));
        message.attempts = message.attempts.saturating_add(1);
    }

    /// Reports the newest messages as held up by a closed link, although none of their segments has left.
    fn hold(&mut self, now: Instant, out: &mut Vec<Output>) {
        let first = self.messages.iter().rposition(|message| message.is_held).map_or(0, |last| last + 1);
        for index in first..self.messages.len() {
            if self.messages[index].missing_segments > 0 {
                self.report(self.delivered + index as u32, 0, Fate::Cut, (now, now), out);
            }
        }
    }

    /// Gives up on the undelivered messages.
    pub fn discard(&self, reason: Closed, out: &mut Vec<Output>) {
        out.extend(self.messages.iter().map(|message| {
            let (was_complete, was_attempted) = (message.missing_segments == 0, message.attempts > 0);
            Output::Discard(message.letter, Loss { reason, was_complete, was_held: message.is_held, was_attempted })
        }));
    }

    /// Returns the undelivered messages, as the protocol sent them.
    pub fn flights(&self) -> impl ExactSizeIterator<Item = &Flight> {
        self.messages.iter().map(|message| &message.flight)
    }

    /// Describes the undelivered messages, if a closed link has held any of them up.
    pub fn stall(&self) -> Option<Stall> {
        let held = || self.messages.iter().filter(|message| message.is_held && message.missing_segments > 0);
        let shown = held().find(|message| message.flight.carries()).or(held().next())?;
        Some(Stall { message: shown.flight, count: self.messages.len() as u32 })
    }

    /// Returns roughly how many bytes the undelivered messages take.
    pub fn queued(&self) -> u64 {
        self.queued
    }

    /// Returns roughly how many bytes a copy takes.
    pub fn size(&self) -> usize {
        let segments = (self.unsent.len() + self.in_flight.len()) * size_of::<(Segment, Option<Ack>)>();
        size_of::<Self>() + self.messages.len() * size_of::<Message>() + segments
    }
}

/// Returns the slow start threshold after a loss (RFC 5681, equation 4).
fn halved(outstanding: usize) -> f64 {
    (outstanding as f64 / 2.0).max(2.0)
}
