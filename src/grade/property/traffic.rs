//! Checks on the messages that the nodes have sent. Each returns the first violation.

use crate::grade::explain::{heaviest, query, sending};
use crate::grade::run::Run;
use crate::grade::stepper::Focus;
use crate::grade::violation::{Symptom, Violation, time, versioned};
use crate::protocol::NodeId;
use crate::protocols::program::key;
use crate::protocols::program::monitor::{Change, Sent};
use crate::time::{Duration, Instant};

const CHECKSUM_HINT: &str = "Send less while nodes agree: comparing checksum(known) takes only a few bytes.";

/// Creates a violation that blames the call that sent `message`.
fn by_message(run: &Run, message: &Sent, says: String) -> Violation {
    Violation::at(message.from, says, message.at).blaming_call(sending(&run.monitor(), message))
}

/// Creates a violation for all traffic from `since` on. Blames the handler whose messages `cost` the most.
fn by_all(run: &Run, since: Instant, cost: fn(&Sent) -> u64, says: String) -> Violation {
    let monitor = run.monitor();
    let call = heaviest(&monitor, monitor.sent_since(since), cost).map(|message| sending(&monitor, message));
    Violation::new(NodeId::NOBODY, says).blaming_call(call)
}

pub fn too_many_bytes(run: &Run, limit: u64) -> Option<Violation> {
    let bytes = run.simulation.tally().bytes / u64::from(run.simulation.settings().nodes);
    (bytes > limit).then(|| {
        let fact = format!(
            "The average node had sent {bytes} bytes by {}; the limit for the run is {limit}.",
            time(run.now())
        );
        by_all(run, Instant::ZERO, |sent| sent.payload.into(), format!("{fact} {CHECKSUM_HINT}"))
    })
}

pub fn large_messages(run: &Run, period: Duration, limit: u64) -> Option<Violation> {
    let (monitor, since) = (run.monitor(), run.now() - period);
    let recent = monitor.sent_since(since);
    let mean = recent.iter().map(|sent| u64::from(sent.payload)).sum::<u64>().checked_div(recent.len() as u64)?;
    let (from, to) = (time(since), time(run.now()));
    let fact = format!("Between {from} and {to}, the average message had {mean} bytes; the limit is {limit}.");
    (mean > limit).then(|| by_all(run, since, |sent| sent.payload.into(), format!("{fact} {CHECKSUM_HINT}")))
}

pub fn too_many_messages(run: &Run, limit: u64) -> Option<Violation> {
    let per_write = run.simulation.tally().sent / run.monitor().writes.len().max(1) as u64;
    let says = || format!("The nodes sent {per_write} messages per write; they must send fewer than {limit}.");
    (per_write >= limit).then(|| by_all(run, Instant::ZERO, |_| 1, says()))
}

pub fn oversized_message(run: &Run, limit: u64) -> Option<Violation> {
    let message @ Sent { at, from, payload, .. } =
        *run.monitor().sent.iter().find(|sent| u64::from(sent.payload) > limit)?;
    let says = format!("At {}, node {from} sent a message of {payload} bytes; the limit is {limit}.", time(at));
    Some(by_message(run, &message, says).at_faulty_line())
}

pub fn late_message(run: &Run, period: Duration) -> Option<Violation> {
    let deadline = run.now() - period;
    let message @ Sent { at, from, to, .. } = *run.monitor().sent.iter().find(|sent| sent.at >= deadline)?;
    let says = format!(
        "At {}, node {from} sent a message to node {to}; the nodes must be silent from {} on.",
        time(at),
        time(deadline)
    );
    Some(by_message(run, &message, says).with_symptom(Symptom::Repeated(message)))
}

pub fn shortcut(run: &Run) -> Option<Violation> {
    let knows = |node, other| run.simulation.topology().neighbours(node).any(|neighbor| neighbor == other);
    let is_shortcut = |sent: &&Sent| !knows(sent.from, sent.to) && !knows(sent.to, sent.from);
    let message @ Sent { at, from, to, .. } = *run.monitor().sent.iter().find(is_shortcut)?;
    let says = format!("At {}, node {from} sent a message to node {to}, which is not its neighbor.", time(at));
    Some(by_message(run, &message, says).at_faulty_line())
}

