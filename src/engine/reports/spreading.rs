//! A rumor under a stop rule: who is still spreading it, and why a node has it or lacks it. Times are in microseconds.

use super::Reports;
use crate::observe::recorder::UpdateSpread;
use crate::observe::{Fate, Flight};
use crate::protocol::{Knowledge, Means, NodeId, Shape};
use crate::sim::query::World;
use crate::time::Instant;
use serde::Serialize;
use std::collections::BTreeSet;

/// A larger cluster is drawn as dots, which have no room for their sends.
const MAX_NODES_WITH_SENDS: u32 = 120;

/// The spread of the watched update, which is usually the latest. The lists name only nodes that are up.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Spreading {
    /// How many times each node sends an update, if the stop rule counts sends.
    pub send_limit: Option<u32>,
    /// How often each node starts an anti-entropy exchange, while anti-entropy is on.
    pub repair_interval: Option<f64>,
    /// How many more times each node will send what it holds, even an older update; 0 while it is down. Empty without a
    /// `send_limit`, and above 120 nodes.
    pub sends_left: Vec<u32>,
    /// The number of nodes that are up and still spreading the update. A paused one continues when it resumes.
    pub spreaders: u32,
    /// Whether any node is spreading the update, or one of their messages is in flight.
    pub is_active: bool,
    /// The nodes that have restarted since the write, and lack the update.
    pub restarted: Vec<NodeId>,
    /// Those of `restarted` that came back only after the rumor had died down.
    pub restarted_late: Vec<NodeId>,
    /// The nodes that restarted without the update and then heard the rumor, each with the time at which it did.
    pub caught_up: Vec<(NodeId, f64)>,
    /// The nodes that kept the update through a crash, but lost their remaining sends.
    pub silenced: Vec<NodeId>,
    /// When anti-entropy last brought the update to a node, if the rumor had died down by then.
    pub late_repair_at: Option<f64>,
}

impl Reports<'_> {
    /// Returns the state of the rumor, or `None` if the protocol reports no stop rule.
    pub fn spreading(&self) -> Option<Spreading> {
        let world = self.present;
        let rule = world.mechanisms().stop_rule?;
        let mut report = Spreading {
            send_limit: rule.send_limit,
            repair_interval: rule.repair_interval.map(|interval| interval.micros() as f64),
            ..Spreading::default()
        };
        if let Some(limit) = rule.send_limit
            && world.settings().nodes <= MAX_NODES_WITH_SENDS
        {
            report.sends_left = world.nodes().map(|node| sends_left(world, node, limit)).collect();
        }
        if let Some(spread) = world.recorder().watched_spread() {
            Rumor { world, spread, send_limit: rule.send_limit }.describe(&mut report);
        }
        Some(report)
    }
}

fn sends_left(world: &dyn World, node: NodeId, limit: u32) -> u32 {
    if !world.is_up(node) {
        return 0;
    }
    let mut counts = world.send_counts(node);
    counts.retain(|(update, _)| world.knowledge(node, *update) == Knowledge::Infective);
    // Each message carries all hot updates, so the one with the fewest sends decides.
    let Some(sent) = counts.iter().map(|(_, sent)| *sent).min() else { return 0 };
    // A node checks the limit after sending, so it sends once more even if the limit has been lowered meanwhile.
    limit.saturating_sub(sent).max(1)
}

/// One update, with the record of its spread.
struct Rumor<'a> {
    world: &'a dyn World,
    spread: &'a UpdateSpread,
    send_limit: Option<u32>,
}

impl Rumor<'_> {
    fn describe(&self, report: &mut Spreading) {
        let Self { world, spread, .. } = *self;
        let spreads =
            |node: &NodeId| world.is_up(*node) && world.knowledge(*node, spread.update) == Knowledge::Infective;
        report.spreaders = world.nodes().filter(spreads).count() as u32;
        let end = if report.spreaders > 0 { Instant::NEVER } else { self.end() };
        report.is_active = end > world.now();

        let repairs = spread.heard.iter().zip(&spread.repaired).filter(|(_, is_repair)| **is_repair);
        let mut last_repair = repairs.map(|(at, _)| *at).max();
        for (&node, restart) in world.recorder().restarts() {
            if !world.is_up(node) {
                continue;
            }
            match (world.knowledge(node, spread.update), restart.learned) {
                (Knowledge::Susceptible, _) => {
                    report.restarted.push(node);
                    if restart.at >= end {
                        report.restarted_late.push(node);
                    }
                }
                (_, Some((at, Means::Repair))) => last_repair = last_repair.max(Some(at)),
                (_, Some((at, _))) => report.caught_up.push((node, at.micros() as f64)),
                (Knowledge::Removed, None) if self.has_unused_sends(node) => report.silenced.push(node),
                _ => {}
            }
        }
        report.late_repair_at = last_repair.filter(|at| *at > end).map(|at| at.micros() as f64);
    }

    /// Returns whether a node began to spread the update, but has not sent it as often as the rule allows.
    fn has_unused_sends(&self, node: NodeId) -> bool {
        let Some(limit) = self.send_limit else { return false };
        // A node does not spread what anti-entropy brought it.
        if self.spread.repaired[node.index()] {
            return false;
        }
        self.world.send_counts(node).iter().any(|(update, sent)| *update == self.spread.update && *sent < limit)
    }

    /// Returns when a rumor without spreaders dies down: as its last message arrives, or its last spreader crashed.
    fn end(&self) -> Instant {
        let Self { world, spread, .. } = *self;
        let written_at = spread.heard.iter().copied().min().unwrap_or(Instant::ZERO);
        let kinds = world.kinds();
        // Before the write, `carries` referred to the previous update.
        let is_rumor = |flight: &&Flight| {
            flight.sent > written_at && flight.carries() && kinds[usize::from(flight.kind)].shape != Shape::Repair
        };
        let mut end = written_at;
        for flight in world.recorder().flights(written_at).filter(is_rumor) {
            // A restart can still catch a message to a node that is down, but not one that the network has dropped.
            let is_dropped = matches!(flight.fate, Fate::Lost | Fate::Cut);
            end = end.max(if is_dropped { flight.sent } else { flight.arrives });
        }
        // Only a node's first crash with the update ends its spreading.
        let mut crashed = BTreeSet::new();
        for crash in world.tally().detection.crashes() {
            let had_update = spread.heard[crash.node.index()] <= crash.at;
            if had_update && crashed.insert(crash.node) && crash.at > end && self.has_unused_sends(crash.node) {
                end = crash.at;
            }
        }
        end
    }
}
