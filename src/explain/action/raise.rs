//! Chooses the question that a command raises, based on the command's effect and the protocol's features.

use super::donors::FormerOwners;
use super::series;
use super::spec::{QuestionSpec, Series, is_update, spec};
use crate::explain::check;
use crate::explain::check::{backlog, merge, obstacles};
use crate::explain::model::evaluation::Convergence;
use crate::explain::model::goal::{Goal, Write};
use crate::explain::model::sides::Sides;
use crate::explain::output::{
    ActionQuestion, Newcomer, QuestionAction as Action, QuestionKind, QuestionLink, QuestionState, Waiting,
};
use crate::protocol::{Belief, Needs, NodeId};
use crate::report::Intent;
use crate::sim::command::{Command, Custom, Selection};
use crate::sim::query::{Truth, World, predicates};
use crate::time::{Instant, micros};

/// The state just before a command, used to work out what the command changed.
#[derive(Clone)]
pub(crate) struct Before {
    truths: Vec<Truth>,
    updates: usize,
    requests: usize,
    /// Whether a failover or an election was pending. Computed only for faults, and for commands that undo them.
    was_disturbed: bool,
    /// The paused nodes that a displayed question expects to write an update.
    held_writers: Vec<NodeId>,
    /// The index of the latest client request that has no reply yet.
    waiting: Option<usize>,
    /// The latest tracked action, if another kill or restart would be merged into it.
    extensible: Option<QuestionSpec>,
    /// Whether an update that is still spreading would stay on display after a kill.
    was_spreading: bool,
    /// The nodes that were slow, if they get a question. Computed only for `slow`.
    slow_nodes: Option<Vec<NodeId>>,
}

/// How a command changes which actions are tracked.
pub(crate) enum Effect {
    None,
    /// The command starts a new [question](super::super). The index identifies the command's client request, or one
    /// that is still pending.
    Raise(QuestionSpec, Option<usize>),
    /// The command is a read, with this request index. Tracking of its key resumes, or else starts with this
    /// [`QuestionSpec`].
    Read(QuestionSpec, usize),
}

impl Before {
    /// Captures the state before `command`. `reports` describes the `shown` questions, and is needed only for a kill or
    /// a restart.
    pub fn new(world: &dyn World, command: &Command, shown: &[&QuestionSpec], reports: &[ActionQuestion]) -> Self {
        let held_writer = |question: &&QuestionSpec| match question.goal {
            Goal::Held { writer, position: None } => Some(writer),
            _ => None,
        };
        let may_recover =
            matches!(command, Command::Restart(..) | Command::Thaw(_) | Command::Heal | Command::Restore(_));
        let may_disturb = matches!(
            command,
            Command::Kill(_) | Command::Freeze(_) | Command::Partition(_) | Command::Isolate(_) | Command::Cut(_)
        );
        let is_extensible = reports.first().is_some_and(|latest| series::can_extend(latest, micros(world.now())));
        let is_spreading = |question: &ActionQuestion| {
            let is_new = question.action == Action::Inject && micros(world.now()) <= question.aftermath_end;
            let is_on_its_way = match question.waiting {
                Some(Waiting::Gossip | Waiting::Client) => true,
                // Some systems deliver every update by anti-entropy.
                Some(Waiting::Repair) => is_new,
                _ => false,
            };
            is_on_its_way && matches!(question.kind, QuestionKind::Update | QuestionKind::Replicas)
        };
        Self {
            truths: world.nodes().map(|node| world.truth(node)).collect(),
            updates: world.tally().order().len(),
            requests: world.request_count(),
            waiting: world.latest_waiting(),
            held_writers: shown.iter().filter_map(held_writer).collect(),
            extensible: is_extensible.then(|| shown[0].clone()),
            was_spreading: reports.iter().find(|question| question.action != Action::Kill).is_some_and(is_spreading),
            slow_nodes: if matches!(command, Command::Slow(..)) { slow_nodes(world) } else { None },
            was_disturbed: (may_recover || may_disturb)
                && failover(world).is_some_and(|goal| !is_answered(world, &goal)),
        }
    }

    /// Returns the nodes whose state has changed in a way that `counts` accepts.
    fn changed(&self, world: &dyn World, counts: fn(Truth, Truth) -> bool) -> Vec<NodeId> {
        let states = world.nodes().map(|node| (node, self.truths[node.index()], world.truth(node)));
        states.filter(|(_, old, new)| old != new && counts(*old, *new)).map(|(node, ..)| node).collect()
    }
}

