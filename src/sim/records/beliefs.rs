//! Updates the failure detection metrics as nodes change their views of the membership.

use crate::observe::Observer;
use crate::protocol::{Belief, NodeId, Protocol};
use crate::sim::Simulation;

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Records that a running node has assigned the status `belief` to `subject`.
    #[inline]
    pub(in crate::sim) fn note_belief(&mut self, subject: NodeId, belief: Belief) {
        // Ask the crash list before the node itself whether `subject` is down. Most subjects have crashed, and the list
        // stays in the CPU cache while nodes do not.
        let has_crashed = self.tally.detection.is_down(subject);
        if has_crashed && self.recount_beliefs(subject) {
            self.tally.outage.on_status_change(belief, self.now);
        } else {
            self.tally.on_status_change(subject, belief, !has_crashed && self.is_up(subject), self.now);
        }
    }

    /// Recounts how many nodes have detected each crash. Call this when `node` stops or starts, since only the views of
    /// running nodes count.
    pub(in crate::sim) fn recount_crashes(&mut self, node: NodeId) {
        if self.protocol.status_counts(&self.commons, node).is_none() {
            return;
        }
        for index in 0..self.tally.detection.crashes().len() {
            let crash = &self.tally.detection.crashes()[index];
            if crash.is_still_down {
                self.recount_beliefs(crash.node);
            }
        }
    }

    /// Recounts how many nodes have detected the crash of `crashed`. Returns `false` if the protocol keeps no status
    /// counts.
    #[inline]
    fn recount_beliefs(&mut self, crashed: NodeId) -> bool {
        let Some(status_counts) = self.protocol.status_counts(&self.commons, crashed) else { return false };
        let [suspect, dead, left] =
            [Belief::Suspect, Belief::Dead, Belief::Left].map(|belief| status_counts.of(belief));
        let mut unaware: u32 = Belief::MEMBER.iter().map(|belief| status_counts.of(*belief)).sum();
        if let Some(monitors) = self.live_monitors(crashed) {
            self.tally.detection.set_watched(crashed, monitors > 0 || self.tally.up == 0);
            unaware = unaware.saturating_sub(self.tally.up.saturating_sub(monitors));
        }
        self.tally.detection.recount(crashed, dead + left, unaware, self.tally.up, self.now);
        for (belief, count) in [(Belief::Suspect, suspect), (Belief::Dead, dead)] {
            if count > 0 {
                self.tally.outage.on_status_change(belief, self.now);
            }
        }
        true
    }

    /// Returns the number of live neighbors of `crashed`, or `None` unless the protocol's nodes monitor only neighbors.
    fn live_monitors(&self, crashed: NodeId) -> Option<u32> {
        // Test whether the protocol monitors nodes other than neighbors, by asking about a node and itself: no node is
        // its own neighbor.
        if self.protocol.reporter().monitors(crashed, crashed, self.topology()) {
            return None;
        }
        Some(self.topology().neighbours(crashed).filter(|node| self.is_up(*node)).count() as u32)
    }
}
