//! The simulated world. It knows the trait, no protocol.
//!
//! [`Simulation`] is the run loop: take the earliest event, let the node's handler write its effects, apply them. It is
//! generic over protocol and observer, so that a sweep pays for nothing that only the page wants to see.
//!
//! Order within one microsecond: events in order of their making, then the commands given for it, then what those cause.

pub(crate) mod aliases;
mod arrive;
mod audit;
mod beliefs;
mod blocked_udp;
pub mod clock;
pub mod command;
mod control;
pub(crate) mod dropping;
mod effects;
mod errands;
mod following;
pub(crate) mod growth;
pub mod history;
mod knobs;
pub mod legacy;
mod legacy_streams;
pub(crate) mod link_commands;
mod look;
pub mod machine;
pub(crate) mod monitor;
pub mod network;
mod obey;
mod old_news;
pub(crate) mod operation;
mod paused;
mod prefetch;
pub mod queue;
mod recipients;
mod requests;
mod resending;
pub mod scenario;
mod selection;
mod slot;
mod streams;
mod tcp;
mod tracing;
#[cfg(target_arch = "wasm32")]
mod wasm_heap;
mod words;

#[allow(deprecated)]
pub use crate::compat::letters;

use crate::dice::{self, Dice, Purpose};
use crate::knob::Problem;
use crate::observe::tracer::Tracer;
use crate::observe::{Observer, Tally};
use crate::protocol::{Connection, Effect, NodeId, Protocol, Start};
use crate::settings::{self, Settings};
use crate::time::{Duration, Instant};
use crate::topology::Topology;
use clock::{Clock, Turn};
use command::Timed;
use control::Control;
use errands::Errand;
pub use knobs::KNOBS;
use machine::Machines;
use network::Network;
pub use obey::{check, check_clock};
use old_news::OldNews;
use queue::Queue;
use slab::Slab;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use tcp::Tcp;
use words::Words;

/// So many bytes of nodes stay in a core's first cache.
const FITS_IN_NEAR_CACHE: usize = 48 << 10;
/// What is recorded of clusters up to this size stays in its second.
const FITS_IN_CACHE: usize = 16_384;

/// A run in progress.
#[derive(Clone)]
pub struct Simulation<P: Protocol, O: Observer> {
    settings: Settings,
    protocol: P,
    topology: Rc<Topology>,
    now: Instant,
    queue: Queue<Happening<P::Timer>>,
    errands: Slab<Errand>,
    letters: Slab<Letter<P::Message>>,
    old_news: OldNews,
    nodes: Vec<Host<P::Node>>,
    /// The node through which each added node joined.
    contacts: Vec<NodeId>,
    commons: P::Commons,
    network: Network,
    tcp: Tcp,
    /// The connections that the running handler has closed.
    disconnects: Vec<(NodeId, Connection)>,
    /// Only if something about the machines is not ideal.
    machines: Option<Box<Machines<P::Timer, Piece<P>>>>,
    clock: Clock,
    /// Turns to come, under a round clock; and whether the next round stands in the queue.
    turns: Vec<Turn<P::Timer>>,
    round_queued: bool,
    /// Those of the present round that are still to be taken, and whether it is under way.
    due: VecDeque<Turn<P::Timer>>,
    is_amid_round: bool,
    /// With which event the present call ends.
    last_event: u64,
    /// For how many events heavy messages have counted so far.
    weight: u64,
    /// The slot of the queue that [`warm`](Self::warm) has looked at.
    warmed: u64,
    /// How many of the next events [`prefetch`](Self::prefetch) has looked at.
    prefetched: usize,
    /// Letters that arrive in this very instant, under a round clock.
    instant: VecDeque<u32>,
    /// Nodes in whose next news a bit will flip.
    corrupting: Vec<NodeId>,
    commands: Vec<Timed>,
    next_command: usize,
    words: Words,
    held: paused::HeldInputs,
    requests: requests::Requests,
    /// Why nodes are down that crashed by their own fault.
    faults: BTreeMap<NodeId, Rc<str>>,
    /// Starts that a rolling restart still owes.
    starts_due: u32,
    effects: Vec<Effect<P>>,
    tally: Tally,
    observer: O,
    keys: Keys,
    /// Which kind of message is a ping.
    ping: Option<u8>,
    /// Only in a replay that is traced.
    tracer: Option<Box<Tracer>>,
    monitoring: Option<Box<monitor::Monitoring<Self>>>,
    /// The node whose messages a replay copies, and the copies.
    captured: Option<Vec<tracing::Captured<P::Message>>>,
}

