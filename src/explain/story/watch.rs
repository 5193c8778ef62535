//! Tracks the pending result of a line in the story (the list of actions), and decides how later commands affect it.

use super::action::ExecutedCommand;
use super::lines::Lines;
use super::{StoryContext, StoryCount, StoryEnding, StoryEvent, StoryResult, Takeover, count};
use crate::explain::action::spec::{QuestionSpec, is_about_process, is_repair, is_update, undoes};
use crate::explain::check::merge;
use crate::explain::model::goal::Goal;
use crate::explain::output::QuestionAction as Action;
use crate::protocol::NodeId;
use crate::report::Reason;
use crate::sim::query::World;
use crate::time::Instant;
use std::ops::Range;

/// The effect of a later command on a line that is waiting for its result.
#[derive(Clone, Copy)]
pub(super) enum CommandEffect {
    /// The line keeps waiting for its result.
    Continue,
    /// The line's result becomes the number of nodes that were informed just before the command.
    Freeze,
    /// The line gets no result.
    Discard,
    /// The result is fixed as with `Freeze`, but tracking continues. If the update arrives later, that gets a line of
    /// its own.
    Defer,
}

#[derive(Clone)]
pub(super) struct Watch {
    pub line: usize,
    /// The indices of the line's commands.
    commands: Range<usize>,
    /// The [key](QuestionSpec::key) of the action whose result is awaited.
    key: (usize, Instant),
    /// Whether the line's result is already final.
    pub is_late: bool,
    /// The failovers that are reported as part of this action's result.
    pub takeovers: Vec<Takeover>,
    /// A result that may still be undone, and the time until which that is possible.
    answer: Option<(StoryCount, Instant)>,
    /// The action's progress, such as the number of informed nodes, just before the current command.
    pub before: Option<StoryCount>,
}

impl Watch {
    pub fn new(line: usize, commands: Range<usize>, spec: &QuestionSpec) -> Self {
        Self { line, commands, key: spec.key(), is_late: false, takeovers: Vec::new(), answer: None, before: None }
    }

    pub fn follows(&self, spec: &QuestionSpec) -> bool {
        spec.key() == self.key
    }

    pub fn is_about_outage(&self, context: &StoryContext<'_>) -> bool {
        context.question(self).spec.is_about_outage()
    }

    /// Returns the action's saved result if there is one, or else its current progress.
    pub fn count(&self, context: &StoryContext<'_>) -> StoryCount {
        match &self.answer {
            Some((answer, _)) => answer.clone(),
            None => StoryCount { takeovers: self.takeovers.clone(), ..count::of(context, context.question(self)) },
        }
    }

    /// Returns whether the action has a saved result that can no longer be undone.
    pub fn has_lasting_answer(&self, world: &dyn World) -> bool {
        self.answer.as_ref().is_some_and(|(_, until)| world.now() > *until)
    }

    /// Checks the action's progress after a handler has run, and returns its result once that is final.
    pub fn final_answer(&mut self, context: &StoryContext<'_>) -> Option<StoryCount> {
        let world = context.world;
        let question = count::as_shown(context.question(self));
        if self.has_lasting_answer(world) || question.timed_out.is_some() {
            return Some(self.count(context));
        }
        if !question.is_answered(world) {
            // This still reads the saved answer, which has the count from before the other outage.
            let promotion = self.promotion(context);
            self.answer = None;
            return promotion;
        }
        if self.answer.is_some() || question.expects_news(world) {
            return None;
        }
        let answer = self.count(context);
        if answer.ending != StoryEnding::Answered {
            return None;
        }
        let may_relapse = answer.kind.can_relapse()
            && question.spec.executed == world.executed()
            && world.now() <= question.aftermath_end();
        if may_relapse {
            self.answer = Some((answer, question.aftermath_end()));
            return None;
        }
        Some(answer)
    }

    /// Stores `answer` as the action's result in `lines`. If that result is already final, a late update gets a new
    /// line instead.
    pub fn finish(&self, world: &dyn World, lines: &mut Lines, answer: StoryCount) {
        if !self.is_late {
            lines.freeze(self.line, Some(StoryResult::Count(answer)));
        } else if answer.kind.is_about_write() {
            lines.push(world, StoryEvent::LateUpdate(answer));
        }
    }

