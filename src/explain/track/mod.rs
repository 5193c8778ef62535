//! Follows questions and [`outages`] over time. Start with [`question`], which the other modules serve.

mod accusers;
mod awareness;
mod downtime;
pub(super) mod gains;
pub(super) mod introductions;
pub(super) mod outages;
pub(super) mod question;
mod record;
pub(super) mod replayed;
mod round_errors;
mod staged_join;
mod steps;
mod stopwatch;
mod tracker;