/// Returns the nodes that take longer to handle a message than the rest. Returns `None` unless nodes probe each other,
/// because other failure detectors wait far longer than a slow node takes.
pub(crate) fn slow_nodes(world: &dyn World) -> Option<Vec<NodeId>> {
    world.mechanisms().probe_deadline?;
    Some(world.nodes().filter(|node| world.is_slow(*node)).collect())
}

/// Returns what to track before any action: the convergence of the average, if the protocol computes one.
pub(crate) fn opening(world: &dyn World) -> Option<QuestionSpec> {
    world.estimate(NodeId::new(1))?;
    Some(QuestionSpec { executed: 0, start: Instant::ZERO, ..spec(world, Action::Start, Vec::new(), Goal::Average) })
}

/// Returns the effect of the command that has just run. `has_reply` means that a node replied at once, refusing it.
pub(crate) fn effect(world: &dyn World, before: &Before, has_reply: bool) -> Effect {
    let command = &world.commands()[world.executed() - 1].command;
    if let (Command::Custom(custom), Some(index)) = (command, (before.requests..world.request_count()).next_back()) {
        let request = world.request(index);
        let write = Write::of_request(world, index);
        let question = |action, write| spec(world, action, vec![request.node], Goal::Write(write));
        return match request.written {
            None => Effect::Read(question(Action::Read, write), index),
            Some(_) if world.clients().is_some_and(|clients| clients.write == custom.deed) => {
                Effect::Raise(question(Action::Write, write), Some(index))
            }
            Some(_) => Effect::Raise(question(Action::Remove, write), Some(index)),
        };
    }
    let waiting = before.waiting.filter(|index| world.truth(world.request(*index).node) != Truth::Paused);
    let question = action(world, before, command, has_reply).and_then(|(action, subjects)| {
        let (subjects, series) = match before.extensible.as_ref().filter(|latest| latest.action == action) {
            Some(latest) => latest.extended(world, subjects),
            None => (subjects, Series::default()),
        };
        let goal = match waiting.filter(|_| matches!(action, Action::Heal | Action::Resume)) {
            Some(index) => Goal::Write(backlog::with_request(world, index, &subjects)),
            None => goal(world, before, command, action, &subjects)?,
        };
        let earliest_end = match command {
            Command::Rolling(rolling) => {
                let batches = subjects.len().div_ceil(rolling.batch as usize) as u64;
                world.now() + rolling.gap * (batches - 1) + rolling.down
            }
            _ if action == Action::Cut && goal == Goal::Members => Instant::NEVER,
            // A false alarm can come at any time, as long as a running node is slow.
            Command::Slow(..) if world.nodes().any(|node| world.is_up(node) && world.is_slow(node)) => Instant::NEVER,
            _ => Instant::ZERO,
        };
        let link = QuestionLink::of(world, command);
        let newcomer = match command {
            Command::AddNode(_) => Newcomer::new(world, subjects[0]),
            _ => None,
        };
        let interrupts = before.was_spreading && matches!(goal, Goal::Dead(_));
        let was_disturbed = before.was_disturbed;
        let written = &world.tally().order()[before.updates..];
        let has_other_writes = is_update(action) && matches!(&goal, Goal::Updates(all) if all != written);
        Some(QuestionSpec {
            own_writes: has_other_writes.then(|| Goal::Updates(written.to_vec())),
            earliest_end,
            link,
            newcomer,
            former_owners: newcomer.map(|newcomer| FormerOwners::new(world, newcomer)).unwrap_or_default(),
            series,
            interrupts,
            was_disturbed,
            ..spec(world, action, subjects, goal)
        })
    });
    question.map_or(Effect::None, |question| Effect::Raise(question, waiting))
}

