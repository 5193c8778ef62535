//! A run's time series for `run --series`: one sample per round, as the page charts it.

use super::Failure;
use super::report::ByName;
use crate::lab::Outcome;
use crate::registry::Registry;
use crate::settings::Setup;
use crate::time::{Duration, Instant};
use std::borrow::Cow;
use std::io::Write;

/// A run's time series, as named columns of equal length.
pub struct TimeSeries(Vec<(String, Vec<f64>)>);

/// The columns that hold a delay.
const DELAYS: [&str; 2] = ["delay_mean", "delay_last"];

impl TimeSeries {
    /// Repeats the run with a recorder, and returns its samples up to the end of the round in which it ended.
    pub fn of(registry: &Registry, setup: &Setup, outcome: &Outcome) -> Result<Self, Failure> {
        let mut run = registry.begin(setup)?;
        let round = Duration::from_micros(run.status().interval as u64);
        let rounds = outcome.at.micros().div_ceil(round.micros());
        // A sample is taken only after its instant has passed, so go one microsecond further.
        run.advance(Instant::ZERO + round * rounds + Duration::from_micros(1), u64::MAX);
        let told = |(name, column): (String, Cow<'_, [f64]>)| match name.as_str() {
            "at" => ("seconds".to_string(), column.into_owned()),
            // Convert delays to rounds if the metrics use rounds.
            delay if outcome.in_rounds && DELAYS.contains(&delay) => {
                (name, column.iter().map(|seconds| seconds / round.seconds()).collect())
            }
            _ => (name, column.into_owned()),
        };
        Ok(Self(run.series().into_iter().map(told).collect()))
    }

    /// Returns the columns in a form that serializes as a JSON object.
    pub fn by_name(self) -> ByName<Vec<f64>, String> {
        ByName(self.0)
    }

    /// Writes the series as CSV, with one row per sample. An unknown value is left empty.
    pub fn write_csv(&self, out: &mut impl Write) -> Result<(), Failure> {
        let mut rows = csv::Writer::from_writer(out);
        rows.write_record(self.0.iter().map(|(name, _)| name))?;
        let samples = self.0.first().map_or(0, |(_, column)| column.len());
        for sample in 0..samples {
            let values = self.0.iter().map(|(_, column)| column[sample]);
            rows.write_record(values.map(|value| if value.is_nan() { String::new() } else { value.to_string() }))?;
        }
        Ok(rows.flush()?)
    }
}
