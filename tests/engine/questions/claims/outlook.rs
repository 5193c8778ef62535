//! Checks the claims "stuck until some action" and "waiting": a fork keeps running, and then takes that action.

use super::cluster::Cluster;
use super::{Verdict, summary, verdict};
use crate::questions::latest;
use gossip_workshop::explain::{ActionQuestion, QuestionAction, QuestionKind, QuestionState, Waiting};
use gossip_workshop::protocol::NodeId;
use gossip_workshop::report::Reason;
use gossip_workshop::time::Duration;

/// Longer than any failure detection, push-pull interval and TCP backoff.
pub const LONG: Duration = Duration::from_secs(200);
/// Longer than TCP takes to give up on a connection.
const VERY_LONG: Duration = Duration::from_secs(3_000);

/// Advances in growing steps until `is_done`. Returns `false` if that takes longer than `limit`.
fn run_until(cluster: &mut Cluster, limit: Duration, is_done: impl Fn(&Cluster) -> bool) -> bool {
    let start = cluster.run.now();
    while !is_done(cluster) {
        let elapsed = cluster.run.now().since(start);
        if elapsed > limit {
            return false;
        }
        cluster.wait(Duration::from_micros(100_000 + elapsed.micros() / 8));
    }
    true
}

fn without_loss(mut cluster: Cluster) -> Cluster {
    if cluster.has_loss() {
        cluster.command("set loss 0%");
    }
    cluster
}

fn is_open_by_design(cluster: &Cluster, question: &ActionQuestion) -> bool {
    match question.waiting {
        Some(Waiting::FalseAlarm | Waiting::Detour) => cluster.has_partial_cut(),
        // Cassandra repairs only when a client reads or an operator asks.
        Some(Waiting::Repair) => question.kind == QuestionKind::Replicas && cluster.protocol == "cassandra",
        _ => false,
    }
}

pub fn check_waiting(cluster: &Cluster, question: &ActionQuestion) -> Verdict {
    let is_waiting =
        |question: &ActionQuestion| question.state == QuestionState::Open && !is_open_by_design(cluster, question);
    let mut fork = is_waiting(question).then(|| without_loss(cluster.fork()))?;
    let has_ended = run_until(&mut fork, VERY_LONG, |fork| !is_waiting(&latest(&*fork.run)));
    verdict(has_ended, || format!("it stays {}", summary(&latest(&*fork.run))))
}

pub fn check_stuck(cluster: &Cluster, question: &ActionQuestion) -> Verdict {
    let is_stuck = question.state == QuestionState::Stuck && question.reason != Some(Reason::NoUpdate);
    let mut fork = (is_stuck && !super::has_removal(question)).then(|| cluster.fork())?;
    if question.action == QuestionAction::Join && question.waiting == Some(Waiting::Commit) {
        return check_frozen_ring(fork, question);
    }
    let informed = cluster.state().yeses(question).len();
    let has_moved = |fork: &Cluster| match question.kind {
        QuestionKind::Update => fork.state().yeses(question).len() > informed,
        _ => fork.state().is_answered(question),
    };
    if run_until(&mut fork, LONG, has_moved) {
        return Some(Err(format!("it moves on by itself before {}", fork.run.now())));
    }
    let later = latest(&*fork.run);
    match later.waiting.filter(|_| later.state == QuestionState::Stuck) {
        Some(action) => try_action(without_loss(fork), &later, action),
        None => Some(Ok(())),
    }
}

/// Checks a staged Riak join that has stalled the transfers: the new nodes must own no partition until a commit.
fn check_frozen_ring(mut fork: Cluster, question: &ActionQuestion) -> Verdict {
    let owners = |fork: &Cluster| fork.run.frame(fork.run.now()).range_node;
    let before = owners(&fork);
    let staged =
        Vec::from_iter(question.subjects.iter().map(|node| node.number()).filter(|node| !before.contains(node)));
    let has_joined = |fork: &Cluster| owners(fork).iter().any(|owner| staged.contains(owner));
    if run_until(&mut fork, LONG, has_joined) {
        return Some(Err(format!("the ring changes by itself before {}", fork.run.now())));
    }
    let mut fork = without_loss(fork);
    for action in [Waiting::Heal, Waiting::Resume, Waiting::Restart, Waiting::Commit] {
        commands(&fork, question, action).iter().for_each(|command| fork.command(command));
        fork.wait(LONG);
    }
    verdict(run_until(&mut fork, VERY_LONG, has_joined), || "Commit does not help".into())
}

/// Checks that `action` makes another node answer yes, if necessary after the other obstacles are removed too.
fn try_action(mut fork: Cluster, question: &ActionQuestion, action: Waiting) -> Verdict {
    if commands(&fork, question, action).is_empty() {
        return Some(Err(format!("there is nothing to {action:?}")));
    }
    let before = fork.state().yeses(question);
    let has_helped = |fork: &Cluster| {
        let state = fork.state();
        state.is_answered(question) || state.yeses(question).iter().any(|node| !before.contains(node))
    };
    for next in [action, Waiting::Heal, Waiting::Resume, Waiting::Restart, Waiting::Join, Waiting::Commit] {
        let commands = commands(&fork, question, next);
        for command in &commands {
            fork.command(command);
            if next == Waiting::Commit {
                fork.wait(Duration::from_secs(1));
            }
        }
        if !commands.is_empty() && run_until(&mut fork, LONG, has_helped) {
            return Some(Ok(()));
        }
    }
    // In push-sum, lost mass shows only once all nodes communicate again.
    if latest(&*fork.run).reason == Some(Reason::MassLost) {
        return None;
    }
    commands(&fork, question, Waiting::Repair).iter().for_each(|command| fork.command(command));
    verdict(run_until(&mut fork, VERY_LONG, has_helped), || format!("{action:?} does not help"))
}

fn commands(cluster: &Cluster, question: &ActionQuestion, action: Waiting) -> Vec<String> {
    let state = cluster.state();
    let is_meant_to_be_gone = |node: u32| {
        matches!(question.kind, QuestionKind::Dead | QuestionKind::Left)
            && question.subjects.contains(&NodeId::new(node))
    };
    let each = |verb: &str, nodes: &[u32], rest: &str| {
        nodes.iter().filter(|node| !is_meant_to_be_gone(**node)).map(|node| format!("{verb} {node}{rest}")).collect()
    };
    let join = ["join", "meet"].into_iter().find(|verb| cluster.has_command(verb));
    match (action, &state.running()[..], join) {
        (Waiting::Heal, ..) if cluster.run.status().cut => vec!["heal".into()],
        (Waiting::Resume, ..) => each("thaw", &state.paused(), ""),
        (Waiting::Restart, ..) => each("restart", &state.down(), ""),
        (Waiting::Join, running @ [first, .., last], Some(verb)) => {
            let via = |node| if node == first { last } else { first };
            running.iter().map(|node| format!("{verb} {node} via {}", via(node))).collect()
        }
        (Waiting::Commit, running, _) if cluster.has_command("commit") => each("commit", running, ""),
        (Waiting::Repair, running, _) if cluster.has_command("repair") => each("repair", running, ""),
        _ => Vec::new(),
    }
}
