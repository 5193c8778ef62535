//! Basho's Riak: a key-value store whose nodes gossip one shared structure, the ring. Only an operator changes a node's
//! membership. A crash does not.
//!
//! ```text
//!   ring        members and partition owners; gossiped down a tree, and to random members
//!   claimant    the only node that changes ownership, and only once every member has seen the ring
//!   metadata    broadcast over trees of eager links, which lazy links repair (Plumtree)
//!   watcher     each node's own view of which peers are up, based on its connections
//! ```
//!
//! | Module | Erlang modules | Purpose |
//! | --- | --- | --- |
//! | `ring` | `riak_core_ring` | the ring, and how copies of it are merged |
//! | `gossip` | `riak_core_gossip` | ring gossip |
//! | `claimant`, `claim` | `riak_core_claimant` | partition ownership |
//! | `broadcast` | `riak_core_broadcast` | metadata broadcast |
//! | `watcher` | `riak_core_node_watcher`, `dist_util` | failure detection |
//! | `requests`, `forward`, `preflist` | `riak_kv_get_fsm`, `riak_kv_put_fsm` | reads and writes |
//! | `handoff` | `riak_core_vnode_manager`, `riak_kv_entropy_manager` | handoff and anti-entropy |
//! | `orders` | `riak admin cluster` | operator commands |
//!
//! Concurrent writes are kept as siblings, as in typed buckets. `restart … empty` models a node that has lost its data
//! and restored its ring from a backup.
//!
//! Not modeled: replacing a node in one step, resizing the ring, strong consistency, and two primaries on one node in a
//! cluster of at least N nodes.

mod broadcast;
mod claim;
mod claimant;
mod forward;
mod gossip;
mod growth;
mod handoff;
mod knobs;
mod listing;
mod message;
mod orders;
mod preflist;
mod report;
mod requests;
mod ring;
mod view;
mod watcher;

use crate::belief::Census;
use crate::fingerprint::Fingerprint;
use crate::kit::hints::Hints;
use crate::kit::siblings::Siblings;
use crate::kit::store::Store;
use crate::kit::table::Table;
use crate::kit::version_vector::VersionVector;
use crate::kit::views::Views;
use crate::kit::{Stored, shop};
use crate::knob::Problem;
use crate::protocol::{
    Alarm, Belief, CommandId, Connection, Context, Group, Info, Knowledge, Known, NodeId, Order, Protocol, Range,
    Reporter, Ring, Start, TopologyUse, Update, View, Wire,
};
use crate::report::{Count, Fact, RequestLog};
use crate::settings::Settings;
use crate::time::{Duration, Instant};
use broadcast::Trees;
use claimant::Change;
use knobs::Config;
use message::{AdminCommand, Message, Task};
use requests::Job;
use ring::{Document, Status};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::rc::Rc;
use watcher::PeerConnection;

/// The Riak protocol and its settings.
#[derive(Clone, Debug)]
pub struct Riak {
    config: Config,
}

/// The state of one node.
#[derive(Clone, Debug)]
pub struct Node {
    me: NodeId,
    ring: Rc<Document>,
    /// The number of ring pushes left in this gossip period.
    tokens: u32,
    /// The changes that operators have staged. Only the claimant has any.
    plan: Vec<(NodeId, Change)>,
    /// Present on an added node until its join is committed.
    admission: Option<growth::Admission>,
    /// The admin commands that await a reply, oldest first, each with the claimant that it went to.
    forwarded: Vec<(NodeId, CommandId)>,
    connections: Vec<PeerConnection>,
    next_tick: Instant,
    /// The number of service announcements sent. It identifies the current announcement timer.
    reports: u32,
    metadata: Table<()>,
    trees: Trees,
    /// The root of the last broadcast that this node sent or forwarded, or `NOBODY` if there was none.
    latest: NodeId,
    data: Store,
    hints: Hints<Siblings>,
    /// When each busy fallback vnode last served a request, by partition.
    fallback_used: BTreeMap<usize, Instant>,
    /// Counts this node's anti-entropy turns from a random start, including those skipped because the peer seemed down.
    /// It selects the next partition and replica to compare.
    comparisons: u32,
    /// The counter from which this node creates new actor IDs for version vectors (key epochs).
    epochs: u32,
    asked: u32,
    jobs: Vec<Job>,
    /// The ID and quorum progress of the latest job, for display.
    last_quorum: Option<(u32, Count)>,
    /// The puts that no coordinator has accepted yet, by request.
    forwards: BTreeMap<u32, forward::Forward>,
    /// The pending requests of local clients, by ID. `clients` holds the causal context of the last read of each key.
    waiting: Vec<(u32, Rc<Task>)>,
    clients: Vec<(Rc<str>, VersionVector)>,
    requests: RequestLog,
}

