//! The process's clock, and its source of RNG seeds.

use gossip_workshop::dice;
use gossip_workshop::report::Clocks;
use gossip_workshop::time::Instant;
use std::time::{SystemTime, UNIX_EPOCH};

/// A monotonic clock. Changes to the system time after its start do not affect it.
pub struct Clock {
    begun: std::time::Instant,
    /// When the clock was started, in microseconds since 1970.
    pub since: u64,
}

impl Clock {
    pub fn start() -> Self {
        let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
        Self { begun: std::time::Instant::now(), since: since.as_micros() as u64 }
    }

    pub fn now(&self) -> Clocks {
        let steady = self.begun.elapsed().as_micros() as u64;
        Clocks { steady: Instant::from_micros(steady), wall: Instant::from_micros(self.since + steady) }
    }
}

/// Returns an RNG seed mixed from the current time and the process ID.
pub fn rng_seed() -> u64 {
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    dice::mix(now.as_nanos() as u64 ^ u64::from(std::process::id()) << 32)
}
