//! Keeps a summary of the whole run: one line for each action and its result, and one for each notable consequence.
//!
//! The [`Timeline`](super::Timeline) tracks the questions. A [`watch`] ties one of them to a line, until an answer or a
//! later command makes the line's result final. Lines without a question get their results from [`replies`],
//! [`refusal`], [`eviction`] and [`quiet`]. [`verdicts`], [`losses`], [`revivals`] and [`joins`] find consequences in
//! the events that nodes report.

mod action;
mod catalog;
mod count;
mod eviction;
mod joins;
mod lines;
mod lookup;
mod losses;
mod quiet;
mod refusal;
mod replies;
mod report;
mod revivals;
mod verdicts;
mod watch;

pub use report::{
    LossCause, NodeRole, NodeSet, RefusalCause, Story, StoryAction, StoryCount, StoryEnding, StoryEvent, StoryLine,
    StoryResult, Takeover,
};

use super::action::spec::{QuestionSpec, is_about_delivery};
use super::check::store;
use super::model::sides::Sides;
use super::output::{Lookup, QuestionAction, QuestionKind, RollingProgress, StoreWrite};
use super::track::outages::Outages;
use super::track::question::Question;
use crate::protocol::{NodeId, Note};
use crate::report::Intent;
use crate::sim::command::Command;
use crate::sim::inspect::monitor::Activity;
use crate::sim::query::World;
use crate::time::micros;
use action::{Before, ExecutedCommand};
use catalog::CatalogChanges;
use eviction::Eviction;
use joins::Joins;
use lines::Lines;
use losses::Losses;
use quiet::QuietPeriod;
use replies::Replies;
use revivals::Revivals;
use std::ops::Range;
use verdicts::Verdicts;
use watch::{CommandEffect, Watch};

/// The maximum number of actions that wait for their results at once. Each takes time after every handler, and memory
/// in every checkpoint.
const MAX_WATCHES: usize = 4;
/// How long after the last command to stop waiting for results, in multiples of the failure detection time. Some
/// results never come, such as a repair that needs a read.
const MAX_WAIT_IN_DETECTION_TIMES: u64 = 5;

/// The parts of the run's state that are needed to write its summary.
pub(super) struct StoryContext<'a> {
    pub world: &'a dyn World,
    pub sides: &'a Sides,
    pub outages: &'a Outages,
    /// The questions that the timeline keeps for display, the latest first.
    pub displayed: &'a [(i32, Question)],
    /// The questions that the timeline keeps only because the story is waiting for their results.
    pub background: &'a [Question],
}

impl StoryContext<'_> {
    fn question(&self, watch: &Watch) -> &Question {
        let mut all = self.displayed.iter().map(|(_, question)| question).chain(self.background);
        let question = all.find(|question| watch.follows(&question.spec));
        question.expect("the timeline keeps every watched question").for_story()
    }
}

/// Writes the [`Story`].
#[derive(Clone, Default)]
pub(super) struct StoryWriter {
    lines: Lines,
    /// The lines that are waiting for a question's result, oldest first.
    watches: Vec<Watch>,
    /// The lines whose clients are still waiting, with the indices of their requests.
    requests: Vec<(usize, Range<usize>)>,
    replies: Replies,
    quiet: Option<QuietPeriod>,
    /// How many of the run's crashes have been processed.
    crashes_seen: usize,
    joins: Joins,
    verdicts: Verdicts,
    losses: Losses,
    revivals: Revivals,
    catalog: CatalogChanges,
    /// The state from just before the current command.
    before: Before,
}

impl StoryWriter {
    /// Returns whether some line is still waiting for the result of the action `spec`, so that it must stay tracked.
    pub fn watches(&self, spec: &QuestionSpec) -> bool {
        self.watches.iter().any(|watch| watch.follows(spec))
    }

    /// Stops waiting for the result of the action `spec`, because its update was overwritten without a command.
    pub fn discard(&mut self, spec: &QuestionSpec) {
        for watch in self.watches.extract_if(.., |watch| watch.follows(spec)) {
            watch.freeze(&mut self.lines, None);
        }
    }

    /// Returns whether the story can change even in a handler that reports no `Note`.
    pub fn needs_every_handler(&self, world: &dyn World) -> bool {
        self.joins.pending(world).next().is_some()
    }

    /// Returns roughly how many bytes a copy takes. Copies share their lines.
    pub fn size(&self) -> usize {
        self.lines.len() * size_of::<usize>() + self.watches.len() * size_of::<Watch>()
    }