/// Classifies a command, and returns the nodes that it affected. Returns `None` if it had no effect or raises no
/// question.
fn action(world: &dyn World, before: &Before, command: &Command, has_reply: bool) -> Option<(Action, Vec<NodeId>)> {
    let (action, subjects) = match command {
        Command::Partition(_) => return Some((Action::Partition, Vec::new())),
        Command::Cut(_) | Command::BlockUdp(_) => return Some((Action::Cut, Vec::new())),
        Command::Heal | Command::Restore(_) => return Some((Action::Heal, Vec::new())),
        Command::Inject(nodes, _) => (Action::Inject, world.selected(nodes, true)),
        Command::Remove(nodes) => (Action::Remove, world.selected(nodes, true)),
        Command::Kill(_) => (Action::Kill, before.changed(world, |_, new| new == Truth::Crashed)),
        Command::Restart(..) => (Action::Restart, before.changed(world, |old, _| old == Truth::Crashed)),
        Command::Freeze(_) => (Action::Pause, before.changed(world, |_, new| new == Truth::Paused)),
        Command::Thaw(_) => (Action::Resume, before.changed(world, |old, _| old == Truth::Paused)),
        Command::Isolate(nodes) => (Action::Isolate, world.selected(nodes, false)),
        Command::Rolling(rolling) => (Action::Rolling, world.selected(&rolling.nodes, true)),
        Command::AddNode(_) => (Action::Join, world.nodes().skip(before.truths.len()).collect()),
        Command::Slow(nodes, _) => {
            let were_slow = before.slow_nodes.as_ref()?;
            let mut nodes = world.selected(nodes, true);
            if nodes.iter().any(|node| world.is_slow(*node)) {
                (Action::Slow, nodes)
            } else {
                nodes.retain(|node| were_slow.contains(node));
                (Action::SpeedUp, nodes)
            }
        }
        Command::Custom(custom) => custom_action(world, before, custom, has_reply)?,
        Command::Set(..)
        | Command::Delay(..)
        | Command::Drop(_)
        | Command::Clock(..)
        | Command::Drift(..)
        | Command::Corrupt(_) => return None,
    };
    (!subjects.is_empty()).then_some((action, subjects))
}

fn custom_action(
    world: &dyn World,
    before: &Before,
    custom: &Custom,
    is_refused: bool,
) -> Option<(Action, Vec<NodeId>)> {
    let needs = world.deeds().iter().find(|deed| deed.name == custom.deed)?.needs;
    // Evaluating a random selection again gives different nodes if the command started or stopped any.
    let changed = before.changed(world, |_, _| true);
    let is_random = matches!(custom.nodes, Selection::Random | Selection::Percent(_));
    let mut nodes = if is_random && !changed.is_empty() {
        Vec::new()
    } else {
        world.selected(&custom.nodes, needs == Needs::Running)
    };
    nodes.extend(changed);
    nodes.sort_unstable();
    nodes.dedup();
    let has_written = world.tally().order().len() > before.updates;
    let action = match world.intent(&custom.deed) {
        _ if needs == Needs::Newcomers => Action::Join,
        Some(Intent::StageLeave) => Action::Leave,
        Some(Intent::Leave) if !is_refused => Action::Leave,
        Some(Intent::Failover) if !is_refused => Action::Failover,
        Some(Intent::Repair) => Action::Repair,
        _ if has_written => Action::Inject,
        _ => return None,
    };
    Some((action, nodes))
}

