//! The legacy `tcp resend` model, which lets scenario format 5 replay to its saved digests.
//!
//! It uses the same [`Stream`] as the current model, but only for packet loss. A handshake takes no time,
//! acknowledgments and resets cross blocked links, and a connection survives the exit of its peer's process.

use super::handshake::{Dial, Progress};
use super::stream::{MAX_RTO, Stream};
use super::{Closed, ConnectionHandle, Output, Path, StreamId, Tcp, Write};
use crate::dice::Dice;
use crate::observe::Fate;
use crate::protocol::{Connection, NodeId};
use crate::sim::network::Network;
use crate::time::Instant;

impl Dial {
    /// Advances a handshake under the legacy TCP model of scenario format 5. Compare [`Dial::run`].
    pub(super) fn run_format_5(
        &mut self,
        connection: &Connection,
        path: &Path<'_>,
        dice: &mut Dice,
    ) -> Result<Progress, Closed> {
        let Some(timeout) = connection.connect_timeout else { return Ok(Progress::Open(0)) };
        if self.started + timeout <= path.now {
            *self = Self::new(path.now + connection.redial.ok_or(Closed::TimedOut)?);
        }
        let mut failure = None;
        if self.started + Connection::next_syn(self.syns) <= path.now {
            let delay = path.delay(dice);
            if path.passes(dice) && path.passes(dice) {
                return Ok(Progress::Open(0));
            }
            self.syns = self.syns.saturating_add(1);
            failure = Some((Fate::Lost, delay));
        }
        Ok(Progress::Pending(self.started + Connection::next_syn(self.syns).min(timeout), failure))
    }
}

impl Tcp {
    /// Appends a message to its stream under the legacy TCP model of scenario format 5. Compare [`Tcp::write`].
    pub fn write_format_5(&mut self, write: &Write, path: &Path<'_>, dice: Dice) {
        let connection = Connection { deadline_excludes_opening: false, ..write.connection };
        let id = self.with_serial(self.stream_id(path.from, path.to, &connection), &connection);
        let is_open = connection.is_reply
            || connection.connect_timeout.is_none()
            || id.serial == 0 && self.streams.find(id).is_none();
        let open = || Stream::new(connection, ConnectionHandle::new(id, &connection, path), is_open, path.now, dice);
        self.enqueue(id, write, path, open);
    }

    /// The legacy form of [`Tcp::disconnect`]. Does nothing if the connection is idle and the network has no loss.
    pub fn disconnect_format_5(
        &mut self,
        node: NodeId,
        peer: NodeId,
        connection: &Connection,
        network: &Network,
        now: Instant,
    ) {
        let id = self.stream_id(node, peer, connection);
        if network.is_lossy() || self.is_busy(id) || self.is_busy(id.opposite()) {
            self.close_format_5(id, connection, now);
        }
    }

    /// Closes a persistent connection in both directions. After [`MAX_RTO`] without traffic, it counts as open again.
    fn close_format_5(&mut self, id: StreamId, connection: &Connection, now: Instant) {
        self.discard(id, Closed::Locally);
        self.discard(id.opposite(), Closed::Locally);
        if connection.connect_timeout.is_some() {
            let opener = if id.is_reply { id.opposite() } else { id };
            let position = self.streams.find_or_insert(opener);
            self.streams[position].wake = now + MAX_RTO;
            self.outputs.push(Output::Wake(opener, now + MAX_RTO));
        }
    }

    pub(super) fn time_out_format_5(&mut self, id: StreamId, connection: &Connection, now: Instant) {
        if id.serial == 0 {
            self.close_format_5(id, connection, now);
            self.outputs.push(Output::TimedOut(id.from, id.to));
        } else {
            self.discard(id, Closed::TimedOut);
        }
    }

    /// Discards the streams from and to a node whose process has stopped. Returns the nodes that were sending to it.
    pub fn crash_format_5(&mut self, node: NodeId) -> Vec<NodeId> {
        let ended: Vec<_> =
            self.streams.iter().map(|(id, _)| id).filter(|id| id.from == node || id.to == node).collect();
        let senders = ended.iter().filter(|id| id.to == node && self.is_busy(**id)).map(|id| id.from).collect();
        ended.into_iter().for_each(|id| self.discard(id, Closed::Locally));
        senders
    }
}
