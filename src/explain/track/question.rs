//! The state of one [question](super::super): each node's current answer, the history of those answers, and the time to
//! convergence.

use super::accusers::{self, Accusers};
use super::awareness::{self, InformedNodes};
use super::downtime::Downtime;
use super::introductions::Introductions;
use super::outages::Outages;
use super::record::RecordWriter;
use super::round_errors::RoundErrors;
use super::staged_join::FrozenTransfers;
use super::stopwatch::Stopwatch;
use super::tracker::{Finding, Tracker};
use super::{replayed, steps};
use crate::explain::action::spec::{QuestionSpec, is_repair};
use crate::explain::check::{failover, membership, merge, partial_cut, spread, store};
use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::model::goal::Goal;
use crate::explain::model::sides::Sides;
use crate::explain::output::{
    ActionQuestion, AnswerChange, Awareness, Gap, Newcomer, NodeAnswer, QuestionAction, QuestionKind, QuestionOutcome,
    QuestionState, QuestionStep, Trigger, Waiting,
};
use crate::protocol::{Belief, NodeId, Note};
use crate::report::Reason;
use crate::sim::command::Command;
use crate::sim::command::growth::is_add_node;
use crate::sim::inspect::monitor::{Activity, Input};
use crate::sim::query::{Truth, World};
use crate::time::{Duration, Instant, micros};
use std::rc::Rc;

/// How long a join may take to connect before a split cluster counts as stuck again.
const JOIN_TIMEOUT: Duration = Duration::from_secs(10);
/// About how many bytes the answers and the tracker take per node.
const BYTES_PER_NODE: usize = 32;
/// The offset from a question's id to the id of its nested question, [`ActionQuestion::rumor`].
pub(crate) const RUMOR_ID_OFFSET: i32 = 1 << 30;

#[derive(Clone)]
pub(crate) struct Question {
    pub spec: QuestionSpec,
    /// Each node's current answer. `evaluation.convergence` reliably says whether the cluster has converged, but the
    /// rest of it may be stale.
    evaluation: Evaluation,
    tracker: Tracker,
    pub record: RecordWriter,
    pub errors: Option<RoundErrors>,
    stopwatch: Stopwatch,
    /// When the cluster converged, with the `[informed, total]` node counts at that time. Later actions can change both
    /// counts.
    final_count: Option<(Instant, [u32; 2])>,
    steps: Vec<QuestionStep>,
    informed: Option<InformedNodes>,
    accusers: Option<Accusers>,
    downtime: Option<Downtime>,
    /// Whether the action caused the first takeover, once there has been one.
    caused_takeover: Option<bool>,
    pub introductions: Introductions,
    /// Whether the tracked condition already held before the action. The end time cannot tell, because a resumed node
    /// handles its inbox in zero simulated time.
    held_before: bool,
    /// When a manual failover timed out, if one did.
    pub timed_out: Option<Instant>,
    /// For a value that was written at several nodes at once, tracks who has it from any writer. See
    /// [`ActionQuestion::rumor`].
    pub rumor: Option<Box<Question>>,
    /// Tracks [`QuestionSpec::own_writes`] for the story.
    pub own_writes: Option<Box<Question>>,
    /// Each node's side in the partition that was last healed, if any.
    pub healed_sides: Rc<[u16]>,
}

