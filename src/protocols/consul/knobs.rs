//! Consul's settings and constants. The settings extend Serf's.

use super::super::{serf, swim};
use crate::knob::{Kind, Knob, joined};
use crate::time::Duration;

/// How long an agent keeps running after it has left (`lib/serf/serf.go: LeavePropagateDelay`).
pub const LEAVE_PROPAGATE: Duration = Duration::from_secs(3);
/// How often an agent syncs its services with the catalog, in clusters of up to 128 (`agent/config: AEInterval`).
pub const SYNC_INTERVAL: Duration = Duration::from_secs(60);
/// The delay before a failed sync is retried (`agent/ae/ae.go: retryFailIntv`).
pub const RETRY_FAIL: Duration = Duration::from_secs(15);
/// How often the leader compares the catalog with its LAN pool (`agent/consul/config.go: ReconcileInterval`).
pub const RECONCILE_INTERVAL: Duration = Duration::from_secs(60);

/// The timing settings that do not affect the WAN pool and have no counterpart in `gossip_wan`.
pub const LAN_ONLY: [&str; 6] = [
    "indirect-checks",
    "tcp-timeout",
    "gossip-to-the-dead",
    "push-pull-interval",
    "suspicion-max-mult",
    "awareness-max",
];

const TIME: Kind = Kind::Time(Duration::from_millis(1), swim::MAX_TIME);
const MULTIPLIER: Kind = Kind::Int(1, swim::MAX_MULTIPLIER);

/// The settings under Consul's `gossip_wan`. Each is named like its LAN counterpart, with the prefix `wan-`.
pub const WAN: [Knob; 6] = [
    wan("wan-probe-interval", "WAN probe interval", "5s", TIME),
    wan("wan-probe-timeout", "WAN probe timeout", "3s", TIME),
    wan("wan-suspicion-mult", "WAN suspicion multiplier", "6", MULTIPLIER),
    wan("wan-gossip-interval", "WAN gossip interval", "500ms", TIME),
    wan("wan-gossip-nodes", "WAN fanout", "3", Kind::Int(1, swim::MAX_FANOUT)),
    wan("wan-retransmit-mult", "WAN retransmit multiplier", "4", MULTIPLIER),
];

const fn wan(name: &'static str, label: &'static str, default: &'static str, kind: Kind) -> Knob {
    let help = "Applies only to the WAN pool, which connects the servers of all datacenters.";
    Knob {
        name,
        label,
        help,
        source: "gossip_wan: agent/config/default.go",
        default,
        kind,
        group: "timing",
        live: true,
    }
}

const OWN: [Knob; 7] = [
    serf::OWN_KNOBS[0],
    Knob { default: "72h", source: "72 h: agent/consul/config.go ReconnectTimeout", ..serf::OWN_KNOBS[1] },
    serf::OWN_KNOBS[2],
    Knob {
        name: "servers",
        label: "Servers",
        help: "The number of servers per datacenter. Servers hold the catalog and form the WAN pool. Registering a \
               service requires a quorum of them.",
        source: "3: Consul's reference architecture has 3 or 5",
        default: "3",
        kind: Kind::Int(1, 255),
        group: "catalog",
        live: false,
    },
    Knob {
        name: "services",
        label: "Services",
        help: "The number of services. Each node runs one, assigned round-robin.",
        source: "3: simulator default",
        default: "3",
        kind: Kind::Int(1, 64),
        group: "catalog",
        live: false,
    },
    Knob {
        name: "raft-multiplier",
        label: "Raft multiplier",
        help: "Raft's heartbeat and election timeout in seconds. Lower values replace a failed leader sooner.",
        source: "5: performance.raft_multiplier",
        default: "5",
        kind: Kind::Int(1, 10),
        group: "catalog",
        live: false,
    },
    Knob {
        name: "cleanup-dead-servers",
        label: "Remove dead servers",
        help: "Autopilot removes failed servers, so they no longer count toward the quorum.",
        source: "on: autopilot.cleanup_dead_servers",
        default: "true",
        kind: Kind::Switch,
        group: "catalog",
        live: true,
    },
];

/// The settings of a LAN pool: memberlist's, followed by Consul's own. The metadata size defaults to the size of
/// Consul's tags.
const LAN: [Knob; swim::KNOBS.len() + OWN.len()] = {
    let mut knobs = joined(swim::KNOBS, &OWN);
    let mut position = 0;
    while !matches!(swim::KNOBS[position].name.as_bytes(), b"metadata-bytes") {
        position += 1;
    }
    let source = "140: between the tag sizes of a client and a server in Consul 1.7.3";
    knobs[position] = Knob { default: "140", source, ..swim::KNOBS[position] };
    knobs
};

/// All of Consul's settings.
pub const KNOBS: &[Knob] = &joined::<Knob, { LAN.len() + WAN.len() }>(&LAN, &WAN);
