//! Describes the command that has just run.

use super::{NodeRole, NodeSet, RefusalCause, StoryAction, StoryContext, StoryCount, StoryResult, count, refusal};
use crate::explain::action::spec::{QuestionSpec, is_about_network, is_update};
use crate::explain::check::merge::merge_rule;
use crate::explain::model::goal::Goal;
use crate::explain::output::{QuestionAction, QuestionOutcome, StoreWrite};
use crate::explain::track::question::Question;
use crate::protocol::{Needs, NodeId};
use crate::report::Reason;
use crate::sim::command::{Command, Custom, Selection};
use crate::sim::inspect::monitor::Activity;
use crate::sim::query::World;
use crate::sim::query::predicates::is_master;
use crate::time::Instant;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// The state to save before a command, because the command may change it.
#[derive(Clone, Default)]
pub(super) struct Before {
    requests: usize,
    /// The nodes with a special role. Recorded only before a kill or a pause.
    roles: BTreeMap<NodeId, NodeRole>,
    /// Each node's wall clock. Recorded only before a clock is set.
    clocks: Vec<Instant>,
    refusal: Option<RefusalCause>,
}

impl Before {
    pub fn of(world: &dyn World) -> Self {
        let command = &world.commands()[world.executed()].command;
        let refusal = refusal::cause(world, command);
        let mut before = Self { requests: world.request_count(), refusal, ..Self::default() };
        match command {
            Command::Kill(_) | Command::Freeze(_) => {
                before.roles.extend(world.nodes().filter_map(|node| Some((node, role(world, node)?))));
            }
            Command::Clock(..) => before.clocks.extend(world.nodes().map(|node| world.wall_clock(node))),
            _ => {}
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
    if world.mechanisms().hub == Some(node) {
        return Some(NodeRole::Hub);
    }
    if world.has_shards() {
        return is_master(world, node).then_some(NodeRole::Master);
    }
    (world.leadership(node)?.leader == Some(node)).then_some(NodeRole::Leader)
}

/// The command that has just run.
pub(super) struct ExecutedCommand<'a> {
    pub command: &'a Command,
    /// The indices of the requests that the command sent to a store.
    pub requests: Range<usize>,
    /// The nodes that the command affected, in ascending order.
    pub nodes: Vec<NodeId>,
    /// The nodes that were given the command to run, in ascending order.
    pub executors: Vec<NodeId>,
    /// The condition that is tracked because of the command. `None` if there is none, or if the node refused the
    /// command.
    question: Option<&'a Question>,
    /// The cluster's current progress after the command. `None` for a client request, whose result comes from the
    /// client instead.
    count: Option<StoryCount>,
}

impl<'a> ExecutedCommand<'a> {
    pub fn new(context: &StoryContext<'a>, before: &Before, activity: &Activity<'_>) -> Self {
        let world = context.world;
        let index = world.executed() - 1;
        let question = context.displayed.first().filter(|(id, _)| *id == index as i32).map(|(_, question)| question);
        let requests = before.requests..world.request_count();
        // A refusal counts only if the command went to a single node. Of several nodes, some may have obeyed.
        let is_refused = |question: &&Question| {
            question.spec.subjects.len() == 1 && requests.is_empty() && refusal::is_in(world, index, activity)
        };
        let question = question.filter(|question| !is_refused(question)).map(Question::for_story);
        let own = question.filter(|_| requests.is_empty());
        let nodes = match own.map(|question| &question.spec) {
            // In a series of kills or restarts, take only the last command's nodes, because `subjects` includes the
            // earlier ones.
            Some(spec) => spec.series.commands.last().map_or(&spec.subjects, |last| &last.nodes).clone(),
            None => requests.clone().map(|index| world.request(index).node).collect(),
        };
        let command = &world.commands()[index].command;
        let mut executors = activity.executors.to_vec();
        executors.sort_unstable();
        executors.dedup();
        let count = own.map(|question| count::of(context, question));
        Self { command, requests, nodes, executors, question, count }
    }

    /// Returns the question that the command raised, unless the command is a client request.
    pub fn spec(&self) -> Option<&'a QuestionSpec> {
        self.question.filter(|_| self.requests.is_empty()).map(|question| &question.spec)
    }

