//! Push-sum as pseudocode, for the Code view.

use super::Node;
use crate::report::listing::{Evidence::*, Line, Listing, Show::*, Trigger::*, Variable};

pub const LISTINGS: &[Listing] = &[Listing::new("push-sum", "Push-sum", LINES)];

const LINES: &[Line] = &[
    Line::block("round", "every round:").on(&[Timer("gossip")]),
    Line::new("    sum /= 2").when(&[Sent(&["half"])]).shows(Change("sum")),
    Line::new("    weight /= 2").when(&[Sent(&["half"])]).shows(Change("weight")),
    Line::new("    send(random_peer(), sum, weight)").when(&[Sent(&["half"])]).shows(Receivers),
    Line::block("receive", "on receive(their_sum, their_weight):").on(&[Message("half")]).shows(Sender),
    Line::new("    sum += their_sum").when(&[Always]).shows(Change("sum")),
    Line::new("    weight += their_weight").when(&[Always]).shows(Change("weight")),
    Line::new("    estimate = sum / weight").when(&[Always]).shows(Change("estimate")),
];

pub fn variables(node: &Node) -> Vec<Variable> {
    vec![
        Variable::new("sum", node.sum),
        Variable::new("weight", node.weight),
        Variable::new("estimate", node.estimate()),
    ]
}
