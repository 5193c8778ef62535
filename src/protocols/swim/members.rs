//! Applies membership updates (memberlist's `state.go: aliveNode, suspectNode, deadNode, refute`).
//!
//! | update at incarnation i | about a peer known at incarnation I | about this node, at I |
//! | --- | --- | --- |
//! | alive | accepted if i > I or the peer is unknown | refuted if i > I |
//! | suspect | accepted if i ≥ I and the peer is alive; a confirmation if it is a suspect | refuted if i ≥ I |
//! | dead | accepted if i ≥ I and the peer is alive or a suspect | refuted if i ≥ I |
//!
//! Every accepted update is rebroadcast with its original source.

use super::member_state::{MemberState, State};
use super::message::MemberUpdate;
use super::{Ctx, Node, Swim, Timer, member_state};
use crate::kit::capacity::{reserve_one, shrink};
use crate::kit::prefetch;
use crate::kit::suspicion::{Accusation, MAX_WAIT, Suspicion};
use crate::protocol::{Limit, NodeId, Note};
use crate::time::{Duration, Instant};
use std::hint::black_box;

/// How early a timer may fire because of rounding on a drifting clock.
const ROUNDING: Duration = Duration::from_millis(1);

/// The number of membership updates that are filtered in one batch, with one bit for each.
const BATCH: usize = u32::BITS as usize;

/// A record of a dead or left member. It is compact because a run may hold millions: the time is in milliseconds, and
/// wraps after about 50 days.
#[derive(Clone, Copy, Debug)]
pub struct DeadMember {
    since_ms: u32,
    subject: u16,
    left: bool,
}

impl DeadMember {
    fn new(update: MemberUpdate, now: Instant) -> Self {
        let left = update.member_state().state() == Some(State::Left);
        Self { since_ms: (now.micros() / 1_000) as u32, subject: update.subject().number() as u16, left }
    }

    pub fn is_of(self, subject: NodeId) -> bool {
        u32::from(self.subject) == subject.number()
    }

    pub fn age(self, now: Instant) -> Duration {
        let ms = ((now.micros() / 1_000) as u32).wrapping_sub(self.since_ms);
        Duration::from_micros(u64::from(ms) * 1_000 + now.micros() % 1_000)
    }
}

impl Node {
    /// Formats the number of members in each state. This node counts as alive.
    pub(super) fn census(&self) -> String {
        let left = self.dead_members.iter().filter(|record| record.left).count();
        let (suspect, dead) = (self.suspicions.iter().count(), self.dead_members.len() - left);
        let alive = self.members as usize - suspect - dead - left;
        format!("{alive} alive, {suspect} suspect, {dead} dead, {left} left")
    }
}

impl Swim {
    /// Applies a list of membership updates. Most are stale, so each batch is filtered cheaply first.
    #[inline]
    pub(super) fn learn_all(&self, node: &mut Node, ctx: &mut Ctx<'_>, member_updates: &[MemberUpdate]) {
        for batch in member_updates.chunks(BATCH) {
            let prefetches = self.is_large() && batch.len() > 2;
            if prefetches {
                prefetch_node(node);
                ctx.commons.prefetch(ctx.me, batch.iter().map(MemberUpdate::subject));
                node.member_updates.prefetch_tail();
            }
            let mut held = [MemberState::UNKNOWN; BATCH];
            let incoming =
                batch.iter().zip(&mut held).map(|(update, held)| (update.subject(), (update.member_state(), held)));
            let mut fresh = ctx.commons.which(ctx.me, incoming, |member_state, (theirs, held)| {
                *held = member_state;
                member_state.may_yield_to(theirs)
            });
            if prefetches && fresh != 0 {
                let deaths = set_bits(fresh).filter(|index| batch[*index].member_state().is_gone()).count();
                node.suspicions.prefetch(set_bits(fresh).map(|index| held[index].index()));
                // Declaring a member dead moves the last suspicion into the freed index, so prefetch the states of the
                // last suspects too.
                node.suspicions.last_subjects(deaths).for_each(|subject| _ = black_box(member_state(ctx, subject)));
            }
            // Clear the bits of repeated accusations. The processor cannot predict which those are, so avoid branching.
            for index in set_bits(fresh) {
                fresh ^= u32::from(is_repeated(node, held[index], batch[index])) << index;
            }
            set_bits(fresh).for_each(|index| self.learn(node, ctx, batch[index]));
        }
    }

