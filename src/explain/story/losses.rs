//! Finds the values that are lost to a concurrent write.

use super::lines::Lines;
use super::{LossCause, StoryContext, StoryEvent};
use crate::explain::check::merge::merge_rule;
use crate::explain::check::store;
use crate::explain::model::evaluation::Convergence;
use crate::explain::model::goal::Write;
use crate::explain::output::StoreWrite;
use crate::protocol::{Means, NodeId, Note, Update};
use crate::report::Reason;
use crate::sim::query::World;
use crate::sim::query::predicates::is_incomplete;
use crate::time::Instant;
use std::ops::Range;

/// The maximum number of undecided conflicts to track. Beyond that, the oldest is dropped.
const MAX_CONFLICTS: usize = 16;

/// Two conflicting updates, of which only one can survive.
#[derive(Clone, Copy)]
struct Conflict {
    loser: Update,
    winner: Update,
    cause: LossCause,
}

/// An acknowledged write to a store, and the next write to its key. Both are indices of requests.
#[derive(Clone, Copy)]
struct WritePair {
    first: usize,
    second: usize,
    /// Whether the second write was sent to a side of a partition that lacked the first write.
    is_concurrent: bool,
}

#[derive(Clone, Default)]
pub(super) struct Losses {
    conflicts: Vec<Conflict>,
    /// Under `merge last-writer`, the write with the latest timestamp so far, and that timestamp.
    last_writer: Option<(Update, Instant)>,
    requests: Vec<WritePair>,
}

impl Losses {
    pub fn observe(&mut self, world: &dyn World, note: (NodeId, Note), lines: &mut Lines) {
        let (node, Note::Learned { update, held, means, .. }) = note else { return };
        if means == Means::Own {
            self.record_write(world, node, update, held);
        }
        self.conflicts.retain(|&Conflict { loser, winner, cause }| {
            if loser.subject != NodeId::NOBODY {
                let is_decided = !is_incomplete(world, winner);
                if is_decided {
                    report_loss(world, lines, world.update_name(loser), world.update_name(winner), cause);
                }
                return !is_decided;
            }
            if update.subject != NodeId::NOBODY || held != loser.version {
                return true;
            }
            // A writer that already had the old value has replaced it on purpose.
            if means == Means::Own {
                return false;
            }
            // Each count includes the nodes that have a newer version, so equal counts mean that no node still holds
            // the loser.
            let knowing = |update| world.tally().of(update).map_or(0, |entry| entry.knowing);
            let is_gone = knowing(loser) == knowing(winner);
            if is_gone {
                // The last copy may be replaced by a third value, which was written later than both.
                let cause = if update == winner { cause } else { LossCause::Version };
                report_loss(world, lines, world.update_name(loser), world.update_name(update), cause);
            }
            !is_gone
        });
    }

    fn record_write(&mut self, world: &dyn World, node: NodeId, update: Update, held: u32) {
        let conflict = if update.subject == NodeId::NOBODY {
            skipped_version(world, update, held)
        } else if merge_rule(world) == Some("last-writer") {
            self.compare_timestamps(world, node, update)
        } else {
            None
        };
        self.conflicts.extend(conflict);
        if self.conflicts.len() > MAX_CONFLICTS {
            self.conflicts.remove(0);
        }
    }

    /// Returns the conflict, if any, between `update` and the write with the latest timestamp so far. The later
    /// timestamp wins, and then the higher node, as in [`LastWriter`](crate::kit::last_writer::LastWriter).
    fn compare_timestamps(&mut self, world: &dyn World, node: NodeId, update: Update) -> Option<Conflict> {
        let timestamp = world.wall_clock(node);
        let (leader, leading) = *self.last_writer.get_or_insert((update, timestamp));
        let cause = if timestamp == leading { LossCause::Tie } else { LossCause::Timestamp };
        if (timestamp, node) < (leading, leader.subject) {
            return Some(Conflict { loser: update, winner: leader, cause });
        }
        self.last_writer = Some((update, timestamp));
        (!world.knows(node, leader)).then_some(Conflict { loser: leader, winner: update, cause })
    }

    /// Pairs each write among `requests` with the previous acknowledged write to its key, to check for conflicts later.
    pub fn record_requests(&mut self, context: &StoryContext<'_>, requests: Range<usize>) {
        let StoryContext { world, sides, .. } = *context;
        for index in requests {
            let request = world.request(index);
            if request.written.is_none() {
                continue;
            }
            let is_acknowledged_write = |earlier: &usize| {
                let earlier = world.request(*earlier);
                earlier.key == request.key && earlier.written.is_some() && earlier.answer.is_some()
            };
            let Some(earlier) = (0..index).rfind(is_acknowledged_write) else { continue };
            let holders = store::holders(world, &Write::of_request(world, earlier));
            let is_in_reach = |holder: &NodeId| world.is_up(*holder) && sides.side(*holder) == sides.side(request.node);
            let is_concurrent = !holders.is_empty() && !holders.iter().any(is_in_reach);
            self.requests.push(WritePair { first: earlier, second: index, is_concurrent });
        }
        let excess = self.requests.len().saturating_sub(MAX_CONFLICTS);
        self.requests.drain(..excess);
    }

    /// Reports each write that every replica has dropped in favor of a concurrent write, or of an earlier write from a
    /// node with a fast clock.
    pub fn check_stores(&mut self, context: &StoryContext<'_>, lines: &mut Lines) {
        let StoryContext { world, sides, .. } = *context;
        let is_overwritten = |index: usize| {
            let evaluation = store::evaluate(world, sides, &Write::of_request(world, index));
            evaluation.convergence == Convergence::Never(Reason::Overwritten)
        };
        let value = |index: usize| StoreWrite::of(&world.request(index)).value;
        let mut told = Vec::new();
        self.requests.retain(|&WritePair { first, second, is_concurrent }| {
            let (loser, winner) = match (is_overwritten(first), is_overwritten(second)) {
                (false, false) => return is_concurrent || world.request(second).is_waiting(),
                (true, false) if is_concurrent => (first, second),
                (false, true) => (second, first),
                // The first write was replaced on purpose, or a third write has replaced both.
                (true, _) => return false,
            };
            // A write that no node has, as after a refusal, has replaced nothing.
            if store::holders(world, &Write::of_request(world, winner)).is_empty() {
                return false;
            }
            if let Some((lost, won)) = value(loser).zip(value(winner)).filter(|_| !told.contains(&loser)) {
                report_loss(world, lines, lost, won, LossCause::Timestamp);
                told.push(loser);
            }
            false
        });
    }
}

/// Returns a conflict if the writer of a shared value had not seen the previous version.
fn skipped_version(world: &dyn World, update: Update, held: u32) -> Option<Conflict> {
    let loser = Update { version: update.version.checked_sub(1).filter(|version| *version > held)?, ..update };
    let cause = if world.tally().of(loser)?.written_at == world.now() { LossCause::Tie } else { LossCause::Version };
    // The same value written at several nodes is not a conflict.
    (world.update_name(loser) != world.update_name(update)).then_some(Conflict { loser, winner: update, cause })
}

fn report_loss(world: &dyn World, lines: &mut Lines, value: String, winner: String, cause: LossCause) {
    // Nothing is lost if both writes had the same value.
    if value != winner {
        lines.push(world, StoryEvent::ValueLost { value, winner, cause });
    }
}
