//! Who knows that nodes are dead, gone, back or cut off? The answers are the nodes' beliefs.

use super::sides::Sides;
use super::survey::{Audience, Expected, Survey};
use super::topic::{Outlook, Poll, Topic};
use super::{NodeAnswer, Waiting, failover};
use crate::engine::reports::Truth;
use crate::engine::reports::world::World;
use crate::lab::facts::is_member;
use crate::protocol::{Belief, NodeId};
use crate::report::{Intent, Reason};
use crate::sim::command::Command;

/// Returns `None` if the topic is not about members, or if its subjects are not running and so cannot leave or return.
pub(super) fn survey(topic: &Topic, world: &dyn World, sides: &Sides) -> Option<Survey> {
    let is_running = |node: &NodeId| world.is_running(*node);
    let (expected, audience, subjects) = match topic {
        Topic::Dead(nodes) => {
            (Expected::Gone, Audience::Others, nodes.iter().copied().filter(|node| !is_running(node)).collect())
        }
        Topic::Left { nodes, .. } if nodes.iter().all(|node| world.truth(*node) != Truth::Paused) => {
            (Expected::Gone, Audience::Others, nodes.clone())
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

pub(super) fn ask(topic: &Topic, world: &dyn World, sides: &Sides, survey: &Survey) -> Poll {
    let mut poll = Poll::new(world, sides, &mut |node| survey.answer(node));
    if matches!(topic, Topic::Dead(_)) && world.nodes().any(|node| world.is_running(node)) {
        let is_asked = |node: &NodeId| !matches!(poll.answers[node.index()], NodeAnswer::Down | NodeAnswer::Unasked);
        let asked: Vec<_> = world.nodes().filter(is_asked).collect();
        let is_unwatched = |subject: &NodeId| !asked.iter().any(|node| world.monitors(*node, *subject));
        poll.unwatched = survey.subjects.iter().copied().filter(is_unwatched).collect();
    }
    judge(topic, world, sides, survey, poll)
}

/// Sets the outlook of a poll that has the survey's answers.
pub(super) fn judge(topic: &Topic, world: &dyn World, sides: &Sides, survey: &Survey, poll: Poll) -> Poll {
    if poll.yes == poll.total {
        let is_complete = poll.unwatched.is_empty();
        return if is_complete { poll.unanimous(world) } else { poll.pending(Outlook::Never(Reason::Unwatched)) };
    }
    let is_alone = |node: &NodeId| {
        !world.reconnects(*node) && world.nodes().all(|other| other == *node || !is_member(world.belief(*node, other)))
    };
    let is_running = |node: &NodeId| world.is_running(*node);
    let mut subjects = survey.subjects.iter();
    let waiting = match (topic, outlook(world, sides, survey, &poll)) {
        (Topic::Left { is_staged: true, .. }, Outlook::Waiting(_)) if !is_committed(world) => Waiting::Commit,
        (Topic::Left { .. }, Outlook::Waiting(_)) if poll.yes == 0 && subjects.any(is_running) => Waiting::Departure,
        (Topic::Back(_), Outlook::Waiting(Waiting::Reconnect)) if poll.yes == 0 && subjects.any(is_alone) => {
            Waiting::Join
        }
        (_, outlook) => return poll.pending(outlook),
    };
    poll.pending(Outlook::Waiting(waiting))
}

fn outlook(world: &dyn World, sides: &Sides, survey: &Survey, poll: &Poll) -> Outlook {
    let is_cut_off = |node| {
        let mut own_side = survey.subjects.iter().filter(|other| sides.side(**other) == sides.side(node));
        survey.expected == Expected::Alive
            && sides.is_split()
            && own_side.all(|other| !survey.is_wrong(world, sides, node, *other))
    };
    let suspects = |node: NodeId| {
        poll.answers[node.index()] == NodeAnswer::Doubt
            && survey.mistake(node).is_some_and(|other| world.belief(node, other) == Belief::Suspect)
    };
    let waiting = poll.needed_action(world, &is_cut_off).unwrap_or_else(|| match survey.expected {
        Expected::Alive if !sides.is_split() && stays_split(world) => Waiting::Join,
        Expected::Alive => Waiting::Reconnect,
        Expected::Gone if poll.doubt > 0 && poll.dissenters().any(suspects) => Waiting::Suspicion,
        Expected::Gone => Waiting::Detection,
    });
    let is_only_suspected = waiting == Waiting::Suspicion && world.has_shards() && poll.dissenters().all(suspects);
    let doubters = if is_only_suspected { poll.dissenters().collect() } else { Vec::new() };
    failover::verdict_outlook(world, sides, &doubters).unwrap_or(Outlook::Waiting(waiting))
}

/// Returns whether a commit has followed the latest staged leave.
fn is_committed(world: &dyn World) -> bool {
    let mut intents = world.commands()[..world.acted()].iter().rev().filter_map(|timed| match &timed.command {
        Command::Own(own) => world.intent(&own.deed),
        _ => None,
    });
    intents.find(|intent| matches!(intent, Intent::Commit | Intent::StageLeave)) == Some(Intent::Commit)
}

/// Returns whether the running nodes form groups that have given each other up, and will not try again.
pub(super) fn stays_split(world: &dyn World) -> bool {
    let running = || world.nodes().filter(|node| world.is_running(*node));
    if running().any(|node| world.reconnects(node)) {
        return false;
    }
    let mut rest: Vec<_> = running().collect();
    let mut frontier = Vec::from_iter(rest.pop());
    while let Some(node) = frontier.pop() {
        let is_linked =
            |other: &mut NodeId| is_member(world.belief(node, *other)) || is_member(world.belief(*other, node));
        frontier.extend(rest.extract_if(.., is_linked));
    }
    !rest.is_empty()
}
