//! Records a graded run and halts it at the first error or exceeded budget.
//!
//! Until it halts, a monitored run is identical to its unmonitored replay. Clones of a run share their monitor, so a
//! monitored run cannot be rewound.

use super::budget::Budgets;
use super::probe::Probe;
use super::watch::Watch;
use super::{Ctx, Message, Node, Program, key};
use crate::protocol::{NodeId, Update};
use crate::time::Instant;
use small_python::Data;
use std::collections::BTreeMap;

/// The chain length, in consecutive `on_message` calls, from which a message also counts against [`Budgets::chained`].
pub(crate) const LONG_CHAIN: u8 = 10;

/// Everything that the grader knows about a run beyond the simulator's counters.
#[derive(Debug)]
pub(crate) struct Monitor {
    pub budgets: Budgets,
    /// Why the run was halted. Once this is set, no more handlers run.
    pub halt: Option<Halt>,
    /// The line of the error that crashed a node.
    pub error_line: Option<u32>,
    /// When each client write happened, whatever the program did with it.
    pub writes: BTreeMap<Update, Instant>,
    /// Every message, in the order sent.
    pub sent: Vec<Sent>,
    /// Every handler call, in order.
    pub calls: Vec<Call>,
    /// The time and [`Call::index`] of each node's latest call.
    latest_calls: Vec<(Instant, u32)>,
    /// Every change to a node's `known`, in order. Crashes are not included.
    pub changes: Vec<Change>,
    /// Detects updates in messages, for [`Sent::has_update`]. Present only if the grader needs that field.
    pub probe: Option<Probe>,
    /// Records some nodes' variables around each call. Present only when the grader replays a failure.
    pub watch: Option<Watch>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Call {
    pub at: Instant,
    pub node: NodeId,
    /// The number of calls that the node had already run at the same simulated instant.
    pub index: u32,
    pub trigger: Trigger,
    /// The number of messages that the call sent.
    pub sent: u32,
    pub steps: u32,
}

/// The event that caused a handler call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Trigger {
    Start,
    Tick,
    Write(Update),
    /// A message arrived. Holds the message's index in [`Monitor::sent`].
    Message(u32),
}

impl Trigger {
    /// Returns the handler's name, or `None` for the program's top level.
    pub fn handler(self) -> Option<&'static str> {
        match self {
            Self::Start => None,
            Self::Tick => Some("on_tick"),
            Self::Write(_) => Some("on_write"),
            Self::Message(_) => Some("on_message"),
        }
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Sent {
    pub at: Instant,
    pub from: NodeId,
    pub to: NodeId,
    pub payload: u32,
    /// The position in [`Monitor::calls`] of the call that sent it.
    pub call: u32,
    /// The length of the chain of `on_message` calls that led to this message.
    pub depth: u8,
    /// Whether the message contains a key and version that would be a valid entry of `known`.
    pub has_entries: bool,
    /// Whether the message carries an update that the grader is looking for, according to the [`Probe`].
    pub has_update: bool,
    /// Whether handling the message added or changed an entry in the receiver's `known`.
    pub taught: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Change {
    pub at: Instant,
    pub node: NodeId,
    /// The entry after the change. Version 0 means that it was removed, or is unreadable.
    pub entry: Update,
    /// Whether the key is still in `known`, but its value is not a valid version. Recorded only with a
    /// [`Monitor::watch`].
    pub is_unreadable: bool,
    /// The version before the change, or 0.
    pub previous: u32,
    /// The index in [`Monitor::calls`] of the call that made the change.
    pub call: u32,
}

#[derive(Clone, Debug)]
pub(crate) struct Halt {
    pub at: Instant,
    pub node: NodeId,
    pub reason: Reason,
}

#[derive(Clone, Debug)]
pub(crate) enum Reason {
    /// The program raised an error.
    Error(String),
    /// One node reached a limit that applies to every run, as an infinite loop does.
    Limit(String),
    Traffic(Traffic),
    Steps,
    /// A node exceeded the memory budget by holding this many values.
    Memory(u32),
}

/// Identifies one of the [`Budgets`] for network traffic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Traffic {
    Messages,
    Bytes,
    Chained,
}

impl Monitor {
    pub(super) fn new(budgets: Budgets, nodes: u32) -> Self {
        Self {
            budgets,
            halt: None,
            error_line: None,
            writes: BTreeMap::new(),
            sent: Vec::new(),
            calls: Vec::new(),
            latest_calls: vec![(Instant::NEVER, 0); nodes as usize],
            changes: Vec::new(),
            probe: None,
            watch: None,
        }
    }

