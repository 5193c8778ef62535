//! Rumor mongering as pseudocode, for the Code view.

use crate::report::listing::{
    Condition, Condition::*, Evidence, Evidence::*, Line, Listing, Show, Trigger, Trigger::*,
};

pub const LISTINGS: &[Listing] = &[Listing::new("rumor", "Rumor mongering", LINES).with_program(PROGRAM)];

const PUSHES: Condition = Not("mode", &["pull"]);
const PULLS: Condition = Not("mode", &["push"]);
const ONE_PEER: Condition = Is("fanout", &["1"]);
const SEVERAL_PEERS: Condition = Not("fanout", &["1"]);
const STOPS: Condition = Not("stop", &["never"]);
const NEVER_STOPS: Condition = Is("stop", &["never"]);
const K_IS_ONE: Condition = Is("k", &["1"]);
const K_IS_MORE: Condition = Not("k", &["1"]);
const COUNTER: Condition = Is("stop", &["counter"]);
const COIN: Condition = Is("stop", &["coin"]);
const COUNTER_OR_COIN: Condition = Is("stop", &["counter", "coin"]);
const FEEDBACK: Condition = On("feedback");
const BLIND: Condition = Not("feedback", &["true"]);
const REPAIRS: Condition = On("anti-entropy");

const ASKS: &[Trigger] = &[Message("request"), Message("exchange")];
const RECONCILES: Evidence = Sent(&["state", "ask", "digest", "hashes"]);

/// The calls in which a stop rule is applied.
const CONTACTS: &[Trigger] = &[
    Timer("gossip"),
    Message("push"),
    Message("request"),
    Message("exchange"),
    Message("reply"),
    Message("feedback"),
    Message("busy"),
];

const LINES: &[Line] = &[
    Line::block("round", "every round, while spreading:").on(&[Timer("gossip")]).only(&[Is("mode", &["push"]), STOPS]),
    Line::new("every round, if it has a value:").only(&[Is("mode", &["push"]), NEVER_STOPS]),
    Line::new("every round:").only(&[PULLS]),
    Line::new("    send(random_peer(), value)").when(&[Sent(&["push"])]).only(&[Is("mode", &["push"]), ONE_PEER]),
    Line::new("    send(random_peers({fanout}), value)")
        .when(&[Sent(&["push"])])
        .only(&[Is("mode", &["push"]), SEVERAL_PEERS]),
    Line::new("    ask(random_peer())").when(&[Sent(&["request"])]).only(&[Is("mode", &["pull"]), ONE_PEER]),
    Line::new("    ask(random_peers({fanout}))")
        .when(&[Sent(&["request"])])
        .only(&[Is("mode", &["pull"]), SEVERAL_PEERS]),
    Line::new("    send_and_ask(random_peer())").when(&[Sent(&["exchange"])]).only(&[PUSHES, PULLS, ONE_PEER]),
    Line::new("    send_and_ask(random_peers({fanout}))").when(&[Sent(&["exchange"])]).only(&[
        PUSHES,
        PULLS,
        SEVERAL_PEERS,
    ]),
    Line::block("ask", "on ask, while spreading:")
        .on(ASKS)
        .when(&[Sent(&["reply"])])
        .shows(Show::Incoming)
        .only(&[PULLS, STOPS]),
    Line::new("on ask, if it has a value:").when(&[Sent(&["reply"])]).shows(Show::Incoming).only(&[PULLS, NEVER_STOPS]),
    Line::new("    send(sender, value)").when(&[Sent(&["reply"])]).only(&[PULLS]),
    Line::block("receive", "on receive(news):").on(&[
        Message("push"),
        Message("exchange"),
        Message("reply"),
        Message("state"),
    ]),
    Line::new("    if news is newer:").when(&[HasUpdates, NotSent(&["busy"])]),
    Line::new("        spreading = True").when(&[Spreading(true)]).only(&[STOPS]),
    Line::new("        value = news").when(&[Learned]),
    Line::block("stop", "after sending {k} messages:")
        .on(CONTACTS)
        .shows(Show::Nothing)
        .only(&[Is("stop", &["sends"]), K_IS_MORE]),
    Line::new("after sending one message:").only(&[Is("stop", &["sends"]), K_IS_ONE]),
    Line::new("after {k} * ceil(log10(n + 1)) sends:").only(&[Is("stop", &["retransmit"])]),
    Line::new("after receiving it {k} times:").only(&[Is("stop", &["heard"])]),
    Line::new("after {k} peers already had it:").only(&[COUNTER, FEEDBACK, K_IS_MORE]),
    Line::new("after {k} contacts:").only(&[COUNTER, BLIND, K_IS_MORE]),
    Line::new("if peer had it and random() < 1/{k}:").only(&[COIN, FEEDBACK, K_IS_MORE]),
    Line::new("after a contact, if random() < 1/{k}:").only(&[COIN, BLIND, K_IS_MORE]),
    Line::new("if the peer already had it:").only(&[COUNTER_OR_COIN, FEEDBACK, K_IS_ONE]),
    Line::new("after one contact:").only(&[COUNTER_OR_COIN, BLIND, K_IS_ONE]),
    Line::new("    spreading = False").when(&[Spreading(false)]).only(&[STOPS]),
    Line::block("repair", "every few rounds:")
        .on(&[Timer("anti-entropy, if enabled")])
        .needs(&[REPAIRS])
        .only(&[STOPS]),
    Line::new("    reconcile(random_peer())").when(&[RECONCILES]).needs(&[REPAIRS]).only(&[STOPS]),
    // A rumor that never stops misses nobody, so the absence of a backup is not worth a dimmed block.
    Line::block("repair", "every few rounds:").only(&[NEVER_STOPS, REPAIRS]),
    Line::new("    reconcile(random_peer())").when(&[RECONCILES]).only(&[NEVER_STOPS, REPAIRS]),
];

