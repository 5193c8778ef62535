//! The questions about dissemination: which nodes have an update, and which have converged on the average.

use super::failover;
use super::obstacles::{self, Components};
use crate::explain::estimates::Estimates;
use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::model::goal::Goal;
use crate::explain::model::sides::Sides;
use crate::explain::output::{NodeAnswer, QuestionState, Waiting};
use crate::protocol::{Belief, NodeId, Update};
use crate::report::{Estimate, Reason};
use crate::sim::command::Command;
use crate::sim::query::predicates::{is_incomplete, recipients, why_spread_ended};
use crate::sim::query::{Truth, World};

/// Judging an update checks every node, so of more updates than this, only the latest are judged.
const MAX_JUDGED_UPDATES: usize = 32;

pub(super) fn updates(world: &dyn World, sides: &Sides, updates: &[Update]) -> Evaluation {
    let Some(&last) = updates.last() else {
        return Evaluation::new(world, sides, &mut |_| NodeAnswer::Unasked)
            .pending(Convergence::Never(Reason::NoUpdate));
    };
    let checks_all = may_be_corrupt(world);
    let may_be_missing = |update: &Update| checks_all || is_incomplete(world, *update) || is_purged(world, *update);
    let incomplete: Vec<_> = updates.iter().copied().filter(may_be_missing).collect();
    let receivers: Option<Vec<Vec<NodeId>>> = updates.iter().map(|update| recipients(world, *update)).collect();
    let mut evaluation = Evaluation::new(world, sides, &mut |node| {
        if receivers.as_ref().is_some_and(|lists| !lists.iter().any(|list| list.contains(&node))) {
            return NodeAnswer::Unasked;
        }
        NodeAnswer::of(has_updates(world, node, &incomplete))
    });
    evaluation.is_removal = updates.iter().all(|update| world.is_deletion(*update));
    evaluation.value = match updates {
        [_] if evaluation.is_removal => deleted_value(world, last),
        [_] => Some(world.update_name(last)),
        _ => None,
    };
    if receivers.is_some() {
        evaluation.noun = world.mechanisms().noun;
    }
    judge_updates(world, sides, updates, evaluation)
}

/// Returns whether a node has those of `updates` that are meant for it.
pub(crate) fn has_updates(world: &dyn World, node: NodeId, updates: &[Update]) -> bool {
    let is_meant = |update| recipients(world, update).is_none_or(|list| list.contains(&node));
    // Once a tombstone has expired, the delete holds at each node that has none of the versions that it replaced.
    let is_applied = |tombstone: Update| {
        let mut all = world.tally().updates().iter().map(|entry| entry.update);
        is_purged(world, tombstone) && !all.any(|older| tombstone.covers(older) && world.knows(node, older))
    };
    let has = |update| world.knows(node, update) && !is_outranked(world, node, update);
    updates.iter().all(|update| has(*update) || !is_meant(*update) || is_applied(*update))
}

fn may_be_corrupt(world: &dyn World) -> bool {
    world.commands()[..world.executed()].iter().any(|timed| matches!(timed.command, Command::Corrupt(_)))
}

/// Returns whether a node has a corrupt copy of an earlier write, whose high version keeps `update` out for good.
fn is_outranked(world: &dyn World, node: NodeId, update: Update) -> bool {
    world.knows(node, Update { version: Update::CORRUPT_BIT, ..update })
        && !world.knows(node, update.corrupted())
        && may_be_corrupt(world)
}

/// Returns the name of the value that a removal deletes. Only a tombstone deletes one particular value: its writer's.
fn deleted_value(world: &dyn World, removal: Update) -> Option<String> {
    if world.settings().text("merge")? != "tombstones" {
        return None;
    }
    // A value that has come back can be removed again, so skip the earlier tombstones.
    let mut earlier = (0..removal.version).rev().map(|version| Update { version, ..removal });
    let value = earlier.find(|update| !world.is_removal(*update))?;
    world.short_name(value)
}

/// Sets `evaluation.convergence`: whether `updates` have reached every node, and if not, what they wait for or why they
/// never will. `evaluation` must already say which nodes have them.
pub(crate) fn judge_updates(
    world: &dyn World,
    sides: &Sides,
    updates: &[Update],
    mut evaluation: Evaluation,
) -> Evaluation {
    let mut incomplete = updates.iter().copied().rfind(|update| is_incomplete(world, *update));
    for &update in updates {
        if let Some(server) = failover::uncommitted_at(world, sides, update) {
            evaluation.set(sides, server, NodeAnswer::Doubt);
            incomplete = Some(update);
        }
    }
    if incomplete.is_none() && evaluation.yes < evaluation.total && count_purged(world, updates) > 0 {
        return evaluation.pending(Convergence::Never(Reason::TombstonesExpired));
    }
    let is_blocked = |node| updates.iter().any(|update| is_outranked(world, node, *update));
    if incomplete.is_none() && evaluation.lagging_nodes().any(is_blocked) {
        return evaluation.pending(Convergence::Never(Reason::Overwritten));
    }
    let Some(update) = incomplete else { return evaluation.unanimous(world) };
    let convergence = match updates {
        [_, _, ..] if evaluation.doubt == 0 => joint_convergence(world, sides, updates, &evaluation),
        _ => None,
    };
    let convergence = convergence.unwrap_or_else(|| update_convergence(world, sides, update, &evaluation));
    evaluation.pending(convergence)
}

