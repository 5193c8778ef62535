//! Apache Cassandra.
//!
//! Checked against public copies, from the 3.x to 5.0 lines, of apache/cassandra's `config/DatabaseDescriptor.java`,
//! `config/CassandraRelevantProperties.java`, `config/YamlConfigurationLoader.java` and `gms/FailureDetector.java`.

use super::identify::{Overrides, Signature};
use super::matcher::{Dependency, Matcher, Schema};
use super::product::{Product, ignored, milliseconds, sets};
use crate::advise::extract::{Program, Version};
use crate::advise::messages::{self, HEAVY_LOSS, JOINING, NAME, UNRELATED, fill};

const SIGNATURE: Signature = Signature {
    program: Program {
        name: "cassandra",
        images: &["cassandra", "cass-management-api", "k8ssandra"],
        commands: &["cassandra"],
    },
    label: "Cassandra",
    marks: &["phi_convict_threshold", "seed_provider", "endpoint_snitch", "-Dcassandra.*"],
    file_marks: "num_tokens commitlog_sync commitlog_directory native_transport_port hinted_handoff_enabled",
    chart_marks: "kind=CassandraDatacenter kind=K8ssandraCluster kind=CassandraCluster cluster.numTokens
        cluster.seedCount cluster.endpointSnitch CASSANDRA_CFG_* CASSANDRA_SEEDS CASSANDRA_NUM_TOKENS
        CASSANDRA_ENDPOINT_SNITCH CASSANDRA_PHI_CONVICT_THRESHOLD cassandra_phi_convict_threshold cassandra_num_tokens
        cassandra_seeds",
    common_keys: "cluster_name listen_address rpc_address storage_port partitioner",
    overrides: Some(Overrides {
        prefix: "-Dcassandra.settings.",
        switch: "-Dcassandra.config.allow_system_properties",
        since: Version::new(4, 1),
    }),
    variables: &["CASSANDRA_CFG_", "CASSANDRA_NUM_TOKENS", "cassandra_ring_delay_ms"],
    releases: &[(1, 2), (2, 2), (3, 11), (4, 1), (5, Signature::ONGOING), (6, Signature::ONGOING)],
    ..Signature::BLANK
};

const INITIAL_VALUE: &str = "-Dcassandra.fd_initial_value_ms";
const MAX_INTERVAL: &str = "-Dcassandra.fd_max_interval_ms";
const RING_DELAY: &str = "-Dcassandra.ring_delay_ms";

/// The blocks of named JVM options: K8ssandra's, then those of cass-operator and CassKop for 3.11 and for later
/// versions. Of the modeled options, only the ring delay has a name there (datastax/cass-config-definitions).
const JVM_BLOCKS: [&str; 3] = ["jvmOptions", "jvm-options", "jvm-server-options"];

/// A range of releases with the same gossip behavior.
struct Releases {
    first: Version,
    label: &'static str,
    /// The value of the protocol's `version` setting.
    model: &'static str,
    measured: Option<&'static str>,
}

/// The modeled releases, oldest first. Nodes send their whole state since 4.0.16, 4.1.8 and 5.0.3. In 5.0.0 to 5.0.6,
/// the failure detector has no default upper limit on heartbeat intervals.
static RELEASES: [Releases; 7] = [
    Releases { first: Version::exact(4, 0, 0), label: "4.0.0–4.0.15", model: "4.1.7", measured: None },
    Releases { first: Version::exact(4, 0, 16), label: "4.0", model: "4.1.10", measured: None },
    Releases { first: Version::exact(4, 1, 0), label: "4.1.0–4.1.7", model: "4.1.7", measured: None },
    Releases { first: Version::exact(4, 1, 8), label: "4.1", model: "4.1.10", measured: None },
    Releases { first: Version::exact(5, 0, 0), label: "5.0.0–5.0.2", model: "5.0.2", measured: Some("5.0.2") },
    Releases { first: Version::exact(5, 0, 3), label: "5.0.3–5.0.6", model: "5.0.6", measured: None },
    Releases { first: Version::exact(5, 0, 7), label: "5.0", model: "5.0.9", measured: Some("5.0.9") },
];

