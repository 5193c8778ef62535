//! Connects a replay to a [`Tracer`].
//!
//! Traced and untraced runs share one compiled loop. In an untraced run, each hook costs one null check. If the
//! observer is not [`Observer::TRACEABLE`], the hooks are compiled out.

use crate::observe::Observer;
use crate::observe::event::{Counter, Phi};
use crate::observe::state_row::{self, StateRow};
use crate::observe::tracer::{Filter, StateReader, Topic, Tracer};
use crate::protocol::{Belief, Effect, NodeId, Note, Protocol, Shape, Update};
use crate::report::{Detector, Origin};
use crate::sim::{QueuedEvent, Simulation};
use crate::time::{Duration, Instant};

/// A captured message: its send time, sender, receiver and contents.
pub(crate) type Captured<M> = (Instant, NodeId, NodeId, M);

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Starts tracing the run. Afterward, pass an event limit to `advance`: without one, the simulator skips the
    /// delivery of redundant messages.
    pub(crate) fn start_trace(&mut self, filter: Filter) {
        let mut tracer = Tracer::new(filter, self.settings.nodes, self);
        self.queue.each(&mut |due, queued| {
            if let QueuedEvent::Timer { node, process_epoch, timer } = *queued
                && process_epoch == self.process_epoch(node)
            {
                tracer.timer_set(node, due, &self.protocol.alarm(timer));
            }
        });
        self.tracer = Some(tracer);
    }

    /// Returns the trace so far, if one was started.
    pub(crate) fn tracer(&self) -> Option<&Tracer> {
        self.tracer.as_deref()
    }

    /// Keeps a copy of every message sent from now on, including those that will be lost.
    pub(crate) fn capture_sends(&mut self) {
        self.start_trace(Filter { topic: Topic::Everything, nodes: vec![NodeId::new(1)], capacity: 1 });
        self.captured = Some(Vec::new());
    }

    /// Returns the messages captured since the last call.
    pub(crate) fn take_sends(&mut self) -> Vec<Captured<P::Message>> {
        self.captured.as_mut().map(std::mem::take).unwrap_or_default()
    }

    #[inline(always)]
    pub(in crate::sim) fn is_traced(&self) -> bool {
        O::TRACEABLE && self.tracer.is_some()
    }

    /// Calls `hook` with the tracer and the time, if the run is traced.
    #[inline(always)]
    pub(in crate::sim) fn trace(&mut self, hook: impl FnOnce(&mut Tracer, Instant)) {
        if O::TRACEABLE
            && let Some(tracer) = &mut self.tracer
        {
            hook(tracer, self.now);
        }
    }

    /// Reports a timer that is set for `due`, or that fires now if `due` is `None`.
    #[cold]
    #[inline(never)]
    pub(in crate::sim) fn trace_timer(&mut self, node: NodeId, timer: P::Timer, due: Option<Instant>) {
        let Some(tracer) = &mut self.tracer else { return };
        let alarm = self.protocol.alarm(timer);
        match due {
            Some(due) => tracer.timer_set(node, due, &alarm),
            None => tracer.timer_fired(self.now, node, &alarm),
        }
    }

    /// Passes the handler call that just ran to the tracer. Call this before its effects are applied.
    #[cold]
    #[inline(never)]
    pub(in crate::sim) fn trace_handler(&mut self, node: NodeId) {
        // Checking the constant here keeps the code below from being compiled for untraceable observers.
        if !O::TRACEABLE {
            return;
        }
        let Some(mut tracer) = self.tracer.take() else { return };
        let mut notes = Vec::new();
        for effect in &self.effects {
            if let Effect::Note(note) = effect {
                notes.push(*note);
            }
        }
        tracer.handled(self.now, node, &notes, self);
        self.follow_handler(&mut tracer, node);
        self.tracer = Some(tracer);
    }

    #[cold]
    #[inline(never)]
    pub(in crate::sim) fn capture(&mut self, from: NodeId, to: NodeId, message: &P::Message) {
        if let Some(captured) = &mut self.captured {
            captured.push((self.now, from, to, message.clone()));
        }
        self.trace_exchange_send(message);
    }
}

impl<P: Protocol, O: Observer> StateReader for Simulation<P, O> {
    fn status(&self, node: NodeId, subject: NodeId) -> Belief {
        if self.has_node(node.max(subject)) { self.belief(node, subject) } else { Belief::Unknown }
    }

    fn counter(&self, node: NodeId, subject: NodeId) -> Option<Counter> {
        if !self.has_node(node.max(subject)) || !self.is_up(node) {
            return None;
        }
        self.protocol.reporter().liveness_counter(node, self.node(node), &self.commons, subject)
    }

    fn excessive_phi(&self, node: NodeId, subject: NodeId) -> Option<Phi> {
        let reporter = self.protocol.reporter();
        let Detector::Phi(threshold) = self.mechanisms().detector.filter(|_| self.is_up(node))? else { return None };
        let phi = (reporter.reading(self.node(node), subject, self.clocks(node))?.value_after)(Duration::ZERO);
        (phi >= threshold).then_some((phi, threshold))
    }

    fn rows(&self, node: NodeId) -> Vec<StateRow> {
        if !self.has_node(node) {
            return Vec::new();
        }
        let (protocol, node) = (&self.protocol, self.node(node));
        let card = protocol.reporter().state(node).unwrap_or_else(|| state_row::card_of(&protocol.view(node).facts));
        state_row::from_card(card, &|update| self.name(update))
    }

    fn update_name(&self, update: Update) -> String {
        self.name(update)
    }

    fn recorded_shapes(&self) -> Option<Vec<Shape>> {
        self.protocol.recording().map(|_| self.protocol.messages().iter().map(|kind| kind.shape).collect())
    }

    fn note_origin(&self, node: NodeId, note: &Note) -> Option<Origin> {
        self.protocol.reporter().note_origin(self.node(node), note)
    }
}
