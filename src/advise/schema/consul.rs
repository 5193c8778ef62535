//! Consul's LAN and WAN gossip pools.
//!
//! Checked against hashicorp/consul 1.x: `agent/config/config.go` at 00df40b and `agent/config/default.go` at 00ca99b.
//! What older versions lack is from its changelog.

use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::{Key, Product, built_in, sets};
use super::values::letters;
use crate::advise::extract::{Input, Pattern, Program, Version};
use crate::advise::messages::{self, fill};
use crate::advise::parse::Format;

const SIGNATURE: Signature = Signature {
    program: Program { name: "consul", images: &["consul", "consul-enterprise"], commands: &["consul agent"] },
    label: "Consul",
    formats: &[Format::Hcl, Format::Json],
    ignores_case: true,
    marks: &["gossip_lan", "gossip_wan", "GossipLAN*", "GossipWAN*", "CONSUL_LOCAL_CONFIG", "CONSUL_BIND_INTERFACE"],
    file_marks: "server=true server=false bootstrap_expect client_addr advertise_addr advertise_addr_wan encrypt
        primary_datacenter acl_datacenter retry_join_wan start_join_wan ui_config ui_dir dns_config recursors node_meta
        connect.enabled auto_encrypt auto_config verify_incoming verify_outgoing tls.defaults tls.internal_rpc
        acl.default_policy acl.tokens performance.raft_multiplier enable_script_checks enable_local_script_checks
        enable_central_service_config disable_remote_exec serf_lan serf_wan
        ports.dns ports.grpc ports.grpc_tls ports.https ports.serf_lan ports.serf_wan",
    chart_marks: "global.name=consul global.datacenter global.gossipEncryption global.imageK8S global.acls
        connectInject syncCatalog server.bootstrapExpect consul_node_role consul_bootstrap_expect consul_gossip_*",
    common_keys: "datacenter data_dir bind_addr node_name retry_join start_join rejoin_after_leave leave_on_terminate
        skip_leave_on_interrupt disable_update_check -bootstrap-expect -retry-join -datacenter",
    since: &[("*", Version::exact(1, 2, 2))],
    live_config_source: Some("/v1/agent/self"),
    releases: &[(0, 9), (1, Signature::ONGOING), (2, Signature::ONGOING)],
    ..Signature::BLANK
};

const KEYS: &[Key] = &[
    sets("gossip_interval", "gossip-interval"),
    sets("gossip_nodes", "gossip-nodes"),
    sets("probe_interval", "probe-interval"),
    sets("probe_timeout", "probe-timeout"),
    sets("retransmit_mult", "retransmit-mult"),
    sets("suspicion_mult", "suspicion-mult"),
];

/// The values that `-dev` sets in both gossip pools (Consul's `DevSource`).
const DEV_MODE: [(&str, &str); 4] =
    [("gossip_interval", "100ms"), ("probe_interval", "100ms"), ("probe_timeout", "100ms"), ("suspicion_mult", "3")];

pub const LAN: Schema = Schema {
    product: Product {
        name: "consul",
        label: "Consul",
        protocol: "serf",
        section: "gossip_lan",
        prefix: "",
        keys: KEYS,
        built_in: &[built_in("metadata-bytes", |_| "140".into())],
    },
    signature: &SIGNATURE,
    version: "1.x",
    measured: Some("1.7.3"),
    alias,
    rules: |matcher| {
        // memberlist lowered the LAN profile's multiplier to 4 in July 2017.
        if matcher.pinned_version().is_some_and(|version| version.is_before(Version::new(0, 9))) {
            matcher.set("suspicion-mult", "5");
        }
        rules(matcher, "gossip_wan", "consul-wan");
    },
};

pub const WAN: Schema = Schema {
    product: Product {
        name: "consul-wan",
        label: "Consul WAN",
        section: "gossip_wan",
        built_in: &[
            built_in("profile", |_| "wan".into()),
            // Consul's `DefaultSource` takes `gossip_nodes` from the LAN profile, even for the WAN pool.
            built_in("gossip-nodes", |_| "3".into()),
            built_in("metadata-bytes", |_| "167".into()),
            built_in("name-bytes", |_| "16".into()),
        ],
        ..LAN.product
    },
    measured: None,
    rules: |matcher| {
        rules(matcher, "gossip_lan", "consul");
        if matcher.has("ports.serf_wan=-1 -serf-wan-port=-1") {
            matcher.turn_off("ports.serf_wan=-1");
        }
    },
    ..LAN
};

/// Translates `GossipLANProbeInterval` (`/v1/agent/self`) and `consul_gossip_lan_probe_interval` (Ansible).
fn alias(key: &str) -> Option<String> {
    let name = letters(key.strip_prefix("Gossip").or_else(|| key.strip_prefix("consul_gossip_"))?);
    let (pool, name) = name.split_at_checked(3)?;
    KEYS.iter().find(|key| letters(key.name) == name).map(|key| format!("gossip_{pool}.{}", key.name))
}

fn rules(matcher: &mut Matcher, other_section: &str, other_product: &str) {
    matcher.reject(other_section, &fill(messages::OTHER_POOL, &[other_product]));
    matcher.expect_file("-config-file -config-dir");
    matcher.encrypt_if(
        "encrypt -encrypt Stats.serf_lan.encrypted global.gossipEncryption.autoGenerate
        global.gossipEncryption.secretName CONSUL_GOSSIP_ENCRYPTION",
    );
    matcher.uses("-dev");
    // A script may mention the flag without passing it to the agent.
    if matcher.find("-dev").iter().any(|flag| flag.origin.program.is_some() && flag.value != "false") {
        DEV_MODE.iter().for_each(|(key, value)| matcher.imply(key, value, &fill(messages::FOLLOWS, &["-dev"])));
        matcher.warn(messages::CONSUL_DEV, &[]);
    } else if !matcher.has("-dev=false") {
        matcher.reject("-dev", &fill(messages::MISPLACED, &["Consul"]));
    }
    matcher.notes.push(messages::WITHOUT_RAFT);
}

/// Whether the input has settings for the WAN pool and none for the LAN pool.
pub fn tunes_only_wan(input: &Input) -> bool {
    let tunes = |section| {
        let mut keys = input.entries.iter().flat_map(|entry| &entry.keys);
        keys.any(|key| Pattern::new(section, true).matches_key(alias(key).as_ref().unwrap_or(key)))
    };
    tunes("gossip_wan.*") && !tunes("gossip_lan.*")
}
