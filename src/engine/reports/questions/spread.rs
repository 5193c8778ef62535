//! Who has an update, and who has found the average?

use super::sides::Sides;
use super::topic::{Outlook, Poll, Topic};
use super::{NodeAnswer, Waiting, failover, membership, obstacles};
use crate::engine::reports::world::World;
use crate::engine::reports::{Estimates, Truth};
use crate::lab::facts::{is_incomplete, recipients, why_spread_ended};
use crate::protocol::{Belief, NodeId, Update};
use crate::report::{Estimate, Reason};

pub(super) fn updates(world: &dyn World, sides: &Sides, updates: &[Update]) -> Poll {
    let Some(&last) = updates.last() else {
        return Poll::new(world, sides, &mut |_| NodeAnswer::Unasked).pending(Outlook::Never(Reason::NoUpdate));
    };
    let incomplete: Vec<_> = updates.iter().copied().filter(|update| is_incomplete(world, *update)).collect();
    let audience: Option<Vec<Vec<NodeId>>> = updates.iter().map(|update| recipients(world, *update)).collect();
    let mut poll = Poll::new(world, sides, &mut |node| {
        if audience.as_ref().is_some_and(|lists| !lists.iter().any(|list| list.contains(&node))) {
            return NodeAnswer::Unasked;
        }
        NodeAnswer::of(has_updates(world, node, &incomplete))
    });
    poll.value = (updates.len() == 1).then(|| world.update_name(last));
    if audience.is_some() {
        poll.noun = world.noun();
    }
    judge_updates(world, sides, updates, poll)
}

/// Returns whether a node has those of `updates` that are meant for it.
pub(super) fn has_updates(world: &dyn World, node: NodeId, updates: &[Update]) -> bool {
    let is_meant = |update| recipients(world, update).is_none_or(|list| list.contains(&node));
    updates.iter().all(|update| world.knows(node, *update) || !is_meant(*update))
}

/// Sets the outlook of a poll that has the nodes' answers.
pub(super) fn judge_updates(world: &dyn World, sides: &Sides, updates: &[Update], mut poll: Poll) -> Poll {
    let Some(&update) = updates.iter().rfind(|update| is_incomplete(world, **update)) else {
        return poll.unanimous(world);
    };
    let outlook = update_outlook(world, sides, update, &poll);
    let writer = update.subject;
    if poll.yes == 1 && writer != NodeId::NOBODY && poll.answers[writer.index()] == NodeAnswer::Yes {
        // A follower holds its own write, but that does not count until a leader has accepted it.
        if world.leadership(writer).is_some_and(|server| server.leader != Some(writer)) {
            poll.set(sides, writer, NodeAnswer::Doubt);
        }
    }
    poll.pending(outlook)
}

/// Asks about the update that `writer` was told to write while it was paused.
pub(super) fn held(world: &dyn World, sides: &Sides, writer: NodeId, position: Option<usize>) -> Poll {
    if let Some(update) = update_at(world, position) {
        return updates(world, sides, &[update]);
    }
    let outlook = match world.truth(writer) {
        Truth::Paused => Outlook::Waiting(Waiting::Resume),
        Truth::Running if position.is_some() => Outlook::Waiting(Waiting::Gossip),
        _ => Outlook::Never(Reason::UpdateLost),
    };
    Poll::new(world, sides, &mut |_| NodeAnswer::No).pending(outlook)
}

fn update_at(world: &dyn World, position: Option<usize>) -> Option<Update> {
    world.tally().order().get(position?).copied()
}

/// Returns the updates of a topic that have been written, and not purged.
pub(super) fn written(topic: &Topic, world: &dyn World) -> Vec<Update> {
    let all = match topic {
        Topic::Updates(updates) => updates.clone(),
        Topic::Held { position, .. } => Vec::from_iter(update_at(world, *position)),
        _ => Vec::new(),
    };
    all.into_iter().filter(|update| !is_purged(world, *update)).collect()
}

pub(super) fn is_purged(world: &dyn World, update: Update) -> bool {
    world.tally().of(update).is_none_or(|entry| entry.forgotten)
}

