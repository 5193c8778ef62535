//! Checks that the reason given for a question that cannot be answered is true of the nodes.

use super::clients::Clients;
use super::cluster::{Cluster, SHARD_KEYS};
use super::outlook::LONG;
use super::{Verdict, has_removal, outcome, verdict};
use gossip_workshop::explain::{ActionQuestion, QuestionKind};
use gossip_workshop::report::Reason;

pub fn check(cluster: &Cluster, question: &ActionQuestion, clients: &Clients) -> Verdict {
    let (reason, state) = (question.reason.filter(|_| !has_removal(question))?, cluster.state());
    let up = [state.running(), state.paused()].concat();
    let shards = |has: &dyn Fn(u32, f64) -> bool| {
        SHARD_KEYS.iter().filter(|(_, slot)| up.iter().any(|node| has(*node, *slot))).count()
    };
    let masters = || shards(&|node, slot| state.owns(node, slot));
    let is_stored = |item: &str| up.iter().any(|node| state.stores_or_hints(*node, item));
    let holds = match reason {
        Reason::NoUpdate if question.kind == QuestionKind::Replicas => clients.used_items().is_empty(),
        Reason::NoUpdate => !up.iter().any(|node| state.knows(*node)),
        Reason::NoLiveNodes => up.is_empty(),
        Reason::UpdateLost if question.kind == QuestionKind::Replicas => !super::items(question).all(is_stored),
        Reason::UpdateLost => !up.iter().any(|node| state.knows(*node)),
        Reason::SpreadStopped => up.iter().any(|node| state.ask(question, *node) == Some(false)),
        Reason::NoAnswers => outcome::is_refused(cluster, question, clients),
        Reason::Overwritten => state.yeses(question).is_empty() && clients.used_items().len() > 1,
        Reason::Unwatched => {
            let is_unwatched = |subject| !up.iter().any(|node| state.watches(*node, subject));
            question.subjects.iter().filter(|subject| is_unwatched(subject.number())).eq(&question.unwatched)
        }
        Reason::MassLost => {
            let faults = ["kill", "partition", "isolate", "cut", "drop", "set loss", "freeze"];
            !state.is_answered(question) && faults.iter().any(|fault| cluster.was_told(fault))
        }
        Reason::NoReplica => {
            shards(&|node, slot| state.owns(node, slot) || state.has_slot(node, slot)) < SHARD_KEYS.len()
        }
        Reason::ReplicaNotSynced => {
            let is_synced = |node, slot| state.has_slot(node, slot) && !cluster.was_told(&format!("restart {node}"));
            shards(&|node, slot| state.owns(node, slot) || is_synced(node, slot)) < SHARD_KEYS.len()
        }
        Reason::ReplicaTooOld => masters() < SHARD_KEYS.len() && shards(&|n, slot| state.has_slot(n, slot)) == 3,
        Reason::MasterReplaced => masters() < SHARD_KEYS.len() && cluster.was_told("empty"),
        Reason::NoMajority if cluster.protocol == "redis" => 2 * masters() <= SHARD_KEYS.len(),
        Reason::NoMajority => {
            let fork = after_repairs(cluster, &[]);
            !up.iter().any(|node| fork.state().leads_majority(*node))
        }
        Reason::TooFewMasters => up.iter().all(|node| cluster.fact(*node, "masters").unwrap().numbers[0] < 3.0),
        Reason::NotStaged => {
            let commits = Vec::from_iter(up.iter().map(|node| format!("commit {node}")));
            !after_repairs(cluster, &commits).state().is_answered(question)
        }
        _ => return Some(Err("this reason needs a definition here".into())),
    };
    verdict(holds, || "the nodes contradict that reason".into())
}

/// Forks the run, heals the network, resumes all nodes, runs `commands`, and waits for `LONG`.
fn after_repairs(cluster: &Cluster, commands: &[String]) -> Cluster {
    let mut fork = cluster.fork();
    fork.command("heal");
    cluster.state().paused().iter().for_each(|node| fork.command(&format!("thaw {node}")));
    commands.iter().for_each(|command| fork.command(command));
    fork.wait(LONG);
    fork
}
