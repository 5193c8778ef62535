//! The rumor rule: whom a node contacts in a round, what it does with a rumor that it receives, and when it stops.
//!
//! Under feedback, a node loses interest only when a peer already knew the rumor: see `feedback.rs`.

use super::{COLD, HOT, Message, Node, RumorOf, RumorState, Stop, UpdateFeedback};
use crate::kit::content::Payload;
use crate::kit::table::{Keys, Row, UpdateEntry, Updates};
use crate::protocol::{Context, Means, NodeId, Note, Update};
use crate::report::Direction;

impl<V: Payload> RumorOf<V> {
    /// Runs one gossip round: contacts `fanout` random peers.
    #[inline(always)]
    pub(super) fn gossip_round(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>) {
        node.begin_round(self.hunt);
        self.apply_pull_feedback(node, ctx);
        if self.mode != Direction::Push || node.has_hot_rumor() {
            self.contact(node, ctx, self.fanout, self.counts_contacts());
        }
    }

    /// Contacts `peers` random peers. If `counts` is set, each contact counts toward the stop rule.
    #[inline(always)]
    fn contact(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>, peers: u32, counts: bool) {
        // If no contact can end the rumor, every peer gets the same message, and one batch is faster.
        if !counts && let Some(message) = self.first_message(node, ctx) {
            if ctx.is_followed() && ctx.topology.degree(ctx.me) > 0 {
                ctx.mark("contact");
            }
            return ctx.gossip(peers, message);
        }
        self.contact_one_by_one(node, ctx, peers, counts);
    }

    #[inline(never)]
    fn contact_one_by_one(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>, peers: u32, counts: bool) {
        for &peer in ctx.choose(peers).iter() {
            if let Some(message) = self.first_message(node, ctx) {
                ctx.mark("contact");
                ctx.send(peer, message);
            }
            if counts {
                self.count_send(node, ctx);
            }
        }
    }

    /// Returns the message that starts a contact, or `None` in push mode if there is nothing to push.
    #[inline(always)]
    fn first_message(&self, node: &Node<V>, ctx: &Context<'_, Self>) -> Option<Message<V>> {
        let updates = hot(node, ctx);
        match self.mode {
            Direction::Push => (!updates.is_empty()).then_some(Message::Push(updates)),
            Direction::Pull => Some(Message::Request),
            Direction::PushPull => Some(Message::Exchange(updates)),
        }
    }

    /// Answers a pull with the node's hot rumors.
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
    pub(super) fn receive(
        &self,
        node: &mut Node<V>,
        ctx: &mut Context<'_, Self>,
        from: NodeId,
        updates: &Updates<V>,
        asked: bool,
    ) {
        if !self.uses_feedback() {
            // A plain loop, because `for_each` is not inlined here and would cost a call per message.
            for entry in updates.iter() {
                self.receive_update(node, ctx, from, entry);
            }
        } else if !updates.is_empty() {
            let feedback = updates.iter().map(|entry| {
                let needed = self.receive_update(node, ctx, from, entry);
                UpdateFeedback { update: entry.update, needed }
            });
            let feedback = feedback.collect();
            ctx.send(from, Message::Feedback { feedback, asked });
        }
    }

