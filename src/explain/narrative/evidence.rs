//! Searches a trace for the messages that led up to an [`Incident`], such as a node's first suspicion.

use super::incident::{Incident, IncidentKind};
use super::replay_monitor::ReplayMonitor;
use super::{ArrowRole, NarrativeArrow, NarrativeInput, client_of};
use crate::explain::causes::Chain;
use crate::explain::output::Trigger;
use crate::observe::event::{Event, Kind};
use crate::observe::tracer::Tracer;
use crate::observe::{Fate, Flight};
use crate::protocol::{MessageKind, NodeId, Shape};
use crate::sim::command::{Command, Timed};
use crate::sim::query::World;
use crate::time::{Instant, micros};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

pub(super) struct Evidence<'a> {
    pub tracer: &'a Tracer,
    pub replay_monitor: &'a ReplayMonitor,
    /// The time at which the trace ends, in microseconds.
    pub end: f64,
    chain: RefCell<Chain<'a>>,
    /// The traced messages, keyed by departure time, sender, receiver and kind.
    flights: BTreeMap<(u64, NodeId, NodeId, u8), &'a Flight>,
}

impl<'a> Evidence<'a> {
    pub fn new(replay: &'a dyn World, kinds: &'a [MessageKind<'a>], since: Instant) -> Option<Self> {
        let (tracer, replay_monitor) = (replay.tracer()?, replay.monitor()?.downcast_ref()?);
        let key = |flight: &Flight| (flight.sent.micros(), flight.from, flight.to, flight.kind);
        let flights = replay.recorder().flights(since).map(|flight| (key(flight), flight)).collect();
        Some(Self {
            tracer,
            replay_monitor,
            end: micros(replay.now()),
            chain: Chain::new(tracer, kinds).into(),
            flights,
        })
    }

    /// Returns every message, in order of departure.
    pub fn arrows(&self) -> impl Iterator<Item = NarrativeArrow> {
        self.flights.values().map(|&&Flight { from, to, kind, sent, arrives, fate, .. }| {
            NarrativeArrow::new(from, to, kind, [sent, arrives].map(micros), fate)
        })
    }
}

impl NarrativeArrow {
    pub(super) fn new(from: NodeId, to: NodeId, kind: u8, [sent, arrives]: [f64; 2], fate: Fate) -> Self {
        let (fate, role) = (fate as u8, ArrowRole::LeadUp);
        Self {
            from,
            to,
            kind,
            sent,
            arrives,
            fate,
            role,
            answer: None,
            subject: None,
            belief: None,
            claim: None,
            accusers: Vec::new(),
            counter: None,
            news: Vec::new(),
            is_first: false,
            is_of_earlier_write: false,
            step: None,
            until: None,
        }
    }

    /// Returns the message that triggered an incident.
    pub(super) fn of(incident: &Incident) -> Option<Self> {
        Self::delivered(incident.trigger.as_ref()?, incident.node, incident.at)
    }

    /// Returns the message that `node` handled at time `at`, if `trigger` is a message from another node.
    pub(super) fn delivered(trigger: &Trigger, node: NodeId, at: f64) -> Option<Self> {
        let &Trigger::Message { from, kind, sent } = trigger else { return None };
        (from != node).then(|| Self::new(from, node, kind, [sent, at], Fate::Arrives))
    }
}

impl NarrativeInput<'_> {
    pub(super) fn shape(&self, send: &Event) -> Option<Shape> {
        if let Kind::Send { kind, .. } = send.kind { Some(self.kinds[usize::from(kind)].shape) } else { None }
    }

    /// Returns an arrow for the latest attempt, up to time `before`, to transmit the message `send`. Returns `None` if
    /// that attempt ended before the user's action.
    pub(super) fn lead_up(&self, send: &Event, before: f64) -> Option<NarrativeArrow> {
        let Kind::Send { to, kind, ref attempts, .. } = send.kind else { return None };
        let attempt = attempts.borrow().iter().map(|attempt| attempt.sent).rfind(|sent| *sent <= before);
        let sent = attempt.unwrap_or(micros(send.at));
        let flight = self.evidence.as_ref()?.flights.get(&(sent as u64, send.node, to, kind))?;
        (to != send.node).then(|| NarrativeArrow::new(send.node, to, kind, [sent, micros(flight.arrives)], flight.fate))
    }

