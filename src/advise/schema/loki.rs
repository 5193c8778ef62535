//! Grafana Loki.
//!
//! Checked against grafana/loki 3.8 (65e30f8): `pkg/loki/loki.go`, `pkg/loki/config_wrapper.go` and `pkg/util/ring/`.

use super::dskit::{self, RingKeys};
use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::Product;
use crate::advise::messages;
use crate::advise::unwrap::Program;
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
        loki_schema_config",
    common_keys:
        "memberlist -memberlist.* ingester.lifecycler ingester distributor querier compactor auth_enabled ruler
        ruler_storage frontend_worker",
    ..Signature::BLANK
};

pub const SCHEMA: Schema = Schema {
    product: Product { name: "loki", label: "Loki", marks: SIGNATURE.marks, ..dskit::PRODUCT },
    signature: &SIGNATURE,
    version: "3.8",
    measured: None,
    alias,
    rules,
};

/// The beginnings of flags, Helm values and Ansible variables, and what they stand for.
const ALIASES: [(&str, &str); 10] = [
    ("memberlistConfig.", "memberlist."),
    ("extraMemberlistConfig.", "memberlist."),
    ("commonConfig.", "common."),
    ("loki_memberlist_config.", "memberlist."),
    ("loki_", ""),
    ("-common.storage.ring.store", "common.ring.kvstore.store"),
    ("-common.storage.ring.heartbeat-", "common.ring.heartbeat_"),
    ("-ring.store", "ingester.lifecycler.ring.kvstore.store"),
    ("-ring.heartbeat-timeout", "ingester.lifecycler.ring.heartbeat_timeout"),
    ("-ingester.heartbeat-period", "ingester.lifecycler.heartbeat_period"),
];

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
        default_period: Duration::from_secs(if matcher.has("common.ring") { 15 } else { 5 }),
    };
    dskit::apply(matcher, &ring);
    let chooses_store = ["memberlist", ring.store, SIGNATURE.chart_marks].iter().any(|keys| matcher.has(keys));
    if !chooses_store && (matcher.has("schema_config limits_config") || matcher.launches().any(|it| it.by == "loki")) {
        matcher.warn(messages::MEMBERLIST_ASSUMED, &[]);
    }
}
