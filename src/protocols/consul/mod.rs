//! Consul: where is service X? Agents in datacentres, a LAN pool of all agents in each, one WAN pool of all servers.
//!
//! *Gossip carries who is there; the catalog of services does not travel by gossip.* An agent registers its service with a server;
//! the leader of the datacentre writes it down and replicates it to the other servers; whoever asks any agent gets the answer of
//! some server's copy. What joins the two: the leader hears from its LAN pool who failed or left, and strikes their services out.
//!
//! ```text
//!   datacentre 1                                   datacentre 2
//!   ┌─────────────────────────────────────┐        ┌──────────────────────────┐
//!   │  client ── register ──▶ server      │  WAN   │  server ◀──── client     │
//!   │  client ── where is X? ▶ server ◀───┼── pool ┼─▶ server                 │
//!   │       └──── LAN pool: Serf ────┘    │        │  └──── LAN pool ────┘    │
//!   └─────────────────────────────────────┘        └──────────────────────────┘
//! ```
//!
//! | file | Consul | what |
//! | --- | --- | --- |
//! | [`datacentres`] | `agent/consul/config.go: SerfLANConfig, SerfWANConfig` | who is in which pool |
//! | [`pools`] | `agent/consul/server_serf.go`, `client_serf.go` | what passes between an agent and its two Serf agents |
//! | [`catalog`] | `agent/ae`, `agent/consul/leader.go: reconcile`, `catalog_endpoint.go` | how services come into the catalog and out of it |
//! | [`answers`] | `rpc.go: ForwardRPC`, `health_endpoint.go` | where is service X, and how old the answer is |
//! | [`rpc`] | `client.go: RPC`, `agent/ae` | retries and the sync schedule |
//! | [`raft`], [`autopilot`] | hashicorp/raft, `agent/consul/autopilot` | leader election and the set of voters |
//!
//! Without a quorum nothing is registered, but lookups still work. Left out: Raft's log, sessions, keys and values, intentions,
//! health checks but for Serf's own, and access rights. An agent that starts again with its disk knows all addresses of its pools: they
//! stand in Serf's snapshots, which Consul always keeps (`agent/consul/server_serf.go: SnapshotPath`).
//!
//! Inject at a node registers its service anew. Node n runs service (n - 1) mod `services` + 1.
//! Sizes of these calls are an estimate, for names of twelve characters in MessagePack.

mod answers;
mod autopilot;
mod catalog;
mod datacentres;
mod knobs;
mod listing;
mod pools;
mod raft;
mod report;
mod rpc;
mod wire;

use super::serf::{self, FORCE_LEAVE, Serf};
use super::swim::{self, JOIN, LEAVE};
use crate::belief::{Census, Countdown, Opinion};
use crate::fingerprint::Fingerprint;
use crate::kit::table::{Keys, Table, Told};
use crate::knob::Problem;
use crate::protocol::{
    Alarm, Answer, Belief, Connection, Context, Group, Info, Knowledge, Known, Means, MessageKind, NodeId, Note, Order,
    Protocol, Reporter, Shape, Start, TopologyUse, Update, Urgency, View, Wire,
};
use crate::settings::Settings;
use crate::time::Duration;
use answers::{ASK, Asked, Found};
use catalog::{Entry, Server};
use datacentres::{Datacentres, Pool};
use rpc::{Calls, Request};
use std::borrow::Cow;

/// The protocol with its settings.
#[derive(Clone, Debug)]
pub struct Consul {
    centres: Datacentres,
    /// By datacentre.
    lans: Vec<Serf>,
    wan: Serf,
    services: u32,
    /// Raft's heartbeat and election timeout.
    raft_timeout: Duration,
    cleanup_dead_servers: bool,
    /// How often a registration is forwarded at most. Only scenario formats 1 to 5 have a limit.
    max_hops: u32,
}

/// What one agent holds.
#[derive(Clone, Debug)]
pub struct Node {
    me: NodeId,
    lan: serf::Node,
    /// Only servers are in the WAN pool and have a catalog.
    wan: Option<Box<serf::Node>>,
    server: Option<Box<Server>>,
    /// Pools that it has left for good.
    left: u32,
    /// How often it has registered its service anew; on disk.
    version: u32,
    /// Whether the catalog has that.
    registered: bool,
    /// The newest registration of each service that it has heard of.
    heard: Table<()>,
    /// The last answer to a question that was asked here.
    found: Option<Box<Found>>,
    calls: Calls,
}

