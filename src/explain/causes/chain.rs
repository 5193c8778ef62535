//! Traces a node's belief back to its origin.
//!
//! Each change of belief has a trigger, which the trace records exactly. If that is a message, the walk continues with
//! the change that gave the sender the same belief: the message's *basis*. The walk ends at a write, a command, or a
//! node's own failure detection, for which [`evidence`](super::evidence) adds the messages that went unanswered.

use super::{About, Claim};
use crate::explain::causes::{Outcomes, Selection};
use crate::observe::event::{Event, Kind, Process};
use crate::observe::tracer::Tracer;
use crate::protocol::{Belief, MessageKind, NodeId, Update};
use std::rc::Rc;

/// The maximum number of events to show from the exchange that led to a message: enough for a descent through a Merkle
/// tree.
const MAX_EXCHANGE: usize = 24;

pub(super) type Link<'a> = &'a Rc<Event>;

/// An explanation under construction.
pub(crate) struct Chain<'a> {
    pub tracer: &'a Tracer,
    pub kinds: &'a [MessageKind<'a>],
    followed: Vec<NodeId>,
    /// Whether the belief being explained is a row of state that nodes copy from each other. Other rows are equal on
    /// two nodes only by chance.
    is_replicated: bool,
    pub outcomes: Outcomes,
    pub selection: Selection,
    pub attempts: usize,
    /// Whether the chain extends to before the start of the trace.
    pub needs_past: bool,
    /// A node that must be added to the trace before the chain can be continued.
    pub needs_node: Option<NodeId>,
}

impl<'a> Chain<'a> {
    pub fn new(tracer: &'a Tracer, kinds: &'a [MessageKind<'a>]) -> Self {
        Self {
            tracer,
            kinds,
            followed: Vec::new(),
            is_replicated: false,
            outcomes: Outcomes::new(tracer),
            selection: Selection::default(),
            attempts: 0,
            needs_past: false,
            needs_node: None,
        }
    }

    /// Explains `claim` from a trace that kept the messages of the `followed` nodes.
    pub fn explain(claim: &Claim, tracer: &'a Tracer, followed: &[NodeId], kinds: &'a [MessageKind<'a>]) -> Self {
        let mut chain = Self { followed: followed.to_vec(), is_replicated: claim.is_data, ..Self::new(tracer, kinds) };
        let last = |is_wanted: &dyn Fn(&Kind) -> bool| chain.last(claim.node, u64::MAX, is_wanted);
        match claim.about {
            About::Value(_) if claim.stale => chain.add_missed_update(claim.node, claim.update),
            About::Value(_) => chain.walk(last(&|kind| learns(kind, claim.update))),
            About::State(_) => chain.walk(last(&|kind| matches!(kind, Kind::State(_)))),
            About::Node(subject) => {
                let verdict = last(&|kind| belief(kind) == claim.belief);
                let is_alive = claim.belief == Some(Belief::Alive);
                let sign = chain.sign_of_life(claim.node, subject, u64::MAX).filter(|_| is_alive);
                chain.walk(verdict.or(sign));
                let recovery = verdict.filter(|_| is_alive);
                if let Some(returned) = recovery.and_then(|verdict| chain.last(subject, verdict.id, &is_return)) {
                    chain.selection.add(returned);
                }
                if claim.stale {
                    chain.add_missed_verdict(claim.node, subject, is_alive, verdict);
                }
            }
        }
        chain
    }

    /// Returns the traced events whose ids lie strictly between `after` and `before`.
    pub fn between(&self, after: u64, before: u64) -> std::collections::vec_deque::Iter<'a, Rc<Event>> {
        let events = &self.tracer.events;
        let end = events.partition_point(|event| event.id < before);
        events.range(events.partition_point(|event| event.id <= after).min(end)..end)
    }

    /// Returns the last matching event at `node` before event number `before`.
    pub fn last(&self, node: NodeId, before: u64, is_wanted: &dyn Fn(&Kind) -> bool) -> Option<Link<'a>> {
        self.between(0, before).rfind(|event| event.node == node && is_wanted(&event.kind))
    }

    fn follow(&mut self, node: NodeId) {
        if !self.followed.contains(&node) {
            self.needs_node.get_or_insert(node);
        }
    }

