//! Distinguishes nodes that have learned of a crash, leave or return from nodes whose view is right by coincidence.

use crate::explain::action::spec::QuestionSpec;
use crate::explain::check::view_counts::knows_from_ring;
use crate::explain::model::goal::Goal;
use crate::explain::model::sides::Sides;
use crate::explain::output::{Awareness, NodeAnswer, QuestionAction, QuestionKind};
use crate::protocol::{Belief, NodeId, Note};
use crate::sim::inspect::monitor::Activity;
use crate::sim::query::World;

/// The maximum number of crashed, departed or returning nodes to track, at one bit each. Any further ones are ignored.
const MAX_SUBJECTS: usize = u64::BITS as usize;

/// Counts the nodes whose view is right only by coincidence, since they have not learned of the crash, leave or return.
pub(super) fn uninformed(answers: &[NodeAnswer], awareness: &[Option<Awareness>]) -> u32 {
    answers.iter().zip(awareness).filter(|(answer, own)| **answer == NodeAnswer::Yes && own.is_some()).count() as u32
}

pub(super) fn takes_for_dead(world: &dyn World, node: NodeId, subject: NodeId) -> bool {
    let detection = &world.tally().detection;
    match world.belief(node, subject) {
        // A missing entry means that `node` declared the subject dead and then dropped it, unless `node` was added and
        // never joined, or lost its member list in a crash.
        Belief::Unknown => {
            (node.number() <= world.settings().initial_nodes() || detection.accused().contains(&node))
                && detection.accused().contains(&subject)
                && detection.crashes().iter().all(|crash| crash.node != node)
        }
        belief => matches!(belief, Belief::Dead | Belief::Left),
    }
}

/// Tracks which nodes have learned that other nodes (the *subjects*) have crashed, left or returned.
#[derive(Clone)]
pub(super) struct InformedNodes {
    kind: QuestionKind,
    /// Whether the event is the start of a new process, as in a restart or a join.
    is_start: bool,
    /// Whether the event is a restart or the end of a pause.
    is_return: bool,
    /// Whether the network was partitioned at the time of the event. If not, a leave message may have reached any side
    /// of a later partition.
    was_split: bool,
    /// The nodes that the question is about, in ascending order.
    subjects: Vec<NodeId>,
    /// For each node, a bit set of the `subjects` whose crash, leave or return it has learned of.
    heard: Vec<u64>,
    /// The nodes added during the run that have never known the returning nodes. A first meeting does not count as
    /// noticing a return.
    never_met: Vec<NodeId>,
}

impl InformedNodes {
    /// Starts tracking a crash, leave or return, or returns `None` for any other event. A pause does not count, because
    /// declaring a paused node dead is a false positive.
    pub fn new(spec: &QuestionSpec, world: &dyn World, sides: &Sides) -> Option<Self> {
        let (Goal::Dead(nodes) | Goal::Left { nodes, .. } | Goal::Back(nodes)) = &spec.goal else { return None };
        let kind = spec.goal.kind();
        let mut informed = (spec.action != QuestionAction::Pause).then(|| Self {
            kind,
            is_start: kind == QuestionKind::Back && spec.action != QuestionAction::Resume,
            is_return: matches!(spec.action, QuestionAction::Restart | QuestionAction::Resume),
            was_split: sides.is_split(),
            subjects: nodes[..nodes.len().min(MAX_SUBJECTS)].to_vec(),
            heard: vec![0; world.settings().nodes as usize],
            never_met: Vec::new(),
        })?;
        if informed.is_return {
            let is_listed =
                |subject| world.nodes().any(|node| node != subject && world.belief(node, subject) == Belief::Alive);
            let has_never_met = |node: &NodeId| {
                informed.subjects.iter().all(|one| world.belief(*node, *one) == Belief::Unknown && is_listed(*one))
            };
            informed.never_met =
                world.nodes().skip(world.settings().initial_nodes() as usize).filter(has_never_met).collect();
        }
        // A node can be told to leave twice, so its peers may already know of the leave.
        for &subject in nodes.iter().take(MAX_SUBJECTS).filter(|_| kind == QuestionKind::Left) {
            for node in world.nodes().filter(|node| sides.side(*node) == sides.side(subject)) {
                informed.set(node, subject, world.belief(node, subject) == Belief::Left);
            }
        }
        Some(informed)
    }

    /// Copies what nodes had learned about the same crashed, departed or returning nodes after an earlier action.
    pub fn inherit(&mut self, earlier: &Self) {
        for (index, heard) in earlier.heard.iter().enumerate() {
            for (bit, subject) in earlier.subjects.iter().enumerate() {
                self.set(NodeId::at(index), *subject, self.kind == earlier.kind && heard >> bit & 1 == 1);
            }
        }
    }

    /// Returns whether no node has learned of the crash, leave or return yet.
    pub fn is_empty(&self) -> bool {
        self.heard.iter().all(|heard| *heard == 0)
    }

