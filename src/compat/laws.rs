//! Closed forms for spreading, each with its source.

use crate::dice::{exp, ln};
use crate::theory::laws::final_size;
use core::f64::consts::E;

/// Variance left per cycle of averaging, when each node starts one exchange per cycle in an order reshuffled each
/// cycle: 1/(2√e) (Jelasity, Montresor, Babaoglu 2005).
pub fn averaging_in_shuffled_order() -> f64 {
    0.5 * exp(-0.5)
}

/// Variance left per cycle of `n` exchanges between independent random pairs: 1/e (Jelasity et al. 2005).
pub const AVERAGING_OF_RANDOM_PAIRS: f64 = 1.0 / E;

/// Variance left per cycle of two perfect matchings (Jelasity et al. 2005).
pub const AVERAGING_OF_TWO_MATCHINGS: f64 = 0.25;

/// Share left out by push rumors that cost `traffic` update messages per node (Demers et al. 1987, section 1.4).
pub fn residue_of_traffic(traffic: f64) -> f64 {
    exp(-traffic)
}

/// Share left out by push with feedback and a coin of 1/`k`, from the differential equations: the root below 1 of
/// s = e^(-(k+1)(1-s)) (Demers et al. 1987, section 1.4).
pub fn residue_with_feedback(k: u32) -> f64 {
    1.0 - final_size(f64::from(k) + 1.0)
}

/// Share of infective nodes when `susceptible` are left, from the same equations: a curve without a clock.
pub fn infective(susceptible: f64, k: u32) -> f64 {
    let k = f64::from(k);
    (k + 1.0) / k * (1.0 - susceptible) + ln(susceptible) / k
}

/// Share of ignorant nodes one cycle of pull anti-entropy later (Demers et al. 1987, section 1.3).
pub fn pull_tail(ignorant: f64) -> f64 {
    ignorant * ignorant
}

/// Share of ignorant nodes one cycle of push anti-entropy later (Demers et al. 1987, section 1.3).
pub fn push_tail(ignorant: f64) -> f64 {
    ignorant * exp(-(1.0 - ignorant))
}

/// Chance that a node is called by exactly `calls` others in a cycle: e^-1/j! (Demers et al. 1987, section 1.4).
pub fn incoming(calls: u32) -> f64 {
    (1..=calls).fold(exp(-1.0), |odds, j| odds / f64::from(j))
}

/// Calls per cycle, both ways, over a cut that splits a cluster in two: 2·n₁n₂/(n₁+n₂) (Demers et al. 1987, section 3).
pub fn calls_over_a_cut(one_side: u32, other_side: u32) -> f64 {
    let (a, b) = (f64::from(one_side), f64::from(other_side));
    2.0 * a * b / (a + b)
}

/// Chance that forwarding once to ln n + `surplus` nodes on average reaches everyone, for large n: e^(-e^-c)
/// (Kermarrec, Massoulié, Ganesh 2003).
pub fn atomic_delivery(surplus: f64) -> f64 {
    exp(-exp(-surplus))
}

/// Share informed `time` after it was `start`, in the SI model of contact rate `rate`. Describes Poisson clocks
/// once many know; synchronous rounds double where this grows by e.
pub fn logistic(start: f64, rate: f64, time: f64) -> f64 {
    1.0 / (1.0 + (1.0 / start - 1.0) * exp(-rate * time))
}
