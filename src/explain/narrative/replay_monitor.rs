//! Watches a traced replay for details that a normal run does not record: timers, tallies, hints and contacts.

use super::incident::{Incident, IncidentKind};
use super::timers::{begin_wait, heartbeat_behind};
use super::{NarrativeArrow, NarrativeTimer};
use crate::explain::model::sides::Sides;
use crate::explain::output::{ActionQuestion, AnswerRecord, QuestionAction, QuestionKind, StepId, Trigger};
use crate::explain::timers::{RunningTimer, SUSPICION, waits};
use crate::observe::Observer;
use crate::observe::event::{Event, Kind};
use crate::observe::tracer::Filter;
use crate::protocol::{Belief, NodeId, Note, Protocol};
use crate::report::{Count, Detector, Progress, Row, Status};
use crate::sim::Simulation;
use crate::sim::inspect::monitor::{Activity, Monitor};
use crate::sim::query::World;
use crate::sim::query::predicates::is_master;
use crate::time::micros;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The ids of the protocols' tallies and timers that the narrative recognizes.
const CONFIRMATIONS: &str = "confirmations";
pub(super) const VOTES: &str = "votes";
const REFUSALS: &str = "refusals";
const ELECTION_TIMER: &str = "election-timeout";
/// A smaller change in a timer's deadline is treated as a rounding difference.
const ROUNDING_MICROS: f64 = 2_000.0;

/// A call of a node's handler that may become a narrative step, such as one that informed the node or raised a first
/// suspicion.
#[derive(Clone)]
struct Handler {
    trigger: Trigger,
    event: Option<Rc<Event>>,
    has_notes: bool,
}

/// A node's state after its latest handler.
#[derive(Clone, Default)]
struct Snapshot {
    waits: Vec<RunningTimer>,
    tallies: Vec<Count>,
    hints: Vec<Row>,
    has_own_copy: bool,
    incarnation: Option<u32>,
    is_master: bool,
    leader: Option<NodeId>,
}

impl Snapshot {
    fn confirmers(&self, subject: NodeId) -> &[NodeId] {
        let tally = self.tallies.iter().find(|tally| (tally.id, tally.subject) == (CONFIRMATIONS, subject));
        tally.map_or(&[], |tally| &tally.nodes)
    }
}

#[derive(Clone)]
pub(crate) struct ReplayMonitor {
    question: ActionQuestion,
    start: f64,
    /// The sides of the network partition, as they were before the user's action.
    sides: Sides,
    /// Each node's latest snapshot. Empty until the action.
    nodes: Vec<Snapshot>,
    handlers: BTreeMap<(u64, NodeId), Vec<Handler>>,
    /// When each suspicion began, by suspecting node and suspect.
    suspicions: BTreeMap<(NodeId, NodeId), f64>,
    /// When each timer fired, by node and name. The trace keeps a firing only as the cause of another event.
    firings: BTreeMap<(NodeId, Rc<str>), Vec<f64>>,
    /// The messages that arrived from a returning node or across a healed partition, by the trace id of their handler.
    pub(super) contacts: BTreeMap<u64, Incident>,
    /// The hints that existed before the action, as `(holder, intended replica)` pairs.
    pub(super) earlier_hints: Vec<(NodeId, NodeId)>,
    pub(super) incidents: Vec<Incident>,
    pub(super) timers: Vec<NarrativeTimer>,
    pub(super) heartbeats: Vec<NarrativeArrow>,
}

/// Returns whether a node can no longer hear from a peer.
fn is_lost(world: &dyn World, node: NodeId, peer: NodeId) -> bool {
    !(world.is_running(peer) && world.are_linked(node, peer))
}

impl ReplayMonitor {
    pub(super) fn new(question: &ActionQuestion, record: &AnswerRecord, start: f64) -> Self {
        let changes = record.changes.iter().map(|change| (change.at, change.node));
        let moments = changes.chain(question.steps.iter().map(|step| (step.at, step.node)));
        Self {
            question: question.clone(),
            start,
            sides: Sides::default(),
            nodes: Vec::new(),
            handlers: moments.map(|(at, node)| ((at as u64, node), Vec::new())).collect(),
            suspicions: BTreeMap::new(),
            firings: BTreeMap::new(),
            contacts: BTreeMap::new(),
            earlier_hints: Vec::new(),
            incidents: Vec::new(),
            timers: Vec::new(),
            heartbeats: Vec::new(),
        }
    }

    fn handlers_at(&self, at: f64, node: NodeId) -> &[Handler] {
        self.handlers.get(&(at as u64, node)).map_or(&[], Vec::as_slice)
    }

