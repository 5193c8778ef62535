//! Describes the command that has just run.

use super::{NodeRole, NodeSet, Scene, StoryAction, StoryCount, count};
use crate::engine::reports::questions::question::Question;
use crate::engine::reports::questions::raise::{Raised, is_about_network};
use crate::engine::reports::questions::{QuestionAction, QuestionOutcome, StoreWrite};
use crate::engine::reports::world::World;
use crate::lab::facts::is_master;
use crate::protocol::NodeId;
use crate::report::Reason;
use crate::sim::operation::Operation;
use crate::time::Instant;
use std::collections::BTreeMap;
use std::ops::Range;

/// The state to save before a command, because the command may change it.
#[derive(Clone, Default)]
pub(super) struct Before {
    requests: usize,
    /// The nodes with a special role. Recorded only before a kill or a pause.
    roles: BTreeMap<NodeId, NodeRole>,
}

impl Before {
    pub fn of(world: &dyn World) -> Self {
        let mut before = Self { requests: world.request_count(), roles: BTreeMap::new() };
        if matches!(world.commands()[world.acted()].command.decode(), Operation::Kill(_) | Operation::Freeze(_)) {
            before.roles.extend(world.nodes().filter_map(|node| Some((node, role(world, node)?))));
        }
        before
    }

    /// Returns the role that all of these nodes had.
    fn shared_role(&self, nodes: &[NodeId]) -> Option<NodeRole> {
        let first = self.roles.get(nodes.first()?)?;
        nodes.iter().all(|node| self.roles.get(node) == Some(first)).then_some(*first)
    }
}

fn role(world: &dyn World, node: NodeId) -> Option<NodeRole> {
    if world.hub() == Some(node) {
        return Some(NodeRole::Hub);
    }
    if world.has_shards() {
        return is_master(world, node).then_some(NodeRole::Master);
    }
    (world.leadership(node)?.leader == Some(node)).then_some(NodeRole::Leader)
}

/// The command that has just run.
pub(super) struct Acted<'a> {
    pub operation: Operation<'a>,
    /// The indices of the requests that the command sent to a store.
    pub requests: Range<usize>,
    /// The nodes that the command affected, in ascending order.
    pub nodes: Vec<NodeId>,
    /// The question that the command raised or reopened.
    question: Option<&'a Question>,
    /// The question's current count. `None` for a client request, whose result comes from the client instead.
    count: Option<StoryCount>,
}

impl<'a> Acted<'a> {
    pub fn new(scene: &Scene<'a>, before: &Before) -> Self {
        let world = scene.world;
        let index = world.acted() - 1;
        let question = scene.staged.first().filter(|(id, _)| *id == index as i32).map(|(_, question)| question);
        let requests = before.requests..world.request_count();
        let own = question.filter(|_| requests.is_empty());
        let nodes = match own.map(|question| &question.raised) {
            // The subjects of a series include those of its earlier commands.
            Some(raised) => raised.series.commands.last().map_or(&raised.subjects, |last| &last.nodes).clone(),
            None => requests.clone().map(|index| world.request(index).node).collect(),
        };
        let operation = world.commands()[index].command.decode();
        Self { operation, requests, nodes, question, count: own.map(|question| count::of(scene, question)) }
    }

    /// Returns the question that the command raised, unless the command is a client request.
    pub fn raised(&self) -> Option<&'a Raised> {
        self.question.filter(|_| self.requests.is_empty()).map(|question| &question.raised)
    }

    /// Returns whether the command was merged into the question of the preceding kills or restarts.
    pub fn is_series(&self) -> bool {
        self.raised().is_some_and(|raised| !raised.series.commands.is_empty())
    }

    /// Returns whether the command's question can produce a result that is worth reporting.
    pub fn has_result(&self) -> bool {
        let Some((raised, count)) = self.raised().zip(self.count.as_ref()) else { return false };
        let held_already = count.outcome == Some(QuestionOutcome::Unaffected);
        let is_unwritten = count.reason == Some(Reason::NoUpdate);
        // The question about a cut that does not partition the cluster stays open forever.
        let is_endless = raised.earliest_end == Instant::NEVER;
        !held_already && !is_unwritten && !is_endless
    }

    pub fn describe(&self, scene: &Scene<'_>, before: &Before) -> StoryAction {
        let world = scene.world;
        let index = world.acted() - 1;
        let action = self.action(world);
        let setting = match self.operation {
            Operation::Set(name, value) => Some([name.to_string(), value.to_string()]),
            _ => None,
        };
        let is_split = action.is_some_and(is_about_network) && scene.sides.is_split();
        StoryAction {
            commands: vec![index as u32],
            command: world.commands()[index].text().into(),
            action,
            question: self.question.map(|_| index as i32),
            nodes: NodeSet::of(self.nodes.iter().copied()),
            role: before.shared_role(&self.nodes),
            value: self.value(world),
            setting,
            link: self.raised().and_then(|raised| raised.link),
            sides: if is_split { sides(scene) } else { Vec::new() },
            during: None,
        }
    }

    fn action(&self, world: &dyn World) -> Option<QuestionAction> {
        match self.requests.clone().next() {
            // A read reopens the question of an earlier action.
            Some(index) if world.request(index).written.is_none() => Some(QuestionAction::Read),
            _ if matches!(self.operation, Operation::Set(..)) => Some(QuestionAction::Set),
            _ => self.question.map(|question| question.raised.action),
        }
    }

    fn value(&self, world: &dyn World) -> Option<String> {
        if let Operation::Inject(_, Some(word)) = self.operation {
            return Some(word.to_string());
        }
        if self.requests.len() == 1 {
            return StoreWrite::of(&world.request(self.requests.start)).value;
        }
        let is_write = matches!(self.raised()?.action, QuestionAction::Inject | QuestionAction::Remove);
        self.count.as_ref().filter(|_| is_write)?.value.clone()
    }
}

fn sides(scene: &Scene<'_>) -> Vec<NodeSet> {
    let mut sides = vec![Vec::new(); scene.sides.count()];
    for node in scene.world.nodes() {
        sides[scene.sides.side(node)].push(node);
    }
    sides.into_iter().map(NodeSet::of).collect()
}
