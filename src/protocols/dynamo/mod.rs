//! Amazon's Dynamo: always-writable shopping carts, on a ring whose membership spreads by gossip.
//!
//! Section numbers refer to DeCandia et al. 2007, *Dynamo: Amazon's Highly Available Key-value Store*. Amazon's
//! DynamoDB is a different system, which elects leaders with Paxos and does not gossip.
//!
//! ```text
//!   client ──▶ any node ──▶ coordinator ──▶ the first N reachable nodes on the ring
//!                                       ◀── R read replies, then W write acks
//!                                           a fallback node hands the cart off later
//! ```
//!
//! | Module | Sections | Topic |
//! | --- | --- | --- |
//! | `gossip` | 4.8.1, 4.8.2 | ring membership, changed by operators and spread by gossip |
//! | `failure_detection` | 4.8.3 | local failure detection |
//! | `requests` | 4.5, 4.6 | sloppy quorum reads and writes, and read repair |
//! | `handover` | 4.6, 4.7, 4.9 | hinted handoff, key transfer and Merkle trees |
//! | `cart` | 4.4 | client operations and siblings |
//!
//! Not modeled: the physical nodes behind tokens, the client library, and version vector truncation.

mod cart;
mod changes;
mod failure_detection;
mod gossip;
mod handover;
mod knobs;
mod listing;
mod message;
mod report;
mod requests;

use crate::belief::Census;
use crate::fingerprint::Fingerprint;
use crate::kit::hints::Hints;
use crate::kit::quorum::Quorum;
use crate::kit::siblings::Siblings;
use crate::kit::store::Store;
use crate::kit::table::Table;
use crate::kit::views::Views;
use crate::kit::{Merge, shop};
use crate::knob::Problem;
use crate::protocol::{
    Alarm, Belief, Connection, Context, Group, Info, Knowledge, Known, Means, NodeId, Note, Order, Protocol, Range,
    Reporter, Ring, Start, TopologyUse, Update, View, Wire,
};
use crate::report::{DEFAULT_KEY, Fact, RequestLog};
use crate::settings::Settings;
use crate::time::Duration;
use failure_detection::Awaited;
use knobs::Config;
use message::Message;
use requests::{Job, PendingRequest};
use std::borrow::Cow;
use std::rc::Rc;

/// The Dynamo protocol and its settings.
#[derive(Clone, Debug)]
pub struct Dynamo {
    config: Config,
}

/// A member's state as seen by one node: its ring membership, when that last changed, and whether it is reachable.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MemberState {
    /// The time of the last membership change, in milliseconds by the clock of the node that made it.
    at: u32,
    /// Both `Alive` and `Dead` nodes are ring members. `Dead` means unreachable from this node.
    belief: Belief,
}

impl From<MemberState> for Belief {
    fn from(member_state: MemberState) -> Self {
        member_state.belief
    }
}

impl From<MemberState> for u32 {
    fn from(member_state: MemberState) -> Self {
        member_state.at ^ (member_state.belief as Self) << 29
    }
}

/// The state of one node, except for its membership view, which is in the shared [`Views`].
#[derive(Clone, Debug, Default)]
pub struct Node {
    /// Gossiped updates that do not affect ring membership.
    notes: Table<()>,
    carts: Store,
    hints: Hints<Siblings>,
    /// The epoch in this node's writer ID. It changes whenever the node may have lost a write counter.
    epoch: u32,
    /// The number of `put` commands at this node, used to vary the default item.
    customers: u32,
    /// The membership view as persisted on disk, while the process is down.
    saved: Option<Box<[MemberState]>>,
    /// A hash of this node's membership history, including its gossiped updates.
    digest: u64,
    changes: changes::Changes,
    /// Whether this node is joining, and so overrides gossip that says it has left.
    joins: bool,
    /// Whether this node has left the ring, and at least one peer has learned that.
    is_heard: bool,
    /// The last request ID used. `awaited` holds the requests that have no reply yet.
    asked: u32,
    awaited: Vec<Awaited>,
    /// The peers that this node has marked unreachable.
    silent: Vec<NodeId>,
    pending: Vec<PendingRequest>,
    jobs: Vec<Job>,
    /// For display only: the quorums of the latest read, and of the write that followed it.
    last_read: Option<Quorum>,
    last_write: Option<Quorum>,
    /// The request of those quorums: the node that accepted it, and its ID at that node.
    last_request: (NodeId, u32),
    requests: RequestLog,
}

