//! Apache Cassandra's gossip (3.11 to 5.0): membership, failure detection and token ownership.
//!
//! ```text
//!   A                                     B        each second, with a random node that is up,
//!   │─ SYN: how much I know of each ─────▶│        and now and then with a lost one, or a seed
//!   │◀─ ACK: what you lack; what I lack ──│
//!   │─ ACK2: that ───────────────────────▶│
//! ```
//!
//! Each start of a node has a new *generation*, and each heartbeat or state change within it a new *version*. A newer
//! version shows that the node was alive. A peer that sees none for improbably long marks the node down, but does not
//! gossip that: every node decides for itself.
//!
//! | file | `org.apache.cassandra` | topic |
//! | --- | --- | --- |
//! | `gossip` | `gms/Gossiper.java`, `GossipDigest…VerbHandler.java` | the gossip exchange |
//! | `members` | `gms/Gossiper.java`, `FailureDetector.java` | applying state, failure detection |
//! | `joining` | `gms/Gossiper.java`, `service/StorageService.java` | joining and leaving |
//! | `bootstrap` | `dht/RangeStreamer.java` | streaming to a joining node |
//! | `state` | `gms/EndpointState.java` and its parts | the gossiped state of a node |
//! | `schema` | `schema/MigrationCoordinator.java` | schema changes |
//! | `storage` | `service/StorageProxy.java` | reads and writes |
//! | `streaming` | `hints/`, `streaming/`, `repair/` | hints, handover and repair |
//! | `warmup` | `gms/FailureDetector.java` | the failure detectors' initial state |
//! | `client` | `nodetool` | commands |
//! | `message` | the serializers | messages and their sizes |
//! | `connections` | `net/OutboundConnection.java` | TCP connections and their timeouts |
//!
//! Not modeled: the storage engine, deletions, snitches, and a gossip stage under load. `restart … empty` models a
//! start with `-Dcassandra.replace_address` set to the node's own address. Without that flag, Cassandra refuses to
//! start an empty node at an address that is already in the ring.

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
use crate::kit::phi::ArrivalWindow;
use crate::kit::views::Views;
use crate::knob::{Problem, Value, Zero};
use crate::protocol::{
    Alarm, Belief, Connection, Context, Group, Info, Knowledge, Known, Means, NodeId, Note, Order, Protocol, Range,
    Reporter, Ring, Start, TopologyUse, Update, View, Wire,
};
use crate::settings::Settings;
use crate::time::{Duration, Instant};
use gossip::INTERVAL;
use joining::{Departure, LOAD_INTERVAL, Removal, ShadowRound};
use knobs::Config;
use message::{Header, Message};
use state::{Digest, Key, Pool, ValuesId};
use std::borrow::Cow;
use std::rc::Rc;
use storage::Storage;

/// The Cassandra protocol and its settings.
#[derive(Clone, Debug)]
pub struct Cassandra {
    config: Config,
}

/// Storage shared by all nodes, so that identical views and values are stored only once.
#[derive(Clone, Debug, Default)]
#[doc(alias = "shared storage")]
pub struct Commons {
    views: Views<Belief>,
    pool: Pool,
}

/// The state of one Cassandra node.
#[derive(Clone, Debug)]
pub struct Node {
    me: NodeId,
    phase: Phase,
    /// Identifies this start of the process. `version` counts the heartbeats and state changes since then.
    generation: u32,
    version: u32,
    /// The digest of each node's state as known here, including this node's own.
    digests: Vec<Digest>,
    peers: Vec<Peer>,
    /// The peers marked up.
    live: Vec<NodeId>,
    /// The peers marked down.
    unreachable: Vec<NodeId>,
    /// The peers that have not yet answered an echo (liveness check), each with the time when the latest echo was sent.
    asked: Vec<(NodeId, Instant)>,
    /// The nodes about which gossip is ignored, and until when.
    quarantined: Vec<(NodeId, Instant)>,
    /// The nodes that have left, and when their state will be deleted.
    expire_times: Vec<(NodeId, Instant)>,
    /// When the failure detector last ran.
    checked: Instant,
    /// When this node last detected that it had been paused.
    paused: Option<Instant>,
    removals: Vec<Removal>,
    blocked: Option<stage::BlockedStage>,
    /// When the process started, or `None` if that was before the run.
    began: Option<Instant>,
    /// The time until which heartbeats sent before the run would still be arriving.
    warm_until: Instant,
    /// Whether the node has completed its bootstrap.
    has_joined: bool,
    /// How far a decommission has come. Kept on disk.
    departure: Departure,
    /// Whether the node is waiting for gossip to settle before it bootstraps.
    is_settling: bool,
    /// The seed node given by a `join` command, which replaces the configured ones, or `NodeId::NOBODY`.
    seed_node: NodeId,
    /// The latest known update version of each writer. The schema version is stored under `NodeId::NOBODY`.
    heard: Vec<(NodeId, u32)>,
    /// The peers saved on disk. Used only while the process is down or in its shadow round.
    saved: Vec<NodeId>,
    storage: Storage,
}

/// Whether a process is still fetching the cluster state at startup (the shadow round), or has started gossiping.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Phase {
    Asks(ShadowRound),
    Gossips,
}

/// The state stored for each node alongside its digest.
#[derive(Clone, Copy, Debug, Default)]
struct Peer {
    arrival_window: ArrivalWindow,
    heartbeat: u32,
    values: ValuesId,
}

