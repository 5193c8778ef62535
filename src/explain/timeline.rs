//! Tracks the [questions](super) that a run's commands have raised.
//!
//! The [`Timeline`] is the run's [`Monitor`], so it sees every change at every node, and rewinds and branches with the
//! run.

use super::action::raise::{self, Before, Effect};
use super::action::spec::{QuestionSpec, ends, spec};
use super::check::{self, access, failover, ring, rule, spread, store};
use super::model::goal::Goal;
use super::model::sides::Sides;
use super::output::{
    ActionQuestion, AnswerRecord, QuestionAction, QuestionKind, QuestionState, Questions, Reply, StoreView,
};
use super::story::{Story, StoryContext, StoryWriter};
use super::track::outages::Outages;
use super::track::question::{Question, RUMOR_ID_OFFSET};
use super::track::replayed;
use crate::observe::Observer;
use crate::protocol::{CommandId, Protocol};
use crate::sim::Simulation;
use crate::sim::command::Command;
use crate::sim::inspect::monitor::{Activity, Monitor};
use crate::sim::query::World;
use crate::time::micros;
use std::rc::Rc;

/// The maximum number of replies to keep for one command.
const MAX_REPLIES: usize = 8;

#[derive(Clone, Default)]
pub(crate) struct Timeline {
    /// The latest question, the previous one, and the latest about a write, which a read can reopen. Each comes with
    /// the index of the command that last raised it.
    questions: Vec<(i32, Question)>,
    /// How many of `questions` are displayed.
    shown: usize,
    /// The index, among the run's client requests, of the latest action's request or of one that was still pending.
    request: Option<usize>,
    /// The nodes' replies since the latest command.
    replies: Vec<Reply>,
    sides: Sides,
    /// Each node's side just before the latest heal. Empty if that ended no partition.
    healed_sides: Rc<[u16]>,
    has_elections: bool,
    outages: Outages,
    since_command: rule::SinceCommand,
    /// How many messages had been sent before the latest command.
    sent_before: u64,
    /// The state before the current command. Set only while a command runs.
    before: Option<Before>,
    /// The update that was stuck before the current command. Set only if the command changes a setting.
    stuck_update: Option<Goal>,
    /// The questions that are no longer displayed, but still tracked to give earlier actions their results. The latest
    /// is first.
    background: Vec<Question>,
    story: StoryWriter,
}

impl Timeline {
    /// Starts tracking the questions of `run`.
    pub(crate) fn attach<P: Protocol, O: Observer>(run: &mut Simulation<P, O>) {
        let timeline = Self::new(&*run);
        run.set_monitor(Some(Box::new(timeline)));
    }

    fn new(world: &dyn World) -> Self {
        let mut timeline = Self::default();
        timeline.refresh_cluster_facts(world);
        if let Some(opening) = raise::opening(world) {
            timeline.show(world, timeline.begin(world, opening), None);
        }
        timeline
    }

    /// Refreshes the cached facts about the cluster that only a command can change.
    fn refresh_cluster_facts(&mut self, world: &dyn World) {
        self.sides = Sides::of(world);
        self.has_elections = world.nodes().any(|node| world.leadership(node).is_some());
    }

    pub(crate) fn of(world: &dyn World) -> &Self {
        world.monitor().and_then(|monitor| monitor.downcast_ref()).expect("the run keeps its questions")
    }

    /// Returns the displayed questions with their ids, the latest first.
    pub(super) fn shown(&self) -> &[(i32, Question)] {
        &self.questions[..self.shown]
    }

    /// Returns the history of the answers to the question with this id, without its first `from` changes.
    pub(crate) fn answer_record(&self, id: i32, from: u32) -> Option<AnswerRecord> {
        Some(self.find(id)?.record.read(from))
    }

    /// Returns the displayed question with this id, which may be the `rumor` nested in another question.
    pub(super) fn find(&self, id: i32) -> Option<&Question> {
        self.shown().iter().find_map(|(own, question)| match *own == id {
            true => Some(question),
            false => question.rumor.as_deref().filter(|_| own + RUMOR_ID_OFFSET == id),
        })
    }

    /// Returns the report on the displayed question with this id, for building a step-by-step explanation. Unlike in
    /// [`report`](Self::report), `steps` has entries for each affected node, `store` is set only for a write, and
    /// `can_read` and `can_write` are unset in `sides`.
    pub(super) fn question(&self, world: &dyn World, id: i32) -> Option<ActionQuestion> {
        let shown = self.find(id)?;
        let request = self.request_of(id, shown);
        let store = shown.spec.goal.key().map(|key| store::view(world, key, request));
        let mut question = ActionQuestion { store, ..shown.describe(world, &self.sides, id) };
        shown.spec.expand_steps(&mut question.steps);
        Some(question)
    }