/// The timers of a node.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// Starts a gossip round.
    Gossip,
    /// Retries unreachable peers, and attempts hinted handoff.
    Retry,
    /// Starts a Merkle tree comparison of one key range.
    Compare,
    /// Generates a background client request.
    Customer,
    /// Times out the request with this ID, unless it has been answered.
    RequestTimeout(u32),
}

type Ctx<'a> = Context<'a, Dynamo>;

/// Returns the member state of `subject` as seen by this node.
fn member_state(ctx: &Ctx<'_>, subject: NodeId) -> MemberState {
    ctx.commons.get(ctx.me, subject)
}

/// Sets the member state of `subject` as seen by this node, and reports any change in a peer's status.
fn set_member_state(ctx: &mut Ctx<'_>, subject: NodeId, state: MemberState, source: NodeId) {
    let before = member_state(ctx, subject);
    if before != state {
        ctx.commons.set(ctx.me, subject, state);
    }
    if before.belief != state.belief && subject != ctx.me {
        ctx.note(Note::Believes { subject, belief: state.belief, source });
    }
}

/// The periodic timers.
const TURNS: [Timer; 4] = [Timer::Gossip, Timer::Retry, Timer::Compare, Timer::Customer];

impl Protocol for Dynamo {
    const INFO: Info = Info {
        name: "dynamo",
        label: "Dynamo",
        help: "A highly available store for shopping carts. Nodes gossip ring membership, and consistent hashing \
               assigns carts to nodes. (Amazon DynamoDB is a different system.)",
        knobs: knobs::KNOBS,
        messages: message::KINDS,
        crashed: "unreachable",
        deeds: &[cart::PUT, cart::TAKE, cart::GET, gossip::JOIN, gossip::LEAVE, gossip::REMOVE],
        groups: &[
            Group { name: "keeps", label: "stores the cart “lunch”" },
            Group { name: "stands-in", label: "holds a hint for the cart" },
            Group { name: "other", label: "others" },
        ],
        topology: TopologyUse::Refused,
        main_settings: &["nodes", "n", "r", "w", "loss", "hinted-handoff", "read-repair"],
        // With the default of 10 s, anti-entropy often repairs a restarted replica before its hint arrives.
        preset: &[("retry-interval", "1s")],
        ..Info::PLAIN
    };

    const CAN_ADD_NODES: bool = true;

    type Node = Node;
    type Message = Message;
    type Timer = Timer;
    type Commons = Views<MemberState>;

    fn new(settings: &Settings) -> Result<Self, Problem> {
        Ok(Self { config: Config::new(settings)? })
    }

    fn grow(&self, _: &mut dyn Iterator<Item = &mut Node>, commons: &mut Views<MemberState>) {
        commons.add_node();
    }

    fn node(&self, _: NodeId) -> Node {
        Node::default()
    }

    fn start(&self, node: &mut Node, ctx: &mut Ctx<'_>, how: Start) {
        ctx.commons.found(self.config.nodes, self.config.present, MemberState { at: 0, belief: Belief::Alive });
        node.asked = ctx.dice.below(1 << 30);
        self.enter(node, ctx, how);
        for timer in TURNS {
            if let Some(every) = self.every(timer) {
                let phase = Duration::from_micros(ctx.dice.bits() % every.micros());
                ctx.set_timer(phase, timer);
            }
        }
    }

    fn crashed(&self, me: NodeId, node: &mut Node, commons: &mut Views<MemberState>) {
        node.saved = Some(commons.all(me));
        commons.forget(me);
        (node.joins, node.is_heard) = (false, false);
        node.awaited.clear();
        node.silent.clear();
        node.pending.clear();
        node.jobs.clear();
        (node.last_read, node.last_write) = (None, None);
    }

    fn timer(&self, node: &mut Node, ctx: &mut Ctx<'_>, timer: Timer) {
        match timer {
            Timer::Gossip => self.gossip(node, ctx),
            Timer::Retry => self.retry(node, ctx),
            Timer::Compare => self.compare(node, ctx),
            Timer::Customer => self.generate_request(node, ctx),
            Timer::RequestTimeout(question) => self.time_out(node, ctx, question),
        }
        if let Some(every) = self.every(timer) {
            ctx.set_timer(every, timer);
        }
    }