/// Returns the convergence of an update that can still spread, or else that of the latest incomplete one. Each is
/// judged separately, so that only the nodes that lack that update count as waiting for it.
fn joint_convergence(
    world: &dyn World,
    sides: &Sides,
    updates: &[Update],
    evaluation: &Evaluation,
) -> Option<Convergence> {
    let mut obstacle = None;
    for &update in updates.iter().rev().filter(|update| is_incomplete(world, **update)).take(MAX_JUDGED_UPDATES) {
        let mut own = evaluation.clone();
        for node in evaluation.lagging_nodes().filter(|node| has_updates(world, *node, &[update])) {
            own.set(sides, node, NodeAnswer::Yes);
        }
        let convergence = update_convergence(world, sides, update, &own);
        if convergence.state() == QuestionState::Open {
            return Some(convergence);
        }
        obstacle.get_or_insert(convergence);
    }
    obstacle
}

/// Checks which nodes have the update that `writer` was told to write while it was paused. It may not be written yet.
pub(super) fn held(world: &dyn World, sides: &Sides, writer: NodeId, position: Option<usize>) -> Evaluation {
    if let Some(update) = update_at(world, position) {
        return updates(world, sides, &[update]);
    }
    let convergence = match world.truth(writer) {
        Truth::Paused => Convergence::Waiting(Waiting::Resume),
        Truth::Running if position.is_some() => Convergence::Waiting(Waiting::Gossip),
        _ => Convergence::Never(Reason::UpdateLost),
    };
    let receivers = recipients(world, Update { subject: writer, version: 0 });
    let mut evaluation = Evaluation::new(world, sides, &mut |node| match &receivers {
        Some(list) if !list.contains(&node) => NodeAnswer::Unasked,
        _ => NodeAnswer::No,
    });
    if receivers.is_some() {
        evaluation.noun = world.mechanisms().noun;
    }
    evaluation.pending(convergence)
}

/// Returns the version of the update that `goal` tracks, if that is one write of the value that all nodes share.
pub(crate) fn shared_version(goal: &Goal, world: &dyn World) -> Option<u32> {
    match updates_of(goal, world)[..] {
        [update] if update.subject == NodeId::NOBODY => Some(update.version),
        _ => None,
    }
}

pub(crate) fn is_unwritten(goal: &Goal, world: &dyn World) -> bool {
    matches!(goal, Goal::Held { position, .. } if update_at(world, *position).is_none())
}

fn update_at(world: &dyn World, position: Option<usize>) -> Option<Update> {
    world.tally().order().get(position?).copied()
}

/// Returns the updates that `goal` tracks, as far as they have been written.
pub(crate) fn updates_of(goal: &Goal, world: &dyn World) -> Vec<Update> {
    match goal {
        Goal::Updates(updates) => updates.clone(),
        Goal::Held { position, .. } => Vec::from_iter(update_at(world, *position)),
        _ => Vec::new(),
    }
}

/// Returns the updates that `goal` tracks, as far as they have been written and not purged.
pub(crate) fn written(goal: &Goal, world: &dyn World) -> Vec<Update> {
    updates_of(goal, world).into_iter().filter(|update| !is_purged(world, *update)).collect()
}

pub(crate) fn count_purged(world: &dyn World, updates: &[Update]) -> usize {
    updates.iter().filter(|update| is_purged(world, **update)).count()
}

/// If the tracked value was written at several nodes at once, returns a goal that tracks the first of those writes,
/// which the others supersede.
pub(crate) fn shared_word(goal: &Goal, world: &dyn World) -> Option<Goal> {
    let Goal::Updates(updates) = goal else { return None };
    // Under a merge rule, each write has its own writer and value.
    let last = *updates.last().filter(|last| last.subject == NodeId::NOBODY)?;
    let identity = |update| Some((world.tally().of(update)?.written_at, world.short_name(update)?));
    let wanted = identity(last)?;
    let earlier = (1..last.version).rev().map(|version| Update { version, ..last });
    let first = earlier.take_while(|update| identity(*update).as_ref() == Some(&wanted)).last()?;
    Some(Goal::Updates(vec![first]))
}

fn is_purged(world: &dyn World, update: Update) -> bool {
    world.tally().of(update).is_none_or(|entry| entry.forgotten)
}

