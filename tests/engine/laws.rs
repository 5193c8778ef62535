//! Published formulas that only the tests use. Each has its source, and is checked against the authors' figures.

use gossip_workshop::dice::{exp, ln, pow};
use gossip_workshop::lab::theory::laws::final_size;
use std::f64::consts::E;

/// Returns the fraction of the variance left after a cycle of averaging in which each node starts one exchange, in a
/// newly shuffled order: 1/(2√e) (Jelasity, Montresor, Babaoglu 2005).
pub fn averaging_in_shuffled_order() -> f64 {
    0.5 * exp(-0.5)
}

/// The fraction of the variance left after `n` exchanges between independent random pairs: 1/e (Jelasity et al. 2005).
pub const AVERAGING_OF_RANDOM_PAIRS: f64 = 1.0 / E;

/// Returns the fraction of nodes that a push rumor misses, given `traffic` update messages per node (Demers et al.
/// 1987, section 1.4).
pub fn residue_of_traffic(traffic: f64) -> f64 {
    exp(-traffic)
}

/// Returns the fraction of nodes that push with feedback and a stop probability of 1/`k` misses: the root below 1 of s
/// = e^(-(k+1)(1-s)) (Demers et al. 1987, section 1.4).
pub fn residue_with_feedback(k: u32) -> f64 {
    1.0 - final_size(f64::from(k) + 1.0)
}

/// Returns the infective fraction as a function of the susceptible fraction (Demers et al. 1987, section 1.4).
pub fn infective(susceptible: f64, k: u32) -> f64 {
    let k = f64::from(k);
    (k + 1.0) / k * (1.0 - susceptible) + ln(susceptible) / k
}

/// Returns the uninformed fraction after one more cycle of pull anti-entropy (Demers et al. 1987, section 1.3).
pub fn pull_tail(ignorant: f64) -> f64 {
    ignorant * ignorant
}

/// Returns the uninformed fraction after one more cycle of push anti-entropy (Demers et al. 1987, section 1.3).
pub fn push_tail(ignorant: f64) -> f64 {
    ignorant * exp(-(1.0 - ignorant))
}

/// Returns the probability that a node gets exactly j = `calls` calls in a cycle: e^-1/j! (Demers et al. 1987, section
/// 1.4).
pub fn incoming(calls: u32) -> f64 {
    (1..=calls).fold(exp(-1.0), |odds, j| odds / f64::from(j))
}

/// Returns the expected calls per cycle, in both directions, between two parts of a cluster: 2·n₁n₂/(n₁+n₂) (Demers et
/// al. 1987, section 3).
pub fn calls_over_a_cut(one_side: u32, other_side: u32) -> f64 {
    let (a, b) = (f64::from(one_side), f64::from(other_side));
    2.0 * a * b / (a + b)
}

/// Returns the probability that a message reaches all of n nodes, for large n, if each node forwards it once to an
/// average of ln n + c nodes, where c is `surplus`: e^(-e^-c) (Kermarrec, Massoulié, Ganesh 2003).
pub fn atomic_delivery(surplus: f64) -> f64 {
    exp(-exp(-surplus))
}

/// Returns the informed fraction after `time` in the SI model with contact rate `rate`, starting from `start`.
///
/// This fits Poisson clocks once many nodes are informed. Early on, it grows by a factor of e per round, whereas
/// synchronous rounds only double.
pub fn logistic(start: f64, rate: f64, time: f64) -> f64 {
    1.0 / (1.0 + (1.0 / start - 1.0) * exp(-rate * time))
}

/// Returns the expected number of protocol periods until a crashed member is first pinged, with random targets. Counts
/// whole periods, including that of the ping.
pub fn swim_first_detection(nodes: u32) -> f64 {
    let others = f64::from(nodes - 1);
    1.0 / (1.0 - pow(1.0 - 1.0 / others, others))
}

/// Returns the probability that some member declares a given live member failed in one period, without suspicion: 1 -
/// e^-f, where f is the probability that a probe fails. Each message arrives with probability `arrives`, and `helpers`
/// members probe indirectly.
///
/// The paper prints f·e/(e-1), which counts per detection time, not per period.
pub fn swim_false_positive(arrives: f64, helpers: u32) -> f64 {
    let direct = arrives * arrives;
    let failed = (1.0 - direct) * pow(1.0 - direct * direct, f64::from(helpers));
    1.0 - exp(-failed)
}

/// The gossip failure detector of van Renesse, Minsky and Hayden 1998, section 3.
#[derive(Clone, Copy, Debug)]
pub struct Heartbeats {
    pub members: u32,
    pub failed: u32,
    /// The probability that a gossip message is lost.
    pub loss: f64,
}

