//! Sends a simulation's stream messages through [`Tcp`], and carries out what that asks for.

use super::effects::{Departure, Label};
use super::network::Verdict;
use super::tcp::{MIN_RTO, Output, StreamId, Tcp, Write};
use super::{Cause, Errand, Happening, Letter, Simulation};
use crate::observe::event::Delivery;
use crate::observe::{Attempt, Fate, Flight, Observer};
use crate::protocol::{Connection, Lifetime, NodeId, Protocol, Wire};
use crate::time::{Duration, Instant};

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Returns whether a message goes through the TCP model. Under a round clock, messages take no time.
    #[inline(always)]
    pub(super) fn uses_tcp(&self, wire: Wire) -> bool {
        wire.stream && self.resends && self.clock.period().is_none()
    }

    fn connection(&self, from: NodeId, message: &P::Message) -> Connection {
        self.protocol.connection(self.node(from), message)
    }

    /// Tells the tracer whether failure detectors see a message. They miss bare segments and extra channels.
    #[cold]
    pub(super) fn trace_connection(&mut self, from: NodeId, wire: Wire, message: &P::Message) {
        let Connection { lifetime, channel, .. } = self.connection(from, message);
        let is_monitored = !wire.stream || lifetime != Lifetime::ControlSegment && channel == 0;
        self.trace(|tracer, _| tracer.is_monitored = is_monitored);
    }

    /// Sends a stream message and counts its bytes. Returns its departure if it needs nothing but the network's delay;
    /// otherwise it was lost, or a copy of it waits in a stream.
    #[inline(never)]
    pub(super) fn send_on_stream(&mut self, mut label: Label, to: NodeId, message: &P::Message) -> Option<Departure> {
        let Label { from, wire, .. } = label;
        let connection = self.connection(from, message);
        let (id, is_persistent) = (StreamId::new(from, to, &connection), connection.lifetime == Lifetime::Persistent);
        let mut dice = self.road_dice(from);
        let mut verdict = self.network.verdict(from, to, connection.lifetime != Lifetime::ControlSegment, &mut dice);
        if let Verdict::Arrives(delay) = verdict {
            let wait = self.machines.as_mut().and_then(|machines| machines.depart(from, wire, self.now));
            self.tally.passed(wait);
            let leaves = self.now + wait.unwrap_or_default();
            let may_stall = self.network.is_lossy() && connection.lifetime != Lifetime::ControlSegment;
            if may_stall || is_persistent && self.tcp.is_busy(id) {
                let flight = label.flight(to, self.now, leaves + delay, Fate::Arrives);
                self.trace(|tracer, _| tracer.sent(flight));
                let letter = self.store_letter(label, to, 0, message.clone());
                self.tcp.write(
                    Write { letter, flight, payload: wire.payload, leaves, connection },
                    &self.network,
                    dice,
                );
                self.apply_tcp();
                return None;
            }
            let arrives = if is_persistent { self.tcp.in_order(id, self.now, leaves + delay) } else { leaves + delay };
            verdict = Verdict::Arrives(arrives.since(self.now));
            label.bytes = label.bytes.saturating_add(Tcp::ack_bytes(wire, &connection));
        }
        self.tally.bytes += u64::from(label.bytes);
        self.depart(label, to, verdict)
    }

    /// Closes the connections that a handler of `node` has given up.
    #[cold]
    pub(super) fn disconnect(&mut self, node: NodeId) {
        for (peer, connection) in std::mem::take(&mut self.disconnects) {
            let id = StreamId::new(node, peer, &connection);
            if self.resends && (self.network.is_lossy() || self.tcp.is_busy(id) || self.tcp.is_busy(id.opposite())) {
                self.tcp.close(id, &connection, self.now);
            }
        }
        self.apply_tcp();
    }

    /// Carries out what TCP has asked for.
    #[inline(never)]
    pub(super) fn apply_tcp(&mut self) {
        for output in std::mem::take(&mut self.tcp.outputs) {
            match output {
                Output::Transmit(letter, flight, attempt) => self.transmit(letter, flight, attempt),
                Output::Overhead(node, bytes) => {
                    self.tally.bytes += u64::from(bytes);
                    self.observer.overhead(node, bytes);
                }
                Output::Deliver(letter, at) => {
                    self.trace(|tracer, _| tracer.rescheduled(letter, at));
                    self.queue.push(at, Happening::Arrival(letter));
                }
                Output::Discard(letter, had_arrived) => {
                    let Letter { flight, .. } = self.letters.remove(letter as usize);
                    self.tally.lost += 1;
                    if had_arrived {
                        self.observer.dropped(flight, self.now);
                    }
                    self.trace(|tracer, now| tracer.failed(now, letter, Delivery::Lost));
                }
                Output::Wake(id, at) => self.send_on_errand(at, Errand::WakeStream(id)),
                // By an errand, because this may run while a handler's effects are being applied.
                Output::TimedOut(node, peer) => {
                    self.send_on_errand(self.now, Errand::TimedOut { node, life: self.life(node), peer });
                }
                Output::Reset(node, peer) => self.refuse(node, peer),
            }
        }
    }

    fn transmit(&mut self, letter: u32, flight: Flight, attempt: Attempt) {
        self.tally.bytes += u64::from(flight.bytes);
        self.letters[letter as usize].flight = self.observer.attempted(&flight, attempt);
        self.trace(|tracer, _| tracer.attempted(letter, &flight));
    }

    pub(super) fn wake_stream(&mut self, id: StreamId) {
        self.weigh(1);
        self.tcp.wake(id, self.now, &self.network);
        self.apply_tcp();
    }

    pub(super) fn report_timeout(&mut self, node: NodeId, life: u16, peer: NodeId) {
        if self.is_up(node) && self.life(node) == life {
            self.trace(|tracer, now| tracer.disconnected(now, node, peer));
            self.prompt(node, Cause::Other, &|protocol, state, ctx| protocol.timed_out(state, ctx, peer));
        }
    }

    /// Has TCP resend a letter that a `drop` command took while it was `due`. The letters behind it wait. Returns false
    /// if the letter is lost for good.
    #[cold]
    pub(super) fn resend_dropped(&mut self, slot: u32, due: Instant) -> bool {
        let Letter { from, to, ref message, .. } = self.letters[slot as usize];
        let connection = self.connection(from, message);
        if !self.uses_tcp(self.protocol.wire(message)) || connection.lifetime == Lifetime::ControlSegment {
            return false;
        }
        let mut dice = self.road_dice(from);
        let delay = self.network.delay(from, to, &mut dice);
        let resent = due + delay + MIN_RTO;
        let (id, arrives) = (StreamId::new(from, to, &connection), resent + delay);
        let mut delayed = vec![slot];
        if connection.lifetime == Lifetime::Persistent {
            // Strictly later, because the delayed letters are queued again only when they fall due.
            self.tcp.in_order(id, self.now, arrives + Duration::from_micros(1));
            self.queue.each(&mut |at, happening| {
                let Happening::Arrival(other) = *happening else { return };
                let Letter { from, to, ref message, .. } = self.letters[other as usize];
                let its = self.connection(from, message);
                let is_behind = its.lifetime == Lifetime::Persistent && StreamId::new(from, to, &its) == id;
                let at = self.tcp.postponed.get(&other).and_then(|arrivals| arrivals.last().copied()).unwrap_or(at);
                if other != slot && is_behind && self.protocol.wire(message).stream && (due..=arrives).contains(&at) {
                    delayed.push(other);
                }
            });
        }
        for other in delayed {
            self.letters[other as usize].dropped = true;
            self.tcp.postponed.entry(other).or_default().push(arrives);
            self.trace(|tracer, _| tracer.rescheduled(other, arrives));
        }
        self.trace(|tracer, _| tracer.lost_attempt(slot, due));
        let written = self.observer.written(self.letters[slot as usize].flight).unwrap_or(self.now);
        self.send_on_errand(resent, Errand::Resend { slot, written, arrives });
        true
    }

    #[cold]
    pub(super) fn resend(&mut self, slot: u32, written: Instant, arrives: Instant) {
        let Letter { from, to, ref message, .. } = self.letters[slot as usize];
        let flight = self.label(from, message).flight(to, self.now, arrives, Fate::Arrives);
        self.transmit(slot, flight, Attempt { written, resends: 1 });
    }
}