const PROGRAM: &[Line] = &[
    Line::new(
        "\
known = {}      # the newest value of each key
spreading = {}  # the keys that this node spreads

def on_write(key, value):
    known[key] = value
    spreading[key] = 0

def on_tick():
    for peer in random_peers({fanout}):",
    ),
    Line::new("        spread(peer)").only(&[PUSHES]),
    Line::new("        send(peer, (\"ask\", {}))").only(&[PULLS]),
    Line::new(
        "    if random() < 0.1:  # every few rounds
        for peer in random_peers(1):
            send(peer, (\"reconcile\", known))",
    )
    .only(&[REPAIRS]),
    Line::new(
        "
def spread(peer):
    news = {key: known[key] for key in spreading}
    if news:
        send(peer, (\"rumor\", news))",
    ),
    Line::new("    for key in news:\n        count(key)").only(&[Is("stop", &["sends", "retransmit"])]),
    Line::new("    for key in news:\n        count(key)").only(&[COUNTER_OR_COIN, BLIND]),
    Line::new("\ndef count(key):").only(&[STOPS]),
    Line::new("    spreading[key] += 1").only(&[STOPS, Not("stop", &["coin"])]),
    Line::new("    if spreading[key] == {k}:").only(&[Is("stop", &["sends", "counter", "heard"])]),
    Line::new("    if spreading[key] == {k} * len(str({nodes})):  # ceil(log10(n + 1))")
        .only(&[Is("stop", &["retransmit"])]),
    Line::new("    if random() < 1 / {k}:").only(&[COIN]),
    Line::new("        del spreading[key]").only(&[STOPS]),
    Line::new("\ndef on_message(sender, message):\n    kind, news = message"),
    Line::new("    if kind == \"ask\":\n        spread(sender)").only(&[PULLS]),
    Line::new("    if kind == \"reconcile\":\n        send(sender, (\"repair\", known))").only(&[REPAIRS]),
    Line::new(
        "    for key, value in news.items():
        if value > known.get(key, 0):
            known[key] = value",
    ),
    Line::new("            spreading[key] = 0").only(&[Not("anti-entropy", &["true"])]),
    Line::new("            if kind == \"rumor\":\n                spreading[key] = 0").only(&[REPAIRS]),
    Line::new(
        "        elif kind == \"rumor\":
            send(sender, (\"had it\", {key: value}))
        elif kind == \"had it\" and key in spreading:
            count(key)",
    )
    .only(&[COUNTER_OR_COIN, FEEDBACK]),
    Line::new("        if kind == \"rumor\" and key in spreading:\n            count(key)")
        .only(&[Is("stop", &["heard"])]),
];
