//! Decides which arrows, findings and tallies a narrative shows, and until when.

use super::incident::{Incident, IncidentKind};
use super::outline::Draft;
use super::{
    ArrowRole, Finding, Narrative, NarrativeArrow, NarrativeInput, NarrativeStep, NarrativeStepId as Id,
    NarrativeTally, client_of,
};
use crate::explain::output::{NodeAnswer, QuestionAction as Action, QuestionKind, Trigger};
use crate::explain::track::gains::Gain;
use crate::observe::Fate;
use crate::protocol::{Belief, NodeId, Shape};
use crate::time::micros;
use std::cmp::Reverse;

/// Returns whether the event `later` should replace `cause` on screen. Only events at the same node replace each other.
fn replaces(later: &Incident, cause: &Incident) -> bool {
    match (&later.what, &cause.what) {
        _ if later.node != cause.node || later.at == cause.at && later.trigger == cause.trigger => false,
        (IncidentKind::Counted(new), IncidentKind::Counted(old)) => new.id != old.id,
        // If a confirmation replaced the earlier cause, it would look like the message that first informed the node.
        (IncidentKind::Confirmed { .. } | IncidentKind::Hinted, _)
        | (_, IncidentKind::Demoted | IncidentKind::ReachedMaster) => false,
        // Keep showing who informed a node after it crashes, and after it comes back with the same answer.
        (IncidentKind::Answer { new: NodeAnswer::Down, .. }, _) => false,
        (IncidentKind::Answer { old: NodeAnswer::Down, new }, _) => Some(*new) != cause.answer(),
        (IncidentKind::Answer { .. }, IncidentKind::Counted(_)) => later.subject.is_some() || later.message().is_some(),
        (IncidentKind::Answer { .. }, _) | (IncidentKind::Milestone(_), IncidentKind::Confirmed { .. }) => true,
        (IncidentKind::Counted(_), _) => later.role() == Some(ArrowRole::Counted),
        _ => false,
    }
}

/// Returns the state to show for the node of `incident`: `Yes` if the event informs it or helps to, `Doubt` if it
/// raises a suspicion, and so on.
fn answer_of(incident: &Incident) -> NodeAnswer {
    match &incident.what {
        // A replica is tracked only while it refuses clients, so a change to `Unasked` means that it has recovered.
        IncidentKind::Answer { new, .. } if *new != NodeAnswer::Unasked => *new,
        IncidentKind::Counted(tally) if tally.subject != NodeId::NOBODY => NodeAnswer::Doubt,
        IncidentKind::Confirmed { .. } | IncidentKind::Hinted | IncidentKind::Demoted => NodeAnswer::Doubt,
        _ => NodeAnswer::Yes,
    }
}

/// Labels the arrows of a merge, and adds those up to the time `end` that bring a node only some of the writes.
pub(super) fn add_gains(arrows: &mut Vec<NarrativeArrow>, gains: &[Gain], end: f64) {
    for Gain { at, node, message, news } in gains.iter().filter(|gain| gain.at <= end) {
        let mut arrow =
            NarrativeArrow::new(message.from, *node, message.kind, [micros(message.sent), *at], Fate::Arrives);
        let name = |arrow: &NarrativeArrow| (arrow.from, arrow.to, arrow.kind, arrow.sent);
        let known = arrows.iter().position(|known| name(known) == name(&arrow)).map(|index| arrows.remove(index));
        // The request that leads up to a reply can bring news too, and must then stay.
        arrow = known.filter(|known| known.role == ArrowRole::Cause).unwrap_or(arrow);
        arrows.push(NarrativeArrow { role: ArrowRole::Cause, news: news.clone(), ..arrow });
    }
    arrows.sort_by_key(|arrow| arrow.arrives as u64);
}

