//! SWIM as pseudocode, for the Code view. Serf and Consul share these listings.

use super::Node;
use crate::protocol::Belief::Dead;
use crate::report::listing::{
    Condition, Condition::*, Evidence, Evidence::*, Line, Listing, Show, Trigger::*, Variable,
};

pub const LISTINGS: &[Listing] = &[PROBE, ANSWER, SUSPICION, Listing::new("gossip", "Gossip", GOSSIP)];

const SUSPECTS: &[Condition] = &[On("suspicion"), Not("detector", &["plain"])];
const LIFEGUARD: Condition = Is("detector", &["lifeguard"]);
const PROBE_STARTED: &[Evidence] = &[Sent(&["ping"]), Changed("probe")];
const PROBE_FAILED: &[Evidence] = &[Changed("probe"), Unchanged("TCP acks")];

pub const PROBE: Listing = Listing::new(
    "probe",
    "Probe",
    &[
        Line::block("probe", "every probe interval:").on(&[Timer("probe")]).repeats(),
        Line::new("    peer = next_member()").when(PROBE_STARTED).shows(Show::Receivers),
        Line::new("    ping(peer)").when(PROBE_STARTED).shows(Show::Nothing),
        Line::new("    if no ack by probe timeout:")
            .on(&[Timer("probe timeout")])
            .when(&[Started("probe deadline"), Exists("probe")])
            .shows(Show::Elapsed),
        Line::new("        tcp_ping(peer)").when(&[Sent(&["tcp-ping"]), Exists("probe")]).needs(&[On("tcp-fallback")]),
        Line::new("        ping_req(helpers, peer)")
            .when(&[Sent(&["indirect-ping"]), Exists("probe")])
            .needs(&[On("indirect")]),
        Line::new("    if no ack by probe deadline:").on(&[Timer("probe deadline")]).shows(Show::Elapsed),
        Line::new("        suspect(peer)").when(PROBE_FAILED).shows(Show::Subject("probe")).only(SUSPECTS),
        Line::new("        declare_dead(peer)")
            .when(PROBE_FAILED)
            .shows(Show::Subject("probe"))
            .only(&[Not("suspicion", &["true"])]),
        Line::new("        declare_dead(peer)")
            .when(PROBE_FAILED)
            .shows(Show::Subject("probe"))
            .only(&[On("suspicion"), Is("detector", &["plain"])]),
        Line::new("    else: pass  # peer answered")
            .on(&[Message("ack"), Timer("probe deadline")])
            .when(&[Otherwise, Changed("probe")]),
    ],
);

pub const ANSWER: Listing = Listing::new(
    "answer",
    "Answer",
    &[
        Line::block("ping", "on ping:").on(&[Message("ping"), Message("tcp-ping")]),
        Line::new("    ack(sender)").when(&[Sent(&["ack", "tcp-ack"])]),
        Line::block("ping-req", "on ping_req(peer):").on(&[Message("indirect-ping")]).needs(&[On("indirect")]),
        Line::new("    ping(peer)").when(&[Sent(&["ping"])]).needs(&[On("indirect")]),
        Line::new("    if peer acks:").on(&[Message("ack")]).needs(&[On("indirect")]),
        Line::new("        ack(requester)").when(&[Sent(&["ack"])]).needs(&[On("indirect")]),
        Line::new("    if no ack by relay timeout:").on(&[Timer("relay timeout")]).shows(Show::Elapsed).needs(&[
            On("indirect"),
            LIFEGUARD,
            On("health"),
        ]),
        Line::new("        nack(requester)").when(&[Sent(&["nack"])]).needs(&[On("indirect"), LIFEGUARD, On("health")]),
    ],
);

const CONFIRMS: &[Condition] = &[On("suspicion"), LIFEGUARD, On("confirmations")];

pub const SUSPICION: Listing = Listing::new(
    "suspicion",
    "Suspicion",
    &[
        Line::block("news", "on news about a member:").on(&[AnyMessage]).shows(Show::Sender),
        Line::new("    if it accuses me:"),
        Line::new("        incarnation += 1  # refute").when(&[Increased("incarnation")]),
        Line::new("        gossip(alive, incarnation)").when(&[Increased("incarnation")]).shows(Show::Nothing),
        Line::new("    elif it overrides my entry:"),
        Line::new("        members[member] = news").when(&[BeliefChanged]),
        Line::new("    elif it confirms a suspicion:").needs(CONFIRMS),
        Line::new("        shorten(suspicion timeout)").when(&[Increased("confirmations")]).needs(CONFIRMS),
        Line::block("timeout", "on suspicion timeout:")
            .on(&[Timer("suspicion timeout")])
            .shows(Show::Countdown)
            .needs(SUSPECTS),
        Line::new("    declare_dead(member)").when(&[Believes(Dead)]).needs(SUSPECTS),
    ],
);

/// Gossip without users' updates, which Consul does not spread this way.
pub const MEMBER_GOSSIP: Listing = Listing::new("gossip", "Gossip", GOSSIP.split_at(GOSSIP.len() - 2).0);

const GOSSIP: &[Line] = &[
    Line::block("round", "every gossip interval, if queue:").on(&[Timer("gossip")]).needs(&[On("gossip")]),
    Line::new("    send(random_members(), queue)").when(&[Sent(&["gossip"])]).needs(&[On("gossip")]),
    Line::block("push-pull", "every push-pull interval:").on(&[Timer("push-pull")]).needs(&[On("anti-entropy")]),
    Line::new("    reconcile(random_member())").when(&[Sent(&["push-pull"])]).needs(&[On("anti-entropy")]),
    Line::block("receive", "on receive(news):").on(&[
        Message("gossip"),
        Message("ping"),
        Message("indirect-ping"),
        Message("ack"),
        Message("nack"),
    ]),
    Line::new("    if news changes a member:"),
    Line::new("        queue.append(news)").when(&[BeliefChanged]),
    Line::new("    if news is a newer update:").when(&[HasUpdates]),
    Line::new("        queue.append(news)").when(&[Learned]),
];

pub fn variables(node: &Node) -> Vec<Variable> {
    let mut variables = vec![Variable::new("incarnation", node.incarnation), Variable::new("TCP acks", node.tcp_only)];
    variables.extend(node.probe.as_ref().map(|probe| Variable::about("probe", probe.target, probe.sequence)));
    for suspicion in node.suspicions.iter() {
        let confirmations = suspicion.accusers().skip(1).count() as u32;
        variables.push(Variable::about("confirmations", suspicion.subject(), confirmations));
    }
    variables
}
