//! SWIM as memberlist runs it, which is what Serf and Consul run on: who is alive?
//!
//! Every member probes another each second, asks others to try when it gets no answer, and suspects who stays silent. A
//! suspect that lives hears of it and refutes with a higher *incarnation*; one that does not is declared dead. News rides
//! on probes and on gossip packets of its own, and now and then two members swap everything they believe.
//!
//! ```text
//!           alive ─────▶ suspect ─────▶ dead ─────▶ erased          left: said so itself
//!             ▲   silent    │   no one     │  30 s and
//!             │             │   refuted    │  a round of probes
//!             └─────────────┴──────────────┘
//!                alive, at a higher incarnation
//!
//!   A          B          C              A probes B, C helps
//!   │─ ping ──▶│          │
//!   │◀─── ack ─│          │              in time: done
//!   │                     │
//!   │─ indirect ping ────▶│              after the probe timeout, to three helpers;
//!   │─ tcp ping ▶│        │              and over TCP
//!   │            │◀─ ping─│
//!   │            │─ ack ─▶│
//!   │◀───────── ack ──────│              or nack, if C hears nothing either
//! ```
//!
//! | file | memberlist | what |
//! | --- | --- | --- |
//! | [`members`] | `state.go: aliveNode, suspectNode, deadNode, refute` | which news beats which |
//! | [`probe`] | `state.go: probe, probeNode`, `net.go: handleIndirectPing` | who answers |
//! | [`gossip`] | `state.go: gossip`, `net.go: sendMsg`, `queue.go` | how news travels |
//! | [`message`] | `net.go: handleCommand, getNextMessage` | what travels; what is done as it is read, and what is put aside |
//! | [`wire`], [`compression`] | `net.go: rawSendMsgPacket, rawSendMsgStream` | message sizes |
//! | [`sync`] | `state.go: pushPull, mergeState` | how two members swap everything |
//! | [`join`], [`membership`] | `memberlist.go: Join, Leave` | how a member comes and goes |
//! | [`above`] | `delegate.go` | what a layer above may see and do |
//!
//! Sources: hashicorp/memberlist at 1b4c746c; Das, Gupta, Motivala 2002 (SWIM); Dadgar, Phillips, Currey 2018 (Lifeguard).
//! With `suspicion`, `confirmations`, `health`, `buddy` off it is the detector of the papers that these came after.
//!
//! Left out: protocol versions, conflicting addresses, and the limit of 128 pushes and pulls at a time.

mod above;
mod compression;
mod config;
mod connections;
mod gossip;
mod join;
pub(crate) mod listing;
mod members;
mod membership;
mod message;
mod portable;
mod probe;
mod report;
mod standing;
mod sync;
mod wire;

use crate::belief::{Census, Countdown};
use crate::fingerprint::Fingerprint;
use crate::kit::awareness::Awareness;
use crate::kit::broadcast_queue::BroadcastQueue;
use crate::kit::deck::Deck;
use crate::kit::suspicion::{Suspicion, Suspicions};
use crate::kit::table::Table;
use crate::kit::views::Views;
use crate::knob::Problem;
use crate::protocol::{
    Alarm, Belief, Connection, Context, Info, Knowledge, Known, Means, NodeId, Order, Protocol, Reporter, Request,
    Start, TopologyUse, Update, Urgency, View, Wire,
};
use crate::settings::Settings;
use crate::time::{Duration, Instant};
use config::Config;
pub use config::KNOBS;
pub(crate) use config::{MAX_FANOUT, MAX_MULTIPLIER, MAX_TIME};
use members::Grave;
pub use membership::{JOIN, LEAVE};
use message::{Body, Broadcast, Fact};
pub use message::{COMPOUND, EVENT, KINDS, Message};
use probe::{Probe, Relay};
use smallvec::SmallVec;
pub use standing::Standing;
use std::borrow::Cow;

/// The names of a probe's two timers. The progress report finds the timers by them.
const PROBE_TIMEOUT: &str = "probe timeout";
const PROBE_DEADLINE: &str = "probe deadline";

/// The protocol with its settings.
#[derive(Clone, Debug)]
pub struct Swim {
    config: Config,
}

