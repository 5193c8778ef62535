//! Measures a run and answers its question in a single simulation, for the command line.

use super::sides::Sides;
use super::timeline::Timeline;
use super::topic::{Outlook, Poll, Topic};
use super::{ActionQuestion, QuestionAction, QuestionKind, QuestionState, Waiting};
use crate::engine::reports::world::World;
use crate::engine::reports::{Estimates, instant, micros};
use crate::knob::Problem;
use crate::lab::facts;
use crate::lab::metrics::Scale;
use crate::lab::{self, Outcome, Plan, Until};
use crate::observe::{Bare, Observer, Tally};
use crate::protocol::{Limits, Protocol};
use crate::settings::{MAX_NODES_ON_PAGE, Settings};
use crate::sim::Simulation;
use crate::sim::command::Timed;
use crate::time::Instant;

/// What came of a run.
pub(crate) struct Conclusion {
    /// The metrics and the digest, at the plan's end.
    pub outcome: Outcome,
    /// Whether the plan's end condition cannot be met without another command.
    pub is_hopeless: bool,
    /// How far the questions were followed.
    pub at: Instant,
    /// The latest first. Empty in a cluster that is too large for the page.
    pub questions: Vec<ActionQuestion>,
    /// The limits of the simulator that the run had reached by then.
    pub limits: Limits,
    /// The nodes' estimates of the average by then, if they compute one.
    pub estimates: Estimates,
}

impl Conclusion {
    /// Runs to the plan's end, and then follows the latest question, at most until `horizon`.
    pub fn of<P: Protocol>(
        settings: Settings,
        commands: Vec<Timed>,
        plan: Plan,
        horizon: Instant,
    ) -> Result<Self, Problem> {
        let plan = plan.of::<P>(&settings, &commands);
        if let Some((outcome, tally)) = lab::sprint::<P>(&settings, &commands, plan) {
            // Only the nodes themselves can say why a spread is incomplete.
            let is_asked = settings.nodes <= MAX_NODES_ON_PAGE;
            if !is_asked || tally.all_know() || tally.useful > 0 && settings.shape == crate::topology::Shape::Mesh {
                let questions = Vec::from_iter(is_asked.then(|| plain_spread(&tally, &commands[0])));
                return Ok(Self {
                    outcome,
                    is_hopeless: false,
                    at: outcome.at,
                    questions,
                    limits: tally.limits,
                    estimates: Estimates::default(),
                });
            }
        }
        Ok(Self::of_run(&mut Simulation::<P, Bare>::new(settings, commands)?, plan, horizon))
    }

    /// Like [`of`](Self::of), for a run that stands at its start.
    pub fn of_run<P: Protocol, O: Observer>(run: &mut Simulation<P, O>, plan: Plan, horizon: Instant) -> Self {
        let (scale, is_asked) = (Scale::new(run.settings()), run.settings().nodes <= MAX_NODES_ON_PAGE);
        if is_asked {
            Timeline::attach(run);
        }
        let outcome = lab::finish(run, plan, scale);
        let is_hopeless = is_asked && is_hopeless(&*run, plan.until);
        let questions = if is_asked { follow(run, horizon) } else { Vec::new() };
        Self {
            outcome,
            is_hopeless,
            at: run.now(),
            questions,
            limits: run.tally().limits,
            estimates: Estimates::of(&*run),
        }
    }
}

/// Runs on until the latest question is answered or stuck and no client is waiting, and returns the questions.
fn follow(world: &mut dyn World, horizon: Instant) -> Vec<ActionQuestion> {
    let is_answered = |world: &dyn World| Timeline::of(world).shown()[0].1.is_answered(world);
    loop {
        let questions = Timeline::of(world).report(world).questions;
        let is_due = world.now() < horizon && world.acted() == world.commands().len();
        let Some(next) = questions.first().filter(|_| is_due).and_then(|latest| next_look(world, latest)) else {
            return questions;
        };
        let (next, was_answered) = (next.min(horizon), is_answered(world));
        while is_answered(world) == was_answered && world.happen(next) {}
        world.advance(if is_answered(world) == was_answered { next } else { world.now() }, u64::MAX);
    }
}

/// Returns when to look at a question again, unless it is settled.
fn next_look(world: &dyn World, question: &ActionQuestion) -> Option<Instant> {
    let mut requests = (0..world.latest_waiting().map_or(0, |last| last + 1)).rev().map(|index| world.request(index));
    let is_waiting = requests.any(|request| request.is_waiting() && world.is_running(request.node));
    if is_waiting || question.state == QuestionState::Open {
        return Some(world.now() + world.interval());
    }
    // A timeout that the action came too late to prevent can still undo these answers.
    let can_relapse = matches!(
        question.kind,
        QuestionKind::Back | QuestionKind::Members | QuestionKind::Service | QuestionKind::Leader
    );
    Some(instant(question.aftermath_end)).filter(|end| can_relapse && question.end.is_some() && world.now() < *end)
}

/// Returns whether the lab would wait in vain for `until`, or for its default condition.
fn is_hopeless(world: &dyn World, until: Option<Until>) -> bool {
    let mut topics = Vec::new();
    if matches!(until, None | Some(Until::All)) {
        let updates = world.tally().order().iter().filter(|update| facts::is_incomplete(world, **update));
        topics.extend(updates.map(|update| Topic::Updates(vec![*update])));
    }
    if matches!(until, None | Some(Until::Detected)) && world.census().is_some() {
        let crashes = world.tally().detection.crashes().iter().filter(|crash| crash.lasts && crash.all.is_none());
        topics.extend(crashes.map(|crash| Topic::Dead(vec![crash.node])));
    }
    let sides = Sides::of(world);
    world.acted() == world.commands().len()
        && topics.iter().any(|topic| topic.poll(world, &sides).outlook.state() == QuestionState::Stuck)
}

/// Describes a run of the fast path: one update, no fault and no stop rule. It has counts, but no node's own answer.
fn plain_spread(tally: &Tally, command: &Timed) -> ActionQuestion {
    let entry = &tally.updates()[0];
    let poll = Poll {
        yes: entry.knowing,
        total: tally.up,
        value: entry.update.letter_among(tally.order(), &[]),
        outlook: if tally.all_know() { Outlook::Answered } else { Outlook::Waiting(Waiting::Gossip) },
        ..Poll::empty()
    };
    ActionQuestion {
        action: QuestionAction::Inject,
        command: command.text().into(),
        end: tally.all_know().then(|| micros(entry.complete)),
        ..poll.into_report(&Sides::default())
    }
}
