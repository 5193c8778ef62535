//! What stops an update when there is no partition: total packet loss, or a gap in the topology.

use super::topic::Poll;
use super::{NodeAnswer, Waiting};
use crate::engine::reports::Truth;
use crate::engine::reports::world::World;
use crate::protocol::NodeId;
use crate::topology::Shape;

/// Returns the action that the update of `poll` needs in order to spread further, if it needs one.
pub(super) fn needed_action(world: &dyn World, poll: &Poll) -> Option<Waiting> {
    if world.loses_everything() {
        return (!world.is_arriving(&|_, _| true)).then_some(Waiting::Loss);
    }
    // Stores, shards and a central server address any node, whatever the topology.
    let follows_topology = world.clients().is_none() && !world.has_shards() && world.hub().is_none();
    if world.settings().shape == Shape::Mesh || !follows_topology || world.nodes().all(|node| world.is_running(node)) {
        return None;
    }
    let is_any_on_frontier =
        |truth| world.nodes().any(|node| world.truth(node) == truth && is_on_frontier(world, poll, node));
    if is_any_on_frontier(Truth::Running) || world.is_arriving(&|from, _| !world.is_running(from)) {
        return None;
    }
    Some(if is_any_on_frontier(Truth::Paused) { Waiting::Resume } else { Waiting::Restart })
}

/// Returns whether a node has a running neighbor such that exactly one of the two has the update.
fn is_on_frontier(world: &dyn World, poll: &Poll, node: NodeId) -> bool {
    let has_update = |node: NodeId| poll.answers[node.index()] == NodeAnswer::Yes;
    world.topology().neighbours(node).any(|peer| has_update(peer) != has_update(node) && world.is_running(peer))
}
