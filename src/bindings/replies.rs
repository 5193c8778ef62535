//! Results that only JavaScript receives. They are apart from their functions, so that a native test can declare them.

#[cfg(feature = "advise")]
use crate::advise::{Basis, Findings, STUDY_METRICS, Stage, reading::Line};
use crate::settings::Setup;
use serde::Serialize;

/// One combination of the values of a sweep.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Cell {
    pub setup: Setup,
    /// The name and value on each axis.
    pub chosen: Vec<(String, String)>,
}

/// A configuration that has been read, and what its runs have shown so far.
#[cfg(feature = "advise")]
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Understood {
    pub product: &'static str,
    pub label: &'static str,
    pub basis: Basis,
    pub lines: Vec<Line>,
    /// How many other things the input sets.
    pub others: usize,
    pub remarks: Vec<String>,
    /// The settings that the product hard-codes, by the lab's names.
    pub own: std::collections::BTreeMap<String, String>,
    /// A crash to watch.
    pub run: Setup,
    pub told: Findings,
    /// The runs to make next, if any.
    pub next: Option<Stage>,
    /// The metrics to read from each run.
    pub measures: [&'static str; STUDY_METRICS.len()],
}
