//! Follows a node that was added to a running cluster, until its peers agree that it has joined the ring.

use crate::explain::model::sides::Sides;
use crate::explain::output::{JoinCommit, Newcomer};
use crate::protocol::{Belief, NodeId};
use crate::report::ReplyKind;
use crate::sim::inspect::monitor::{Activity, Input};
use crate::sim::query::World;
use crate::time::micros;

impl Newcomer {
    /// Starts tracking `node`. Returns `None` if it is one of the initial nodes.
    pub(super) fn new(world: &dyn World, node: NodeId) -> Option<Self> {
        let (contact, awaits_ring) = (world.contact_of(node)?, world.clients().is_some());
        Some(Self {
            node,
            contact,
            ring_share: None,
            ring_since: None,
            replied_at: None,
            awaits_ring,
            awaits_peers: false,
            joined_at: None,
            blocker: None,
            has_own_seed: world.mechanisms().seeds.as_ref().is_some_and(|seeds| !seeds.contains(&contact)),
            commit: None,
            members_awaited: None,
        })
    }

    /// Records the new node's progress. Must be called after each handler.
    pub(crate) fn observe(&mut self, world: &dyn World, sides: &Sides, activity: &Activity<'_>) {
        let now = Some(micros(world.now()));
        if self.awaits_ring
            && activity.is_local
            && activity.node != self.node
            && let changes = world.membership_changes(activity.node)
            && changes.claimant() == Some(activity.node)
            && let Some(plan) = changes.join_plan(self.node)
            && !plan.is_committed
        {
            self.members_awaited = Some(plan.required);
        }
        if self.awaits_ring && activity.node == self.node {
            if !activity.replies.is_empty() {
                self.replied_at = now;
                self.commit = self.commit.or_else(|| commit_in(world, activity));
            }
            if is_on_ring(world, self.node) {
                self.ring_since = now;
                self.awaits_ring = false;
                self.awaits_peers = true;
            }
        }
        if self.awaits_peers && is_join_agreed(world, sides, self.node) {
            self.joined_at = now;
            self.awaits_peers = false;
        }
    }

    /// Returns a copy with `ring_share`, `awaits_ring`, `awaits_peers` and `blocker` set from the current state.
    pub(crate) fn describe(self, world: &dyn World, side_of: &[u16]) -> Self {
        let awaits_ring = self.awaits_ring && world.is_running(self.node);
        let blocker = awaits_ring.then(|| ring_blocker(world, self.node, side_of)).flatten();
        let ring_share = if self.awaits_ring { Some(0.0) } else { ring_share(world, self.node) };
        let awaits_peers = self.awaits_peers && world.is_running(self.node);
        Self { ring_share, awaits_ring, awaits_peers, blocker, ..self }
    }
}

/// Returns the message that a new node has just handled, if it confirms the commit of its join.
fn commit_in(world: &dyn World, activity: &Activity<'_>) -> Option<JoinCommit> {
    let Input::Message(message) = (activity.input)() else { return None };
    let plan = world
        .membership_changes(message.from)
        .join_plan(activity.node)
        .filter(|plan| plan.is_committed && plan.share > 0.0)?;
    let is_accepted =
        activity.replies.iter().any(|(_, reply)| world.reply_kind("commit", &reply.text) == ReplyKind::Answer);
    is_accepted.then(|| JoinCommit {
        claimant: message.from,
        kind: message.kind,
        sent: micros(message.sent),
        arrives: micros(world.now()),
        share: plan.share,
    })
}

/// Returns whether a joining node serves a part of the ring.
pub(crate) fn is_on_ring(world: &dyn World, node: NodeId) -> bool {
    // A node may place itself on the ring before anyone knows of it.
    let is_known = world.nodes().any(|other| other != node && world.belief(other, node) == Belief::Alive);
    is_known && ring_share(world, node) > Some(0.0)
}

/// Returns whether every running peer within reach has heard of `node`, and no longer lists it as joining.
pub(crate) fn is_join_agreed(world: &dyn World, sides: &Sides, node: NodeId) -> bool {
    let is_near = |member: &NodeId| world.is_running(*member) && sides.side(*member) == sides.side(node);
    // A running node that is outside the cluster will never hear of the join.
    let is_unaware =
        |member| world.belief(member, node) == Belief::Unknown && world.belief(node, member) == Belief::Alive;
    let disagrees = |member| is_unaware(member) || world.lists_as_joining(member, node);
    world.is_running(node) && !world.nodes().filter(is_near).any(disagrees)
}

/// Returns a member that must agree before the added `node` can join the ring, but is down, paused or cut off.
pub(crate) fn ring_blocker(world: &dyn World, node: NodeId, side_of: &[u16]) -> Option<NodeId> {
    // A join needs the agreement of the same members as a leave.
    let members = world.membership_changes(world.contact_of(node)?).pending_leave(node)?.members;
    let is_away =
        |member: &NodeId| !world.is_running(*member) || side_of.get(member.index()) != side_of.get(node.index());
    members.into_iter().find(is_away)
}

fn ring_share(world: &dyn World, node: NodeId) -> Option<f64> {
    let places = world.ring()?.places;
    let served = world.ranges(node).into_iter().filter(|(_, serves)| *serves);
    let count: u128 = served.map(|(range, _)| u128::from(range.last.wrapping_sub(range.first)) + 1).sum();
    // A node that knows no other node claims the whole ring, which does not count.
    Some(if count as f64 >= places { 0.0 } else { count as f64 / places })
}
