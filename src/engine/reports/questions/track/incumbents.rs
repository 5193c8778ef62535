//! Tracks whether the leaders or masters keep serving throughout a rolling restart.

use crate::engine::reports::questions::action::raised::Raised;
use crate::engine::reports::questions::model::poll::{Outlook, Poll};
use crate::engine::reports::questions::report::{NodeAnswer, QuestionAction};
use crate::engine::reports::world::World;
use crate::protocol::NodeId;

/// The leaders or masters at the start of a rolling restart.
#[derive(Clone)]
pub(super) struct Incumbents(Vec<NodeId>);

impl Incumbents {
    /// Returns `None` for any other action, and if an outage is already under way.
    pub fn new(raised: &Raised, world: &dyn World, poll: &Poll) -> Option<Self> {
        if raised.action != QuestionAction::Rolling || !raised.is_about_outage() || poll.outlook != Outlook::Answered {
            return None;
        }
        Some(Self(world.nodes().filter(|node| is_serving(world, poll, *node)).collect()))
    }

    pub fn are_serving(&self, world: &dyn World, poll: &Poll) -> bool {
        self.0.iter().all(|node| is_serving(world, poll, *node))
    }
}

fn is_serving(world: &dyn World, poll: &Poll, node: NodeId) -> bool {
    // A follower answers yes too, but its restart is no outage.
    poll.answers[node.index()] == NodeAnswer::Yes && world.leadership(node).is_none_or(|own| own.leader == Some(node))
}
