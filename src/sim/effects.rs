//! What a node does: one handler is run, and its effects are applied, in order.

use super::clock::{Clock, Turn};
use super::network::{Model, Verdict};
use super::{Cause, Gate, Happening, Letter, Simulation};
use crate::dice::Dice;
use crate::observe::flights::Marks;
use crate::observe::{Effectiveness, Fate, Flight, Observer, Occasion};
use crate::protocol::{Context, Effect, Knowledge, Means, NodeId, Note, Protocol, Update, Wire, spell_out};
use crate::time::{Duration, Instant};
use slab::Slab;
use std::slice::IterMut;

/// Up to this size, a message that lacks the latest update is searched for an earlier one.
const MAX_LABELED_NODES: u32 = 120;
/// How many of the latest writes that search covers.
const MAX_SEARCHED_WRITES: usize = 32;

/// From so many bytes on, a message is as much work as an event for each kilobyte, to its sender and to its target: a whole table takes milliseconds.
const HEAVY: u32 = 1 << 17;

/// A protocol's answer to something that happens seldom.
type Handler<'h, P> = dyn Fn(&P, &mut <P as Protocol>::Node, &mut Context<'_, P>) + 'h;

/// When a message arrives, and the observer's name for it.
pub(super) type Departure = (Instant, u32);

/// What the world must know of a message, to whomever it goes.
#[derive(Clone, Copy)]
pub(super) struct Label {
    pub from: NodeId,
    pub wire: Wire,
    pub bytes: u32,
    marks: Marks,
    /// If it arrives before this at a node that knows all, it need not travel: see [`old_news`](super::old_news).
    spared_before: Instant,
}

impl Label {
    #[inline(always)]
    pub fn flight(self, to: NodeId, sent: Instant, arrives: Instant, fate: Fate) -> Flight {
        let Self { from, wire, bytes, marks, .. } = self;
        Flight { sent, arrives, from, to, bytes, kind: wire.kind, fate, marks }
    }
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// [`handle`](Self::handle) for what happens seldom: one copy of the code, called, instead of one at each place.
    #[inline(never)]
    pub(super) fn prompt(&mut self, node: NodeId, cause: Cause, handler: &Handler<P>) -> Effectiveness {
        self.handle(node, cause, |protocol, state, ctx, _| handler(protocol, state, ctx))
    }

