//! What each node has of every other: flags, role and epoch, as `CLUSTER NODES` lists them.

use super::node_set::NodeSet;
use crate::kit::views::Views;
use crate::protocol::{Belief, NodeId};
use std::rc::Rc;

/// What one node has of another, and of itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Standing {
    /// Suspect is PFAIL, dead is FAIL.
    pub belief: Belief,
    /// Which of the identities that its machine has had.
    pub birth: u8,
    /// Whose replica it is, by number; 0 for a master.
    pub(super) master: u16,
    /// The newest epoch at which it, or its master, has claimed its slots.
    pub epoch: u32,
}

impl Standing {
    /// A master that is well.
    pub fn well(birth: u8, epoch: u32) -> Self {
        Self { belief: Belief::Alive, birth, master: 0, epoch }
    }

    /// Whose replica it is; nobody's, if it is a master.
    pub fn master(self) -> NodeId {
        NodeId::new(u32::from(self.master))
    }

    /// Whether it is a master.
    pub fn is_master(self) -> bool {
        self.master == 0
    }

    /// The same as a replica of `master`, or as a master.
    pub fn under(self, master: NodeId) -> Self {
        Self { master: master.number() as u16, ..self }
    }
}

impl From<Standing> for Belief {
    fn from(standing: Standing) -> Self {
        standing.belief
    }
}

impl From<Standing> for u32 {
    fn from(standing: Standing) -> Self {
        (standing.epoch << 12 | Self::from(standing.master))
            ^ (standing.belief as Self) << 29
            ^ Self::from(standing.birth) << 21
    }
}

/// One node's flags of all, as sets: a ping asks about hundreds, and in [`Views`] each of them lies somewhere else.
#[derive(Clone, Debug, Default)]
pub struct Flags {
    pub known: NodeSet,
    /// PFAIL and FAIL.
    pub suspected: NodeSet,
    pub failed: NodeSet,
    /// Who is not the node that its machine began as.
    pub reborn: NodeSet,
    /// How often anything that it has of a node has changed.
    pub changes: u32,
}

/// What all have of all.
#[derive(Clone, Debug, Default)]
pub struct Standings {
    views: Views<Standing>,
    /// By observer.
    flags: Vec<Flags>,
    /// The `nodes.conf` that was left behind last: those who die together mostly leave the same.
    saved: Rc<[Standing]>,
}

impl Standings {
    /// A cluster of `nodes`, in which the first `present` know each other and are well.
    pub fn new(nodes: u32, present: u32, standing: impl Fn(NodeId) -> Standing) -> Self {
        let mut views = Views::default();
        views.found_each(nodes, present, standing);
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

    /// Pair by pair.
    pub fn views(&self) -> &Views<Standing> {
        &self.views
    }

    /// Those of one observer.
    pub fn flags(&self, observer: NodeId) -> &Flags {
        &self.flags[observer.index()]
    }

    /// Writes down what `observer` has of `subject`.
    pub fn set(&mut self, observer: NodeId, subject: NodeId, standing: Standing) {
        self.views.set(observer, subject, standing);
        let flags = &mut self.flags[observer.index()];
        flags.known.set(subject, standing.belief != Belief::Unknown);
        flags.suspected.set(subject, standing.belief == Belief::Suspect);
        flags.failed.set(subject, standing.belief == Belief::Dead);
        flags.reborn.set(subject, standing.birth > 0);
        flags.changes = flags.changes.wrapping_add(1);
    }

    /// A process has ended; the answer is its `nodes.conf`.
    pub fn save(&mut self, observer: NodeId) -> Rc<[Standing]> {
        let all = self.views.all(observer);
        if *all != *self.saved {
            self.saved = all.into();
        }
        self.views.forget(observer);
        self.flags[observer.index()] = Flags::default();
        self.saved.clone()
    }

    /// A process has read its `nodes.conf`; see [`Views::gather`].
    pub fn gather(&mut self, observer: NodeId) {
        self.views.gather(observer);
    }

    /// Roughly how many bytes they take.
    pub fn size(&self) -> usize {
        self.views.size() + size_of_val(&*self.flags)
    }
}