/// What all agents keep together, pool by pool.
#[derive(Clone, Debug, Default)]
pub struct Commons {
    lans: Vec<serf::Commons>,
    wan: serf::Commons,
}

/// What travels.
#[derive(Clone, Debug)]
pub enum Message {
    /// Within a datacentre.
    Lan(serf::Packet),
    /// Between servers.
    Wan(serf::Packet),
    /// `agent` has registered its service for the `version`-th time; `hops` servers have passed it on.
    Register { agent: NodeId, version: u32, hops: u32 },
    /// The catalog has it.
    Registered { version: u32 },
    /// The leader lives, its catalog is at `index`, and these entries are new in it.
    Replicate { index: u32, entries: Vec<(NodeId, Entry)> },
    /// This server's catalog is behind the leader's.
    Behind,
    /// A service lookup, or a message of the leader election.
    Ask(Asked),
    /// There.
    Found(Box<Found>),
}

/// What timers say.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// One of the LAN pool's.
    Lan(serf::Timer),
    /// One of the WAN pool's.
    Wan(serf::Timer),
    /// Time to compare the own service with the catalog, or to retry a call.
    Sync,
    /// Time for a leader to send heartbeats, and for a follower to check on them.
    Lead,
    /// Time for a leader to compare the catalog with the LAN pool.
    Reconcile,
}

type Ctx<'a> = Context<'a, Consul>;

const OWN_KINDS: [MessageKind; 9] = [
    MessageKind { name: "register", label: "register service", shape: Shape::Push },
    MessageKind { name: "registered", label: "register ack", shape: Shape::Reply },
    MessageKind { name: "replicate", label: "catalog replication", shape: Shape::Repair },
    MessageKind { name: "behind", label: "catch-up request", shape: Shape::Request },
    MessageKind { name: "ask", label: "service query", shape: Shape::Request },
    MessageKind { name: "found", label: "query result", shape: Shape::Reply },
    MessageKind { name: "raft-ack", label: "heartbeat ack", shape: Shape::Reply },
    MessageKind { name: "request-vote", label: "vote request", shape: Shape::Request },
    MessageKind { name: "vote", label: "vote", shape: Shape::Reply },
];
const KINDS: &[MessageKind] =
    &crate::knob::joined::<MessageKind, { swim::KINDS.len() + OWN_KINDS.len() }>(swim::KINDS, &OWN_KINDS);

impl Protocol for Consul {
    const INFO: Info = Info {
        name: "consul",
        label: "Consul",
        help: "Each datacenter (zone) runs a Serf pool, and a WAN pool connects the servers. Any agent can query the \
               catalog to find a service.",
        knobs: knobs::KNOBS,
        messages: KINDS,
        crashed: "failed",
        tells_crashes: true,
        deeds: &[JOIN, LEAVE, FORCE_LEAVE, ASK],
        groups: &[Group { name: "server", label: "server" }, Group { name: "client", label: "client" }],
        ..Info::PLAIN
    };

