//! Heartbeats that travel by gossip: each member counts, and passes on the highest counts that it has heard.
//!
//! ```text
//!   every interval     its own count + 1, then all counts ───▶ one random neighbour, which keeps the higher ones
//!   no higher count    for a timeout: dead, and no longer told; after the cleanup wait: forgotten
//! ```
//!
//! One message per node and interval, where heartbeats to everybody are n - 1 (van Renesse, Minsky, Hayden 1998). Who is dead is not yet
//! forgotten, because others may still tell the last count: it would seem new. After two timeouts nobody does.
//!
//! Instead of by a timeout, each node may judge by the rhythm in which it hears of another (Hayashibara et al. 2004). Who loses its disk
//! counts from 1 again, and is not believed until it is forgotten: that is what Cassandra has generations for.

mod listing;
mod report;

use crate::belief::Census;
use crate::fingerprint::Fingerprint;
use crate::kit::phi::Rhythm;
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

/// The protocol with its settings.
#[derive(Clone, Debug)]
pub struct Heartbeats {
    nodes: u32,
    interval: Duration,
    detector: Detector,
    /// The wait between a verdict and forgetting, as a multiple of the silence that caused the verdict.
    cleanup: f64,
}

/// What tells the dead from the silent.
#[derive(Clone, Copy, Debug)]
enum Detector {
    Timeout(Duration),
    /// φ, by the two formulas that go by that name.
    Normal(f64),
    Exponential(f64),
}

/// What one node holds.
#[derive(Clone, Debug)]
pub struct Node {
    me: NodeId,
    /// Its own counts: on disk.
    own: Count,
    members: Vec<Member>,
}

/// What travels of one member: how often its heart has beaten, and how many updates it has written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Count {
    beats: u32,
    written: u32,
}

/// What a node has of another.
#[derive(Clone, Copy, Debug, Default)]
struct Member {
    heard: Count,
    rhythm: Rhythm,
    /// After how long a silence it was taken for dead.
    patience: Duration,
}

/// All counts that somebody tells, by member: no beats of those that it does not tell of.
pub type List = Rc<[Count]>;

/// Time to tell, and to look who is silent.
#[derive(Clone, Copy, Debug)]
pub struct Turn;

/// What one node takes another for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Verdict(Belief);

impl From<Verdict> for Belief {
    fn from(Verdict(belief): Verdict) -> Self {
        belief
    }
}

impl From<Verdict> for u32 {
    fn from(verdict: Verdict) -> Self {
        verdict.0 as Self
    }
}

/// An address and a count: section 3 of the 1998 paper. The number of updates takes four more.
const ENTRY: u32 = 8;
const WRITTEN: u32 = 4;
/// Every message tells of everybody, and everybody has a list of all.
const MOST_NODES: u32 = 2_000;

type Ctx<'a> = Context<'a, Heartbeats>;

impl Protocol for Heartbeats {
    const INFO: Info = Info {
        name: "heartbeats",
        label: "Gossiped heartbeats",
        help: "Each node increments its heartbeat counter and gossips all the counters it knows. A node whose counter \
               stops increasing is declared dead.",
        knobs: KNOBS,
        messages: &[MessageKind { name: "counts", label: "heartbeat counters", shape: Shape::Push }],
        ticks_by_clock: true,
        ..Info::PLAIN
    };

