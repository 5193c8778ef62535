//! Direct mail as pseudocode, for the Code view.

use crate::report::listing::Condition::*;
use crate::report::listing::Trigger::*;
use crate::report::listing::{Line, Listing};

pub const LISTINGS: &[Listing] = &[Listing::new("mail", "Direct mail", LINES)];

const LINES: &[Line] = &[
    Line::block("write", "on write(news):").on(&[Command]),
    Line::new("    value = news").runs("newer"),
    Line::new("    send(all neighbors, news)").runs("mail").sends(&["mail"]),
    Line::block("receive", "on receive(news):").on(&[AnyMessage]),
    Line::new("    if news is newer:").tests("newer"),
    Line::new("        value = news").runs("newer"),
    Line::block("repair", "every {repair-interval}:").on(&[Timer("anti-entropy")]).needs(&[On("anti-entropy")]),
    Line::new("    reconcile(random_peer())")
        .runs("reconcile")
        .sends(&["state", "ask", "digest", "hashes"])
        .needs(&[On("anti-entropy")]),
];
