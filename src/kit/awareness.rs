//! A node's estimate of its own health (Lifeguard's local health: Dadgar, Phillips, Currey 2018; memberlist's
//! `awareness.go`).
//!
//! A node that misses expected replies, or has to refute a suspicion, is probably slow itself. The score counts these
//! signs, and lengthens the node's timeouts.

use crate::time::Duration;

/// A local health score, from 0 (healthy) to `multiplier - 1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Awareness {
    score: u32,
    multiplier: u32,
}

impl Awareness {
    /// Creates a healthy score. Timeouts grow by a factor of at most `multiplier`, so 1 keeps the score at 0.
    ///
    /// memberlist calls this `AwarenessMaxMultiplier`, and defaults to 8.
    pub const fn new(multiplier: u32) -> Self {
        Self { score: 0, multiplier }
    }

    /// Raises the score by `signs`, up to its maximum.
    pub fn worsen(&mut self, signs: u32) {
        self.score = (self.score + signs).min(self.multiplier.saturating_sub(1));
    }

    /// Lowers the score by one, unless it is 0.
    pub fn improve(&mut self) {
        self.score = self.score.saturating_sub(1);
    }

    /// Returns the score, where 0 is healthy.
    pub const fn score(self) -> u32 {
        self.score
    }

    /// Scales the timeout `base` by `score + 1`.
    pub fn stretch(self, base: Duration) -> Duration {
        base * u64::from(self.score + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_score_stays_within_its_bounds() {
        // Based on memberlist's `TestAwareness` (awareness_test.go), but with the deltas that single probes produce.
        let mut health = Awareness::new(8);
        let second = Duration::from_secs(1);
        health.improve();
        assert_eq!((health.score(), health.stretch(second)), (0, second));
        health.worsen(3);
        assert_eq!((health.score(), health.stretch(second)), (3, second * 4));
        health.worsen(10);
        assert_eq!((health.score(), health.stretch(second)), (7, second * 8));
        health.improve();
        assert_eq!((health.score(), health.stretch(second)), (6, second * 7));
    }

    #[test]
    fn a_multiplier_of_one_keeps_the_score_at_zero() {
        let mut health = Awareness::new(1);
        health.worsen(5);
        assert_eq!(health.score(), 0);
    }
}
