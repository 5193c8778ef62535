//! Records the events of a replay with their causes.
//!
//! Nothing here is generic over the protocol, so it is compiled once. Every event is created, but only those that pass
//! the [`Filter`] are kept, along with their causes. Memory use thus depends on the filter, not on the cluster's
//! traffic.

mod replayed;

use super::call::{Envelope, Input};
use super::event::{Counter, Delivery, Event, Kind, Phi, Process, TraceAttempt};
use super::follower::Follower;
use super::state_row::StateRow;
use super::{Fate, Flight, NodeEvent};
use crate::protocol::{Alarm, Belief, Means, NodeId, Note, Priority, Shape, Update};
use crate::report::Origin;
use crate::time::Instant;
use replayed::Replayed;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

/// The maximum length of a chain of causes. Without a limit, two nodes that keep answering each other would grow one
/// forever.
const MAX_DEPTH: u8 = 96;

/// The state changes that a trace records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Topic {
    /// Every membership status change and every update, at the filter's nodes.
    Everything,
    /// Changes to this node's membership status, at all nodes.
    Verdict(NodeId),
    /// Updates with the same subject as this one, at all nodes.
    Value(Update),
    /// The state row with this key, at the filter's nodes.
    State(String),
}

/// Selects the events to keep.
#[derive(Clone, Debug)]
pub(crate) struct Filter {
    pub topic: Topic,
    /// Messages from or to these nodes are kept. Empty means all nodes.
    pub nodes: Vec<NodeId>,
    /// The maximum number of events to keep. The oldest are discarded first.
    pub capacity: usize,
}

/// Reads the state of the run that is being traced.
pub(crate) trait StateReader {
    fn status(&self, node: NodeId, subject: NodeId) -> Belief;
    fn counter(&self, node: NodeId, subject: NodeId) -> Option<Counter>;
    /// Returns φ and its threshold, if the accrual failure detector of `node` has reached the threshold for `subject`.
    fn excessive_phi(&self, node: NodeId, subject: NodeId) -> Option<Phi>;
    fn rows(&self, node: NodeId) -> Vec<StateRow>;
    fn update_name(&self, update: Update) -> String;
    /// Returns the shape of each message kind, if the run is a recording of real nodes.
    fn recorded_shapes(&self) -> Option<Vec<Shape>>;
    /// Returns the cause that a recording of real nodes gives for a note of the latest handler.
    fn note_origin(&self, node: NodeId, note: &Note) -> Option<Origin>;
}

/// The events of one replay.
#[derive(Clone)]
pub(crate) struct Tracer {
    filter: Filter,
    /// The kept events, in order.
    pub events: VecDeque<Rc<Event>>,
    /// Whether events were discarded for lack of capacity.
    pub overflowed: bool,
    /// Tracks one node's position in the pseudocode. Set only in a replay for the Code view.
    pub follower: Option<Box<Follower>>,
    /// The index, in the simulator's storage of messages in flight, of the most recently received message.
    received_slot: u32,
    next_id: u64,
    /// The event whose effects are being applied.
    current: Option<Rc<Event>>,
    /// The event of the latest command. Cleared when an unrelated event begins.
    command: Option<Rc<Event>>,
    /// Whether the latest command is protocol-specific, such as `leave`.
    is_own_command: bool,
    /// Whether the receiver's failure detector treats the message that is being sent as a sign of life.
    pub is_monitored: bool,
    last_send: Option<Sent>,
    /// The send event of each message in flight, by the message's index (slot) in the simulator's storage.
    in_flight: Vec<Option<Sent>>,
    timer_names: Vec<Rc<str>>,
    nodes: Vec<NodeTrace>,
    /// Set only for a recording of real nodes.
    replayed: Option<Replayed>,
}

#[derive(Clone)]
struct Sent {
    event: Rc<Event>,
    kept: bool,
}

#[derive(Clone, Default)]
struct NodeTrace {
    selected: bool,
    timers: Vec<PendingTimer>,
    /// The receive events of the node's deferred message parts, as one stack per priority.
    deferred: [Vec<Rc<Event>>; 2],
    stopped: Option<Rc<Event>>,
    status: Belief,
    counter: Option<Counter>,
    row: String,
}

