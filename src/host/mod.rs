//! Runs one node outside the simulator, with its own timers and RNG, but without I/O.
//!
//! The caller passes each input to the [`Host`] along with the current time, and carries out the resulting effects.
//!
//! ```text
//!   start / message / refused / order / wake, each with the time ──▶ Host ──▶ effects: send, note, reply, quit
//!                                           sleep until due()
//! ```
//!
//! Given the same seed, a node behaves as it does in a [`Simulation`](crate::sim::Simulation).
//! `node/tests/real/same.rs` checks this.

pub mod erased;
pub mod relayed;

use crate::dice::{self, Dice, Purpose};
use crate::knob::Problem;
use crate::protocol::{
    Belief, Context, DeliveryResult, Effect, NodeId, Note, Order, Portable, Protocol, Request, Start, Update, View,
    expand_repeated_sends,
};
use crate::report::Clocks;
use crate::settings::Settings;
use crate::sim::clock::Clock;
use crate::time::Instant;
use crate::topology::{Shape, Topology};
use std::collections::BTreeMap;
use std::rc::Rc;

/// A driver for one node that runs outside the simulator. A clone is an independent copy of the node's state.
#[derive(Clone)]
pub struct Host<P: Protocol> {
    protocol: P,
    topology: Rc<Topology>,
    clock: Clock,
    me: NodeId,
    state: P::Node,
    commons: P::Commons,
    dice: Dice,
    /// Pending timers, keyed by deadline and then by the order in which they were set.
    timers: BTreeMap<(Instant, u64), P::Timer>,
    timers_set: u64,
    clock_key: u64,
    effects: Vec<Effect<P>>,
}

impl<P: Protocol> Host<P> {
    /// Creates a node that has not started yet. `rng_seed` must differ for each process.
    pub fn new(settings: &Settings, me: NodeId, rng_seed: u64) -> Result<Self, Problem> {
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
            dice: Dice::new(rng_seed, Purpose::Protocol, u64::from(me.number())),
            timers: BTreeMap::new(),
            timers_set: 0,
            clock_key: dice::key(rng_seed, Purpose::Clock),
            effects: Vec::new(),
            protocol,
        })
    }

    /// Runs the protocol's start handler.
    pub fn start(&mut self, now: Clocks, how: Start) {
        self.run(now, true, |protocol, node, ctx| protocol.start(node, ctx, how));
    }

    /// Delivers a message, and returns whether it was useful, redundant or refused.
    pub fn message(&mut self, now: Clocks, from: NodeId, message: &P::Message) -> DeliveryResult {
        self.run(now, false, |protocol, node, ctx| protocol.message(node, ctx, from, message))
    }

    /// Tells the node that its connection to `to` was refused.
    pub fn refused(&mut self, now: Clocks, to: NodeId) {
        self.run(now, false, |protocol, node, ctx| protocol.refused(node, ctx, to));
    }

    /// Validates and executes a user's command.
    pub fn order(&mut self, now: Clocks, order: Order<'_>) -> Result<(), Problem> {
        if let Order::Do(Request { deed, .. }) = order
            && !self.protocol.info().deeds.iter().any(|own| own.name == deed)
        {
            return Err(Problem::new("command", format!("This protocol has no {deed} command.")));
        }
        self.protocol.check(order)?;
        self.run(now, false, |protocol, node, ctx| protocol.order(node, ctx, order));
        Ok(())
    }

    /// Replaces the topology with a full mesh of the first `nodes` nodes. Call this when more nodes have joined.
    pub fn meet(&mut self, nodes: u32) {
        self.topology = Topology::new(&Shape::Mesh, nodes.max(self.me.number()), 0).into();
    }

    /// Returns when to call [`wake`](Self::wake) next, on the monotonic clock, or `None` if no timer is set.
    pub fn due(&self) -> Option<Instant> {
        self.timers.first_key_value().map(|((at, _), _)| *at)
    }

    /// Fires the timers that are due.
    pub fn wake(&mut self, now: Clocks) {
        while let Some(first) = self.timers.first_entry().filter(|first| first.key().0 <= now.steady) {
            let timer = first.remove();
            self.run(now, false, |protocol, node, ctx| protocol.timer(node, ctx, timer));
        }
    }

    /// Takes the pending effects, in order, for the caller to carry out. The host handles timer effects itself.
    pub fn take_effects(&mut self) -> Vec<Effect<P>> {
        std::mem::take(&mut self.effects)
    }

    /// Returns the configured protocol.
    pub fn protocol(&self) -> &P {
        &self.protocol
    }

    /// Returns the node's state for display.
    pub fn view(&self) -> View {
        self.protocol.view(&self.state)
    }

    /// Returns the membership status of `subject`, as this node sees it.
    pub fn belief(&self, subject: NodeId) -> Belief {
        self.protocol.belief(&self.commons, self.me, subject)
    }

    /// Returns whether the protocol detects failures.
    pub fn believes(&self) -> bool {
        self.protocol.census(&self.commons).is_some()
    }

    /// Returns the node's protocol state.
    pub fn state(&self) -> &P::Node {
        &self.state
    }

    fn run(
        &mut self,
        now: Clocks,
        starting: bool,
        handler: impl FnOnce(&P, &mut P::Node, &mut Context<'_, P>),
    ) -> DeliveryResult {
        let mut effects = Vec::new();
        let mut ctx = Context {
            me: self.me,
            now: now.wall,
            steady: now.steady,
            true_time: now.steady,
            sync_round: None,
            dice: &mut self.dice,
            topology: &self.topology,
            commons: &mut self.commons,
            effect: DeliveryResult::default(),
            effects: &mut effects,
            disconnects: None,
            limits: None,
            marks: None,
            command: None,
        };
        handler(&self.protocol, &mut self.state, &mut ctx);
        let mut did = ctx.effect;
        expand_repeated_sends(&mut effects);
        for (position, effect) in effects.into_iter().enumerate() {
            let (after, timer) = match effect {
                Effect::Timer(after, timer) => (after, timer),
                Effect::Tick(every, timer) => {
                    let key = || Clock::turn_key(now.steady, position as u64, self.me);
                    (self.clock.gap(every, starting, self.clock_key, key), timer)
                }
                effect => {
                    if let Effect::Note(Note::Needed(_)) = effect {
                        did.add(DeliveryResult::USEFUL);
                    }
                    self.effects.push(effect);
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
    /// Restores the node's write counter after a restart, given that peer `from` has seen `writes` writes from it.
    pub fn recall(&mut self, now: Clocks, from: NodeId, writes: u32) {
        let own = Update { subject: self.me, version: writes };
        match self.protocol.telling(vec![own]) {
            Some(message) => _ = self.message(now, from, &message),
            None => self.protocol.recall(&mut self.state, writes),
        }
    }
}