/// A node's timers.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// Runs a gossip round, once a second.
    Gossip,
    /// Checks for replies to the shadow round, once a second.
    Shadow,
    /// Publishes the node's load, once a minute.
    Load,
    /// Runs the next step of a bootstrap.
    Joined,
    /// Runs the next step of a decommission or drain.
    Depart,
    HandedOn,
    Remove(NodeId),
    PullSchema(NodeId),
    /// Delivers stored hints to the replicas that are up.
    Hints,
    /// Asks one more replica if the read with this ID is still pending.
    Speculate(u32),
    /// Times out the request with this ID.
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
        topology: TopologyUse::Refused,
        main_settings: knobs::MAIN_SETTINGS,
        ..Info::PLAIN
    };

    const CAN_ADD_NODES: bool = true;

    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Commons = Commons;

    fn new(settings: &Settings) -> Result<Self, Problem> {
        Ok(Self { config: Config::new(settings)? })
    }

    fn zero_meaning(_: &Settings, name: &str) -> Option<Zero> {
        connections::linux_limit(name).map(|limit| Zero::Automatic(Value::Time(limit)))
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
            phase: Phase::Asks(ShadowRound::default()),
            generation: 0,
            version: 0,
            digests: Vec::new(),
            peers: Vec::new(),
            live: Vec::new(),
            unreachable: Vec::new(),
            asked: Vec::new(),
            quarantined: Vec::new(),
            expire_times: Vec::new(),
            checked: Instant::ZERO,
            paused: None,
            removals: Vec::new(),
            blocked: None,
            began: None,
            warm_until: Instant::ZERO,
            has_joined: false,
            departure: Departure::None,
            is_settling: false,
            seed_node: NodeId::NOBODY,
            heard: Vec::new(),
            saved: Vec::new(),
            storage: Storage::default(),
        }
    }

    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
        let Config { nodes, present, .. } = self.config;
        ctx.commons.views.found(nodes, present, Belief::Alive);
        node.digests = vec![Digest::default(); nodes as usize];
        node.peers = vec![Peer::default(); nodes as usize];
        if how == Start::First {
            self.found(node, ctx);
        } else {
            ctx.commons.views.set(ctx.me, ctx.me, Belief::Alive);
            self.boot(node, ctx, how);
        }
    }

    /// Keeps only the state on disk: the generation, bootstrap status, seed node, known peers, schema and data.
    fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Commons) {
        let known = node.digests.iter().enumerate().filter(|(_, digest)| digest.is_known());
        let known = known.map(|(index, _)| NodeId::at(index)).filter(|other| *other != me);
        let saved = if node.phase == Phase::Gossips { known.collect() } else { std::mem::take(&mut node.saved) };
        let heard = node.heard.iter().copied().filter(|(subject, _)| [me, NodeId::NOBODY].contains(subject)).collect();
        let Node { generation, has_joined, departure, seed_node, .. } = *node;
        let storage = node.storage.saved();
        *node = Node { generation, has_joined, departure, seed_node, heard, saved, storage, ..self.node(me) };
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
            // A stopping node ignores echoes, or stale gossip could get it marked up again (`net/EchoVerbHandler`).
            Message::Echo(_) if node.is_stopping(ctx) => {}
            Message::Echo(sent) => ctx.send(from, Message::EchoReply(*sent)),
            Message::Schema(version) => schema::adopt(node, ctx, *version, from),
            Message::AskSchema => ctx.send(from, Message::Schema(node.heard_of(NodeId::NOBODY))),
            _ if node.phase != Phase::Gossips => {}
            Message::Ack2(answer) => self.take(node, ctx, from, answer),
            Message::EchoReply(sent) if self.has_expired(ctx, *sent) => {}
            Message::EchoReply(_) => self.mark_up(node, ctx, from),
            Message::Shutdown => self.mark_shutdown(node, ctx, from, from),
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
                node.receive(update);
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
        commons.views.get(observer, subject)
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

    /// Returns the token ranges that this node serves in its own view. The ranges of peers that are down fall to the
    /// next nodes on the ring.
    fn ranges(&self, me: NodeId, node: &Node, commons: &Commons) -> Vec<(Range, bool)> {
        let has_tokens = |other: NodeId| {
            node.peers.get(other.index()).is_some_and(|peer| commons.pool.get(peer.values).status.has_tokens())
        };
        let is_up = |other: NodeId| other == me || commons.views.get(me, other) == Belief::Alive;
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

    fn fingerprint(&self, node: &Node, hasher: &mut Fingerprint) {
        hasher.add(u64::from(node.generation) << 32 | u64::from(node.version));
        for (digest, peer) in node.digests.iter().zip(&node.peers) {
            hasher.add(u64::from(digest.generation) << 32 | u64::from(digest.version));
            hasher.add(u64::from(peer.heartbeat) << 32 | u64::from(peer.values.0));
            peer.arrival_window.fingerprint(hasher);
        }
        for (subject, version) in &node.heard {
            hasher.add(u64::from(subject.number()) << 32 | u64::from(*version));
        }
        node.storage.fingerprint(hasher);
    }

    fn fingerprint_commons(&self, commons: &Commons, hasher: &mut Fingerprint) {
        commons.views.fingerprint(hasher);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Commons) -> usize {
        commons.views.size() + commons.pool.size() + nodes.map(Node::size).sum::<usize>()
    }
}

impl Cassandra {
    /// Returns the seed nodes that `node` contacts: the one from a `join` command, or else the configured ones other
    /// than itself.
    fn seeds_of(&self, node: &Node) -> Vec<NodeId> {
        match node.seed_node {
            NodeId::NOBODY => self.config.seeds().filter(|seed| *seed != node.me).collect(),
            seed_node => vec![seed_node],
        }
    }
}
