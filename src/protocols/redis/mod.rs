//! Redis Cluster: slot ownership, failure detection and failover. There is no coordinator: a majority of the masters
//! decides.
//!
//! ```text
//!   master 1          masters 2, 3                       replica 4 of master 1
//!      ✕              no pong for a timeout: PFAIL ─ in pings and pongs ─▶
//!                     a majority says PFAIL: FAIL ─────── to everybody ─▶
//!                        ◀──────────────────────────────  epoch + 1: “let me take over”
//!                     one vote in an epoch ─────────────▶
//!                        ◀──────────────────────────────  by majority: “slots 0–5460 are mine, since epoch 7”
//! ```
//!
//! | Module | Counterpart in `cluster.c` of Redis 7.0.15 | Purpose |
//! | --- | --- | --- |
//! | `cron` | `clusterCron`, `clusterNodeCronHandleReconnect` | pings and timeouts, every 100 ms |
//! | `links`, `send_buffer` | `createClusterLink`, `clusterLinkConnectHandler`, `clusterSendMessage` | connections |
//! | `gossip`, `entries` | `clusterSendPing`, `clusterProcessPacket`, `clusterProcessGossipSection` | pings and pongs |
//! | `failure` | `markNodeAsFailingIfNeeded`, `clearNodeFailureIfNeeded` | setting and clearing PFAIL and FAIL |
//! | `fail_reports` | `clusterNodeAddFailureReport` | failure reports from masters |
//! | `failover` | `clusterHandleSlaveFailover`, `clusterSendFailoverAuthIfNeeded` | elections, manual failover |
//! | `migration` | `clusterHandleSlaveMigration` | moving a replica to a master that has none |
//! | `claims` | `clusterUpdateSlotsConfigWith`, `clusterHandleConfigEpochCollision`, `clusterSendUpdate` | slot claims |
//! | `slots` | the array `slots` | the owner of each slot |
//! | `state` | `clusterUpdateState` | when a node rejects clients |
//! | `joining`, `meet_retries` | `clusterStartHandshake`, the blacklist | `CLUSTER MEET` and `FORGET` |
//! | `client` | `clusterCommand`, `getNodeByQuery` | operator commands and key lookups |
//! | `peer_table`, `peers` | `clusterNode` | flags and timestamps for each peer |
//! | `valkey` | Valkey's `cluster_legacy.c` | how Valkey differs |
//! | `message` | `cluster.h` | packets and their sizes |
//!
//! As in Redis, times are whole milliseconds on each node's wall clock. Gossip rounds them down to seconds, which makes
//! all nodes ping in step.
//!
//! Not modeled: keys and their migration, replicas of replicas, host names and modules.

mod claims;
mod client;
mod cron;
mod entries;
mod fail_reports;
mod failover;
mod failure;
mod gossip;
mod joining;
mod knobs;
mod links;
mod listing;
mod meet_retries;
mod message;
mod migration;
mod node_set;
mod peer_table;
mod peers;
mod progress;
mod report;
mod send_buffer;
mod slots;
mod state;
mod valkey;
mod view;

use crate::belief::Census;
use crate::fingerprint::Fingerprint;
use crate::knob::{Problem, Zero};
use crate::protocol::{
    Alarm, Belief, Connection, Context, Group, Info, Knowledge, Known, Means, NodeId, Note, Order, Protocol, Range,
    Reporter, Ring, Silence, Start, TopologyUse, Update, View, Wire,
};
use crate::settings::Settings;
use crate::time::Duration;
use fail_reports::Reports;
use failover::{Election, ManualFailover};
use joining::{Banned, Handshake};
use knobs::Config;
use links::Links;
use meet_retries::MeetRetries;
use message::{Message, Names};
use migration::Survey;
use peer_table::{Flags, PeerEntry, PeerTable};
use peers::Peers;
use slots::{Common, Slots};
use std::borrow::Cow;
use std::rc::Rc;

/// Milliseconds on a node's wall clock. A run starts at ten days, so that the clock can be set back. A timestamp in the
/// future then has an age of zero.
pub type Millis = u32;

/// The maximum cluster size. Every node connects to every other, and Redis recommends at most 1,000.
const MAX_NODES: u32 = 2_000;

const START_TIME: Millis = 10 * 86_400_000;

/// The Redis Cluster protocol and its settings.
#[derive(Clone, Debug)]
pub struct Redis {
    config: Config,
}

/// Storage shared by all simulated nodes, so that identical node tables and slot maps are stored once.
#[derive(Clone, Debug, Default)]
#[doc(alias = "shared storage")]
pub struct Commons {
    peer_table: PeerTable,
    slots: Common,
}

