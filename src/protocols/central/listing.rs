//! Polling a central server as pseudocode, for the Code view.

use crate::report::listing::Trigger::*;
use crate::report::listing::{Line, Listing};

pub const LISTINGS: &[Listing] = &[Listing::new("central", "Central server", LINES)];

const LINES: &[Line] = &[
    Line::block("write", "on write, and until confirmed:").on(&[Command, Timer("poll")]),
    Line::new("    send(server, value)").runs("write").sends(&["write"]),
    Line::block("round", "every round, except at the server:").on(&[Timer("poll")]),
    Line::new("    poll(server, what I have)").runs("poll").sends(&["poll"]),
    Line::block("poll", "on poll(theirs):").on(&[Message("poll")]),
    Line::new("    if theirs is the same as mine:"),
    Line::new("        send(sender, NO_CHANGE)").runs("unchanged").sends(&["unchanged"]),
    Line::new("    else: send(sender, value)").runs("answer").sends(&["answer"]),
    Line::block("receive", "on receive(news):").on(&[AnyMessage]),
    Line::new("    if news is newer:").tests("newer"),
    Line::new("        value = news").runs("newer"),
];