/// Finds an update that was sent without an open request. Any message without an update counts as a request.
pub fn unrequested_update(run: &Run) -> Option<Violation> {
    let (monitor, nodes) = (run.monitor(), run.simulation.settings().nodes as usize);
    let pair = |requester: NodeId, responder: NodeId| requester.index() * nodes + responder.index();
    let mut open_requests = vec![0_u32; nodes * nodes];
    let is_reply = |sent: &Sent| sent.has_update || sent.taught;
    let mut requests = monitor.delivered().filter(|(_, sent)| !is_reply(sent)).peekable();
    for message @ Sent { at, from, to, .. } in monitor.sent.iter().copied().filter(is_reply) {
        while let Some((_, request)) = requests.next_if(|(arrived, _)| *arrived <= at) {
            open_requests[pair(request.from, request.to)] += 1;
        }
        let open = &mut open_requests[pair(to, from)];
        if *open == 0 {
            let says =
                format!("At {}, node {from} sent an update to node {to} without an open request from it.", time(at));
            return Some(by_message(run, &message, says).at_faulty_line());
        }
        *open -= 1;
    }
    None
}

/// Finds a node that learned an update before any of its requests was delivered. This catches a push in a message
/// format that the grader cannot read.
pub fn learned_without_asking(run: &Run) -> Option<Violation> {
    let first_request = earliest(run, run.monitor().delivered().map(|(at, sent)| (sent.from, at)));
    let Change { at, node, entry, call, .. } = learned_before(run, &first_request)?;
    let says =
        format!("At {}, node {node} learned {} before any of its requests had arrived.", time(at), versioned(entry));
    let call = query(&run.monitor().call(call), Focus::change("known", Some(key(entry.subject))));
    Some(Violation::at(node, says, at).blaming_call(call))
}

pub fn stale_rumor(run: &Run, times: u64) -> Option<Violation> {
    let monitor = run.monitor();
    let informed = earliest(run, monitor.changes.iter().map(|change| (change.node, change.at)));
    let recognized = monitor.delivered().filter(|(_, sent)| sent.has_update).map(|(at, sent)| (sent.to, at));
    // If the rumor spreads in messages that the grader cannot read, every message of an informed node counts.
    let is_opaque = learned_before(run, &earliest(run, recognized)).is_some();
    let counts = |sent: &Sent| sent.has_update || (is_opaque && sent.at >= informed[sent.from.index()]);
    let mut heard = vec![0; informed.len()];
    let mut stop_at = vec![Instant::NEVER; informed.len()];
    for (at, sent) in monitor.delivered().filter(|(_, sent)| counts(sent)) {
        heard[sent.to.index()] += 1;
        if heard[sent.to.index()] == times {
            stop_at[sent.to.index()] = at;
        }
    }
    let message @ Sent { at, from, .. } =
        *monitor.sent.iter().find(|sent| counts(sent) && sent.at > stop_at[sent.from.index()])?;
    let (stop, again) = (time(stop_at[from.index()]), time(at));
    let says = if is_opaque {
        format!(
            "Node {from} had received {times} messages from informed nodes by {stop} but was still sending at {again}."
        )
    } else {
        format!("Node {from} had heard the rumor {times} times by {stop} but sent it again at {again}.")
    };
    Some(by_message(run, &message, says))
}

/// Returns the time of each node's first event, by node index.
fn earliest(run: &Run, events: impl Iterator<Item = (NodeId, Instant)>) -> Vec<Instant> {
    let mut times = vec![Instant::NEVER; run.simulation.settings().nodes as usize];
    for (node, at) in events {
        times[node.index()] = times[node.index()].min(at);
    }
    times
}

/// Finds a node `n` that stored another node's write earlier than `times[n]`.
fn learned_before(run: &Run, times: &[Instant]) -> Option<Change> {
    let is_foreign = |change: &Change| ![change.node, NodeId::NOBODY].contains(&change.entry.subject);
    run.monitor().changes.iter().find(|change| is_foreign(change) && change.at < times[change.node.index()]).copied()
}
