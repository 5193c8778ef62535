//! Handles joins that are staged while committed transfers are in progress, which stalls them until the next commit.

use super::raise::Raised;
use super::sides::Sides;
use super::{QuestionAction, Waiting, staged_leave};
use crate::engine::reports::world::World;
use crate::protocol::NodeId;
use crate::report::Intent;

/// Returns whether the question's staged join is stalling transfers, and no commit is on its way.
pub(super) fn freezes_transfers(world: &dyn World, raised: &Raised) -> bool {
    if raised.action != QuestionAction::Join {
        return false;
    }
    let running = world.nodes().filter(|node| world.is_running(*node));
    let staged = Vec::from_iter(running.flat_map(|node| world.transfer_blockers(node)));
    // A node that `add-node` has added commits the whole plan by itself.
    let will_commit = |node: &NodeId| world.contact_of(*node).is_some() && world.is_running(*node);
    raised.subjects.iter().any(|subject| staged.contains(subject))
        && !staged.iter().any(will_commit)
        && world.forwarded_command(Intent::Commit).is_none()
}

/// Returns the first action needed to resume stalled transfers. A commit is refused until every member has seen the
/// ring.
pub(super) fn needed_action(world: &dyn World, sides: &Sides) -> Waiting {
    let fault = world.nodes().filter(|node| world.is_running(*node)).find_map(|claimant| {
        let staged = *world.transfer_blockers(claimant).first()?;
        let members = world.pending_leave(claimant, staged)?.members;
        members.into_iter().find_map(|member| staged_leave::obstacle(world, sides, claimant, member))
    });
    fault.unwrap_or(Waiting::Commit)
}