    /// Handles one received update, and returns `true` if the node needed it.
    #[inline(always)]
    pub(super) fn receive_update(
        &self,
        node: &mut Node<V>,
        ctx: &mut Context<'_, Self>,
        from: NodeId,
        entry: &UpdateEntry<V>,
    ) -> bool {
        let needed = self.learn(node, ctx, entry, from, Means::Rumor) || learned_this_round(node, ctx, entry.update);
        if let Stop::Received(_) = self.stop
            && let Some(row) = node.table.row_mut(entry.update.subject)
            && row.state.hot
            && row.update == entry.update
        {
            self.count_toward_stop(row, ctx);
        }
        if needed {
            ctx.note(Note::Needed(entry.update));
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
        entry: &UpdateEntry<V>,
        from: NodeId,
        means: Means,
    ) -> bool {
        let hot = means != Means::Repair || self.stop == Stop::Never;
        let state = if hot { HOT } else { COLD };
        let round = ctx.sync_round.unwrap_or(0);
        let Some(replaced) = node.table.store_if_newer(entry, Keys::ONE, round, state) else {
            ctx.mark("newer").not_newer(entry.update, || node.table.version(entry.update.subject));
            return false;
        };
        let held = replaced.version();
        ctx.mark("newer").newer(entry.update, held);
        ctx.mark("start").holds(hot);
        ctx.mark("spread").flag(hot);
        ctx.mark("store").newer(entry.update, held);
        let was_hot = replaced.0.is_some_and(|row| row.state.hot);
        if was_hot != hot {
            ctx.note(Note::Spreading(hot));
        }
        ctx.note(Note::Learned { update: entry.update, held, from, means });
        if let Some(at) = entry.payload.deleted_at() {
            self.schedule_purge(ctx, at);
        }
        true
    }

    /// Counts one contact toward the stop rule, and stops spreading the update if the rule is met.
    pub(super) fn count_toward_stop(&self, row: &mut Row<RumorState, V>, ctx: &mut Context<'_, Self>) {
        // The count saturates at 255 unless the send limit is higher. The state hashes of saved runs depend on this.
        let ceiling = if let Stop::Sends(limit) = self.stop { limit.max(255) } else { 255 };
        row.state.count += u16::from(u32::from(row.state.count) < ceiling);
        let stops = match self.stop {
            Stop::Never => false,
            Stop::Counter(limit) | Stop::Sends(limit) | Stop::Received(limit) => u32::from(row.state.count) >= limit,
            Stop::Coin(k) => ctx.dice.below(k) == 0,
        };
        if stops {
            match self.stop {
                Stop::Counter(k) | Stop::Sends(k) | Stop::Received(k) if k > 1 => {
                    ctx.mark("stop").numbers(row.state.count, k)
                }
                _ => ctx.mark("stop"),
            };
            stop_spreading(row, ctx);
        }
    }

    /// Counts one send of each hot update toward the stop rule. Used by the rules that ignore feedback.
    pub(super) fn count_send(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>) {
        let sync_round = ctx.sync_round;
        for row in node.table.rows_mut().iter_mut().filter(|row| row.state.hot && !is_fresh(row, sync_round)) {
            self.count_toward_stop(row, ctx);
        }
    }

    /// Returns `true` if each contact that a node starts counts toward the stop rule.
    #[inline]
    fn counts_contacts(&self) -> bool {
        self.mode != Direction::Pull && self.is_blind()
    }

    /// Returns `true` if every send counts toward the stop rule, without feedback ("blind" in Demers et al.).
    #[inline]
    pub(super) fn is_blind(&self) -> bool {
        !matches!(self.stop, Stop::Never | Stop::Received(_)) && !self.uses_feedback()
    }

    /// Counts an incoming contact, and returns `true` if it is within the connection limit.
    #[inline]
    pub(super) fn admits(&self, node: &mut Node<V>) -> bool {
        if self.limit == 0 {
            return true;
        }
        node.incoming_contacts = node.incoming_contacts.saturating_add(1);
        u32::from(node.incoming_contacts) <= self.limit
    }

    /// Tries another peer after a `Busy` reply, if the node has tries left in this round.
    pub(super) fn hunt(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>) {
        if node.hunts > 0 {
            node.hunts -= 1;
            self.contact_one_by_one(node, ctx, 1, false);
        }
    }
}

impl<V: Payload> Node<V> {
    /// Resets the counts of the connection limit.
    #[inline(always)]
    fn begin_round(&mut self, hunts: u32) {
        self.incoming_contacts = 0;
        self.hunts = hunts as u16;
    }

    #[inline(always)]
    fn has_hot_rumor(&self) -> bool {
        self.table.rows().iter().any(|row| row.state.hot)
    }
}

/// Returns `true` if `row` was learned in the current synchronous round. Such a row is not spread until the next.
#[inline]
pub(super) fn is_fresh<V>(row: &Row<RumorState, V>, sync_round: Option<u32>) -> bool {
    sync_round.is_some_and(|round| row.round == round)
}

/// Returns `true` if the node learned `update` earlier in this synchronous round, so a duplicate still counts as
/// needed.
#[inline]
pub(super) fn learned_this_round<V: Payload>(node: &Node<V>, ctx: &Context<'_, RumorOf<V>>, update: Update) -> bool {
    let fresh = |row: &Row<RumorState, V>| is_fresh(row, ctx.sync_round) && row.update == update;
    ctx.sync_round.is_some() && node.table.row(update.subject).is_some_and(fresh)
}

/// Returns the hot updates that the node may send now.
#[inline(always)]
pub(super) fn hot<V: Payload>(node: &Node<V>, ctx: &Context<'_, RumorOf<V>>) -> Updates<V> {
    let rows = node.table.rows().iter().filter(|row| row.state.hot && !is_fresh(row, ctx.sync_round));
    rows.map(Row::entry).collect()
}

pub(super) fn stop_spreading<V: Payload>(row: &mut Row<RumorState, V>, ctx: &mut Context<'_, RumorOf<V>>) {
    row.state.hot = false;
    ctx.note(Note::Spreading(false));
}
