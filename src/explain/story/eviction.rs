//! Follows a command that removes other nodes from the cluster, such as `force-leave` or `forget`.
//!
//! Such a command need not converge: a running member can refute it, and gossip can add a member back. Its result is
//! therefore the present state of the member lists.

use super::StoryResult;
use crate::protocol::{Belief, NodeId, Note};
use crate::report::Intent;
use crate::sim::command::Command;
use crate::sim::query::World;
use crate::time::{Instant, micros};
use std::collections::BTreeSet;

#[derive(Clone)]
pub(super) struct Eviction {
    /// The nodes to remove, in ascending order.
    subjects: Vec<NodeId>,
    since: Instant,
    /// The nodes that do not list the subjects as members.
    removed: BTreeSet<NodeId>,
    /// The nodes that have been in `removed` at any time.
    ever_removed: BTreeSet<NodeId>,
    /// When `removed` last changed.
    changed_at: Option<Instant>,
    /// When to stop waiting, unless one more node removes the subjects.
    deadline: Instant,
}

impl Eviction {
    /// Must be called right after the command.
    pub fn new(world: &dyn World, subjects: Vec<NodeId>) -> Self {
        let mut eviction = Self {
            subjects,
            since: world.now(),
            removed: BTreeSet::new(),
            ever_removed: BTreeSet::new(),
            changed_at: None,
            deadline: world.now() + world.detection_time(),
        };
        world.nodes().for_each(|node| eviction.check(world, node));
        eviction
    }

    pub fn observe(&mut self, world: &dyn World, notes: &[(NodeId, Note)]) {
        for (node, note) in notes {
            if matches!(note, Note::Believes { subject, .. } if self.subjects.binary_search(subject).is_ok()) {
                self.check(world, *node);
            }
        }
    }

    fn is_counted(&self, world: &dyn World, node: NodeId) -> bool {
        world.is_up(node)
            && self.subjects.binary_search(&node).is_err()
            && self.subjects.iter().any(|subject| world.monitors(node, *subject))
    }

    fn has_removed(&self, world: &dyn World, node: NodeId) -> bool {
        self.subjects.iter().all(|subject| matches!(world.belief(node, *subject), Belief::Left | Belief::Unknown))
    }

    fn check(&mut self, world: &dyn World, node: NodeId) {
        if !self.is_counted(world, node) {
            return;
        }
        let has_removed = self.has_removed(world, node);
        let has_changed = if has_removed { self.removed.insert(node) } else { self.removed.remove(&node) };
        if has_changed {
            self.changed_at = Some(world.now());
        }
        if has_removed && self.ever_removed.insert(node) {
            self.deadline = world.now() + world.detection_time();
        }
    }

    /// Returns whether the removal may still be spreading. If `may_begin_later`, a node has yet to carry it out.
    pub fn is_open(&self, world: &dyn World, may_begin_later: bool) -> bool {
        let has_time = world.now() < self.deadline || may_begin_later && self.ever_removed.is_empty();
        has_time && world.nodes().any(|node| self.is_counted(world, node) && !self.ever_removed.contains(&node))
    }

    /// Returns whether the command that is about to run removes a subject too, so that further removals may be its
    /// doing.
    pub fn is_superseded(&self, world: &dyn World) -> bool {
        let Command::Custom(next) = &world.commands()[world.executed()].command else { return false };
        let may_remove = matches!(world.intent(&next.deed), Some(Intent::Evict | Intent::Leave));
        may_remove && world.selected(&next.nodes, false).iter().any(|node| self.subjects.binary_search(node).is_ok())
    }

    /// Returns `None` if no other node is running.
    pub fn result(&self, world: &dyn World) -> Option<StoryResult> {
        let counted = world.nodes().filter(|node| self.is_counted(world, *node));
        let (removed, listing): (Vec<_>, Vec<_>) = counted.partition(|node| self.has_removed(world, *node));
        let total = (removed.len() + listing.len()) as u32;
        let added_back = listing.iter().filter(|node| self.ever_removed.contains(node)).count() as u32;
        // That a removal has failed to spread is known only at the deadline.
        let has_stalled = !listing.is_empty() && added_back == 0;
        let at = self.changed_at.filter(|_| !has_stalled).unwrap_or(self.deadline.min(world.now()));
        (total > 0).then(|| StoryResult::Eviction {
            since: micros(self.since),
            at: micros(at),
            removed: removed.len() as u32,
            added_back,
            total,
            is_running: self.subjects.iter().all(|subject| world.is_running(*subject)),
        })
    }
}