    /// Adds the change `next` and its whole chain of causes.
    pub fn walk(&mut self, mut next: Option<Link<'a>>) {
        self.needs_past |= next.is_none();
        while let Some(change) = next {
            self.selection.add(change);
            next = self.step_back(change);
        }
    }

    /// Adds what triggered `change`, and returns the earlier change to explain next.
    fn step_back(&mut self, change: Link<'a>) -> Option<Link<'a>> {
        let trigger = change.cause.as_ref()?;
        let informant = match change.kind {
            Kind::Learn { from, .. } | Kind::Verdict { source: from, .. } if from != change.node => from,
            _ => NodeId::NOBODY,
        };
        match (&trigger.kind, &change.kind) {
            (Kind::Send { .. }, _) => self.selection.add(trigger),
            (Kind::Receive(_), _) => return self.cross_message(change, trigger),
            // The node acts on a message some time after it arrived, as in a recording of real nodes.
            (Kind::Timer { .. }, _) if informant != NodeId::NOBODY => {
                self.follow(change.node);
                let is_informed = |send: Link<'a>| self.basis(change, send).is_some();
                let arrivals = self.between(0, change.id).filter(|event| event.node == change.node);
                let is_sender = |from| from == informant || belief(&change.kind).is_some();
                let mut arrivals = arrivals.filter(|event| event.sender().is_some_and(is_sender));
                let arrival = arrivals.rfind(|event| event.cause.as_ref().is_some_and(is_informed));
                self.needs_past |= arrival.is_none();
                self.selection.link(change, arrival?);
                return self.cross_message(change, arrival?);
            }
            (Kind::Timer { .. } | Kind::Disconnect(_), Kind::Verdict { subject, .. }) if *subject != change.node => {
                return self.add_finding(change, trigger, *subject);
            }
            (Kind::Timer { timeout: false, .. }, Kind::Counter { .. }) => {}
            _ => self.add_causes(trigger),
        }
        None
    }

    /// Adds an event with its direct causes.
    fn add_causes(&mut self, event: Link<'a>) {
        for (count, event) in event.lineage().enumerate() {
            self.selection.add(event);
            self.needs_past |= has_untraced_cause(event);
            if count >= MAX_EXCHANGE && event.sender().is_none() {
                break;
            }
        }
    }

    /// Adds the message that brought `change`, through any nodes that only forwarded it. Returns the earlier change
    /// that gave the sender the same belief.
    fn cross_message(&mut self, change: Link<'a>, arrival: Link<'a>) -> Option<Link<'a>> {
        self.add_own_suspicion(change);
        let sends = || arrival.lineage().take(MAX_EXCHANGE).filter(|event| event.receiver().is_some());
        let is_state = matches!(change.kind, Kind::State(_));
        if let Some(sender) = arrival.sender().filter(|_| self.is_replicated) {
            self.follow(sender);
        }
        let mut relays = sends().take_while(|send| send.node != change.node);
        let Some((send, basis)) = relays.find_map(|send| Some((send, self.basis(change, send)?))) else {
            let is_firsthand = match change.kind {
                Kind::Verdict { belief: Belief::Alive, counter: Some(_), .. } => false,
                Kind::Verdict { subject, .. } | Kind::Counter { subject, .. } => {
                    arrival.sender() == Some(subject) && belief(&change.kind) != Some(Belief::Left)
                }
                Kind::Learn { own, .. } => own,
                Kind::State(_) if !self.is_replicated => true,
                _ => arrival.lineage().any(|event| matches!(event.kind, Kind::Command(_))),
            };
            self.needs_past |= !is_firsthand;
            self.add_causes(arrival);
            return None;
        };
        // A pulled value is shown with the request for it. A member status is merely piggybacked on other traffic.
        let is_value = is_state || matches!(change.kind, Kind::Learn { .. });
        let pair = [Some(send.node), send.receiver()];
        let is_exchange = |event: &Event| is_value && pair.contains(&Some(event.node)) && pair.contains(&event.peer());
        for event in arrival.lineage().take(MAX_EXCHANGE).take_while(|event| event.id >= send.id || is_exchange(event))
        {
            self.selection.add(event);
            self.needs_past |= has_untraced_cause(event);
        }
        self.selection.link(send, basis);
        Some(basis)
    }