/// What one member holds, besides its beliefs, which stand in common storage. It lies in this order: first what every event
/// looks at, so that most touch one line of the cache.
#[derive(Clone, Debug)]
#[repr(C)]
pub struct Node {
    /// What it still sends: news of members, and users' broadcasts.
    facts: BroadcastQueue<Fact>,
    broadcasts: BroadcastQueue<Broadcast>,
    /// Whether a layer above has news that wait for a ride.
    carries: bool,
    /// Whether it is about to stop, and no longer refutes that it is gone.
    leaving: bool,
    /// Whether a probe should have begun while the last still ran.
    probe_due: bool,
    /// Whom it knows, itself and the dead included, until they are erased: memberlist's `estNumNodes`.
    members: u32,
    /// Numbers its pings.
    sequence: u32,
    probe: Option<Probe>,
    health: Awareness,
    /// The order in which it probes.
    order: Deck,
    /// Its own incarnation: what it says of itself beats what others said at a lower one.
    incarnation: u32,
    /// The one that it was told to join through, if it was told.
    seed: NodeId,
    /// Whether it can join through anybody.
    knows_addresses: bool,
    /// Whom it has asked to join through, if it waits for an answer; how many more it may ask before it pauses; and how often it has
    /// asked or paused.
    asked: NodeId,
    tries: u32,
    attempts: u32,
    /// The lists of addresses that it is still working through.
    passes: Vec<join::Pass>,
    /// Pings sent for others.
    relays: SmallVec<[Relay; 2]>,
    /// All users' broadcasts that it has heard.
    heard: Table<()>,
    /// Probes that only TCP answered: the network drops datagrams.
    tcp_only: u32,
    /// When the timer for suspicions rings. This field and the next two come last, because the simulation prefetches
    /// both ends of a node.
    alarm: Instant,
    suspicions: Suspicions,
    /// The dead and those who left, in order of time, until they are erased.
    graves: Vec<Grave>,
}

/// What timers say.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// Time to probe somebody.
    Probe,
    /// The probed one should have answered by now.
    ProbeTimeout(u32),
    /// Nobody has reached the probed one.
    ProbeDeadline(u32),
    /// A ping for somebody else should have been answered by now.
    RelayTimeout(u32),
    /// A suspicion may have run out.
    Suspicions,
    /// Time to send news.
    Gossip,
    /// Time to swap everything with somebody.
    PushPull,
    /// Time to try to join (again), unless another attempt has been made since.
    Join(u32),
    /// Time to stop, although not all that was to be said has been said.
    Quit,
}

type Ctx<'a> = Context<'a, Swim>;

impl Protocol for Swim {
    const INFO: Info = Info {
        name: "swim",
        label: "SWIM (memberlist)",
        help: "Members probe each other, suspect unresponsive nodes and gossip membership changes (Das, Gupta, \
               Motivala 2002). This is the memberlist variant with Lifeguard, used by Serf and Consul.",
        knobs: config::KNOBS,
        messages: message::KINDS,
        tells_crashes: true,
        deeds: &[JOIN, LEAVE],
        ..Info::PLAIN
    };

