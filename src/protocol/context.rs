//! The [`Context`] that handlers receive, and the effects that they produce.

use super::reply::{CommandReply, CurrentCommand};
use super::{Belief, Connection, Limit, Limits, Mark, NodeId, Protocol, Range, Update};
use crate::dice::Dice;
use crate::ids::CommandId;
use crate::time::{Duration, Instant};
use crate::topology::Topology;
use std::rc::Rc;

/// A handler's interface to its environment: clocks, randomness, neighbors, and methods to send messages and set
/// timers.
pub struct Context<'a, P: Protocol> {
    /// The ID of the node that runs the handler.
    pub me: NodeId,
    /// The node's wall-clock time, including any skew.
    pub now: Instant,
    /// The node's monotonic time, which can drift but never jumps. Use it to measure durations.
    pub steady: Instant,
    /// The current round if the run uses synchronous rounds (`clock=rounds`), and `None` otherwise.
    ///
    /// Rounds count from 1, and 0 is the time before the first. A node must not forward or count an update in the round
    /// in which it learned it.
    pub sync_round: Option<u32>,
    /// The node's seeded random number generator.
    pub dice: &'a mut Dice,
    /// The neighbor lists of all nodes.
    pub topology: &'a Topology,
    /// The storage that all nodes share. A handler must access only its own node's entries.
    pub commons: &'a mut P::Commons,
    /// The global simulation time, which no real node could read. Use it only for transit times and measurements.
    pub(crate) true_time: Instant,
    pub(crate) effect: DeliveryResult,
    pub(crate) effects: &'a mut Vec<Effect<P>>,
    /// The connections that the handler closes. `None` on a real node, which opens one for each message.
    pub(crate) disconnects: Option<&'a mut Vec<(NodeId, Connection)>>,
    /// The limits of the simulator that the run has reached. `None` on a real node.
    pub(crate) limits: Option<&'a mut Limits>,
    /// The branches that the handler takes, recorded only while the Code view traces this node. They are kept apart
    /// from `effects`, because an effect's index seeds its random draws.
    pub(crate) marks: Option<&'a mut Vec<Mark>>,
    /// The command that is being handled. `None` unless the run keeps a story.
    pub(crate) command: Option<&'a mut CurrentCommand>,
}

/// Flags for the result of handling a message: useful, redundant, refused, or any combination.
///
/// They share one byte because all are read right after one is written. Separate fields would cause a store-forwarding
/// stall.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DeliveryResult(u8);

impl DeliveryResult {
    /// The message contained an update that the receiver needed.
    pub const USEFUL: Self = Self(1);
    /// The message contained an update that the receiver already had.
    pub const REDUNDANT: Self = Self(2);
    /// The receiver rejected the message.
    pub const REFUSED: Self = Self(4);

    /// The message is held up by a partition, and TCP will retransmit it. Used only in the event log.
    pub(crate) const WAITS: Self = Self(8);
    /// The message was lost because its connection closed. Used only in the event log.
    pub(crate) const CLOSED: Self = Self(16);
    /// The node learned an update that the simulator cannot find in the message, as when a program encodes its
    /// messages.
    pub(crate) const UNTRACED: Self = Self(32);

    /// Returns whether the given flag is set.
    #[inline]
    pub const fn has(self, thing: Self) -> bool {
        self.0 & thing.0 > 0
    }

    /// Sets the given flag.
    #[inline]
    pub(crate) const fn add(&mut self, thing: Self) {
        self.0 |= thing.0;
    }
}

/// An action that a handler requests. It is applied after the handler returns.
#[derive(Clone, Debug)]
pub enum Effect<P: Protocol> {
    /// Send a message to this node.
    Send(NodeId, P::Message),
    /// Send the previous effect's message to this node too. Only the simulator sees this variant: for other callers it
    /// is expanded to `Send`.
    Again(NodeId),
    /// Fire a timer after this delay, measured on the node's own clock.
    Timer(Duration, P::Timer),
    /// Fire a timer in the node's next gossip round, given this interval. See [`Context::tick`].
    Tick(Duration, P::Timer),
    /// Report an event to the log and the metrics.
    Note(Note),
    /// Exit the process gracefully.
    Quit,
    /// Crash the process with this error message.
    Fault(Rc<str>),
    /// Reply to the user. The box keeps the other, far more frequent effects small.
    Reply(Box<CommandReply>),
}

