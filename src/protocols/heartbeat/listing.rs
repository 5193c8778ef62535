//! All-to-all heartbeats as pseudocode, for the Code view.

use crate::report::listing::Relation::Greater;
use crate::report::listing::Trigger::*;
use crate::report::listing::{Line, Listing, Show};

pub const LISTINGS: &[Listing] = &[Listing::new("heartbeat", "All-to-all heartbeats", LINES)];

const LINES: &[Line] = &[
    Line::block("round", "every round:").on(&[Timer("heartbeat")]),
    Line::new("    send(all neighbors, HEARTBEAT)").runs("beat").sends(&["heartbeat"]).shows(Show::Receivers),
    Line::new("    if a live peer's silence > {timeout}:").compares("silent", Greater),
    Line::new("        declare_dead(peer)").runs("silent"),
    Line::block("receive", "on heartbeat:").on(&[Message("heartbeat")]).shows(Show::Sender),
    Line::new("    last_heard[sender] = now").runs("heard"),
    Line::new("    if sender was declared dead:"),
    Line::new("        mark_alive(sender)").runs("revive"),
];