    /// Stores `count` as the final result of an action to which the cluster has not finished reacting.
    pub fn freeze(&self, lines: &mut Lines, count: Option<StoryCount>) {
        if !self.is_late {
            lines.freeze(self.line, count.map(StoryResult::Count));
        }
    }

    /// Returns whether this line has `command`, and can still report the end of the outage that is timed from it.
    pub fn awaits_outage_of(&self, context: &StoryContext<'_>, command: usize) -> bool {
        self.commands.contains(&command) && self.is_about_outage(context) && !self.is_late && self.answer.is_none()
    }

    fn has_promoted_all(&self, spec: &QuestionSpec) -> bool {
        let is_promoted = |node: &NodeId| self.takeovers.iter().any(|takeover| takeover.node == *node);
        spec.action == Action::Failover && spec.subjects.iter().all(is_promoted)
    }

    /// Returns the result of a manual failover that has promoted all of its replicas, while another shard is down.
    /// That outage has a line of its own.
    fn promotion(&self, context: &StoryContext<'_>) -> Option<StoryCount> {
        let (last, spec) = (self.takeovers.last()?, &context.question(self).spec);
        let has_other_outage =
            || context.outages.is_open_since(0..context.world.executed()) && !self.has_open_outage(context);
        let is_done = self.has_promoted_all(spec) && has_other_outage();
        let ending = StoryEnding::Answered;
        is_done.then(|| StoryCount { ending, at: last.at, reason: None, waiting: None, ..self.count(context) })
    }

    /// Returns whether the action is a manual failover at `node` that has promoted no replica yet.
    pub fn awaits_promotion(&self, context: &StoryContext<'_>, node: NodeId) -> bool {
        let spec = &context.question(self).spec;
        spec.action == Action::Failover && self.takeovers.is_empty() && spec.subjects.contains(&node)
    }

    /// Returns whether the action should be listed without a result because `node` has stopped.
    pub fn is_ended_by_stop(&self, context: &StoryContext<'_>, node: NodeId) -> bool {
        let question = count::as_shown(context.question(self));
        if self.answer.is_some() || !self.takeovers.is_empty() {
            return false;
        }
        let QuestionSpec { goal, action, subjects, .. } = &question.spec;
        match goal {
            Goal::Back(nodes) if nodes.binary_search(&node).is_ok() => true,
            _ if *action == Action::Failover && *subjects == [node] => true,
            // Stopping this node was the purpose of the action.
            _ if matches!(action, Action::Kill | Action::Leave) && subjects.binary_search(&node).is_ok() => false,
            // If all nodes are informed only because the last uninformed one has stopped, that is not a result.
            _ => question.is_answered(context.world),
        }
    }

    /// Returns whether a new command waits for the same condition as the watched action. `commands` are those of the
    /// new command's line, which may have been merged with earlier ones.
    pub fn is_asked_again(
        &self,
        context: &StoryContext<'_>,
        executed: &ExecutedCommand<'_>,
        commands: Range<usize>,
    ) -> bool {
        let Some(new) = executed.spec() else { return false };
        match (&new.goal, &context.question(self).spec.goal) {
            // Under a merge rule, a fault asks about all writes, but their own lines already tell how they fare. A
            // repair needs a result of its own, because it ends the lines of the writes that were stuck.
            (Goal::Updates(all), Goal::Updates(own)) if !is_repair(new.action) => all.ends_with(own),
            // Each shard's outage is the result of its own fault.
            (Goal::Service(_), _) if !self.is_late && context.outages.is_open_since(commands) => false,
            (new, old) => new == old,
        }
    }

    fn has_open_outage(&self, context: &StoryContext<'_>) -> bool {
        context.outages.is_open_since(self.commands.clone())
    }

    /// Returns whether this line must end now, because it would otherwise time the outage of another action.
    fn gives_way_to(&self, context: &StoryContext<'_>, new: &QuestionSpec) -> bool {
        let old = &context.question(self).spec;
        let takes_holder = context.outages.is_open_since(new.command());
        let has_other_cause =
            new.outage_cause.as_ref().is_some_and(|cause| !self.commands.contains(&(cause.command as usize)));
        let disturbs = takes_holder || has_other_cause || context.outages.is_begun_by(new);
        match old.action {
            Action::Rolling => disturbs,
            Action::Failover => disturbs && self.has_promoted_all(old),
            _ => takes_holder && !self.has_open_outage(context),
        }
    }

