//! Valkey, which reads Redis's configuration.
//!
//! Checked against `src/config.c` of valkey-io/valkey 9.2.2 (c9494773).

use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::{Product, built_in};
use super::redis;
use crate::advise::extract::{Program, Version};
use crate::advise::messages;

const SIGNATURE: Signature = Signature {
    program: Program {
        name: "valkey",
        images: &["valkey", "valkey-cluster", "valkey-bundle"],
        commands: &["valkey-server", "valkey-cli --cluster"],
    },
    label: "Valkey",
    marks: &[
        "cluster-message-gossip-perc",
        "cluster-blacklist-ttl",
        "cluster-databases",
        "cluster-announce-client-*",
        "cluster-replica-priority",
        "cluster-replica-no-failover=if-empty",
    ],
    file_marks: "primaryauth primaryuser dual-channel-replication-enabled extended-redis-compatibility
        cluster-manual-failover-timeout",
    chart_marks: "kind=ValkeyCluster VALKEY_NODES VALKEY_CLUSTER_* valkey_cluster_*",
    fork_of: Some("redis"),
    since: &[("cluster-message-gossip-perc", Version::new(9, 1))],
    live_config_source: Some("valkey-cli config get 'cluster-*'"),
    releases: &[(7, 2), (8, 1), (9, Signature::ONGOING)],
    ..redis::SIGNATURE
};

pub const SCHEMA: Schema = Schema {
    product: Product {
        name: "valkey",
        label: "Valkey",
        built_in: &[redis::SCHEMA.product.built_in[0], built_in("version", |_| "valkey-9.1".into())],
        ..redis::SCHEMA.product
    },
    signature: &SIGNATURE,
    version: "9.1",
    measured: Some("9.1.0"),
    alias: redis::alias,
    rules,
};

fn rules(matcher: &mut Matcher) {
    let version = matcher.pinned_version().map(|version| (version.major, version.minor));
    match version {
        Some((..9, _)) => redis::choose_version(matcher, "8.1", None),
        Some((9, Some(0))) => redis::choose_version(matcher, "9.0", Some("9.0.3")),
        _ => {}
    }
    if matches!(version, Some((..8, _) | (8, Some(0)))) {
        matcher.warn(messages::OLD_VERSION, &[]);
    }
    redis::shared_rules(matcher);
}
