//! The measures of clients' reads and writes.

use super::Measured;
use super::meters::{Meter, Next, Span};
use super::model::{Model, Trial};
use crate::lab::summary::Summary;
use crate::protocol::NodeId;
use crate::report::{Action, Holding, Measure, Reason, RequestLog, RequestStatus, Row, Status};
use crate::sim::command::{Command, Rolling};
use crate::sim::query::predicates;
use crate::sim::query::predicates::CLIENT_TIMEOUT;

/// Returns a callback that measures the fraction of stale or failed requests, or their median latency.
pub fn meter(measure: Measure, model: &Model) -> Meter {
    let end = model.times_of(Action::Requests).last().copied().unwrap_or_default() + CLIENT_TIMEOUT;
    let why_fresh = why_fresh(model);
    Box::new(move |run, _| {
        if run.now() < end {
            return Next::At(end);
        }
        Next::Done(evaluate(measure, &run.requests().with_timeout(CLIENT_TIMEOUT, run.now()), why_fresh))
    })
}

/// Returns the explanation to show if no read is stale. Overlapping quorums rule out stale reads only as long as the
/// replicas keep their disks, the clocks agree, and neither the ring nor the quorums change.
pub fn why_fresh(model: &Model) -> Option<Reason> {
    let clients = model.clients?;
    let voids_guarantee = |command: &Command| match command {
        Command::Restart(_, empty) | Command::Rolling(Rolling { empty, .. }) => *empty,
        Command::Clock(..) | Command::Drift(..) | Command::Corrupt(_) => true,
        Command::AddNode(_) | Command::Drop(_) | Command::BlockUdp(_) => true,
        Command::Set(name, _) => !["loss", "latency"].contains(&name.as_str()),
        Command::Custom(_) => !model.is_request(command),
        _ => false,
    };
    if model.is_sloppy {
        return Some(Reason::SloppyQuorum);
    }
    (clients.quorums_overlap && model.times_when(voids_guarantee).is_empty()).then_some(Reason::QuorumsOverlap)
}

fn evaluate(measure: Measure, log: &RequestLog, why_fresh: Option<Reason>) -> Measured {
    let requests = log.requests();
    let count = |status| (0..requests.len()).filter(|index| log.status(*index) == status).count();
    let share = |count: usize, total: usize, why_none| match total {
        0 => Measured::none(Reason::NoRequests),
        _ => Measured::value(count as f64 / total as f64).zero_because(why_none),
    };
    match measure {
        Measure::StaleReads => match (count(RequestStatus::Stale), count(RequestStatus::Fresh)) {
            (0, 0) if requests.iter().any(|request| request.written.is_none()) => Measured::none(Reason::NoAnswers),
            (stale, fresh) => share(stale, stale + fresh, why_fresh),
        },
        Measure::FailedRequests => share(count(RequestStatus::Failed), requests.len(), Some(Reason::EnoughReplicas)),
        _ => {
            let latencies = requests.iter().filter_map(|one| Some(one.answer?.0.since(one.began).seconds()));
            Summary::of(latencies.collect()).map_or(Measured::none(Reason::NoAnswers), |all| Measured::value(all.p50))
        }
    }
}

/// Measures, to within 1%, the time until the live replicas have every acknowledged write.
pub fn out_of_date(span: Span) -> Meter {
    // The writes before this position have reached all replicas, or have failed.
    let mut settled = 0;
    let mut why_none = Some(Reason::NoRequests);
    Box::new(move |run, _| {
        if run.tally().up == 0 {
            return span.poll(run.now(), Measured::none(Reason::NoLiveNodes));
        }
        while settled < run.request_count() {
            let request = run.request(settled).with_timeout(CLIENT_TIMEOUT, run.now());
            if request.written.is_some() {
                if request.is_waiting() || request.answer.is_some() && !is_up_to_date(run, settled, &request.key) {
                    return span.poll(run.now(), Measured::NOT_WITHIN);
                }
                why_none = why_none.and(request.failed).map(|_| Reason::NoAnswers);
            }
            settled += 1;
        }
        Next::Done(why_none.map_or(span.elapsed(run.now()), Measured::none))
    })
}

/// Returns whether each live replica has a write, or one that wins over it. Hints do not count.
fn is_up_to_date(run: &dyn Trial, write: usize, key: &str) -> bool {
    let replicas = Vec::from_iter(predicates::replicas(run, key).into_iter().filter(|node| run.is_up(*node)));
    let versions = run.request_versions(write);
    let holdings: Option<Vec<_>> = replicas.iter().map(|node| run.holding(*node, key, None, &versions)).collect();
    holdings.map_or_else(|| have_same_rows(run, &replicas, key), |holdings| !holdings.contains(&Holding::Lacks))
}

/// Compares the copies of a protocol that reports no versions.
fn have_same_rows(run: &dyn Trial, replicas: &[NodeId], key: &str) -> bool {
    let held = |node| Vec::from_iter(run.copies(node, key).into_iter().filter(|row| row.status != Status::Hint));
    let copies: Vec<_> = replicas.iter().copied().map(held).collect();
    let is_same = |a: &[Row], b: &[Row]| a.len() == b.len() && a.iter().all(|row| b.contains(row));
    copies.iter().all(|copy| !copy.is_empty() && is_same(copy, &copies[0]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time::{Duration, Instant};

    #[test]
    fn a_late_answer_is_a_failure_and_has_no_latency() {
        let (mut log, at) = (RequestLog::default(), |seconds| Instant::ZERO + Duration::from_secs(seconds));
        for (id, answered) in (1..).zip([Some(2), Some(11), None, Some(4)]) {
            log.begin(id, "key", None, at(0));
            answered.iter().for_each(|seconds| log.succeed(id, 0, at(*seconds)));
        }
        let log = log.with_timeout(CLIENT_TIMEOUT, at(20));
        assert_eq!(evaluate(Measure::FailedRequests, &log, None).value, Some(0.5));
        assert_eq!(evaluate(Measure::RequestLatency, &log, None).value, Some(3.0));
    }
}