impl Heartbeats {
    /// Returns the rounds needed until the probability that some live member has missed a heartbeat is at most
    /// `mistake`, or `None` if that takes more than `max_rounds`. In a round, one member sends one message.
    pub fn rounds(&self, mistake: f64, max_rounds: u32) -> Option<u32> {
        let live = (self.members - self.failed) as usize;
        let mut infected = vec![0.0; live + 1];
        infected[1] = 1.0;
        (1..=max_rounds).find(|_| {
            self.gossip_once(&mut infected);
            // Sum the small terms, because 1 - infected[live] would lose precision near 1e-9.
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

#[track_caller]
fn close(got: f64, want: f64, tolerance: f64) {
    assert!((got - want).abs() <= tolerance, "got {got}, want {want} ± {tolerance}");
}

#[test]
fn demers_feedback_law() {
    // Checked to five decimal places. The paper itself quotes only 20% and 6%.
    for (k, want) in (1..).zip([0.20319, 0.05952, 0.01983, 0.00698, 0.00252]) {
        close(residue_with_feedback(k), want, 0.000_006);
        close(infective(residue_with_feedback(k), k), 0.0, 1e-12);
    }
    close(residue_of_traffic(4.533), 0.0107, 0.00006);
}

#[test]
fn demers_small_formulas() {
    close((0..20).map(incoming).sum(), 1.0, 1e-12);
    close(incoming(3), exp(-1.0) / 6.0, 1e-15);
    close(calls_over_a_cut(50, 200), 80.0, 1e-12);
}

#[test]
fn atomic_delivery_probabilities_match_the_tabulated_values() {
    let table = [(-1.0, 0.0660), (0.0, 0.3679), (1.0, 0.6922), (2.0, 0.8734), (3.0, 0.9514), (4.0, 0.9819)];
    for (surplus, want) in table {
        close(atomic_delivery(surplus), want, 0.000_06);
    }
    for (fanout, want) in [(6.0, 0.084), (7.0, 0.402), (8.0, 0.715), (9.0, 0.884), (10.0, 0.956), (11.0, 0.983)] {
        close(atomic_delivery(fanout - ln(1000.0)), want, 0.0006);
    }
}

#[test]
fn averaging_factors() {
    // Jelasity, Montresor and Babaoglu 2005.
    close(averaging_in_shuffled_order(), 0.3033, 0.000_051);
    close(AVERAGING_OF_RANDOM_PAIRS, 0.3679, 0.000_051);
}

#[test]
fn swim_detection_time() {
    for (n, want) in [(8, 1.515), (16, 1.551), (32, 1.567), (64, 1.575), (128, 1.578)] {
        close(swim_first_detection(n), want, 0.000_51);
    }
}

#[test]
fn swim_false_positives_per_period() {
    for (loss, helpers, want) in [(0.05, 1, 0.01792), (0.10, 1, 0.06325), (0.10, 3, 0.00770)] {
        close(swim_false_positive(1.0 - loss, helpers), want, 0.000_006);
    }
}

// van Renesse, Minsky and Hayden 1998.

/// Seconds per round in the figures of van Renesse et al. They assume 8 bytes per list entry, 250 bytes/s per member,
/// and one of the n members gossiping per round.
const HEARTBEAT_ROUND: f64 = 8.0 / 250.0;

#[track_caller]
fn seconds(members: u32, failed: u32, loss: f64, mistake: f64) -> f64 {
    let rounds = Heartbeats { members, failed, loss }.rounds(mistake, 100_000).expect("enough rounds");
    f64::from(rounds) * HEARTBEAT_ROUND
}

#[test]
#[ignore = "slow"]
fn heartbeat_rounds_of_figures_1_and_2() {
    let mistakes = [0.1, 1e-3, 1e-6, 1e-9];
    let rounds = [(50, [809, 1066, 1438, 1802]), (100, [1834, 2342, 3079, 3802]), (150, [2940, 3697, 4799, 5882])];
    for (members, want) in rounds {
        for (mistake, want) in mistakes.into_iter().zip(want) {
            assert_eq!(Heartbeats { members, failed: 1, loss: 0.0 }.rounds(mistake, 10_000), Some(want));
        }
    }
    for (mistake, want) in mistakes[1..].iter().zip([5105, 6571, 8013]) {
        assert_eq!(Heartbeats { members: 200, failed: 1, loss: 0.0 }.rounds(*mistake, 10_000), Some(want));
    }
    // The published curves, read to ±0.1 s.
    for (mistake, want) in mistakes.into_iter().zip([58.7, 74.9, 98.5, 121.7]) {
        close(seconds(100, 1, 0.0, mistake), want, 0.1);
    }
}

#[test]
#[ignore = "slow"]
fn heartbeat_seconds_of_figure_3() {
    let published = [
        (0.0, [97.6, 107.5, 119.7, 135.3, 155.7, 183.7, 225.5, 293.2, 425.6, 816.5]),
        (0.1, [108.7, 119.5, 133.1, 150.4, 173.1, 204.2, 250.7, 325.9, 473.2, 905.6]),
        (0.2, [122.2, 134.7, 149.7, 169.1, 194.6, 229.7, 281.9, 366.5, 532.1, 1020.8]),
    ];
    for (loss, row) in published {
        for (tens, want) in (0..).zip(row) {
            close(seconds(100, 10 * tens, loss, 1e-6), want, if tens == 9 { 1.0 } else { 0.35 });
        }
    }
}

#[test]
#[ignore = "slow"]
fn heartbeat_seconds_of_figure_4() {
    let published = [
        (50, [46.1, 48.5, 51.2, 54.3, 57.6, 61.5]),
        (100, [98.6, 103.7, 109.5, 116.0, 123.3, 131.6]),
        (150, [153.6, 161.7, 170.7, 180.8, 192.2, 205.0]),
    ];
    for (members, row) in published {
        for (twentieths, want) in (0..).zip(row) {
            close(seconds(members, 1, 0.05 * f64::from(twentieths), 1e-6), want, 0.15);
        }
    }
}

#[test]
fn heartbeat_rounds_per_member_match_the_appendix() {
    for (members, want) in [(10, 26.0), (20, 27.6), (50, 30.3), (100, 32.4), (150, 33.7), (200, 34.6)] {
        let rounds = Heartbeats { members, failed: 1, loss: 0.05 }.rounds(1e-6, 100_000).unwrap();
        close(f64::from(rounds) / f64::from(members), want, 0.06);
    }
}