/// A node: what the world keeps of it, and what the protocol does. They lie together, so that an arrival touches one
/// place in memory; and in this order, which [`Simulation::warm`] relies on.
#[derive(Clone)]
#[repr(C)]
struct Host<N> {
    body: Body,
    state: N,
}

impl<N> Host<N> {
    fn new(node: NodeId, seed: u64, up: bool, state: N) -> Self {
        let dice = Dice::new(seed, Purpose::Protocol, u64::from(node.number()));
        Self { body: Body { dice, sent: 0, life: 0, up }, state }
    }
}

/// What the world keeps of a node, whatever the protocol.
#[derive(Clone, Copy, Debug)]
struct Body {
    dice: Dice,
    /// Messages sent, which is also where its network stream stands.
    sent: u32,
    /// How often it has crashed; timers of an earlier life are void.
    life: u16,
    up: bool,
}

/// A message on its way, kept apart from the queue so that an event stays small.
#[derive(Clone, Debug)]
struct Letter<M> {
    /// Who sent it.
    from: NodeId,
    /// To whom.
    to: NodeId,
    /// The observer's name for it.
    flight: u32,
    /// Whether it counts as a sent update.
    tells: bool,
    gate: Gate,
    /// For how many events more it counts in a call's limit.
    weight: u16,
    /// What it says.
    message: M,
}

/// A part of a message that a busy node has deferred.
type Piece<P> = (monitor::Envelope, <P as Protocol>::Message);

/// What decides whether a letter gets into a running process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Gate {
    Open,
    /// The receiver must still have its connection.
    Connection,
    /// A command has dropped it, or one ahead of it.
    Dropped,
}

/// An event.
#[derive(Clone, Copy, Debug, Default)]
enum Happening<T> {
    Timer {
        node: NodeId,
        life: u16,
        timer: T,
    },
    /// A letter has come to its target's link.
    Arrival(u32),
    /// A letter has come through its target's link.
    Landed(u32),
    /// A machine is done with what waits first at it.
    Handled {
        node: NodeId,
        life: u16,
    },
    /// The errand at this place.
    Errand(u32),
    #[default]
    Round,
}

/// Keys of the seeded streams that are not a node's own.
#[derive(Clone, Copy, Debug)]
struct Keys {
    network: u64,
    clock: u64,
}

