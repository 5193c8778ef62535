//! A fast path that skips the delivery of redundant messages. It applies when nothing inspects the run before a known
//! deadline, as in a seek, a replay or a measurement.
//!
//! Most messages in an epidemic carry updates that their receivers already have. If the protocol declares that such a
//! message [changes nothing](Protocol::is_skippable), its delivery time does not matter. It is then counted and
//! recorded when it is sent, and is never stored, queued or handled.
//!
//! Only messages that arrive before the next command and before the end of the `advance` call are skipped. At those
//! times, and in the observer's samples, the run is the same as if every message had been delivered.
//! `tests/engine/fast_path.rs` checks this.

use crate::observe::{Flight, Observer};
use crate::protocol::{DeliveryResult, Knowledge, NodeId, Protocol};
use crate::sim::Simulation;
use crate::time::Instant;

/// The state of the optimization that skips the delivery of redundant messages: until when it applies, and to which
/// receivers.
#[derive(Clone, Default)]
pub(in crate::sim) struct RedundantSkipping {
    until: Option<Instant>,
    /// A bit set of the nodes known to be up and to have every update. Each command clears it.
    up_to_date: Vec<u64>,
}

impl RedundantSkipping {
    /// Forgets which nodes have every update. Call this for each command, since a command can change that.
    pub(in crate::sim) fn forget(&mut self) {
        self.up_to_date.clear();
    }

    #[inline(always)]
    pub(in crate::sim) fn is_up_to_date(&self, node: NodeId) -> bool {
        self.up_to_date.get(node.index() / 64).is_some_and(|bits| bits >> (node.index() % 64) & 1 == 1)
    }
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Allows skipping until `deadline`, before which nothing inspects the run and no command runs. `None` disables
    /// skipping.
    ///
    /// Skipping also stays off with the machine model, a round-based clock, or pending rare events or corruption.
    pub(in crate::sim) fn allow_skipping_until(&mut self, deadline: Option<Instant>) {
        let is_calm = self.machines.is_none() && self.rare_events.is_empty() && self.corrupting.is_empty();
        self.redundant.until = deadline.filter(|_| !cfg!(no_shortcuts) && is_calm && self.clock.period().is_none());
    }

    /// Adds `node` to the set of up-to-date nodes if it now has every update. Call this after delivering a message to
    /// it.
    #[inline(always)]
    pub(in crate::sim) fn mark_if_up_to_date(&mut self, node: NodeId) {
        if self.redundant.until.is_some() && !self.redundant.is_up_to_date(node) && self.knows_all(node) {
            self.redundant.up_to_date.resize(self.nodes.len().div_ceil(64), 0);
            self.redundant.up_to_date[node.index() / 64] |= 1 << (node.index() % 64);
        }
    }

    fn knows_all(&self, node: NodeId) -> bool {
        self.tally.order().iter().rev().all(|update| self.knowledge(node, *update) != Knowledge::Susceptible)
    }

    /// Returns the time before which `message` must arrive at an up-to-date node to be skipped. Time zero means never.
    #[inline(always)]
    pub(in crate::sim) fn skip_before(&self, message: &P::Message) -> Instant {
        let until = self.redundant.until.filter(|_| self.protocol.is_skippable(message) && !self.tally.holds_unwritten);
        until.map_or(Instant::ZERO, |until| until.min(self.observer.skip_deadline()))
    }

    /// Counts a skipped message as if it had been delivered and found redundant.
    #[inline(always)]
    pub(in crate::sim) fn count_skipped(&mut self, flight: Flight) {
        self.tally.events += 1;
        self.tally.delivered += 1;
        self.tally.count_delivery(DeliveryResult::REDUNDANT);
        self.observer.on_skipped_send(flight);
    }
}
