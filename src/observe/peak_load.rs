//! The load on the busiest node.

use crate::protocol::NodeId;
use crate::time::Instant;

/// Counts the messages that each node sends and is sent in each second, and keeps the highest count.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PeakLoad {
    /// The start of the first second. Earlier messages are ignored.
    start: Instant,
    /// For each node, the latest second in which it had a message, and its count in that second.
    counts: Vec<(u64, u32)>,
    pub peak: u32,
}

impl PeakLoad {
    pub fn new(start: Instant) -> Self {
        Self { start, counts: Vec::new(), peak: 0 }
    }

    /// Counts a message at both of its ends.
    #[cold]
    pub fn count(&mut self, now: Instant, ends: [NodeId; 2]) {
        if now < self.start {
            return;
        }
        let second = now.since(self.start).micros() / 1_000_000;
        for node in ends {
            if self.counts.len() <= node.index() {
                self.counts.resize(node.index() + 1, (second, 0));
            }
            let (latest, count) = &mut self.counts[node.index()];
            *count = if *latest == second { *count + 1 } else { 1 };
            *latest = second;
            self.peak = self.peak.max(*count);
        }
    }
}
