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
            let message = format!("The Cassandra model supports up to {MOST_NODES} nodes, not {}.", settings.nodes);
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
        label: "Phi threshold",
        help: "The suspicion level φ at which a peer is marked down. 8 corresponds to a silence of 18.4 mean heartbeat \
               intervals, and 12 to 27.6.",
        source: "8: phi_convict_threshold (apache/cassandra: config/Config.java; 5 to 16: config/DatabaseDescriptor.java)",
        default: "8",
        kind: Kind::Share(5.0, 16.0),
        group: "detector",
        live: true,
    },
    time(
        "fd-initial-value",
        "Initial interval",
        "The heartbeat interval that the failure detector assumes until it has measured one.",
        "2 s: cassandra.fd_initial_value_ms, twice the gossip interval (gms/FailureDetector.java)",
        "2s",
        "detector",
    ),
    time(
        "fd-max-interval",
        "Maximum interval",
        "The failure detector ignores heartbeat intervals longer than this. Higher values slow detection in large \
         clusters, where heartbeats arrive indirectly.",
        "2 s: cassandra.fd_max_interval_ms (gms/FailureDetector.java); a bug in 5.0 disables the limit \
         (CASSANDRA-21025)",
        "2s",
        "detector",
    ),
    time(
        "max-local-pause",
        "Maximum local pause",
        "After a local pause longer than this (such as garbage collection), a node temporarily stops marking peers \
         down.",
        "5 s: cassandra.max_local_pause_in_ms (gms/FailureDetector.java)",
        "5s",
        "detector",
    ),
    Knob {
        name: "seeds",
        label: "Seed nodes",
        help: "The number of seed nodes, starting from node 1. New nodes contact them first, and all nodes \
               occasionally gossip with them.",
        source: "3: seed_provider; three per datacenter, as the comments in cassandra.yaml and DataStax advise",
        default: "3",
        kind: Kind::Int(1, 2_000),
        group: "cluster",
        live: false,
    },
    Knob {
        name: "num-tokens",
        label: "Tokens per node",
        help: "The number of ring positions (virtual nodes) per node. More tokens distribute keys more evenly.",
        source: "16: num_tokens (apache/cassandra 4.0: conf/cassandra.yaml)",
        default: "16",
        kind: Kind::Int(1, 1_536),
        group: "cluster",
        live: false,
    },
    Knob {
        name: "replication-factor",
        label: "Replication factor",
        help: "The number of nodes that store each key.",
        source: "3: replication_factor of most keyspaces",
        default: "3",
        kind: Kind::Int(1, 10),
        group: "cluster",
        live: false,
    },
    Knob {
        name: "consistency",
        label: "Consistency level",
        help: "How many replicas must respond to a request: one, a quorum (a majority) or all. A quorum read sees \
               every completed quorum write.",
        source: "quorum: the usual choice for consistent reads; cqlsh and most drivers default to one (CONSISTENCY)",
        default: "quorum",
        kind: Kind::Choice(&LEVELS),
        group: "cluster",
        live: true,
    },
    time(
        "ring-delay",
        "Ring delay",
        "How long a node waits for gossip to spread before it completes a join, leave or removal. A removed node is \
         ignored for twice this time.",
        "30 s: cassandra.ring_delay_ms (service/StorageService.java: RING_DELAY)",
        "30s",
        "cluster",
    ),
    time(
        "shutdown-announce",
        "Shutdown delay",
        "How long a node keeps running after it announces a graceful shutdown.",
        "2 s: cassandra.shutdown_announce_in_ms (gms/Gossiper.java: stop)",
        "2s",
        "cluster",
    ),
    settings::ABSENT,
];
