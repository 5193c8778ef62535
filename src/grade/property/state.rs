//! Checks on the nodes' variables. Each returns the first violation.

use crate::grade::explain::{estimate, members, query};
use crate::grade::run::Run;
use crate::grade::stepper::Focus;
use crate::grade::violation::{Symptom, Violation, time, versioned};
use crate::protocol::{Knowledge, NodeId, Update};
use crate::protocols::program::{news, one_line};
use crate::time::{Duration, Instant};
use small_python::Data;

/// Returns the newest update of each key.
fn newest(run: &Run) -> Vec<Update> {
    let mut updates: Vec<_> = run.monitor().writes.keys().rev().copied().collect();
    updates.dedup_by_key(|update| update.subject);
    updates
}

fn lacking(run: &Run, update: Update) -> Option<Violation> {
    let node = run.running().find(|node| run.simulation.knowledge(*node, update) == Knowledge::Susceptible)?;
    Some(match run.read(node, "known") {
        Some(Data::Dict(_)) => {
            let (now, entry, written) = (time(run.now()), versioned(update), time(run.monitor().writes[&update]));
            let says = format!("At {now}, node {node} is missing {entry}, written at {written}.");
            Violation { news: Some(update), ..Violation::new(node, says) }.with_symptom(Symptom::Missing)
        }
        _ => undefined(node, "known", "a global dict named known that maps keys to numbers"),
    })
}

fn undefined(node: NodeId, variable: &'static str, needed: &str) -> Violation {
    Violation::new(node, format!("Node {node} needs {needed}.")).with_symptom(Symptom::Undefined(variable))
}

pub fn missing_update(run: &Run) -> Option<Violation> {
    newest(run).into_iter().find_map(|update| lacking(run, update))
}

pub fn invented_update(run: &Run) -> Option<Violation> {
    let written = newest(run);
    run.running().find_map(|node| {
        let mut invented = None;
        run.read(node, "known")?.numbers(&mut |key, version| {
            let was_written = news(key, version).is_some_and(|held| written.iter().any(|update| update.covers(held)));
            // Version 0 stands for "nothing yet", as in a defaultdict.
            if version != 0 && !was_written && invented.is_none() {
                invented = Some(invention(run, node, key, version));
            }
        });
        invented
    })
}

/// Reports an entry that no client wrote. Blames the first node that stored it, if that was recorded.
fn invention(run: &Run, node: NodeId, key: &str, version: i64) -> Violation {
    let (monitor, focus) = (run.monitor(), Focus::change("known", Some(key.into())));
    let says = format!("Node {node} has {} = {version} in known, which no client wrote.", one_line(key));
    match monitor.changes.iter().find(|change| Some(change.entry) == news(key, version)) {
        Some(first) => {
            let says = format!("{says} Node {} stored that value first, at {}.", first.node, time(first.at));
            let call = monitor.call(first.call);
            // A value from a message may have been wrong when it was sent.
            let blames_line = monitor.message(&call).is_none();
            Violation { blames_line, ..Violation::new(node, says) }.blaming_call(query(&call, focus))
        }
        None => Violation::new(node, says).blaming(node, run.now(), focus),
    }
}

/// Finds an update that took longer than `limit` to reach a node. Checks only nodes that were up since the write.
pub fn slow_update(run: &Run, limit: Duration) -> Option<Violation> {
    let monitor = run.monitor();
    let mut due = monitor.writes.iter().filter(|(_, written)| **written + limit <= run.now());
    due.find_map(|(&update, &written)| {
        let mut has_it = vec![false; run.nodes().count()];
        let changes = &monitor.changes[..monitor.changes.partition_point(|change| change.at <= written + limit)];
        for change in changes.iter().filter(|change| change.entry.covers(update)) {
            has_it[change.node.index()] = true;
        }
        let node = run.running().find(|node| !has_it[node.index()] && run.uptime(*node).started <= written)?;
        let says = format!(
            "The update {}, written at {}, did not reach node {node} within {} ms.",
            versioned(update),
            time(written),
            limit.micros() / 1_000
        );
        Some(
            Violation { news: Some(update), ..Violation::new(node, says) }.with_symptom(Symptom::Late(written + limit)),
        )
    })
}

pub fn wrong_average(run: &Run, tolerance: f64) -> Option<Violation> {
    let mean = run.nodes().map(|node| run.program().id(node)).sum::<i64>() as f64 / run.nodes().count() as f64;
    run.running().find_map(|node| {
        let Some(estimate) = estimate(run, node) else {
            return Some(undefined(node, "average", "a global number named average"));
        };
        let is_close = (estimate - mean).abs() <= mean * tolerance;
        let says =
            || format!("At {}, node {node} estimates {estimate:.2}, but the average is {mean:.2}.", time(run.now()));
        (!is_close).then(|| Violation::new(node, says()).with_symptom(Symptom::Average))
    })
}

pub fn wrong_member(run: &Run, grace: Duration) -> Option<Violation> {
    let ids: Vec<_> = run.nodes().map(|node| Data::Int(run.program().id(node))).collect();
    let is_settled = |since: Instant| since + grace <= run.now();
    let now = || time(run.now());
    run.running().filter(|node| is_settled(run.uptime(*node).started)).find_map(|node| {
        let wrong_list = |says| Violation::new(node, says).blaming(node, run.now(), Focus::change("alive", None));
        let Some(alive) = run.read(node, "alive").as_ref().and_then(members) else {
            return Some(undefined(node, "alive", "a global list named alive"));
        };
        if let Some(says) = alive.iter().find_map(|member| wrong_type(node, member)) {
            return Some(wrong_list(says));
        }
        if let Some(unknown_node) = alive.iter().find(|member| !ids.contains(member)) {
            let unknown_node = one_line(&unknown_node.to_string());
            return Some(wrong_list(format!("Node {node} lists {unknown_node} as alive, but there is no such node.")));
        }
        run.nodes().zip(&ids).find_map(|(other, id)| {
            let uptime = run.uptime(other);
            let says = match (uptime.is_up, alive.contains(id), uptime.crashed) {
                (true, false, None) => {
                    Some(format!("At {}, node {node} does not list node {other}, which is alive.", now()))
                }
                (true, false, _) if is_settled(uptime.started) => Some(format!(
                    "At {}, node {node} does not list node {other}, which restarted at {}.",
                    now(),
                    time(uptime.started)
                )),
                (false, true, Some(crashed)) if is_settled(crashed) => {
                    Some(format!("At {}, node {node} lists node {other}, which crashed at {}.", now(), time(crashed)))
                }
                _ => None,
            };
            says.map(|says| wrong_list(says).with_symptom(Symptom::Member(other)))
        })
    })
}

/// Explains an item of `alive` that cannot be an ID, whatever its value.
fn wrong_type(node: NodeId, member: &Data) -> Option<String> {
    let shown = || one_line(&member.to_string());
    match member {
        Data::Int(_) => None,
        Data::Text(_) => Some(format!(
            "Node {node} lists the text {} as alive, but IDs are numbers. \
             Convert it with int(); JSON, for example, turns a dict's keys into text.",
            shown()
        )),
        _ => Some(format!("Node {node} lists {} as alive, but an ID is an int.", shown())),
    }
}
