//! Stable ids and typed values for nodes, log lines and messages, so that no caller needs to parse English.
//!
//! These types extend [`NodeView`], [`LogLine`] and [`Frame`](crate::engine::frame::Frame). In JavaScript, each pair is
//! merged into one object.

use super::{Reports, cards};
use crate::engine::inspector::MindView;
use crate::engine::log::LogLine;
use crate::engine::{NodeView, frame};
use crate::observe::recorder::{Event, Line};
use crate::observe::{Fate, Flight, NodeEvent, Stall};
use crate::protocol::{Belief, DeliveryResult, Known, Limit, Means, NodeId, Update};
use crate::report::listing::timer_id;
use crate::report::{FAILOVER_TIMED_OUT, Fact, default_id};
use crate::sim::query::World;
use crate::time::Instant;
use serde::Serialize;

/// An update and its name.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NamedUpdate {
    /// The node that wrote the update, or 0 for the value that all nodes share.
    pub origin: NodeId,
    /// The update's version.
    pub version: u32,
    /// The update's injected text, or else A, B, C … in the order of writing.
    pub name: String,
    /// Whether the update deletes something.
    pub is_removal: bool,
}

/// A row of a node's state table, with the name of its update.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NamedKnown {
    /// The row.
    #[serde(flatten)]
    pub known: Known,
    /// See [`NamedUpdate::name`].
    pub name: String,
}

/// The typed values that accompany a [`NodeView`].
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct NodeDetails {
    /// The state table.
    pub known: Vec<NamedKnown>,
    /// The typed form of each entry in [`NodeView::facts`].
    pub details: Vec<Fact>,
    /// The items of the node's value under a merge rule; empty without one.
    pub holds: Vec<String>,
    /// Whether the value in `holds` includes a tombstone, or is a set that a removal has emptied.
    pub deleted: bool,
}

/// The typed values that accompany a [`MindView`].
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[doc(alias = "node inspection")]
pub struct MindDetails {
    /// The id of each of the view's `timers`.
    #[cfg_attr(test, ts(type = "import('./ids.js').TimerId[]"))]
    pub timer_ids: Vec<String>,
}

impl From<&MindView> for MindDetails {
    fn from(view: &MindView) -> Self {
        Self { timer_ids: view.timers.iter().map(|(name, ..)| timer_id(name)).collect() }
    }
}

/// What a log line reports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum EventId {
    /// The user or the scenario gave a command.
    Command,
    /// The node was killed.
    Killed,
    /// The node crashed with an error.
    Failed,
    /// The node left the cluster.
    Left,
    /// The node started, and joins through `source`.
    Joined,
    /// The node restarted with its saved state.
    Restarted,
    /// The node restarted with an empty disk.
    Wiped,
    /// The node purged the tombstone of `update`.
    Purged,
    /// The node answered a client.
    Replied,
    /// The node accepts client requests again.
    Accepting,
    /// The node rejects client requests.
    Rejecting,
    /// The node took over from the peer.
    Takeover,
    /// A client asked the node for a key.
    Asked,
    /// The node forgot the peer.
    Forgot,
    /// The node marked the peer alive.
    MarkedAlive,
    /// The node suspects the peer.
    Suspected,
    /// The node declared the peer dead.
    DeclaredDead,
    /// The node learned that the peer has left.
    MarkedLeft,
    /// The node wrote `update`.
    Wrote,
    /// The node received `update` from the peer.
    Learned,
    /// The node received `update` from the peer through anti-entropy.
    Repaired,
    /// A message delivered a new update.
    Useful,
    /// A message delivered only known updates.
    Redundant,
    /// A message arrived that counts as neither `Useful` nor `Redundant`.
    Arrived,
    /// A message was lost.
    Lost,
    /// A message's receiver was down.
    ReceiverDown,
    /// A message hit a partition.
    Partitioned,
    /// A message was rejected.
    Rejected,
    /// A command is queued for the node, which is paused.
    CommandWaits,
    /// The node went down before it could handle a queued command.
    CommandLost,
    /// A partition or a cut is delaying a TCP message. A later line gives its outcome.
    MessageWaits,
    /// A message was lost with its TCP connection.
    ConnectionClosed,
    /// The node, a replica or its master, gave up a manual failover.
    FailoverTimedOut,
    /// A scheduled command could not be applied, and changed nothing.
    CommandRefused,
}

/// The typed values that accompany a [`LogLine`].
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LogDetails {
    /// What happened.
    pub id: EventId,
    /// The status that the node now holds for the peer.
    pub belief: Option<Belief>,
    /// The node that reported the status, or that a new node joins through; otherwise 0.
    pub source: NodeId,
    /// The update that was written, received or purged.
    pub update: Option<NamedUpdate>,
    /// The index of a message's kind among the protocol's messages.
    pub message_kind: Option<u8>,
}

