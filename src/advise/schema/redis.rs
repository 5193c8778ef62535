//! Redis Cluster.
//!
//! Checked against `src/config.c` of redis/redis 8.12.2 (048c952b). Keys that do not affect the answer are listed for
//! Valkey too. The images' own settings are from `entrypoint.sh` of OT-CONTAINER-KIT/redis
//! and `redis-cluster.tmpl` of Grokzen/docker-redis-cluster.

mod replicas;
mod syntax;

pub use replicas::{REPLICAS_FLAG, size_problem};

use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::{Key, Product, built_in, ignored, milliseconds, sets};
use super::values::{boolean, letters};
use crate::advise::extract::{Layer, Program, Version};
use crate::advise::messages::{self, CLIENTS, JOINING, NAME, OVERLOAD, SECRET, SWITCH, UNRELATED, fill};
use crate::advise::parse::{Format, UNRESOLVED};
use crate::text::escape_controls;

const OPSTREE: &str = "opstree/redis";
/// The script that created clusters before Redis 5.
const TRIB: &str = "redis-trib.rb create";
const GROKZEN: &str = "grokzen/redis-cluster";
/// The maximum number of missing files that a warning names.
const MAX_MISSING: usize = 12;

pub const SIGNATURE: Signature = Signature {
    program: Program {
        name: "redis",
        images: &[OPSTREE, GROKZEN, "redis", "redis-cluster", "redis-stack", "redis-stack-server"],
        commands: &["redis-server", TRIB],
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
        "--cluster=create",
    ],
    file_marks: "appendonly appendfsync dbfilename maxmemory maxmemory-policy requirepass protected-mode replicaof",
    chart_marks: "kind=RedisCluster kind=DistributedRedisCluster REDIS_CLUSTER_CREATOR REDIS_CLUSTER_NODE_TIMEOUT
        redis_cluster_enabled redis_cluster_node_timeout redis.useAOFPersistence redisCluster.clusterSize
        redisCluster.leader redisCluster.follower",
    since: &[("cluster-message-gossip-perc", Version::NEVER)],
    variables: &["REDIS_CLUSTER_REPLICAS", "VALKEY_CLUSTER_REPLICAS"],
    live_config_source: Some("redis-cli config get 'cluster-*'"),
    releases: &[(2, 8), (3, 2), (4, 0), (5, 0), (6, 2), (7, 4), (8, Signature::ONGOING)],
    ..Signature::BLANK
};

const KEYS: &[Key] = &[
    milliseconds("cluster-node-timeout", "node-timeout"),
    milliseconds("cluster-ping-interval", "ping-interval"),
    sets("cluster-replica-no-failover", "no-failover"),
    sets("cluster-replica-validity-factor", "replica-validity-factor"),
    sets("cluster-require-full-coverage", "require-full-coverage"),
    // Only Valkey 9.1 has this key, but URLs shared by earlier releases list it under Redis.
    sets("cluster-message-gossip-perc", "ping-gossip"),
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
    ignored("cluster-bus-port-protected-mode", SECRET),
    ignored("cluster-blacklist-ttl", JOINING),
    ignored("cluster-link-sendbuf-limit", OVERLOAD),
    ignored("cluster-allow-replica-migration", UNRELATED),
    ignored("cluster-compatibility-sample-ratio", UNRELATED),
    ignored("cluster-config-save-behavior", UNRELATED),
    ignored("cluster-manual-failover-timeout", UNRELATED),
    ignored("cluster-migration-barrier", UNRELATED),
    ignored("cluster-replica-priority", UNRELATED),
    ignored("cluster-slot-stats-enabled", UNRELATED),
];

