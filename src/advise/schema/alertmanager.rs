//! Prometheus Alertmanager.
//!
//! Checked against prometheus/alertmanager 0.34.0 (68fb2d5): `cmd/alertmanager/main.go` and `cluster/cluster.go`.
//! The defaults that turn gossip off are from prometheus-operator's `pkg/alertmanager/statefulset.go`, and from the
//! charts and the Ansible role of prometheus-community.

use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::{Key, Product, built_in, ignored, sets};
use super::values::letters;
use crate::advise::extract::{Entry, Program, Tool, Version};
use crate::advise::messages::{self, JOINING, NAME, SECRET, UNRELATED, fill};

const SIGNATURE: Signature = Signature {
    program: Program {
        name: "alertmanager",
        images: &["alertmanager", "prometheus-alertmanager", "kube-prometheus-stack"],
        commands: &["alertmanager", "prometheus-alertmanager"],
    },
    label: "Alertmanager",
    marks: &[
        "--cluster.peer",
        "--cluster.peer-timeout",
        "--cluster.listen-address",
        "--cluster.gossip-interval",
        "--cluster.pushpull-interval",
        "--cluster.probe-*",
        "--cluster.tcp-timeout",
        "--cluster.settle-timeout",
        "--cluster.reconnect-*",
        "--cluster.tls-config",
        "--cluster.label",
    ],
    chart_marks: "kind=Alertmanager kind=VMAlertmanager alertmanagerSpec additionalPeers *clusterGossipInterval
        *clusterPushpullInterval *clusterPeerTimeout alertmanager_cluster* alertmanager_receivers alertmanager_route",
    common_keys: "route.receiver receivers.name inhibit_rules global.resolve_timeout --storage.path
        --cluster.advertise-address",
    releases: &[(0, Signature::ONGOING)],
    ..Signature::BLANK
};

/// The flag that turns gossip off.
const NO_ADDRESS: &str = "--cluster.listen-address=";

const KEYS: &[Key] = &[
    sets("--cluster.gossip-interval", "gossip-interval"),
    sets("--cluster.probe-interval", "probe-interval"),
    sets("--cluster.probe-timeout", "probe-timeout"),
    sets("--cluster.pushpull-interval", "push-pull-interval"),
    sets("--cluster.tcp-timeout", "tcp-timeout"),
    ignored("--cluster.advertise-address", NAME),
    ignored("--cluster.allow-insecure-public-advertise-address-discovery", NAME),
    ignored("--cluster.label", NAME),
    ignored("--cluster.listen-address", NAME),
    ignored("--cluster.peer", JOINING),
    ignored("--cluster.peer-name", NAME),
    ignored("--cluster.peer-timeout", UNRELATED),
    ignored("--cluster.peers-resolve-timeout", JOINING),
    ignored("--cluster.reconnect-interval", JOINING),
    ignored("--cluster.reconnect-timeout", JOINING),
    ignored("--cluster.settle-timeout", JOINING),
    ignored("--cluster.tls-config", SECRET),
];

pub const SCHEMA: Schema = Schema {
    product: Product {
        name: "alertmanager",
        label: "Alertmanager",
        protocol: "swim",
        section: "",
        prefix: "--cluster.",
        keys: KEYS,
        built_in: &[
            built_in("push-pull-interval", |_| "60s".into()),
            built_in("gossip-nodes", |members| (members / 2).max(3).to_string()),
            // A peer's name is a ULID.
            built_in("name-bytes", |_| "26".into()),
        ],
    },
    signature: &SIGNATURE,
    version: "0.34",
    measured: Some("0.25.0"),
    alias,
    rules,
};

/// Translates `spec.clusterGossipInterval` (the operator) and `alertmanager_cluster.gossip-interval` (Ansible).
fn alias(key: &str) -> Option<String> {
    const PARENTS: [&str; 5] =
        ["spec.", "alertmanagerSpec.", "alertmanager_config_flags_extra.", "alertmanager_", "alertmanager."];
    let name = letters(PARENTS.iter().find_map(|parent| key.strip_prefix(parent))?);
    KEYS.iter().find(|key| letters(key.name) == name).map(|key| key.name[1..].to_string())
}

fn rules(matcher: &mut Matcher) {
    let addresses = matcher.find("--cluster.listen-address");
    let has_peers =
        matcher.has("--cluster.peer *additionalPeers alertmanager_cluster.peers *forceEnableClusterMode=true");
    let counts = replica_counts(matcher);
    let is_single = |count: &&Entry| ["", "0", "1"].contains(&count.value.as_str());
    let has_replicas = counts.iter().any(|count| count.value.parse::<u32>().is_ok_and(|count| count > 1));
    let is_managed = matcher.is_for(Tool::Helm) || matcher.has("kind=Alertmanager kind=VMAlertmanager");
    if matcher.pinned_version().is_some_and(|version| version.is_before(Version::new(0, 15))) {
        matcher.off = Some(fill(messages::BEFORE_MEMBERLIST, &["Alertmanager", "0.15"]));
        matcher.keep_version();
    } else if !addresses.is_empty() && addresses.iter().all(|entry| entry.value.is_empty()) {
        matcher.turn_off(NO_ADDRESS);
    } else if has_peers || has_replicas || matcher.off.is_some() {
        // The input has peers or replicas, or gossip is already off, so the defaults below do not apply.
    } else if is_managed && counts.iter().all(is_single) {
        let why = if counts.is_empty() { messages::ONE_REPLICA_BY_DEFAULT } else { messages::SINGLE_REPLICA };
        matcher.turn_off_by_default(why.to_string(), NO_ADDRESS);
    } else if matcher.is_for(Tool::Ansible)
        && matcher.has("alertmanager_*")
        && !matcher.has("alertmanager_cluster* --cluster.*")
    {
        matcher.turn_off_by_default(messages::ALERTMANAGER_ROLE.to_string(), NO_ADDRESS);
    } else if !counts.is_empty() && counts.iter().all(is_single) {
        matcher.warn(messages::SINGLE_REPLICA, &[]);
    } else if matcher.find("route.receiver").iter().any(|entry| entry.path.len() == 2) && !matcher.has("--cluster.*") {
        matcher.warn(messages::ALERTMANAGER_FILE, &[]);
    }
    if matcher.lacks_mount() && !matcher.has("route.receiver") {
        matcher.warn(messages::ALERTMANAGER_MOUNT, &[]);
    }
    matcher.require("replicas", "≥ 2", has_peers || has_replicas);
    matcher.label("--cluster.label");
    // TLS replaces UDP with pooled TCP connections.
    matcher.unmodeled("--cluster.tls-config");
    matcher.notes.push(messages::WITHOUT_SILENCES);
}

/// Returns the replica counts that apply to Alertmanager, not to the other programs that a chart installs.
fn replica_counts<'a>(matcher: &'a Matcher) -> Vec<&'a Entry> {
    if matcher.has("kind=Alertmanager kind=VMAlertmanager") {
        return matcher.find("Alertmanager:spec.replicas VMAlertmanager:spec.replicaCount");
    }
    if matcher.has_chart("kube-prometheus-stack") || matcher.has("alertmanagerSpec *prometheusSpec") {
        return matcher.find("alertmanagerSpec.replicas");
    }
    let is_own = |entry: &&Entry| {
        entry.path.len() == 1
            || [entry.origin.named_after, entry.origin.program].contains(&Some(SIGNATURE.program.name))
    };
    let is_workload = |entry: &&Entry| entry.path == ["spec", "replicas"];
    matcher.find("*replicas *replicaCount").into_iter().filter(|entry| is_own(entry) || is_workload(entry)).collect()
}
