//! Redis Cluster.
//!
//! Checked against `src/config.c` of redis/redis 7.4 to 8.0 (4f8cdc2). Keys that do not affect the answer are listed
//! for Valkey and for later releases too.

use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::{Key, Product, ignored, milliseconds, own, turns};
use super::values::letters;
use crate::advise::messages::{self, CLIENTS, JOINING, NAME, OVERLOAD, SWITCH, UNRELATED, fill};
use crate::advise::parse::Format;
use crate::advise::unwrap::{Layer, Program};

pub const SIGNATURE: Signature = Signature {
    program: Program {
        name: "redis",
        images: &["redis", "redis-cluster", "redis-stack", "redis-stack-server"],
        commands: &["redis-server"],
    },
    label: "Redis",
    formats: &[Format::Lines],
    ignores_case: true,
    marks: &[
        "cluster-enabled",
        "cluster-node-timeout",
        "cluster-config-file",
        "cluster-require-full-coverage",
        "cluster-replica-*",
        "cluster-slave-*",
        "cluster-announce-*",
        "--cluster-enabled",
        "--cluster-node-timeout",
        "--cluster-replicas",
    ],
    file_marks: "appendonly appendfsync dbfilename maxmemory maxmemory-policy requirepass protected-mode replicaof",
    chart_marks: "kind=RedisCluster kind=DistributedRedisCluster REDIS_CLUSTER_CREATOR REDIS_CLUSTER_NODE_TIMEOUT
        redis_cluster_enabled redis_cluster_node_timeout redis.useAOFPersistence",
    ..Signature::BLANK
};

const KEYS: &[Key] = &[
    milliseconds("cluster-node-timeout", "node-timeout"),
    milliseconds("cluster-ping-interval", "ping-interval"),
    turns("cluster-replica-no-failover", "no-failover"),
    turns("cluster-replica-validity-factor", "replica-validity-factor"),
    turns("cluster-require-full-coverage", "require-full-coverage"),
    // Only in Valkey 9.1, but released links name it under this product.
    turns("cluster-message-gossip-perc", "ping-gossip"),
    ignored("cluster-enabled", SWITCH),
    ignored("cluster-allow-pubsubshard-when-down", CLIENTS),
    ignored("cluster-allow-reads-when-down", CLIENTS),
    ignored("cluster-databases", CLIENTS),
    ignored("cluster-preferred-endpoint-type", CLIENTS),
    ignored("cluster-announce-bus-port", NAME),
    ignored("cluster-announce-client-ipv4", NAME),
    ignored("cluster-announce-client-ipv6", NAME),
    ignored("cluster-announce-client-port", NAME),
    ignored("cluster-announce-client-tls-port", NAME),
    ignored("cluster-announce-hostname", NAME),
    ignored("cluster-announce-human-nodename", NAME),
    ignored("cluster-announce-ip", NAME),
    ignored("cluster-announce-port", NAME),
    ignored("cluster-announce-tls-port", NAME),
    ignored("cluster-config-file", NAME),
    ignored("cluster-port", NAME),
    ignored("cluster-blacklist-ttl", JOINING),
    ignored("cluster-link-sendbuf-limit", OVERLOAD),
    ignored("cluster-allow-replica-migration", UNRELATED),
    ignored("cluster-compatibility-sample-ratio", UNRELATED),
    ignored("cluster-config-save-behavior", UNRELATED),
    ignored("cluster-manual-failover-timeout", UNRELATED),
    ignored("cluster-migration-barrier", UNRELATED),
    ignored("cluster-slot-stats-enabled", UNRELATED),
];

pub const SCHEMA: Schema = Schema {
    product: Product {
        name: "redis",
        label: "Redis Cluster",
        protocol: "redis",
        section: "",
        prefix: "cluster-",
        marks: SIGNATURE.marks,
        keys: KEYS,
        // As redis-cli creates a cluster: a replica each, but never fewer than three primaries.
        own: &[own("masters", |members| (members / 2).max(members.min(3)).to_string())],
    },
    signature: &SIGNATURE,
    version: "7.0",
    measured: Some("7.0.15"),
    alias,
    rules,
};

