//! The questions about membership: which nodes know that others have crashed, left, returned or been cut off.

use super::obstacles::{self, Components};
use super::view_counts::{Expected, Observers, ViewCounts};
use super::{failover, staged_leave};
use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::model::goal::Goal;
use crate::explain::model::sides::Sides;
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

/// Builds the [`ViewCounts`] that checks each node's membership view for `goal`. Returns `None` if the goal is not
/// about membership, if a node that should leave is paused, or if none of the nodes that should return is running.
pub(crate) fn view_counts(goal: &Goal, world: &dyn World, sides: &Sides) -> Option<ViewCounts> {
    let is_running = |node: &NodeId| world.is_running(*node);
    let (expected, observers, subjects) = match goal {
        Goal::Dead(nodes) => {
            (Expected::Gone, Observers::Others, nodes.iter().copied().filter(|node| !is_running(node)).collect())
        }
        Goal::Left { nodes, is_staged } if nodes.iter().all(|node| world.truth(*node) != Truth::Paused) => {
            let is_agreed_on =
                *is_staged && nodes.iter().any(|node| world.membership_changes(*node).pending_leave(*node).is_some());
            (if is_agreed_on { Expected::Removed } else { Expected::Gone }, Observers::Others, nodes.clone())
        }
        Goal::Back(nodes) if nodes.iter().any(is_running) => {
            (Expected::Alive, Observers::Others, nodes.iter().copied().filter(is_running).collect())
        }
        Goal::Members => (Expected::Alive, Observers::Everyone, world.nodes().filter(is_running).collect()),
        Goal::Split => {
            let up = world.nodes().filter(|node| world.truth(*node) != Truth::Crashed);
            (Expected::Gone, Observers::OtherSides, up.collect())
        }
        _ => return None,
    };
    Some(ViewCounts::new(world, sides, expected, observers, subjects))
}

pub(super) fn evaluate(goal: &Goal, world: &dyn World, sides: &Sides) -> Evaluation {
    if let Some(view_counts) = view_counts(goal, world, sides) {
        return ask(goal, world, sides, &view_counts);
    }
    let (Goal::Left { nodes, .. } | Goal::Back(nodes)) = goal else { unreachable!("the others have view counts") };
    let mut ask = |node| if nodes.binary_search(&node).is_ok() { NodeAnswer::Unasked } else { NodeAnswer::No };
    Evaluation::new(world, sides, &mut ask).pending(Convergence::without_nodes(world))
}

pub(crate) fn ask(goal: &Goal, world: &dyn World, sides: &Sides, view_counts: &ViewCounts) -> Evaluation {
    let mut evaluation = Evaluation::new(world, sides, &mut |node| view_counts.answer(node));
    if matches!(goal, Goal::Dead(_)) && world.nodes().any(|node| world.is_running(node)) {
        let is_asked =
            |node: &NodeId| !matches!(evaluation.answers[node.index()], NodeAnswer::Down | NodeAnswer::Unasked);
        let asked: Vec<_> = world.nodes().filter(is_asked).collect();
        let is_unwatched = |subject: &NodeId| !asked.iter().any(|node| world.monitors(*node, *subject));
        evaluation.unwatched = view_counts.subjects.iter().copied().filter(is_unwatched).collect();
    }
    judge(goal, world, sides, view_counts, evaluation)
}

