//! The narrative steps after a node is slowed down: who accuses it, and whom it accuses.

use super::NarrativeInput;
use super::incident::Incident;
use super::outline::Draft;
use crate::protocol::Belief;

impl NarrativeInput<'_> {
    /// Returns the first suspicion and the first verdict against a slow node, and the same against a healthy one.
    pub(super) fn blame(&self) -> Vec<Option<Draft<'_>>> {
        let first_accusation = |belief: Belief, is_slow: bool| {
            let is_wanted = |one: &&Incident| {
                let Some(accused) = one.subject.filter(|accused| self.world.is_up(*accused)) else { return false };
                let is_own_accusation = one.answer().is_some() && one.is_own_finding() && one.belief == Some(belief);
                is_own_accusation && self.world.is_slow(accused) == is_slow
            };
            self.window().find(is_wanted).map(|first| self.accusation(first))
        };
        vec![
            first_accusation(Belief::Suspect, true),
            first_accusation(Belief::Suspect, false),
            first_accusation(Belief::Dead, true),
            first_accusation(Belief::Dead, false),
        ]
    }
}
