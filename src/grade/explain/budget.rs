//! Explains why the monitor halted a run: a program error or an exceeded budget, with the amount used.

use super::{query, sending, update};
use crate::grade::run::Run;
use crate::grade::stepper::Focus;
use crate::grade::violation::{Violation, time};
use crate::protocol::NodeId;
use crate::protocols::program::monitor::{Halt, LONG_CHAIN, Monitor, Reason, Sent, Traffic};
use crate::time::Instant;
use std::collections::{BTreeMap, BTreeSet};

/// How long before the traffic exceeded its allowed rate the replay of a message storm starts.
const STORM_LEAD_MICROS: u64 = 500_000;
const MICROS_PER_SECOND: u64 = 1_000_000;

pub fn halt(run: &Run, Halt { at, node, reason }: &Halt) -> Violation {
    let violation = match reason {
        Reason::Error(error) | Reason::Limit(error) => Violation {
            error_line: run.monitor().error_line,
            blames_line: run.monitor().error_line.is_some(),
            ..Violation::at(*node, format!("Node {node} crashed: {error}"), *at)
        },
        Reason::Traffic(exceeded) => traffic(run, *exceeded, *at),
        Reason::Steps => steps(run, *at),
        Reason::Memory(values) => {
            let (when, budget) = (time(*at), run.monitor().budgets.memory);
            Violation::at(
                *node,
                format!("At {when}, node {node} held {values} values; its memory budget is {budget}."),
                *at,
            )
        }
    };
    Violation { over_budget: !matches!(reason, Reason::Error(_)), ..violation }
}

/// Returns a sentence that compares the cluster's usage from `since` to `at` with the `budget` per node per second.
fn rate(run: &Run, used: u64, budget: u64, since: Instant, at: Instant) -> String {
    let (nodes, micros) = (u64::from(run.simulation.settings().nodes), at.since(since).micros());
    if micros < MICROS_PER_SECOND {
        format!("That is {} per node in less than a second; the budget is {budget} per second.", used.div_ceil(nodes))
    } else {
        let rate = (used * MICROS_PER_SECOND).div_ceil(nodes * micros);
        format!("That is {rate} per node per second; the budget is {budget}.")
    }
}

fn steps(run: &Run, at: Instant) -> Violation {
    let monitor = run.monitor();
    let (bucket, since) = (&monitor.budgets.steps, monitor.budgets.steps.full_at);
    let recent = monitor.calls.iter().rev().take_while(|call| call.at >= since);
    let costliest = recent.max_by_key(|call| call.steps).or(monitor.calls.last()).expect("a call spent the steps");
    let says = [
        format!("Step budget exceeded: the nodes ran {} steps between {} and {}.", bucket.spent, time(since), time(at)),
        rate(run, bucket.spent, bucket.rate, since, at),
        format!("The longest call took {} steps, on node {}.", costliest.steps, costliest.node),
    ];
    Violation { call: Some(query(costliest, Focus::Any)), ..Violation::at(costliest.node, says.join(" "), at) }
}

fn traffic(run: &Run, exceeded: Traffic, at: Instant) -> Violation {
    let monitor = run.monitor();
    let (bucket, cost): (_, fn(&Sent) -> u64) = match exceeded {
        Traffic::Messages => (&monitor.budgets.messages, |_| 1),
        Traffic::Bytes => (&monitor.budgets.bytes, |message| message.payload.into()),
        Traffic::Chained => (&monitor.budgets.chained, |message| (message.depth >= LONG_CHAIN).into()),
    };
    let (since, recent) = (bucket.full_at, monitor.sent_since(bucket.full_at));
    let (count, used) = (recent.len(), recent.iter().map(cost).sum());
    let is_storm = multiplies(&monitor, since);
    let title = match exceeded {
        _ if is_storm => "Message storm",
        Traffic::Bytes => "Byte budget exceeded",
        _ => "Message budget exceeded",
    };
    let mut says = vec![format!("{title}: the nodes sent {count} messages between {} and {}.", time(since), time(at))];
    says.extend(match exceeded {
        Traffic::Messages => None,
        Traffic::Bytes => Some(format!("Together they had {used} bytes.")),
        Traffic::Chained => {
            Some(format!("Of these, {used} followed {LONG_CHAIN} or more on_message() calls in a row."))
        }
    });
    says.push(rate(run, used, bucket.rate, since, at));
    let mut call = heaviest(&monitor, recent, cost).map(|message| sending(&monitor, message));
    let mut blames_line = false;
    if is_storm {
        let reactions = recent.iter().filter(|message| message.depth > 0).count();
        says.push(format!("Your messages multiply: on_message() sent {reactions} of them."));
        if let Some(cause) = update::oscillation(&monitor, recent) {
            says.extend(cause.sentences);
            call = cause.call;
            blames_line = cause.blames_line;
        } else {
            says.push("Forward or reply only when there is something new.".into());
        }
    } else if exceeded == Traffic::Chained {
        says.push("End these chains: send from on_tick(), or reply only when there is something new.".into());
    }
    let onset = Some(Instant::from_micros(since.micros().saturating_sub(STORM_LEAD_MICROS)));
    Violation { onset, call, blames_line, ..Violation::at(NodeId::NOBODY, says.join(" "), at) }
}

/// Returns whether handling a redundant reply or forward sends more than 1.1 further messages, on average.
///
/// Forwarding only new updates ends once all nodes have them, and one reply per message keeps the traffic constant.
fn multiplies(monitor: &Monitor, since: Instant) -> bool {
    let mut seen = BTreeSet::new();
    let written = monitor.changes.iter().filter(|change| monitor.writes.contains_key(&change.entry));
    let news = written.filter(|change| seen.insert((change.node, change.entry)));
    let informative: BTreeSet<u32> = news.map(|change| change.call).collect();
    let (mut received, mut sent) = (0_u64, 0_u64);
    for (position, call) in (0..).zip(&monitor.calls).filter(|(_, call)| call.at >= since) {
        if monitor.message(call).is_some_and(|message| message.depth > 0) && !informative.contains(&position) {
            received += 1;
            sent += u64::from(call.sent);
        }
    }
    sent * 10 > received * 11
}

/// Finds the handler whose `messages` cost the most in total, and returns its costliest one. Ties go to the last.
pub fn heaviest<'a>(monitor: &Monitor, messages: &'a [Sent], cost: fn(&Sent) -> u64) -> Option<&'a Sent> {
    let handler = |message: &Sent| monitor.call(message.call).trigger.handler();
    let mut totals = BTreeMap::new();
    messages.iter().for_each(|message| *totals.entry(handler(message)).or_insert(0) += cost(message));
    let (costliest, _) = totals.into_iter().max_by_key(|(_, total)| *total)?;
    messages.iter().filter(|message| handler(message) == costliest).max_by_key(|message| cost(message))
}
