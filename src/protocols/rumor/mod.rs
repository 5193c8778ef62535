//! Rumor mongering: a node spreads each new ("hot") update to random peers until a stop rule applies.
//!
//! ```text
//!   push       Push(hot) ───▶        ◀─── Feedback
//!   pull       Request   ───▶        ◀─── Reply(hot)        Feedback ───▶
//!   push-pull  Exchange(hot) ───▶    ◀─── Reply(hot), Feedback    Feedback ───▶
//! ```
//!
//! `Feedback` is sent only if the stop rule uses it. Under a connection limit, a node that has accepted its quota of
//! contacts since its own last round replies `Busy`, and the caller may try another peer ("hunting").
//!
//! The rule itself begins at `gossip_round` in `spread.rs`.
//!
//! Source: Demers et al. 1987, *Epidemic algorithms for replicated database maintenance*, sections 1.3 and 1.4.
//! `tests/engine/papers/demers.rs` explains the assumptions that reproduce their tables: state is frozen at the start
//! of a cycle, and a useful contact resets the counter.

mod anti_entropy;
mod fast_path;
mod feedback;
mod knobs;
mod listing;
mod report;
mod spread;

use crate::fingerprint::Fingerprint;
use crate::kit::broadcast_queue::retransmit_limit;
use crate::kit::content::{self, Content, GRACE, Payload, Rule};
use crate::kit::repair::{self, Exchange};
use crate::kit::small_list::SmallList;
use crate::kit::table::{HEADER_BYTES, Keys, NAME_BYTES, Row, Table, UpdateEntry, Updates, VALUE_BYTES, updates_bytes};
use crate::knob::{Problem, Zero};
use crate::protocol::{
    Alarm, Context, FastPath, Info, Knowledge, Known, Means, MessageKind, NodeId, Order, Portable, Protocol, Reporter,
    Shape, Silence, Start, Update, View, Wire,
};
use crate::report::Direction;
use crate::settings::Settings;
use crate::time::Duration;
use serde::{Deserialize, Serialize};

/// The rumor mongering protocol and its settings, for updates with a payload of type `V`.
#[derive(Clone, Debug)]
pub struct RumorOf<V: Payload> {
    mode: Direction,
    fanout: u32,
    interval: Duration,
    stop: Stop,
    feedback: bool,
    reset: bool,
    limit: u32,
    hunt: u32,
    repair: Exchange,
    repair_interval: Duration,
    repairing: bool,
    /// Whether nodes run the anti-entropy timer. Stays `true` once anti-entropy has been enabled.
    repair_armed: bool,
    value_bytes: u32,
    rule: V::Rule,
    /// The configured merge rule. The type of `rule` depends on the payload `V`, but this field can be read for any
    /// `V`.
    merge: Option<Rule>,
    grace: Duration,
}

/// Rumor mongering in which updates carry only a version, and no payload.
pub type Rumor = RumorOf<()>;

/// The rule for when a node stops spreading an update.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Stop {
    Never,
    /// Stop after this many redundant contacts. Without feedback, every contact counts.
    Counter(u32),
    /// Stop with probability 1/k after each redundant contact. Without feedback, every contact counts.
    Coin(u32),
    /// Stop after sending the update this many times.
    Sends(u32),
    /// Stop after receiving the update this many times.
    Received(u32),
}

/// The state of one node.
#[derive(Clone, Debug)]
pub struct Node<V = ()> {
    table: Table<RumorState, V>,
    /// Incoming contacts since this node's last round, counted toward the connection limit.
    incoming_contacts: u16,
    /// How many more peers this node may try in this round after a `Busy` reply.
    hunts: u16,
    /// The number of local writes. Kept outside the table, so that purging a tombstone does not reset the version.
    writes: u32,
}

impl<V> Default for Node<V> {
    fn default() -> Self {
        Self { table: Table::default(), incoming_contacts: 0, hunts: 0, writes: 0 }
    }
}

/// Per-rumor state: whether the node is spreading an update, and its progress toward the stop rule.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RumorState {
    hot: bool,
    count: u16,
    /// Feedback on this node's replies since its last round, as the flags [`WANTED`] and [`UNWANTED`].
    feedback: u8,
}

const WANTED: u8 = 1;
const UNWANTED: u8 = 2;

/// The initial state of an update that the node will spread.
const HOT: RumorState = RumorState { hot: true, count: 0, feedback: 0 };
/// The state of an update that the node stores without spreading it.
const COLD: RumorState = RumorState { hot: false, ..HOT };