    /// Adds the node's own earlier suspicion, if a received report made it declare a peer dead, as when a quorum is
    /// reached.
    fn add_own_suspicion(&mut self, change: Link<'a>) {
        if let Kind::Verdict { belief: Belief::Dead, source: NodeId::NOBODY, .. } = change.kind
            && let Some(suspicion) = self.last(change.node, change.id, &|kind| belief(kind).is_some())
            && belief(&suspicion.kind) == Some(Belief::Suspect)
        {
            self.selection.link(change, suspicion);
            self.walk(Some(suspicion));
        }
    }

    /// Returns the change at the sender that `send` passed on to cause `change`.
    fn basis(&self, change: &Event, send: &Event) -> Option<Link<'a>> {
        let last = |is_wanted: &dyn Fn(&Kind) -> bool| self.last(send.node, send.id, is_wanted);
        let accusation = || last(&|kind| matches!(belief(kind), Some(Belief::Suspect | Belief::Dead | Belief::Left)));
        match &change.kind {
            Kind::Learn { own: false, update, .. } => last(&|kind| learns(kind, *update)),
            Kind::State(value) if self.is_replicated => last(&|kind| matches!(kind, Kind::State(_)))
                .filter(|held| matches!(&held.kind, Kind::State(held) if includes(value, held))),
            // If a node raised its own counter to refute an accusation, continue with that accusation.
            Kind::Counter { subject, .. } if *subject == change.node => accusation(),
            // The subject's own counter may be ahead of the value that its peer holds.
            Kind::Verdict { belief: Belief::Alive, counter: Some(_), subject, .. } if *subject == send.node => {
                last(&|kind| matches!(kind, Kind::Counter { .. }))
            }
            Kind::Counter { counter, .. } | Kind::Verdict { belief: Belief::Alive, counter: Some(counter), .. } => {
                last(&|kind| match kind {
                    Kind::Counter { counter: held, .. } => held == counter,
                    Kind::Verdict { belief: Belief::Alive, counter: held, subject, .. } => {
                        *held == Some(*counter) && *subject != send.node
                    }
                    _ => false,
                })
            }
            Kind::Verdict { belief: Belief::Alive, subject, .. } if *subject == send.node => {
                let doubt = self.last(change.node, change.id, &|kind| belief(kind).is_some());
                last(&is_return).filter(|returned| doubt.is_none_or(|doubt| doubt.id < returned.id))
            }
            Kind::Verdict { belief: Belief::Suspect | Belief::Dead, .. } => accusation(),
            Kind::Verdict { belief: Belief::Left, subject, .. } if *subject == send.node => {
                last(&|kind| belief(kind) == Some(Belief::Left) || matches!(kind, Kind::Order(_)))
            }
            Kind::Verdict { belief: wanted, .. } => last(&|kind| belief(kind) == Some(*wanted)),
            _ => None,
        }
    }
}

/// Returns whether a row's `value` contains every item of `part`.
fn includes(value: &str, part: &str) -> bool {
    let items: Vec<_> = value.split([',', '|']).map(str::trim).collect();
    !part.is_empty() && part.split([',', '|']).all(|item| items.contains(&item.trim()))
}

pub(super) fn belief(kind: &Kind) -> Option<Belief> {
    if let Kind::Verdict { belief, .. } = kind { Some(*belief) } else { None }
}

/// Returns whether `kind` is the event of learning `wanted`. A corrupted copy counts as the same update.
pub(super) fn learns(kind: &Kind, wanted: Update) -> bool {
    matches!(kind, Kind::Learn { update, .. } if *update == wanted || update.corrupted() == wanted)
}

pub(super) fn is_return(kind: &Kind) -> bool {
    matches!(kind, Kind::Process(Process::Join | Process::Restart | Process::Wipe | Process::Resume))
}

pub(super) fn has_untraced_cause(event: &Event) -> bool {
    event.cause.is_none()
        && matches!(event.kind, Kind::Receive(_) | Kind::Disconnect(_) | Kind::Timer { timeout: true, .. })
}