    /// Returns when the same timer last fired before this firing, if that was after the action.
    pub(super) fn previous_firing(&self, firing: &Event) -> Option<f64> {
        let Kind::Timer { name, .. } = &firing.kind else { return None };
        self.firings.get(&(firing.node, name.clone()))?.iter().copied().rfind(|at| *at < micros(firing.at))
    }

    fn prepare(&mut self, world: &dyn World) {
        if !self.nodes.is_empty() || micros(world.now()) < self.start {
            return;
        }
        self.sides = Sides::of(world);
        self.nodes = world.nodes().map(|node| self.snapshot(world, node)).collect();
        for (node, snapshot) in world.nodes().zip(&self.nodes) {
            self.earlier_hints.extend(snapshot.hints.iter().map(|hint| (node, hint.node)));
        }
    }

    /// Returns whether the action is about a cut link, and the failure detector uses timeouts rather than random
    /// probes.
    fn times_cut_link(&self) -> bool {
        self.question.action == QuestionAction::Cut
            && self.question.link.is_some_and(|link| link.probe_period.is_none())
    }

    /// Returns whether an election is being tracked, and `node` is a server that does not consider itself leader.
    fn is_former_leader(&self, world: &dyn World, node: NodeId) -> bool {
        self.question.kind == QuestionKind::Leader && world.leadership(node).is_some_and(|own| own.leader != Some(node))
    }

    fn snapshot(&self, world: &dyn World, node: NodeId) -> Snapshot {
        let store = self.question.store.as_ref().filter(|_| self.question.kind == QuestionKind::Replicas);
        let mut hints = store.map(|store| world.copies(node, &store.key)).unwrap_or_default();
        let has_own_copy = hints.iter().any(|row| row.status != Status::Hint);
        hints.retain(|row| row.status == Status::Hint);
        if !world.is_up(node) || self.question.kind == QuestionKind::Update {
            let leader = world.leadership(node).and_then(|own| own.leader);
            return Snapshot { hints, has_own_copy, leader, ..Snapshot::default() };
        }
        let is_reunion =
            matches!(self.question.kind, QuestionKind::Back | QuestionKind::Members) && !self.times_cut_link();
        let mut progress = if is_reunion { Progress::default() } else { world.progress(node) };
        progress.waits.retain(|wait| {
            wait.subject == NodeId::NOBODY
                || store.is_none() && is_lost(world, node, wait.subject)
                || self.is_former_leader(world, wait.subject)
        });
        // Listing a node's timers searches the whole event queue, and only a request's timeout needs that.
        let has_alarm = store.is_some() && progress.waits.iter().any(|wait| wait.left.is_none());
        let alarms = if has_alarm { world.alarms(node) } else { Vec::new() };
        let incarnation =
            world.member_version(node, node).filter(|_| world.mechanisms().detector == Some(Detector::Suspicion));
        Snapshot {
            waits: waits(world, node, &progress, &alarms),
            tallies: progress.tallies,
            hints,
            has_own_copy,
            incarnation,
            is_master: world.has_shards() && is_master(world, node),
            leader: None,
        }
    }

    fn update(&mut self, world: &dyn World, activity: &Activity<'_>) {
        if self.nodes.is_empty() {
            return;
        }
        self.nodes.resize_with(world.settings().nodes as usize, Snapshot::default);
        let (at, trigger) = (micros(world.now()), Trigger::of((activity.input)()));
        let event = world.tracer().and_then(|tracer| tracer.current());
        if let Some(Event { node, kind: Kind::Timer { name, .. }, .. }) = event.map(|event| &**event) {
            self.firings.entry((*node, name.clone())).or_default().push(at);
        }
        for node in world.nodes().filter(|node| [*node, NodeId::NOBODY].contains(&activity.node)) {
            if let Some(handlers) = self.handlers.get_mut(&(at as u64, node)) {
                // When a recording of real nodes is replayed, the true cause of a note may not be the handler that
                // emits it.
                let has_notes = activity.notes.iter().any(|(node, note)| world.note_origin(*node, note).is_none());
                handlers.push(Handler { trigger: trigger.clone(), event: event.cloned(), has_notes });
            }
            let snapshot = self.snapshot(world, node);
            let incident = |what, subject, belief| Incident {
                at,
                node,
                what,
                subject,
                belief,
                trigger: Some(trigger.clone()),
                handler: event.cloned(),
            };
            for (what, subject) in self.compare(world, node, &snapshot, &trigger) {
                self.incidents.push(incident(what, subject, None));
            }
            if let (&Trigger::Message { from, .. }, Some(event)) = (&trigger, event) {
                if self.is_contact(from, node) {
                    self.contacts.insert(event.id, incident(IncidentKind::Contact, None, None));
                }
                let sighting = self.sighting(world, from, activity);
                self.incidents.extend(sighting.map(|what| incident(what, Some(from), Some(Belief::Alive))));
            }
            self.follow_timer(world, node, &snapshot.waits, &trigger);
            self.nodes[node.index()] = snapshot;
        }
    }

