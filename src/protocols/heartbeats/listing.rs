//! Gossiped heartbeats as pseudocode, for the Code view.

use crate::report::listing::Condition::*;
use crate::report::listing::Relation::Greater;
use crate::report::listing::Trigger::*;
use crate::report::listing::{Line, Listing, Show};

pub const LISTINGS: &[Listing] = &[Listing::new("heartbeats", "Gossiped heartbeats", LINES)];

const LINES: &[Line] = &[
    Line::block("round", "every round:").on(&[Timer("heartbeat")]),
    Line::new("    counters[me] += 1").runs("beat"),
    Line::new("    if a counter is stuck for {timeout}:")
        .compares("stuck", Greater)
        .only(&[Is("detector", &["timeout"])]),
    Line::new("    if phi(peer) > {phi-threshold}:").compares("stuck", Greater).only(&[Not("detector", &["timeout"])]),
    Line::new("        declare_dead(peer)").runs("stuck"),
    Line::new("    if dead {cleanup}x as long: forget(peer)").compares("forget", Greater),
    Line::new("    send(random_peer(), live counters)").runs("send").sends(&["counts"]).shows(Show::Receivers),
    Line::block("receive", "on receive(theirs):").on(&[Message("counts")]).shows(Show::Sender),
    Line::new("    if theirs[peer] > counters[peer]:").compares("higher", Greater),
    Line::new("        counters[peer] = theirs[peer]").runs("higher"),
    Line::new("        if not alive: mark_alive(peer)").runs("revive"),
];
