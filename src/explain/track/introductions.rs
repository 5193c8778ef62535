//! Records which message first tells each node that another has started.
//!
//! In Cassandra and Riak, a node that hears of a new peer checks with it before marking it alive. The reply to that
//! check is not what brought the news.

use crate::explain::action::spec::QuestionSpec;
use crate::explain::model::goal::Goal;
use crate::explain::output::{QuestionAction, Trigger};
use crate::protocol::NodeId;
use crate::sim::inspect::monitor::Activity;
use crate::sim::query::World;
use crate::time::micros;

/// A larger cluster shows no arrows.
const MAX_NODES: u32 = 60;

/// `node` has heard of the latest start of `subject`.
#[derive(Clone)]
pub(crate) struct Introduction {
    pub at: f64,
    pub node: NodeId,
    pub subject: NodeId,
    pub trigger: Trigger,
}

#[derive(Clone, Default)]
pub(crate) struct Introductions {
    /// The introductions so far, in order of time.
    pub all: Vec<Introduction>,
    /// Each node that has yet to hear of a start, with the node that has started and the generation that it knows.
    pending: Vec<(NodeId, NodeId, Option<u32>)>,
}

impl Introductions {
    pub fn new(spec: &QuestionSpec, world: &dyn World) -> Self {
        let mut introductions = Self::default();
        let Goal::Back(subjects) = &spec.goal else { return introductions };
        if spec.action == QuestionAction::Resume || world.settings().nodes > MAX_NODES || !world.is_recorded() {
            return introductions;
        }
        for &subject in subjects {
            let has_generation = world.generation(subject, subject).is_some();
            let is_joining = spec.action == QuestionAction::Join;
            let lacks_ring = |node| is_joining && world.membership_changes(node).ring_includes(subject) == Some(false);
            let others = world.nodes().filter(|node| world.is_up(*node) && !subjects.contains(node));
            let unaware = others.filter(|node| has_generation || lacks_ring(*node));
            introductions.pending.extend(unaware.map(|node| (node, subject, world.generation(node, subject))));
        }
        introductions
    }

    pub fn is_waiting(&self) -> bool {
        !self.pending.is_empty()
    }

    pub fn observe(&mut self, world: &dyn World, activity: &Activity<'_>) {
        let has_heard = |&mut (node, subject, earlier): &mut (NodeId, NodeId, Option<u32>)| {
            let has_generation = || {
                let known = world.generation(node, subject);
                known > earlier && known == world.generation(subject, subject)
            };
            node == activity.node
                && world.membership_changes(node).ring_includes(subject).unwrap_or_else(has_generation)
        };
        for (node, subject, _) in self.pending.extract_if(.., has_heard) {
            let trigger = Trigger::of((activity.input)());
            self.all.push(Introduction { at: micros(world.now()), node, subject, trigger });
        }
    }
}
