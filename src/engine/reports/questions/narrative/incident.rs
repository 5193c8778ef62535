//! The events that a narrative is made of.

use super::{ArrowRole, Witness};
use crate::engine::reports::questions::{ActionQuestion, AnswerRecord, NodeAnswer, StepId, Trigger};
use crate::observe::event::Event;
use crate::protocol::{Belief, NodeId};
use crate::report::Count;
use std::rc::Rc;

/// Something that happened at one node.
#[derive(Clone)]
pub(super) struct Incident {
    pub at: f64,
    pub node: NodeId,
    pub what: What,
    /// The node that it is about.
    pub subject: Option<NodeId>,
    pub belief: Option<Belief>,
    /// Unknown for a milestone that changed no recorded answer, unless the run was traced.
    pub trigger: Option<Trigger>,
    /// The trigger's event in the trace.
    pub handler: Option<Rc<Event>>,
}

#[derive(Clone, PartialEq)]
pub(super) enum What {
    /// The node changed its answer.
    Answer { old: NodeAnswer, new: NodeAnswer },
    /// One of the question's first events of each kind.
    Milestone(StepId),
    /// One of its tallies changed to this.
    Counted(Count),
    /// It was denied a vote. The subject is the leader that the voter follows.
    VoteRefused,
    /// These further accusers shortened its suspicion to `timeout` microseconds in all.
    Confirmed { accusers: Vec<NodeId>, timeout: f64 },
    /// It took a hint.
    Hinted,
    /// It got a message from a returning node, or from another side of a healed partition.
    Contact,
    /// It marked a master alive.
    ReachedMaster,
    /// It marked a node alive for which it has a hint.
    ReachedOwner,
    /// It heard of a new leader.
    Followed,
    /// It raised its incarnation.
    Refuted,
    /// It was told that it is no longer a master.
    Demoted,
}

impl Incident {
    pub fn answer(&self) -> Option<NodeAnswer> {
        if let What::Answer { new, .. } = self.what { Some(new) } else { None }
    }

    pub fn tally(&self) -> Option<&Count> {
        if let What::Counted(tally) = &self.what { Some(tally) } else { None }
    }

    pub fn accusers(&self) -> &[NodeId] {
        if let What::Confirmed { accusers, .. } = &self.what { accusers } else { &[] }
    }

    /// Returns the sender and kind of the message that triggered it.
    pub fn message(&self) -> Option<(NodeId, u8)> {
        let Some(Trigger::Message { from, kind, .. }) = self.trigger else { return None };
        (from != self.node).then_some((from, kind))
    }

    /// Returns the role of the message that triggered it.
    pub fn role(&self) -> Option<ArrowRole> {
        let (from, _) = self.message()?;
        match &self.what {
            What::Answer { new: NodeAnswer::Down, .. } => None,
            What::Answer { .. } | What::Hinted | What::Demoted => Some(ArrowRole::Cause),
            What::Counted(tally) => tally.nodes.contains(&from).then_some(ArrowRole::Counted),
            What::Confirmed { .. } | What::ReachedMaster => Some(ArrowRole::Counted),
            _ => Some(ArrowRole::LeadUp),
        }
    }

    pub fn is_own_finding(&self) -> bool {
        matches!(self.trigger, Some(Trigger::Timer { .. } | Trigger::Disconnect { .. }))
    }

    /// Returns the traced messages that led to it, each prompted by the next, the latest first.
    pub fn exchange(&self) -> impl Iterator<Item = &Rc<Event>> {
        self.lineage().take_while(|event| event.peer().is_some()).filter(|event| event.receiver().is_some())
    }

    /// Returns the timer or command that began its [`exchange`](Self::exchange).
    pub fn origin(&self) -> Option<&Rc<Event>> {
        self.lineage().find(|event| event.peer().is_none())
    }

    pub fn lineage(&self) -> impl Iterator<Item = &Rc<Event>> {
        self.handler.iter().flat_map(Event::lineage)
    }
}

/// Returns the incidents in the record, among the question's milestones and in the replay, in order of time.
pub(super) fn collect(question: &ActionQuestion, record: &AnswerRecord, witness: Option<&Witness>) -> Vec<Incident> {
    let handlers = |at, node| witness.into_iter().flat_map(move |witness| witness.handlers_at(at, node));
    let mut incidents = witness.map(|witness| witness.incidents.clone()).unwrap_or_default();
    for step in &question.steps {
        let handler = handlers(step.at, step.node).find(|handler| handler.has_notes);
        let change = record.changes.iter().find(|change| (change.at, change.node) == (step.at, step.node));
        let trigger = handler.map(|handler| &handler.trigger).or(change.map(|change| &change.trigger));
        // A restarted node reports the verdicts that it loads from disk, but it has detected nothing.
        let is_accusation = matches!(step.id, StepId::Suspected | StepId::DeclaredDead);
        if is_accusation && matches!(trigger, Some(Trigger::Command { .. })) {
            continue;
        }
        incidents.push(Incident {
            at: step.at,
            node: step.node,
            what: What::Milestone(step.id),
            subject: Some(step.peer),
            belief: match step.id {
                StepId::Suspected => Some(Belief::Suspect),
                StepId::DeclaredDead => Some(Belief::Dead),
                StepId::SeenLeaving => Some(Belief::Left),
                StepId::SeenAlive => Some(Belief::Alive),
                _ => None,
            },
            trigger: trigger.cloned(),
            handler: handler.and_then(|handler| handler.event.clone()),
        });
    }
    let mut answers = record.initial.clone();
    for change in &record.changes {
        let old = std::mem::replace(&mut answers[change.node.index()], change.answer);
        let handler = handlers(change.at, change.node).find(|handler| handler.trigger == change.trigger);
        incidents.push(Incident {
            at: change.at,
            node: change.node,
            what: What::Answer { old, new: change.answer },
            subject: change.subject,
            belief: change.belief,
            trigger: Some(change.trigger.clone()),
            handler: handler.and_then(|handler| handler.event.clone()),
        });
    }
    incidents.sort_by(|a, b| a.at.total_cmp(&b.at));
    incidents
}
