//! The events that a narrative is made of.

use super::ArrowRole;
use crate::explain::output::{NodeAnswer, StepId, Trigger};
use crate::observe::event::Event;
use crate::protocol::{Belief, NodeId};
use crate::report::Count;
use std::rc::Rc;

/// An event at one node that may become a step of a narrative, such as a first suspicion or a new vote.
#[derive(Clone)]
pub(super) struct Incident {
    pub at: f64,
    pub node: NodeId,
    pub what: IncidentKind,
    /// The other node that the incident is about, if any.
    pub subject: Option<NodeId>,
    pub belief: Option<Belief>,
    /// The message, timer or command that caused the incident. May be unknown for an [`IncidentKind::Milestone`] if the
    /// run was not traced.
    pub trigger: Option<Trigger>,
    /// The trigger's event in the trace.
    pub handler: Option<Rc<Event>>,
}

#[derive(Clone, PartialEq)]
pub(super) enum IncidentKind {
    /// The node's progress changed, as when it received the tracked update or noticed the crash. See [`NodeAnswer`].
    Answer { old: NodeAnswer, new: NodeAnswer },
    /// The first event of its kind since the user's action, such as the first suspicion.
    Milestone(StepId),
    /// One of the node's tallies, such as its votes or acks, changed to this value.
    Counted(Count),
    /// The node was denied a vote. [`Incident::subject`] is the leader that the voter follows.
    VoteRefused,
    /// Confirmations from `accusers` shortened the node's suspicion to a total of `timeout` microseconds.
    Confirmed { accusers: Vec<NodeId>, timeout: f64 },
    /// The node stored a hint.
    Hinted,
    /// The node received a message from a returning node, or from another side of a healed partition.
    Contact,
    /// The node marked a master alive.
    ReachedMaster,
    /// The node marked a peer alive for which it holds a hint.
    ReachedOwner,
    /// The node learned of a new leader.
    Followed,
    /// The node incremented its incarnation number.
    Refuted,
    /// The node learned that it is no longer a master.
    Demoted,
}

impl Incident {
    pub fn answer(&self) -> Option<NodeAnswer> {
        if let IncidentKind::Answer { new, .. } = self.what { Some(new) } else { None }
    }

    pub fn tally(&self) -> Option<&Count> {
        if let IncidentKind::Counted(tally) = &self.what { Some(tally) } else { None }
    }

    pub fn accusers(&self) -> &[NodeId] {
        if let IncidentKind::Confirmed { accusers, .. } = &self.what { accusers } else { &[] }
    }

    /// Returns the sender and kind of the message that triggered the incident, if it came from another node.
    pub fn message(&self) -> Option<(NodeId, u8)> {
        let Some(Trigger::Message { from, kind, .. }) = self.trigger else { return None };
        (from != self.node).then_some((from, kind))
    }

    /// Returns the role in which to draw the message that triggered the incident.
    pub fn role(&self) -> Option<ArrowRole> {
        let (from, _) = self.message()?;
        match &self.what {
            IncidentKind::Answer { new: NodeAnswer::Down, .. } => None,
            IncidentKind::Answer { .. } | IncidentKind::Hinted | IncidentKind::Demoted => Some(ArrowRole::Cause),
            IncidentKind::Counted(tally) => tally.nodes.contains(&from).then_some(ArrowRole::Counted),
            IncidentKind::Confirmed { .. } | IncidentKind::ReachedMaster => Some(ArrowRole::Counted),
            _ => Some(ArrowRole::LeadUp),
        }
    }

    pub fn is_own_finding(&self) -> bool {
        matches!(self.trigger, Some(Trigger::Timer { .. } | Trigger::Disconnect { .. }))
    }

    /// Returns the chain of traced messages that led to the incident, latest first. Each was prompted by the next.
    pub fn exchange(&self) -> impl Iterator<Item = &Rc<Event>> {
        self.lineage().take_while(|event| event.peer().is_some()).filter(|event| event.receiver().is_some())
    }

    /// Returns the timer or command that began the incident's [`exchange`](Self::exchange).
    pub fn origin(&self) -> Option<&Rc<Event>> {
        self.lineage().find(|event| event.peer().is_none())
    }

    pub fn lineage(&self) -> impl Iterator<Item = &Rc<Event>> {
        self.handler.iter().flat_map(Event::lineage)
    }
}
