//! Decides which timers a narrative shows, and until when.

use super::outline::Draft;
use super::replay_monitor::ReplayMonitor;
use super::{NarrativeArrow, NarrativeInput, NarrativeStepId as Id, NarrativeTimer, client_of};
use crate::explain::output::{QuestionKind, Trigger};
use crate::explain::timers::RunningTimer;
use crate::observe::event::Kind;
use crate::protocol::NodeId;
use crate::report::RequestStatus;
use crate::sim::query::World;
use crate::time::{Duration, micros};

/// The shortest wait for a periodic timer that a narrative shows.
const MIN_WAIT: Duration = Duration::from_secs(1);
/// The minimum wait to show for steps that are not about a periodic timer.
const MIN_LONG_WAIT: Duration = Duration::from_secs(15);
/// A timer that is canceled within this fraction of its length is not shown.
const MIN_TIMER_SHARE: f64 = 0.01;
/// In a larger cluster, too many heartbeats are in flight to follow one.
const MAX_NODES_WITH_HEARTBEATS: u32 = 12;
/// The ids of the timers that measure the time since a heartbeat.
const SILENCE_TIMERS: [&str; 2] = ["heartbeat-timeout", "phi-threshold"];

/// Returns the record of a timer that `node` is now waiting for.
pub(super) fn begin_wait(world: &dyn World, node: NodeId, timer: &RunningTimer) -> NarrativeTimer {
    let times_silence = SILENCE_TIMERS.contains(&timer.id.as_str());
    let heartbeat = if times_silence { world.member_version(node, timer.subject) } else { None };
    NarrativeTimer { node, since: micros(world.now()), until: None, timer: timer.clone(), heartbeat }
}

/// Returns the heartbeat that has just restarted the timer `old`, if one has. `waits` are the node's timers now.
pub(super) fn heartbeat_behind(
    world: &dyn World,
    old: &NarrativeTimer,
    waits: &[RunningTimer],
    trigger: &Trigger,
) -> Option<NarrativeArrow> {
    let RunningTimer { id, subject, .. } = &old.timer;
    // A later deadline does not prove that the timer restarted: an overdue timer's deadline moves with the clock.
    let is_full = |timer: &RunningTimer| timer.length == Some(timer.end - micros(world.now()));
    let is_restarted = waits.iter().any(|new| new.id == *id && new.subject == *subject && is_full(new));
    if !is_restarted || !SILENCE_TIMERS.contains(&id.as_str()) || world.settings().nodes > MAX_NODES_WITH_HEARTBEATS {
        return None;
    }
    let arrow = NarrativeArrow::delivered(trigger, old.node, micros(world.now()))?;
    Some(NarrativeArrow {
        subject: Some(*subject),
        counter: world.member_version(old.node, *subject),
        until: Some(micros(world.now() + world.interval())),
        ..arrow
    })
}

/// Returns the periodic timers that the steps' messages had to wait for, one at a time.
fn periodic_waits(replay_monitor: &ReplayMonitor, drafts: &[Draft<'_>]) -> Vec<NarrativeTimer> {
    let mut timers = Vec::new();
    for (previous, draft) in drafts.iter().zip(&drafts[1..]).filter(|(_, draft)| draft.step.from != NodeId::NOBODY) {
        let min_wait = match draft.step.id {
            Id::Crossed | Id::FirstMessage | Id::HandedOff | Id::Repaired => MIN_WAIT,
            _ => MIN_LONG_WAIT,
        };
        let mut since = previous.step.at;
        for incident in &draft.incidents {
            if let Some(origin) = incident.origin()
                && let Kind::Timer { name, .. } = &origin.kind
                && let since = replay_monitor.previous_firing(origin).map_or(since, |at| at.max(since))
                && let wait = Duration::from_micros((micros(origin.at) - since) as u64)
                && wait >= min_wait
            {
                let timer = RunningTimer::new(name, NodeId::NOBODY, Some(wait), origin.at);
                timers.push(NarrativeTimer {
                    node: origin.node,
                    since,
                    until: Some(timer.end),
                    timer,
                    heartbeat: None,
                });
            }
            since = since.max(incident.at);
        }
    }
    timers
}

impl NarrativeInput<'_> {
    pub(super) fn awaited_timers(&self, drafts: &[Draft<'_>]) -> Vec<NarrativeTimer> {
        if self.timers.is_empty() {
            // One timer drives both heartbeats and elections, so its name would mislead.
            let evidence = self.evidence.as_ref().filter(|_| self.question.kind != QuestionKind::Leader);
            return evidence.map(|evidence| periodic_waits(evidence.replay_monitor, drafts)).unwrap_or_default();
        }
        let mut timers = self.timers.to_vec();
        if self.question.kind == QuestionKind::Replicas {
            let verdict = client_of(self.question).map(|client| client.verdict);
            timers.retain(|_| matches!(verdict, Some(RequestStatus::Waiting | RequestStatus::Failed)));
            // Find the node that the client contacted, because other nodes' timeouts belong to other requests.
            let entry = client_of(self.question).map(|client| client.node);
            let has_part = |node| {
                drafts.iter().any(|Draft { step, .. }| {
                    matches!(step.id, Id::Forwarded | Id::Asked | Id::Replied) && [step.node, step.peer].contains(&node)
                })
            };
            timers.retain(|one| Some(one.node) == entry || has_part(one.node));
        }
        let has_run = |one: &NarrativeTimer| {
            let same = self.timers.iter().filter(|other| (other.node, &other.timer.id) == (one.node, &one.timer.id));
            let time: f64 = same.map(|other| other.until.unwrap_or(f64::INFINITY) - other.since).sum();
            time > MIN_TIMER_SHARE * one.timer.length.unwrap_or_default()
        };
        let is_futile = |one: &NarrativeTimer| {
            self.question.kind == QuestionKind::Leader
                && self.lacks_majority(one.node)
                && one.timer.subject == NodeId::NOBODY
        };
        timers.retain(|one| has_run(one) && !is_futile(one));
        let is_over = |end: &f64| self.question.end.is_some() || *end < micros(self.world.now());
        let end = self.evidence.as_ref().map(|evidence| evidence.end).filter(is_over);
        for timer in &mut timers {
            timer.until = timer.until.or(end);
        }
        if matches!(self.question.kind, QuestionKind::Dead | QuestionKind::Split) {
            // Hide the timers of nodes that are already informed, such as a timer that removes dead members.
            timers.retain(|one| !self.says_yes(one.node, one.since));
            for one in &mut timers {
                let own = self.record.changes.iter().filter(|change| change.node == one.node).map(|change| change.at);
                let known = own.filter(|at| *at > one.since && self.says_yes(one.node, *at));
                one.until = known.chain(one.until).reduce(f64::min);
            }
        }
        timers
    }
}
