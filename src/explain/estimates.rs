//! How close the nodes of an averaging protocol are to the true average.

use crate::sim::query::{Truth, World};
use serde::Serialize;

/// Every node's estimate of the average. It is empty unless the protocol computes one.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Estimates {
    /// Each node's estimate; NaN for a node that is down.
    #[serde(skip)]
    pub estimates: Vec<f64>,
    /// The average of all nodes' inputs, including those of crashed nodes.
    pub true_value: Option<f64>,
    /// The largest error of a running node, as a percentage of the true value.
    pub error: Option<f64>,
}

impl Estimates {
    pub(crate) fn of(world: &dyn World) -> Self {
        let (mut estimates, mut sum) = (Vec::new(), 0.0);
        for node in world.nodes() {
            let Some(estimate) = world.estimate(node) else { return Self::default() };
            estimates.push(if world.truth(node) == Truth::Crashed { f64::NAN } else { estimate.value });
            sum += estimate.input;
        }
        let average = sum / estimates.len() as f64;
        let errors = estimates.iter().map(|estimate| 100.0 * ((estimate - average) / average).abs());
        let error = errors.filter(|error| error.is_finite()).reduce(f64::max);
        Self { estimates, true_value: Some(average), error }
    }
}
