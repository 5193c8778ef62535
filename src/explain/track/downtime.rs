//! Adds up the outages of a rolling restart.

use super::outages::Outages;
use crate::explain::action::raised::Raised;
use crate::explain::model::poll::{Outlook, Poll};
use crate::explain::output::QuestionAction;
use crate::sim::query::World;
use crate::time::{Duration, Instant};

/// Each outage counts until the poll is answered, because a shard can have a master while clients are still refused.
#[derive(Clone, Copy, Default)]
pub(super) struct Downtime {
    since: Option<Instant>,
    /// The total length of the outages that have ended, if there were any.
    pub total: Option<Duration>,
}

impl Downtime {
    /// Returns `None` for any other action, and if an outage is already under way.
    pub fn new(raised: &Raised, poll: &Poll) -> Option<Self> {
        let is_rolling = raised.action == QuestionAction::Rolling && raised.is_about_outage();
        (is_rolling && poll.outlook == Outlook::Answered).then(Self::default)
    }

    /// Returns the updated downtime, or `None` once a later command may have caused an outage.
    pub fn updated(self, raised: &Raised, world: &dyn World, poll: &Poll, outages: &Outages) -> Option<Self> {
        let is_down = || if world.has_shards() { poll.yes < poll.total } else { outages.has_vacancy(world) };
        match (self.since, poll.outlook == Outlook::Answered) {
            (Some(since), true) => {
                Some(Self { since: None, total: Some(self.total.unwrap_or(Duration::ZERO) + world.now().since(since)) })
            }
            (None, false) if is_down() => {
                let is_own = outages.is_open_since(raised.command());
                (is_own || world.acted() == raised.acted).then_some(Self { since: Some(world.now()), ..self })
            }
            _ => Some(self),
        }
    }
}
