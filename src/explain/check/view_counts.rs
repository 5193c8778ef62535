//! Tracks each node's view of a set of members (the *subjects*), at a constant amortized cost per change.
//!
//! A node's [`NodeAnswer`] depends only on whether some subject shows each of the two kinds of [`Evidence`], so one
//! example of each is enough. The subjects are searched again only when a node changes its view of its example.

use super::staged_leave::is_removed;
use crate::explain::model::sides::Sides;
use crate::explain::output::NodeAnswer;
use crate::protocol::{Belief, NodeId};
use crate::sim::query::predicates::is_member;
use crate::sim::query::{Truth, World};

/// The largest cluster in which every pair of nodes is checked after a partition. In a larger one, that would delay the
/// command. There, the other sides are assumed to have declared a node dead if the number of nodes that list it equals
/// the size of its own side.
const MAX_PAIRWISE_NODES: u32 = 2_000;
/// The number of subjects that a search tries before it asks for the census, which some protocols have to compute.
const TRIED_BEFORE_CENSUS: usize = 32;

/// The status that a node should hold for each of the subjects.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Expected {
    Alive,
    /// Neither alive nor suspected, as in the lab's detection times.
    Gone,
    /// No longer a member. A node that the others merely cannot reach has not left.
    Removed,
}

/// Which nodes' views are checked. A node's view of itself, or of a member that it does not monitor, never is.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Observers {
    /// All nodes except the subjects themselves.
    Others,
    Everyone,
    /// Every node, but only for the members on other sides of the partition.
    OtherSides,
}

/// A property of a node's view, which one subject is enough to demonstrate.
#[derive(Clone, Copy)]
enum Evidence {
    /// The node does not hold the expected status for the subject.
    Wrong,
    /// The node has begun to notice that the subject is gone, or no longer counts a live subject as a member.
    Doubting,
}

const EVIDENCE: [Evidence; 2] = [Evidence::Wrong, Evidence::Doubting];

#[derive(Clone)]
pub(crate) struct ViewCounts {
    pub(super) expected: Expected,
    observers: Observers,
    /// The nodes that the counts are about, in ascending order.
    pub subjects: Vec<NodeId>,
    is_subject: Vec<bool>,
    /// Whether a node knows of a subject as soon as its ring includes it.
    pub counts_rings: bool,
    /// For each node whose view is checked, one member that demonstrates each kind of [`Evidence`], if any does.
    examples: Vec<Option<[Option<NodeId>; 2]>>,
    /// For each node, the lowest subject whose status it has changed since [`Self::new`] or [`Self::follow_process`].
    lowest_changed: Vec<Option<NodeId>>,
}

/// Returns whether `node` has a ring with `subject` in it, but has yet to hear from `subject` itself.
pub(crate) fn knows_from_ring(world: &dyn World, node: NodeId, subject: NodeId) -> bool {
    world.belief(node, subject) == Belief::Unknown
        && world.membership_changes(node).ring_includes(subject) == Some(true)
}

impl ViewCounts {
    pub(super) fn new(
        world: &dyn World,
        sides: &Sides,
        expected: Expected,
        observers: Observers,
        subjects: Vec<NodeId>,
    ) -> Self {
        let mut is_subject = vec![false; world.settings().nodes as usize];
        subjects.iter().for_each(|subject| is_subject[subject.index()] = true);
        let (examples, lowest_changed) = (Vec::new(), vec![None; is_subject.len()]);
        let mut view_counts =
            Self { expected, observers, subjects, is_subject, counts_rings: false, examples, lowest_changed };
        let candidates = EVIDENCE.map(|evidence| view_counts.candidates(world, sides, evidence));
        let ask = |node: NodeId| {
            let is_asked = observers != Observers::Others
                || !view_counts.is_subject[node.index()]
                    && view_counts.subjects.iter().any(|one| world.monitors(node, *one));
            let example = |evidence| {
                let mut candidates = candidates[evidence as usize][sides.side(node)].iter().copied();
                candidates.find(|subject| view_counts.shows(world, sides, evidence, node, *subject))
            };
            (is_asked && world.truth(node) != Truth::Crashed).then(|| EVIDENCE.map(example))
        };
        view_counts.examples = world.nodes().map(ask).collect();
        view_counts
    }