    /// Applies one membership update, unless it is stale.
    pub(super) fn learn(&self, node: &mut Node, ctx: &mut Ctx<'_>, update: MemberUpdate) {
        let held = member_state(ctx, update.subject());
        if !held.yields_to(update.member_state()) {
            return;
        }
        if update.subject() == ctx.me {
            // Refute an accusation, or an alive message left over from this node's previous process.
            if !node.leaving {
                ctx.mark("about me").numbers(update.member_state().incarnation(), held.incarnation());
                self.refute(node, ctx, update.member_state().incarnation());
            }
            return;
        }
        match update.member_state().state() {
            Some(State::Suspect) if held.is_suspect() => self.confirm(node, ctx, update, held),
            Some(State::Suspect) => self.suspect(node, ctx, update, held),
            Some(State::Alive) => self.revive(node, ctx, update, held),
            _ => self.mark_dead_or_left(node, ctx, update, held),
        }
    }

    /// Marks a member alive. It may be new, refuting a suspicion, or back after being declared dead.
    fn revive(&self, node: &mut Node, ctx: &mut Ctx<'_>, update: MemberUpdate, held: MemberState) {
        if held == MemberState::UNKNOWN {
            node.members += 1;
        } else if held.is_suspect() {
            remove_suspicion(node, ctx, held);
        } else if held.is_gone() {
            node.dead_members.retain(|record| !record.is_of(update.subject()));
        }
        self.believe(node, ctx, update, held);
    }

    fn suspect(&self, node: &mut Node, ctx: &mut Ctx<'_>, update: MemberUpdate, held: MemberState) {
        let suspicion_config = &self.config.suspicion_config;
        let suspicion = Suspicion::new(update.subject(), update.source(), ctx.steady, node.members, suspicion_config);
        if suspicion.deadline().since(ctx.steady) >= MAX_WAIT {
            ctx.reach(Limit::SuspicionTimeout);
        }
        self.believe(node, ctx, update, held);
        let index = node.suspicions.insert(suspicion);
        let state = if suspicion_config.expected(node.members) == 0 { State::ConfirmedSuspect } else { State::Suspect };
        let member_state = MemberState::new(state, update.member_state().incarnation());
        ctx.commons.set(ctx.me, update.subject(), member_state.with_index(index));
        set_alarm(node, ctx, suspicion.deadline());
    }

    /// Counts a confirmation of an existing suspicion, and rebroadcasts it if the accuser is new.
    fn confirm(&self, node: &mut Node, ctx: &mut Ctx<'_>, update: MemberUpdate, held: MemberState) {
        let accusation = node.suspicions.accuse(held.index(), update.source(), &self.config.suspicion_config);
        if accusation == Accusation::Known {
            return;
        }
        let deadline = node.suspicions.at_mut(held.index()).deadline();
        if accusation == Accusation::FinalConfirmation {
            let confirmed = MemberState::new(State::ConfirmedSuspect, held.incarnation());
            ctx.commons.set(ctx.me, update.subject(), confirmed.with_index(held.index()));
        }
        ctx.mark("confirm").about(update.subject());
        node.member_updates.push_lazily(update);
        set_alarm(node, ctx, deadline);
    }

    /// Marks a member as dead or left, and ends any suspicion of it.
    fn mark_dead_or_left(&self, node: &mut Node, ctx: &mut Ctx<'_>, update: MemberUpdate, held: MemberState) {
        if held.is_suspect() {
            remove_suspicion(node, ctx, held);
        }
        reserve_one(&mut node.dead_members);
        node.dead_members.push(DeadMember::new(update, ctx.steady));
        self.believe(node, ctx, update, held);
    }

    /// Stores a membership update, queues it for rebroadcast, and reports any change of status.
    #[inline(always)]
    fn believe(&self, node: &mut Node, ctx: &mut Ctx<'_>, update: MemberUpdate, held: MemberState) {
        ctx.commons.set(ctx.me, update.subject(), update.member_state());
        node.member_updates.push_lazily(update);
        let belief = update.member_state().belief();
        ctx.mark("override").about(update.subject()).belief(belief);
        if belief != held.belief() {
            let source = if update.source() == ctx.me { NodeId::NOBODY } else { update.source() };
            ctx.note(Note::Believes { subject: update.subject(), belief, source });
        }
    }

    /// Broadcasts that this node is alive at an incarnation above `accused`. Having to refute worsens its health score.
    fn refute(&self, node: &mut Node, ctx: &mut Ctx<'_>, accused: u32) {
        let incarnation = node.incarnation.max(accused) + 1;
        ctx.mark("refute").change(node.incarnation, incarnation);
        node.incarnation = incarnation;
        if MemberState::alive(incarnation).incarnation() < incarnation {
            ctx.reach(Limit::Incarnation);
        }
        ctx.commons.set(ctx.me, ctx.me, MemberState::alive(node.incarnation));
        node.health.worsen(1);
        node.member_updates.push_lazily(MemberUpdate::alive(ctx.me, node.incarnation, &self.config.format));
    }

