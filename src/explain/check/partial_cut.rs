//! Determines why the cluster is slow to converge when links are cut but there is no partition.
//!
//! This runs only after the normal detection time has passed. By then, everything that needs only one direction of a
//! link has arrived. The rest needs replies, and so both directions.

use super::{membership, spread, store};
use crate::explain::model::evaluation::Evaluation;
use crate::explain::model::goal::Goal;
use crate::explain::model::sides::Sides;
use crate::explain::output::{NodeAnswer, Waiting};
use crate::protocol::NodeId;
use crate::report::Detector;
use crate::sim::query::World;

/// Returns what the cluster is waiting for: `Heal` if there is no way around the cut, `usual` if the cut does not
/// matter, and otherwise `Detour`.
pub(crate) fn waiting(
    goal: &Goal,
    world: &dyn World,
    sides: &Sides,
    evaluation: &Evaluation,
    usual: Waiting,
) -> Waiting {
    let running = |is_wanted: &dyn Fn(NodeId) -> bool| {
        sides.representatives(world, &|node| world.is_running(node) && is_wanted(node))
    };
    let are_apart_from_lagging_nodes = |is_holder: &dyn Fn(NodeId) -> bool| {
        let lagging_nodes = running(&|node| evaluation.is_lagging(node));
        !running(is_holder).iter().any(|holder| lagging_nodes.iter().any(|node| world.are_linked(*holder, *node)))
    };
    let is_blocked = match goal {
        // Timeouts need no messages, unless declaring a node dead takes a majority.
        Goal::Dead(_) | Goal::Split if !world.has_shards() => return usual,
        // Stores gossip over TCP.
        Goal::Updates(_) | Goal::Held { .. } if world.clients().is_some() => {
            are_apart_from_lagging_nodes(&|node| evaluation.answers[node.index()] == NodeAnswer::Yes)
        }
        Goal::Updates(_) | Goal::Held { .. } => spread::written(goal, world).iter().any(|update| {
            world.recipients(*update).is_some() && are_apart_from_lagging_nodes(&|node| world.knows(node, *update))
        }),
        Goal::Write(write) => {
            let holders = store::holders(world, write);
            are_apart_from_lagging_nodes(&|node| holders.contains(&node))
        }
        Goal::Back(_) | Goal::Members => is_reunion_blocked(goal, world, sides, evaluation),
        Goal::Leader => is_election_blocked(world, sides),
        Goal::Service(_) => usual == Waiting::Rejoin && is_refusing_node_cut_off(world, sides, evaluation),
        Goal::Average | Goal::Dead(_) | Goal::Left { .. } | Goal::Split => false,
    };
    if is_blocked { Waiting::Heal } else { Waiting::Detour }
}

/// Returns whether some node has the wrong status for a peer from which it cannot hear.
fn is_reunion_blocked(goal: &Goal, world: &dyn World, sides: &Sides, evaluation: &Evaluation) -> bool {
    let Some(view_counts) = membership::view_counts(goal, world, sides) else { return false };
    // Stores and sharded clusters mark a node alive only after a direct reply from it.
    let (needs_reply, groups) = (world.clients().is_some() || world.has_shards(), Sides::two_way(world));
    let mut mistakes = evaluation.lagging_nodes().filter_map(|node| Some((node, view_counts.mistake(node)?)));
    mistakes.any(|(node, subject)| match needs_reply {
        true => !world.are_linked(node, subject),
        false if world.mechanisms().relays && world.mechanisms().detector != Some(Detector::Suspicion) => {
            !has_path(world, sides, subject, node)
        }
        false => {
            !sides.is_open(world, subject, node)
                && (!world.mechanisms().relays || groups.side(node) != groups.side(subject))
        }
    })
}

/// Returns whether information that needs no reply, such as a heartbeat, can be relayed from one node to another.
fn has_path(world: &dyn World, sides: &Sides, from: NodeId, to: NodeId) -> bool {
    let (mut reached, mut others) = (vec![from], sides.representatives(world, &|node| world.is_running(node)));
    while let Some(relay) = reached.pop() {
        if sides.is_open(world, relay, to) {
            return true;
        }
        reached.extend(others.extract_if(.., |next| sides.is_open(world, relay, *next)));
    }
    false
}

/// Returns whether no server is connected to all the others on its side.
fn is_election_blocked(world: &dyn World, sides: &Sides) -> bool {
    let servers =
        Vec::from_iter(world.nodes().filter(|node| world.is_running(*node) && world.leadership(*node).is_some()));
    let reaches = |a: NodeId, b: NodeId| sides.side(a) != sides.side(b) || world.are_linked(a, b);
    !servers.iter().any(|leader| servers.iter().all(|server| reaches(*leader, *server)))
}

/// Returns whether a node that refuses clients is connected to none of the masters that serve on its side.
fn is_refusing_node_cut_off(world: &dyn World, sides: &Sides, evaluation: &Evaluation) -> bool {
    let masters = sides.representatives(world, &|node| evaluation.answers[node.index()] == NodeAnswer::Yes);
    evaluation.lagging_nodes().any(|node| {
        masters.iter().any(|master| sides.side(*master) == sides.side(node))
            && !masters.iter().any(|master| world.are_linked(node, *master))
    })
}
