//! Who serves a shard, and who has a leader?
//!
//! Under a partition, these questions are answered once a side that can serve does, and the others have stopped.

use super::sides::Sides;
use super::topic::{Outlook, Poll};
use super::{NodeAnswer, Waiting};
use crate::engine::reports::Truth;
use crate::engine::reports::world::World;
use crate::observe::shards::Shards;
use crate::protocol::NodeId;
use crate::report::{Leadership, Reason, Service};

/// `masters` must be among those that serve.
pub(super) fn service(world: &dyn World, sides: &Sides, masters: &[NodeId]) -> Poll {
    let ranges: Vec<_> = world.nodes().map(|node| world.ranges(node)).collect();
    let is_master = |node: NodeId| ranges[node.index()].iter().any(|(_, serves)| *serves);
    let mut poll = Poll::new(world, sides, &mut |node| match world.accepts_clients(node) {
        _ if !world.is_running(node) || ranges[node.index()].is_empty() => NodeAnswer::Unasked,
        true if !is_master(node) => NodeAnswer::Unasked,
        accepts => NodeAnswer::of(accepts),
    });
    let shards = |counts: &dyn Fn(NodeId) -> bool| {
        Shards::of(&mut world.nodes().map(|node| (counts(node), ranges[node.index()].clone())))
    };
    let served = |shards: Shards| ((shards.all - shards.orphaned) as u32, shards.all as u32);
    let serves = |node: NodeId| poll.answers[node.index()] == NodeAnswer::Yes;
    (poll.yes, poll.total) = served(shards(&serves));
    poll.noun = "shards";
    let mut waiting = None;
    for (index, side) in poll.sides.iter_mut().enumerate() {
        let is_here = |node: NodeId| sides.side(node) == index && world.is_running(node);
        let here: Vec<_> = world.nodes().filter(|node| is_here(*node)).collect();
        (side.yes, side.total) = served(shards(&|node| is_here(node) && serves(node)));
        let available = shards(&is_here);
        side.reason = match world.service(&here) {
            Some(Service::Lost(reason)) if reason != Reason::TooFewMasters || available.lost == 0 => Some(reason),
            _ => (available.lost > 0).then_some(Reason::NoReplica),
        };
        let refuses = here.iter().any(|node| poll.answers[node.index()] == NodeAnswer::No);
        let accepts = |node: &NodeId| !ranges[node.index()].is_empty() && world.accepts_clients(*node);
        let lacks_master = available.orphaned > 0 || masters.iter().any(|node| is_here(*node) && !is_master(*node));
        waiting = match side.reason {
            None if lacks_master => Some(Waiting::Failover),
            None if refuses => Some(Waiting::Rejoin),
            Some(reason) if reason != Reason::NoReplica && here.iter().any(accepts) => {
                waiting.or(Some(Waiting::StepDown))
            }
            _ => waiting,
        };
    }
    let outlook = conclude(world, sides, &poll, waiting);
    poll.pending(outlook)
}

/// Returns the outlook of a poll whose sides have their reasons.
fn conclude(world: &dyn World, sides: &Sides, poll: &Poll, waiting: Option<Waiting>) -> Outlook {
    match (waiting, poll.sides[0].reason) {
        _ if world.tally().up == 0 => Outlook::Never(Reason::NoLiveNodes),
        (Some(waiting), _) => Outlook::Waiting(waiting),
        (None, Some(reason)) if poll.sides.iter().all(|side| side.reason.is_some()) => blocked(world, sides, reason),
        (None, _) => Outlook::Answered,
    }
}

/// Returns why none of `nodes` will declare anyone dead, if that takes a majority of the masters and they have none.
pub(super) fn verdict_outlook(world: &dyn World, sides: &Sides, nodes: &[NodeId]) -> Option<Outlook> {
    if !world.has_shards() {
        return None;
    }
    let mut reasons = Vec::new();
    for side in (0..sides.count()).filter(|side| nodes.iter().any(|node| sides.side(*node) == *side)) {
        let here: Vec<_> = world.nodes().filter(|node| sides.side(*node) == side && world.is_running(*node)).collect();
        match world.service(&here)? {
            Service::Lost(reason) if reason != Reason::NoReplica => reasons.push(reason),
            _ => return None,
        }
    }
    Some(blocked(world, sides, *reasons.first()?))
}

