//! Applies membership updates (memberlist's `state.go: aliveNode, suspectNode, deadNode, refute`).
//!
//! | update at incarnation i | about a peer known at incarnation I | about this node, at I |
//! | --- | --- | --- |
//! | alive | accepted if i > I or the peer is unknown | refuted if i > I |
//! | suspect | accepted if i ≥ I and the peer is alive; a confirmation if it is a suspect | refuted if i ≥ I |
//! | dead | accepted if i ≥ I and the peer is alive or a suspect | refuted if i ≥ I |
//!
//! Every accepted update is rebroadcast with its original source.

use super::message::Fact;
use super::standing::{Standing, State};
use super::{Ctx, Node, Swim, Timer, standing};
use crate::kit::prefetch;
use crate::kit::snug::{give_back, make_room};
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
    fn new(fact: Fact, now: Instant) -> Self {
        let left = fact.standing().state() == Some(State::Left);
        Self { since_ms: (now.micros() / 1_000) as u32, subject: fact.subject().number() as u16, left }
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
    pub(super) fn learn_all(&self, node: &mut Node, ctx: &mut Ctx<'_>, facts: &[Fact]) {
        for facts in facts.chunks(BATCH) {
            let prefetches = self.is_large() && facts.len() > 2;
            if prefetches {
                prefetch_node(node);
                ctx.commons.prefetch(ctx.me, facts.iter().map(Fact::subject));
                node.facts.prefetch_tail();
            }
            let mut held = [Standing::UNKNOWN; BATCH];
            let told = facts.iter().zip(&mut held).map(|(fact, held)| (fact.subject(), (fact.standing(), held)));
            let mut news = ctx.commons.which(ctx.me, told, |standing, (told, held)| {
                *held = standing;
                standing.may_yield_to(told)
            });
            if prefetches && news != 0 {
                let deaths = set_bits(news).filter(|index| facts[*index].standing().is_gone()).count();
                node.suspicions.prefetch(set_bits(news).map(|index| held[index].place()));
                // Declaring a member dead moves the last suspicion into the freed index, so prefetch the states of the
                // last suspects too.
                node.suspicions.last_subjects(deaths).for_each(|subject| _ = black_box(standing(ctx, subject)));
            }
            // Clear the bits of repeated accusations. The processor cannot predict which those are, so avoid branching.
            for index in set_bits(news) {
                news ^= u32::from(is_repeated(node, held[index], facts[index])) << index;
            }
            set_bits(news).for_each(|index| self.learn(node, ctx, facts[index]));
        }
    }

    /// Applies one membership update, unless it is stale.
    pub(super) fn learn(&self, node: &mut Node, ctx: &mut Ctx<'_>, fact: Fact) {
        let held = standing(ctx, fact.subject());
        if !held.yields_to(fact.standing()) {
            return;
        }
        if fact.subject() == ctx.me {
            // Refute an accusation, or an alive message left over from this node's previous process.
            if !node.leaving {
                ctx.mark("about me").numbers(fact.standing().incarnation(), held.incarnation());
                self.refute(node, ctx, fact.standing().incarnation());
            }
            return;
        }
        match fact.standing().state() {
            Some(State::Suspect) if held.is_suspect() => self.confirm(node, ctx, fact, held),
            Some(State::Suspect) => self.suspect(node, ctx, fact, held),
            Some(State::Alive) => self.revive(node, ctx, fact, held),
            _ => self.mark_dead_or_left(node, ctx, fact, held),
        }
    }

    /// Marks a member alive. It may be new, refuting a suspicion, or back after being declared dead.
    fn revive(&self, node: &mut Node, ctx: &mut Ctx<'_>, fact: Fact, held: Standing) {
        if held == Standing::UNKNOWN {
            node.members += 1;
        } else if held.is_suspect() {
            remove_suspicion(node, ctx, held);
        } else if held.is_gone() {
            node.dead_members.retain(|record| !record.is_of(fact.subject()));
        }
        self.believe(node, ctx, fact, held);
    }

    fn suspect(&self, node: &mut Node, ctx: &mut Ctx<'_>, fact: Fact, held: Standing) {
        let terms = &self.config.terms;
        let suspicion = Suspicion::new(fact.subject(), fact.source(), ctx.steady, node.members, terms);
        if suspicion.deadline().since(ctx.steady) >= MAX_WAIT {
            ctx.reach(Limit::SuspicionTimeout);
        }
        self.believe(node, ctx, fact, held);
        let place = node.suspicions.insert(suspicion);
        let state = if terms.expected(node.members) == 0 { State::Condemned } else { State::Suspect };
        let standing = Standing::new(state, fact.standing().incarnation());
        ctx.commons.set(ctx.me, fact.subject(), standing.with_place(place));
        set_alarm(node, ctx, suspicion.deadline());
    }

    /// Counts a confirmation of an existing suspicion, and rebroadcasts it if the accuser is new.
    fn confirm(&self, node: &mut Node, ctx: &mut Ctx<'_>, fact: Fact, held: Standing) {
        let accusation = node.suspicions.accuse(held.place(), fact.source(), &self.config.terms);
        if accusation == Accusation::Known {
            return;
        }
        let deadline = node.suspicions.at_mut(held.place()).deadline();
        if accusation == Accusation::Convinces {
            let condemned = Standing::new(State::Condemned, held.incarnation());
            ctx.commons.set(ctx.me, fact.subject(), condemned.with_place(held.place()));
        }
        ctx.mark("confirm").about(fact.subject());
        node.facts.push_lazily(fact);
        set_alarm(node, ctx, deadline);
    }

    /// Marks a member as dead or left, and ends any suspicion of it.
    fn mark_dead_or_left(&self, node: &mut Node, ctx: &mut Ctx<'_>, fact: Fact, held: Standing) {
        if held.is_suspect() {
            remove_suspicion(node, ctx, held);
        }
        make_room(&mut node.dead_members);
        node.dead_members.push(DeadMember::new(fact, ctx.steady));
        self.believe(node, ctx, fact, held);
    }

    /// Stores a membership update, queues it for rebroadcast, and reports any change of status.
    #[inline(always)]
    fn believe(&self, node: &mut Node, ctx: &mut Ctx<'_>, fact: Fact, held: Standing) {
        ctx.commons.set(ctx.me, fact.subject(), fact.standing());
        node.facts.push_lazily(fact);
        let belief = fact.standing().belief();
        ctx.mark("override").about(fact.subject()).belief(belief);
        if belief != held.belief() {
            let source = if fact.source() == ctx.me { NodeId::NOBODY } else { fact.source() };
            ctx.note(Note::Believes { subject: fact.subject(), belief, source });
        }
    }

    /// Broadcasts that this node is alive at an incarnation above `accused`. Having to refute worsens its health score.
    fn refute(&self, node: &mut Node, ctx: &mut Ctx<'_>, accused: u32) {
        let incarnation = node.incarnation.max(accused) + 1;
        ctx.mark("refute").change(node.incarnation, incarnation);
        node.incarnation = incarnation;
        if Standing::alive(incarnation).incarnation() < incarnation {
            ctx.reach(Limit::Incarnation);
        }
        ctx.commons.set(ctx.me, ctx.me, Standing::alive(node.incarnation));
        node.health.worsen(1);
        node.facts.push_lazily(Fact::alive(ctx.me, node.incarnation, &self.config.format));
    }

    /// Initializes a new process's member list with only itself, and queues its alive message.
    pub(super) fn introduce(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        node.members = 1;
        ctx.commons.set(ctx.me, ctx.me, Standing::alive(node.incarnation));
        node.facts.push_lazily(Fact::alive(ctx.me, node.incarnation, &self.config.format));
    }

    /// Handles the suspicion timer: declares dead every suspect whose deadline has passed.
    pub(super) fn condemn(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        if node.alarm.since(ctx.steady) > ROUNDING {
            return;
        }
        let now = ctx.steady.max(node.alarm);
        node.alarm = Instant::NEVER;
        let (mut place, mut next) = (0, Instant::NEVER);
        if self.is_large() {
            prefetch_node(node);
            node.suspicions.prefetch_last(usize::MAX);
        }
        while let Some(due) = node.suspicions.scan(place, now, &mut next) {
            // Resume at the same index, because another suspicion moves there when this one is removed.
            place = due;
            let subject = node.suspicions.subject(due);
            if self.is_large() {
                node.facts.prefetch_tail();
                black_box(node.suspicions.last_subjects(1).next().map(|moved| standing(ctx, moved)));
            }
            let held = standing(ctx, subject);
            ctx.mark("condemn").about(subject);
            self.mark_dead_or_left(
                node,
                ctx,
                Fact::dead(subject, held.incarnation(), ctx.me, &self.config.format),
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
            ctx.commons.set(ctx.me, NodeId::new(u32::from(record.subject)), Standing::UNKNOWN);
            node.members -= 1;
        }
        give_back(&mut node.dead_members);
    }
}

/// Prefetches the parts of a node's queue, dead list and suspicion list that an update is likely to touch.
#[inline(always)]
fn prefetch_node(node: &Node) {
    node.facts.prefetch_header();
    prefetch::item(node.dead_members.last(), |record| record.since_ms);
    // Declaring a member dead moves the last suspicion in the list, so prefetch more of the list's end once some
    // members are dead.
    node.suspicions.prefetch_last(if node.dead_members.is_empty() { 1 } else { 12 });
}

/// Returns whether the membership update `fact` repeats an accusation that was already counted. This is common during a
/// failure.
#[inline(always)]
fn is_repeated(node: &Node, held: Standing, fact: Fact) -> bool {
    let is_held = (held.code() == fact.standing().code()) & held.is_suspect();
    is_held & node.suspicions.get(held.place()).is_some_and(|suspicion| suspicion.has_heard(fact.source()))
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
fn remove_suspicion(node: &mut Node, ctx: &mut Ctx<'_>, held: Standing) {
    if let Some(moved) = node.suspicions.remove(held.place()) {
        let there = standing(ctx, moved).with_place(held.place());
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
            let record =
                DeadMember::new(Fact::dead(NodeId::new(1), 1, NodeId::new(2), &Format::with_metadata(0)), died_at);
            assert_eq!(
                record.age(died_at + Duration::from_micros(30_000_123)),
                Duration::from_micros(30_000_123),
                "{days}"
            );
        }
    }
}
