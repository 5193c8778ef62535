//! The callbacks (meters) that take each measurement from a running simulation.

use super::model::{Model, Trial};
use super::{Measured, outages, requests};
use crate::observe::Tally;
use crate::protocol::Belief;
use crate::report::{Action, Estimate, Measure, Reason};
use crate::sim::interval;
use crate::sim::query::predicates;
use crate::time::{Duration, Instant};

/// How many times the nodes' membership views are sampled during the window.
const BELIEF_SAMPLES: u64 = 300;

/// A callback that takes one measure. It is first called at the start of its [`Span`], and returns when to call it
/// again.
pub type Meter = Box<dyn FnMut(&dyn Trial, &Counters) -> Next>;

/// What a measuring callback ([`Meter`]) returns: when to call it again, or its result.
#[derive(Clone, Copy)]
pub enum Next {
    /// Call the meter again at this time.
    At(Instant),
    /// Call the meter again after the next event, or at this time if there is none.
    Event(Instant),
    /// Use this result for now. If an update's spread is still being measured at this time, call the meter again.
    Provisional(Measured, Instant),
    Done(Measured),
}

/// The period of a run over which a measurement is taken.
#[derive(Clone, Copy)]
pub struct Span {
    pub from: Instant,
    /// The period over which rates and fractions of time are measured.
    pub window: Duration,
    pub last_command: Instant,
    /// The time at which to stop waiting for an outcome.
    pub deadline: Instant,
}

/// The run's cumulative counts, from which rates are computed. Each [`Meter`] receives them as they were just before
/// the measurement window.
#[derive(Clone, Copy, Default)]
pub struct Counters {
    pub sent: u64,
    bytes: u64,
    false_alarms: u64,
}

impl Counters {
    pub fn of(tally: &Tally) -> Self {
        Self { sent: tally.sent, bytes: tally.bytes, false_alarms: tally.detection.false_positives }
    }
}

impl Span {
    /// Schedules the next check after 1% of the elapsed time, or ends with `otherwise` at the deadline.
    pub fn poll(self, now: Instant, otherwise: Measured) -> Next {
        let step = Duration::from_micros(now.since(self.from).micros() / 100).max(Duration::from_millis(1));
        if now < self.deadline { Next::At((now + step).min(self.deadline)) } else { Next::Done(otherwise) }
    }

    pub fn elapsed(self, until: Instant) -> Measured {
        Measured::value(until.since(self.from).seconds())
    }
}

/// Returns the callback that measures `measure` in a run.
pub fn new(measure: Measure, span: Span, model: &Model) -> Meter {
    match measure {
        Measure::SpreadTime | Measure::LastDelivery | Measure::Missed => {
            let why_none_missed = match model.can_die_out() {
                false => Some(Reason::KeepsTrying),
                true if model.has_stop_rule() => Some(Reason::Repeated),
                true => model.is_lossless().then_some(Reason::NothingLost),
            };
            Box::new(move |run, _| spread(measure, span, why_none_missed, run))
        }
        Measure::EstimateTime | Measure::EstimateError => Box::new(move |run, _| estimate(measure, span, run)),
        Measure::DetectionTime if !model.times_of(Action::Crash).contains(&span.from) => {
            outages::silence_detection(span)
        }
        Measure::DetectionTime => Box::new(move |run, _| detection(span, run)),
        Measure::BelievedDead => believed_dead(span, model.is_lossless()),
        Measure::LostWrites => Box::new(move |run, _| lost_writes(span, run)),
        Measure::FalseDeaths => Box::new(move |run, _| false_deaths(span, run)),
        Measure::OutageTime => outages::outage(span, model),
        Measure::StandbyNodes => Box::new(|run, _| Next::Done(outages::standby_nodes(run))),
        Measure::OutOfDateTime => requests::out_of_date(span),
        Measure::StaleReads | Measure::FailedRequests | Measure::RequestLatency => requests::meter(measure, model),
        Measure::MessagesPerNode => rate_per_node(Measure::Messages, span),
        Measure::BytesPerNode => rate_per_node(Measure::Bytes, span),
        Measure::ResurrectedValues => Box::new(move |run, _| resurrected_values(span, run)),
        Measure::TotalMessages => Box::new(move |run, before| total_messages(span, run, before)),
        Measure::FalseAlarms | Measure::Messages | Measure::Bytes | Measure::BusiestNode => {
            let is_lossless = model.is_lossless();
            Box::new(move |run, before| rate(measure, span, is_lossless, run, before))
        }
    }
}

