//! Gossiped heartbeat counters. For all-to-all heartbeats, see [`heartbeat`](super::heartbeat).
//!
//! Each member increments its own counter, and gossips the highest counter it has seen for every member.
//!
//! ```text
//!   every interval     own counter + 1, then all counters ───▶ one random neighbor, which keeps the higher ones
//!   stalled counter    after the timeout: dead, and no longer gossiped; after the cleanup wait: forgotten
//! ```
//!
//! Each node sends one message per interval, instead of the n - 1 of all-to-all heartbeats (van Renesse, Minsky, Hayden
//! 1998). A dead member is not forgotten at once, because peers may still gossip its last counter, which would then
//! look new. The paper waits for two timeouts in total.
//!
//! A phi accrual detector (Hayashibara et al. 2004) can replace the fixed timeout. A node that loses its disk counts
//! from 1 again, so peers ignore its counter until they forget the old one. Cassandra solves this with generations.

mod listing;
mod report;

use crate::belief::Census;
use crate::fingerprint::Fingerprint;
use crate::kit::phi::ArrivalWindow;
use crate::kit::views::Views;
use crate::knob::{Kind, Knob, Problem};
use crate::protocol::{
    Alarm, Belief, Context, Info, Knowledge, Known, Means, MessageKind, NodeId, Note, Order, Protocol, Reporter, Shape,
    Start, Update, View, Wire,
};
use crate::settings::Settings;
use crate::time::Duration;
use std::borrow::Cow;
use std::rc::Rc;

/// The gossiped heartbeat protocol and its settings.
#[derive(Clone, Debug)]
pub struct GossipedHeartbeats {
    nodes: u32,
    interval: Duration,
    detector: Detector,
    /// The delay between declaring a member dead and forgetting it, as a multiple of its silence when declared dead.
    cleanup: f64,
}

/// The rule for declaring a silent member dead.
#[derive(Clone, Copy, Debug)]
enum Detector {
    Timeout(Duration),
    /// A φ threshold, assuming normally distributed intervals. `Exponential` uses Cassandra's formula instead.
    Normal(f64),
    Exponential(f64),
}

/// The state of one node.
#[derive(Clone, Debug)]
pub struct Node {
    me: NodeId,
    /// This node's own counters. They are persisted, so they survive a restart.
    own: Count,
    members: Vec<Member>,
}

/// The gossiped counters of one member: its heartbeats and its writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Count {
    beats: u32,
    written: u32,
}

/// A node's record of another member.
#[derive(Clone, Copy, Debug, Default)]
struct Member {
    heard: Count,
    arrival_window: ArrivalWindow,
    /// How long the member had been silent when it was declared dead.
    silence_at_death: Duration,
}

/// A gossip message: the counters of all members, by node index. Omitted members have zero heartbeats.
pub type List = Rc<[Count]>;

/// The timer that makes a node check for silent members and gossip its counters.
#[derive(Clone, Copy, Debug)]
pub struct Turn;

/// Bytes per member on the wire: an address and a heartbeat counter (van Renesse et al. 1998, section 3).
const ENTRY: u32 = 8;
/// Extra bytes for the update count of a member that has written.
const WRITTEN: u32 = 4;
/// The maximum cluster size. Every message and every node's state grow with the number of members.
const MAX_NODES: u32 = 2_000;

type Ctx<'a> = Context<'a, GossipedHeartbeats>;

impl Protocol for GossipedHeartbeats {
    const INFO: Info = Info {
        name: "heartbeats",
        label: "Gossiped heartbeats",
        help: "Each node increments its heartbeat counter and gossips all the counters it knows. A node whose counter \
               stops increasing is declared dead.",
        knobs: KNOBS,
        messages: &[MessageKind { name: "counts", label: "heartbeat counters", shape: Shape::Push }],
        ticks_by_clock: true,
        main_settings: &["nodes", "loss", "detector", "timeout"],
        ..Info::PLAIN
    };