/// Replaces each [`Effect::Again`] with an [`Effect::Send`] of a copy of the preceding message.
pub(crate) fn expand_repeated_sends<P: Protocol>(effects: &mut [Effect<P>]) {
    for index in 1..effects.len() {
        if let (Effect::Send(_, message), Effect::Again(to)) = (&effects[index - 1], &effects[index]) {
            effects[index] = Effect::Send(*to, message.clone());
        }
    }
}

/// An event that a protocol reports for the log and the metrics. Notes do not affect any node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(alias = "event")]
pub enum Note {
    /// The node now has `update`. `held` is the version that it had before, or 0 for none.
    Learned { update: Update, held: u32, from: NodeId, means: Means },
    /// The message being handled was useful: by the protocol's own rule, the node needed this update.
    Needed(Update),
    /// The node has purged this update, which is a tombstone, and now has no version of the update's key.
    Forgot(Update),
    /// The node no longer has this update. Unlike a purged tombstone (`Forgot`), the update is still expected to reach
    /// every node.
    Dropped(Update),
    /// The node starts (true) or stops (false) spreading one update.
    Spreading(bool),
    /// The node has changed the membership status of `subject`. `source` is the node that reported the change, or
    /// [`NodeId::NOBODY`] if this node detected it.
    Believes { subject: NodeId, belief: Belief, source: NodeId },
    /// The node starts (true) or stops (false) serving clients.
    Serves(bool),
    /// The node has replaced `from` in a failover, with `votes` out of `of` votes. `range` is the part of the hash ring
    /// that it took over, if that is contiguous.
    TookOver { from: NodeId, votes: u32, of: u32, range: Option<Range> },
    /// A client has asked the node for a key at this position on the hash ring.
    Asked(u64),
}

/// How a node obtained an update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[doc(alias = "update source")]
pub enum Means {
    /// The node wrote the update itself.
    Own,
    /// The node received the update through gossip.
    Rumor,
    /// The node received the update through anti-entropy.
    Repair,
}

/// The maximum number of peers that [`Context::choose`] returns.
pub const MAX_PEERS: usize = 16;

