//! TCP: messages arrive in order, late, or not at all once their connection closes.
//!
//! Every packet of a connection meets the same network, through a [`Path`]. Where that cannot go wrong, a message takes
//! one network delay and only its order and its [`Ticket`] are kept. Otherwise it joins the [`Stream`] of its
//! connection, which is forgotten once it is idle and its timeout is back to normal. So memory follows the messages in
//! flight, the recent stalls and the connections that have been closed. `docs/tcp.md` lists what is left out.
//!
//! Nothing here is generic, so it is compiled once; [`streams`](super::streams) connects it to a simulation.

mod connections;
mod format5;
mod handshake;
mod path;
mod pool;
mod sockets;
mod stream;
mod table;
mod times;

use super::network::{Model, Network};
use crate::observe::{Attempt, Flight, Stall};
use crate::protocol::{Connection, Lifetime, NodeId, Wire};
use crate::time::Instant;
use connections::Exit;
pub(super) use connections::Ticket;
pub(super) use path::{Path, Process};
use pool::StreamPool;
use sockets::Sockets;
use std::collections::BTreeMap;
use std::rc::Rc;
pub(super) use stream::{MAX_RTO, MIN_RTO};
use stream::{Peer, SEGMENT_BYTES, Stream};
use table::{Entry, Position, StreamTable};
use times::StreamTimes;

/// The IP and TCP headers of a segment, which are all there is to an acknowledgment.
const HEADER_BYTES: u32 = 52;

/// One direction of a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct StreamId {
    pub from: NodeId,
    pub to: NodeId,
    channel: u8,
    /// Whether it leads from the end that accepted the connection. On a shared one, from the higher node.
    is_reply: bool,
    /// Tells single-use connections apart; 0 for a persistent one.
    serial: u32,
}

impl StreamId {
    pub fn opposite(self) -> Self {
        Self { from: self.to, to: self.from, is_reply: !self.is_reply, ..self }
    }

    /// Packs a persistent stream and the low bits of its socket into a number other than 0. Node numbers have at most
    /// 20 bits.
    fn key(self, socket: u32) -> u64 {
        let nodes = u64::from(self.from.number()) << 20 | u64::from(self.to.number());
        nodes << 24 | u64::from(self.channel) << 16 | u64::from(self.is_reply) << 15 | u64::from(socket & 0x7fff)
    }
}

/// What TCP asks of the simulation. A letter is named by its slot.
#[derive(Clone, Copy, Debug)]
pub(super) enum Output {
    /// Segments of a letter leave.
    Transmit(u32, Flight, Attempt),
    /// A node causes this many bytes of traffic that belong to no undelivered letter.
    Overhead(NodeId, u32),
    /// The receiving process gets the letter then.
    Deliver(u32, Instant),
    /// The letter is lost with its connection.
    Discard(u32, Loss),
    /// Call [`Tcp::wake`] then.
    Wake(StreamId, Instant),
    /// The first node's persistent connection to the second has timed out.
    TimedOut(NodeId, NodeId),
    /// The first node has learned that its connection to the second was refused or reset.
    Refused(NodeId, NodeId),
}

/// Why a connection has closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Closed {
    TimedOut,
    Reset,
    /// The process has closed it, or has ended.
    Locally,
}

/// How far a message had come when its connection closed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Loss {
    pub reason: Closed,
    /// Whether all its segments had got through. It was waiting behind another, or was too late.
    pub was_complete: bool,
    /// Whether it had waited at a closed link.
    pub was_held: bool,
    /// Whether the observer has seen an attempt.
    pub was_attempted: bool,
}

/// A message for [`Tcp::write`].
pub(super) struct Write {
    pub letter: u32,
    pub flight: Flight,
    pub payload: u32,
    /// When it has passed the sender's link.
    pub leaves: Instant,
    pub connection: Connection,
}