/// A rumor mongering message.
///
/// The tag is a full word because a one-byte tag causes a store-forwarding stall when the message is copied.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[repr(u64)]
pub enum Message<V = ()> {
    /// Pushes the sender's hot updates.
    Push(Updates<V>),
    /// Requests the receiver's hot updates.
    Request,
    /// Pushes the sender's hot updates and requests the receiver's.
    Exchange(Updates<V>),
    /// Answers a `Request` or an `Exchange` with the sender's hot updates.
    Reply(Updates<V>),
    /// Reports which of the received updates were new. `asked` is `true` if they arrived in a `Reply`.
    Feedback { feedback: SmallList<UpdateFeedback>, asked: bool },
    /// Rejects a contact because the sender has reached its connection limit.
    Busy,
    /// An anti-entropy message.
    Repair(repair::Message<V>),
}

/// Feedback on one update: whether it was new to the receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UpdateFeedback {
    update: Update,
    needed: bool,
}

/// The timers of a node.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// Starts a gossip round.
    Turn,
    /// Starts an anti-entropy exchange.
    Repair,
    /// Purges expired tombstones.
    Purge,
}

impl<V: Payload> Protocol for RumorOf<V> {
    const INFO: Info = Info {
        name: "rumor",
        label: "Rumor mongering",
        help: "Nodes forward each new update to random peers until a stop rule applies (Demers et al. 1987).",
        knobs: knobs::KNOBS,
        messages: &[
            MessageKind { name: "push", label: "push", shape: Shape::Push },
            MessageKind { name: "request", label: "pull", shape: Shape::Request },
            MessageKind { name: "exchange", label: "push-pull", shape: Shape::Exchange },
            MessageKind { name: "reply", label: "reply", shape: Shape::Reply },
            MessageKind { name: "feedback", label: "feedback", shape: Shape::Probe },
            MessageKind { name: "busy", label: "busy", shape: Shape::Probe },
            repair::MESSAGES[0],
            repair::MESSAGES[1],
            repair::MESSAGES[2],
            repair::MESSAGES[3],
        ],
        ticks_by_clock: true,
        main_settings: &["nodes", "fanout", "loss", "mode", "topology"],
        ..Info::PLAIN
    };

    const CAN_ADD_NODES: bool = true;

    type Node = Node<V>;
    type Message = Message<V>;
    type Timer = Timer;
    type Commons = ();

    fn new(settings: &Settings) -> Result<Self, Problem> {
        let fanout = settings.int("fanout");
        let max_fanout = settings.nodes - 1;
        if fanout > max_fanout.max(1) {
            let message = format!("Fanout must be from 1 to {max_fanout} with {} nodes, not {fanout}.", settings.nodes);
            return Err(Problem::new("fanout", message));
        }
        Ok(Self {
            mode: Direction::new(settings, "mode"),
            fanout,
            interval: settings.time("interval"),
            stop: Stop::new(settings),
            feedback: settings.on("feedback"),
            reset: settings.on("reset"),
            limit: settings.int("limit"),
            hunt: settings.int("hunt"),
            repair: Exchange::new(settings, repair::MODE.name, Keys::ONE)?,
            repair_interval: settings.time(repair::INTERVAL.name),
            repairing: settings.on(repair::SWITCH.name),
            repair_armed: settings.on(repair::SWITCH.name),
            value_bytes: settings.int(VALUE_BYTES.name),
            rule: V::rule(settings),
            merge: Content::rule(settings),
            grace: settings.time(GRACE.name),
        })
    }

    fn zero_meaning(_: &Settings, name: &str) -> Option<Zero> {
        (name == "limit" || name == repair::BUDGET.name).then_some(Zero::NoLimit)
    }

    fn node(&self, _: NodeId) -> Node<V> {
        Node::default()
    }

    fn reconfigured(&self, settings: &Settings) -> Result<Self, Problem> {
        let reconfigured = Self::new(settings)?;
        Ok(Self { repair_armed: reconfigured.repairing || self.repair_armed, ..reconfigured })
    }

    fn adapt(&self, before: &Self, _: &mut Node<V>, ctx: &mut Context<'_, Self>) {
        if self.repair_armed && !before.repair_armed {
            ctx.tick(self.repair_interval, Timer::Repair);
        }
    }

    fn start(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>, how: Start) {
        if how == Start::Recovered && self.stop != Stop::Never {
            ctx.mark("restart");
            // The hot flags are not persisted, so a restarted node stops spreading its updates.
            for row in node.table.rows_mut().iter_mut().filter(|row| row.state.hot) {
                spread::stop_spreading(row, ctx);
            }
        }
        let deleted = node.table.rows().iter().filter_map(|row| row.payload.deleted_at());
        deleted.for_each(|at| self.schedule_purge(ctx, at));
        ctx.tick(self.interval, Timer::Turn);
        if self.repair_armed {
            ctx.tick(self.repair_interval, Timer::Repair);
        }
    }

