//! Distinguishes nodes that declared paused or unreachable peers dead from nodes that never knew those peers.

use super::awareness::takes_for_dead;
use crate::explain::action::spec::QuestionSpec;
use crate::explain::model::goal::Goal;
use crate::explain::model::sides::Sides;
use crate::explain::output::{Awareness, Mistakes, NodeAnswer, QuestionAction};
use crate::protocol::{Belief, NodeId, Note};
use crate::sim::inspect::monitor::Activity;
use crate::sim::query::World;

/// Larger clusters are not tracked, because a report may have to check every pair of nodes.
const MAX_NODES: u32 = 250;

/// In a larger cluster, no node has room to say whom it considers dead.
const MAX_NODES_WITH_NAMES: u32 = 60;

/// Returns the running peers that each node suspects or considers dead after a repair, a join or a slowdown.
pub(super) fn mistakes(spec: &QuestionSpec, world: &dyn World) -> Vec<Mistakes> {
    use QuestionAction::{Heal, Join, Restart, Resume, Slow, SpeedUp};
    let peers = match (&spec.goal, spec.action) {
        _ if world.settings().nodes > MAX_NODES_WITH_NAMES => return Vec::new(),
        (Goal::Members, Heal | Join | Slow | SpeedUp) => world.nodes().collect(),
        (Goal::Back(nodes), Restart | Resume) => nodes.clone(),
        _ => return Vec::new(),
    };
    let mistakes_of = |node| {
        let is_watched = |peer: &NodeId| *peer != node && world.is_running(*peer) && world.monitors(node, *peer);
        let watched = peers.iter().copied().filter(is_watched);
        // A peer that has announced its leave was never accused.
        let is_dead = |peer: &NodeId| takes_for_dead(world, node, *peer) && world.belief(node, *peer) != Belief::Left;
        Mistakes {
            dead: watched.clone().filter(is_dead).collect(),
            suspected: watched.filter(|peer| world.belief(node, *peer) == Belief::Suspect).collect(),
        }
    };
    world.nodes().map(mistakes_of).collect()
}

#[derive(Clone)]
pub(super) struct Accusers {
    /// The paused nodes, sorted. `None` for a partition, where each node is expected to declare the nodes on the other
    /// sides dead.
    paused: Option<Vec<NodeId>>,
    /// For each node, whether it has declared a paused or unreachable peer dead since it last started. The node may
    /// since have dropped that peer from its member list.
    has_accused: Vec<bool>,
}

impl Accusers {
    /// Starts tracking accusations after a pause or a partition. Returns `None` for other actions, and in a cluster of
    /// more than `MAX_NODES` nodes.
    pub fn new(spec: &QuestionSpec, world: &dyn World) -> Option<Self> {
        let paused = match &spec.goal {
            Goal::Dead(nodes) if spec.action == QuestionAction::Pause => Some(nodes.clone()),
            Goal::Split => None,
            _ => return None,
        };
        let nodes = world.settings().nodes;
        (nodes <= MAX_NODES).then(|| Self { paused, has_accused: vec![false; nodes as usize] })
    }

    fn is_subject(&self, world: &dyn World, sides: &Sides, node: NodeId, other: NodeId) -> bool {
        match &self.paused {
            Some(paused) => paused.binary_search(&other).is_ok(),
            None => {
                let is_across = |one| sides.side(node) != sides.side(one);
                // Crashed nodes count only if every node on the other sides of the partition has crashed.
                is_across(other) && (world.is_up(other) || !world.nodes().any(|one| is_across(one) && world.is_up(one)))
            }
        }
    }

    pub fn observe(&mut self, world: &dyn World, sides: &Sides, activity: &Activity<'_>) {
        if !activity.is_local {
            self.has_accused.resize(world.settings().nodes as usize, false);
            world.nodes().for_each(|node| self.has_accused[node.index()] &= world.is_up(node));
        }
        for &(node, note) in activity.notes {
            if let Note::Believes { subject, belief: Belief::Dead | Belief::Left, .. } = note {
                self.has_accused[node.index()] |= self.is_subject(world, sides, node, subject);
            }
        }
    }

    /// Returns the nodes across a partition that each node considers dead. Empty after a pause.
    pub fn considered_dead(&self, world: &dyn World, sides: &Sides) -> Vec<Vec<NodeId>> {
        if self.paused.is_some() || world.settings().nodes > MAX_NODES_WITH_NAMES {
            return Vec::new();
        }
        let verdicts_of = |node| {
            let others = world.nodes().filter(|other| sides.side(node) != sides.side(*other));
            others.filter(|other| world.monitors(node, *other) && takes_for_dead(world, node, *other)).collect()
        };
        world.nodes().map(verdicts_of).collect()
    }

    /// Returns each node's [`Awareness`] of the pause or partition, or an empty list if `answers` needs no such
    /// qualification.
    pub fn describe(&self, world: &dyn World, sides: &Sides, answers: &[NodeAnswer]) -> Vec<Option<Awareness>> {
        let misleads = |node: NodeId, answer: NodeAnswer| {
            let doubts = |subject| {
                answer == NodeAnswer::Doubt && world.belief(node, subject) == Belief::Suspect
                    || takes_for_dead(world, node, subject)
            };
            let is_watched =
                |other: &NodeId| self.is_subject(world, sides, node, *other) && world.monitors(node, *other);
            let mut subjects = world.nodes().filter(is_watched).peekable();
            matches!(answer, NodeAnswer::Yes | NodeAnswer::Doubt)
                && !self.has_accused[node.index()]
                && subjects.peek().is_some()
                && !subjects.any(doubts)
        };
        let awareness = |(node, answer): (NodeId, &NodeAnswer)| misleads(node, *answer).then_some(Awareness::Unaware);
        let all: Vec<_> = world.nodes().zip(answers).map(awareness).collect();
        if all.iter().any(Option::is_some) { all } else { Vec::new() }
    }
}