pub const SCHEMA: Schema = Schema {
    product: Product {
        name: "redis",
        label: "Redis Cluster",
        protocol: "redis",
        section: "",
        prefix: "cluster-",
        keys: KEYS,
        // One replica per primary, but at least three primaries, as redis-cli requires.
        built_in: &[built_in("masters", |members| (members / 2).max(members.min(3)).to_string())],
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
    match matcher.pinned_version() {
        Some(Version { major: ..7, .. }) => matcher.warn(messages::OLD_VERSION, &[]),
        Some(Version { major: 7, minor: Some(0), .. }) | None => {}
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
    matcher.keep_version();
}

/// Applies the rules that Redis and Valkey share.
pub fn shared_rules(matcher: &mut Matcher) {
    check_cluster_mode(matcher);
    apply_image(matcher);
    replicas::apply(matcher);
    matcher.ignore(
        "cluster-slot-migration-* --cluster-yes --cluster-slave --cluster-master-id --cluster-use-empty-masters",
        UNRELATED,
    );
    if lacks_file(matcher) {
        matcher.warn(messages::FILE_MISSING, &[]);
    }
    let missing = &matcher.input.missing_includes;
    if !missing.is_empty() {
        let mut paths: Vec<_> = missing.iter().map(|path| escape_controls(&path.replace(UNRESOLVED, "…"))).collect();
        paths.sort();
        paths.dedup();
        matcher.warn(messages::INCLUDE_MISSING, &[&messages::list(&paths, MAX_MISSING)]);
    }
    syntax::check(matcher);
}

/// Assumes the settings that a known image's startup script writes.
fn apply_image(matcher: &mut Matcher) {
    let runs = |image| matcher.launches().any(|launch| launch.by == image);
    let names_opstree = matcher
        .has("spec.kubernetesConfig redisCluster.clusterSize redisCluster.leader redisCluster.follower")
        || matcher.has("apiVersion=redis.redis.opstreelabs.in/v1beta1 apiVersion=redis.redis.opstreelabs.in/v1beta2")
        || matcher.has("RedisCluster:spec.clusterSize")
        || matcher.has_chart("redis-cluster")
            && matcher.words().any(|word| word.contains("ot-container-kit") || word.starts_with("ot-helm"));
    let names_image = matcher.has("*kubernetesConfig.image redisCluster.image");
    let image = if runs(OPSTREE) || names_opstree && !names_image {
        OPSTREE
    } else if runs(GROKZEN) {
        GROKZEN
    } else {
        if names_opstree && !matcher.has("cluster-node-timeout") {
            matcher.warn(messages::OTHER_IMAGE, &[OPSTREE]);
        }
        return;
    };
    let why = fill(messages::SET_BY_IMAGE, &[image]);
    matcher.imply("cluster-node-timeout", "5000", &why);
    if image == OPSTREE {
        matcher.imply("cluster-require-full-coverage", "no", &why);
    }
}

/// Whether the cluster's settings may be in a file that the input only refers to.
fn lacks_file(matcher: &Matcher) -> bool {
    let passes_file = matcher.find("redis-server valkey-server").iter().any(|entry| entry.value.contains(".conf"));
    let has_file = matcher.has(SIGNATURE.file_marks)
        || matcher.find("cluster-*").iter().any(|entry| entry.origin.layer == Layer::File);
    let is_elsewhere = !has_file && (passes_file || matcher.refers_to_file("*additionalRedisConfig"));
    is_elsewhere && !matcher.has("cluster-node-timeout") || !has_file && matcher.lacks_mount()
}

fn check_cluster_mode(matcher: &mut Matcher) {
    let is_implied = matcher.launches().any(|launch| launch.by.ends_with("-cluster") || launch.by == TRIB)
        || matcher.has(
            "kind=RedisCluster kind=DistributedRedisCluster kind=ValkeyCluster REDIS_NODES VALKEY_NODES cluster.nodes
            --cluster=create SETUP_MODE=cluster redisCluster",
        );
    let is_whole = matcher.has(SIGNATURE.file_marks) || matcher.launches().next().is_some();
    let lacks_include = !matcher.input.missing_includes.is_empty();
    let enabled = match matcher.switch("cluster-enabled") {
        Some(enabled) => enabled,
        None if is_implied || !is_whole => true,
        // A line mentions the key but was not understood. That line gets its own warning.
        None if matcher.mentions("cluster-enabled") => true,
        None if matcher.has("cluster-*") || lacks_file(matcher) || lacks_include || matcher.is_incomplete() => {
            matcher.warn(messages::CLUSTER_MODE_ASSUMED, &[]);
            true
        }
        None => false,
    };
    matcher.keep(if enabled { "cluster-enabled=yes" } else { "cluster-enabled=no" });
    if !enabled {
        matcher.off = Some(fill(messages::CLUSTER_MODE_OFF, &[matcher.schema.signature.label]));
    }
    matcher.use_switch("cluster-enabled", |value| boolean(value) == Some(true));
    matcher.require("cluster-enabled", "yes", is_implied || matcher.switch("cluster-enabled").is_some());
}
