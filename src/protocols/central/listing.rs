//! Polling a central server as pseudocode, for the Code view.

use crate::report::listing::{Evidence::*, Line, Listing, Trigger::*};

pub const LISTINGS: &[Listing] = &[Listing::new("central", "Central server", LINES)];

const LINES: &[Line] = &[
    Line::new("on write, and until confirmed:").on(&[Command, Timer("poll")]),
    Line::new("    send(server, value)").when(&[Sent(&["write"])]),
    Line::new("every round, except at the server:").on(&[Timer("poll")]),
    Line::new("    poll(server, hash(value))").when(&[Sent(&["poll"])]),
    Line::new("on poll(their_hash):").on(&[Message("poll")]),
    Line::new("    if their_hash == hash(value):"),
    Line::new("        send(sender, NOT_MODIFIED)").when(&[Sent(&["unchanged"])]),
    Line::new("    else: send(sender, value)").when(&[Sent(&["answer"])]),
    Line::new("on receive(news):").on(&[Message("answer"), Message("write")]),
    Line::new("    if news is newer:").when(&[HasUpdates]),
    Line::new("        value = news").when(&[Learned]),
];
