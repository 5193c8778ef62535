//! Rules shared by Mimir, Loki and Tempo: the `memberlist` block, and a hash ring that judges health by heartbeats.
//!
//! Checked against grafana/dskit at 0682988 (August 2026): `kv/memberlist/memberlist_client.go`, `tcp_transport.go`,
//! `ring/lifecycler.go`, and `IsHeartbeatHealthy` in `ring/model.go`; and at 9fc5128: `ring/replication_strategy.go`.

use super::matcher::{DECISIVE, Dependency, Matcher, Ring};
use super::product::{BuiltInValue, Key, Product, built_in, ignored, proposed, sets};
use super::values::go_duration;
use crate::advise::messages::{self, JOINING, LEAVING, NAME, OVERLOAD, SECRET, UNRELATED, fill};
use crate::time::Duration;

const PROPOSAL: &str = "grafana/dskit pull request 1034";

const KEYS: &[Key] = &[
    sets("gossip_interval", "gossip-interval"),
    sets("gossip_nodes", "gossip-nodes"),
    sets("gossip_to_dead_nodes_time", "gossip-to-the-dead"),
    sets("pull_push_interval", "push-pull-interval"),
    sets("retransmit_factor", "retransmit-mult"),
    sets("stream_timeout", "tcp-timeout"),
    sets("compression_enabled", "compression"),
    proposed("probe_interval", "probe-interval", PROPOSAL),
    proposed("probe_timeout", "probe-timeout", PROPOSAL),
    proposed("suspicion_multiplier", "suspicion-mult", PROPOSAL),
    ignored("abort_if_cluster_fast_join_fails", JOINING),
    ignored("abort_if_cluster_fast_join_fails_min_nodes", JOINING),
    ignored("abort_if_cluster_join_fails", JOINING),
    ignored("dead_node_reclaim_time", JOINING),
    ignored("join_members", JOINING),
    ignored("max_join_backoff", JOINING),
    ignored("max_join_retries", JOINING),
    ignored("min_join_backoff", JOINING),
    ignored("rejoin_interval", JOINING),
    ignored("rejoin_seed_nodes", JOINING),
    ignored("broadcast_timeout_for_local_updates_on_shutdown", LEAVING),
    ignored("leave_timeout", LEAVING),
    ignored("left_ingesters_timeout", LEAVING),
    ignored("obsolete_entries_timeout", LEAVING),
    ignored("advertise_addr", NAME),
    ignored("advertise_port", NAME),
    ignored("bind_addr", NAME),
    ignored("bind_port", NAME),
    ignored("cluster_label", NAME),
    ignored("cluster_label_verification_disabled", NAME),
    ignored("node_name", NAME),
    ignored("randomize_node_name", NAME),
    ignored("acquire_writer_timeout", OVERLOAD),
    ignored("max_concurrent_writes", OVERLOAD),
    ignored("packet_dial_timeout", OVERLOAD),
    ignored("packet_write_timeout", OVERLOAD),
    ignored("processed_messages_queue_size", OVERLOAD),
    ignored("received_messages_queue_size", OVERLOAD),
    ignored("watch_prefix_buffer_size", OVERLOAD),
    ignored("tls_ca_path", SECRET),
    ignored("tls_cert_path", SECRET),
    ignored("tls_cipher_suites", SECRET),
    ignored("tls_enabled", SECRET),
    ignored("tls_insecure_skip_verify", SECRET),
    ignored("tls_key_path", SECRET),
    ignored("tls_min_version", SECRET),
    ignored("tls_server_name", SECRET),
    ignored("compression_algorithm", UNRELATED),
    ignored("message_history_buffer_bytes", UNRELATED),
    ignored("notify_interval", UNRELATED),
    ignored("propagation_delay_tracker", UNRELATED),
    ignored("transport_debug", UNRELATED),
    ignored("zone_aware_routing", UNRELATED),
];

/// dskit's memberlist defaults. dskit opens a TCP connection for each packet, and therefore probes rarely.
pub const DEFAULTS: &[BuiltInValue] = &[
    built_in("probe-interval", |_| "5s".into()),
    built_in("probe-timeout", |_| "2s".into()),
    built_in("suspicion-mult", |_| "4".into()),
    built_in("transport", |_| "tcp".into()),
    built_in("tcp-fallback", |_| "false".into()),
    built_in("tcp-timeout", |_| "2s".into()),
    built_in("packet-bytes", |_| "10485760".into()),
];

pub const PRODUCT: Product = Product {
    name: "",
    label: "",
    protocol: "swim",
    section: "memberlist",
    prefix: "",
    keys: KEYS,
    built_in: DEFAULTS,
};

/// Translates a `-memberlist.*` flag to its key path.
pub fn flag(key: &str) -> Option<String> {
    let name = match key.strip_prefix("-memberlist.")? {
        "join" => "join_members".to_string(),
        "nodename" => "node_name".to_string(),
        "pullpush-interval" => "pull_push_interval".to_string(),
        name => name.replace("abort-if-", "abort-if-cluster-").replace('-', "_"),
    };
    Some(format!("memberlist.{name}"))
}

