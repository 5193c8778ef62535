//! One event of a trace, linked to the event that caused it.

use super::Fate;
use crate::protocol::{Belief, NodeId, Update};
use crate::time::Instant;
use serde::Serialize;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// A traced event. Each event keeps its chain of causes alive, and unreferenced events are freed during the replay.
#[derive(Debug)]
pub(crate) struct Event {
    /// The event's sequence number in the replay. A cause has a lower number than its effect.
    pub id: u64,
    pub at: Instant,
    /// The node at which the event happened, or `NodeId::NOBODY` for a command.
    pub node: NodeId,
    /// The event that caused this one. `None` for a command, for a periodic timer, or if the cause predates the replay.
    pub cause: Option<Rc<Event>>,
    /// The length of this event's chain of causes.
    pub depth: u8,
    pub kind: Kind,
}

/// The type of a traced event, with its details.
#[derive(Debug)]
pub(crate) enum Kind {
    /// A command was given.
    Command(Rc<str>),
    /// The node executed a command.
    Order(Rc<str>),
    /// A timer fired. `timeout` is `true` if the timer was a timeout, which has a cause even if the trace does not
    /// include it.
    Timer { name: Rc<str>, timeout: bool },
    /// The node sent a message. `carries` is whether the message holds the watched update, and `is_monitored` whether
    /// the receiver's failure detector sees it. Under packet loss, TCP appends to `attempts` and updates `due`.
    Send {
        to: NodeId,
        kind: u8,
        due: Cell<Instant>,
        carries: bool,
        is_monitored: bool,
        attempts: RefCell<Vec<TraceAttempt>>,
    },
    /// The node handled a message from this sender.
    Receive(NodeId),
    /// A message was not delivered. The event's cause is the `Send` of that message.
    Failure(Delivery),
    /// A connection to this peer was refused or closed.
    Disconnect(NodeId),
    /// The node changed the membership status of `subject`. `source` is `NodeId::NOBODY` if the node detected that
    /// itself. `phi` is set if an accrual failure detector made the decision.
    Verdict { subject: NodeId, belief: Belief, source: NodeId, counter: Option<Counter>, phi: Option<Phi> },
    /// The node's copy of the incarnation number or heartbeat count of `subject` changed.
    Counter { subject: NodeId, counter: Counter },
    /// The node wrote an update (`own`) or learned it.
    Learn { update: Update, name: Rc<str>, from: NodeId, own: bool },
    /// The row of the node's state that is being traced (`Topic::State`) changed to this value.
    State(Rc<str>),
    /// The node's process started, stopped, paused or resumed.
    Process(Process),
    /// The node took over from this peer.
    Takeover(NodeId),
}

/// One attempt by TCP to transmit a message. Times are in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct TraceAttempt {
    /// When the attempt left the sender.
    pub sent: f64,
    /// When the attempt arrives, or would have arrived.
    pub due: f64,
    /// Whether the attempt failed: the receiver still lacks at least one segment of the message afterward.
    pub lost: bool,
    /// Whether a partition or a cut link blocked the attempt. Further retries on the blocked link are not listed.
    pub blocked: bool,
}

impl TraceAttempt {
    pub(crate) fn new(sent: Instant, due: Instant, fate: Fate) -> Self {
        let (lost, blocked) = (fate != Fate::Arrives, fate == Fate::Cut);
        Self { sent: sent.micros() as f64, due: due.micros() as f64, lost, blocked }
    }
}

/// The name and value of an incarnation number or a heartbeat count.
pub(crate) type Counter = (&'static str, u32);

/// A reading of an accrual failure detector: φ and its threshold.
pub(crate) type Phi = (f64, f64);

/// A change to a node's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Process {
    Crash,
    Leave,
    Join,
    Restart,
    Wipe,
    Pause,
    Resume,
}

/// The delivery status of a traced message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Delivery {
    /// The message is in flight, or waiting in the receiver's inbox.
    Pending,
    /// The receiver handled the message.
    Delivered,
    /// The network lost the message.
    Lost,
    /// The receiver was down.
    Down,
    /// A partition or a cut link blocked the message.
    Cut,
    /// A buffer or an inbox was full.
    Full,
    /// A `drop` command removed the message.
    Dropped,
    /// The message's TCP connection closed before delivery.
    Closed,
}

impl Event {
    /// Returns this event and its causes, newest first.
    pub fn lineage(self: &Rc<Self>) -> impl Iterator<Item = &Rc<Self>> {
        std::iter::successors(Some(self), |event| event.cause.as_ref())
    }

    /// Returns the receiver if this event sends a message, or the sender if it receives one.
    pub fn peer(&self) -> Option<NodeId> {
        match self.kind {
            Kind::Send { to: peer, .. } | Kind::Receive(peer) => Some(peer),
            _ => None,
        }
    }

    /// Returns the receiver, if this event sends a message.
    pub fn receiver(&self) -> Option<NodeId> {
        if let Kind::Send { to, .. } = self.kind { Some(to) } else { None }
    }

    /// Returns the sender, if this event receives a message.
    pub fn sender(&self) -> Option<NodeId> {
        if let Kind::Receive(from) = self.kind { Some(from) } else { None }
    }
}
