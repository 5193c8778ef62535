//! The broadcast challenge, with the message and latency targets of Fly.io's "Gossip Glomers", challenge 3e.

use crate::grade::property::Property;
use crate::grade::{Challenge, Row};
use crate::time::Duration;

/// A program must send fewer than this many messages per write.
const MESSAGES: u64 = 20;
/// The maximum time from a write until every node has it.
const MAX_LATENCY: Duration = Duration::from_secs(2);

pub const CHALLENGE: Challenge = Challenge {
    name: "broadcast",
    label: "Broadcast each write in two seconds with under 20 messages.",
    task: "Clients make ten writes per second across 25 nodes, and every message takes 100 ms. Deliver each write \
           to every node within two seconds, using fewer than 20 messages per write.",
    starter: include_str!("broadcast.py"),
    rows: &[
        Row {
            name: "fast",
            label: "Two seconds",
            nodes: 25,
            smallest: 2,
            plan: |plan| {
                plan.set("latency", "100ms");
                let start = plan.long_tailed(2.0, 120.0);
                plan.write(100, start, start + 10.0);
                plan.converge(3, 3);
                plan.require_after(3, Property::MaxLatency(MAX_LATENCY));
            },
        },
        Row {
            name: "frugal",
            label: "Twenty messages",
            nodes: 25,
            smallest: 25,
            plan: |plan| {
                plan.set("latency", "100ms");
                plan.write(100, 2.0, 12.0);
                plan.require(15.0, Property::AllKnow);
                plan.require(15.0, Property::MessagesPerWrite(MESSAGES));
            },
        },
    ],
};
