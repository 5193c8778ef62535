//! Checks whether a topic's condition holds now, and if not, why. Start with [`poll`].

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
pub(super) mod survey;

use super::model::poll::Poll;
use super::model::sides::Sides;
use super::model::topic::Topic;
use crate::sim::query::World;

/// Checks `topic` at every node.
pub(super) fn poll(topic: &Topic, world: &dyn World, sides: &Sides) -> Poll {
    match topic {
        Topic::Updates(updates) => spread::updates(world, sides, updates),
        Topic::Held { writer, position } => spread::held(world, sides, *writer, *position),
        Topic::Average => spread::average(world, sides),
        Topic::Dead(_) | Topic::Left { .. } | Topic::Back(_) | Topic::Split | Topic::Members => {
            membership::poll(topic, world, sides)
        }
        Topic::Service(masters) => failover::service(world, sides, masters),
        Topic::Leader => failover::leader(world, sides),
        Topic::Write(write) if write.others.is_empty() => store::poll(world, sides, write),
        Topic::Write(write) => backlog::poll(world, sides, write),
    }
}