    #[inline(always)]
    fn timer(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>, timer: Timer) {
        match timer {
            Timer::Turn => {
                self.gossip_round(node, ctx);
                ctx.tick(self.interval, Timer::Turn);
            }
            Timer::Repair => {
                if self.repairing
                    && let Some(peer) = ctx.choose(1).first()
                {
                    let message = self.repair.open(&node.table, ctx.sync_round, ctx.dice);
                    ctx.mark("reconcile");
                    ctx.send(*peer, Message::Repair(message));
                }
                ctx.tick(self.repair_interval, Timer::Repair);
            }
            Timer::Purge => self.purge(node, ctx),
        }
    }

    fn alarm(&self, timer: Timer) -> Alarm<'_> {
        match timer {
            Timer::Turn => Alarm::turn("gossip", self.interval),
            Timer::Repair => Alarm::once("anti-entropy, if enabled"),
            Timer::Purge => Alarm::once("tombstone expiry"),
        }
    }

    #[inline]
    fn message(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>, from: NodeId, message: &Message<V>) {
        if message.opens_contact() && !self.admits(node) {
            ctx.refuse();
            ctx.send(from, Message::Busy);
            return;
        }
        match message {
            Message::Push(updates) => self.receive(node, ctx, from, updates, false),
            Message::Request => self.reply(node, ctx, from),
            Message::Exchange(updates) => {
                self.reply(node, ctx, from);
                self.receive(node, ctx, from, updates, false);
            }
            Message::Reply(updates) => self.receive(node, ctx, from, updates, true),
            Message::Feedback { feedback, asked } => self.handle_feedback(node, ctx, feedback, *asked),
            Message::Busy => self.hunt(node, ctx),
            Message::Repair(message) => self.compare(node, ctx, from, message),
        }
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        content::check(self.merge, order)
    }

    fn next_merged_write(&self, me: NodeId, node: &Node<V>) -> Option<Update> {
        self.merge.map(|_| node.table.next_write(me, node.writes))
    }

    fn order(&self, node: &mut Node<V>, ctx: &mut Context<'_, Self>, order: Order<'_>) {
        if let Some(entry) = node.table.write(self.rule, order, ctx.me, node.writes, ctx.now) {
            if entry.update.subject == ctx.me {
                node.writes = entry.update.version;
            }
            self.learn(node, ctx, &entry, NodeId::NOBODY, Means::Own);
        } else if order == Order::Remove {
            ctx.reply(content::NOTHING_TO_DELETE);
        }
    }

    #[inline(always)]
    fn wire(&self, message: &Message<V>) -> Wire {
        let entries = message.updates();
        let named = match message {
            Message::Feedback { feedback, .. } => feedback.len() as u32,
            _ => 0,
        };
        let content = entries.iter().map(|entry| entry.payload.bytes()).sum::<u32>();
        let plain = HEADER_BYTES + updates_bytes(entries.len() as u32, self.value_bytes) + content + named * NAME_BYTES;
        let (kind, payload) = match message {
            Message::Push(_) => (0, plain),
            Message::Request => (1, plain),
            Message::Exchange(_) => (2, plain),
            Message::Reply(_) => (3, plain),
            Message::Feedback { .. } => (4, plain),
            Message::Busy => (5, plain),
            Message::Repair(message) => (6 + message.kind(), self.repair.bytes(message)),
        };
        Wire {
            kind,
            payload,
            tells: !entries.is_empty(),
            opens: message.opens_contact() || matches!(message, Message::Repair(m) if m.opens()),
            stream: false,
        }
    }

    fn corrupted(&self, message: &Message<V>) -> Option<Message<V>> {
        let corrupted: Updates<V> = message.updates().iter().map(UpdateEntry::corrupted).collect();
        match message {
            Message::Push(_) => Some(Message::Push(corrupted)),
            Message::Exchange(_) => Some(Message::Exchange(corrupted)),
            Message::Reply(_) => Some(Message::Reply(corrupted)),
            _ => None,
        }
    }

    #[inline(always)]
    fn carries(&self, message: &Message<V>, update: Update) -> bool {
        message.updates().iter().any(|entry| entry.update.covers(update))
    }

    #[inline(always)]
    fn is_skippable(&self, message: &Message<V>) -> bool {
        let counts = self.limit > 0 || self.uses_feedback() || matches!(self.stop, Stop::Received(_));
        // Only updates without a payload qualify. With payloads, a node can purge a tombstone and later learn the
        // update again, so even a duplicate must reach the handler.
        size_of::<V>() == 0 && !counts && matches!(message, Message::Push(_) | Message::Reply(_))
    }

    fn knowledge(&self, node: &Node<V>, update: Update) -> Knowledge {
        match node.table.row(update.subject) {
            Some(row) if row.update.version < update.version => Knowledge::Susceptible,
            Some(row) if row.state.hot => Knowledge::Infective,
            Some(_) => Knowledge::Removed,
            None => Knowledge::Susceptible,
        }
    }

    fn spreading(&self, node: &Node<V>) -> u32 {
        node.table.rows().iter().filter(|row| row.state.hot).count() as u32
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Node<V>) -> View {
        let known = |row: &Row<RumorState, V>| {
            let left = match self.stop {
                Stop::Sends(_) | Stop::Counter(_) | Stop::Received(_) if !row.state.hot => Some(0),
                Stop::Sends(limit) | Stop::Counter(limit) | Stop::Received(limit) => {
                    Some(limit.saturating_sub(u32::from(row.state.count)))
                }
                Stop::Never | Stop::Coin(_) => None,
            };
            Known { left, ..Known::new(row.update, row.state.hot) }
        };
        let facts = crate::report::Fact::pairs(self.facts(node));
        View { known: node.table.rows().iter().map(known).collect(), facts }
    }

    fn silence(&self) -> Silence {
        Silence { comes: self.stop != Stop::Never, is_final: !self.repairing }
    }

    fn fast_path(settings: &Settings) -> Option<Box<dyn FastPath>> {
        if size_of::<V>() == 0 { fast_path::of(Rumor::new(settings).ok()?, settings) } else { None }
    }

    fn fingerprint(&self, node: &Node<V>, hasher: &mut Fingerprint) {
        node.table.fingerprint(hasher, |RumorState { hot, count, feedback }| {
            let [low, high] = count.to_le_bytes().map(u64::from);
            low | u64::from(*hot) << 8 | u64::from(*feedback) << 9 | high << 11
        });
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Self::Node>, (): &()) -> usize {
        nodes.map(|node| node.table.heap()).sum()
    }
}

