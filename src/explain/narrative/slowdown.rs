//! The narrative steps after a node is slowed down: who accuses it, and whom it accuses.

use super::incident::{Incident, IncidentKind};
use super::outline::Draft;
use super::{NarrativeInput, NarrativeStepId};
use crate::explain::output::{NodeAnswer, QuestionAction, Waiting};
use crate::protocol::Belief;

impl NarrativeInput<'_> {
    /// Returns whether the action was a slowdown, or ended one while another node stays slow.
    pub(super) fn has_slow_node(&self) -> bool {
        self.question.waiting == Some(Waiting::FalseAlarm) && self.question.action != QuestionAction::Cut
    }

    /// Returns the first suspicion and the first verdict against a slow node, and the same against a healthy one.
    pub(super) fn blame(&self) -> Vec<Option<Draft<'_>>> {
        let first_accusation = |belief: Belief, is_slow: bool| {
            let is_wanted = |one: &&Incident| {
                let Some(accused) = one.subject.filter(|accused| self.world.is_up(*accused)) else { return false };
                let is_own_accusation = one.answer().is_some() && one.is_own_finding() && one.belief == Some(belief);
                is_own_accusation && self.world.is_slow(accused) == is_slow
            };
            let first = self.window().find(is_wanted)?;
            // Without suspicion, a failed probe is the verdict.
            let has_expired =
                matches!(first.what, IncidentKind::Answer { old: NodeAnswer::Doubt, new: NodeAnswer::No });
            Some(if has_expired { Draft::of(NarrativeStepId::SuspicionExpired, first) } else { self.accusation(first) })
        };
        vec![
            first_accusation(Belief::Suspect, true),
            first_accusation(Belief::Suspect, false),
            first_accusation(Belief::Dead, true),
            first_accusation(Belief::Dead, false),
        ]
    }
}
