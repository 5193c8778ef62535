//! The boundary between a protocol and the world.
//!
//! A protocol is one node's view: a state machine without I/O. It gets an input (start, timer, message, order),
//! may read this node's own clock and roll this node's own dice through its [`Context`], and writes effects (send,
//! set a timer, note) into a buffer. One loop in the simulator applies them. Handlers return nothing: a stale or absurd message is
//! ignored, and a program that cannot go on says so by [`Context::fail`].
//!
//! ```text
//!            start / timer / message / order
//!   world ───────────────────────────────────▶ Protocol handler (one node's state)
//!     ▲                                              │
//!     └──────────── Effect: send, timer, tick, note ◀┘
//! ```
//!
//! What a handler may rely on:
//!
//! - It runs only while its node is up, after [`start`](Protocol::start), and no other runs at the same time.
//! - Timers of an earlier life never fire. Those of this one always do: they are not called off, so look at the node's state.
//! - An order has passed [`check`](Protocol::check).
//! - `ctx.steady` never goes back. `ctx.now` may: somebody sets clocks.
//!
//! And what not: a message may be lost, come twice, late or out of order, and from a node that has crashed or forgotten since.
//! A node never sends to itself. Whatever differs between two runs with the same seed (an unordered container, an address, a clock of
//! one's own) makes rewinding and links lie; `src/contract/` looks for that.

mod connection;
mod context;
mod info;
mod limit;
mod mark;
mod portable;
mod reporter;
mod sprint;

pub use crate::belief::Belief;
use crate::belief::{Census, Countdown, Opinion};
use crate::fingerprint::Fingerprint;
use crate::knob::Problem;
pub use crate::names::{NodeId, Update};
use crate::settings::Settings;
use crate::time::{Duration, Instant};
pub use connection::Connection;
pub(crate) use connection::Lifetime;
pub(crate) use context::spell_out;
pub use context::{Context, Effect, Effectiveness, MAX_PEERS, Means, Note, Peers};
pub use info::{Alarm, Deed, Group, Info, MessageKind, Needs, Range, Ring, Shape, TopologyUse};
pub use limit::Limit;
pub(crate) use limit::Limits;
pub use mark::Marker;
pub(crate) use mark::{Mark, Marked};
pub use portable::Portable;
pub use reporter::Reporter;
use serde::Serialize;
pub use sprint::{Course, Sprint, Sprinted};
use std::borrow::Cow;

