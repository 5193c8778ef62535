//! The settings of rumor mongering.

use crate::kit::content::{GRACE, MERGE};
use crate::kit::repair::{self, DIRECTIONS};
use crate::kit::table::VALUE_BYTES;
use crate::knob::{Kind, Knob};
use crate::protocol::MAX_PEERS;

/// All settings, in the order in which the web page shows them.
pub(super) const KNOBS: &[Knob] = &[
    Knob {
        name: "mode",
        label: "Mode",
        help: "push: send updates. pull: request updates. push-pull: do both in one exchange. Push is faster at the \
               start, and pull at the end.",
        source: "Demers et al. 1987, section 1.4",
        default: "push",
        kind: Kind::Choice(DIRECTIONS),
        group: "spread",
        live: true,
    },
    Knob {
        name: "fanout",
        label: "Fanout",
        help: "The number of random peers a node contacts each round. Higher fanout is faster but sends more \
               duplicates.",
        source: "1: Demers et al. 1987; memberlist's GossipNodes is 3",
        default: "1",
        kind: Kind::Int(1, MAX_PEERS as u64),
        group: "spread",
        live: true,
    },
    Knob {
        name: "stop",
        label: "Stop rule",
        help: "When a node stops spreading an update. never: it keeps going. counter: after k redundant contacts. \
               coin: with probability 1/k after each redundant contact. sends: after k sends. retransmit: after \
               k·⌈log10(n+1)⌉ sends. heard: after receiving it k times.",
        source: "Demers et al. 1987, section 1.4; retransmit: hashicorp/memberlist: util.go retransmitLimit; heard: \
                 common in course assignments, with k = 10",
        default: "never",
        kind: Kind::Choice(&["never", "counter", "coin", "sends", "retransmit", "heard"]),
        group: "stop",
        live: true,
    },
    Knob {
        name: "k",
        label: "k",
        help: "The parameter of the stop rule. Higher values miss fewer nodes but send more messages.",
        source: "4: memberlist's RetransmitMult; Demers et al. 1987 try 1 to 5",
        default: "4",
        kind: Kind::Int(1, 100),
        group: "stop",
        live: true,
    },
    Knob {
        name: "feedback",
        label: "Feedback",
        help: "The counter and coin rules count only contacts with peers that already had the update. When off, they \
               count every contact.",
        source: "Demers et al. 1987, section 1.4: feedback performs better",
        default: "true",
        kind: Kind::Switch,
        group: "stop",
        live: true,
    },
    Knob {
        name: "reset",
        label: "Counter reset",
        help: "Resets the counter to zero whenever a peer needed the update.",
        source: "Demers et al. 1987, footnote to Table 3; also needed to reproduce Table 1",
        default: "true",
        kind: Kind::Switch,
        group: "stop",
        live: true,
    },
    Knob {
        name: "limit",
        label: "Connection limit",
        help: "The maximum number of incoming contacts a node accepts per round; 0 means no limit.",
        source: "Demers et al. 1987, section 1.4: connection limit",
        default: "0",
        kind: Kind::Int(0, 1_000),
        group: "stop",
        live: true,
    },
    Knob {
        name: "hunt",
        label: "Hunting",
        help: "The number of other peers a node tries in the same round after a rejection.",
        source: "Demers et al. 1987, section 1.4: hunting",
        default: "0",
        kind: Kind::Int(0, 1_000),
        group: "stop",
        live: true,
    },
    repair::SWITCH,
    repair::INTERVAL,
    repair::MODE,
    repair::COMPARE,
    repair::BUDGET,
    repair::ORDER,
    repair::MERKLE_FANOUT,
    repair::MERKLE_DEPTH,
    MERGE,
    GRACE,
    VALUE_BYTES,
];
