//! Failure detection metrics: the time to detect each crash, and false positives.

use crate::protocol::{Belief, NodeId};
use crate::time::{Duration, Instant};
use std::collections::BTreeSet;

/// The detection times of every crash, and counts of the failure detector's mistakes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Detection {
    crashes: Vec<Crash>,
    /// Running totals for each entry of `crashes`.
    counts: Vec<Counts>,
    /// For each node that is still down after a crash, its index in `crashes`. Indexed by node, because every node
    /// detects every crash, which makes millions of lookups.
    lasting: Vec<Option<u32>>,
    /// The number of times that a running node declared another running node dead.
    pub false_positives: u64,
    /// The number of times that a running node began to suspect another running node.
    pub false_suspicions: u64,
    /// The nodes that were ever declared dead while they were running.
    accused: BTreeSet<NodeId>,
}

/// One crash, and how long the running nodes took to detect it.
///
/// Each delay ends when its condition first holds, and is zero if the condition held at the crash. A status change that
/// is reverted in the same microsecond does not count. Paused nodes count as running. Nodes that never knew the crashed
/// node are ignored.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Crash {
    /// The node that crashed.
    pub node: NodeId,
    /// The time of the crash.
    pub at: Instant,
    /// The number of running nodes that consider the crashed node dead, or have forgotten it.
    pub noticed: u32,
    /// The time until the first running node declared the crashed node dead.
    pub first: Option<Duration>,
    /// The time until half of the running nodes had declared the crashed node dead.
    pub median: Option<Duration>,
    /// The time until no running node considered the crashed node alive or merely suspect.
    pub all: Option<Duration>,
    /// Whether the node is still down.
    pub is_still_down: bool,
}

/// The counters from which the detection times of one [`Crash`] are computed.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Counts {
    /// The number of running nodes that still consider the crashed node alive or merely suspect.
    unaware: u32,
    /// The number of running nodes that never knew the crashed node, such as those in other datacenters. Estimated as
    /// the lowest count so far of nodes with no record of it.
    never_knew: Option<u32>,
    /// Whether any node ever knew the crashed node. A node can crash before any other learns that it joined.
    was_known: bool,
    /// Whether a live node monitors the crashed node. Also `true` if no node is live.
    is_watched: bool,
}

impl Detection {
    /// Returns every crash so far, oldest first.
    pub fn crashes(&self) -> &[Crash] {
        &self.crashes
    }

    /// Returns whether all running nodes have detected every node that is still down. Ignores crashed nodes that no
    /// running node monitors.
    pub fn all_noticed(&self) -> bool {
        self.relevant().all(|crash| crash.all.is_some() || !crash.is_still_down || self.is_unwatched(crash.node))
    }

    /// Returns whether `node` has crashed, not all nodes have detected that, and no live node monitors it.
    pub(crate) fn is_unwatched(&self, node: NodeId) -> bool {
        self.lasting_crash(node)
            .is_some_and(|index| !self.counts[index].is_watched && self.crashes[index].all.is_none())
    }

    /// Records whether any live node monitors the crashed `node`.
    pub(crate) fn set_watched(&mut self, node: NodeId, is_watched: bool) {
        if let Some(index) = self.lasting_crash(node) {
            self.counts[index].is_watched = is_watched;
        }
    }

    /// Returns how many running nodes still consider the crashed `node` alive or merely suspect. Returns 0 unless
    /// `node` is down after a crash.
    pub fn unaware(&self, node: NodeId) -> u32 {
        self.lasting_crash(node).map_or(0, |crash| self.counts[crash].unaware)
    }

    /// Returns the mean of `delay` over all crashes, in seconds, or `None` if it is still unknown for a node that is
    /// down. Ignores nodes that restarted before the delay ended.
    pub(crate) fn mean(&self, delay: fn(&Crash) -> Option<Duration>) -> Option<f64> {
        let measured = || self.relevant().filter(|crash| crash.is_still_down || delay(crash).is_some());
        let sum: f64 = measured().map(|crash| delay(crash).map(Duration::seconds)).sum::<Option<_>>()?;
        Some(measured().count()).filter(|count| *count > 0).map(|count| sum / count as f64)
    }

    /// Returns the crashes that could be detected: those of nodes that some other node knew.
    fn relevant(&self) -> impl Iterator<Item = &Crash> {
        self.crashes.iter().zip(&self.counts).filter(|(_, counts)| counts.was_known).map(|(crash, _)| crash)
    }

    #[inline]
    fn lasting_crash(&self, node: NodeId) -> Option<usize> {
        Some((*self.lasting.get(node.index())?)? as usize)
    }

    /// Returns the number of nodes that were ever declared dead while they were running.
    pub fn falsely_accused(&self) -> usize {
        self.accused.len()
    }

    /// Returns the nodes that were ever declared dead while they were running.
    pub(crate) fn accused(&self) -> &BTreeSet<NodeId> {
        &self.accused
    }

