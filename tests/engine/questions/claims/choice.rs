//! Checks the choice of question. A put asks about its own item, and a heal about all acknowledged but missing items.

use super::clients::Clients;
use super::cluster::Cluster;
use super::outlook::LONG;
use super::{Verdict, verdict};
use crate::questions::{latest, micros};
use gossip_workshop::explain::{ActionQuestion, QuestionKind};

pub fn check(cluster: &Cluster, question: &ActionQuestion, clients: &Clients) -> Verdict {
    if let ["put", _, "item", item] = question.command.split(' ').collect::<Vec<_>>()[..] {
        return verdict(question.value.as_ref()? == item, || format!("it follows {:?}", question.value));
    }
    let start = (question.command == "heal" && cluster.has_command("put")).then(|| micros(question.start))?;
    let mut owed = clients.used_items();
    owed.retain(|item| clients.acknowledged_at(item).is_some_and(|at| at < start) && !clients.was_taken(item));
    let mut fork = cluster.fork_at(start);
    let mut owed = missing(&fork, clients, &owed);
    if cluster.protocol == "riak" && !owed.is_empty() {
        // A write replaces what its client has read, so run on to see which items survive as siblings.
        fork.wait(LONG);
        let state = fork.state();
        let lacking = missing(&fork, clients, &owed);
        owed.retain(|item| !lacking.contains(item) && state.running().iter().any(|node| state.stores(*node, item)));
    }
    if owed.is_empty() {
        return None;
    }
    if question.kind != QuestionKind::Replicas {
        return Some(Err(format!("it ignores {owed:?}")));
    }
    let left = missing(&cluster.fork_at(micros(question.end?)), clients, &owed);
    verdict(left.is_empty(), || format!("it ends while a replica lacks {left:?}"))
}

/// Returns those of `items` that a running node has, and a running replica lacks.
fn missing<'a>(cluster: &Cluster, clients: &Clients, items: &[&'a str]) -> Vec<&'a str> {
    let (state, written) = (cluster.state(), clients.used_items());
    let (running, replicas) = (state.running(), latest(&*cluster.run).store.unwrap().replicas);
    // In Cassandra, a replica that has a later write does not count as lacking the item.
    let successors = if cluster.protocol == "cassandra" { written.len() } else { 0 };
    let is_missing = |item: &&str| {
        let good = || written.iter().skip_while(|other| *other != item).take(1 + successors);
        let lacks = |node| running.contains(&node) && !good().any(|one| state.stores(node, one));
        running.iter().any(|node| state.stores_or_hints(*node, item))
            && replicas.iter().any(|node| lacks(node.number()))
    };
    items.iter().copied().filter(is_missing).collect()
}