    /// Saves the progress of each action that awaits its result. Must be called before each command, because the
    /// command may change that progress.
    pub fn prepare(&mut self, context: &StoryContext<'_>) {
        self.before = Before::of(context.world);
        self.replies.close(context.world, &mut self.lines);
        if let Some(quiet) = &mut self.quiet {
            quiet.before_command = quiet.result(context.world);
        }
        self.watches.retain_mut(|watch| {
            let count = watch.count(context);
            if count.ending == StoryEnding::Answered {
                watch.finish(context.world, &mut self.lines, count);
                return false;
            }
            watch.before = Some(count);
            true
        });
    }

    /// Adds a line for the command that has just run. Must be called after the timeline has raised its question.
    pub fn record_command(&mut self, context: &StoryContext<'_>, activity: &Activity<'_>) {
        let executed = ExecutedCommand::new(context, &self.before, activity);
        let mut action = executed.describe(context, &self.before);
        self.verdicts.record_command(context.world, &action, executed.spec(), &mut self.lines);
        self.losses.record_requests(context, executed.requests.clone());
        self.revivals.record_requests(context.world, executed.requests.clone());
        if let Some(spec) = executed.spec() {
            self.joins.record_question(context.world, spec);
        }
        if action.action.is_some_and(is_about_delivery)
            || matches!(executed.command, Command::Set(name, _) if name == "loss")
        {
            self.end_quiet_period();
        }

        let mut has_own_result = executed.has_result();
        if self.joins_last_line(&executed, &action) {
            let line = self.lines.merge_with_last(&mut action, &executed.nodes);
            self.watches.retain(|watch| watch.line != line);
        } else {
            self.lines.begin_action(&executed.nodes);
        }
        let commands = action.commands[0] as usize..context.world.executed();
        for mut watch in std::mem::take(&mut self.watches) {
            let before = watch.before.take().expect("`prepare` has counted");
            let effect = watch.effect_of(context, &executed, &before);
            let goes_on = matches!(effect, CommandEffect::Continue | CommandEffect::Defer);
            if goes_on && watch.is_asked_again(context, &executed, commands.clone()) {
                has_own_result = false;
                let is_spreading = before.kind == QuestionKind::Update && before.ending == StoryEnding::Interrupted;
                action.during = is_spreading.then(|| Box::new(before.clone()));
            }
            match effect {
                CommandEffect::Continue => self.watches.push(watch),
                CommandEffect::Freeze => watch.freeze(&mut self.lines, Some(before)),
                CommandEffect::Discard => watch.freeze(&mut self.lines, None),
                CommandEffect::Defer => {
                    watch.freeze(&mut self.lines, Some(before));
                    watch.is_late = true;
                    self.watches.push(watch);
                }
            }
        }

        let line = self.lines.push(context.world, StoryEvent::Action(action));
        match executed.spec() {
            Some(spec) if has_own_result => self.watch(context, Watch::new(line, commands, spec)),
            _ if !executed.requests.is_empty() => self.requests.push((line, executed.requests.clone())),
            _ => self.find_other_result(context, &executed, line, activity),
        }
        self.observe(context, activity);
        self.replies.close_superseded(&mut self.lines);
    }

    /// Sets the result of a command that is neither tracked to convergence nor a client request, or begins to wait for
    /// that result.
    fn find_other_result(
        &mut self,
        context: &StoryContext<'_>,
        executed: &ExecutedCommand<'_>,
        line: usize,
        activity: &Activity<'_>,
    ) {
        let world = context.world;
        if let Some(result) = executed.shortfall(world, &self.before) {
            return self.lines.freeze(line, Some(result));
        }
        if let Some(period) = QuietPeriod::begin(context, executed, line) {
            self.quiet = Some(period);
            return;
        }
        match (executed.spec(), executed.command) {
            // A protocol-specific command may get its reply later. Any other command is refused at once or not at all.
            (None, Command::Custom(custom)) => {
                let is_eviction = world.intent(&custom.deed) == Some(Intent::Evict) && world.census().is_some();
                let eviction = is_eviction.then(|| Eviction::new(world, world.selected(&custom.nodes, false)));
                self.replies.expect(world, line, executed.executors.clone(), eviction);
            }
            (None, _) if !activity.replies.is_empty() => self.replies.expect(world, line, Vec::new(), None),
            _ => self.lines.freeze(line, None),
        }
    }

    fn end_quiet_period(&mut self) {
        if let Some(period) = self.quiet.take() {
            self.lines.freeze(period.line, period.before_command);
        }
    }

