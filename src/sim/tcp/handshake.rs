//! The TCP handshake: a SYN, answered by a SYN-ACK or a reset (RFC 9293, section 3.5).

use super::{Closed, Path};
use crate::dice::Dice;
use crate::observe::Fate;
use crate::protocol::Connection;
use crate::time::{Duration, Instant};

/// The state of a handshake in progress.
#[derive(Clone, Copy)]
pub(super) struct Dial {
    pub started: Instant,
    /// The number of SYN transmission times that have passed, whether or not a SYN was sent at each.
    pub syns: u8,
    /// The handshake packet in flight, and its arrival time. No SYN is retransmitted while one is in flight.
    packet: Option<(Packet, Instant)>,
}

#[derive(Clone, Copy)]
enum Packet {
    Syn,
    /// A SYN-ACK. The number is the receiver's process generation: how many times that node has stopped.
    SynAck(u16),
    Reset,
}

/// The result of advancing a handshake.
pub(super) enum Progress {
    /// The receiver has accepted the connection. The number is its process generation: how many times that node has
    /// stopped.
    Open(u16),
    /// The handshake must run again at this time. If a packet has just failed, this also holds its outcome and delay.
    Pending(Instant, Option<(Fate, Duration)>),
}

impl Dial {
    pub fn new(started: Instant) -> Self {
        Self { started, syns: 0, packet: None }
    }

    /// Returns whether a handshake packet is in flight.
    pub fn is_under_way(&self) -> bool {
        self.packet.is_some()
    }

    /// Advances the handshake to the current time.
    ///
    /// At a blocked link or in a paused process, the handshake sleeps until its timeout, or indefinitely if the
    /// connection redials. Call this again once that changes, and it resumes its SYN schedule.
    pub fn run(&mut self, connection: &Connection, path: &Path<'_>, dice: &mut Dice) -> Result<Progress, Closed> {
        let (now, (timeout, redial)) = (path.now, connection.dial_limits());
        if self.started + timeout <= now {
            let cycle = timeout + redial.ok_or(Closed::TimedOut)?;
            let cycles = now.since(self.started + timeout).micros() / cycle.micros() + 1;
            *self = Self::new(self.started + cycle * cycles);
        }
        let end = self.started + timeout;
        if path.sender.is_paused || self.packet.is_none() && path.is_blocked() {
            return Ok(Progress::Pending(if redial.is_some() { Instant::NEVER } else { end }, None));
        }
        let mut failure = None;
        match self.packet.take_if(|(_, arrives)| *arrives <= now) {
            Some((Packet::SynAck(process_epoch), _)) => return Ok(Progress::Open(process_epoch)),
            Some((Packet::Reset, _)) => return Err(Closed::Reset),
            Some((Packet::Syn, _)) => {
                let answer =
                    if path.receiver.is_up { Packet::SynAck(path.receiver.process_epoch) } else { Packet::Reset };
                failure = self.send(answer, &path.reversed(), dice);
            }
            None => {}
        }
        while self.next_syn() < now {
            self.syns += 1;
        }
        if self.next_syn() == now {
            self.syns += 1;
            if self.packet.is_none() {
                failure = self.send(Packet::Syn, path, dice);
            }
        }
        Ok(Progress::Pending(self.packet.map_or(self.next_syn(), |(_, arrives)| arrives).min(end), failure))
    }

    fn next_syn(&self) -> Instant {
        self.started + Connection::next_syn(self.syns)
    }

    /// Sends a handshake packet. Returns its outcome and delay if the network loses it, or if the receiver is down.
    fn send(&mut self, packet: Packet, path: &Path<'_>, dice: &mut Dice) -> Option<(Fate, Duration)> {
        let delay = path.delay(dice);
        if !path.passes(dice) {
            return (!path.is_closed()).then_some((Fate::Lost, delay));
        }
        self.packet = Some((packet, path.now + delay));
        (!path.receiver.is_up).then_some((Fate::Down, delay))
    }
}
