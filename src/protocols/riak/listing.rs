//! Riak as pseudocode, for the Code view.

use crate::protocol::Belief::{Alive, Dead};
use crate::report::listing::{Evidence::*, Line, Listing, Show, Trigger::*};

pub const LISTINGS: &[Listing] = &[
    Listing::new("broadcast", "Broadcast tree", BROADCAST),
    Listing::new("ring", "Ring gossip", RING),
    Listing::new("failure", "Failure detection", FAILURE),
];

const BROADCAST: &[Line] = &[
    Line::block("receive", "on write or receive(news):").on(&[Command, Message("broadcast")]),
    Line::new("    if news is newer:").when(&[Either(&[HasUpdates, Learned])]),
    Line::new("        send(eager peers, news)").when(&[Sent(&["broadcast"])]),
    Line::new("    else: send(sender, PRUNE)").when(&[Sent(&["prune"])]),
    Line::block("lazy", "every second, until acknowledged:").on(&[Timer("lazy push")]),
    Line::new("    send(lazy peers, IHAVE(id))").when(&[Sent(&["i-have"])]),
    Line::block("ihave", "on IHAVE(id):").on(&[Message("i-have")]).when(&[Always]),
    Line::new("    if I lack it: send(sender, GRAFT)").when(&[Sent(&["graft"])]),
    Line::block("graft", "on GRAFT:  # the link turns eager").on(&[Message("graft")]),
    Line::new("    send(sender, news)").when(&[Sent(&["broadcast"])]),
];

const RING: &[Line] = &[
    Line::block("round", "every gossip period:").on(&[Timer("ring gossip")]),
    Line::new("    refill(rate limit)").when(&[Always]),
    Line::new("    send(random_member(), ring)").when(&[Sent(&["ring"])]),
    Line::block("receive", "on ring(theirs):").on(&[Message("ring")]),
    Line::new("    if merging it changes my ring:").when(&[Always]),
    Line::new("        send(two children, ring)").when(&[Sent(&["ring"])]),
];

const FAILURE: &[Line] = &[
    Line::block("tick", "every net tick:").on(&[Timer("net tick")]),
    Line::new("    send(idle connections, TICK)").when(&[Sent(&["tick"])]),
    Line::block("down", "if closed, or silent for 4 ticks:").on(&[Anything]).shows(Show::Nothing),
    Line::new("    mark_down(peer)").when(&[Believes(Dead)]),
    Line::block("announce", "every {gossip-interval}:").on(&[Timer("service announcement")]),
    Line::new("    send(all members, UP)").when(&[Sent(&["up"])]),
    Line::block("up", "on UP:").on(&[Message("up")]).when(&[Always]),
    Line::new("    mark_up(sender)").when(&[Believes(Alive)]),
];
