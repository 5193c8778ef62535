//! SWIM as pseudocode, for the Code view. Serf and Consul share these listings.

use crate::report::listing::Condition::*;
use crate::report::listing::Relation::AtLeast;
use crate::report::listing::Trigger::*;
use crate::report::listing::{Condition, Line, Listing, Show};

pub const LISTINGS: &[Listing] =
    &[PROBE, ANSWER, SUSPICION, Listing::new("gossip", "Gossip", &gossip("    if news is a newer update:", "update"))];

/// Serf's listings. Serf forwards every unseen event, even one that arrives after a newer one.
pub const SERF_LISTINGS: &[Listing] = &[PROBE, ANSWER, SUSPICION, Listing::new("gossip", "Gossip", SERF_GOSSIP)];
const SERF_GOSSIP: &[Line] = &gossip("    if news is an unseen event:", "event");

/// The gossip listing without user updates, which Consul does not spread by gossip.
pub const MEMBER_GOSSIP: Listing = Listing::new("gossip", "Gossip", SERF_GOSSIP.split_at(SERF_GOSSIP.len() - 2).0);

const LIFEGUARD: Condition = Is("detector", &["lifeguard"]);
const INDIRECT: &[Condition] = &[On("indirect")];
const NACKS: &[Condition] = &[On("indirect"), LIFEGUARD, On("health")];
const CONFIRMS: &[Condition] = &[LIFEGUARD, On("confirmations")];

pub const PROBE: Listing = Listing::new(
    "probe",
    "Probe",
    &[
        Line::block("probe", "every probe interval:").on(&[Timer("probe")]).repeats(),
        Line::new("    peer = next_member()").runs("probe"),
        Line::new("    ping(peer, queue)  # piggybacks news").runs("probe").sends(&["ping"]).shows(Show::Nothing),
        Line::new("    if no ack by probe timeout:")
            .on(&[Timer("probe-timeout")])
            .tests("probe timeout")
            .shows(Show::Elapsed),
        Line::new("        ping_req(helpers, peer, queue)").runs("ping-req").sends(&["indirect-ping"]).needs(INDIRECT),
        Line::new("        tcp_ping(peer)").runs("tcp ping").sends(&["tcp-ping"]).needs(&[On("tcp-fallback")]),
        Line::new("    if no ack by probe deadline:")
            .on(&[Timer("probe-deadline")])
            .tests("unanswered")
            .shows(Show::Elapsed),
        Line::new("        suspect(peer)").runs("unanswered").only(&[On("suspicion"), Not("detector", &["plain"])]),
        Line::new("        declare_dead(peer)").runs("unanswered").only(&[Not("suspicion", &["true"])]),
        Line::new("        declare_dead(peer)").runs("unanswered").only(&[On("suspicion"), Is("detector", &["plain"])]),
        Line::new("    else: pass  # peer answered").on(&[Message("ack"), Timer("probe-deadline")]).runs("answered"),
    ],
);

pub const ANSWER: Listing = Listing::new(
    "answer",
    "Answer",
    &[
        Line::block("ping", "on ping:").on(&[Message("ping"), Message("tcp-ping")]),
        Line::new("    ack(sender, queue)  # piggybacks news").runs("ack").sends(&["ack", "tcp-ack"]),
        Line::block("ping-req", "on ping_req(peer):").on(&[Message("indirect-ping")]).needs(INDIRECT),
        Line::new("    ping(peer, queue)").runs("relay").sends(&["ping"]).needs(INDIRECT),
        Line::new("    if peer acks:").on(&[Message("ack")]).needs(INDIRECT),
        Line::new("        ack(requester, queue)").runs("relay ack").sends(&["ack"]).needs(INDIRECT),
        Line::new("    if no ack by relay timeout:").on(&[Timer("relay-timeout")]).shows(Show::Elapsed).needs(NACKS),
        Line::new("        nack(requester, queue)").runs("nack").sends(&["nack"]).needs(NACKS),
    ],
);

/// The pseudocode of suspicion. Its timeout applies even with `suspicion` off, because a member that a push-pull lists
/// as dead becomes a suspect.
pub const SUSPICION: Listing = Listing::new(
    "suspicion",
    "Suspicion",
    &[
        Line::block("news", "on news about a member, unless outdated:").on(&[AnyMessage]).shows(Show::Sender),
        Line::new("    if it is about me:  # refute").compares("about me", AtLeast),
        Line::new("        incarnation = max(mine, news) + 1").runs("refute"),
        Line::new("        gossip(alive, incarnation)").runs("refute").shows(Show::Nothing),
        Line::new("    elif it overrides my entry:"),
        Line::new("        members[member] = news").runs("override"),
        Line::new("    elif it confirms a suspicion:").needs(CONFIRMS),
        Line::new("        shorten(suspicion timeout)").runs("confirm").needs(CONFIRMS),
        Line::block("timeout", "on suspicion timeout:").on(&[Timer("suspicion-timeout")]).shows(Show::Countdown),
        Line::new("    declare_dead(member)").runs("condemn"),
    ],
);

/// Returns the gossip listing. `test` is the line that decides whether a user update is forwarded.
const fn gossip(test: &'static str, mark: &'static str) -> [Line; 9] {
    [
        Line::block("round", "every gossip interval, if queue:").on(&[Timer("gossip")]).needs(&[On("gossip")]),
        Line::new("    send(random_members(), queue)").runs("gossip").sends(&["gossip"]).needs(&[On("gossip")]),
        Line::block("push-pull", "every push-pull interval:").on(&[Timer("push-pull")]).needs(&[On("anti-entropy")]),
        Line::new("    reconcile(random_member())")
            .runs("push-pull")
            .sends(&["push-pull"])
            .needs(&[On("anti-entropy")]),
        Line::block("receive", "on receive(news):").on(&[AnyMessage]),
        Line::new("    if news changes a member:"),
        Line::new("        queue.append(news)").runs("override"),
        Line::new(test).tests(mark),
        Line::new("        queue.append(news)").runs(mark),
    ]
}
