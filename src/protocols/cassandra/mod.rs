//! Apache Cassandra's gossip, as 3.11 to 5.0 have it: who is there, who is up, and who has which keys.
//!
//! ```text
//!   A                                     B        each second, with a random node that is up,
//!   │─ SYN: how much I know of each ─────▶│        and now and then with a lost one, or a seed
//!   │◀─ ACK: what you lack; what I lack ──│
//!   │─ ACK2: that ───────────────────────▶│
//! ```
//!
//! Every node numbers its starts (the *generation*), and its heartbeats and changes since (the *version*). Whoever hears of a newer version knows
//! that the node was alive; who has not for improbably long takes it for down, and tells nobody: everybody judges for itself.
//!
//! | file | `org.apache.cassandra` | what |
//! | --- | --- | --- |
//! | [`gossip`] | `gms/Gossiper.java`, `GossipDigest…VerbHandler.java` | who tells whom what |
//! | [`members`] | `gms/Gossiper.java`, `FailureDetector.java` | what is believed, who is up |
//! | [`joining`] | `gms/Gossiper.java`, `service/StorageService.java` | how nodes come and go |
//! | [`bootstrap`] | `dht/RangeStreamer.java` | whom a joining node must stream from |
//! | [`state`] | `gms/EndpointState.java` and what it is made of | what is known of a node |
//! | [`schema`] | `schema/MigrationCoordinator.java` | what all share |
//! | [`storage`] | `service/StorageProxy.java` | reads and writes |
//! | [`streaming`] | `hints/`, `streaming/`, `repair/` | how data get where they belong |
//! | [`warmup`] | `gms/FailureDetector.java` | what the detectors have learned before the run |
//! | [`client`] | `nodetool` | what people order and ask |
//! | [`message`] | the serializers | what travels |
//! | [`connections`] | `net/OutboundConnection.java` | TCP connections and their timeouts |
//!
//! Left out: how data lie on disk, deletions, snitches, a gossip stage under load. `restart … empty` stands for a start with
//! `-Dcassandra.replace_address` of the node itself: without, Cassandra refuses to start in a place that somebody had.

mod bootstrap;
mod client;
mod connections;
mod gossip;
mod joining;
mod knobs;
mod listing;
mod members;
mod message;
mod node;
mod report;
mod schema;
mod stage;
mod state;
mod storage;
mod streaming;
mod view;
mod warmup;

use crate::belief::Census;
use crate::fingerprint::Fingerprint;
use crate::kit::phi::Rhythm;
use crate::kit::views::Views;
use crate::knob::Problem;
use crate::protocol::{
    Alarm, Belief, Connection, Context, Group, Info, Knowledge, Known, Means, NodeId, Note, Order, Protocol, Range,
    Reporter, Ring, Start, TopologyUse, Update, View, Wire,
};
use crate::settings::Settings;
use crate::time::{Duration, Instant};
use gossip::INTERVAL;
use joining::{Asking, LOAD_INTERVAL, Removal};
use knobs::Config;
use message::{Header, Message};
use state::{Digest, Key, Place, Pool};
use std::borrow::Cow;
use std::rc::Rc;
use storage::Storage;

/// The protocol with its settings.
#[derive(Clone, Debug)]
pub struct Cassandra {
    config: Config,
}

/// Whether a node is up, as another sees it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Verdict(Belief);

impl From<Verdict> for Belief {
    fn from(Verdict(belief): Verdict) -> Self {
        belief
    }
}

impl From<Verdict> for u32 {
    fn from(Verdict(belief): Verdict) -> Self {
        belief as Self
    }
}

/// What nodes keep together where they agree.
#[derive(Clone, Debug, Default)]
pub struct Commons {
    views: Views<Verdict>,
    pool: Pool,
}