/// Chooses the condition to track after an action. An outage comes first, then data that a node has missed, and then
/// membership. If none applies, this tracks the average or the latest update.
fn goal(world: &dyn World, before: &Before, command: &Command, action: Action, subjects: &[NodeId]) -> Option<Goal> {
    let nodes = subjects.to_vec();
    let disturbed = || failover(world).filter(|goal| !is_answered(world, goal));
    let believed = |goal| world.census().is_some().then_some(goal);
    let is_split = Sides::of(world).is_split();
    let held_writer = before.held_writers.iter().find(|node| subjects.contains(node));
    let chosen = match action {
        Action::Inject | Action::Remove if world.estimate(NodeId::new(1)).is_none() => {
            return match &world.tally().order()[before.updates..] {
                [] => subjects
                    .iter()
                    .find(|node| !world.is_running(**node))
                    .map(|&writer| Goal::Held { writer, position: None }),
                written => Some(Goal::Updates(merge::tracked(world, action, written.to_vec()))),
            };
        }
        Action::Kill | Action::Pause => disturbed().or_else(|| believed(Goal::Dead(nodes))),
        Action::Leave => {
            let is_staged =
                matches!(command, Command::Custom(custom) if world.intent(&custom.deed) == Some(Intent::StageLeave));
            disturbed().or_else(|| believed(Goal::Left { nodes, is_staged }))
        }
        Action::Partition | Action::Isolate | Action::Cut if is_split => disturbed().or_else(|| believed(Goal::Split)),
        Action::Partition | Action::Isolate | Action::Cut => believed(Goal::Members),
        Action::Slow | Action::SpeedUp => believed(Goal::Members),
        Action::Resume if held_writer.is_some() => {
            held_writer.map(|&writer| Goal::Held { writer, position: Some(before.updates) })
        }
        Action::Join if matches!(command, Command::AddNode(_)) => believed(Goal::Back(nodes)),
        // Restoring some links may leave the cluster split.
        Action::Heal if is_split => disturbed().or_else(|| believed(Goal::Split)),
        Action::Heal if matches!(command, Command::Restore(_)) => {
            disturbed().or_else(|| missed(world, action, &[])).or_else(|| believed(Goal::Members))
        }
        Action::Restart | Action::Resume | Action::Join => {
            let was_running = |node: &NodeId| before.truths[node.index()] == Truth::Running;
            let is_everyone = subjects.len() == world.tally().up as usize;
            let back = if is_everyone || subjects.iter().all(was_running) { Goal::Members } else { Goal::Back(nodes) };
            let recovery = failover(world).filter(|_| before.was_disturbed);
            let missed = || missed(world, action, subjects).filter(|_| action != Action::Join);
            recovery.or_else(missed).or_else(|| believed(back))
        }
        Action::Heal => match failover(world) {
            Some(service) if hides_failed_join(world, &service) => Some(Goal::Members),
            Some(Goal::Leader) => missed(world, action, &[]).or(Some(Goal::Leader)),
            service => service.or_else(|| missed(world, action, &[])).or_else(|| believed(Goal::Members)),
        },
        Action::Rolling => failover(world).or_else(|| believed(Goal::Members)),
        Action::Failover => {
            return failover(world).map(|goal| if goal == Goal::Leader { goal } else { Goal::Service(nodes) });
        }
        Action::Repair => return Write::last(world).map(Goal::Write),
        _ => None,
    };
    Some(chosen.unwrap_or_else(|| match world.estimate(NodeId::new(1)) {
        Some(_) => Goal::Average,
        None => Goal::Updates(merge::tracked(world, action, Vec::from_iter(world.tally().latest()))),
    }))
}

/// Returns the failover goal if the protocol replaces failed masters or leaders.
pub(crate) fn failover(world: &dyn World) -> Option<Goal> {
    if world.has_shards() {
        return Some(Goal::Service(Vec::new()));
    }
    world.nodes().any(|node| world.leadership(node).is_some()).then_some(Goal::Leader)
}

/// Returns whether tracking only the shards or the leader would report success while a node has still failed to join.
fn hides_failed_join(world: &dyn World, service: &Goal) -> bool {
    let sides = Sides::of(world);
    let knows_nobody = |node| world.nodes().all(|other| other == node || world.belief(node, other) == Belief::Unknown);
    let needs_join = obstacles::needs_join(world, &sides);
    match check::evaluate(service, world, &sides).convergence.state() {
        QuestionState::Answered => {
            needs_join || check::evaluate(&Goal::Members, world, &sides).lagging_nodes().any(knows_nobody)
        }
        // During an outage, a failed join takes priority only if it needs an operator. One that is retried
        // automatically does not.
        QuestionState::Open => needs_join,
        QuestionState::Stuck => false,
    }
}

fn is_answered(world: &dyn World, goal: &Goal) -> bool {
    check::evaluate(goal, world, &Sides::of(world)).convergence == Convergence::Answered
}

/// Returns a goal for the writes, or else the latest update, that one of `nodes` lacks and can still receive. If
/// `nodes` is empty, all nodes are checked.
fn missed(world: &dyn World, action: Action, nodes: &[NodeId]) -> Option<Goal> {
    if let Some(writes) = backlog::missed(world, nodes) {
        return Some(Goal::Write(writes));
    }
    let update = world.tally().latest().filter(|update| predicates::is_incomplete(world, *update));
    // A node that had the update before it crashed has not missed it, even if it has forgotten it.
    let written = update.and_then(|update| world.tally().of(update)).map(|entry| entry.written_at);
    let crash = world.tally().detection.crashes().iter().rfind(|crash| nodes.binary_search(&crash.node).is_ok());
    let is_missed = action != Action::Restart || crash.is_none_or(|crash| written >= Some(crash.at));
    let update = update.filter(|_| is_missed && world.census().is_some()).map(|update| Goal::Updates(vec![update]));
    let sides = Sides::of(world);
    update.filter(|goal| {
        let evaluation = check::evaluate(goal, world, &sides);
        let can_arrive = matches!(evaluation.convergence, Convergence::Waiting(waiting) if waiting != Waiting::Join);
        can_arrive && evaluation.lagging_nodes().any(|node| nodes.is_empty() || nodes.binary_search(&node).is_ok())
    })
}
