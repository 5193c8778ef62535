//! The protocols: one file or folder each. [`registry`](crate::registry) has a line for each.

pub mod anti_entropy;
pub mod cassandra;
pub mod central;
pub mod consul;
pub mod dynamo;
pub mod heartbeat;
pub mod heartbeats;
pub mod mail;
#[cfg(feature = "python")]
pub mod program;
pub mod push_sum;
pub mod recorded;
pub mod redis;
pub mod replica;
pub mod riak;
pub mod rumor;
pub mod serf;
pub mod swim;

// The first release had the registry here.
pub use crate::registry::{Entry, Problems, REGISTRY, begin, check, find, prepare, trials};
