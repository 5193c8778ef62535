//! Grafana Mimir.
//!
//! Checked against grafana/mimir 2.x: `pkg/mimir/mimir.go` at 0079dd6 and `pkg/ingester/ingester_ring.go` at 015cdb1.
//! The Helm chart's heartbeats are from its changelog for 5.3.0.

use super::dskit::{self, RingKeys};
use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::Product;
use crate::advise::extract::{Program, Version};
use crate::advise::messages;
use crate::time::Duration;

const SIGNATURE: Signature = Signature {
    program: Program { name: "mimir", images: &["mimir", "mimir-distributed"], commands: &["mimir"] },
    label: "Mimir",
    marks: &["blocks_storage", "-blocks-storage.*", "ingester.ring", "-ingester.ring.*"],
    file_marks: "store_gateway alertmanager_storage activity_tracker ingest_storage usage_stats compactor.sharding_ring
        common.storage.backend limits.max_global_series_per_user limits.compactor_blocks_retention_period",
    chart_marks: "mimir.structuredConfig mimir.config mimir.configuration store_gateway.replicas mimir_memberlist",
    common_keys: "memberlist -memberlist.* ingester distributor querier compactor multitenancy_enabled ruler
        ruler_storage frontend_worker limits.ingestion_rate",
    live_config_source: Some("/config"),
    releases: &[(2, 17), (3, Signature::ONGOING)],
    ..Signature::BLANK
};

pub const SCHEMA: Schema = Schema {
    product: Product { name: "mimir", label: "Mimir", ..dskit::PRODUCT },
    signature: &SIGNATURE,
    version: "2.x",
    measured: None,
    alias,
    rules,
};

const REPLICATION_FACTOR: &str = "ingester.ring.replication_factor";
const RING: RingKeys = RingKeys {
    component: "ingester",
    store: "ingester.ring.kvstore.store",
    timeout: "ingester.ring.heartbeat_timeout",
    period: "ingester.ring.heartbeat_period",
    default_timeout: Duration::from_secs(60),
    default_period: Duration::from_secs(15),
    defaults_from: None,
    replication: Some((REPLICATION_FACTOR, 3)),
};

/// Translates flags and Ansible variables.
fn alias(key: &str) -> Option<String> {
    match key {
        "-ingester.ring.store" => Some(RING.store.to_string()),
        "-ingester.ring.heartbeat-timeout" => Some(RING.timeout.to_string()),
        "-ingester.ring.heartbeat-period" => Some(RING.period.to_string()),
        "-ingester.ring.replication-factor" => Some(REPLICATION_FACTOR.to_string()),
        _ => dskit::flag(key).or_else(|| key.strip_prefix("mimir_").map(String::from)),
    }
}

fn rules(matcher: &mut Matcher) {
    let is_chart = matcher.has("mimir.structuredConfig store_gateway.replicas store_gateway.zoneAwareReplication")
        || matcher.launches().any(|launch| launch.by == "mimir-distributed");
    let mut ring = RING;
    // `mimir.config` replaces the chart's own file.
    if is_chart && !matcher.has("mimir.config") {
        let chart = matcher.chart_version();
        // Chart 5.3 came with Mimir 2.12.
        let is_old = chart.map_or_else(
            || matcher.pinned_version().is_some_and(|version| version.is_before(Version::new(2, 12))),
            |chart| chart.is_before(Version::new(5, 3)),
        );
        if !is_old {
            (ring.default_timeout, ring.default_period) = (Duration::from_secs(600), Duration::from_secs(120));
            ring.defaults_from = Some(messages::SET_BY_CHART);
        }
        matcher.imply("compression_enabled", "false", messages::SET_BY_CHART);
        if chart.is_none() && !(matcher.has(RING.timeout) && matcher.has(RING.period)) {
            matcher.warn(messages::MIMIR_CHART, &[]);
        }
    }
    if matcher.has("ingester.lifecycler auth_enabled") && matcher.has("blocks_storage") {
        matcher.warn(messages::LOOKS_LIKE, &["Cortex", "Mimir"]);
    }
    if matcher.switch("ingest_storage.enabled -ingest-storage.enabled") == Some(true) {
        ring.replication = None;
        matcher.keep("ingest_storage.enabled=true");
    }
    dskit::apply(matcher, &ring);
}