    /// Initializes a new process's member list with only itself, and queues its alive message.
    pub(super) fn introduce(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        node.members = 1;
        ctx.commons.set(ctx.me, ctx.me, MemberState::alive(node.incarnation));
        node.member_updates.push_lazily(MemberUpdate::alive(ctx.me, node.incarnation, &self.config.format));
    }

    /// Handles the suspicion timer: declares dead every suspect whose deadline has passed.
    pub(super) fn condemn(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.alarm.since(ctx.steady) > ROUNDING {
            return;
        }
        let now = ctx.steady.max(node.alarm);
        node.alarm = Instant::NEVER;
        let (mut index, mut next) = (0, Instant::NEVER);
        if self.is_large() {
            prefetch_node(node);
            node.suspicions.prefetch_last(usize::MAX);
        }
        while let Some(due) = node.suspicions.scan(index, now, &mut next) {
            // Resume at the same index, because another suspicion moves there when this one is removed.
            index = due;
            let subject = node.suspicions.subject(due);
            if self.is_large() {
                node.member_updates.prefetch_tail();
                black_box(node.suspicions.last_subjects(1).next().map(|moved| member_state(ctx, moved)));
            }
            let held = member_state(ctx, subject);
            ctx.mark("condemn").about(subject);
            self.mark_dead_or_left(
                node,
                ctx,
                MemberUpdate::dead(subject, held.incarnation(), ctx.me, &self.config.format),
                held,
            );
        }
        set_alarm(node, ctx, next);
    }

    /// Erases the members that have been dead or left for longer than `gossip-to-the-dead`.
    pub(super) fn erase_the_dead(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let keep = self.config.gossip_to_the_dead;
        let erased = node.dead_members.partition_point(|record| record.age(ctx.steady) > keep);
        for record in node.dead_members.drain(..erased) {
            ctx.commons.set(ctx.me, NodeId::new(u32::from(record.subject)), MemberState::UNKNOWN);
            node.members -= 1;
        }
        shrink(&mut node.dead_members);
    }
}

/// Prefetches the parts of a node's queue, dead list and suspicion list that an update is likely to touch.
#[inline(always)]
fn prefetch_node(node: &Node) {
    node.member_updates.prefetch_header();
    prefetch::item(node.dead_members.last(), |record| record.since_ms);
    // Declaring a member dead moves the last suspicion in the list, so prefetch more of the list's end once some
    // members are dead.
    node.suspicions.prefetch_last(if node.dead_members.is_empty() { 1 } else { 12 });
}

/// Returns whether the membership update `update` repeats an accusation that was already counted. This is common during
/// a failure.
#[inline(always)]
fn is_repeated(node: &Node, held: MemberState, update: MemberUpdate) -> bool {
    let is_held = (held.code() == update.member_state().code()) & held.is_suspect();
    is_held & node.suspicions.get(held.index()).is_some_and(|suspicion| suspicion.has_heard(update.source()))
}

/// Returns the positions of the set bits, lowest first.
#[inline(always)]
fn set_bits(mut bits: u32) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let position = (bits > 0).then(|| bits.trailing_zeros() as usize)?;
        bits &= bits - 1;
        Some(position)
    })
}

/// Removes a suspicion. If another one moves to its index, updates the index in that suspect's state.
fn remove_suspicion(node: &mut Node, ctx: &mut Ctx<'_>, held: MemberState) {
    if let Some(moved) = node.suspicions.remove(held.index()) {
        let there = member_state(ctx, moved).with_index(held.index());
        ctx.commons.set(ctx.me, moved, there);
    }
}

/// Sets the single timer that all suspicions share to `deadline`, unless the timer is already due earlier.
fn set_alarm(node: &mut Node, ctx: &mut Ctx<'_>, deadline: Instant) {
    if deadline < node.alarm {
        node.alarm = deadline;
        ctx.set_timer(deadline.since(ctx.steady), Timer::Suspicions);
    }
}

#[cfg(test)]
mod tests {
    use super::super::wire::Format;
    use super::*;

    #[test]
    fn a_dead_members_age_is_correct_after_fifty_days() {
        for days in [0, 49, 50, 400] {
            let died_at = Instant::ZERO + Duration::from_secs(86_400 * days);
            let record = DeadMember::new(
                MemberUpdate::dead(NodeId::new(1), 1, NodeId::new(2), &Format::with_metadata(0)),
                died_at,
            );
            assert_eq!(
                record.age(died_at + Duration::from_micros(30_000_123)),
                Duration::from_micros(30_000_123),
                "{days}"
            );
        }
    }
}
