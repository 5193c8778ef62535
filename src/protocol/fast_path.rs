//! Fast paths, which compute simple runs directly from the random draws, without the general simulator.

use super::{NodeId, Update};
use crate::fingerprint::Fingerprint;
use crate::time::{Duration, Instant};

/// A protocol's fast path for sweeps over runs that spread a single update. It reuses its buffers between runs.
pub trait FastPath {
    /// Simulates a run in which `writer` writes one update at time zero, until `limits` says to stop.
    fn run(&mut self, seed: u32, writer: NodeId, limits: RunLimits) -> FastPathResult;

    /// Hashes every node of the last run into a digest, exactly as the general simulator would.
    fn fingerprint(&self, hasher: &mut Fingerprint);
}

/// The stop conditions of a fast-path run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunLimits {
    /// The time limit.
    pub latest: Instant,
    /// Whether to stop early, at the end of the microsecond in which the last node gets the update.
    pub ends_when_all_know: bool,
}

/// The result of a fast-path run: its end time and counters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[allow(missing_docs)] // The undocumented fields mirror the counters in `observe::Tally`.
pub struct FastPathResult {
    pub update: Update,
    /// When the run ended.
    pub at: Instant,
    pub events: u64,
    pub sent: u64,
    pub delivered: u64,
    pub lost: u64,
    pub bytes: u64,
    pub telling: u64,
    pub useful: u64,
    pub redundant: u64,
    pub knowing: u64,
    pub heard: u64,
    pub delay_sum: Duration,
    pub last: Instant,
    pub needed: u64,
    pub needed_sum: Duration,
}
