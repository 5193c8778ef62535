//! A phi accrual detector that stores every interval.

use crate::kit::phi::{exponential, normal};
use crate::time::{Duration, Instant};
use std::collections::VecDeque;

/// Cassandra's initial heartbeat interval, twice the gossip interval (`gms/FailureDetector.INITIAL_VALUE_NANOS`).
pub const CASSANDRA_FIRST_GAP: Duration = Duration::from_millis(2_000);

/// The longest heartbeat interval that Cassandra is meant to record
/// (`gms/FailureDetector.ArrivalWindow.MAX_INTERVAL_IN_NANO`). In 5.0, a unit error disables this limit
/// (CASSANDRA-21025).
pub const CASSANDRA_LONGEST_GAP: Duration = Duration::from_millis(2_000);

/// Cassandra's default φ threshold (`config/Config.phi_convict_threshold`). It allows values from 5 to 16.
pub const CASSANDRA_THRESHOLD: f64 = 8.0;

/// The assumed distribution of the intervals between heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// A normal distribution, as in Hayashibara et al. 2004.
    Normal,
    /// An exponential distribution, as in Cassandra.
    Exponential,
    /// No distribution: φ is the silence divided by the mean interval, as in chitchat.
    Ratio,
}

/// A sliding window of the intervals between one peer's heartbeats.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrivals {
    /// The intervals in microseconds, each capped at about 71 minutes.
    gaps: VecDeque<u32>,
    sum: u64,
    squares: u128,
    last: Instant,
    window: usize,
}

impl Arrivals {
    /// Starts a window with a first heartbeat at `now`, and `first_gap` as the initial estimate of the interval.
    /// `window` is the number of intervals to keep, at least 1.
    pub fn new(now: Instant, first_gap: Duration, window: usize) -> Self {
        assert!(window > 0, "a window of no gaps has no mean");
        let mut arrivals = Self { gaps: VecDeque::new(), sum: 0, squares: 0, last: now, window };
        arrivals.keep(first_gap);
        arrivals
    }

    /// Records a heartbeat at `now`. An interval above `longest` is treated as an outlier, and not stored.
    pub fn record(&mut self, now: Instant, longest: Option<Duration>) {
        let gap = now.since(self.last);
        self.last = now;
        if longest.is_none_or(|longest| gap <= longest) {
            self.keep(gap);
        }
    }

    /// Returns the suspicion level φ at `now`.
    pub fn phi(&self, now: Instant, model: Model) -> f64 {
        let silence = now.since(self.last).micros() as f64;
        match model {
            Model::Normal => normal(silence, self.mean(), self.deviation()),
            Model::Exponential => exponential(silence, self.mean()),
            Model::Ratio => silence / self.mean(),
        }
    }

    /// Returns the time of the last heartbeat.
    pub fn last(&self) -> Instant {
        self.last
    }

    /// Returns the mean interval in microseconds.
    pub fn mean(&self) -> f64 {
        self.sum as f64 / self.gaps.len() as f64
    }

    /// Returns the standard deviation of the intervals in microseconds.
    pub fn deviation(&self) -> f64 {
        let count = self.gaps.len() as u128;
        // Use integers: with floats, rounding errors from intervals that have left the window would remain.
        let scaled = count * self.squares - u128::from(self.sum) * u128::from(self.sum);
        libm::sqrt(scaled as f64) / count as f64
    }

    fn keep(&mut self, gap: Duration) {
        if self.gaps.len() == self.window
            && let Some(oldest) = self.gaps.pop_front()
        {
            self.sum -= u64::from(oldest);
            self.squares -= square(oldest);
        }
        let gap = u32::try_from(gap.micros()).unwrap_or(u32::MAX);
        self.gaps.push_back(gap);
        self.sum += u64::from(gap);
        self.squares += square(gap);
    }
}

fn square(gap: u32) -> u128 {
    u128::from(gap) * u128::from(gap)
}