/// Measures the spread of updates. The result counts only after the last command, because a command may restart a node
/// that lacks an update.
fn spread(measure: Measure, span: Span, why_none_missed: Option<Reason>, run: &dyn Trial) -> Next {
    if run.awaits_commands() && run.now() < span.last_command {
        return Next::At(span.last_command);
    }
    // A rolling restart goes on after the last command.
    if run.awaits_commands() && run.now() < span.deadline {
        return Next::Event(span.deadline);
    }
    let tally = run.tally();
    let updates = || tally.updates().iter().filter(|entry| entry.written_at >= span.from && !entry.forgotten);
    let complete = updates().map(|entry| entry.complete).max().filter(|at| *at != Instant::NEVER);
    let rarest = || updates().min_by_key(|entry| entry.knowing);
    let end = if updates().all(|entry| entry.complete != Instant::NEVER) {
        None
    } else if let Some(reason) = rarest().and_then(|entry| predicates::why_spread_ended(run, entry.update)) {
        Some(reason)
    } else if run.now() < span.deadline {
        return Next::Event(span.deadline);
    } else {
        None
    };
    let informed: u64 = updates().map(|entry| u64::from(entry.knowing)).sum();
    let recipients = informed + updates().map(|entry| u64::from(run.tally().lacking(entry))).sum::<u64>();
    let Some(last_delivery) = updates().map(|entry| entry.last).max() else {
        return Next::Done(Measured::none(Reason::NoUpdate));
    };
    Next::Done(match (measure, complete, end) {
        _ if recipients == 0 => Measured::none(Reason::NoLiveNodes),
        (Measure::Missed, ..) => {
            Measured::value((recipients - informed) as f64 / recipients as f64).zero_because(why_none_missed)
        }
        (_, Some(at), _) => span.elapsed(at),
        (Measure::LastDelivery, _, Some(_)) => span.elapsed(last_delivery),
        (_, _, Some(reason)) => Measured::never(reason),
        _ => Measured::NOT_WITHIN,
    })
}

/// Measures the share of simultaneous writes that some live node has received and discarded, once they have spread.
fn lost_writes(span: Span, run: &dyn Trial) -> Next {
    match spread(Measure::Missed, span, None, run) {
        Next::Done(missed) if missed.value.is_some() => {}
        pending_or_empty => return pending_or_empty,
    }
    let writes = Vec::from_iter(run.tally().updates().iter().filter(|entry| entry.written_at >= span.from));
    let mut lost = 0;
    for write in &writes {
        let receivers = run.nodes().filter(|node| run.is_up(*node) && run.knows(*node, write.update));
        let retained: Option<Vec<_>> = receivers.map(|node| run.retains(node, write.update)).collect();
        let Some(retained) = retained else { return Next::Done(Measured::none(Reason::Unsupported)) };
        // A write is also lost if only crashed nodes have it.
        if retained.is_empty() || retained.contains(&false) {
            lost += 1;
        }
    }
    Next::Done(Measured::value(f64::from(lost) / writes.len() as f64))
}

/// Counts the deleted values that have outlived their tombstones, once each is either gone or back at every live node.
fn resurrected_values(span: Span, run: &dyn Trial) -> Next {
    // A later command may restart a node that still has a value.
    if run.awaits_commands() && run.now() < span.last_command {
        return Next::At(span.last_command);
    }
    let values = Vec::from_iter(predicates::revived_values(run));
    let count = Measured::value(values.len() as f64);
    let is_settled = if values.is_empty() {
        !predicates::has_superseded_value(run)
    } else {
        run.has_spread_ended() || values.iter().all(|value| value.knowing == run.tally().up)
    };
    if is_settled && !run.awaits_commands() { Next::Done(count) } else { span.poll(run.now(), count) }
}

