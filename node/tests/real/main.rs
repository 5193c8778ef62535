//! Tests that real node processes behave like the original workshop's nodes, and as the simulation predicts.

mod class;
mod cluster;
mod detection;
mod exercise;
mod foreign;
mod growth;
mod http;
mod ports;
mod program;
mod restart;
mod same;
mod startup;