impl Question {
    /// Starts tracking the cluster's reaction, from the nodes' state right after the action. `record` continues the
    /// history of an earlier action that tracked the same condition.
    pub fn new(
        spec: QuestionSpec,
        world: &dyn World,
        sides: &Sides,
        record: Option<RecordWriter>,
        sent_before: u64,
    ) -> Self {
        let (tracker, evaluation) = Tracker::start(&spec, world, sides);
        let record = record.unwrap_or_else(|| RecordWriter::new(world, &evaluation, sent_before));
        let last_act = if spec.action == QuestionAction::Rolling { spec.earliest_end } else { spec.start };
        let stopwatch = Stopwatch::new(last_act + world.detection_time());
        let errors = evaluation.average.map(|average| RoundErrors::new(world, average));
        let informed = InformedNodes::new(&spec, world, sides);
        let is_restored = match spec.goal {
            Goal::Service(_) | Goal::Leader => spec.was_disturbed,
            Goal::Members => spec.action == QuestionAction::Restart,
            _ => false,
        };
        let held_before = evaluation.convergence == Convergence::Answered && !is_restored;
        let mut question = Self {
            accusers: Accusers::new(&spec, world),
            downtime: Downtime::new(&spec, &evaluation),
            caused_takeover: None,
            introductions: Introductions::new(&spec, world),
            spec,
            informed,
            held_before,
            evaluation,
            tracker,
            record,
            errors,
            stopwatch,
            final_count: None,
            steps: Vec::new(),
            timed_out: None,
            rumor: None,
            own_writes: None,
            healed_sides: Rc::default(),
        };
        question.stopwatch.set(world.now(), question.is_answered(world), true);
        question
    }

    /// Returns the question that the action's line in the story reports on. A write's line is about that write alone.
    pub fn for_story(&self) -> &Self {
        self.own_writes.as_deref().unwrap_or(self)
    }

    /// Carries over the state of `earlier`, the question of a previous action that was merged into this one.
    pub fn inherit(&mut self, earlier: &Self) {
        match self.informed.as_mut().zip(earlier.informed.as_ref()) {
            Some((informed, earlier)) => {
                informed.inherit(earlier);
                // The earlier question may have been waiting only for a node that this action has now affected too.
                self.held_before &= informed.is_empty();
            }
            None => self.held_before &= earlier.held_before,
        }
    }

    /// Ends the question's picture if it is answered or stuck. Call this before each command.
    pub fn clear_if_finished(&mut self, world: &dyn World, sides: &Sides) {
        if let Some(rumor) = &mut self.rumor {
            rumor.clear_if_finished(world, sides);
        }
        if self.current(world, sides).convergence.state() != QuestionState::Open {
            self.record.clear_picture(world.now());
        }
    }

    /// Returns when the cluster converged, or `None` if it has not.
    pub fn end(&self) -> Option<Instant> {
        self.stopwatch.end()
    }

    /// Returns the time until which timeouts from the action can still undo convergence. See
    /// [`ActionQuestion::aftermath_end`].
    pub fn aftermath_end(&self) -> Instant {
        self.stopwatch.aftermath_end
    }

    pub fn needs_every_handler(&self) -> bool {
        self.tracker.needs_every_handler() || self.is_following_start()
    }

    pub fn needs_handlers_of(&self, node: NodeId) -> bool {
        self.tracker.needs_handlers_of(node) || self.is_following_start()
    }

    pub fn counts_rings(&self) -> bool {
        matches!(&self.tracker, Tracker::Beliefs(view_counts) if view_counts.counts_rings)
    }

    fn is_following_start(&self) -> bool {
        self.introductions.is_waiting() || self.spec.newcomer.is_some_and(|one| one.awaits_ring || one.awaits_peers)
    }

    /// Returns whether `activity` cannot have changed this question's answers.
    pub fn ignores(&self, activity: &Activity<'_>) -> bool {
        activity.is_local && self.tracker.ignores(activity.notes)
    }

    pub fn is_answered(&self, world: &dyn World) -> bool {
        self.evaluation.convergence == Convergence::Answered
            && !self.is_action_under_way(world)
            && self.failed_restarts(world).is_empty()
    }

    /// Returns the nodes that a rolling restart has left down, because they stopped with an error.
    fn failed_restarts(&self, world: &dyn World) -> Vec<NodeId> {
        let QuestionSpec { action: QuestionAction::Rolling, goal: Goal::Members, subjects, .. } = &self.spec else {
            return Vec::new();
        };
        subjects.iter().copied().filter(|node| !world.is_up(*node) && world.fault(*node).is_some()).collect()
    }

