//! Groups messages into anti-entropy exchanges. In a traced replay of the run, each message's chain of causes leads
//! back to the timer that began its exchange.

use super::comparison::{self, written_at};
use super::{ExchangeMessage, ExchangeOutcome, ExchangeView, MAX_RECENT, MAX_REPAIRS};
use crate::observe::Fate;
use crate::observe::event::{Delivery, Event, Kind};
use crate::report::{ExchangeContent, ExchangeStep};
use crate::sim::inspect::exchanges::ExchangeSteps;
use crate::sim::query::World;
use crate::time::{Instant, micros};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The number of events to replay before the trace is drained, which bounds its memory.
const SLICE_EVENTS: u64 = 512;
/// How many anti-entropy exchanges are kept, in addition to those that repaired a node.
const KEPT: usize = 4 * MAX_RECENT;

/// The log of anti-entropy exchanges that a run keeps between queries.
pub(in crate::engine) type KeptLog = Cell<Option<Log>>;

pub(in crate::engine) struct Log {
    world: Box<dyn World>,
    /// The start of the period covered: the log has every exchange that had not ended before this time.
    start: Instant,
    /// The end of the period covered. The replay's clock is slightly earlier if no event has run at this time.
    end: Instant,
    /// The exchanges, keyed by the trace id of their first send.
    exchanges: BTreeMap<u64, Entry>,
}

struct Entry {
    exchange: ExchangeView,
    /// The trace id of each message's send.
    sends: Vec<u64>,
}

impl Log {
    pub fn new(start: Instant, mut world: Box<dyn World>) -> Self {
        world.trace_exchanges();
        Self { world, start, end: start, exchanges: BTreeMap::new() }
    }

    /// Returns whether the log covers the time `start`, and its replay can be advanced to the state `present`.
    pub fn can_continue(&self, start: Instant, present: &dyn World) -> bool {
        (self.start..=self.end).contains(&start)
            && self.world.tally().events <= present.tally().events
            && self.world.leads_to(present)
    }

    pub fn catch_up(&mut self, present: &dyn World) {
        self.world.plan(present.commands());
        self.end = present.now();
        let just_before = Instant::from_micros(self.end.micros().saturating_sub(1));
        while self.world.now() < self.end {
            let count = self.world.advance(just_before, SLICE_EVENTS);
            self.drain_trace();
            if count < SLICE_EVENTS {
                break;
            }
        }
        // A step can end between two events with the same time, so replay the last instant one event at a time.
        while (self.world.tally().events < present.tally().events || self.world.executed() < present.executed())
            && self.world.run_next(self.end)
        {
            self.drain_trace();
        }
    }

    /// Records the events that were replayed since the last call.
    fn drain_trace(&mut self) {
        let (events, steps) = self.world.take_exchange_trace();
        for event in &events {
            self.record(event, &steps);
        }
        if self.exchanges.len() > 2 * KEPT {
            let kept = self.latest(KEPT, &|_| true);
            self.exchanges.retain(|id, _| kept.binary_search(id).is_ok());
        }
    }

    /// Returns the latest exchanges that repaired a node, and the latest exchanges that had not ended before `since`.
    pub fn select(&self, since: f64) -> Vec<ExchangeView> {
        let ids = self.latest(MAX_RECENT, &|exchange| exchange.ended_at.is_none_or(|at| at >= since));
        ids.iter().map(|id| self.exchanges[id].exchange.clone()).collect()
    }

    /// Returns the sorted ids of the latest exchanges that repaired a node, and of the latest `count` that pass `test`.
    fn latest(&self, count: usize, test: &dyn Fn(&ExchangeView) -> bool) -> Vec<u64> {
        let newest_first = || self.exchanges.iter().rev();
        let repairs = newest_first().filter(|(_, entry)| entry.exchange.outcome == ExchangeOutcome::Repaired);
        let recent = newest_first().filter(|(_, entry)| test(&entry.exchange));
        let mut ids: Vec<u64> = repairs.take(MAX_REPAIRS).chain(recent.take(count)).map(|(id, _)| *id).collect();
        ids.sort_unstable();
        ids.dedup();
        ids
    }

