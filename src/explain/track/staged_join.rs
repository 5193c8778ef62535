//! Handles joins that are staged while committed transfers are in progress, which stalls them until the next commit.

use crate::explain::action::spec::QuestionSpec;
use crate::explain::check::staged_leave;
use crate::explain::model::sides::Sides;
use crate::explain::output::{QuestionAction, Waiting};
use crate::protocol::NodeId;
use crate::report::Intent;
use crate::sim::query::World;

/// Transfers that a staged join has stalled.
pub(super) struct FrozenTransfers {
    /// The node that plans ring changes.
    claimant: NodeId,
    /// The node whose join is staged.
    joiner: NodeId,
}

impl FrozenTransfers {
    /// Finds the ring transfers that are stalled because the action staged a join. Returns `None` if a commit is on its
    /// way.
    pub fn find(world: &dyn World, spec: &QuestionSpec) -> Option<Self> {
        if spec.action != QuestionAction::Join {
            return None;
        }
        let mut all = Vec::new();
        for claimant in world.nodes().filter(|node| world.is_running(*node)) {
            all.extend(
                world
                    .membership_changes(claimant)
                    .transfer_blockers()
                    .into_iter()
                    .map(|joiner| Self { claimant, joiner }),
            );
        }
        // A node that `add-node` has added commits the whole plan by itself.
        let will_commit = |one: &Self| world.contact_of(one.joiner).is_some() && world.is_running(one.joiner);
        if all.iter().any(will_commit) {
            return None;
        }
        let own = all.into_iter().find(|one| spec.subjects.contains(&one.joiner))?;
        world.forwarded_command(Intent::Commit).is_none().then_some(own)
    }

    /// Returns the first action needed to resume the transfers. A commit is refused until every member has seen the
    /// ring.
    pub fn needed_action(&self, world: &dyn World, sides: &Sides) -> Waiting {
        let members = world.membership_changes(self.claimant).pending_leave(self.joiner).unwrap_or_default().members;
        let fault = members.into_iter().find_map(|member| staged_leave::obstacle(world, sides, self.claimant, member));
        fault.unwrap_or(Waiting::Commit)
    }
}
