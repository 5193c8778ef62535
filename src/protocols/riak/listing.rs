//! Riak as pseudocode, for the Code view.

use crate::report::listing::Trigger::*;
use crate::report::listing::{Line, Listing, Show};

pub const LISTINGS: &[Listing] = &[
    Listing::new("broadcast", "Broadcast tree", BROADCAST),
    Listing::new("ring", "Ring gossip", RING),
    Listing::new("failure", "Failure detection", FAILURE),
];

const BROADCAST: &[Line] = &[
    Line::block("receive", "on write or receive(news):").on(&[Command, Message("broadcast")]),
    Line::new("    if news is newer:").tests("newer"),
    Line::new("        send(other eager peers, news)").runs("eager").sends(&["broadcast"]),
    Line::new("    else: send(sender, PRUNE)").runs("prune").sends(&["prune"]),
    Line::block("lazy", "every second, until acknowledged:").on(&[Timer("lazy-push")]),
    Line::new("    send(lazy peers, IHAVE(id))").runs("lazy").sends(&["i-have"]),
    Line::block("ihave", "on IHAVE(id):").on(&[Message("i-have")]),
    Line::new("    if I lack it:").tests("lack"),
    Line::new("        send(sender, GRAFT)").runs("lack").sends(&["graft"]),
    Line::block("graft", "on GRAFT, unless outdated:").on(&[Message("graft")]),
    Line::new("    send(sender, news)  # link turns eager").runs("graft").sends(&["broadcast"]),
];

const RING: &[Line] = &[
    Line::block("round", "every gossip period:").on(&[Timer("ring-gossip")]),
    Line::new("    refill(rate limit)").runs("refill"),
    Line::new("    send(random_member(), ring)").runs("push").sends(&["ring"]),
    Line::block("receive", "on ring(theirs):").on(&[Message("ring")]),
    Line::new("    if merging it changes my ring:").tests("changed"),
    Line::new("        if under the rate limit:"),
    Line::new("            send(two children, ring)").runs("push").sends(&["ring"]),
];

const FAILURE: &[Line] = &[
    Line::block("tick", "every net tick:").on(&[Timer("net-tick")]),
    Line::new("    send(idle connections, TICK)").runs("tick").sends(&["tick"]),
    Line::block("down", "if closed, or silent for 4 ticks:").on(&[Anything]).shows(Show::Nothing),
    Line::new("    mark_down(peer)").runs("down"),
    Line::block("announce", "every {gossip-interval}:").on(&[Timer("service-announcement")]),
    Line::new("    send(all members, UP)").runs("announce").sends(&["up"]),
    Line::block("up", "on UP:").on(&[Message("up")]),
    Line::new("    if sender is a member, and not up:").tests("up"),
    Line::new("        mark_up(sender)").runs("up"),
];
