//! Remembers the fault that began an outage, so that later actions during the same outage can refer to it.

use super::raised::{Raised, is_about_network};
use crate::engine::reports::micros;
use crate::engine::reports::questions::check::failover;
use crate::engine::reports::questions::model::poll::Poll;
use crate::engine::reports::questions::model::sides::Sides;
use crate::engine::reports::questions::model::topic::Topic;
use crate::engine::reports::questions::report::{OutageCause, QuestionAction as Action};
use crate::engine::reports::world::World;
use crate::lab::facts::is_master;
use crate::protocol::NodeId;

/// The state of an ongoing outage, captured just before a command.
#[derive(Clone)]
pub(crate) struct OpenOutage {
    cause: OutageCause,
    /// The masters and leaders on a side with a majority. Saved here because a crash erases a node's leadership.
    serving: Vec<NodeId>,
}

impl OpenOutage {
    pub fn new(world: &dyn World, sides: &Sides, poll: &Poll, cause: OutageCause) -> Self {
        let is_serving = |&node: &NodeId| {
            let leads = world.leadership(node).is_some_and(|own| own.leader == Some(node));
            (leads || is_master(world, node)) && poll.sides[sides.side(node)].reason.is_none_or(failover::has_majority)
        };
        Self { cause, serving: world.nodes().filter(is_serving).collect() }
    }
}

impl Raised {
    pub fn is_about_outage(&self) -> bool {
        matches!(self.topic, Topic::Service(_) | Topic::Leader)
    }

    /// Returns the fault that began the outage, which may be this action itself.
    pub fn first_fault(&self) -> Option<OutageCause> {
        let Self { action, subjects, start, series, .. } = self;
        let is_fault =
            matches!(action, Action::Kill | Action::Pause | Action::Partition | Action::Isolate | Action::Cut);
        self.outage_cause.clone().or_else(|| {
            (is_fault && self.is_about_outage() && self.begins_outage).then(|| OutageCause {
                action: *action,
                subjects: subjects.clone(),
                start: micros(*start),
                series: series.commands.clone(),
            })
        })
    }

    /// Attributes the outage to the earlier fault in `outage`, unless this action should be timed as the cause instead.
    pub fn continue_outage(&mut self, outage: &OpenOutage) {
        let OpenOutage { cause, serving } = outage;
        let is_partition = is_about_network(cause.action);
        let begins_outage = match self.action {
            // A partition may have left the service running, on one side or on both.
            Action::Kill | Action::Pause if is_partition => self.subjects.iter().any(|node| serving.contains(node)),
            // Kills at one instant are a single fault.
            Action::Kill => {
                cause.action == Action::Kill && cause.start == micros(self.start) && !self.series.commands.is_empty()
            }
            _ => false,
        };
        let replaces_partition = is_partition
            && is_about_network(self.action)
            && (self.action != Action::Cut || cause.action == Action::Cut);
        if begins_outage {
            self.begins_outage = true;
        } else if self.is_about_outage() && !replaces_partition {
            self.outage_cause = Some(cause.clone());
        }
    }
}
