//! The simulator's own settings.

use crate::knob::{Kind, Knob};

/// The simulator's general settings. Those for the network, the clock and the machines are in their own modules.
#[doc(alias = "SETTINGS")]
pub const KNOBS: &[Knob] = &[
    Knob {
        name: "zones",
        label: "Zones",
        help: "The number of zones (datacenters). Nodes are divided among them in equal, consecutive blocks.",
        source: "one zone: simulator default",
        default: "1",
        kind: Kind::Int(1, 64),
        group: "network",
        live: false,
    },
    Knob {
        name: "checksum",
        label: "Checksums",
        help: "Detects corrupted messages so that they are sent again. When off, nodes accept corrupted data.",
        source: "on; Amazon S3 had no checksums on its gossiped state during the outage of July 20, 2008",
        default: "true",
        kind: Kind::Switch,
        group: "machine",
        live: true,
    },
    Knob {
        name: "resend-corrupt",
        label: "Resend corrupt messages",
        help: "When off, a datagram that fails its checksum is discarded, and counts as lost.",
        source: "on: simulator default; UDP discards such a datagram (RFC 1122, section 4.1.3.4)",
        default: "true",
        kind: Kind::Switch,
        group: "machine",
        live: true,
    },
];
