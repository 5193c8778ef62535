//! Disseminates updates, both in periodic gossip packets and piggybacked on probe traffic (memberlist's `state.go:
//! gossip`, `net.go: sendMsg`, `queue.go`, `util.go: kRandomNodes`).

use super::member_state::State;
use super::message::{Body, COMPOUND, EVENT, MemberUpdate, Message, UserBroadcast};
use super::{Ctx, Node, Swim, Timer, member_state};
use crate::kit::broadcast_queue::{Broadcast, retransmit_limit};
use crate::kit::small_list::SmallList;
use crate::kit::table::{Keys, UpdateEntry};
use crate::protocol::{Means, NodeId, Note, Update};
use smallvec::SmallVec;

/// A short list of selected members.
pub type Chosen = SmallVec<NodeId, 4>;

impl Swim {
    pub(super) fn gossip_tick(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        ctx.set_timer(self.config.gossip_interval, Timer::Gossip);
        if node.leaving {
            self.quit_if_leave_sent(node, ctx);
        }
        let has_news = !node.member_updates.is_empty() || !node.broadcasts.is_empty() || node.carries;
        if !self.config.gossip || !has_news {
            return;
        }
        node.member_updates.prefetch_header();
        for target in self.choose_listeners(node, ctx) {
            let packet = self.pack(node, ctx, Body::Gossip);
            if packet.is_idle() && !node.carries {
                break;
            }
            ctx.mark("gossip");
            ctx.send(target, packet);
        }
    }

