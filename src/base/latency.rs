//! The distributions of a link's latency, and how they are written.

use crate::time::{Duration, parse_duration};
use std::fmt;

/// The distribution of one-way message latency.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Latency {
    /// Always the same: `20ms`.
    Constant(Duration),
    /// Uniform between two bounds, both included: `10ms..100ms`.
    Uniform(Duration, Duration),
    /// Exponential with this mean: `exp(20ms)`.
    Exponential(Duration),
    /// Log-normal with this median and the standard deviation of its logarithm: `lognormal(20ms,0.5)`.
    LogNormal(Duration, f64),
}

impl Latency {
    /// Returns the largest duration among the distribution's parameters.
    pub(super) fn bound(self) -> Duration {
        match self {
            Latency::Constant(d) | Latency::Exponential(d) | Latency::LogNormal(d, _) => d,
            Latency::Uniform(_, high) => high,
        }
    }

    /// Returns the mean latency in seconds.
    pub fn mean_seconds(self) -> f64 {
        match self {
            Latency::Constant(d) | Latency::Exponential(d) => d.seconds(),
            Latency::Uniform(low, high) => (low.seconds() + high.seconds()) / 2.0,
            Latency::LogNormal(median, sigma) => median.seconds() * crate::dice::exp(sigma * sigma / 2.0),
        }
    }
}

impl fmt::Display for Latency {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Latency::Constant(d) => write!(f, "{d}"),
            Latency::Uniform(low, high) => write!(f, "{low}..{high}"),
            Latency::Exponential(mean) => write!(f, "exp({mean})"),
            Latency::LogNormal(median, sigma) => write!(f, "lognormal({median},{sigma})"),
        }
    }
}

/// Parses a [`Latency`], such as `20ms` or `exp(20ms)`.
pub fn parse_latency(text: &str) -> Option<Latency> {
    let call = |name: &str| text.strip_prefix(name)?.strip_prefix('(')?.strip_suffix(')');
    if let Some(mean) = call("exp") {
        return parse_duration(mean.trim()).map(Latency::Exponential);
    }
    if let Some(arguments) = call("lognormal") {
        let (median, sigma) = arguments.split_once(',')?;
        let sigma: f64 = sigma.trim().parse().ok().filter(|s| (0.0..=4.0).contains(s))?;
        return parse_duration(median.trim()).map(|median| Latency::LogNormal(median, sigma));
    }
    if let Some((low, high)) = text.split_once("..") {
        let (low, high) = (parse_duration(low.trim())?, parse_duration(high.trim())?);
        return (low <= high).then_some(Latency::Uniform(low, high));
    }
    parse_duration(text).map(Latency::Constant)
}