    /// Compares a node's `new` snapshot with the previous one, and returns each change with the node that it is about.
    fn compare(
        &mut self,
        world: &dyn World,
        node: NodeId,
        new: &Snapshot,
        trigger: &Trigger,
    ) -> Vec<(IncidentKind, Option<NodeId>)> {
        let old = &self.nodes[node.index()];
        let is_new = |tally: &&Count| match tally.id {
            CONFIRMATIONS => false,
            // Removing a voter changes the number of votes needed, which must not count as another refused vote.
            REFUSALS => !old.tallies.iter().any(|old| old.id == REFUSALS && old.nodes == tally.nodes),
            _ => !old.tallies.contains(tally),
        };
        let tallies = new.tallies.iter().filter(is_new);
        let leader_of_last = |tally: &Count| world.leadership(*tally.nodes.last()?)?.leader;
        let describe = |tally: &Count| match tally.id {
            REFUSALS => (IncidentKind::VoteRefused, leader_of_last(tally)),
            _ => (IncidentKind::Counted(tally.clone()), Some(tally.subject)),
        };
        let mut found: Vec<_> = tallies.map(describe).collect();
        // After a ring change, a former replica's copy turns into hints for the new replicas, although none was
        // unreachable.
        let is_former_replica = old.has_own_copy && !new.has_own_copy;
        let hints = new.hints.iter().filter(|hint| !is_former_replica && !old.hints.contains(hint));
        found.extend(hints.map(|hint| (IncidentKind::Hinted, Some(hint.node))));
        for timer in new.waits.iter().filter(|timer| timer.id == SUSPICION) {
            let pair = (node, timer.subject);
            match old.waits.iter().find(|old| old.id == SUSPICION && old.subject == timer.subject) {
                None => drop(self.suspicions.insert(pair, micros(world.now()))),
                Some(earlier) if timer.end < earlier.end - ROUNDING_MICROS => {
                    let mut accusers = new.confirmers(timer.subject).to_vec();
                    accusers.retain(|accuser| !old.confirmers(timer.subject).contains(accuser));
                    if let Some(began) = self.suspicions.get(&pair).filter(|_| !accusers.is_empty()) {
                        found.push((
                            IncidentKind::Confirmed { accusers, timeout: timer.end - began },
                            Some(timer.subject),
                        ));
                    }
                }
                Some(_) => {}
            }
        }
        if !matches!(trigger, Trigger::Message { .. }) {
            return found;
        }
        if old.incarnation.is_some() && new.incarnation > old.incarnation {
            found.push((IncidentKind::Refuted, None));
        }
        if old.is_master && !new.is_master {
            found.push((IncidentKind::Demoted, None));
        }
        if new.leader.is_some_and(|leader| leader != node) && new.leader != old.leader {
            found.push((IncidentKind::Followed, new.leader));
        }
        found
    }

    /// Returns an incident if a handler has marked the sender alive, and the sender is a master or is owed a hint.
    fn sighting(&self, world: &dyn World, from: NodeId, activity: &Activity<'_>) -> Option<IncidentKind> {
        let is_sighting =
            |note| matches!(note, Note::Believes { subject, belief: Belief::Alive, .. } if subject == from);
        let (node, _) = activity.notes.iter().find(|(_, note)| is_sighting(*note))?;
        match self.question.kind {
            QuestionKind::Service => is_master(world, from).then_some(IncidentKind::ReachedMaster),
            _ => self.nodes[node.index()]
                .hints
                .iter()
                .any(|hint| hint.node == from)
                .then_some(IncidentKind::ReachedOwner),
        }
    }

    fn is_contact(&self, from: NodeId, to: NodeId) -> bool {
        use QuestionAction::{Heal, Join, Restart, Resume};
        match self.question.action {
            // A read after the action gets its own narrative.
            _ if self.start > self.question.start => false,
            Heal => match self.question.link {
                Some(link) => link.joins(from, to),
                None => self.sides.side(from) != self.sides.side(to),
            },
            Restart | Resume | Join => from != to && self.question.subjects.contains(&from),
            _ => false,
        }
    }