    const MAIN_SETTINGS: &'static [&'static str] = &["nodes", "servers", "loss", "profile"];
    const TOPOLOGY: TopologyUse = TopologyUse::Refused;
    const CAN_ADD_NODES: bool = true;

    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Commons = Commons;

    fn new(settings: &Settings) -> Result<Self, Problem> {
        let centres = Datacentres::new(settings);
        let lan = |centre| Ok(Serf::new(&centres.lan_settings(settings, centre)?)?.lingering(knobs::LEAVE_PROPAGATE));
        Ok(Self {
            lans: (0..centres.count()).map(lan).collect::<Result<_, _>>()?,
            wan: Serf::new(&centres.wan_settings(settings)?)?.lingering(knobs::LEAVE_PROPAGATE),
            services: settings.int("services"),
            raft_timeout: Duration::from_secs(settings.whole("raft-multiplier")),
            cleanup_dead_servers: settings.on("cleanup-dead-servers"),
            max_hops: if settings.has_full_tcp() { u32::MAX } else { 3 },
            centres,
        })
    }

    fn grow(&self, nodes: &mut dyn Iterator<Item = &mut Node>, commons: &mut Commons) {
        self.lans[0].grow(&mut nodes.map(|node| &mut node.lan), &mut commons.lans[0]);
    }

    fn node(&self, me: NodeId) -> Node {
        let centre = self.centres.of(me);
        let is_server = self.centres.is_server(me);
        Node {
            me,
            lan: self.lans[centre].node(self.centres.local(me)),
            wan: self.centres.wan_local(me).map(|local| Box::new(self.wan.node(local))),
            server: is_server.then(|| Box::new(Server::new(self.centres.present(centre)))),
            left: 0,
            version: 0,
            registered: true,
            heard: Table::default(),
            found: None,
            calls: Calls::default(),
        }
    }

    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
        if ctx.commons.lans.is_empty() {
            self.make_room(ctx.commons);
        }
        for pool in [Pool::Lan, Pool::Wan] {
            let how = match how {
                Start::Joining(seed) => self.local(pool, ctx.me, seed).map_or(Start::Recovered, Start::Joining),
                how => how,
            };
            self.ask_pool(node, ctx, pool, |serf, member, ctx| {
                if how == Start::Recovered {
                    member.read_snapshot();
                }
                serf.start(member, ctx, how);
            });
        }
        // Whoever has lost its disk does not know how often it had registered: the catalog does.
        node.registered = how == Start::First || how != Start::Wiped && node.version == 0;
        self.start_timers(node, ctx, how);
    }

    fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Commons) {
        let centre = self.centres.of(me);
        self.lans[centre].crashed(self.centres.local(me), &mut node.lan, &mut commons.lans[centre]);
        if let (Some(local), Some(wan)) = (self.centres.wan_local(me), &mut node.wan) {
            self.wan.crashed(local, wan, &mut commons.wan);
        }
        node.left = 0;
        node.found = None;
        node.calls = Calls::default();
        if let Some(server) = &mut node.server {
            server.raft.step_down();
            server.raft.ballots.clear();
        } else {
            node.heard = Table::default();
            node.hear_own();
        }
    }

    fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, timer: Timer) {
        match timer {
            Timer::Lan(timer) => {
                self.ask_pool(node, ctx, Pool::Lan, |serf, member, ctx| serf.timer(member, ctx, timer))
            }
            Timer::Wan(timer) => {
                self.ask_pool(node, ctx, Pool::Wan, |serf, member, ctx| serf.timer(member, ctx, timer))
            }
            Timer::Sync => self.sync(node, ctx),
            Timer::Lead => self.raft_tick(node, ctx),
            Timer::Reconcile => self.reconcile_now_and_then(node, ctx),
        }
    }

    fn alarm(&self, timer: Timer) -> Alarm<'_> {
        match timer {
            Timer::Lan(timer) => self.lans[0].alarm(timer),
            // The turns that are shown are those of the LAN.
            Timer::Wan(timer) => Alarm { every: None, ..self.wan.alarm(timer) },
            Timer::Sync => Alarm::once("catalog sync"),
            Timer::Lead => Alarm::once("leader heartbeat"),
            Timer::Reconcile => Alarm::once("catalog reconciliation"),
        }
    }

    fn message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, message: &Message) {
        match message {
            Message::Lan(packet) => self.receive(node, ctx, Pool::Lan, from, packet),
            Message::Wan(packet) => self.receive(node, ctx, Pool::Wan, from, packet),
            &Message::Register { agent, version, hops } => {
                self.call(node, ctx, Request::Register { agent, version, hops })
            }
            Message::Registered { version } => self.confirm(node, ctx, from, *version),
            Message::Replicate { index, entries } => self.follow(node, ctx, from, *index, entries),
            Message::Behind => self.catch_up(node, ctx, from),
            Message::Ask(asked) => match &asked.raft {
                Some((term, message)) => self.raft_message(node, ctx, from, *term, message),
                None => self.answer(node, ctx, *asked),
            },
            Message::Found(found) => self.found(node, ctx, from, found.clone()),
        }
    }

    fn put_aside(&self, message: &mut Message) -> Vec<(Urgency, Message)> {
        let (packet, again): (_, fn(serf::Packet) -> Message) = match message {
            Message::Lan(packet) => (packet, Message::Lan),
            Message::Wan(packet) => (packet, Message::Wan),
            _ => return Vec::new(),
        };
        self.wan.put_aside(packet).into_iter().map(|(urgency, piece)| (urgency, again(piece))).collect()
    }

    /// Of which pool the stream was is not said: who has asked nobody there does not mind.
    fn refused(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: NodeId) {
        node.calls.refused(ctx, to);
        node.server.iter_mut().for_each(|server| server.raft.followers.retain(|(follower, _)| *follower != to));
        for pool in [Pool::Lan, Pool::Wan] {
            if let Some(to) = self.local(pool, ctx.me, to) {
                self.ask_pool(node, ctx, pool, |serf, member, ctx| serf.refused(member, ctx, to));
            }
        }
    }

    fn connection(&self, node: &Node, message: &Message) -> Connection {
        self.connection_for(node, message)
    }

    fn timed_out(&self, node: &mut Node, ctx: &mut Ctx<'_>, peer: NodeId) {
        self.fail_calls(node, ctx, peer);
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        match order {
            Order::Tell(_) => {
                let message = "Consul updates are service registrations. Use inject without a value.";
                Err(Problem::new("command", message))
            }
            Order::Remove => Err(Problem::new("command", "This protocol does not support deletion.")),
            Order::Do(request) if request.deed == ASK.name => self.check_question(request.words),
            _ => Ok(()),
        }
    }

    fn order(&self, node: &mut Node, ctx: &mut Ctx<'_>, order: Order<'_>) {
        match order {
            Order::Inject => self.renew(node, ctx),
            Order::Tell(_) | Order::Remove => {}
            Order::Do(request) if request.deed == ASK.name => self.ask(node, ctx, request.words),
            Order::Do(request) if request.deed == LEAVE.name => {
                self.resign(node, ctx);
                for pool in [Pool::Wan, Pool::Lan] {
                    self.ask_pool(node, ctx, pool, |serf, member, ctx| serf.order(member, ctx, order));
                }
            }
            Order::Do(request) => self.order_about(node, ctx, request),
        }
    }

    fn wire(&self, message: &Message) -> Wire {
        self.measure(message)
    }

    fn carries(&self, message: &Message, update: Update) -> bool {
        let tells = |writer: NodeId, version| Update { subject: writer, version }.covers(update);
        match message {
            Message::Register { agent, version, .. } => tells(*agent, *version),
            Message::Replicate { entries, .. } => entries.iter().any(|(agent, entry)| tells(*agent, entry.version)),
            Message::Found(found) => found.named.iter().any(|told| told.covers(update)),
            _ => false,
        }
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        match node.heard.version(update.subject) >= update.version {
            true => Knowledge::Removed,
            false => Knowledge::Susceptible,
        }
    }

    /// Only the servers of the agent's own datacenter hold its registration.
    fn recipients(&self, update: Update) -> Option<Vec<NodeId>> {
        Some(self.centres.servers(self.centres.of(update.subject)).collect())
    }

    fn belief(&self, commons: &Commons, observer: NodeId, subject: NodeId) -> Belief {
        let centre = self.centres.of(observer);
        if centre == self.centres.of(subject) {
            let (observer, subject) = (self.centres.local(observer), self.centres.local(subject));
            return self.lans[centre].belief(&commons.lans[centre], observer, subject);
        }
        match (self.centres.wan_local(observer), self.centres.wan_local(subject)) {
            (Some(observer), Some(subject)) => self.wan.belief(&commons.wan, observer, subject),
            _ => Belief::Unknown,
        }
    }

    fn census<'a>(&self, commons: &'a Commons) -> Option<Cow<'a, Census>> {
        let nodes = self.centres.nodes_in_all();
        let opinion = |subject| self.opinion(commons, NodeId::new(subject)).unwrap_or(Opinion::unknown(nodes));
        Some(Cow::Owned(Census::of((1..=nodes).map(opinion).collect())))
    }

    /// What a datacentre believes of its own, and of a server also what the servers of the others believe: the pools' own censuses,
    /// of the WAN's without the neighbours, who are counted in the LAN's.
    fn opinion(&self, commons: &Commons, subject: NodeId) -> Option<Opinion> {
        let (centre, mut opinion) = (self.centres.of(subject), Opinion::unknown(self.centres.nodes_in_all()));
        opinion.tell(&self.lans[centre].opinion(&commons.lans[centre], self.centres.local(subject))?);
        if let Some(server) = self.centres.wan_local(subject) {
            let neighbours = self.centres.servers(centre).filter_map(|neighbour| self.centres.wan_local(neighbour));
            let believed = neighbours.map(|neighbour| self.wan.belief(&commons.wan, neighbour, server));
            opinion.tell(&believed.fold(self.wan.opinion(&commons.wan, server)?, Opinion::without));
        }
        Some(opinion)
    }

    /// Those of both pools; of another server of its own datacentre, the LAN pool's.
    fn countdowns(&self, node: &Node) -> Vec<Countdown> {
        let in_pool = |pool: Pool, countdowns: Vec<Countdown>| {
            let global = move |one: Countdown| Countdown { subject: self.global(pool, node.me, one.subject), ..one };
            countdowns.into_iter().map(global).collect::<Vec<_>>()
        };
        let centre = self.centres.of(node.me);
        let mut all = in_pool(Pool::Lan, self.lans[centre].countdowns(&node.lan));
        let wan = node.wan.iter().flat_map(|wan| in_pool(Pool::Wan, self.wan.countdowns(wan)));
        all.extend(wan.filter(|one| self.centres.of(one.subject) != centre));
        all
    }

    fn group(&self, node: &Node) -> usize {
        usize::from(node.server.is_none())
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Node) -> View {
        let rows = node.heard.rows().iter();
        let known = rows.map(|row| Known::new(row.update, false));
        View { known: known.collect(), facts: crate::report::Fact::pairs(self.facts(node)) }
    }

    fn answer(&self, node: &Node) -> Option<Answer> {
        let found = node.found.as_ref()?;
        let all = self.centres.nodes(found.asked.centre).filter(|agent| self.service(*agent) == found.asked.service);
        Some(Answer { right: all.collect(), at: found.at })
    }

    fn fingerprint(&self, node: &Node, print: &mut Fingerprint) {
        self.wan.fingerprint(&node.lan, print);
        node.wan.iter().for_each(|wan| self.wan.fingerprint(wan, print));
        print.add(u64::from(node.version) << 2 | u64::from(node.registered) << 1 | u64::from(node.left));
        node.heard.fingerprint(print, |()| 0);
        node.server.iter().for_each(|server| server.fingerprint(print));
        node.calls.fingerprint(print);
        node.found.iter().for_each(|found| print.add(found.at.micros()));
    }

    fn fingerprint_commons(&self, commons: &Commons, print: &mut Fingerprint) {
        self.lans.iter().zip(&commons.lans).for_each(|(lan, commons)| lan.fingerprint_commons(commons, print));
        self.wan.fingerprint_commons(&commons.wan, print);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Commons) -> usize {
        let pools = commons.lans.iter().chain([&commons.wan]).map(|pool| self.wan.heap(std::iter::empty(), pool));
        let mut catalogs = 0;
        let nodes = nodes.inspect(|node| catalogs += node.server.as_ref().map_or(0, |server| server.size()));
        let members = nodes.flat_map(|node| [Some(&node.lan), node.wan.as_deref()].into_iter().flatten());
        self.wan.heap(members, &serf::Commons::default()) + pools.sum::<usize>() + catalogs
    }
}

impl Consul {
    /// Which service a node runs.
    fn service(&self, node: NodeId) -> u32 {
        node.index() as u32 % self.services + 1
    }

    /// Takes a registration over if it is new here.
    fn learn(&self, node: &mut Node, ctx: &mut Ctx<'_>, update: Update, from: NodeId, means: Means) {
        if update.version == 0 {
            return;
        }
        match node.heard.take(&Told::from(update), Keys::ONE, 0, ()) {
            Some(replaced) => {
                ctx.note(Note::Learned { update, held: replaced.version(), from, means });
                if means != Means::Own {
                    ctx.note(Note::Needed(update));
                }
            }
            None => ctx.knew_it(),
        }
    }
}

impl Node {
    /// What stands on its own disk.
    fn hear_own(&mut self) {
        if self.version > 0 {
            let own = Update { subject: self.me, version: self.version };
            self.heard.take(&Told::from(own), Keys::ONE, 0, ());
        }
    }
}
