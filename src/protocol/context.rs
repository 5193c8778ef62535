//! What a handler sees of the world, and what it may want of it.

use super::{Belief, Connection, Limit, Limits, Mark, NodeId, Protocol, Range, Update};
use crate::dice::Dice;
use crate::time::{Duration, Instant};
use crate::topology::Topology;
use std::rc::Rc;

/// What a handler sees of the world, and where it writes its effects.
pub struct Context<'a, P: Protocol> {
    /// This node.
    pub me: NodeId,
    /// This node's own clock, skew included.
    pub now: Instant,
    /// This node's steady clock, which drifts but is never set: for measuring lengths of time.
    pub steady: Instant,
    /// Under the synchronous clock, the number of the round (from 1; 0 is before the first): what was learned in this
    /// very round must not be told or counted in it. `None` under all other clocks.
    pub frozen_round: Option<u32>,
    /// This node's own stream.
    pub dice: &'a mut Dice,
    /// Everybody's neighbour lists.
    pub topology: &'a Topology,
    /// The storage that nodes share; this node's part of it is meant.
    pub commons: &'a mut P::Commons,
    /// The run's own clock, which no real node could read. It is only for transit times and measurements.
    pub(crate) true_time: Instant,
    pub(crate) effect: Effectiveness,
    pub(crate) effects: &'a mut Vec<Effect<P>>,
    /// The connections that the handler closes. `None` on a real node, which opens one for each message.
    pub(crate) disconnects: Option<&'a mut Vec<(NodeId, Connection)>>,
    /// The limits of the simulator that the run has reached. `None` on a real node.
    pub(crate) limits: Option<&'a mut Limits>,
    /// Set only while a replay follows this node. Marks are no effects: an effect's position seeds its random draws.
    pub(crate) marks: Option<&'a mut Vec<Mark>>,
}

/// What an arrived message did to the node that it reached: any of three things, or nothing. They share a byte, for all are read at
/// once right after one was written, and a processor waits for pieces of a word.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Effectiveness(u8);

impl Effectiveness {
    /// It told something that was needed.
    pub const USEFUL: Self = Self(1);
    /// It told something that was known.
    pub const REDUNDANT: Self = Self(2);
    /// The receiver would not take it.
    pub const REFUSED: Self = Self(4);

    /// In a line of the log: it waits at a closed link, and TCP will resend it.
    pub(crate) const WAITS: Self = Self(8);
    /// In a line of the log: its connection has closed.
    pub(crate) const CLOSED: Self = Self(16);

    /// Whether it did this.
    #[inline]
    pub const fn has(self, thing: Self) -> bool {
        self.0 & thing.0 > 0
    }

    /// It did this, too.
    #[inline]
    pub(crate) const fn add(&mut self, thing: Self) {
        self.0 |= thing.0;
    }
}

/// What a handler wants done.
#[derive(Clone, Debug)]
pub enum Effect<P: Protocol> {
    /// Hand a message to the network.
    Send(NodeId, P::Message),
    /// Hand the message just sent to it again, for this node. Only the simulator meets these: others get them [spelled out](spell_out).
    Again(NodeId),
    /// Fire a timer after a length of this node's own clock.
    Timer(Duration, P::Timer),
    /// Fire a timer at this node's next turn under the `clock` knob, whose turns are about this far apart.
    Tick(Duration, P::Timer),
    /// Tell the observer something.
    Note(Note),
    /// End the process, in good order.
    Quit,
    /// The process crashes by its own fault: this one.
    Fault(Rc<str>),
    /// Answer somebody at the keyboard.
    Say(Rc<str>),
}

/// Gives each [`Effect::Again`] a message of its own.
pub(crate) fn spell_out<P: Protocol>(effects: &mut [Effect<P>]) {
    for place in 1..effects.len() {
        if let (Effect::Send(_, message), Effect::Again(to)) = (&effects[place - 1], &effects[place]) {
            effects[place] = Effect::Send(*to, message.clone());
        }
    }
}

/// What a protocol tells the observers. Notes change nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Note {
    /// The node now has `update`; it had version `held` of its subject before (0 for none).
    Learned { update: Update, held: u32, from: NodeId, means: Means },
    /// The message told at least one thing that the node needed, judged as the protocol judges it.
    Needed(Update),
    /// The node no longer has this update, or anything else about the same: a deletion that it need not remember.
    Forgot(Update),
    /// The same of an update that was not deleted: all are still to have it.
    Dropped(Update),
    /// The node starts (true) or stops (false) spreading one update.
    Spreading(bool),
    /// The node now believes this of `subject`, because `source` said so; nobody, if it found out itself.
    Believes { subject: NodeId, belief: Belief, source: NodeId },
    /// The node answers its clients from now on (true), or refuses them.
    Serves(bool),
    /// The node has taken the place of `from`, by so many votes of all; and with it this part of the ring, if it is a single one.
    TookOver { from: NodeId, votes: u32, of: u32, range: Option<Range> },
    /// A client asks the node for a key that lies at this place of the ring.
    Asked(u64),
}

/// How a node came by an update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Means {
    /// It wrote it.
    Own,
    /// By rumor.
    Rumor,
    /// By anti-entropy.
    Repair,
}

/// The most peers that one choice may ask for.
pub const MAX_PEERS: usize = 16;

