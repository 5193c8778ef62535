//! Measures how long the cluster lacks a leader or master during a rolling restart.

use crate::engine::reports::questions::action::raised::Raised;
use crate::engine::reports::questions::model::poll::{Outlook, Poll};
use crate::engine::reports::questions::report::{NodeAnswer, QuestionAction};
use crate::engine::reports::world::World;
use crate::protocol::NodeId;
use crate::time::{Duration, Instant};

/// The leaders or masters during a rolling restart. An outage lasts from the loss of one until the cluster recovers.
#[derive(Clone)]
pub(super) struct Incumbents {
    nodes: Vec<NodeId>,
    outage_start: Option<Instant>,
    /// The total length of the outages that have ended, if there were any.
    pub downtime: Option<Duration>,
}

impl Incumbents {
    /// Returns `None` for any other action, and if an outage is already under way.
    pub fn new(raised: &Raised, world: &dyn World, poll: &Poll) -> Option<Self> {
        if raised.action != QuestionAction::Rolling || !raised.is_about_outage() || poll.outlook != Outlook::Answered {
            return None;
        }
        Some(Self { nodes: serving(world, poll), outage_start: None, downtime: None })
    }

    /// Returns whether a later command may have caused a new outage, because none of the lost nodes is restarting.
    pub fn has_other_cause(&self, raised: &Raised, world: &dyn World, poll: &Poll) -> bool {
        let lost = Vec::from_iter(self.nodes.iter().filter(|node| !is_serving(world, poll, **node)));
        let is_new = self.outage_start.is_none() && !lost.is_empty();
        let is_restarting = |node: &NodeId| raised.subjects.contains(node) && !world.is_up(*node);
        is_new && world.acted() > raised.acted && !lost.into_iter().any(is_restarting)
    }

    pub fn observe(&mut self, world: &dyn World, poll: &Poll) {
        if !self.nodes.iter().all(|node| is_serving(world, poll, *node)) {
            self.outage_start.get_or_insert(world.now());
        }
        if let Some(start) = self.outage_start.take_if(|_| poll.outlook == Outlook::Answered) {
            self.downtime = Some(self.downtime.unwrap_or(Duration::ZERO) + world.now().since(start));
            self.nodes = serving(world, poll);
        }
    }
}

fn serving(world: &dyn World, poll: &Poll) -> Vec<NodeId> {
    world.nodes().filter(|node| is_serving(world, poll, *node)).collect()
}

fn is_serving(world: &dyn World, poll: &Poll, node: NodeId) -> bool {
    // A follower answers yes too, but its restart is no outage.
    poll.answers[node.index()] == NodeAnswer::Yes && world.leadership(node).is_none_or(|own| own.leader == Some(node))
}
