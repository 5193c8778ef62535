//! Keeps the fault that began an outage, while later actions ask about that outage again.

use super::raise::{Raised, is_about_network};
use super::topic::Topic;
use super::{QuestionAction as Action, SeriesCommand};
use crate::engine::reports::micros;
use crate::protocol::NodeId;
use serde::Serialize;

/// The action that left a shard without a master, or a server without a leader.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct OutageCause {
    /// What it was.
    pub action: Action,
    /// The nodes that it, or its `series`, acted on.
    pub subjects: Vec<NodeId>,
    /// When it acted, in microseconds.
    pub start: f64,
    /// The kills in a row of which it was the last, if there were several.
    pub series: Vec<SeriesCommand>,
}

impl Raised {
    fn is_about_outage(&self) -> bool {
        matches!(self.topic, Topic::Service(_) | Topic::Leader)
    }

    /// Returns the fault that began the outage that it asks about, which may be its own action.
    pub fn first_fault(&self) -> Option<OutageCause> {
        let Self { action, subjects, start, series, .. } = self;
        let is_fault =
            matches!(action, Action::Kill | Action::Pause | Action::Partition | Action::Isolate | Action::Cut);
        self.outage_cause.clone().or_else(|| {
            (is_fault && self.is_about_outage() && !self.was_disturbed).then(|| OutageCause {
                action: *action,
                subjects: subjects.clone(),
                start: micros(*start),
                series: series.commands.clone(),
            })
        })
    }

    /// Takes over the cause of an outage that is still going on, unless it heals or replaces that very partition.
    pub fn continue_outage(&mut self, cause: &OutageCause) {
        if cause.start == micros(self.start) && cause.action == self.action && !self.series.commands.is_empty() {
            // Kills at one instant are a single fault.
            self.was_disturbed = false;
        } else if self.is_about_outage() && !(is_about_network(cause.action) && is_about_network(self.action)) {
            self.outage_cause = Some(cause.clone());
        }
    }
}
