//! MetalLB's speakers.
//!
//! Checked against metallb/metallb 0.16 (7938d3f): `internal/speakerlist/speakerlist.go`, `speaker/main.go` and
//! `charts/metallb/templates/speaker.yaml`. Only `speaker/layer2_controller.go` uses the member list. The first version
//! of each setting is from the release notes.

use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::{Key, Product, Role, built_in, ignored, sets};
use crate::advise::extract::{Program, Version};
use crate::advise::messages::{self, OVERLOAD, UNRELATED, fill};
use crate::advise::parse::Format;

const SIGNATURE: Signature = Signature {
    program: Program { name: "metallb", images: &["metallb", "metallb-speaker", "metallb/speaker"], commands: &[] },
    label: "MetalLB",
    formats: &[Format::Json],
    ignores_case: true,
    marks: &["METALLB_ML_*", "METALLB_NODE_NAME", "--ml-*", "MEMBERLIST_PROBE_*", "MEMBERLIST_GOSSIP_*"],
    file_marks: "ProbeInterval ProbeTimeout SuspicionMult GossipInterval GossipToTheDeadTime UDPBufferSize",
    chart_marks: "speaker.memberlist speaker.wanConfig speaker.frr speaker.tolerateMaster speaker.enabled
        apiVersion=metallb.io/v1beta1 apiVersion=metallb.io/v1beta2 address-pools configInline.address-pools",
    since: &[("--ml-wan-config", Version::new(0, 14)), ("*", Version::new(0, 16))],
    // The project's chart is numbered like MetalLB. Bitnami's has numbers of its own.
    version_in_chart: |chart| Some(if chart.major == 0 { chart } else { Version::new(0, 15) }),
    releases: &[(0, Signature::ONGOING)],
    ..Signature::BLANK
};

pub const SCHEMA: Schema = Schema {
    product: Product {
        name: "metallb",
        label: "MetalLB",
        protocol: "swim",
        section: "",
        prefix: "",
        keys: &[
            sets("AwarenessMaxMultiplier", "awareness-max"),
            sets("EnableCompression", "compression"),
            sets("GossipInterval", "gossip-interval"),
            sets("GossipNodes", "gossip-nodes"),
            sets("GossipToTheDeadTime", "gossip-to-the-dead"),
            sets("IndirectChecks", "indirect-checks"),
            sets("ProbeInterval", "probe-interval"),
            sets("ProbeTimeout", "probe-timeout"),
            sets("PushPullInterval", "push-pull-interval"),
            sets("RetransmitMult", "retransmit-mult"),
            sets("SuspicionMaxTimeoutMult", "suspicion-max-mult"),
            sets("SuspicionMult", "suspicion-mult"),
            sets("TCPTimeout", "tcp-timeout"),
            sets("UDPBufferSize", "packet-bytes"),
            Key { name: "DisableTcpPings", role: Role::Unless("tcp-fallback") },
            Key { name: "--ml-wan-config", role: Role::Wan },
            sets("GossipVerifyOutgoing", "encryption"),
            ignored("GossipVerifyIncoming", UNRELATED),
            ignored("HandoffQueueDepth", OVERLOAD),
            ignored("QueueCheckInterval", OVERLOAD),
        ],
        // The chart and the manifests generate a key.
        built_in: &[built_in("encryption", |_| "true".into())],
    },
    signature: &SIGNATURE,
    version: "0.16",
    measured: None,
    alias: |key| (key == "speaker.wanConfig").then(|| "-ml-wan-config".to_string()),
    rules,
};

/// The fields without which `tryToLoadMemberListConfig` fails.
const DURATIONS: &str =
    "TCPTimeout PushPullInterval ProbeTimeout ProbeInterval GossipInterval GossipToTheDeadTime QueueCheckInterval";
/// The fields that get Go's zero value instead of their default if `config.json` omits them.
const ZEROED: &str = "IndirectChecks RetransmitMult SuspicionMult SuspicionMaxTimeoutMult AwarenessMaxMultiplier
    GossipNodes UDPBufferSize EnableCompression GossipVerifyOutgoing";

fn rules(matcher: &mut Matcher) {
    matcher.reject("MEMBERLIST_*", messages::METALLB_VARIABLES);
    if matcher.pinned_version().is_some_and(|version| version.is_before(Version::new(0, 9))) {
        matcher.off = Some(fill(messages::BEFORE_MEMBERLIST, &["MetalLB", "0.9"]));
    } else if matcher.switch("speaker.memberlist.enabled") == Some(false) {
        matcher.turn_off("speaker.memberlist.enabled=false");
    } else if matcher.switch("speaker.enabled") == Some(false) {
        matcher.turn_off("speaker.enabled=false");
    } else if matcher.has("METALLB_ML_LABELS= --ml-labels=") {
        matcher.turn_off("METALLB_ML_LABELS=");
    } else if matcher.has("METALLB_ML_BIND_ADDR= --ml-bindaddr=")
        || matcher.has("METALLB_NODE_NAME") && matcher.has("kind=DaemonSet") && !matcher.has("METALLB_ML_* --ml-*")
    {
        matcher.off = Some(messages::METALLB_UNBOUND.to_string());
        matcher.keep("METALLB_ML_BIND_ADDR=");
    }
    let is_on = matcher.has("speaker.memberlist.enabled METALLB_ML_BIND_ADDR --ml-bindaddr");
    matcher.require("speaker.memberlist.enabled", "true", is_on);
    check_mode(matcher);
    matcher.expect_file("");
    let fields = [matcher.find(DURATIONS), matcher.find(ZEROED)].concat();
    if matcher.locked.is_empty() && fields.iter().any(|entry| entry.origin.format == Format::Json) {
        complete_file(matcher);
    }
    matcher.notes.extend([messages::METALLB_OUTAGE, messages::METALLB_FILE]);
}

fn check_mode(matcher: &mut Matcher) {
    let has_layer2 = matcher.has("kind=L2Advertisement *protocol=layer2 *l2Advertisements *L2Advertisements");
    let has_bgp = matcher.has("kind=BGPPeer kind=BGPAdvertisement *protocol=bgp *peers.peer-address");
    match (has_bgp, has_layer2) {
        (true, true) => matcher.warn(messages::METALLB_BOTH_MODES, &[]),
        (true, false) if matcher.off.is_none() => {
            matcher.turn_off_by_default(messages::METALLB_BGP.into(), "kind=BGPPeer")
        }
        _ => {}
    }
    matcher.require("protocol", "layer2", has_layer2);
}

fn complete_file(matcher: &mut Matcher) {
    let missing = |fields: &'static str| fields.split_whitespace().filter(|field| !matcher.has(field)).collect();
    let (durations, zeroed): (Vec<_>, Vec<_>) = (missing(DURATIONS), missing(ZEROED));
    if !durations.is_empty() {
        matcher.warn(messages::METALLB_DURATIONS, &[&durations.join(", ")]);
    } else if !zeroed.is_empty() {
        matcher.warn(messages::METALLB_ZEROS, &[&zeroed.join(", ")]);
        zeroed.iter().for_each(|field| matcher.imply(field, "0", messages::OMITTED));
    }
}
