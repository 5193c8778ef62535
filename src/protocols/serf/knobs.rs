//! Serf's settings: those of memberlist, plus the reconnect and tombstone timing.

use super::super::swim;
use crate::knob::{Kind, Knob, joined};
use crate::time::Duration;

/// The settings that Serf adds to memberlist's.
pub const OWN_KNOBS: [Knob; 3] = [
    long(
        "reconnect-interval",
        "Reconnect interval",
        "How often a node attempts to reconnect to failed members. Shorter intervals recover sooner from a long \
         partition.",
        "30 s: serf/config.go ReconnectInterval",
        "30s",
    ),
    long(
        "reconnect-timeout",
        "Reconnect timeout",
        "How long a node keeps trying to reconnect to a failed member before it removes the member.",
        "24 h: serf/config.go ReconnectTimeout; Consul has 72 h",
        "24h",
    ),
    long(
        "tombstone-timeout",
        "Tombstone timeout",
        "How long a node remembers members that have left. If this is too short, an old message can bring a member \
         back.",
        "24 h: serf/config.go TombstoneTimeout",
        "24h",
    ),
];

const fn long(
    name: &'static str,
    label: &'static str,
    help: &'static str,
    source: &'static str,
    default: &'static str,
) -> Knob {
    let kind = Kind::Time(Duration::from_millis(1), Duration::from_secs(3_650 * 86_400));
    Knob { name, label, help, source, default, kind, group: "repair", live: true }
}

/// All of Serf's settings, including memberlist's.
pub const KNOBS: &[Knob] = &joined::<Knob, { swim::KNOBS.len() + OWN_KNOBS.len() }>(swim::KNOBS, &OWN_KNOBS);