    /// Reads the ledger, after both it and this question have observed an activity.
    pub fn read_outages(&mut self, world: &dyn World, outages: &Outages) {
        let spec = &self.spec;
        // An outage after the answer belongs to a later action.
        if !spec.is_about_outage() || self.end().is_some_and(|end| end < world.now()) {
            return;
        }
        self.downtime = self.downtime.and_then(|downtime| downtime.updated(spec, world, &self.evaluation, outages));
        if let Some((_, cause)) = outages.successors.first() {
            // Commands at one instant are a single fault.
            let is_own = cause.is_some_and(|cause| world.commands()[cause.command].at == spec.start);
            self.caused_takeover.get_or_insert(is_own && !is_repair(spec.action));
        }
    }

    fn is_action_under_way(&self, world: &dyn World) -> bool {
        let QuestionSpec { earliest_end, action, subjects, .. } = &self.spec;
        let is_down = |node: &NodeId| world.truth(*node) == Truth::Crashed;
        // Searching backward is faster: the nodes of a rolling restart's last batch are at the end of the list.
        world.now() < *earliest_end
            || world.now() == *earliest_end && *action == QuestionAction::Rolling && subjects.iter().rev().any(is_down)
    }

    /// Updates which nodes meet the tracked condition, after a handler or a command has run.
    pub fn observe(&mut self, world: &dyn World, sides: &Sides, activity: &Activity<'_>) {
        if let Some(rumor) = &mut self.rumor {
            rumor.observe(world, sides, activity);
        }
        if let Some(own) = &mut self.own_writes
            && !own.ignores(activity)
        {
            own.observe(world, sides, activity);
        }
        if let Some(newcomer) = &mut self.spec.newcomer {
            newcomer.observe(world, sides, activity);
        }
        if let Some(informed) = &mut self.informed {
            informed.observe(world, sides, activity);
        }
        if let Some(accusers) = &mut self.accusers {
            accusers.observe(world, sides, activity);
        }
        self.introductions.observe(world, activity);
        if self.evaluation.answers.len() < world.settings().nodes as usize {
            self.evaluation.answers.push(NodeAnswer::Down);
            self.record.add_node();
        }
        self.record.gains.observe(world, activity);
        if activity.notes.iter().any(|(_, note)| *note == Note::Spreading(false)) {
            self.record.count_stop(world);
        }
        let was_running = self.stopwatch.end().is_none();
        self.update(world, sides, activity);
        if let Some((errors, average)) = self.errors.as_mut().zip(self.evaluation.average) {
            errors.update(world, activity.node, average);
        }
        if was_running || self.stopwatch.end().is_none() {
            self.add_steps(world, activity);
        }
    }

    pub fn add_steps(&mut self, world: &dyn World, activity: &Activity<'_>) {
        for (node, note) in activity.notes {
            steps::add(&mut self.steps, &self.spec, &self.healed_sides, world, *node, note);
        }
    }

    fn update(&mut self, world: &dyn World, sides: &Sides, activity: &Activity<'_>) {
        let node = activity.node;
        let finding = if self.drop_failed_candidates(world, activity) {
            Finding::EvaluateAgain
        } else if activity.is_local {
            self.tracker.check(world, sides, node, self.evaluation.answers[node.index()], activity.notes)
        } else if let Some(rolling_node) = activity.rolling_node {
            self.tracker.check_rolling_step(&self.spec.goal, world, sides, rolling_node)
        } else {
            Finding::EvaluateAgain
        };
        match finding {
            Finding::Answer(answer, subject) if answer != self.evaluation.answers[node.index()] => {
                let was_unanimous = self.evaluation.yes == self.evaluation.total;
                self.evaluation.set(sides, node, answer);
                self.record_change(world, activity, node, subject);
                if was_unanimous || self.evaluation.yes == self.evaluation.total {
                    self.evaluation = self.tracker.judge(&self.spec.goal, world, sides, &self.evaluation);
                }
            }
            Finding::Answers(answers) => self.set_answers(world, sides, activity, answers),
            Finding::EvaluateAgain => {
                let old = std::mem::take(&mut self.evaluation.answers);
                (self.tracker, self.evaluation) = Tracker::start(&self.spec, world, sides);
                for (node, old) in world.nodes().zip(old) {
                    if self.evaluation.answers[node.index()] != old {
                        self.record_change(world, activity, node, None);
                    }
                }
            }
            _ => return,
        }
        self.record.count(world.now(), &self.evaluation);
        let is_commanded =
            !activity.is_local && matches!((activity.input)(), Input::Command(index) if index >= self.spec.executed);
        // If one side of a partition crashes entirely before any node has declared it dead, the condition holds only
        // vacuously. The restart of that side then does not count as lost convergence.
        let was_vacuous = self.spec.goal == Goal::Split && matches!(self.final_count(), Some([0, _]));
        if was_vacuous && !self.is_answered(world) {
            self.stopwatch.discard_answer();
        }
        self.stopwatch.set(world.now(), self.is_answered(world), is_commanded);
        if self.stopwatch.end() == Some(world.now()) && self.final_count().is_none() {
            let awareness = self.awareness(world, sides, &self.evaluation.answers);
            let uninformed = awareness::uninformed(&self.evaluation.answers, &awareness);
            self.final_count = Some((world.now(), [self.evaluation.yes - uninformed, self.evaluation.total]));
        }
    }