    type Node = Node;
    type Message = List;
    type Timer = Turn;
    type Commons = Views<Belief>;

    fn new(settings: &Settings) -> Result<Self, Problem> {
        if settings.nodes > MAX_NODES {
            let message = format!("Gossiped heartbeats support up to {MAX_NODES} nodes, not {}.", settings.nodes);
            return Err(Problem::new("nodes", message));
        }
        let threshold = f64::from(settings.int("phi-threshold"));
        let detector = match settings.choice("detector") {
            "normal" => Detector::Normal(threshold),
            "exponential" => Detector::Exponential(threshold),
            _ => Detector::Timeout(settings.time("timeout")),
        };
        Ok(Self {
            nodes: settings.nodes,
            interval: settings.time("interval"),
            detector,
            cleanup: settings.share("cleanup"),
        })
    }

    fn horizon(settings: &Settings) -> Option<Duration> {
        // How long to keep running under a phi accrual detector. Gossiped counters arrive about two intervals apart,
        // and even the nodes that get them least often need time to declare a member dead.
        let by_arrivals = settings.time("interval") * (20 + 12 * u64::from(settings.int("phi-threshold")));
        Some(if settings.choice("detector") == "timeout" { settings.time("timeout") * 2 } else { by_arrivals })
    }

    fn node(&self, me: NodeId) -> Node {
        Node { me, own: Count::default(), members: Vec::new() }
    }

