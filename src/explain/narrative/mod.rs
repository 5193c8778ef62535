//! Explains how the cluster reacted to an action, as a few steps with their messages, timers and tallies.
//!
//! The [`AnswerRecord`] shows when each node made progress, such as receiving an update. In a small cluster, a traced
//! replay with a [`replay_monitor`] adds the causes. Each such event at one node is an [`incident`]. The [`outline`]
//! picks the steps from the incidents, and [`marks`] decides what is shown for how long.

mod claims;
mod cut;
mod evidence;
mod incident;
mod join;
mod marks;
mod outline;
mod recovery;
mod replay;
mod replay_monitor;
mod replayer;
mod report;
mod requests;
mod slowdown;
mod timers;

pub(crate) use replay::PausedReplay;
pub(crate) use replay_monitor::Replay;
pub(crate) use replayer::Replayer;
pub use report::{
    ArrowRole, Finding, Narrative, NarrativeArrow, NarrativeStep, NarrativeStepId, NarrativeTally, NarrativeTimer,
};

use super::output::{ActionQuestion, AnswerRecord, QuestionKind, QuestionState, StoreClient};
use super::timeline::Timeline;
use crate::protocol::MessageKind;
use crate::sim::query::World;
use crate::time::{instant, micros};
use evidence::Evidence;
use incident::Incident;
use replay_monitor::ReplayMonitor;

/// The largest cluster in which a narrative shows arrows. A larger one has no room for an arrow to each node.
const MAX_MARKED_NODES: u32 = 60;
/// How long to keep tracing after the last event when the cluster is stuck, because a hint may be stored only after a
/// timeout.
const TRAIL_MICROS: f64 = 5e6;

/// The input from which the narrative of one action is built.
struct NarrativeInput<'a> {
    world: &'a dyn World,
    question: &'a ActionQuestion,
    record: &'a AnswerRecord,
    kinds: &'a [MessageKind<'a>],
    /// The time of the action being explained, in microseconds. If a read follows a write, this is the time of the
    /// read.
    start: f64,
    /// The end of the narrated period, in microseconds.
    end: f64,
    /// The events that may become steps, in order of time.
    incidents: Vec<Incident>,
    timers: &'a [NarrativeTimer],
    introductions: Vec<NarrativeArrow>,
    evidence: Option<Evidence<'a>>,
}

impl NarrativeInput<'_> {
    /// Returns the events between `start` and `end`, which are the candidates for the narrative's steps.
    fn window(&self) -> impl DoubleEndedIterator<Item = &Incident> + Clone {
        self.incidents.iter().filter(|incident| (self.start..=self.end).contains(&incident.at))
    }
}

fn client_of(question: &ActionQuestion) -> Option<&StoreClient> {
    question.store.as_ref()?.client.as_ref().filter(|_| question.kind == QuestionKind::Replicas)
}

/// Returns whether each node's progress can be traced to a single message. That is false only for an estimate of the
/// average, which comes from many.
fn has_causes(question: &ActionQuestion) -> bool {
    question.kind != QuestionKind::Average
}

/// Returns the start and the end of the period that the narrative covers, in microseconds.
fn span(question: &ActionQuestion, record: &AnswerRecord, now: f64) -> (f64, f64) {
    let client = client_of(question);
    let start = client.map_or(question.start, |client| client.at.max(question.start));
    let replied = client.map_or(start, |client| client.answered_at.unwrap_or(now));
    let events = question.steps.iter().map(|step| step.at).chain(record.counts.last().map(|count| count.at));
    let end = match question.state {
        QuestionState::Stuck if has_causes(question) => now.min(events.fold(replied, f64::max) + TRAIL_MICROS),
        _ => question.end.unwrap_or(now).max(replied),
    };
    (start, end)
}

impl Replayer<'_> {
    /// Explains the question with this id step by step. Returns `None` if no current question has this id.
    pub fn narrative(&self, id: i32) -> Option<Narrative> {
        let world = self.present;
        let shown = Timeline::of(world).find(id)?;
        let question = &Timeline::of(world).question(world, id)?;
        let (record, kinds, now) = (&shown.record.read(0), &world.kinds(), micros(world.now()));
        let (start, end) = span(question, record, now);
        let replay = self.traced_replay(question, record, (start, end)).map(|mut replay| {
            replay.advance(u64::MAX);
            replay.world
        });
        let replay_monitor = replay.as_ref().and_then(|replay| replay.monitor()?.downcast_ref::<ReplayMonitor>());
        let incidents =
            if has_causes(question) { replay_monitor::collect(question, record, replay_monitor) } else { Vec::new() };
        let timers = replay_monitor.map_or(&[][..], |replay_monitor| &replay_monitor.timers);
        let evidence = replay.as_deref().and_then(|replay| Evidence::new(replay, kinds, instant(start)));
        let introductions = shown.introductions.all.iter().filter_map(join::arrow_of).collect();
        let input =
            NarrativeInput { world, question, record, kinds, start, end, incidents, timers, introductions, evidence };
        let mut narrative = Narrative {
            round: record.round.filter(|_| question.kind == QuestionKind::Update),
            messages: shown.record.messages,
            final_count: shown.final_count(),
            dropout: input.dropout(),
            majority_at: input.majority_at(),
            ..Narrative::default()
        };
        if let Some(errors) = &shown.errors {
            (narrative.round, narrative.errors) = (Some(errors.round.micros() as f64), errors.read(instant(end)));
        }
        let drafts = input.drafts();
        narrative.steps = outline::select(&drafts, question);
        if world.settings().nodes <= MAX_MARKED_NODES {
            input.add_marks(&drafts, &mut narrative);
            if question.merge.is_some() {
                marks::add_gains(&mut narrative.arrows, &shown.record.gains.all, end);
            }
            self.add_claims(&mut narrative.arrows);
            narrative.introductions.clone_from(&input.introductions);
            narrative.heartbeats =
                replay_monitor.map(|replay_monitor| replay_monitor.heartbeats.clone()).unwrap_or_default();
        }
        Some(narrative)
    }

    /// Runs about `max_events` events of the replay that a narrative needs, and returns how many ran.
    pub fn prepare_narrative(&self, id: i32, max_events: u64) -> u64 {
        let world = self.present;
        let timeline = Timeline::of(world);
        let Some((shown, question)) = timeline.find(id).zip(timeline.question(world, id)) else { return 0 };
        let record = &shown.record.read(0);
        let mut replay = self.traced_replay(&question, record, span(&question, record, micros(world.now())));
        let events = replay.as_mut().map_or(0, |replay| replay.advance(max_events));
        self.paused.replace(replay);
        events
    }
}
