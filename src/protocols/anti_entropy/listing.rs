//! Anti-entropy as pseudocode, for the Code view.

use super::Replica;
use crate::kit::content::{self, Merged, Payload};
use crate::report::listing::{Condition, Condition::*, Evidence::*, Line, Listing, Show, Trigger::*, Variable};

pub const LISTINGS: &[Listing] = &[
    Listing::new("anti-entropy", "Anti-entropy", LINES).with_program(PROGRAM),
    Listing::new("merge", "Merge rule", MERGE),
];

const FULL: Condition = Is("compare", &["full"]);
const DIGESTS: Condition = Not("compare", &["full"]);
const MERKLE: Condition = Is("compare", &["merkle"]);
const PUSHES: Condition = Not("mode", &["pull"]);
const PULL: Condition = Is("mode", &["pull"]);
const PULLS: Condition = Not("mode", &["push"]);

const LINES: &[Line] = &[
    Line::block("round", "every round:").on(&[Timer("anti-entropy")]),
    Line::new("    send(random_peer(), entries)").when(&[Sent(&["state"])]).only(&[FULL, PUSHES]),
    Line::new("    ask(random_peer())").when(&[Sent(&["ask"])]).only(&[FULL, PULL]),
    Line::new("    send(random_peer(), digest)").when(&[Sent(&["digest"])]).only(&[Is("compare", &["versions"])]),
    Line::new("    send(random_peer(), root_hash)").when(&[Sent(&["hashes"])]).only(&[MERKLE]),
    Line::block("ask", "on ask:").on(&[Message("ask")]).when(&[Always]).only(&[FULL, PULL]),
    Line::new("    send(sender, entries)").when(&[Sent(&["state"])]).only(&[FULL, PULL]),
    Line::block("hashes", "on hashes:").on(&[Message("hashes")]).when(&[Always]).only(&[MERKLE]),
    Line::new("    if a parent differs: send(children)").when(&[Sent(&["hashes"])]).only(&[MERKLE]),
    Line::new("    if a leaf differs: send(its digest)").when(&[Sent(&["digest"])]).only(&[MERKLE]),
    Line::block("digest", "on digest:").on(&[Message("digest")]).when(&[Always]).only(&[DIGESTS]),
    Line::new("    send(what it lacks); ask(what I lack)").when(&[Sent(&["state", "digest"])]).only(&[DIGESTS]),
    Line::block("receive", "on receive(theirs):").on(&[Message("state")]).when(&[Always]),
    Line::new("    send(sender, my newer entries)").when(&[Sent(&["state"])]).only(&[FULL, PUSHES]).needs(&[PULLS]),
    Line::new("    send(requested entries)").when(&[Sent(&["state"])]).only(&[DIGESTS, PUSHES, PULLS]),
    Line::new("    if one of theirs is newer:").when(&[HasUpdates]),
    Line::new("        store(it)").when(&[Learned]),
];

const LAST_WRITER: &[Condition] = &[Is("merge", &["last-writer"])];
const UNION: &[Condition] = &[Is("merge", &["union"])];
const COUNTER: &[Condition] = &[Is("merge", &["counter"])];
const TOMBSTONES: &[Condition] = &[Is("merge", &["tombstones"])];
const OTHER_RULES: &[Condition] = &[Not("merge", &["last-writer", "union", "counter", "tombstones"])];

/// Only a call that changes the replica lights these lines, so the latest change stays in view.
const MERGE: &[Line] = &[
    Line::block("delete", "on delete:").on(&[Command]).only(TOMBSTONES),
    Line::new("    mine = tombstone").when(&[Increased("tombstones")]).shows(Show::Nothing).only(TOMBSTONES),
    Line::block("expire", "after a tombstone is {grace} old:").on(&[Timer("tombstone expiry")]).only(TOMBSTONES),
    Line::new("    mine = None").when(&[Changed("tombstones")]).shows(Show::Nothing).only(TOMBSTONES),
    Line::block("receive", "on receive(theirs):").on(&[Message("state")]).shows(Show::Sender),
    Line::new("    if theirs.timestamp > mine.timestamp:").only(LAST_WRITER),
    Line::new("        mine = theirs")
        .when(&[Either(&[Changed("timestamp"), Changed("writer")])])
        .shows(Show::Nothing)
        .only(LAST_WRITER),
    Line::new("    mine = union(mine, theirs)").when(&[Learned]).shows(Show::Nothing).only(UNION),
    Line::new("    for n in nodes:").only(COUNTER),
    Line::new("        mine[n] = max(mine[n], theirs[n])").when(&[Learned]).shows(Show::Nothing).only(COUNTER),
    Line::new("    value = sum(mine)").when(&[Learned]).shows(Show::Change("count")).only(COUNTER),
    Line::new("    if mine is None or theirs is newer:").only(TOMBSTONES),
    Line::new("        mine = theirs").when(&[Learned]).shows(Show::Nothing).only(TOMBSTONES),
    Line::new("    mine = merge(mine, theirs)").when(&[Learned]).shows(Show::Nothing).only(OTHER_RULES),
];

pub fn variables(replica: &Replica) -> Vec<Variable> {
    let values = || replica.table.rows().iter().map(|row| &row.says);
    let tombstones = values().filter_map(Payload::deleted_at).count();
    let mut variables = vec![Variable::new("tombstones", tombstones as u32)];
    match content::sum(values()) {
        Some(Merged::LastWriter(register)) => variables.extend(register.get().into_iter().flat_map(|write| {
            [Variable::new("timestamp", write.at.micros() as f64), Variable::new("writer", write.by)]
        })),
        Some(Merged::Counter(counter)) => variables.push(Variable::new("count", counter.value() as f64)),
        _ => {}
    }
    variables
}

const PROGRAM: &[Line] = &[
    Line::new(
        "\
known = {}  # the newest value of each key

def on_write(key, value):
    known[key] = value

def on_tick():
    for peer in random_peers(1):",
    ),
    Line::new("        send(peer, (\"reconcile\", known))").only(&[PUSHES]),
    Line::new("        send(peer, (\"reconcile\", {}))").only(&[PULL]),
    Line::new("\ndef on_message(sender, message):\n    kind, theirs = message"),
    Line::new(
        "    newer = {k: v for k, v in known.items() if v > theirs.get(k, 0)}
    if kind == \"reconcile\" and newer:
        send(sender, (\"reply\", newer))",
    )
    .only(&[PULLS]),
    Line::new(
        "    for key, value in theirs.items():
        if value > known.get(key, 0):
            known[key] = value",
    ),
];
