//! Polling a central server as pseudocode, for the Code view.

use crate::report::listing::{Evidence::*, Line, Listing, Trigger::*};

pub const LISTINGS: &[Listing] = &[Listing::new("central", "Central server", LINES)];

const LINES: &[Line] = &[
    Line::block("write", "on write, and until confirmed:").on(&[Command, Timer("poll")]),
    Line::new("    send(server, value)").when(&[Sent(&["write"])]),
    Line::block("round", "every round, except at the server:").on(&[Timer("poll")]),
    Line::new("    poll(server, what I have)").when(&[Sent(&["poll"])]),
    Line::block("poll", "on poll(theirs):").on(&[Message("poll")]),
    Line::new("    if theirs is up to date:"),
    Line::new("        send(sender, NO_CHANGE)").when(&[Sent(&["unchanged"])]),
    Line::new("    else: send(sender, value)").when(&[Sent(&["answer"])]),
    Line::block("receive", "on receive(news):").on(&[Message("answer"), Message("write")]),
    Line::new("    if news is newer:").when(&[HasUpdates]),
    Line::new("        value = news").when(&[Learned]),
];
