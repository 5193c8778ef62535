//! Checks the claim that a message informed a node: the trace has the message, and the node's answer changes with it.

use super::cluster::Cluster;
use super::{Verdict, as_asked_in, verdict};
use crate::questions::micros;
use gossip_workshop::engine::trace::Trace;
use gossip_workshop::explain::causes::TraceEvent;
use gossip_workshop::explain::{ActionQuestion, AnswerChange, NodeAnswer, Trigger};
use gossip_workshop::time::Duration;

/// Checks the most recent change to yes that a message caused.
pub fn check(cluster: &Cluster, question: &ActionQuestion) -> Verdict {
    let changes = cluster.run.reports()?.answer_record(question.id, 0)?.changes;
    // A run cannot be stopped between two changes in the same microsecond, as when a node resumes.
    let is_alone = |change: &AnswerChange| changes.iter().filter(|other| other.at == change.at).count() == 1;
    let mut yeses =
        changes.iter().rev().filter(|change| change.answer == NodeAnswer::Yes && !super::has_removal(question));
    let (change, from, kind, sent) = yeses.find_map(|change| match change.trigger {
        Trigger::Message { from, kind, sent, .. } if change.at > question.start && is_alone(change) => {
            Some((change, from, kind, sent))
        }
        _ => None,
    })?;

    let mut trace = Trace::new(&*cluster.run, micros(0.0), &[change.node], 1_000).unwrap();
    trace.advance(micros(change.at), u32::MAX);
    let events = trace.events(&*cluster.run, micros(change.at));
    let is_departure = |send: &TraceEvent| {
        let Some(message) = send.message.as_ref().filter(|message| message.kind == kind) else { return false };
        send.node == from && (send.at == sent || message.attempts.iter().any(|attempt| attempt.sent == sent))
    };
    let mut arrivals =
        events.iter().filter(|event| (event.kind, event.node, event.at) == ("receive", change.node, change.at));
    if !arrivals.any(|arrival| arrival.cause.is_some_and(|send| is_departure(&events[send]))) {
        return Some(Err(format!("the trace lacks {change:?}")));
    }

    let mut fork = cluster.fork_at(micros(change.at - 1.0));
    let says_yes = |fork: &Cluster| fork.state().ask(&as_asked_in(fork, question), change.node.number()) == Some(true);
    let before = says_yes(&fork);
    fork.wait(Duration::from_micros(1));
    verdict(!before && says_yes(&fork), || format!("nothing changed at {change:?}"))
}
