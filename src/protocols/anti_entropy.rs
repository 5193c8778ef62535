//! Anti-entropy as a standalone protocol. It is slower than rumor mongering, but every reachable node eventually gets
//! every update.
//!
//! In each interval, a node compares its entries with one random neighbor; [`crate::kit::repair`] shows the messages.
//! With several keys per writer, updates can pile up instead of replacing each other, which is where Scuttlebutt's
//! budget and orders matter.
//!
//! Source: Demers et al. 1987, section 1.3 (“simple epidemics”); van Renesse et al. 2008.

mod listing;
mod report;

use super::replica::{Replica, Replicas};
use crate::fingerprint::Fingerprint;
use crate::kit::content::{Content, GRACE, MERGE};
use crate::kit::repair::{self, DIRECTIONS, Exchange};
use crate::kit::table::{Keys, UpdateEntry, VALUE_BYTES};
use crate::knob::{Kind, Knob, Problem, Zero};
use crate::protocol::{
    Alarm, Context, Info, Knowledge, NodeId, Order, Portable, Protocol, Reporter, Start, Update, View, Wire,
};
use crate::settings::Settings;
use crate::time::Duration;

/// The anti-entropy protocol and its settings.
#[derive(Clone, Debug)]
pub struct AntiEntropy {
    interval: Duration,
    replicas: Replicas,
    /// The number of writers whose keys every replica starts with, or 0 without preloading.
    preloaded: u32,
}

/// The timers of a node.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// Starts an exchange with a random neighbor.
    Turn,
    /// Purges expired tombstones.
    Purge,
}

/// The maximum number of preloaded rows across all replicas, which take about 300 MB.
const MAX_PRELOADED: u64 = 8_000_000;

impl Protocol for AntiEntropy {
    const INFO: Info = Info {
        name: "anti-entropy",
        label: "Anti-entropy",
        help: "Each node periodically compares its data with a random peer and repairs any differences (Demers et al. \
               1987).",
        knobs: KNOBS,
        messages: &repair::MESSAGES,
        ticks_by_clock: true,
        main_settings: &["nodes", "loss", "mode", "compare", "merge"],
        ..Info::PLAIN
    };

    const CAN_ADD_NODES: bool = true;

    type Node = Replica;
    type Message = repair::Message<Content>;
    type Timer = Timer;
    type Commons = ();

    fn new(settings: &Settings) -> Result<Self, Problem> {
        let keys = Keys(settings.int("keys"));
        let preloaded = if settings.on("preload") { settings.initial_nodes() } else { 0 };
        let rows = u64::from(preloaded) * u64::from(settings.nodes) * u64::from(keys.0);
        if rows > MAX_PRELOADED {
            let message = format!(
                "Cannot preload {preloaded} replicas with {} entries each. Use fewer nodes or keys.",
                rows / u64::from(preloaded)
            );
            return Err(Problem::new("preload", message));
        }
        let exchange = Exchange::new(settings, "mode", keys)?;
        let replicas = Replicas::new(settings, exchange, keys, true);
        Ok(Self { interval: settings.time("interval"), replicas, preloaded })
    }

    fn zero_meaning(_: &Settings, name: &str) -> Option<Zero> {
        (name == repair::BUDGET.name).then_some(Zero::NoLimit)
    }

    fn node(&self, _: NodeId) -> Replica {
        let mut replica = Replica::default();
        for writer in (1..=self.preloaded).map(NodeId::new) {
            for version in 1..=self.replicas.keys.0 {
                let entry = UpdateEntry { update: Update { subject: writer, version }, payload: Content::OLD };
                replica.table.store_if_newer(&entry, self.replicas.keys, 0, false);
            }
        }
        replica
    }

    fn wiped(&self, _: NodeId) -> Replica {
        Replica::default()
    }

    fn start(&self, node: &mut Replica, ctx: &mut Context<'_, Self>, _: Start) {
        self.replicas.rearm(node, ctx, Timer::Purge);
        ctx.tick(self.interval, Timer::Turn);
    }