impl Portable for Rumor {
    fn is_plausible(&self, message: &Message, _: NodeId, nodes: u32) -> bool {
        match message {
            Message::Push(updates) | Message::Exchange(updates) | Message::Reply(updates) => {
                updates.iter().all(|entry| entry.update.is_plausible(nodes))
            }
            Message::Feedback { feedback, .. } => feedback.iter().all(|item| item.update.is_plausible(nodes)),
            Message::Request | Message::Busy => true,
            Message::Repair(message) => self.repair.is_plausible(message, nodes),
        }
    }

    fn telling(&self, updates: Vec<Update>) -> Option<Message> {
        Some(Message::Push(updates.into_iter().map(UpdateEntry::from).collect()))
    }
}

/// Returns `true` if updates need a payload, because the merge rule or the repair order uses more than the version.
pub fn needs_contents(settings: &Settings) -> bool {
    Content::rule(settings).is_some() || repair::needs_times(settings)
}

impl Rumor {
    /// Returns the two states that a node can have on the fast path: without, and with, the first update of `writer`.
    fn plain_nodes(&self, writer: NodeId) -> (Node, Node) {
        let mut knowing = Node::default();
        knowing.table.store_if_newer(&UpdateEntry::from(Update { subject: writer, version: 1 }), Keys::ONE, 0, HOT);
        (Node::default(), knowing)
    }

    /// Returns the kind and size of an `Exchange` message that carries `count` updates.
    fn wire_of(&self, count: u32) -> Wire {
        let update = UpdateEntry::from(Update::default());
        self.wire(&Message::Exchange((0..count).map(|_| update).collect()))
    }
}

impl<V> Message<V> {
    /// Returns the updates that this message carries.
    #[inline(always)]
    pub fn updates(&self) -> &[UpdateEntry<V>] {
        match self {
            Self::Push(updates) | Self::Exchange(updates) | Self::Reply(updates) => updates,
            Self::Repair(message) => message.updates(),
            Self::Request | Self::Feedback { .. } | Self::Busy => &[],
        }
    }

    fn opens_contact(&self) -> bool {
        matches!(self, Self::Push(_) | Self::Request | Self::Exchange(_))
    }
}

impl Stop {
    fn new(settings: &Settings) -> Self {
        let k = settings.int("k");
        match settings.choice("stop") {
            "never" => Self::Never,
            "counter" => Self::Counter(k),
            "coin" => Self::Coin(k),
            "sends" => Self::Sends(k),
            "heard" => Self::Received(k),
            _ => Self::Sends(retransmit_limit(k, settings.nodes)),
        }
    }
}