fn update_convergence(world: &dyn World, sides: &Sides, update: Update, evaluation: &Evaluation) -> Convergence {
    if let Some(reason) = why_spread_ended(world, update) {
        return Convergence::Never(reason);
    }
    if world.mechanisms().is_reactive && !world.is_undelivered(&|_, to, _| !world.is_frozen(to)) {
        // The only undelivered messages are in the inboxes of paused nodes.
        let can_help = world.is_undelivered(&|_, to, tells| !tells || evaluation.is_lagging(to));
        return if can_help {
            Convergence::Waiting(Waiting::Resume)
        } else {
            Convergence::Never(Reason::SpreadStopped)
        };
    }
    if let Some(convergence) = failover::write_convergence(world, sides, update, evaluation) {
        return convergence;
    }
    if let Some(convergence) = obstacles::of_update(world, sides, update, evaluation) {
        // Check here for a lost update, because `why_spread_ended` cannot detect one while another update is in flight.
        let is_lost = convergence == Convergence::Waiting(Waiting::Restart)
            && !world.is_undelivered(&|_, to, tells| tells && world.is_frozen(to))
            && world.tally().of(update).is_none_or(|entry| entry.knowing == 0);
        return if is_lost { Convergence::Never(Reason::UpdateLost) } else { convergence };
    }
    let holder = evaluation.answers.iter().position(|answer| *answer == NodeAnswer::Yes).map(NodeId::at);
    let pair = holder.zip(evaluation.lagging_nodes().next()).filter(|_| world.tally().spreading > 0);
    if pair.is_some_and(|(holder, node)| obstacles::are_in_touch(world, sides, holder, node)) {
        return Convergence::Waiting(Waiting::Gossip);
    }
    let components = Components::of(world, sides);
    let mut holders = vec![None; evaluation.answers.len()];
    for node in world.nodes().filter(|node| world.knows(*node, update)) {
        components.get(node).into_iter().for_each(|component| holders[component.index()] = Some(node));
    }
    let next = evaluation.lagging_nodes().find_map(|node| Some((holders[components.get(node)?.index()]?, node)));
    let Some((holder, node)) = next else {
        let just_crashed = obstacles::just_crashed(world);
        let may_carry = |from| !evaluation.is_lagging(from) || just_crashed.contains(&from);
        let is_on_its_way =
            world.is_arriving(&|from, to| evaluation.is_lagging(to) && may_carry(from) && world.is_running(to));
        return Convergence::Waiting(if is_on_its_way { Waiting::Gossip } else { Waiting::Join });
    };
    let settings = world.settings();
    let has_repair = settings.has("anti-entropy") && settings.on("anti-entropy");
    Convergence::Waiting(match world.tally().spreading {
        0 if world.belief(holder, node) == Belief::Dead => Waiting::Reconnect,
        0 if has_repair => Waiting::Repair,
        _ => Waiting::Gossip,
    })
}

pub(super) fn average(world: &dyn World, sides: &Sides) -> Evaluation {
    let average = Estimates::of(world).true_value;
    let mut ask = |node| NodeAnswer::of(has_average(world, node, average.unwrap_or_default()));
    judge_average(world, sides, Evaluation { average, ..Evaluation::new(world, sides, &mut ask) })
}

pub(crate) fn has_average(world: &dyn World, node: NodeId, average: f64) -> bool {
    world.estimate(node).is_some_and(|estimate| Estimate::error(estimate.value, average) <= Estimate::ACCURACY)
}

/// Returns whether running nodes that can reach each other still have different estimates of the average.
fn is_mixing(world: &dyn World, sides: &Sides) -> bool {
    let differ = |low: f64, high: f64| high - low > Estimate::AGREEMENT * high.abs();
    let is_mixing_pair = |(a, b): (NodeId, NodeId)| {
        obstacles::are_in_touch(world, sides, a, b)
            && world.estimate(a).zip(world.estimate(b)).is_some_and(|(a, b)| differ(a.value, b.value))
    };
    if world.nodes().zip(world.nodes().skip(1)).any(is_mixing_pair) {
        return true;
    }
    let components = Components::of(world, sides);
    let mut spans = vec![(f64::INFINITY, f64::NEG_INFINITY); world.settings().nodes as usize];
    world.nodes().any(|node| {
        let Some((component, Estimate { value, .. })) = components.get(node).zip(world.estimate(node)) else {
            return false;
        };
        let (lowest, highest) = &mut spans[component.index()];
        (*lowest, *highest) = (lowest.min(value), highest.max(value));
        differ(*lowest, *highest)
    })
}

/// Sets `evaluation.convergence`: whether all estimates have converged, and if not, what they wait for or why they
/// never will. `evaluation` must already say which nodes have converged.
pub(crate) fn judge_average(world: &dyn World, sides: &Sides, evaluation: Evaluation) -> Evaluation {
    if evaluation.yes == evaluation.total {
        return evaluation.unanimous(world);
    }
    let convergence = if world.loses_everything() {
        Convergence::Waiting(Waiting::Loss)
    } else if is_mixing(world, sides) {
        Convergence::Waiting(Waiting::Gossip)
    } else if sides.is_split() {
        // The part of the sum that was sent into the partition is lost, and a heal does not bring it back.
        if world.tally().undeliverable > 0 {
            Convergence::Never(Reason::MassLost)
        } else {
            Convergence::Waiting(Waiting::Heal)
        }
    } else if world.nodes().any(|node| world.truth(node) == Truth::Paused) {
        Convergence::Waiting(Waiting::Resume)
    } else {
        Convergence::Never(Reason::MassLost)
    };
    evaluation.pending(convergence)
}