    /// Returns the request that `incident.node` sent, if the reply to that request triggered `incident`.
    pub(super) fn request_behind(&self, incident: &Incident) -> Option<NarrativeArrow> {
        // Failure reports and confirmations are piggybacked on other messages, so no request asked for them.
        let was_requested = match &incident.what {
            IncidentKind::Counted(tally) => {
                tally.subject == NodeId::NOBODY && tally.nodes.len() > usize::from(tally.nodes.contains(&incident.node))
            }
            IncidentKind::Confirmed { .. } | IncidentKind::Hinted => false,
            _ => true,
        };
        let request = incident.exchange().nth(1).filter(|request| was_requested && request.node == incident.node)?;
        self.lead_up(request, incident.at).filter(|_| self.shape(request) != Some(Shape::Reply))
    }

    /// Returns the probes or other messages whose failure made a node accuse a peer, one for each link.
    pub(super) fn failed_attempts(&self, finding: &Incident) -> Vec<NarrativeArrow> {
        let (Some(evidence), Some(trigger), Some(subject)) = (&self.evidence, &finding.handler, finding.subject) else {
            return Vec::new();
        };
        let mut arrows: Vec<NarrativeArrow> = Vec::new();
        for send in evidence.chain.borrow_mut().unanswered(trigger, subject) {
            let is_new = |new: &NarrativeArrow| arrows.iter().all(|old| (old.from, old.to) != (new.from, new.to));
            let arrow = self.lead_up(&send, finding.at).filter(is_new);
            arrows.extend(arrow);
        }
        arrows
    }

    /// Returns the traced sends that were caused by the command being explained, in order.
    pub(super) fn commanded_sends(&self) -> impl Iterator<Item = &Rc<Event>> {
        self.traced().filter(|event| event.receiver().is_some() && self.is_commanded(event))
    }

    pub(super) fn is_commanded(&self, event: &Rc<Event>) -> bool {
        self.has_command_as_root(event) || event.lineage().any(|cause| self.interrupts_request(cause))
    }

    /// Returns whether an event is a lost connection at a node that is working on the client's request. The trace
    /// attributes that to the peer's crash, but the retry that follows still belongs to the request.
    fn interrupts_request(&self, event: &Event) -> bool {
        let (Kind::Disconnect(_), Some(client)) = (&event.kind, client_of(self.question)) else { return false };
        let earlier = self.traced().take_while(|earlier| earlier.id < event.id);
        let mut own = earlier.filter(|earlier| earlier.node == event.node);
        let is_request = |send: &Event| self.shape(send).is_some_and(|shape| shape != Shape::Reply);
        (self.start..=client.answered_at.unwrap_or(self.end)).contains(&micros(event.at))
            && own.any(|send| is_request(send) && self.has_command_as_root(send))
    }

    /// Returns whether `incident` was caused by a command older than the one being explained, such as an earlier write.
    pub(super) fn follows_other_order(&self, incident: &Incident) -> bool {
        incident.lineage().any(|event| {
            matches!(event.kind, Kind::Order(_)) && micros(event.at) <= self.start && !self.has_command_as_root(event)
        })
    }

    /// Returns the start time of the client request or other protocol-specific command that caused `event`, if any.
    pub(super) fn requested_at(&self, event: &Rc<Event>) -> Option<f64> {
        let Event { at, kind: Kind::Command(text), .. } = &**event.lineage().last()? else { return None };
        let mut commands = self.world.commands().iter();
        commands.any(|timed| *timed.text() == **text && self.is_own(timed)).then(|| micros(*at))
    }

    /// Returns the events of the traced replay, if there is one.
    pub(super) fn traced(&self) -> impl Iterator<Item = &Rc<Event>> {
        self.evidence.iter().flat_map(|evidence| &evidence.tracer.events)
    }

    fn has_command_as_root(&self, event: &Rc<Event>) -> bool {
        let is_command =
            |root: &Rc<Event>| matches!(&root.kind, Kind::Command(text) if Some(&**text) == self.own_command());
        event.lineage().last().is_some_and(|root| micros(root.at) == self.start && is_command(root))
    }

    /// Returns the text of the command being explained, if it is protocol-specific, such as a client request.
    pub(super) fn own_command(&self) -> Option<&str> {
        let timed = self.world.commands().get(usize::try_from(self.question.id).ok()?)?;
        self.is_own(timed).then(|| timed.text())
    }

    fn is_own(&self, timed: &Timed) -> bool {
        let Command::Custom(custom) = &timed.command else { return false };
        self.world.deeds().iter().any(|deed| deed.name == custom.deed)
    }
}
