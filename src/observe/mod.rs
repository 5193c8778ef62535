//! What happened, as numbers and columns. Nothing here can change a run.
//!
//! [`Tally`] is always kept: a handful of counters. What costs more is behind [`Observer`]: [`Bare`] keeps nothing else,
//! for sweeps; [`recorder::Recorder`] keeps everything that the page shows.

pub mod accusations;
pub(crate) mod call;
pub mod detection;
pub(crate) mod event;
pub mod flights;
pub(crate) mod follower;
pub mod frame;
mod marked_lines;
pub mod outage;
pub mod recorder;
pub mod series;
pub mod shards;
pub mod staleness;
pub(crate) mod state_row;
pub mod tally;
pub(crate) mod tracer;

#[allow(deprecated)]
pub use crate::compat::wrappers::Dispatch;

pub(crate) use flights::Stall;
pub use flights::{Attempt, Flight};
pub use tally::Tally;

pub use crate::protocol::Effectiveness;
use crate::protocol::{Belief, Means, NodeId, Range, Update};
use crate::time::{Duration, Instant};
use std::rc::Rc;

/// What became of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Fate {
    /// It arrives.
    Arrives = 0,
    /// Lost on the way.
    Lost = 1,
    /// The target was down.
    Down = 2,
    /// No road was open.
    Cut = 3,
    /// The target's inbox was full, or the target would take no more contacts.
    Refused = 4,
}

/// What else is worth telling.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Occasion {
    /// A node crashed.
    Killed,
    /// A node crashed by its own fault: this one.
    Failed(Rc<str>),
    /// A node answered somebody at the keyboard.
    Said(Rc<str>),
    /// A node stopped in good order.
    Left,
    /// A node started that knows this one other.
    Joined(NodeId),
    /// A node started again, with its disk.
    Restarted,
    /// A node started again without its disk.
    Wiped,
    /// A node no longer remembers that something was deleted.
    Forgot(Update),
    /// A node answers its clients from now on (true), or refuses them.
    Serves(bool),
    /// A node has taken the place of `from`, by so many votes of all, and this part of the ring.
    TookOver { from: NodeId, votes: u32, of: u32, range: Option<Range> },
    /// A client asks a node for a key at this place of the ring.
    Asked(u64),
}

/// Who watches a run, beyond the tally. What it does not ask for passes unseen.
#[allow(unused_variables)]
pub trait Observer: Clone + 'static {
    /// Whether a run under this observer can be traced. If not, the hooks for that are compiled out.
    const TRACEABLE: bool = false;

    /// For a cluster of this many nodes whose rounds are about `interval` long.
    fn new(nodes: u32, interval: Duration) -> Self;
    /// The cluster has grown by one node, which is about to start.
    fn node_added(&mut self) {}
    /// A message leaves; the answer names it later.
    fn sent(&mut self, flight: &Flight) -> u32 {
        0
    }
    /// TCP tries to get a message across; returns a name for this attempt. Its fate is `Arrives` only if it completes
    /// the message. `Cut` means that the message waits, and is reported once however often TCP tries.
    fn attempted(&mut self, flight: &Flight, attempt: Attempt) -> u32 {
        self.sent(flight)
    }
    /// A connection has closed before any attempt completed a message. The flight has the time and the cause.
    fn abandoned(&mut self, end: &Flight, was_attempted: bool) {}
    /// A node causes TCP traffic that is no part of an attempt, such as a handshake or a needless retransmission.
    fn overhead(&mut self, node: NodeId, bytes: u32) {}
    /// Returns when the protocol sent the message of this flight, if that is known.
    fn written(&self, flight: u32) -> Option<Instant> {
        None
    }
    /// Returns when a flight that has not ended left its sender, if that is known.
    fn departure(&self, flight: u32) -> Option<Instant> {
        None
    }
    /// A node is about to handle a message. Its effects follow, and then [`ended`](Self::ended).
    fn receiving(&mut self, flight: u32) {}
    /// A message that was to arrive has come to its end.
    fn ended(&mut self, flight: u32, at: Instant, to: NodeId, fate: Fate, effect: Effectiveness) {}
    /// A command has dropped a message in flight. No more is said of it.
    fn dropped(&mut self, flight: u32, at: Instant) {}
    /// A message leaves that will arrive and tell nothing new. The tally has counted that already, and no more is said of it.
    fn sent_in_vain(&mut self, flight: Flight) {}
    /// Before when such a message must arrive.
    fn foresight(&self) -> Instant {
        Instant::ZERO
    }
    /// A node has something new.
    fn learned(&mut self, at: Instant, node: NodeId, update: Update, held: u32, from: NodeId, means: Means) {}
    /// A node now believes something else of another; `source` said so.
    fn believed(&mut self, at: Instant, node: NodeId, subject: NodeId, belief: Belief, source: NodeId) {}
    /// Something befell a node.
    fn befell(&mut self, at: Instant, node: NodeId, occasion: Occasion) {}
    /// Somebody at the keyboard, or the scenario, gave a command.
    fn commanded(&mut self, at: Instant, text: String) {}
    /// The latest command could not act, and has changed nothing.
    fn command_refused(&mut self, at: Instant, reason: &str) {}
    /// A command waits for `node`, which is paused.
    fn command_waits(&mut self, at: Instant, node: NodeId, text: &str) {}
    /// `node` has stopped before it reached a command that waited for it.
    fn command_lost(&mut self, at: Instant, node: NodeId, text: &str) {}
    /// Reads what an event at `node`, or the end of this flight there, will touch, so that a large cluster's is fetched from
    /// memory in time. Changes nothing.
    fn look(&self, node: NodeId, flight: Option<u32>) -> u32 {
        0
    }
    /// The update that the columns talk about, if any.
    fn watched(&self) -> Option<Update> {
        None
    }
    /// Time has moved on to `now`; called before whatever happens then. `waiting` looks how many messages wait where most do.
    fn clock(&mut self, now: Instant, tally: &Tally, waiting: impl Fn() -> usize) {}
    /// So many messages wait at some node.
    fn waits(&mut self, waiting: usize) {}
}

/// Keeps nothing.
#[derive(Clone, Copy, Debug)]
pub struct Bare;

impl Observer for Bare {
    fn new(_: u32, _: Duration) -> Self {
        Self
    }

    fn foresight(&self) -> Instant {
        Instant::NEVER
    }
}
