//! Closed-form results on gossip dissemination, each with its source.

use crate::dice::{exp, ln};
use crate::theory::laws::final_size;
use core::f64::consts::E;

/// Returns the factor by which one cycle of averaging reduces the variance, if each node starts one exchange per cycle,
/// in random order: 1/(2√e) (Jelasity, Montresor, Babaoglu 2005).
pub fn averaging_in_shuffled_order() -> f64 {
    0.5 * exp(-0.5)
}

/// The variance reduction factor of `n` averaging exchanges between independent random pairs: 1/e (Jelasity et al.
/// 2005).
pub const AVERAGING_OF_RANDOM_PAIRS: f64 = 1.0 / E;

/// The variance reduction factor of an averaging cycle of two perfect matchings (Jelasity et al. 2005).
pub const AVERAGING_OF_TWO_MATCHINGS: f64 = 0.25;

/// Returns the fraction of nodes that a push rumor misses, given `traffic` update messages per node (Demers et al.
/// 1987, section 1.4).
pub fn residue_of_traffic(traffic: f64) -> f64 {
    exp(-traffic)
}

/// Returns the fraction of nodes that a push rumor misses, with feedback and a stop probability of 1/`k`. This is the
/// root below 1 of s = e^(-(k+1)(1-s)) (Demers et al. 1987, section 1.4).
pub fn residue_with_feedback(k: u32) -> f64 {
    1.0 - final_size(f64::from(k) + 1.0)
}

/// Returns the infective fraction as a function of the `susceptible` fraction, for push with feedback and a stop
/// probability of 1/`k`.
pub fn infective(susceptible: f64, k: u32) -> f64 {
    let k = f64::from(k);
    (k + 1.0) / k * (1.0 - susceptible) + ln(susceptible) / k
}

/// Returns the fraction of nodes that still lack an update after one more cycle of pull anti-entropy (Demers et al.
/// 1987, section 1.3).
pub fn pull_tail(ignorant: f64) -> f64 {
    ignorant * ignorant
}

/// Returns the fraction of nodes that still lack an update after one more cycle of push anti-entropy (Demers et al.
/// 1987, section 1.3).
pub fn push_tail(ignorant: f64) -> f64 {
    ignorant * exp(-(1.0 - ignorant))
}

/// Returns the probability that exactly `calls` nodes contact a given node in a cycle: e^-1/calls! (Demers et al. 1987,
/// section 1.4).
pub fn incoming(calls: u32) -> f64 {
    (1..=calls).fold(exp(-1.0), |odds, j| odds / f64::from(j))
}

/// Returns the expected contacts per cycle, in both directions, between two parts of a cluster: 2·n₁n₂/(n₁+n₂) (Demers
/// et al. 1987, section 3).
pub fn calls_over_a_cut(one_side: u32, other_side: u32) -> f64 {
    let (a, b) = (f64::from(one_side), f64::from(other_side));
    2.0 * a * b / (a + b)
}

/// Returns the probability that an update reaches all n nodes, for large n, if each forwards it once to an average of
/// ln n + `surplus` nodes: e^(-e^-surplus) (Kermarrec, Massoulié, Ganesh 2003).
pub fn atomic_delivery(surplus: f64) -> f64 {
    exp(-exp(-surplus))
}

/// Returns the informed fraction after `time` in the SI model, given the initial fraction `start` and the contact
/// `rate`.
///
/// This fits gossip at random (Poisson) times, once many nodes are informed. In the time in which this model grows by a
/// factor of e, synchronous rounds only double the informed fraction.
pub fn logistic(start: f64, rate: f64, time: f64) -> f64 {
    1.0 / (1.0 + (1.0 / start - 1.0) * exp(-rate * time))
}