    /// Decides how a new command affects the watched action's result. `before` is that action's progress just before
    /// the command.
    pub fn effect_of(
        &self,
        context: &StoryContext<'_>,
        executed: &ExecutedCommand<'_>,
        before: &StoryCount,
    ) -> CommandEffect {
        let question = context.question(self);
        let old = &question.spec;
        let after = count::of(context, question);
        let was_stuck = before.ending == StoryEnding::Stuck;
        let is_stuck = after.ending == StoryEnding::Stuck;
        let is_write = before.kind.is_about_write();

        // A replica runs one manual failover at a time, so a new one replaces the last.
        let failover = executed.spec().filter(|new| new.action == Action::Failover);
        if failover.is_some_and(|new| new.subjects.iter().any(|node| self.awaits_promotion(context, *node))) {
            return CommandEffect::Discard;
        }
        // If the command itself ends the wait, as by killing the last uninformed node, keep the count from before it.
        if after.ending == StoryEnding::Answered || after.reason == Some(Reason::Overwritten) {
            return CommandEffect::Freeze;
        }
        let mut requests = executed.requests.clone().map(|index| context.world.request(index));
        if let Some(request) = requests.rfind(|request| old.goal.key() == Some(&request.key)) {
            // A read may repair the replicas, and that result must not appear on a line above the read.
            return if request.written.is_none() { CommandEffect::Defer } else { CommandEffect::Freeze };
        }
        if let Some(new) = executed.spec() {
            // Restarts in a series are tracked together, so only the last line says when the others saw them return.
            let are_returns = matches!((&new.goal, &old.goal), (Goal::Back(_), Goal::Back(_)));
            if new.action == Action::Restart && are_returns && executed.is_series() && undoes(new, old) {
                return CommandEffect::Discard;
            }
            if is_update(new.action) && new.goal.replaces(&old.goal) {
                if !was_stuck && adds_to(context.world, new, old) {
                    return CommandEffect::Continue;
                }
                // An overwritten value that was on its way goes on spreading, so its count would mislead.
                return if is_write && !was_stuck { CommandEffect::Discard } else { CommandEffect::Freeze };
            }
            if old.is_about_outage() && new.is_about_outage() && self.gives_way_to(context, new) {
                return CommandEffect::Freeze;
            }
            let is_replaced = new.goal.replaces(&old.goal) || merge::tracks_winner(context.world, new.action);
            let is_same = new.goal == old.goal || was_stuck && is_replaced;
            let is_turning_point = was_stuck != is_stuck || was_stuck && is_repair(new.action);
            if is_same && is_turning_point && executed.has_result() {
                return CommandEffect::Freeze;
            }
            // Freeze the result if the new action undoes the old one or hides its news. An update that is still tracked
            // goes on spreading, and a seat stays lost after a restart or a further cut, so neither is undone.
            let stays_lost =
                (is_about_process(new.action) || new.action == Action::Cut) && self.has_open_outage(context);
            let goes_on = is_write && is_same || stays_lost;
            if undoes(new, old) && !goes_on || hides_news(context, new, old) {
                return CommandEffect::Freeze;
            }
        }
        if !was_stuck {
            return CommandEffect::Continue;
        }
        // Keep watching an outage that is stuck, or each further fault would report it again.
        if is_write || old.is_about_outage() && is_stuck { CommandEffect::Defer } else { CommandEffect::Freeze }
    }
}

/// Returns whether a new write keeps its writer's earlier one, as in a set or a counter.
fn adds_to(world: &dyn World, new: &QuestionSpec, old: &QuestionSpec) -> bool {
    let Goal::Updates(updates) = &new.goal else { return false };
    // A writer that has lost its data reuses the version, so both writes look like the same update.
    new.goal != old.goal && merge::accumulates(world) && !updates.iter().any(|one| world.is_deletion(*one))
}

/// Returns whether a partition began while news of a crash, leave or return was spreading. From then on, the partition
/// determines the nodes' views.
fn hides_news(context: &StoryContext<'_>, new: &QuestionSpec, old: &QuestionSpec) -> bool {
    matches!(new.action, Action::Partition | Action::Isolate | Action::Cut)
        && context.sides.is_split()
        && matches!(old.goal, Goal::Dead(_) | Goal::Left { .. } | Goal::Back(_))
}