    fn set_answers(
        &mut self,
        world: &dyn World,
        sides: &Sides,
        activity: &Activity<'_>,
        answers: Vec<(NodeId, NodeAnswer)>,
    ) {
        for (node, answer) in answers {
            if answer != self.evaluation.answers[node.index()] {
                self.evaluation.set(sides, node, answer);
                self.record_change(world, activity, node, None);
            }
        }
        // Judging checks every node, so do it only if the cluster has gained or lost its convergence.
        let is_unanimous = self.evaluation.total > 0 && self.evaluation.yes == self.evaluation.total;
        if is_unanimous != (self.evaluation.convergence == Convergence::Answered) {
            self.evaluation = self.tracker.judge(&self.spec.goal, world, sides, &self.evaluation);
        }
    }

    fn awareness(&self, world: &dyn World, sides: &Sides, answers: &[NodeAnswer]) -> Vec<Option<Awareness>> {
        match (&self.informed, &self.accusers) {
            (Some(informed), _) => informed.describe(world, answers),
            (_, Some(accusers)) => accusers.describe(world, sides, answers),
            _ => Vec::new(),
        }
    }

    /// Returns the `[informed, total]` node counts at the time when the cluster converged.
    pub fn final_count(&self) -> Option<[u32; 2]> {
        self.final_count.filter(|(at, _)| self.stopwatch.end() == Some(*at)).map(|(_, count)| count)
    }

    /// Stops waiting for replicas that have crashed or whose manual failover has timed out. Returns whether there were
    /// any.
    fn drop_failed_candidates(&mut self, world: &dyn World, activity: &Activity<'_>) -> bool {
        let Goal::Service(candidates) = &mut self.spec.goal else { return false };
        let has_given_up = |node: &NodeId| {
            let is_concerned = activity.node == *node || !activity.is_local || !activity.replies.is_empty();
            is_concerned && failover::has_given_up(world, *node)
        };
        if candidates.iter().any(has_given_up) {
            self.timed_out = Some(world.now());
        }
        candidates.extract_if(.., |node| has_given_up(node) || !world.is_up(*node)).count() > 0
    }

    fn record_change(&mut self, world: &dyn World, activity: &Activity<'_>, node: NodeId, subject: Option<NodeId>) {
        let leader = || world.leadership(node)?.leader.filter(|_| self.spec.goal == Goal::Leader);
        if node == activity.node && self.evaluation.answers[node.index()] == NodeAnswer::Yes {
            self.record.count_news(world);
        }
        self.record.change(|| AnswerChange {
            at: micros(world.now()),
            node,
            answer: self.evaluation.answers[node.index()],
            subject: subject.or_else(leader),
            belief: subject.map(|subject| world.belief(node, subject)),
            trigger: match [node, NodeId::NOBODY].contains(&activity.node) {
                true => replayed::trigger(world, activity, &self.spec.goal, subject)
                    .unwrap_or_else(|| Trigger::of((activity.input)())),
                false => Trigger::Elsewhere,
            },
        });
    }

