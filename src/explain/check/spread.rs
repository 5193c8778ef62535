//! The questions about dissemination: which nodes have an update, and which have converged on the average.

use super::failover;
use super::obstacles::{self, Islands};
use crate::explain::estimates::Estimates;
use crate::explain::model::poll::{Outlook, Poll};
use crate::explain::model::sides::Sides;
use crate::explain::model::topic::Topic;
use crate::explain::output::{NodeAnswer, QuestionState, Waiting};
use crate::protocol::{Belief, NodeId, Update};
use crate::report::{Estimate, Reason};
use crate::sim::command::Command;
use crate::sim::query::predicates::{is_incomplete, recipients, why_spread_ended};
use crate::sim::query::{Truth, World};

/// Judging an update checks every node, so of more updates than this, only the latest are judged.
const MAX_JUDGED_UPDATES: usize = 32;

pub(super) fn updates(world: &dyn World, sides: &Sides, updates: &[Update]) -> Poll {
    let Some(&last) = updates.last() else {
        return Poll::new(world, sides, &mut |_| NodeAnswer::Unasked).pending(Outlook::Never(Reason::NoUpdate));
    };
    let checks_all = may_be_corrupt(world);
    let may_be_missing = |update: &Update| checks_all || is_incomplete(world, *update) || is_purged(world, *update);
    let incomplete: Vec<_> = updates.iter().copied().filter(may_be_missing).collect();
    let audience: Option<Vec<Vec<NodeId>>> = updates.iter().map(|update| recipients(world, *update)).collect();
    let mut poll = Poll::new(world, sides, &mut |node| {
        if audience.as_ref().is_some_and(|lists| !lists.iter().any(|list| list.contains(&node))) {
            return NodeAnswer::Unasked;
        }
        NodeAnswer::of(has_updates(world, node, &incomplete))
    });
    poll.is_removal = updates.iter().all(|update| world.is_deletion(*update));
    poll.value = match updates {
        [_] if poll.is_removal => deleted_value(world, last),
        [_] => Some(world.update_name(last)),
        _ => None,
    };
    if audience.is_some() {
        poll.noun = world.mechanisms().noun;
    }
    judge_updates(world, sides, updates, poll)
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
    world.commands()[..world.acted()].iter().any(|timed| matches!(timed.command, Command::Corrupt(_)))
}

