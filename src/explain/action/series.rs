//! Merges consecutive kills, or consecutive restarts, so that they are tracked as one action.

use super::spec::{QuestionSpec, Series};
use crate::explain::model::goal::Goal;
use crate::explain::output::{
    ActionQuestion, QuestionAction as Action, QuestionState, QuestionStep, SeriesCommand, StepId,
};
use crate::protocol::{Belief, NodeId, Note};
use crate::sim::query::World;
use crate::sim::query::predicates::is_master;
use crate::time::micros;

/// The maximum number of affected nodes for which events such as the first suspicion are recorded separately.
const MAX_FOLLOWED_SUBJECTS: usize = 24;

/// Returns whether another command of the same kind at time `now` would be merged into `question`.
pub(super) fn can_extend(question: &ActionQuestion, now: f64) -> bool {
    let is_pending = match question.state {
        QuestionState::Open => question.relapses.is_empty(),
        QuestionState::Stuck => now <= question.aftermath_end,
        QuestionState::Answered => now == question.start,
    };
    is_pending && matches!(question.action, Action::Kill | Action::Restart)
}

impl QuestionSpec {
    /// Returns all affected nodes and the list of merged commands, after adding a command that has just affected
    /// `nodes`.
    pub fn extended(&self, world: &dyn World, nodes: Vec<NodeId>) -> (Vec<NodeId>, Series) {
        let (mut subjects, mut series) = ([&self.subjects[..], &nodes].concat(), self.series.clone());
        subjects.sort_unstable();
        subjects.dedup();
        if series.commands.is_empty() {
            series.commands.push(SeriesCommand { at: micros(self.start), nodes: self.subjects.clone() });
        }
        series.commands.push(SeriesCommand { at: micros(world.now()), nodes });
        (subjects, series)
    }

    /// Stops tracking the nodes whose death or return a command has undone, unless that leaves none.
    pub fn drop_undone_subjects(&mut self, world: &dyn World) {
        let is_return = matches!(self.goal, Goal::Back(_));
        let (Goal::Dead(nodes) | Goal::Back(nodes)) = &mut self.goal else { return };
        let still_holds = |node: &NodeId| if is_return { world.is_up(*node) } else { !world.is_running(*node) };
        if nodes.iter().any(still_holds) {
            nodes.retain(still_holds);
            self.subjects.clone_from(nodes);
        }
    }

    /// Records the first suspicion, declaration of death or sighting of each affected node that appears in `notes`.
    pub fn note_milestones(&mut self, world: &dyn World, notes: &[(NodeId, Note)]) {
        if self.subjects.len() > MAX_FOLLOWED_SUBJECTS {
            return;
        }
        for &(node, note) in notes {
            let Note::Believes { subject: peer, belief, .. } = note else { continue };
            let is_other = !self.subjects.is_empty() && !self.subjects.contains(&peer);
            if belief == Belief::Dead && is_other && matches!(self.goal, Goal::Service(_)) && is_master(world, peer) {
                let verdict =
                    QuestionStep { id: StepId::DeclaredDead, at: micros(world.now()), node, peer, votes: None };
                self.series.other_outage.get_or_insert(verdict);
            }
            let id = match (belief, self.action) {
                (Belief::Suspect, Action::Kill) => StepId::Suspected,
                (Belief::Dead, Action::Kill) => StepId::DeclaredDead,
                (Belief::Alive, Action::Restart) => StepId::SeenAlive,
                _ => continue,
            };
            let milestones = &mut self.series.milestones;
            if self.subjects.contains(&peer)
                && !self.subjects.contains(&node)
                && milestones.iter().all(|step| (step.id, step.peer) != (id, peer))
            {
                milestones.push(QuestionStep { id, at: micros(world.now()), node, peer, votes: None });
            }
        }
    }

    /// Replaces the overall first `Suspected`, `DeclaredDead` and `SeenAlive` steps with the first ones for each
    /// subject.
    pub fn expand_steps(&self, steps: &mut Vec<QuestionStep>) {
        let is_followed = matches!(
            (self.action, &self.goal),
            (Action::Kill, Goal::Dead(_) | Goal::Service(_)) | (Action::Restart, Goal::Back(_))
        );
        if is_followed && self.subjects.len() <= MAX_FOLLOWED_SUBJECTS {
            steps.retain(|step| !matches!(step.id, StepId::Suspected | StepId::DeclaredDead | StepId::SeenAlive));
            let own = self.series.milestones.iter().filter(|step| self.subjects.contains(&step.peer));
            *steps = own.chain(&*steps).copied().collect();
        }
        steps.extend(self.series.other_outage.filter(|_| matches!(self.goal, Goal::Service(_))));
    }
}
