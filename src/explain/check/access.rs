//! Determines which sides of a partition can read or write a key. Each coordinator acts on its own membership view.

use crate::explain::model::sides::Sides;
use crate::explain::output::QuestionSide;
use crate::protocol::{Belief, NodeId};
use crate::report::{ClientRequest, Quorums};
use crate::sim::query::World;

/// Once this many coordinators on a side have been checked and a request may hang at one of them, the rest are skipped.
/// The side's result is then provisional anyway, and each coordinator costs a walk of the ring.
const MAX_PROVISIONAL_NODES: usize = 24;

/// The number of nodes, or vnodes, that could reply to one coordinator, counted up to the larger quorum.
#[derive(Default)]
struct Reach {
    /// The number of replicas that the coordinator can reach.
    reachable: usize,
    /// The number of reachable replicas that the coordinator considers alive, and so sends requests to.
    usable: usize,
    /// Whether the coordinator may also send a request to a node that cannot answer.
    may_hang: bool,
}

impl Reach {
    /// Counts the replicas of `key` that coordinator `node` can use. `side` lists the running nodes on its side.
    fn of(world: &dyn World, node: NodeId, side: &[NodeId], key: &str, quorums: Quorums, has_beliefs: bool) -> Self {
        let Some(placement) = world.placement(node, key) else { return Self::default() };
        let is_reachable = |peer: &NodeId| world.is_running(*peer) && world.are_linked(node, *peer);
        let is_trusted = |peer: &NodeId| match has_beliefs {
            true => *peer == node || world.belief(node, *peer) == Belief::Alive,
            false => is_reachable(peer),
        };
        let owners = placement.owners();
        let needed = quorums.read.max(quorums.write) as usize;
        let is_usable = |peer: &NodeId| is_reachable(peer) && is_trusted(peer);
        if owners.len() >= needed && owners.iter().all(is_usable) && world.accepts_clients(node) {
            return Self { reachable: needed, usable: needed, may_hang: false };
        }
        let candidates = if quorums.sloppy { placement.vnode_hosts.as_deref().unwrap_or(side) } else { owners };
        let reachable = || candidates.iter().copied().filter(is_reachable);
        let usable = if world.accepts_clients(node) { reachable().filter(is_trusted).take(needed).count() } else { 0 };

        let is_silent = |peer: NodeId| !is_reachable(&peer) && is_trusted(&peer);
        let may_hang = if !quorums.sloppy || owners.iter().all(is_trusted) {
            owners.iter().copied().any(is_silent)
        } else if placement.nearest().iter().copied().filter(is_trusted).count() >= owners.len() {
            placement.nearest().iter().copied().any(is_silent)
        } else {
            // The placement lists only the first few fallback nodes.
            world.nodes().any(is_silent)
        };
        Self { reachable: reachable().take(needed).count(), usable, may_hang }
    }
}

/// Returns the replica counts `[reachable, needed]` if `request` failed and the node that received it can reach fewer
/// replicas than a quorum.
pub(crate) fn shortfall(world: &dyn World, request: &ClientRequest) -> Option<[u32; 2]> {
    let ClientRequest { node, failed, .. } = *request;
    // If a command ran after the failure, the current state no longer explains it.
    failed
        .filter(|at| world.is_running(node) && world.commands()[..world.executed()].iter().all(|one| one.at <= *at))?;
    let quorums = world.mechanisms().quorums?;
    let needed = if request.written.is_some() { quorums.write } else { quorums.read };
    let all: Vec<_> = world.nodes().collect();
    let reachable = Reach::of(world, node, &all, &request.key, quorums, false).reachable as u32;
    (reachable < needed && world.accepts_clients(node)).then_some([reachable, needed])
}

/// Sets `can_read`, `can_write` and `may_hang` for each side of a partition. The first two are `None` if a request for
/// `key` would succeed at only some of the side's running nodes.
pub(crate) fn judge_sides(world: &dyn World, sides: &Sides, key: &str, reports: &mut [QuestionSide]) {
    let Some(quorums) = world.mechanisms().quorums else { return };
    let has_beliefs = world.census().is_some();
    for (index, side) in reports.iter_mut().enumerate() {
        let here: Vec<_> = world.nodes().filter(|node| sides.side(*node) == index && world.is_running(*node)).collect();
        let mut reaches = Vec::new();
        for node in &here {
            let reach = Reach::of(world, *node, &here, key, quorums, has_beliefs);
            side.may_hang |= reach.may_hang;
            reaches.push(reach);
            if side.may_hang && reaches.len() >= MAX_PROVISIONAL_NODES {
                break;
            }
        }
        let verdict = |needed: u32| match reaches.iter().all(|reach| reach.reachable < needed as usize) {
            true => Some(false),
            false => reaches.iter().all(|reach| reach.usable >= needed as usize).then_some(true),
        };
        (side.can_read, side.can_write) = (verdict(quorums.read), verdict(quorums.write));
    }
}
