//! Consul as pseudocode, for the Code view.

use crate::belief::Belief::{Alive, Dead};
use crate::protocols::swim::listing::{ANSWER, MEMBER_GOSSIP, PROBE, SUSPICION};
use crate::report::listing::{Evidence::*, Line, Listing, Show, Trigger::*};

pub const LISTINGS: &[Listing] =
    &[Listing::new("catalog", "Catalog", CATALOG), PROBE, ANSWER, SUSPICION, MEMBER_GOSSIP];

const CATALOG: &[Line] = &[
    Line::block("sync", "on service change or catalog sync:").on(&[Command, Timer("catalog sync")]),
    Line::new("    register(server, service)").when(&[Sent(&["register"])]),
    Line::block("register", "on register(service):").on(&[Message("register")]),
    Line::new("    if follower: forward(leader)").when(&[Sent(&["register"])]),
    Line::new("    else: write_and_replicate(service)").when(&[Sent(&["replicate"]), Increased("index")]),
    Line::block("member", "on member change, as leader:")
        .on(&[Anything])
        .when(&[BeliefChanged, Increased("index")])
        .shows(Show::Nothing),
    Line::new("    if dead: catalog[member] = critical")
        .when(&[Believes(Dead), Increased("index")])
        .shows(Show::Nothing),
    Line::new("    if alive: catalog[member] = passing")
        .when(&[Believes(Alive), Increased("index")])
        .shows(Show::Nothing),
    Line::new("    replicate_to(followers)").when(&[Sent(&["replicate"]), BeliefChanged]).shows(Show::Receivers),
    Line::block("replicate", "on replicate(entries):").on(&[Message("replicate")]),
    Line::new("    catalog.apply(entries)").when(&[Increased("index")]),
];