    /// Returns the index of the client request that belongs to a displayed question. The earlier question keeps its
    /// request if a kill interrupted it.
    fn request_of(&self, id: i32, question: &Question) -> Option<usize> {
        let (latest_id, latest) = &self.questions[0];
        let is_own = matches!(&question.spec.goal, Goal::Write(write) if write.request == self.request);
        self.request.filter(|_| id == *latest_id || latest.spec.interrupts && is_own)
    }

    pub(crate) fn report(&self, world: &dyn World) -> Questions {
        let (key, sides) = (store::current_key(world), &self.sides);
        let mut questions: Vec<ActionQuestion> = Vec::new();
        for (id, shown) in self.shown() {
            let request = self.request_of(*id, shown);
            let mut question = shown.describe(world, sides, *id);
            question.series.clone_from(&shown.spec.series.commands);
            question.interrupts = shown.spec.interrupts && questions.is_empty();
            let key = shown.spec.goal.key().or(key.as_deref());
            // Both questions are usually about the same key, so reuse the store's view. Computing it means checking
            // every node.
            let latest = questions.first().and_then(|latest| Some((latest.store.as_ref()?, &latest.sides)));
            if let Some((store, judged)) = latest.filter(|(store, _)| Some(store.key.as_str()) == key) {
                question.store = Some(StoreView { client: request.and(store.client.clone()), ..store.clone() });
                for (side, same) in question.sides.iter_mut().zip(judged) {
                    (side.can_read, side.can_write, side.may_hang) = (same.can_read, same.can_write, same.may_hang);
                }
            } else if let Some(key) = key {
                question.store = Some(store::view(world, key, request));
                access::judge_sides(world, sides, key, &mut question.sides);
            }
            if let Some(rumor) = &mut question.rumor {
                rumor.store.clone_from(&question.store);
            }
            questions.push(question);
        }
        let is_request = self.request.is_some() && questions[0].id == world.executed() as i32 - 1;
        let latest = world.commands()[..world.executed()].last();
        let has_replies = !is_request && latest.is_some_and(|latest| latest.command.is_defined_by_protocol());
        let replies = if has_replies { self.replies.clone() } else { Vec::new() };
        let (leaders, followers) = if self.has_elections { failover::roles(world) } else { Default::default() };
        let report = Questions {
            questions,
            replies,
            leaders,
            followers,
            unavailability: world.unavailability(),
            services: world.mechanisms().services,
            lookup: self.story.lookup(world),
            rolling: self.story.rolling(world),
            slow_nodes: raise::slow_nodes(world),
            ring: ring::describe(world),
            rule: None,
            has_rules: rule::has_rules(world),
        };
        Questions { rule: rule::deciding(world, &report, &self.since_command), ..report }
    }

    pub(crate) fn story(&self, world: &dyn World) -> Story {
        self.story.report(&StoryContext {
            world,
            sides: &self.sides,
            outages: &self.outages,
            displayed: &self.questions,
            background: &self.background,
        })
    }

