//! Real processes: that they do what the workshop's do, and what the simulation says.

mod class;
mod cluster;
mod detection;
mod exercise;
mod program;
mod same;