/// Translates flags, the old `slave` spelling, and environment and Ansible variables.
pub fn alias(key: &str) -> Option<String> {
    let key = key.to_ascii_lowercase().replace("slave", "replica");
    match key.strip_prefix("redis_").or_else(|| key.strip_prefix("valkey_")) {
        Some(name) => KEYS.iter().find(|key| letters(key.name) == letters(name)).map(|key| key.name.to_string()),
        None => Some(key.trim_start_matches('-').to_string()).filter(|key| key.starts_with("cluster-")),
    }
}

fn rules(matcher: &mut Matcher) {
    match matcher.image_version() {
        Some((..7, _)) => matcher.warn(messages::OLD_VERSION, &[]),
        Some((7, Some(0))) | None => {}
        Some(_) => choose_version(matcher, "7.2", None),
    }
    if matcher.launches().next().is_none() {
        matcher.notes.push(messages::MAYBE_VALKEY);
    }
    shared_rules(matcher);
}

pub fn choose_version(matcher: &mut Matcher, version: &'static str, measured: Option<&'static str>) {
    let name = matcher.schema.product.name;
    (matcher.version, matcher.measured) = (version, measured);
    matcher.set("version", &format!("{name}-{version}"));
    matcher.keep(&format!("image={name}:{version}"));
}

/// The rules that also hold for Valkey.
pub fn shared_rules(matcher: &mut Matcher) {
    check_cluster_mode(matcher);
    let count = |value: &str| {
        let expected = fill(messages::OUT_OF_RANGE, &[&SCHEMA.product.knob("replicas").kind.to_string()]);
        SCHEMA.product.knob("replicas").parse(value).map(|_| value.to_string()).or(Err(expected))
    };
    let paths = "cluster.replicas REDIS_CLUSTER_REPLICAS VALKEY_CLUSTER_REPLICAS --cluster-replicas";
    match matcher.take(paths, "replicas", &count).filter(|replicas| replicas != "1") {
        Some(replicas) => {
            matcher.set("replicas", &replicas);
            matcher.set("masters", "0");
        }
        None => matcher.notes.push(messages::ONE_REPLICA),
    }
    matcher.ignore("cluster-slot-migration-* --cluster-yes --cluster-slave --cluster-master-id", UNRELATED);
    for variable in ["REDIS_CLUSTER_NODE_TIMEOUT", "VALKEY_CLUSTER_NODE_TIMEOUT"] {
        if matcher.find(variable).iter().any(|entry| entry.name() == variable) {
            matcher.warn(messages::IMAGE_VARIABLE, &[variable]);
        }
    }
    if lacks_file(matcher) {
        matcher.warn(messages::FILE_MISSING, &[]);
    }
}

/// Whether the cluster's settings may be in a file that the input only refers to.
fn lacks_file(matcher: &Matcher) -> bool {
    let passes_file = matcher.find("redis-server valkey-server").iter().any(|entry| entry.value.contains(".conf"));
    let has_file = matcher.has(SIGNATURE.file_marks)
        || matcher.find("cluster-*").iter().any(|entry| entry.origin.layer == Layer::File);
    let is_elsewhere = !has_file && (passes_file || matcher.refers_to_file("*additionalRedisConfig"));
    (is_elsewhere || matcher.has("include")) && !matcher.has("cluster-node-timeout")
}

fn check_cluster_mode(matcher: &mut Matcher) {
    let is_implied = matcher.launches().any(|launch| launch.by.ends_with("-cluster"))
        || matcher.has(
            "kind=RedisCluster kind=DistributedRedisCluster kind=ValkeyCluster REDIS_NODES VALKEY_NODES cluster.nodes
            --cluster=create",
        );
    let is_whole = matcher.has(SIGNATURE.file_marks) || matcher.launches().next().is_some();
    let enabled = match matcher.switch("cluster-enabled") {
        Some(enabled) => enabled,
        None if is_implied || !is_whole => true,
        None if matcher.has("cluster-*") || lacks_file(matcher) => {
            matcher.warn(messages::CLUSTER_MODE_ASSUMED, &[]);
            true
        }
        None => false,
    };
    matcher.keep(if enabled { "cluster-enabled=yes" } else { "cluster-enabled=no" });
    matcher.off = (!enabled).then(|| fill(messages::CLUSTER_MODE_OFF, &[matcher.schema.signature.label]));
}