/// What one node holds.
#[derive(Clone, Debug)]
pub struct Node {
    me: NodeId,
    phase: Phase,
    /// Which start of its process this is, and how many heartbeats and changes there have been since.
    generation: u32,
    version: u32,
    /// What it knows of each node, itself included.
    digests: Vec<Digest>,
    peers: Vec<Peer>,
    /// Who is up, who is not, and who is to prove that it is, with the time of the latest echo.
    live: Vec<NodeId>,
    unreachable: Vec<NodeId>,
    asked: Vec<(NodeId, Instant)>,
    /// Of whom it believes nothing until then, and whom it forgets then.
    quarantined: Vec<(NodeId, Instant)>,
    graves: Vec<(NodeId, Instant)>,
    /// When it last looked who is silent, and when it last found that it had stood still itself.
    checked: Instant,
    paused: Option<Instant>,
    removals: Vec<Removal>,
    blocked: Option<stage::BlockedStage>,
    /// When its process started; nothing, if that was before the run.
    began: Option<Instant>,
    /// Until then, heartbeats from before the run would still be arriving.
    warm_until: Instant,
    /// Whether it has its share of the keys.
    has_joined: bool,
    /// Whether it waits for gossip to settle before it bootstraps.
    is_settling: bool,
    /// Its only seed, if it was told one.
    door: NodeId,
    /// How many updates of each writer it has heard of, and which schema it has, as nobody's.
    heard: Vec<(NodeId, u32)>,
    /// Whom its disk knows, while the process is down or asks who is there.
    saved: Vec<NodeId>,
    storage: Storage,
}

/// Whether a process has begun to gossip.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Phase {
    Asks(Asking),
    Gossips,
}

/// What a node has of another, besides how much that is.
#[derive(Clone, Copy, Debug, Default)]
struct Peer {
    rhythm: Rhythm,
    heartbeat: u32,
    values: Place,
}

/// What timers say.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// Every second.
    Gossip,
    /// Every second, before that has begun.
    Shadow,
    /// Every minute the node says how much data it has.
    Load,
    /// The next step of a bootstrap.
    Joined,
    /// The next step on the way out.
    Depart,
    HandedOn,
    Remove(NodeId),
    PullSchema(NodeId),
    /// Whoever is up again gets what was written meanwhile.
    Hints,
    /// A client's request takes long, or too long.
    Speculate(u32),
    Expire(u32),
}

type Ctx<'a> = Context<'a, Cassandra>;

impl Protocol for Cassandra {
    const INFO: Info = Info {
        name: "cassandra",
        label: "Cassandra",
        help: "Each node exchanges cluster state with a random peer every second. A phi accrual failure detector marks \
               silent nodes down.",
        knobs: knobs::KNOBS,
        messages: message::KINDS,
        crashed: "down",
        deeds: &[
            client::PUT,
            client::GET,
            client::REPAIR,
            client::GET_ENDPOINTS,
            client::JOIN,
            client::DRAIN,
            client::DECOMMISSION,
            client::REMOVE,
            client::ASSASSINATE,
        ],
        groups: &[
            Group { name: "seed", label: "seed nodes" },
            Group { name: "member", label: "other members" },
            Group { name: "joining", label: "joining nodes" },
        ],
        ..Info::PLAIN
    };

