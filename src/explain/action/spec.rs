//! A question as its command raised it, and when it supersedes an earlier one.

use super::donors::FormerOwners;
use crate::explain::model::goal::Goal;
#[cfg(doc)]
use crate::explain::output::ActionQuestion;
use crate::explain::output::{
    Newcomer, OutageCause, QuestionAction as Action, QuestionLink, QuestionStep, SeriesCommand,
};
use crate::protocol::NodeId;
use crate::sim::query::World;
use crate::time::Instant;
use std::ops::Range;

/// What to track after a command: the action, the nodes that it affected, and the condition to wait for.
#[derive(Clone)]
pub(crate) struct QuestionSpec {
    /// How many commands had run, including the one that raised the question.
    pub executed: usize,
    pub start: Instant,
    pub action: Action,
    pub subjects: Vec<NodeId>,
    pub goal: Goal,
    /// The command's own writes, if a merge rule makes `goal` cover those of other writers too.
    pub own_writes: Option<Goal>,
    /// The earliest time at which the action can count as complete, such as the end of a rolling restart.
    pub earliest_end: Instant,
    pub link: Option<QuestionLink>,
    pub newcomer: Option<Newcomer>,
    pub former_owners: FormerOwners,
    pub series: Series,
    /// See [`ActionQuestion::interrupts`].
    pub interrupts: bool,
    /// Whether a failover or an election was pending just before the command.
    pub was_disturbed: bool,
    /// See [`ActionQuestion::outage_cause`].
    pub outage_cause: Option<OutageCause>,
}

/// Consecutive kills, or consecutive restarts, that are tracked as one action.
#[derive(Clone, Default)]
pub(crate) struct Series {
    /// The merged commands. Empty if there is only one.
    pub commands: Vec<SeriesCommand>,
    /// When each affected node was first suspected, declared dead or seen alive, in order of time.
    pub(super) milestones: Vec<QuestionStep>,
    /// The first time that a master which these commands did not affect was declared dead. An earlier action may have
    /// caused the outage.
    pub(super) other_outage: Option<QuestionStep>,
}

impl QuestionSpec {
    /// Returns a key that identifies the question. A replayed write has no command, so `executed` alone is not unique.
    pub fn key(&self) -> (usize, Instant) {
        (self.executed, self.start)
    }

    /// Returns the index of the question's command as a range, which is empty before the first command.
    pub fn command(&self) -> Range<usize> {
        self.executed.saturating_sub(1)..self.executed
    }

    pub fn is_about_outage(&self) -> bool {
        matches!(self.goal, Goal::Service(_) | Goal::Leader)
    }
}

pub(crate) fn spec(world: &dyn World, action: Action, subjects: Vec<NodeId>, goal: Goal) -> QuestionSpec {
    let (executed, start) = (world.executed(), world.now());
    QuestionSpec {
        executed,
        start,
        action,
        subjects,
        goal,
        own_writes: None,
        earliest_end: Instant::ZERO,
        link: None,
        newcomer: None,
        former_owners: FormerOwners::default(),
        series: Series::default(),
        interrupts: false,
        was_disturbed: false,
        outage_cause: None,
    }
}

pub(crate) fn is_update(action: Action) -> bool {
    matches!(action, Action::Inject | Action::Remove)
}

pub(crate) fn is_repair(action: Action) -> bool {
    matches!(action, Action::Restart | Action::Resume | Action::Heal | Action::SpeedUp)
}

pub(crate) fn is_about_process(action: Action) -> bool {
    matches!(action, Action::Kill | Action::Restart | Action::Pause | Action::Resume | Action::Join | Action::Leave)
}

pub(crate) fn is_about_network(action: Action) -> bool {
    matches!(action, Action::Partition | Action::Isolate | Action::Cut | Action::Heal)
}

/// Returns whether an action changes how well messages get through, and so which false alarms to expect.
pub(crate) fn is_about_delivery(action: Action) -> bool {
    is_about_network(action) || matches!(action, Action::Slow | Action::SpeedUp)
}

/// Returns whether a new action changes what an earlier one did to the same processes, or to the network.
pub(crate) fn undoes(new: &QuestionSpec, old: &QuestionSpec) -> bool {
    let has_same_nodes = old.subjects.iter().all(|node| new.subjects.binary_search(node).is_ok());
    let has_changed_process = is_about_process(old.action) || old.action == Action::Slow;
    is_about_process(new.action) && has_changed_process && has_same_nodes
        || is_about_network(new.action) && is_about_network(old.action)
}

/// Returns whether a new question supersedes an old one, because it asks the same or undoes the old one's action.
pub(crate) fn ends(new: &QuestionSpec, old: &QuestionSpec) -> bool {
    // A spreading update must stay on display after a second kill, so the second kill replaces the first.
    new.interrupts && old.action == Action::Kill
        || new.goal.replaces(&old.goal)
        || undoes(new, old)
        || new.action != Action::Heal
            && is_about_network(new.action)
            && matches!(old.goal, Goal::Back(_) | Goal::Members)
}
