//! Dynamo's settings, named as in the paper, and the configuration derived from them.

use crate::kit::ring::Ring;
use crate::knob::{Kind, Knob, Problem};
use crate::settings::{self, Settings};
use crate::time::Duration;

/// The parsed settings.
#[derive(Clone, Debug)]
pub struct Config {
    pub nodes: u32,
    /// The number of nodes that are ring members at the start.
    pub present: u32,
    pub seeds: u32,
    /// The replication factor, N. `reads` and `writes` are the quorum sizes R and W.
    pub copies: u32,
    pub reads: u32,
    pub writes: u32,
    pub gossip: Duration,
    pub timeout: Duration,
    pub retry: Duration,
    pub repair: Duration,
    pub requests: u32,
    /// Whether other nodes stand in for replicas that are down.
    pub hinted_handoff: bool,
    pub read_repair: bool,
    pub ring: Ring,
}

/// The maximum cluster size. Every node tracks every other, which the paper says works for a few hundred nodes.
const MAX_NODES: u32 = 10_000;

impl Config {
    /// Reads the settings, capping R and W at N. Returns an error if there are too many nodes.
    pub fn new(settings: &Settings) -> Result<Self, Problem> {
        if settings.nodes > MAX_NODES {
            let message = format!("The Dynamo model supports up to {MAX_NODES} nodes, not {}.", settings.nodes);
            return Err(Problem::new("nodes", message));
        }
        let copies = settings.int("n");
        Ok(Self {
            nodes: settings.nodes,
            present: settings::present(settings),
            seeds: settings.int("seeds").min(settings.initial_nodes()),
            copies,
            reads: settings.int("r").min(copies),
            writes: settings.int("w").min(copies),
            gossip: settings.time("gossip-interval"),
            timeout: settings.time("timeout"),
            retry: settings.time("retry-interval"),
            repair: settings.time("merkle-interval"),
            requests: settings.int("requests"),
            hinted_handoff: settings.on("hinted-handoff"),
            read_repair: settings.on("read-repair"),
            ring: Ring::random(settings.seed, settings.nodes, settings.int("tokens")),
        })
    }
}

/// The allowed range of the periodic timers' intervals.
const TURNS: Kind = Kind::Time(Duration::from_millis(100), Duration::from_secs(86_400));

/// The protocol's settings.
pub const KNOBS: &[Knob] = &[
    Knob {
        name: "n",
        label: "N: replicas",
        help: "The number of replicas of each key, placed clockwise from the key's position on the ring.",
        source: "3: the usual configuration (DeCandia et al. 2007, section 6)",
        default: "3",
        kind: Kind::Int(1, 10),
        group: "cluster",
        live: true,
    },
    Knob {
        name: "r",
        label: "R: read quorum",
        help: "The number of replicas that must respond to a read, capped at N. If R + W > N, read and write quorums \
               overlap unless fallback nodes are in use.",
        source: "2: the usual configuration (DeCandia et al. 2007, section 6)",
        default: "2",
        kind: Kind::Int(1, 10),
        group: "cluster",
        live: true,
    },
    Knob {
        name: "w",
        label: "W: write quorum",
        help: "The number of replicas that must acknowledge a write, capped at N.",
        source: "2: the usual configuration (DeCandia et al. 2007, section 6)",
        default: "2",
        kind: Kind::Int(1, 10),
        group: "cluster",
        live: true,
    },
    Knob {
        name: "tokens",
        label: "Tokens per node",
        help: "The number of ring positions (virtual nodes) per node. More tokens distribute keys more evenly.",
        source: "16: the paper gives no number; Cassandra's num_tokens is 16",
        default: "16",
        kind: Kind::Int(1, 256),
        group: "cluster",
        live: false,
    },
    Knob {
        name: "seeds",
        label: "Seed nodes",
        help: "The number of seed nodes, starting from node 1. Without seed nodes, groups that start separately may \
               never discover each other.",
        source: "3: the paper gives no number (section 4.8.2)",
        default: "3",
        kind: Kind::Int(0, 100),
        group: "cluster",
        live: false,
    },
    Knob {
        name: "gossip-interval",
        label: "Gossip interval",
        help: "How often each node reconciles ring membership with a random peer.",
        source: "1 s: DeCandia et al. 2007, section 4.8.1",
        default: "1s",
        kind: TURNS,
        group: "spread",
        live: true,
    },
    Knob {
        name: "timeout",
        label: "Timeout",
        help: "How long a node waits for a reply before it marks the peer unreachable and tries the next node on the \
               ring.",
        source: "500 ms: the paper gives none; its service promises an answer within 300 ms (section 2.2)",
        default: "500ms",
        kind: Kind::Time(Duration::from_millis(1), Duration::from_secs(3_600)),
        group: "detector",
        live: true,
    },
    Knob {
        name: "retry-interval",
        label: "Retry interval",
        help: "How often a node retries unreachable peers and attempts hinted handoff.",
        source: "10 s: the paper says “periodically” (sections 4.6 and 4.8.3)",
        default: "10s",
        kind: TURNS,
        group: "detector",
        live: true,
    },
    Knob {
        name: "hinted-handoff",
        label: "Hinted handoff",
        help: "The next node on the ring stands in for a replica that is down, and later hands its writes over. When \
               off, quorums are strict: only the N replicas count.",
        source: "on: DeCandia et al. 2007, section 4.6; the switch is the simulator's own",
        default: "true",
        kind: Kind::Switch,
        group: "repair",
        live: true,
    },
    Knob {
        name: "read-repair",
        label: "Read repair",
        help: "After a read, the coordinator updates the replicas that returned stale versions.",
        source: "on: DeCandia et al. 2007, section 5; the switch is the simulator's own",
        default: "true",
        kind: Kind::Switch,
        group: "repair",
        live: true,
    },
    Knob {
        name: "merkle-interval",
        label: "Anti-entropy interval",
        help: "How often a node compares the Merkle tree of one key range with another replica.",
        source: "30 s: the paper gives none (section 4.7)",
        default: "30s",
        kind: TURNS,
        group: "repair",
        live: true,
    },
    Knob {
        name: "requests",
        label: "Request rate",
        help: "Client requests per node per second, spread over 1,000 carts. Nodes detect failures only when a request \
               goes unanswered.",
        source: "simulator default",
        default: "0",
        kind: Kind::Int(0, 100),
        group: "cluster",
        live: false,
    },
    settings::ABSENT,
];