    /// Returns whether the command is tracked together with the preceding kills or restarts.
    pub fn is_series(&self) -> bool {
        self.spec().is_some_and(|spec| !spec.series.commands.is_empty())
    }

    /// Returns whether tracking the cluster's reaction to the command can produce a result that is worth reporting.
    pub fn has_result(&self) -> bool {
        let Some((spec, count)) = self.spec().zip(self.count.as_ref()) else { return false };
        let held_already = count.outcome == Some(QuestionOutcome::Unaffected);
        // During a rolling restart, the count gives no reason yet.
        let is_unwritten = count.reason == Some(Reason::NoUpdate) || spec.goal == Goal::Updates(Vec::new());
        // After a slowdown, or a cut that does not partition the cluster, tracking never ends.
        let is_endless = spec.earliest_end == Instant::NEVER;
        !held_already && !is_unwritten && !is_endless
    }

    /// Returns the result of a command that the simulator could not carry out, or only in part.
    pub fn shortfall(&self, world: &dyn World, before: &Before) -> Option<StoryResult> {
        if let Some(cause) = before.refusal {
            return Some(StoryResult::Refused { cause });
        }
        if let Command::Custom(custom) = self.command
            && is_about_others(world, custom)
            && self.executors.is_empty()
        {
            let is_missing = missing_nodes(world, &world.commands()[world.executed() - 1].command).count > 0;
            let cause = if is_missing { RefusalCause::NoNode } else { RefusalCause::Down };
            return Some(StoryResult::Refused { cause });
        }
        let Command::Clock(nodes, offset) = self.command else { return None };
        let moved_back = |node: NodeId| before.clocks[node.index()].since(world.wall_clock(node)).micros();
        let least = world.selected(nodes, true).into_iter().map(moved_back).min()?;
        let is_short = offset.micros() < 0 && least < offset.micros().unsigned_abs();
        is_short.then_some(StoryResult::ClockStopped { moved: least as f64 })
    }

    /// Returns [`StoryAction::nodes`] and [`StoryAction::peers`].
    fn named_nodes(&self, world: &dyn World, before: &Before) -> [NodeSet; 2] {
        let ends = match self.command {
            Command::Cut(links) | Command::Restore(links) | Command::BlockUdp(links) => {
                [&links.from, &links.to].map(|end| world.selected(end, false))
            }
            Command::Delay(from, to, _) => [from, to].map(|end| world.selected(end, false)),
            Command::Drop(target) => [vec![target.from], vec![target.to]],
            Command::Custom(custom) if is_about_others(world, custom) => {
                let executors = match &custom.others {
                    // None of the nodes that should run the command is up.
                    Some((_, named)) if self.executors.is_empty() => world.selected(named, false),
                    _ => self.executors.clone(),
                };
                [world.selected(&custom.nodes, false), executors]
            }
            Command::Partition(_) | Command::AddNode(_) => [self.nodes.clone(), Vec::new()],
            _ if !self.nodes.is_empty() => [self.nodes.clone(), Vec::new()],
            command => {
                // These commands skip the nodes that are down.
                let skips_down = matches!(
                    command,
                    Command::Slow(..) | Command::Clock(..) | Command::Drift(..) | Command::Corrupt(_)
                );
                let selections = command.selections();
                let named =
                    selections.first().map(|nodes| world.selected(nodes, skips_down && before.refusal.is_none()));
                [named.unwrap_or_default(), Vec::new()]
            }
        };
        ends.map(NodeSet::of)
    }

