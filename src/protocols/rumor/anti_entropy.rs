//! The optional anti-entropy that backs up the rumor, and the expiry of tombstones.

use super::spread::learned_this_round;
use super::{Message, Node, RumorOf, Timer};
use crate::kit::content::Payload;
use crate::kit::repair;
use crate::protocol::{Context, Means, NodeId, Note};
use crate::time::{Duration, Instant};

impl<V: Payload> RumorOf<V> {
    /// Handles one message of an anti-entropy exchange.
    pub(super) fn compare(
        &self,
        node: &mut Node<V>,
        ctx: &mut Context<'_, Self>,
        from: NodeId,
        message: &repair::Message<V>,
    ) {
        if let Some(answer) = self.repair.answer(&node.table, message, ctx.sync_round, ctx.dice) {
            ctx.send(from, Message::Repair(answer));
        }
        let mut needed = false;
        for entry in message.updates() {
            if self.learn(node, ctx, entry, from, Means::Repair) || learned_this_round(node, ctx, entry.update) {
                needed = true;
                ctx.note(Note::Needed(entry.update));
            }
        }
        if !needed && !message.updates().is_empty() {
            ctx.knew_it();
        }
    }

    /// Schedules a purge for just after the tombstone's grace period ends.
    pub(super) fn schedule_purge(&self, ctx: &mut Context<'_, Self>, deleted_at: Instant) {
        let left = (deleted_at + self.grace).since(ctx.now);
        ctx.set_timer(left + Duration::from_micros(1), Timer::Purge);
    }

    pub(super) fn purge(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>) {
        for row in node.table.purge(ctx.now, self.grace) {
            ctx.note(Note::Forgot(row.update));
            if row.state.hot {
                ctx.note(Note::Spreading(false));
            }
        }
    }
}
