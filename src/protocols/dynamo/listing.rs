//! Dynamo as pseudocode, for the Code view.

use super::Node;
use crate::kit::Stored;
use crate::kit::siblings::Siblings;
use crate::protocol::Belief::{Alive, Dead};
use crate::report::listing::{Evidence, Evidence::*, Line, Listing, Show, Trigger::*, Variable};
use std::collections::BTreeMap;

pub const LISTINGS: &[Listing] = &[
    Listing::new("quorum", "Quorum", QUORUM),
    Listing::new("handoff", "Hinted handoff", HANDOFF),
    Listing::new("gossip", "Gossip", GOSSIP),
    Listing::new("versions", "Vector clocks", VERSIONS),
];

const QUORUM: &[Line] = &[
    Line::block("request", "on request(cart):").on(&[Command, Message("order"), Timer("client request")]),
    Line::new("    if I am not a replica:"),
    Line::new("        return forward(replica)").when(&[Sent(&["order"])]),
    Line::new("    read(first {n} live nodes)").when(&[Sent(&["read"])]),
    Line::new("    if updating, after {r} replies:").on(&[Message("found")]),
    Line::new("        write(first {n} live nodes)").when(&[Sent(&["write"]), Increased("write")]),
    Line::new("    after {r} replies or {w} acks:").on(&[Message("found"), Message("written")]),
    Line::new("        answer(client)").when(&[Either(&[Sent(&["answer"]), Answered])]),
    Line::new("    if reading, after all replies:").on(&[Message("found")]),
    Line::new("        repair(stale replicas)").when(&[Sent(&["write"]), Unchanged("write"), Unchanged("down")]),
];

const HANDOFF: &[Line] = &[
    Line::block("down", "on timeout or refused connection:").on(&[Anything]).shows(Show::Nothing),
    Line::new("    mark_down(peer)").when(&[Believes(Dead)]),
    Line::block("write", "on write(cart, replica):").on(&[Message("write")]),
    Line::new("    if replica is me:").when(&[Always]),
    Line::new("        store(cart)").when(&[Changed("carts")]).shows(Show::Nothing),
    Line::new("    else:"),
    Line::new("        store_hint(cart, replica)").when(&[Changed("hints")]).shows(Show::ChangedFor("hints")),
    Line::new("    ack(sender)").when(&[Sent(&["written"])]),
    Line::block("up", "on reply from a peer marked down:").on(&[AnyMessage]),
    Line::new("    mark_up(peer)").when(&[Believes(Alive), Changed("down")]),
    Line::new("    send(peer, its hints)").when(&[Sent(&["write"]), Believes(Alive), Changed("down")]),
];

const GOSSIP: &[Line] = &[
    Line::block("round", "every {gossip-interval}:").on(&[Timer("gossip")]),
    Line::new("    send(random_member(), digest)").when(&[Sent(&["offer"])]),
    Line::block("digest", "on digest(theirs):").on(&[Message("offer")]),
    Line::new("    if theirs != digest:").when(&[Sent(&["offer", "history"])]).shows(Show::Nothing),
    Line::new("        send(sender, history)").when(&[Sent(&["history"])]),
    Line::block("history", "on history(theirs):").on(&[Message("history")]).when(&[Always]),
    Line::new("    history.merge(theirs)").when(&[Either(&[Learned, BeliefChanged, Always])]),
    Line::new("    send(sender, what it lacks)").when(&[Sent(&["history"])]),
];

/// A node that already holds siblings compares each of them as `mine`.
const VERSIONS: &[Line] = &[
    Line::block("write", "on write(theirs):").on(&[Message("write")]).shows(Show::Nothing),
    Line::new("    if my counters are all >= theirs:").when(&[Always]),
    Line::new("        keep(mine)").when(&[Unchanged("carts"), Unchanged("hints")]),
    Line::new("    elif their counters are all >= mine:").when(&[STORED]).shows(Show::Nothing),
    Line::new("        replace(mine, theirs)")
        .when(&[STORED, Either(&[Unchanged("siblings"), Increased("fewer siblings")])])
        .shows(Show::Nothing),
    Line::new("    else:"),
    Line::new("        keep(mine, theirs)  # siblings").when(&[Increased("siblings")]).shows(Show::Nothing),
];

const STORED: Evidence = Either(&[Changed("carts"), Changed("hints")]);

/// `carts` and `hints` are checksums: only their changes mean anything.
pub fn variables(node: &Node) -> Vec<Variable> {
    let add = |sum: u32, versions: &Siblings| sum.wrapping_add(versions.digest() as u32);
    let carts = || node.carts.iter().map(|(_, versions)| versions);
    let mut hints = BTreeMap::new();
    for (replica, _, versions) in node.hints.iter() {
        let sum = hints.entry(replica).or_default();
        *sum = add(*sum, versions);
    }
    let copies = carts().chain(node.hints.iter().map(|(.., versions)| versions));
    let siblings: usize = copies.map(|versions| versions.values().skip(1).count()).sum();
    let mut variables = vec![
        Variable::new("write", node.latest_write()),
        Variable::new("down", node.silent.len() as u32),
        Variable::new("carts", carts().fold(0, add)),
        Variable::new("siblings", siblings as u32),
        Variable::new("fewer siblings", -(siblings as f64)),
    ];
    variables.extend(hints.into_iter().map(|(replica, sum)| Variable::about("hints", replica, sum)));
    variables
}
