//! The conditions for ending a run, shared by the lab, “What if” and the lessons.

use super::Cluster;
use crate::knob::Problem;
use crate::observe::Observer;
use crate::protocol::{NodeId, Protocol, Update};
use crate::sim::Simulation;
use crate::text::nearest;
use crate::time::{Duration, Instant, parse_duration};
use serde::{Deserialize, Serialize};
use std::str::FromStr;

/// The condition that ends a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Until {
    /// The run reaches this time.
    Time(Instant),
    /// All commands have run, and every live node has every update.
    All,
    /// All commands have run, no node is spreading an update, and no message in flight carries one.
    Quiet,
    /// All commands have run, and every live node considers every crashed node dead.
    Detected,
    /// Like [`Until::Detected`], and also a replica has taken over, and every live node serves clients again.
    Failover,
}

impl FromStr for Until {
    type Err = Problem;

    /// Parses a time such as `60s`, or `all`, `quiet`, `detected` or `failover`.
    fn from_str(text: &str) -> Result<Self, Problem> {
        match text {
            "all" => Ok(Self::All),
            "quiet" => Ok(Self::Quiet),
            "detected" => Ok(Self::Detected),
            "failover" => Ok(Self::Failover),
            _ => {
                let time = parse_duration(text).filter(|time| *time <= Duration::LONGEST);
                time.map(|time| Self::Time(Instant::ZERO + time)).ok_or_else(|| {
                    let hint = nearest(text, ["all", "quiet", "detected", "failover"])
                        .map(|near| format!(" Did you mean “{near}”?"));
                    let expected = "Expected all, quiet, detected, failover or a time such as 60s (up to 100 years)";
                    Problem::new("until", format!("{expected}, not “{text}”.{}", hint.unwrap_or_default()))
                })
            }
        }
    }
}

/// Why a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Ending {
    /// Every live node had every update.
    All,
    /// No node was spreading an update anymore.
    Quiet,
    /// Every live node considered every crashed node dead.
    Detected,
    /// The requested end time was reached.
    Time,
    /// The time limit was reached before the end condition was met.
    Cap,
}

/// Returns why the run could end now under the condition `until`, ignoring any commands still to come.
#[inline]
pub fn ending<P: Protocol, O: Observer>(run: &Simulation<P, O>, until: Until) -> Option<Ending> {
    match until {
        Until::Time(_) => None,
        Until::Failover if !run.tally().outage.has_failed_over() => None,
        Until::Detected | Until::Failover => {
            let detection = &run.tally().detection;
            let has_unwatched = || detection.crashes().iter().any(|crash| detection.is_unwatched(crash.node));
            (detection.all_noticed() && !has_unwatched()).then_some(Ending::Detected)
        }
        Until::Quiet => is_quiet(run).then_some(Ending::Quiet),
        Until::All if run.tally().all_know() => Some(Ending::All),
        Until::All => has_spread_ended(run).then_some(Ending::Quiet),
    }
}

/// Like [`ending`], but [`Until::All`] waits only for one update, which must have been written.
pub fn ending_for<P: Protocol, O: Observer>(run: &Simulation<P, O>, until: Until, update: Update) -> Option<Ending> {
    match until {
        Until::All if run.tally().of(update)?.complete != Instant::NEVER => Some(Ending::All),
        Until::All => has_spread_ended(run).then_some(Ending::Quiet),
        _ => ending(run, until),
    }
}

/// Returns whether spreading has stopped, and the protocol guarantees that it will not resume without a new command.
#[inline]
pub fn has_spread_ended<P: Protocol, O: Observer>(run: &Simulation<P, O>) -> bool {
    is_quiet(run) && run.protocol().silence().is_final
}

/// Returns whether an update may never reach all nodes, because nobody relays it and some nodes have no direct link.
pub(crate) fn may_miss_nodes<P: Protocol, O: Observer>(run: &Simulation<P, O>) -> bool {
    let topology = run.topology();
    let lacks_link = |node| topology.degree(node) + 1 < topology.nodes();
    !run.mechanisms().relays && (1..=topology.nodes()).map(NodeId::new).any(lacks_link)
}

/// Returns whether each update has reached its writer's live neighbors, or its writer is down. If nodes do not relay
/// updates, that is as far as one can get.
pub(crate) fn has_reached_neighbors<P: Protocol, O: Observer>(run: &Simulation<P, O>) -> bool {
    // A shared value has no single writer whose neighbors could be checked.
    let has_arrived = |update: Update| {
        let lacks_it = |node| run.is_up(node) && !Cluster::knows(run, node, update);
        update.subject != NodeId::NOBODY
            && !(run.is_up(update.subject) && run.topology().neighbours(update.subject).any(lacks_it))
    };
    run.tally().order().iter().copied().all(has_arrived)
}

#[inline]
fn is_quiet<P: Protocol, O: Observer>(run: &Simulation<P, O>) -> bool {
    run.tally().spreading == 0 && !run.telling_in_flight()
}