    fn timer(&self, node: &mut Replica, ctx: &mut Context<'_, Self>, timer: Timer) {
        match timer {
            Timer::Turn => {
                if let Some(peer) = ctx.choose(1).first() {
                    let message = self.replicas.exchange.open(&node.table, ctx.sync_round, ctx.dice);
                    ctx.mark("reconcile");
                    ctx.send(*peer, message);
                }
                ctx.tick(self.interval, Timer::Turn);
            }
            Timer::Purge => self.replicas.purge(node, ctx),
        }
    }

    fn alarm(&self, timer: Timer) -> Alarm<'_> {
        match timer {
            Timer::Turn => Alarm::turn("anti-entropy", self.interval),
            Timer::Purge => Alarm::once("tombstone expiry"),
        }
    }

    fn message(&self, node: &mut Replica, ctx: &mut Context<'_, Self>, from: NodeId, message: &Self::Message) {
        if let Some(answer) = self.replicas.compare(node, ctx, from, message, Timer::Purge) {
            ctx.send(from, answer);
        }
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        self.replicas.check(order)
    }

    fn next_merged_write(&self, me: NodeId, node: &Replica) -> Option<Update> {
        self.replicas.next_merged_write(me, node)
    }

    fn order(&self, node: &mut Replica, ctx: &mut Context<'_, Self>, order: Order<'_>) {
        self.replicas.write(node, ctx, order, Timer::Purge);
    }

    fn wire(&self, message: &Self::Message) -> Wire {
        self.replicas.wire(message)
    }

    fn corrupted(&self, message: &Self::Message) -> Option<Self::Message> {
        message.corrupted()
    }

    fn carries(&self, message: &Self::Message, update: Update) -> bool {
        message.updates().iter().any(|entry| entry.update.covers(update))
    }

    fn knowledge(&self, node: &Replica, update: Update) -> Knowledge {
        if node.knows(update) { Knowledge::Infective } else { Knowledge::Susceptible }
    }

    fn spreading(&self, node: &Replica) -> u32 {
        node.learned()
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Replica) -> View {
        node.view(true)
    }

    fn fingerprint(&self, node: &Replica, hasher: &mut Fingerprint) {
        node.fingerprint(hasher);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Self::Node>, (): &()) -> usize {
        nodes.map(|node| node.table.heap()).sum()
    }
}

impl Portable for AntiEntropy {
    fn is_plausible(&self, message: &Self::Message, _: NodeId, nodes: u32) -> bool {
        self.replicas.exchange.is_plausible(message, nodes)
    }

    fn telling(&self, updates: Vec<Update>) -> Option<Self::Message> {
        Some(repair::Message::telling(updates))
    }
}

const KNOBS: &[Knob] = &[
    Knob {
        name: "mode",
        label: "Mode",
        help: "push: send updates. pull: request updates. push-pull: do both. Pull and push-pull reach the last nodes \
               much faster than push.",
        source: "Demers et al. 1987, section 1.3: push-pull repairs both nodes",
        default: "push-pull",
        kind: Kind::Choice(DIRECTIONS),
        group: "spread",
        live: true,
    },
    repair::COMPARE,
    repair::BUDGET,
    repair::ORDER,
    repair::MERKLE_FANOUT,
    repair::MERKLE_DEPTH,
    Knob {
        name: "keys",
        label: "Keys per writer",
        help: "The number of keys each node writes to in turn. With one key, each write replaces the previous one. \
               More keys make replicas larger.",
        source: "1: simulator default; van Renesse et al. 2008 use 64",
        default: "1",
        kind: Kind::Int(1, repair::MAX_KEYS),
        group: "state",
        live: false,
    },
    Knob {
        name: "preload",
        label: "Preload",
        help: "Starts every replica with all keys of all writers, so new updates are a small part of the data.",
        source: "false: nodes start empty",
        default: "false",
        kind: Kind::Switch,
        group: "state",
        live: false,
    },
    MERGE,
    GRACE,
    VALUE_BYTES,
];
