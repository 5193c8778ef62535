//! Tracing, monitoring and checking a run.

mod audit;
pub(crate) mod exchanges;
mod following;
pub(crate) mod monitor;
pub(super) mod tracing;