/// The state of one node, except for its node table, which is in [`Commons`].
#[derive(Clone, Debug)]
pub struct Node {
    me: NodeId,
    /// Distinguishes the node IDs that this machine has had. It is 0 for an initial node, and random after a start
    /// without `nodes.conf`.
    birth: u8,
    /// This node's master, or `NOBODY` if it is a master.
    master: NodeId,
    /// The number of nodes that this node knows, including itself.
    known: u32,
    /// Redis's `currentEpoch`. `voted` is the last epoch in which this node voted.
    epoch: u32,
    voted: u32,
    /// For each master, when this node last voted for one of its replicas.
    ballots: Vec<(NodeId, Millis)>,
    /// Counts cron runs, from a random start.
    turns: u32,
    peers: Peers,
    links: Links,
    /// The nodes flagged PFAIL. Pings carry only the first `counted`, the length of this list when the last cron run
    /// began.
    suspects: Names,
    counted: usize,
    /// The nodes marked FAIL, each with the time when it was marked.
    failed: Vec<(NodeId, Millis)>,
    reports: Reports,
    slots: Rc<Slots>,
    /// The cluster state as this node sees it, which determines whether it serves clients.
    state: state::State,
    /// The replication offset. `last_replicated` is when this node last received replication traffic or, as a master,
    /// sent it.
    offset: u32,
    last_replicated: Millis,
    /// When this node began waiting for a full sync, or `None` once it has the data.
    sync_pending_since: Option<Millis>,
    election: Election,
    manual_failover: Option<ManualFailover>,
    survey: Survey,
    handshakes: Vec<Handshake>,
    meet_retries: MeetRetries,
    banned: Vec<Banned>,
    /// The latest version of each published message delivered to this node's subscribers, by subject.
    heard: Vec<(NodeId, u32)>,
    /// The contents of `nodes.conf`. Set only while the process is down.
    saved: Option<Rc<[PeerEntry]>>,
}

/// A node's timers.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// Runs the cluster cron, ten times a second.
    Cron,
    /// Makes the winner of an election broadcast its new role.
    Announce,
}

type Ctx<'a> = Context<'a, Redis>;

/// Returns this node's table entry for `subject`.
fn table_entry(ctx: &Ctx<'_>, subject: NodeId) -> PeerEntry {
    ctx.commons.peer_table.views().get(ctx.me, subject)
}

/// Returns the flags in this node's table, as one bit set per flag.
fn flags<'a>(ctx: &'a Ctx<'_>) -> &'a Flags {
    ctx.commons.peer_table.flags(ctx.me)
}

/// Sets this node's table entry for `subject`, and reports an event if a peer's status has changed.
fn set_table_entry(ctx: &mut Ctx<'_>, subject: NodeId, peer_entry: PeerEntry, source: NodeId) {
    let before = table_entry(ctx, subject);
    if before != peer_entry {
        ctx.commons.peer_table.set(ctx.me, subject, peer_entry);
    }
    if before.belief != peer_entry.belief && subject != ctx.me {
        ctx.note(Note::Believes { subject, belief: peer_entry.belief, source });
    }
}

impl Protocol for Redis {
    const INFO: Info = Info {
        name: "redis",
        label: "Redis Cluster",
        help: "Each master serves a set of hash slots. When a majority of masters agree that one has failed, they \
               elect one of its replicas to replace it.",
        knobs: knobs::KNOBS,
        messages: message::KINDS,
        crashed: "failed",
        tells_crashes: true,
        deeds: &[client::GET, client::FAILOVER, client::MEET, client::FORGET, client::MOVE_SLOTS, client::TAKEOVER],
        groups: &[
            Group { name: "master", label: "masters with slots" },
            Group { name: "replica", label: "replicas" },
            Group { name: "spare", label: "masters without slots" },
        ],
        topology: TopologyUse::Refused,
        main_settings: &["nodes", "replicas", "node-timeout", "loss"],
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

    fn zero_meaning(settings: &Settings, name: &str) -> Option<Zero> {
        knobs::zero_meaning(settings, name)
    }

    fn horizon(settings: &Settings) -> Option<Duration> {
        Some(Config::horizon(settings))
    }

    fn grow(&self, nodes: &mut dyn Iterator<Item = &mut Node>, commons: &mut Commons) {
        commons.peer_table.add_node();
        nodes.for_each(|node| node.peers.add_node());
    }

    fn node(&self, me: NodeId) -> Node {
        let config = &self.config;
        Node {
            me,
            birth: 0,
            master: NodeId::NOBODY,
            known: 1,
            epoch: 0,
            voted: 0,
            ballots: Vec::new(),
            turns: 0,
            peers: Peers::default(),
            links: Links::default(),
            suspects: Names::default(),
            counted: 0,
            failed: Vec::new(),
            reports: Reports::default(),
            slots: config.nothing.clone(),
            state: state::State::default(),
            offset: 0,
            last_replicated: 0,
            sync_pending_since: None,
            election: Election::default(),
            manual_failover: None,
            survey: Survey::default(),
            handshakes: Vec::new(),
            meet_retries: MeetRetries::default(),
            banned: Vec::new(),
            heard: Vec::new(),
            saved: None,
        }
    }

    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
        let config = &self.config;
        if ctx.commons.peer_table.views().census().by_member().is_empty() {
            ctx.commons.peer_table = PeerTable::new(config.nodes, config.present, |node| config.founded(node));
        }
        match how {
            Start::First => self.found(node, ctx),
            _ => self.boot(node, ctx, how),
        }
        node.turns = ctx.dice.below(10);
        let phase = Duration::from_micros(ctx.dice.bits() % cron::PERIOD.micros());
        ctx.set_timer(phase, Timer::Cron);
    }

    fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Commons) {
        node.saved = Some(commons.peer_table.save(me));
        node.stop();
    }

    fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, timer: Timer) {
        match timer {
            Timer::Cron => self.cron(node, ctx),
            Timer::Announce => self.announce(node, ctx, |_, _| true),
        }
    }

    fn alarm(&self, timer: Timer) -> Alarm<'_> {
        match timer {
            Timer::Cron => Alarm::turn("cron", cron::PERIOD),
            Timer::Announce => Alarm::once("failover announcement"),
        }
    }

    fn message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, message: &Message) {
        match message {
            Message::Connect => {
                node.links.heard(from);
                ctx.send(from, Message::Accept);
            }
            Message::Accept => self.connected(node, ctx, from),
            Message::Heartbeat(ping_kind, header, gossip) => {
                let is_known = self.read_header(node, ctx, from, header);
                self.greeted(node, ctx, from, *ping_kind, header, gossip, is_known);
            }
            &Message::Query(slot, moves, command) => self.look_up(node, ctx, slot, moves, command),
            Message::Stream(offset) => self.record_replication(node, ctx, from, *offset),
            Message::Fail(header, _)
            | Message::AskVote(header, _)
            | Message::Vote(header)
            | Message::Update(header, ..)
            | Message::StartHandover(header)
            | Message::Publish(header, _) => {
                if self.read_header(node, ctx, from, header) {
                    self.handle_from_member(node, ctx, from, message);
                }
            }
        }
    }

    /// Returns whether the simulator must notify the other nodes when a process exits. Only Valkey 9 needs that:
    /// earlier versions redial in every cron run, so their timeouts do not depend on noticing a closed link.
    fn keeps_connections(&self) -> bool {
        self.config.version >= knobs::Version::Valkey90
    }

    fn refused(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: NodeId) {
        // The simulator reports a closed connection to every node, but only those that had a link reconnect.
        let had_link = node.knows(ctx, to) || node.has_handshake(to);
        if (had_link || !self.keeps_connections()) && self.has_address(node, to) {
            node.links.refuse(to);
        }
    }

    fn connection(&self, _: &Node, message: &Message) -> Connection {
        message.connection(self.config.version)
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        match order {
            Order::Do(request) => client::check(request),
            Order::Remove => Err(Problem::new("command", "A published message cannot be deleted.")),
            Order::Inject | Order::Tell(_) => Ok(()),
        }
    }

    fn order(&self, node: &mut Node, ctx: &mut Ctx<'_>, order: Order<'_>) {
        match order {
            Order::Inject => {
                let version = node.heard_of(ctx.me) + 1;
                self.publish(node, ctx, Update { subject: ctx.me, version });
            }
            Order::Tell(update) => self.publish(node, ctx, update),
            Order::Do(request) => self.serve(node, ctx, request),
            Order::Remove => {}
        }
    }

    fn wire(&self, message: &Message) -> Wire {
        let mut wire = message.wire();
        if self.config.version >= knobs::Version::Redis72 && matches!(message, Message::Heartbeat(..)) {
            wire.payload += message::SHARD;
        }
        wire
    }

    fn carries(&self, message: &Message, update: Update) -> bool {
        matches!(message, Message::Publish(_, published) if published.covers(update))
    }

    /// Tells measurements not to wait for spreading to stop, and that a missed update stays missed: a message is
    /// published once, and nothing repairs its loss.
    fn silence(&self) -> Silence {
        Silence { comes: false, is_final: true }
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        if node.heard_of(update.subject) >= update.version { Knowledge::Removed } else { Knowledge::Susceptible }
    }

    fn spreading(&self, _: &Node) -> u32 {
        0
    }

    fn belief(&self, commons: &Commons, observer: NodeId, subject: NodeId) -> Belief {
        commons.peer_table.views().get(observer, subject).belief
    }

    fn census<'a>(&self, commons: &'a Commons) -> Option<Cow<'a, Census>> {
        Some(Cow::Borrowed(commons.peer_table.views().census()))
    }

    fn group(&self, node: &Node) -> usize {
        match node.master {
            NodeId::NOBODY if node.slots.serves(node.me) => 0,
            NodeId::NOBODY => 2,
            _ => 1,
        }
    }

    fn ring(&self) -> Option<Ring> {
        Some(Ring { label: "slots", places: f64::from(slots::SLOTS), has_shards: true })
    }

    fn ranges(&self, _: NodeId, node: &Node, _: &Commons) -> Vec<(Range, bool)> {
        let is_master = node.master == NodeId::NOBODY;
        let owner = if is_master { node.me } else { node.master };
        node.slots.of(owner).map(|run| (slots::range(run), is_master)).collect()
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
        hasher.add(u64::from(node.epoch) << 32 | u64::from(node.voted));
        hasher.add(u64::from(node.offset) << 32 | u64::from(node.turns));
        for (first, _, owner) in node.slots.ranges() {
            hasher.add(u64::from(first) << 32 | u64::from(owner.number()));
        }
        node.peers.fingerprint(hasher);
        for (master, since) in &node.survey.orphans {
            hasher.add(u64::from(master.number()) << 32 | u64::from(*since));
        }
        for (writer, version) in &node.heard {
            hasher.add(u64::from(writer.number()) << 32 | u64::from(*version));
        }
    }

    fn fingerprint_commons(&self, commons: &Commons, hasher: &mut Fingerprint) {
        commons.peer_table.views().fingerprint(hasher);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Commons) -> usize {
        nodes.map(Node::size).sum::<usize>() + commons.peer_table.size() + commons.slots.size()
    }
}

