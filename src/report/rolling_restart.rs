//! The rolling restart that a protocol offers, and the preset in which it causes a gossip storm.

use serde::{Serialize, Serializer};

/// The two paces at which the page offers to restart the nodes, one at a time. All times are in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct RollingRestart {
    /// The time between two restarts at the fast pace.
    pub fast_gap: u64,
    /// The time between two restarts at the slow pace.
    pub slow_gap: u64,
    /// How long each node stays down.
    pub downtime: u64,
    /// How many nodes, counting from node 1, the preset leaves running. They are the contacts and servers.
    pub spared: u32,
    /// The preset in which the fast pace gets many running nodes declared dead, and the slow pace far fewer.
    pub storm: StormPreset,
}

/// The cluster in which a fast [`RollingRestart`] overloads the links. All times are in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StormPreset {
    /// The size of the cluster.
    pub nodes: u32,
    /// The names and values of the settings that differ from their defaults.
    #[serde(serialize_with = "serialize_as_map")]
    #[cfg_attr(test, ts(type = "Record<string, string>"))]
    pub settings: &'static [(&'static str, &'static str)],
    /// When the first node restarts.
    pub start: u64,
}

impl RollingRestart {
    /// Declares a rolling restart whose storm needs these settings. The paces suit a probe interval of about 1 s.
    pub const fn with_storm(settings: &'static [(&'static str, &'static str)]) -> Self {
        Self {
            fast_gap: 100_000,
            slow_gap: 2_000_000,
            downtime: 80_000,
            spared: 3,
            storm: StormPreset { nodes: 50, settings, start: 5_000_000 },
        }
    }
}

fn serialize_as_map<S: Serializer>(pairs: &[(&str, &str)], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(pairs.iter().copied())
}