/// One node's view of a gossip protocol, and what the workshop must know to show it.
#[allow(unused_variables)]
pub trait Protocol: Clone + Sized + 'static {
    /// How it describes itself.
    const INFO: Info;

    /// The settings that a class is most likely to ask about, for “What if…”: names of knobs, `nodes` and `topology`.
    const MAIN_SETTINGS: &'static [&'static str] = &["nodes", "loss"];

    /// What it does with a topology other than the mesh.
    const TOPOLOGY: TopologyUse = TopologyUse::Used;

    /// Whether it accepts `add-node`. The protocol is then [`turned`](Self::turned) to the larger size, and the new node
    /// is made by [`wiped`](Self::wiped). After [`grow`](Self::grow), that node starts with [`Start::Joining`].
    const CAN_ADD_NODES: bool = false;

    /// Returns [`TOPOLOGY`](Self::TOPOLOGY). Override it only if that depends on the run.
    fn topology_use(&self) -> TopologyUse {
        Self::TOPOLOGY
    }

    /// Returns [`CAN_ADD_NODES`](Self::CAN_ADD_NODES). Override it only if that depends on the run.
    fn can_add_nodes(&self) -> bool {
        Self::CAN_ADD_NODES
    }

    /// The kinds of message of this very run, if they are not known before.
    fn messages(&self) -> Cow<'_, [MessageKind<'_>]> {
        Cow::Borrowed(Self::INFO.messages)
    }

    /// The protocol's own commands in this very run, if they are not known before.
    fn deeds(&self) -> Cow<'_, [Deed<'_>]> {
        Cow::Borrowed(Self::INFO.deeds)
    }

    /// Takes in more of what the settings' program has begun, where that is still being written. What was played up to `played` stays.
    fn read_on(&self, text: &str, played: Instant) -> Result<(), Problem> {
        Err(Problem::new("program", "Only a recording of real nodes can be extended."))
    }

    /// The program as it stands now, if it has grown.
    fn written(&self) -> Option<String> {
        None
    }

    /// The groups of nodes of this very run, if they are not known before.
    fn groups(&self) -> Cow<'_, [Group<'_>]> {
        Cow::Borrowed(Self::INFO.groups)
    }

    /// What one node holds. Cloned for checkpoints.
    type Node: Clone;
    /// What travels.
    type Message: Clone;
    /// What a timer says when it fires. Timers are never cancelled: a late one checks the node's state.
    type Timer: Copy;
    /// Storage that all nodes share so that equal entries are kept once; `()` if nodes are small. A handler touches only
    /// what is its own node's, so that sharing saves room and tells nobody anything. Cloned for checkpoints.
    type Commons: Clone + Default;

    /// Reads the settings, which have passed their knobs; what contradicts each other is refused here.
    fn new(settings: &Settings) -> Result<Self, Problem>;

    /// A node that has never run.
    fn node(&self, me: NodeId) -> Self::Node;

    /// A node that has lost its disk. It is as one that has never run, unless those begin with something.
    fn wiped(&self, me: NodeId) -> Self::Node {
        self.node(me)
    }

    /// The process starts: for the first time, or again.
    fn start(&self, node: &mut Self::Node, ctx: &mut Context<'_, Self>, how: Start);

    /// A timer fires.
    fn timer(&self, node: &mut Self::Node, ctx: &mut Context<'_, Self>, timer: Self::Timer);

    /// What a timer is to people who watch.
    fn alarm(&self, timer: Self::Timer) -> Alarm<'_>;

    /// A message arrives.
    fn message(&self, node: &mut Self::Node, ctx: &mut Context<'_, Self>, from: NodeId, message: &Self::Message);

    /// Takes out of a message that a node has just read what it keeps for when it has nothing better to do, each piece a
    /// message of its own; the rest it handles now. Asked only where handling takes time. By default all is handled now.
    fn put_aside(&self, message: &mut Self::Message) -> Vec<(Urgency, Self::Message)> {
        Vec::new()
    }

    /// Whether every two nodes are connected all the time. Then each is told by [`refused`](Self::refused) when another's process ends.
    fn keeps_connections(&self) -> bool {
        false
    }

    /// A stream could not be opened, or was closed: no process listens at `to`, whose machine answers all the same.
    fn refused(&self, node: &mut Self::Node, ctx: &mut Context<'_, Self>, to: NodeId) {}

    /// Returns the connection on which `node` sends a [stream](Wire::stream) message, and its deadlines.
    fn connection(&self, node: &Self::Node, message: &Self::Message) -> Connection {
        Connection::PERSISTENT
    }

    /// A timeout of a persistent [`Connection`] to `peer` has passed. It is closed, and its undelivered messages are lost.
    fn timed_out(&self, node: &mut Self::Node, ctx: &mut Context<'_, Self>, peer: NodeId) {}

    /// Refuses, with the reason, what nodes of this protocol cannot do. Only its own [`Deed`]s come here, as they are written.
    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        match order {
            Order::Remove => Err(Problem::new("command", "This protocol does not support deletion.")),
            _ => Ok(()),
        }
    }

    /// Somebody at the keyboard wants something of this node, and [`check`](Self::check) has let it through.
    fn order(&self, node: &mut Self::Node, ctx: &mut Context<'_, Self>, order: Order<'_>);

    /// The process of `me` has crashed: what stood in its memory is gone, what is on its disk stays.
    fn crashed(&self, me: NodeId, node: &mut Self::Node, commons: &mut Self::Commons) {}

    /// The same protocol after a live knob has turned.
    fn turned(&self, settings: &Settings) -> Result<Self, Problem> {
        Self::new(settings)
    }

    /// Extends per-node tables for an added node, the last of `nodes`, without telling the others of it. Messages in
    /// flight keep their shorter tables.
    fn grow(&self, nodes: &mut dyn Iterator<Item = &mut Self::Node>, commons: &mut Self::Commons) {}

    /// A live knob has turned, and `self` was `before`. Called for every running node, so that it may start a timer.
    fn adapt(&self, before: &Self, node: &mut Self::Node, ctx: &mut Context<'_, Self>) {}

    /// Kind and size of a message by the real system's format.
    fn wire(&self, message: &Self::Message) -> Wire;

    /// What becomes of a message in which a bit has flipped, and that still reads: where `checksum` is off, it reaches its target
    /// like this. `None` if the protocol's messages are protected anyway.
    fn corrupted(&self, message: &Self::Message) -> Option<Self::Message> {
        None
    }

    /// Whether a message tells `update` or something newer about the same.
    fn carries(&self, message: &Self::Message, update: Update) -> bool {
        false
    }

    /// Whether all that this message does to a node that knows every update is [`Context::knew_it`]; the world may then spare itself the
    /// handler. Only where no node ever writes, forgets or stops without an order.
    fn merely_tells(&self, message: &Self::Message) -> bool {
        false
    }

    /// How a node stands to `update` or something newer about the same.
    fn knowledge(&self, node: &Self::Node, update: Update) -> Knowledge {
        Knowledge::Susceptible
    }

    /// Returns the nodes that are meant to get `update`, or `None` if all are. The others do not count as uninformed,
    /// and convergence does not wait for them. The result must not change during a run.
    fn recipients(&self, update: Update) -> Option<Vec<NodeId>> {
        None
    }

    /// How many updates a node is spreading: as many as it has said [`Note::Spreading`] of, less those that it has taken back.
    fn spreading(&self, node: &Self::Node) -> u32 {
        0
    }

    /// What `observer` believes of `subject`, where a protocol tells the living from the dead.
    fn belief(&self, commons: &Self::Commons, observer: NodeId, subject: NodeId) -> Belief {
        Belief::Unknown
    }

    /// How many believe what of each node; `None` if the protocol does not tell the living from the dead.
    fn census<'a>(&self, commons: &'a Self::Commons) -> Option<Cow<'a, Census>> {
        None
    }

    /// Returns the [`census`](Self::census) entry of one node. It is read whenever a belief about a crashed node
    /// changes, so override it if the census must be computed.
    #[inline]
    fn opinion(&self, commons: &Self::Commons, subject: NodeId) -> Option<Opinion> {
        self.census(commons)?.opinions().get(subject.index()).copied()
    }

    /// A node's suspicions that run out.
    fn countdowns(&self, node: &Self::Node) -> Vec<Countdown> {
        Vec::new()
    }

    /// Which of the protocol's [`groups`](Self::groups) a node belongs to, by its position there.
    fn group(&self, node: &Self::Node) -> usize {
        0
    }

    /// The ring of keys that the nodes of this very run share among them, if they do.
    fn ring(&self) -> Option<Ring> {
        None
    }

    /// The parts of the ring that `me` has by its own word, and of each whether it answers for it; else it keeps a copy for who does.
    fn ranges(&self, me: NodeId, node: &Self::Node, commons: &Self::Commons) -> Vec<(Range, bool)> {
        Vec::new()
    }

    /// To whom a node passes news on, where its protocol grows trees for that: at once (true), or only if asked. None before there were news.
    fn links(&self, node: &Self::Node) -> Vec<(NodeId, bool)> {
        Vec::new()
    }

    /// What the inspector shows.
    fn view(&self, node: &Self::Node) -> View;

    /// Returns what describes nodes and messages for the State, Chart and Topology views.
    fn reporter(&self) -> &dyn Reporter<Self> {
        &reporter::DefaultReporter
    }

    /// What would have been the right answer to the last question that was asked at a node, if it has been answered.
    fn answer(&self, node: &Self::Node) -> Option<Answer> {
        None
    }

    /// For how long after the last command a run is worth measuring, if nobody says. `None`: until all know what was written.
    fn horizon(settings: &Settings) -> Option<Duration> {
        None
    }

    /// Returns the update that [`Order::Inject`] would write at this node, if a merge rule combines the nodes' writes.
    /// A write with a word then arrives as [`Order::Inject`] too, and the word names that update.
    fn next_merged_write(&self, me: NodeId, node: &Self::Node) -> Option<Update> {
        None
    }

    /// What to make of it when nobody spreads anything.
    fn silence(&self) -> Silence {
        Silence::default()
    }

    /// A faster way through runs of these settings, if the protocol has one. It must end in the same digest, and
    /// is for runs in which no [`silence`](Self::silence) comes.
    fn sprint(settings: &Settings) -> Option<Box<dyn Sprint>> {
        None
    }

    /// Adds everything that can make a difference later to the run's digest.
    fn fingerprint(&self, node: &Self::Node, print: &mut Fingerprint);

    /// Adds what nodes keep in common storage.
    fn fingerprint_commons(&self, commons: &Self::Commons, print: &mut Fingerprint) {}

    /// Roughly how many bytes nodes hold on the heap and in common storage: checkpoints have a budget.
    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Self::Node>, commons: &Self::Commons) -> usize;
}

/// That no node is [spreading](Protocol::spreading) anything: where a measurement may end.
#[derive(Clone, Copy, Debug, Default)]
pub struct Silence {
    /// Whether nodes lose interest by themselves, so that it is worth waiting for.
    pub comes: bool,
    /// Whether news travels in no other way, so that who has not heard by then never will.
    pub is_final: bool,
}

/// How a process comes up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    /// At the beginning of the run.
    First,
    /// After a crash; the node is as its disk has it.
    Recovered,
    /// After a crash that took the disk; the node is new.
    Wiped,
    /// The node knows nothing but this one other, whom it is to join through.
    Joining(NodeId),
}

