//! Dynamo as pseudocode, for the Code view.

use crate::report::listing::Condition::On;
use crate::report::listing::Relation::*;
use crate::report::listing::Trigger::*;
use crate::report::listing::{Line, Listing, Show};

pub const LISTINGS: &[Listing] = &[
    Listing::new("quorum", "Quorum", QUORUM),
    Listing::new("handoff", "Hinted handoff", HANDOFF),
    Listing::new("gossip", "Gossip", GOSSIP),
    Listing::new("versions", "Vector clocks", VERSIONS),
];

/// The pseudocode of a quorum request, which spans several handler calls. In it, `pending` means that some node may
/// still reply.
const QUORUM: &[Line] = &[
    Line::block("request", "on request(cart):").on(&[Anything]).runs("request"),
    Line::new("    if from a client and I am no replica:"),
    Line::new("        return forward(replica)").runs("forward").sends(&["order"]),
    Line::new("    read(first {n} live nodes)").runs("read"),
    Line::new("    while replies < {r} and pending: wait").compares("await replies", Less),
    Line::new("    if updating:"),
    Line::new("        write(first {n} live nodes)").runs("write"),
    Line::new("        while acks < {w} and pending: wait").compares("await acks", Less),
    Line::new("    if that was a quorum: answer(ok)").compares("quorum", AtLeast),
    Line::new("    else: answer(failure)").runs("fail"),
    Line::new("    if reading and none pending:").needs(&[On("read-repair")]),
    Line::new("        repair(stale replicas)").runs("repair").needs(&[On("read-repair")]),
];

const HANDOFF: &[Line] = &[
    Line::block("down", "on timeout or refused connection:").on(&[Anything]).shows(Show::Nothing),
    Line::new("    mark_down(peer)").runs("down"),
    Line::block("write", "on write(cart, replica):").on(&[Message("write")]),
    Line::new("    if replica is me:"),
    Line::new("        store(cart)").runs("store").shows(Show::Nothing),
    Line::new("    else:"),
    Line::new("        store_hint(cart, replica)").runs("hint"),
    Line::new("    ack(sender)").runs("ack").sends(&["written"]),
    Line::block("up", "on reply from a peer marked down:").on(&[AnyMessage]),
    Line::new("    mark_up(peer)").runs("up"),
    Line::new("    send(peer, its hints)").runs("hand over").sends(&["write"]),
];

const GOSSIP: &[Line] = &[
    Line::block("round", "every {gossip-interval}:").on(&[Timer("gossip")]),
    Line::new("    send(random_member(), digest)").runs("offer").sends(&["offer"]),
    Line::block("digest", "on digest(theirs):").on(&[Message("offer")]),
    Line::new("    if theirs != digest:").tests("differs"),
    Line::new("        send(sender, history)").runs("differs").sends(&["history"]),
    Line::block("history", "on history(theirs):").on(&[Message("history")]),
    Line::new("    history.merge(theirs)").runs("merge"),
    Line::new("    if theirs is full: send(what it lacks)").runs("rest").sends(&["history"]),
];

/// The pseudocode of a replica merging a write. The replica's version vector covers all the siblings that it holds.
const VERSIONS: &[Line] = &[
    Line::block("write", "on write(theirs):").on(&[Message("write")]).shows(Show::Nothing),
    Line::new("    if a counter of theirs > mine:").compares("ahead", Greater),
    Line::new("        add(their new versions)").runs("ahead").shows(Show::Nothing),
    Line::new("    if they have superseded my version:").tests("superseded"),
    Line::new("        drop(my version)").runs("superseded").shows(Show::Nothing),
    Line::new("    if len(versions) > 1:").compares("siblings", Greater),
    Line::new("        keep(versions)  # siblings").runs("siblings").shows(Show::Nothing),
];
