//! A central server (the master) that every node polls. This is the baseline for comparisons with gossip.
//!
//! ```text
//!   every node   Poll(tag)     ───▶ master    every interval
//!   master       Answer(all)   ───▶ node      or “unchanged”, if the tags agree
//!   a writer     Write(update) ───▶ master    at once, then every interval until an answer confirms it
//! ```
//!
//! Node 1 is the master, regardless of the topology. It handles every node's polls, and no update spreads while it is
//! down. The tag is a hash of the table, like the ETag in HTTP's conditional GET (RFC 9110, section 13.1.2:
//! `If-None-Match`). If the master loses its disk, writers see that its answers lack their updates, and resend them.

mod listing;
mod report;

use crate::dice::mix;
use crate::fingerprint::Fingerprint;
use crate::kit::table::{HEADER_BYTES, Keys, Row, Table, UpdateEntry, Updates, VALUE_BYTES, updates_bytes};
use crate::knob::{Knob, Problem};
use crate::protocol::{
    Alarm, Context, Group, Info, Knowledge, Known, Means, MessageKind, NodeId, Note, Order, Portable, Protocol,
    Reporter, Shape, Start, TopologyUse, Update, View, Wire,
};
use crate::settings::Settings;
use crate::time::Duration;
use serde::{Deserialize, Serialize};

/// The server that all other nodes poll.
pub const MASTER: NodeId = NodeId::new(1);

/// Bytes of a tag on the wire.
const TAG_BYTES: u32 = 8;

/// The central server protocol and its settings.
#[derive(Clone, Debug)]
pub struct Central {
    interval: Duration,
    value_bytes: u32,
}

/// The state of one node.
///
/// A row's state is `true` while this node is responsible for spreading it. That holds for all of the master's rows,
/// and for another node's own writes until the master has them.
#[derive(Clone, Debug)]
pub struct Node {
    table: Table<bool>,
    is_master: bool,
}

/// A message between a node and the master.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Message {
    /// Asks the master for updates. Carries the tag (hash) of the sender's table.
    Poll(u64),
    /// Answers a poll with the master's entire table.
    Answer(Updates),
    /// Answers a poll whose tag matches the master's table.
    Unchanged,
    /// Sends a write to the master.
    Write(UpdateEntry),
}

/// The timer that makes a node poll the master.
#[derive(Clone, Copy, Debug)]
pub struct Turn;

impl Protocol for Central {
    const INFO: Info = Info {
        name: "central",
        label: "Central server",
        help: "Every node polls node 1 for updates and sends its writes there. Node 1 is a single point of failure.",
        knobs: KNOBS,
        messages: &[
            MessageKind { name: "poll", label: "poll", shape: Shape::Request },
            MessageKind { name: "answer", label: "full state", shape: Shape::Reply },
            MessageKind { name: "unchanged", label: "not modified", shape: Shape::Probe },
            MessageKind { name: "write", label: "write", shape: Shape::Push },
        ],
        ticks_by_clock: true,
        groups: &[Group { name: "master", label: "server" }, Group { name: "other", label: "polls the server" }],
        topology: TopologyUse::Refused,
        main_settings: &["nodes", "loss", "interval"],
        ..Info::PLAIN
    };

    const CAN_ADD_NODES: bool = true;

    type Node = Node;
    type Message = Message;
    type Timer = Turn;
    type Commons = ();

    fn new(settings: &Settings) -> Result<Self, Problem> {
        Ok(Self { interval: settings.time("interval"), value_bytes: settings.int("value-bytes") })
    }

    fn node(&self, me: NodeId) -> Node {
        Node { table: Table::default(), is_master: me == MASTER }
    }

    fn start(&self, node: &mut Node, ctx: &mut Context<'_, Self>, _: Start) {
        if !node.is_master {
            ctx.tick(self.interval, Turn);
        }
    }

    fn timer(&self, node: &mut Node, ctx: &mut Context<'_, Self>, Turn: Turn) {
        for row in node.table.rows().iter().filter(|row| row.state) {
            ctx.mark("write");
            ctx.send(MASTER, Message::Write(row.entry()));
        }
        ctx.mark("poll");
        ctx.send(MASTER, Message::Poll(tag(node.table.all(ctx.sync_round))));
        ctx.tick(self.interval, Turn);
    }

