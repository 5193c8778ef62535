//! Replays the events that real nodes have reported, so that the page can show, rewind and share them like any other
//! run.
//!
//! The replay lags slightly behind the real nodes, and keeps causal order. A real message takes about 0.1 ms, but the
//! replay slows it down enough to be seen, and its receiver pauses until it arrives. A node that falls too far behind
//! stops waiting.

mod origins;
mod recording;
pub mod report;

use crate::belief::Census;
use crate::fingerprint::Fingerprint;
use crate::kit::views::Views;
use crate::knob::{Kind, Knob, Problem};
use crate::protocol;
use crate::protocol::{
    Alarm, Belief, Context, Deed, Info, Knowledge, Known, Means, MessageKind, Needs, NodeId, Note, Order, Protocol,
    Reporter, Start, Update, View, Wire,
};
use crate::report::Origin;
use crate::settings::{ABSENT, Settings};
use crate::time::{Duration, Instant};
use origins::Departures;
use recording::{Effect, Head, RecordedEvent, Recording, StateChange};
use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

/// How far a replayed node may fall behind the recording while it waits for a message.
const MAX_LAG: Duration = Duration::from_millis(600);
/// How often a node polls the recording, which may still be growing, for its next event.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// The command that records a node's first start, such as when a phone joins a class.
pub const JOINED: Deed = Deed {
    name: "joined",
    label: "Join",
    usage: "joined NODES [via NODE]",
    help: "Records that these real nodes started for the first time, and contacted the given node.",
    needs: Needs::Newcomers,
};

/// The protocol that replays a recording of real nodes.
#[derive(Clone, Debug)]
pub struct Recorded {
    recording: Rc<RefCell<Recording>>,
    head: Rc<Head>,
    nodes: u32,
}

/// The state of one replayed node.
#[derive(Clone, Debug, Default)]
pub struct Node {
    known: Vec<Update>,
    /// The number of updates that the node is spreading.
    hot: u32,
    /// The index of the node's next line in the recording.
    done: usize,
    /// The messages that have arrived but whose `hears` line has not been replayed yet, by sender and send time.
    arrived: BTreeSet<(NodeId, u64)>,
    /// The updates and status changes that the latest handler call reported, each with its cause.
    origins: Vec<(Note, Origin)>,
}

/// Storage shared by all replayed nodes.
#[derive(Clone, Debug, Default)]
#[doc(alias = "shared storage")]
pub struct Commons {
    views: Views<Belief>,
    /// The updates seen so far. The first node to report one counts as its writer, even if the real write came before
    /// the recording began.
    written: BTreeSet<Update>,
    departures: Departures,
}

/// A message, as its sender reported it.
#[derive(Clone, Debug)]
pub struct Message {
    sent: u64,
    kind: u8,
    bytes: u32,
    tells: Rc<[Update]>,
}

/// The timer that replays a node's next recorded event.
#[derive(Clone, Copy, Debug)]
pub struct Next;

type Ctx<'a> = Context<'a, Recorded>;

/// Returns whether `line` is a valid line of a recording.
pub fn is_line(line: &str) -> bool {
    Recording::default().read(line, Instant::ZERO).is_ok()
}

impl Protocol for Recorded {
    const INFO: Info = Info {
        name: "recorded",
        label: "Real nodes",
        help: "A recording of the events that real nodes reported.",
        knobs: KNOBS,
        messages: &[],
        deeds: &[JOINED],
        tells_crashes: true,
        ..Info::PLAIN
    };

    type Node = Node;
    type Message = Message;
    type Timer = Next;
    type Commons = Commons;

    fn new(settings: &Settings) -> Result<Self, Problem> {
        let mut recording = Recording::default();
        recording.read(&settings.program, Instant::ZERO)?;
        let head = recording.head().clone().into();
        Ok(Self { recording: Rc::new(recording.into()), head, nodes: settings.nodes })
    }

    fn recording(&self) -> Option<&dyn protocol::Recording> {
        Some(self)
    }