    const MAIN_SETTINGS: &'static [&'static str] = &["nodes", "loss", "indirect", "suspicion", "profile"];
    const TOPOLOGY: TopologyUse = TopologyUse::Refused;
    const CAN_ADD_NODES: bool = true;

    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Commons = Views<Standing>;

    fn new(settings: &Settings) -> Result<Self, Problem> {
        Ok(Self { config: Config::new(settings)? })
    }

    fn grow(&self, _: &mut dyn Iterator<Item = &mut Node>, commons: &mut Views<Standing>) {
        commons.add_node();
    }

    fn node(&self, _: NodeId) -> Node {
        Node {
            members: 0,
            incarnation: 1,
            leaving: false,
            seed: NodeId::NOBODY,
            health: Awareness::new(self.config.awareness_max),
            order: Deck::new(0),
            knows_addresses: false,
            asked: NodeId::NOBODY,
            tries: 0,
            attempts: 0,
            passes: Vec::new(),
            sequence: 0,
            probe: None,
            probe_due: false,
            relays: SmallVec::new(),
            suspicions: Suspicions::default(),
            alarm: Instant::NEVER,
            graves: Vec::new(),
            facts: BroadcastQueue::default(),
            heard: Table::default(),
            broadcasts: BroadcastQueue::default(),
            carries: false,
            tcp_only: 0,
        }
    }

    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
        let formed = self.config.formed && how == Start::First;
        self.found(ctx.commons);
        node.order = Deck::new(ctx.dice.bits());
        let age = if self.config.measured { self.age(ctx.dice, how) } else { Duration::ZERO };
        if let Start::Joining(seed) = how {
            node.seed = seed;
        }
        if formed {
            node.members = self.config.present;
        } else {
            self.introduce(node, ctx);
            self.begin_join(node, ctx);
        }
        if self.config.measured {
            node.order.skip((age.micros() / self.config.probe_interval.micros()) as u32 % self.config.nodes);
            ctx.set_timer(age.until_next(self.config.probe_interval), Timer::Probe);
            ctx.set_timer(age.until_next(self.config.gossip_interval), Timer::Gossip);
        } else {
            self.set_first(ctx, self.config.probe_interval, Timer::Probe);
            self.set_first(ctx, self.config.gossip_interval, Timer::Gossip);
        }
        self.set_first(ctx, self.config.push_pull_every(node.members), Timer::PushPull);
    }

    fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Views<Standing>) {
        *node = self.node(me);
        commons.forget(me);
    }

    #[inline]
    fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, timer: Timer) {
        match timer {
            Timer::Probe => self.probe_tick(node, ctx),
            Timer::ProbeTimeout(sequence) => self.ask_others(node, ctx, sequence),
            Timer::ProbeDeadline(sequence) => self.give_up(node, ctx, sequence),
            Timer::RelayTimeout(sequence) => self.relay_failed(node, ctx, sequence),
            Timer::Suspicions => self.condemn(node, ctx),
            Timer::Gossip => self.gossip_tick(node, ctx),
            Timer::PushPull => self.push_pull_tick(node, ctx),
            Timer::Join(timer) => self.join_timer(node, ctx, timer),
            Timer::Quit => ctx.quit(),
        }
        self.quit_at_once(node, ctx);
    }

    fn alarm(&self, timer: Timer) -> Alarm<'_> {
        match timer {
            Timer::Probe => Alarm::turn("probe", self.config.probe_interval),
            Timer::ProbeTimeout(_) => Alarm::awaits(PROBE_TIMEOUT),
            Timer::ProbeDeadline(_) => Alarm::awaits(PROBE_DEADLINE),
            Timer::RelayTimeout(_) => Alarm::awaits("relay timeout"),
            Timer::Suspicions => Alarm::awaits("suspicion timeout"),
            Timer::Gossip => Alarm::once("gossip"),
            Timer::PushPull => Alarm::once("push-pull"),
            Timer::Join(_) => Alarm::awaits("join retry"),
            Timer::Quit => Alarm::awaits("leave timeout"),
        }
    }

    #[inline]
    fn message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, message: &Message) {
        let means = match message.body {
            Body::Sync(_) | Body::SyncReply(_) => Means::Repair,
            _ => Means::Rumor,
        };
        match &message.body {
            Body::Gossip => {}
            Body::Ping { sequence } => {
                ctx.mark("ack");
                self.send(node, ctx, from, Body::Ack { sequence: *sequence });
            }
            Body::IndirectPing { sequence, target, nack } => self.relay(node, ctx, from, *sequence, *target, *nack),
            Body::Ack { sequence } => self.ack(node, ctx, *sequence),
            Body::Nack { sequence } => self.nack(node, *sequence),
            Body::StreamPing { sequence } => {
                ctx.mark("ack");
                self.send_stream(ctx, from, Body::StreamAck { sequence: *sequence }, &[]);
            }
            Body::StreamAck { sequence } => self.stream_ack(node, *sequence),
            Body::Sync(theirs) => {
                self.answer_sync(node, ctx, from);
                self.merge(node, ctx, theirs);
            }
            Body::SyncReply(theirs) => self.merge(node, ctx, theirs),
        }
        self.learn_all(node, ctx, &message.facts);
        self.hear(node, ctx, from, &message.told, means);
        if message.is_state_reply() {
            self.join_answered(node, ctx, from);
        }
        self.quit_at_once(node, ctx);
    }

    fn refused(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: NodeId) {
        self.join_refused(node, ctx, to);
    }

    fn connection(&self, node: &Node, message: &Message) -> Connection {
        self.config.connection(node.health, &message.body)
    }

    fn put_aside(&self, message: &mut Message) -> Vec<(Urgency, Message)> {
        message.put_aside()
    }

    fn order(&self, node: &mut Node, ctx: &mut Ctx<'_>, order: Order<'_>) {
        match order {
            Order::Inject => {
                let version = node.heard.version(ctx.me) + 1;
                self.broadcast(node, ctx, Update { subject: ctx.me, version });
            }
            Order::Tell(update) => self.broadcast(node, ctx, update),
            Order::Remove => {}
            Order::Do(Request { deed, .. }) if deed == LEAVE.name => self.leave(node, ctx),
            Order::Do(Request { other, .. }) => self.contact(node, ctx, other),
        }
    }

    #[inline]
    fn wire(&self, message: &Message) -> Wire {
        self.config.format.wire(message)
    }

    fn carries(&self, message: &Message, update: Update) -> bool {
        message.told.iter().any(|told| told.covers(update))
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        if node.heard.version(update.subject) < update.version {
            Knowledge::Susceptible
        } else if node.broadcasts.iter().any(|sent| sent.update.subject == update.subject) {
            Knowledge::Infective
        } else {
            Knowledge::Removed
        }
    }

    fn spreading(&self, node: &Node) -> u32 {
        node.broadcasts.len() as u32
    }

    fn belief(&self, commons: &Views<Standing>, observer: NodeId, subject: NodeId) -> Belief {
        commons.get(observer, subject).belief()
    }

    fn census<'a>(&self, commons: &'a Views<Standing>) -> Option<Cow<'a, Census>> {
        Some(Cow::Borrowed(commons.census()))
    }

    fn countdowns(&self, node: &Node) -> Vec<Countdown> {
        let countdown = |suspicion: &Suspicion| Countdown {
            subject: suspicion.subject(),
            ends: suspicion.deadline(),
            longest: self.config.terms.wait(0, suspicion.members()),
        };
        node.suspicions.iter().map(countdown).collect()
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Node) -> View {
        let hot = |subject| node.broadcasts.iter().any(|sent| sent.update.subject == subject);
        let known = node.heard.rows().iter().map(|row| Known::new(row.update, hot(row.update.subject)));
        View { known: known.collect(), facts: crate::report::Fact::pairs(self.facts(node)) }
    }

    fn fingerprint(&self, node: &Node, print: &mut Fingerprint) {
        let (key, drawn) = node.order.state();
        print.add(key ^ u64::from(drawn));
        print.add(u64::from(node.members) << 32 | u64::from(node.incarnation) << 8 | u64::from(node.health.score()));
        print.add(
            u64::from(node.sequence) << 32 | node.probe.as_ref().map_or(0, |probe| u64::from(probe.target.number())),
        );
        print.add((node.facts.len() as u64) << 32 | node.broadcasts.len() as u64);
        node.suspicions.iter().for_each(|suspicion| print.add(suspicion.deadline().micros()));
        for row in node.heard.rows() {
            print.add(u64::from(row.update.subject.number()) << 32 | u64::from(row.update.version));
        }
    }

    fn fingerprint_commons(&self, commons: &Views<Standing>, print: &mut Fingerprint) {
        commons.fingerprint(print);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Views<Standing>) -> usize {
        let of = |node: &Node| {
            let (suspicions, graves) = (node.suspicions.iter().count(), node.graves.len());
            suspicions * size_of::<Suspicion>() + graves * size_of::<Grave>() + node.facts.size()
        };
        commons.size() + nodes.map(of).sum::<usize>()
    }
}

impl Swim {
    /// Makes room for all members. Does nothing the second time.
    pub fn found(&self, commons: &mut Views<Standing>) {
        let everybody = if self.config.formed { Standing::alive(1) } else { Standing::UNKNOWN };
        commons.found(self.config.nodes, self.config.present, everybody);
    }

    /// Whether the members' tables outgrow the cache during a mass failure, so that prefetching pays.
    #[inline]
    fn is_large(&self) -> bool {
        self.config.nodes > 2_000
    }

    /// Sets a timer that repeats for the first time: at any moment of its period. memberlist means to do so with all its tickers,
    /// but makes them before it waits (`state.go: schedule, triggerFunc`), so that it does with pushes and pulls only.
    fn set_first(&self, ctx: &mut Ctx<'_>, period: Duration, timer: Timer) {
        let wait = Duration::from_micros(ctx.dice.bits() % period.micros());
        ctx.set_timer(wait, timer);
    }
}

/// What a member believes of another.
#[inline]
fn standing(ctx: &Ctx<'_>, subject: NodeId) -> Standing {
    ctx.commons.get(ctx.me, subject)
}
