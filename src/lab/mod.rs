//! Headless runs that are measured rather than watched. The command line and the page's sweeps are built on these.
//!
//! A [`Plan`] says when a run ends. [`trials()`] runs each seed to that end, and an [`Outcome`] holds the resulting
//! [`metrics`]. A sweep also varies the settings over a [`grid`], and a [`summary`] gives each metric's distribution.

pub mod classroom;
pub mod failure;
pub mod grid;
pub mod metrics;
pub mod summary;
pub mod theory;
mod trials;
#[cfg(any(feature = "cli", target_arch = "wasm32"))]
pub(crate) mod unfinished;
pub mod what_if;

use crate::sim::query::{Ending, Until};
#[cfg(feature = "cli")]
pub(crate) use trials::fast_path;
pub use trials::{drive, finish, trials};

use crate::protocol::Protocol;
use crate::settings::Settings;
use crate::sim::command::{Command, Timed};
use crate::time::{Duration, Instant};
use metrics::Values;

/// The default limit, in rounds, for a run whose end condition may never be met. That is about 500 times what push
/// gossip needs in a mesh of 1,000 nodes. A long line of nodes may need more.
pub const CAP_ROUNDS: u64 = 10_000;

/// When to end a run, and which digest to compute.
#[derive(Clone, Copy, Debug, Default)]
pub struct Plan {
    /// The end condition. By default, the run lasts for the protocol's own horizon if it has one. Otherwise it waits
    /// for [`Until::Quiet`] if the protocol has a stop rule, or else for [`Until::All`], and in both cases also until
    /// every crash has been detected.
    pub until: Option<Until>,
    /// The maximum simulated time, by default [`CAP_ROUNDS`] rounds. Ignored for [`Until::Time`]. For
    /// [`Until::Failover`], the default is the protocol's horizon, where the run would end without a condition.
    pub cap: Option<Duration>,
    /// What the digest covers.
    pub digest: Digest,
}

/// What the digest of an outcome covers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Digest {
    /// Every node's state and all counters, like [`Simulation::digest`](crate::sim::Simulation::digest).
    #[default]
    Whole,
    /// Only the counters. Hashing every node can take longer than a simple run itself.
    Counters,
}

impl Plan {
    /// Returns this plan with the defaults that follow from the protocol's horizon after the last command, if any.
    pub(crate) fn of<P: Protocol>(self, settings: &Settings, commands: &[Timed]) -> Self {
        let last = commands.iter().map(|timed| timed.at).max().unwrap_or_default();
        let end = P::horizon(settings).map(|horizon| last + horizon);
        match self.until {
            None => Self { until: end.map(Until::Time), ..self },
            Some(Until::Failover) => Self { cap: self.cap.or(end.map(|end| end.since(Instant::ZERO))), ..self },
            Some(_) => self,
        }
    }

    fn latest(&self, until: Until, round: Duration) -> Instant {
        match until {
            Until::Time(at) => at,
            _ => Instant::ZERO + self.cap.unwrap_or(round * CAP_ROUNDS),
        }
    }
}

/// The result of a run.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Outcome {
    /// Why the run ended.
    pub ending: Ending,
    /// The simulated time at which the run ended.
    pub at: Instant,
    /// Whether delays are measured in rounds, rather than seconds.
    pub in_rounds: bool,
    /// The metrics' values, in the order of [`metrics::METRICS`].
    pub values: Values,
    /// The digest of the run's final state.
    pub digest: u64,
}

impl Outcome {
    /// Returns a metric by name, or `None` if it has no value in this run.
    ///
    /// # Panics
    ///
    /// If [`metrics::METRICS`] has no such name.
    pub fn metric(&self, name: &str) -> Option<f64> {
        let index = metrics::METRICS.iter().position(|metric| metric.name == name);
        self.values[index.unwrap_or_else(|| panic!("unknown metric {name:?}"))]
    }
}

/// Returns `commands` with `0ms inject 1` prepended, unless they already inject an update.
pub fn with_update(mut commands: Vec<String>) -> Vec<String> {
    let injects = |text: &String| Timed::parse(text).is_ok_and(|timed| matches!(timed.command, Command::Inject(..)));
    if !commands.iter().any(injects) {
        commands.insert(0, "0ms inject 1".to_string());
    }
    commands
}
