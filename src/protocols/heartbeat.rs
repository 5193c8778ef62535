//! All-to-all heartbeats, sent directly to every neighbor. For gossiped ones, see [`heartbeats`](super::heartbeats).
//!
//! This is the simplest failure detector: a node that is silent for too long is declared dead.
//!
//! ```text
//!   every interval     Heartbeat ───▶ each neighbor
//!   silence > timeout  dead           a later heartbeat revives the node
//! ```
//!
//! Each node decides on its own, without agreement or a second probe. A run of lost heartbeats causes a false positive,
//! and each of n nodes sends n - 1 messages per interval. SWIM was designed to avoid these problems (Das, Gupta,
//! Motivala 2002, section 2), and van Renesse, Minsky and Hayden 1998 replace this scheme with gossip. A heartbeat also
//! carries its sender's latest update.

mod listing;
mod report;

use crate::belief::Census;
use crate::fingerprint::Fingerprint;
use crate::kit::views::Views;
use crate::knob::{Kind, Knob, Problem};
use crate::protocol::{
    Alarm, Belief, Context, Info, Knowledge, Known, Means, MessageKind, NodeId, Note, Order, Portable, Protocol,
    Reporter, Shape, Start, Update, View, Wire,
};
use crate::settings::Settings;
use crate::time::{Duration, Instant};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;

/// The all-to-all heartbeat protocol and its settings.
#[derive(Clone, Debug)]
pub struct AllToAllHeartbeats {
    nodes: u32,
    interval: Duration,
    timeout: Duration,
}

/// The state of one node.
#[derive(Clone, Debug, Default)]
pub struct Node {
    me: NodeId,
    /// The last heartbeat from each node that sends to this one, sorted by node ID.
    heard: Vec<LastHeartbeat>,
    /// The number of updates that this node has written.
    written: u32,
}

/// The last heartbeat received from a neighbor.
#[derive(Clone, Copy, Debug)]
struct LastHeartbeat {
    from: NodeId,
    at: Instant,
    written: u32,
}

/// A heartbeat, with its sender and the number of updates that the sender has written.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Beat {
    sender: NodeId,
    written: u32,
}

/// The timer that makes a node send heartbeats and check for timeouts.
#[derive(Clone, Copy, Debug)]
pub struct Turn;

/// Bytes of a heartbeat on the wire: the sender's ID and its update count.
const BYTES: u32 = 8;
/// The maximum cluster size. At this size, all-to-all heartbeats already take millions of messages per interval.
const MAX_NODES: u32 = 2_000;

type Ctx<'a> = Context<'a, AllToAllHeartbeats>;

impl Protocol for AllToAllHeartbeats {
    const INFO: Info = Info {
        name: "heartbeat",
        label: "All-to-all heartbeats",
        help: "Every node sends heartbeats to all its neighbors. A node that stays silent for too long is declared \
               dead.",
        knobs: KNOBS,
        messages: &[MessageKind { name: "heartbeat", label: "heartbeat", shape: Shape::Probe }],
        ticks_by_clock: true,
        main_settings: &["nodes", "loss", "timeout", "interval"],
        ..Info::PLAIN
    };

    type Node = Node;
    type Message = Beat;
    type Timer = Turn;
    type Commons = Views<Belief>;

    fn new(settings: &Settings) -> Result<Self, Problem> {
        if settings.nodes > MAX_NODES {
            let message = format!("All-to-all heartbeats support up to {MAX_NODES} nodes, not {}.", settings.nodes);
            return Err(Problem::new("nodes", message));
        }
        let (interval, timeout) = (settings.time("interval"), settings.time("timeout"));
        Ok(Self { nodes: settings.nodes, interval, timeout })
    }

