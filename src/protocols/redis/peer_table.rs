//! Each node's table of all nodes, with the flags, role and epoch that `CLUSTER NODES` lists.

use super::node_set::NodeSet;
use crate::kit::views::Views;
use crate::protocol::{Belief, NodeId};
use std::rc::Rc;

/// An entry in a node table: one node's view of a peer, or of itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PeerEntry {
    /// `Suspect` stands for PFAIL, and `Dead` for FAIL.
    pub belief: Belief,
    /// Distinguishes the node IDs that the machine has had. It is 0 for the original one.
    pub birth: u8,
    /// The node number of this node's master, or 0 if it is a master.
    pub(super) master: u16,
    /// The highest config epoch seen for this node or, if it is a replica, for its master.
    pub epoch: u32,
}

impl PeerEntry {
    /// Returns the entry of a healthy master.
    pub fn well(birth: u8, epoch: u32) -> Self {
        Self { belief: Belief::Alive, birth, master: 0, epoch }
    }

    /// Returns this node's master, or `NOBODY` if it is a master.
    pub fn master(self) -> NodeId {
        NodeId::new(u32::from(self.master))
    }

    pub fn is_master(self) -> bool {
        self.master == 0
    }

    /// Returns a copy whose master is `master`. With `NOBODY`, the copy is a master.
    pub fn under(self, master: NodeId) -> Self {
        Self { master: master.number() as u16, ..self }
    }
}

impl From<PeerEntry> for Belief {
    fn from(peer_entry: PeerEntry) -> Self {
        peer_entry.belief
    }
}

impl From<PeerEntry> for u32 {
    fn from(peer_entry: PeerEntry) -> Self {
        (peer_entry.epoch << 12 | Self::from(peer_entry.master))
            ^ (peer_entry.belief as Self) << 29
            ^ Self::from(peer_entry.birth) << 21
    }
}

/// The flags in one node's table, as bit sets. Each ping looks up hundreds, which are scattered in memory in [`Views`].
#[derive(Clone, Debug, Default)]
pub struct Flags {
    pub known: NodeSet,
    /// The nodes flagged PFAIL. `failed` holds those marked FAIL.
    pub suspected: NodeSet,
    pub failed: NodeSet,
    /// The nodes whose ID is not their machine's original one.
    pub reborn: NodeSet,
    /// Counts changes to the node table.
    pub changes: u32,
}

/// The node tables of all nodes.
#[derive(Clone, Debug, Default)]
pub struct PeerTable {
    views: Views<PeerEntry>,
    /// The flags of each node's table, indexed by the node that owns the table.
    flags: Vec<Flags>,
    /// The last `nodes.conf` saved. Nodes that crash together usually have equal tables, and share this copy.
    saved: Rc<[PeerEntry]>,
}

impl PeerTable {
    /// Creates tables for `nodes` nodes. The first `present` know each other, with the entries that `peer_entry`
    /// returns.
    pub fn new(nodes: u32, present: u32, peer_entry: impl Fn(NodeId) -> PeerEntry) -> Self {
        let mut views = Views::default();
        views.init_each(nodes, present, peer_entry);
        let known = (1..=present).map(NodeId::new).collect();
        let mut flags = vec![Flags { known, ..Flags::default() }; present as usize];
        flags.resize(nodes as usize, Flags::default());
        Self { views, flags, saved: Rc::default() }
    }

    /// Adds a node that knows nobody, and that nobody knows.
    pub fn add_node(&mut self) {
        self.views.add_node();
        self.flags.push(Flags::default());
    }

    /// Returns the table entries for all pairs of nodes.
    pub fn views(&self) -> &Views<PeerEntry> {
        &self.views
    }

    /// Returns the flags in `observer`'s table.
    pub fn flags(&self, observer: NodeId) -> &Flags {
        &self.flags[observer.index()]
    }

    /// Sets `observer`'s table entry for `subject`.
    pub fn set(&mut self, observer: NodeId, subject: NodeId, peer_entry: PeerEntry) {
        self.views.set(observer, subject, peer_entry);
        let flags = &mut self.flags[observer.index()];
        flags.known.set(subject, peer_entry.belief != Belief::Unknown);
        flags.suspected.set(subject, peer_entry.belief == Belief::Suspect);
        flags.failed.set(subject, peer_entry.belief == Belief::Dead);
        flags.reborn.set(subject, peer_entry.birth > 0);
        flags.changes = flags.changes.wrapping_add(1);
    }

    /// Clears the table of `observer`, whose process has ended, and returns its contents as `nodes.conf`.
    pub fn save(&mut self, observer: NodeId) -> Rc<[PeerEntry]> {
        let all = self.views.all(observer);
        if *all != *self.saved {
            self.saved = all.into();
        }
        self.views.forget(observer);
        self.flags[observer.index()] = Flags::default();
        self.saved.clone()
    }

    /// Compacts `observer`'s table after it has been restored from `nodes.conf`. See [`Views::gather`].
    pub fn gather(&mut self, observer: NodeId) {
        self.views.gather(observer);
    }

    /// Returns the approximate heap size in bytes.
    pub fn size(&self) -> usize {
        self.views.size() + size_of_val(&*self.flags)
    }
}
