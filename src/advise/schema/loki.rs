//! Grafana Loki.
//!
//! Checked against grafana/loki 3.8 (65e30f8): `pkg/loki/loki.go`, `pkg/loki/config_wrapper.go` and `pkg/util/ring/`.

use super::dskit::{self, RingKeys};
use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::Product;
use crate::advise::extract::{Program, Tool};
use crate::advise::messages::{self, fill};
use crate::time::Duration;

const SIGNATURE: Signature = Signature {
    program: Program {
        name: "loki",
        images: &["loki", "loki-distributed", "loki-simple-scalable", "grafana-loki"],
        commands: &["loki", "loki-linux-amd64"],
    },
    label: "Loki",
    marks: &["schema_config", "limits_config", "common.ring", "-common.storage.ring.*"],
    file_marks: "storage_config chunk_store_config common.path_prefix common.compactor_address pattern_ingester
        index_gateway ingester.chunk_idle_period",
    chart_marks: "loki.structuredConfig loki.schemaConfig loki.commonConfig loki.memberlistConfig loki.auth_enabled
        loki.extraMemberlistConfig loki.storage.type loki.useTestSchema kind=LokiStack loki_memberlist
        loki_schema_config loki_common",
    common_keys:
        "memberlist -memberlist.* ingester.lifecycler ingester distributor querier compactor auth_enabled ruler
        ruler_storage frontend_worker",
    live_config_source: Some("/config"),
    releases: &[(0, 4), (1, 6), (2, 9), (3, Signature::ONGOING)],
    ..Signature::BLANK
};

pub const SCHEMA: Schema = Schema {
    product: Product { name: "loki", label: "Loki", ..dskit::PRODUCT },
    signature: &SIGNATURE,
    version: "3.8",
    measured: None,
    alias,
    rules,
};

/// Prefixes of flags, Helm values and Ansible variables, each with the key path that replaces it.
const ALIASES: [(&str, &str); 11] = [
    ("memberlistConfig.", "memberlist."),
    ("extraMemberlistConfig.", "memberlist."),
    ("commonConfig.", "common."),
    ("loki_memberlist_config.", "memberlist."),
    ("loki_", ""),
    ("-common.storage.ring.store", "common.ring.kvstore.store"),
    ("-common.storage.ring.heartbeat-", "common.ring.heartbeat_"),
    ("-ring.store", "ingester.lifecycler.ring.kvstore.store"),
    ("-ring.heartbeat-timeout", "ingester.lifecycler.ring.heartbeat_timeout"),
    ("-distributor.replication-factor", "ingester.lifecycler.ring.replication_factor"),
    ("-ingester.heartbeat-period", "ingester.lifecycler.heartbeat_period"),
];

/// The keys that make `common.ring` differ from its default (`applyInstanceConfigs`).
const COMMON_RING: &str = "common.ring.* common.instance_addr common.instance_interface_names";

fn alias(key: &str) -> Option<String> {
    dskit::flag(key)
        .or_else(|| ALIASES.iter().find_map(|(from, to)| key.strip_prefix(from).map(|rest| [to, rest].concat())))
}

fn rules(matcher: &mut Matcher) {
    let ring = RingKeys {
        component: "ingester",
        store: "common.ring.kvstore.store ingester.lifecycler.ring.kvstore.store",
        timeout: "common.ring.heartbeat_timeout ingester.lifecycler.ring.heartbeat_timeout",
        period: "common.ring.heartbeat_period ingester.lifecycler.heartbeat_period",
        default_timeout: Duration::from_secs(60),
        // A common ring also passes its defaults on to the ingesters (`applyConfigToRings`).
        default_period: Duration::from_secs(if matcher.has(COMMON_RING) { 15 } else { 5 }),
        defaults_from: None,
        replication: Some(("common.replication_factor ingester.lifecycler.ring.replication_factor", 3)),
    };
    dskit::apply(matcher, &ring);
    if matcher.off.is_none() && !matcher.has(ring.store) {
        check_default_store(matcher, dskit::last(ring.store));
    }
    let replicas = matcher.find("singleBinary.replicas");
    if matcher.has("deploymentMode=SingleBinary") && replicas.iter().all(|count| count.value == "1") {
        matcher.warn(messages::SINGLE_REPLICA, &[]);
    }
}

/// Follows `applyDynamicRingConfigs`: the store is Consul, unless there are members to join and no common ring.
fn check_default_store(matcher: &mut Matcher, store: &str) {
    // This chart and the operator set the ring's store themselves.
    if matcher.has_chart("loki-distributed") || matcher.has("kind=LokiStack") {
        return;
    }
    let is_values = matcher.is_for(Tool::Helm) && !matcher.has("kind=ConfigMap");
    if matcher.is_for(Tool::Ansible) && matcher.has("loki_*") && !matcher.has("loki_common") {
        matcher.turn_off_by_default(messages::LOKI_ROLE.to_string(), &format!("{store}=inmemory"));
    } else if matcher.has(COMMON_RING) {
        let cause = ["common.ring", "common.instance_addr"].into_iter().find(|key| matcher.has(key));
        let why = fill(messages::LOKI_COMMON_RING, &[cause.unwrap_or("common.instance_interface_names")]);
        let is_chart_unknown = is_values && !matcher.has_chart("loki") && !matcher.has("commonConfig");
        if is_chart_unknown || matcher.reading.remarks.iter().any(|remark| remark == messages::FILE_MISSING) {
            matcher.warn(messages::UNLESS_ELSEWHERE, &[&why]);
        } else {
            matcher.turn_off_by_default(why, &format!("{store}=consul"));
        }
    } else if !matcher.has("memberlist.join_members")
        && !is_values
        && (matcher.has("schema_config limits_config") || matcher.launches().any(|launch| launch.by == "loki"))
    {
        matcher.warn(messages::MEMBERLIST_ASSUMED, &[]);
    }
}
