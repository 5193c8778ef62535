//! Poisson clocks: the exact birth chain, in continuous time.
//!
//! With i informed and s uninformed nodes, the informed act at total rate i and inform 0 to `fanout` nodes each time.
//! The uninformed act at total rate s and may inform themselves by pulling. The chain is advanced by uniformization
//! (Jensen 1953): a Poisson number of steps of a discrete chain that runs at the largest rate. This has no step-size
//! error.

use super::population::{Population, follow};
use super::{Contacts, Forecast};
use crate::dice::exp;

/// The number of curve points in the time that an informed node needs to inform one other. Most curves get a few
/// hundred in total.
const POINTS: f64 = 10.0;

/// The maximum number of curve points. This is enough for fanout 30 and a million nodes, where most of the chart is the
/// wait for the first node's first turn.
const MAX_POINTS: usize = 5_000;

pub(super) fn forecast(contacts: &Contacts) -> Forecast {
    let runs = Population::start(contacts);
    let births = Births::new(contacts, runs.counted_to());
    let step = 1.0 / (POINTS * contacts.pace());
    Forecast {
        points: follow(runs, step, MAX_POINTS, |runs| births.step(runs, step)),
        basis: "The mean and the range covering 90% of runs, from the birth process for Poisson clocks without \
                latency.",
    }
}

struct Births<'a> {
    contacts: &'a Contacts,
    /// `rates[i][t]` is the rate per interval at which t + 1 nodes are informed at once, when i are informed.
    rates: Vec<Vec<f64>>,
    /// The largest total rate out of any state, which is the uniformization rate.
    fastest: f64,
}

impl<'a> Births<'a> {
    fn new(contacts: &'a Contacts, counted_to: usize) -> Self {
        let rates: Vec<_> = (0..=counted_to).map(|i| rates(contacts, i as u32)).collect();
        let leaving = rates.iter().map(|row| row.iter().sum::<f64>());
        let fastest = leaving.fold(0.0, f64::max);
        Self { contacts, rates, fastest }
    }

    /// Advances `runs` by `time` intervals, in slices short enough that e^-x does not underflow.
    fn step(&self, runs: &mut Population, time: f64) {
        for path in &mut runs.crowd {
            path.0 = self.drift(path.0, time);
        }
        let slices = (self.fastest * time / 100.0) as u32 + 1;
        let mut probabilities = runs.counted.clone();
        probabilities.resize(probabilities.len() + self.contacts.fanout as usize, 0.0);
        for _ in 0..slices {
            probabilities = self.advance(probabilities, time / f64::from(slices));
        }
        let joining = runs.settle(probabilities);
        let share: f64 = joining.iter().map(|(_, probabilities)| probabilities).sum();
        if share > 0.0 {
            // Merge the outcomes that have just outgrown exact tracking into one, since their informed counts differ by
            // less than the fanout. On average, they outgrew it half a step ago.
            let sum: f64 = joining.iter().map(|(informed, probabilities)| informed * probabilities).sum();
            runs.crowd.push((self.drift(sum / share, time / 2.0), share));
        }
    }

    fn advance(&self, mut probabilities: Vec<f64>, time: f64) -> Vec<f64> {
        let jumps = self.fastest * time;
        let mut weight = exp(-jumps);
        let mut covered = 0.0;
        let mut sum = vec![0.0; probabilities.len()];
        let mut step = 0.0;
        while covered < 1.0 - 1e-14 && step < 1_000.0 {
            sum.iter_mut().zip(&probabilities).for_each(|(sum, probabilities)| *sum += weight * probabilities);
            self.jump(&mut probabilities);
            covered += weight;
            step += 1.0;
            weight *= jumps / step;
        }
        sum
    }

    /// Applies one step of the uniformized chain to the distribution `probabilities`.
    fn jump(&self, probabilities: &mut [f64]) {
        for (i, rates) in self.rates.iter().enumerate().rev() {
            let here = probabilities[i] / self.fastest;
            for (t, rate) in rates.iter().enumerate() {
                probabilities[i] -= here * rate;
                probabilities[i + t + 1] += here * rate;
            }
        }
    }

    /// Returns the expected number of informed nodes `time` intervals later, by one fourth-order Runge-Kutta step.
    fn drift(&self, informed: f64, time: f64) -> f64 {
        let slope = |x: f64| self.contacts.drift(x);
        let a = slope(informed);
        let b = slope(informed + a * time / 2.0);
        let c = slope(informed + b * time / 2.0);
        let d = slope(informed + c * time);
        informed + time / 6.0 * (a + 2.0 * b + 2.0 * c + d)
    }
}

fn rates(contacts: &Contacts, informed: u32) -> Vec<f64> {
    let missing = contacts.nodes - informed;
    let mut rates = vec![0.0; contacts.fanout as usize];
    let hits = contacts.push_hits(missing);
    for (rate, hit) in rates.iter_mut().zip(&hits[1..]) {
        *rate = f64::from(informed) * hit;
    }
    rates[0] += f64::from(missing) * (1.0 - contacts.pull_misses(f64::from(informed)));
    rates
}
