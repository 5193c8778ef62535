//! Records each node's progress after an action, such as when and why it got an update. Times are in microseconds.

use super::gains::Gains;
use crate::explain::model::evaluation::Evaluation;
use crate::explain::output::{AnswerChange, AnswerCount, AnswerRecord, MessageCount, NodeAnswer, Trigger};
use crate::report::listing::timer_id;
use crate::sim::inspect::monitor::{Envelope, Input};
use crate::sim::query::World;
use crate::time::{Duration, Instant, micros};
use std::borrow::Cow;

/// In a larger cluster, only the counts are recorded, not each node's changes.
const MAX_DETAILED_NODES: usize = 250;
/// The maximum number of changes to keep. At this limit, the older half is applied to [`AnswerRecord::initial`] and
/// dropped.
const MAX_CHANGES: usize = 4_096;
/// The maximum number of entries in [`AnswerRecord::counts`]. At this limit, their time resolution is halved.
const MAX_COUNTS: usize = 512;
/// The finest resolution of the counts. A power of two, so that halving it keeps the count at the end of each round.
const COUNTS_PER_ROUND: u64 = 16;

impl Trigger {
    pub(crate) fn of(input: Input<Cow<'_, str>>) -> Self {
        match input {
            Input::Message(Envelope { from, kind, sent }) => Self::Message { from, kind, sent: micros(sent) },
            Input::Timer(label) => Self::Timer { id: timer_id(&label) },
            Input::Disconnect(peer) => Self::Disconnect { peer },
            Input::Command(index) => Self::Command { index: index as u32 },
        }
    }
}

/// Writes an [`AnswerRecord`] of bounded size.
#[derive(Clone)]
pub(crate) struct RecordWriter {
    record: AnswerRecord,
    /// At most [`COUNTS_PER_ROUND`] counts are kept in a period of this length.
    period: Duration,
    /// The total number of per-node changes so far. Counted even in clusters too large to record each change.
    pub revision: u32,
    /// How many messages the run had sent when the record began.
    sent_before: u64,
    pub messages: MessageCount,
    pub gains: Gains,
    /// The marks from before this time belong to a finished picture.
    pub cleared_before: f64,
}

impl RecordWriter {
    pub fn new(world: &dyn World, evaluation: &Evaluation, sent_before: u64) -> Self {
        let (at, interval) = (world.now(), world.mechanisms().gossip_interval);
        let round = interval.map(|interval| interval.micros() as f64);
        let initial =
            if evaluation.answers.len() <= MAX_DETAILED_NODES { evaluation.answers.clone() } else { Vec::new() };
        let record =
            AnswerRecord { start: micros(at), round, skipped: 0, initial, changes: Vec::new(), counts: Vec::new() };
        let period = interval.unwrap_or(world.interval());
        let messages = MessageCount::default();
        let mut gains = Gains::default();
        gains.read_values(world);
        let mut writer = Self { record, period, revision: 0, sent_before, messages, gains, cleared_before: 0.0 };
        writer.count(at, evaluation);
        writer
    }

    /// Returns the record without its first `from` changes.
    pub fn read(&self, from: u32) -> AnswerRecord {
        let mut record = self.record.clone();
        record.skip(from.saturating_sub(record.skipped) as usize);
        record
    }

    /// Returns the time of the latest entry in [`AnswerRecord::counts`].
    pub fn last_change(&self) -> f64 {
        self.record.counts.last().map_or(self.record.start, |count| count.at)
    }

    /// Notes that all changes so far belong to a finished picture.
    pub fn clear_picture(&mut self, now: Instant) {
        let now = micros(now);
        // A lecturer often acts while paused at the very instant of the last change.
        let mut latest = self.record.changes.iter().rev().take_while(|change| change.at == now);
        let ends_now = latest.any(|change| !matches!(change.trigger, Trigger::Command { .. } | Trigger::Elsewhere));
        self.cleared_before = if ends_now { now + 1.0 } else { now };
    }

    /// Makes room for an added node, which counts as down until then.
    pub fn add_node(&mut self) {
        if !self.record.initial.is_empty() {
            self.record.initial.push(NodeAnswer::Down);
        }
    }

    /// Records a change. `describe` is called only if the cluster is small enough.
    pub fn change(&mut self, describe: impl FnOnce() -> AnswerChange) {
        self.revision = self.revision.wrapping_add(1);
        if self.record.initial.is_empty() {
            return;
        }
        if self.record.changes.len() == MAX_CHANGES {
            self.record.skip(MAX_CHANGES / 2);
        }
        self.record.changes.push(describe());
    }

    /// Counts one newly informed node, and updates the number of messages sent so far.
    pub fn count_news(&mut self, world: &dyn World) {
        self.count_stop(world);
        self.messages.sent = self.messages.sent_until_stop;
        self.messages.news = self.messages.news.saturating_add(1);
    }

    /// Updates the number of messages sent so far, after a node has stopped spreading.
    pub fn count_stop(&mut self, world: &dyn World) {
        self.messages.sent_until_stop = (world.tally().sent - self.sent_before).try_into().unwrap_or(u32::MAX);
    }

    pub fn count(&mut self, at: Instant, evaluation: &Evaluation) {
        let count =
            AnswerCount { at: micros(at), yes: evaluation.yes, doubt: evaluation.doubt, total: evaluation.total };
        if self.record.counts.last().is_some_and(|last| AnswerCount { at: count.at, ..*last } == count) {
            return;
        }
        self.push(count);
        while self.record.counts.len() > MAX_COUNTS {
            self.period = self.period * 2;
            std::mem::take(&mut self.record.counts).into_iter().for_each(|count| self.push(count));
        }
    }

    fn push(&mut self, count: AnswerCount) {
        let (start, period) = (self.record.start, self.period.micros());
        let slot = |at: f64| ((at - start) as u64).saturating_mul(COUNTS_PER_ROUND).div_ceil(period);
        self.record.counts.pop_if(|last| slot(last.at) == slot(count.at));
        self.record.counts.push(count);
    }

    pub fn size(&self) -> usize {
        size_of_val(&*self.record.changes) + size_of_val(&*self.record.counts) + size_of_val(&*self.gains.all)
    }
}
