//! All-to-all heartbeats as pseudocode, for the Code view.

use crate::protocol::Belief::{Alive, Dead};
use crate::report::listing::{Evidence::*, Line, Listing, Show, Trigger::*};

pub const LISTINGS: &[Listing] = &[Listing::new("heartbeat", "All-to-all heartbeats", LINES)];

const LINES: &[Line] = &[
    Line::block("round", "every round:").on(&[Timer("heartbeat")]),
    Line::new("    send(all neighbors, HEARTBEAT)").when(&[Sent(&["heartbeat"])]).shows(Show::Receivers),
    Line::new("    if a peer is silent for {timeout}:"),
    Line::new("        declare_dead(peer)").when(&[Believes(Dead)]),
    Line::block("receive", "on heartbeat:").on(&[Message("heartbeat")]).shows(Show::Sender),
    Line::new("    last_heard[sender] = now").when(&[Always]),
    Line::new("    if sender was declared dead:"),
    Line::new("        mark_alive(sender)").when(&[Believes(Alive)]),
];
