//! How a node spreads rumors: gossip rounds, contacts, feedback and stop rules.

use super::{COLD, HOT, Heat, Judged, Message, Node, RumorOf, Stop, Timer};
use crate::kit::content::Payload;
use crate::kit::repair::{self, Direction};
use crate::kit::table::{Keys, Row, Told, Updates};
use crate::protocol::{Context, Means, NodeId, Note, Update};
use crate::time::{Duration, Instant};

impl<V: Payload> RumorOf<V> {
    /// Runs one gossip round: applies the feedback on the last round's replies, then contacts peers.
    #[inline(always)]
    pub(super) fn turn(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>) {
        node.taken = 0;
        node.hunts = self.hunt as u16;
        self.settle_asked(node, ctx);
        if self.mode == Direction::Push && !node.table.rows().iter().any(|row| row.mark.hot) {
            return;
        }
        let counts = self.mode != Direction::Pull && self.is_blind();
        if !counts && let Some(message) = self.opening(node, ctx) {
            if ctx.is_followed() && ctx.topology.degree(ctx.me) > 0 {
                ctx.mark("contact");
            }
            ctx.gossip(self.fanout, message);
        } else {
            self.contact(node, ctx, self.fanout, counts);
        }
    }

    /// Returns the message that starts a contact, or `None` in push mode if there is nothing to push.
    #[inline(always)]
    fn opening(&self, node: &Node<V>, ctx: &Context<'_, Self>) -> Option<Message<V>> {
        let news = hot(node, ctx);
        match self.mode {
            Direction::Push => (!news.is_empty()).then_some(Message::Push(news)),
            Direction::Pull => Some(Message::Request),
            Direction::PushPull => Some(Message::Exchange(news)),
        }
    }

    /// Contacts `peers` random peers, one at a time.
    ///
    /// If `counts` is set, each contact counts toward the stop rule, so the node may stop spreading partway through.
    #[inline(never)]
    fn contact(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>, peers: u32, counts: bool) {
        for peer in ctx.choose(peers).iter() {
            if let Some(message) = self.opening(node, ctx) {
                ctx.mark("contact");
                ctx.send(*peer, message);
            }
            if counts {
                self.count_send(node, ctx);
            }
        }
    }

    /// Counts one send of each hot update toward the stop rule. Used by the rules that ignore feedback.
    pub(super) fn count_send(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>) {
        let frozen_round = ctx.frozen_round;
        for row in node.table.rows_mut().iter_mut().filter(|row| row.mark.hot && !is_fresh(row, frozen_round)) {
            self.count_toward_stop(row, ctx);
        }
    }

    /// Returns `true` if every send counts toward the stop rule, without feedback ("blind" in Demers et al.).
    #[inline]
    pub(super) fn is_blind(&self) -> bool {
        !matches!(self.stop, Stop::Never | Stop::Heard(_)) && !self.uses_feedback()
    }

    /// Returns `true` if the stop rule uses feedback from receivers.
    #[inline]
    pub(super) fn uses_feedback(&self) -> bool {
        self.feedback && matches!(self.stop, Stop::Counter(_) | Stop::Coin(_))
    }

    /// Counts an incoming contact, and returns `true` if it is within the connection limit.
    #[inline]
    pub(super) fn admits(&self, node: &mut Node<V>) -> bool {
        if self.limit == 0 {
            return true;
        }
        node.taken = node.taken.saturating_add(1);
        u32::from(node.taken) <= self.limit
    }

    pub(super) fn hunt(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>) {
        if node.hunts > 0 {
            node.hunts -= 1;
            self.contact(node, ctx, 1, false);
        }
    }

    pub(super) fn reply(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>, to: NodeId) {
        let updates = hot(node, ctx);
        if !updates.is_empty() {
            ctx.mark("reply");
            ctx.send(to, Message::Reply(updates));
            if self.is_blind() {
                self.count_send(node, ctx);
            }
        }
    }

    /// Handles received updates, and sends feedback on them if the stop rule uses it.
    #[inline(always)]
    pub(super) fn hear(
        &self,
        node: &mut Node<V>,
        ctx: &mut Context<'_, Self>,
        from: NodeId,
        updates: &Updates<V>,
        asked: bool,
    ) {
        if !self.uses_feedback() {
            // A plain loop, because `for_each` is not inlined here and would cost a call per message.
            for told in updates.iter() {
                self.receive_update(node, ctx, from, told);
            }
        } else if !updates.is_empty() {
            let judged = updates.iter().map(|told| {
                let needed = self.receive_update(node, ctx, from, told);
                Judged { update: told.update, needed }
            });
            let judged = judged.collect();
            ctx.send(from, Message::Feedback { judged, asked });
        }
    }

    /// Handles one received update, and returns `true` if the node needed it.
    #[inline(always)]
    pub(super) fn receive_update(
        &self,
        node: &mut Node<V>,
        ctx: &mut Context<'_, Self>,
        from: NodeId,
        told: &Told<V>,
    ) -> bool {
        let needed = self.learn(node, ctx, told, from, Means::Rumor) || is_news(node, ctx, told.update);
        if let Stop::Heard(_) = self.stop
            && let Some(row) = node.table.row_mut(told.update.subject)
            && row.mark.hot
            && row.update == told.update
        {
            self.count_toward_stop(row, ctx);
        }
        if needed {
            ctx.note(Note::Needed(told.update));
        } else {
            ctx.knew_it();
        }
        needed
    }