/// The updates that the messages of a frame carry. Each column has one entry for each message.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FrameUpdates {
    /// The name of the update that the page is highlighting.
    pub watched_name: Option<String>,
    /// The distinct updates that `tells` indexes into.
    pub told: Vec<NamedUpdate>,
    /// For each message, the newest update that it carries, as an index into `told` plus 1, or 0 for none.
    #[serde(skip)]
    pub tells: Vec<u32>,
    /// For each message, 1 if it delivered something new or, while it is in flight, if its receiver lacks the update in
    /// `tells`.
    #[serde(skip)]
    pub news: Vec<u8>,
    /// If TCP is resending the message, the microseconds since the protocol sent it; otherwise 0.
    #[serde(skip)]
    pub resent_after: Vec<f64>,
    /// The TCP connections whose messages a partition or a cut has held up, until a resend gets through or the
    /// connection closes. At most 256 are listed.
    pub waiting: Vec<WaitingMessages>,
    /// The limits of the simulator that have changed the run so far.
    pub limits: Vec<Limit>,
}

/// The maximum number of connections in [`FrameUpdates::waiting`].
const MAX_WAITING: usize = 256;

/// The messages that are held up on one TCP connection. All fields but `count` describe a single message: the oldest
/// that carries the highlighted update, or else the oldest overall.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct WaitingMessages {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The number of waiting messages.
    pub count: u32,
    /// The index of the message's kind among the protocol's messages.
    pub kind: u8,
    /// When the protocol sent the message, in microseconds.
    pub since: f64,
    /// Whether the message carries the update that the page is highlighting.
    pub carries: bool,
    /// The newest update that the message carries.
    pub update: Option<NamedUpdate>,
}

impl Reports<'_> {
    /// Returns the ids and typed values for `view`, which must describe the node's current state.
    pub fn node_details(&self, view: &NodeView) -> NodeDetails {
        let world = self.present;
        let mut declared = world.facts(view.node).into_iter();
        // Use the view's text, because only that contains the injected values.
        let details: Vec<_> = (view.facts.iter())
            .map(|(label, text)| match declared.next() {
                Some(fact) => Fact { text: text.clone(), ..fact },
                None => Fact::new(&default_id(label), label, text),
            })
            .collect();
        let mut values = Vec::new();
        let has_value = details.iter().any(|fact| fact.id == "value");
        if has_value {
            let rows = cards::finish(world, world.state(view.node)).rows.into_iter();
            values.extend(rows.filter(|row| row.id == "value").flat_map(|row| row.items));
        }
        let update_of = |known: &Known| Update { subject: known.origin, version: known.version };
        let named = |known: &Known| NamedKnown { known: known.clone(), name: world.update_name(update_of(known)) };
        let is_empty = has_value && values.is_empty();
        let is_emptied = is_empty && view.known.iter().any(|known| world.is_removal(update_of(known)));
        NodeDetails {
            known: view.known.iter().map(named).collect(),
            details,
            deleted: is_emptied || values.iter().any(|item| item.deleted),
            holds: values.into_iter().filter(|item| !item.deleted).map(|item| item.text).collect(),
        }
    }

    /// Returns the limits of the simulator that have changed the run so far.
    pub fn limits(&self) -> Vec<Limit> {
        self.present.tally().limits.iter().collect()
    }

    /// Returns the groups of senders and receivers between which UDP is blocked.
    pub fn udp_blocks(&self) -> &[(Vec<NodeId>, Vec<NodeId>)] {
        self.present.udp_blocks()
    }

    /// Returns the id and typed values of a log line, unless the log no longer holds it.
    pub fn log_details(&self, line: &LogLine) -> Option<LogDetails> {
        let index = line.index as u64;
        let (first, mut lines) = self.present.recorder().log(index);
        let line = lines.next().filter(|_| first == index)?;
        let event = &line.event;
        let (belief, source) = match event {
            Event::Accused(belief) => (Some(*belief), NodeId::NOBODY),
            Event::Believed(belief, source) => (Some(*belief), *source),
            Event::Node(NodeEvent::Joined(seed)) => (None, *seed),
            _ => (None, NodeId::NOBODY),
        };
        let update = match event {
            Event::Learned(update, _) | Event::Node(NodeEvent::Forgot(update)) => Some(named(self.present, *update)),
            _ => None,
        };
        let message_kind = if let Event::Message(kind, ..) = event { Some(*kind) } else { None };
        Some(LogDetails { id: event_id(line), belief, source, update, message_kind })
    }

    /// Returns the updates carried by the messages that [`Engine::frame`](crate::engine::Engine::frame) lists for
    /// `since`.
    pub fn frame_updates(&self, since: Instant) -> FrameUpdates {
        let world = self.present;
        let watched = world.recorder().watched_spread().map(|spread| world.update_name(spread.update));
        let mut updates = FrameUpdates { watched_name: watched, limits: self.limits(), ..FrameUpdates::default() };
        let mut told: Vec<Update> = Vec::new();
        for flight in frame::drawn_flights(world.recorder(), since).0 {
            let update = flight.update(world.tally().order());
            let index = update.map(|update| {
                told.iter().rposition(|other| *other == update).unwrap_or_else(|| {
                    told.push(update);
                    told.len() - 1
                })
            });
            updates.tells.push(index.map_or(0, |index| index as u32 + 1));
            updates.news.push(is_news(world, flight, update).into());
            let attempt = world.recorder().attempt(flight);
            let waited = if attempt.resends > 0 { flight.sent.since(attempt.written).micros() } else { 0 };
            updates.resent_after.push(waited as f64);
        }
        updates.waiting = world.stalls(MAX_WAITING).into_iter().map(|stall| waiting(world, stall)).collect();
        updates.told = told.into_iter().map(|update| named(world, update)).collect();
        updates
    }
}

