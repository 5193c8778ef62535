//! Follows one question over time. Start with [`question`], which the other modules serve.

mod accusers;
mod awareness;
pub(super) mod gains;
mod incumbents;
pub(super) mod introductions;
pub(super) mod question;
mod record;
pub(super) mod replayed;
mod round_errors;
mod staged_join;
mod steps;
mod stopwatch;
mod tracker;