/// Counts the nodes that were declared dead while running, as the metric `false_positives` does.
fn false_deaths(span: Span, run: &dyn Trial) -> Next {
    if run.census().is_none() {
        return Next::Done(Measured::none(Reason::Unsupported));
    }
    let end = span.from + span.window;
    if run.now() < end {
        return Next::At(end);
    }
    let victims = run.tally().detection.accused().len();
    // A restart loses messages even on a perfect network.
    Next::Done(Measured::value(victims as f64).zero_because(Some(why_no_false_alarms(run, false))))
}

fn estimate(measure: Measure, span: Span, run: &dyn Trial) -> Next {
    let (mut sum, mut lowest, mut highest) = (0.0, f64::INFINITY, f64::NEG_INFINITY);
    for node in run.nodes() {
        let Some(estimate) = run.estimate(node) else { return Next::Done(Measured::none(Reason::Unsupported)) };
        sum += estimate.input;
        if run.is_up(node) {
            (lowest, highest) = (lowest.min(estimate.value), highest.max(estimate.value));
        }
    }
    if run.tally().up == 0 {
        return span.poll(run.now(), Measured::none(Reason::NoLiveNodes));
    }
    let average = sum / f64::from(run.settings().nodes);
    let error = Estimate::error(highest, average).max(Estimate::error(lowest, average));
    // An error below the precision at which the run ends would only show where it happened to stop.
    let error = if error <= Estimate::AGREEMENT { 0.0 } else { error };
    let have_settled = highest - lowest <= Estimate::AGREEMENT * highest.abs() && !run.awaits_commands();
    match measure {
        Measure::EstimateError if have_settled => Next::Done(Measured::value(error)),
        Measure::EstimateError => span.poll(run.now(), Measured::value(error)),
        _ if error <= Estimate::ACCURACY => Next::Done(span.elapsed(run.now())),
        _ if have_settled => Next::Done(Measured::never(Reason::MassLost)),
        _ => span.poll(run.now(), Measured::NOT_WITHIN),
    }
}

/// Measures the time until all nodes have detected the crashes. Ignores a node that restarts before then.
fn detection(span: Span, run: &dyn Trial) -> Next {
    let crashes = || run.tally().detection.crashes().iter().filter(|crash| crash.at == span.from);
    let counted = crashes().filter(|crash| crash.is_still_down || crash.all.is_some());
    let delays: Option<Vec<_>> = counted.map(|crash| crash.all).collect();
    Next::Done(match delays.map(|delays| delays.into_iter().max()) {
        _ if run.census().is_none() => Measured::none(Reason::Unsupported),
        _ if crashes().next().is_none() => Measured::none(Reason::NoCrash),
        _ if run.tally().up == 0 => Measured::none(Reason::NoLiveNodes),
        Some(Some(delay)) => Measured::value(delay.seconds()),
        Some(None) => Measured::none(Reason::Restarted),
        None if !run.awaits_commands() && crashes().any(|crash| run.tally().detection.is_unwatched(crash.node)) => {
            Measured::never(Reason::Unwatched)
        }
        None => return span.poll(run.now(), Measured::NOT_WITHIN),
    })
}

