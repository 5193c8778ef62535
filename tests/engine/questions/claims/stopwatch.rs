//! Checks a question's count of yes answers and its duration, by querying every node after every event in a fork.

use super::cluster::Cluster;
use super::{Verdict, as_asked_in, has_removal, verdict};
use crate::questions::micros;
use gossip_workshop::explain::{ActionQuestion, NodeAnswer, QuestionKind, QuestionOutcome};
use gossip_workshop::report::Reason;

pub fn check_count(cluster: &Cluster, question: &ActionQuestion) -> Verdict {
    // Skip removals: a replica that lacks the item may have removed it, or never have had it.
    if question.reason == Some(Reason::NoUpdate) || has_removal(question) {
        return None;
    }
    let state = cluster.state();
    let saying =
        |answer| Vec::from_iter((1..=cluster.size()).filter(|node| question.answers[*node as usize - 1] == answer));
    if question.kind == QuestionKind::Leader
        && saying(NodeAnswer::Doubt).iter().any(|node| state.leader_of(*node).is_some())
    {
        return Some(Err("a server that trusts its leader is shown in doubt".into()));
    }
    let (shown, yeses) = (saying(NodeAnswer::Yes), state.yeses(question));
    let is_counted = question.kind == QuestionKind::Service || question.yes as usize == yeses.len();
    let holds = shown == yeses && is_counted && saying(NodeAnswer::Down) == state.down();
    verdict(holds, || format!("it counts {} in {shown:?}, but {yeses:?} say yes", question.yes))
}

pub fn check_time(cluster: &Cluster, question: &ActionQuestion) -> Verdict {
    let is_timed = !has_removal(question) && question.outcome != Some(QuestionOutcome::TimedOut);
    let end = micros(question.end.filter(|_| is_timed)?);
    let aftermath_end = micros(question.aftermath_end);
    let until = cluster.run.now().min(end.max(aftermath_end));
    let mut fork = cluster.fork_at(micros(question.start));
    let mut since = None;
    loop {
        let now = fork.run.now();
        fork.run.advance(now, u64::MAX);
        if since.is_none() || now < aftermath_end {
            since = fork.state().is_answered(&as_asked_in(&fork, question)).then(|| since.unwrap_or(now));
        }
        if fork.run.advance(until, 1) == 0 {
            break;
        }
    }
    verdict(since == Some(end), || format!("it ends at {end:?}, but the nodes say {since:?}"))
}