/// Returns the action that could bring a majority back, or else `reason`.
fn blocked(world: &dyn World, sides: &Sides, reason: Reason) -> Outlook {
    if sides.is_split() {
        Outlook::Waiting(Waiting::Heal)
    } else if world.nodes().any(|node| world.truth(node) == Truth::Paused) {
        Outlook::Waiting(Waiting::Resume)
    } else {
        Outlook::Never(reason)
    }
}

/// The running nodes that take part in elections, by side.
struct Servers<'a> {
    sides: &'a Sides,
    by_side: Vec<Vec<(NodeId, Leadership)>>,
    /// Those that lead, or could win an election on their side.
    electable: Vec<NodeId>,
}

impl<'a> Servers<'a> {
    fn of(world: &dyn World, sides: &'a Sides) -> Self {
        let mut by_side = vec![Vec::new(); sides.count()];
        for node in world.nodes().filter(|node| world.is_running(*node)) {
            by_side[sides.side(node)].extend(world.leadership(node).map(|server| (node, server)));
        }
        let mut electable = Vec::new();
        for servers in &by_side {
            electable.extend(servers.iter().filter(|(id, one)| one.is_electable(*id, servers)).map(|(id, _)| *id));
        }
        Self { sides, by_side, electable }
    }

    /// Returns `server` if `node` can reach it.
    fn get(&self, node: NodeId, server: NodeId) -> Option<&Leadership> {
        self.by_side[self.sides.side(node)].iter().find(|(id, _)| *id == server).map(|(_, server)| server)
    }

    fn answer(&self, node: NodeId) -> NodeAnswer {
        let Some(own) = self.get(node, node) else { return NodeAnswer::Unasked };
        match own.leader {
            None => NodeAnswer::No,
            Some(leader) if self.get(node, leader).is_some_and(|its| its.leader == Some(leader)) => NodeAnswer::Yes,
            Some(_) => NodeAnswer::Doubt,
        }
    }

    /// Returns whether a server can have a leader without another action.
    fn has_prospect(&self, node: NodeId) -> bool {
        let Some(own) = self.get(node, node) else { return false };
        let could_lead = |candidate: &NodeId| {
            self.get(node, *candidate).is_some_and(|its| its.voters.contains(&node) || own.voters.contains(candidate))
        };
        own.voters.is_empty() || self.electable.iter().any(could_lead)
    }
}

pub(super) fn leader(world: &dyn World, sides: &Sides) -> Poll {
    let servers = Servers::of(world, sides);
    let mut poll = Poll::new(world, sides, &mut |node| servers.answer(node));
    poll.noun = world.noun();
    let mut waiting = None;
    for (side, here) in poll.sides.iter_mut().zip(&servers.by_side) {
        let has_quorum = !here.is_empty() && here.iter().all(|(node, _)| servers.has_prospect(*node));
        side.reason = (!has_quorum).then_some(Reason::NoMajority);
        for (node, _) in here {
            waiting = match (servers.has_prospect(*node), poll.answers[node.index()]) {
                (true, NodeAnswer::Yes) | (false, NodeAnswer::No) => waiting,
                (true, _) => Some(Waiting::Election),
                (false, _) => waiting.or(Some(Waiting::StepDown)),
            };
        }
    }
    let outlook = conclude(world, sides, &poll, waiting);
    poll.pending(outlook)
}

/// Returns why none of `nodes` can get an update, if they are servers without a leader.
pub(super) fn leaderless_outlook(world: &dyn World, sides: &Sides, nodes: &[NodeId]) -> Option<Outlook> {
    world.leadership(*nodes.first()?)?;
    let servers = Servers::of(world, sides);
    let hopeful: Vec<_> = nodes.iter().filter(|node| servers.has_prospect(**node)).collect();
    if hopeful.iter().any(|node| servers.answer(**node) == NodeAnswer::Yes) {
        return None;
    }
    Some(if hopeful.is_empty() {
        blocked(world, sides, Reason::NoMajority)
    } else {
        Outlook::Waiting(Waiting::Election)
    })
}

/// Returns the running nodes that take themselves for the leader.
pub(super) fn leaders(world: &dyn World) -> Vec<NodeId> {
    let leads = |node: &NodeId| world.leadership(*node).is_some_and(|server| server.leader == Some(*node));
    world.nodes().filter(leads).filter(|node| world.is_running(*node)).collect()
}
