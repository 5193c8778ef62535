//! Selects traced events, and turns them into the form that callers see.

use crate::observe::event::{Delivery, Event, Kind, Process, TraceAttempt};
use crate::observe::tracer::Tracer;
use crate::protocol::{Belief, MessageKind, NodeId, Shape};
use serde::Serialize;
use std::collections::BTreeMap;
use std::rc::Rc;

/// An event as callers see it. Times are in microseconds.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct TraceEvent {
    /// The time of the event.
    pub at: f64,
    /// The node at which the event happened; 0 for a command.
    pub node: NodeId,
    /// The kind of event: `command`, `order`, `timer`, `timeout`, `send`, `receive`, `disconnect`, `verdict`,
    /// `counter`, `write`, `learn`, `state`, `takeover`, `crash`, `leave`, `join`, `restart`, `wipe`, `pause` or
    /// `resume`.
    #[cfg_attr(
        test,
        ts(type = "'command' | 'order' | 'timer' | 'timeout' | 'send' | 'receive' | 'disconnect' | \
            'verdict' | 'counter' | 'write' | 'learn' | 'state' | 'takeover' | 'crash' | \
            'leave' | 'join' | 'restart' | 'wipe' | 'pause' | 'resume'")
    )]
    pub kind: &'static str,
    /// The command's text, the name of the timer, message or update, or the new value of a state row.
    pub name: String,
    /// The other end of a message or connection, or the subject of a verdict or counter; otherwise 0.
    pub peer: NodeId,
    /// The index of the event that triggered this one, if it is listed.
    pub cause: Option<usize>,
    /// In an explanation, the index of the earlier event that this one passes on or builds on.
    pub basis: Option<usize>,
    /// For a `verdict` event, the status that the node now holds for `peer`.
    pub belief: Option<Belief>,
    /// The name and value of the subject's incarnation number or heartbeat count.
    pub counter: Option<(&'static str, u32)>,
    /// Whether a status was adopted from another node, rather than detected by this node.
    pub adopted: bool,
    /// φ and its threshold, if an accrual failure detector changed the status.
    pub phi: Option<(f64, f64)>,
    /// The message that a `send` sends.
    pub message: Option<TraceMessage>,
}

/// A traced message.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct TraceMessage {
    /// Position in the protocol's list of message kinds.
    pub kind: u8,
    /// The shape in which the message is drawn.
    pub shape: Shape,
    /// The delivery status.
    pub delivery: Delivery,
    /// When the message arrives, or would have arrived, in microseconds.
    pub due: f64,
    /// Whether the message carries the latest update, or the one being explained.
    pub carries: bool,
    /// TCP's transmission attempts. Empty if the message was sent at once and could not be lost, or if none was made
    /// yet.
    pub attempts: Vec<TraceAttempt>,
}

/// The arrival or failure of each traced message, by the id of its send event.
pub(crate) struct Outcomes(BTreeMap<u64, Rc<Event>>);

impl Outcomes {
    pub fn new(tracer: &Tracer) -> Self {
        let mut outcomes = BTreeMap::new();
        for event in &tracer.events {
            if let (Kind::Receive(_) | Kind::Failure(_), Some(send)) = (&event.kind, &event.cause) {
                outcomes.insert(send.id, event.clone());
            }
        }
        Self(outcomes)
    }

    pub fn of(&self, send: &Event) -> Option<&Rc<Event>> {
        self.0.get(&send.id)
    }

    pub fn delivery(&self, send: &Event) -> Delivery {
        match self.of(send).map(|outcome| &outcome.kind) {
            Some(Kind::Failure(delivery)) => *delivery,
            Some(_) => Delivery::Delivered,
            None => Delivery::Pending,
        }
    }
}

/// A subset of the traced events, to be exported to a caller.
#[derive(Default)]
pub(crate) struct Selection {
    events: BTreeMap<u64, Rc<Event>>,
    /// Maps an event's id to the earlier event whose information it passes on or builds on.
    bases: BTreeMap<u64, Rc<Event>>,
}

