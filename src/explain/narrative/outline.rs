//! Picks a narrative's steps from the recorded events.

use super::incident::{Incident, IncidentKind};
use super::replay_monitor::VOTES;
use super::{NarrativeArrow, NarrativeInput, NarrativeStep, NarrativeStepId as Id};
use crate::explain::check::failover;
use crate::explain::output::{
    ActionQuestion, NodeAnswer, QuestionAction, QuestionKind, QuestionState, StepId, Trigger,
};
use crate::observe::event::Kind;
use crate::protocol::{Belief, NodeId, Shape};
use crate::report::{Count, Detector, Reason};
use crate::sim::query::predicates;
use crate::time::micros;
use std::collections::BTreeSet;

const MAX_STEPS: usize = 6;
/// If an action affects several nodes, at most this many of them get a step of their own.
const MAX_SUBJECT_STEPS: usize = 3;
/// The steps to drop, in this order, if there are too many or two happen at the same time.
const DISPENSABLE: [Id; 11] = [
    Id::FirstTold,
    Id::Settled,
    Id::OwnVerdict,
    Id::Forwarded,
    Id::VerdictSpread,
    Id::Quorum,
    Id::ReadFirst,
    Id::Noticed,
    Id::Refuted,
    Id::SuspicionSpread,
    Id::Asked,
];

/// A candidate step, with the incidents and messages that it shows.
pub(super) struct Draft<'a> {
    pub step: NarrativeStep,
    pub incidents: Vec<&'a Incident>,
    pub lead_ups: Vec<NarrativeArrow>,
}

impl<'a> Draft<'a> {
    pub fn at(id: Id, at: f64, node: NodeId) -> Self {
        let step = NarrativeStep { id, since: at, at, node, ..NarrativeStep::default() };
        Self { step, incidents: Vec::new(), lead_ups: Vec::new() }
    }

    pub fn of(id: Id, incident: &'a Incident) -> Self {
        let mut draft = Self::at(id, incident.at, incident.node);
        let (step, (from, kind)) = (&mut draft.step, incident.message().unzip());
        (step.from, step.kind) = (from.unwrap_or_default(), kind);
        (step.peer, step.belief, step.count) = (incident.subject.unwrap_or_default(), incident.belief, 1);
        let origin = incident.origin().filter(|_| incident.exchange().count() == 1);
        if let Some(Kind::Timer { name, .. }) = origin.map(|origin| &origin.kind) {
            step.timer = Some(name.to_string());
        }
        draft.incidents.push(incident);
        draft
    }

    /// Combines `incidents` into one step at the time of the last. Returns `None` if there are none.
    pub fn merged(id: Id, incidents: impl Iterator<Item = &'a Incident>) -> Option<Self> {
        let incidents: Vec<_> = incidents.collect();
        let mut draft = Self::of(id, incidents.last()?);
        (draft.step.count, draft.incidents) = (incidents.len() as u32, incidents);
        Some(draft)
    }

    /// Adds the events that a tally counted, such as votes, to this step. `changes` lists the latest first.
    pub fn counting(mut self, changes: Vec<&'a Incident>) -> Self {
        if let Some(tally) = changes.first().and_then(|latest| latest.tally()) {
            (self.step.nodes, self.step.needed) = (tally.nodes.clone(), tally.needed);
        }
        self.incidents.extend(changes);
        self
    }
}

