//! Anti-entropy as pseudocode, for the Code view.

use crate::report::listing::Condition::*;
use crate::report::listing::Relation::Greater;
use crate::report::listing::Trigger::*;
use crate::report::listing::{Condition, Line, Listing, Show};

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

const PUSH: Condition = Is("mode", &["push"]);
const VERSIONS: Condition = Is("compare", &["versions"]);

const fn open(text: &'static str, only: &'static [Condition]) -> Line {
    Line::new(text).runs("reconcile").sends(&["state", "ask", "digest", "hashes"]).only(only)
}

const fn offer(text: &'static str, only: &'static [Condition]) -> Line {
    Line::new(text).runs("offer").sends(&["state"]).only(only)
}

/// Builds a pseudocode line in which a node requests entries. If the node also offers entries, one message carries both
/// the request and the offer.
const fn request(text: &'static str, only: &'static [Condition]) -> Line {
    Line::new(text).runs("request").sends(&["state", "digest"]).shows(Show::Receivers).only(only)
}

const fn reply(text: &'static str, only: &'static [Condition]) -> Line {
    Line::new(text).runs("reply").sends(&["state"]).only(only)
}

const LINES: &[Line] = &[
    Line::block("round", "every round:").on(&[Timer("anti-entropy")]),
    open("    send(random_peer(), entries)", &[FULL, PUSHES]),
    open("    ask(random_peer())", &[FULL, PULL]),
    open("    send(random_peer(), digest)", &[VERSIONS]),
    open("    send(random_peer(), root_hash)", &[MERKLE]),
    Line::block("ask", "on ask:").on(&[AnyMessage]).runs("on ask").only(&[FULL, PULL]),
    Line::new("    send(sender, entries)").runs("send all").sends(&["state"]).only(&[FULL, PULL]),
    Line::block("hashes", "on hashes:").on(&[AnyMessage]).runs("on hashes").only(&[MERKLE]),
    Line::new("    if a parent differs: send(children)").runs("descend").sends(&["hashes"]).only(&[MERKLE]),
    Line::new("    if a leaf differs: send(its digest)").runs("leaf").sends(&["digest"]).only(&[MERKLE]),
    Line::block("digest", "on digest:").on(&[AnyMessage]).runs("on digest").only(&[DIGESTS]),
    offer("    send(what it lacks)", &[VERSIONS, PULLS]),
    request("    ask(what I lack)", &[VERSIONS, PUSHES]),
    offer("    send(what it lacks)", &[MERKLE, PUSHES, PULLS]),
    request("    ask(what I lack)", &[MERKLE, PUSHES, PULLS]),
    // Either node may get the last message of a Merkle comparison, depending on the tree's depth, so list both cases.
    offer("    if I started: send(what it lacks)", &[MERKLE, PUSH]),
    request("    else: ask(what I lack)", &[MERKLE, PUSH]),
    request("    if I started: ask(what I lack)", &[MERKLE, PULL]),
    offer("    else: send(what it lacks)", &[MERKLE, PULL]),
    Line::block("receive", "on receive(theirs):").on(&[AnyMessage]).runs("on entries"),
    reply("    if not a reply: send(my newer entries)", &[FULL, PUSHES]).needs(&[PULLS]),
    reply("    if asked: send(requested entries)", &[VERSIONS, PUSHES]),
    reply("    if asked: send(requested entries)", &[MERKLE]),
    Line::new("    if one of theirs is newer:").tests("newer"),
    Line::new("        store(it)").runs("newer"),
];

const LAST_WRITER: &[Condition] = &[Is("merge", &["last-writer"])];
const UNION: &[Condition] = &[Is("merge", &["union"])];
const COUNTER: &[Condition] = &[Is("merge", &["counter"])];
const TOMBSTONES: &[Condition] = &[Is("merge", &["tombstones"])];
const OTHER_RULES: &[Condition] = &[Not("merge", &["last-writer", "union", "counter", "tombstones"])];

/// The pseudocode of the merge rules. Its highlight changes only when a handler stores or drops an entry, so the last
/// change stays visible.
const MERGE: &[Line] = &[
    Line::block("delete", "on delete:").on(&[Command]).only(TOMBSTONES),
    Line::new("    mine = tombstone").runs("delete").only(TOMBSTONES),
    Line::block("expire", "after a tombstone is {grace} old:").on(&[Timer("tombstone-expiry")]).only(TOMBSTONES),
    Line::new("    mine = None").runs("expire").only(TOMBSTONES),
    Line::block("receive", "on receive(theirs):").on(&[AnyMessage]).shows(Show::Sender),
    Line::new("    if mine is None: mine = theirs").runs("first write").only(LAST_WRITER),
    Line::new("    elif theirs.time > mine.time:").compares("later", Greater).only(LAST_WRITER),
    Line::new("        mine = theirs").runs("later").only(LAST_WRITER),
    Line::new("    elif tied and theirs.tag > mine.tag:").compares("tie", Greater).only(LAST_WRITER),
    Line::new("        mine = theirs").runs("tie").only(LAST_WRITER),
    Line::new("    mine = union(mine, theirs)").runs("merge").only(UNION),
    Line::new("    for n in nodes:  # ups and downs apart").only(COUNTER),
    Line::new("        mine[n] = max(mine[n], theirs[n])").runs("merge").only(COUNTER),
    Line::new("    value = sum(ups) - sum(downs)").runs("count").only(COUNTER),
    Line::new("    if mine is None or theirs is newer:").only(TOMBSTONES),
    Line::new("        mine = theirs").runs("merge").only(TOMBSTONES),
    Line::new("    mine = merge(mine, theirs)").runs("merge").only(OTHER_RULES),
];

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