    /// Starts with every member considered alive.
    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, _: Start) {
        ctx.commons.found(self.nodes, self.nodes, Belief::Alive);
        // The spread of arrival intervals is not known yet, so assume a standard deviation of one interval.
        let arrival_window = ArrivalWindow::new(ctx.steady, self.interval, self.interval);
        node.members = vec![Member { arrival_window, ..Member::default() }; self.nodes as usize];
        for other in (1..=self.nodes).map(NodeId::new) {
            ctx.commons.set(ctx.me, other, Belief::Alive);
        }
        ctx.commons.gather(ctx.me);
        ctx.tick(self.interval, Turn);
    }

    fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Views<Belief>) {
        node.members.clear();
        commons.forget(me);
    }

    fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, _: Turn) {
        ctx.mark("beat").change(node.own.beats, node.own.beats + 1);
        node.own.beats += 1;
        self.check_timeouts(node, ctx);
        if let Some(peer) = ctx.choose(1).first() {
            let view = ctx.commons.seen_by(ctx.me);
            let counts = node.members.iter().enumerate().map(|(index, member)| match NodeId::at(index) {
                subject if subject == node.me => node.own,
                subject if view(subject) == Belief::Alive => member.heard,
                _ => Count::default(),
            });
            let list = counts.collect();
            drop(view);
            ctx.mark("send");
            ctx.send(*peer, list);
        }
        ctx.tick(self.interval, Turn);
    }

    fn alarm(&self, Turn: Turn) -> Alarm<'_> {
        Alarm::turn("heartbeat", self.interval)
    }

    fn message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, list: &List) {
        let mut knew = false;
        for (index, (entry, member)) in list.iter().zip(&mut node.members).enumerate() {
            let subject = NodeId::at(index);
            if subject == node.me || entry.beats == 0 {
                continue;
            }
            let held = member.heard.written;
            if entry.written > held {
                member.heard.written = entry.written;
                let update = Update { subject, version: entry.written };
                ctx.note(Note::Learned { update, held, from, means: Means::Rumor });
                ctx.note(Note::Needed(update));
            }
            knew |= entry.written > 0 && entry.written <= held;
            let is_higher = entry.beats > member.heard.beats;
            ctx.mark("higher").holds(is_higher).about(subject).numbers(entry.beats, member.heard.beats);
            if is_higher {
                member.heard.beats = entry.beats;
                member.arrival_window.beat(ctx.steady, Duration::LONGEST);
                if set_belief(ctx, subject, Belief::Alive) {
                    ctx.mark("revive").about(subject);
                }
            }
        }
        if knew {
            ctx.knew_it();
        }
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        match order {
            Order::Tell(_) => Err(Problem::new("command", "Heartbeats cannot carry a value. Use inject without one.")),
            Order::Remove => Err(Problem::new("command", "This protocol does not support deletion.")),
            _ => Ok(()),
        }
    }

    fn order(&self, node: &mut Node, ctx: &mut Ctx<'_>, order: Order<'_>) {
        if order == Order::Inject {
            node.own.written += 1;
            let update = Update { subject: ctx.me, version: node.own.written };
            let from = NodeId::NOBODY;
            ctx.note(Note::Learned { update, held: node.own.written - 1, from, means: Means::Own });
        }
    }

    fn wire(&self, list: &List) -> Wire {
        let members = list.iter().filter(|count| count.beats > 0).count() as u32;
        let written = list.iter().filter(|count| count.beats > 0 && count.written > 0).count() as u32;
        Wire { kind: 0, payload: ENTRY * members + WRITTEN * written, tells: written > 0, opens: true, stream: false }
    }

    fn carries(&self, list: &List, update: Update) -> bool {
        list.get(update.subject.index()).is_some_and(|count| count.beats > 0 && count.written >= update.version)
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        let has = node.count(update.subject).written >= update.version;
        if has { Knowledge::Removed } else { Knowledge::Susceptible }
    }

    fn belief(&self, commons: &Views<Belief>, observer: NodeId, subject: NodeId) -> Belief {
        commons.get(observer, subject)
    }

    fn census<'a>(&self, commons: &'a Views<Belief>) -> Option<Cow<'a, Census>> {
        Some(Cow::Borrowed(commons.census()))
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Node) -> View {
        let written = (1..=self.nodes).map(NodeId::new).map(|of| (of, node.count(of).written));
        let written = written.filter(|(_, version)| *version > 0);
        let known = written.map(|(subject, version)| Known::new(Update { subject, version }, false)).collect();
        View { known, facts: crate::report::Fact::pairs(self.facts(node)) }
    }

    fn fingerprint(&self, node: &Node, hasher: &mut Fingerprint) {
        let add = |hasher: &mut Fingerprint, count: Count| {
            hasher.add(u64::from(count.beats) << 32 | u64::from(count.written));
        };
        add(hasher, node.own);
        for member in &node.members {
            add(hasher, member.heard);
            member.arrival_window.fingerprint(hasher);
        }
    }

    fn fingerprint_commons(&self, commons: &Views<Belief>, hasher: &mut Fingerprint) {
        commons.fingerprint(hasher);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Views<Belief>) -> usize {
        commons.size() + nodes.map(|node| node.members.len() * size_of::<Member>()).sum::<usize>()
    }
}

impl GossipedHeartbeats {
    /// Declares members dead whose counters have stalled, and forgets dead members after the cleanup wait.
    fn check_timeouts(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        for (index, member) in node.members.iter_mut().enumerate() {
            let subject = NodeId::at(index);
            let silence = member.arrival_window.silence(ctx.steady);
            match ctx.commons.get(ctx.me, subject) {
                _ if subject == node.me => {}
                Belief::Alive if self.is_too_long(member, ctx) => {
                    let now = ctx.steady;
                    let mark = ctx.mark("stuck").about(subject);
                    match self.detector {
                        Detector::Timeout(timeout) => mark.durations(silence, timeout),
                        Detector::Normal(threshold) => mark.numbers(member.arrival_window.normal(now), threshold),
                        Detector::Exponential(threshold) => {
                            mark.numbers(member.arrival_window.exponential(now), threshold)
                        }
                    };
                    member.silence_at_death = silence;
                    set_belief(ctx, subject, Belief::Dead);
                }
                Belief::Dead if silence > self.forget_after(member) => {
                    ctx.mark("forget").about(subject).durations(silence, self.forget_after(member));
                    member.heard.beats = 0;
                    set_belief(ctx, subject, Belief::Unknown);
                }
                _ => {}
            }
        }
    }