    const MAIN_SETTINGS: &'static [&'static str] = &["nodes", "loss", "detector", "timeout"];

    type Node = Node;
    type Message = List;
    type Timer = Turn;
    type Commons = Views<Verdict>;

    fn new(settings: &Settings) -> Result<Self, Problem> {
        if settings.nodes > MOST_NODES {
            let message = format!("Gossiped heartbeats support up to {MOST_NODES} nodes, not {}.", settings.nodes);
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
        // Higher counts come by detours, some two intervals apart. By then also those who heard of a node less often than others have given it up.
        let by_rhythm = settings.time("interval") * (20 + 12 * u64::from(settings.int("phi-threshold")));
        Some(if settings.choice("detector") == "timeout" { settings.time("timeout") * 2 } else { by_rhythm })
    }

    fn node(&self, me: NodeId) -> Node {
        Node { me, own: Count::default(), members: Vec::new() }
    }

    /// It takes all for alive, until they have been silent for too long.
    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, _: Start) {
        ctx.commons.found(self.nodes, self.nodes, Verdict(Belief::Alive));
        // Counts come in turn or by detours: how much that strays is not known yet.
        let rhythm = Rhythm::new(ctx.steady, self.interval, self.interval);
        node.members = vec![Member { rhythm, ..Member::default() }; self.nodes as usize];
        for other in (1..=self.nodes).map(NodeId::new) {
            ctx.commons.set(ctx.me, other, Verdict(Belief::Alive));
        }
        ctx.commons.gather(ctx.me);
        ctx.tick(self.interval, Turn);
    }

    fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Views<Verdict>) {
        node.members.clear();
        commons.forget(me);
    }

    fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, _: Turn) {
        ctx.mark("beat").change(node.own.beats, node.own.beats + 1);
        node.own.beats += 1;
        self.look_who_is_silent(node, ctx);
        if let Some(peer) = ctx.choose(1).first() {
            let view = ctx.commons.seen_by(ctx.me);
            let told = node.members.iter().enumerate().map(|(place, member)| match NodeId::at(place) {
                subject if subject == node.me => node.own,
                subject if view(subject).0 == Belief::Alive => member.heard,
                _ => Count::default(),
            });
            let list = told.collect();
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
        for (place, (told, member)) in list.iter().zip(&mut node.members).enumerate() {
            let subject = NodeId::at(place);
            if subject == node.me || told.beats == 0 {
                continue;
            }
            let held = member.heard.written;
            if told.written > held {
                member.heard.written = told.written;
                let update = Update { subject, version: told.written };
                ctx.note(Note::Learned { update, held, from, means: Means::Rumor });
                ctx.note(Note::Needed(update));
            }
            knew |= told.written > 0 && told.written <= held;
            let is_higher = told.beats > member.heard.beats;
            ctx.mark("higher").holds(is_higher).about(subject).numbers(told.beats, member.heard.beats);
            if is_higher {
                member.heard.beats = told.beats;
                member.rhythm.beat(ctx.steady, Duration::LONGEST);
                if judge(ctx, subject, Belief::Alive) {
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
        let told = list.iter().filter(|count| count.beats > 0).count() as u32;
        let written = list.iter().filter(|count| count.beats > 0 && count.written > 0).count() as u32;
        Wire { kind: 0, payload: ENTRY * told + WRITTEN * written, tells: written > 0, opens: true, stream: false }
    }

    fn carries(&self, list: &List, update: Update) -> bool {
        list.get(update.subject.index()).is_some_and(|count| count.beats > 0 && count.written >= update.version)
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        let has = node.count(update.subject).written >= update.version;
        if has { Knowledge::Removed } else { Knowledge::Susceptible }
    }

    fn belief(&self, commons: &Views<Verdict>, observer: NodeId, subject: NodeId) -> Belief {
        commons.get(observer, subject).0
    }

    fn census<'a>(&self, commons: &'a Views<Verdict>) -> Option<Cow<'a, Census>> {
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

    fn fingerprint(&self, node: &Node, print: &mut Fingerprint) {
        let add = |print: &mut Fingerprint, count: Count| {
            print.add(u64::from(count.beats) << 32 | u64::from(count.written));
        };
        add(print, node.own);
        for member in &node.members {
            add(print, member.heard);
            member.rhythm.fingerprint(print);
        }
    }

    fn fingerprint_commons(&self, commons: &Views<Verdict>, print: &mut Fingerprint) {
        commons.fingerprint(print);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Views<Verdict>) -> usize {
        commons.size() + nodes.map(|node| node.members.len() * size_of::<Member>()).sum::<usize>()
    }
}

impl Heartbeats {
    /// Takes for dead whose count has stood still for too long, and forgets who has been dead for the cleanup wait.
    fn look_who_is_silent(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        for (place, member) in node.members.iter_mut().enumerate() {
            let subject = NodeId::at(place);
            let silence = member.rhythm.silence(ctx.steady);
            match ctx.commons.get(ctx.me, subject).0 {
                _ if subject == node.me => {}
                Belief::Alive if self.is_too_long(member, ctx) => {
                    let now = ctx.steady;
                    let mark = ctx.mark("stuck").about(subject);
                    match self.detector {
                        Detector::Timeout(timeout) => mark.durations(silence, timeout),
                        Detector::Normal(threshold) => mark.numbers(member.rhythm.normal(now), threshold),
                        Detector::Exponential(threshold) => mark.numbers(member.rhythm.exponential(now), threshold),
                    };
                    member.patience = silence;
                    judge(ctx, subject, Belief::Dead);
                }
                Belief::Dead if silence > self.forget_after(member) => {
                    ctx.mark("forget").about(subject).durations(silence, self.forget_after(member));
                    member.heard.beats = 0;
                    judge(ctx, subject, Belief::Unknown);
                }
                _ => {}
            }
        }
    }

    /// Returns the silence after which a dead member is forgotten: the paper's T_cleanup.
    fn forget_after(&self, member: &Member) -> Duration {
        member.patience + Duration::from_micros((member.patience.micros() as f64 * self.cleanup) as u64)
    }

    fn is_too_long(&self, member: &Member, ctx: &Ctx<'_>) -> bool {
        match self.detector {
            Detector::Timeout(timeout) => member.rhythm.silence(ctx.steady) > timeout,
            Detector::Normal(threshold) => member.rhythm.normal(ctx.steady) > threshold,
            Detector::Exponential(threshold) => member.rhythm.exponential(ctx.steady) > threshold,
        }
    }
}

impl Node {
    /// The highest counts that it has of anybody.
    fn count(&self, subject: NodeId) -> Count {
        match subject {
            NodeId::NOBODY => Count::default(),
            subject if subject == self.me => self.own,
            subject => self.members.get(subject.index()).map_or(Count::default(), |member| member.heard),
        }
    }
}

/// Changes what this node takes another for, and says so. Returns whether that is a change.
fn judge(ctx: &mut Ctx<'_>, subject: NodeId, belief: Belief) -> bool {
    let changes = ctx.commons.get(ctx.me, subject).0 != belief;
    if changes {
        ctx.commons.set(ctx.me, subject, Verdict(belief));
        ctx.note(Note::Believes { subject, belief, source: NodeId::NOBODY });
    }
    changes
}

/// Of how many members the inspector shows the counts.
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
