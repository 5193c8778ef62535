//! Counts the nodes that lack an update that is meant for only some nodes. See [`Protocol::recipients`].

use crate::observe::Observer;
use crate::protocol::{Knowledge, NodeId, Protocol, Update};
use crate::sim::Simulation;

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Recounts the recipients that lack `newest` or an older version of it. Call this when a node learns or loses it.
    #[inline(always)]
    pub(in crate::sim) fn recount_versions(&mut self, newest: Update) {
        if self.protocol.recipients(newest).is_some() {
            self.recount_recipients(&|update| newest.covers(update));
        }
    }

    /// Recounts the live recipients that lack each update selected by `is_affected`. If none of an update's recipients
    /// is up, all live nodes count as its recipients.
    #[cold]
    pub(in crate::sim) fn recount_recipients(&mut self, is_affected: &dyn Fn(Update) -> bool) {
        let updates = self.tally.updates().iter().map(|entry| entry.update).filter(|update| is_affected(*update));
        let count = |update| {
            let mut live = self.protocol.recipients(update)?;
            live.retain(|node| self.is_up(*node));
            let lacks = |node: &&NodeId| self.knowledge(**node, update) == Knowledge::Susceptible;
            Some((update, (!live.is_empty()).then(|| live.iter().filter(lacks).count() as u32)))
        };
        for (update, lacking) in updates.filter_map(count).collect::<Vec<_>>() {
            self.tally.set_lacking(update, lacking, self.now);
        }
    }
}
