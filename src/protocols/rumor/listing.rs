//! Rumor mongering as pseudocode, for the Code view.

use crate::report::listing::Condition::*;
use crate::report::listing::Relation::AtLeast;
use crate::report::listing::Trigger::*;
use crate::report::listing::{Condition, Line, Listing, Show};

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

const PUSH: Condition = Is("mode", &["push"]);
const PULL: Condition = Is("mode", &["pull"]);
const SENDS: Condition = Is("stop", &["sends"]);
const HEARD: Condition = Is("stop", &["heard"]);
const RESETS: Condition = On("reset");
const NO_RESET: Condition = Not("reset", &["true"]);
const NO_REPAIRS: Condition = Not("anti-entropy", &["true"]);

const fn contact(text: &'static str, only: &'static [Condition]) -> Line {
    Line::new(text).runs("contact").sends(&["push", "request", "exchange"]).only(only)
}

/// Builds the first pseudocode line of a stop rule, shown under the settings in `only`. The line is highlighted only
/// when a node stops spreading.
const fn stop(text: &'static str, only: &'static [Condition]) -> Line {
    Line::block("stop", text).compares("stop", AtLeast).only(only)
}

const RECONCILE: Line =
    Line::new("    reconcile(random_peer())").runs("reconcile").sends(&["state", "ask", "digest", "hashes"]);

const LINES: &[Line] = &[
    Line::block("round", "every round, while spreading:").on(&[Timer("gossip")]).only(&[PUSH, STOPS]),
    Line::new("every round, while spreading:").only(&[PUSH, NEVER_STOPS]),
    Line::new("every round:").only(&[PULLS]),
    contact("    send(random_peer(), value)", &[PUSH, ONE_PEER]),
    contact("    send(random_peers({fanout}), value)", &[PUSH, SEVERAL_PEERS]),
    contact("    ask(random_peer())", &[PULL, ONE_PEER]),
    contact("    ask(random_peers({fanout}))", &[PULL, SEVERAL_PEERS]),
    contact("    send_and_ask(random_peer())", &[PUSHES, PULLS, ONE_PEER]),
    contact("    send_and_ask(random_peers({fanout}))", &[PUSHES, PULLS, SEVERAL_PEERS]),
    // Under a stop rule, this block takes one line, which leaves room for the line on restarts.
    Line::block("ask", "on ask, while spreading: reply(value)")
        .on(&[AnyMessage])
        .runs("reply")
        .sends(&["reply"])
        .only(&[PULLS, STOPS]),
    Line::new("on ask, while spreading:").shows(Show::Incoming).only(&[PULLS, NEVER_STOPS]),
    Line::new("    send(sender, value)").runs("reply").sends(&["reply"]).only(&[PULLS, NEVER_STOPS]),
    Line::block("receive", "on receive(news):").on(&[AnyMessage]),
    Line::new("    if news is newer:").tests("newer"),
    Line::new("        spreading = True").runs("start").only(&[STOPS, NO_REPAIRS]),
    Line::new("        spreading = not from_repair").runs("spread").only(&[STOPS, REPAIRS]),
    Line::new("        value = news").runs("store"),
    stop("after sending it {k} times:", &[SENDS, K_IS_MORE]).on(&[Anything]),
    stop("after sending it {k} times:", &[COUNTER, BLIND, K_IS_MORE]),
    stop("after sending it once:", &[SENDS, K_IS_ONE]),
    stop("after sending it once:", &[COUNTER_OR_COIN, BLIND, K_IS_ONE]),
    stop("after {k} * ceil(log10(n + 1)) sends:", &[Is("stop", &["retransmit"])]),
    stop("after receiving it {k} times:", &[HEARD, K_IS_MORE]),
    stop("after receiving it once:", &[HEARD, K_IS_ONE]),
    stop("after a send, if random() < 1/{k}:", &[COIN, BLIND, K_IS_MORE]),
    // The stop rules with feedback. Each push counts separately. All replies in a round count as one contact, and only
    // if no requester needed the update.
    stop("after {k} peers in a row already had it:", &[COUNTER, FEEDBACK, K_IS_MORE, PUSH, RESETS]),
    stop("after {k} peers already had it:", &[COUNTER, FEEDBACK, K_IS_MORE, PUSH, NO_RESET]),
    stop("after {k} useless reply rounds in a row:", &[COUNTER, FEEDBACK, K_IS_MORE, PULL, RESETS]),
    stop("after {k} useless reply rounds:", &[COUNTER, FEEDBACK, K_IS_MORE, PULL, NO_RESET]),
    stop("after {k} useless tries in a row:", &[COUNTER, FEEDBACK, K_IS_MORE, PUSHES, PULLS, RESETS]),
    stop("after {k} useless pushes or reply rounds:", &[COUNTER, FEEDBACK, K_IS_MORE, PUSHES, PULLS, NO_RESET]),
    stop("if peer had it and random() < 1/{k}:", &[COIN, FEEDBACK, K_IS_MORE, PUSH]),
    stop("if all askers had it and random() < 1/{k}:", &[COIN, FEEDBACK, K_IS_MORE, PULL]),
    stop("if peers had it and random() < 1/{k}:", &[COIN, FEEDBACK, K_IS_MORE, PUSHES, PULLS]),
    stop("if the peer already had it:", &[COUNTER_OR_COIN, FEEDBACK, K_IS_ONE, PUSH]),
    stop("if all of a round's askers had it:", &[COUNTER_OR_COIN, FEEDBACK, K_IS_ONE, PULL]),
    stop("after a useless push or reply round:", &[COUNTER_OR_COIN, FEEDBACK, K_IS_ONE, PUSHES, PULLS]),
    Line::new("    spreading = False").runs("stop").only(&[STOPS]),
    Line::block("restart", "on restart: keep value, stop spreading").runs("restart").only(&[STOPS]),
    Line::block("repair", "every {repair-interval}:").on(&[Timer("anti-entropy")]).needs(&[REPAIRS]).only(&[STOPS]),
    RECONCILE.needs(&[REPAIRS]).only(&[STOPS]),
    // Without a stop rule, rumors reach every node, so disabled anti-entropy is hidden instead of dimmed.
    Line::new("every {repair-interval}:").only(&[NEVER_STOPS, REPAIRS]),
    RECONCILE.only(&[NEVER_STOPS, REPAIRS]),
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
    Line::new("            spreading[key] = 0").only(&[NO_REPAIRS]),
    Line::new("            spreading[key] = 0").only(&[NEVER_STOPS, REPAIRS]),
    Line::new("            if kind == \"rumor\":\n                spreading[key] = 0").only(&[STOPS, REPAIRS]),
    Line::new(
        "        elif kind == \"rumor\":
            send(sender, (\"had it\", {key: value}))
        elif kind == \"had it\" and key in spreading:
            count(key)",
    )
    .only(&[COUNTER_OR_COIN, FEEDBACK]),
    Line::new("        if kind == \"rumor\" and key in spreading:\n            count(key)").only(&[HEARD]),
];
