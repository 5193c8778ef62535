//! The Serf agent.
//!
//! Checked against hashicorp/serf 0.10 (a24f620): `cmd/serf/command/agent/config.go` and `command.go`.

use super::identify::Signature;
use super::matcher::{Matcher, Schema};
use super::product::{Key, Product, Role, sets};
use crate::advise::extract::Program;
use crate::advise::messages;
use crate::advise::parse::Format;

const SIGNATURE: Signature = Signature {
    program: Program { name: "serf", images: &["serf"], commands: &["serf agent"] },
    label: "Serf",
    formats: &[Format::Json],
    ignores_case: true,
    marks: &["profile=lan", "profile=wan", "-event-handler"],
    file_marks: "event_handlers replay_on_join rpc_auth tags_file tombstone_timeout retry_max_attempts",
    common_keys: "node_name retry_join start_join rejoin_after_leave leave_on_terminate skip_leave_on_interrupt bind
        advertise rpc_addr encrypt_key keyring_file snapshot_path discover profile=local -retry-join -rpc-addr",
    releases: &[(0, Signature::ONGOING)],
    ..Signature::BLANK
};

pub const SCHEMA: Schema = Schema {
    product: Product {
        name: "serf",
        label: "Serf",
        protocol: "serf",
        section: "",
        prefix: "",
        keys: &[sets("profile", "profile"), Key { name: "-disable-compression", role: Role::Unless("compression") }],
        built_in: &[],
    },
    signature: &SIGNATURE,
    version: "0.10",
    measured: Some("0.9.4"),
    alias: |key| (key == "-profile").then(|| "profile".to_string()),
    rules,
};

fn rules(matcher: &mut Matcher) {
    matcher.expect_file("-config-file -config-dir");
    matcher.encrypt_if("encrypt_key keyring_file -encrypt -keyring-file");
    matcher.ignore("reconnect_interval reconnect_timeout tombstone_timeout", messages::JOINING);
    // `MergeConfig` always overwrites `enable_compression` with the flag's value.
    matcher.ignore("enable_compression", messages::UNRELATED);
    matcher.reject(
        "profile_path awareness_max_mult gossip_* indirect_checks probe_* push_pull_interval retransmit_mult
        stream_timeout suspicion_*",
        messages::SERF_PROFILE_ONLY,
    );
}
