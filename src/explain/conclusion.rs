//! Computes a run's metrics and the cluster's reaction to its actions in a single simulation, for the command line.

use super::check;
use super::model::evaluation::{Convergence, Evaluation};
use super::model::goal::Goal;
use super::model::sides::Sides;
use super::output::{ActionQuestion, QuestionAction, QuestionState, Waiting};
use super::story::Story;
use super::timeline::Timeline;
use crate::explain::estimates::Estimates;
use crate::knob::Problem;
use crate::lab;
use crate::lab::metrics::Scale;
use crate::lab::{Outcome, Plan};
use crate::observe::{NoopObserver, Observer, Tally};
use crate::protocol::{Limits, NodeId, Protocol, Update};
use crate::settings::{MAX_NODES_ON_PAGE, Settings};
use crate::sim::Simulation;
use crate::sim::command::Timed;
use crate::sim::command::growth::is_add_node;
use crate::sim::inspect::monitor::LoggedReply;
use crate::sim::query::{Ending, Until, World, predicates};
use crate::time::{Instant, instant, micros};

/// The results of a run: its metrics, and how the cluster reacted to its actions.
pub(crate) struct Conclusion {
    /// The metrics and the digest, at the plan's end.
    pub outcome: Outcome,
    /// Whether the plan's end condition cannot be met without another command.
    pub is_stuck: bool,
    /// Whether the plan waits for all nodes to stop spreading, and one of them never will.
    pub is_endless: bool,
    /// Whether a live node had a deleted value at the plan's end, after its tombstones had expired.
    pub has_revived_value: bool,
    /// How many `add-node` commands have added no node.
    pub failed_additions: usize,
    /// The simulated time up to which the cluster's reaction to the latest actions was tracked.
    pub at: Instant,
    /// The cluster's progress after the latest actions, newest first. Empty in a cluster that is too large for the
    /// page.
    pub questions: Vec<ActionQuestion>,
    /// The list of actions and their results. `None` if the run does not track questions.
    pub story: Option<Story>,
    /// The simulated time up to which `story` was tracked. It can be later than `at`, because an earlier action's
    /// result may come after that of the latest action.
    pub story_end: Instant,
    /// The simulator limits that the run had hit by time `at`.
    pub limits: Limits,
    /// The nodes' estimates of the average at time `at`, if they compute one.
    pub estimates: Estimates,
    /// The nodes' replies to commands up to time `at`. Empty in a cluster that is too large for the page.
    pub replies: Vec<LoggedReply>,
}

impl Conclusion {
    /// Runs to the plan's end, and then tracks the cluster's reaction to the latest action, at most until `horizon`.
    pub fn of<P: Protocol>(
        settings: Settings,
        commands: Vec<Timed>,
        plan: Plan,
        horizon: Instant,
    ) -> Result<Self, Problem> {
        let plan = plan.of::<P>(&settings, &commands);
        if let Some((outcome, tally)) = lab::fast_path::<P>(&settings, &commands, plan) {
            // The fast path has no per-node state, which is needed to explain why an update did not reach every node.
            let is_asked = settings.nodes <= MAX_NODES_ON_PAGE;
            if !is_asked || tally.all_know() || tally.useful > 0 && settings.shape == crate::topology::Shape::Mesh {
                let questions = Vec::from_iter(is_asked.then(|| plain_spread(&tally, &commands[0])));
                return Ok(Self {
                    outcome,
                    is_stuck: false,
                    is_endless: false,
                    has_revived_value: false,
                    failed_additions: 0,
                    at: outcome.at,
                    questions,
                    story: None,
                    story_end: outcome.at,
                    limits: tally.limits,
                    estimates: Estimates::default(),
                    replies: Vec::new(),
                });
            }
        }
        let mut run = Simulation::<P, NoopObserver>::new(settings, commands)?;
        Ok(Self::of_run(&mut run, plan, horizon).with_story(&mut run, horizon))
    }

    /// Like [`of`](Self::of), but takes a simulation that has not started yet, and omits the story.
    pub fn of_run<P: Protocol, O: Observer>(run: &mut Simulation<P, O>, plan: Plan, horizon: Instant) -> Self {
        let (scale, is_asked) = (Scale::new(run.settings()), run.settings().nodes <= MAX_NODES_ON_PAGE);
        if is_asked {
            Timeline::attach(run);
        }
        // A Python program's printed output is not a reply to a command, and can grow without bound.
        if P::INFO.name != "program" {
            run.log_replies();
        }
        let outcome = lab::finish(run, plan, scale);
        let is_stuck = is_asked && is_stuck(&*run, plan.until);
        let awaits_silence = outcome.ending == Ending::Cap && matches!(plan.until, None | Some(Until::Quiet));
        let spreads = |node| run.protocol().spreading(run.node(node)) > 0;
        let is_endless = is_asked && awaits_silence && has_endless_spreader(&*run, &spreads);
        let has_revived_value = predicates::revived_values(&*run).next().is_some();
        let questions = if is_asked { follow(run, horizon) } else { Vec::new() };
        Self {
            outcome,
            is_stuck,
            is_endless,
            has_revived_value,
            failed_additions: failed_additions(&*run),
            at: run.now(),
            questions,
            story: None,
            story_end: run.now(),
            limits: run.tally().limits,
            estimates: Estimates::of(&*run),
            replies: run.take_replies(),
        }
    }

    /// Fills in `story`, continuing the run until every action has its result or until `horizon`. The other fields keep
    /// their earlier values.
    pub fn with_story<P: Protocol, O: Observer>(self, run: &mut Simulation<P, O>, horizon: Instant) -> Self {
        let story = run.monitor().is_some().then(|| follow_story(run, horizon));
        Self { story, story_end: run.now(), ..self }
    }
}

