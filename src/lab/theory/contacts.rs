//! Probabilities for how one node's turn changes the number of informed nodes.

use super::{Clock, Setting};
use crate::dice::pow;
use crate::report::Direction;

/// The probabilities of successful pushes and pulls for one [`Setting`].
pub(super) struct Contacts {
    pub nodes: u32,
    /// The number of distinct partners per turn, capped at `nodes - 1`.
    pub fanout: u32,
    /// The probability that 0, 1, ... of a node's pushes in one turn arrive. Just `[1.0]` if nodes do not push.
    pushes: Vec<f64>,
    /// The probability that 0, 1, ... of a node's pull requests in one turn are answered.
    pulls: Vec<f64>,
    push_chance: f64,
    pull_chance: f64,
}

impl Contacts {
    pub fn new(setting: &Setting) -> Self {
        let fanout = setting.fanout.min(setting.nodes - 1);
        let arrives = 1.0 - setting.loss;
        // The probability that a pull is answered. In rounds, a contact is lost as a whole. With other clocks, the
        // request and the reply can each be lost.
        let answered = match setting.clock {
            Clock::Rounds | Clock::Sweep => arrives,
            Clock::Timers | Clock::Poisson => arrives * arrives,
        };
        let push_chance = if setting.mode == Direction::Pull { 0.0 } else { arrives };
        let pull_chance = if setting.mode == Direction::Push { 0.0 } else { answered };
        Self {
            nodes: setting.nodes,
            fanout,
            pushes: arrivals(fanout, push_chance),
            pulls: arrivals(fanout, pull_chance),
            push_chance,
            pull_chance,
        }
    }

    pub fn pushes(&self) -> bool {
        self.push_chance > 0.0
    }

    pub fn pulls(&self) -> bool {
        self.pull_chance > 0.0
    }

    /// Returns the initial growth rate: nodes newly informed per informed node per interval, while few are informed.
    pub fn pace(&self) -> f64 {
        f64::from(self.fanout) * (self.push_chance + self.pull_chance)
    }

    /// Returns the probability that one node's pushes inform 0, 1, ... `fanout` of the `fresh` uninformed nodes.
    pub fn push_hits(&self, fresh: u32) -> Vec<f64> {
        let others = f64::from(self.nodes - 1);
        let mut drawn = vec![1.0];
        let mut hits = vec![0.0; self.pushes.len()];
        for (draws, arrive) in self.pushes.iter().enumerate() {
            for (hit, probabilities) in hits.iter_mut().zip(&drawn) {
                *hit += arrive * probabilities;
            }
            let left = others - draws as f64;
            drawn.push(0.0);
            for t in (0..=draws).rev() {
                let chance = (f64::from(fresh) - t as f64).max(0.0) / left.max(1.0);
                let moved = drawn[t] * chance.min(1.0);
                drawn[t] -= moved;
                drawn[t + 1] += moved;
            }
        }
        hits
    }

    /// Returns the probability that a pulling node learns nothing in its turn, when `informed` nodes have the update.
    pub fn pull_misses(&self, informed: f64) -> f64 {
        let others = f64::from(self.nodes - 1);
        let mut all_ignorant = 1.0;
        let mut misses = 0.0;
        for (draws, arrive) in self.pulls.iter().enumerate() {
            misses += arrive * all_ignorant;
            let left = others - draws as f64;
            all_ignorant *= ((left - informed) / left.max(1.0)).max(0.0);
        }
        misses
    }

    /// Returns the expected number of informed nodes after a synchronous round that starts with `informed` of them.
    /// This is exact: a node stays uninformed if its own pulls fail and every pusher independently misses it.
    pub fn after_round(&self, informed: f64) -> f64 {
        let nodes = f64::from(self.nodes);
        nodes - (nodes - informed) * self.pull_misses(informed) * self.push_misses(informed)
    }

    /// Returns the probability that the pushes of `senders` nodes all miss a given other node.
    pub fn push_misses(&self, senders: f64) -> f64 {
        let missed = 1.0 - f64::from(self.fanout) * self.push_chance / f64::from(self.nodes - 1);
        pow(missed, senders)
    }

    /// Returns the expected number of newly informed nodes per interval, when nodes act one at a time.
    pub fn drift(&self, informed: f64) -> f64 {
        let nodes = f64::from(self.nodes);
        let told = informed * f64::from(self.fanout) * self.push_chance / (nodes - 1.0);
        (nodes - informed) * (told + 1.0 - self.pull_misses(informed))
    }
}

/// Returns the binomial distribution for `trials` and the success probability `chance`, or `[1.0]` if that is 0.
fn arrivals(trials: u32, chance: f64) -> Vec<f64> {
    let mut probabilities = vec![1.0];
    for _ in 0..if chance > 0.0 { trials } else { 0 } {
        probabilities.push(0.0);
        for k in (1..probabilities.len()).rev() {
            probabilities[k] = probabilities[k] * (1.0 - chance) + probabilities[k - 1] * chance;
        }
        probabilities[0] *= 1.0 - chance;
    }
    probabilities
}
