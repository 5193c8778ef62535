//! Tests that real node processes behave like the original workshop's nodes, and as the simulation predicts.
//!
//! Most are ignored by default, because the nodes run by the wall clock and need an optimized build. Run them with
//! `cargo xtask test real`.

mod class;
mod cluster;
mod detection;
mod exercise;
mod foreign;
mod growth;
mod http;
mod page;
mod ports;
mod program;
mod restart;
mod same;
mod startup;
mod transit;
