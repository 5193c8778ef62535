//! The timeline of an outage: crash, suspicion, declaration of death, failover, and recovery of client service.

use crate::protocol::{Belief, NodeId};
use crate::time::{Duration, Instant};
use std::collections::BTreeSet;

/// The time from the run's first crash to each stage of the outage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Outage {
    crash: Option<Instant>,
    /// The running nodes that refuse client requests.
    refusing: BTreeSet<NodeId>,
    /// The time until a crashed node was first suspected.
    pub suspected: Option<Duration>,
    /// The time until a crashed node was first declared dead.
    pub failed: Option<Duration>,
    /// The time until the first failover.
    pub taken_over: Option<Duration>,
    /// The time until all running nodes served clients again. `None` if no node ever refused them, or if one still
    /// does.
    pub recovered: Option<Duration>,
}

impl Outage {
    /// Returns the number of running nodes that refuse client requests.
    pub fn refusing(&self) -> usize {
        self.refusing.len()
    }

    /// Returns whether a replica has taken over, and all running nodes serve clients.
    pub fn has_failed_over(&self) -> bool {
        self.taken_over.is_some() && self.refusing.is_empty()
    }

    /// Records that `node` crashed.
    pub fn crashed(&mut self, node: NodeId, now: Instant) {
        self.crash.get_or_insert(now);
        self.refusing.remove(&node);
    }

    /// Records that a running node assigned the status `belief` to a crashed node.
    pub fn on_status_change(&mut self, belief: Belief, now: Instant) {
        let after = self.crash.map(|crash| now.since(crash));
        match belief {
            Belief::Suspect => self.suspected = self.suspected.or(after),
            Belief::Dead => self.failed = self.failed.or(after),
            _ => {}
        }
    }

    /// Records a failover.
    pub fn taken_over(&mut self, now: Instant) {
        self.taken_over = self.taken_over.or(self.crash.map(|crash| now.since(crash)));
    }

    /// Records whether the running `node` serves client requests from now on.
    pub fn serves(&mut self, node: NodeId, serves: bool, now: Instant) {
        let changed = if serves { self.refusing.remove(&node) } else { self.refusing.insert(node) };
        if changed {
            self.recovered = self.crash.filter(|_| self.refusing.is_empty()).map(|crash| now.since(crash));
        }
    }
}
