//! Tracks the nodes that join a store's ring. Getting a part of the ring takes much longer than becoming known to the
//! members, which is tracked separately.

use super::lines::Lines;
use super::{StoryContext, StoryEvent};
use crate::explain::action::newcomer::{is_join_agreed, is_on_ring, ring_blocker};
use crate::explain::action::spec::QuestionSpec;
use crate::explain::output::QuestionAction;
use crate::protocol::NodeId;
use crate::sim::inspect::monitor::Activity;
use crate::sim::query::World;
use crate::time::{Duration, Instant};
use std::collections::{BTreeMap, BTreeSet};

/// How long to wait before a join counts as blocked by an unreachable member. The member may have agreed just before it
/// went away, and the new ring then arrives within this time.
const COMMIT_TIME: Duration = Duration::from_secs(2);

#[derive(Clone, Default)]
pub(super) struct Joins {
    /// The nodes that have yet to get their part of the ring. A failed join goes on when its node is restarted.
    joining: BTreeSet<NodeId>,
    /// The nodes that have their part of the ring, but that some member may still list as joining.
    finishing: BTreeSet<NodeId>,
    /// For each joining node, the time since which a member that must agree to the join has been unreachable.
    blocked_since: BTreeMap<NodeId, Instant>,
    /// The `(joining node, unreachable member)` pairs that have been reported.
    obstacles: BTreeSet<(NodeId, NodeId)>,
}

impl Joins {
    pub fn record_question(&mut self, world: &dyn World, spec: &QuestionSpec) {
        if spec.action == QuestionAction::Join && world.clients().is_some() {
            self.joining.extend(spec.subjects.iter().filter(|node| !is_on_ring(world, **node)));
        }
    }

    /// Returns the running nodes whose join has not finished.
    pub fn pending(&self, world: &dyn World) -> impl Iterator<Item = NodeId> {
        self.joining.union(&self.finishing).copied().filter(move |node| world.is_running(*node))
    }

    /// Returns whether a join may finish, or fail, without another command.
    pub fn is_open(&self, world: &dyn World) -> bool {
        // If joins are staged, only a node from `add-node` commits its own join. Any other waits for the operator.
        self.pending(world).any(|node| {
            world.contact_of(node).is_some() || world.membership_changes(node).pending_leave(node).is_none()
        })
    }

    pub fn observe(&mut self, context: &StoryContext<'_>, activity: &Activity<'_>, lines: &mut Lines) {
        let StoryContext { world, sides, .. } = *context;
        // A reply to the operator may mean that a joining node cannot get its data.
        for &(node, _) in activity.replies {
            if let Some(source) = world.membership_changes(node).missing_source()
                && self.obstacles.insert((node, source))
            {
                lines.push(world, StoryEvent::JoinStalled { node, source });
            }
        }
        let node = activity.node;
        if self.joining.contains(&node) && world.is_running(node) {
            if is_on_ring(world, node) {
                self.joining.remove(&node);
                self.finishing.insert(node);
            } else if let Some(member) = ring_blocker(world, node, sides.column()) {
                let since = *self.blocked_since.entry(node).or_insert(world.now());
                if world.now() >= since + COMMIT_TIME && self.obstacles.insert((node, member)) {
                    lines.push(world, StoryEvent::RingBlocked { member });
                }
            } else {
                self.blocked_since.remove(&node);
            }
        }
        for node in self.finishing.extract_if(.., |node| is_join_agreed(world, sides, *node)) {
            lines.add_join(world, node);
        }
    }
}