/// What made a handler run: it decides what a tick means and where notes are counted.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cause {
    Start,
    Other,
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// A run that stands at time zero: nodes have started, no command has acted. Refused if the protocol cannot run
    /// with these settings or a command does not fit them.
    pub fn new(settings: Settings, commands: Vec<Timed>) -> Result<Self, Problem> {
        Self::with_protocol(P::new(&settings)?, settings, commands)
    }

    /// Like [`new`](Self::new), with a protocol that was made from `settings`.
    pub(crate) fn with_protocol(protocol: P, settings: Settings, mut commands: Vec<Timed>) -> Result<Self, Problem> {
        if let Some(problem) = growth::check_all(&protocol, &settings, &commands).into_iter().next() {
            return Err(problem);
        }
        aliases::resolve(&mut commands, &protocol.deeds());
        command::sort(&mut commands);
        let seed = u64::from(settings.seed);
        let present = settings::present(&settings);
        let host = |node| Host::new(node, seed, node.number() <= present, protocol.node(node));
        let mut simulation = Self {
            topology: Rc::new(Topology::new(&settings.shape, settings.nodes, seed)),
            now: Instant::ZERO,
            queue: Queue::default(),
            errands: Slab::new(),
            letters: Slab::new(),
            old_news: OldNews::default(),
            nodes: (0..settings.nodes as usize).map(NodeId::at).map(host).collect(),
            contacts: Vec::new(),
            commons: P::Commons::default(),
            network: Network::new(&settings),
            tcp: Tcp::new(network::Model::of(&settings), present),
            disconnects: Vec::new(),
            machines: machine::wanted(&settings).then(|| Box::new(Machines::new(settings.nodes, &settings))),
            clock: Clock::new(&settings),
            turns: Vec::new(),
            round_queued: false,
            due: VecDeque::new(),
            is_amid_round: false,
            last_event: u64::MAX,
            weight: 0,
            warmed: u64::MAX,
            prefetched: 0,
            instant: VecDeque::new(),
            corrupting: Vec::new(),
            commands,
            next_command: 0,
            words: Words::default(),
            held: BTreeMap::new(),
            requests: requests::Requests::default(),
            faults: BTreeMap::new(),
            starts_due: 0,
            effects: Vec::new(),
            tally: Tally::new(present),
            observer: O::new(settings.nodes, interval(&settings)),
            keys: Keys { network: dice::key(seed, Purpose::Network), clock: dice::key(seed, Purpose::Clock) },
            ping: protocol.messages().iter().position(|kind| kind.name == "ping").map(|kind| kind as u8),
            tracer: None,
            monitoring: None,
            captured: None,
            protocol,
            settings,
        };
        let first = simulation.nodes.first().map(|host| simulation.protocol.view(&host.state));
        simulation.tally.holds_unwritten = first.is_some_and(|view| !view.known.is_empty());
        for node in (0..simulation.nodes.len().min(present as usize)).map(NodeId::at) {
            simulation.prompt(node, Cause::Start, &|protocol, state, ctx| protocol.start(state, ctx, Start::First));
        }
        Ok(simulation)
    }

    /// Runs until nothing is left that is due by `until`, or about `most` events have happened; the answer is how many did. A
    /// command counts as an event of every node, since it may touch each, and a heavy message as many.
    /// Afterwards [`now`](Self::now) is `until`, unless `most` was reached or the run stood later already.
    /// Without a limit (`u64::MAX`) it takes the short cut of [`old_news`].
    pub fn advance(&mut self, until: Instant, most: u64) -> u64 {
        let start = self.happened();
        while self.happened() - start < most {
            let command = self.next_command_by(until);
            let deadline = command.unwrap_or(until);
            self.last_event = self.tally.events.saturating_add(most - (self.happened() - start));
            if self.is_amid_round {
                self.go_on_with_round();
            }
            self.unwatched_until((most == u64::MAX && deadline != Instant::NEVER).then_some(deadline));
            while self.tally.events < self.last_event && self.next_event(deadline) {}
            self.unwatched_until(None);
            if self.tally.events >= self.last_event {
                break;
            }
            if command.is_none() {
                if self.now < until && until != Instant::NEVER {
                    self.pass(until);
                }
                break;
            }
            self.act(deadline);
        }
        self.happened() - start
    }

    /// Events so far, the weight of messages, and commands, each as an event of every node.
    fn happened(&self) -> u64 {
        self.tally.events + self.weight + self.next_command as u64 * u64::from(self.settings.founders())
    }

    /// Brings the end of the present call nearer.
    #[inline(always)]
    fn weigh(&mut self, weight: u16) {
        if weight > 0 {
            self.weight += u64::from(weight);
            self.last_event = self.last_event.saturating_sub(u64::from(weight));
        }
    }

    /// Lets the next event or command happen, if it is due by `until`.
    pub fn happen(&mut self, until: Instant) -> bool {
        self.last_event = u64::MAX;
        if self.is_amid_round {
            self.go_on_with_round();
            return true;
        }
        let Some(deadline) = self.next_command_by(until) else { return self.next_event(until) };
        if !self.next_event(deadline) {
            self.act(deadline);
        }
        true
    }

    /// When the next command acts, if that is by `until`.
    fn next_command_by(&self, until: Instant) -> Option<Instant> {
        self.commands.get(self.next_command).map(|timed| timed.at).filter(|at| *at <= until)
    }

    /// Lets the next command act, for which it is now time.
    #[inline(never)]
    fn act(&mut self, at: Instant) {
        self.pass(at);
        let timed = self.commands[self.next_command].clone();
        self.before_command();
        self.next_command += 1;
        self.observer.commanded(self.now, timed.text().to_string());
        self.trace(|tracer, now| tracer.command(now, timed.text(), matches!(timed.command, command::Command::Own(_))));
        self.old_news.forget();
        let operation = timed.command.decode();
        <dyn Control>::obey(self, operation);
        self.update_connections(operation);
        self.after_command(self.next_command - 1);
        self.settle();
    }

    #[inline(always)]
    fn next_event(&mut self, until: Instant) -> bool {
        let Some((at, happening)) = self.queue.pop(until) else { return false };
        self.pass(at);
        if self.has_large_tables() {
            self.prefetch();
        } else if self.queue.slot() != self.warmed {
            self.warm();
        }
        match happening {
            Happening::Timer { node, life, timer } => self.ring(node, life, timer),
            Happening::Arrival(place) => self.arrive(place),
            Happening::Landed(place) => self.admit(place),
            Happening::Handled { node, life } => self.handle_next(node, life),
            Happening::Errand(place) => self.run_errand(place),
            Happening::Round => self.take_turns(),
        }
        true
    }

    /// Looks at every letter and node that the new slot will touch, so that a large cluster's are fetched from memory side by side
    /// instead of one after the other. Changes nothing.
    fn warm(&mut self) {
        self.warmed = self.queue.slot();
        if size_of_val(&*self.nodes) < FITS_IN_NEAR_CACHE {
            return;
        }
        let is_far = self.nodes.len() > FITS_IN_CACHE;
        let look = |node: NodeId, flight| {
            // Its state lies between its own body and the next one.
            let next = self.nodes.get(node.index() + 1).map_or(0, |next| next.body.dice.state());
            let sent = (self.nodes[node.index()].body.dice.state() ^ next) as u32;
            if is_far { sent ^ self.observer.look(node, flight) } else { sent }
        };
        let touched = self.queue.upcoming().map(|happening| match happening {
            Happening::Timer { node, .. } => look(*node, None),
            Happening::Arrival(place) => {
                let letter = &self.letters[*place as usize];
                look(letter.to, Some(letter.flight))
            }
            _ => 0,
        });
        std::hint::black_box(touched.fold(0, u32::wrapping_add));
    }

    #[inline]
    fn pass(&mut self, at: Instant) {
        self.now = at;
        self.observer.clock(at, &self.tally, || self.machines.as_ref().map_or(0, |machines| machines.deepest()));
    }

    /// Gives a command now. It is recorded, so that a replay gives it again. Refused, and nothing has changed, if it does
    /// not fit the run.
    pub fn command(&mut self, text: &str) -> Result<(), Problem> {
        let mut timed = Timed::new(self.now, text)?;
        aliases::resolve(std::slice::from_mut(&mut timed), &self.protocol.deeds());
        check(&self.protocol, &self.settings, &timed.command)?;
        self.check_growth(&timed.command)?;
        self.commands.insert(self.next_command, timed);
        self.advance(self.now, u64::MAX);
        Ok(())
    }

    /// The observer, to tell it what to watch.
    pub fn observer_mut(&mut self) -> &mut O {
        &mut self.observer
    }

    /// Replaces the protocol with one that behaves the same, but is observed.
    #[cfg(feature = "python")]
    pub(crate) fn replace_protocol(&mut self, protocol: P) {
        self.protocol = protocol;
    }

    /// Replaces the commands to come. Those that have acted must be the same.
    pub fn plan(&mut self, mut commands: Vec<Timed>) {
        aliases::resolve(&mut commands, &self.protocol.deeds());
        debug_assert_eq!(self.commands[..self.next_command], commands[..self.next_command]);
        self.commands = commands;
    }

    fn ids(&self) -> impl Iterator<Item = NodeId> + use<P, O> {
        (0..self.nodes.len()).map(NodeId::at)
    }
}

/// The length of a round: the `interval` knob where the protocol has one, else a second.
pub fn interval(settings: &Settings) -> Duration {
    match settings.has("interval") {
        true => settings.time("interval"),
        false => Duration::from_secs(1),
    }
}
