//! Tracks the progress of a failover: which shards are served, and which servers have a leader.
//!
//! Under a partition, a failover is complete once a side that is able to serve clients does so, and the other sides
//! have stopped serving.

use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::model::sides::Sides;
use crate::explain::output::{NodeAnswer, Waiting};
use crate::protocol::{Belief, NodeId, Update};
use crate::report::{CommandPhase, Intent, Leadership, Reason, Service};
use crate::sim::query::{World, predicates};

/// Checks which shards are served. `candidates` are replicas that were told to take over, and must become masters.
pub(super) fn service(world: &dyn World, sides: &Sides, candidates: &[NodeId]) -> Evaluation {
    let has_keys: Vec<_> = world.nodes().map(|node| !world.ranges(node).is_empty()).collect();
    let mut evaluation = Evaluation::new(world, sides, &mut |node| match world.accepts_clients(node) {
        _ if !world.is_running(node) || !has_keys[node.index()] => NodeAnswer::Unasked,
        true if !predicates::is_master(world, node) => NodeAnswer::Unasked,
        accepts => NodeAnswer::of(accepts),
    });
    let served = |counts: &dyn Fn(NodeId) -> bool| {
        let shards =
            predicates::shards(world, &|node| counts(node) && evaluation.answers[node.index()] == NodeAnswer::Yes);
        ((shards.all - shards.orphaned) as u32, shards.all as u32)
    };
    (evaluation.yes, evaluation.total) = served(&|_| true);
    evaluation.noun = "shards";
    let mut waiting = None;
    for (index, side) in evaluation.sides.iter_mut().enumerate() {
        let is_here = |node: NodeId| sides.side(node) == index && world.is_running(node);
        let (here, absent): (Vec<_>, Vec<_>) =
            world.nodes().filter(|node| has_keys[node.index()]).partition(|node| is_here(*node));
        // Counting shards is costly, so reuse the cluster-wide count if there is no partition.
        (side.yes, side.total) = if sides.count() == 1 { (evaluation.yes, evaluation.total) } else { served(&is_here) };
        let service = predicates::service(world, &here);
        side.reason = if let Some(Service::Lost(reason)) = service { Some(reason) } else { None };
        // A cut-off node refuses clients once it notices which peers are unreachable. Without a majority, it can only
        // suspect them, not declare them dead.
        let is_final = |belief| {
            if side.reason.is_some_and(has_majority) { !predicates::is_member(belief) } else { belief != Belief::Alive }
        };
        let is_unaware = |node: &NodeId| {
            // A master that has just started refuses clients only for a moment.
            let is_starting = predicates::is_master(world, *node)
                && absent.iter().all(|other| world.belief(*node, *other) == Belief::Alive);
            (world.accepts_clients(*node) || is_starting)
                && !absent.iter().all(|other| is_final(world.belief(*node, *other)))
        };
        waiting = match service {
            Some(Service::Down) if predicates::shards(world, &is_here).orphaned > 0 => Some(Waiting::Failover),
            Some(Service::Down) => Some(Waiting::Rejoin),
            Some(Service::Lost(reason)) if here.iter().any(is_unaware) => {
                waiting.or(Some(if has_majority(reason) { Waiting::Detection } else { Waiting::StepDown }))
            }
            _ => waiting,
        };
    }
    if let Some(node) = candidates.iter().find(|node| !predicates::is_master(world, **node)) {
        waiting = Some(if world.is_running(*node) { Waiting::Failover } else { Waiting::Resume });
    }
    let convergence = conclude(world, sides, &evaluation, waiting);
    evaluation.pending(convergence)
}

/// Returns whether a replica's manual failover has been abandoned: it is not a master, and no node is still trying.
pub(crate) fn has_given_up(world: &dyn World, replica: NodeId) -> bool {
    let is_trying = |node| {
        world.is_running(node)
            && world.membership_changes(node).command_phase(Intent::Failover, replica) != Some(CommandPhase::Absent)
    };
    world.is_running(replica)
        && !world.has_held_input(replica)
        && !is_trying(replica)
        && !predicates::is_master(world, replica)
        && !world.nodes().any(is_trying)
}

fn has_majority(reason: Reason) -> bool {
    !matches!(reason, Reason::NoMajority | Reason::TooFewMasters)
}

/// Returns whether `test` holds for a majority of the voters that `server` lists, including voters that are down.
pub(crate) fn is_voter_majority(world: &dyn World, server: NodeId, test: &dyn Fn(NodeId) -> bool) -> bool {
    let Some(Leadership { voters, .. }) = world.leadership(server) else { return false };
    2 * voters.iter().filter(|voter| test(**voter)).count() > voters.len()
}

