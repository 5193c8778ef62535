//! Each node's view of its persistent connections. The two ends can disagree until a packet tells one of a change.
//!
//! The nodes that run at time zero start out connected, so only sockets that have closed or opened since take memory.

use super::StreamId;
use crate::dice::mix;
use crate::protocol::NodeId;

/// One end of a persistent connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Socket {
    /// Distinguishes this connection from earlier and later ones. It increases whenever the socket is closed or opened.
    pub number: u32,
    /// The generation of the peer's process, or `None` if the socket is closed.
    pub peer: Option<u16>,
    /// Whether the socket still accepts incoming data. This stays `true` after a reset, because data that the peer sent
    /// before the reset arrives first.
    pub is_readable: bool,
}

impl Socket {
    pub fn open(number: u32, peer: u16) -> Self {
        Self { number, peer: Some(peer), is_readable: true }
    }
}

/// All sockets of a run. Each is identified by its outgoing stream.
#[derive(Clone, Default)]
pub(super) struct Sockets {
    /// The number of nodes that run at time zero.
    present: u32,
    /// The sockets that have changed since time zero, indexed by node.
    changed: Vec<SocketTable>,
    last_number: u32,
}

/// Packs a stream's receiver, channel and direction into a key. Node numbers have at most 20 bits.
fn key(id: StreamId) -> u32 {
    id.to.number() << 9 | u32::from(id.channel) << 1 | u32::from(id.is_reply)
}

/// One node's sockets by [`key`]. Every message looks one up at each end, so this is a hash table with linear probing.
#[derive(Clone, Default)]
struct SocketTable {
    /// The length is 0 or a power of two, and at most three quarters of the slots are in use.
    slots: Vec<Option<(u32, Socket)>>,
    used: usize,
}

impl SocketTable {
    /// Returns the index of the slot that holds `key`, or of the free slot where it would be inserted.
    #[inline]
    fn position(&self, key: u32) -> usize {
        let mask = self.slots.len() - 1;
        let mut index = mix(key.into()) as usize & mask;
        while self.slots[index].is_some_and(|(other, _)| other != key) {
            index = (index + 1) & mask;
        }
        index
    }

    #[inline]
    fn get(&self, key: u32) -> Option<Socket> {
        if self.used == 0 { None } else { self.slots[self.position(key)].map(|(_, socket)| socket) }
    }

    fn insert(&mut self, key: u32, socket: Socket) {
        if 4 * self.used >= 3 * self.slots.len() {
            let larger = Self { slots: vec![None; (2 * self.slots.len()).max(4)], used: 0 };
            let old = std::mem::replace(self, larger);
            old.slots.into_iter().flatten().for_each(|(key, socket)| self.insert(key, socket));
        }
        let index = self.position(key);
        self.used += usize::from(self.slots[index].replace((key, socket)).is_none());
    }
}

impl Sockets {
    pub fn new(present: u32) -> Self {
        Self { present, ..Self::default() }
    }

    /// Returns the socket for stream `id`, or `None` if the sender's process, of generation `process_epoch`, has never
    /// had one.
    #[inline]
    pub fn get(&self, id: StreamId, process_epoch: u16) -> Option<Socket> {
        if let Some(socket) = self.changed.get(id.from.index()).and_then(|row| row.get(key(id))) {
            return Some(socket);
        }
        let is_original = process_epoch == 0 && id.from.number().max(id.to.number()) <= self.present;
        is_original.then_some(Socket::open(0, 0))
    }

    /// Returns a fresh connection number.
    pub fn next_number(&mut self) -> u32 {
        self.last_number = self.last_number.wrapping_add(1);
        self.last_number
    }

    pub fn set(&mut self, id: StreamId, socket: Socket) {
        if self.changed.len() <= id.from.index() {
            self.changed.resize(id.from.index() + 1, SocketTable::default());
        }
        self.changed[id.from.index()].insert(key(id), socket);
    }

    /// Removes all sockets of a node whose process has stopped.
    pub fn clear(&mut self, node: NodeId) {
        if let Some(row) = self.changed.get_mut(node.index()) {
            *row = SocketTable::default();
        }
    }

    /// Returns the size of a clone, in bytes.
    pub fn size(&self) -> usize {
        self.changed.iter().map(|row| size_of_val(row) + size_of_val(&*row.slots)).sum()
    }
}