/// In which of its two heaps a node keeps what it has put aside. It takes from the urgent heap first, and from each what came
/// last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs)]
pub enum Urgency {
    Urgent,
    Plain,
}

/// What somebody at the keyboard wants of one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order<'a> {
    /// Write something new of its own.
    Inject,
    /// Write this about what all share.
    Tell(Update),
    /// Take back what was written, where the protocol or its merge rule knows how.
    Remove,
    /// One of the protocol's own commands.
    Do(Request<'a>),
}

/// A protocol's own command, as it reaches a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request<'a> {
    /// Which: [`Deed::name`].
    pub deed: &'a str,
    /// The other node in it: through whom, or about whom.
    pub other: NodeId,
    /// What else was written.
    pub words: &'a [String],
}

impl Request<'_> {
    /// Whether it says this word.
    pub fn says(&self, word: &str) -> bool {
        self.words.iter().any(|said| said == word)
    }
}

/// How a node stands to an update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Knowledge {
    /// Has not heard it.
    Susceptible,
    /// Has it and spreads it.
    Infective,
    /// Has it and is silent.
    Removed,
}

/// What a message is to the network and the meters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wire {
    /// Position in [`Info::messages`].
    pub kind: u8,
    /// Its own size by the real system's format, without the headers of what carries it.
    pub payload: u32,
    /// Whether it carries updates, as opposed to questions and thanks.
    pub tells: bool,
    /// Whether it opens a contact. Under round clocks `loss` fails whole contacts, so only openers can be lost.
    pub opens: bool,
    /// Whether it travels over TCP: in order, at most once, and resent if it is lost. See [`Connection`].
    pub stream: bool,
}

