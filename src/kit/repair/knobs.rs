//! Anti-entropy settings. [`SWITCH`], [`INTERVAL`] and [`MODE`] apply only when it backs up another protocol.

use super::DIRECTIONS;
use crate::knob::{Kind, Knob};
use crate::time::Duration;

/// Setting: whether anti-entropy runs as a backup for rumor mongering or direct mail.
pub const SWITCH: Knob = Knob {
    name: "anti-entropy",
    label: "Anti-entropy",
    help: "Each node periodically compares its data with a random peer. This repairs missed updates but adds constant \
           background traffic.",
    source: "Demers et al. 1987, section 1.3: the backup for rumor mongering and direct mail",
    default: "false",
    kind: Kind::Switch,
    group: "repair",
    live: true,
};

/// Setting: the time between a node's exchanges, when anti-entropy is a backup.
pub const INTERVAL: Knob = Knob {
    name: "repair-interval",
    label: "Repair interval",
    help: "The time between a node's anti-entropy exchanges. Shorter intervals repair sooner but send more traffic.",
    source: "10 s: ten rounds of gossip; Demers et al. 1987 run it far less often than rumors",
    default: "10s",
    kind: Kind::Time(Duration::from_millis(1), Duration::from_secs(86_400)),
    group: "repair",
    live: true,
};

/// Setting: push, pull or push-pull, when anti-entropy is a backup.
pub const MODE: Knob = Knob {
    name: "repair-mode",
    label: "Repair direction",
    help: "Whether the node that starts an exchange sends updates (push), requests them (pull) or does both.",
    source: "Demers et al. 1987, section 1.3: push-pull repairs both nodes",
    default: "push-pull",
    kind: Kind::Choice(DIRECTIONS),
    group: "repair",
    live: true,
};

/// Setting: how replicas find their differences.
pub const COMPARE: Knob = Knob {
    name: "compare",
    label: "Comparison method",
    help: "full: send all entries. versions: send a digest, then the entries that differ. merkle: compare Merkle \
           trees, which takes more messages but saves bytes when few entries differ.",
    source: "full: Demers et al. 1987, section 1.3; versions: van Renesse et al. 2008; merkle: DeCandia et al. 2007, section 4.7",
    default: "full",
    kind: Kind::Choice(&["full", "versions", "merkle"]),
    group: "repair",
    live: false,
};

/// Setting: the maximum number of updates in one message.
pub const BUDGET: Knob = Knob {
    name: "budget",
    label: "Updates per message",
    help: "The maximum number of updates in one anti-entropy message; 0 means no limit. With a lower limit, nodes need \
           more rounds to catch up.",
    source: "0: no limit; van Renesse et al. 2008 use 100",
    default: "0",
    kind: Kind::Int(0, 100_000),
    group: "repair",
    live: true,
};

/// Setting: which updates are sent first when not all fit in a message.
pub const ORDER: Knob = Knob {
    name: "order",
    label: "Update priority",
    help: "Which updates are sent first when they do not fit in one message (versions and merkle only). precise: the \
           newest or oldest writes, at the cost of larger digests. scuttle: the lowest versions, either a few per \
           writer (breadth) or one writer at a time (depth).",
    source: "van Renesse et al. 2008, section 3: scuttle-depth keeps staleness lowest",
    default: "scuttle-depth",
    kind: Kind::Choice(&["precise-newest", "precise-oldest", "scuttle-breadth", "scuttle-depth"]),
    group: "repair",
    live: false,
};

/// Setting: the number of children per Merkle tree node.
pub const MERKLE_FANOUT: Knob = Knob {
    name: "merkle-fanout",
    label: "Merkle branching",
    help: "The number of children per Merkle tree node. Higher values give smaller buckets but send more hashes per \
           level.",
    source: "16: a nibble of the key per level; Riak's trees have 1024 (basho/riak_core: hashtree.erl WIDTH)",
    default: "16",
    kind: Kind::Int(2, 1_024),
    group: "repair",
    live: false,
};

/// Setting: the number of levels below the Merkle tree's root.
pub const MERKLE_DEPTH: Knob = Knob {
    name: "merkle-depth",
    label: "Merkle depth",
    help: "The number of levels below the Merkle tree's root. Each extra level gives smaller buckets and adds one \
           message per exchange.",
    source: "2: 256 buckets for a few thousand entries; Riak's trees have 2 levels (basho/riak_core: hashtree.erl)",
    default: "2",
    kind: Kind::Int(1, 10),
    group: "repair",
    live: false,
};