/// A node's timers.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    Tokens,
    Tick,
    /// Sends the periodic service announcement. Holds the announcement count when it was set, and is ignored if the
    /// node has announced itself since.
    Report(u32),
    Lazy,
    Exchange,
    Manage,
    Entropy,
    Timeout(u32),
}

type Ctx<'a> = Context<'a, Riak>;

impl Protocol for Riak {
    const INFO: Info = Info {
        name: "riak",
        label: "Riak",
        help: "Nodes gossip a ring that assigns keys to nodes, and one node, the claimant, coordinates changes to it. \
               Updates spread along self-healing broadcast trees (Plumtree).",
        knobs: knobs::KNOBS,
        messages: message::KINDS,
        crashed: "unreachable",
        deeds: &[orders::PUT, orders::GET, orders::JOIN, orders::LEAVE, orders::REMOVE, orders::COMMIT, orders::DOWN],
        groups: &[
            Group { name: "claimant", label: "claimant" },
            Group { name: "member", label: "other members" },
            Group { name: "moving", label: "joining or leaving nodes" },
        ],
        topology: TopologyUse::Refused,
        main_settings: &["nodes", "n-val", "r", "w", "loss", "handoff-outbound"],
        ..Info::PLAIN
    };

    const CAN_ADD_NODES: bool = true;

    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Commons = Views<Belief>;

    fn new(settings: &Settings) -> Result<Self, Problem> {
        Ok(Self { config: Config::new(settings)? })
    }

    fn horizon(settings: &Settings) -> Option<Duration> {
        Some(Config::horizon(settings))
    }

    fn keeps_connections(&self) -> bool {
        true
    }

    fn grow(&self, nodes: &mut dyn Iterator<Item = &mut Node>, commons: &mut Views<Belief>) {
        commons.add_node();
        self.extend_tables(nodes);
    }

