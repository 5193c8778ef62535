//! Push-sum as pseudocode, for the Code view.

use crate::report::listing::Trigger::*;
use crate::report::listing::{Line, Listing, Show};

pub const LISTINGS: &[Listing] = &[Listing::new("push-sum", "Push-sum", LINES)];

const LINES: &[Line] = &[
    Line::block("round", "every round:").on(&[Timer("gossip")]),
    Line::new("    sum /= 2").runs("sum"),
    Line::new("    weight /= 2").runs("weight"),
    Line::new("    send(random_peer(), sum, weight)").runs("send").sends(&["half"]).shows(Show::Receivers),
    Line::block("receive", "on receive(their_sum, their_weight):").on(&[Message("half")]).shows(Show::Sender),
    Line::new("    sum += their_sum").runs("sum"),
    Line::new("    weight += their_weight").runs("weight"),
    Line::new("    estimate = sum / weight").runs("estimate"),
];