    /// Returns, for each side of a partition, the subjects that its nodes should check for `evidence`, judging by the
    /// cluster-wide status counts. Without a partition, there is one side.
    fn candidates(&self, world: &dyn World, sides: &Sides, evidence: Evidence) -> Vec<Vec<NodeId>> {
        let (census, is_split) = (world.census().unwrap_or_default(), self.observers == Observers::OtherSides);
        let mut companions = vec![0; sides.count()];
        if is_split && world.settings().nodes > MAX_PAIRWISE_NODES {
            self.subjects.iter().for_each(|node| companions[sides.side(*node)] += 1);
        }
        let is_candidate = |subject: &NodeId| {
            let Some(status_counts) = census.by_member().get(subject.index()) else { return true };
            let members = status_counts.of(Belief::Alive) + status_counts.of(Belief::Suspect);
            match (self.expected, evidence) {
                (Expected::Removed, _) => true,
                (Expected::Gone, Evidence::Wrong) => members != companions[sides.side(*subject)],
                (Expected::Alive, Evidence::Doubting) => members < world.tally().up,
                _ => status_counts.of(Belief::Alive) < world.tally().up,
            }
        };
        let all: Vec<_> = self.subjects.iter().copied().filter(is_candidate).collect();
        let of_side = |side| all.iter().copied().filter(|node| !is_split || sides.side(*node) != side).collect();
        (0..sides.count()).map(of_side).collect()
    }

    fn concerns(&self, sides: &Sides, node: NodeId, subject: NodeId) -> bool {
        node != subject && (self.observers != Observers::OtherSides || sides.side(node) != sides.side(subject))
    }

    fn fits(&self, evidence: Evidence, belief: Belief) -> bool {
        match (self.expected, evidence) {
            (Expected::Removed, _) => !is_removed(belief),
            (Expected::Gone, Evidence::Wrong) => is_member(belief),
            (Expected::Alive, Evidence::Doubting) => !is_member(belief),
            _ => belief != Belief::Alive,
        }
    }

    fn shows(&self, world: &dyn World, sides: &Sides, evidence: Evidence, node: NodeId, subject: NodeId) -> bool {
        self.concerns(sides, node, subject)
            && self.fits(evidence, world.belief(node, subject))
            && world.monitors(node, subject)
            && !(self.counts_rings && knows_from_ring(world, node, subject))
    }

    pub fn is_wrong(&self, world: &dyn World, sides: &Sides, node: NodeId, subject: NodeId) -> bool {
        self.shows(world, sides, Evidence::Wrong, node, subject)
    }

    /// Returns one subject for which `node` holds the wrong status.
    pub fn mistake(&self, node: NodeId) -> Option<NodeId> {
        self.examples[node.index()]?[Evidence::Wrong as usize]
    }

    pub fn answer(&self, node: NodeId) -> NodeAnswer {
        match self.examples[node.index()] {
            None => NodeAnswer::Unasked,
            Some([None, _]) => NodeAnswer::Yes,
            Some([_, shaken]) if shaken.is_some() == (self.expected == Expected::Gone) => NodeAnswer::Doubt,
            Some(_) => NodeAnswer::No,
        }
    }

    /// Counts the nodes that have the new ring, if a join spreads with the ring.
    pub fn follow_join(&mut self, world: &dyn World, sides: &Sides) {
        self.counts_rings =
            self.subjects.iter().any(|subject| world.membership_changes(*subject).ring_includes(*subject).is_some());
        for node in world.nodes() {
            self.update_ring(world, sides, node);
        }
    }