    fn node(&self, me: NodeId) -> Node {
        let founding = &self.config.founding;
        let is_initial_node = founding.status(me) == Status::Valid;
        Node {
            me,
            ring: if is_initial_node { founding.clone() } else { Rc::new(self.config.alone(me)) },
            tokens: self.config.gossip_limit,
            plan: Vec::new(),
            admission: None,
            forwarded: Vec::new(),
            connections: Vec::new(),
            next_tick: Instant::ZERO,
            reports: 0,
            metadata: Table::default(),
            trees: Trees::default(),
            latest: NodeId::NOBODY,
            data: Store::default(),
            hints: Hints::default(),
            fallback_used: BTreeMap::new(),
            comparisons: 0,
            epochs: 0,
            asked: 0,
            jobs: Vec::new(),
            last_quorum: None,
            forwards: BTreeMap::new(),
            waiting: Vec::new(),
            clients: Vec::new(),
            requests: RequestLog::default(),
        }
    }

    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
        ctx.commons.found(self.config.nodes, self.config.founding.all().len() as u32, Belief::Alive);
        node.connections = vec![PeerConnection::default(); self.config.nodes as usize];
        (node.asked, node.comparisons) = (ctx.dice.below(1 << 30), ctx.dice.below(1 << 30));
        match how {
            Start::First => {
                node.ring.all().iter().for_each(|other| node.connections[other.index()] = PeerConnection::OPEN)
            }
            Start::Wiped => node.epochs = ctx.dice.below(requests::EPOCHS),
            Start::Joining(_) => node.ring = Rc::new(self.config.alone(ctx.me)),
            Start::Recovered => {}
        }
        node.connections[ctx.me.index()] = PeerConnection::default();
        let members = node.ring.all();
        node.trees.reset(&members, ctx.me, ctx.dice);
        self.start_timers(node, ctx, how);
        if how == Start::First {
            return;
        }
        ctx.commons.set(ctx.me, ctx.me, Belief::Alive);
        self.report(node, ctx, &members);
        if let Start::Joining(contact) = how {
            self.join(node, ctx, contact);
        }
    }

    /// The ring, metadata and stored keys are on disk, and survive a crash.
    fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Views<Belief>) {
        let fresh = self.node(me);
        *node = Node {
            ring: node.ring.clone(),
            metadata: std::mem::take(&mut node.metadata),
            data: std::mem::take(&mut node.data),
            hints: std::mem::take(&mut node.hints),
            epochs: node.epochs,
            admission: node.admission,
            ..fresh
        };
        commons.forget(me);
    }

    fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, timer: Timer) {
        match timer {
            Timer::Tokens => self.renew_tokens(node, ctx),
            Timer::Tick => self.tick(node, ctx),
            Timer::Report(number) if number == node.reports => {
                let all = node.ring.all();
                self.report(node, ctx, &all);
            }
            Timer::Report(_) => {}
            Timer::Lazy => self.mention(node, ctx),
            Timer::Exchange => self.exchange(node, ctx),
            Timer::Manage => {
                self.manage(node, ctx);
                self.retry_admission(node, ctx);
            }
            Timer::Entropy => self.compare_keys(node, ctx),
            Timer::Timeout(number) => {
                self.forward_timed_out(node, ctx, number);
                self.time_out(node, ctx, number);
            }
        }
    }

    fn alarm(&self, timer: Timer) -> Alarm<'_> {
        match timer {
            Timer::Tokens => Alarm::turn("ring gossip", self.config.gossip_period),
            Timer::Tick => Alarm::once("net tick"),
            Timer::Report(_) => Alarm::awaits("service announcement"),
            Timer::Lazy => Alarm::once("lazy push"),
            Timer::Exchange => Alarm::once("metadata exchange"),
            Timer::Manage => Alarm::once("handoff"),
            Timer::Entropy => Alarm::once("anti-entropy"),
            Timer::Timeout(_) => Alarm::awaits("request timeout"),
        }
    }

    fn message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, message: &Message) {
        node.receive(from);
        match message {
            Message::Ring(ring) => self.handle_ring(node, ctx, from, &ring.padded(self.config.nodes)),
            Message::Rejoin(ring) => self.rejoin(node, ctx, &ring.padded(self.config.nodes)),
            Message::Ask => node.send(ctx, from, Message::Welcome(node.ring.clone())),
            Message::Welcome(ring) => self.enter(node, ctx, &ring.padded(self.config.nodes)),
            Message::Removed => self.retire(node, ctx),
            Message::AdminCommand(admin_command) => {
                let answer = self.decide(node, ctx, *admin_command);
                node.send(ctx, from, Message::Answer(answer));
            }
            Message::Answer(answer) => self.relay_answer(node, ctx, from, answer),
            Message::Tick => {}
            Message::Closed => self.lose(node, ctx, from),
            Message::Up => self.welcome(node, ctx, from),
            Message::Broadcast(notice) => self.handle_broadcast(node, ctx, from, *notice),
            Message::Have(notice) => self.handle_i_have(node, ctx, from, *notice),
            Message::Graft(notice) => self.graft(node, ctx, from, *notice),
            Message::Known(notice) => node.trees.settle(from, notice),
            Message::Prune(root) => node.trees.set(*root, from, false),
            Message::Compare(digest) => self.compare(node, ctx, from, *digest),
            Message::Metadata(metadata) => self.repair(node, ctx, from, &metadata.0, metadata.1),
            _ => self.handle_store_message(node, ctx, from, message),
        }
        if node.admission.is_some() {
            self.commit_when_ready(node, ctx);
        }
    }

    fn refused(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: NodeId) {
        self.lose(node, ctx, to);
    }

    fn connection(&self, _: &Node, message: &Message) -> Connection {
        if matches!(message, Message::Closed) { Connection::CONTROL_SEGMENT } else { watcher::DISTRIBUTION }
    }

    fn timed_out(&self, node: &mut Node, ctx: &mut Ctx<'_>, peer: NodeId) {
        self.lose(node, ctx, peer);
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        match order {
            Order::Do(request) if ["get", "put"].contains(&request.deed) => {
                shop::read(request.words, "key").map(|_| ())
            }
            Order::Remove => Err(Problem::new("command", "This protocol does not support the remove command.")),
            _ => Ok(()),
        }
    }

    fn order(&self, node: &mut Node, ctx: &mut Ctx<'_>, order: Order<'_>) {
        match order {
            Order::Do(request) => match request.deed {
                "join" => self.join(node, ctx, request.other),
                "leave" => self.forward(node, ctx, AdminCommand::Plan(ctx.me, Change::Leave)),
                "force-remove" => self.forward(node, ctx, AdminCommand::Plan(request.other, Change::Remove)),
                "commit" => self.forward(node, ctx, AdminCommand::Commit),
                "down" => self.mark_down(node, ctx, request.other),
                _ => self.serve(node, ctx, request),
            },
            _ => {
                if let Some(entry) = node.metadata.write((), order, ctx.me, 0, ctx.now) {
                    self.broadcast(node, ctx, entry);
                }
            }
        }
    }

    fn wire(&self, message: &Message) -> Wire {
        message.wire()
    }

    fn carries(&self, message: &Message, update: Update) -> bool {
        message.carries(update)
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        let knows = node.metadata.version(update.subject) >= update.version;
        if knows { Knowledge::Removed } else { Knowledge::Susceptible }
    }

    fn belief(&self, commons: &Views<Belief>, observer: NodeId, subject: NodeId) -> Belief {
        commons.get(observer, subject)
    }

    fn census<'a>(&self, commons: &'a Views<Belief>) -> Option<Cow<'a, Census>> {
        Some(Cow::Borrowed(commons.census()))
    }

    fn group(&self, node: &Node) -> usize {
        match node.ring.status(node.me) {
            Status::Valid | Status::Down => usize::from(node.ring.claimant != node.me),
            _ => 2,
        }
    }

    fn ring(&self) -> Option<Ring> {
        Some(Ring::TOKENS)
    }

    /// Includes the ranges that this node covers as a fallback for nodes that it sees as down.
    fn ranges(&self, me: NodeId, node: &Node, commons: &Views<Belief>) -> Vec<(Range, bool)> {
        let parts = node.ring.owners.parts(me, |other| other == me || commons.get(me, other) == Belief::Alive);
        parts.into_iter().map(|part| (part, true)).collect()
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Node) -> View {
        let known = node.metadata.rows().iter().map(|row| Known::new(row.update, false));
        View { known: known.collect(), facts: Fact::pairs(node.facts()) }
    }

    fn fingerprint(&self, node: &Node, hasher: &mut Fingerprint) {
        node.ring.fingerprint(hasher);
        node.metadata.fingerprint(hasher, |()| 0);
        node.data.iter().for_each(|(_, versions)| versions.fingerprint(hasher));
        for (owner, _, versions) in node.hints.iter() {
            hasher.add(u64::from(owner.number()));
            versions.fingerprint(hasher);
        }
        hasher.add(u64::from(node.tokens) << 32 | u64::from(node.reports));
        hasher.add(u64::from(node.asked) << 32 | u64::from(node.epochs));
    }

    fn fingerprint_commons(&self, commons: &Views<Belief>, hasher: &mut Fingerprint) {
        commons.fingerprint(hasher);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Views<Belief>) -> usize {
        nodes.map(Node::size).sum::<usize>() + commons.size()
    }
}