    /// Adds a line for a real node's write, which is no command. Must be called after the timeline has raised its
    /// question.
    pub fn record_replayed_write(&mut self, context: &StoryContext<'_>) {
        let spec = &context.displayed[0].1.spec;
        for watch in self.watches.extract_if(.., |watch| spec.goal.replaces(&context.question(watch).spec.goal)) {
            // As after a command, the line of an overwritten value gets a result only if the value had stopped
            // spreading.
            let count = Some(watch.count(context)).filter(|count| count.ending == StoryEnding::Stuck);
            watch.freeze(&mut self.lines, count);
        }
        self.lines.begin_action(&spec.subjects);
        let line = self.lines.push(context.world, StoryEvent::Action(action::replayed_write(context)));
        self.watch(context, Watch::new(line, 0..0, spec));
    }

    /// Returns whether to merge `action` into the last line. Consecutive kills, or restarts that treat the disk alike,
    /// share a line if they are tracked together or if none of them has a result.
    fn joins_last_line(&self, executed: &ExecutedCommand<'_>, action: &StoryAction) -> bool {
        let Some((index, last)) = self.lines.last() else { return false };
        let is_repeated = matches!(action.action, Some(QuestionAction::Kill | QuestionAction::Restart))
            && last
                .action()
                .is_some_and(|earlier| earlier.action == action.action && earlier.is_empty == action.is_empty);
        if !is_repeated || last.result.is_some() {
            return false;
        }
        match self.watches.iter().find(|watch| watch.line == index) {
            Some(watch) => executed.has_result() && executed.is_series() && watch.takeovers.is_empty(),
            None => !executed.has_result(),
        }
    }

    fn watch(&mut self, context: &StoryContext<'_>, new: Watch) {
        if self.watches.len() == MAX_WATCHES {
            // When too many actions await results, drop an ongoing outage last, because later actions are timed from
            // its start.
            let worth = |watch: &Watch| (!watch.is_late, watch.is_about_outage(context));
            let index = (0..MAX_WATCHES).min_by_key(|index| worth(&self.watches[*index])).unwrap_or_default();
            self.watches.remove(index).freeze(&mut self.lines, None);
        }
        self.watches.push(new);
    }

    /// Records the consequences of a handler. Must be called after the questions have observed it.
    pub fn observe(&mut self, context: &StoryContext<'_>, activity: &Activity<'_>) {
        for &(node, note) in activity.notes {
            match note {
                Note::Believes { .. } => self.verdicts.observe(context, activity, (node, note), &mut self.lines),
                Note::Learned { update, .. } => {
                    self.losses.observe(context.world, (node, note), &mut self.lines);
                    self.revivals.observe(context.world, update, &mut self.lines);
                }
                Note::Forgot(_) => self.lines.add_expiry(context.world, node),
                Note::TookOver { from, .. } => self.record_takeover(context, node, from),
                _ => {}
            }
        }
        for &(node, _) in activity.notes {
            self.catalog.observe(context.world, node, &mut self.lines);
        }
        if !activity.is_local {
            self.find_stops(context, activity.node);
        }
        if self.quiet.as_mut().is_some_and(|period| period.observe(context.world, activity.notes)) {
            self.end_quiet_period();
        }
        self.replies.observe(context.world, activity, !self.requests.is_empty(), &mut self.lines);
        self.joins.observe(context, activity, &mut self.lines);
        let has_request_ended = self.collect_requests(context.world);
        let has_answer = self.collect_answers(context);
        // Checking every replica after each handler is too slow, so check only when the replicas are likely to have
        // converged.
        if has_request_ended || has_answer {
            self.losses.check_stores(context, &mut self.lines);
            self.revivals.check_store(context.world, &mut self.lines);
        }
    }

    fn record_takeover(&mut self, context: &StoryContext<'_>, node: NodeId, from: NodeId) {
        let cause = context.outages.cause_of_takeover(node);
        let takeover = Takeover {
            since: cause.map(|cause| micros(cause.at)),
            at: micros(context.world.now()),
            node,
            replaced: (from != NodeId::NOBODY).then_some(from),
            role: if context.world.has_shards() { NodeRole::Master } else { NodeRole::Leader },
        };
        match cause
            .and_then(|cause| self.watches.iter_mut().find(|watch| watch.awaits_outage_of(context, cause.command)))
        {
            Some(watch) => watch.takeovers.push(takeover),
            None => self.lines.add_takeover(context.world, takeover),
        }
        // An automatic election has overtaken these.
        for watch in self.watches.extract_if(.., |watch| watch.awaits_promotion(context, node)) {
            watch.freeze(&mut self.lines, None);
        }
    }