    fn messages(&self) -> Cow<'_, [MessageKind<'_>]> {
        let kinds = self.head.messages.iter();
        kinds.map(|(shape, name, label)| MessageKind { name, label, shape: *shape }).collect()
    }

    fn node(&self, _: NodeId) -> Node {
        Node::default()
    }

    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, _: Start) {
        ctx.commons.views.found(self.nodes, self.nodes, Belief::Unknown);
        node.done = self.recording.borrow().before(ctx.me, ctx.now);
        ctx.set_timer(Duration::ZERO, Next);
    }

    fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Commons) {
        *node = Node::default();
        commons.views.forget(me);
    }

    fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, _: Next) {
        let next = self.replay_due(node, ctx).unwrap_or(POLL_INTERVAL);
        ctx.set_timer(next.min(POLL_INTERVAL), Next);
    }

    fn alarm(&self, _: Next) -> Alarm<'_> {
        Alarm::once("recorded event")
    }

    fn message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, message: &Message) {
        match self.recording.borrow().effect(from, message.sent) {
            Effect::Useful if message.tells.is_empty() => ctx.learned_untraced(),
            Effect::Useful => message.tells.iter().for_each(|update| ctx.note(Note::Needed(*update))),
            Effect::Known => ctx.knew_it(),
            Effect::Refused => ctx.refuse(),
            Effect::Nothing => {}
        }
        node.arrived.insert((from, message.sent));
        self.replay_due(node, ctx);
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        // The only command of this protocol is `JOINED`.
        if matches!(order, Order::Do(_)) {
            return Ok(());
        }
        Err(Problem::new(
            "command",
            "A recording of real nodes cannot be changed. Start a new run to try something else.",
        ))
    }

    fn order(&self, _: &mut Node, _: &mut Ctx<'_>, _: Order<'_>) {}

    fn reconfigured(&self, _: &Settings) -> Result<Self, Problem> {
        Ok(self.clone())
    }

    fn wire(&self, message: &Message) -> Wire {
        let Message { kind, bytes, .. } = *message;
        Wire { kind, payload: bytes, tells: !message.tells.is_empty(), opens: true, stream: false }
    }

    fn carries(&self, message: &Message, update: Update) -> bool {
        message.tells.iter().any(|held| held.covers(update))
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        match node.known.iter().any(|known| known.covers(update)) {
            false => Knowledge::Susceptible,
            true if node.hot > 0 => Knowledge::Infective,
            true => Knowledge::Removed,
        }
    }

    fn spreading(&self, node: &Node) -> u32 {
        node.hot
    }

    fn belief(&self, commons: &Commons, observer: NodeId, subject: NodeId) -> Belief {
        commons.views.get(observer, subject)
    }

    fn census<'a>(&self, commons: &'a Commons) -> Option<Cow<'a, Census>> {
        self.head.believes.then(|| Cow::Borrowed(commons.views.census()))
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Node) -> View {
        let known = node.known.iter().map(|update| Known::new(*update, node.hot > 0));
        View { known: known.collect(), facts: Vec::new() }
    }

    fn fingerprint(&self, node: &Node, hasher: &mut Fingerprint) {
        hasher.add(u64::from(node.hot) << 32 | node.done as u64);
        for update in &node.known {
            hasher.add(u64::from(update.subject.number()) << 32 | u64::from(update.version));
        }
    }

    fn fingerprint_commons(&self, commons: &Commons, hasher: &mut Fingerprint) {
        commons.views.fingerprint(hasher);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Commons) -> usize {
        let written = commons.written.len() * size_of::<Update>();
        commons.views.size() + written + nodes.map(|node| node.known.len() * size_of::<Update>()).sum::<usize>()
    }
}

impl protocol::Recording for Recorded {
    fn append(&self, text: &str, played: Instant) -> Result<(), Problem> {
        // Nodes may already have looked up to `POLL_INTERVAL` ahead for events. Schedule the new lines after that, so
        // that replaying the recording later gives the same run.
        self.recording.borrow_mut().read(text, played + POLL_INTERVAL)
    }

    fn text(&self) -> String {
        self.recording.borrow().text().to_string()
    }

