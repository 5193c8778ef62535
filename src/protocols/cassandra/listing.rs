//! Cassandra as pseudocode, for the Code view.

use super::{Node, Peer};
use crate::protocol::Belief::{Alive, Dead};
use crate::protocol::NodeId;
use crate::report::listing::{Evidence::*, Line, Listing, Show, Trigger::*, Variable};

pub const LISTINGS: &[Listing] =
    &[Listing::new("gossip", "Gossip", GOSSIP), Listing::new("failure", "Failure detection", FAILURE)];

const GOSSIP: &[Line] = &[
    Line::block("round", "every second:").on(&[Timer("gossip and φ check")]),
    Line::new("    heartbeat = next_version()").when(&[Increased("heartbeat")]),
    Line::new("    send(1 to 3 peers, SYN, digests)").when(&[Sent(&["syn"])]),
    Line::block("syn", "on SYN(digests):").on(&[Message("syn")]),
    Line::new("    send(ACK, newer, requests)").when(&[Sent(&["ack"])]),
    Line::block("ack", "on ACK(newer, requests):").on(&[Message("ack")]),
    Line::new("    apply(newer)").when(&[Either(&[Learned, Increased("version")])]),
    Line::new("    send(ACK2, requested)").when(&[Sent(&["ack2"])]),
    Line::block("ack2", "on ACK2(requested):").on(&[Message("ack2")]).when(&[Always]),
    Line::new("    apply(requested)").when(&[Either(&[Learned, Increased("version")])]),
];

const FAILURE: &[Line] = &[
    Line::block("round", "every second:").on(&[Timer("gossip and φ check")]),
    Line::new("    if phi(peer) > {phi-convict-threshold}:"),
    Line::new("        mark_down(peer)").when(&[Believes(Dead)]),
    Line::block("gossip", "on gossip about peer:").on(&[Message("ack"), Message("ack2")]).shows(Show::Sender),
    Line::new("    if its heartbeat is newer:"),
    Line::new("        record_arrival(peer)").when(&[Increased("version")]),
    Line::new("    if it is down or has restarted:"),
    Line::new("        send(peer, ECHO)").when(&[Sent(&["echo"])]),
    Line::block("echo", "on ECHO reply:").on(&[Message("echo-reply")]),
    Line::new("    mark_up(sender)").when(&[Believes(Alive)]),
];

pub fn variables(node: &Node) -> Vec<Variable> {
    let variable = |(subject, peer): (NodeId, &Peer)| match subject == node.me {
        true => Variable::new("heartbeat", peer.heartbeat),
        false => Variable::about("version", subject, peer.heartbeat),
    };
    (1..).map(NodeId::new).zip(&node.peers).map(variable).collect()
}