impl NarrativeInput<'_> {
    pub(super) fn add_marks(&self, drafts: &[Draft<'_>], narrative: &mut Narrative) {
        let step_of = |incident: &Incident| {
            let has_it = |draft: &&Draft<'_>| draft.incidents.iter().any(|own| std::ptr::eq(*own, incident));
            drafts.iter().find(has_it).map(|draft| &draft.step)
        };
        // For a spreading update, also show the deliveries from before the latest action.
        let since = if self.question.kind == QuestionKind::Update { self.record.start } else { self.start };
        let is_shown = |one: &&Incident| one.at >= since && (one.answer().is_some() || step_of(one).is_some());
        let shown: Vec<_> = self.incidents.iter().filter(is_shown).collect();
        // A client's read counts here even if it began before the user's action.
        let is_read = client_of(self.question).is_some_and(|client| !client.is_write);
        let first = shown.iter().find(|one| self.is_discovery(one)).filter(|_| !self.continues_outage());
        let mut arrows = Vec::new();
        for (index, incident) in shown.iter().enumerate() {
            let (later, step) = (&shown[index + 1..], step_of(incident));
            // Keep the counted messages, such as votes, on screen even when reaching the quorum changes the node's
            // state.
            let is_counted = incident.tally().is_some() || !incident.accusers().is_empty();
            let is_counting = |later: &Incident| is_counted && step.is_some_and(|step| later.at <= step.at);
            let replaced =
                later.iter().find(|later| replaces(later, incident) && !is_counting(later)).map(|later| later.at);
            let step_end = self.end_of_step(narrative, step.map_or(incident.at, |step| step.at));
            let is_of_earlier_write = self.is_read()
                && step.is_none_or(|step| step.id == Id::Settled)
                && incident.handler.iter().any(|handler| self.requested_at(handler).is_some())
                && self.follows_other_order(incident);
            let arrow = NarrativeArrow::of(incident).map(|arrow| NarrativeArrow { is_of_earlier_write, ..arrow });
            if let Some((arrow, role)) = arrow.zip(incident.role()) {
                let is_lead_up = self.is_read_reply(incident, &arrow, step) || self.mistakes_leave(incident);
                let role = if is_lead_up { ArrowRole::LeadUp } else { role };
                let is_stale = role == ArrowRole::Counted && is_read && !self.says_yes(arrow.from, arrow.sent);
                let answer = (role != ArrowRole::LeadUp && !is_stale).then(|| answer_of(incident));
                let until = if role == ArrowRole::LeadUp { step_end } else { replaced };
                let subject =
                    if incident.what == IncidentKind::Refuted { Some(incident.node) } else { incident.subject };
                let (belief, step) = (incident.belief, step.map(|step| step.id));
                let accusers = incident.accusers().to_vec();
                let is_first = first.is_some_and(|first| (first.node, first.at) == (incident.node, incident.at));
                arrows.push(NarrativeArrow { role, answer, subject, belief, accusers, is_first, step, until, ..arrow });
            }
            let until = replaced.into_iter().chain(step_end).reduce(f64::min);
            let lead_ups = self.lead_ups_of(incident).into_iter();
            arrows.extend(lead_ups.map(|arrow| NarrativeArrow { until, is_of_earlier_write, ..arrow }));
            let news = self.verification(incident).into_iter().flat_map(|check| check.lead_ups);
            arrows.extend(news.map(|arrow| NarrativeArrow { until: Some(incident.at + 1.0), ..arrow }));
            self.add_finding(&mut narrative.findings, incident, replaced, &shown[..index]);
            if let Some(tally) = incident.tally().cloned() {
                let next = later.iter().find(|later| later.node == incident.node && later.tally().is_some());
                let is_last = tally.subject == NodeId::NOBODY;
                let until = next.map(|next| next.at).or(step_end.filter(|_| !is_last));
                narrative.tallies.push(NarrativeTally { node: incident.node, since: incident.at, until, tally });
            }
        }
        for Draft { step, lead_ups, .. } in drafts {
            // All messages of a client's or an operator's request stay visible together.
            let is_request = matches!(step.id, Id::Asked | Id::Quorum | Id::Replied | Id::Committed)
                || step.id == Id::FirstTold && self.world.mechanisms().services.is_some();
            let until = self.end_of_step(narrative, step.at).filter(|_| !is_request);
            arrows.extend(lead_ups.iter().map(|arrow| NarrativeArrow { until, ..arrow.clone() }));
        }
        let name = |arrow: &NarrativeArrow| (arrow.from, arrow.to, arrow.kind, arrow.sent as u64);
        // If a message belongs to two steps, keep the arrow that stays visible longer.
        let end = |arrow: &NarrativeArrow| arrow.until.map_or(u64::MAX, |until| until as u64);
        arrows.sort_by_key(|arrow| (name(arrow), arrow.role, arrow.step.is_none(), Reverse(end(arrow))));
        arrows.dedup_by_key(|arrow| name(arrow));
        arrows.sort_by_key(|arrow| arrow.arrives as u64);
        narrative.arrows = arrows;
        narrative.timers = self.awaited_timers(drafts);
        narrative.stand_ins = self.stand_ins(drafts);
    }

    /// Returns [`Narrative::stand_ins`].
    fn stand_ins(&self, drafts: &[Draft<'_>]) -> Vec<(NodeId, f64)> {
        let is_sloppy = self.world.mechanisms().quorums.is_some_and(|quorums| quorums.sloppy);
        let Some(store) = self.question.store.as_ref().filter(|_| is_sloppy) else { return Vec::new() };
        let mut nodes = Vec::new();
        // Without a quorum to reach, a node is still looking for a coordinator.
        for Draft { step, incidents, lead_ups } in drafts.iter().filter(|draft| draft.step.needed > 0) {
            if step.id == Id::Asked {
                nodes.extend(lead_ups.iter().map(|request| (request.to, request.sent)));
            }
            for incident in incidents {
                nodes.extend(incident.tally().iter().flat_map(|tally| &tally.nodes).map(|node| (*node, incident.at)));
            }
        }
        nodes.retain(|(node, _)| !store.replicas.contains(node));
        nodes.sort_by_key(|(node, since)| (*node, *since as u64));
        nodes.dedup_by_key(|(node, _)| *node);
        nodes
    }

    /// Returns whether `arrow` is a reply to the read that precedes a write, and so does not carry the write itself.
    fn is_read_reply(&self, incident: &Incident, arrow: &NarrativeArrow, step: Option<&NarrativeStep>) -> bool {
        match step.map(|step| step.id) {
            None | Some(Id::Settled) => {
                self.question.kind == QuestionKind::Replicas
                    && incident.answer() == Some(NodeAnswer::Yes)
                    && self.kinds[usize::from(arrow.kind)].shape == Shape::Reply
                    && !self.says_yes(arrow.from, arrow.sent)
            }
            Some(id) => id == Id::ReadFirst,
        }
    }

    /// Returns whether a node marks a leaving node dead, mistaking the leave for a crash.
    fn mistakes_leave(&self, incident: &Incident) -> bool {
        self.question.kind == QuestionKind::Left && incident.belief == Some(Belief::Dead)
    }

    /// Returns whether a node learns of the tracked crash, leave or return in `incident`. Mistaking a leave for a crash
    /// does not count, but learning of the leave afterward does.
    fn is_discovery(&self, incident: &Incident) -> bool {
        let is_yes = incident.belief.is_some() && incident.answer() == Some(NodeAnswer::Yes);
        is_yes && !self.mistakes_leave(incident)
            || self.question.kind == QuestionKind::Left && incident.belief == Some(Belief::Left)
    }

    /// Returns whether the action being explained happened during an outage, which nodes may have noticed already.
    fn continues_outage(&self) -> bool {
        let is_outage = matches!(self.question.kind, QuestionKind::Service | QuestionKind::Leader);
        let is_recovery =
            matches!(self.question.action, Action::Restart | Action::Resume | Action::Heal | Action::Join);
        is_outage && is_recovery || self.question.outage_cause.is_some()
    }

    pub(super) fn says_yes(&self, node: NodeId, at: f64) -> bool {
        let latest = self.record.changes.iter().rfind(|change| change.node == node && change.at <= at);
        latest.map(|change| &change.answer).or(self.record.initial.get(node.index())) == Some(&NodeAnswer::Yes)
    }

    /// Returns when the step or round that includes time `at` gives way to the next one on screen.
    fn end_of_step(&self, narrative: &Narrative, at: f64) -> Option<f64> {
        if let Some(length) = narrative.round {
            let round = |at: f64| ((at - self.record.start) as u64).div_ceil((length as u64).max(1));
            return self.deliveries().map(|next| next.at).find(|next| round(*next) > round(at));
        }
        let mut steps = narrative.steps.iter().skip(1).skip_while(|step| step.at < at);
        let (own, next) = (steps.next()?, steps.next()?);
        Some(next.since.max(own.at + 1.0))
    }

    fn lead_ups_of(&self, incident: &Incident) -> Vec<NarrativeArrow> {
        // Without a suspicion timer, each node declares the peer dead after a failed attempt of its own.
        let is_own_verdict = incident.is_own_finding() && incident.belief == Some(Belief::Dead);
        match incident.what {
            IncidentKind::Answer { .. } if is_own_verdict && self.timers.is_empty() => self.failed_attempts(incident),
            IncidentKind::Answer { .. } => Vec::from_iter(self.request_behind(incident)),
            _ => Vec::new(),
        }
    }

    fn add_finding(&self, findings: &mut Vec<Finding>, incident: &Incident, until: Option<f64>, earlier: &[&Incident]) {
        let (&Incident { at, node, .. }, answer) = (incident, incident.answer());
        let is_finding = answer.is_some_and(|answer| answer != NodeAnswer::Down) || incident.belief.is_some();
        if !incident.is_own_finding() || !is_finding {
            return;
        }
        let kind = if matches!(incident.trigger, Some(Trigger::Timer { .. })) { "timer" } else { "disconnect" };
        // One event can yield two incidents, such as the first suspicion and that node's own change. Merge their
        // findings.
        let milestone = findings.pop_if(|last| (last.at, last.node) == (at, node));
        // For updates and shards, a node's state can change without the node having detected a fault.
        let is_about_fault =
            !matches!(self.question.kind, QuestionKind::Update | QuestionKind::Replicas | QuestionKind::Service);
        let is_earliest = is_about_fault && self.record.skipped == 0 && earlier.iter().all(|one| one.at == at);
        let is_known =
            self.continues_outage() || earlier.iter().any(|one| one.message().is_some() && self.is_discovery(one));
        let is_first = !is_known && (answer.is_none() || milestone.is_some() || is_earliest && findings.is_empty());
        findings.push(Finding { node, at, until, kind, answer, is_first });
    }
}
