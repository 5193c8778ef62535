//! Keeps the detection figures in step with what the running nodes believe.

use super::Simulation;
use crate::observe::Observer;
use crate::protocol::{Belief, NodeId, Protocol};

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Records that a running node has changed its belief about `subject`.
    #[inline]
    pub(super) fn note_belief(&mut self, subject: NodeId, belief: Belief) {
        // Most subjects have crashed, and the list of crashes stays in the cache while their nodes do not.
        let has_crashed = self.tally.detection.is_down(subject);
        if has_crashed && self.recount_beliefs(subject) {
            self.tally.outage.believed(belief, self.now);
        } else {
            self.tally.believed(subject, belief, !has_crashed && self.is_up(subject), self.now);
        }
    }

    /// Recounts the beliefs about every crashed node, after `node` has stopped or started and so lost or gained its own.
    pub(super) fn recount_crashes(&mut self, node: NodeId) {
        if self.protocol.opinion(&self.commons, node).is_none() {
            return;
        }
        for index in 0..self.tally.detection.crashes().len() {
            let crash = &self.tally.detection.crashes()[index];
            if crash.lasts {
                self.recount_beliefs(crash.node);
            }
        }
    }

    /// Returns false if the protocol keeps no census.
    #[inline]
    fn recount_beliefs(&mut self, crashed: NodeId) -> bool {
        let Some(opinion) = self.protocol.opinion(&self.commons, crashed) else { return false };
        let [suspect, dead, left] = [Belief::Suspect, Belief::Dead, Belief::Left].map(|belief| opinion.of(belief));
        let mut unaware: u32 = Belief::MEMBER.iter().map(|belief| opinion.of(*belief)).sum();
        if let Some(monitors) = self.live_monitors(crashed) {
            self.tally.detection.set_watched(crashed, monitors > 0 || self.tally.up == 0);
            unaware = unaware.saturating_sub(self.tally.up.saturating_sub(monitors));
        }
        self.tally.detection.recount(crashed, dead + left, unaware, self.tally.up, self.now);
        for (belief, count) in [(Belief::Suspect, suspect), (Belief::Dead, dead)] {
            if count > 0 {
                self.tally.outage.believed(belief, self.now);
            }
        }
        true
    }

    /// Counts the live nodes that can notice a crash, in a protocol whose nodes monitor only their neighbors.
    fn live_monitors(&self, crashed: NodeId) -> Option<u32> {
        // No node is its own neighbor.
        if self.protocol.reporter().monitors(crashed, crashed, self.topology()) {
            return None;
        }
        Some(self.topology().neighbours(crashed).filter(|node| self.is_up(*node)).count() as u32)
    }
}
