//! Finds what keeps an update from a node: cuts, total packet loss, gaps in the topology, or members that lost touch.

use super::gap::{self, follows_topology};
use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::model::sides::Sides;
use crate::explain::output::{Gap, Waiting};
use crate::protocol::{Belief, Knowledge, NodeId, Update};
use crate::report::Reason;
use crate::sim::command::Command;
use crate::sim::query::World;
use crate::sim::query::predicates::is_member;
use std::cell::LazyCell;
use std::collections::BTreeSet;

/// Returns what blocks `update`, or `None` if it can still reach a node that lacks it.
pub(super) fn of_update(
    world: &dyn World,
    sides: &Sides,
    update: Update,
    evaluation: &Evaluation,
) -> Option<Convergence> {
    let is_target = |node| evaluation.is_lagging(node);
    if world.loses_everything() {
        return (!world.is_arriving(&|_, _| true)).then_some(Convergence::Waiting(Waiting::Loss));
    }
    let hub = world.mechanisms().hub;
    let informed_hub = hub.filter(|hub| world.knows(*hub, update));
    let only_source = if world.mechanisms().relays { informed_hub } else { Some(update.subject) };
    let only_target = hub.filter(|_| informed_hub.is_none());
    // If the hub loses an update, only its writer sends it again. A shared value has no single writer, so nodes send it
    // until it is confirmed.
    let awaits_upload = only_target.is_some_and(|hub| world.is_running(hub));
    let is_source = |node| match awaits_upload {
        true => {
            node == update.subject && world.knows(node, update) || world.knowledge(node, update) == Knowledge::Infective
        }
        false => only_source.is_none_or(|only| only == node) && world.knows(node, update),
    };
    // A node ignores what others say about its own heartbeat, and so about its own updates.
    let can_learn = |node| !world.mechanisms().needs_live_writer || node != update.subject;
    let is_next = |node| only_target.map_or_else(|| is_target(node) && can_learn(node), |only| only == node);
    let can_pass = |sides: &Sides, acts: &dyn Fn(NodeId) -> bool| {
        let components = LazyCell::new(|| Components::among(world, sides, acts));
        let will_relay = |node| {
            !world.mechanisms().needs_live_writer
                || world.belief(node, update.subject) == Belief::Alive
                || components.get(node) == components.get(update.subject)
        };
        let can_send = |node| acts(node) && is_source(node) && will_relay(node);
        has_link(world, sides, &can_send, &|node| acts(node) && is_next(node))
    };
    let (is_running, is_up) = (|node| world.is_running(node), |node| world.is_up(node));
    let is_on_its_way = || {
        let just_crashed = just_crashed(world);
        let may_carry = |from| is_source(from) || !is_up(from) || just_crashed.contains(&from);
        world.is_arriving(&|from, to| may_carry(from) && is_next(to) && is_running(to) && gap::is_arc(world, from, to))
            // The reply to an earlier poll can seem to confirm a write that is still in flight.
            || awaits_upload && world.is_undelivered(&|from, to, tells| tells && is_next(to) && !is_source(from))
    };
    // If no node will send the update again, its last copies are in the inboxes of paused nodes or in blocked
    // connections.
    let is_sent = world.is_silence_final() && world.tally().spreading == 0;
    if is_sent {
        let crashed = BTreeSet::from_iter(world.tally().detection.crashes().iter().map(|crash| crash.node));
        if !world.is_undelivered(&|from, _, tells| tells && (world.knows(from, update) || crashed.contains(&from))) {
            return Some(Convergence::Never(Reason::SpreadStopped));
        }
    }
    let awaits_paused = is_sent
        && evaluation.lagging_nodes().any(|node| !is_running(node))
        && !world.is_undelivered(&|from, to, tells| tells && is_running(to) && sides.is_open(world, from, to));
    if !awaits_paused && can_pass(sides, &is_running) || is_on_its_way() {
        return None;
    }
    let whole = Sides::default();
    let could_restart_help = match world.mechanisms().relays && !awaits_upload {
        true => !world.nodes().all(is_up) && !Gap::before_update(world, sides, update).is_some_and(Gap::is_permanent),
        false => can_pass(&whole, &|_| true),
    };
    Some(Convergence::Waiting(if !awaits_paused && can_pass(&whole, &is_running) {
        Waiting::Heal
    } else if awaits_paused || can_pass(&whole, &is_up) {
        Waiting::Resume
    } else if could_restart_help {
        Waiting::Restart
    } else {
        return Some(Convergence::Never(Reason::SpreadStopped));
    }))
}

