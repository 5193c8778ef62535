//! The steps after a heal or a restart: how nodes get back in touch.

use super::incident::{Incident, IncidentKind};
use super::outline::Draft;
use super::{NarrativeArrow, NarrativeInput, NarrativeStepId as Id};
use crate::explain::output::{NodeAnswer, QuestionAction, QuestionKind, StepId};
use crate::protocol::{Belief, NodeId, Shape};
use crate::report::Detector;
use crate::time::micros;

impl NarrativeInput<'_> {
    /// Returns the step for the renewed contact that led to the earliest of `drafts`. Most other contacts change
    /// nothing.
    pub(super) fn contact(&self, drafts: &[Draft<'_>]) -> Option<Draft<'_>> {
        let contacts = &self.evidence.as_ref()?.replay_monitor.contacts;
        let effects = drafts.iter().flat_map(|draft| draft.incidents.iter().map(|effect| (draft.step.id, effect)));
        let (step, effect) =
            effects.filter(|(_, one)| one.message().is_some()).min_by(|a, b| a.1.at.total_cmp(&b.1.at))?;
        let exchange = effect.lineage().take_while(|event| event.peer().is_some());
        let contact = match step {
            // The last node may wait for a timer and then be informed by an unrelated message, so use the first
            // contact. A write, however, can be traced to the message that carried it.
            Id::Settled if self.question.kind != QuestionKind::Replicas => contacts.values().next()?,
            _ => exchange.filter_map(|event| contacts.get(&event.id)).last()?,
        };
        let id = match self.question.action {
            _ if step == Id::Admitted || drafts.iter().any(|draft| draft.step.id == Id::Announced) => return None,
            QuestionAction::Heal if self.was_held(contact) => Id::Resent,
            QuestionAction::Heal => Id::Crossed,
            // A reply counts as a step only if it makes its receiver probe the returning node.
            _ if contact.at < effect.at && (contact.exchange().count() == 1 || step == Id::Verified) => {
                Id::FirstMessage
            }
            _ => return None,
        };
        let mut draft = Draft::of(id, contact);
        draft.lead_ups.extend(NarrativeArrow::of(contact));
        // One timer drives both heartbeats and elections, so its name would mislead.
        draft.step.timer.take_if(|_| self.question.kind == QuestionKind::Leader);
        let is_same = |one: &&Incident| (one.at, one.node) == (contact.at, contact.node) && one.belief.is_some();
        if let Some(verdict) = self.window().find(is_same) {
            (draft.step.peer, draft.step.belief) = (verdict.subject.unwrap_or_default(), verdict.belief);
        }
        Some(draft)
    }

    /// Returns whether the message that triggered `incident` was queued before the user's action, but transmitted after
    /// it.
    pub(super) fn was_held(&self, incident: &Incident) -> bool {
        incident.handler.is_some()
            && incident.exchange().next().is_none_or(|send| micros(send.at) < self.start)
            && NarrativeArrow::of(incident).is_some_and(|arrow| arrow.sent >= self.start)
    }

    /// Returns whether the recovery of `node` results from the action being explained, rather than from an earlier one.
    fn concerns(&self, node: NodeId) -> bool {
        let subjects = &self.question.subjects;
        match self.question.kind {
            QuestionKind::Members => true,
            QuestionKind::Service if self.question.action != QuestionAction::Kill => true,
            _ => subjects.contains(&node) || self.question.action == QuestionAction::Heal,
        }
    }

    pub(super) fn reunion(&self) -> Vec<Option<Draft<'_>>> {
        let refutation =
            self.window().find(|incident| incident.what == IncidentKind::Refuted && self.concerns(incident.node));
        let mut drafts = vec![refutation.map(|first| Draft::of(Id::Refuted, first))];
        drafts.extend(self.milestones(StepId::SeenAlive).map(|first| Some(self.sighting(first))));
        drafts
    }

    /// Returns the steps in which nodes see each other alive again as a result of the question's action. After a cut,
    /// steps before the first accusation are dropped, because they stem from an earlier restart or heal.
    pub(super) fn own_reunion(&self) -> Vec<Option<Draft<'_>>> {
        let mut drafts = self.reunion();
        if self.question.action == QuestionAction::Cut {
            let is_accusation = |one: &&Incident| matches!(one.belief, Some(Belief::Suspect | Belief::Dead));
            let accused_at = self.window().find(is_accusation).map_or(f64::INFINITY, |first| first.at);
            drafts.retain(|draft| draft.as_ref().is_some_and(|draft| draft.step.at >= accused_at));
        }
        drafts
    }

    /// Builds the step that names the mechanism by which a node came to mark a peer alive.
    pub(super) fn sighting<'a>(&'a self, incident: &'a Incident) -> Draft<'a> {
        let mut draft = Draft::of(Id::Noticed, incident);
        if let Some(request) = self.request_behind(incident).filter(|request| Some(request.to) == incident.subject) {
            (draft.step.id, draft.step.kind) = (Id::Answered, Some(request.kind));
        }
        self.verification(incident).unwrap_or(draft)
    }

    /// Returns a step if gossip about a peer made the node probe it, and only the reply made the node mark it alive.
    pub(super) fn verification<'a>(&'a self, incident: &'a Incident) -> Option<Draft<'a>> {
        let [reply, probe, news] = incident.exchange().take(3).collect::<Vec<_>>()[..] else { return None };
        let is_check = Some(reply.node) == incident.subject && self.shape(probe) == Some(Shape::Probe);
        let mut draft = Draft::of(Id::Verified, incident);
        draft.step.nodes.push(news.node);
        draft.lead_ups.extend(self.lead_up(news, incident.at));
        (is_check && self.world.mechanisms().detector != Some(Detector::Suspicion)).then_some(draft)
    }

    pub(super) fn demotion(&self) -> Vec<Draft<'_>> {
        let demotion =
            self.window().find(|incident| incident.what == IncidentKind::Demoted && self.concerns(incident.node));
        let Some(demotion) = demotion else { return Vec::new() };
        let own = self.window().filter(|incident| incident.node == demotion.node);
        let serves = own.clone().find(|one| one.answer() == Some(NodeAnswer::Unasked) && one.at > demotion.at);
        let rejoin = serves.filter(|_| self.question.action == QuestionAction::Heal).map(|serves| {
            let mut draft = Draft::of(Id::Rejoined, serves);
            let masters = own.filter(|one| one.what == IncidentKind::ReachedMaster && one.at <= serves.at);
            draft.step.nodes.extend(masters.clone().filter_map(|one| one.subject));
            draft.incidents.extend(masters);
            draft
        });
        [Draft::of(Id::Demoted, demotion)].into_iter().chain(rejoin).collect()
    }

    /// Returns the step at which a server that was waiting to pass on an update hears of a leader.
    pub(super) fn new_leader(&self) -> Option<Draft<'_>> {
        let first = self.first_informed()?;
        let mut own = self.window().filter(|one| first.message().is_some_and(|(from, _)| from == one.node));
        own.rfind(|one| one.what == IncidentKind::Followed && one.at < first.at).map(|one| Draft::of(Id::Followed, one))
    }

    /// Returns a step if only anti-entropy brings an update after a heal, although the nodes also gossip.
    pub(super) fn late_repair(&self) -> Option<Draft<'_>> {
        let mut kinds = self.deliveries().filter_map(Incident::message).map(|(_, kind)| &self.kinds[usize::from(kind)]);
        let is_late = self.question.action == QuestionAction::Heal
            && self.record.round.is_some()
            && self.world.mechanisms().detector == Some(Detector::Suspicion)
            && kinds.all(|kind| kind.shape == Shape::Repair);
        Draft::merged(Id::Repaired, self.deliveries()).filter(|_| is_late && self.question.end.is_some())
    }
}
