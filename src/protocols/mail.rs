//! Direct mail: the writer sends each update once to every neighbor.
//!
//! ```text
//!   writer     Mail(update) ───▶ each neighbor       no forwarding, no acknowledgment
//! ```
//!
//! This is fast and cheap, but an update is silently missed if a message is lost or a node is down. Anti-entropy can
//! run as a backup (see [`crate::kit::repair`]).
//!
//! Source: Demers et al. 1987, section 1.2.

mod listing;
mod report;

use super::replica::{Replica, Replicas};
use crate::fingerprint::Fingerprint;
use crate::kit::content::{Content, GRACE, MERGE, Payload};
use crate::kit::repair::{self, Exchange};
use crate::kit::table::{HEADER_BYTES, Keys, UpdateEntry, VALUE_BYTES, updates_bytes};
use crate::knob::{Knob, Problem, Zero};
use crate::protocol::{
    Alarm, Context, Info, Knowledge, Means, MessageKind, NodeId, Order, Portable, Protocol, Reporter, Shape, Silence,
    Start, Update, View, Wire,
};
use crate::settings::Settings;
use crate::time::Duration;
use serde::{Deserialize, Serialize};

/// The direct mail protocol and its settings.
#[derive(Clone, Debug)]
pub struct Mail {
    replicas: Replicas,
    repair_interval: Duration,
    repairing: bool,
    /// Whether nodes run the anti-entropy timer. Stays `true` once anti-entropy has been enabled.
    repair_armed: bool,
    value_bytes: u32,
}

/// A message of the direct mail protocol.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Message {
    /// An update, sent directly by its writer.
    Mail(UpdateEntry<Content>),
    /// An anti-entropy message.
    Repair(repair::Message<Content>),
}

/// The timers of a node.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// Starts an anti-entropy exchange.
    Repair,
    /// Purges expired tombstones.
    Purge,
}

impl Protocol for Mail {
    const INFO: Info = Info {
        name: "mail",
        label: "Direct mail",
        help: "The writer sends each update once to every neighbor. Receivers do not forward it (Demers et al. 1987).",
        knobs: KNOBS,
        messages: &[
            repair::MESSAGES[0],
            repair::MESSAGES[1],
            repair::MESSAGES[2],
            repair::MESSAGES[3],
            MessageKind { name: "mail", label: "update", shape: Shape::Push },
        ],
        ticks_by_clock: true,
        main_settings: &["nodes", "loss", "anti-entropy"],
        ..Info::PLAIN
    };

    const CAN_ADD_NODES: bool = true;

    type Node = Replica;
    type Message = Message;
    type Timer = Timer;
    type Commons = ();

    fn new(settings: &Settings) -> Result<Self, Problem> {
        let exchange = Exchange::new(settings, repair::MODE.name, Keys::ONE)?;
        Ok(Self {
            replicas: Replicas::new(settings, exchange, Keys::ONE, false),
            repair_interval: settings.time(repair::INTERVAL.name),
            repairing: settings.on(repair::SWITCH.name),
            repair_armed: settings.on(repair::SWITCH.name),
            value_bytes: settings.int(VALUE_BYTES.name),
        })
    }

    fn zero_meaning(_: &Settings, name: &str) -> Option<Zero> {
        (name == repair::BUDGET.name).then_some(Zero::NoLimit)
    }

    fn node(&self, _: NodeId) -> Replica {
        Replica::default()
    }

    fn reconfigured(&self, settings: &Settings) -> Result<Self, Problem> {
        let reconfigured = Self::new(settings)?;
        Ok(Self { repair_armed: reconfigured.repairing || self.repair_armed, ..reconfigured })
    }

    fn adapt(&self, before: &Self, _: &mut Replica, ctx: &mut Context<'_, Self>) {
        if self.repair_armed && !before.repair_armed {
            ctx.tick(self.repair_interval, Timer::Repair);
        }
    }

    fn start(&self, node: &mut Replica, ctx: &mut Context<'_, Self>, _: Start) {
        self.replicas.rearm(node, ctx, Timer::Purge);
        if self.repair_armed {
            ctx.tick(self.repair_interval, Timer::Repair);
        }
    }

