//! Redis Cluster as pseudocode, for the Code view.

use super::Node;
use crate::protocol::Belief::{Alive, Dead, Suspect};
use crate::protocol::NodeId;
use crate::report::listing::{Condition, Evidence, Evidence::*, Line, Listing, Show, Trigger::*, Variable};

pub const LISTINGS: &[Listing] = &[
    Listing::new("gossip", "Gossip", GOSSIP),
    Listing::new("failure", "Failure detection", FAILURE),
    Listing::new("failover", "Failover", FAILOVER),
    Listing::new("recovery", "Clearing FAIL", RECOVERY),
];

/// These versions scale the election delay with the node timeout.
const SCALED_DELAY: &[&str] = &["valkey-9.0", "valkey-9.1"];

const GOSSIP: &[Line] = &[
    Line::block("cron", "every 100 ms, if a ping is due:").on(&[Timer("cron")]),
    Line::new("    send(peer, PING, gossip)").when(&[Sent(&["ping"])]),
    Line::block("ping", "on PING:").on(&[Message("ping"), Message("meet")]),
    Line::new("    send(sender, PONG, gossip)").when(&[Sent(&["pong"])]),
    Line::block("pong", "on PONG:").on(&[Message("pong")]).when(&[Always]),
    Line::new("    clear_failure(sender)").when(&[Believes(Alive)]),
    Line::block("claim", "on a claim to slots:").on(&[Message("ping"), Message("pong"), Message("update")]),
    Line::new("    if it is outdated: send(UPDATE)").when(&[Sent(&["update"])]),
    Line::new("    if it takes all my shard's slots:"),
    Line::new("        replicate(new owner)").when(&[Increased("master")]).shows(Show::Nothing),
];

const FAILURE: &[Line] = &[
    Line::block("cron", "every 100 ms:").on(&[Timer("cron")]),
    Line::new("    if no PONG for {node-timeout}:"),
    Line::new("        mark(peer, PFAIL)").when(&[Believes(Suspect)]),
    Line::block("report", "on a master's report of peer:").on(&[Message("ping"), Message("pong"), Message("meet")]),
    Line::new("    reports[peer].add(sender)").when(&[Increased("reports")]).shows(Show::Nothing),
    Line::new("    if PFAIL and majority:").when(&[Increased("reports")]).shows(Show::Share("reports", "masters")),
    Line::new("        mark(peer, FAIL)").when(&[Believes(Dead)]),
    Line::new("        broadcast(FAIL, peer)").when(&[Sent(&["fail"])]),
    Line::block("fail", "on FAIL(peer):").on(&[Message("fail")]),
    Line::new("    mark(peer, FAIL)").when(&[Believes(Dead)]),
];

const ELECTION_PLANNED: &[Evidence] = &[Changed("election"), Exists("automatic failover")];
const VOTES_REQUESTED: &[Evidence] = &[Sent(&["ask-vote"])];

const FAILOVER: &[Line] = &[
    Line::block("wait", "if my master is FAIL:").on(&[Anything]).shows(Show::Nothing),
    Line::new("    let replicas with newer data go first")
        .when(ELECTION_PLANNED)
        .shows(Show::Nothing)
        .only(&[Condition::Not("replicas", &["0", "1"])]),
    Line::new("    wait(0.5s + random(0.5s))")
        .when(ELECTION_PLANNED)
        .shows(Show::Nothing)
        .only(&[Condition::Not("version", SCALED_DELAY)]),
    Line::new("    wait(fixed + random delay)")
        .when(ELECTION_PLANNED)
        .shows(Show::Nothing)
        .only(&[Condition::Is("version", SCALED_DELAY)]),
    Line::block("elect", "after the wait, or on a manual failover:").on(&[Anything]).shows(Show::Nothing),
    Line::new("    epoch += 1").when(VOTES_REQUESTED).shows(Show::Change("epoch")),
    Line::new("    broadcast(vote request, epoch)").when(VOTES_REQUESTED),
    Line::block("vote-request", "on vote request:").on(&[Message("ask-vote")]),
    Line::new("    epoch = max(epoch, request.epoch)").when(&[Always]).shows(Show::Change("epoch")),
    Line::new("    if its master is FAIL, or if manual:"),
    Line::new("        masters vote, once per epoch").when(&[Sent(&["vote"])]),
    Line::block("vote", "on vote, if votes > masters / 2:")
        .on(&[Message("vote")])
        .when(&[Increased("votes")])
        .shows(Show::Share("votes", "masters")),
    Line::new("    take_over(slots)").when(&[TookOver]),
];

const FEWER_FAILED: Evidence = Increased("negated FAIL count");

const RECOVERY: &[Line] = &[
    Line::block("pong", "on PONG from a node marked FAIL:").on(&[Message("pong")]).shows(Show::Sender),
    Line::new("    if it has no slots:"),
    Line::new("        clear(FAIL)").when(&[Believes(Alive), FEWER_FAILED, Unchanged("failed owner")]),
    Line::new("    elif FAIL is older than 2 * timeout:"),
    Line::new("        clear(FAIL)").when(&[Believes(Alive), FEWER_FAILED, Changed("failed owner")]),
    Line::new("    else:"),
    Line::new("        keep(FAIL)").when(&[Changed("failed and silent"), Unchanged("failed")]).shows(Show::Nothing),
];

pub fn variables(node: &Node) -> Vec<Variable> {
    let mut variables = vec![
        Variable::new("epoch", node.epoch),
        Variable::new("masters", node.state.masters),
        Variable::new("election", node.election.at),
        Variable::new("votes", node.election.votes),
        Variable::new("negated FAIL count", -(node.failed.len() as f64)),
    ];
    let is_master = node.master == NodeId::NOBODY;
    variables.extend((!is_master).then(|| Variable::about("master", node.master, 1)));
    let is_manual = node.handover.is_some_and(|handover| handover.is_ready);
    // `Changed` compares in order, and clearing one FAIL reorders the rest.
    let mut failed_nodes: Vec<NodeId> = node.failed.iter().map(|(failed, _)| *failed).collect();
    failed_nodes.sort_unstable();
    for &failed in &failed_nodes {
        let facts = [
            ("failed", true),
            ("failed owner", node.slots.serves(failed)),
            ("failed and silent", node.peers.silent_since(failed).is_some()),
            ("automatic failover", failed == node.master && !is_manual),
        ];
        variables.extend(facts.iter().filter(|(_, holds)| *holds).map(|(name, _)| Variable::about(name, failed, 1)));
    }
    // A master counts its own suspicion toward the majority.
    let suspected = node.suspects.iter().map(|name| name.node()).chain(failed_nodes);
    let suspected: Vec<NodeId> = suspected.collect();
    let only_reported = node.reports.named().iter().filter(|subject| !suspected.contains(subject));
    for subject in suspected.iter().copied().chain(only_reported) {
        let own = u32::from(is_master && suspected.contains(&subject));
        variables.push(Variable::about("reports", subject, node.reports.count(subject) + own));
    }
    variables
}