#[derive(Clone)]
struct PendingTimer {
    due: Instant,
    name: Rc<str>,
    cause: Option<Rc<Event>>,
}

impl Tracer {
    /// Starts tracing a cluster of `nodes` nodes, with its current `state` as the baseline.
    pub fn new(filter: Filter, nodes: u32, state: &dyn StateReader) -> Box<Self> {
        let baseline = |node: NodeId| {
            let selected = filter.nodes.is_empty() || filter.nodes.contains(&node);
            let mut trace = NodeTrace { selected, ..NodeTrace::default() };
            match &filter.topic {
                Topic::Verdict(subject) => {
                    trace.status = state.status(node, *subject);
                    trace.counter = state.counter(node, *subject);
                }
                Topic::Everything => trace.counter = state.counter(node, node),
                Topic::State(key) if selected => trace.row = row(state, node, key),
                _ => {}
            }
            trace
        };
        Box::new(Self {
            nodes: (1..=nodes).map(NodeId::new).map(baseline).collect(),
            filter,
            events: VecDeque::new(),
            overflowed: false,
            follower: None,
            received_slot: 0,
            next_id: 0,
            current: None,
            command: None,
            is_own_command: false,
            is_monitored: true,
            last_send: None,
            in_flight: Vec::new(),
            timer_names: Vec::new(),
            replayed: state.recorded_shapes().map(Replayed::new),
        })
    }

    fn create(&mut self, at: Instant, node: NodeId, cause: Option<Rc<Event>>, kind: Kind) -> Rc<Event> {
        // Cut a chain only at a send or a timer, so that a receive event always keeps its send event.
        let may_cut = matches!(kind, Kind::Send { .. } | Kind::Timer { .. });
        let cause = cause.filter(|cause| cause.depth < MAX_DEPTH || !may_cut);
        let depth = cause.as_ref().map_or(0, |cause| cause.depth.saturating_add(1));
        self.next_id += 1;
        Rc::new(Event { id: self.next_id, at, node, cause, depth, kind })
    }

    fn keep(&mut self, event: &Rc<Event>) {
        if self.events.len() >= self.filter.capacity {
            self.events.pop_front();
            self.overflowed = true;
        }
        self.events.push_back(event.clone());
    }

    /// Creates and keeps an event whose cause is the current event.
    fn record(&mut self, at: Instant, node: NodeId, kind: Kind) -> Rc<Event> {
        let event = self.create(at, node, self.current.clone(), kind);
        self.keep(&event);
        event
    }

    fn is_selected(&self, node: NodeId) -> bool {
        self.nodes[node.index()].selected
    }

    /// Returns the tracker of pseudocode lines for the Code view, if it is tracking `node`.
    pub fn follower_of(&mut self, node: NodeId) -> Option<&mut Follower> {
        self.follower.as_deref_mut().filter(|follower| follower.node == node)
    }

    /// Returns the input of the handler that has just run. `read` describes a message, given its slot and its sender.
    pub fn input(&self, read: &dyn Fn(u32, NodeId) -> Envelope) -> Input {
        match self.current.as_ref().map(|event| &event.kind) {
            Some(Kind::Timer { name, .. }) => Input::Timer(name.clone()),
            Some(Kind::Receive(from)) => Input::Message(read(self.received_slot, *from)),
            Some(Kind::Order(_)) => Input::Command,
            _ => Input::Other,
        }
    }

    /// Returns the event whose effects are being applied.
    pub fn current(&self) -> Option<&Rc<Event>> {
        self.current.as_ref()
    }

    /// Makes `event` the cause of the events that follow.
    pub fn enter(&mut self, event: Option<Rc<Event>>) {
        self.command = None;
        self.current = event;
    }

    #[cold]
    pub fn command(&mut self, at: Instant, text: &str, is_own: bool) {
        self.is_own_command = is_own;
        self.current = None;
        self.command = Some(self.record(at, NodeId::NOBODY, Kind::Command(text.into())));
        self.current = self.command.clone();
    }

    /// Returns the event of the command that is currently running.
    pub fn acting_command(&self) -> Option<Rc<Event>> {
        self.command.clone()
    }