/// All connections of a run.
#[derive(Clone, Default)]
pub(super) struct Tcp {
    pub model: Model,
    /// The latest scheduled arrival, which keeps messages in order when their delays differ.
    order: StreamTimes<()>,
    /// Under Nagle's algorithm: when the latest segments are acknowledged, and their round trip in microseconds.
    unacknowledged: StreamTimes<u32>,
    /// Each stream with data outstanding.
    streams: StreamTable,
    pool: StreamPool,
    /// The sum of [`Stream::queued`].
    queued: u64,
    sockets: Sockets,
    /// By slot, the connection of each letter that is on its way.
    tickets: Vec<Ticket>,
    /// The sender and the connection of the message that is being handled.
    request: Option<(NodeId, Ticket)>,
    /// By node and life.
    exits: BTreeMap<(NodeId, u16), Exit>,
    /// A copy of the network that all exits share until the next command.
    snapshot: Option<Rc<Network>>,
    serial: u32,
    /// Letters that `drop` commands have delayed, and each later arrival time. They are queued again for each in turn,
    /// which keeps them in order.
    pub postponed: BTreeMap<u32, Vec<Instant>>,
    pub outputs: Vec<Output>,
}

impl Tcp {
    /// Creates the connections of a run in which the first `present` nodes start at time zero.
    pub fn new(model: Model, present: u32) -> Self {
        Self { model, sockets: Sockets::new(present), ..Self::default() }
    }

    /// Returns the persistent stream from one node to another.
    #[inline]
    pub fn stream_id(&self, from: NodeId, to: NodeId, connection: &Connection) -> StreamId {
        let is_reply = if connection.is_shared && self.model == Model::Full { from > to } else { connection.is_reply };
        StreamId { from, to, channel: connection.channel, is_reply, serial: 0 }
    }

    /// Gives a single-use connection a stream of its own.
    fn with_serial(&mut self, id: StreamId, connection: &Connection) -> StreamId {
        if connection.lifetime != Lifetime::SingleUse {
            return id;
        }
        self.serial = self.serial % u32::MAX + 1;
        StreamId { serial: self.serial, ..id }
    }

    /// Returns the bytes of the acknowledgments for a message: one for every two segments (RFC 5681, section 4.2).
    pub fn ack_bytes(wire: Wire, connection: &Connection) -> u32 {
        match connection.lifetime {
            Lifetime::Persistent => HEADER_BYTES * wire.payload.div_ceil(2 * SEGMENT_BYTES).max(1),
            Lifetime::SingleUse | Lifetime::ControlSegment => 0,
        }
    }

    /// Returns whether a persistent stream has data outstanding, which a new message must wait behind.
    #[inline]
    pub fn is_busy(&self, id: StreamId) -> bool {
        self.streams.find(id).is_some_and(|position| self.streams[position].stream.is_some())
    }

    /// Schedules an arrival on a persistent stream: at `earliest`, unless that would overtake another on its socket.
    pub fn in_order(&mut self, id: StreamId, socket: u32, now: Instant, earliest: Instant) -> Instant {
        let (latest, ()) = self.order.of(id, socket, now);
        *latest = earliest.max(*latest);
        *latest
    }

    /// Adds a message to a stream, which `open` creates if there is none.
    fn enqueue(&mut self, id: StreamId, write: &Write, path: &Path<'_>, open: impl FnOnce() -> Stream) {
        let position = self.streams.find_or_insert(id);
        let stream = self.streams[position].stream.get_or_insert_with(|| self.pool.allocate(open()));
        self.queued -= stream.queued();
        stream.write(write);
        self.queued += stream.queued();
        self.run(id, position, path);
    }

    /// Answers an [`Output::Wake`], unless a later one has replaced it.
    pub fn wake(&mut self, id: StreamId, path: &Path<'_>) {
        if let Some(position) = self.streams.find(id).filter(|position| self.streams[*position].wake == path.now) {
            self.run(id, position, path);
        }
    }

