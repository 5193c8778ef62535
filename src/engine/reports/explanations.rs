//! The reports that [`explain`](crate::explain) computes: how the cluster reacted to each action.

use super::Reports;
use crate::explain::{AnswerRecord, Estimates, Narrative, Questions, Story, Timeline};

impl Reports<'_> {
    /// Returns the cluster's progress after each of the latest two actions, such as which nodes have an update.
    ///
    /// The result depends only on the run and the moment, not on when or how often it is asked for.
    pub fn questions(&self) -> Questions {
        Timeline::of(self.present).report(self.present)
    }

    /// Returns every action so far with its result, interleaved with consequences such as takeovers and lost values.
    ///
    /// Like [`questions`](Self::questions), the result depends only on the run and the current time.
    pub fn story(&self) -> Story {
        Timeline::of(self.present).story(self.present)
    }

    /// Returns the history of the nodes' answers to one of the [`questions`](Self::questions), skipping the first
    /// `from` changes. Returns `None` if no current question has this id.
    pub fn answer_record(&self, id: i32, from: u32) -> Option<AnswerRecord> {
        Timeline::of(self.present).answer_record(id, from)
    }

    /// Returns a step-by-step explanation of how the cluster has reacted to an action so far. `id` identifies one of
    /// the [`questions`](Self::questions); the result is `None` if none has this id.
    ///
    /// In a cluster of up to 24 nodes, or 60 that pull rumors, this replays the run from the action to the end of the
    /// reaction.
    pub fn narrative(&self, id: i32) -> Option<Narrative> {
        self.past.narrative(id)
    }

    /// Runs about `max_events` events of the replay that [`narrative`](Self::narrative) needs, and returns how many
    /// ran.
    ///
    /// A result below `max_events` means that the replay is complete, so that the next call of `narrative` is quick.
    pub fn prepare_narrative(&self, id: i32, max_events: u64) -> u64 {
        self.past.prepare_narrative(id, max_events)
    }

    /// Returns every node's present estimate.
    pub fn estimates(&self) -> Estimates {
        Estimates::of(self.present)
    }
}
