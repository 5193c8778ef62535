//! Checks the claims that a side of a partition can or cannot read, write or serve, or has a leader, by sending a
//! matching request in a fork of the run.

use super::actions::pick;
use super::clients::Clients;
use super::cluster::{Cluster, SHARD_KEYS};
use super::{Verdict, verdict};
use gossip_workshop::dice::Dice;
use gossip_workshop::explain::{ActionQuestion, QuestionKind, QuestionState};
use gossip_workshop::time::Duration;

/// A request that takes longer than this counts as hanging.
const HANG_THRESHOLD: Duration = Duration::from_secs(10);
/// Longer than any store's timeout.
const EVENTUALLY: Duration = Duration::from_secs(70);

pub fn check(cluster: &Cluster, question: &ActionQuestion, clients: &Clients, dice: &mut Dice) -> Verdict {
    let mut verdicts = Vec::new();
    for index in 0..question.sides.len().max(1) {
        let side = question.sides.get(index);
        let (yes, total) = side.map_or((question.yes, question.total), |side| (side.yes, side.total));
        let mut nodes = cluster.state().running();
        nodes.retain(|node| side.is_none() || usize::from(question.side_of[*node as usize - 1]) == index);
        if question.kind == QuestionKind::Service {
            let served = (served_shards(cluster, &nodes), SHARD_KEYS.len() as u32);
            verdicts.push(verdict((yes, total) == served, || format!("{yes} of {total} shards, but {served:?} reply")));
        }
        if cluster.has_loss() || cluster.has_partial_cut() {
            continue;
        }
        if question.kind == QuestionKind::Leader && question.state != QuestionState::Open {
            nodes.retain(|node| cluster.server(*node).is_some());
            verdicts.extend(pick(dice, &nodes).map(|node| register(cluster, node, yes > 0)));
        }
        nodes.retain(|node| clients.is_idle(*node));
        let Some((side, node)) = side.filter(|side| !side.may_hang).zip(pick(dice, &nodes)) else { continue };
        let write = format!("put {node} item {}", clients.unused_item());
        verdicts.extend(side.can_read.map(|can| request(cluster, clients, &format!("get {node}"), can)));
        verdicts.extend(side.can_write.map(|can| request(cluster, clients, &write, can)));
    }
    verdicts.into_iter().flatten().reduce(Result::and)
}

fn served_shards(cluster: &Cluster, nodes: &[u32]) -> u32 {
    let mut fork = cluster.fork();
    let mut is_served = |key: &str, node: u32| {
        fork.command(&format!("get {node} key {key}"));
        crate::questions::report(&*fork.run).replies.iter().any(|reply| reply.text.starts_with("OK"))
    };
    SHARD_KEYS.iter().filter(|(key, _)| nodes.iter().any(|node| is_served(key, *node))).count() as u32
}

fn register(cluster: &Cluster, server: u32, has_leader: bool) -> Verdict {
    let mut fork = cluster.fork();
    fork.command(&format!("inject {server}"));
    fork.wait(EVENTUALLY);
    let reply = fork.fact(server, "service")?.text;
    verdict(reply.ends_with(": in the catalog") == has_leader, || format!("server {server} says {reply}"))
}

fn request(cluster: &Cluster, clients: &Clients, command: &str, can: bool) -> Verdict {
    let (mut fork, mut clients) = (cluster.fork(), clients.clone());
    clients.send(&mut fork, command);
    clients.wait(&mut fork, if can { HANG_THRESHOLD } else { EVENTUALLY });
    verdict(clients.has_last_succeeded() == can, || format!("{command} {}", if can { "fails" } else { "succeeds" }))
}
