//! What can be set, by the names of `riak.conf` and of the programs' settings, and what follows from it.

use super::claim::Claim;
use super::ring::Document;
use super::watcher::TICKS;
use crate::knob::{Kind, Knob, Problem};
use crate::protocol::NodeId;
use crate::settings::{self, Settings};
use crate::time::Duration;
use std::rc::Rc;

/// The settings, as the protocol uses them.
#[derive(Clone, Debug)]
pub struct Config {
    pub nodes: u32,
    pub seed: u32,
    pub partitions: u32,
    pub spacing: usize,
    /// N, R and W.
    pub copies: u32,
    pub reads: u32,
    pub writes: u32,
    pub gossip_limit: u32,
    pub gossip_period: Duration,
    pub gossip_interval: Duration,
    ticktime: Duration,
    pub inactivity: Duration,
    pub transfers: u32,
    pub entropy_tick: Duration,
    /// The ring before the run.
    pub founding: Rc<Document>,
}

/// Every two nodes are connected, and the ring has a clock of each node for each node.
const MOST_NODES: u32 = 2_000;

impl Config {
    /// Reads the settings, and refuses what contradicts each other.
    pub fn new(settings: &Settings) -> Result<Self, Problem> {
        if settings.nodes > MOST_NODES {
            let message = format!(
                "In Riak everybody is connected with everybody: it is for up to {MOST_NODES} nodes here, not {}.",
                settings.nodes
            );
            return Err(Problem::new("nodes", message));
        }
        let partitions = settings.choice("ring-size").parse().unwrap_or(64);
        let members: Vec<_> = (1..=settings::present(settings)).map(NodeId::new).collect();
        let mut founding = Document::new(NodeId::NOBODY, settings.nodes, &members, partitions);
        let spacing = settings.int("target-n-val") as usize;
        founding.give(&Claim { members: &members, spacing }.initial(partitions as usize));
        let copies = settings.int("n-val");
        Ok(Self {
            nodes: settings.nodes,
            seed: settings.seed,
            partitions,
            spacing,
            copies,
            reads: settings.int("r").min(copies),
            writes: settings.int("w").min(copies),
            gossip_limit: settings.int("gossip-limit"),
            gossip_period: Duration::from_secs(10),
            gossip_interval: settings.time("gossip-interval"),
            ticktime: settings.time("net-ticktime"),
            inactivity: settings.time("vnode-inactivity-timeout"),
            transfers: settings.int("transfer-limit"),
            entropy_tick: settings.time("anti-entropy-tick"),
            founding: Rc::new(founding),
        })
    }

    /// How far apart the ticks of connections are.
    pub fn tick(&self) -> Duration {
        Duration::from_micros(self.ticktime.micros() / u64::from(TICKS))
    }

    /// The ring of a node that is on its own.
    pub fn alone(&self, me: NodeId) -> Document {
        Document::new(me, self.nodes, &[me], self.partitions)
    }

    /// For how long after the last command a run is measured, if nobody says: until a silent machine is given up by all.
    pub fn horizon(settings: &Settings) -> Duration {
        settings.time("net-ticktime") * 2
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
    let kind = Kind::Time(Duration::from_millis(100), Duration::from_secs(86_400));
    Knob { name, label, help, source, default, kind, group, live: true }
}

const fn copies(
    name: &'static str,
    label: &'static str,
    help: &'static str,
    source: &'static str,
    default: &'static str,
) -> Knob {
    Knob { name, label, help, source, default, kind: Kind::Int(1, 10), group: "cluster", live: true }
}

/// The protocol's knobs.
pub const KNOBS: &[Knob] = &[
    Knob {
        name: "ring-size",
        label: "Partitions",
        help: "Into how many equal parts the ring of keys is cut. That is chosen when a cluster begins: some ten for each node that it may come to have.",
        source: "64: ring_size (riak_core: riak_core.app.src: ring_creation_size)",
        default: "64",
        kind: Kind::Choice(&["8", "16", "32", "64", "128", "256", "512", "1024"]),
        group: "cluster",
        live: false,
    },
    copies(
        "n-val",
        "N: copies",
        "How many nodes are to have each key: the first ones on the way around the ring.",
        "3: buckets.default.n_val (riak_core: priv/riak_core.schema)",
        "3",
    ),
    copies(
        "r",
        "R: answers to a read",
        "How many of the N must answer before a client is told; more than N counts as N. With R + W > N, who reads has met what was written.",
        "2: buckets.default.r is quorum, more than half of 3 (riak_kv: priv/riak_kv.schema)",
        "2",
    ),
    copies(
        "w",
        "W: answers to a write",
        "How many of the N must have written it down before a customer is told that it is done.",
        "2: buckets.default.w is quorum, more than half of 3 (riak_kv: priv/riak_kv.schema)",
        "2",
    ),
    Knob {
        name: "target-n-val",
        label: "Spacing",
        help: "Of so many neighboring partitions each is to belong to another node, so that copies lie apart.",
        source: "4: target_n_val (riak_core: riak_core.app.src)",
        default: "4",
        kind: Kind::Int(1, 10),
        group: "cluster",
        live: false,
    },
    Knob {
        name: "gossip-limit",
        label: "Tokens",
        help: "How many copies of the ring a node may push in ten seconds. What it has to say beyond that, it keeps to itself.",
        source: "45: gossip_limit (riak_core: riak_core_gossip.erl: DEFAULT_LIMIT)",
        default: "45",
        kind: Kind::Int(1, 10_000),
        group: "spread",
        live: true,
    },
    time(
        "gossip-interval",
        "Time between reports",
        "How often a node says to all that it serves requests. After a cut has healed, it may take so long until others send it some again.",
        "1 min: gossip_interval (riak_core: riak_core.app.src)",
        "60s",
        "detector",
    ),
    time(
        "net-ticktime",
        "Tick time",
        "How long a machine must be silent until its connections count as broken: a quarter more or less. If only the process ends, all know at once.",
        "1 min: erlang.distribution.net_ticktime (Erlang/OTP: net_kernel)",
        "60s",
        "detector",
    ),
    time(
        "vnode-inactivity-timeout",
        "Rest before handoff",
        "A fallback partition hands its data back after being idle for one to two times this long.",
        "1 min: vnode_inactivity_timeout (riak_core: riak_core.app.src)",
        "60s",
        "repair",
    ),
    Knob {
        name: "transfer-limit",
        label: "Transfers at a time",
        help: "How many partitions a node hands over at the same time, when the ring changes.",
        source: "2: transfer_limit (riak_core: priv/riak_core.schema)",
        default: "2",
        kind: Kind::Int(1, 1_024),
        group: "repair",
        live: true,
    },
    time(
        "anti-entropy-tick",
        "Time between comparisons",
        "How often a node compares one partition with one of the others that have copies of it.",
        "15 s: anti_entropy_tick (riak_kv: riak_kv_entropy_manager.erl)",
        "15s",
        "repair",
    ),
    settings::ABSENT,
];
