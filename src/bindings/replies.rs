//! Result types that only JavaScript receives. They have their own module so that a native test can generate their
//! TypeScript declarations.

use crate::advise::{Basis, Findings, STUDY_METRICS, Stage, reading::Line};
use crate::settings::Setup;
use serde::Serialize;

/// A parsed product configuration, with the findings of its simulations so far.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Understood {
    pub product: &'static str,
    pub label: &'static str,
    pub basis: Basis,
    pub lines: Vec<Line>,
    /// The number of other settings in the configuration, which are not listed in `lines`.
    pub others: usize,
    pub remarks: Vec<String>,
    /// The settings that the product hard-codes, keyed by their names in the simulator.
    pub own: std::collections::BTreeMap<String, String>,
    /// A run with a crash, for the user to watch.
    pub run: Setup,
    pub told: Findings,
    /// The simulations to run next, if any.
    pub next: Option<Stage>,
    /// The metrics to read from each run.
    pub measures: [&'static str; STUDY_METRICS.len()],
}