    fn timer(&self, node: &mut Replica, ctx: &mut Context<'_, Self>, timer: Timer) {
        match timer {
            Timer::Repair => {
                if self.repairing
                    && let Some(peer) = ctx.choose(1).first()
                {
                    let message = self.replicas.exchange.open(&node.table, ctx.sync_round, ctx.dice);
                    ctx.mark("reconcile");
                    ctx.send(*peer, Message::Repair(message));
                }
                ctx.tick(self.repair_interval, Timer::Repair);
            }
            Timer::Purge => self.replicas.purge(node, ctx),
        }
    }

    fn alarm(&self, timer: Timer) -> Alarm<'_> {
        match timer {
            Timer::Repair if self.repairing => Alarm::turn("anti-entropy", self.repair_interval),
            Timer::Repair => Alarm::once("anti-entropy, if enabled"),
            Timer::Purge => Alarm::once("tombstone expiry"),
        }
    }

    fn message(&self, node: &mut Replica, ctx: &mut Context<'_, Self>, from: NodeId, message: &Message) {
        match message {
            Message::Mail(entry) => {
                self.replicas.receive(node, ctx, std::slice::from_ref(entry), (from, Means::Rumor), Timer::Purge)
            }
            Message::Repair(message) => {
                if let Some(answer) = self.replicas.compare(node, ctx, from, message, Timer::Purge) {
                    ctx.send(from, Message::Repair(answer));
                }
            }
        }
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        self.replicas.check(order)
    }

    fn next_merged_write(&self, me: NodeId, node: &Replica) -> Option<Update> {
        self.replicas.next_merged_write(me, node)
    }

    fn order(&self, node: &mut Replica, ctx: &mut Context<'_, Self>, order: Order<'_>) {
        if let Some(entry) = self.replicas.write(node, ctx, order, Timer::Purge) {
            for neighbour in ctx.topology.neighbours(ctx.me) {
                ctx.mark("mail");
                ctx.send(neighbour, Message::Mail(entry.clone()));
            }
        }
    }

    fn wire(&self, message: &Message) -> Wire {
        match message {
            Message::Mail(entry) => {
                let payload = HEADER_BYTES + updates_bytes(1, self.value_bytes) + entry.payload.bytes();
                Wire { kind: repair::MESSAGES.len() as u8, payload, tells: true, opens: true, stream: false }
            }
            Message::Repair(message) => self.replicas.wire(message),
        }
    }

    fn corrupted(&self, message: &Message) -> Option<Message> {
        match message {
            Message::Mail(entry) => Some(Message::Mail(entry.corrupted())),
            Message::Repair(message) => message.corrupted().map(Message::Repair),
        }
    }

    fn carries(&self, message: &Message, update: Update) -> bool {
        let entries = match message {
            Message::Mail(entry) => std::slice::from_ref(entry),
            Message::Repair(message) => message.updates(),
        };
        entries.iter().any(|entry| entry.update.covers(update))
    }

    fn knowledge(&self, node: &Replica, update: Update) -> Knowledge {
        if node.knows(update) { Knowledge::Removed } else { Knowledge::Susceptible }
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Replica) -> View {
        node.view(false)
    }

    fn silence(&self) -> Silence {
        Silence { comes: false, is_final: !self.repairing }
    }

    fn fingerprint(&self, node: &Replica, hasher: &mut Fingerprint) {
        node.fingerprint(hasher);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Self::Node>, (): &()) -> usize {
        nodes.map(|node| node.table.heap()).sum()
    }
}

impl Portable for Mail {
    fn is_plausible(&self, message: &Message, _: NodeId, nodes: u32) -> bool {
        match message {
            Message::Mail(entry) => entry.update.is_plausible(nodes),
            Message::Repair(message) => self.replicas.exchange.is_plausible(message, nodes),
        }
    }

    fn telling(&self, updates: Vec<Update>) -> Option<Message> {
        Some(Message::Repair(repair::Message::telling(updates)))
    }
}

const KNOBS: &[Knob] = &[
    repair::SWITCH,
    repair::INTERVAL,
    repair::MODE,
    repair::COMPARE,
    repair::BUDGET,
    repair::ORDER,
    repair::MERKLE_FANOUT,
    repair::MERKLE_DEPTH,
    MERGE,
    GRACE,
    VALUE_BYTES,
];