    /// Runs one handler of one node, which may look at the letters, and applies its effects.
    #[inline(always)]
    pub(super) fn handle(
        &mut self,
        node: NodeId,
        cause: Cause,
        handler: impl FnOnce(&P, &mut P::Node, &mut Context<'_, P>, &Slab<Letter<P::Message>>),
    ) -> Effectiveness {
        let (now, steady) = match &self.machines {
            Some(machines) => (machines.local(node, self.now), machines.steady(node, self.now)),
            None => (self.now, self.now),
        };
        let host = &mut self.nodes[node.index()];
        let mut ctx = Context {
            me: node,
            now,
            steady,
            true_time: self.now,
            frozen_round: match self.clock {
                Clock::Rounds(period) => Some((self.now.micros() / period.micros()) as u32),
                _ => None,
            },
            dice: &mut host.body.dice,
            topology: &self.topology,
            commons: &mut self.commons,
            effect: Effectiveness::default(),
            effects: &mut self.effects,
            disconnects: Some(&mut self.disconnects),
            limits: Some(&mut self.tally.limits),
            marks: match &mut self.tracer {
                Some(tracer) if O::TRACEABLE => tracer.follower_of(node).map(|follower| &mut follower.marks),
                _ => None,
            },
        };
        handler(&self.protocol, &mut host.state, &mut ctx, &self.letters);
        let mut effectiveness = ctx.effect;
        if self.is_traced() {
            self.trace_handler(node);
        }
        if !self.disconnects.is_empty() {
            self.disconnect(node);
        }
        match self.effects[..] {
            [] => {}
            // Most ticks find nothing to do.
            [Effect::Timer(after, timer)] => {
                // It owns nothing; to drop it, it would be copied and looked at again.
                std::mem::forget(self.effects.pop());
                self.set_timer(node, after, timer);
            }
            _ => self.apply(node, cause, &mut effectiveness),
        }
        effectiveness
    }

    /// Applies what a handler has written, in order. One copy of the code for all handlers: it is large.
    #[inline(never)]
    fn apply(&mut self, node: NodeId, cause: Cause, effectiveness: &mut Effectiveness) {
        let mut effects = std::mem::take(&mut self.effects);
        let mut end = None;
        if !self.corrupting.is_empty() {
            self.corrupt(node, &mut effects);
        }
        let (all, mut rest) = (effects.len(), effects.iter_mut());
        while let Some(effect) = rest.next() {
            let position = all - 1 - rest.len();
            match effect {
                Effect::Send(..) | Effect::Again(_) => self.send_each(node, effect, &mut rest),
                Effect::Timer(after, timer) => self.set_timer(node, *after, *timer),
                Effect::Tick(every, timer) => self.tick(node, cause, position as u64, *every, *timer),
                Effect::Note(note) => self.take_note(node, note, effectiveness),
                Effect::Quit => end = Some(Occasion::Left),
                Effect::Fault(why) => end = Some(Occasion::Failed(why.clone())),
                Effect::Say(answer) => {
                    self.observer.befell(self.now, node, Occasion::Said(answer.clone()));
                    if let Some(monitoring) = &mut self.monitoring {
                        monitoring.replies.push((node, answer.clone()));
                    }
                }
            }
        }
        effects.clear();
        self.effects = effects;
        if let Some(occasion) = end {
            self.stop(node, occasion);
        }
    }

    #[inline]
    pub(super) fn set_timer(&mut self, node: NodeId, after: Duration, timer: P::Timer) {
        let life = self.nodes[node.index()].body.life;
        let after = match &self.machines {
            Some(machines) => machines.real(node, after),
            None => after,
        };
        if self.is_traced() {
            self.trace_timer(node, timer, Some(self.now + after));
        }
        self.queue.push(self.now + after, Happening::Timer { node, life, timer });
    }

    #[inline]
    pub(super) fn tick(&mut self, node: NodeId, cause: Cause, position: u64, every: Duration, timer: P::Timer) {
        if let Some(period) = self.clock.period() {
            let life = self.nodes[node.index()].body.life;
            let round = Clock::next_round(period, every, self.now);
            self.turns.push(Turn { round, node, life, timer });
            self.queue_round(period);
            return;
        }
        let key = || Clock::turn_key(self.now, position, node);
        let gap = self.clock.gap(every, cause == Cause::Start, self.keys.clock, key);
        self.set_timer(node, gap, timer);
    }

    /// Sends a message, and again as long as `rest` says so. It is looked at where it lies, and moved only if it becomes a letter.
    #[inline(always)]
    fn send_each(&mut self, from: NodeId, send: &mut Effect<P>, rest: &mut IterMut<'_, Effect<P>>) {
        let Effect::Send(to, message) = send else { unreachable!("again, before anything was sent") };
        let (label, mut to, mut copies) = (self.label(from, message), *to, 1);
        while let Effect::Send(_, message) = send {
            let departure = self.send(label, to, message);
            let next = if let [Effect::Again(next), ..] = rest.as_slice() { Some(*next) } else { None };
            if let Some(departure) = departure {
                let message = if next.is_some() { message.clone() } else { take_message(send) };
                self.post(label, to, departure, message);
            }
            let Some(next) = next else { break };
            (to, copies) = (next, copies + 1);
            rest.next();
        }
        self.tally.sent += copies;
        self.tally.bytes += if self.uses_tcp(label.wire) { 0 } else { copies * u64::from(label.bytes) };
        self.tally.telling += copies * u64::from(label.wire.tells);
        self.tally.pings += copies * u64::from(self.ping == Some(label.wire.kind));
    }

    #[inline(always)]
    pub(super) fn label(&self, from: NodeId, message: &P::Message) -> Label {
        let wire = self.protocol.wire(message);
        let marks = self.observer.watched().map_or(Marks::leaving(false), |watched| self.marks(message, watched));
        let spared_before = self.spared_before(message);
        Label { from, wire, bytes: wire.bytes(), marks, spared_before }
    }

    /// Records whether a message carries the watched update, and the newest update that it carries.
    #[inline(always)]
    fn marks(&self, message: &P::Message, watched: Update) -> Marks {
        let carries = self.protocol.carries(message, watched);
        let (marks, writes) = (Marks::leaving(carries), self.tally.order());
        let newest = match writes {
            [.., last] if carries && *last == watched => Some(writes.len() - 1),
            [_] => None,
            _ => self.newest_carried(message),
        };
        newest.map_or(marks, |index| marks.with_update(index))
    }

    /// Returns the index of the latest write that a message carries. Large clusters draw no labels, and search less.
    #[inline(never)]
    fn newest_carried(&self, message: &P::Message) -> Option<usize> {
        let depth = if self.settings.nodes <= MAX_LABELED_NODES { MAX_SEARCHED_WRITES } else { 0 };
        let mut recent = self.tally.order().iter().enumerate().rev().take(depth);
        recent.find(|(_, update)| self.protocol.carries(message, **update)).map(|(index, _)| index)
    }

    #[inline(always)]
    fn send(&mut self, label: Label, to: NodeId, message: &P::Message) -> Option<Departure> {
        let Label { from, wire, .. } = label;
        if self.is_traced() {
            self.capture(from, to, message);
            self.trace_connection(from, wire, message);
        }
        if self.uses_tcp(wire) {
            return self.send_on_stream(label, to, message);
        }
        let mut dice = self.road_dice(from);
        let verdict = match self.clock.period() {
            _ if !wire.stream && self.network.blocks_udp(from, to) => Verdict::Cut,
            Some(_) => match self.network.contact(from, to, wire.opens, &mut dice) {
                Verdict::Arrives(delay) if self.network.round_drops.take(from, to, wire.kind, self.now) => {
                    Verdict::Lost(delay)
                }
                verdict => verdict,
            },
            None => self.travel(from, to, wire, &mut dice),
        };
        if let Verdict::Arrives(_) = verdict
            && self.network.duplicates()
        {
            self.double(from, to, message, dice);
        }
        self.depart(label, to, verdict)
    }

    /// What becomes of a message that takes time.
    #[inline(always)]
    fn travel(&mut self, from: NodeId, to: NodeId, wire: Wire, dice: &mut Dice) -> Verdict {
        let verdict = self.network.verdict(from, to, wire.stream, dice);
        let (Some(machines), Verdict::Arrives(delay)) = (&mut self.machines, verdict) else { return verdict };
        let leaves = machines.depart(from, wire, self.now);
        self.tally.passed(leaves);
        leaves.map_or(Verdict::Full, |wait| Verdict::Arrives(wait + delay))
    }

    /// Sends a message that arrives a second time, if the dice say so.
    #[inline(never)]
    fn double(&mut self, from: NodeId, to: NodeId, message: &P::Message, mut dice: Dice) {
        let mut label = self.label(from, message);
        // Only the message itself was counted as sent, so only its refusal may be taken off again.
        label.wire.tells = false;
        if !label.wire.stream
            && self.clock.period().is_none()
            && let Some(delay) = self.network.second_copy(from, to, &mut dice)
            && let Some(departure) = self.depart(label, to, Verdict::Arrives(delay))
        {
            self.post(label, to, departure, message.clone());
        }
    }

    /// The dice for the next message of a node.
    #[inline(always)]
    pub(super) fn road_dice(&mut self, from: NodeId) -> Dice {
        let body = &mut self.nodes[from.index()].body;
        body.sent = body.sent.wrapping_add(1);
        Dice::at(self.keys.network, u64::from(from.number()) << 32 | u64::from(body.sent))
    }

    /// Flips a bit in the first news of a node that has it coming. Without a checksum it arrives like that; with one, what
    /// arrives is what was sent, as far as anybody can tell: the flipped copy is thrown away and sent again, unless
    /// `resend-corrupt` is off.
    #[cold]
    fn corrupt(&mut self, from: NodeId, effects: &mut Vec<Effect<P>>) {
        spell_out(effects);
        effects.retain_mut(|effect| {
            if let Effect::Send(to, message) = effect
                && self.protocol.wire(message).tells
                && let Some(place) = self.corrupting.iter().position(|node| *node == from)
            {
                self.corrupting.swap_remove(place);
                if !self.settings.on("checksum") {
                    if let Some(flipped) = self.protocol.corrupted(message) {
                        *message = flipped;
                    }
                } else if !self.settings.on("resend-corrupt") && !self.protocol.wire(message).stream {
                    self.send_rejected(from, *to, message);
                    return false;
                }
            }
            true
        });
    }

    /// Sends a datagram that its receiver will discard.
    fn send_rejected(&mut self, from: NodeId, to: NodeId, message: &P::Message) {
        let (label, mut dice) = (self.label(from, message), self.road_dice(from));
        if self.is_traced() {
            self.capture(from, to, message);
        }
        self.tally.sent += 1;
        self.tally.bytes += u64::from(label.bytes);
        self.tally.telling += 1;
        let delay =
            if self.clock.period().is_some() { Duration::ZERO } else { self.network.delay(from, to, &mut dice) };
        self.depart(label, to, Verdict::Lost(delay));
    }

    /// Records that a message leaves, and counts it if that is all there is to it.
    #[inline(always)]
    pub(super) fn depart(&mut self, label: Label, to: NodeId, verdict: Verdict) -> Option<Departure> {
        let (delay, fate) = match verdict {
            Verdict::Arrives(delay) => (delay, Fate::Arrives),
            Verdict::Lost(delay) => (delay, Fate::Lost),
            Verdict::Cut => (Duration::ZERO, Fate::Cut),
            Verdict::Full => (Duration::ZERO, Fate::Refused),
        };
        let arrives = self.now + delay;
        let flight = label.flight(to, self.now, arrives, fate);
        if fate == Fate::Arrives && arrives < label.spared_before && self.old_news.is_sated(to) {
            self.count_old_news(flight);
            return None;
        }
        self.trace(|tracer, _| tracer.sent(flight));
        let flight = self.observer.sent(&flight);
        match fate {
            Fate::Arrives => return Some((arrives, flight)),
            Fate::Lost => self.tally.lost += 1,
            _ => self.tally.undeliverable += 1,
        }
        None
    }

    #[inline(always)]
    fn post(&mut self, label: Label, to: NodeId, (arrives, flight): Departure, message: P::Message) {
        let place = self.store_letter(label, to, flight, message);
        match self.clock.period() {
            Some(_) => self.instant.push_back(place),
            None => self.queue.push(arrives, Happening::Arrival(place)),
        }
    }

    /// Keeps a message until it arrives. Returns its slot.
    #[inline(always)]
    pub(super) fn store_letter(&mut self, label: Label, to: NodeId, flight: u32, message: P::Message) -> u32 {
        let Label { from, wire: Wire { payload, tells, stream, .. }, .. } = label;
        let weight = if payload < HEAVY { 0 } else { (payload >> 10).try_into().unwrap_or(u16::MAX) };
        self.weigh(weight);
        let gate = if stream && self.tcp.model == Model::Full { Gate::Connection } else { Gate::Open };
        let place = self.letters.insert(Letter { from, to, flight, tells, gate, weight, message }) as u32;
        self.trace(|tracer, _| tracer.posted(place));
        place
    }

    #[cold]
    #[inline(never)]
    fn born(&mut self, writer: NodeId, update: Update, held: u32) {
        let mut knowing = 0;
        if self.tally.holds_unwritten {
            for node in self.ids() {
                let is_other = node != writer && self.is_up(node);
                knowing += u32::from(is_other && self.knowledge(node, update) != Knowledge::Susceptible);
            }
        }
        // Under another key the writer itself may hold what looks newer: then it has learned nothing that would count.
        self.tally.born(update, self.now, knowing + u32::from(held >= update.version));
    }

    #[inline(never)]
    pub(super) fn take_note(&mut self, node: NodeId, note: &Note, effect: &mut Effectiveness) {
        if let Some(monitoring) = &mut self.monitoring {
            monitoring.notes.push((node, *note));
        }
        match *note {
            Note::Learned { update, held, from, means } => {
                if means == Means::Own {
                    self.born(node, update, held);
                }
                self.tally.learned(update, held, means == Means::Own, self.now);
                self.recount_versions(update);
                self.observer.learned(self.now, node, update, held, from, means);
            }
            Note::Needed(update) => {
                effect.add(Effectiveness::USEFUL);
                self.tally.needed(update, self.now);
            }
            Note::Forgot(update) => {
                self.tally.forgot(update);
                self.recount_versions(update);
                self.observer.befell(self.now, node, Occasion::Forgot(update));
            }
            Note::Dropped(update) => {
                self.tally.dropped(update);
                self.recount_versions(update);
            }
            Note::Spreading(true) => self.tally.spreading += 1,
            Note::Spreading(false) => self.tally.spreading -= 1,
            Note::Believes { subject, belief, source } => {
                self.note_belief(subject, belief);
                self.observer.believed(self.now, node, subject, belief, source);
            }
            Note::Serves(serves) => {
                self.tally.outage.serves(node, serves, self.now);
                self.observer.befell(self.now, node, Occasion::Serves(serves));
            }
            Note::TookOver { from, votes, of, range } => {
                self.tally.outage.taken_over(self.now);
                self.observer.befell(self.now, node, Occasion::TookOver { from, votes, of, range });
            }
            Note::Asked(place) => self.observer.befell(self.now, node, Occasion::Asked(place)),
        }
    }
}

/// Takes the message out of an effect that sends one, and is then done with.
#[inline(always)]
fn take_message<P: Protocol>(send: &mut Effect<P>) -> P::Message {
    let Effect::Send(_, message) = std::mem::replace(send, Effect::Quit) else { unreachable!("it was being sent") };
    message
}
