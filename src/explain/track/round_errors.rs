//! The largest error of an estimate after each round, for a question about an average.

use crate::protocol::NodeId;
use crate::sim::query::World;
use crate::time::{Duration, Instant};

const MAX_ROUNDS: usize = 200;

#[derive(Clone)]
pub(crate) struct RoundErrors {
    start: Instant,
    pub round: Duration,
    /// Each node's error after its latest handler.
    errors: Vec<f64>,
    /// The largest error at the start, and at the end of each completed round.
    largest: Vec<f64>,
}

impl RoundErrors {
    pub fn new(world: &dyn World, average: f64) -> Self {
        let errors = world.nodes().map(|node| error(world, node, average)).collect();
        Self { start: world.now(), round: world.interval(), errors, largest: Vec::new() }
    }

    /// Updates the error of `node` after its handler. After a command, pass `NodeId::NOBODY` to update all nodes.
    pub fn update(&mut self, world: &dyn World, node: NodeId, average: f64) {
        if self.largest.len() == MAX_ROUNDS {
            return;
        }
        if world.now() > self.start + self.round * self.largest.len() as u64 {
            self.largest.resize(self.round_at(world.now()).min(MAX_ROUNDS), self.current());
        }
        match node {
            NodeId::NOBODY => self.errors = Self::new(world, average).errors,
            _ => self.errors[node.index()] = error(world, node, average),
        }
    }

    /// Returns the errors up to the round that includes `end`. An unfinished round gets the current error.
    pub fn read(&self, end: Instant) -> Vec<f64> {
        let mut largest = self.largest.clone();
        largest.resize((self.round_at(end) + 1).min(MAX_ROUNDS), self.current());
        largest
    }

    fn round_at(&self, at: Instant) -> usize {
        at.since(self.start).micros().div_ceil(self.round.micros()).min(MAX_ROUNDS as u64) as usize
    }

    fn current(&self) -> f64 {
        self.errors.iter().copied().fold(0.0, f64::max)
    }
}

fn error(world: &dyn World, node: NodeId, average: f64) -> f64 {
    world.estimate(node).filter(|_| world.is_up(node)).map_or(0.0, |estimate| (estimate.value - average).abs())
}
