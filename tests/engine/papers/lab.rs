//! Helpers that run a scenario with many seeds and test the statistics of the results.

use gossip_workshop::observe::{NoopObserver, Observer};
use gossip_workshop::protocol::{NodeId, Protocol, Update};
use gossip_workshop::protocols::rumor::Rumor;
use gossip_workshop::registry;
use gossip_workshop::settings::{Settings, Setup};
use gossip_workshop::sim::Simulation;
use gossip_workshop::sim::command::Timed;
use std::marker::PhantomData;

/// A validated scenario that can be run with any seed.
pub struct Lab<P> {
    settings: Settings,
    commands: Vec<Timed>,
    protocol: PhantomData<P>,
}

/// A rumor simulation that keeps only counters.
pub type Run = Simulation<Rumor, NoopObserver>;

/// The update that `at 0s inject 1` writes.
pub const NEWS: Update = Update { subject: NodeId::new(1), version: 1 };

/// Synchronous rounds, in which all nodes act on the state at the start of the cycle, as Demers' tables and the random
/// phone call model assume.
pub const ROUNDS: &str = "clock=rounds";
/// An independent Poisson clock for each node, and zero latency.
pub const POISSON: &str = "clock=poisson latency=0ms";

/// Returns a rumor scenario in which node 1 writes one update at time zero.
pub fn rumor(nodes: u32, knobs: &str) -> Lab<Rumor> {
    Lab::new(nodes, knobs, &["0s inject 1"])
}

impl<P: Protocol> Lab<P> {
    /// Creates a scenario from settings such as `mode=pull k=2`, and timed commands.
    pub fn new(nodes: u32, knobs: &str, commands: &[&str]) -> Self {
        let knob = |pair: &str| {
            let (name, value) = pair.split_once('=').expect("knobs are written name=value");
            (name.to_string(), value.to_string())
        };
        let setup = Setup {
            protocol: P::INFO.name.into(),
            nodes: nodes.to_string(),
            seed: "0".into(),
            topology: "mesh".into(),
            knobs: knobs.split_whitespace().map(knob).collect(),
            commands: commands.iter().map(ToString::to_string).collect(),
            ..Setup::default()
        };
        let (settings, commands) = registry::prepare::<P>(&setup).unwrap_or_else(|problems| panic!("{problems:?}"));
        Self { settings, commands, protocol: PhantomData }
    }

    /// Starts a run with this seed.
    pub fn begin<O: Observer>(&self, seed: u32) -> Simulation<P, O> {
        let mut settings = self.settings.clone();
        settings.seed = seed;
        Simulation::new(settings, self.commands.clone()).expect("the set-up has been checked")
    }

    /// Runs seeds 1 to `runs`, each round by round until `done`, and returns the result of `look` for each.
    pub fn runs<T>(
        &self,
        runs: u32,
        done: impl Fn(&Simulation<P, NoopObserver>) -> bool,
        look: impl Fn(&Simulation<P, NoopObserver>) -> T,
    ) -> Vec<T> {
        let one = |seed| {
            let mut run = self.begin(seed);
            round_by_round(&mut run, &done);
            look(&run)
        };
        (1..=runs).map(one).collect()
    }
}

/// Advances by one round at a time, and at least by one, until the run is `done`.
pub fn round_by_round<P: Protocol, O: Observer>(
    run: &mut Simulation<P, O>,
    mut done: impl FnMut(&Simulation<P, O>) -> bool,
) {
    for _ in 0..10_000 {
        let next = run.now() + run.interval();
        run.advance(next, u64::MAX);
        if done(run) {
            return;
        }
    }
    panic!("not done after {:?}", run.now());
}

/// Returns whether every node has the update.
pub fn all_know(run: &Run) -> bool {
    run.tally().all_know()
}

/// Returns whether no node is spreading the update and no message is in flight.
pub fn quiet(run: &Run) -> bool {
    run.tally().spreading == 0 && run.in_flight() == 0
}

/// Returns the number of nodes that have the update.
pub fn knowing(run: &Run) -> f64 {
    run.tally().of(NEWS).map_or(0.0, |entry| f64::from(entry.knowing))
}

/// Returns the fraction of nodes that have the update.
pub fn informed(run: &Run) -> f64 {
    knowing(run) / f64::from(run.settings().nodes)
}

/// One measurement per run.
#[derive(Clone, Debug, Default)]
pub struct Sample {
    values: Vec<f64>,
}

impl FromIterator<f64> for Sample {
    fn from_iter<I: IntoIterator<Item = f64>>(values: I) -> Self {
        Self { values: values.into_iter().collect() }
    }
}

impl Sample {
    /// Returns the values in the order of their seeds.
    pub fn values(&self) -> impl Iterator<Item = f64> + '_ {
        self.values.iter().copied()
    }

    pub fn count(&self) -> f64 {
        self.values.len() as f64
    }

    pub fn mean(&self) -> f64 {
        self.values.iter().sum::<f64>() / self.count()
    }

    /// Returns the unbiased sample variance.
    pub fn variance(&self) -> f64 {
        let mean = self.mean();
        self.values.iter().map(|value| (value - mean).powi(2)).sum::<f64>() / (self.count() - 1.0)
    }

    /// Returns the sample standard deviation.
    pub fn deviation(&self) -> f64 {
        self.variance().sqrt()
    }

    /// Returns four standard errors of the mean.
    pub fn error(&self) -> f64 {
        4.0 * self.deviation() / self.count().sqrt()
    }

    /// Asserts that the mean is the exact value `want`, within four standard errors plus `rounding`.
    #[track_caller]
    pub fn is(&self, what: &str, want: f64, rounding: f64) {
        close(what, self.mean(), want, self.error() + rounding);
    }

    /// Asserts that the mean matches `want`, a published mean of `runs` runs, within four combined standard errors plus
    /// `rounding`.
    #[track_caller]
    pub fn is_published(&self, what: &str, want: f64, runs: f64, rounding: f64) {
        let error = 4.0 * self.deviation() * (1.0 / self.count() + 1.0 / runs).sqrt();
        close(what, self.mean(), want, error + rounding);
    }

    /// Asserts that two samples have the same mean, within four combined standard errors.
    #[track_caller]
    pub fn is_as(&self, what: &str, other: &Self) {
        close(what, self.mean(), other.mean(), self.error().hypot(other.error()));
    }
}

/// Asserts that `got` is within `tolerance` of `want`.
#[track_caller]
pub fn close(what: &str, got: f64, want: f64, tolerance: f64) {
    assert!((got - want).abs() <= tolerance, "{what}: got {got:.6}, want {want:.6} ± {tolerance:.6}");
}

/// Asserts that `counts` fit the probabilities `odds`, which must sum to 1, by Pearson's χ² test.
#[track_caller]
pub fn fits(what: &str, counts: &[f64], odds: &[f64]) {
    let total: f64 = counts.iter().sum();
    close("the odds", odds.iter().sum(), 1.0, 1e-9);
    assert!(odds.iter().all(|odds| odds * total >= 5.0), "{what}: a cell of χ² holds fewer than five");
    let chi: f64 = counts.iter().zip(odds).map(|(count, odds)| (count - odds * total).powi(2) / (odds * total)).sum();
    // Four standard deviations by the cube-root approximation (Wilson and Hilferty 1931).
    let freedom = (odds.len() - 1) as f64;
    let step = 2.0 / (9.0 * freedom);
    let limit = freedom * (1.0 - step + 4.0 * step.sqrt()).powi(3);
    assert!(chi <= limit, "{what}: χ² is {chi:.1}, at most {limit:.1} is chance; {counts:?}");
}