    /// Calls `write` on the story, and then drops the background questions that the story no longer needs.
    fn write_story(&mut self, world: &dyn World, write: impl FnOnce(&mut StoryWriter, &StoryContext<'_>)) {
        let Self { sides, outages, questions, background, story, .. } = self;
        write(story, &StoryContext { world, sides, outages, displayed: questions, background });
        // A read reopens a copy of its question, which then replaces the original.
        self.background.retain(|question| {
            let is_displayed = self.questions.iter().any(|(_, displayed)| displayed.spec.key() == question.spec.key());
            !is_displayed && self.story.watches(&question.spec)
        });
    }

    /// Returns every tracked question, with the background ones last.
    fn followed(&self) -> impl Iterator<Item = &Question> {
        self.questions.iter().map(|(_, question)| question).chain(&self.background)
    }

    /// Returns the goal of the latest question about an update, provided that this question is in `state`.
    fn latest_update(&self, world: &dyn World, state: QuestionState) -> Option<&Goal> {
        let question = self.followed().find(|question| question.spec.goal.kind().is_about_write())?;
        (question.current(world, &self.sides).convergence.state() == state).then_some(&question.spec.goal)
    }

    fn prepare(&mut self, world: &dyn World) {
        if let Some(goal) = raise::failover(world) {
            let recovery = match check::evaluate(&goal, world, &self.sides).convergence.state() {
                // The cluster did recover from the last action, and has been disturbed again without one.
                QuestionState::Open
                    if !self.followed().any(|one| one.spec.is_about_outage() && one.end().is_none()) =>
                {
                    QuestionState::Answered
                }
                state => state,
            };
            self.outages.prepare(world, &self.sides, recovery);
        }
        self.write_story(world, StoryWriter::prepare);
        for (_, question) in &mut self.questions {
            question.clear_if_finished(world, &self.sides);
        }
        let shown: Vec<_> = self.shown().iter().map(|(_, question)| &question.spec).collect();
        let command = &world.commands()[world.executed()].command;
        let described = self.shown().iter().filter(|_| matches!(command, Command::Kill(_) | Command::Restart(..)));
        let reports = Vec::from_iter(described.map(|(id, question)| question.describe(world, &self.sides, *id)));
        let is_setting = matches!(command, Command::Set(..));
        let stuck_update = if is_setting { self.latest_update(world, QuestionState::Stuck).cloned() } else { None };
        self.before = Some(Before::new(world, command, &shown, &reports));
        self.stuck_update = stuck_update;
        self.sent_before = world.tally().sent;
        self.replies.clear();
        if matches!(command, Command::Heal | Command::Restore(_)) {
            self.healed_sides = self.sides.column().into();
        }
    }

    /// Returns whether a handler has reported nothing, and ran at a node whose state no question watches. Where a few
    /// servers elect a leader, that holds for nearly every handler of their clients.
    fn can_skip(&self, world: &dyn World, activity: &Activity<'_>) -> bool {
        let is_silent = activity.is_local && activity.notes.is_empty() && activity.replies.is_empty();
        self.has_elections
            && is_silent
            && !self.followed().any(|question| question.needs_handlers_of(activity.node))
            && !self.story.needs_every_handler(world)
    }

    fn update(&mut self, world: &dyn World, activity: &Activity<'_>) -> bool {
        let is_earlier = |CommandId(command)| command.is_some_and(|command| command + 1 < world.executed());
        let replies = activity.replies.iter().filter(|(_, reply)| !reply.command.is_some_and(is_earlier));
        for (node, reply) in replies.take(MAX_REPLIES - self.replies.len()) {
            self.replies.push(Reply { at: micros(world.now()), node: *node, text: reply.text.to_string() });
        }
        if self.before.is_some() {
            self.refresh_cluster_facts(world);
            self.since_command = rule::SinceCommand::new(world);
        } else if activity.is_local {
            self.since_command.observe(world, activity.node);
        }
        // Skip the questions that this handler cannot affect. With several updates spreading, most handlers concern
        // only one.
        let background = self.background.iter_mut().filter(|question| !question.ignores(activity));
        for question in self.questions.iter_mut().map(|(_, question)| question).chain(background) {
            if self.before.is_some() {
                question.spec.drop_undone_subjects(world);
            }
            question.spec.note_milestones(world, activity.notes);
            question.observe(world, &self.sides, activity);
        }
        if let Some(before) = self.before.take() {
            self.raise(world, &before, activity);
            self.track_outages(world, activity, true);
            self.write_story(world, |story, context| story.record_command(context, activity));
        } else {
            if let Some((id, spec)) = replayed::write(world, activity) {
                self.show(world, self.begin(world, spec), None);
                self.questions[0].0 = id;
                self.write_story(world, StoryWriter::record_replayed_write);
            }
            self.track_outages(world, activity, false);
            self.write_story(world, |story, context| story.observe(context, activity));
        }
        self.drop_overwritten(world);
        self.story.needs_every_handler(world) || self.followed().any(Question::needs_every_handler)
    }

    fn track_outages(&mut self, world: &dyn World, activity: &Activity<'_>, is_command: bool) {
        // Once every server is down, no node tells of elections, but the ledger still has their seat.
        if !self.has_elections && !world.has_shards() && self.outages.is_empty() {
            return;
        }
        let latest = self.questions.first_mut().map(|(_, question)| &mut question.spec);
        let own = latest.filter(|spec| is_command && spec.executed == world.executed());
        self.outages.observe(world, &self.sides, activity, own);
        for question in self.questions.iter_mut().map(|(_, question)| question).chain(&mut self.background) {
            // A leave can cost the quorum some time after its command, and the leader matters more than who has heard.
            let is_leave = self.has_elections && matches!(question.spec.goal, Goal::Left { .. });
            if is_leave && self.outages.is_open_since(question.spec.command()) {
                let spec = QuestionSpec { goal: Goal::Leader, ..question.spec.clone() };
                *question = Question::new(spec, world, &self.sides, None, self.sent_before);
                question.add_steps(world, activity);
            }
            question.read_outages(world, &self.outages);
        }
    }

    /// Drops the earlier question once a resumed node has written an update that replaces it.
    fn drop_overwritten(&mut self, world: &dyn World) {
        if let [(_, latest), (_, earlier)] = self.shown()
            && let goal @ Goal::Held { .. } = &latest.spec.goal
            && let written @ [_] = &spread::written(goal, world)[..]
            && Goal::Updates(written.to_vec()).replaces(&earlier.spec.goal)
        {
            let (_, overwritten) = self.questions.remove(1);
            self.story.discard(&overwritten.spec);
            self.shown = 1;
        }
    }

    fn raise(&mut self, world: &dyn World, before: &Before, activity: &Activity<'_>) {
        let (mut question, request) = match raise::effect(world, before, !self.replies.is_empty()) {
            Effect::None => {
                let Some(goal) = self.freed_update(world) else { return };
                let spec = spec(world, QuestionAction::Set, Vec::new(), goal);
                (self.begin(world, spec), world.latest_waiting())
            }
            Effect::Raise(spec, request) => (self.begin(world, spec), request),
            Effect::Read(spec, request) => {
                let old = self.questions.iter().find(|(_, old)| spec.goal.replaces(&old.spec.goal));
                (old.map_or_else(|| self.begin(world, spec), |(_, old)| old.clone()), Some(request))
            }
        };
        if question.spec.executed == world.executed() && !question.spec.series.commands.is_empty() {
            question.inherit(&self.questions[0].1);
        }
        question.spec.note_milestones(world, activity.notes);
        question.add_steps(world, activity);
        self.show(world, question, request);
    }

    /// Returns the update that was stuck before a setting was changed, if it can now spread again.
    fn freed_update(&mut self, world: &dyn World) -> Option<Goal> {
        let goal = self.stuck_update.take()?;
        self.latest_update(world, QuestionState::Open).is_some().then_some(goal)
    }

    fn begin(&self, world: &dyn World, spec: QuestionSpec) -> Question {
        let rumor = spread::shared_word(&spec.goal, world).map(|goal| QuestionSpec { goal, ..spec.clone() });
        let own_writes = spec.own_writes.clone().map(|goal| QuestionSpec { goal, ..spec.clone() });
        let mut question = self.begin_single(world, spec);
        question.healed_sides = Rc::clone(&self.healed_sides);
        question.own_writes = own_writes.map(|own| Box::new(self.begin_single(world, own)));
        question.rumor = rumor.map(|rumor| Box::new(self.begin_single(world, rumor)));
        question
    }

    fn begin_single(&self, world: &dyn World, spec: QuestionSpec) -> Question {
        let is_spread = matches!(spec.goal, Goal::Updates(_) | Goal::Write(_));
        let mut earlier = self.questions.iter().flat_map(|(_, old)| [old].into_iter().chain(old.rumor.as_deref()));
        let same = earlier.find(|old| is_spread && old.spec.goal == spec.goal);
        Question::new(spec, world, &self.sides, same.map(|old| old.record.clone()), self.sent_before)
    }

    /// Displays `new` as the latest question, and keeps one earlier question that it does not supersede.
    fn show(&mut self, world: &dyn World, mut new: Question, request: Option<usize>) {
        let is_write = |question: &Question| question.spec.goal.key().is_some();
        let earlier = self.shown().iter().position(|(_, old)| !ends(&new.spec, &old.spec));
        let kind = earlier.map(|index| self.questions[index].1.spec.goal.kind());
        new.spec.interrupts &= matches!(kind, Some(QuestionKind::Update | QuestionKind::Replicas));
        let write = self.questions.iter().position(|(_, old)| is_write(old) && !is_write(&new));
        let mut old: Vec<_> = self.questions.drain(..).map(Some).collect();
        self.questions.push((world.executed() as i32 - 1, new));
        self.questions.extend([earlier, write].into_iter().filter_map(|index| old[index?].take()));
        // The story needs only a command's own writes, which cost less to track.
        let hidden = old.into_iter().flatten().map(|(_, mut old)| old.own_writes.take().map_or(old, |own| *own));
        self.background.splice(..0, hidden);
        (self.shown, self.request) = (1 + usize::from(earlier.is_some()), request);
    }
}

impl<P: Protocol, O: Observer> Monitor<Simulation<P, O>> for Timeline {
    fn before_command(&mut self, run: &Simulation<P, O>) {
        self.prepare(run);
    }

    fn observe(&mut self, run: &Simulation<P, O>, activity: &Activity<'_>) -> bool {
        if self.can_skip(run, activity) {
            return self.followed().any(Question::needs_every_handler);
        }
        self.update(run, activity)
    }

    fn boxed_clone(&self) -> Box<dyn Monitor<Simulation<P, O>>> {
        Box::new(self.clone())
    }

    fn size(&self) -> usize {
        self.followed().map(Question::size).sum::<usize>() + self.story.size() + self.outages.size()
    }
}
