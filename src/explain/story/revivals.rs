//! Finds deleted values that come back, and the time from which they can.

use super::StoryEvent;
use super::lines::Lines;
use crate::explain::check::merge::merge_rule;
use crate::explain::check::store;
use crate::kit::content::GRACE;
use crate::observe::tally::UpdateTally;
use crate::protocol::Update;
use crate::sim::query::World;
use crate::time::Instant;
use std::ops::Range;

#[derive(Clone, Default)]
pub(super) struct Revivals {
    /// The updates whose return has been reported since the latest delete.
    reported: Vec<Update>,
    /// The index of a store's latest removal, until its item is back or is added again.
    removal: Option<usize>,
}

impl Revivals {
    /// Handles a node's learning of `update`, and reports the update if it is a deleted value whose tombstone has
    /// expired.
    pub fn observe(&mut self, world: &dyn World, update: Update, lines: &mut Lines) {
        let Some(entry) = world.tally().of(update) else { return };
        if world.is_removal(update) {
            // After a new delete, the same value can return again.
            self.reported.retain(|value| entry.forgotten || !update.covers(*value));
        } else if entry.forgotten && !self.reported.contains(&update) {
            self.reported.push(update);
            lines.push(world, StoryEvent::ValueReturned { value: world.update_name(update) });
        }
    }

    pub fn record_requests(&mut self, world: &dyn World, requests: Range<usize>) {
        self.removal = requests.rev().find(|index| world.request(*index).is_removal).or(self.removal);
    }

    /// Adds a line if a store has undone its latest removal by merging siblings.
    pub fn check_store(&mut self, world: &dyn World, lines: &mut Lines) {
        let Some(index) = self.removal else { return };
        let removal = world.request(index);
        let mut later = (index + 1..world.request_count()).map(|index| world.request(index));
        let is_added_again = later.any(|request| {
            request.written.is_some() && request.key == removal.key && request.changed() == removal.changed()
        });
        if is_added_again {
            self.removal = None;
        } else if let Some(value) = store::resurrected_item(world, index) {
            self.removal = None;
            lines.push(world, StoryEvent::ValueReturned { value });
        }
    }
}

/// Returns when the oldest tombstone that a live node holds will expire. Returns `None` if a clock is wrong, because
/// each node then has a time of its own.
pub(super) fn next_expiry(world: &dyn World) -> Option<Instant> {
    if merge_rule(world) != Some("tombstones") {
        return None;
    }
    let entries = world.tally().updates();
    // A writer's next write replaces its tombstone.
    let newest = entries.chunk_by(|a, b| a.update.subject == b.update.subject).filter_map(<[_]>::last);
    let is_held = |entry: &&UpdateTally| world.is_removal(entry.update) && entry.knowing > 0 && !entry.forgotten;
    let deleted_at = newest.filter(is_held).map(|entry| entry.written_at).min()?;
    let expiry = deleted_at + world.settings().time(GRACE.name);
    let are_clocks_right = world.nodes().all(|node| world.wall_clock(node) == world.now());
    (are_clocks_right && world.now() <= expiry).then_some(expiry)
}