/// Up to [`MAX_PEERS`] distinct peers, stored inline. Dereferences to a slice.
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
    /// Sends `message` to `to`, which must not be this node.
    #[inline]
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        debug_assert_ne!(to, self.me, "a node sends to itself");
        self.effects.push(Effect::Send(to, message));
    }

    /// Sends `message` to `count` random neighbors, selected as by [`choose`](Self::choose).
    ///
    /// This is faster than calling `send` for each: the size is computed once, and the message is cloned only if
    /// needed.
    #[inline(always)]
    pub fn gossip(&mut self, count: u32, message: P::Message) {
        let mut peers = Peers::NONE;
        self.draw(&mut peers, count);
        if let [first, others @ ..] = &*peers {
            self.send(*first, message);
            self.effects.extend(others.iter().map(|peer| Effect::Again(*peer)));
        }
    }

    /// Fires `timer` after the given delay, measured on this node's clock.
    #[inline]
    pub fn set_timer(&mut self, after: Duration, timer: P::Timer) {
        self.effects.push(Effect::Timer(after, timer));
    }

    /// Fires `timer` once, in this node's next gossip round.
    ///
    /// `every` is the gossip interval, and the `clock` setting decides how rounds are scheduled. The first call after a
    /// start also chooses the node's phase.
    #[inline]
    pub fn tick(&mut self, every: Duration, timer: P::Timer) {
        self.effects.push(Effect::Tick(every, timer));
    }

    /// Closes a persistent connection with `peer`, discarding pending retransmissions and whatever `peer` sends on it.
    ///
    /// Messages that this handler sends use a new connection.
    pub fn disconnect(&mut self, peer: NodeId, connection: Connection) {
        self.disconnects.iter_mut().for_each(|disconnects| disconnects.push((peer, connection)));
    }

    /// Records that the node has hit a limit of the simulator, so its behavior may differ from the real system's.
    pub(crate) fn reach(&mut self, limit: Limit) {
        if let Some(limits) = &mut self.limits {
            limits.insert(limit);
        }
    }

    /// Returns `true` in the simulator, and `false` on a real node, which knows only its own neighbors.
    pub(crate) fn is_simulated(&self) -> bool {
        self.limits.is_some()
    }

    /// Exits this node's process gracefully, after the handler's other effects have been applied.
    pub fn quit(&mut self) {
        self.effects.push(Effect::Quit);
    }

    /// Crashes this node's process after the handler's other effects have been applied. `why` is the error message.
    pub fn fail(&mut self, why: &str) {
        self.effects.push(Effect::Fault(why.into()));
    }

    /// Replies to the client or operator that sent a command to this node.
    pub fn reply(&mut self, answer: impl Into<Rc<str>>) {
        self.push_reply(CommandReply { text: answer.into(), command: None });
    }

    /// Returns the ID of the command being handled, for a later [`reply_to`](Self::reply_to). Outside of
    /// [`Protocol::order`], the ID names no command.
    pub fn defer_reply(&mut self) -> CommandId {
        let Some(command) = &mut self.command else { return CommandId::default() };
        command.is_deferred |= command.id.0.is_some();
        command.id
    }

    /// Like [`reply`](Self::reply), but names the command. A plain reply is taken to answer the latest command.
    pub fn reply_to(&mut self, command: CommandId, answer: impl Into<Rc<str>>) {
        self.push_reply(CommandReply { text: answer.into(), command: Some(command) });
    }

    /// Adds a reply to the effects, such as one that an underlying protocol gave [`within`](Self::within) this handler.
    pub fn push_reply(&mut self, reply: CommandReply) {
        self.effects.push(Effect::Reply(Box::new(reply)));
    }

    /// Tells the operator something that is not the result of any command, such as a failed attempt to join.
    pub fn warn(&mut self, text: impl Into<Rc<str>>) {
        self.reply_to(CommandId::default(), text);
    }

    /// Counts the message being handled as redundant: it contained an update that this node already had.
    #[inline]
    #[doc(alias = "redundant")]
    pub fn knew_it(&mut self) {
        self.effect.add(DeliveryResult::REDUNDANT);
    }

    /// Reports that this node has learned an update from a peer, although the simulator cannot find the update in any
    /// message. The metrics that count update messages then have no value.
    pub(crate) fn learned_untraced(&mut self) {
        self.effect.add(DeliveryResult::UNTRACED);
    }

    /// Counts the message being handled as rejected by this node.
    #[inline]
    pub fn refuse(&mut self) {
        self.effect.add(DeliveryResult::REFUSED);
    }

    /// Reports an event to the log and the metrics.
    #[inline]
    #[doc(alias = "report event")]
    pub fn note(&mut self, note: Note) {
        self.effects.push(Effect::Note(note));
    }

    /// Runs a handler of an underlying protocol `Q`, as Serf does with SWIM, and returns its effects without applying
    /// them.
    ///
    /// `me` is this node's ID in `Q`, and `commons` selects `Q`'s part of the shared storage. The caller translates the
    /// effects into its own.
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
            sync_round: self.sync_round,
            dice: self.dice,
            topology: self.topology,
            commons: commons(self.commons),
            effect: self.effect,
            effects: &mut effects,
            disconnects: self.disconnects.as_deref_mut(),
            limits: self.limits.as_deref_mut(),
            marks: self.marks.as_deref_mut(),
            command: self.command.as_deref_mut(),
        };
        handler(&mut inner);
        self.effect = inner.effect;
        expand_repeated_sends(&mut effects);
        effects
    }

    /// Returns `count` distinct neighbors, chosen uniformly at random, or all neighbors if there are not that many.
    ///
    /// `count` is capped at [`MAX_PEERS`].
    #[inline(always)]
    pub fn choose(&mut self, count: u32) -> Peers {
        let mut peers = Peers::NONE;
        self.draw(&mut peers, count);
        peers
    }

    /// Fills `peers` with random neighbors. Returning them by value would cause a store-forwarding stall.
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
