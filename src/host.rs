//! One node outside the simulator: its timers, its dice and its clocks, still without I/O. Who owns a host tells it what time it is and what
//! has come in, and does what it wants done.
//!
//! ```text
//!   start / message / refused / order / wake, each with the time ──▶ Host ──▶ wishes: send, note, say, quit
//!                                           sleep until due()
//! ```
//!
//! With the same dice it does what it would do in a [`Simulation`](crate::sim::Simulation): `node/tests/real/same.rs` compares the two.

use crate::dice::{self, Dice, Purpose};
use crate::knob::Problem;
use crate::protocol::{
    Belief, Context, Effect, Effectiveness, NodeId, Note, Order, Portable, Protocol, Request, Start, Update, View,
    spell_out,
};
use crate::settings::Settings;
use crate::sim::clock::Clock;
use crate::time::Instant;
use crate::topology::{Shape, Topology};
use std::collections::BTreeMap;
use std::rc::Rc;

/// What time it is.
#[derive(Clone, Copy, Debug)]
pub struct Times {
    /// By the wall clock, since 1970.
    pub wall: Instant,
    /// By a clock that nobody sets, since the process began: protocols keep deadlines in few bits.
    pub steady: Instant,
}

/// A node whose process is somewhere of its own. A copy stands where the original stood.
#[derive(Clone)]
pub struct Host<P: Protocol> {
    protocol: P,
    topology: Rc<Topology>,
    clock: Clock,
    me: NodeId,
    state: P::Node,
    commons: P::Commons,
    dice: Dice,
    /// By when they are due, then by when they were set.
    timers: BTreeMap<(Instant, u64), P::Timer>,
    timers_set: u64,
    clock_key: u64,
    wishes: Vec<Effect<P>>,
}

impl<P: Protocol> Host<P> {
    /// A node that has not started. `luck` must be fresh for each process.
    pub fn new(settings: &Settings, me: NodeId, luck: u64) -> Result<Self, Problem> {
        let clock = Clock::new(settings);
        if clock.period().is_some() {
            return Err(Problem::new(
                "clock",
                "Real nodes cannot run in synchronous rounds. Set clock to timers or poisson.",
            ));
        }
        let protocol = P::new(settings)?;
        Ok(Self {
            topology: Rc::new(Topology::new(&settings.shape, settings.nodes, u64::from(settings.seed))),
            clock,
            me,
            state: protocol.node(me),
            commons: P::Commons::default(),
            dice: Dice::new(luck, Purpose::Protocol, u64::from(me.number())),
            timers: BTreeMap::new(),
            timers_set: 0,
            clock_key: dice::key(luck, Purpose::Clock),
            wishes: Vec::new(),
            protocol,
        })
    }

    /// The process starts.
    pub fn start(&mut self, now: Times, how: Start) {
        self.run(now, true, |protocol, node, ctx| protocol.start(node, ctx, how));
    }

    /// A message has come; the answer is what it did.
    pub fn message(&mut self, now: Times, from: NodeId, message: &P::Message) -> Effectiveness {
        self.run(now, false, |protocol, node, ctx| protocol.message(node, ctx, from, message))
    }

    /// Nothing listens at `to`.
    pub fn refused(&mut self, now: Times, to: NodeId) {
        self.run(now, false, |protocol, node, ctx| protocol.refused(node, ctx, to));
    }

    /// Somebody wants something of this node.
    pub fn order(&mut self, now: Times, order: Order<'_>) -> Result<(), Problem> {
        if let Order::Do(Request { deed, .. }) = order
            && !self.protocol.deeds().iter().any(|own| own.name == deed)
        {
            return Err(Problem::new("command", format!("This protocol has no {deed} command.")));
        }
        self.protocol.check(order)?;
        self.run(now, false, |protocol, node, ctx| protocol.order(node, ctx, order));
        Ok(())
    }

    /// So many nodes have come so far, and each knows all of them.
    pub fn meet(&mut self, nodes: u32) {
        self.topology = Topology::new(&Shape::Mesh, nodes.max(self.me.number()), 0).into();
    }

    /// When [`wake`](Self::wake) is wanted next, by the steady clock.
    pub fn due(&self) -> Option<Instant> {
        self.timers.first_key_value().map(|((at, _), _)| *at)
    }

    /// Fires the timers that are due.
    pub fn wake(&mut self, now: Times) {
        while let Some(first) = self.timers.first_entry().filter(|first| first.key().0 <= now.steady) {
            let timer = first.remove();
            self.run(now, false, |protocol, node, ctx| protocol.timer(node, ctx, timer));
        }
    }

    /// What the node wants done, in order; never a timer.
    pub fn wishes(&mut self) -> Vec<Effect<P>> {
        std::mem::take(&mut self.wishes)
    }

    /// The protocol as configured.
    pub fn protocol(&self) -> &P {
        &self.protocol
    }

    /// What the node holds.
    pub fn view(&self) -> View {
        self.protocol.view(&self.state)
    }

    /// What it believes of another.
    pub fn belief(&self, subject: NodeId) -> Belief {
        self.protocol.belief(&self.commons, self.me, subject)
    }

    /// Whether its protocol tells the living from the dead.
    pub fn believes(&self) -> bool {
        self.protocol.census(&self.commons).is_some()
    }

    /// Its state.
    pub fn state(&self) -> &P::Node {
        &self.state
    }

    fn run(
        &mut self,
        now: Times,
        starting: bool,
        handler: impl FnOnce(&P, &mut P::Node, &mut Context<'_, P>),
    ) -> Effectiveness {
        let mut effects = Vec::new();
        let mut ctx = Context {
            me: self.me,
            now: now.wall,
            steady: now.steady,
            true_time: now.steady,
            frozen_round: None,
            dice: &mut self.dice,
            topology: &self.topology,
            commons: &mut self.commons,
            effect: Effectiveness::default(),
            effects: &mut effects,
            disconnects: None,
            limits: None,
            marks: None,
        };
        handler(&self.protocol, &mut self.state, &mut ctx);
        let mut did = ctx.effect;
        spell_out(&mut effects);
        for (position, effect) in effects.into_iter().enumerate() {
            let (after, timer) = match effect {
                Effect::Timer(after, timer) => (after, timer),
                Effect::Tick(every, timer) => {
                    let key = || Clock::turn_key(now.steady, position as u64, self.me);
                    (self.clock.gap(every, starting, self.clock_key, key), timer)
                }
                wish => {
                    if let Effect::Note(Note::Needed(_)) = wish {
                        did.add(Effectiveness::USEFUL);
                    }
                    self.wishes.push(wish);
                    continue;
                }
            };
            self.timers_set += 1;
            self.timers.insert((now.steady + after, self.timers_set), timer);
        }
        did
    }
}

impl<P: Portable> Host<P> {
    /// Another node remembers `writes` writes of this one, of which this process knows nothing.
    pub fn recall(&mut self, now: Times, from: NodeId, writes: u32) {
        let own = Update { subject: self.me, version: writes };
        match self.protocol.telling(vec![own]) {
            Some(message) => _ = self.message(now, from, &message),
            None => self.protocol.recall(&mut self.state, writes),
        }
    }
}