/// Returns the nodes that crashed within the last round. Their messages may carry an update that they no longer have.
pub(super) fn just_crashed(world: &dyn World) -> BTreeSet<NodeId> {
    let (now, round) = (world.now(), world.interval());
    world
        .tally()
        .detection
        .crashes()
        .iter()
        .filter(|crash| now.since(crash.at) <= round)
        .map(|crash| crash.node)
        .collect()
}

/// Returns whether some source can send to some target.
fn has_link(
    world: &dyn World,
    sides: &Sides,
    is_source: &dyn Fn(NodeId) -> bool,
    is_target: &dyn Fn(NodeId) -> bool,
) -> bool {
    if follows_topology(world) {
        let leads = |(from, to)| is_target(to) && is_source(from) && sides.is_open(world, from, to);
        return gap::arcs(world, world.mechanisms().direction).any(leads);
    }
    let targets = sides.representatives(world, is_target);
    sides.representatives(world, is_source).iter().any(|from| targets.iter().any(|to| sides.is_open(world, *from, *to)))
}

/// Returns whether two nodes contact each other directly. This cheap check saves computing [`Components`] in a healthy
/// cluster.
pub(super) fn are_in_touch(world: &dyn World, sides: &Sides, a: NodeId, b: NodeId) -> bool {
    let contacts = |from, to| {
        world.is_running(from)
            && (is_member(world.belief(from, to)) || world.census().is_none() && world.reconnects(from))
    };
    !follows_topology(world) && sides.side(a) == sides.side(b) && contacts(a, b) && contacts(b, a)
}

/// The connected components of the running nodes: the groups within which updates can travel.
pub(super) struct Components(Vec<Option<NodeId>>);

impl Components {
    pub fn of(world: &dyn World, sides: &Sides) -> Self {
        Self::among(world, sides, &|node| world.is_running(node))
    }

    fn among(world: &dyn World, sides: &Sides, acts: &dyn Fn(NodeId) -> bool) -> Self {
        let mut components = Self(world.nodes().map(|node| acts(node).then_some(node)).collect());
        if follows_topology(world) {
            for node in world.nodes().filter(|node| acts(*node)) {
                let is_near = |peer: &NodeId| {
                    acts(*peer) && (sides.is_open(world, node, *peer) || sides.is_open(world, *peer, node))
                };
                world.topology().neighbours(node).filter(is_near).for_each(|peer| components.merge(node, peer));
            }
        } else {
            let mut by_side = vec![Vec::new(); sides.count()];
            world.nodes().filter(|node| acts(*node)).for_each(|node| by_side[sides.side(node)].push(node));
            by_side.into_iter().for_each(|nodes| components.merge_members(world, nodes));
        }
        world
            .nodes()
            .filter(|node| acts(*node))
            .for_each(|node| components.0[node.index()] = Some(components.root(node)));
        components
    }

    /// Merges the nodes of one side, except for groups that have declared each other dead and will not reconnect.
    fn merge_members(&mut self, world: &dyn World, mut rest: Vec<NodeId>) {
        if rest.first().is_some_and(|node| world.trusts_gossip(*node, *node).is_some()) {
            return self.merge_trusted(world, rest);
        }
        let is_alone = |node| !world.nodes().any(|other| other != node && is_member(world.belief(node, other)));
        // A node that starts with a ring of its own is new, so it does not help that others remember the old one.
        let has_ring = world.has_shards() || world.clients().is_some();
        rest.retain(|node| !(has_ring && is_alone(*node)) || world.reconnects(*node));
        let calls_in_vain = |node| {
            is_alone(node) && join_contacts(world, node).is_some_and(|all| !all.iter().any(|one| rest.contains(one)))
        };
        let is_any_trying = rest.iter().any(|node| world.reconnects(*node) && (has_ring || !calls_in_vain(*node)));
        // Reconnecting reaches only former members, not an added node whose contact is gone and that nobody lists.
        let is_stranded = |node: &NodeId| {
            let ignores_it =
                |other: &NodeId| other == node || world.belief(*other, *node) == Belief::Unknown && !is_alone(*other);
            world.contact_of(*node).is_some_and(|contact| !world.is_up(contact))
                && !has_ring
                && calls_in_vain(*node)
                && rest.iter().all(ignores_it)
                && !world.is_arriving(&|from, _| !world.is_up(from))
        };
        let stranded = Vec::from_iter(rest.iter().copied().filter(is_stranded));
        rest.retain(|node| !stranded.contains(node));
        let contacts = |from, to| is_any_trying && world.dials(from, to) || is_member(world.belief(from, to));
        let mut frontier = Vec::new();
        while let Some(node) = frontier.pop().or_else(|| rest.pop()) {
            let is_in_touch = |other: &mut NodeId| contacts(node, *other) || contacts(*other, node);
            frontier.extend(rest.extract_if(.., is_in_touch).inspect(|other| self.merge(node, *other)));
        }
    }

