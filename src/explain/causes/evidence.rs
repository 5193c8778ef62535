//! Explains beliefs that come from something *not* happening: a probe without an answer, a silence, a missed update.

use super::chain::{Chain, Link, belief, has_untraced_cause, is_return, learns};
use crate::observe::event::{Delivery, Event, Kind};
use crate::protocol::{Belief, NodeId, Shape, Update};
use std::rc::Rc;

/// The maximum number of failed messages to list for a node that missed an update or a status change.
const MAX_ATTEMPTS: usize = 4;
/// The maximum number of failed messages to list for a peer's silence.
const MAX_UNANSWERED: usize = 2;

/// Returns whether TCP was still resending a message, or those queued before it, at the time of `verdict`.
fn is_held_up(send: &Event, verdict: &Event) -> bool {
    matches!(&send.kind, Kind::Send { due, attempts, .. } if !attempts.borrow().is_empty() && due.get() > verdict.at)
}

/// Returns whether the failure detector sees an arrival. It does not see TCP handshakes or replication streams.
fn is_monitored(arrival: &Event) -> bool {
    !matches!(arrival.cause.as_deref(), Some(Event { kind: Kind::Send { is_monitored: false, .. }, .. }))
}

impl<'a> Chain<'a> {
    /// Adds the evidence for a status change that a node made by itself. Returns the earlier change that it builds on.
    pub fn add_finding(&mut self, verdict: Link<'a>, trigger: Link<'a>, subject: NodeId) -> Option<Link<'a>> {
        self.selection.add(trigger);
        let previous = self.last(verdict.node, verdict.id, &|kind| belief(kind).is_some());
        let is_accusation = matches!(belief(&verdict.kind), Some(Belief::Suspect | Belief::Dead));
        let escalates = |previous: &Link<'a>| !is_accusation || belief(&previous.kind) == Some(Belief::Suspect);
        if let Some(previous) = previous.filter(escalates) {
            self.selection.link(verdict, previous);
            return Some(previous);
        }
        self.needs_past |= has_untraced_cause(trigger) || !is_accusation;
        self.add_outage(subject, verdict.id);
        if matches!(trigger.kind, Kind::Disconnect(_)) {
            self.add_refusal(trigger, subject);
        } else if is_accusation && !self.add_probe(trigger, subject) {
            // If a suspicion timed out but the trace has no probe for it, the suspicion began before the trace did.
            // Explaining it takes a replay from an earlier time.
            self.needs_past |= matches!(trigger.kind, Kind::Timer { timeout: true, .. });
            self.add_silence(verdict, subject);
        }
        None
    }

    /// Returns only the messages behind the accusation that `trigger` led to, without the history of either node.
    pub fn unanswered(&mut self, trigger: &Event, subject: NodeId) -> Vec<Rc<Event>> {
        let mut effects = self.between(trigger.id, u64::MAX).take_while(|event| event.at == trigger.at);
        let verdict = effects.find(|event| matches!(event.kind, Kind::Verdict { subject: own, .. } if own == subject));
        let Some((verdict, trigger)) = verdict.and_then(|one| Some((one, one.cause.as_ref()?))) else {
            return Vec::new();
        };
        if matches!(trigger.kind, Kind::Disconnect(_)) {
            self.add_refusal(trigger, subject);
        } else if !self.add_probe(trigger, subject) {
            self.add_missing_messages(verdict, subject, self.sign_of_life(verdict.node, subject, verdict.id));
        }
        std::mem::take(&mut self.selection).into_sends()
    }

    /// Adds the message whose connection `subject` refused, if there was one.
    fn add_refusal(&mut self, disconnect: Link<'a>, subject: NodeId) {
        let last =
            self.last(disconnect.node, disconnect.id, &|kind| matches!(kind, Kind::Send { to, .. } if *to == subject));
        let has_ended = |send: &Event| self.outcomes.of(send).is_some_and(|end| end.id < disconnect.id);
        if let Some(refused) = last.filter(|send| has_ended(send) && self.has_failed(send)) {
            self.add_attempt(refused);
        }
    }

    /// Adds the steps that led to `timeout`, and the messages that they sent to `subject` directly or through others.
    /// Returns whether there were any.
    fn add_probe(&mut self, timeout: Link<'a>, subject: NodeId) -> bool {
        let mut found = false;
        let is_like_timeout = |step: &Event| match (&step.kind, &timeout.kind) {
            (Kind::Timer { name, .. }, Kind::Timer { name: last, .. }) => name == last,
            _ => false,
        };
        for step in timeout.lineage().skip(1).take_while(|step| step.node == timeout.node) {
            for send in self.between(step.id, timeout.id).filter(|event| event.receiver().is_some()) {
                let path = || send.lineage().take_while(|event| event.id > step.id && event.peer().is_some());
                let begins_here = path().last().and_then(|first| first.cause.as_ref()).is_some_and(|c| c.id == step.id);
                if begins_here && path().any(|event| event.receiver() == Some(subject)) {
                    path().for_each(|event| self.selection.add(event));
                    self.add_attempt(send);
                    found = true;
                }
            }
            // The end of one probe may begin the next. It belongs to the earlier one.
            if is_like_timeout(step) || step.sender().is_some() {
                break;
            }
            self.selection.add(step);
            self.needs_past |= has_untraced_cause(step);
        }
        found
    }

    /// Returns the last evidence at `node` that `subject` was alive: a higher counter, or else a message from it.
    pub fn sign_of_life(&self, node: NodeId, subject: NodeId, before: u64) -> Option<Link<'a>> {
        let counter = self.last(node, before, &|kind| matches!(kind, Kind::Counter { .. }));
        let is_sign = |event: &Link<'a>| event.node == node && event.sender() == Some(subject) && is_monitored(event);
        counter.or_else(|| self.between(0, before).rfind(is_sign))
    }

    /// Adds the last sign of life before `verdict`, and the first messages that failed to bring another.
    fn add_silence(&mut self, verdict: Link<'a>, subject: NodeId) {
        let node = verdict.node;
        let sign = self.sign_of_life(node, subject, verdict.id);
        self.walk(sign);
        // If the detector counts heartbeats, an ordinary message is not the last sign of life, so look further back.
        let counts = matches!(verdict.kind, Kind::Verdict { counter: Some(_), .. });
        self.needs_past |= counts && sign.is_some_and(|sign| sign.sender().is_some());
        // A node that has never heard from the subject has waited since its own start.
        if let Some(start) = sign.or_else(|| self.last(node, verdict.id, &is_return)) {
            self.selection.link(verdict, start);
        }
        self.add_missing_messages(verdict, subject, sign);
    }

    /// Adds the first messages after `sign` that failed to bring another sign of life.
    fn add_missing_messages(&mut self, verdict: Link<'a>, subject: NodeId, sign: Option<Link<'a>>) {
        let (node, counts) = (verdict.node, matches!(verdict.kind, Kind::Verdict { counter: Some(_), .. }));
        let since = self.between(sign.map_or(0, |sign| sign.id), verdict.id);
        let is_relevant = |send: &Event| {
            let ends = (send.node, send.receiver());
            ends == (subject, Some(node)) || ends == (node, Some(subject)) && self.asks(send) && !counts
        };
        let is_missing =
            |send: &Event| self.outcomes.delivery(send) != Delivery::Delivered || is_held_up(send, verdict);
        let mut failed: Vec<_> = since.filter(|send| is_relevant(send) && is_missing(send)).collect();
        // List messages that TCP kept resending first, because they are more informative than failed handshakes.
        failed.sort_by_key(|send| !matches!(&send.kind, Kind::Send { attempts, .. } if attempts.borrow().len() > 1));
        for send in failed.into_iter().take(MAX_UNANSWERED) {
            self.add_attempt(send);
        }
    }

    /// Returns whether a message expects a reply.
    fn asks(&self, send: &Event) -> bool {
        let Kind::Send { kind, .. } = send.kind else { return false };
        matches!(self.kinds[usize::from(kind)].shape, Shape::Request | Shape::Exchange | Shape::Repair)
    }

    fn has_failed(&self, send: &Event) -> bool {
        !matches!(self.outcomes.delivery(send), Delivery::Delivered | Delivery::Pending)
    }

    /// Adds a message with its arrival, or with the crash or pause that kept it from being handled.
    fn add_attempt(&mut self, send: Link<'a>) {
        self.selection.add(send);
        let outcome = self.outcomes.of(send).cloned();
        outcome.iter().for_each(|outcome| self.selection.add(outcome));
        let delivery = self.outcomes.delivery(send);
        if let (Delivery::Down | Delivery::Pending, Some(to)) = (delivery, send.receiver()) {
            let found = self.add_outage(to, outcome.map_or(u64::MAX, |outcome| outcome.id)).is_some();
            self.needs_past |= delivery == Delivery::Down && !found;
        }
    }

    /// Adds and returns the crash, departure or pause that `node` had not come back from by event number `before`.
    fn add_outage(&mut self, node: NodeId, before: u64) -> Option<Link<'a>> {
        let change = self.last(node, before, &|kind| matches!(kind, Kind::Process(_)));
        change.filter(|change| !is_return(&change.kind)).inspect(|outage| self.selection.add(outage))
    }

    fn add_attempts(&mut self, attempts: &[Link<'a>], listed: usize) {
        self.attempts = attempts.len();
        attempts.iter().take(listed).for_each(|send| self.add_attempt(send));
    }

    /// Explains why `node` lacks `update`: the write, and the messages that could have brought it and did not.
    pub fn add_missed_update(&mut self, node: NodeId, update: Update) {
        let informed = self.first_at_each_node(0, &|kind| learns(kind, update));
        let write = self.between(0, u64::MAX).find(|event| learns(&event.kind, update));
        self.needs_past |= write.is_none();
        // The node may have had the update, and lost it in a crash.
        let had = self.last(node, u64::MAX, &|kind| learns(kind, update));
        self.walk(had.or(write));
        let since = had.or(write).map_or(0, |event| event.id);
        let knew = |peer: NodeId, send: &Event| informed.get(peer.index()).is_some_and(|id| *id < send.id);
        let is_attempt = |send: &Link<'a>| match send.kind {
            Kind::Send { to, carries: true, .. } if to == node => had.is_none() || self.has_failed(send),
            Kind::Send { to, .. } => {
                let could_help = to == node && knew(send.node, send) || send.node == node && knew(to, send);
                could_help && self.asks(send) && self.has_failed(send)
            }
            _ => false,
        };
        let attempts: Vec<_> = self.between(since, u64::MAX).filter(is_attempt).collect();
        self.add_attempts(&attempts, MAX_ATTEMPTS);
        let returned = self.last(node, u64::MAX, &is_return).filter(|returned| returned.id > since);
        returned.iter().for_each(|returned| self.selection.add(returned));
        self.add_outage(node, returned.map_or(u64::MAX, |returned| returned.id));
    }

    /// Adds the crash or return of `subject` that `node` has missed, and the failed messages from nodes that knew.
    pub fn add_missed_verdict(&mut self, node: NodeId, subject: NodeId, is_down: bool, verdict: Option<Link<'a>>) {
        let judged = verdict.map_or(0, |verdict| verdict.id);
        let truth = match is_down {
            true => self.add_outage(subject, u64::MAX),
            false => self.last(subject, u64::MAX, &is_return).filter(|returned| returned.id > judged),
        };
        self.needs_past |= is_down && truth.is_none();
        truth.iter().for_each(|truth| self.selection.add(truth));
        let since = truth.map_or(judged, |truth| truth.id);
        let is_right = |kind: &Kind| belief(kind).is_some_and(|belief| (belief != Belief::Alive) == is_down);
        let informed = self.first_at_each_node(since, &is_right);
        let knew =
            |send: &Event| send.node == subject || informed.get(send.node.index()).is_some_and(|id| *id < send.id);
        let is_attempt = |send: &Link<'a>| send.receiver() == Some(node) && knew(send) && self.has_failed(send);
        let attempts: Vec<_> = self.between(since, u64::MAX).filter(is_attempt).collect();
        self.add_attempts(&attempts, if is_down { MAX_ATTEMPTS } else { 1 });
    }

    /// Returns, by node index, the id of the first matching event after id `after`, or `u64::MAX` if there is none.
    fn first_at_each_node(&self, after: u64, is_wanted: &dyn Fn(&Kind) -> bool) -> Vec<u64> {
        let mut first = Vec::new();
        for event in self.between(after, u64::MAX).rev().filter(|event| is_wanted(&event.kind)) {
            first.resize(first.len().max(event.node.index() + 1), u64::MAX);
            first[event.node.index()] = event.id;
        }
        first
    }
}
