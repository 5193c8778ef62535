//! Tracks the pending result of a line in the story (the list of actions), and decides how later commands affect it.

use super::action::Acted;
use super::lines::Lines;
use super::{Scene, StoryCount, StoryEnding, StoryEvent, StoryResult, Takeover, count};
use crate::explain::action::raised::{Raised, is_about_network, is_about_process, is_repair, is_update};
use crate::explain::check::merge;
use crate::explain::model::topic::Topic;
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
    /// The [key](Raised::key) of the action whose result is awaited.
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
    pub fn new(line: usize, commands: Range<usize>, raised: &Raised) -> Self {
        Self { line, commands, key: raised.key(), is_late: false, takeovers: Vec::new(), answer: None, before: None }
    }

    pub fn follows(&self, raised: &Raised) -> bool {
        raised.key() == self.key
    }

    pub fn is_about_outage(&self, scene: &Scene<'_>) -> bool {
        scene.question(self).raised.is_about_outage()
    }

    /// Returns the action's saved result if there is one, or else its current progress.
    pub fn count(&self, scene: &Scene<'_>) -> StoryCount {
        match &self.answer {
            Some((answer, _)) => answer.clone(),
            None => StoryCount { takeovers: self.takeovers.clone(), ..count::of(scene, scene.question(self)) },
        }
    }

    /// Returns whether the action has a saved result that can no longer be undone.
    pub fn has_lasting_answer(&self, world: &dyn World) -> bool {
        self.answer.as_ref().is_some_and(|(_, until)| world.now() > *until)
    }

    /// Checks the action's progress after a handler has run, and returns its result once that is final.
    pub fn final_answer(&mut self, scene: &Scene<'_>) -> Option<StoryCount> {
        let world = scene.world;
        let question = count::as_shown(scene.question(self));
        if self.has_lasting_answer(world) || question.timed_out.is_some() {
            return Some(self.count(scene));
        }
        if !question.is_answered(world) {
            // This still reads the saved answer, which has the count from before the other outage.
            let promotion = self.promotion(scene);
            self.answer = None;
            return promotion;
        }
        if self.answer.is_some() || question.expects_news(world) {
            return None;
        }
        let answer = self.count(scene);
        if answer.ending != StoryEnding::Answered {
            return None;
        }
        let may_relapse = answer.kind.can_relapse()
            && question.raised.acted == world.acted()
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
    pub fn awaits_outage_of(&self, scene: &Scene<'_>, command: usize) -> bool {
        self.commands.contains(&command) && self.is_about_outage(scene) && !self.is_late && self.answer.is_none()
    }

    fn has_promoted_all(&self, raised: &Raised) -> bool {
        let is_promoted = |node: &NodeId| self.takeovers.iter().any(|takeover| takeover.node == *node);
        raised.action == Action::Failover && raised.subjects.iter().all(is_promoted)
    }

    /// Returns the result of a manual failover that has promoted all of its replicas, while another shard is down.
    /// That outage has a line of its own.
    fn promotion(&self, scene: &Scene<'_>) -> Option<StoryCount> {
        let (last, raised) = (self.takeovers.last()?, &scene.question(self).raised);
        let has_other_outage = || scene.outages.is_open_since(0..scene.world.acted()) && !self.has_open_outage(scene);
        let is_done = self.has_promoted_all(raised) && has_other_outage();
        let ending = StoryEnding::Answered;
        is_done.then(|| StoryCount { ending, at: last.at, reason: None, waiting: None, ..self.count(scene) })
    }

    /// Returns whether the action is a manual failover at `node` that has promoted no replica yet.
    pub fn awaits_promotion(&self, scene: &Scene<'_>, node: NodeId) -> bool {
        let raised = &scene.question(self).raised;
        raised.action == Action::Failover && self.takeovers.is_empty() && raised.subjects.contains(&node)
    }

    /// Returns whether the action should be listed without a result because `node` has stopped.
    pub fn is_ended_by_stop(&self, scene: &Scene<'_>, node: NodeId) -> bool {
        let question = count::as_shown(scene.question(self));
        if self.answer.is_some() || !self.takeovers.is_empty() {
            return false;
        }
        let Raised { topic, action, subjects, .. } = &question.raised;
        match topic {
            Topic::Back(nodes) if nodes.binary_search(&node).is_ok() => true,
            _ if *action == Action::Failover && *subjects == [node] => true,
            // Stopping this node was the purpose of the action.
            _ if matches!(action, Action::Kill | Action::Leave) && subjects.binary_search(&node).is_ok() => false,
            // If all nodes are informed only because the last uninformed one has stopped, that is not a result.
            _ => question.is_answered(scene.world),
        }
    }

    /// Returns whether a new command waits for the same condition as the watched action. `commands` are those of the
    /// new command's line, which may have been merged with earlier ones.
    pub fn is_asked_again(&self, scene: &Scene<'_>, acted: &Acted<'_>, commands: Range<usize>) -> bool {
        let Some(new) = acted.raised() else { return false };
        match (&new.topic, &scene.question(self).raised.topic) {
            // Under a merge rule, a fault asks about all writes, but their own lines already tell how they fare. A
            // repair needs a result of its own, because it ends the lines of the writes that were stuck.
            (Topic::Updates(all), Topic::Updates(own)) if !is_repair(new.action) => all.ends_with(own),
            // Each shard's outage is the result of its own fault.
            (Topic::Service(_), _) if !self.is_late && scene.outages.is_open_since(commands) => false,
            (new, old) => new == old,
        }
    }

    fn has_open_outage(&self, scene: &Scene<'_>) -> bool {
        scene.outages.is_open_since(self.commands.clone())
    }

    /// Returns whether this line must end now, because it would otherwise time the outage of another action.
    fn gives_way_to(&self, scene: &Scene<'_>, new: &Raised) -> bool {
        let old = &scene.question(self).raised;
        let takes_holder = scene.outages.is_open_since(new.command());
        let has_other_cause =
            new.outage_cause.as_ref().is_some_and(|cause| !self.commands.contains(&(cause.command as usize)));
        let disturbs = takes_holder || has_other_cause || scene.outages.is_begun_by(new);
        match old.action {
            Action::Rolling => disturbs,
            Action::Failover => disturbs && self.has_promoted_all(old),
            _ => takes_holder && !self.has_open_outage(scene),
        }
    }

    /// Decides how a new command affects the watched action's result. `before` is that action's progress just before
    /// the command.
    pub fn effect_of(&self, scene: &Scene<'_>, acted: &Acted<'_>, before: &StoryCount) -> CommandEffect {
        let question = scene.question(self);
        let old = &question.raised;
        let after = count::of(scene, question);
        let was_stuck = before.ending == StoryEnding::Stuck;
        let is_stuck = after.ending == StoryEnding::Stuck;
        let is_write = before.kind.is_about_write();

        // A replica runs one manual failover at a time, so a new one replaces the last.
        let failover = acted.raised().filter(|new| new.action == Action::Failover);
        if failover.is_some_and(|new| new.subjects.iter().any(|node| self.awaits_promotion(scene, *node))) {
            return CommandEffect::Discard;
        }
        // If the command itself ends the wait, as by killing the last uninformed node, keep the count from before it.
        if after.ending == StoryEnding::Answered || after.reason == Some(Reason::Overwritten) {
            return CommandEffect::Freeze;
        }
        let mut requests = acted.requests.clone().map(|index| scene.world.request(index));
        if let Some(request) = requests.rfind(|request| old.topic.key() == Some(&request.key)) {
            // A read may repair the replicas, and that result must not appear on a line above the read.
            return if request.written.is_none() { CommandEffect::Defer } else { CommandEffect::Freeze };
        }
        if let Some(new) = acted.raised() {
            if is_update(new.action) && new.topic.replaces(&old.topic) {
                if !was_stuck && adds_to(scene.world, new, old) {
                    return CommandEffect::Continue;
                }
                // An overwritten value that was on its way goes on spreading, so its count would mislead.
                return if is_write && !was_stuck { CommandEffect::Discard } else { CommandEffect::Freeze };
            }
            if old.is_about_outage() && new.is_about_outage() && self.gives_way_to(scene, new) {
                return CommandEffect::Freeze;
            }
            let is_replaced = new.topic.replaces(&old.topic) || merge::tracks_winner(scene.world, new.action);
            let is_same = new.topic == old.topic || was_stuck && is_replaced;
            let is_turning_point = was_stuck != is_stuck || was_stuck && is_repair(new.action);
            if is_same && is_turning_point && acted.has_result() {
                return CommandEffect::Freeze;
            }
            // Freeze the result if the new action undoes the old one or hides its news. An update that is still tracked
            // goes on spreading, and a seat stays lost after a restart or a further cut, so neither is undone.
            let stays_lost = (is_about_process(new.action) || new.action == Action::Cut) && self.has_open_outage(scene);
            let goes_on = is_write && is_same || stays_lost;
            if undoes(new, old) && !goes_on || hides_news(scene, new, old) {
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
fn adds_to(world: &dyn World, new: &Raised, old: &Raised) -> bool {
    let Topic::Updates(updates) = &new.topic else { return false };
    // A writer that has lost its data reuses the version, so both writes look like the same update.
    new.topic != old.topic && merge::accumulates(world) && !updates.iter().any(|one| world.is_deletion(*one))
}

/// Returns whether a new action changes what an earlier one did to the same processes, or to the network.
fn undoes(new: &Raised, old: &Raised) -> bool {
    let has_same_nodes = old.subjects.iter().all(|node| new.subjects.binary_search(node).is_ok());
    is_about_process(new.action) && is_about_process(old.action) && has_same_nodes
        || is_about_network(new.action) && is_about_network(old.action)
}

/// Returns whether a partition began while news of a crash, leave or return was spreading. From then on, the partition
/// determines the nodes' views.
fn hides_news(scene: &Scene<'_>, new: &Raised, old: &Raised) -> bool {
    matches!(new.action, Action::Partition | Action::Isolate | Action::Cut)
        && scene.sides.is_split()
        && matches!(old.topic, Topic::Dead(_) | Topic::Left { .. } | Topic::Back(_))
}