/// A few distinct peers.
#[derive(Clone, Copy, Debug)]
pub struct Peers {
    chosen: [NodeId; MAX_PEERS],
    count: usize,
}

impl Peers {
    const NONE: Self = Self { chosen: [NodeId::NOBODY; MAX_PEERS], count: 0 };
}

impl std::ops::Deref for Peers {
    type Target = [NodeId];
    #[inline]
    fn deref(&self) -> &[NodeId] {
        &self.chosen[..self.count]
    }
}

impl<P: Protocol> Context<'_, P> {
    /// Sends `message` to `to`. A node never sends to itself.
    #[inline]
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        debug_assert_ne!(to, self.me, "a node sends to itself");
        self.effects.push(Effect::Send(to, message));
    }

    /// Sends the same to `count` neighbours, as [`choose`](Self::choose) draws them. Cheaper than one by one: it is measured once, and
    /// copied only where it travels.
    #[inline(always)]
    pub fn gossip(&mut self, count: u32, message: P::Message) {
        let mut peers = Peers::NONE;
        self.draw(&mut peers, count);
        if let [first, others @ ..] = &*peers {
            self.send(*first, message);
            self.effects.extend(others.iter().map(|peer| Effect::Again(*peer)));
        }
    }

    /// Fires `timer` after a length of this node's own clock.
    #[inline]
    pub fn set_timer(&mut self, after: Duration, timer: P::Timer) {
        self.effects.push(Effect::Timer(after, timer));
    }

    /// Fires `timer` at this node's next turn; turns are `every` apart, as the `clock` knob understands it. The first
    /// call after a start also chooses the phase.
    #[inline]
    pub fn tick(&mut self, every: Duration, timer: P::Timer) {
        self.effects.push(Effect::Tick(every, timer));
    }

    /// Closes a persistent connection with `peer`, and loses what TCP was still resending and what `peer` sends on it.
    /// Messages that this handler sends use a new connection.
    pub fn disconnect(&mut self, peer: NodeId, connection: Connection) {
        self.disconnects.iter_mut().for_each(|disconnects| disconnects.push((peer, connection)));
    }

    /// Records that a limit of the simulator changes what this node does.
    pub(crate) fn reach(&mut self, limit: Limit) {
        if let Some(limits) = &mut self.limits {
            limits.insert(limit);
        }
    }

    /// Returns false on a real node, which knows only its own neighbors.
    pub(crate) fn is_simulated(&self) -> bool {
        self.limits.is_some()
    }

    /// Ends this process, in good order, after everything else that this handler wants.
    pub fn quit(&mut self) {
        self.effects.push(Effect::Quit);
    }

    /// Crashes this process, after everything else that this handler wants; `why` is a sentence for its author.
    pub fn fail(&mut self, why: &str) {
        self.effects.push(Effect::Fault(why.into()));
    }

    /// Answers whoever has asked or ordered something at this node: a client, an operator.
    pub fn say(&mut self, answer: impl Into<Rc<str>>) {
        self.effects.push(Effect::Say(answer.into()));
    }

    /// Tells the observers that the message in hand told something that this node had.
    #[inline]
    pub fn knew_it(&mut self) {
        self.effect.add(Effectiveness::REDUNDANT);
    }

    /// Tells the observers that this node will not take the message in hand.
    #[inline]
    pub fn refuse(&mut self) {
        self.effect.add(Effectiveness::REFUSED);
    }

    /// Tells the observers.
    #[inline]
    pub fn note(&mut self, note: Note) {
        self.effects.push(Effect::Note(note));
    }

    /// Runs a handler of a protocol that this one stands on, for its member `me`, on its part of the common storage. The answer
    /// is what it wants done, for this protocol to do in its own way.
    pub fn within<Q: Protocol>(
        &mut self,
        me: NodeId,
        commons: impl FnOnce(&mut P::Commons) -> &mut Q::Commons,
        handler: impl FnOnce(&mut Context<'_, Q>),
    ) -> Vec<Effect<Q>> {
        let mut effects = Vec::new();
        let mut inner = Context {
            me,
            now: self.now,
            steady: self.steady,
            true_time: self.true_time,
            frozen_round: self.frozen_round,
            dice: self.dice,
            topology: self.topology,
            commons: commons(self.commons),
            effect: self.effect,
            effects: &mut effects,
            disconnects: self.disconnects.as_deref_mut(),
            limits: self.limits.as_deref_mut(),
            marks: self.marks.as_deref_mut(),
        };
        handler(&mut inner);
        self.effect = inner.effect;
        spell_out(&mut effects);
        effects
    }

    /// Up to `count` distinct neighbours, uniformly: all of them if there are no more. `count` is at most
    /// [`MAX_PEERS`].
    #[inline(always)]
    pub fn choose(&mut self, count: u32) -> Peers {
        let mut peers = Peers::NONE;
        self.draw(&mut peers, count);
        peers
    }

    /// In place: a processor waits before it copies what it has just written in pieces.
    #[inline(always)]
    fn draw(&mut self, peers: &mut Peers, count: u32) {
        let degree = self.topology.degree(self.me);
        while peers.count < count.min(degree).min(MAX_PEERS as u32) as usize {
            let position = if count >= degree { peers.count as u32 } else { self.dice.below(degree) };
            let peer = self.topology.neighbour(self.me, position);
            if !peers.contains(&peer) {
                peers.chosen[peers.count] = peer;
                peers.count += 1;
            }
        }
    }
}
