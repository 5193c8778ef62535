//! Searches for a short run that violates a [`Promise`], in the manner of property-based testing.
//!
//! [`Registry::find_failure`](crate::registry::Registry::find_failure) generates numbered random schedules of faults,
//! takes the first that fails under several seeds, and shrinks it. A schedule depends only on the setup's seed and its
//! own number, so workers can [scan](crate::registry::Registry::scan_schedules) ranges of them in any order.

mod judge;
mod schedule;
mod search;

pub(crate) use judge::promises;
pub(crate) use search::Searcher;

use crate::knob::Problem;
use crate::protocol::Limit;
use crate::settings::Setup;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// The maximum cluster size for a search. Larger clusters are reduced to this size.
pub const MAX_SEARCH_NODES: u32 = 8;
/// The number of consecutive seeds under which a schedule should fail. Otherwise, shrinking would keep faults that
/// only change the random draws.
pub const CONFIRMING_SEEDS: u32 = 3;

/// A correctness property that the search tries to violate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "PromiseId"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Promise {
    /// A read returns the latest write that was acknowledged before it began, or a later one.
    FreshReads,
    /// No node is declared dead unless it has crashed.
    NoFalseDeath,
    /// Every live node gets the update, once the faults have ended.
    Delivery,
}

/// A kind of fault that a search may use.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum FaultKind {
    Crash,
    Partition,
    Loss,
    Pause,
    Clock,
}

impl FaultKind {
    /// The kinds that a search uses by default: all but clock jumps.
    pub const DEFAULT: &[Self] = &[Self::Crash, Self::Partition, Self::Loss, Self::Pause];
    /// Every kind.
    pub const ALL: &[Self] = &[Self::Crash, Self::Partition, Self::Loss, Self::Pause, Self::Clock];
}

impl fmt::Display for Promise {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::FreshReads => "fresh-reads",
            Self::NoFalseDeath => "no-false-death",
            Self::Delivery => "delivery",
        })
    }
}

impl fmt::Display for FaultKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Crash => "crash",
            Self::Partition => "partition",
            Self::Loss => "loss",
            Self::Pause => "pause",
            Self::Clock => "clock",
        })
    }
}

impl FromStr for FaultKind {
    type Err = Problem;

    fn from_str(name: &str) -> Result<Self, Problem> {
        // Also accept the names of the commands that begin and end a fault.
        let fault = match name.trim() {
            "kill" | "restart" => "crash",
            "freeze" | "thaw" | "resume" => "pause",
            other => other,
        };
        let kind = Self::ALL.iter().find(|kind| kind.to_string() == fault);
        let unknown = || format!("Unknown kind of fault “{name}”. Choose from: {}.", list(Self::ALL));
        kind.copied().ok_or_else(|| Problem::new("faults", unknown()))
    }
}

pub(crate) fn list<T: ToString>(items: &[T]) -> String {
    items.iter().map(T::to_string).collect::<Vec<_>>().join(", ")
}

/// What to search for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "FailureSearch"))]
#[non_exhaustive]
pub struct Search {
    /// The property to violate.
    pub promise: Promise,
    /// The kinds of fault to try. Their order does not matter.
    pub faults: Vec<FaultKind>,
}

impl Search {
    /// Returns a search that tries these kinds of fault.
    pub fn new(promise: Promise, faults: &[FaultKind]) -> Self {
        Self { promise, faults: faults.to_vec() }
    }
}

/// The cluster that a search would use for a setup, and the searches that are possible on it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct SearchPlan {
    /// The setup to search: it uses the current protocol models and the final settings, has no commands, and may have
    /// fewer nodes.
    pub setup: Setup,
    /// Each promise with the kinds of fault that matter to it. The first is the protocol's main promise.
    pub searches: Vec<Search>,
}

impl SearchPlan {
    /// Returns the promise called `name`, or the main one if `name` is `None`. The error lists the possible promises.
    pub fn promise(&self, name: Option<&str>) -> Result<Promise, Problem> {
        choose(&Vec::from_iter(self.searches.iter().map(|search| search.promise)), name, &self.setup.protocol)
    }
}

fn choose(possible: &[Promise], name: Option<&str>, protocol: &str) -> Result<Promise, Problem> {
    let chosen = possible.iter().find(|promise| name.is_none_or(|name| promise.to_string() == name));
    let message = match (chosen, name) {
        (Some(promise), _) => return Ok(*promise),
        (None, Some(name)) if !possible.is_empty() => {
            format!("“{name}” is not a promise of {protocol}. Choose from: {}.", list(possible))
        }
        _ => format!("{protocol} has no promise to test: it spreads no update, detects no crash and serves no read."),
    };
    Err(Problem::new("promise", message))
}

/// A schedule of faults that violates the property being checked.
///
/// The search shrinks the least one by `Ord`: it prefers a schedule that is not rare, and then the lowest number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FailingSchedule {
    /// Whether the schedule fails under its own seed, but not under all of the confirming seeds.
    pub is_rare: bool,
    /// The schedule's number.
    pub number: u32,
}

/// The result of trying a range of schedules.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FailureScan {
    pub failing: Option<FailingSchedule>,
    /// The limits of the simulator that have changed any of the runs.
    pub limits: Vec<Limit>,
}

/// A shrunk run that breaks a promise.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Counterexample {
    /// The setup that reproduces the violation.
    pub setup: Setup,
    /// A description of each of the setup's commands.
    pub steps: Vec<Step>,
    /// How the run breaks the promise.
    pub violation: Violation,
    /// The original schedule, before shrinking.
    pub schedule: FailingSchedule,
    /// The limits of the simulator that have changed the run.
    pub limits: Vec<Limit>,
}

/// One command of a counterexample.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "FailureStep"))]
#[non_exhaustive]
pub struct Step {
    /// The time of the step, in microseconds. No two steps have the same time.
    pub at: u64,
    /// What the step does.
    pub action: StepAction,
    /// The fault that begins or ends.
    pub fault: Option<FaultKind>,
    /// The nodes that the step affects.
    pub nodes: Vec<u32>,
    /// The percentage of packets lost, or the seconds that a clock jumps.
    pub amount: Option<u32>,
    /// The value that is written, if the store names its values.
    pub value: Option<&'static str>,
}

/// What a step does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
#[allow(missing_docs)]
pub enum StepAction {
    Begin,
    End,
    Inject,
    Write,
    Read,
}

/// The moment at which a promise is broken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Violation {
    /// The time of the violation, in microseconds.
    pub at: u64,
    /// The nodes that lack the update, the node that is declared dead, or the node that answers the stale read.
    pub nodes: Vec<u32>,
    /// A node that wrongly considers the node in `nodes` dead.
    pub accuser: Option<u32>,
    /// The index of the step whose write the read missed.
    pub missed_write: Option<usize>,
    /// Whether the search stopped waiting for an update that the nodes may still deliver.
    pub is_timeout: bool,
    /// The earlier write that the read returned instead, if it has the later timestamp.
    pub overwrite: Option<Overwrite>,
}

/// A write that wins over a later one because of its timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Overwrite {
    /// The index of the winning write's step.
    pub step: usize,
    /// The winning write's timestamp, in microseconds.
    pub timestamp: u64,
    /// The timestamp of the write that was missed.
    pub missed_timestamp: u64,
}
