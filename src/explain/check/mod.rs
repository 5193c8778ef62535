//! Checks whether a goal's condition holds now, and if not, why. Start with [`evaluate`].

pub(super) mod access;
pub(super) mod backlog;
pub(super) mod failover;
pub(super) mod gap;
pub(super) mod membership;
pub(super) mod merge;
pub(super) mod obstacles;
pub(super) mod partial_cut;
pub(super) mod ring;
pub(super) mod rule;
pub(super) mod seats;
pub(super) mod spread;
pub(super) mod staged_leave;
pub(super) mod store;
pub(super) mod view_counts;

use super::model::evaluation::Evaluation;
use super::model::goal::Goal;
use super::model::sides::Sides;
use crate::sim::query::World;

/// Checks `goal` at every node.
pub(super) fn evaluate(goal: &Goal, world: &dyn World, sides: &Sides) -> Evaluation {
    match goal {
        Goal::Updates(updates) => spread::updates(world, sides, updates),
        Goal::Held { writer, position } => spread::held(world, sides, *writer, *position),
        Goal::Average => spread::average(world, sides),
        Goal::Dead(_) | Goal::Left { .. } | Goal::Back(_) | Goal::Split | Goal::Members => {
            membership::evaluate(goal, world, sides)
        }
        Goal::Service(masters) => failover::service(world, sides, masters),
        Goal::Leader => failover::leader(world, sides),
        Goal::Write(write) if write.others.is_empty() => store::evaluate(world, sides, write),
        Goal::Write(write) => backlog::evaluate(world, sides, write),
    }
}