    fn alarm(&self, Turn: Turn) -> Alarm<'_> {
        Alarm::turn("poll", self.interval)
    }

    fn message(&self, node: &mut Node, ctx: &mut Context<'_, Self>, from: NodeId, message: &Message) {
        match message {
            Message::Poll(theirs) => {
                let all = node.table.all(ctx.sync_round);
                let same = tag(all.clone()) == *theirs;
                ctx.mark(if same { "unchanged" } else { "answer" });
                ctx.send(from, if same { Message::Unchanged } else { Message::Answer(all.map(Row::entry).collect()) });
            }
            Message::Answer(updates) => {
                updates.iter().for_each(|entry| receive(node, ctx, *entry, from));
                confirm(node, ctx, |update| updates.iter().any(|entry| entry.update.covers(update)));
            }
            Message::Unchanged => confirm(node, ctx, |_| true),
            Message::Write(entry) => receive(node, ctx, *entry, from),
        }
    }

    fn order(&self, node: &mut Node, ctx: &mut Context<'_, Self>, order: Order<'_>) {
        let Some(entry) = node.table.write((), order, ctx.me, 0, ctx.now) else { return };
        learn(node, ctx, entry, NodeId::NOBODY, Means::Own);
        if !node.is_master {
            ctx.mark("write");
            ctx.send(MASTER, Message::Write(entry));
        }
    }

    fn wire(&self, message: &Message) -> Wire {
        let (kind, body) = match message {
            Message::Poll(_) => (0, TAG_BYTES),
            Message::Answer(_) => (1, 0),
            Message::Unchanged => (2, 0),
            Message::Write(_) => (3, 0),
        };
        let count = message.updates().len() as u32;
        Wire {
            kind,
            payload: HEADER_BYTES + body + updates_bytes(count, self.value_bytes),
            tells: count > 0,
            opens: matches!(message, Message::Poll(_) | Message::Write(_)),
            stream: false,
        }
    }

    fn corrupted(&self, message: &Message) -> Option<Message> {
        match message {
            Message::Answer(updates) => Some(Message::Answer(updates.iter().map(UpdateEntry::corrupted).collect())),
            Message::Write(entry) => Some(Message::Write(entry.corrupted())),
            Message::Poll(_) | Message::Unchanged => None,
        }
    }

    fn carries(&self, message: &Message, update: Update) -> bool {
        message.updates().iter().any(|entry| entry.update.covers(update))
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        match node.table.row(update.subject) {
            Some(row) if !row.update.covers(update) => Knowledge::Susceptible,
            Some(row) if row.state => Knowledge::Infective,
            Some(_) => Knowledge::Removed,
            None => Knowledge::Susceptible,
        }
    }

    fn spreading(&self, node: &Node) -> u32 {
        node.table.rows().iter().filter(|row| row.state).count() as u32
    }

    fn group(&self, node: &Node) -> usize {
        usize::from(!node.is_master)
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Node) -> View {
        let known = |row: &Row<bool>| Known::new(row.update, row.state);
        View { known: node.table.rows().iter().map(known).collect(), facts: Vec::new() }
    }

    fn fingerprint(&self, node: &Node, hasher: &mut Fingerprint) {
        node.table.fingerprint(hasher, |state| u64::from(*state));
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Self::Node>, (): &()) -> usize {
        nodes.map(|node| node.table.heap()).sum()
    }
}

impl Portable for Central {
    fn is_plausible(&self, message: &Message, _: NodeId, nodes: u32) -> bool {
        message.updates().iter().all(|entry| entry.update.is_plausible(nodes))
    }

    fn telling(&self, updates: Vec<Update>) -> Option<Message> {
        Some(Message::Answer(updates.into_iter().map(UpdateEntry::from).collect()))
    }
}

impl Message {
    fn updates(&self) -> &[UpdateEntry] {
        match self {
            Self::Answer(updates) => updates,
            Self::Write(entry) => std::slice::from_ref(entry),
            Self::Poll(_) | Self::Unchanged => &[],
        }
    }
}

fn receive(node: &mut Node, ctx: &mut Context<'_, Central>, entry: UpdateEntry, from: NodeId) {
    if learn(node, ctx, entry, from, Means::Rumor) {
        ctx.note(Note::Needed(entry.update));
    } else {
        ctx.knew_it();
    }
}

/// Stores an update if it is newer than the local version. Returns `true` if it was stored.
fn learn(node: &mut Node, ctx: &mut Context<'_, Central>, entry: UpdateEntry, from: NodeId, means: Means) -> bool {
    let spreads = node.is_master || means == Means::Own;
    let Some(replaced) = node.table.store_if_newer(&entry, Keys::ONE, ctx.sync_round.unwrap_or(0), spreads) else {
        ctx.mark("newer").not_newer(entry.update, || node.table.version(entry.update.subject));
        return false;
    };
    ctx.mark("newer").newer(entry.update, replaced.version());
    let was_spreading = replaced.0.is_some_and(|row| row.state);
    if was_spreading != spreads {
        ctx.note(Note::Spreading(spreads));
    }
    ctx.note(Note::Learned { update: entry.update, held: replaced.version(), from, means });
    true
}

/// Marks for resending the node's own writes that the master lacks. `holds` returns whether the master has an update.
fn confirm(node: &mut Node, ctx: &mut Context<'_, Central>, holds: impl Fn(Update) -> bool) {
    let me = ctx.me;
    for row in node.table.rows_mut().iter_mut().filter(|row| row.state || row.update.subject == me) {
        let needs_telling = !holds(row.update);
        if row.state != needs_telling {
            row.state = needs_telling;
            ctx.note(Note::Spreading(needs_telling));
        }
    }
}

/// Returns a hash of a table's writers and versions. Equal tables have equal tags.
fn tag<'a>(rows: impl Iterator<Item = &'a Row<bool>>) -> u64 {
    let hash = |Update { subject, version }: Update| mix(u64::from(subject.number()) << 32 | u64::from(version));
    rows.fold(0, |tag, row| tag ^ hash(row.update))
}

const KNOBS: &[Knob] = &[VALUE_BYTES];