    fn record(&mut self, event: &Rc<Event>, steps: &ExchangeSteps) {
        let Some((first_send, last_send)) = sends_behind(event) else { return };
        let world = &*self.world;
        let handler = event.cause.as_ref();
        let sent = handler.and_then(|handler| steps.sent.get(&handler.id)).and_then(|step| message(world, event, step));
        if let Some(message) = &sent
            && handler.is_some_and(|handler| matches!(handler.kind, Kind::Timer { .. }))
        {
            let (caller, peer, outcome) = (message.from, message.to, ExchangeOutcome::Pending);
            let round_comparisons =
                begun_at(&mut self.exchanges, message.sent_at).next().map_or(0, |other| other.round_comparisons);
            let exchange =
                ExchangeView { caller, peer, messages: Vec::new(), outcome, ended_at: None, round_comparisons };
            self.exchanges.insert(first_send, Entry { exchange, sends: Vec::new() });
        }
        // Skip messages that belong to no logged exchange: rumors, and exchanges that began before the replay.
        let Some(Entry { exchange, sends }) = self.exchanges.get_mut(&first_send) else { return };
        if let Some(mut message) = sent {
            if exchange.messages.first().is_some_and(|first| first.content == ExchangeContent::Request) {
                message.content = ExchangeContent::State;
            }
            exchange.messages.push(message);
            sends.push(last_send);
        } else if let Some(index) = sends.iter().position(|send| *send == last_send) {
            note_effect(world, &mut exchange.messages[index], event, steps.received.get(&event.id));
        }
        exchange.mark_newer();
        exchange.update_outcome();
        if first_send == last_send && matches!(event.kind, Kind::Receive(_)) {
            let start = exchange.messages[0].sent_at;
            for other in begun_at(&mut self.exchanges, start) {
                other.round_comparisons += 1;
            }
        }
    }
}

/// Returns the exchanges that began at the time `start`.
fn begun_at(exchanges: &mut BTreeMap<u64, Entry>, start: f64) -> impl Iterator<Item = &mut ExchangeView> {
    let newest_first = exchanges.values_mut().rev().map(|entry| &mut entry.exchange);
    newest_first
        .skip_while(move |exchange| exchange.messages[0].sent_at > start)
        .take_while(move |exchange| exchange.messages[0].sent_at == start)
}

/// Returns the ids of the first and the last send in the chain of messages that ends with `event`, or that caused it.
fn sends_behind(event: &Rc<Event>) -> Option<(u64, u64)> {
    let is_message = |event: &&Rc<Event>| event.peer().is_some();
    let chain = event.lineage().skip(usize::from(!is_message(&event))).take_while(is_message);
    let mut sends = chain.filter(|event| event.receiver().is_some()).map(|send| send.id);
    let last = sends.next()?;
    Some((sends.last().unwrap_or(last), last))
}

/// Returns the message that `event` sends, if it is a send.
fn message(world: &dyn World, event: &Event, step: &ExchangeStep) -> Option<ExchangeMessage> {
    let Kind::Send { to, kind, due, .. } = &event.kind else { return None };
    let latest = step.updates.iter().max_by_key(|update| written_at(world, **update));
    Some(ExchangeMessage {
        from: event.node,
        to: *to,
        kind: *kind,
        sent_at: micros(event.at),
        arrives_at: micros(due.get()),
        fate: Fate::Arrives as u8,
        ended_at: None,
        content: step.content,
        update: latest.map(|update| world.update_name(*update)),
        is_removal: latest.is_some_and(|update| world.is_deletion(*update)),
        comparison: None,
        repairs: false,
        brings_newer: false,
    })
}

/// Records that a message has arrived, failed, or delivered an update.
fn note_effect(world: &dyn World, message: &mut ExchangeMessage, event: &Event, received: Option<&ExchangeStep>) {
    match &event.kind {
        Kind::Receive(_) => {
            message.ended_at = Some(micros(event.at));
            // Skip the comparison for a message that only delivers missing entries, as it does not show the rest of the
            // sender's state.
            if message.content != ExchangeContent::Updates {
                message.comparison = received.and_then(|step| comparison::summarize(world, step));
            }
        }
        Kind::Failure(delivery) => {
            message.ended_at = Some(message.arrives_at.max(micros(event.at)));
            message.fate = match delivery {
                Delivery::Down => Fate::Down,
                Delivery::Cut => Fate::Cut,
                Delivery::Full => Fate::Refused,
                _ => Fate::Lost,
            } as u8;
        }
        Kind::Learn { .. } => message.repairs = true,
        _ => {}
    }
}