/// Returns whether the failover in `evaluation` is complete, in progress or stuck. Each side's `reason` must already be
/// set.
fn conclude(world: &dyn World, sides: &Sides, evaluation: &Evaluation, waiting: Option<Waiting>) -> Convergence {
    match (waiting, evaluation.sides[0].reason) {
        _ if world.tally().up == 0 => Convergence::Never(Reason::NoLiveNodes),
        (Some(waiting), _) => Convergence::Waiting(waiting),
        (None, Some(reason)) if evaluation.sides.iter().all(|side| side.reason.is_some()) => {
            blocked(world, sides, reason)
        }
        (None, _) => Convergence::Answered,
    }
}

/// Returns what blocks the failover, if `nodes` cannot declare anyone dead because they cannot reach a majority of the
/// masters.
pub(super) fn verdict_convergence(world: &dyn World, sides: &Sides, nodes: &[NodeId]) -> Option<Convergence> {
    if !world.has_shards() {
        return None;
    }
    let mut reasons = Vec::new();
    for side in (0..sides.count()).filter(|side| nodes.iter().any(|node| sides.side(*node) == *side)) {
        let here: Vec<_> = world.nodes().filter(|node| sides.side(*node) == side && world.is_running(*node)).collect();
        match world.service(&here)? {
            Service::Lost(reason) if !has_majority(reason) => reasons.push(reason),
            _ => return None,
        }
    }
    Some(blocked(world, sides, *reasons.first()?))
}

/// Returns the action that would restore service, or else the reason why even a heal and a resume would not.
fn blocked(world: &dyn World, sides: &Sides, reason: Reason) -> Convergence {
    let loss = |counts: &dyn Fn(NodeId) -> bool| match predicates::service(
        world,
        &Vec::from_iter(world.nodes().filter(|node| counts(*node))),
    ) {
        Some(Service::Lost(reason)) => Some(reason),
        _ => None,
    };
    match loss(&|node| world.is_up(node)) {
        Some(lasting) => Convergence::Never(lasting),
        None if loss(&|node| world.is_running(node)).is_some() => Convergence::Waiting(Waiting::Resume),
        None if sides.is_split() => Convergence::Waiting(Waiting::Heal),
        None => Convergence::Never(reason),
    }
}

/// The running nodes that take part in elections, by side.
struct Servers<'a> {
    world: &'a dyn World,
    sides: &'a Sides,
    by_side: Vec<Vec<(NodeId, Leadership)>>,
    /// The servers that lead, or could win an election on their side.
    electable: Vec<NodeId>,
}

impl<'a> Servers<'a> {
    fn of(world: &'a dyn World, sides: &'a Sides) -> Self {
        let mut by_side = vec![Vec::new(); sides.count()];
        for node in world.nodes().filter(|node| world.is_running(*node)) {
            by_side[sides.side(node)].extend(world.leadership(node).map(|server| (node, server)));
        }
        let mut electable = Vec::new();
        for servers in &by_side {
            electable.extend(servers.iter().filter(|(id, one)| one.is_electable(*id, servers)).map(|(id, _)| *id));
        }
        Self { world, sides, by_side, electable }
    }

    /// Returns the election state of `server`, if it is running on the same side as `node`.
    fn get(&self, node: NodeId, server: NodeId) -> Option<&Leadership> {
        self.by_side[self.sides.side(node)].iter().find(|(id, _)| *id == server).map(|(_, server)| server)
    }

    /// Returns `Yes` if `node` has a working leader, `No` if it still follows a lost leader, and `Doubt` if it knows of
    /// no leader.
    fn answer(&self, node: NodeId) -> NodeAnswer {
        let Some(own) = self.get(node, node) else { return NodeAnswer::Unasked };
        match own.leader {
            None => NodeAnswer::Doubt,
            Some(_) => NodeAnswer::of(own.acting_leader(&self.by_side[self.sides.side(node)]).is_some()),
        }
    }