    fn set(&mut self, node: NodeId, subject: NodeId, has_heard: bool) {
        if let Ok(bit) = self.subjects.binary_search(&subject) {
            let heard = &mut self.heard[node.index()];
            *heard = *heard & !(1 << bit) | u64::from(has_heard) << bit;
        }
    }

    pub fn observe(&mut self, world: &dyn World, sides: &Sides, activity: &Activity<'_>) {
        if !activity.is_local {
            self.never_met.extend(world.nodes().skip(self.heard.len()).filter(|_| self.is_return));
            self.heard.resize(world.settings().nodes as usize, 0);
            world.nodes().filter(|node| !world.is_up(*node)).for_each(|node| self.heard[node.index()] = 0);
            for (bit, subject) in self.subjects.iter().enumerate() {
                if self.kind != QuestionKind::Left && !self.holds_for(world, *subject) {
                    self.heard.iter_mut().for_each(|heard| *heard &= !(1 << bit));
                }
            }
        }
        for &(node, note) in activity.notes {
            let Note::Believes { subject, belief, .. } = note else { continue };
            self.never_met.retain(|one| *one != node || belief == Belief::Alive || !self.subjects.contains(&subject));
            let is_news = match (self.kind, belief) {
                _ if self.never_met.contains(&node) => false,
                (QuestionKind::Left, Belief::Left) if !self.was_split => true,
                // This counts only on the subject's side of a partition. Elsewhere, a node would have come to the same
                // belief anyway.
                (QuestionKind::Dead | QuestionKind::Left, Belief::Left)
                | (QuestionKind::Dead, Belief::Dead)
                | (QuestionKind::Back, Belief::Alive) => sides.side(node) == sides.side(subject),
                _ => false,
            };
            if is_news || belief == Belief::Alive && self.kind != QuestionKind::Back {
                self.set(node, subject, is_news && self.holds_for(world, subject));
            }
        }
    }

    /// Returns whether the crash, leave or return of `subject` still stands, and no later command has undone it.
    fn holds_for(&self, world: &dyn World, subject: NodeId) -> bool {
        self.kind == QuestionKind::Left || world.is_up(subject) == (self.kind == QuestionKind::Back)
    }

    /// Returns whether a running node has yet to learn a restarted node's new generation, and so will still mark that
    /// node down.
    pub fn expects_news(&self, world: &dyn World) -> bool {
        let is_observer = |node: &NodeId| world.is_running(*node) && self.subjects.binary_search(node).is_err();
        self.subjects.iter().filter(|subject| self.is_start && world.is_running(**subject)).any(|&subject| {
            let latest = world.generation(subject, subject);
            latest.is_some() && world.nodes().filter(is_observer).any(|node| world.generation(node, subject) < latest)
        })
    }

    /// Returns each node's [`Awareness`] of the event, or an empty list if `answers` needs no such qualification.
    pub fn describe(&self, world: &dyn World, answers: &[NodeAnswer]) -> Vec<Option<Awareness>> {
        let all: Vec<_> = world.nodes().zip(answers).map(|(node, answer)| self.of(world, node, *answer)).collect();
        if all.iter().any(Option::is_some) { all } else { Vec::new() }
    }

    fn of(&self, world: &dyn World, node: NodeId, answer: NodeAnswer) -> Option<Awareness> {
        let heard = self.heard[node.index()];
        let is_complete = heard.count_ones() as usize == self.subjects.len();
        let is_unconcerned = |subject: &NodeId| {
            world.belief(node, *subject) != Belief::Suspect && !takes_for_dead(world, node, *subject)
        };
        // `Doubt` can merely mean that the node never listed one of the affected nodes, and not that it has noticed
        // anything.
        if answer == NodeAnswer::Doubt
            && self.kind != QuestionKind::Back
            && heard == 0
            && self.subjects.len() < MAX_SUBJECTS
        {
            return self.subjects.iter().all(is_unconcerned).then_some(Awareness::Unaware);
        }
        let says_it_all = answer != NodeAnswer::Yes && heard == 0 && !self.is_start;
        if is_complete || says_it_all || matches!(answer, NodeAnswer::Down | NodeAnswer::Unasked) {
            return None;
        }
        let missed = self.subjects.iter().enumerate().filter(|(bit, _)| heard >> bit & 1 == 0).map(|(_, one)| *one);
        let is_join = self.is_start && !self.is_return;
        let missed = missed.filter(|subject| !(is_join && knows_from_ring(world, node, *subject)));
        let mut missed = missed.filter(|subject| self.holds_for(world, *subject) && world.monitors(node, *subject));
        missed.clone().next()?;
        let has_generation = |subject| {
            world.generation(node, subject).is_some_and(|own| Some(own) == world.generation(subject, subject))
        };
        match answer {
            _ if heard != 0 => Some(Awareness::Partial),
            NodeAnswer::Yes if missed.clone().any(|subject| takes_for_dead(world, node, subject)) => {
                Some(Awareness::Presumes)
            }
            NodeAnswer::Yes => Some(Awareness::Unaware),
            _ => missed.any(has_generation).then_some(Awareness::Verifying),
        }
    }
}
