//! The narrative steps for a store: a client's request, and the ways in which a replica catches up.

use super::incident::{Incident, IncidentKind};
use super::outline::Draft;
use super::{NarrativeInput, NarrativeStepId as Id, client_of};
use crate::explain::output::{QuestionAction, StoreClient};
use crate::protocol::{NodeId, Shape};
use crate::report::{Count, RequestStatus};
use crate::time::micros;
use std::collections::BTreeSet;

/// The ids of a coordinator's tallies.
const ACKS: &str = "acks";
const REPLIES: &str = "replies";

impl NarrativeInput<'_> {
    pub(super) fn replication(&self) -> Vec<Option<Draft<'_>>> {
        let mut drafts = client_of(self.question).map(|client| self.request(client)).unwrap_or_default();
        drafts.extend([self.hinting(), self.owner_sighting()]);
        for id in [Id::Resent, Id::HandedOff, Id::ReadRepaired, Id::Repaired] {
            drafts.push(Draft::merged(
                id,
                self.deliveries().filter(|incident| self.repair_mechanism(incident) == Some(id)),
            ));
        }
        drafts
    }

    fn hints(&self) -> impl Iterator<Item = &Incident> {
        self.window().filter(|incident| incident.what == IncidentKind::Hinted)
    }

    fn hinting(&self) -> Option<Draft<'_>> {
        let is_write = self.question.action == QuestionAction::Write;
        let own = || self.hints().filter(|hint| !(is_write && self.follows_other_order(hint)));
        let mut draft = Draft::merged(Id::Hinted, own()).filter(|_| !self.is_read())?;
        draft.step.nodes = Vec::from_iter(own().filter_map(|hint| hint.subject).collect::<BTreeSet<_>>());
        Some(draft)
    }

    /// Returns the step at which the first node to hand off a hint finds that its owner is back.
    fn owner_sighting(&self) -> Option<Draft<'_>> {
        let handoff = self.deliveries().find(|incident| self.repair_mechanism(incident) == Some(Id::HandedOff))?;
        let pair = (handoff.message()?.0, Some(handoff.node));
        let mut sightings = self.window().filter(|one| one.what == IncidentKind::ReachedOwner && one.at < handoff.at);
        sightings.rfind(|one| (one.node, one.subject) == pair).map(|last| self.sighting(last))
    }

    pub(super) fn is_read(&self) -> bool {
        client_of(self.question).is_some_and(|client| !client.is_write && client.at == self.start)
    }

    /// Returns the repair mechanism that brought a write to a replica, or `None` for normal replication.
    fn repair_mechanism(&self, incident: &Incident) -> Option<Id> {
        let ((from, kind), send) = (incident.message()?, incident.exchange().next());
        let is_hint = |hint: &Incident| {
            (hint.node, hint.subject) == (from, Some(incident.node))
                && send.is_some_and(|send| hint.at < micros(send.at))
        };
        let had_hint =
            self.evidence.iter().any(|one| one.replay_monitor.earlier_hints.contains(&(from, incident.node)));
        let is_repair = self.kinds[usize::from(kind)].shape == Shape::Repair
            || incident.lineage().any(|event| self.shape(event) == Some(Shape::Repair));
        let was_stored = self.record.counts.iter().any(|count| count.yes > 0 && count.at <= self.start);
        if is_repair {
            Some(Id::Repaired)
        } else if self.was_held(incident) && self.question.action == QuestionAction::Heal {
            Some(Id::Resent)
        } else if self.is_read() && was_stored && send.is_some_and(|send| self.is_commanded(send)) {
            Some(Id::ReadRepaired)
        } else {
            let is_new = send.is_some_and(|send| micros(send.at) >= self.start);
            (is_new && had_hint || self.hints().any(is_hint)).then_some(Id::HandedOff)
        }
    }

    fn request(&self, client: &StoreClient) -> Vec<Option<Draft<'_>>> {
        let (id, end) = (if client.is_write { ACKS } else { REPLIES }, client.answered_at.unwrap_or(self.end));
        // One lost connection can advance several requests, so the trace alone cannot tell whose tally has changed.
        let is_own = |one: &Incident| match one.tally().and_then(|tally| tally.request) {
            Some(request) => request == (client.node, client.id),
            None => one.handler.iter().any(|handler| self.is_commanded(handler)),
        };
        let counts =
            || self.window().filter(|one| one.at <= end && is_own(one)).filter_map(|one| Some((one, one.tally()?)));
        let quorum = counts().find(|(_, tally)| tally.id == id && tally.is_complete());
        let last = quorum.or_else(|| counts().next_back());
        let growth = || {
            last.map(|(last, own)| self.growth(last, &|tally| (tally.id, tally.request) == (own.id, own.request)))
                .unwrap_or_default()
        };
        let coordinator = last.map_or(client.node, |(last, _)| last.node);
        // A coordinator reports only its latest request's tally, so the tally of an overlapped request can be
        // incomplete.
        let is_broken_off = quorum.is_none()
            && matches!(client.verdict, RequestStatus::Acknowledged | RequestStatus::Fresh | RequestStatus::Stale);
        let reply = client.answered_at.map(|at| {
            let counted = if is_broken_off { Vec::new() } else { growth() };
            let mut draft = Draft::at(Id::Replied, at, client.node).counting(counted);
            draft.step.peer = coordinator;
            let sends = self.commanded_sends().filter(|send| send.node == coordinator);
            let arrows = sends.filter_map(|send| self.lead_up(send, at));
            draft.lead_ups.extend(arrows.filter(|arrow| arrow.to == client.node && arrow.arrives == at));
            draft
        });
        let first = growth().last().map_or(self.start, |first| first.at);
        let mut asked =
            self.fan_out(coordinator, first, last.filter(|_| quorum.is_some()).map_or(end, |last| last.0.at));
        if let Some(draft) = &mut asked {
            // Without a tally, the node is still looking for a coordinator.
            draft.step.needed = last.map_or(0, |(_, tally)| tally.needed);
            draft.incidents.extend(growth().into_iter().filter(|_| client.verdict == RequestStatus::Waiting));
        }
        let quorum = quorum.map(|(last, _)| Draft::of(Id::Quorum, last).counting(growth()));
        let is_read_done = |tally: &Count| client.is_write && tally.id == REPLIES && tally.is_complete();
        let read = counts()
            .find(|(one, tally)| is_read_done(tally) && one.message().is_some())
            .map(|(last, _)| self.read_first(last));
        let began = counts().find(|(one, _)| one.node == coordinator).map_or(end, |(one, _)| one.at);
        vec![self.forwarding(client.node, coordinator, began), read, asked, quorum, reply]
    }

    fn read_first(&self, last_reply: &Incident) -> Draft<'_> {
        let &Incident { at, node, .. } = last_reply;
        let mut draft = Draft::at(Id::ReadFirst, at, node);
        draft.incidents.extend(self.window().filter(|one| (one.at, one.node) == (at, node) && one.tally().is_none()));
        draft.lead_ups.extend(self.fan_out(node, self.start, at).into_iter().flat_map(|asked| asked.lead_ups));
        draft
    }

    /// Returns the step in which `entry` forwards the request to the coordinator. Uses the last message that arrives by
    /// `end`, because earlier ones only check that the coordinator responds.
    fn forwarding(&self, entry: NodeId, coordinator: NodeId, end: f64) -> Option<Draft<'_>> {
        let sends = self.commanded_sends().filter(|send| send.node == entry && send.receiver() == Some(coordinator));
        let arrow = sends.filter_map(|send| self.lead_up(send, end)).filter(|arrow| arrow.arrives <= end).last()?;
        let mut draft = Draft::at(Id::Forwarded, arrow.arrives, coordinator);
        draft.step.from = entry;
        Some(Draft { lead_ups: vec![arrow], ..draft })
    }

    /// Returns the step in which a coordinator asks the replicas, between the start of its tally and `end`.
    fn fan_out(&self, coordinator: NodeId, start: f64, end: f64) -> Option<Draft<'_>> {
        let own =
            self.commanded_sends().filter(|send| send.node == coordinator && (start..end).contains(&micros(send.at)));
        let requests: Vec<_> = own.filter(|send| self.shape(send) != Some(Shape::Reply)).collect();
        let lead_ups: Vec<_> = requests.iter().filter_map(|send| self.lead_up(send, end)).collect();
        let first = requests.iter().take_while(|send| send.at == requests[0].at);
        let arrivals = first.clone().filter_map(|send| Some(self.lead_up(send, end)?.arrives));
        let arrivals = arrivals
            .filter(|at| (start < *at || start == self.start) && *at < end && self.hints().all(|hint| hint.at != *at));
        let mut draft = Draft::at(Id::Asked, arrivals.reduce(f64::min)?, coordinator);
        let replicas: BTreeSet<_> = first.filter_map(|send| send.receiver()).filter(|to| *to != coordinator).collect();
        draft.step.nodes = Vec::from_iter(replicas);
        draft.step.kind = Some(lead_ups.first()?.kind);
        Some(Draft { lead_ups, ..draft })
    }
}
