//! A type-erased node of any [`Portable`] protocol, which runs outside the simulator and exchanges messages as bytes.

use crate::host::Host;
use crate::knob::Problem;
use crate::protocol::{Belief, DeliveryResult, Effect, Info, NodeId, Note, Order, Portable, Start, Update, View, Wire};
use crate::registry::{Problems, prepare};
use crate::report::Clocks;
use crate::settings::{ABSENT, Settings, Setup};
use crate::sim::transit::StreamTerms;
use std::rc::Rc;

/// A protocol with its types erased: its metadata, and a function that creates one node to run outside the simulator.
#[derive(Clone, Copy)]
pub struct Entry {
    /// The protocol's static metadata.
    pub info: Info,
    open: fn(&Setup, NodeId, u64) -> Opened,
}

/// The parsed settings and a node that has not started yet, or the setup's validation errors.
pub type Opened = Result<(Settings, Box<dyn Member>), Problems>;

impl Entry {
    pub const fn of<P: Portable>() -> Self {
        Self { info: P::INFO, open: open::<P> }
    }

    /// Returns whether nodes join and leave explicitly, instead of knowing all members from the start.
    pub fn has_members(&self) -> bool {
        self.info.knobs.iter().any(|knob| knob.name == ABSENT.name)
    }

    pub fn open(&self, setup: &Setup, me: NodeId, rng_seed: u64) -> Opened {
        (self.open)(setup, me, rng_seed)
    }
}

/// An output of a real node, for the caller to carry out.
pub enum HostEffect {
    /// Send `bytes` to node `to`. `tells` lists which of the sender's updates the message carries. `stream` is
    /// `None` for a datagram.
    Send { to: NodeId, bytes: Vec<u8>, wire: Wire, stream: Option<StreamTerms>, tells: Vec<Update> },
    /// Report an event for the log and the metrics.
    Note(Note),
    /// Reply to the user with this text.
    Reply(Rc<str>),
    /// Exit the process gracefully.
    Quit,
    /// Crash the process with this error message.
    Fault(Rc<str>),
}

/// A type-erased [`Host`]: one real node, whose messages are serialized.
pub trait Member {
    /// Returns an independent clone of the node.
    fn copy(&self) -> Box<dyn Member>;
    /// Runs the protocol's start handler.
    fn start(&mut self, now: Clocks, how: Start);
    /// Decodes and delivers a message, and returns whether it was useful, redundant or refused.
    ///
    /// Returns `None`, and changes nothing, if `bytes` is not a valid message for this cluster.
    fn receive(&mut self, now: Clocks, from: NodeId, bytes: &[u8]) -> Option<DeliveryResult>;
    /// Delivers updates that a third-party node sent as JSON. Returns `None` if the protocol cannot accept them, or if
    /// they are invalid.
    fn listen(&mut self, now: Clocks, from: NodeId, updates: Vec<Update>) -> Option<DeliveryResult>;
    /// Replaces the topology with a full mesh of the first `nodes` nodes. Call this when more nodes have joined.
    fn meet(&mut self, nodes: u32);
    /// Restores the node's write counter after a restart, given that peer `from` has seen `writes` writes from it.
    fn recall(&mut self, now: Clocks, from: NodeId, writes: u32);
    /// Tells the node that its connection to `to` was refused.
    fn refused(&mut self, now: Clocks, to: NodeId);
    /// Validates and executes a user's command.
    fn order(&mut self, now: Clocks, order: Order<'_>) -> Result<(), Problem>;
    /// Fires the timers that are due.
    fn wake(&mut self, now: Clocks);
    /// Returns when to call [`wake`](Self::wake) next, in microseconds on the monotonic clock.
    fn due(&self) -> Option<u64>;
    /// Takes the node's pending outputs, in order.
    fn take_effects(&mut self) -> Vec<HostEffect>;
    /// Returns the node's state for display.
    fn view(&self) -> View;
    /// Returns the membership status of `subject`, as this node sees it.
    fn belief(&self, subject: NodeId) -> Belief;
    /// Returns whether the protocol detects failures.
    fn believes(&self) -> bool;
}

#[derive(Clone)]
struct ErasedHost<P: Portable> {
    host: Host<P>,
    me: NodeId,
    nodes: u32,
}

fn open<P: Portable>(setup: &Setup, me: NodeId, rng_seed: u64) -> Opened {
    let (settings, _) = prepare::<P>(setup)?;
    if settings.has("merge") && settings.choice("merge") != "newest" {
        let message = "Real nodes support only merge=newest. Use the simulation for other merge rules.";
        return Err(vec![Problem::new("merge", message)]);
    }
    let host = Host::<P>::new(&settings, me, rng_seed).map_err(|problem| vec![problem])?;
    let nodes = settings.nodes;
    Ok((settings, Box::new(ErasedHost { host, me, nodes })))
}

impl<P: Portable> Member for ErasedHost<P> {
    fn copy(&self) -> Box<dyn Member> {
        Box::new(self.clone())
    }