fn waiting(world: &dyn World, Stall { message, count }: Stall) -> WaitingMessages {
    let Flight { from, to, kind, sent, .. } = message;
    let update = message.update(world.tally().order()).map(|update| named(world, update));
    WaitingMessages { from, to, count, kind, since: sent.micros() as f64, carries: message.carries(), update }
}

fn is_news(world: &dyn World, flight: &Flight, update: Option<Update>) -> bool {
    match flight.has_ended() && flight.fate == Fate::Arrives {
        true => flight.was_useful(),
        false => update.is_some_and(|update| !world.knows(flight.to, update)),
    }
}

fn named(world: &dyn World, update: Update) -> NamedUpdate {
    NamedUpdate {
        origin: update.subject,
        version: update.version,
        name: world.update_name(update),
        is_removal: world.is_deletion(update),
    }
}

fn event_id(line: &Line) -> EventId {
    match &line.event {
        Event::Command(_) if line.peer != NodeId::NOBODY => EventId::CommandLost,
        Event::Command(_) if line.node != NodeId::NOBODY => EventId::CommandWaits,
        Event::Command(_) => EventId::Command,
        Event::Node(NodeEvent::Replied(_)) if line.node == NodeId::NOBODY => EventId::CommandRefused,
        Event::Node(node_event) => node_event_id(node_event),
        Event::Accused(belief) | Event::Believed(belief, _) => match belief {
            Belief::Unknown => EventId::Forgot,
            Belief::Alive => EventId::MarkedAlive,
            Belief::Suspect => EventId::Suspected,
            Belief::Dead => EventId::DeclaredDead,
            Belief::Left => EventId::MarkedLeft,
        },
        Event::Learned(_, Means::Own) => EventId::Wrote,
        Event::Learned(_, Means::Rumor) => EventId::Learned,
        Event::Learned(_, Means::Repair) => EventId::Repaired,
        Event::Message(_, fate, effect) => match fate {
            Fate::Arrives if effect.has(DeliveryResult::USEFUL) => EventId::Useful,
            Fate::Arrives if effect.has(DeliveryResult::REDUNDANT) => EventId::Redundant,
            Fate::Arrives => EventId::Arrived,
            Fate::Cut if effect.has(DeliveryResult::WAITS) => EventId::MessageWaits,
            Fate::Lost if effect.has(DeliveryResult::CLOSED) => EventId::ConnectionClosed,
            Fate::Lost => EventId::Lost,
            Fate::Down => EventId::ReceiverDown,
            Fate::Cut => EventId::Partitioned,
            Fate::Refused => EventId::Rejected,
        },
    }
}

fn node_event_id(node_event: &NodeEvent) -> EventId {
    match node_event {
        NodeEvent::Killed => EventId::Killed,
        NodeEvent::Failed(_) => EventId::Failed,
        NodeEvent::Replied(text) if &**text == FAILOVER_TIMED_OUT => EventId::FailoverTimedOut,
        NodeEvent::Replied(_) => EventId::Replied,
        NodeEvent::Left => EventId::Left,
        NodeEvent::Joined(_) => EventId::Joined,
        NodeEvent::Restarted => EventId::Restarted,
        NodeEvent::Wiped => EventId::Wiped,
        NodeEvent::Forgot(_) => EventId::Purged,
        NodeEvent::Serves(true) => EventId::Accepting,
        NodeEvent::Serves(false) => EventId::Rejecting,
        NodeEvent::TookOver { .. } => EventId::Takeover,
        NodeEvent::Asked(_) => EventId::Asked,
    }
}
