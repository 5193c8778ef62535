//! The questions about membership: which nodes know that others have crashed, left, returned or been cut off.

use super::obstacles::{self, Islands};
use super::survey::{Audience, Expected, Survey};
use super::{failover, staged_leave};
use crate::explain::model::poll::{Outlook, Poll};
use crate::explain::model::sides::Sides;
use crate::explain::model::topic::Topic;
use crate::explain::output::{NodeAnswer, Waiting};
use crate::protocol::{Belief, NodeId};
use crate::report::Reason;
use crate::sim::query::{Truth, World};

/// In a larger cluster, the canvas has no room to show the size of each node's view.
const MAX_NODES_WITH_VIEW_SIZES: u32 = 60;

/// Returns two counts for each node: the running nodes that it considers alive, and those that it should consider
/// alive. Both include the node itself.
pub(crate) fn view_sizes(world: &dyn World) -> Vec<[u32; 2]> {
    let size = |node| {
        let peers =
            world.nodes().filter(|peer| *peer != node && world.is_running(*peer) && world.monitors(node, *peer));
        peers.fold([1, 1], |[seen, all], peer| [seen + u32::from(world.belief(node, peer) == Belief::Alive), all + 1])
    };
    if world.settings().nodes <= MAX_NODES_WITH_VIEW_SIZES { world.nodes().map(size).collect() } else { Vec::new() }
}

/// Builds the [`Survey`] that checks each node's membership view for `topic`. Returns `None` if the topic is not about
/// membership, if a node that should leave is paused, or if none of the nodes that should return is running.
pub(crate) fn survey(topic: &Topic, world: &dyn World, sides: &Sides) -> Option<Survey> {
    let is_running = |node: &NodeId| world.is_running(*node);
    let (expected, audience, subjects) = match topic {
        Topic::Dead(nodes) => {
            (Expected::Gone, Audience::Others, nodes.iter().copied().filter(|node| !is_running(node)).collect())
        }
        Topic::Left { nodes, is_staged } if nodes.iter().all(|node| world.truth(*node) != Truth::Paused) => {
            let is_agreed_on =
                *is_staged && nodes.iter().any(|node| world.membership_changes(*node).pending_leave(*node).is_some());
            (if is_agreed_on { Expected::Removed } else { Expected::Gone }, Audience::Others, nodes.clone())
        }
        Topic::Back(nodes) if nodes.iter().any(is_running) => {
            (Expected::Alive, Audience::Others, nodes.iter().copied().filter(is_running).collect())
        }
        Topic::Members => (Expected::Alive, Audience::Everyone, world.nodes().filter(is_running).collect()),
        Topic::Split => {
            let up = world.nodes().filter(|node| world.truth(*node) != Truth::Crashed);
            (Expected::Gone, Audience::OtherSides, up.collect())
        }
        _ => return None,
    };
    Some(Survey::new(world, sides, expected, audience, subjects))
}

pub(super) fn poll(topic: &Topic, world: &dyn World, sides: &Sides) -> Poll {
    if let Some(survey) = survey(topic, world, sides) {
        return ask(topic, world, sides, &survey);
    }
    let (Topic::Left { nodes, .. } | Topic::Back(nodes)) = topic else { unreachable!("the others have a survey") };
    let mut ask = |node| if nodes.binary_search(&node).is_ok() { NodeAnswer::Unasked } else { NodeAnswer::No };
    Poll::new(world, sides, &mut ask).pending(Outlook::without_nodes(world))
}

pub(crate) fn ask(topic: &Topic, world: &dyn World, sides: &Sides, survey: &Survey) -> Poll {
    let mut poll = Poll::new(world, sides, &mut |node| survey.answer(node));
    if matches!(topic, Topic::Dead(_)) && world.nodes().any(|node| world.is_running(node)) {
        let is_asked = |node: &NodeId| !matches!(poll.answers[node.index()], NodeAnswer::Down | NodeAnswer::Unasked);
        let asked: Vec<_> = world.nodes().filter(is_asked).collect();
        let is_unwatched = |subject: &NodeId| !asked.iter().any(|node| world.monitors(*node, *subject));
        poll.unwatched = survey.subjects.iter().copied().filter(is_unwatched).collect();
    }
    judge(topic, world, sides, survey, poll)
}