    /// Makes a command that was given at `at`, and has waited for a paused node, the cause of the events that follow.
    /// `event` is `None` if the trace began after `at`.
    #[cold]
    pub fn resume_command(&mut self, event: Option<Rc<Event>>, at: Instant, text: &str, is_own: bool) {
        self.is_own_command = is_own;
        self.command = event.or_else(|| Some(self.create(at, NodeId::NOBODY, None, Kind::Command(text.into()))));
        self.current = self.command.clone();
    }

    fn timer_name(&mut self, alarm: &Alarm<'_>) -> Rc<str> {
        let known = self.timer_names.iter().find(|name| ***name == *alarm.label).cloned();
        known.unwrap_or_else(|| self.timer_names.push_mut(Rc::from(&*alarm.label)).clone())
    }

    /// Records the current event as the cause of a timer. A periodic timer has no cause, whether it is declared as
    /// periodic or just sets itself again.
    #[cold]
    pub fn timer_set(&mut self, node: NodeId, due: Instant, alarm: &Alarm<'_>) {
        if let Some(follower) = self.follower_of(node) {
            follower.timer_set(&alarm.label, due);
        }
        if alarm.every.is_some() {
            return;
        }
        let name = self.timer_name(alarm);
        let repeats = |event: &Event| matches!(&event.kind, Kind::Timer { name: own, .. } if *own == name);
        let cause = self.current.clone().filter(|event| alarm.awaits || !repeats(event));
        self.nodes[node.index()].timers.push(PendingTimer { due, name, cause });
    }

    /// Records that a timer fired, and finds its cause. Timers with the same name fire in order of their due times,
    /// even if a pause has delayed them.
    #[cold]
    pub fn timer_fired(&mut self, at: Instant, node: NodeId, alarm: &Alarm<'_>) {
        let name = self.timer_name(alarm);
        let timers = &mut self.nodes[node.index()].timers;
        let due = timers.iter().enumerate().filter(|(_, timer)| timer.due <= at && timer.name == name);
        let first = due.min_by_key(|(_, timer)| timer.due).map(|(index, _)| index);
        let cause = first.and_then(|index| timers.remove(index).cause);
        let event = self.create(at, node, cause, Kind::Timer { name, timeout: alarm.awaits });
        self.enter(Some(event));
    }

    /// Records a sent message. The trace keeps it if its sender or receiver is one of the filter's nodes. It also keeps
    /// a message sent in response to one from such a node, since that may relay a request or a reply.
    #[cold]
    pub fn sent(&mut self, flight: Flight) {
        let Flight { sent, from, to, kind, arrives, .. } = flight;
        let prompter = self.current.as_ref().and_then(|event| event.sender());
        let kept = [from, to].into_iter().chain(prompter).any(|node| self.is_selected(node));
        let (carries, is_monitored) = (flight.carries(), self.is_monitored);
        let send = Kind::Send { to, kind, due: arrives.into(), carries, is_monitored, attempts: RefCell::default() };
        let event = self.create(sent, from, self.cause_of_send(to, kind), send);
        if kept {
            self.keep(&event);
        }
        match flight.fate {
            Fate::Arrives => self.last_send = Some(Sent { event, kept }),
            fate => self.record_failure(sent, Sent { event, kept }, fate.into()),
        }
    }

    /// Records that the simulator stored the message just sent in `slot`.
    #[cold]
    pub fn posted(&mut self, slot: u32) {
        self.in_flight.resize(self.in_flight.len().max(slot as usize + 1), None);
        self.in_flight[slot as usize] = self.last_send.take();
    }

    fn send_event(&self, slot: u32) -> Option<&Event> {
        Some(&self.in_flight.get(slot as usize)?.as_ref()?.event)
    }

    /// Records an attempt by TCP to transmit the message in `slot`.
    #[cold]
    pub fn attempted(&mut self, slot: u32, flight: &Flight) {
        if let Some(Event { kind: Kind::Send { due, attempts, .. }, .. }) = self.send_event(slot) {
            attempts.borrow_mut().push(TraceAttempt::new(flight.sent, flight.arrives, flight.fate));
            due.set(due.get().max(flight.arrives));
        }
    }

