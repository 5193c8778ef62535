//! Gossiped heartbeats as pseudocode, for the Code view.

use super::Node;
use crate::protocol::Belief::{Alive, Dead, Unknown};
use crate::protocol::NodeId;
use crate::report::listing::{Condition::*, Evidence::*, Line, Listing, Show, Trigger::*, Variable};

pub const LISTINGS: &[Listing] = &[Listing::new("heartbeats", "Gossiped heartbeats", LINES)];

const LINES: &[Line] = &[
    Line::block("round", "every round:").on(&[Timer("heartbeat")]),
    Line::new("    counters[me] += 1").when(&[Increased("own counter")]),
    Line::new("    send(random_peer(), counters)").when(&[Sent(&["counts"])]).shows(Show::Receivers),
    Line::new("    if a counter is stuck for {timeout}:").only(&[Is("detector", &["timeout"])]),
    Line::new("    if phi(peer) > {phi-threshold}:").only(&[Not("detector", &["timeout"])]),
    Line::new("        declare_dead(peer)").when(&[Believes(Dead)]),
    Line::new("    if stuck twice as long: forget(peer)").when(&[Believes(Unknown)]),
    Line::block("receive", "on receive(theirs):").on(&[Message("counts")]).shows(Show::Sender),
    Line::new("    if theirs[peer] > counters[peer]:").when(&[Always]),
    Line::new("        counters[peer] = theirs[peer]").when(&[Increased("counter")]),
    Line::new("        mark_alive(peer)").when(&[Believes(Alive)]),
];

pub fn variables(node: &Node) -> Vec<Variable> {
    let members = (1..).map(NodeId::new).zip(&node.members);
    let counters = members.map(|(subject, member)| Variable::about("counter", subject, member.heard.beats));
    counters.chain([Variable::new("own counter", node.own.beats)]).collect()
}