pub const SCHEMA: Schema = Schema {
    product: Product {
        name: "cassandra",
        label: "Cassandra",
        protocol: "cassandra",
        section: "",
        prefix: "",
        keys: &[
            sets("num_tokens", "num-tokens"),
            sets("phi_convict_threshold", "phi-convict-threshold"),
            milliseconds(INITIAL_VALUE, "fd-initial-value"),
            milliseconds(MAX_INTERVAL, "fd-max-interval"),
            milliseconds("-Dcassandra.max_local_pause_in_ms", "max-local-pause"),
            milliseconds(RING_DELAY, "ring-delay"),
            milliseconds("-Dcassandra.shutdown_announce_in_ms", "shutdown-announce"),
            ignored("-Dcassandra.skip_wait_for_gossip_to_settle", JOINING),
            ignored("auto_bootstrap", JOINING),
            ignored("initial_token", JOINING),
            ignored("broadcast_address", NAME),
            ignored("cluster_name", NAME),
            ignored("endpoint_snitch", NAME),
            ignored("listen_address", NAME),
            ignored("listen_interface", NAME),
            ignored("seeds", NAME),
            ignored("ssl_storage_port", NAME),
            ignored("storage_port", NAME),
            ignored("internode_compression", UNRELATED),
            ignored("internode_tcp_connect_timeout", HEAVY_LOSS),
            ignored("internode_tcp_connect_timeout_in_ms", HEAVY_LOSS),
            ignored("internode_tcp_user_timeout", HEAVY_LOSS),
            ignored("internode_tcp_user_timeout_in_ms", HEAVY_LOSS),
        ],
        built_in: &[],
    },
    signature: &SIGNATURE,
    version: "5.0.9",
    measured: Some("5.0.9"),
    alias,
    rules,
};

/// Translates the variables of Bitnami's and Docker's images, Ansible variables, Helm values and operators' options.
fn alias(key: &str) -> Option<String> {
    let block = key.strip_suffix(".cassandra_ring_delay_ms").and_then(|path| path.rsplit('.').next());
    match key {
        _ if block.is_some_and(|block| JVM_BLOCKS.contains(&block)) => Some(RING_DELAY.to_string()),
        "cluster.numTokens" => Some("num_tokens".to_string()),
        "seed_provider.parameters.seeds" => Some("seeds".to_string()),
        _ => {
            let prefixes = ["CASSANDRA_CFG_YAML_", "CASSANDRA_", "cassandra_"];
            prefixes.iter().find_map(|prefix| key.strip_prefix(prefix)).map(str::to_ascii_lowercase)
        }
    }
}

fn rules(matcher: &mut Matcher) {
    // Compare the exact name, because other properties start with `-Dcassandra.config`.
    let names_file = matcher.find("-Dcassandra.config").iter().any(|flag| flag.name() == "-Dcassandra.config");
    matcher.expect_file(if names_file { "-Dcassandra.config" } else { "spec.configSecret" });
    assume_tokens(matcher);
    if matcher.has("api_port api_address") {
        matcher.warn(messages::LOOKS_LIKE, &["ScyllaDB", "Cassandra"]);
    }
    let model = choose_version(matcher);
    match (model, matcher.settings.get(MAX_INTERVAL).map(|limit| limit.parse::<u64>())) {
        (Some("5.0.2" | "5.0.6"), None) => {
            matcher.depend(Dependency::new(MAX_INTERVAL, "∞", false).because(messages::NO_MAX_INTERVAL));
        }
        // The bug (CASSANDRA-21025) affects only the default limit, and the model cannot tell that from an explicit
        // 2,000 ms. Use the 4.1 model, which is the same without the bug.
        (Some("5.0.2"), Some(Ok(2_000))) => matcher.set("version", "4.1.7"),
        (Some("5.0.6"), Some(Ok(2_000))) => matcher.set("version", "4.1.10"),
        // `ArrivalWindow.getMaxInterval` defaults to the initial value.
        _ => {
            if let Some(initial) = matcher.settings.get(INITIAL_VALUE).cloned() {
                matcher.imply(MAX_INTERVAL, &initial, &fill(messages::FOLLOWS, &[INITIAL_VALUE]));
            }
        }
    }
}

/// Sets the `version` setting and returns it, if the input pins a version. A tag such as `5.0` means its newest
/// release.
fn choose_version(matcher: &mut Matcher) -> Option<&'static str> {
    let pinned = matcher.pinned_version()?;
    let releases = RELEASES.iter().rfind(|releases| !pinned.is_before(releases.first)).unwrap_or(&RELEASES[0]);
    (matcher.version, matcher.measured) = (releases.label, releases.measured);
    matcher.set("version", releases.model);
    matcher.keep_version();
    Some(releases.model)
}

/// Assumes a value for an unset `num_tokens`. Cassandra defaults to 1, but its stock file sets 16, or 256 before 4.0.
fn assume_tokens(matcher: &mut Matcher) {
    if matcher.has("num_tokens") {
        return;
    }
    // Cassandra requires these keys, so an input with all of them is probably a whole file, not an excerpt.
    if ["commitlog_sync", "partitioner", "seed_provider"].iter().all(|key| matcher.has(key)) {
        matcher.imply("num_tokens", "1", messages::NO_TOKENS);
    } else if matcher.pinned_version().is_some_and(|version| version.is_before(Version::new(4, 0))) {
        matcher.imply("num_tokens", "256", messages::SHIPPED);
    }
}
