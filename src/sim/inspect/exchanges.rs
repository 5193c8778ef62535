//! Records the messages of anti-entropy exchanges during a traced replay. An untraced run never calls this code.

use crate::observe::Observer;
use crate::observe::event::Event;
use crate::observe::tracer::{Filter, Topic};
use crate::protocol::Protocol;
use crate::report::ExchangeStep;
use crate::sim::Simulation;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The largest total size of node state, in bytes, for which anti-entropy exchanges are traced. With more, replaying
/// every comparison would slow the page down.
const MAX_STATE_BYTES: usize = 2 << 20;

/// Descriptions of the anti-entropy messages that were sent and received, each keyed by the ID of the trace event whose
/// handler did so.
#[derive(Clone, Default)]
pub(crate) struct ExchangeSteps {
    pub sent: BTreeMap<u64, ExchangeStep>,
    pub received: BTreeMap<u64, ExchangeStep>,
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Returns whether the run may have exchanges, and its state is small enough to trace them.
    pub(crate) fn can_trace_exchanges(&self) -> bool {
        let states = self.nodes.iter().map(|host| &host.state);
        self.protocol.reporter().has_exchanges() && self.protocol.heap(states, &self.commons) <= MAX_STATE_BYTES
    }

    /// Starts tracing the anti-entropy exchanges of all nodes. Afterward, advance the run with an event limit, and call
    /// `take_exchange_trace` after each advance.
    pub(crate) fn trace_exchanges(&mut self) {
        self.start_trace(Filter { topic: Topic::Everything, nodes: Vec::new(), capacity: usize::MAX });
        self.exchange_steps = Some(Box::default());
    }

    /// Returns the events and exchange messages since the last call.
    pub(crate) fn take_exchange_trace(&mut self) -> (Vec<Rc<Event>>, ExchangeSteps) {
        let events = self.tracer.as_mut().map(|tracer| tracer.events.drain(..).collect());
        let steps = self.exchange_steps.as_deref_mut().map(std::mem::take);
        (events.unwrap_or_default(), steps.unwrap_or_default())
    }

    /// Adds a message that the current handler sends to the trace, if it is part of an anti-entropy exchange.
    pub(super) fn trace_exchange_send(&mut self, message: &P::Message) {
        if let Some(handler) = self.handler_event()
            && let Some(steps) = &mut self.exchange_steps
            && let Some(step) = self.protocol.reporter().exchange_step(message, None)
        {
            steps.sent.insert(handler, step);
        }
    }

    /// Compares the message in `slot` with the state of its receiver, whose handler is about to run.
    #[cold]
    #[inline(never)]
    pub(in crate::sim) fn trace_exchange_arrival(&mut self, slot: u32) {
        let in_flight = &self.messages[slot as usize];
        let receiver = &self.nodes[in_flight.to.index()].state;
        if let Some(handler) = self.handler_event()
            && let Some(steps) = &mut self.exchange_steps
            && let Some(step) = self.protocol.reporter().exchange_step(&in_flight.message, Some(receiver))
        {
            steps.received.insert(handler, step);
        }
    }

    fn handler_event(&self) -> Option<u64> {
        Some(self.tracer()?.current()?.id)
    }
}
