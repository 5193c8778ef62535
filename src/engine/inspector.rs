//! The inspector's view of a node (its inbox, timers and membership view), and statistics on failure detection.

use crate::belief::{Belief, Census, Countdown};
use crate::observe::accusations::{Accusations, Case};
use crate::observe::detection::{Crash, Detection};
use crate::observe::shards::Shards;
use crate::protocol::{Alarm, NodeId};
use crate::time::{Duration, Instant};
use serde::Serialize;

/// The maximum length of the lists in these views. Longer lists are truncated.
const MAX_LISTED: usize = 24;

/// The inspector's view of a node: its inbox, timers and membership view.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[doc(alias = "node inspection")]
pub struct MindView {
    /// Whether the node's process is paused.
    pub frozen: bool,
    /// The number of messages in the node's inbox.
    pub inbox: usize,
    /// The node's next few timers, as `(label, deadline in microseconds, whether it is a timeout)`.
    pub timers: Vec<(String, f64, bool)>,
    /// The node's view of the others, and their view of it. `None` if the protocol has no failure detector.
    pub beliefs: Option<BeliefsView>,
}

/// A node's view of the other nodes, and their view of it. Counts are indexed as `[unknown, alive, suspect, dead,
/// left]`.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[doc(alias = "membership view")]
pub struct BeliefsView {
    /// How many other nodes have each status in this node's view.
    pub of_others: [u32; 5],
    /// How many other nodes have a wrong status in this node's view.
    pub wrong: usize,
    /// The first few wrong statuses, each with the node that it is about.
    pub mistakes: Vec<(NodeId, Belief)>,
    /// How many other running nodes hold each status for this node.
    pub of_it: [u32; 5],
    /// The nodes that this node suspects, each with the deadline of the suspicion in microseconds.
    pub suspicions: Vec<(NodeId, f64)>,
    /// The latest episode in which this node was suspected or declared dead.
    pub case: Option<CaseView>,
}

/// An episode in which a node was suspected or declared dead. Times are in microseconds.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CaseView {
    /// The accused node.
    pub node: NodeId,
    /// The first node to accuse `node` on the evidence of its own failure detector, rather than on hearsay.
    pub accuser: NodeId,
    /// The time of the first accusation.
    pub at: f64,
    /// The status that the accuser assigned: `Suspect`, or `Dead` if it skipped suspicion.
    pub verdict: Belief,
    /// Whether the accused node was running at the time of the first accusation.
    pub falsely: bool,
    /// The first node whose own failure detector declared the accused node dead, or 0 if none has.
    #[serde(rename = "condemned_by")]
    pub declared_dead_by: NodeId,
    /// When the accused node was first declared dead.
    #[serde(rename = "condemned_at")]
    pub declared_dead_at: Option<f64>,
    /// When a node first marked the accused node alive again.
    pub closed: Option<f64>,
}

/// Statistics on failure detection: how quickly crashes were detected, and which nodes were wrongly accused.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct DetectionView {
    /// The total number of crashes.
    pub crashed: usize,
    /// The last few crashes, in order of time.
    pub crashes: Vec<CrashView>,
    /// How many times a running node began to suspect another running node.
    pub false_suspicions: f64,
    /// How many times a running node declared another running node dead.
    pub false_positives: f64,
    /// The number of nodes that were ever declared dead while running.
    pub accused: usize,
    /// The latest episodes in which a node was suspected or declared dead, the newest first.
    pub cases: Vec<CaseView>,
    /// The state of the shards after the crashes, if the protocol has shards.
    pub shards: Option<Shards>,
}

/// One crash and its detection delays. Delays are in microseconds, and `None` until that stage is reached.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct CrashView {
    /// The node that crashed.
    pub node: NodeId,
    /// The time of the crash.
    pub at: f64,
    /// The delay until the first peer declared the crashed node dead.
    pub first: Option<f64>,
    /// The delay until half of the running nodes had declared the crashed node dead.
    pub median: Option<f64>,
    /// The delay until all running nodes had declared the crashed node dead.
    pub all: Option<f64>,
    /// Whether the node is still down.
    pub lasts: bool,
}

/// Type-erased access to all nodes and their membership views, so that [`beliefs`] is compiled once for all protocols.
pub struct Others<'a> {
    /// The number of nodes.
    pub nodes: u32,
    /// The number of nodes that are up.
    pub up: u32,
    /// Returns whether a node is up.
    pub is_up: &'a dyn Fn(NodeId) -> bool,
    /// Returns the status that the first node holds for the second.
    pub belief: &'a dyn Fn(NodeId, NodeId) -> Belief,
}

