//! The steps after a node is added to a cluster that keeps a list of members.

use super::outline::Draft;
use super::{Case, NarrativeStepId as Id};
use crate::engine::reports::questions::report::{Newcomer, StepId};

impl Case<'_> {
    pub(super) fn join(&self, newcomer: Newcomer) -> Vec<Option<Draft<'_>>> {
        let first = self.milestone(StepId::SeenAlive);
        // A member may probe the new node before it marks it alive.
        let introduction = self.told().filter(|one| first.is_some_and(|first| first.at < one.at)).find_map(|one| {
            let is_secondhand = one.message().is_some_and(|(from, _)| from != newcomer.node);
            (is_secondhand || self.world.ring().is_some()).then(|| Draft::of(Id::Introduced, one))
        });
        let is_staged = self.world.pending_leave(newcomer.contact, newcomer.node).is_some();
        let commit = newcomer.replied_at.filter(|_| is_staged && newcomer.ring_since.is_some());
        vec![
            first.map(|first| Draft::of(Id::Admitted, first)),
            introduction,
            commit.map(|at| Draft::at(Id::Committed, at, newcomer.node)),
            newcomer.ring_since.map(|at| Draft::at(Id::TookRanges, at, newcomer.node)),
        ]
    }
}
