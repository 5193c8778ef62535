//! Finds false positives: running nodes that are declared dead. Only a partition, a leave, or a recent restart, resume
//! or heal excuses such a verdict. Other faults, such as packet loss, do not.
//!
//! After a rolling restart, only a leave excuses a verdict by nodes that probe each other, so that the count is
//! otherwise that of the metric `false_positives`. Other detectors mark a restarted node down by design, so the usual
//! rule applies to them. It also applies again after a split or a pause, and after any command that comes after the
//! restarts' timeouts.

use super::lines::Lines;
use super::{StoryAction, StoryContext};
use crate::explain::action::spec::{QuestionSpec, is_about_delivery, is_repair};
use crate::explain::model::sides::Sides;
use crate::explain::output::{QuestionAction as Action, RollingProgress};
use crate::protocol::{Belief, NodeId, Note};
use crate::sim::command::Command;
use crate::sim::inspect::monitor::Activity;
use crate::sim::query::{Truth, World};
use crate::time::{Instant, micros};
use std::collections::BTreeSet;

/// A fault that is over, but whose timeouts may still fire.
#[derive(Clone)]
struct Aftermath {
    until: Instant,
    /// The nodes that were down or paused, in ascending order. Empty for a healed partition, which concerns all nodes.
    nodes: Vec<NodeId>,
}

impl Aftermath {
    fn concerns(&self, node: NodeId) -> bool {
        self.nodes.is_empty() || self.nodes.binary_search(&node).is_ok()
    }
}

/// Returns whether every false death from now on can be attributed to a rolling restart.
fn counts_every_verdict(world: &dyn World) -> bool {
    let has_paused_node = world.nodes().any(|node| world.truth(node) == Truth::Paused);
    world.mechanisms().probe_deadline.is_some() && !has_paused_node && !Sides::of(world).is_split()
}

/// Returns whether every running node that monitors one of `subjects` considers it alive.
fn are_seen_alive(world: &dyn World, subjects: &[NodeId]) -> bool {
    let Some(census) = world.census() else { return false };
    subjects.iter().all(|&subject| {
        // The census saves asking each node, unless only some of them monitor the subject.
        let is_unanimous = census.by_member()[subject.index()].of(Belief::Alive) == world.tally().up;
        let mut observers = world.nodes().filter(|node| world.is_running(*node) && world.monitors(*node, subject));
        is_unanimous || observers.all(|node| world.belief(node, subject) == Belief::Alive)
    })
}

#[derive(Clone, Default)]
pub(super) struct Verdicts {
    /// The nodes that were told to leave, and have yet to stop.
    leaving: BTreeSet<NodeId>,
    aftermaths: Vec<Aftermath>,
    /// The latest command, if it is a rolling restart for which [`counts_every_verdict`] holds.
    rolling: Option<QuestionSpec>,
    /// When the timeouts of such a rolling restart end. Cleared by the first command after that.
    storm_end: Option<Instant>,
    /// Whether every verdict still counts.
    counts_all: bool,
}

impl Verdicts {
    /// Records that `node` has stopped, and returns whether it had been told to leave.
    pub fn end_leave(&mut self, node: NodeId) -> bool {
        self.leaving.remove(&node)
    }

    pub fn record_command(
        &mut self,
        world: &dyn World,
        action: &StoryAction,
        spec: Option<&QuestionSpec>,
        lines: &mut Lines,
    ) {
        self.leaving.retain(|node| world.is_up(*node));
        self.aftermaths.retain(|aftermath| world.now() <= aftermath.until);
        self.rolling = spec.filter(|spec| spec.action == Action::Rolling && counts_every_verdict(world)).cloned();
        self.storm_end.take_if(|end| world.now() > *end);
        self.counts_all &= self.storm_end.is_some() && counts_every_verdict(world);
        // A storm keeps its line through other commands, because a new line would list the same victims again.
        let is_new_cause = action.action.is_some_and(|action| action == Action::Set || is_about_delivery(action));
        if self.rolling.is_some() || is_new_cause && self.storm_end.is_none() {
            lines.close_false_deaths();
        }
        if let Some(rolling) = &self.rolling {
            self.storm_end = self.storm_end.max(Some(rolling.earliest_end + world.detection_time()));
            self.counts_all = true;
            // These restarts excuse nothing, even once the usual rule applies again.
            return;
        }
        let Some(QuestionSpec { action, subjects, earliest_end, .. }) = spec else { return };
        let mut add_aftermath = |end: Instant| {
            self.aftermaths.push(Aftermath { until: end + world.detection_time(), nodes: subjects.clone() });
        };
        match *action {
            // A split would have ended the storm's count, so this heal has no partition's timeouts to excuse.
            Action::Heal if self.counts_all => {}
            action if is_repair(action) => add_aftermath(world.now()),
            Action::Rolling => add_aftermath(*earliest_end),
            Action::Leave => self.leaving.extend(subjects),
            // From now on, a false positive may be due to this cut, and not to the one that was healed.
            Action::Cut => self.aftermaths.retain(|aftermath| !aftermath.nodes.is_empty()),
            _ => {}
        }
    }

    pub fn rolling(&self, world: &dyn World, lines: &Lines) -> Option<RollingProgress> {
        let QuestionSpec { executed, start, earliest_end, subjects, .. } = self.rolling.as_ref()?;
        let Command::Rolling(command) = &world.commands()[executed - 1].command else { return None };
        let elapsed = world.now().since(*start).micros();
        // Without a gap, all batches stop at once.
        let batches = elapsed.checked_div(command.gap.micros()).map_or(u64::MAX, |gaps| gaps + 1);
        let restarted = batches.saturating_mul(command.batch.into()).min(subjects.len() as u64) as usize;
        let victims = lines.falsely_dead();
        Some(RollingProgress {
            start: micros(*start),
            end: micros(*earliest_end),
            gap: command.gap.micros() as f64,
            total: subjects.len() as u32,
            restarted: restarted as u32,
            latest: subjects[restarted - 1],
            has_recovered: world.now() >= *earliest_end && !victims.is_empty() && are_seen_alive(world, &victims),
            victims,
        })
    }

    pub fn observe(
        &self,
        context: &StoryContext<'_>,
        activity: &Activity<'_>,
        note: (NodeId, Note),
        lines: &mut Lines,
    ) {
        let StoryContext { world, sides, .. } = *context;
        let (node, Note::Believes { subject, belief: Belief::Dead, source }) = note else { return };
        // A leaving node announces its own death while it is still running.
        if self.leaving.contains(&subject) {
            return;
        }
        if self.counts_all && world.is_up(subject) {
            return lines.add_false_death(world, subject);
        }
        // Ignore a node that only learned of the death from a peer, or loaded it from disk at startup.
        let is_own_verdict = source == NodeId::NOBODY && activity.is_local && subject != node;
        if !is_own_verdict || !world.is_running(subject) {
            return;
        }
        let is_explained = |aftermath: &Aftermath| {
            world.now() <= aftermath.until && (aftermath.concerns(subject) || aftermath.concerns(node))
        };
        let is_cut_off = sides.side(node) != sides.side(subject);
        if !is_cut_off && !self.aftermaths.iter().any(is_explained) {
            lines.add_false_death(world, subject);
        }
    }
}