    /// Returns which nodes meet the tracked condition now, and what the cluster is still waiting for.
    pub fn current(&self, world: &dyn World, sides: &Sides) -> Evaluation {
        let QuestionSpec { goal, action, subjects, .. } = &self.spec;
        let mut evaluation = match self.evaluation.convergence {
            Convergence::Answered => self.evaluation.clone(),
            _ => self.tracker.judge(goal, world, sides, &self.evaluation),
        };
        if let (Goal::Average, QuestionAction::Inject | QuestionAction::Join, [node]) = (goal, action, &subjects[..]) {
            // A paused node has not applied its new input value yet.
            evaluation.value =
                world.estimate(*node).filter(|_| world.is_running(*node)).map(|estimate| estimate.input.to_string());
        }
        let failed_restarts = self.failed_restarts(world);
        if !failed_restarts.is_empty() {
            store::count_crashed(world, sides, &failed_restarts, &mut evaluation);
        }
        let is_spreading = goal.kind() == QuestionKind::Replicas;
        let is_overdue =
            evaluation.convergence.state() == QuestionState::Open && world.now() > self.stopwatch.aftermath_end;
        let is_meeting_contact = goal.kind() == QuestionKind::Back
            && self.spec.newcomer.is_some_and(|Newcomer { node, contact, .. }| {
                let can_talk = world.is_running(node) && world.is_running(contact) && world.are_linked(node, contact);
                let is_unmet = |(a, b)| world.belief(a, b) == Belief::Unknown;
                can_talk && [(node, contact), (contact, node)].into_iter().all(is_unmet)
            });
        let waiting = match evaluation.convergence {
            _ if self.is_action_under_way(world) && *action == QuestionAction::Rolling => Waiting::Rolling,
            _ if self.is_action_under_way(world) => Waiting::FalseAlarm,
            Convergence::Answered if !failed_restarts.is_empty() => Waiting::Restart,
            Convergence::Answered if self.expects_news(world) => Waiting::Gossip,
            Convergence::Answered => match FrozenTransfers::find(world, &self.spec) {
                Some(transfers) => transfers.needed_action(world, sides),
                None => return evaluation,
            },
            Convergence::Waiting(Waiting::Join) if is_joining(world) => Waiting::Reconnect,
            Convergence::Waiting(Waiting::Heal | Waiting::Resume) if is_meeting_contact && is_joining(world) => {
                Waiting::Reconnect
            }
            Convergence::Waiting(Waiting::Heal) if is_spreading && sides.is_being_crossed(world) => Waiting::Gossip,
            Convergence::Waiting(waiting) if is_overdue && waiting != Waiting::Client && sides.has_inner_cut(world) => {
                partial_cut::waiting(goal, world, sides, &evaluation, waiting)
            }
            _ => return evaluation,
        };
        evaluation.pending(Convergence::Waiting(waiting))
    }

    /// Returns whether convergence is about to be lost again, because some node has yet to learn of a recent restart.
    pub fn expects_news(&self, world: &dyn World) -> bool {
        world.now() < self.stopwatch.aftermath_end && self.informed.as_ref().is_some_and(|all| all.expects_news(world))
    }

    /// See [`ActionQuestion::downtime`].
    pub fn downtime(&self, world: &dyn World) -> Option<f64> {
        let downtime = self.downtime?.total?;
        self.is_answered(world).then_some(downtime.micros() as f64)
    }

    /// Returns the outcome of an action that has no duration to measure, such as a refused write.
    pub fn outcome(&self, world: &dyn World) -> Option<QuestionOutcome> {
        use QuestionAction::{Failover, Inject, Join, Leave, Remove, Restart, Resume, Start, Write};
        match (&self.spec.goal, self.spec.action) {
            (Goal::Write(write), _) if store::is_refused(world, write) => Some(QuestionOutcome::Refused),
            _ if self.timed_out.is_some() => Some(QuestionOutcome::TimedOut),
            _ if self.downtime.is_some() && self.is_answered(world) && self.downtime(world).is_none() => {
                Some(QuestionOutcome::Unaffected)
            }
            _ if !self.is_answered(world) || self.stopwatch.end() != Some(self.spec.start) => None,
            _ if !self.held_before || self.expects_news(world) => None,
            _ if FrozenTransfers::find(world, &self.spec).is_some() => None,
            (Goal::Left { .. }, _) => Some(QuestionOutcome::Unaffected),
            // These actions can take effect at once, so a duration of zero is a real result.
            (_, Start | Inject | Remove | Write | Failover | Leave) => None,
            (Goal::Back(_), Restart | Resume | Join) => Some(QuestionOutcome::Unnoticed),
            _ => Some(QuestionOutcome::Unaffected),
        }
    }

