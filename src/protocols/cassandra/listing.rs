//! Cassandra as pseudocode, for the Code view.

use crate::report::listing::Relation::Greater;
use crate::report::listing::Trigger::*;
use crate::report::listing::{Line, Listing, Show};

pub const LISTINGS: &[Listing] =
    &[Listing::new("gossip", "Gossip", GOSSIP), Listing::new("failure", "Failure detection", FAILURE)];

const GOSSIP: &[Line] = &[
    Line::block("round", "every second:").on(&[Timer("gossip-and-check")]),
    Line::new("    heartbeat = next_version()").runs("beat"),
    Line::new("    send(1 to 3 peers, SYN, digests)").runs("syn").sends(&["syn"]),
    Line::block("syn", "on SYN(digests):").on(&[Message("syn")]),
    Line::new("    send(ACK, newer, requests)").runs("ack").sends(&["ack"]),
    Line::block("ack", "on ACK(newer, requests):").on(&[Message("ack")]),
    Line::new("    apply(newer)").runs("apply"),
    Line::new("    send(ACK2, requested)").runs("ack2").sends(&["ack2"]),
    Line::block("ack2", "on ACK2(requested):").on(&[Message("ack2")]),
    Line::new("    apply(requested)").runs("apply"),
];

const FAILURE: &[Line] = &[
    Line::block("round", "every second, unless I just stalled:").on(&[Timer("gossip-and-check")]),
    Line::new("    if phi(peer) > {phi-convict-threshold}:").compares("convict", Greater),
    Line::new("        mark_down(peer)").runs("convict"),
    Line::block("gossip", "on gossip about peer:").on(&[Message("ack"), Message("ack2")]).shows(Show::Sender),
    Line::new("    if (generation, heartbeat) is newer:").compares("arrival", Greater),
    Line::new("        record_arrival(peer)").runs("arrival"),
    Line::new("    if it has restarted: mark_down(peer)").runs("restarted"),
    Line::new("    if it is down: send(peer, ECHO)").runs("echo").sends(&["echo"]),
    Line::block("echo", "on ECHO reply in time:").on(&[Message("echo-reply")]),
    Line::new("    mark_up(sender)").runs("up"),
];