/// Decides whether the membership views in `evaluation` have converged, and if not, what they are waiting for.
pub(crate) fn judge(
    goal: &Goal,
    world: &dyn World,
    sides: &Sides,
    view_counts: &ViewCounts,
    evaluation: Evaluation,
) -> Evaluation {
    if let Goal::Left { nodes, is_staged: true } = goal
        && let Some(convergence) = nodes.iter().find_map(|node| staged_leave::staging_convergence(world, *node))
    {
        return evaluation.pending(convergence);
    }
    if evaluation.yes == evaluation.total {
        let is_complete = evaluation.unwatched.is_empty();
        return if is_complete {
            evaluation.unanimous(world)
        } else {
            evaluation.pending(Convergence::Never(Reason::Unwatched))
        };
    }
    if view_counts.expected == Expected::Removed {
        let convergence = staged_leave::committed_convergence(world, sides, &view_counts.subjects, &evaluation);
        return evaluation.pending(convergence);
    }
    let is_running = |node: &NodeId| world.is_running(*node);
    let mut subjects = view_counts.subjects.iter();
    let waiting = match (goal, convergence(world, sides, view_counts, &evaluation)) {
        (Goal::Left { .. }, Convergence::Waiting(_)) if evaluation.yes == 0 && subjects.any(is_running) => {
            Waiting::Departure
        }
        (_, convergence) => return evaluation.pending(convergence),
    };
    evaluation.pending(Convergence::Waiting(waiting))
}

fn convergence(world: &dyn World, sides: &Sides, view_counts: &ViewCounts, evaluation: &Evaluation) -> Convergence {
    if view_counts.expected == Expected::Alive {
        return reunion_convergence(world, sides, view_counts, evaluation);
    }
    let running = || evaluation.lagging_nodes().filter(|node| world.is_running(*node));
    let suspects = |node: NodeId| {
        evaluation.answers[node.index()] == NodeAnswer::Doubt
            && view_counts.mistake(node).is_some_and(|other| world.belief(node, other) == Belief::Suspect)
    };
    if running().next().is_none() {
        return Convergence::Waiting(Waiting::Resume);
    }
    let doubters = if world.has_shards() && running().all(suspects) { running().collect() } else { Vec::new() };
    let waiting = if evaluation.doubt > 0 && running().any(suspects) { Waiting::Suspicion } else { Waiting::Detection };
    failover::verdict_convergence(world, sides, &doubters).unwrap_or(Convergence::Waiting(waiting))
}

/// Returns what the nodes are waiting for before they all see each other alive. Time alone helps as long as some node
/// has the wrong status for a peer that it can hear from.
fn reunion_convergence(
    world: &dyn World,
    sides: &Sides,
    view_counts: &ViewCounts,
    evaluation: &Evaluation,
) -> Convergence {
    let components = Components::of(world, sides);
    // If only one of two nodes lists the other, that node still gets replies from it.
    let can_ask = |node, subject| {
        world.is_running(node)
            && world.is_running(subject)
            && sides.side(node) == sides.side(subject)
            && world.trusts_gossip(node, subject) == Some(true)
    };
    let can_learn = |node: NodeId| {
        let subjects = view_counts.mistake(node).into_iter().chain(view_counts.subjects.iter().copied());
        let mut near =
            subjects.filter(|subject| components.get(*subject) == components.get(node) || can_ask(node, *subject));
        near.any(|subject| view_counts.is_wrong(world, sides, node, subject))
    };
    let is_crossing =
        |from, to| world.is_running(to) && components.get(from) != components.get(to) && !world.has_shards();
    let is_resent = |from, to, _| is_crossing(from, to) && sides.is_open(world, from, to);
    if evaluation.lagging_nodes().any(can_learn) || world.is_arriving(&is_crossing) || world.is_undelivered(&is_resent)
    {
        return Convergence::Waiting(if world.loses_everything() { Waiting::Loss } else { Waiting::Reconnect });
    }
    let node = evaluation.lagging_nodes().min_by_key(|node| !world.is_running(*node));
    let mistake = node.and_then(|node| Some((node, view_counts.mistake(node)?)));
    // A node's last heartbeats keep spreading on the other side until they time out there.
    let is_still_rumored = |(node, subject): &(NodeId, NodeId)| {
        let vouches =
            |other| components.get(other) == components.get(*node) && world.belief(other, *subject) == Belief::Alive;
        world.mechanisms().relays
            && world.is_running(*node)
            && sides.side(*node) != sides.side(*subject)
            && world.nodes().any(vouches)
    };
    mistake
        .filter(|mistake| !is_still_rumored(mistake))
        .map_or(Convergence::Waiting(Waiting::Reconnect), |(node, subject)| {
            obstacles::between(world, sides, node, subject)
        })
}
