//! Closed forms for failure detection.

use crate::dice::{exp, pow};
use core::f64::consts::E;

/// Protocol periods until a crashed member is first pinged, as the group grows: e/(e-1) (SWIM: Das, Gupta, Motivala
/// 2002).
pub const SWIM_FIRST_DETECTION: f64 = E / (E - 1.0);

/// Protocol periods until a crashed one of `nodes` members is first pinged, with random targets. Counts whole periods,
/// the one of the ping included.
pub fn swim_first_detection(nodes: u32) -> f64 {
    let others = f64::from(nodes - 1);
    1.0 / (1.0 - pow(1.0 - 1.0 / others, others))
}

/// Chance that a live member is called failed by somebody in one period without suspicion, when each message arrives with
/// chance `arrives` and `helpers` probe indirectly: 1 - e^-f.
///
/// The paper prints f·e/(e-1), which counts per detection time, not per period.
pub fn swim_false_positive(arrives: f64, helpers: u32) -> f64 {
    let direct = arrives * arrives;
    let failed = (1.0 - direct) * pow(1.0 - direct * direct, f64::from(helpers));
    1.0 - exp(-failed)
}

/// Members that know an update `periods` after one did, when pings and acks both carry it (SWIM). Optimistic by
/// 5 to 15 % in time for groups below sixty: early luck is not in it.
pub fn swim_informed(nodes: u32, periods: f64) -> f64 {
    let n = f64::from(nodes);
    n / (1.0 + (n - 1.0) * exp(-(2.0 - 1.0 / n) * periods))
}

/// The gossip failure detector of van Renesse, Minsky and Hayden 1998, section 3.
#[derive(Clone, Copy, Debug)]
pub struct Heartbeats {
    pub members: u32,
    pub failed: u32,
    /// Chance that a gossip message is lost.
    pub loss: f64,
}

/// Seconds per round at which the figures of van Renesse et al. are drawn: lists of 8 bytes per entry, 250 bytes/s per
/// member, and one member of n gossiping per round.
pub const HEARTBEAT_ROUND: f64 = 8.0 / 250.0;

impl Heartbeats {
    /// Rounds (one message of one member each) until the chance that some live member has missed a heartbeat is at most
    /// `mistake`; none if more than `most` are needed.
    pub fn rounds(&self, mistake: f64, most: u32) -> Option<u32> {
        let live = (self.members - self.failed) as usize;
        let mut infected = vec![0.0; live + 1];
        infected[1] = 1.0;
        (1..=most).find(|_| {
            self.gossip_once(&mut infected);
            // Summed from the small side: 1 - infected[live] would cancel near 1e-9.
            let missing: f64 = infected[..live].iter().sum();
            live as f64 * missing <= mistake
        })
    }

    /// Moves the odds of each number of infected members on by one round.
    fn gossip_once(&self, infected: &mut [f64]) {
        for k in (1..infected.len() - 1).rev() {
            let grown = infected[k] * self.growth(k as f64);
            infected[k] -= grown;
            infected[k + 1] += grown;
        }
    }

    /// Chance that a round which starts with `infected` members ends with one more.
    fn growth(&self, infected: f64) -> f64 {
        let n = f64::from(self.members);
        let missing = n - f64::from(self.failed) - infected;
        infected / n * (missing / (n - 1.0)) * (1.0 - self.loss)
    }
}
