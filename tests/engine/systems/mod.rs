//! Checks the models of real systems against those systems' source code, papers and measurements.

mod cassandra;
mod cassandra_data;
mod cassandra_joins;
mod cassandra_real;
mod cluster;
mod consul;
mod consul_real;
#[cfg(feature = "cli")]
mod corrected;
mod dynamo;
mod heartbeat;
mod heartbeats;
mod memberlist_real;
mod redis;
mod redis_large;
mod rejoin;
mod riak;
mod riak_requests;
mod serf;
mod serf_real;
mod store_faults;
mod store_switches;
mod storm;
mod swim;
mod valkey;