    /// Returns the silence after which a dead member is forgotten: the paper's T_cleanup.
    fn forget_after(&self, member: &Member) -> Duration {
        member.silence_at_death + Duration::from_micros((member.silence_at_death.micros() as f64 * self.cleanup) as u64)
    }

    fn is_too_long(&self, member: &Member, ctx: &Ctx<'_>) -> bool {
        match self.detector {
            Detector::Timeout(timeout) => member.arrival_window.silence(ctx.steady) > timeout,
            Detector::Normal(threshold) => member.arrival_window.normal(ctx.steady) > threshold,
            Detector::Exponential(threshold) => member.arrival_window.exponential(ctx.steady) > threshold,
        }
    }
}

impl Node {
    /// Returns the highest counters that this node has seen for `subject`.
    fn count(&self, subject: NodeId) -> Count {
        match subject {
            NodeId::NOBODY => Count::default(),
            subject if subject == self.me => self.own,
            subject => self.members.get(subject.index()).map_or(Count::default(), |member| member.heard),
        }
    }
}

/// Sets this node's status for `subject`. If the status changed, reports the change and returns `true`.
fn set_belief(ctx: &mut Ctx<'_>, subject: NodeId, belief: Belief) -> bool {
    let changes = ctx.commons.get(ctx.me, subject) != belief;
    if changes {
        ctx.commons.set(ctx.me, subject, belief);
        ctx.note(Note::Believes { subject, belief, source: NodeId::NOBODY });
    }
    changes
}

/// The maximum number of members whose counters the node inspector shows.
const SHOWN: usize = 50;

const KNOBS: &[Knob] = &[
    Knob {
        name: "detector",
        label: "Failure detector",
        help: "timeout: use a fixed timeout. normal and exponential: use phi accrual with that distribution of \
               heartbeat intervals. Normal suits direct heartbeats; exponential suits gossiped ones.",
        source: "timeout: van Renesse, Minsky, Hayden 1998; normal: Hayashibara et al. 2004; exponential: Cassandra (CASSANDRA-2597)",
        default: "timeout",
        kind: Kind::Choice(&["timeout", "normal", "exponential"]),
        group: "detector",
        live: true,
    },
    Knob {
        name: "timeout",
        label: "Timeout",
        help: "How long a node's counter can stay unchanged before the node is declared dead. Counters arrive \
               indirectly, so short timeouts cause false positives.",
        source: "25 s: with 20 members, 25 rounds give a one-in-a-million error rate (van Renesse et al. 1998, Figure \
                 8)",
        default: "25s",
        kind: Kind::Time(Duration::from_millis(1), Duration::from_secs(86_400)),
        group: "detector",
        live: true,
    },
    Knob {
        name: "phi-threshold",
        label: "Phi threshold",
        help: "The suspicion level φ at which a node is declared dead. At 1, the estimated chance of a false positive \
               is 1 in 10; at 8, it is 1 in 100 million.",
        source: "8: most lost messages no longer cause false positives (Hayashibara et al. 2004, Figure 8)",
        default: "8",
        kind: Kind::Int(1, 16),
        group: "detector",
        live: true,
    },
    Knob {
        name: "cleanup",
        label: "Cleanup wait",
        help: "How long a node remembers a dead member, as a multiple of the silence that caused the verdict. If it \
               forgets too soon, an old counter from a peer brings the member back.",
        source: "1: T_cleanup is twice T_fail, both counted from the last heartbeat (van Renesse et al. 1998)",
        default: "1",
        kind: Kind::Share(0.0, 100.0),
        group: "detector",
        live: true,
    },
];