    fn is_absent(&self, node: NodeId) -> bool {
        self.head.absent.contains(&node)
    }
}

impl Recorded {
    /// Replays the node's lines that are due. Returns the time until its next line, or `None` if it has no more or is
    /// waiting for a message.
    fn replay_due(&self, node: &mut Node, ctx: &mut Ctx<'_>) -> Option<Duration> {
        let recording = self.recording.borrow();
        node.origins.clear();
        while let Some(line) = recording.line(ctx.me, node.done) {
            if line.at > ctx.now {
                return Some(line.at.since(ctx.now));
            }
            match &line.event {
                RecordedEvent::Hears { from, sent, notes } => {
                    if !node.arrived.remove(&(*from, *sent)) && ctx.now.since(line.at) < MAX_LAG {
                        return None;
                    }
                    let origin = match !notes.is_empty() && from.number() <= self.nodes && *from != ctx.me {
                        true => ctx.commons.departures.origin((*from, ctx.me, *sent), &recording, ctx.now),
                        false => Origin::Unknown,
                    };
                    self.apply_changes(node, ctx, *from, notes, origin);
                }
                RecordedEvent::Does(notes) => {
                    self.apply_changes(node, ctx, NodeId::NOBODY, notes, origins::of_own_event(notes))
                }
                RecordedEvent::Sends { to, sent, kind, bytes, tells } => {
                    let is_kind = usize::from(*kind) < self.head.messages.len();
                    if is_kind && to.number() <= self.nodes && *to != ctx.me {
                        ctx.commons.departures.add((ctx.me, *to, *sent), *kind, ctx.now);
                        ctx.send(*to, Message { sent: *sent, kind: *kind, bytes: *bytes, tells: tells.clone() });
                    }
                }
                RecordedEvent::Leaves => ctx.quit(),
            }
            node.done += 1;
        }
        None
    }

    fn apply_changes(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, words: &[StateChange], origin: Origin) {
        for word in words {
            match *word {
                StateChange::Learned(update, means) if update.subject.number() <= self.nodes => {
                    let means = if ctx.commons.written.insert(update) { Means::Own } else { means };
                    node.learn(ctx, update, from, means, origin);
                }
                StateChange::Spreads(true) => {
                    node.hot += 1;
                    ctx.note(Note::Spreading(true));
                }
                StateChange::Spreads(false) if node.hot > 0 => {
                    node.hot -= 1;
                    ctx.note(Note::Spreading(false));
                }
                StateChange::Believes(subject, belief, source)
                    if subject.number() <= self.nodes && ctx.commons.views.get(ctx.me, subject) != belief =>
                {
                    ctx.commons.views.set(ctx.me, subject, belief);
                    node.note(ctx, Note::Believes { subject, belief, source }, origin);
                }
                _ => {}
            }
        }
    }
}

impl Node {
    fn learn(&mut self, ctx: &mut Ctx<'_>, update: Update, from: NodeId, means: Means, origin: Origin) {
        let index = self.known.binary_search_by_key(&update.subject, |known| known.subject);
        let held = index.map_or(0, |index| self.known[index].version);
        if held >= update.version {
            return;
        }
        match index {
            Ok(index) => self.known[index] = update,
            Err(index) => self.known.insert(index, update),
        }
        let from = if means == Means::Own { NodeId::NOBODY } else { from };
        self.note(ctx, Note::Learned { update, held, from, means }, origin);
    }

    fn note(&mut self, ctx: &mut Ctx<'_>, note: Note, origin: Origin) {
        self.origins.push((note, origin));
        ctx.note(note);
    }
}

const KNOBS: &[Knob] = &[
    Knob {
        name: "latency",
        label: "Shown for",
        help: "How long each message is shown in flight. Real messages take a fraction of a millisecond.",
        source: "300 ms: slow enough to follow on screen",
        default: "300ms",
        kind: Kind::Latency(Duration::from_secs(10)),
        group: "network",
        live: false,
    },
    // In a classroom, phones join one at a time, so some nodes are absent at the start.
    ABSENT,
];