impl Riak {
    /// Starts the periodic timers. Initial members start them at random phases, as in a long-running cluster.
    fn start_timers(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
        let config = &self.config;
        let turns = [
            (config.gossip_period, Timer::Tokens),
            (config.tick(), Timer::Tick),
            (broadcast::LAZY, Timer::Lazy),
            (broadcast::EXCHANGE, Timer::Exchange),
            (handoff::MANAGEMENT, Timer::Manage),
            (config.entropy_tick, Timer::Entropy),
            (config.gossip_interval, Timer::Report(0)),
        ];
        for (every, timer) in turns {
            let phase = Duration::from_micros(ctx.dice.bits() % every.micros());
            let wait = if how == Start::First { phase } else { every };
            ctx.set_timer(wait, timer);
            if matches!(timer, Timer::Tick) {
                node.next_tick = ctx.steady + wait;
            }
        }
    }

    /// Dispatches the messages about stored keys: requests, handoff and anti-entropy.
    fn handle_store_message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, message: &Message) {
        match message {
            Message::CheckMailbox(request_id) => node.send(ctx, from, Message::MailboxOk(*request_id)),
            Message::MailboxOk(request_id) => self.forward_put(node, ctx, *request_id, Some(from)),
            Message::Task(request_id, origin, task) => self.receive_put(node, ctx, from, *origin, *request_id, task),
            Message::Accepted(request_id) => _ = node.forwards.remove(request_id),
            Message::Outcome(request_id, outcome) => self.finish(node, ctx, *request_id, outcome),
            Message::Read(job, key) => {
                node.touch_fallbacks(ctx, key);
                let versions = Rc::new(node.versions(key));
                node.send(ctx, from, Message::Found(*job, versions));
            }
            Message::Found(job, versions) => self.found(node, ctx, from, *job, versions),
            Message::Write(job, owner, entry) => {
                node.keep(ctx, *owner, entry);
                node.send(ctx, from, Message::Written(*job, entry.0.clone(), entry.1.digest()));
            }
            Message::Written(job, key, digest) => self.written(node, ctx, from, *job, key, *digest),
            Message::Handoff(partition, entries) => self.take_partition(node, ctx, from, *partition, entries),
            Message::Taken(partition) => self.partition_taken(node, ctx, from, *partition),
            Message::Compared(partition, theirs) => self.compared(node, ctx, from, *partition, theirs),
            _ => {}
        }
    }
}
