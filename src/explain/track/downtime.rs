//! Adds up the outages of a rolling restart.

use super::outages::Outages;
use crate::explain::action::spec::QuestionSpec;
use crate::explain::model::evaluation::{Convergence, Evaluation};
use crate::explain::output::QuestionAction;
use crate::sim::query::World;
use crate::time::{Duration, Instant};

/// Each outage counts until the evaluation is answered, because a shard can have a master while clients are still
/// refused.
#[derive(Clone, Copy, Default)]
pub(super) struct Downtime {
    since: Option<Instant>,
    /// The total length of the outages that have ended, if there were any.
    pub total: Option<Duration>,
}

impl Downtime {
    /// Returns `None` for any other action, and if an outage is already under way.
    pub fn new(spec: &QuestionSpec, evaluation: &Evaluation) -> Option<Self> {
        let is_rolling = spec.action == QuestionAction::Rolling && spec.is_about_outage();
        (is_rolling && evaluation.convergence == Convergence::Answered).then(Self::default)
    }

    /// Returns the updated downtime, or `None` once a later command may have caused an outage.
    pub fn updated(
        self,
        spec: &QuestionSpec,
        world: &dyn World,
        evaluation: &Evaluation,
        outages: &Outages,
    ) -> Option<Self> {
        let is_down =
            || if world.has_shards() { evaluation.yes < evaluation.total } else { outages.has_vacancy(world) };
        match (self.since, evaluation.convergence == Convergence::Answered) {
            (Some(since), true) => {
                Some(Self { since: None, total: Some(self.total.unwrap_or(Duration::ZERO) + world.now().since(since)) })
            }
            (None, false) if is_down() => {
                let is_own = outages.is_open_since(spec.command());
                (is_own || world.executed() == spec.executed).then_some(Self { since: Some(world.now()), ..self })
            }
            _ => Some(self),
        }
    }
}
