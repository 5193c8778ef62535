//! Closed forms for failure detection.

use crate::dice::{exp, pow};
use core::f64::consts::E;

/// The expected number of protocol periods until a crashed member is first pinged, in a large group: e/(e-1) (SWIM:
/// Das, Gupta, Motivala 2002).
pub const SWIM_FIRST_DETECTION: f64 = E / (E - 1.0);

/// Returns the expected number of protocol periods until a crashed member of a group of `nodes` is first pinged, with
/// random targets. The period of the ping counts as a whole one.
pub fn swim_first_detection(nodes: u32) -> f64 {
    let others = f64::from(nodes - 1);
    1.0 / (1.0 - pow(1.0 - 1.0 / others, others))
}

/// Returns the probability that some node declares a given live member failed in one period, without the suspicion
/// mechanism.
///
/// Each message arrives with probability `arrives`, and `helpers` nodes probe indirectly. The result is 1 - e^-f, where
/// f is the probability that one probe fails. The paper's f·e/(e-1) is per detection time, not per period.
pub fn swim_false_positive(arrives: f64, helpers: u32) -> f64 {
    let direct = arrives * arrives;
    let failed = (1.0 - direct) * pow(1.0 - direct * direct, f64::from(helpers));
    1.0 - exp(-failed)
}

/// Returns how many members have an update after `periods`, if both pings and acks carry it (SWIM).
///
/// For groups below 60, this is 5 to 15% too fast, because it ignores randomness in the early spread.
pub fn swim_informed(nodes: u32, periods: f64) -> f64 {
    let n = f64::from(nodes);
    n / (1.0 + (n - 1.0) * exp(-(2.0 - 1.0 / n) * periods))
}

/// The gossip failure detector of van Renesse, Minsky and Hayden 1998, section 3.
#[derive(Clone, Copy, Debug)]
pub struct Heartbeats {
    pub members: u32,
    pub failed: u32,
    /// The probability that a gossip message is lost.
    pub loss: f64,
}

/// The length of a round in seconds, as in the figures of van Renesse et al.: 8 bytes per list entry, 250 bytes/s per
/// member, and one member gossiping per round.
pub const HEARTBEAT_ROUND: f64 = 8.0 / 250.0;

impl Heartbeats {
    /// Returns the number of rounds until the probability that some live member has missed a heartbeat is at most
    /// `mistake`, or `None` if that takes more than `max_rounds`. In each round, one member sends one message.
    pub fn rounds(&self, mistake: f64, max_rounds: u32) -> Option<u32> {
        let live = (self.members - self.failed) as usize;
        let mut infected = vec![0.0; live + 1];
        infected[1] = 1.0;
        (1..=max_rounds).find(|_| {
            self.gossip_once(&mut infected);
            // Sum the small terms: 1 - infected[live] would lose precision to cancellation near 1e-9.
            let missing: f64 = infected[..live].iter().sum();
            live as f64 * missing <= mistake
        })
    }

    /// Advances the probability distribution of the number of infected members by one round.
    fn gossip_once(&self, infected: &mut [f64]) {
        for k in (1..infected.len() - 1).rev() {
            let grown = infected[k] * self.growth(k as f64);
            infected[k] -= grown;
            infected[k + 1] += grown;
        }
    }

    /// Returns the probability that a round that starts with `infected` members infects one more.
    fn growth(&self, infected: f64) -> f64 {
        let n = f64::from(self.members);
        let missing = n - f64::from(self.failed) - infected;
        infected / n * (missing / (n - 1.0)) * (1.0 - self.loss)
    }
}