    /// Rereads the ring of `node`, which changes without a note. Returns the subject that changed its [`NodeAnswer`].
    pub fn update_ring(&mut self, world: &dyn World, sides: &Sides, node: NodeId) -> Option<NodeId> {
        let missing = self.mistake(node).filter(|_| self.counts_rings)?;
        self.update(world, sides, node, missing).then_some(missing)
    }

    /// Rereads the status that `node` holds for `subject`. Returns whether that changed the node's [`NodeAnswer`].
    pub fn update(&mut self, world: &dyn World, sides: &Sides, node: NodeId, subject: NodeId) -> bool {
        let is_subject = self.is_subject.get(subject.index()) == Some(&true);
        let Some(mut examples) = self.examples[node.index()].filter(|_| is_subject) else { return false };
        let lowest_changed = &mut self.lowest_changed[node.index()];
        *lowest_changed = Some(lowest_changed.unwrap_or(subject).min(subject));
        for (evidence, example) in EVIDENCE.into_iter().zip(&mut examples) {
            let shows = |subject: &NodeId| self.shows(world, sides, evidence, node, *subject);
            if example.is_none() {
                *example = Some(subject).filter(shows);
            } else if *example == Some(subject) {
                *example = self.next_example(world, sides, evidence, node, subject);
            }
        }
        let old = self.answer(node);
        self.examples[node.index()] = Some(examples);
        self.answer(node) != old
    }

    /// Returns the first subject from `start` on, wrapping around, for which `node` shows `evidence`.
    fn next_example(
        &self,
        world: &dyn World,
        sides: &Sides,
        evidence: Evidence,
        node: NodeId,
        start: NodeId,
    ) -> Option<NodeId> {
        let (before, after) = self.subjects.split_at(self.subjects.partition_point(|subject| *subject < start));
        let mut subjects = after.iter().chain(before).copied();
        let shows = |subject: &NodeId| self.shows(world, sides, evidence, node, *subject);
        if let Some(near) = subjects.by_ref().take(TRIED_BEFORE_CENSUS).find(shows) {
            return Some(near);
        }
        // If all nodes are subjects, the census quickly rules out those that everyone considers alive.
        let census = if self.observers == Observers::Everyone { world.census() } else { None };
        let (status_counts, up) = (census.as_ref().map_or(&[][..], |census| census.by_member()), world.tally().up);
        let is_disputed =
            |subject: &NodeId| status_counts.get(subject.index()).is_none_or(|counts| counts.of(Belief::Alive) < up);
        subjects.filter(is_disputed).find(shows)
    }

    /// Takes account of the stop or start of `member`, where all running nodes are subjects. As in [`Self::new`], each
    /// example is then the lowest one, because it decides which obstacle a stuck question names.
    pub fn follow_process(&mut self, world: &dyn World, sides: &Sides, member: NodeId) {
        let is_subject = world.is_running(member);
        self.is_subject[member.index()] = is_subject;
        match self.subjects.binary_search(&member) {
            Ok(index) if !is_subject => _ = self.subjects.remove(index),
            Err(index) if is_subject => self.subjects.insert(index, member),
            _ => {}
        }
        // A new process has a new view, so its search starts at node 1.
        self.examples[member.index()] = world.is_up(member).then_some([Some(NodeId::new(1)); 2]);
        for node in world.nodes() {
            let lowest_changed = self.lowest_changed[node.index()].take().unwrap_or(member).min(member);
            let Some(examples) = self.examples[node.index()] else { continue };
            let lowest_example = |evidence: Evidence| {
                let shows = |subject: &NodeId| self.shows(world, sides, evidence, node, *subject);
                let Some(example) = examples[evidence as usize] else {
                    return is_subject.then_some(member).filter(shows);
                };
                let first = self.subjects.partition_point(|subject| *subject < example.min(lowest_changed));
                self.subjects[first..].iter().copied().find(shows)
            };
            self.examples[node.index()] = Some(EVIDENCE.map(lowest_example));
        }
    }
}