    const MAIN_SETTINGS: &'static [&'static str] = knobs::MAIN_SETTINGS;
    const TOPOLOGY: TopologyUse = TopologyUse::Ignored;
    const CAN_ADD_NODES: bool = true;

    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Commons = Commons;

    fn new(settings: &Settings) -> Result<Self, Problem> {
        Ok(Self { config: Config::new(settings)? })
    }

    fn horizon(settings: &Settings) -> Option<Duration> {
        Some(Config::horizon(settings))
    }

    fn grow(&self, nodes: &mut dyn Iterator<Item = &mut Node>, commons: &mut Commons) {
        commons.views.add_node();
        for node in nodes.filter(|node| !node.digests.is_empty()) {
            node.digests.push(Digest::default());
            node.peers.push(Peer::default());
        }
    }

    fn node(&self, me: NodeId) -> Node {
        Node {
            me,
            phase: Phase::Asks(Asking::default()),
            generation: 0,
            version: 0,
            digests: Vec::new(),
            peers: Vec::new(),
            live: Vec::new(),
            unreachable: Vec::new(),
            asked: Vec::new(),
            quarantined: Vec::new(),
            graves: Vec::new(),
            checked: Instant::ZERO,
            paused: None,
            removals: Vec::new(),
            blocked: None,
            began: None,
            warm_until: Instant::ZERO,
            has_joined: false,
            is_settling: false,
            door: NodeId::NOBODY,
            heard: Vec::new(),
            saved: Vec::new(),
            storage: Storage::default(),
        }
    }

    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
        let Config { nodes, present, .. } = self.config;
        ctx.commons.views.found(nodes, present, Verdict(Belief::Alive));
        node.digests = vec![Digest::default(); nodes as usize];
        node.peers = vec![Peer::default(); nodes as usize];
        if how == Start::First {
            self.found(node, ctx);
        } else {
            ctx.commons.views.set(ctx.me, ctx.me, Verdict(Belief::Alive));
            self.boot(node, ctx, how);
        }
    }

    /// On disk are its generation, its share, whom it has known, the schema, and data.
    fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Commons) {
        let known = node.digests.iter().enumerate().filter(|(_, digest)| digest.is_known());
        let known = known.map(|(place, _)| NodeId::at(place)).filter(|other| *other != me);
        let saved = if node.phase == Phase::Gossips { known.collect() } else { std::mem::take(&mut node.saved) };
        let heard = node.heard.iter().copied().filter(|(subject, _)| [me, NodeId::NOBODY].contains(subject)).collect();
        let Node { generation, has_joined, door, .. } = *node;
        let storage = node.storage.saved();
        *node = Node { generation, has_joined, door, heard, saved, storage, ..self.node(me) };
        commons.views.forget(me);
    }

    fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, timer: Timer) {
        match timer {
            Timer::Gossip => self.gossip(node, ctx),
            Timer::Shadow => self.look_for_answers(node, ctx),
            Timer::Load => {
                node.change(ctx, Key::Load, |_| ());
                ctx.set_timer(LOAD_INTERVAL, Timer::Load);
            }
            Timer::Joined if node.is_settling => self.announce_bootstrap(node, ctx),
            Timer::Joined => self.complete(node, ctx),
            Timer::Depart => self.depart(node, ctx),
            Timer::HandedOn => self.leave(node, ctx),
            Timer::Remove(subject) => self.remove(node, ctx, subject),
            Timer::PullSchema(other) => schema::pull(&self.config, node, ctx, other),
            Timer::Hints => node.dispatch(ctx),
            Timer::Speculate(job) => self.speculate(node, ctx, job),
            Timer::Expire(job) => self.expire(node, ctx, job),
        }
    }

    fn alarm(&self, timer: Timer) -> Alarm<'_> {
        match timer {
            Timer::Gossip => Alarm::turn("gossip and φ check", INTERVAL),
            Timer::Shadow => Alarm::once("shadow round"),
            Timer::Load => Alarm::once("load report"),
            Timer::Joined => Alarm::once("bootstrap"),
            Timer::Depart | Timer::HandedOn => Alarm::once("decommission"),
            Timer::Remove(_) => Alarm::awaits("member removal"),
            Timer::PullSchema(_) => Alarm::awaits("schema pull"),
            Timer::Hints => Alarm::once("hinted handoff"),
            Timer::Speculate(_) => Alarm::awaits("speculative retry"),
            Timer::Expire(_) => Alarm::awaits("request timeout"),
        }
    }

    fn message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, message: &Message) {
        match message {
            _ if node.defer(from, message) => {}
            Message::Syn(digests, _) => self.answer_syn(node, ctx, from, digests),
            Message::Ack(answer) => self.answer_ack(node, ctx, from, answer),
            // Else a late word of somebody who has not heard its goodbye would bring it back (`net/EchoVerbHandler`).
            Message::Echo(_) if node.is_stopping(ctx) => {}
            Message::Echo(sent) => ctx.send(from, Message::EchoReply(*sent)),
            Message::Schema(version) => schema::adopt(node, ctx, *version, from),
            Message::AskSchema => ctx.send(from, Message::Schema(node.heard_of(NodeId::NOBODY))),
            _ if node.phase != Phase::Gossips => {}
            Message::Ack2(answer) => self.take(node, ctx, from, answer),
            Message::EchoReply(sent) if self.has_expired(ctx, *sent) => {}
            Message::EchoReply(_) => self.mark_up(node, ctx, from),
            Message::Shutdown => self.say_goodbye(node, ctx, from, from),
            Message::Write(header, _) | Message::Read(header, _) if header.expires < ctx.true_time => ctx.refuse(),
            Message::Write(Header { job, .. }, entry) => {
                node.storage.data.keep(&entry.0, &entry.1);
                ctx.send(from, Message::Written(*job, entry.clone()));
            }
            Message::Written(job, entry) => self.was_written(node, ctx, from, *job, entry),
            Message::Read(Header { job, .. }, key) => ctx.send(from, Message::Found(*job, Rc::new(node.copy_of(key)))),
            Message::Found(job, entry) => self.was_read(node, ctx, from, *job, entry),
            Message::AskShare => self.give_share(node, ctx, from),
            Message::Share(share) => self.take_share(node, ctx, from, share),
            Message::Compare(theirs) => self.compared(node, ctx, from, theirs),
        }
    }

    fn connection(&self, _: &Node, message: &Message) -> Connection {
        self.config.connections.of(message)
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        match order {
            Order::Do(request) => client::check(request),
            Order::Remove => Err(Problem::new("command", "This protocol does not support deletion.")),
            Order::Inject | Order::Tell(_) => Ok(()),
        }
    }

    fn order(&self, node: &mut Node, ctx: &mut Ctx<'_>, order: Order<'_>) {
        match order {
            Order::Inject => {
                let held = node.heard_of(ctx.me);
                let update = Update { subject: ctx.me, version: held + 1 };
                node.hear(update);
                ctx.note(Note::Learned { update, held, from: NodeId::NOBODY, means: Means::Own });
                if node.phase == Phase::Gossips {
                    node.change(ctx, Key::Written, |values| values.written = held + 1);
                }
            }
            Order::Tell(update) => schema::change(node, ctx, update.version),
            Order::Do(request) => self.serve(node, ctx, request),
            Order::Remove => {}
        }
    }

    fn wire(&self, message: &Message) -> Wire {
        message.wire()
    }

    fn carries(&self, message: &Message, update: Update) -> bool {
        message.carries(update)
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        if node.heard_of(update.subject) >= update.version { Knowledge::Removed } else { Knowledge::Susceptible }
    }

    fn belief(&self, commons: &Commons, observer: NodeId, subject: NodeId) -> Belief {
        commons.views.get(observer, subject).0
    }

    fn census<'a>(&self, commons: &'a Commons) -> Option<Cow<'a, Census>> {
        Some(Cow::Borrowed(commons.views.census()))
    }

    fn group(&self, node: &Node) -> usize {
        match node.has_joined {
            true if self.config.seeds().any(|seed| seed == node.me) => 0,
            true => 1,
            false => 2,
        }
    }

    fn ring(&self) -> Option<Ring> {
        Some(Ring::TOKENS)
    }

    /// Who is down leaves its parts to the next, which have copies.
    fn ranges(&self, me: NodeId, node: &Node, commons: &Commons) -> Vec<(Range, bool)> {
        let has_tokens = |other: NodeId| {
            node.peers.get(other.index()).is_some_and(|peer| commons.pool.get(peer.values).status.has_tokens())
        };
        let is_up = |other: NodeId| other == me || commons.views.get(me, other).0 == Belief::Alive;
        let parts = self.config.ring.parts(me, |other| is_up(other) && has_tokens(other));
        parts.into_iter().map(|part| (part, true)).collect()
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Node) -> View {
        let known = node.heard.iter().map(|(subject, version)| {
            let update = Update { subject: *subject, version: *version };
            Known::new(update, false)
        });
        View { known: known.collect(), facts: node.facts() }
    }

    fn fingerprint(&self, node: &Node, print: &mut Fingerprint) {
        print.add(u64::from(node.generation) << 32 | u64::from(node.version));
        for (digest, peer) in node.digests.iter().zip(&node.peers) {
            print.add(u64::from(digest.generation) << 32 | u64::from(digest.version));
            print.add(u64::from(peer.heartbeat) << 32 | u64::from(peer.values.0));
            peer.rhythm.fingerprint(print);
        }
        for (subject, version) in &node.heard {
            print.add(u64::from(subject.number()) << 32 | u64::from(*version));
        }
        node.storage.fingerprint(print);
    }

    fn fingerprint_commons(&self, commons: &Commons, print: &mut Fingerprint) {
        commons.views.fingerprint(print);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Commons) -> usize {
        commons.views.size() + commons.pool.size() + nodes.map(Node::size).sum::<usize>()
    }
}

impl Cassandra {
    /// The seeds in a node's list, without itself.
    fn seeds_of(&self, node: &Node) -> Vec<NodeId> {
        match node.door {
            NodeId::NOBODY => self.config.seeds().filter(|seed| *seed != node.me).collect(),
            door => vec![door],
        }
    }
}
