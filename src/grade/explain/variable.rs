//! Uses a watched node's calls to explain a wrong `alive` or `average`, or a message that broke a required silence.

use super::{Cause, deciding, last_tick, query};
use crate::grade::run::Run;
use crate::grade::stepper::Focus;
use crate::grade::violation::{Symptom, time};
use crate::protocol::NodeId;
use crate::protocols::program::monitor::{Call, Monitor, Sent, Trigger};
use crate::protocols::program::watch::Observation;
use small_python::Data;

/// Estimates agree if they differ by at most this fraction.
const AGREEMENT_TOLERANCE: f64 = 0.001;

/// Returns the calls of the one watched node since it last started, without its top level.
fn history(monitor: &Monitor) -> Vec<(Call, &Observation)> {
    let observations = monitor.watch.iter().flat_map(|watch| &watch.observations);
    let mut calls: Vec<_> = observations.map(|observation| (monitor.call(observation.call), observation)).collect();
    let start = calls.iter().rposition(|(call, _)| call.trigger == Trigger::Start);
    calls.split_off(start.map_or(0, |start| start + 1))
}

pub fn cause(run: &Run, node: NodeId, symptom: Symptom) -> Cause {
    let monitor = run.monitor();
    let calls = history(&monitor);
    let variable = symptom.variable().unwrap_or_default();
    if let Symptom::Member(member) = symptom
        && let Some(cause) = wrong_change(run, &calls, member)
    {
        return cause;
    }
    let received: Vec<_> = calls.iter().filter(|(call, _)| monitor.message(call).is_some()).collect();
    let tick = last_tick(run, node);
    let last_change = calls.iter().rfind(|(_, observation)| observation.changed_watched_variable());
    let (sentence, call) = match (received.last(), last_change) {
        _ if matches!(symptom, Symptom::Undefined(_)) => (None, None),
        _ if monitor.sent.is_empty() => (Some("No node sent any message.".into()), tick.as_ref().map(deciding)),
        (None, _) => {
            (Some(format!("No message has reached node {node} since it started.")), tick.as_ref().map(deciding))
        }
        (Some((last, _)), _) if !received.iter().any(|(_, observation)| observation.changed_any_variable()) => {
            (Some(format!("No message that node {node} received changed any of its variables.")), Some(deciding(last)))
        }
        (Some((last, _)), None) => (
            Some(format!("Node {node} has not changed {variable} since it started.")),
            Some(deciding(&tick.unwrap_or(*last))),
        ),
        // A change from before the member's crash is not to blame. Blame the tick that should have timed it out.
        (_, Some((call, _))) if is_before_fault(run, call, symptom) => (None, tick.as_ref().map(deciding)),
        // The line that assigns the variable only passes on what other lines computed, so open at the call's start.
        (_, Some((call, _))) => (agreement(run, symptom), Some(query(call, Focus::Any))),
    };
    Cause::new(Vec::from_iter(sentence), call)
}

/// Returns advice if the nodes have converged, but on a wrong average.
fn agreement(run: &Run, symptom: Symptom) -> Option<String> {
    let Symptom::Average = symptom else { return None };
    let estimates: Vec<_> = run.running().map(|node| estimate(run, node)).collect::<Option<_>>()?;
    let [first, others @ ..] = &estimates[..] else { return None };
    let is_close = |other: &f64| (other - first).abs() <= first.abs() * AGREEMENT_TOLERANCE;
    (!others.is_empty() && others.iter().all(is_close)).then(|| {
        "The other nodes agree with it. Check that the sum is conserved: a node must give up what it sends.".into()
    })
}

/// Returns a node's `average`, if it is a number.
pub fn estimate(run: &Run, node: NodeId) -> Option<f64> {
    match run.read(node, "average")? {
        Data::Int(number) => Some(number as f64),
        Data::Float(number) => Some(number),
        _ => None,
    }
}

fn is_before_fault(run: &Run, call: &Call, symptom: Symptom) -> bool {
    matches!(symptom, Symptom::Member(member) if run.uptime(member).crashed.is_some_and(|crashed| call.at < crashed))
}

/// Finds the call that removed a running member from `alive`, or put a crashed one back.
fn wrong_change(run: &Run, calls: &[(Call, &Observation)], member: NodeId) -> Option<Cause> {
    let (id, uptime) = (Data::Int(run.program().id(member)), run.uptime(member));
    let lists = |value: &Option<Data>| value.as_ref().and_then(members).is_some_and(|alive| alive.contains(&id));
    let (call, _) = calls.iter().rfind(|(_, it)| lists(&it.values[0]) != lists(&it.values[1]))?;
    let (node, when) = (call.node, time(call.at));
    let (since, sentence) = if uptime.is_up {
        (uptime.started, format!("Node {node} removed node {member} from alive at {when}."))
    } else {
        (uptime.crashed?, format!("Node {node} added node {member} to alive at {when}, after that crash."))
    };
    (call.at >= since).then(|| Cause::in_call(sentence, call, Focus::change("alive", None)))
}

/// Returns the IDs in a value of `alive`, if it is a collection.
pub fn members(alive: &Data) -> Option<Vec<Data>> {
    match alive {
        Data::List(alive) | Data::Set(alive) | Data::Tuple(alive) => Some(alive.to_vec()),
        Data::Dict(entries) => Some(entries.iter().map(|(key, _)| key.clone()).collect()),
        _ => None,
    }
}

/// Explains why a node keeps resending updates: the receiver replied, but the reply changed none of its variables.
pub fn ignored_reply(run: &Run, repeated: Sent) -> Cause {
    let monitor = run.monitor();
    let answers_update = |reply: &Sent| {
        let answered = monitor.message(&monitor.call(reply.call));
        reply.from == repeated.to && answered.is_some_and(|it| it.from == repeated.from && it.has_entries)
    };
    let mut earlier = history(&monitor).into_iter().filter(|(_, observation)| observation.call < repeated.call);
    let reply = earlier.rfind(|(call, _)| monitor.message(call).is_some_and(answers_update));
    match reply.filter(|(_, it)| repeated.depth == 0 && repeated.has_entries && !it.changed_any_variable()) {
        Some((call, _)) => {
            let (from, when) = (repeated.to, time(call.at));
            let sentence = format!("The reply from node {from} at {when} changed none of its variables.");
            Cause::new(vec![sentence], Some(deciding(&call)))
        }
        None => Cause::new(Vec::new(), None),
    }
}