    pub fn describe(&self, world: &dyn World, sides: &Sides, id: i32) -> ActionQuestion {
        let (spec, evaluation) = (&self.spec, self.current(world, sides));
        let is_stuck = evaluation.convergence.state() == QuestionState::Stuck;
        let gap = is_stuck.then(|| Gap::of(&spread::written(&spec.goal, world), world, sides, &evaluation)).flatten();
        let mut question = evaluation.into_report(sides);
        if question.reason.is_none() && question.waiting.is_none() {
            question.end = Some(micros(self.stopwatch.end().unwrap_or(world.now())));
        }
        question.awareness = self.awareness(world, sides, &question.answers);
        question.informed -= awareness::uninformed(&question.answers, &question.awareness);
        if spec.goal == Goal::Members {
            question.sees = membership::view_sizes(world);
        }
        if let Some(accusers) = &self.accusers {
            question.considered_dead = accusers.considered_dead(world, sides);
        }
        question.mistakes = accusers::mistakes(spec, world);
        if question.reason == Some(Reason::NoMajority) {
            question.leaderless = failover::leaderless_datacenters(world);
        }
        // If the outage is stuck, its reason says more than the timeout of a failover.
        let outcome = self.outcome(world).filter(|outcome| !(is_stuck && *outcome == QuestionOutcome::TimedOut));
        ActionQuestion {
            id,
            kind: spec.goal.kind(),
            action: spec.action,
            command: spec
                .executed
                .checked_sub(1)
                .filter(|_| id >= 0)
                .map_or("", |index| world.commands()[index].text())
                .into(),
            subjects: spec.subjects.clone(),
            start: micros(spec.start),
            aftermath_end: micros(self.stopwatch.aftermath_end),
            relapses: self.stopwatch.relapses.clone(),
            outcome: question.outcome.or(outcome),
            revision: self.record.revision,
            cleared_before: self.record.cleared_before,
            steps: self.steps.clone(),
            gap,
            link: spec.link,
            downtime: self.downtime(world),
            outage_cause: spec.outage_cause.clone(),
            has_other_cause: spec.outage_cause.is_some() || self.caused_takeover == Some(false),
            merge: merge::describe(world, &spread::updates_of(&spec.goal, world)),
            is_unwritten: spread::is_unwritten(&spec.goal, world),
            version: spread::shared_version(&spec.goal, world),
            newcomer: spec.newcomer.map(|newcomer| newcomer.describe(world, sides.column())),
            donors: spec.newcomer.map(|newcomer| spec.former_owners.donors(world, newcomer)).unwrap_or_default(),
            rumor: self.rumor.as_ref().map(|rumor| Box::new(rumor.describe(world, sides, id + RUMOR_ID_OFFSET))),
            ..question
        }
    }

    pub fn size(&self) -> usize {
        self.evaluation.answers.len() * BYTES_PER_NODE
            + self.record.size()
            + self.rumor.as_ref().map_or(0, |rumor| rumor.size())
            + self.own_writes.as_ref().map_or(0, |own| own.size())
    }
}

/// Returns whether a node that was recently told to join may still be connecting.
fn is_joining(world: &dyn World) -> bool {
    let executed = world.commands()[..world.executed()].iter().rev();
    let mut recent = executed.take_while(|timed| world.now() < timed.at + JOIN_TIMEOUT).map(|timed| &timed.command);
    recent.any(|command| {
        is_add_node(command) || matches!(command, Command::Custom(custom) if world.is_join(&custom.deed))
    })
}
