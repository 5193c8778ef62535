//! The measures of failover, and of nodes that are cut off. Both take the view of the largest group of nodes that can
//! still reach one another.

use super::Measured;
use super::meters::{Meter, Next, Span};
use super::model::{Model, Trial};
use crate::protocol::NodeId;
use crate::report::{Reason, Service};
use crate::sim::query::predicates;
use crate::time::Duration;

/// How long after the last command a lost service counts as permanently lost. Votes in flight can still restore it.
const LOSS_CONFIRMED: Duration = Duration::from_secs(2);

/// Groups the running nodes by direct links to each group's first node, and returns the largest group in ascending
/// order.
fn largest_group(run: &dyn Trial) -> Vec<NodeId> {
    let mut rest: Vec<_> = run.nodes().filter(|node| run.is_up(*node) && !run.is_frozen(*node)).collect();
    let mut largest = Vec::new();
    while rest.len() > largest.len() {
        let first = rest[0];
        let group: Vec<_> = rest.extract_if(.., |node| run.are_linked(first, *node)).collect();
        if group.len() > largest.len() {
            largest = group;
        }
    }
    largest
}

/// Measures, to within 1%, how long the largest group takes to declare the other running nodes dead.
pub fn silence_detection(span: Span) -> Meter {
    let mut victims: Option<Vec<NodeId>> = None;
    Box::new(move |run, _| {
        let group = largest_group(run);
        let is_outside = |node: &NodeId| run.is_up(*node) && group.binary_search(node).is_err();
        let victims = victims.get_or_insert_with(|| run.nodes().filter(is_outside).collect());
        let is_unaware =
            |observer: &NodeId| victims.iter().any(|victim| !predicates::knows_is_gone(run, *observer, *victim));
        let is_watched = |victim: &NodeId| group.iter().any(|observer| run.monitors(*observer, *victim));
        // A partition can be detected if any node behind it is monitored. A pause can be detected only if every paused
        // node is monitored.
        let is_noticeable =
            || victims.iter().any(is_watched) && victims.iter().filter(|node| run.is_frozen(**node)).all(is_watched);
        Next::Done(match run.census() {
            None => Measured::none(Reason::Unsupported),
            _ if group.is_empty() => Measured::none(Reason::NoLiveNodes),
            _ if victims.is_empty() => Measured::none(Reason::NoCrash),
            _ if !group.iter().any(is_unaware) => match is_noticeable() {
                true => span.elapsed(run.now()),
                false => Measured::never(Reason::Unwatched),
            },
            _ if !victims.iter().all(is_outside) => Measured::none(Reason::FaultEnded),
            _ => return span.poll(run.now(), Measured::NOT_WITHIN),
        })
    })
}

/// Returns a callback that measures the total length of all outages, each to within 1%.
pub fn outage(span: Span, model: &Model) -> Meter {
    let commands = model.times_when(|_| true);
    let (mut total, mut down_since) = (Duration::ZERO, None);
    let (mut judged_at, mut judged) = (None, None);
    Box::new(move |run, _| {
        let now = run.now();
        let (past, coming) = commands.split_at(commands.partition_point(|at| *at <= now));
        // Right after a command, the meter is called more often than events occur, so cache the result.
        let progress = (run.tally().events, run.tally().up, past.len());
        if judged_at.replace(progress) != Some(progress) {
            judged = predicates::service(run, &largest_group(run));
        }
        let Some(service) = judged else {
            return Next::Done(Measured::none(Reason::Unsupported));
        };
        if let Some(since) = std::mem::replace(&mut down_since, (service != Service::Up).then_some(now)) {
            total = total + now.since(since);
        }
        match (service, coming.first()) {
            (Service::Up, None) => Next::Done(Measured::value(total.seconds()).zero_because(Some(Reason::NoOutage))),
            (Service::Up, Some(next)) => Next::At(*next),
            (Service::Lost(reason), None) if now.since(span.last_command) >= LOSS_CONFIRMED => {
                Next::Done(Measured::never(reason))
            }
            _ => Span { from: past.last().copied().unwrap_or(span.from), ..span }.poll(now, Measured::NOT_WITHIN),
        }
    })
}

/// Returns whether clients lack service right after the commands at `at`, in the run with this seed.
#[cfg(any(feature = "cli", target_arch = "wasm32"))]
pub fn lacks_service_at(model: &Model, seed: u32, at: crate::time::Instant) -> bool {
    let mut impacts = model.trade_offs.iter().flat_map(|trade_off| trade_off.impacts);
    if !impacts.any(|impact| impact.measure == crate::report::Measure::OutageTime) {
        return false;
    }
    let Ok(mut run) = model.start_with(seed, model.commands.clone()) else { return false };
    run.advance(at, u64::MAX);
    predicates::service(&*run, &largest_group(&*run)).is_some_and(|service| service != Service::Up)
}

pub fn standby_nodes(run: &dyn Trial) -> Measured {
    match run.has_shards() {
        true => Measured::value(run.nodes().filter(|node| !predicates::is_master(run, *node)).count() as f64),
        false => Measured::none(Reason::Unsupported),
    }
}
