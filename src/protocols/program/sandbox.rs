//! A host for trying a program outside any run.

use crate::dice::{Dice, Purpose};
use small_python::{Data, Host};

/// The size of the cluster in which a program is tried first.
pub(super) const NODES: i64 = 4;

/// One node of a full mesh, which keeps the messages that the program sends.
pub(crate) struct Sandbox {
    pub(super) me: i64,
    nodes: i64,
    /// The node's clock, in seconds.
    pub(super) now: f64,
    /// Each message with its receiver, in the order sent.
    pub(super) sent: Vec<(i64, Data)>,
    dice: Dice,
}

impl Sandbox {
    pub fn new(me: i64) -> Self {
        Self::among(me, NODES)
    }

    /// Returns the host of node `me` in a cluster of `nodes` nodes, which must be at least 2.
    pub(super) fn among(me: i64, nodes: i64) -> Self {
        Self { me, nodes, now: 0.0, sent: Vec::new(), dice: Dice::new(0, Purpose::Order, me as u64) }
    }
}

impl Host for Sandbox {
    fn me(&self) -> i64 {
        self.me
    }

    fn send(&mut self, to: i64, message: Data) -> Result<(), String> {
        self.sent.push((to, message));
        Ok(())
    }

    fn peers(&mut self, count: usize) -> Vec<i64> {
        let others = self.nodes - 1;
        let first = i64::from(self.dice.below(others as u32));
        let numbers = (first..first + others).take(count).map(|index| index % others + 1);
        numbers.map(|number| number + i64::from(number >= self.me)).collect()
    }

    fn random(&mut self) -> u64 {
        self.dice.bits()
    }

    fn now(&self, _: bool) -> f64 {
        self.now
    }

    fn print(&mut self, _: &str) {}
}