    /// Returns whether the cluster's reaction to the action has to wait for this `timer` at `node`.
    fn awaits(&self, world: &dyn World, node: NodeId, timer: &RunningTimer) -> bool {
        let is_lost = |peer| peer != NodeId::NOBODY && is_lost(world, node, peer);
        match self.question.kind {
            QuestionKind::Leader => {
                timer.id == ELECTION_TIMER
                    && self.question.action != QuestionAction::Heal
                    && (timer.subject == NodeId::NOBODY
                        || is_lost(timer.subject)
                        || self.is_former_leader(world, timer.subject))
            }
            _ if timer.id == ELECTION_TIMER => false,
            QuestionKind::Dead | QuestionKind::Left => self.question.subjects.contains(&timer.subject),
            QuestionKind::Split => is_lost(timer.subject) && world.is_up(timer.subject),
            QuestionKind::Members => self.question.link.is_some_and(|link| link.joins(node, timer.subject)),
            QuestionKind::Service => is_lost(timer.subject),
            QuestionKind::Replicas => timer.subject == NodeId::NOBODY,
            _ => false,
        }
    }

    /// Tracks the timer that expires first at `node`, among those that the cluster's reaction has to wait for.
    fn follow_timer(&mut self, world: &dyn World, node: NodeId, waits: &[RunningTimer], trigger: &Trigger) {
        let awaited = waits.iter().filter(|timer| world.is_running(node) && self.awaits(world, node, timer));
        let (next, now) = (awaited.min_by(|a, b| a.end.total_cmp(&b.end)), micros(world.now()));
        if let Some(last) = self.timers.iter_mut().rfind(|last| last.node == node).filter(|last| last.until.is_none()) {
            if next.is_some_and(|next| next.id == last.timer.id && (next.end - last.timer.end).abs() < ROUNDING_MICROS)
            {
                return;
            }
            last.until = Some(now);
            self.heartbeats.extend(heartbeat_behind(world, last, waits, trigger));
        }
        self.timers.extend(next.map(|timer| begin_wait(world, node, timer)));
    }
}

impl<P: Protocol, O: Observer> Monitor<Simulation<P, O>> for ReplayMonitor {
    fn before_command(&mut self, run: &Simulation<P, O>) {
        self.prepare(run);
    }

    fn observe(&mut self, run: &Simulation<P, O>, activity: &Activity<'_>) -> bool {
        self.update(run, activity);
        true
    }

    fn boxed_clone(&self) -> Box<dyn Monitor<Simulation<P, O>>> {
        Box::new(self.clone())
    }

    fn size(&self) -> usize {
        size_of_val(&*self.incidents) + size_of_val(&*self.timers)
    }
}

/// A copy of a run that a [`ReplayMonitor`] can watch. It is separate from [`World`], which every layer imports.
pub(crate) trait Replay: World {
    /// Starts a trace, and makes `replay_monitor` the run's monitor.
    fn start_monitoring(&mut self, filter: Filter, replay_monitor: ReplayMonitor);
}

impl<P: Protocol, O: Observer> Replay for Simulation<P, O> {
    fn start_monitoring(&mut self, filter: Filter, replay_monitor: ReplayMonitor) {
        self.start_trace(filter);
        self.set_monitor(Some(Box::new(replay_monitor)));
    }
}

/// Collects the incidents from the answer record, the question's milestones and the replay, in order of time.
pub(super) fn collect(
    question: &ActionQuestion,
    record: &AnswerRecord,
    replay_monitor: Option<&ReplayMonitor>,
) -> Vec<Incident> {
    let handlers =
        |at, node| replay_monitor.into_iter().flat_map(move |replay_monitor| replay_monitor.handlers_at(at, node));
    let mut incidents = replay_monitor.map(|replay_monitor| replay_monitor.incidents.clone()).unwrap_or_default();
    for step in &question.steps {
        let handler = handlers(step.at, step.node).find(|handler| handler.has_notes);
        let change = record.changes.iter().find(|change| (change.at, change.node) == (step.at, step.node));
        let trigger = handler.map(|handler| &handler.trigger).or(change.map(|change| &change.trigger));
        // A restarted node reports the member states that it loads from disk, but it has detected nothing.
        let is_accusation = matches!(step.id, StepId::Suspected | StepId::DeclaredDead);
        if is_accusation && matches!(trigger, Some(Trigger::Command { .. })) {
            continue;
        }
        incidents.push(Incident {
            at: step.at,
            node: step.node,
            what: IncidentKind::Milestone(step.id),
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
            what: IncidentKind::Answer { old, new: change.answer },
            subject: change.subject,
            belief: change.belief,
            trigger: Some(change.trigger.clone()),
            handler: handler.and_then(|handler| handler.event.clone()),
        });
    }
    incidents.sort_by(|a, b| a.at.total_cmp(&b.at));
    incidents
}
