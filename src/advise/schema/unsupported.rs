//! Programs whose configuration resembles a supported product's. They are recognized so as not to be mistaken for it.

use super::identify::Signature;
use crate::advise::extract::Program;
use crate::advise::messages::{NO_GOSSIP, ONLY_SIMULATED, SCYLLA, UNSUPPORTED};
use crate::advise::parse::Format;

pub const SIGNATURES: &[Signature] = &[
    Signature {
        program: Program {
            name: "scylla",
            images: &["scylla", "scylla-enterprise", "scylladb"],
            commands: &["scylla"],
        },
        label: "ScyllaDB",
        marks: &[
            "failure_detector_timeout_in_ms",
            "murmur3_partitioner_ignore_msb_bits",
            "api_ui_dir",
            "api_doc_dir",
            "native_shard_aware_transport_port",
            "consistent_cluster_management",
            "developer_mode",
            "kind=ScyllaCluster",
        ],
        fork_of: Some("cassandra"),
        unsupported: Some(SCYLLA),
        ..Signature::BLANK
    },
    Signature {
        program: Program { name: "vault", images: &["vault", "vault-enterprise"], commands: &["vault server"] },
        label: "Vault",
        marks: &[
            "listener.tcp",
            "storage.raft",
            "storage.consul",
            "storage.file",
            "backend.consul",
            "disable_mlock",
            "api_addr",
            "server.ha.enabled",
            "server.standalone",
            "VAULT_LOCAL_CONFIG",
        ],
        unsupported: Some(NO_GOSSIP),
        ..Signature::BLANK
    },
    Signature {
        program: Program {
            name: "sentinel",
            images: &["redis-sentinel", "valkey-sentinel"],
            commands: &["redis-sentinel", "valkey-sentinel", "sentinel monitor"],
        },
        label: "Redis Sentinel",
        marks: &["--sentinel"],
        fork_of: Some("redis"),
        never_has: "cluster-enabled=yes --cluster-enabled=yes --cluster=create --cluster-replicas
            REDIS_CLUSTER_ENABLED=yes REDIS_CLUSTER_CREATOR kind=RedisCluster",
        unsupported: Some(NO_GOSSIP),
        ..Signature::BLANK
    },
    Signature {
        program: Program { name: "keydb", images: &["keydb"], commands: &["keydb-server"] },
        label: "KeyDB",
        marks: &["server-threads", "active-replica"],
        fork_of: Some("redis"),
        unsupported: Some(UNSUPPORTED),
        ..Signature::BLANK
    },
    Signature {
        program: Program { name: "cortex", images: &["cortex"], commands: &["cortex"] },
        label: "Cortex",
        marks: &["storage.engine=blocks", "storage.engine=chunks"],
        fork_of: Some("mimir"),
        unsupported: Some(UNSUPPORTED),
        ..Signature::BLANK
    },
    Signature {
        program: Program { name: "pyroscope", images: &["pyroscope"], commands: &["pyroscope"] },
        label: "Pyroscope",
        marks: &["pyroscopedb", "pyroscope.structuredConfig"],
        unsupported: Some(UNSUPPORTED),
        ..Signature::BLANK
    },
    Signature {
        program: Program { name: "alloy", images: &["alloy"], commands: &["alloy run"] },
        label: "Grafana Alloy",
        marks: &["--cluster.join-addresses"],
        unsupported: Some(UNSUPPORTED),
        ..Signature::BLANK
    },
    Signature {
        program: Program { name: "riak-kv", images: &[], commands: &[] },
        label: "Riak",
        // The `key = value` lines of riak.conf are read as one of these, depending on their spaces.
        formats: &[Format::Hcl, Format::Lines],
        file_marks: "nodename=riak ring_size riak_control listener.protobuf anti_entropy storage_backend=bitcask",
        unsupported: Some(ONLY_SIMULATED),
        ..Signature::BLANK
    },
];
