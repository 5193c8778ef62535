//! A counter that all nodes can increment and decrement concurrently (PN-Counter; Shapiro et al. 2011).
//!
//! Adding totals would double-count a repeated merge. Instead, each node has two sums that only grow, one of increments
//! and one of decrements, and a merge takes the maximum of each.

use super::{COUNTER_BYTES, Merge, NODE_BYTES, Node};
use std::collections::BTreeMap;
use std::fmt;

/// A PN-counter, with one entry per node that has changed it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PnCounter(BTreeMap<Node, Sums>);

/// One node's total increments and decrements.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Sums {
    up: u32,
    down: u32,
}

impl PnCounter {
    /// Adds `amount`, which may be negative. Only `node` itself may count under its ID.
    pub fn add(&mut self, node: Node, amount: i32) {
        let sums = self.0.entry(node).or_default();
        let side = if amount < 0 { &mut sums.down } else { &mut sums.up };
        *side += amount.unsigned_abs();
    }

    /// Returns how much `node` has added, and how much it has subtracted.
    pub(crate) fn sums(&self, node: Node) -> (u32, u32) {
        self.0.get(&node).map_or((0, 0), |sums| (sums.up, sums.down))
    }

    /// Returns the sum of all increments minus the sum of all decrements.
    pub fn value(&self) -> i64 {
        self.0.values().map(|sums| i64::from(sums.up) - i64::from(sums.down)).sum()
    }
}

impl Merge for PnCounter {
    fn merge(&mut self, other: &Self) -> bool {
        let mut changed = false;
        for (&node, theirs) in &other.0 {
            let mine = self.0.entry(node).or_insert_with(|| {
                changed = true;
                Sums::default()
            });
            changed |= mine.up < theirs.up || mine.down < theirs.down;
            mine.up = mine.up.max(theirs.up);
            mine.down = mine.down.max(theirs.down);
        }
        changed
    }

    fn size(&self) -> usize {
        self.0.len() * (NODE_BYTES + 2 * COUNTER_BYTES)
    }
}

impl fmt::Display for PnCounter {
    /// Formats the counter as `4 = 1:+5-1`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.value())?;
        for (at, (node, sums)) in self.0.iter().enumerate() {
            let sign = if at == 0 { " =" } else { "" };
            write!(f, "{sign} {node}:+{}-{}", sums.up, sums.down)?;
        }
        Ok(())
    }
}