/// Returns the first few of a node's timers in order of time, in the format of [`MindView::timers`].
pub fn timers(mut timers: Vec<(Instant, Alarm<'_>)>) -> Vec<(String, f64, bool)> {
    timers.sort_by_key(|(at, _)| *at);
    timers
        .into_iter()
        .take(MAX_LISTED)
        .map(|(at, alarm)| (alarm.label.into_owned(), micros(at), alarm.awaits))
        .collect()
}

/// Summarizes the view that `node` has of the other nodes, and their view of it.
#[doc(alias = "membership view")]
pub fn beliefs(
    node: NodeId,
    others: &Others<'_>,
    census: &Census,
    countdowns: Vec<Countdown>,
    case: Option<&Case>,
) -> BeliefsView {
    let mut of_others = [0; 5];
    let (mut wrong, mut mistakes) = (0, Vec::new());
    for other in (1..=others.nodes).map(NodeId::new).filter(|other| *other != node) {
        let belief = (others.belief)(node, other);
        of_others[belief as usize] += 1;
        if (others.is_up)(node) && is_mistaken(belief, (others.is_up)(other)) {
            wrong += 1;
            if mistakes.len() < MAX_LISTED {
                mistakes.push((other, belief));
            }
        }
    }
    let status_counts = census.by_member()[node.index()].without((others.belief)(node, node));
    let all = [Belief::Unknown, Belief::Alive, Belief::Suspect, Belief::Dead, Belief::Left];
    let mut of_it = all.map(|belief| status_counts.of(belief));
    // The census counts nodes that are down as `Unknown`, so recompute that count from the nodes that are up.
    of_it[0] = (others.up - u32::from((others.is_up)(node))).saturating_sub(of_it[1..].iter().sum());
    BeliefsView {
        of_others,
        wrong,
        mistakes,
        of_it,
        suspicions: countdowns.into_iter().take(MAX_LISTED).map(|one| (one.subject, micros(one.ends))).collect(),
        case: case.map(|case| case_view(node, case)),
    }
}

/// Returns the matrix of the statuses that `observers` hold for `subjects`, with one row per observer. An entry is
/// `Unknown` if either node does not exist.
pub fn square(observers: &[u32], subjects: &[u32], nodes: u32, belief: &dyn Fn(NodeId, NodeId) -> Belief) -> Vec<u8> {
    let exists = |number: u32| (1..=nodes).contains(&number);
    let of = |observer, subject| match exists(observer) && exists(subject) {
        true => belief(NodeId::new(observer), NodeId::new(subject)) as u8,
        false => Belief::Unknown as u8,
    };
    observers.iter().flat_map(|observer| subjects.iter().map(move |subject| of(*observer, *subject))).collect()
}

/// Returns whether a status is wrong: anything but `Alive` for a node that is up, or `Alive` for a node that is down.
fn is_mistaken(belief: Belief, is_up: bool) -> bool {
    is_up != (belief == Belief::Alive) && (is_up || belief == Belief::Alive)
}

/// Summarizes how quickly crashes were detected, and which nodes were wrongly accused.
pub fn detection(detection: &Detection, accusations: &Accusations, shards: Option<Shards>) -> DetectionView {
    let crashes = detection.crashes();
    let mut cases: Vec<_> = accusations.cases().iter().collect();
    cases.sort_by_key(|(node, case)| (std::cmp::Reverse(case.at), **node));
    DetectionView {
        shards,
        crashed: crashes.len(),
        crashes: crashes[crashes.len().saturating_sub(MAX_LISTED)..].iter().map(crash_view).collect(),
        false_suspicions: detection.false_suspicions as f64,
        false_positives: detection.false_positives as f64,
        accused: detection.falsely_accused(),
        cases: cases.into_iter().take(MAX_LISTED).map(|(node, case)| case_view(*node, case)).collect(),
    }
}

fn crash_view(crash: &Crash) -> CrashView {
    let delay = |delay: Option<Duration>| delay.map(|delay| delay.micros() as f64);
    CrashView {
        node: crash.node,
        at: micros(crash.at),
        first: delay(crash.first),
        median: delay(crash.median),
        all: delay(crash.all),
        lasts: crash.is_still_down,
    }
}

fn case_view(node: NodeId, case: &Case) -> CaseView {
    CaseView {
        node,
        accuser: case.accuser,
        at: micros(case.at),
        verdict: case.verdict,
        falsely: case.falsely,
        declared_dead_by: case.declared_dead.map_or(NodeId::NOBODY, |(by, _)| by),
        declared_dead_at: case.declared_dead.map(|(_, at)| micros(at)),
        closed: case.closed.map(micros),
    }
}

fn micros(at: Instant) -> f64 {
    at.micros() as f64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_belief_is_mistaken_if_it_contradicts_the_nodes_state() {
        let all = [Belief::Unknown, Belief::Alive, Belief::Suspect, Belief::Dead, Belief::Left];
        assert_eq!(all.map(|belief| is_mistaken(belief, true)), [true, false, true, true, true]);
        assert_eq!(all.map(|belief| is_mistaken(belief, false)), [false, true, false, false, false]);
    }
}
