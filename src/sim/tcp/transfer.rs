//! One message on a connection of its own, outside a simulation. It goes through the same [`Stream`] as in one.

use super::stream::{Peer, Stream};
use super::{ConnectionHandle, Output, Path, Process, StreamId, Write};
use crate::dice::Dice;
use crate::observe::flights::Marks;
use crate::observe::{Fate, Flight};
use crate::protocol::{Connection, NodeId};
use crate::sim::network::Network;
use crate::time::Instant;

/// Both ends count as running. Whether the receiver really is shows when the message is delivered.
const RUNNING: Process = Process { process_epoch: 0, is_up: true, is_paused: false };

/// A message that TCP has yet to get through.
pub(in crate::sim) struct Transfer {
    from: NodeId,
    to: NodeId,
    stream: Stream,
}

/// The result of advancing a [`Transfer`].
pub(in crate::sim) enum Step {
    /// The transfer must be advanced again at exactly this time.
    Waits(Instant),
    /// The message arrives at this time.
    Arrives(Instant),
    /// The connection has timed out, and the message is lost.
    TimedOut,
}

impl Transfer {
    /// Starts to send `payload` bytes on a single-use `connection`, which closes at `closes` at the latest. A request
    /// begins with a handshake, and a reply does not.
    pub fn new(
        network: &Network,
        now: Instant,
        (from, to): (NodeId, NodeId),
        (connection, payload): (Connection, u32),
        closes: Instant,
        dice: Dice,
    ) -> Self {
        let path = Path { network, now, from, to, sender: RUNNING, receiver: RUNNING };
        let id = StreamId { from, to, channel: connection.channel, is_reply: connection.is_reply, serial: 1 };
        let mut handle = ConnectionHandle::new(id, &connection, &path);
        handle.deadline = closes;
        handle.start_deadline(&connection, now);
        let mut stream = Stream::new(connection, handle, connection.is_reply, now, dice);
        let marks = Marks::leaving(false);
        let flight = Flight { sent: now, arrives: now, from, to, bytes: payload, kind: 0, fate: Fate::Arrives, marks };
        stream.write(&Write { slot: 0, flight, payload, leaves: now, connection });
        Self { from, to, stream }
    }

    /// Sends the packets that are due at `now`.
    pub fn advance(&mut self, network: &Network, now: Instant) -> Step {
        let path = Path { network, now, from: self.from, to: self.to, sender: RUNNING, receiver: RUNNING };
        let mut outputs = Vec::new();
        let next = match self.stream.connect(&path, &mut outputs) {
            Ok(None) => self.stream.run(&path, Peer::Listens, &mut outputs),
            dialing => dialing,
        };
        for output in outputs {
            if let Output::Deliver(_, at) = output {
                return Step::Arrives(at);
            }
        }
        match next {
            Ok(Some(at)) => Step::Waits(at.max(now)),
            Ok(None) | Err(_) => Step::TimedOut,
        }
    }

    pub fn is_dialing(&self) -> bool {
        self.stream.is_dialing()
    }

    /// Returns when the sender closes the connection, or `Instant::NEVER`.
    pub fn deadline(&self) -> Instant {
        self.stream.handle.deadline
    }
}