    /// Returns the call at a position in [`Self::calls`].
    pub fn call(&self, position: u32) -> Call {
        self.calls[position as usize]
    }

    /// Returns the message that a call handled.
    pub fn message(&self, call: &Call) -> Option<&Sent> {
        if let Trigger::Message(index) = call.trigger { Some(&self.sent[index as usize]) } else { None }
    }

    /// Returns each call of `on_message` with its message, in order.
    pub fn handled(&self) -> impl DoubleEndedIterator<Item = (&Call, &Sent)> {
        self.calls.iter().filter_map(|call| Some((call, self.message(call)?)))
    }

    /// Returns the messages sent at or after `since`.
    pub fn sent_since(&self, since: Instant) -> &[Sent] {
        &self.sent[self.sent.partition_point(|message| message.at < since)..]
    }

    /// Returns the messages that reached a running node, in order of arrival.
    pub fn delivered(&self) -> impl DoubleEndedIterator<Item = (Instant, &Sent)> {
        self.handled().map(|(call, message)| (call.at, message))
    }

    pub(super) fn stop(&mut self, ctx: &Ctx<'_>, reason: Reason) {
        self.halt.get_or_insert(Halt { at: ctx.steady, node: ctx.me, reason });
    }

    pub(super) fn begin_call(&mut self, ctx: &Ctx<'_>, trigger: Trigger) {
        let (at, index) = &mut self.latest_calls[ctx.me.index()];
        (*at, *index) = (ctx.steady, if *at == ctx.steady { *index + 1 } else { 0 });
        self.calls.push(Call { at: ctx.steady, node: ctx.me, index: *index, trigger, sent: 0, steps: 0 });
    }

    /// Returns the position of the running call.
    pub(super) fn current_call(&self) -> u32 {
        self.calls.len() as u32 - 1
    }

    /// Records a sent message, sets its index, and charges it to the traffic budgets.
    pub(super) fn record_send(&mut self, program: &Program, ctx: &Ctx<'_>, to: NodeId, message: &mut Message) {
        let (at, from, call) = (ctx.steady, ctx.me, self.current_call());
        let Message { payload, depth, tells: has_entries, .. } = *message;
        let probe = self.probe.as_mut().filter(|_| !self.writes.is_empty());
        let has_update = probe.is_some_and(|probe| probe.finds_update(program, ctx, to, message));
        message.index = self.sent.len() as u32;
        self.sent.push(Sent { at, from, to, payload, call, depth, has_entries, has_update, taught: false });
        self.calls[call as usize].sent += 1;
        let Budgets { messages, bytes, chained, .. } = &mut self.budgets;
        let charges = [
            (Traffic::Messages, messages, 1),
            (Traffic::Bytes, bytes, payload.into()),
            (Traffic::Chained, chained, (depth >= LONG_CHAIN).into()),
        ];
        let exceeded = charges.into_iter().find_map(|(kind, bucket, cost)| (!bucket.take(cost, at)).then_some(kind));
        if let Some(exceeded) = exceeded {
            self.stop(ctx, Reason::Traffic(exceeded));
        }
    }

    pub(super) fn record_change(&mut self, program: &Program, node: &Node, entry: Update, previous: u32) {
        let keeps_key = || program.read(node, "known").is_some_and(|known| has_key(&known, &key(entry.subject)));
        let is_unreadable = entry.version == 0 && self.watch.is_some() && keeps_key();
        let call = self.current_call();
        let Call { at, node, trigger, .. } = self.call(call);
        self.changes.push(Change { at, node, entry, is_unreadable, previous, call });
        if let Trigger::Message(index) = trigger {
            self.sent[index as usize].taught |= entry.version > 0;
        }
    }

    /// Charges a finished call's steps to the step budget, and checks its node's `values` against the memory budget.
    pub(super) fn finish_call(&mut self, ctx: &Ctx<'_>, steps: u64, values: u32) {
        let call = self.current_call();
        self.calls[call as usize].steps = steps as u32;
        if !self.budgets.steps.take(steps, ctx.steady) {
            self.stop(ctx, Reason::Steps);
        } else if u64::from(values) > self.budgets.memory {
            self.stop(ctx, Reason::Memory(values));
        }
    }
}

/// Returns whether `dict` contains `key`. An instance of a dict subclass appears as a tuple that holds the dict.
fn has_key(dict: &Data, key: &str) -> bool {
    match dict {
        Data::Dict(entries) => entries.iter().any(|(other, _)| matches!(other, Data::Text(other) if **other == *key)),
        Data::Tuple(parts) => parts.iter().any(|part| has_key(part, key)),
        _ => false,
    }
}
