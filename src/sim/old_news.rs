//! A short cut for runs that nobody watches until they have come to a given moment: a jump in time, a replay, a measurement.
//!
//! Nearly all messages of an epidemic tell their targets what these know. Where the protocol says that such a message [changes
//! nothing](Protocol::merely_tells), it does not matter when it is handled: so it is counted and recorded as it leaves, and needs no letter, no
//! event and no look at its target. That holds for what arrives before the next command and the end of the call.
//! At each of these, and in the observer's samples, all is as if every message had travelled; `tests/engine/sprint.rs` compares the two.

use super::Simulation;
use crate::observe::{Effectiveness, Flight, Observer};
use crate::protocol::{Knowledge, NodeId, Protocol};
use crate::time::Instant;

/// Until when old news need not travel, and to whom.
#[derive(Clone, Default)]
pub(super) struct OldNews {
    until: Option<Instant>,
    /// A bit for each node that was found, since the last command, to run and to know all that there is.
    sated: Vec<u64>,
}

impl OldNews {
    /// A command may change anything.
    pub(super) fn forget(&mut self) {
        self.sated.clear();
    }

    #[inline(always)]
    pub(super) fn is_sated(&self, node: NodeId) -> bool {
        self.sated.get(node.index() / 64).is_some_and(|bits| bits >> (node.index() % 64) & 1 == 1)
    }
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// From now on nobody looks and no command acts before `deadline`; without one, somebody may at any time.
    pub(super) fn unwatched_until(&mut self, deadline: Option<Instant>) {
        let is_calm = self.machines.is_none() && self.errands.is_empty() && self.corrupting.is_empty();
        self.old_news.until = deadline.filter(|_| !cfg!(no_shortcuts) && is_calm && self.clock.period().is_none());
    }

    /// Notes whether a node that has just been told something knows all now.
    #[inline(always)]
    pub(super) fn note_sated(&mut self, node: NodeId) {
        if self.old_news.until.is_some() && !self.old_news.is_sated(node) && self.knows_all(node) {
            self.old_news.sated.resize(self.nodes.len().div_ceil(64), 0);
            self.old_news.sated[node.index() / 64] |= 1 << (node.index() % 64);
        }
    }

    fn knows_all(&self, node: NodeId) -> bool {
        self.tally.order().iter().rev().all(|update| self.knowledge(node, *update) != Knowledge::Susceptible)
    }

    /// Before when a message must arrive, at a node that knows all, to be counted now.
    #[inline(always)]
    pub(super) fn spared_before(&self, message: &P::Message) -> Instant {
        let until = self.old_news.until.filter(|_| self.protocol.merely_tells(message) && !self.tally.holds_unwritten);
        until.map_or(Instant::ZERO, |until| until.min(self.observer.foresight()))
    }

    /// Counts what its arrival would.
    #[inline(always)]
    pub(super) fn count_old_news(&mut self, flight: Flight) {
        self.tally.events += 1;
        self.tally.delivered += 1;
        self.tally.told(Effectiveness::REDUNDANT);
        self.observer.sent_in_vain(flight);
    }
}