    /// Merges the nodes between which gossip can pass in both directions, for protocols that ignore unknown senders.
    fn merge_trusted(&mut self, world: &dyn World, mut rest: Vec<NodeId>) {
        let trusts = |node, sender| world.trusts_gossip(node, sender) == Some(true);
        while let Some(node) = rest.pop() {
            let mut sources = extract_reachable(node, &mut rest, &trusts);
            for member in extract_reachable(node, &mut sources, &|sender, node| trusts(node, sender)) {
                self.merge(node, member);
            }
            rest.append(&mut sources);
        }
    }

    fn merge(&mut self, a: NodeId, b: NodeId) {
        let (a, b) = (self.root(a), self.root(b));
        self.0[b.index()] = Some(a);
    }

    fn root(&mut self, mut node: NodeId) -> NodeId {
        while let Some(parent) = self.0[node.index()].filter(|parent| *parent != node) {
            self.0[node.index()] = self.0[parent.index()];
            node = parent;
        }
        node
    }

    /// Returns the representative of the component that contains `node`, or `None` if `node` is not running.
    pub fn get(&self, node: NodeId) -> Option<NodeId> {
        self.0[node.index()]
    }
}

/// Returns whether some running nodes of a network without partitions will never hear from each other.
pub(crate) fn needs_join(world: &dyn World, sides: &Sides) -> bool {
    let components = Components::of(world, sides);
    let distinct: BTreeSet<_> = world.nodes().filter_map(|node| components.get(node)).collect();
    distinct.len() > 1 && !follows_topology(world)
}

/// Removes the nodes to which a path leads from `start`, and returns them.
fn extract_reachable(start: NodeId, nodes: &mut Vec<NodeId>, leads: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<NodeId> {
    let mut reached = Vec::new();
    let mut frontier = vec![start];
    while let Some(from) = frontier.pop() {
        for to in nodes.extract_if(.., |to| leads(from, *to)) {
            reached.push(to);
            frontier.push(to);
        }
    }
    reached
}

/// Returns the nodes that `node` was last told to join through, if any were named.
fn join_contacts(world: &dyn World, node: NodeId) -> Option<Vec<NodeId>> {
    let names = |nodes| world.selected(nodes, false).contains(&node);
    let latest = world.commands()[..world.executed()].iter().rev().find_map(|timed| match &timed.command {
        Command::Custom(custom) if world.is_join(&custom.deed) && names(&custom.nodes) => Some(custom.others.as_ref()),
        Command::Restart(nodes, ..) if names(nodes) => Some(None),
        _ => None,
    });
    match latest {
        Some(named) => named.map(|(_, contacts)| world.selected(contacts, false)),
        None => world.contact_of(node).map(|contact| vec![contact]),
    }
}

/// Returns the user action needed before `a` can hear from `b`, which is in another connected component.
pub(super) fn between(world: &dyn World, sides: &Sides, a: NodeId, b: NodeId) -> Convergence {
    let joins = |sides: &Sides, acts: &dyn Fn(NodeId) -> bool| {
        let components = Components::among(world, sides, acts);
        components.get(a) == components.get(b)
    };
    Convergence::Waiting(if sides.side(a) != sides.side(b) {
        Waiting::Heal
    } else if !world.is_running(a) || !world.is_running(b) || joins(sides, &|node| world.is_up(node)) {
        Waiting::Resume
    } else if !follows_topology(world) {
        Waiting::Join
    } else if joins(sides, &|_| true) {
        Waiting::Restart
    } else if joins(&Sides::default(), &|_| true) {
        Waiting::Heal
    } else {
        return Convergence::Never(Reason::SpreadStopped);
    })
}