/// Decides whether the membership views in `poll` have converged, and if not, what they are waiting for.
pub(crate) fn judge(topic: &Topic, world: &dyn World, sides: &Sides, survey: &Survey, poll: Poll) -> Poll {
    if let Topic::Left { nodes, is_staged: true } = topic
        && let Some(outlook) = nodes.iter().find_map(|node| staged_leave::staging_outlook(world, *node))
    {
        return poll.pending(outlook);
    }
    if poll.yes == poll.total {
        let is_complete = poll.unwatched.is_empty();
        return if is_complete { poll.unanimous(world) } else { poll.pending(Outlook::Never(Reason::Unwatched)) };
    }
    if survey.expected == Expected::Removed {
        let outlook = staged_leave::committed_outlook(world, sides, &survey.subjects, &poll);
        return poll.pending(outlook);
    }
    let is_running = |node: &NodeId| world.is_running(*node);
    let mut subjects = survey.subjects.iter();
    let waiting = match (topic, outlook(world, sides, survey, &poll)) {
        (Topic::Left { .. }, Outlook::Waiting(_)) if poll.yes == 0 && subjects.any(is_running) => Waiting::Departure,
        (_, outlook) => return poll.pending(outlook),
    };
    poll.pending(Outlook::Waiting(waiting))
}

fn outlook(world: &dyn World, sides: &Sides, survey: &Survey, poll: &Poll) -> Outlook {
    if survey.expected == Expected::Alive {
        return reunion_outlook(world, sides, survey, poll);
    }
    let running = || poll.dissenters().filter(|node| world.is_running(*node));
    let suspects = |node: NodeId| {
        poll.answers[node.index()] == NodeAnswer::Doubt
            && survey.mistake(node).is_some_and(|other| world.belief(node, other) == Belief::Suspect)
    };
    if running().next().is_none() {
        return Outlook::Waiting(Waiting::Resume);
    }
    let doubters = if world.has_shards() && running().all(suspects) { running().collect() } else { Vec::new() };
    let waiting = if poll.doubt > 0 && running().any(suspects) { Waiting::Suspicion } else { Waiting::Detection };
    failover::verdict_outlook(world, sides, &doubters).unwrap_or(Outlook::Waiting(waiting))
}

/// Returns what the nodes are waiting for before they all see each other alive. Time alone helps as long as some node
/// has the wrong status for a peer that it can hear from.
fn reunion_outlook(world: &dyn World, sides: &Sides, survey: &Survey, poll: &Poll) -> Outlook {
    let islands = Islands::of(world, sides);
    // If only one of two nodes lists the other, that node still gets replies from it.
    let can_ask = |node, subject| {
        world.is_running(node)
            && world.is_running(subject)
            && sides.side(node) == sides.side(subject)
            && world.trusts_gossip(node, subject) == Some(true)
    };
    let can_learn = |node: NodeId| {
        let subjects = survey.mistake(node).into_iter().chain(survey.subjects.iter().copied());
        let mut near = subjects.filter(|subject| islands.get(*subject) == islands.get(node) || can_ask(node, *subject));
        near.any(|subject| survey.is_wrong(world, sides, node, subject))
    };
    let is_crossing = |from, to| world.is_running(to) && islands.get(from) != islands.get(to) && !world.has_shards();
    let is_resent = |from, to, _| is_crossing(from, to) && sides.is_open(world, from, to);
    if poll.dissenters().any(can_learn) || world.is_arriving(&is_crossing) || world.is_undelivered(&is_resent) {
        return Outlook::Waiting(if world.loses_everything() { Waiting::Loss } else { Waiting::Reconnect });
    }
    let node = poll.dissenters().min_by_key(|node| !world.is_running(*node));
    let mistake = node.and_then(|node| Some((node, survey.mistake(node)?)));
    // A node's last heartbeats keep spreading on the other side until they time out there.
    let is_still_rumored = |(node, subject): &(NodeId, NodeId)| {
        let vouches =
            |other| islands.get(other) == islands.get(*node) && world.belief(other, *subject) == Belief::Alive;
        world.mechanisms().relays
            && world.is_running(*node)
            && sides.side(*node) != sides.side(*subject)
            && world.nodes().any(vouches)
    };
    mistake
        .filter(|mistake| !is_still_rumored(mistake))
        .map_or(Outlook::Waiting(Waiting::Reconnect), |(node, subject)| obstacles::between(world, sides, node, subject))
}