    pub fn describe(&self, context: &StoryContext<'_>, before: &Before) -> StoryAction {
        let world = context.world;
        let index = world.executed() - 1;
        let action = self.action(world);
        let setting = match self.command {
            Command::Set(name, value) => Some([name.to_string(), value.to_string()]),
            _ => None,
        };
        let is_split = action.is_some_and(is_about_network) && context.sides.is_split();
        let label = match self.command {
            Command::Custom(custom) => {
                world.deeds().iter().find(|deed| deed.name == custom.deed).map(|deed| deed.label.into())
            }
            _ => None,
        };
        let [nodes, peers] = self.named_nodes(world, before);
        let timed = &world.commands()[index];
        StoryAction {
            commands: vec![index as u32],
            command: timed.text().into(),
            decoded: Some(Box::new((&timed.command).into())),
            label,
            action,
            question: self.question.map(|_| index as i32),
            nodes,
            peers,
            missing: missing_nodes(world, &timed.command),
            is_empty: match self.command {
                Command::Restart(_, is_empty) => *is_empty,
                Command::Rolling(rolling) => rolling.empty,
                _ => false,
            },
            role: before.shared_role(&self.nodes),
            value: self.value(world),
            setting,
            link: self.spec().and_then(|spec| spec.link),
            sides: if is_split { sides(context) } else { Vec::new() },
            during: None,
        }
    }

    fn action(&self, world: &dyn World) -> Option<QuestionAction> {
        match self.requests.clone().next() {
            // A read resumes the tracking of an earlier write, so do not report that write's kind of action.
            Some(index) if world.request(index).written.is_none() => Some(QuestionAction::Read),
            _ if matches!(self.command, Command::Set(..)) => Some(QuestionAction::Set),
            _ => self.question.map(|question| question.spec.action),
        }
    }

    fn value(&self, world: &dyn World) -> Option<String> {
        match self.command {
            // A counter ignores the word.
            Command::Inject(..) if merge_rule(world) == Some("counter") => return Some("+1".into()),
            Command::Remove(_) if merge_rule(world) == Some("counter") => return Some("1".into()),
            Command::Inject(_, Some(word)) => return Some(word.to_string()),
            Command::Drop(target) => return target.name.clone(),
            Command::Delay(.., latency) => return Some(latency.to_string()),
            Command::Slow(_, handling) => return Some(handling.to_string()),
            // The amount keeps the unit in which it was given.
            Command::Clock(..) | Command::Drift(..) => {
                return world.commands()[world.executed() - 1].text().rsplit(' ').next().map(String::from);
            }
            _ => {}
        }
        if self.requests.len() == 1 {
            return StoreWrite::of(&world.request(self.requests.start)).value;
        }
        let is_write = is_update(self.spec()?.action);
        let count = self.count.as_ref().filter(|_| is_write)?;
        match &count.merge {
            Some(merge) => merge.writes.last().filter(|_| self.nodes.len() == 1).map(|write| write.name.clone()),
            None => count.value.clone(),
        }
    }
}

/// Returns whether a command is about nodes other than those that run it, as `forget 6 at 1` is.
fn is_about_others(world: &dyn World, custom: &Custom) -> bool {
    world.deeds().iter().any(|deed| deed.name == custom.deed && deed.needs == Needs::Down)
}

/// Returns the nodes that a command names although they do not exist.
fn missing_nodes(world: &dyn World, command: &Command) -> NodeSet {
    let first_missing = world.settings().nodes + 1;
    let mut missing = BTreeSet::new();
    for selection in command.selections() {
        if let Selection::Numbers(ranges) = selection {
            missing.extend(ranges.iter().flat_map(|&(first, last)| first.max(first_missing)..=last));
        }
    }
    NodeSet::of(missing.into_iter().map(NodeId::new))
}

/// Describes the write of a real node, which has just raised the latest question.
pub(super) fn replayed_write(context: &StoryContext<'_>) -> StoryAction {
    let (id, question) = &context.displayed[0];
    StoryAction {
        commands: Vec::new(),
        command: String::new(),
        decoded: None,
        label: None,
        action: Some(QuestionAction::Inject),
        question: Some(*id),
        nodes: NodeSet::of(question.spec.subjects.iter().copied()),
        peers: NodeSet::default(),
        missing: NodeSet::default(),
        is_empty: false,
        role: None,
        value: count::of(context, question).value,
        setting: None,
        link: None,
        sides: Vec::new(),
        during: None,
    }
}

fn sides(context: &StoryContext<'_>) -> Vec<NodeSet> {
    let mut sides = vec![Vec::new(); context.sides.count()];
    for node in context.world.nodes() {
        sides[context.sides.side(node)].push(node);
    }
    sides.into_iter().map(NodeSet::of).collect()
}