    /// Returns whether the server `node` has a leader, or can get one without another action by the user.
    fn has_prospect(&self, node: NodeId) -> bool {
        let Some(own) = self.get(node, node) else { return false };
        let could_lead = |candidate: &NodeId| {
            self.get(node, *candidate).is_some_and(|its| its.voters.contains(&node) || own.voters.contains(candidate))
        };
        if !own.voters.is_empty() {
            return self.electable.iter().any(could_lead);
        }
        // A new server is added by a leader, or forms a cluster once all of its peers are there.
        let peers = self.world.recipients(Update { subject: node, version: 0 }).unwrap_or_default();
        let is_near = |peer: &NodeId| self.get(node, *peer).is_some();
        peers.iter().all(is_near) || peers.iter().any(|peer| is_near(peer) && self.electable.contains(peer))
    }
}

pub(super) fn leader(world: &dyn World, sides: &Sides) -> Evaluation {
    let servers = Servers::of(world, sides);
    let mut evaluation = Evaluation::new(world, sides, &mut |node| servers.answer(node));
    evaluation.noun = world.mechanisms().noun;
    let mut waiting = None;
    for (side, here) in evaluation.sides.iter_mut().zip(&servers.by_side) {
        let has_quorum = !here.is_empty() && here.iter().all(|(node, _)| servers.has_prospect(*node));
        side.reason = (!has_quorum).then_some(Reason::NoMajority);
        for (node, _) in here {
            waiting = match (servers.has_prospect(*node), evaluation.answers[node.index()]) {
                (true, NodeAnswer::Yes) | (false, NodeAnswer::Doubt) => waiting,
                (true, _) => Some(Waiting::Election),
                (false, _) => waiting.or(Some(Waiting::StepDown)),
            };
        }
    }
    let convergence = conclude(world, sides, &evaluation, waiting);
    evaluation.pending(convergence)
}

/// Returns the datacenters, numbered from 1, that even a heal would leave without a leader. Empty if there is only one.
pub(crate) fn leaderless_datacenters(world: &dyn World) -> Vec<u32> {
    let whole = Sides::default();
    let servers = Servers::of(world, &whole);
    let mut datacenters: Vec<Vec<NodeId>> = Vec::new();
    for subject in world.nodes() {
        datacenters.extend(world.recipients(Update { subject, version: 0 }).filter(|one| !datacenters.contains(one)));
    }
    let is_leaderless = |own: &[NodeId]| datacenters.len() > 1 && !own.iter().any(|node| servers.has_prospect(*node));
    (1..).zip(&datacenters).filter(|(_, own)| is_leaderless(own)).map(|(number, _)| number).collect()
}

/// Returns the only server that has an update, unless it leads a majority and so can commit it.
pub(super) fn uncommitted_at(world: &dyn World, sides: &Sides, update: Update) -> Option<NodeId> {
    let mut holders = world.recipients(update)?;
    holders.retain(|node| world.knows(*node, update));
    let [holder] = holders[..] else { return None };
    let leads = world.leadership(holder)?.leader == Some(holder);
    (world.is_up(holder) && !(leads && Servers::of(world, sides).electable.contains(&holder))).then_some(holder)
}

/// Returns what an update is waiting for, if it is stalled because the servers that it can reach have no leader.
pub(super) fn write_convergence(
    world: &dyn World,
    sides: &Sides,
    update: Update,
    evaluation: &Evaluation,
) -> Option<Convergence> {
    let mut near = world.recipients(update)?;
    world.leadership(*near.first()?)?;
    if !near.iter().any(|server| world.is_up(*server)) {
        return Some(Convergence::Never(Reason::NoMajority));
    }
    let holders = sides.representatives(world, &|node| world.is_running(node) && world.knows(node, update));
    near.retain(|node| world.is_running(*node) && evaluation.is_lagging(*node));
    near.retain(|node| holders.iter().any(|holder| sides.side(*holder) == sides.side(*node)));
    let servers = Servers::of(world, sides);
    let is_stuck = !near.iter().any(|node| servers.has_prospect(*node));
    if near.is_empty() || near.iter().any(|node| servers.answer(*node) == NodeAnswer::Yes) {
        return None;
    }
    Some(if is_stuck { blocked(world, sides, Reason::NoMajority) } else { Convergence::Waiting(Waiting::Election) })
}

/// Returns the running nodes that consider themselves leader, and a `[follower, leader]` pair for each running
/// follower.
pub(crate) fn roles(world: &dyn World) -> (Vec<NodeId>, Vec<[NodeId; 2]>) {
    let pairs = world.nodes().filter_map(|node| Some([node, world.leadership(node)?.leader?]));
    let (leaders, followers): (Vec<_>, _) =
        pairs.filter(|[node, _]| world.is_running(*node)).partition(|[node, leader]| node == leader);
    (leaders.into_iter().map(|[node, _]| node).collect(), followers)
}