    fn start(&mut self, now: Clocks, how: Start) {
        self.host.start(now, how);
    }

    fn receive(&mut self, now: Clocks, from: NodeId, bytes: &[u8]) -> Option<DeliveryResult> {
        let message: P::Message = postcard::from_bytes(bytes).ok()?;
        let is_plausible = self.host.protocol().is_plausible(&message, self.me, self.nodes);
        is_plausible.then(|| self.host.message(now, from, &message))
    }

    fn listen(&mut self, now: Clocks, from: NodeId, updates: Vec<Update>) -> Option<DeliveryResult> {
        let message = self.host.protocol().foreign_gossip(updates)?;
        let is_plausible = self.host.protocol().is_plausible(&message, self.me, self.nodes);
        is_plausible.then(|| self.host.message(now, from, &message))
    }

    fn meet(&mut self, nodes: u32) {
        self.host.meet(nodes.min(self.nodes));
    }

    fn recall(&mut self, now: Clocks, from: NodeId, writes: u32) {
        self.host.recall(now, from, writes);
    }

    fn refused(&mut self, now: Clocks, to: NodeId) {
        self.host.refused(now, to);
    }

    fn order(&mut self, now: Clocks, order: Order<'_>) -> Result<(), Problem> {
        self.host.order(now, order)
    }

    fn wake(&mut self, now: Clocks) {
        self.host.wake(now);
    }

    fn due(&self) -> Option<u64> {
        self.host.due().map(|at| at.micros())
    }

    fn take_effects(&mut self) -> Vec<HostEffect> {
        let effects = self.host.take_effects();
        let protocol = self.host.protocol();
        let known =
            || self.host.view().known.into_iter().map(|row| Update { subject: row.origin, version: row.version });
        let host_effect = |effect| match effect {
            Effect::Send(to, message) => {
                let wire = protocol.wire(&message);
                let tells =
                    if wire.tells { known().filter(|own| protocol.carries(&message, *own)).collect() } else { vec![] };
                let bytes = postcard::to_vec(&message).expect("our own messages can be written");
                let terms = || StreamTerms::new(protocol.connection(self.host.state(), &message), wire.payload);
                HostEffect::Send { to, bytes, wire, stream: wire.stream.then(terms), tells }
            }
            Effect::Note(note) => HostEffect::Note(note),
            Effect::Reply(reply) => HostEffect::Reply(reply.text),
            Effect::Quit => HostEffect::Quit,
            Effect::Fault(why) => HostEffect::Fault(why),
            Effect::Timer(..) | Effect::Tick(..) | Effect::Again(_) => unreachable!("a host sees to these itself"),
        };
        effects.into_iter().map(host_effect).collect()
    }

    fn view(&self) -> View {
        self.host.view()
    }

    fn belief(&self, subject: NodeId) -> Belief {
        self.host.belief(subject)
    }

    fn believes(&self) -> bool {
        self.host.believes()
    }
}
