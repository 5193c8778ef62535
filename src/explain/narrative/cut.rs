//! The narrative steps after a link is cut: which messages are lost, and whether that causes a false suspicion.

use super::incident::IncidentKind;
use super::outline::Draft;
use super::{ArrowRole, NarrativeArrow, NarrativeInput, NarrativeStepId as Id};
use crate::explain::output::{NodeAnswer, QuestionAction, QuestionLink};
use crate::observe::Fate;
use crate::observe::event::{Event, Kind};
use crate::protocol::{Belief, NodeId, Shape};
use crate::report::Detector;
use crate::time::micros;
use std::rc::Rc;

fn is_cut(arrow: &NarrativeArrow) -> bool {
    arrow.fate == Fate::Cut as u8
}

/// Returns the id of the event that lies `steps` causes before this one.
fn ancestor(event: &Rc<Event>, steps: usize) -> Option<u64> {
    event.lineage().nth(steps).map(|cause| cause.id)
}

/// Returns the step in which a message is stopped by a cut.
fn blocked<'a>(arrow: NarrativeArrow) -> Draft<'a> {
    let mut draft = Draft::at(Id::Blocked, arrow.arrives, arrow.from);
    (draft.step.peer, draft.step.kind) = (arrow.to, Some(arrow.kind));
    Draft { lead_ups: vec![arrow], ..draft }
}