    /// Records nodes that have stopped. After a handler, `node` is the handler's node. After a command or a step of a
    /// rolling restart, `node` is `NOBODY`, and any node may have stopped.
    fn find_stops(&mut self, context: &StoryContext<'_>, node: NodeId) {
        let world = context.world;
        let crashes = world.tally().detection.crashes();
        let new_crashes = &crashes[self.crashes_seen..];
        self.crashes_seen = crashes.len();
        if node == NodeId::NOBODY {
            for crash in new_crashes {
                self.record_stop(context, crash.node, true);
            }
        } else if !world.is_up(node) {
            self.record_stop(context, node, false);
        }
    }

    fn record_stop(&mut self, context: &StoryContext<'_>, node: NodeId, is_commanded: bool) {
        let error = context.world.fault(node);
        let has_left = self.verdicts.end_leave(node);
        if error.is_some() || !has_left && !is_commanded {
            self.lines.add_stop(context.world, node, error);
            // An earlier cut or packet loss may be why the node has stopped, so stop counting that fault as harmless.
            self.end_quiet_period();
        }
        for watch in self.watches.extract_if(.., |watch| watch.is_ended_by_stop(context, node)) {
            watch.freeze(&mut self.lines, None);
        }
    }

    /// Finalizes the lines whose requests have all ended. Returns whether there were any.
    fn collect_requests(&mut self, world: &dyn World) -> bool {
        let open = self.requests.len();
        self.requests.retain(|(line, requests)| {
            let is_waiting = requests.clone().any(|index| world.request(index).is_waiting());
            if !is_waiting {
                // A removal that names no item takes one of those that it has read.
                if requests.len() == 1 {
                    self.lines.set_value(*line, StoreWrite::of(&world.request(requests.start)).value);
                }
                self.lines.freeze(*line, outcomes(world, requests.clone()));
            }
            is_waiting
        });
        self.requests.len() < open
    }

    /// Finalizes the lines of the actions after which the cluster has converged. Returns whether there were any.
    fn collect_answers(&mut self, context: &StoryContext<'_>) -> bool {
        let open = self.watches.len();
        self.watches.retain_mut(|watch| {
            let Some(answer) = watch.final_answer(context) else { return true };
            watch.finish(context.world, &mut self.lines, answer);
            false
        });
        self.watches.len() < open
    }

    /// Returns the progress of the latest command, if it is a service lookup.
    pub fn lookup(&self, world: &dyn World) -> Option<Lookup> {
        lookup::progress(world, self.lines.last_action()?)
    }

    /// Returns the progress of the latest command, if it is a rolling restart of nodes that probe each other.
    pub fn rolling(&self, world: &dyn World) -> Option<RollingProgress> {
        self.verdicts.rolling(world, &self.lines)
    }

    pub fn report(&self, context: &StoryContext<'_>) -> Story {
        let world = context.world;
        let mut lines = self.lines.to_vec();
        let mut is_open = self.replies.report(world, &mut lines);
        if let Some(period) = &self.quiet {
            lines[period.line].result = period.result(world);
        }
        is_open |= self.joins.is_open(world);
        for watch in &self.watches {
            let count = watch.count(context);
            let is_waiting = count.ending == StoryEnding::Interrupted;
            is_open |= is_waiting;
            if !watch.is_late {
                let line = &mut lines[watch.line];
                line.is_open = is_waiting;
                line.is_final = watch.has_lasting_answer(world);
                line.result = (!is_waiting).then_some(StoryResult::Count(count));
            }
        }
        for (line, requests) in &self.requests {
            let is_served = |index| {
                let request = world.request(index);
                request.is_waiting() && world.is_running(request.node)
            };
            let line = &mut lines[*line];
            line.result = outcomes(world, requests.clone());
            line.is_open = requests.clone().any(is_served);
            is_open |= line.is_open;
        }
        let last_command = world.commands()[..world.executed()].last().filter(|_| is_open);
        // A rolling restart goes on acting long after its command.
        let ends = self.watches.iter().map(|watch| context.question(watch).spec.earliest_end);
        let last_step = last_command.map(|command| ends.fold(command.at, Ord::max));
        let deadline = last_step.map(|at| at + world.detection_time() * MAX_WAIT_IN_DETECTION_TIMES);
        let open_until = deadline.filter(|deadline| world.now() < *deadline).map(micros);
        Story { lines, open_until, tombstones_expire_at: revivals::next_expiry(world).map(micros) }
    }
}

/// Returns the results of those `requests` that have ended, or `None` if none has.
fn outcomes(world: &dyn World, requests: Range<usize>) -> Option<StoryResult> {
    let ended = requests.filter(|index| !world.request(*index).is_waiting());
    let clients = Vec::from_iter(ended.map(|index| store::client(world, index)));
    (!clients.is_empty()).then_some(StoryResult::Requests { clients })
}