    fn alarm(&self, timer: Timer) -> Alarm<'_> {
        let turn = |label| Alarm::turn(label, self.every(timer).unwrap_or_default());
        match timer {
            Timer::Gossip => turn("gossip"),
            Timer::Retry => turn("retry and handoff"),
            Timer::Compare => turn("anti-entropy"),
            Timer::Customer => Alarm::once("client request"),
            Timer::RequestTimeout(_) => Alarm::awaits("request timeout"),
        }
    }

    fn message(&self, node: &mut Node, ctx: &mut Ctx<'_>, from: NodeId, message: &Message) {
        match message {
            Message::Offer(digest) => self.reconcile(node, ctx, from, *digest),
            Message::Same(digest) => self.agreed(node, ctx, from, *digest == node.digest),
            Message::History(history) => self.reconciled(node, ctx, from, history),
            Message::Rest(history) => self.merge_history(node, ctx, from, history),
            Message::Order(request_id, task) => self.coordinate(node, ctx, from, *request_id, task),
            Message::Answer(request_id, answer) => self.finish(node, ctx, from, *request_id, answer),
            Message::Read(job, cart) => ctx.send(from, Message::Found(*job, Rc::new(node.versions(cart)))),
            Message::Found(job, versions) => self.found(node, ctx, from, *job, versions),
            Message::Write(job, owner, cart) => self.store(node, ctx, from, *job, *owner, cart),
            Message::Written(job, cart, digest) => self.written(node, ctx, from, *job, cart, *digest),
            Message::Compare(token, comparison) => self.compared(node, ctx, from, *token, comparison),
        }
    }

    fn refused(&self, node: &mut Node, ctx: &mut Ctx<'_>, to: NodeId) {
        let failed: Vec<_> = node.awaited.extract_if(.., |awaited| awaited.of == to).collect();
        self.give_up(node, ctx, &failed);
    }

    /// Returns the connection for a message. It times out after the longest request timeout, because the paper
    /// specifies no connection timeouts.
    fn connection(&self, _: &Node, _: &Message) -> Connection {
        let timeout = self.config.timeout * failure_detection::FORWARD_TIMEOUT_FACTOR;
        Connection::PERSISTENT.connect_timeout(timeout).user_timeout(timeout)
    }

    fn check(&self, order: Order<'_>) -> Result<(), Problem> {
        match order {
            Order::Do(request) if [cart::GET, cart::PUT, cart::TAKE].iter().any(|deed| deed.name == request.deed) => {
                cart::check(request)
            }
            Order::Remove => Err(Problem::new("command", "This protocol does not support the remove command.")),
            _ => Ok(()),
        }
    }

    fn order(&self, node: &mut Node, ctx: &mut Ctx<'_>, order: Order<'_>) {
        match order {
            Order::Do(request) => match request.deed {
                "join" => self.join(node, ctx, request.other),
                "leave" => self.leave(node, ctx, ctx.me),
                "remove-node" => self.leave(node, ctx, request.other),
                _ => self.serve(node, ctx, request),
            },
            _ => {
                if let Some(entry) = node.notes.write((), order, ctx.me, 0, ctx.now) {
                    node.learn(ctx, entry, NodeId::NOBODY, Means::Own);
                }
            }
        }
    }

    fn wire(&self, message: &Message) -> Wire {
        message.wire()
    }

    fn corrupted(&self, message: &Message) -> Option<Message> {
        message.corrupted()
    }

    fn carries(&self, message: &Message, update: Update) -> bool {
        message.carries(update)
    }

    fn knowledge(&self, node: &Node, update: Update) -> Knowledge {
        let knows = node.notes.version(update.subject) >= update.version;
        if knows { Knowledge::Removed } else { Knowledge::Susceptible }
    }

    fn belief(&self, commons: &Views<MemberState>, observer: NodeId, subject: NodeId) -> Belief {
        commons.get(observer, subject).belief
    }

    fn census<'a>(&self, commons: &'a Views<MemberState>) -> Option<Cow<'a, Census>> {
        Some(Cow::Borrowed(commons.census()))
    }

    fn group(&self, node: &Node) -> usize {
        match node.hints.iter().any(|(_, cart, _)| **cart == *DEFAULT_KEY) {
            _ if node.carts.get(DEFAULT_KEY).is_some() => 0,
            true => 1,
            false => 2,
        }
    }

    fn ring(&self) -> Option<Ring> {
        Some(Ring::TOKENS)
    }

    /// Returns this node's ranges, including those that it takes over from unreachable nodes.
    fn ranges(&self, me: NodeId, _: &Node, commons: &Views<MemberState>) -> Vec<(Range, bool)> {
        let member_state_of = commons.seen_by(me);
        let parts = self.config.ring.parts(me, |other| member_state_of(other).belief == Belief::Alive);
        parts.into_iter().map(|part| (part, true)).collect()
    }

    fn reporter(&self) -> &dyn Reporter<Self> {
        self
    }

    fn view(&self, node: &Node) -> View {
        let known = node.notes.rows().iter().map(|row| Known::new(row.update, false));
        View { known: known.collect(), facts: Fact::pairs(node.facts()) }
    }

    fn fingerprint(&self, node: &Node, hasher: &mut Fingerprint) {
        node.notes.fingerprint(hasher, |()| 0);
        node.carts.iter().for_each(|(_, versions)| versions.fingerprint(hasher));
        for (owner, _, versions) in node.hints.iter() {
            hasher.add(u64::from(owner.number()));
            versions.fingerprint(hasher);
        }
        hasher.add(node.digest);
        hasher.add(u64::from(node.asked) << 32 | u64::from(node.epoch));
        node.silent.iter().for_each(|silent| hasher.add(u64::from(silent.number())));
    }

    fn fingerprint_commons(&self, commons: &Views<MemberState>, hasher: &mut Fingerprint) {
        commons.fingerprint(hasher);
    }

    fn heap<'a>(&self, nodes: impl Iterator<Item = &'a Node>, commons: &Views<MemberState>) -> usize {
        nodes.map(Node::size).sum::<usize>() + commons.size()
    }
}

