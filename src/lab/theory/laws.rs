//! Closed forms for spreading, each with its source.

use super::Spread;
use crate::dice::{exp, ln};
use crate::report::Direction;

/// Returns the leading terms of the expected number of synchronous rounds until all nodes are informed, up to an
/// additive constant. Returns `None` for pull or push-pull with a fanout other than 1, which has no published formula.
///
/// Push: Frieze and Grimmett 1985, Pittel 1987; push-pull: Karp et al. 2000; loss and fanout: Doerr and Kostrygin 2017.
pub fn rounds_to_all(mode: Direction, nodes: u32, fanout: u32, loss: f64) -> Option<f64> {
    let n = f64::from(nodes);
    let (f, arrives) = (f64::from(fanout), 1.0 - loss);
    let log = |base: f64, x: f64| ln(x) / ln(base);
    match mode {
        Direction::Push => Some(log(1.0 + f * arrives, n) + ln(n) / (f * arrives)),
        _ if fanout != 1 => None,
        Direction::Pull if loss == 0.0 => Some(log(2.0, n) + log(2.0, ln(n))),
        Direction::Pull => Some(log(1.0 + arrives, n) - ln(n) / ln(loss)),
        Direction::PushPull if loss == 0.0 => Some(log(3.0, n) + log(2.0, ln(n))),
        Direction::PushPull => Some(log(1.0 + 2.0 * arrives, n) + ln(n) / (arrives - ln(loss))),
    }
}

/// Returns the time until all `nodes` are informed, if each calls one peer at the times of a rate-1 Poisson process and
/// messages take no time. `rate` is 1 for push or pull, 2 for push-pull, and less with loss.
///
/// From i informed nodes the next one learns at rate · i(n-i)/(n-1); the waiting times are independent.
pub fn poisson_completion(nodes: u32, rate: f64) -> Spread {
    let n = f64::from(nodes);
    let waits = (1..nodes).map(|i| {
        let i = f64::from(i);
        (n - 1.0) / (rate * i * (n - i))
    });
    let (mean, variance) = waits.fold((0.0, 0.0), |(mean, var), w| (mean + w, var + w * w));
    Spread { mean, deviation: libm::sqrt(variance) }
}

/// Returns the mean and standard deviation of a distribution in which `probabilities[k]` is the probability of `k`.
pub fn spread(probabilities: &[f64]) -> Spread {
    let mean = moment(probabilities, |k| k);
    let variance = moment(probabilities, |k| (k - mean) * (k - mean));
    Spread { mean, deviation: libm::sqrt(variance) }
}

fn moment(probabilities: &[f64], of: impl Fn(f64) -> f64) -> f64 {
    probabilities.iter().enumerate().map(|(k, probabilities)| of(k as f64) * probabilities).sum()
}

/// Returns the fraction of a large population that an epidemic reaches: the largest root of z = 1 - e^(-r z), which is
/// 0 for r ≤ 1 (Kermack and McKendrick 1927). If nodes forward an update only once, r is the fanout.
pub fn final_size(reproduction: f64) -> f64 {
    if reproduction <= 1.0 {
        return 0.0;
    }
    // z - 1 + e^(-r z) is convex, so Newton's method from 1 converges monotonically to the larger root.
    let mut z = 1.0;
    for _ in 0..100 {
        let missed = exp(-reproduction * z);
        z -= (z - 1.0 + missed) / (1.0 - reproduction * missed);
    }
    z
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn close(got: f64, want: f64, tolerance: f64) {
        assert!((got - want).abs() <= tolerance, "got {got}, want {want} ± {tolerance}");
    }

    #[test]
    fn epidemic_sizes() {
        let table = [
            (1.2, 0.31370),
            (1.5, 0.58281),
            (2.0, 0.79681),
            (2.5, 0.89264),
            (3.0, 0.94048),
            (4.0, 0.98017),
            (5.0, 0.99302),
            (6.0, 0.99748),
        ];
        for (reproduction, want) in table {
            close(final_size(reproduction), want, 0.000_006);
        }
        close(final_size(1.0), 0.0, 0.0);
        close(final_size(8.0), 0.99966, 0.000_006);
    }
}