    /// Records that a command dropped the latest attempt for the message in `slot`, which was due at `arrives`.
    #[cold]
    pub fn lost_attempt(&mut self, slot: u32, arrives: Instant) {
        if let Some(Event { at, kind: Kind::Send { attempts, .. }, .. }) = self.send_event(slot) {
            let mut attempts = attempts.borrow_mut();
            let latest = attempts.pop().unwrap_or(TraceAttempt::new(*at, arrives, Fate::Lost));
            attempts.push(TraceAttempt { lost: true, ..latest });
        }
    }

    /// Records that TCP will deliver the message in `slot` at `arrives`.
    #[cold]
    pub fn rescheduled(&mut self, slot: u32, arrives: Instant) {
        if let Some(Event { kind: Kind::Send { due, .. }, .. }) = self.send_event(slot) {
            due.set(arrives);
        }
    }

    fn take_message(&mut self, slot: u32) -> Option<Sent> {
        self.in_flight.get_mut(slot as usize)?.take()
    }

    #[cold]
    pub fn received(&mut self, at: Instant, slot: u32, from: NodeId, to: NodeId) {
        self.received_slot = slot;
        let sent = self.take_message(slot);
        let kept = sent.as_ref().is_some_and(|sent| sent.kept);
        let event = self.create(at, to, sent.map(|sent| sent.event), Kind::Receive(from));
        if kept {
            self.keep(&event);
        }
        if let Some(replayed) = &mut self.replayed {
            replayed.add_arrival(&event);
        }
        self.enter(Some(event));
    }

    #[cold]
    pub fn failed(&mut self, at: Instant, slot: u32, delivery: Delivery) {
        if let Some(sent) = self.take_message(slot) {
            self.record_failure(at, sent, delivery);
        }
    }

    fn record_failure(&mut self, at: Instant, sent: Sent, delivery: Delivery) {
        if sent.kept {
            let failure = self.create(at, sent.event.node, Some(sent.event), Kind::Failure(delivery));
            self.keep(&failure);
        }
    }

    /// Records that `node` deferred a part of the message that it just received.
    #[cold]
    pub fn deferred(&mut self, node: NodeId, priority: Priority) {
        self.nodes[node.index()].deferred[priority as usize].extend(self.current.clone());
    }

    /// Records that `node` is handling a deferred message part: the newest one with the highest priority.
    #[cold]
    pub fn resumed(&mut self, at: Instant, node: NodeId, from: NodeId) {
        let heap = self.nodes[node.index()].deferred.iter_mut().find(|heap| !heap.is_empty());
        let arrival = heap.and_then(|heap| heap.pop_if(|arrival| arrival.sender() == Some(from)));
        let arrival = arrival.unwrap_or_else(|| self.create(at, node, None, Kind::Receive(from)));
        self.enter(Some(arrival));
    }

    #[cold]
    pub fn disconnected(&mut self, at: Instant, node: NodeId, peer: NodeId) {
        let event = self.create(at, node, self.nodes[peer.index()].stopped.clone(), Kind::Disconnect(peer));
        self.enter(Some(event));
    }

    #[cold]
    pub fn process(&mut self, at: Instant, node: NodeId, change: Process) {
        self.current = self.command.clone().or(self.current.take());
        let event = self.record(at, node, Kind::Process(change));
        let trace = &mut self.nodes[node.index()];
        match change {
            Process::Crash | Process::Leave => {
                let row = std::mem::take(&mut trace.row);
                *trace = NodeTrace { selected: trace.selected, stopped: Some(event), row, ..NodeTrace::default() };
            }
            Process::Join | Process::Restart | Process::Wipe => self.current = Some(event),
            Process::Pause | Process::Resume => {}
        }
    }

    /// Records the state changes that a handler made at `node`. Call this before the handler's messages are sent.
    #[cold]
    pub fn handled(&mut self, at: Instant, node: NodeId, notes: &[Note], state: &dyn StateReader) {
        if let Some(command) = self.command.clone()
            && let Kind::Command(text) = &command.kind
            && self.current.as_ref().is_none_or(|event| event.node != node)
        {
            let order = self.create(at, node, Some(command.clone()), Kind::Order(text.clone()));
            if self.is_own_command && self.filter.topic == Topic::Verdict(node) {
                self.keep(&order);
            }
            self.current = Some(order);
        }
        self.poll_counter(at, node, state);
        for note in notes {
            self.record_note(at, node, *note, state);
        }
        let trace = &mut self.nodes[node.index()];
        match &self.filter.topic {
            // Protocols do not report every status change, such as forgetting a node or resetting on a restart.
            &Topic::Verdict(subject) => {
                let belief = state.status(node, subject);
                if belief != trace.status {
                    self.record_note(at, node, Note::Believes { subject, belief, source: NodeId::NOBODY }, state);
                }
            }
            Topic::State(key) if trace.selected => {
                let value = row(state, node, key);
                if value != std::mem::replace(&mut trace.row, value.clone()) {
                    self.record(at, node, Kind::State(value.into()));
                }
            }
            _ => {}
        }
    }