    fn node(&self, me: NodeId) -> Node {
        Node { me, ..Node::default() }
    }

    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, _: Start) {
        ctx.commons.found(self.nodes, self.nodes, Belief::Alive);
        let now = ctx.steady;
        let heard = |from| LastHeartbeat { from, at: now, written: 0 };
        // A real node knows only its own neighbor list, so it assumes that links are symmetric.
        let sends_here = |peer: &NodeId| match ctx.is_simulated() {
            true => ctx.topology.has_link(*peer, ctx.me),
            false => ctx.topology.has_link(ctx.me, *peer),
        };
        node.heard = (1..=self.nodes).map(NodeId::new).filter(sends_here).map(heard).collect();
        node.heard.shrink_to_fit();
        for other in (1..=self.nodes).map(NodeId::new) {
            ctx.commons.set(ctx.me, other, Belief::Alive);
        }
        ctx.commons.gather(ctx.me);
        ctx.tick(self.interval, Turn);
    }

    fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Views<Belief>) {
        node.heard.clear();
        commons.forget(me);
    }

    fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, _: Turn) {
        for peer in ctx.topology.neighbours(ctx.me) {
            ctx.mark("beat");
            ctx.send(peer, Beat { sender: ctx.me, written: node.written });
        }
        for heard in &node.heard {
            let silence = ctx.steady.since(heard.at);
            if silence > self.timeout && set_belief(ctx, heard.from, Belief::Dead) {
                ctx.mark("silent").about(heard.from).durations(silence, self.timeout);
            }
        }
        ctx.tick(self.interval, Turn);
    }

    fn alarm(&self, Turn: Turn) -> Alarm<'_> {
        Alarm::turn("heartbeat", self.interval)
    }

    fn message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, beat: &Beat) {
        let Ok(index) = node.index_of(from) else { return };
        let heard = &mut node.heard[index];
        ctx.mark("heard");
        heard.at = ctx.steady;
        let held = heard.written;
        heard.written = held.max(beat.written);
        if beat.written > held {
            let update = Update { subject: from, version: beat.written };
            ctx.note(Note::Learned { update, held, from, means: Means::Rumor });
            ctx.note(Note::Needed(update));
        } else if beat.written > 0 {
            ctx.knew_it();
        }
        if set_belief(ctx, from, Belief::Alive) {
            ctx.mark("revive").about(from);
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
            node.written += 1;
            let update = Update { subject: ctx.me, version: node.written };
            let from = NodeId::NOBODY;
            ctx.note(Note::Learned { update, held: node.written - 1, from, means: Means::Own });
        }
    }

    fn wire(&self, beat: &Beat) -> Wire {
        Wire { kind: 0, payload: BYTES, tells: beat.written > 0, opens: true, stream: false }
    }

    fn carries(&self, beat: &Beat, update: Update) -> bool {
        beat.sender == update.subject && beat.written >= update.version
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        let written = match node.index_of(update.subject) {
            Ok(index) => node.heard[index].written,
            Err(_) if node.me == update.subject => node.written,
            Err(_) => 0,
        };
        if written >= update.version { Knowledge::Removed } else { Knowledge::Susceptible }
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
        let known = |subject, version| Known::new(Update { subject, version }, false);
        let own = (node.written > 0).then(|| known(node.me, node.written));
        let others = node.heard.iter().filter(|heard| heard.written > 0).map(|heard| known(heard.from, heard.written));
        View { known: others.chain(own).collect(), ..View::default() }
    }

    fn fingerprint(&self, node: &Node, hasher: &mut Fingerprint) {
        hasher.add(u64::from(node.written));
        for heard in &node.heard {
            hasher.add(heard.at.micros() ^ u64::from(heard.written) << 48);
        }
    }

    fn fingerprint_commons(&self, commons: &Views<Belief>, hasher: &mut Fingerprint) {
        commons.fingerprint(hasher);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Views<Belief>) -> usize {
        commons.size() + nodes.map(|node| node.heard.len() * size_of::<LastHeartbeat>()).sum::<usize>()
    }
}

impl Portable for AllToAllHeartbeats {
    fn is_plausible(&self, beat: &Beat, _: NodeId, nodes: u32) -> bool {
        beat.sender.number() <= nodes && beat.written < Update::CORRUPT_BIT
    }

    fn recall(&self, node: &mut Node, writes: u32) {
        node.written = writes;
    }
}

impl Node {
    fn index_of(&self, neighbour: NodeId) -> Result<usize, usize> {
        self.heard.binary_search_by_key(&neighbour, |heard| heard.from)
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

const KNOBS: &[Knob] = &[Knob {
    name: "timeout",
    label: "Timeout",
    help: "How long a node can be silent before it is declared dead. Shorter timeouts detect crashes sooner but cause \
           more false positives.",
    source: "5 s: five heartbeats; simulator default",
    default: "5s",
    kind: Kind::Time(Duration::from_millis(1), Duration::from_secs(86_400)),
    group: "detector",
    live: true,
}];