    /// Returns the fraction of (running node, crashed node) pairs in which the crash has been detected, or 1 if no node
    /// is down. `up` is the number of running nodes.
    pub fn detected_fraction(&self, up: u32) -> f64 {
        let (mut pairs, mut noticed) = (0, 0);
        for (crash, counts) in self.crashes.iter().zip(&self.counts).filter(|(crash, _)| crash.is_still_down) {
            pairs += u64::from(up - counts.never_knew.unwrap_or(0).min(up));
            noticed += u64::from(crash.noticed.min(up));
        }
        if pairs == 0 { 1.0 } else { noticed as f64 / pairs as f64 }
    }

    /// Returns whether `node` has crashed and not restarted.
    #[inline]
    pub(crate) fn is_down(&self, node: NodeId) -> bool {
        self.lasting.get(node.index()).is_some_and(Option::is_some)
    }

    /// Records that `node` crashed at time `at`.
    pub fn crashed(&mut self, node: NodeId, at: Instant) {
        self.lasting.resize(self.lasting.len().max(node.index() + 1), None);
        self.lasting[node.index()] = Some(self.crashes.len() as u32);
        self.crashes.push(Crash { node, at, noticed: 0, first: None, median: None, all: None, is_still_down: true });
        self.counts.push(Counts { unaware: 0, never_knew: None, was_known: true, is_watched: true });
    }

    /// Records that `node` restarted.
    pub fn returned(&mut self, node: NodeId) {
        if let Some(crash) = self.lasting.get_mut(node.index()).and_then(Option::take) {
            self.crashes[crash as usize].is_still_down = false;
        }
    }

    /// Records that one of the `up` running nodes assigned the status `belief` to `subject`. `is_up` is whether
    /// `subject` is really running.
    ///
    /// The simulator reports a crashed `subject` here only if the protocol keeps no status counts (census). Each `Dead`
    /// status then counts as one more node that has detected the crash.
    #[inline]
    pub fn on_status_change(&mut self, subject: NodeId, belief: Belief, is_up: bool, up: u32, now: Instant) {
        self.false_suspicions += u64::from(belief == Belief::Suspect && is_up);
        if belief != Belief::Dead {
            return;
        }
        if is_up {
            self.false_positives += 1;
            self.accused.insert(subject);
        } else if let Some(crash) = self.lasting_crash(subject) {
            let dead = up.min(self.crashes[crash].noticed + 1);
            self.recount(subject, dead, up - dead, up, now);
        }
    }

    /// Updates the detection times of the crashed `node`. Of the `up` running nodes, `dead` consider it dead or
    /// departed, and `unaware` consider it alive or suspect.
    #[inline]
    pub(crate) fn recount(&mut self, node: NodeId, dead: u32, unaware: u32, up: u32, now: Instant) {
        let Some(index) = self.lasting_crash(node) else { return };
        let (crash, counts) = (&mut self.crashes[index], &mut self.counts[index]);
        let unknowing = up.saturating_sub(dead + unaware);
        let was_known = counts.never_knew.is_some() && counts.was_known;
        // Decide whether any node ever knew the crashed node. If none monitors it now, assume so: those that did may
        // have crashed first.
        let was_known = was_known || !counts.is_watched || dead + unaware > 0 || self.accused.contains(&node);
        let never_knew = counts.never_knew.map_or(unknowing, |fewest| fewest.min(unknowing));
        *counts = Counts { unaware, never_knew: Some(never_knew), was_known, ..*counts };
        crash.noticed = dead + unknowing - never_knew;

        let after = now.since(crash.at);
        let all = was_known && counts.is_watched && unaware == 0 && up > 0;
        let conditions = [
            (&mut crash.first, all || dead > 0),
            (&mut crash.median, all || dead > 0 && dead >= unaware),
            (&mut crash.all, all),
        ];
        for (delay, holds) in conditions {
            if delay.is_none_or(|delay| delay == after) {
                *delay = holds.then_some(after);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn first_median_and_last_detection_times_are_recorded() {
        let mut detection = Detection::default();
        let second = |s: u64| Instant::from_micros(s * 1_000_000);
        let victim = NodeId::new(5);
        detection.crashed(victim, second(10));
        for (at, belief) in
            [(11, Belief::Suspect), (12, Belief::Dead), (13, Belief::Dead), (14, Belief::Dead), (20, Belief::Dead)]
        {
            detection.on_status_change(victim, belief, false, 4, second(at));
        }
        let crash = detection.crashes()[0];
        assert_eq!(crash.first, Some(Duration::from_secs(2)));
        assert_eq!(crash.median, Some(Duration::from_secs(3)));
        assert_eq!(crash.all, Some(Duration::from_secs(10)));
        assert_eq!(detection.false_positives, 0);
        assert_eq!(detection.detected_fraction(4), 1.0);
    }

    #[test]
    fn declaring_a_running_node_dead_is_a_false_positive() {
        let mut detection = Detection::default();
        for _ in 0..3 {
            detection.on_status_change(NodeId::new(5), Belief::Dead, true, 4, Instant::ZERO);
        }
        assert_eq!((detection.false_positives, detection.falsely_accused()), (3, 1));
        detection.on_status_change(NodeId::new(5), Belief::Suspect, true, 4, Instant::ZERO);
        assert_eq!((detection.false_positives, detection.false_suspicions), (3, 1));
    }
}
