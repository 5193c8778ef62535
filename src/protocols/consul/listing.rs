//! Consul as pseudocode, for the Code view.

use crate::protocols::swim::listing::{ANSWER, MEMBER_GOSSIP, PROBE, SUSPICION};
use crate::report::listing::Trigger::*;
use crate::report::listing::{Line, Listing, Show};

pub const LISTINGS: &[Listing] =
    &[Listing::new("catalog", "Catalog", CATALOG), PROBE, ANSWER, SUSPICION, MEMBER_GOSSIP];

const CATALOG: &[Line] = &[
    Line::block("sync", "on service change or catalog sync:").on(&[Command, Timer("catalog-sync")]),
    Line::new("    register(server, service)").runs("sync"),
    Line::block("register", "on register(service):").on(&[Anything]),
    Line::new("    if follower: forward(leader)").runs("forward").sends(&["register"]),
    Line::new("    elif new: write_and_replicate()").runs("record"),
    Line::block("member", "on member change, as leader:").on(&[Anything]).shows(Show::Nothing),
    Line::new("    if dead: catalog[member] = critical").runs("critical"),
    Line::new("    if up: catalog[member] = passing").runs("passing"),
    Line::new("    if gone: deregister(member)").runs("deregister"),
    Line::new("    replicate_to(followers)").runs("replicate").sends(&["replicate"]).shows(Show::Receivers),
    Line::block("replicate", "on entries from my leader:").on(&[Message("replicate")]),
    Line::new("    catalog.apply(entries)").runs("apply"),
];
