//! Finds the order of a store's members on its hash ring, and how far the current key's walk goes.

use super::store::current_key;
use crate::explain::output::StoreRing;
use crate::protocol::NodeId;
use crate::report::{DEFAULT_KEY, Placement};
use crate::sim::query::World;
use crate::sim::query::predicates::replicas;

/// Returns a store's ring. Returns `None` for other protocols, and if the cluster is too large.
pub(crate) fn describe(world: &dyn World) -> Option<StoreRing> {
    let key = current_key(world)?;
    if world.settings().nodes as usize > Placement::MIN_KEPT {
        return None;
    }
    let (observer, nodes) = agreed_order(world)?;
    let walk = walk(world, observer, &key, &nodes).unwrap_or_default();
    Some(StoreRing { nodes, walk })
}

/// Returns the order in which a walk from the default key meets the members, and one node that sees the ring that way.
///
/// Stopped nodes have a vote too, because a node that has just started may know only a part of the ring.
fn agreed_order(world: &dyn World) -> Option<(NodeId, Vec<NodeId>)> {
    let view_of = |node| Some((node, world.placement(node, DEFAULT_KEY)?));
    let views = Vec::from_iter(world.nodes().filter_map(view_of));
    let replicas = replicas(world, DEFAULT_KEY);
    let (observer, view) = views.iter().max_by_key(|(_, view)| {
        let votes = views.iter().filter(|(_, other)| other.clockwise == view.clockwise).count();
        // While a change spreads, the order switches together with the reported replicas.
        (view.is_full, votes > 1 && view.owners() == replicas, votes, view.clockwise.len())
    })?;
    Some((*observer, view.clockwise.clone()))
}

/// Returns the nodes that a walk from `key` has needed, or `None` if that walk does not follow the order of `ring`.
fn walk(world: &dyn World, observer: NodeId, key: &str, ring: &[NodeId]) -> Option<Vec<NodeId>> {
    let placement = world.placement(observer, key).filter(|view| view.owners() == replicas(world, key))?;
    let Placement { clockwise: mut nodes, replicas, .. } = placement;
    let first = ring.iter().position(|node| Some(node) == nodes.first())?;
    if nodes != [&ring[first..], &ring[..first]].concat() {
        return None;
    }
    // Without a sloppy quorum, the coordinator keeps the hints, wherever it is on the ring.
    let is_sloppy = world.mechanisms().quorums.is_some_and(|quorums| quorums.sloppy);
    let is_fallback = |node: &NodeId| {
        let owners = world.hint_owners(*node, key);
        let can_reach = |owner: &NodeId| world.is_running(*owner) && world.are_linked(*node, *owner);
        // A former replica holds hints too. It owes its copy to every replica, including those that it can reach.
        let is_handing_over = owners.len() == replicas && owners.iter().any(can_reach);
        !owners.is_empty() && !is_handing_over
    };
    let last_fallback = nodes.iter().rposition(|node| is_sloppy && is_fallback(node));
    nodes.truncate(last_fallback.map_or(replicas, |index| replicas.max(index + 1)));
    Some(nodes)
}
