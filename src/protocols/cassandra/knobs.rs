//! What can be set, by the names of `cassandra.yaml` and of Cassandra's system properties, and what follows from it.

use crate::kit::ring::Ring;
use crate::knob::{Kind, Knob, Problem};
use crate::protocol::NodeId;
use crate::settings::{self, Settings};
use crate::time::Duration;

/// The settings, as the protocol uses them.
#[derive(Clone, Debug)]
pub struct Config {
    pub nodes: u32,
    /// How many of them are there at the start.
    pub present: u32,
    /// How many of those, the first ones, are seeds.
    pub seeds: u32,
    pub threshold: f64,
    pub first_interval: Duration,
    pub longest_interval: Duration,
    /// The mean gap between heartbeats that the failure detectors have learned before the run starts.
    pub usual_gap: Duration,
    pub longest_pause: Duration,
    pub ring_delay: Duration,
    pub shutdown_announce: Duration,
    pub tokens: u32,
    pub ring: Ring,
    /// How many nodes have each key, and how many of them must answer, in a word.
    pub copies: u32,
    pub consistency: &'static str,
}

const LEVELS: [&str; 3] = ["one", "quorum", "all"];

/// Every message tells of everybody, and every node has a record of every other.
const MOST_NODES: u32 = 2_000;

impl Config {
    /// Reads the settings, and refuses what contradicts each other.
    pub fn new(settings: &Settings) -> Result<Self, Problem> {
        if settings.nodes > MOST_NODES {
            let message = format!(
                "Cassandra's gossip tells everybody of everybody: it is for up to {MOST_NODES} nodes here, not {}.",
                settings.nodes
            );
            return Err(Problem::new("nodes", message));
        }
        let (present, tokens) = (settings::present(settings), settings.int("num-tokens"));
        Ok(Self {
            nodes: settings.nodes,
            present,
            seeds: settings.int("seeds").min(present),
            threshold: settings.share("phi-convict-threshold"),
            first_interval: settings.time("fd-initial-value"),
            longest_interval: settings.time("fd-max-interval"),
            usual_gap: super::warmup::mean_gap(settings),
            longest_pause: settings.time("max-local-pause"),
            ring_delay: settings.time("ring-delay"),
            shutdown_announce: settings.time("shutdown-announce"),
            tokens,
            ring: Ring::random(settings.seed, settings.nodes, tokens),
            copies: settings.int("replication-factor"),
            consistency: settings.choice("consistency"),
        })
    }

    /// For how long after the last command a run is measured, if nobody says: until even a peer that was seen only once is given up.
    pub fn horizon(settings: &Settings) -> Duration {
        let intervals = settings.share("phi-convict-threshold") * core::f64::consts::LN_10;
        let longest = intervals * settings.time("fd-initial-value").seconds().max(1.0);
        Duration::from_secs(longest as u64 + 10)
    }

    /// How many replicas must answer (`db/ConsistencyLevel.java: blockFor`).
    pub fn needed(&self) -> u32 {
        match self.consistency {
            "one" => 1,
            "all" => self.copies,
            _ => self.copies / 2 + 1,
        }
    }

    /// The nodes in everybody's list of seeds.
    pub fn seeds(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=self.seeds).map(NodeId::new)
    }
}

const fn time(
    name: &'static str,
    label: &'static str,
    help: &'static str,
    source: &'static str,
    default: &'static str,
    group: &'static str,
) -> Knob {
    let kind = Kind::Time(Duration::ZERO, Duration::from_secs(30 * 86_400));
    Knob { name, label, help, source, default, kind, group, live: true }
}

/// The protocol's knobs.
pub const KNOBS: &[Knob] = &[
    Knob {
        name: "phi-convict-threshold",
        label: "Threshold of φ",
        help: "How improbable a silence must be before a node is taken for down. 8 comes to 18.4 times the mean gap between its heartbeats, 12 to 27.6.",
        source: "8: phi_convict_threshold (apache/cassandra: config/Config.java; 5 to 16: config/DatabaseDescriptor.java)",
        default: "8",
        kind: Kind::Share(5.0, 16.0),
        group: "detector",
        live: true,
    },
    time(
        "fd-initial-value",
        "First interval",
        "What a node takes for the gap between another's heartbeats as long as it has seen only one.",
        "2 s: cassandra.fd_initial_value_ms, twice the gossip interval (gms/FailureDetector.java)",
        "2s",
        "detector",
    ),
    time(
        "fd-max-interval",
        "Longest interval",
        "Longer gaps are not counted. In large clusters heartbeats take detours: if all gaps count, crashes are noticed later.",
        "2 s: cassandra.fd_max_interval_ms (gms/FailureDetector.java); 5.0 by mistake counts all (CASSANDRA-21025)",
        "2s",
        "detector",
    ),
    time(
        "max-local-pause",
        "Longest pause",
        "Who has stood still for longer, as in a garbage collection, takes nobody for down for as long: the others were not silent, it was deaf.",
        "5 s: cassandra.max_local_pause_in_ms (gms/FailureDetector.java)",
        "5s",
        "detector",
    ),
    Knob {
        name: "seeds",
        label: "Seeds",
        help: "How many nodes, the first ones, stand in everybody's list of seeds: new nodes ask them, and all gossip with them now and then.",
        source: "3: seed_provider; three per datacentre, as the comments in cassandra.yaml and DataStax advise",
        default: "3",
        kind: Kind::Int(1, 2_000),
        group: "cluster",
        live: false,
    },
    Knob {
        name: "num-tokens",
        label: "Tokens",
        help: "At how many places of the ring a node begins a range of keys that it has. More share the keys more evenly.",
        source: "16: num_tokens (apache/cassandra 4.0: conf/cassandra.yaml)",
        default: "16",
        kind: Kind::Int(1, 1_536),
        group: "cluster",
        live: false,
    },
    Knob {
        name: "replication-factor",
        label: "Copies",
        help: "How many nodes have each key.",
        source: "3: replication_factor of most keyspaces",
        default: "3",
        kind: Kind::Int(1, 10),
        group: "cluster",
        live: false,
    },
    Knob {
        name: "consistency",
        label: "Consistency",
        help: "How many of them must answer a client: one, a quorum (more than half), or all. After a quorum has written, every quorum reads it.",
        source: "quorum: what reads and writes take that must agree; cqlsh and most drivers ask one unless told (CONSISTENCY)",
        default: "quorum",
        kind: Kind::Choice(&LEVELS),
        group: "cluster",
        live: true,
    },
    time(
        "ring-delay",
        "Ring delay",
        "How long a node waits before it joins, leaves or removes another, so that all have heard of it; who was removed is ignored for twice as long.",
        "30 s: cassandra.ring_delay_ms (service/StorageService.java: RING_DELAY)",
        "30s",
        "cluster",
    ),
    time(
        "shutdown-announce",
        "Goodbye",
        "How long a node that is stopped in good order goes on, so that its word reaches all.",
        "2 s: cassandra.shutdown_announce_in_ms (gms/Gossiper.java: stop)",
        "2s",
        "cluster",
    ),
    settings::ABSENT,
];