    /// Stores an update if it is newer than the local version. Returns `true` if it was stored.
    #[inline(always)]
    pub(super) fn learn(
        &self,
        node: &mut Node<V>,
        ctx: &mut Context<'_, Self>,
        told: &Told<V>,
        from: NodeId,
        means: Means,
    ) -> bool {
        let hot = means != Means::Repair || self.stop == Stop::Never;
        let mark = if hot { HOT } else { COLD };
        let round = ctx.frozen_round.unwrap_or(0);
        let Some(replaced) = node.table.take(told, Keys::ONE, round, mark) else {
            ctx.mark("newer").not_newer(told.update, || node.table.version(told.update.subject));
            return false;
        };
        let held = replaced.version();
        ctx.mark("newer").newer(told.update, held);
        ctx.mark("start").holds(hot);
        ctx.mark("spread").flag(hot);
        ctx.mark("store").newer(told.update, held);
        let was_hot = replaced.0.is_some_and(|row| row.mark.hot);
        if was_hot != hot {
            ctx.note(Note::Spreading(hot));
        }
        ctx.note(Note::Learned { update: told.update, held, from, means });
        if let Some(at) = told.says.deleted_at() {
            self.schedule_purge(ctx, at);
        }
        true
    }

    /// Handles feedback on updates that this node sent.
    ///
    /// Feedback on a push counts at once. Feedback on replies counts once per round, however many peers asked (Demers
    /// et al. 1987, footnote to Table 3).
    pub(super) fn handle_feedback(
        &self,
        node: &mut Node<V>,
        ctx: &mut Context<'_, Self>,
        judged: &[Judged],
        asked: bool,
    ) {
        for Judged { update, needed } in judged {
            let row = node.table.row_mut(update.subject);
            let Some(row) = row.filter(|row| row.update.version == update.version && row.mark.hot) else { continue };
            match (asked, needed) {
                (true, true) => row.mark.feedback |= super::WANTED,
                (true, false) => row.mark.feedback |= super::UNWANTED,
                (false, true) => self.reset_counter(row),
                (false, false) => self.count_toward_stop(row, ctx),
            }
        }
    }

    pub(super) fn settle_asked(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>) {
        if self.mode == Direction::Push || !self.uses_feedback() {
            return;
        }
        for row in node.table.rows_mut().iter_mut().filter(|row| row.mark.hot) {
            let feedback = std::mem::take(&mut row.mark.feedback);
            match (feedback & super::WANTED != 0, feedback & super::UNWANTED != 0) {
                (true, _) => self.reset_counter(row),
                (false, true) => self.count_toward_stop(row, ctx),
                (false, false) => {}
            }
        }
    }

    pub(super) fn reset_counter(&self, row: &mut Row<Heat, V>) {
        if self.reset {
            row.mark.count = 0;
        }
    }

    /// Counts one contact toward the stop rule, and stops spreading the update if the rule is met.
    pub(super) fn count_toward_stop(&self, row: &mut Row<Heat, V>, ctx: &mut Context<'_, Self>) {
        // The count saturates at 255 unless the send limit is higher. The state hashes of saved runs depend on this.
        let ceiling = if let Stop::Sends(limit) = self.stop { limit.max(255) } else { 255 };
        row.mark.count += u16::from(u32::from(row.mark.count) < ceiling);
        let stops = match self.stop {
            Stop::Never => false,
            Stop::Counter(limit) | Stop::Sends(limit) | Stop::Heard(limit) => u32::from(row.mark.count) >= limit,
            Stop::Coin(k) => ctx.dice.below(k) == 0,
        };
        if stops {
            match self.stop {
                Stop::Counter(k) | Stop::Sends(k) | Stop::Heard(k) if k > 1 => {
                    ctx.mark("stop").numbers(row.mark.count, k)
                }
                _ => ctx.mark("stop"),
            };
            cool(row, ctx);
        }
    }

    pub(super) fn compare(
        &self,
        node: &mut Node<V>,
        ctx: &mut Context<'_, Self>,
        from: NodeId,
        message: &repair::Message<V>,
    ) {
        if let Some(answer) = self.repair.answer(&node.table, message, ctx.frozen_round, ctx.dice) {
            ctx.send(from, Message::Repair(answer));
        }
        let mut needed = false;
        for told in message.updates() {
            if self.learn(node, ctx, told, from, Means::Repair) || is_news(node, ctx, told.update) {
                needed = true;
                ctx.note(Note::Needed(told.update));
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
            if row.mark.hot {
                ctx.note(Note::Spreading(false));
            }
        }
    }
}

/// Returns `true` if `row` was learned in the current synchronous round. Such a row is not spread until the next.
#[inline]
pub(super) fn is_fresh<V>(row: &Row<Heat, V>, frozen_round: Option<u32>) -> bool {
    frozen_round.is_some_and(|round| row.round == round)
}

/// Returns `true` if the node learned `update` earlier in this synchronous round, so a duplicate still counts as
/// needed.
#[inline]
pub(super) fn is_news<V: Payload>(node: &Node<V>, ctx: &Context<'_, RumorOf<V>>, update: Update) -> bool {
    let fresh = |row: &Row<Heat, V>| is_fresh(row, ctx.frozen_round) && row.update == update;
    ctx.frozen_round.is_some() && node.table.row(update.subject).is_some_and(fresh)
}

/// Returns the hot updates that the node may send now.
#[inline(always)]
pub(super) fn hot<V: Payload>(node: &Node<V>, ctx: &Context<'_, RumorOf<V>>) -> Updates<V> {
    let told = node.table.rows().iter().filter(|row| row.mark.hot && !is_fresh(row, ctx.frozen_round));
    told.map(Row::told).collect()
}

pub(super) fn cool<V: Payload>(row: &mut Row<Heat, V>, ctx: &mut Context<'_, RumorOf<V>>) {
    row.mark.hot = false;
    ctx.note(Note::Spreading(false));
}
