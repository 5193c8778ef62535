//! Direct mail as pseudocode, for the Code view.

use crate::report::listing::{Condition::*, Evidence::*, Line, Listing, Trigger::*};

pub const LISTINGS: &[Listing] = &[Listing::new("mail", "Direct mail", LINES)];

const LINES: &[Line] = &[
    Line::block("write", "on write(news):").on(&[Command]),
    Line::new("    value = news").when(&[Learned]),
    Line::new("    send(all neighbors, news)").when(&[Sent(&["mail"])]),
    Line::block("receive", "on receive(news):").on(&[Message("mail"), Message("state")]),
    Line::new("    if news is newer:").when(&[HasUpdates]),
    Line::new("        value = news").when(&[Learned]),
    Line::block("repair", "every few rounds:").on(&[Timer("anti-entropy")]).needs(&[On("anti-entropy")]),
    Line::new("    reconcile(random_peer())")
        .when(&[Sent(&["state", "ask", "digest", "hashes"])])
        .needs(&[On("anti-entropy")]),
];