impl Selection {
    /// Adds an event. Failure events are skipped, because they are reported as the delivery status of their message.
    pub fn add(&mut self, event: &Rc<Event>) {
        if !matches!(event.kind, Kind::Failure(_)) {
            self.events.insert(event.id, event.clone());
        }
    }

    /// Adds `basis`, and notes that `event` builds on it.
    pub fn link(&mut self, event: &Event, basis: &Rc<Event>) {
        self.add(basis);
        self.bases.insert(event.id, basis.clone());
    }

    /// Returns the selected send events, in order.
    pub fn into_sends(self) -> Vec<Rc<Event>> {
        self.events.into_values().filter(|event| event.receiver().is_some()).collect()
    }

    pub fn export(&self, outcomes: &Outcomes, kinds: &[MessageKind<'_>]) -> Vec<TraceEvent> {
        let ids: Vec<u64> = self.events.keys().copied().collect();
        let index = |event: Option<&Rc<Event>>| ids.binary_search(&event?.id).ok();
        let mut list: Vec<TraceEvent> = Vec::new();
        for event in self.events.values() {
            let mut entry = describe(event, outcomes, kinds);
            entry.cause = index(event.cause.as_ref());
            entry.basis = index(self.bases.get(&event.id));
            // A send that was kept only as a cause has no recorded outcome, but this event is its arrival.
            if let Some(send) = entry.cause.map(|cause| &mut list[cause])
                && let Some(message) = &mut send.message
            {
                message.delivery = Delivery::Delivered;
                entry.name.clone_from(&send.name);
            }
            list.push(entry);
        }
        list
    }
}

fn describe(event: &Event, outcomes: &Outcomes, kinds: &[MessageKind<'_>]) -> TraceEvent {
    let mut entry = TraceEvent { at: event.at.micros() as f64, node: event.node, ..TraceEvent::default() };
    let nobody = NodeId::NOBODY;
    let (kind, name, peer): (_, &str, _) = match &event.kind {
        Kind::Command(text) => ("command", text, nobody),
        Kind::Order(text) => ("order", text, nobody),
        Kind::Timer { name, timeout } => (if *timeout { "timeout" } else { "timer" }, name, nobody),
        &Kind::Send { to, kind, ref due, carries, ref attempts, .. } => {
            let MessageKind { name, shape, .. } = kinds[usize::from(kind)];
            let (delivery, due) = (outcomes.delivery(event), due.get().micros() as f64);
            entry.message =
                Some(TraceMessage { kind, shape, delivery, due, carries, attempts: attempts.borrow().clone() });
            ("send", name, to)
        }
        Kind::Receive(from) => ("receive", "", *from),
        Kind::Failure(_) => unreachable!("a selection holds no failures"),
        Kind::Disconnect(peer) => ("disconnect", "", *peer),
        Kind::Verdict { subject, belief, counter, source, phi } => {
            entry.adopted = *source != nobody && *source != event.node;
            entry.phi = *phi;
            entry.belief = Some(*belief);
            entry.counter = *counter;
            ("verdict", "", *subject)
        }
        Kind::Counter { subject, counter } => {
            entry.counter = Some(*counter);
            ("counter", "", *subject)
        }
        Kind::Learn { name, from, own, .. } => (if *own { "write" } else { "learn" }, name, *from),
        Kind::State(value) => ("state", value, nobody),
        Kind::Takeover(from) => ("takeover", "", *from),
        Kind::Process(change) => (process_name(*change), "", nobody),
    };
    TraceEvent { kind, name: name.into(), peer, ..entry }
}

fn process_name(change: Process) -> &'static str {
    match change {
        Process::Crash => "crash",
        Process::Leave => "leave",
        Process::Join => "join",
        Process::Restart => "restart",
        Process::Wipe => "wipe",
        Process::Pause => "pause",
        Process::Resume => "resume",
    }
}