/// Selects at most `MAX_STEPS` of the candidate steps, dropping the least important first.
pub(super) fn select(drafts: &[Draft<'_>], question: &ActionQuestion) -> Vec<NarrativeStep> {
    let rank = |step: &NarrativeStep| {
        (DISPENSABLE.iter().position(|id| *id == step.id).unwrap_or(DISPENSABLE.len()), step.id == Id::Replied)
    };
    let mut steps: Vec<NarrativeStep> = Vec::new();
    for Draft { step, .. } in drafts {
        match steps.last_mut().filter(|last| last.at == step.at && last.id != Id::Action) {
            // The first message after a heal often brings an accusation. Its refutation is what explains the recovery.
            Some(last) if (last.id, step.id) == (Id::Crossed, Id::Refuted) => *last = step.clone(),
            Some(last) if rank(step) >= rank(last) => *last = step.clone(),
            Some(_) => {}
            None => steps.push(step.clone()),
        }
    }
    // The page lists an outage's cause as an extra step.
    while steps.len() + usize::from(question.outage_cause.is_some()) > MAX_STEPS {
        let least = (1..steps.len() - 1).min_by_key(|index| rank(&steps[*index]));
        steps.remove(least.unwrap_or(1));
    }
    steps
}

/// Moves each step in which a node sends requests ahead of any step that happens while they are in flight.
fn order_departures(drafts: &mut [Draft<'_>]) {
    for index in 0..drafts.len() {
        let NarrativeStep { id, since, at, .. } = drafts[index].step;
        let overtaker = drafts[..index].iter().position(|other| since < other.step.at && other.step.at < at);
        if let (Id::Asked | Id::HelpersAsked, Some(first)) = (id, overtaker) {
            drafts[index].step.at = drafts[first].step.at - 1.0;
            drafts[first..=index].rotate_right(1);
        }
    }
}

impl NarrativeInput<'_> {
    /// Returns every possible step, in order of time.
    pub(super) fn drafts(&self) -> Vec<Draft<'_>> {
        use QuestionKind::{Average, Back, Dead, Leader, Left, Members, Replicas, Service, Split, Update};
        let mut drafts = self.demotion();
        let own = match self.question.kind {
            Average => Vec::new(),
            Update => vec![self.new_leader(), self.first_delivery(), self.late_repair(), self.blocked_update()],
            Dead if self.question.subjects.len() > 1 => self.detection_of_each(),
            Dead | Left | Split => self.detection(),
            Back => self.question.newcomer.map_or_else(|| self.reunion(), |newcomer| self.join(newcomer)),
            Members if self.has_slow_node() => self.blame(),
            Members => self.link_failure().into_iter().chain(self.own_reunion()).collect(),
            Service => self.failover(),
            Leader => self.election(),
            Replicas => self.replication(),
        };
        drafts.extend(own.into_iter().flatten().chain(self.settlement()));
        drafts.extend(self.own_verdict(&drafts));
        let contact = self.contact(&drafts);
        drafts.splice(..0, [Draft::at(Id::Action, self.start, NodeId::NOBODY)].into_iter().chain(contact));
        drafts.sort_by(|a, b| a.step.at.total_cmp(&b.step.at));
        for Draft { step, incidents, lead_ups } in &mut drafts {
            lead_ups.extend(incidents.iter().filter_map(|incident| self.request_behind(incident)));
            let triggers = incidents
                .iter()
                .filter(|incident| incident.role().is_some())
                .filter_map(|incident| Some(NarrativeArrow::of(incident)?.sent));
            let departures = triggers.chain(lead_ups.iter().map(|arrow| arrow.sent));
            step.since = departures.fold(step.at, f64::min).max(self.start);
        }
        order_departures(&mut drafts);
        drafts
    }

    pub(super) fn milestone(&self, id: StepId) -> Option<&Incident> {
        self.milestones(id).next()
    }

    /// Returns the first event of kind `id`, such as a suspicion, for each of the first few affected nodes.
    pub(super) fn milestones(&self, id: StepId) -> impl Iterator<Item = &Incident> {
        self.window().filter(move |incident| incident.what == IncidentKind::Milestone(id)).take(MAX_SUBJECT_STEPS)
    }

    fn changes_to(&self, answer: NodeAnswer) -> impl Iterator<Item = &Incident> {
        self.window().filter(move |incident| incident.answer() == Some(answer))
    }

    /// Returns the events in which a message gave a node the tracked update or belief.
    pub(super) fn deliveries(&self) -> impl Iterator<Item = &Incident> {
        self.changes_to(NodeAnswer::Yes).filter(|incident| incident.message().is_some())
    }

    /// Returns the first event in which a message gave a node the tracked update or belief. Replies to Raft servers are
    /// skipped: a vote or an ack lets a leader apply a write, but does not carry it.
    pub(super) fn first_informed(&self) -> Option<&Incident> {
        let is_reply = |(_, kind): (NodeId, u8)| self.kinds[usize::from(kind)].shape == Shape::Reply;
        self.deliveries().find(|one| self.world.leadership(one.node).is_none() || !one.message().is_some_and(is_reply))
    }

    fn first_delivery(&self) -> Option<Draft<'_>> {
        let mut draft = Draft::of(Id::FirstTold, self.first_informed()?);
        draft.step.request = self.pull_behind(draft.incidents[0]);
        // A follower forwards a registration without storing it, so the client's own message informs nobody.
        if self.world.mechanisms().services.is_some() {
            let forwarded = draft.incidents[0].exchange().skip(1);
            draft.lead_ups = forwarded.filter_map(|send| self.lead_up(send, draft.step.at)).collect();
            draft.lead_ups.retain(|arrow| Some(arrow.kind) == draft.step.kind);
        }
        let (at, from) = (draft.step.at, draft.step.from);
        let commit = IncidentKind::Answer { old: NodeAnswer::Doubt, new: NodeAnswer::Yes };
        if self.window().any(|one| (one.at, one.node) == (at, from) && one.what == commit) {
            draft.step.peer = from;
        }
        Some(draft)
    }

    /// Returns the kind of the request with which a node fetched an update, or `None` if it was pushed.
    fn pull_behind(&self, delivery: &Incident) -> Option<u8> {
        let request = self.request_behind(delivery).filter(|_| delivery.exchange().count() == 2)?;
        // An update may be piggybacked on the ack of a probe, which did not ask for it.
        (self.kinds[usize::from(request.kind)].shape != Shape::Probe).then_some(request.kind)
    }

    /// Returns when a majority of the voting servers first had the tracked update.
    pub(super) fn majority_at(&self) -> Option<f64> {
        if self.question.kind != QuestionKind::Update {
            return None;
        }
        let holder = self.question.answers.iter().position(|answer| *answer == NodeAnswer::Yes)?;
        let holder = NodeId::at(holder);
        let has_majority =
            |at: &f64| failover::is_voter_majority(self.world, holder, &|voter| self.says_yes(voter, *at));
        let arrivals = self.changes_to(NodeAnswer::Yes).map(|arrival| arrival.at);
        std::iter::once(self.start).chain(arrivals).find(has_majority)
    }

    /// Returns the events that built up a node's tally, such as its votes, until the event `end`. The latest comes
    /// first.
    pub(super) fn growth(&self, end: &Incident, is_wanted: &dyn Fn(&Count) -> bool) -> Vec<&Incident> {
        let own = self.window().rev().filter(|incident| incident.node == end.node && incident.at <= end.at);
        let sizes = own.filter_map(|one| Some((one, one.tally().filter(|tally| is_wanted(tally))?.nodes.len())));
        let mut later = usize::MAX;
        sizes.take_while(|(_, size)| *size < std::mem::replace(&mut later, *size)).map(|(one, _)| one).collect()
    }

    /// Returns the last uninformed node, if the wait for all nodes ended only because that node stopped.
    pub(super) fn dropout(&self) -> Option<NodeId> {
        let end = self.question.end.filter(|end| *end > self.start)?;
        let has_stopped = |one: &&Incident| {
            matches!(one.what, IncidentKind::Answer { old: NodeAnswer::No | NodeAnswer::Doubt, new: NodeAnswer::Down })
        };
        Some(self.window().filter(has_stopped).find(|one| one.at == end)?.node)
    }

    fn settlement(&self) -> Option<Draft<'_>> {
        let last = self.window().rfind(|incident| incident.answer().is_some());
        let at = match self.question.state {
            QuestionState::Answered => self.question.end?,
            QuestionState::Stuck if self.question.kind == QuestionKind::Update => self.record.counts.last()?.at,
            _ => return None,
        };
        let draft = last.filter(|last| last.at == at).map(|last| Draft::of(Id::Settled, last));
        let mut draft = draft.unwrap_or_else(|| Draft::at(Id::Settled, at, NodeId::NOBODY));
        draft.step.count = self.question.yes;
        (at > self.start).then_some(draft)
    }

    /// Builds the step that names the mechanism by which a node came to suspect a peer, or to declare it dead.
    pub(super) fn accusation<'a>(&'a self, finding: &'a Incident) -> Draft<'a> {
        let reports = self.growth(finding, &|tally| Some(tally.subject) == finding.subject);
        let is_verdict = finding.belief == Some(Belief::Dead);
        if is_verdict && reports.first().and_then(|last| last.tally()).is_some_and(Count::is_complete) {
            let mut draft = Draft::of(Id::Reported, finding).counting(reports);
            draft
                .incidents
                .extend(self.changes_to(NodeAnswer::No).filter(|one| (one.at, one.node) == (finding.at, finding.node)));
            return draft;
        }
        let mut attempts = self.failed_attempts(finding);
        let own = attempts.iter().find(|arrow| arrow.from == finding.node).map(|arrow| arrow.kind);
        let timer =
            self.timers.iter().rfind(|one| one.node == finding.node && one.since < finding.at).map(|one| &one.timer);
        let has_doubted = self.record.counts.iter().any(|count| count.doubt > 0 && count.at < finding.at);
        let has_expired = is_verdict && (timer.is_some() || self.evidence.is_none() && has_doubted);
        let id = match (&finding.trigger, self.world.mechanisms().detector) {
            (Some(Trigger::Disconnect { .. }), _) if finding.handler.is_none() => Id::Noticed,
            (Some(Trigger::Disconnect { .. }), _) if attempts.is_empty() => Id::ConnectionClosed,
            (Some(Trigger::Disconnect { .. }), _) => Id::ConnectionRefused,
            (Some(Trigger::Timer { .. }) | None, Some(Detector::Suspicion)) if has_expired => Id::SuspicionExpired,
            (Some(Trigger::Timer { .. }) | None, Some(Detector::Suspicion)) => Id::ProbeFailed,
            (Some(Trigger::Timer { .. }), Some(Detector::Phi(_))) => Id::Phi,
            (Some(Trigger::Timer { .. }), None) if timer.is_some() => Id::Silence,
            (Some(Trigger::Timer { .. }), _) if own.is_some() => Id::Unanswered,
            (Some(Trigger::Timer { .. }), Some(Detector::Timeout(_))) => Id::Silence,
            _ => Id::Noticed,
        };
        if matches!(id, Id::SuspicionExpired | Id::Noticed) {
            attempts.clear();
        }
        let mut draft = Draft::of(id, finding);
        let helpers = attempts.iter().filter(|arrow| arrow.from == finding.node && Some(arrow.to) != finding.subject);
        draft.step.nodes = helpers.map(|arrow| arrow.to).collect();
        (draft.step.kind, draft.step.timeout) = (draft.step.kind.or(own), timer.and_then(|timer| timer.length));
        draft.step.timer = timer.map(|timer| timer.label.clone());
        Draft { lead_ups: attempts, ..draft }
    }

    /// Returns the step at which a second node times out, if no node has learned the verdict from another.
    fn own_verdict(&self, drafts: &[Draft<'_>]) -> Option<Draft<'_>> {
        let is_timeout = |step: &&NarrativeStep| matches!(step.id, Id::Silence | Id::Phi);
        let first = drafts.iter().map(|draft| &draft.step).find(is_timeout)?;
        let is_detection = matches!(self.question.kind, QuestionKind::Dead | QuestionKind::Split);
        if !is_detection || first.belief != Some(Belief::Dead) || self.deliveries().next().is_some() {
            return None;
        }
        let mut verdicts = self.changes_to(NodeAnswer::Yes).filter(|one| one.at > first.at && one.node != first.node);
        let second = verdicts.find(|one| matches!(one.trigger, Some(Trigger::Timer { .. })))?;
        Some(Draft::of(Id::OwnVerdict, second))
    }

    fn detection(&self) -> Vec<Option<Draft<'_>>> {
        let (suspicion, verdict) = (self.milestone(StepId::Suspected), self.milestone(StepId::DeclaredDead));
        // Learning of a leave can make a node mark the leaver dead for a moment. That is not failure detection.
        let verdict = verdict.filter(|first| !self.is_misread_leave(first));
        let mut confirmations = verdict.and_then(|verdict| self.confirmations(verdict));
        let mut accusation = verdict.map(|first| self.accusation(first));
        // The last confirmation may shorten the suspicion timeout to less than the time that has already passed.
        if let Some(accusation) = &mut accusation
            && let Some(last) = confirmations.take_if(|last| last.step.at == accusation.step.at)
        {
            accusation.step.nodes = last.step.nodes;
            accusation.incidents.extend(last.incidents);
        }
        vec![
            suspicion.map(|first| self.accusation(first)),
            suspicion.and_then(|first| self.suspicion_spread(first, verdict)),
            confirmations,
            accusation,
            self.milestone(StepId::SeenLeaving).map(|first| Draft::of(Id::Noticed, first)),
        ]
    }

    /// Returns whether a node marked a leaving node dead without a timeout or a suspicion behind that.
    fn is_misread_leave(&self, verdict: &Incident) -> bool {
        let was_suspected = self.record.counts.iter().any(|count| count.doubt > 0 && count.at < verdict.at);
        self.question.kind == QuestionKind::Left && !verdict.is_own_finding() && !was_suspected
    }

    /// Returns the steps for several dead nodes: the first suspicion, and the first declaration of each as dead. The
    /// spread of a suspicion is omitted, because the count of suspecting nodes mixes the subjects.
    fn detection_of_each(&self) -> Vec<Option<Draft<'_>>> {
        let findings = self.milestone(StepId::Suspected).into_iter().chain(self.milestones(StepId::DeclaredDead));
        findings.map(|finding| Some(self.accusation(finding))).collect()
    }

    /// Returns the step in which confirmations from other nodes shorten the suspicion that ends in `verdict`.
    fn confirmations(&self, verdict: &Incident) -> Option<Draft<'_>> {
        let own = self.window().filter(|one| (one.node, one.subject) == (verdict.node, verdict.subject));
        let mut draft =
            Draft::merged(Id::Confirmed, own.filter(|one| !one.accusers().is_empty() && one.at <= verdict.at))?;
        let accusers: BTreeSet<_> = draft.incidents.iter().flat_map(|one| one.accusers()).copied().collect();
        draft.step.nodes = Vec::from_iter(accusers);
        if let IncidentKind::Confirmed { timeout, .. } = draft.incidents.last()?.what {
            draft.step.timeout = Some(timeout);
        }
        Some(draft)
    }

    /// Returns the step at which a suspicion has reached every node, or as many as it reaches before `verdict`.
    fn suspicion_spread(&self, first: &Incident, verdict: Option<&Incident>) -> Option<Draft<'_>> {
        let until = verdict.map_or(f64::INFINITY, |verdict| verdict.at);
        let mut counts = self.record.counts.iter().filter(|count| count.at > first.at && count.at < until);
        let everyone = counts.clone().find(|count| count.doubt == count.total);
        let peak = everyone.or_else(|| counts.next_back().filter(|count| verdict.is_some() && count.doubt > 1))?;
        // The counts also change when a node stops, which must not be mistaken for the suspicion spreading.
        let earlier = self.record.counts.iter().rev().skip_while(|count| count.at > peak.at);
        let peak = earlier.take_while(|count| count.doubt >= peak.doubt && count.at > first.at).last()?;
        let mut draft = Draft::at(Id::SuspicionSpread, peak.at, first.node);
        (draft.step.peer, draft.step.count, draft.step.needed) = (first.subject?, peak.doubt, peak.total);
        let deliveries = self.changes_to(NodeAnswer::Doubt).filter(|one| one.at <= peak.at && one.message().is_some());
        draft.incidents.extend(deliveries);
        let is_gossiped = !draft.incidents.is_empty() || self.record.initial.is_empty();
        (is_gossiped && self.world.mechanisms().detector == Some(Detector::Suspicion)).then_some(draft)
    }

    fn election_win(&self, id: StepId) -> Option<Draft<'_>> {
        let winner = self.milestone(id)?;
        Some(Draft::of(Id::Elected, winner).counting(self.growth(winner, &|tally| tally.id == VOTES)))
    }

    /// Returns the step at which a master or leader steps down because of its own timeout or a lost connection.
    fn resignation(&self, has_resigned: &dyn Fn(&Incident) -> bool) -> Option<Draft<'_>> {
        let mut own = self.window().filter(|incident| incident.is_own_finding() && has_resigned(incident));
        let first = own.find(|incident| matches!(incident.what, IncidentKind::Answer { old: NodeAnswer::Yes, .. }))?;
        Some(Draft::of(Id::SteppedDown, first))
    }

    fn failover(&self) -> Vec<Option<Draft<'_>>> {
        let is_fault = !matches!(self.question.action, QuestionAction::Heal | QuestionAction::Resume);
        let election_win = self.election_win(StepId::TookOver);
        // With several dead nodes, the steps follow the master that is replaced, or else the first master to be
        // accused.
        let replaced = election_win.as_ref().map(|won| won.step.peer);
        let is_master = |node: &NodeId| Some(*node) == replaced || predicates::is_master(self.world, *node);
        let missed = [StepId::DeclaredDead, StepId::Suspected].into_iter().flat_map(|id| self.milestones(id));
        let masters = replaced.into_iter().chain(missed.filter_map(|one| one.subject).filter(is_master));
        let subjects = &self.question.subjects;
        let master = masters.min_by_key(|peer| !subjects.contains(peer)).filter(|_| !subjects.is_empty());
        let [suspicion, verdict] = [StepId::Suspected, StepId::DeclaredDead].map(|id| {
            self.window()
                .find(|one| one.what == IncidentKind::Milestone(id) && (master.is_none() || one.subject == master))
        });
        let broadcast =
            verdict.filter(|one| self.evidence.is_some() && one.subject.iter().any(is_master)).and_then(|verdict| {
                let is_prompted =
                    |one: &&Incident| one.exchange().next().is_some_and(|send| micros(send.at) == verdict.at);
                Draft::merged(Id::VerdictSpread, self.changes_to(NodeAnswer::No).filter(is_prompted))
            });
        vec![
            suspicion.filter(|_| is_fault).map(|first| self.accusation(first)),
            verdict.map(|first| self.accusation(first)),
            broadcast,
            election_win,
            self.resignation(&|incident| self.lacks_majority(incident.node)),
        ]
    }

    pub(super) fn lacks_majority(&self, node: NodeId) -> bool {
        let side = self.question.side_of.get(node.index()).map(|side| &self.question.sides[usize::from(*side)]);
        side.map_or(self.question.reason, |side| side.reason) == Some(Reason::NoMajority)
    }

    fn election(&self) -> Vec<Option<Draft<'_>>> {
        let gives_up = IncidentKind::Answer { old: NodeAnswer::No, new: NodeAnswer::Doubt };
        let timeout = self.window().find(|incident| incident.what == gives_up && incident.is_own_finding());
        let refusals = self.window().filter(|incident| incident.what == IncidentKind::VoteRefused);
        vec![
            self.resignation(&|incident| self.lacks_majority(incident.node)),
            timeout.map(|first| Draft::of(Id::ElectionTimeout, first)),
            Draft::merged(Id::VoteRefused, refusals),
            self.election_win(StepId::Elected),
        ]
    }
}
