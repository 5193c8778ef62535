//! How long a protocol takes to notice a fault, estimated from its settings.

use crate::report::{Detector, Mechanisms};
use crate::settings::Settings;
use crate::sim::interval;
use crate::time::Duration;
use std::f64::consts::LN_10;

#[derive(Clone, Copy)]
pub(crate) struct DetectionTime {
    /// The failure detector's approximate timeout.
    pub timeout: Duration,
    /// About how long a node can be silent before it is declared dead.
    pub first: Duration,
    /// An estimated upper bound on the time until all nodes notice a fault, rounded up to whole seconds.
    pub all: Duration,
}

impl DetectionTime {
    pub fn of(mechanisms: &Mechanisms, settings: &Settings) -> Self {
        let (detector, round) = (mechanisms.detector, interval(settings));
        let timeout = match detector {
            Some(Detector::Timeout(timeout)) => timeout,
            // With exponential arrivals, φ grows by one in every ln 10 intervals.
            Some(Detector::Phi(threshold)) => round * (threshold * LN_10) as u64,
            _ => mechanisms.suspicion_timeout,
        };
        // Under SWIM, it takes one round until some node probes the silent node, and one more until that probe fails.
        let first = timeout + round * if detector == Some(Detector::Suspicion) { 2 } else { 0 };
        let micros = (first.micros() * 3 / 2).max(round.micros() * 10);
        Self { timeout, first, all: Duration::from_secs(micros.div_ceil(1_000_000)) }
    }
}