fn failed_additions(world: &dyn World) -> usize {
    let attempts = world.commands()[..world.executed()].iter().filter(|timed| is_add_node(&timed.command)).count();
    attempts.saturating_sub((world.settings().nodes - world.settings().initial_nodes()) as usize)
}

/// Continues the run until the cluster has converged after the latest action, or cannot, and no client is waiting.
/// Returns the progress after the latest actions.
fn follow(world: &mut dyn World, horizon: Instant) -> Vec<ActionQuestion> {
    let is_answered =
        |world: &dyn World| Timeline::of(world).shown().first().is_some_and(|(_, latest)| latest.is_answered(world));
    loop {
        let questions = Timeline::of(world).report(world).questions;
        let is_due = world.now() < horizon && world.executed() == world.commands().len();
        let next = match world.nodes().any(|node| {
            world.is_running(node) && world.catalog(node).is_some_and(|catalog| catalog.has_pending_query())
        }) {
            true => Some(world.now() + world.interval()),
            false => questions.first().and_then(|latest| next_look(world, latest)),
        };
        let Some(next) = next.filter(|_| is_due) else { return questions };
        let (next, was_answered) = (next.min(horizon), is_answered(world));
        while is_answered(world) == was_answered && world.run_next(next) {}
        world.advance(if is_answered(world) == was_answered { next } else { world.now() }, u64::MAX);
    }
}

/// Runs on until no result in the story is pending, or until `horizon`, and returns the story.
fn follow_story(world: &mut dyn World, horizon: Instant) -> Story {
    loop {
        let story = Timeline::of(world).story(world);
        let is_due = world.now() < horizon && world.executed() == world.commands().len();
        let Some(deadline) = story.open_until.filter(|_| is_due) else { return story };
        let next = world.now() + world.interval();
        world.advance(next.min(horizon).min(instant(deadline)), u64::MAX);
    }
}

/// Returns when to check the progress of `question` again, or `None` if there is nothing more to wait for.
fn next_look(world: &dyn World, question: &ActionQuestion) -> Option<Instant> {
    let mut requests = (0..world.latest_waiting().map_or(0, |last| last + 1)).rev().map(|index| world.request(index));
    let is_waiting = requests.any(|request| request.is_waiting() && world.is_running(request.node));
    if is_waiting || question.state == QuestionState::Open {
        return Some(world.now() + world.interval());
    }
    let can_relapse = question.kind.can_relapse() && question.end.is_some();
    Some(instant(question.aftermath_end)).filter(|end| can_relapse && world.now() < *end)
}

/// Returns whether the end condition `until`, or the default one, cannot be met without another command.
fn is_stuck(world: &dyn World, until: Option<Until>) -> bool {
    let mut goals = Vec::new();
    if matches!(until, None | Some(Until::All)) {
        let is_awaited = |update: &&Update| predicates::is_incomplete(world, **update) || world.is_removal(**update);
        let updates = world.tally().order().iter().filter(is_awaited);
        goals.extend(updates.map(|update| Goal::Updates(vec![*update])));
    }
    if matches!(until, None | Some(Until::Detected | Until::Failover)) && world.census().is_some() {
        let crashes =
            world.tally().detection.crashes().iter().filter(|crash| crash.is_still_down && crash.all.is_none());
        goals.extend(crashes.map(|crash| Goal::Dead(vec![crash.node])));
    }
    let sides = Sides::of(world);
    world.executed() == world.commands().len()
        && goals.iter().any(|goal| check::evaluate(goal, world, &sides).convergence.state() == QuestionState::Stuck)
}

/// Returns whether some node will spread a rumor forever, because its stop rule counts messages that will never come.
fn has_endless_spreader(world: &dyn World, spreads: &dyn Fn(NodeId) -> bool) -> bool {
    let settings = world.settings();
    let counts_feedback = match settings.text("stop").as_deref() {
        Some("heard") => false,
        Some("counter" | "coin") if settings.has("feedback") && settings.on("feedback") => true,
        _ => return false,
    };
    let (sides, topology) = (Sides::of(world), world.topology());
    let lacks_update = |node| world.tally().order().iter().any(|update| !world.knows(node, *update));
    let running = || world.nodes().filter(|node| world.is_running(*node));
    // Find the nodes whose messages the stop rule counts. Any node gives feedback, but only a node that spreads the
    // rumor, now or later, sends duplicates of it.
    let senders: Vec<_> = running().filter(|node| counts_feedback || spreads(*node) || lacks_update(*node)).collect();
    let reaches =
        |from, to| (topology.has_link(from, to) || topology.has_link(to, from)) && sides.is_open(world, from, to);
    let may_hear = |node| senders.iter().any(|from| reaches(*from, node)) || world.is_arriving(&|_, to| to == node);
    world.executed() == world.commands().len() && running().any(|node| spreads(node) && !may_hear(node))
}

/// Builds the progress report for a fast-path run (one update, no faults, no stop rule). It counts the informed nodes,
/// but does not list them.
fn plain_spread(tally: &Tally, command: &Timed) -> ActionQuestion {
    let entry = &tally.updates()[0];
    let evaluation = Evaluation {
        yes: entry.knowing,
        total: tally.up,
        value: entry.update.letter_among(tally.order(), &[]),
        convergence: if tally.all_know() { Convergence::Answered } else { Convergence::Waiting(Waiting::Gossip) },
        ..Evaluation::empty()
    };
    ActionQuestion {
        action: QuestionAction::Inject,
        command: command.text().into(),
        end: tally.all_know().then(|| micros(entry.complete)),
        ..evaluation.into_report(&Sides::default())
    }
}
