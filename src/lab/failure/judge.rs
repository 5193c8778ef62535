//! Checks whether one run violates a [`Promise`].

use super::schedule::tick;
use super::{FaultKind, Overwrite, Promise, Search, Step, Violation};
use crate::knob::Problem;
use crate::lab::what_if::{Model, Trial};
use crate::protocol::{Belief, NodeId};
use crate::report::Holding;
use crate::sim::command::Timed;
use crate::sim::query::predicates;
use crate::sim::query::predicates::CLIENT_TIMEOUT;
use crate::time::{Duration, Instant};

/// A run that takes this many events is aborted with an error.
const MAX_EVENTS: u64 = 1_000_000;
/// How long an update may take after the last command, in multiples of the protocol's failure detection time.
const DELIVERY_TIME_SCALES: u64 = 30;

/// Returns the promises that can be checked for a protocol, each with the kinds of fault that matter to it.
pub fn promises(model: &Model) -> Result<Vec<Search>, Problem> {
    let inject = model.spreads_updates().then(|| Timed::new(Instant::ZERO, "inject 1")).transpose()?;
    let mut run = model.start_with(model.settings.seed, Vec::from_iter(inject))?;
    run.advance(Instant::ZERO + tick(model), MAX_EVENTS);
    let all = [
        (model.clients.is_some(), Search::new(Promise::FreshReads, FaultKind::ALL)),
        (run.census().is_some(), Search::new(Promise::NoFalseDeath, FaultKind::DEFAULT)),
        (model.spreads_updates() && run.tally().latest().is_some(), Search::new(Promise::Delivery, FaultKind::DEFAULT)),
    ];
    Ok(all.into_iter().filter_map(|(is_possible, search)| is_possible.then_some(search)).collect())
}

/// Runs `run`, whose commands are `steps`, and returns its first violation of `promise`.
pub fn judge(
    promise: Promise,
    model: &Model,
    run: &mut dyn Trial,
    steps: &[Step],
) -> Result<Option<Violation>, Problem> {
    let last = Instant::from_micros(steps.last().map_or(0, |step| step.at));
    match promise {
        Promise::FreshReads => stale_read(run, steps, last + CLIENT_TIMEOUT),
        Promise::NoFalseDeath => false_death(run, last + model.time_scale()),
        Promise::Delivery => {
            advance(run, last)?;
            missed_update(run, tick(model), last + model.time_scale() * DELIVERY_TIME_SCALES)
        }
    }
}

fn stale_read(run: &mut dyn Trial, steps: &[Step], end: Instant) -> Result<Option<Violation>, Problem> {
    advance(run, end)?;
    let log = run.requests();
    let stale = log.requests().iter().enumerate().filter_map(|(index, read)| {
        let (missed, (at, items)) = (log.missed_write(index)?, read.answer?);
        let (missed_write, overwrite) = (step_of(run, steps, missed), overwrite(run, steps, missed, items));
        Some(Violation { missed_write, overwrite, ..violation(at, &[read.node]) })
    });
    Ok(stale.min_by_key(|violation| violation.at))
}

fn step_of(run: &dyn Trial, steps: &[Step], request: usize) -> Option<usize> {
    let began = run.request(request).began.micros();
    steps.iter().position(|step| step.at == began)
}

/// Returns the earlier write whose value a read returned, if that write beat the `missed` write under last-writer-wins.
/// `items` is the bit set of the items that were read.
fn overwrite(run: &dyn Trial, steps: &[Step], missed: usize, items: u32) -> Option<Overwrite> {
    let winner = (0..missed).rfind(|index| run.request(*index).written == Some(items))?;
    let (key, versions) = (run.request(missed).key, run.request_versions(missed));
    let (timestamp, missed_timestamp) = (run.request_versions(winner).first()?.counter, versions.first()?.counter);
    let has_lost = run.nodes().any(|node| run.holding(node, &key, None, &versions) == Some(Holding::Overwritten));
    let step = step_of(run, steps, winner)?;
    (has_lost && timestamp > missed_timestamp).then_some(Overwrite { step, timestamp, missed_timestamp })
}

/// Runs until a node that has never crashed is declared dead. Nodes that have crashed are ignored, because the
/// declaration may refer to their previous process.
fn false_death(run: &mut dyn Trial, end: Instant) -> Result<Option<Violation>, Problem> {
    let mut verdicts = 0;
    while run.run_next(end) {
        let detection = &run.tally().detection;
        if run.tally().events >= MAX_EVENTS {
            return Err(too_costly());
        }
        if std::mem::replace(&mut verdicts, detection.false_positives) == detection.false_positives {
            continue;
        }
        let has_crashed = |node: NodeId| detection.crashes().iter().any(|crash| crash.node == node);
        if let Some(&victim) = detection.accused().iter().find(|node| !has_crashed(**node)) {
            let accuser = run.nodes().find(|node| run.is_up(*node) && run.belief(*node, victim) == Belief::Dead);
            return Ok(Some(Violation { accuser: accuser.map(NodeId::number), ..violation(run.now(), &[victim]) }));
        }
    }
    Ok(None)
}

fn missed_update(run: &mut dyn Trial, tick: Duration, deadline: Instant) -> Result<Option<Violation>, Problem> {
    loop {
        let next = run.now() + tick;
        advance(run, next)?;
        if run.awaits_commands() && next < deadline {
            continue;
        }
        let Some(update) = run.tally().latest().filter(|update| predicates::is_incomplete(run, *update)) else {
            return Ok(None);
        };
        let has_ended = run.has_spread_ended();
        if has_ended || next >= deadline {
            return Ok(Some(Violation {
                is_timeout: !has_ended,
                ..violation(next, &predicates::uninformed(run, update))
            }));
        }
    }
}

fn violation(at: Instant, nodes: &[NodeId]) -> Violation {
    let nodes = nodes.iter().map(|node| node.number()).collect();
    Violation { at: at.micros(), nodes, accuser: None, missed_write: None, is_timeout: false, overwrite: None }
}

fn advance(run: &mut dyn Trial, until: Instant) -> Result<(), Problem> {
    let budget = MAX_EVENTS.saturating_sub(run.tally().events);
    if run.advance(until, budget) < budget { Ok(()) } else { Err(too_costly()) }
}

fn too_costly() -> Problem {
    let message = "With these settings, one run takes over a million events. Use longer intervals or shorter timeouts.";
    Problem::new("scenario", message)
}