/// Measures the fraction of live pairs in which one node considers the other dead. A node that was declared dead and
/// then forgotten still counts, or heavy loss would seem to do less harm.
fn believed_dead(span: Span, is_lossless: bool) -> Meter {
    let (mut samples, mut wrong, mut pairs) = (0, 0_u64, 0_u64);
    // For each node, the lowest count so far of live nodes that do not list it, such as those in other datacenters.
    let mut never_knew = Vec::new();
    Box::new(move |run, _| {
        let Some(census) = run.census() else { return Next::Done(Measured::none(Reason::Unsupported)) };
        let (nodes, accused) = (run.settings().nodes, run.tally().detection.accused());
        never_knew.resize(nodes as usize, u32::MAX);
        for (node, status_counts) in run.nodes().zip(census.by_member()).filter(|(node, _)| run.is_up(*node)) {
            let unaware = status_counts.of(Belief::Unknown).saturating_sub(nodes - run.tally().up);
            let fewest = &mut never_knew[node.index()];
            *fewest = unaware.min(*fewest);
            let forgot = if accused.contains(&node) { unaware - *fewest } else { 0 };
            wrong += u64::from(status_counts.of(Belief::Dead) + forgot);
        }
        pairs += u64::from(run.tally().up) * u64::from(run.tally().up.saturating_sub(1));
        samples += 1;
        if samples <= BELIEF_SAMPLES {
            return Next::At(span.from + Duration::from_micros(span.window.micros() * samples / BELIEF_SAMPLES));
        }
        Next::Done(match pairs {
            0 => Measured::none(Reason::NoLiveNodes),
            _ => Measured::value(wrong as f64 / pairs as f64).zero_because(Some(why_no_false_alarms(run, is_lossless))),
        })
    })
}

fn why_no_false_alarms(run: &dyn Trial, is_lossless: bool) -> Reason {
    if run.tally().detection.false_suspicions > 0 {
        Reason::OnlySuspected
    } else if is_lossless {
        Reason::NoLoss
    } else {
        Reason::LossTolerated
    }
}

/// Counts the messages of a spread, which goes on after the last delivery until every node has stopped.
fn total_messages(span: Span, run: &dyn Trial, before: &Counters) -> Next {
    if run.awaits_commands() || !run.has_spread_ended() {
        return span.poll(run.now(), Measured::NOT_WITHIN);
    }
    Next::Done(Measured::value((run.tally().sent - before.sent) as f64))
}

/// Measures the traffic of the average live node. `total` is the measure of the whole cluster's traffic.
fn rate_per_node(total: Measure, span: Span) -> Meter {
    let mut senders = 1;
    Box::new(move |run, before| {
        // A node that crashes during the window has sent some of its messages.
        senders = run.tally().up.max(senders);
        let per_node = |sum: Measured| Measured { value: sum.value.map(|rate| rate / f64::from(senders)), ..sum };
        match rate(total, span, false, run, before) {
            Next::Done(sum) => Next::Done(per_node(sum)),
            Next::Provisional(sum, at) => Next::Provisional(per_node(sum), at),
            pending => pending,
        }
    })
}

/// Measures traffic or false alarms over time. Traffic grows as an update spreads, so its window is extended by whole
/// rounds for as long as the spread lasts.
fn rate(measure: Measure, span: Span, is_lossless: bool, run: &dyn Trial, before: &Counters) -> Next {
    if measure == Measure::FalseAlarms && run.census().is_none() {
        return Next::Done(Measured::none(Reason::Unsupported));
    }
    // The window excludes its last microsecond. Otherwise it would contain one synchronous round too many.
    let end = span.from + span.window - Duration::from_micros(1);
    if run.now() < end {
        return Next::At(end);
    }
    let covered = run.now().since(span.from) + Duration::from_micros(1);
    let (now, per_second) = (Counters::of(run.tally()), |count: u64| count as f64 / covered.seconds());
    let traffic = Measured::value(match measure {
        Measure::Messages => per_second(now.sent - before.sent),
        Measure::Bytes => per_second(now.bytes - before.bytes),
        Measure::BusiestNode => run.tally().peak_load.as_ref().map_or(0, |load| load.peak).into(),
        _ => {
            let rate = Measured::value(per_second(60 * (now.false_alarms - before.false_alarms)));
            return Next::Done(rate.zero_because(Some(why_no_false_alarms(run, is_lossless))));
        }
    });
    if run.tally().all_know() || run.has_spread_ended() {
        return Next::Done(traffic);
    }
    Next::Provisional(traffic, run.now() + interval(run.settings()))
}