impl Dynamo {
    /// Returns the interval of a periodic timer, or `None` if the timer is one-shot or disabled.
    fn every(&self, timer: Timer) -> Option<Duration> {
        let config = &self.config;
        match timer {
            Timer::Gossip => Some(config.gossip),
            Timer::Retry => Some(config.retry),
            Timer::Compare => Some(config.repair),
            Timer::Customer if config.requests == 0 => None,
            Timer::Customer => Some(Duration::from_micros(1_000_000 / u64::from(config.requests))),
            Timer::RequestTimeout(_) => None,
        }
    }
}

impl Node {
    /// Returns this node's versions of `cart`, merged with the hints that it holds for other nodes.
    fn versions(&self, cart: &str) -> Siblings {
        let mut versions = self.carts.get(cart).cloned().unwrap_or_default();
        for (_, _, hint) in self.hints.iter().filter(|(_, name, _)| ***name == *cart) {
            versions.merge(hint);
        }
        versions
    }

    /// Stores versions of a cart: in the local store if `owner` is this node, and otherwise as a hint.
    fn keep(&mut self, me: NodeId, owner: NodeId, cart: &Rc<str>, versions: &Siblings) {
        if owner == me {
            self.carts.keep(cart, versions);
        } else {
            self.hints.keep(owner, cart, versions);
        }
    }

    /// Returns the node inspector's facts: up to five carts and five hints, and the unreachable peers.
    fn facts(&self) -> Vec<Fact> {
        let siblings = |versions: &Siblings| versions.values().map(shop::list).collect();
        let own = self.carts.iter().take(5);
        let own = own.map(|(cart, held)| Fact::stored("cart", format!("Cart “{cart}”"), cart, siblings(held)));
        let kept = self.hints.iter().take(5).map(|(owner, cart, held)| Fact::hint(owner, cart, siblings(held)));
        let silent: Vec<_> = self.silent.iter().map(NodeId::to_string).collect();
        let silent = (!silent.is_empty()).then(|| {
            Fact::new("unreachable", "Unreachable peers", silent.join(", ")).with_nodes(self.silent.iter().copied())
        });
        own.chain(kept).chain(silent).collect()
    }

    fn size(&self) -> usize {
        // Estimated bytes per cart: a name and, typically, one version written by one or two nodes.
        const CART: usize = 200;
        let saved = self.saved.as_ref().map_or(0, |saved| size_of_val(&**saved));
        (self.carts.iter().len() + self.hints.iter().count()) * CART
            + self.jobs.len() * size_of::<Job>()
            + saved
            + self.changes.size()
    }
}