impl Redis {
    /// Returns the time on this node's wall clock.
    fn clock(&self, ctx: &Ctx<'_>) -> Millis {
        self.millis(ctx.now)
    }

    fn millis(&self, wall: crate::time::Instant) -> Millis {
        self.unwrapped_millis(wall) as Millis
    }

    fn unwrapped_millis(&self, wall: crate::time::Instant) -> u64 {
        u64::from(START_TIME) + (self.config.phase + wall.micros()) / 1_000
    }

    /// Returns every node ID in the simulation, whether or not the node has joined the cluster.
    fn everybody(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.config.nodes as usize).map(NodeId::at)
    }

    /// Delivers `update` locally and sends it once on every link, as `PUBLISH lunch …` does.
    fn publish(&self, node: &mut Node, ctx: &mut Ctx<'_>, update: Update) {
        let held = node.heard_of(update.subject);
        node.receive(update);
        ctx.note(Note::Learned { update, held, from: NodeId::NOBODY, means: Means::Own });
        let header = self.header(node, ctx);
        self.broadcast(node, ctx, &Message::Publish(header, update));
    }
}

impl Node {
    /// Clears the in-memory state that a crash loses.
    fn stop(&mut self) {
        self.peers = Peers::default();
        self.links = Links::default();
        self.suspects = Names::default();
        self.failed.clear();
        self.reports = Reports::default();
        self.ballots.clear();
        self.election = Election::default();
        self.manual_failover = None;
        self.survey = Survey::default();
        self.handshakes.clear();
        self.meet_retries = MeetRetries::default();
        self.banned.clear();
        self.heard.clear();
    }

    fn knows(&self, ctx: &Ctx<'_>, other: NodeId) -> bool {
        flags(ctx).known.contains(other)
    }

    /// Returns the latest version of `subject` that this node has received, or 0 if none.
    fn heard_of(&self, subject: NodeId) -> u32 {
        self.heard.iter().find(|(of, _)| *of == subject).map_or(0, |(_, version)| *version)
    }

    fn receive(&mut self, update: Update) {
        match self.heard.iter_mut().find(|(of, _)| *of == update.subject) {
            Some(heard) => heard.1 = update.version,
            None => self.heard.push((update.subject, update.version)),
        }
    }
}