/// Returns whether a node has a corrupt copy of an earlier write, whose high version keeps `update` out for good.
fn is_outranked(world: &dyn World, node: NodeId, update: Update) -> bool {
    world.knows(node, Update { version: Update::POISON, ..update })
        && !world.knows(node, update.poisoned())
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

/// Sets `poll.outlook`: whether `updates` have reached every node, and if not, what they wait for or why they never
/// will. `poll` must already say which nodes have them.
pub(crate) fn judge_updates(world: &dyn World, sides: &Sides, updates: &[Update], mut poll: Poll) -> Poll {
    let mut incomplete = updates.iter().copied().rfind(|update| is_incomplete(world, *update));
    for &update in updates {
        if let Some(server) = failover::uncommitted_at(world, sides, update) {
            poll.set(sides, server, NodeAnswer::Doubt);
            incomplete = Some(update);
        }
    }
    if incomplete.is_none() && poll.yes < poll.total && count_purged(world, updates) > 0 {
        return poll.pending(Outlook::Never(Reason::TombstonesExpired));
    }
    let is_blocked = |node| updates.iter().any(|update| is_outranked(world, node, *update));
    if incomplete.is_none() && poll.dissenters().any(is_blocked) {
        return poll.pending(Outlook::Never(Reason::Overwritten));
    }
    let Some(update) = incomplete else { return poll.unanimous(world) };
    let outlook = match updates {
        [_, _, ..] if poll.doubt == 0 => joint_outlook(world, sides, updates, &poll),
        _ => None,
    };
    let outlook = outlook.unwrap_or_else(|| update_outlook(world, sides, update, &poll));
    poll.pending(outlook)
}

/// Returns the outlook of an update that can still spread, or else that of the latest incomplete one. Each is judged
/// separately, so that only the nodes that lack that update count as waiting for it.
fn joint_outlook(world: &dyn World, sides: &Sides, updates: &[Update], poll: &Poll) -> Option<Outlook> {
    let mut obstacle = None;
    for &update in updates.iter().rev().filter(|update| is_incomplete(world, **update)).take(MAX_JUDGED_UPDATES) {
        let mut own = poll.clone();
        for node in poll.dissenters().filter(|node| has_updates(world, *node, &[update])) {
            own.set(sides, node, NodeAnswer::Yes);
        }
        let outlook = update_outlook(world, sides, update, &own);
        if outlook.state() == QuestionState::Open {
            return Some(outlook);
        }
        obstacle.get_or_insert(outlook);
    }
    obstacle
}

/// Checks which nodes have the update that `writer` was told to write while it was paused. It may not be written yet.
pub(super) fn held(world: &dyn World, sides: &Sides, writer: NodeId, position: Option<usize>) -> Poll {
    if let Some(update) = update_at(world, position) {
        return updates(world, sides, &[update]);
    }
    let outlook = match world.truth(writer) {
        Truth::Paused => Outlook::Waiting(Waiting::Resume),
        Truth::Running if position.is_some() => Outlook::Waiting(Waiting::Gossip),
        _ => Outlook::Never(Reason::UpdateLost),
    };
    let audience = recipients(world, Update { subject: writer, version: 0 });
    let mut poll = Poll::new(world, sides, &mut |node| match &audience {
        Some(list) if !list.contains(&node) => NodeAnswer::Unasked,
        _ => NodeAnswer::No,
    });
    if audience.is_some() {
        poll.noun = world.mechanisms().noun;
    }
    poll.pending(outlook)
}

/// Returns the version of the update that `topic` tracks, if that is one write of the value that all nodes share.
pub(crate) fn shared_version(topic: &Topic, world: &dyn World) -> Option<u32> {
    match updates_of(topic, world)[..] {
        [update] if update.subject == NodeId::NOBODY => Some(update.version),
        _ => None,
    }
}

pub(crate) fn is_unwritten(topic: &Topic, world: &dyn World) -> bool {
    matches!(topic, Topic::Held { position, .. } if update_at(world, *position).is_none())
}

fn update_at(world: &dyn World, position: Option<usize>) -> Option<Update> {
    world.tally().order().get(position?).copied()
}

/// Returns the updates that `topic` tracks, as far as they have been written.
pub(crate) fn updates_of(topic: &Topic, world: &dyn World) -> Vec<Update> {
    match topic {
        Topic::Updates(updates) => updates.clone(),
        Topic::Held { position, .. } => Vec::from_iter(update_at(world, *position)),
        _ => Vec::new(),
    }
}

/// Returns the updates that `topic` tracks, as far as they have been written and not purged.
pub(crate) fn written(topic: &Topic, world: &dyn World) -> Vec<Update> {
    updates_of(topic, world).into_iter().filter(|update| !is_purged(world, *update)).collect()
}

pub(crate) fn count_purged(world: &dyn World, updates: &[Update]) -> usize {
    updates.iter().filter(|update| is_purged(world, **update)).count()
}

/// If the tracked value was written at several nodes at once, returns a topic that tracks the first of those writes,
/// which the others supersede.
pub(crate) fn shared_word(topic: &Topic, world: &dyn World) -> Option<Topic> {
    let Topic::Updates(updates) = topic else { return None };
    // Under a merge rule, each write has its own writer and value.
    let last = *updates.last().filter(|last| last.subject == NodeId::NOBODY)?;
    let identity = |update| Some((world.tally().of(update)?.born, world.short_name(update)?));
    let wanted = identity(last)?;
    let earlier = (1..last.version).rev().map(|version| Update { version, ..last });
    let first = earlier.take_while(|update| identity(*update).as_ref() == Some(&wanted)).last()?;
    Some(Topic::Updates(vec![first]))
}

fn is_purged(world: &dyn World, update: Update) -> bool {
    world.tally().of(update).is_none_or(|entry| entry.forgotten)
}

fn update_outlook(world: &dyn World, sides: &Sides, update: Update, poll: &Poll) -> Outlook {
    if let Some(reason) = why_spread_ended(world, update) {
        return Outlook::Never(reason);
    }
    if world.mechanisms().is_reactive && !world.is_undelivered(&|_, to, _| !world.is_frozen(to)) {
        // The only undelivered messages are in the inboxes of paused nodes.
        let can_help = world.is_undelivered(&|_, to, tells| !tells || poll.dissents(to));
        return if can_help { Outlook::Waiting(Waiting::Resume) } else { Outlook::Never(Reason::SpreadStopped) };
    }
    if let Some(outlook) = failover::write_outlook(world, sides, update, poll) {
        return outlook;
    }
    if let Some(outlook) = obstacles::of_update(world, sides, update, poll) {
        // Check here for a lost update, because `why_spread_ended` cannot detect one while another update is in flight.
        let is_lost = outlook == Outlook::Waiting(Waiting::Restart)
            && !world.is_undelivered(&|_, to, tells| tells && world.is_frozen(to))
            && world.tally().of(update).is_none_or(|entry| entry.knowing == 0);
        return if is_lost { Outlook::Never(Reason::UpdateLost) } else { outlook };
    }
    let holder = poll.answers.iter().position(|answer| *answer == NodeAnswer::Yes).map(NodeId::at);
    let pair = holder.zip(poll.dissenters().next()).filter(|_| world.tally().spreading > 0);
    if pair.is_some_and(|(holder, node)| obstacles::are_in_touch(world, sides, holder, node)) {
        return Outlook::Waiting(Waiting::Gossip);
    }
    let islands = Islands::of(world, sides);
    let mut holders = vec![None; poll.answers.len()];
    for node in world.nodes().filter(|node| world.knows(*node, update)) {
        islands.get(node).into_iter().for_each(|island| holders[island.index()] = Some(node));
    }
    let next = poll.dissenters().find_map(|node| Some((holders[islands.get(node)?.index()]?, node)));
    let Some((holder, node)) = next else {
        let just_crashed = obstacles::just_crashed(world);
        let may_carry = |from| !poll.dissents(from) || just_crashed.contains(&from);
        let is_on_its_way = world.is_arriving(&|from, to| poll.dissents(to) && may_carry(from) && world.is_running(to));
        return Outlook::Waiting(if is_on_its_way { Waiting::Gossip } else { Waiting::Join });
    };
    let settings = world.settings();
    let has_repair = settings.has("anti-entropy") && settings.on("anti-entropy");
    Outlook::Waiting(match world.tally().spreading {
        0 if world.belief(holder, node) == Belief::Dead => Waiting::Reconnect,
        0 if has_repair => Waiting::Repair,
        _ => Waiting::Gossip,
    })
}

pub(super) fn average(world: &dyn World, sides: &Sides) -> Poll {
    let average = Estimates::of(world).true_value;
    let mut ask = |node| NodeAnswer::of(has_average(world, node, average.unwrap_or_default()));
    judge_average(world, sides, Poll { average, ..Poll::new(world, sides, &mut ask) })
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
    let islands = Islands::of(world, sides);
    let mut spans = vec![(f64::INFINITY, f64::NEG_INFINITY); world.settings().nodes as usize];
    world.nodes().any(|node| {
        let Some((island, Estimate { value, .. })) = islands.get(node).zip(world.estimate(node)) else { return false };
        let (lowest, highest) = &mut spans[island.index()];
        (*lowest, *highest) = (lowest.min(value), highest.max(value));
        differ(*lowest, *highest)
    })
}

/// Sets `poll.outlook`: whether all estimates have converged, and if not, what they wait for or why they never will.
/// `poll` must already say which nodes have converged.
pub(crate) fn judge_average(world: &dyn World, sides: &Sides, poll: Poll) -> Poll {
    if poll.yes == poll.total {
        return poll.unanimous(world);
    }
    let outlook = if world.loses_everything() {
        Outlook::Waiting(Waiting::Loss)
    } else if is_mixing(world, sides) {
        Outlook::Waiting(Waiting::Gossip)
    } else if sides.is_split() {
        // The part of the sum that was sent into the partition is lost, and a heal does not bring it back.
        if world.tally().undeliverable > 0 { Outlook::Never(Reason::MassLost) } else { Outlook::Waiting(Waiting::Heal) }
    } else if world.nodes().any(|node| world.truth(node) == Truth::Paused) {
        Outlook::Waiting(Waiting::Resume)
    } else {
        Outlook::Never(Reason::MassLost)
    };
    poll.pending(outlook)
}