fn update_outlook(world: &dyn World, sides: &Sides, update: Update, poll: &Poll) -> Outlook {
    let mut has_holder = vec![false; sides.count()];
    for node in world.nodes() {
        let found = &mut has_holder[sides.side(node)];
        *found = *found || world.knows(node, update) && world.is_running(node);
    }
    let is_held = world.tally().of(update).is_some_and(|entry| entry.knowing > 0);
    if let Some(reason) = why_spread_ended(world, update) {
        return Outlook::Never(reason);
    }
    if let Some(hub) = world.hub() {
        let may_have_sent = world.knows(hub, update) && world.is_arriving(&|from, _| from == hub);
        match world.truth(hub) {
            Truth::Crashed if !may_have_sent => return Outlook::Waiting(Waiting::Restart),
            Truth::Paused if !may_have_sent => return Outlook::Waiting(Waiting::Resume),
            _ if !has_holder[sides.side(hub)] && sides.is_split() => return Outlook::Waiting(Waiting::Heal),
            _ => has_holder = (0..sides.count()).map(|side| side == sides.side(hub)).collect(),
        }
    }
    if is_held && !has_holder.contains(&true) && !world.telling_in_flight() {
        return Outlook::Waiting(Waiting::Resume);
    }
    if let Some(action) = poll.needed_action(world, &|node| sides.is_split() && !has_holder[sides.side(node)]) {
        return Outlook::Waiting(action);
    }
    if let Some(action) = obstacles::needed_action(world, poll) {
        return Outlook::Waiting(action);
    }
    let reachable: Vec<_> = poll.dissenters().filter(|node| has_holder[sides.side(*node)]).collect();
    if let Some(outlook) = failover::leaderless_outlook(world, sides, &reachable) {
        return outlook;
    }
    let holder = world.nodes().find(|node| world.is_running(*node) && world.knows(*node, update));
    let is_given_up = |node: &NodeId| holder.is_some_and(|holder| world.belief(holder, *node) == Belief::Dead);
    let is_in_touch = |node: &NodeId| holder.is_some_and(|holder| world.belief(holder, *node) == Belief::Alive);
    let settings = world.settings();
    let has_repair = settings.has("anti-entropy") && settings.on("anti-entropy");
    Outlook::Waiting(match world.tally().spreading {
        0 if !sides.is_split() && !reachable.iter().any(is_in_touch) && membership::stays_split(world) => Waiting::Join,
        0 if reachable.first().is_some_and(is_given_up) => Waiting::Reconnect,
        0 if has_repair => Waiting::Repair,
        _ => Waiting::Gossip,
    })
}

pub(super) fn average(world: &dyn World, sides: &Sides) -> Poll {
    let average = Estimates::of(world).true_value;
    let mut ask = |node| NodeAnswer::of(has_average(world, node, average.unwrap_or_default()));
    judge_average(world, sides, Poll { average, ..Poll::new(world, sides, &mut ask) })
}

pub(super) fn has_average(world: &dyn World, node: NodeId, average: f64) -> bool {
    world.estimate(node).is_some_and(|estimate| Estimate::error(estimate.value, average) <= Estimate::ACCURACY)
}

/// Returns whether the running nodes of some side still have different estimates.
fn is_mixing(world: &dyn World, sides: &Sides) -> bool {
    let mut spans = vec![(f64::INFINITY, f64::NEG_INFINITY); sides.count()];
    world.nodes().filter(|node| world.is_running(*node)).any(|node| {
        let Some(Estimate { value, .. }) = world.estimate(node) else { return false };
        let (lowest, highest) = &mut spans[sides.side(node)];
        (*lowest, *highest) = (lowest.min(value), highest.max(value));
        *highest - *lowest > Estimate::AGREEMENT * highest.abs()
    })
}

/// Sets the outlook of a poll that has the nodes' answers.
pub(super) fn judge_average(world: &dyn World, sides: &Sides, poll: Poll) -> Poll {
    if poll.yes == poll.total {
        return poll.unanimous(world);
    }
    let outlook = if world.loses_everything() {
        Outlook::Waiting(Waiting::Loss)
    } else if is_mixing(world, sides) {
        Outlook::Waiting(Waiting::Gossip)
    } else if sides.is_split() {
        // What was sent across the partition does not come back when it heals.
        if world.tally().undeliverable > 0 { Outlook::Never(Reason::MassLost) } else { Outlook::Waiting(Waiting::Heal) }
    } else if world.nodes().any(|node| world.truth(node) == Truth::Paused) {
        Outlook::Waiting(Waiting::Resume)
    } else {
        Outlook::Never(Reason::MassLost)
    };
    poll.pending(outlook)
}