    fn run(&mut self, id: StreamId, position: Position, path: &Path<'_>) {
        // It is taken out, so that the rest of `self` can be used meanwhile. That moves no entry of this sender.
        let Some(mut stream) = self.streams[position].stream.take() else {
            self.streams.remove(position);
            return;
        };
        let (now, first) = (path.now, self.outputs.len());
        self.queued -= stream.queued();
        let next = self.advance(id, &mut stream, path);
        self.queued += stream.queued();
        let (connection, ticket) = (stream.connection, stream.ticket);
        for index in first..self.outputs.len() {
            if let Output::Deliver(letter, at) = self.outputs[index] {
                let at = if id.serial == 0 { self.in_order(id, ticket.socket, now, at) } else { at };
                self.outputs[index] = Output::Deliver(letter, at);
                self.issue(letter, ticket);
            }
        }
        let Entry { stream: place, wake, .. } = &mut self.streams[position];
        *place = Some(stream);
        match next {
            Ok(Some(next)) if next == *wake && next > now => {}
            Ok(Some(Instant::NEVER)) => *wake = Instant::NEVER,
            Ok(Some(next)) => {
                *wake = next.max(now);
                self.outputs.push(Output::Wake(id, *wake));
            }
            Ok(None) => self.pool.release(self.streams.remove(position)),
            Err(_) if self.model != Model::Full => self.time_out_format_5(id, &connection, now),
            Err(reason) => {
                self.discard_at(position, reason);
                self.abort(&ticket, path, reason);
            }
        }
    }

    /// Lets a stream do all that is due. Returns when more will be, or `None` if it can be forgotten.
    fn advance(&mut self, id: StreamId, stream: &mut Stream, path: &Path<'_>) -> Result<Option<Instant>, Closed> {
        let (is_full, was_dialing) = (self.model == Model::Full, stream.is_dialing());
        if let Some(retry) = stream.connect(path, is_full, &mut self.outputs)? {
            return Ok(Some(retry));
        }
        if is_full && was_dialing && id.serial == 0 {
            stream.ticket.socket = self.sockets.next_number();
            self.open(id, stream.ticket.socket, stream.ticket.to_life, path);
        }
        let peer = match is_full {
            true if self.is_received(&stream.ticket, path) => Peer::Listens,
            true => Peer::Resets,
            false => Peer::Format5,
        };
        stream.run(path, peer, &mut self.outputs)
    }

    fn discard(&mut self, id: StreamId, reason: Closed) {
        if let Some(position) = self.streams.find(id) {
            self.discard_at(position, reason);
        }
    }

    fn discard_at(&mut self, position: Position, reason: Closed) {
        if let Some(stream) = self.streams.remove(position) {
            self.queued -= stream.queued();
            stream.discard(reason, &mut self.outputs);
            self.pool.release(Some(stream));
        }
    }

    /// Returns the streams whose messages wait because of a closed link, or still wait for a resend after one.
    pub fn stalls(&self) -> impl Iterator<Item = Stall> {
        self.open_streams().filter_map(Stream::stall)
    }

    /// Returns the undelivered messages in the streams from one node to another, as the protocol sent them.
    pub fn undelivered(&self, from: NodeId, to: NodeId) -> impl Iterator<Item = &Flight> {
        let entries = self.streams.of_sender(from).filter(move |(id, _)| id.to == to);
        entries.filter_map(|(_, entry)| entry.stream.as_deref()).flat_map(Stream::flights)
    }

    fn open_streams(&self) -> impl Iterator<Item = &Stream> {
        self.streams.iter().filter_map(|(_, entry)| entry.stream.as_deref())
    }

    /// Returns the number of letters that wait in streams, or to be discarded. If a message that needs no stream finds
    /// its connection closed, the old letters are discarded only at the next TCP event. Digests count that moment.
    pub fn letters(&self) -> usize {
        let discarded = self.outputs.iter().filter(|output| matches!(output, Output::Discard(..))).count();
        discarded + self.open_streams().map(|stream| stream.flights().len()).sum::<usize>()
    }

    /// Returns roughly how many bytes a copy takes.
    pub fn size(&self) -> usize {
        let tables = self.order.size() + self.unacknowledged.size() + self.sockets.size() + size_of_val(&*self.tickets);
        tables + self.streams.size() + self.open_streams().map(Stream::size).sum::<usize>()
    }
}
