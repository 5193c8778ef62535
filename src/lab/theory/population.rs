//! The probability distribution of the number of informed nodes, over all runs.
//!
//! While few nodes are informed, randomness dominates, so each count has its own exact probability. In a large cluster,
//! a path with more than [`COUNTED`] informed nodes moves to the `crowd`, where it follows its conditional expectation.
//! The remaining randomness would move it by only about one part in the square root of that number.

use super::{Contacts, Point};
use crate::dice::exp;

/// The largest cluster whose distribution is tracked exactly to the end.
const WHOLE: u32 = 512;

/// The number of informed nodes up to which a larger cluster is tracked exactly. At 1,000 nodes, the means are then
/// accurate to 0.0004 and the bands to 0.01. The error shrinks as the cluster grows.
const COUNTED: u32 = 256;

/// Probabilities below this are dropped.
pub(super) const TINY: f64 = 1e-18;

/// The distribution over the number of informed nodes.
pub(super) struct Population {
    nodes: u32,
    /// The exact probability of 0, 1, ... informed nodes.
    pub counted: Vec<f64>,
    /// The outcomes with too many informed nodes to track exactly, each as its expected number of informed nodes and
    /// its probability.
    pub crowd: Vec<(f64, f64)>,
}

impl Population {
    /// Starts with one informed node. A small cluster is tracked exactly to the end.
    pub fn start(contacts: &Contacts) -> Self {
        let nodes = contacts.nodes;
        Self::counting(contacts, if nodes <= WHOLE { nodes } else { COUNTED })
    }

    /// Starts with one informed node, and tracks up to `counted_to` informed nodes exactly.
    pub fn counting(contacts: &Contacts, counted_to: u32) -> Self {
        let mut counted = vec![0.0; counted_to as usize + 1];
        counted[1] = 1.0;
        Self { nodes: contacts.nodes, counted, crowd: Vec::new() }
    }

    /// Returns the largest number of informed nodes that is tracked exactly.
    pub fn counted_to(&self) -> usize {
        self.counted.len() - 1
    }

    /// Replaces the exact probabilities with `next`. Returns each informed count that is too large to track exactly,
    /// with its probability.
    pub fn settle(&mut self, mut next: Vec<f64>) -> Vec<(f64, f64)> {
        let first = self.counted.len();
        let beyond = next.split_off(first).into_iter().enumerate();
        self.counted = next;
        beyond
            .filter(|&(_, probabilities)| probabilities > TINY)
            .map(|(k, probabilities)| ((first + k) as f64, probabilities))
            .collect()
    }

    /// Returns the probability that all nodes are informed, or 0 if the cluster is too large to track exactly to the
    /// end.
    pub fn complete(&self) -> f64 {
        self.counted.get(self.nodes as usize).copied().unwrap_or(0.0)
    }

    /// Returns the probability that all nodes are informed, including the approximated outcomes in `crowd`. For those,
    /// the number of uninformed nodes is taken to be Poisson distributed.
    pub fn nearly_complete(&self) -> f64 {
        let nodes = f64::from(self.nodes);
        let crowd: f64 = self.crowd.iter().map(|(informed, probabilities)| probabilities * exp(informed - nodes)).sum();
        self.complete() + crowd
    }

    /// Returns the current mean and 90% band of the informed fraction, labeled with `time`.
    pub fn point(&mut self, time: f64) -> Point {
        self.crowd.sort_by(|a, b| a.0.total_cmp(&b.0));
        let paths: f64 = self.paths().map(|(informed, probabilities)| informed * probabilities).sum();
        let nodes = f64::from(self.nodes);
        Point { time, mean: paths / nodes, low: self.quantile(0.05) / nodes, high: self.quantile(0.95) / nodes }
    }

    fn quantile(&self, share: f64) -> f64 {
        let mut below = 0.0;
        let mut paths = self.paths().filter(|&(_, probabilities)| probabilities > 0.0);
        let reached = paths.find(|&(_, probabilities)| {
            below += probabilities;
            below >= share
        });
        reached.map_or(f64::from(self.nodes), |(informed, _)| informed)
    }

    /// Returns each path's number of informed nodes and its probability, exact counts first.
    fn paths(&self) -> impl Iterator<Item = (f64, f64)> {
        let counted = self.counted.iter().enumerate().map(|(i, &probabilities)| (i as f64, probabilities));
        counted.chain(self.crowd.iter().copied())
    }
}

/// Records a point after each `step`, until fewer than 0.01 nodes are uninformed on average or there are `limit`
/// points.
pub(super) fn follow(
    mut runs: Population,
    interval: f64,
    limit: usize,
    mut step: impl FnMut(&mut Population),
) -> Vec<Point> {
    let enough = 1.0 - 0.01 / f64::from(runs.nodes);
    let mut points = vec![runs.point(0.0)];
    while points[points.len() - 1].mean < enough && points.len() < limit {
        step(&mut runs);
        points.push(runs.point(interval * points.len() as f64));
    }
    points
}