    /// Extends the trace to a node that is about to start for the first time.
    pub fn add_node(&mut self, node: NodeId) {
        let selected = self.filter.nodes.is_empty() || self.filter.nodes.contains(&node);
        self.nodes.push(NodeTrace { selected, ..NodeTrace::default() });
    }

    /// Records a change in the traced node's incarnation number or heartbeat count, as seen by `node`. With
    /// `Topic::Everything`, records only refutations, where a node raises its own counter in response to a message.
    fn poll_counter(&mut self, at: Instant, node: NodeId, state: &dyn StateReader) {
        let (subject, wanted) = match self.filter.topic {
            Topic::Verdict(subject) => (subject, true),
            Topic::Everything if self.is_selected(node) => {
                (node, self.current.as_ref().is_some_and(|event| event.sender().is_some()))
            }
            _ => return,
        };
        let counter = state.counter(node, subject);
        let changed = counter != std::mem::replace(&mut self.nodes[node.index()].counter, counter);
        if let Some(counter) = counter.filter(|_| changed && wanted) {
            self.record(at, node, Kind::Counter { subject, counter });
        }
    }

    fn record_note(&mut self, at: Instant, node: NodeId, note: Note, state: &dyn StateReader) {
        let topic = &self.filter.topic;
        // A selected sender's trace includes what its messages changed, which tells news from routine traffic.
        let sender = self.current.as_ref().and_then(|event| event.sender());
        let is_watched = self.is_selected(node) || sender.is_some_and(|from| self.is_selected(from));
        let everything = *topic == Topic::Everything && is_watched;
        let is_topic = |update: Update| matches!(topic, Topic::Value(value) if value.subject == update.subject);
        let kind = match note {
            Note::Believes { subject, belief, source } if everything || *topic == Topic::Verdict(subject) => {
                self.nodes[node.index()].status = belief;
                let phi = (belief == Belief::Dead).then(|| state.excessive_phi(node, subject)).flatten();
                Kind::Verdict { subject, belief, source, counter: state.counter(node, subject), phi }
            }
            Note::Learned { update, from, means, .. } if everything || is_topic(update) => {
                Kind::Learn { update, name: state.update_name(update).into(), from, own: means == Means::Own }
            }
            Note::TookOver { from, .. } if everything => Kind::Takeover(from),
            _ => return,
        };
        let cause = match state.note_origin(node, &note) {
            Some(origin) => self.recorded_cause(at, node, origin),
            None => self.current.clone(),
        };
        let event = self.create(at, node, cause, kind);
        self.keep(&event);
    }
}

/// Returns the value of the state row `key` at `node`, or an empty string if there is no such row.
pub(crate) fn row(state: &dyn StateReader, node: NodeId, key: &str) -> String {
    state.rows(node).into_iter().find(|row| row.key == key).map(|row| row.value).unwrap_or_default()
}

impl From<Fate> for Delivery {
    fn from(fate: Fate) -> Self {
        match fate {
            Fate::Arrives => Self::Delivered,
            Fate::Lost => Self::Lost,
            Fate::Down => Self::Down,
            Fate::Cut => Self::Cut,
            Fate::Refused => Self::Full,
        }
    }
}

impl Process {
    /// Converts a node event that starts or stops a process to the matching change.
    pub fn of(node_event: &NodeEvent) -> Self {
        match node_event {
            NodeEvent::Left => Self::Leave,
            NodeEvent::Joined(_) => Self::Join,
            NodeEvent::Restarted => Self::Restart,
            NodeEvent::Wiped => Self::Wipe,
            _ => Self::Crash,
        }
    }
}
