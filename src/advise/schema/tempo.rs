//! Grafana Tempo.
//!
//! Checked against grafana/tempo 3.0 (ad33aa8): `cmd/tempo/app/config.go`, `cmd/tempo/main.go` and
//! `pkg/ring/config.go`; and 2.10.8: `modules/ingester/config.go`.

use super::dskit::{self, RingKeys};
use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::{BuiltInValue, Product, built_in};
use crate::advise::extract::{Program, Tool, Version};
use crate::advise::messages;
use crate::knob::joined;
use crate::time::Duration;

const SIGNATURE: Signature = Signature {
    program: Program { name: "tempo", images: &["tempo", "tempo-distributed", "grafana-tempo"], commands: &["tempo"] },
    label: "Tempo",
    marks: &["storage.trace", "-storage.trace.*", "metrics_generator", "stream_over_http_enabled", "live_store"],
    file_marks: "distributor.receivers compactor.compaction ingester.max_block_duration ingester.trace_idle_period
        querier.frontend_worker usage_report backend_scheduler",
    chart_marks: "tempo.structuredConfig tempo.receivers metricsGenerator traces.otlp kind=TempoStack
        kind=TempoMonolithic tempo.storage.trace tempo_memberlist tempo_storage",
    common_keys: "memberlist ingester.lifecycler ingester distributor querier compactor multitenancy_enabled
        auth_enabled",
    // Charts 1 and 2, of both `tempo` and `tempo-distributed`, install Tempo 2.
    version_in_chart: |chart| Some(Version { major: chart.major.max(2), minor: None, patch: None }),
    live_config_source: Some("/status/config"),
    releases: &[(0, 7), (1, 5), (2, Signature::ONGOING), (3, Signature::ONGOING)],
    ..Signature::BLANK
};

const OVERRIDES: &[BuiltInValue] = &[
    built_in("gossip-interval", |_| "1s".into()),
    built_in("gossip-nodes", |_| "2".into()),
    built_in("retransmit-mult", |_| "2".into()),
    built_in("compression", |_| "false".into()),
];
const DEFAULTS: [BuiltInValue; dskit::DEFAULTS.len() + OVERRIDES.len()] = joined(dskit::DEFAULTS, OVERRIDES);

pub const SCHEMA: Schema = Schema {
    product: Product { name: "tempo", label: "Tempo", built_in: &DEFAULTS, ..dskit::PRODUCT },
    signature: &SIGNATURE,
    version: "3.0",
    measured: None,
    // Ansible variables. Tempo registers no flags for memberlist's timing.
    alias: |key| key.strip_prefix("tempo_").map(String::from),
    rules,
};

/// The key in the values of the `tempo-distributed` chart, and in Tempo's own file.
const REPLICATION_FACTOR: &str = "ingester.config.replication_factor ingester.lifecycler.ring.replication_factor";

const INGESTERS: RingKeys = RingKeys {
    component: "ingester",
    store: "ingester.lifecycler.ring.kvstore.store",
    timeout: "ingester.lifecycler.ring.heartbeat_timeout",
    period: "ingester.lifecycler.heartbeat_period",
    default_timeout: Duration::from_secs(300),
    default_period: Duration::from_secs(5),
    defaults_from: None,
    replication: Some((REPLICATION_FACTOR, 1)),
};

/// The ring keys of Tempo 3, which has live-stores instead of ingesters.
const LIVE_STORES: RingKeys = RingKeys {
    component: "live-store",
    store: "live_store.ring.kvstore.store",
    timeout: "live_store.ring.heartbeat_timeout",
    period: "live_store.ring.heartbeat_period",
    default_timeout: Duration::from_secs(60),
    default_period: Duration::from_secs(5),
    defaults_from: None,
    replication: None,
};

fn rules(matcher: &mut Matcher) {
    let has_ingesters = match matcher.pinned_version() {
        Some(version) => version.major < 3,
        None if matcher.has("live_store liveStore") && !matcher.has("ingester") => false,
        None if matcher.has("ingester compactor") => true,
        None => {
            matcher.warn(messages::TEMPO_VERSION, &[]);
            false
        }
    };
    if has_ingesters {
        matcher.version = "2.10";
    }
    let mut ring = if has_ingesters { INGESTERS } else { LIVE_STORES };
    // The chart has its own default.
    if has_ingesters && matcher.is_for(Tool::Helm) {
        ring.replication = Some((REPLICATION_FACTOR, 3));
    }
    dskit::apply(matcher, &ring);
    check_target(matcher);
}

/// Checks Tempo's `target`. The default, `all`, is a single binary that keeps its rings in memory.
fn check_target(matcher: &mut Matcher) {
    let targets = matcher.find("target -target");
    let has_target = !targets.is_empty();
    let has_components = matcher.has("traces ingester.replicas kind=TempoStack") && !matcher.has_chart("tempo")
        || matcher.launches().any(|launch| launch.by != "tempo");
    let is_single_chart = matcher.has_chart("tempo")
        || matcher.has("kind=TempoMonolithic")
        || matcher.has("tempo.receivers tempo.metricsGenerator tempo.retention tempo.reportingEnabled tempoQuery");
    let is_distributed = has_components || matcher.has("memberlist tempo.structuredConfig");
    let is_whole = matcher.has("storage.trace") || matcher.launches().next().is_some();
    if has_target && targets.iter().all(|target| target.value == "all") {
        matcher.turn_off("target=all");
    } else if !has_target && is_single_chart && !has_components {
        matcher.turn_off_by_default(messages::TEMPO_CHART.to_string(), "target=all");
    } else if !has_target && is_whole && !is_distributed {
        matcher.turn_off_by_default(messages::TEMPO_SINGLE.to_string(), "target=all");
    }
    matcher.require("target", "≠ all", has_target || has_components);
}