/// The keys of a product's main ring. Each field lists key paths, of which the last takes precedence.
pub struct RingKeys {
    pub component: &'static str,
    pub store: &'static str,
    pub timeout: &'static str,
    pub period: &'static str,
    pub default_timeout: Duration,
    pub default_period: Duration,
    /// Where the defaults come from, if they are not the product's.
    pub defaults_from: Option<&'static str>,
    /// The keys of the replication factor, and its default. `None` if writes go to Kafka, and so need no quorum.
    pub replication: Option<(&'static str, u32)>,
}

/// Reads the ring, and applies the rules that the three products share.
pub fn apply(matcher: &mut Matcher, keys: &RingKeys) {
    let duration = |value: &str| go_duration(value).ok_or_else(|| messages::NOT_A_DURATION.to_string());
    let mut seconds = |paths: &str, name, default: Duration| {
        let written = matcher.take(paths, name, &duration);
        let value = written.unwrap_or(default);
        let text = matcher.settings.get(last(paths)).cloned().unwrap_or(value.to_string());
        let mut dependency = Dependency::new(last(paths), &text, written.is_some());
        dependency.why = keys.defaults_from.filter(|_| written.is_none()).map(String::from);
        dependency.decisive = DECISIVE.contains(&name);
        matcher.depend(dependency);
        // Record the value even if it is a default, which may depend on keys that a shared URL omits.
        matcher.keep(&format!("{}={value}", last(paths)));
        value.seconds()
    };
    let heartbeat_timeout = seconds(keys.timeout, "heartbeat-timeout", keys.default_timeout);
    let heartbeat_period = seconds(keys.period, "heartbeat-period", keys.default_period);
    if heartbeat_timeout > 0.0 && (heartbeat_period == 0.0 || heartbeat_period >= heartbeat_timeout) {
        matcher.warn(messages::RING_FLAPS, &[]);
    }
    let key = keys.timeout.rsplit(' ').find(|path| matcher.has(path)).unwrap_or(last(keys.timeout));
    let earliest = (heartbeat_timeout - heartbeat_period).max(0.0);
    matcher.ring = Some(Ring { component: keys.component, key, heartbeat_timeout, heartbeat_period, earliest });
    check_store(matcher, keys.store);
    if let Some((paths, default)) = keys.replication {
        read_replication_factor(matcher, paths, default);
    }
    matcher.ignore("*.replication_factor *.replication-factor", messages::OTHER_RING);
    matcher.expect_file("-config.file");
    let misplaced = fill(messages::MISPLACED, &[matcher.schema.signature.label]);
    for path in keys.timeout.split(' ').chain(keys.period.split(' ')) {
        matcher.reject(&format!("*.{path}"), &misplaced);
    }
    matcher
        .reject("*.heartbeat_timeout *.heartbeat-timeout *.heartbeat_period *.heartbeat-period", messages::OTHER_RING);
    matcher.label("memberlist.cluster_label");
    matcher.unmodeled("memberlist.tls_enabled memberlist.zone_aware_routing.enabled memberlist.compression_algorithm");
    // The Helm charts' Kubernetes service.
    matcher.ignore("memberlist.service memberlist.appProtocol", NAME);
    matcher.notes.push(messages::WITHOUT_RING);
}

fn read_replication_factor(matcher: &mut Matcher, paths: &str, default: u32) {
    let parse = |value: &str| {
        let factor = value.parse::<u32>().ok().filter(|factor| *factor > 0);
        factor.ok_or_else(|| fill(messages::OUT_OF_RANGE, &["≥ 1"]))
    };
    let written = matcher.take(paths, "replication-factor", &parse);
    let factor = written.unwrap_or(default);
    matcher.depend(Dependency::new(last(paths), &factor.to_string(), written.is_some()));
    matcher.keep(&format!("{}={factor}", last(paths)));
    // The default says nothing about a value that is set, but unresolved.
    matcher.replication_factor = (written.is_some() || !matcher.has(paths)).then_some(factor);
}

/// Returns a warning if one crash among `members` instances leaves a write without its quorum.
pub fn quorum_warning(replication_factor: u32, members: u32) -> Option<String> {
    let needed = replication_factor / 2 + 1;
    let left = replication_factor.min(members).saturating_sub(1);
    let numbers = [replication_factor, needed, left].map(|number| number.to_string());
    (left < needed).then(|| fill(messages::NO_QUORUM, &numbers.each_ref().map(String::as_str)))
}

pub fn last(paths: &str) -> &str {
    paths.rsplit(' ').next().unwrap_or(paths)
}

fn check_store(matcher: &mut Matcher, paths: &str) {
    let label = matcher.schema.signature.label;
    let store = matcher.find(paths).last().map(|entry| entry.value.clone()).unwrap_or_default();
    match store.as_str() {
        "inmemory" => matcher.off = Some(fill(messages::RING_IN_MEMORY, &[label])),
        "consul" | "etcd" => matcher.off = Some(fill(messages::RING_IN_STORE, &[label, &store])),
        "memberlist" | "" => {}
        "multi" => matcher.reject(paths, messages::NOT_MODELED),
        _ => matcher.reject(paths, messages::UNRESOLVED),
    }
    if ["inmemory", "consul", "etcd"].contains(&store.as_str()) {
        matcher.keep(&format!("{}={store}", last(paths)));
    }
    matcher.require(last(paths), "memberlist", store == "memberlist");
    if store == "memberlist" {
        matcher.use_switch(paths, |value| value == "memberlist");
    }
    matcher.ignore(paths, messages::SWITCH);
}
