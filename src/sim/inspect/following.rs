//! Connects a traced replay to a [`Follower`]. It adds no hook to the run loop: everything here is called from the
//! tracer's cold paths.

use crate::observe::Observer;
use crate::observe::call::{Call, Envelope, Input};
use crate::observe::follower::Follower;
use crate::observe::tracer::{Filter, Topic, Tracer};
use crate::protocol::{Effect, NodeId, Protocol, Update};
use crate::sim::Simulation;

/// The number of recent updates to search for in a message.
const RECENT_UPDATES: usize = 16;

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Starts tracking which pseudocode lines `node` executes. Afterward, pass an event limit to `advance`: without
    /// one, the simulator skips the delivery of redundant messages.
    pub(crate) fn start_following(&mut self, node: NodeId) {
        self.start_trace(Filter { topic: Topic::Everything, nodes: vec![node], capacity: 1 });
        let process_epoch = if self.has_node(node) { self.process_epoch(node) } else { 0 };
        let follower = Follower::new(node, process_epoch, self.protocol.reporter().listings());
        self.trace(|tracer, _| tracer.follower = Some(follower));
    }

    /// Reports the handler call that just ran at `node` to the Code view's [`Follower`]. Call this before the call's
    /// effects are applied.
    pub(super) fn follow_handler(&self, tracer: &mut Tracer, node: NodeId) {
        let Some(mut follower) = tracer.follower.take_if(|follower| follower.node == node) else { return };
        let input = follower
            .next_input
            .take()
            .unwrap_or_else(|| tracer.input(&|slot, from| self.envelope(from, &self.messages[slot as usize].message)));
        let marks = std::mem::take(&mut follower.marks);
        let mut call = Call { input, marks, ..Call::default() };
        for effect in &self.effects {
            match effect {
                Effect::Send(to, message) => call.sent.push(self.envelope(*to, message)),
                Effect::Again(to) => {
                    call.sent.extend(call.sent.last().map(|last| Envelope { peer: *to, ..last.clone() }))
                }
                Effect::Timer(_, timer) => call.timers.push(self.protocol.alarm(*timer).label.into_owned()),
                Effect::Note(_) | Effect::Reply(_) | Effect::Tick(..) | Effect::Quit | Effect::Fault(_) => {}
            }
        }
        follower.called(self.now, self.process_epoch(node), &call, &self.settings, &|update| self.bare_name(update));
        tracer.follower = Some(follower);
    }

    /// Tells the Code view's [`Follower`] that `node` is about to handle `part`, a deferred part of a message. The
    /// tracer cannot look such a part up among the messages in flight.
    #[cold]
    #[inline(never)]
    pub(in crate::sim) fn follow_deferred_part(&mut self, node: NodeId, from: NodeId, part: &P::Message) {
        if !O::TRACEABLE {
            return;
        }
        let input = Input::Message(self.envelope(from, part));
        if let Some(follower) = self.tracer.as_mut().and_then(|tracer| tracer.follower_of(node)) {
            follower.next_input = Some(input);
        }
    }

    #[inline(never)]
    fn envelope(&self, peer: NodeId, message: &P::Message) -> Envelope {
        let wire = self.protocol.wire(message);
        let carries = |update| wire.tells && self.protocol.carries(message, update);
        let latest = latest_carried(&self.pending_writes(), self.tally.order(), &carries);
        let kind = self.protocol.messages()[usize::from(wire.kind)].name.into();
        Envelope { peer, kind, latest }
    }

    /// Returns an update's value without quotation marks, or else its writer and version.
    fn bare_name(&self, update: Update) -> String {
        match (self.intact_name(update), update.subject) {
            (Some(name), _) => name,
            (None, NodeId::NOBODY) => format!("#{}", update.version),
            (None, _) => self.name(update),
        }
    }
}

/// Returns the latest update that a message carries, given the sender's pending writes and all earlier ones.
fn latest_carried(pending: &[Update], earlier: &[Update], carries: &dyn Fn(Update) -> bool) -> Option<Update> {
    let recent = earlier.iter().rev().take(RECENT_UPDATES);
    let latest = *pending.first().into_iter().chain(recent).find(|update| carries(**update))?;
    // A corrupted version compares higher than every real write, so search the corrupted versions separately.
    let flipped = |version: u32| Update { version: version | Update::CORRUPT_BIT, ..latest };
    if carries(flipped(u32::MAX)) {
        return Some(latest);
    }
    (1..).map(flipped).take_while(|update| carries(*update)).last().or(Some(latest))
}
