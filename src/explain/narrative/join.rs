//! The steps after a node is added to a cluster that keeps a list of members.

use super::outline::Draft;
use super::{ArrowRole, NarrativeArrow, NarrativeInput, NarrativeStepId as Id};
use crate::explain::output::{JoinCommit, Newcomer, NodeAnswer, StepId};
use crate::explain::track::introductions::Introduction;
use crate::observe::Fate;
use crate::protocol::NodeId;

/// Returns the message of an introduction.
pub(super) fn arrow_of(introduction: &Introduction) -> Option<NarrativeArrow> {
    let arrow = NarrativeArrow::delivered(&introduction.trigger, introduction.node, introduction.at)?;
    Some(NarrativeArrow {
        role: ArrowRole::Cause,
        answer: Some(NodeAnswer::Yes),
        subject: Some(introduction.subject),
        step: Some(Id::Introduced),
        ..arrow
    })
}

/// Returns the step in which the new `node` hears from the claimant that its join is committed.
fn committed<'a>(node: NodeId, JoinCommit { claimant, kind, sent, arrives, .. }: JoinCommit) -> Draft<'a> {
    let mut draft = Draft::at(Id::Committed, arrives, node);
    draft.step.from = claimant;
    draft.step.kind = Some(kind);
    draft.lead_ups.push(NarrativeArrow {
        step: Some(Id::Committed),
        ..NarrativeArrow::new(claimant, node, kind, [sent, arrives], Fate::Arrives)
    });
    draft
}

impl NarrativeInput<'_> {
    /// Returns the steps in which the first member, and then another, marks the new node alive.
    fn sightings(&self, newcomer: Newcomer) -> [Option<Draft<'_>>; 2] {
        let first = self.milestone(StepId::SeenAlive);
        // A member may probe the new node before it marks it alive.
        let introduction =
            self.deliveries().filter(|one| first.is_some_and(|first| first.at < one.at)).find_map(|one| {
                let is_secondhand = one.message().is_some_and(|(from, _)| from != newcomer.node);
                (is_secondhand || self.world.ring().is_some()).then(|| Draft::of(Id::Introduced, one))
            });
        [first.map(|first| Draft::of(Id::Admitted, first)), introduction]
    }

    /// Returns the steps in which the first member hears from the new node, and the first hears of it from another.
    fn first_introductions(&self, newcomer: Newcomer) -> [Option<Draft<'_>>; 2] {
        [(Id::Announced, true), (Id::Introduced, false)].map(|(id, is_direct)| {
            let arrow = self.introductions.iter().find(|arrow| (arrow.from == newcomer.node) == is_direct)?;
            let mut draft = Draft::at(id, arrow.arrives, arrow.to);
            draft.step.from = arrow.from;
            draft.step.peer = newcomer.node;
            draft.step.kind = Some(arrow.kind);
            draft.lead_ups.push(NarrativeArrow { role: ArrowRole::LeadUp, answer: None, step: None, ..arrow.clone() });
            Some(draft)
        })
    }

    pub(super) fn join(&self, newcomer: Newcomer) -> Vec<Option<Draft<'_>>> {
        let [first, second] =
            if self.introductions.is_empty() { self.sightings(newcomer) } else { self.first_introductions(newcomer) };
        let is_staged = self.world.membership_changes(newcomer.contact).pending_leave(newcomer.node).is_some();
        let own_commit = newcomer.commit.map(|commit| committed(newcomer.node, commit));
        // Another node's commit can include this join, and the share may have to wait for earlier transfers.
        let commit = newcomer.replied_at.filter(|_| is_staged && newcomer.ring_since.is_some());
        vec![
            first,
            second,
            own_commit.or(commit.map(|at| Draft::at(Id::Committed, at, newcomer.node))),
            newcomer.ring_since.map(|at| Draft::at(Id::TookRanges, at, newcomer.node)),
        ]
    }
}
