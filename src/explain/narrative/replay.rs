//! The traced replay behind a narrative. It can run in slices, because a Python handler may take milliseconds.

use super::Replayer;
use super::replay_monitor::{Replay, ReplayMonitor};
use crate::explain::output::{ActionQuestion, AnswerRecord, QuestionKind};
use crate::observe::tracer::{Filter, Topic};
use crate::time::{Instant, instant};
use std::sync::Mutex;

/// The largest cluster that is traced. In a larger one, narratives use only the recorded progress of each node.
const MAX_TRACED_NODES: u32 = 24;
/// The trace stops after this many events. Later steps are built only from the recorded progress of each node.
const MAX_TRACED_EVENTS: u64 = 30_000;
/// How long before the action the trace begins, so that it includes probes that are already in progress.
const LEAD_MICROS: f64 = 2e6;
/// The trace goes back at most this far for a pending request. Tracing an older one could exhaust the event budget.
const MAX_REQUEST_AGE_MICROS: f64 = 60e6;

/// Identifies the question that a [`ReplayMonitor`] was set up for. A paused replay can continue only if this is
/// unchanged.
#[derive(PartialEq)]
struct Key {
    id: i32,
    kind: QuestionKind,
    start: f64,
    changes: usize,
    steps: usize,
    commands: usize,
}

/// A copy of the run that is traced, and watched by a [`ReplayMonitor`], from shortly before an action.
pub(super) struct TracedReplay {
    pub world: Box<dyn Replay>,
    key: Key,
    /// The monitor, held here until the replay reaches the start of the trace.
    replay_monitor: Option<ReplayMonitor>,
    from: Instant,
    end: Instant,
    events_left: u64,
}

/// Holds an unfinished replay between calls, so that it can run a few events at a time.
#[derive(Default)]
pub(crate) struct PausedReplay(Mutex<Option<TracedReplay>>);

impl PausedReplay {
    pub(super) fn replace(&self, replay: Option<TracedReplay>) -> Option<TracedReplay> {
        std::mem::replace(&mut self.0.lock().expect("nothing can panic while it is locked"), replay)
    }
}

impl TracedReplay {
    /// Runs about `max_events` events, and returns how many ran. A smaller result means that the replay is complete.
    pub fn advance(&mut self, max_events: u64) -> u64 {
        let from = self.from;
        let mut lead = 0;
        if self.replay_monitor.is_some() && from > Instant::ZERO {
            lead = self.world.advance(from, max_events);
            if lead >= max_events {
                return lead;
            }
        }
        if let Some(replay_monitor) = self.replay_monitor.take() {
            let capacity = 4 * MAX_TRACED_EVENTS as usize;
            self.world
                .start_monitoring(Filter { topic: Topic::Everything, nodes: Vec::new(), capacity }, replay_monitor);
        }
        let traced = self.world.advance(self.end, self.events_left.min(max_events - lead));
        self.events_left = self.events_left.saturating_sub(traced);
        lead + traced
    }
}

impl Replayer<'_> {
    /// Returns the traced replay for the narrative of `question`, continuing the paused one if it matches. Returns
    /// `None` for an averaging protocol, and in a cluster that is too large to trace.
    pub(super) fn traced_replay(
        &self,
        question: &ActionQuestion,
        record: &AnswerRecord,
        (start, end): (f64, f64),
    ) -> Option<TracedReplay> {
        // Without its request, a pull would look like a push. A rumor has few events to trace.
        let pulls = self.present.mechanisms().pull_fanout.is_some();
        let max_nodes = if pulls { super::MAX_MARKED_NODES } else { MAX_TRACED_NODES };
        if !super::has_causes(question) || self.present.settings().nodes > max_nodes {
            return None;
        }
        let (changes, steps, commands) = (record.changes.len(), question.steps.len(), self.present.executed());
        let (key, end) = (Key { id: question.id, kind: question.kind, start, changes, steps, commands }, instant(end));
        // A request that was already pending at the action can be identified only if the trace includes its start.
        let requested = super::client_of(question).map_or(start, |client| client.at);
        let from = instant(requested.clamp(start - MAX_REQUEST_AGE_MICROS, start) - LEAD_MICROS);
        let fits = |paused: &TracedReplay| {
            paused.key == key && paused.world.now() <= end && paused.world.commands() == self.present.commands()
        };
        Some(match self.paused.replace(None).filter(fits) {
            Some(paused) => TracedReplay { end, ..paused },
            None => TracedReplay {
                world: (self.checkpoint)(from),
                from,
                key,
                replay_monitor: Some(ReplayMonitor::new(question, record, start)),
                end,
                events_left: MAX_TRACED_EVENTS,
            },
        })
    }
}
