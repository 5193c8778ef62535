//! A phi accrual detector that stores every interval.

use crate::kit::phi::{exponential, normal};
use crate::time::{Duration, Instant};
use std::collections::VecDeque;

/// Cassandra: `gms/FailureDetector.INITIAL_VALUE_NANOS`, twice the gossip interval.
pub const CASSANDRA_FIRST_GAP: Duration = Duration::from_millis(2_000);

/// Cassandra: `gms/FailureDetector.ArrivalWindow.MAX_INTERVAL_IN_NANO` as meant; a unit slip lifts it in 5.0
/// (CASSANDRA-21025).
pub const CASSANDRA_LONGEST_GAP: Duration = Duration::from_millis(2_000);

/// Cassandra: `config/Config.phi_convict_threshold`; allowed are 5 to 16.
pub const CASSANDRA_THRESHOLD: f64 = 8.0;

/// How gaps between heartbeats are distributed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// Hayashibara et al. 2004.
    Normal,
    /// Cassandra.
    Exponential,
    /// chitchat: no distribution at all.
    Ratio,
}

/// The recent gaps between one peer's heartbeats.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrivals {
    /// In microseconds; a gap of over 71 minutes counts as 71 minutes.
    gaps: VecDeque<u32>,
    sum: u64,
    squares: u128,
    last: Instant,
    window: usize,
}

impl Arrivals {
    /// The first heartbeat, at `now`, with a guess of the gap to come. `window` is the number of gaps kept, at least 1.
    pub fn new(now: Instant, first_gap: Duration, window: usize) -> Self {
        assert!(window > 0, "a window of no gaps has no mean");
        let mut arrivals = Self { gaps: VecDeque::new(), sum: 0, squares: 0, last: now, window };
        arrivals.keep(first_gap);
        arrivals
    }

    /// A heartbeat at `now`. A gap longer than `longest` is a pause rather than a rhythm, and isn't kept.
    pub fn record(&mut self, now: Instant, longest: Option<Duration>) {
        let gap = now.since(self.last);
        self.last = now;
        if longest.is_none_or(|longest| gap <= longest) {
            self.keep(gap);
        }
    }

    /// Suspicion at `now`.
    pub fn phi(&self, now: Instant, model: Model) -> f64 {
        let silence = now.since(self.last).micros() as f64;
        match model {
            Model::Normal => normal(silence, self.mean(), self.deviation()),
            Model::Exponential => exponential(silence, self.mean()),
            Model::Ratio => silence / self.mean(),
        }
    }

    /// The last heartbeat.
    pub fn last(&self) -> Instant {
        self.last
    }

    /// Mean gap in microseconds.
    pub fn mean(&self) -> f64 {
        self.sum as f64 / self.gaps.len() as f64
    }

    /// Standard deviation of the gaps in microseconds.
    pub fn deviation(&self) -> f64 {
        let count = self.gaps.len() as u128;
        // In whole numbers: the difference of two large floats would depend on what has left the window.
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
