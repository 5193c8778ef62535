//! Nomad's servers, which gossip with memberlist's WAN profile and have no setting for it.
//!
//! Checked against hashicorp/nomad 2.0.5 (aa026cc): `command/agent/config.go` and `nomad/config.go`.

use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::{Product, built_in};
use crate::advise::extract::Program;
use crate::advise::messages;
use crate::advise::parse::Format;

const SIGNATURE: Signature = Signature {
    program: Program { name: "nomad", images: &["nomad"], commands: &["nomad agent"] },
    label: "Nomad",
    formats: &[Format::Hcl, Format::Json],
    ignores_case: true,
    marks: &["server.bootstrap_expect", "server.server_join", "client.server_join", "NOMAD_LOCAL_CONFIG"],
    file_marks: "server.enabled server.encrypt server.heartbeat_grace server.authoritative_region client.enabled
        client.servers client.host_volume advertise.serf advertise.rpc advertise.http ports.serf addresses.serf
        plugin.docker plugin.raw_exec consul.server_auto_join consul.client_auto_join consul.auto_advertise tls.rpc",
    chart_marks: "nomad_node_role nomad_bootstrap_expect",
    common_keys: "datacenter data_dir bind_addr region plugin_dir leave_on_interrupt leave_on_terminate
        disable_update_check -bootstrap-expect -retry-join",
    releases: &[(0, 12), (1, Signature::ONGOING), (2, Signature::ONGOING)],
    ..Signature::BLANK
};

pub const SCHEMA: Schema = Schema {
    product: Product {
        name: "nomad",
        label: "Nomad",
        protocol: "serf",
        section: "",
        prefix: "",
        keys: &[],
        built_in: &[
            built_in("profile", |_| "wan".into()),
            built_in("probe-interval", |_| "5s".into()),
            built_in("probe-timeout", |_| "3s".into()),
            built_in("suspicion-mult", |_| "6".into()),
            built_in("metadata-bytes", |_| "205".into()),
            built_in("name-bytes", |_| "19".into()),
        ],
    },
    signature: &SIGNATURE,
    version: "1.11–2.0",
    measured: Some("1.11.3"),
    alias: |_| None,
    rules,
};

fn rules(matcher: &mut Matcher) {
    let is_server = matcher.switch("server.enabled -server -dev") == Some(true)
        || matcher.find("server.enabled").iter().any(|entry| entry.is_unresolved());
    if !is_server && matcher.has("server.enabled client -client nomad_node_role=client") {
        matcher.off = Some(messages::NOMAD_CLIENT.to_string());
        matcher.keep("server.enabled=false");
    }
    matcher.require("server.enabled", "true", matcher.switch("server.enabled -server -dev") == Some(true));
    matcher.expect_file("-config");
    matcher.encrypt_if("server.encrypt -encrypt");
    matcher.ignore("server.heartbeat_grace server.min_heartbeat_ttl server.failover_heartbeat_ttl", messages::CLIENTS);
    matcher.reject("gossip_lan gossip_wan *probe_interval *probe_timeout *suspicion_mult", messages::HARD_CODED);
    matcher.notes.extend([messages::NOMAD_SERVERS, messages::WITHOUT_RAFT]);
}
