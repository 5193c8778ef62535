//! Prometheus Alertmanager.
//!
//! Checked against prometheus/alertmanager 0.34.0 (68fb2d5): `cmd/alertmanager/main.go` and `cluster/cluster.go`.

use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::{Key, Product, ignored, own, turns};
use super::values::letters;
use crate::advise::messages::{self, JOINING, NAME, SECRET, UNRELATED};
use crate::advise::unwrap::Program;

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
    ..Signature::BLANK
};

const KEYS: &[Key] = &[
    turns("--cluster.gossip-interval", "gossip-interval"),
    turns("--cluster.probe-interval", "probe-interval"),
    turns("--cluster.probe-timeout", "probe-timeout"),
    turns("--cluster.pushpull-interval", "push-pull-interval"),
    turns("--cluster.tcp-timeout", "tcp-timeout"),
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
        marks: SIGNATURE.marks,
        keys: KEYS,
        own: &[
            own("push-pull-interval", |_| "60s".into()),
            own("gossip-nodes", |members| (members / 2).max(3).to_string()),
            // A peer's name is a ULID.
            own("name-bytes", |_| "26".into()),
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
    if !addresses.is_empty() && addresses.iter().all(|entry| entry.value.is_empty()) {
        matcher.turn_off("--cluster.listen-address=");
    } else if matcher.has("spec.replicas=1 alertmanagerSpec.replicas=1 replicaCount=1")
        && !matcher.has("--cluster.peer *additionalPeers")
    {
        matcher.warn(messages::SINGLE_REPLICA, &[]);
    } else if matcher.find("route.receiver").iter().any(|entry| entry.path.len() == 2) && !matcher.has("--cluster.*") {
        matcher.warn(messages::ALERTMANAGER_FILE, &[]);
    }
    matcher.label("--cluster.label");
    // TLS replaces UDP with pooled TCP connections.
    matcher.unmodeled("--cluster.tls-config");
    matcher.notes.push(messages::WITHOUT_SILENCES);
}
