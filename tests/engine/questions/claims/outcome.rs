//! Checks the outcomes "already true", "nobody noticed", "refused" and "timed out" against forks of the run.

use super::clients::Clients;
use super::cluster::Cluster;
use super::{Verdict, has_removal, verdict};
use crate::questions::micros;
use gossip_workshop::explain::QuestionAction::{Failover, Inject, Write};
use gossip_workshop::explain::{ActionQuestion, QuestionKind, QuestionOutcome};

pub fn check(cluster: &Cluster, question: &ActionQuestion, clients: &Clients) -> Verdict {
    let is_instant = question.end == Some(question.start);
    match question.outcome {
        _ if has_removal(question) => None,
        Some(QuestionOutcome::Refused) => verdict(is_refused(cluster, question, clients), || "it was taken".into()),
        Some(QuestionOutcome::TimedOut) => {
            // A failover has 5 s. An automatic election may promote the replica later.
            let fork = cluster.fork_at(micros(question.end?.min(question.start + 5e6)));
            let is_replica = question.subjects.iter().any(|node| fork.state().ask(question, node.number()).is_none());
            verdict(is_replica, || "it has taken over".into())
        }
        Some(outcome) => verdict(is_instant && held_before(cluster, question, question.start)?, || {
            format!("{outcome:?}, but it did not hold before")
        }),
        // An action that itself writes or takes over can legitimately finish in zero time.
        None if !is_instant || matches!(question.action, Inject | Write | Failover) => None,
        None => {
            let first = question.series.first().map_or(question.start, |command| command.at);
            verdict(!held_before(cluster, question, first)?, || "nothing happened, but it is done in 0 s".into())
        }
    }
}

/// Returns whether the write was never acknowledged and no node has its item.
pub fn is_refused(cluster: &Cluster, question: &ActionQuestion, clients: &Clients) -> bool {
    question.value.iter().all(|item| {
        clients.acknowledged_at(item).is_none()
            && !(1..=cluster.size()).any(|node| cluster.state().stores_or_hints(node, item))
    })
}

/// Returns whether the answer already held just before the action, or `None` if the action added a node.
fn held_before(cluster: &Cluster, question: &ActionQuestion, action_at: f64) -> Option<bool> {
    let [before, after] = [action_at - 1.0, question.start].map(|at| cluster.fork_at(micros(at)));
    let (old, new) = (before.state(), after.state());
    (before.size() == after.size()).then(|| match question.kind {
        QuestionKind::Service | QuestionKind::Leader => old.is_answered(question),
        // The partition did not exist before, so only the membership views can be compared.
        QuestionKind::Split => {
            let all = Vec::from_iter(1..=before.size());
            before.run.beliefs(&all, &all) == after.run.beliefs(&all, &all)
        }
        // A node that was down may have had the data on disk, but it had no membership view.
        kind => new.yeses(question).iter().all(|node| {
            old.ask(question, *node) == Some(true) || kind != QuestionKind::Members && old.down().contains(node)
        }),
    })
}
