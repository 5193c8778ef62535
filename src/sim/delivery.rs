//! Delivers events to nodes: timers, messages, and the turns of a synchronous round.

use super::clock::{self, Clock};
use super::machine::{Admission, Waiting};
use super::monitor::{Input, Received};
use super::network::Model;
use super::{Cause, Gate, Happening, Letter, Piece, Simulation};
use crate::observe::{Effectiveness, Fate, Observer};
use crate::protocol::{Context, NodeId, Protocol};
use crate::time::{Duration, Instant};

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Fires a timer. Ignores it if the node has stopped since setting it, and postpones it if the node is paused.
    #[inline(never)]
    pub(super) fn ring(&mut self, node: NodeId, life: u16, timer: P::Timer) {
        let body = &self.nodes[node.index()].body;
        if !body.up || body.life != life {
            return;
        }
        if self.machines.as_mut().is_some_and(|machines| machines.postpones(node, life, timer)) {
            return;
        }
        self.tally.events += 1;
        if self.is_traced() {
            self.trace_timer(node, timer, None);
        }
        self.handle(node, Cause::Other, |protocol, state, ctx, _| protocol.timer(state, ctx, timer));
        self.after_handler(node, Input::Timer(timer));
    }

    /// Handles a message that has crossed the network. It is delivered at once, unless the run models bandwidth,
    /// processing time or pauses. In that case, it first passes through the receiver's link and inbox.
    #[inline]
    pub(super) fn arrive(&mut self, place: u32) {
        if self.machines.is_some() {
            self.land(place);
        } else {
            self.deliver(place);
        }
    }

    /// Runs the receiver's handler for a message, unless the receiver is down, the message was dropped, or its
    /// connection has closed.
    #[inline(never)]
    pub(super) fn deliver(&mut self, place: u32) {
        let Letter { from, to, flight, tells, gate, weight, .. } = self.letters[place as usize];
        self.weigh(weight);
        self.tally.events += 1;
        if gate != Gate::Open || !self.nodes[to.index()].body.up {
            if gate != Gate::Connection {
                return self.return_letter(place);
            } else if !self.enter_connection(place) {
                return;
            }
        }
        self.tally.delivered += 1;
        if self.is_traced() {
            self.trace(|tracer, now| tracer.received(now, place, from, to));
            self.trace_exchange_arrival(place);
        }
        self.observer.receiving(flight);
        let effect = self.handle(to, Cause::Other, |protocol, state, ctx, letters| {
            protocol.message(state, ctx, from, &letters[place as usize].message);
        });
        if gate == Gate::Connection {
            self.leave_connection();
        }
        self.after_handler(to, Input::Message(Received::Letter(place)));
        if self.protocol.merely_tells(&self.letters[place as usize].message) {
            self.note_sated(to);
        }
        self.letters.remove(place as usize);
        self.tally.told(effect);
        let is_refused = effect.has(Effectiveness::REFUSED);
        self.tally.telling -= u64::from(is_refused && tells);
        let fate = if is_refused { Fate::Refused } else { Fate::Arrives };
        self.observer.ended(flight, self.now, to, fate, effect);
    }

    /// Handles a message whose receiver is down, or that a `drop` command has marked. Queues it again if TCP has
    /// postponed it, and discards it otherwise.
    #[cold]
    fn return_letter(&mut self, place: u32) {
        if let Some(mut arrivals) = self.tcp.postponed.remove(&place) {
            let arrives = arrivals.remove(0);
            if arrivals.is_empty() {
                let gate = if self.tcp.model == Model::Full { Gate::Connection } else { Gate::Open };
                self.letters[place as usize].gate = gate;
            } else {
                self.tcp.postponed.insert(place, arrivals);
            }
            return self.queue.push(arrives, Happening::Arrival(place));
        }
        let letter = &self.letters[place as usize];
        if letter.gate == Gate::Dropped {
            self.letters.remove(place as usize);
            self.tally.lost += 1;
            return;
        }
        let (from, to) = (letter.from, letter.to);
        if self.protocol.wire(&letter.message).stream {
            self.refuse(from, to);
        }
        self.fail(place, Fate::Down);
    }

    /// Passes a message through the receiver's link, which may delay or drop it, and then on to the inbox.
    #[cold]
    pub(super) fn land(&mut self, place: u32) {
        let letter = &self.letters[place as usize];
        let (to, wire) = (letter.to, self.protocol.wire(&letter.message));
        let is_taken = self.nodes[to.index()].body.up && letter.gate != Gate::Dropped;
        let Some(machines) = self.machines.as_mut().filter(|_| is_taken) else {
            return self.deliver(place);
        };
        let passes = machines.receive(to, wire, self.now);
        self.tally.passed(passes);
        match passes {
            Some(Duration::ZERO) => self.admit(place),
            Some(wait) => self.queue.push(self.now + wait, Happening::Landed(place)),
            None => self.drop_letter(place),
        }
    }

    /// Adds a message to its receiver's inbox, or delivers it at once if the receiver can handle it without delay.
    pub(super) fn admit(&mut self, place: u32) {
        let to = self.letters[place as usize].to;
        let body = self.nodes[to.index()].body;
        let Some(machines) = self.machines.as_mut().filter(|_| body.up) else { return self.deliver(place) };
        let admission = machines.admit(to, place);
        let depth = machines.depth(to);
        self.wait(depth);
        match admission {
            Admission::Handled => self.deliver(place),
            Admission::Waits => {}
            Admission::Begins(wait) => {
                self.queue.push(self.now + wait, Happening::Handled { node: to, life: body.life });
            }
            Admission::Drops(dropped) => self.drop_letter(dropped),
        }
    }

    /// Handles the next message, deferred part or overdue timer that waits at `node`, and schedules the one after it.
    pub(super) fn handle_next(&mut self, node: NodeId, life: u16) {
        if self.nodes[node.index()].body.life != life {
            return;
        }
        match self.machines.as_mut().and_then(|machines| machines.next(node)) {
            Some(Waiting::Letter(place)) => self.read(place),
            Some(Waiting::Piece(from, piece)) => self.take_up(node, from, &piece),
            Some(Waiting::Timer(life, timer)) => self.ring(node, life, timer),
            None => {}
        }
        self.release_held(node, 1);
        self.resume(node);
    }

    /// Delivers a message from the inbox. If handling takes simulated time, defers the parts that can wait.
    fn read(&mut self, place: u32) {
        let envelope = self.envelope_of(place);
        let letter = &mut self.letters[place as usize];
        let (from, to) = (letter.from, letter.to);
        let takes_time = self.machines.as_ref().is_some_and(|machines| machines.takes_time(to));
        let aside = if takes_time { self.protocol.put_aside(&mut letter.message) } else { Vec::new() };
        self.deliver(place);
        // The handler may have stopped the node.
        let Some(machines) = self.machines.as_mut().filter(|_| self.nodes[to.index()].body.up) else { return };
        for (urgency, piece) in aside {
            let has_room = machines.put_aside(to, urgency, from, (envelope, piece));
            self.tally.overflowed += u64::from(!has_room);
            if let Some(tracer) = self.tracer.as_mut().filter(|_| has_room) {
                tracer.deferred(to, urgency);
            }
        }
        let depth = machines.depth(to);
        self.wait(depth);
    }

    /// Records that `depth` messages are waiting at one node.
    fn wait(&mut self, depth: usize) {
        self.tally.deepest_inbox = self.tally.deepest_inbox.max(depth);
        self.observer.waits(depth);
    }

    /// Handles a deferred part of a message from `from`.
    fn take_up(&mut self, node: NodeId, from: NodeId, (envelope, piece): &Piece<P>) {
        self.tally.events += 1;
        self.trace(|tracer, now| tracer.resumed(now, node, from));
        if self.is_traced() {
            self.follow_piece(node, from, piece);
        }
        let handler = |protocol: &P, state: &mut P::Node, ctx: &mut Context<'_, P>| {
            protocol.message(state, ctx, from, piece);
        };
        let effect = self.prompt(node, Cause::Other, &handler);
        self.after_handler(node, Input::Message(Received::Piece(*envelope)));
        self.tally.told(effect);
    }

    /// Schedules the handling of the next item that waits at `node`, unless the node is paused or already busy.
    pub(super) fn resume(&mut self, node: NodeId) {
        if let Some(wait) = self.machines.as_mut().and_then(|machines| machines.resume(node)) {
            let life = self.nodes[node.index()].body.life;
            self.queue.push(self.now + wait, Happening::Handled { node, life });
        }
    }

    /// Drops a message because a link buffer or an inbox is full.
    pub(super) fn drop_letter(&mut self, place: u32) {
        self.fail(place, Fate::Refused);
    }

    pub(super) fn hear_refusal(&mut self, node: NodeId, life: u16, by: NodeId) {
        let body = self.nodes[node.index()].body;
        if body.up && body.life == life {
            self.trace(|tracer, now| tracer.disconnected(now, node, by));
            self.prompt(node, Cause::Other, &|protocol, state, ctx| protocol.refused(state, ctx, by));
            self.after_handler(node, Input::Disconnect(by));
        }
    }

    pub(super) fn fail(&mut self, place: u32, fate: Fate) {
        let Letter { to, flight, .. } = self.letters[place as usize];
        self.letters.remove(place as usize);
        self.tally.undeliverable += 1;
        self.trace(|tracer, now| tracer.failed(now, place, fate.into()));
        self.observer.ended(flight, self.now, to, fate, Effectiveness::default());
    }

    /// Starts a round under a round-based clock, and runs the turns that are due in it.
    pub(super) fn take_turns(&mut self) {
        let Some(period) = self.clock.period() else { return };
        let round = self.now.micros() / period.micros();
        self.round_queued = false;
        self.is_amid_round = true;
        self.due = clock::due(&mut self.turns, round, self.clock, self.settings.seed).into();
        self.go_on_with_round();
    }

    /// Runs the rest of the current round, or stops at the event limit: a round can have a million messages.
    ///
    /// Under the `sweep` clock, each turn's messages are delivered before the next turn. Under `rounds`, all turns come
    /// first.
    pub(super) fn go_on_with_round(&mut self) {
        let is_sweep = matches!(self.clock, Clock::Sweep(_));
        while self.tally.events < self.last_event {
            let arriving = if is_sweep || self.due.is_empty() { self.instant.pop_front() } else { None };
            if let Some(place) = arriving {
                self.arrive(place);
            } else if let Some(turn) = self.due.pop_front() {
                self.ring(turn.node, turn.life, turn.timer);
            } else {
                self.is_amid_round = false;
                if let Some(period) = self.clock.period() {
                    self.queue_round(period);
                }
                return;
            }
        }
    }

    /// Delivers the messages due at this instant in the order sent, including those that their handlers send.
    #[inline(never)]
    pub(super) fn settle(&mut self) {
        while let Some(place) = self.instant.pop_front() {
            self.arrive(place);
        }
    }

    pub(super) fn queue_round(&mut self, period: Duration) {
        if !self.round_queued && !self.turns.is_empty() {
            self.round_queued = true;
            let next = self.now.micros() / period.micros() + 1;
            self.queue.push(Instant::from_micros(next * period.micros()), Happening::Round);
        }
    }
}