    /// Chooses the gossip targets. Members that were recently declared dead are eligible too, so that they can refute.
    fn choose_listeners(&self, node: &Node, ctx: &mut Ctx<'_>) -> Chosen {
        let recent = self.config.gossip_to_the_dead;
        let dead_members = &node.dead_members;
        let is_fresh = |ctx: &Ctx<'_>, subject| {
            dead_members.iter().any(|record| record.is_of(subject) && record.age(ctx.steady) <= recent)
        };
        let listens = |ctx: &Ctx<'_>, target| match member_state(ctx, target).state() {
            Some(State::Alive | State::Suspect | State::ConfirmedSuspect) => target != ctx.me,
            Some(State::Dead) => is_fresh(ctx, target),
            _ => false,
        };
        self.choose(node, ctx, self.config.gossip_nodes, listens)
    }

    /// Chooses up to `count` distinct random members that satisfy `fits`. Like memberlist, it shuffles the whole list
    /// in a small cluster, and makes at most three random draws per node in a large one.
    pub(super) fn choose(
        &self,
        node: &Node,
        ctx: &mut Ctx<'_>,
        count: u32,
        fits: impl Fn(&Ctx<'_>, NodeId) -> bool,
    ) -> Chosen {
        let mut chosen = Chosen::new();
        if node.members < 3 * count {
            chosen.extend((0..self.config.nodes as usize).map(NodeId::at).filter(|member| fits(ctx, *member)));
            shuffle(&mut chosen, ctx);
            chosen.truncate(count as usize);
            return chosen;
        }
        for _ in 0..3 * self.config.nodes {
            if chosen.len() == count as usize {
                break;
            }
            let member = NodeId::new(1 + ctx.dice.below(self.config.nodes));
            if fits(ctx, member) && !chosen.contains(&member) {
                chosen.push(member);
            }
        }
        chosen
    }

    /// Sends a datagram, filling its free space with queued broadcasts.
    pub(super) fn send(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: NodeId, body: Body) {
        let packet = self.pack(node, ctx, body);
        ctx.send(to, packet);
    }

    /// Sends a datagram that piggybacks only the given membership update.
    pub(super) fn send_with(&self, ctx: &mut Ctx<'_>, to: NodeId, body: Body, update: MemberUpdate) {
        let bytes = self.config.format.body_bytes(&body) + update.bytes() + 3 * COMPOUND;
        ctx.send(to, Message { body, member_updates: SmallList::One(update), broadcasts: SmallList::None, bytes });
    }

    /// Sends a message over TCP, together with the user updates in `updates`.
    pub(super) fn send_stream(&self, ctx: &mut Ctx<'_>, to: NodeId, body: Body, updates: &[Update]) {
        let events = self.compressed(updates.len() as u32 * (EVENT + self.config.payload_bytes));
        let bytes = self.config.format.body_bytes(&body) + events;
        ctx.send(
            to,
            Message { body, member_updates: SmallList::None, broadcasts: updates.iter().copied().collect(), bytes },
        );
    }

    /// Builds a datagram with membership updates first and user broadcasts second, so churn can starve the latter.
    #[inline(always)]
    pub(super) fn pack(&self, node: &mut Node, ctx: &mut Ctx<'_>, body: Body) -> Message {
        let mut packet = Message {
            bytes: self.config.format.body_bytes(&body),
            body,
            member_updates: SmallList::None,
            broadcasts: SmallList::None,
        };
        if !node.member_updates.is_empty() || !node.broadcasts.is_empty() {
            self.fill(node, ctx, &mut packet);
        }
        packet
    }

    #[inline(always)]
    fn fill(&self, node: &mut Node, ctx: &mut Ctx<'_>, packet: &mut Message) {
        let limit = retransmit_limit(self.config.retransmit_mult, node.members);
        let budget = self.config.packet_bytes.saturating_sub(packet.bytes + COMPOUND);
        let mut left = budget;
        packet.member_updates = node.member_updates.take(&mut left, COMPOUND, limit);
        if let spreading @ 1.. = node.broadcasts.len() {
            packet.broadcasts =
                node.broadcasts.take(&mut left, COMPOUND, limit).iter().map(|entry| entry.update).collect();
            (node.broadcasts.len()..spreading).for_each(|_| ctx.note(Note::Spreading(false)));
        }
        packet.bytes += budget - left + if budget == left { 0 } else { COMPOUND };
    }

    /// Starts a user broadcast at this node.
    pub(super) fn broadcast(&self, node: &mut Node, ctx: &mut Ctx<'_>, update: Update) {
        self.take_up(node, ctx, update, NodeId::NOBODY, Means::Own);
        node.broadcasts.flush();
    }

    /// Handles the user broadcasts received from `from`.
    pub(super) fn receive(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, updates: &[Update], means: Means) {
        for update in updates {
            if self.take_up(node, ctx, *update, from, means) {
                ctx.note(Note::Needed(*update));
            } else {
                ctx.knew_it();
            }
        }
        node.broadcasts.flush();
    }

    /// Stores a user update and queues it for rebroadcast, if it is new. Returns whether it was. The caller must flush
    /// the queue.
    fn take_up(&self, node: &mut Node, ctx: &mut Ctx<'_>, update: Update, from: NodeId, means: Means) -> bool {
        let Some(replaced) = node.heard.store_if_newer(&UpdateEntry::from(update), Keys::ONE, 0, ()) else {
            ctx.mark("update").not_newer(update, || node.heard.version(update.subject));
            return false;
        };
        ctx.mark("update").newer(update, replaced.version());
        // A writer's first broadcast replaces nothing, so the queue need not be searched.
        let is_first = replaced.version() == 0;
        if !is_first {
            node.broadcasts.flush();
        }
        if is_first || node.broadcasts.iter().all(|sent| sent.update.subject != update.subject) {
            ctx.note(Note::Spreading(true));
        }
        node.broadcasts.push_lazily(UserBroadcast { update, bytes: EVENT + self.config.payload_bytes });
        ctx.note(Note::Learned { update, held: replaced.version(), from, means });
        true
    }
}

fn shuffle(members: &mut Chosen, ctx: &mut Ctx<'_>) {
    use rand::seq::SliceRandom;
    members.shuffle(ctx.dice);
}
