//! Which news beats which: memberlist's `state.go: aliveNode, suspectNode, deadNode, refute`.
//!
//! | news, at incarnation i | of another, held at I | of myself |
//! | --- | --- | --- |
//! | alive | believed if i > I, or never heard of | refuted if above my own incarnation |
//! | suspect | believed if i ≥ I and alive; counts as a confirmation if suspected already | refuted if i ≥ I |
//! | dead | believed if i ≥ I and not gone already | refuted if i ≥ I |
//!
//! All that is believed is passed on, with its first source.

use super::message::Fact;
use super::standing::{Standing, State};
use super::{Ctx, Node, Swim, Timer, standing};
use crate::kit::prefetch;
use crate::kit::snug::{give_back, make_room};
use crate::kit::suspicion::{Accusation, MAX_WAIT, Suspicion};
use crate::protocol::{Limit, NodeId, Note};
use crate::time::{Duration, Instant};
use std::hint::black_box;

/// By how much a timer may ring before its time on a clock that drifts.
const ROUNDING: Duration = Duration::from_millis(1);

/// The number of facts that are screened together, one bit each.
const BATCH: usize = u32::BITS as usize;

/// Who is gone, and since when, in whole milliseconds: small, for there are millions. The count starts over after fifty days.
#[derive(Clone, Copy, Debug)]
pub struct Grave {
    since_ms: u32,
    subject: u16,
    left: bool,
}

impl Grave {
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
    /// How many members are in which state, in words. Itself counts as alive.
    pub(super) fn census(&self) -> String {
        let left = self.graves.iter().filter(|grave| grave.left).count();
        let (suspect, dead) = (self.suspicions.iter().count(), self.graves.len() - left);
        let alive = self.members as usize - suspect - dead - left;
        format!("{alive} alive, {suspect} suspect, {dead} dead, {left} left")
    }
}

impl Swim {
    /// News of members, of which most is old.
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
                let burials = set_bits(news).filter(|index| facts[*index].standing().is_gone()).count();
                node.suspicions.prefetch(set_bits(news).map(|index| held[index].place()));
                // Each burial moves the last suspicion, which changes the standing of its subject.
                node.suspicions.last_subjects(burials).for_each(|subject| _ = black_box(standing(ctx, subject)));
            }
            // Repetitions are unpredictable, so they are filtered out without branching.
            for index in set_bits(news) {
                news ^= u32::from(is_repeated(node, held[index], facts[index])) << index;
            }
            set_bits(news).for_each(|index| self.learn(node, ctx, facts[index]));
        }
    }

    /// News of a member.
    pub(super) fn learn(&self, node: &mut Node, ctx: &mut Ctx<'_>, fact: Fact) {
        let held = standing(ctx, fact.subject());
        if !held.yields_to(fact.standing()) {
            return;
        }
        if fact.subject() == ctx.me {
            // An accusation, or the memory of an earlier life of mine.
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
            _ => self.bury(node, ctx, fact, held),
        }
    }

    /// Somebody is new, refutes, or is back.
    fn revive(&self, node: &mut Node, ctx: &mut Ctx<'_>, fact: Fact, held: Standing) {
        if held == Standing::UNKNOWN {
            node.members += 1;
        } else if held.is_suspect() {
            acquit(node, ctx, held);
        } else if held.is_gone() {
            node.graves.retain(|grave| !grave.is_of(fact.subject()));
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

    /// Another accuser of one who is suspected.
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

    /// Somebody is dead or has left.
    fn bury(&self, node: &mut Node, ctx: &mut Ctx<'_>, fact: Fact, held: Standing) {
        if held.is_suspect() {
            acquit(node, ctx, held);
        }
        make_room(&mut node.graves);
        node.graves.push(Grave::new(fact, ctx.steady));
        self.believe(node, ctx, fact, held);
    }

    /// Takes news over and passes it on.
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

    /// I live: an incarnation above the accused one says so. Having had to say it speaks against my own health.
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

    /// A process that has just started knows itself, at incarnation 1, and nobody else.
    pub(super) fn introduce(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        node.members = 1;
        ctx.commons.set(ctx.me, ctx.me, Standing::alive(node.incarnation));
        node.facts.push_lazily(Fact::alive(ctx.me, node.incarnation, &self.config.format));
    }

    /// The alarm rings: who has not refuted in time is dead.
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
            // Another moves into the place of one who is buried.
            place = due;
            let subject = node.suspicions.subject(due);
            if self.is_large() {
                node.facts.prefetch_tail();
                black_box(node.suspicions.last_subjects(1).next().map(|moved| standing(ctx, moved)));
            }
            let held = standing(ctx, subject);
            ctx.mark("condemn").about(subject);
            self.bury(node, ctx, Fact::dead(subject, held.incarnation(), ctx.me, &self.config.format), held);
        }
        set_alarm(node, ctx, next);
    }

    /// Erases those that have been gone for long, so that nobody gossips to them or counts them any more.
    pub(super) fn erase_the_dead(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let keep = self.config.gossip_to_the_dead;
        let erased = node.graves.partition_point(|grave| grave.age(ctx.steady) > keep);
        for grave in node.graves.drain(..erased) {
            ctx.commons.set(ctx.me, NodeId::new(u32::from(grave.subject)), Standing::UNKNOWN);
            node.members -= 1;
        }
        give_back(&mut node.graves);
    }
}

/// Prefetches the lists that any news adds to, as far as the node itself points to them.
#[inline(always)]
fn prefetch_node(node: &Node) {
    node.facts.prefetch_header();
    prefetch::item(node.graves.last(), |grave| grave.since_ms);
    // Burials take suspicions from the end.
    node.suspicions.prefetch_last(if node.graves.is_empty() { 1 } else { 12 });
}

/// Whether this very accusation has been counted, as most have that may be news.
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

/// Ends a suspicion, whatever came of it. Another may move into its place.
fn acquit(node: &mut Node, ctx: &mut Ctx<'_>, held: Standing) {
    if let Some(moved) = node.suspicions.remove(held.place()) {
        let there = standing(ctx, moved).with_place(held.place());
        ctx.commons.set(ctx.me, moved, there);
    }
}

/// Sets the one timer for all suspicions to ring at `deadline`, unless it rings before.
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
    fn a_grave_is_no_older_than_it_is_after_fifty_days() {
        for days in [0, 49, 50, 400] {
            let dug = Instant::ZERO + Duration::from_secs(86_400 * days);
            let grave = Grave::new(Fact::dead(NodeId::new(1), 1, NodeId::new(2), &Format::with_metadata(0)), dug);
            assert_eq!(grave.age(dug + Duration::from_micros(30_000_123)), Duration::from_micros(30_000_123), "{days}");
        }
    }
}