impl Wire {
    /// Bytes on the wire: the payload, and the headers of the transport and of IPv4 for each packet that an Ethernet needs
    /// for it. A datagram has 8 bytes of UDP, and each fragment 20 of IP; a stream has 32 of TCP (its time stamps included,
    /// as Linux sends them) and 20 of IP in each segment. Bare acknowledgements, and opening and closing a
    /// connection, are not counted.
    #[inline]
    pub const fn bytes(&self) -> u32 {
        const MTU: u32 = 1_500;
        const IP: u32 = 20;
        const UDP: u32 = 8;
        const TCP: u32 = 32;
        if self.stream {
            let segments = self.payload.div_ceil(MTU - IP - TCP);
            self.payload + (IP + TCP) * if segments == 0 { 1 } else { segments }
        } else if self.payload + UDP + IP <= MTU {
            self.payload + UDP + IP
        } else {
            self.payload + UDP + IP * (self.payload + UDP).div_ceil(MTU - IP)
        }
    }
}

/// What the inspector shows of one node.
#[derive(Clone, Debug, Default, Serialize)]
pub struct View {
    /// The state table `{writer: version}`.
    pub known: Vec<Known>,
    /// Anything else worth reading, as label and value.
    pub facts: Vec<(String, String)>,
}

/// The right answer to “where is this service?”, as far as the protocol can know it.
#[derive(Clone, Debug)]
pub struct Answer {
    /// All nodes that run the service while they are up.
    pub right: Vec<NodeId>,
    /// When the answer came.
    pub at: Instant,
}

/// One row of a node's state table.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Known {
    /// What it is about: see [`Update::subject`].
    pub origin: NodeId,
    /// The newest version that the node has.
    pub version: u32,
    /// Whether the node is spreading it.
    pub hot: bool,
    /// What it says, if anybody can read that. Where the protocol leaves it out, the run fills in the words that were injected.
    pub says: Option<String>,
    /// How many more times the node will tell it, where the protocol counts that.
    pub left: Option<u32>,
}

impl Known {
    /// A row that says no more than its version.
    pub fn new(update: Update, hot: bool) -> Self {
        Self { origin: update.subject, version: update.version, hot, says: None, left: None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headers_are_those_of_every_packet_that_an_ethernet_needs() {
        let bytes = |payload, stream| Wire { kind: 0, payload, tells: false, opens: true, stream }.bytes();
        // A datagram of 1,472 is the largest in one piece.
        assert_eq!([0, 100, 1_472, 1_473].map(|payload| bytes(payload, false)), [28, 128, 1_500, 1_521]);
        // Segments carry 1,448 each.
        assert_eq!([0, 1, 1_448, 1_449].map(|payload| bytes(payload, true)), [52, 53, 1_500, 1_553]);
    }
}
