//! What every other folder builds on: time, random numbers, ids, settings and the network graph.
//!
//! The crate exports these modules at its root, as in `gossip_workshop::time`.

pub mod belief;
pub mod dice;
pub mod fingerprint;
pub mod ids;
pub mod knob;
pub mod latency;
pub mod settings;
pub mod text;
pub mod time;
pub mod topology;