impl NarrativeInput<'_> {
    /// Returns the narrative steps that show how the failure detector reacts to a cut link. Empty unless the action was
    /// about a single link.
    pub(super) fn link_failure(&self) -> Vec<Option<Draft<'_>>> {
        let is_new_cut = |link: &QuestionLink| self.question.action == QuestionAction::Cut && link.unused.is_none();
        let Some(link) = self.question.link.filter(is_new_cut) else { return Vec::new() };
        let has_probes = link.probe_period.is_some();
        let mut pings = self.traced().filter(|send| has_probes && self.shape(send) == Some(Shape::Probe));
        let mut drafts = pings.find_map(|ping| self.indirect_probe(link, ping)).unwrap_or_else(|| {
            let matters = |kind: u8| !has_probes || self.kinds[usize::from(kind)].shape != Shape::Push;
            vec![self.first_blocked(&|arrow| link.joins(arrow.from, arrow.to) && matters(arrow.kind))]
        });
        drafts.push(self.false_alarm(link).or_else(|| self.tolerance(link)));
        drafts
    }

    /// Returns the step for the first message that a cut link blocked between a node with the update and one without.
    pub(super) fn blocked_update(&self) -> Option<Draft<'_>> {
        let cuts = &self.world.cuts()?.one_way;
        self.first_blocked(&|&NarrativeArrow { from, to, sent, .. }| {
            cuts.iter().any(|(senders, receivers)| *senders == [from] && *receivers == [to])
                && self.says_yes(from, sent) != self.says_yes(to, sent)
        })
    }

    fn first_blocked(&self, is_wanted: &dyn Fn(&NarrativeArrow) -> bool) -> Option<Draft<'_>> {
        let mut arrows = self.evidence.as_ref()?.arrows();
        arrows
            .find(|arrow| is_cut(arrow) && self.start <= arrow.sent && arrow.arrives <= self.end && is_wanted(arrow))
            .map(blocked)
    }

    /// Returns the steps of the probe that begins with `ping`, if the cut made the prober ask other nodes for indirect
    /// probes.
    fn indirect_probe(&self, link: QuestionLink, ping: &Rc<Event>) -> Option<Vec<Option<Draft<'_>>>> {
        let target = ping.receiver().filter(|target| link.joins(ping.node, *target))?;
        let acks = self.traced().filter(|send| ancestor(send, 2) == Some(ping.id));
        let direct = Vec::from_iter([ping].into_iter().chain(acks).filter_map(|send| self.lead_up(send, self.end)));
        let lost = direct.iter().find(|arrow| is_cut(arrow) && (self.start..=self.end).contains(&arrow.arrives))?;
        // The handler that sends the ping also sets the timer that sends the indirect probe requests.
        let is_request =
            |send: &&Rc<Event>| self.shape(send) == Some(Shape::Request) && ancestor(send, 2) == ancestor(ping, 1);
        let requests = Vec::from_iter(self.traced().filter(is_request));
        let arrows = Vec::from_iter(requests.iter().filter_map(|send| self.lead_up(send, self.end)));
        let first_arrival = arrows.iter().map(|arrow| arrow.arrives).reduce(f64::min)?;
        let mut asked = Draft::at(Id::HelpersAsked, first_arrival, ping.node);
        (asked.step.peer, asked.step.nodes) = (target, arrows.iter().map(|arrow| arrow.to).collect());
        asked.lead_ups = arrows;
        let mut relayed = self.relayed_ack(ping, target, &requests);
        if let Some(relayed) = &mut relayed {
            relayed.lead_ups.push(lost.clone());
        }
        let lost = blocked(lost.clone());
        Some(vec![Some(Draft { lead_ups: direct, ..lost }), (first_arrival <= self.end).then_some(asked), relayed])
    }

    /// Returns the first ack that a helper brings back, unless the prober has accused its target by then.
    fn relayed_ack(&self, ping: &Event, target: NodeId, requests: &[&Rc<Event>]) -> Option<Draft<'_>> {
        let is_accusation = |event: &Event| match event.kind {
            Kind::Verdict { subject, belief, .. } => subject == target && belief != Belief::Alive,
            _ => false,
        };
        let own = self.traced().filter(|event| event.id > ping.id && event.node == ping.node);
        own.take_while(|event| !is_accusation(event)).find_map(|arrival| {
            let (helper, at) = (arrival.sender()?, micros(arrival.at));
            let exchange = arrival.lineage().take_while(|event| event.peer().is_some());
            let sends = Vec::from_iter(exchange.filter(|event| event.receiver().is_some()));
            let [relayed, ack, probe, request] = sends[..] else { return None };
            requests.iter().find(|one| one.id == request.id && ack.node == target)?;
            let mut draft = Draft::at(Id::AckRelayed, at, ping.node);
            (draft.step.peer, draft.step.from) = (target, helper);
            let bold = |arrow| NarrativeArrow { role: ArrowRole::Counted, answer: Some(NodeAnswer::Yes), ..arrow };
            draft.lead_ups.extend([request, probe].into_iter().filter_map(|send| self.lead_up(send, at)));
            draft.lead_ups.extend([ack, relayed].into_iter().filter_map(|send| self.lead_up(send, at)).map(bold));
            Some(draft)
        })
    }

    /// Returns the step in which one end of the link first accuses the other.
    fn false_alarm(&self, link: QuestionLink) -> Option<Draft<'_>> {
        let mut doubts =
            self.window().filter(|one| matches!(one.what, IncidentKind::Answer { old: NodeAnswer::Yes, .. }));
        doubts
            .find(|one| one.is_own_finding() && one.subject.is_some_and(|peer| link.joins(one.node, peer)))
            .map(|first| self.accusation(first))
    }

    /// Returns a step if gossiped heartbeats kept every node marked alive for as long as a crash takes to detect.
    fn tolerance(&self, link: QuestionLink) -> Option<Draft<'_>> {
        let (world, at) = (self.world, self.question.aftermath_end);
        let has_heartbeats = matches!(world.mechanisms().detector?, Detector::Phi(_) | Detector::Timeout(_));
        let is_calm = self.record.counts.iter().all(|count| count.yes == count.total);
        let mut draft = Draft::at(Id::Tolerated, at, link.ends[1]);
        draft.step.peer = link.ends[0];
        (has_heartbeats && world.mechanisms().relays && !world.has_shards() && is_calm && at <= self.end)
            .then_some(draft)
    }
}
