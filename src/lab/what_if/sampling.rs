//! Takes all measures of a scope from one run.

use super::comparison::MIN_PAIRS;
use super::meters::{self, Counters, Meter, Next, Span};
use super::model::{Model, Trial};
use super::{MAX_PAIRS, Measured, Sample, Scope};
use crate::knob::Problem;
use crate::report::{Action, Measure, Reason};
use crate::time::{Duration, Instant};

/// A run is aborted after this many events, so that it cannot delay the next comparison for minutes.
const MAX_EVENTS: u64 = 4_000_000;
/// The maximum number of consecutive calls of the measuring callbacks at one simulated instant. Beyond that, the run is
/// aborted, so that no callback can loop forever.
const MAX_IDLE_LOOKS: u32 = 10_000;
/// The number of seeds to run between two significance tests.
pub const SEED_BATCH: u32 = 20;
/// The event budget per node for all runs of one comparison. The costliest events take about 1 µs, and the goal is 1 s
/// at 20 nodes. A wall-clock limit would give different results on different machines.
const EVENTS_PER_NODE: u64 = 55_000;
/// The lower and upper bounds of the event budget for the whole cluster.
const EVENT_BUDGET: (u64, u64) = (1_100_000, 3_000_000);
/// The event count above which each setup is run only once, if even the minimum number of seeds would exceed it.
const EVENT_LIMIT: u64 = 14_000_000;

/// Returns how many seeds a comparison should have in all, now that `seeds` have run. Returns `seeds` itself if the
/// comparison is finished. One seed takes `events` events for both setups together.
pub fn next_seed_count(events: u64, nodes: u32, seeds: u32, is_undecided: bool) -> u32 {
    if events.saturating_mul(MIN_PAIRS as u64) > EVENT_LIMIT {
        return 1;
    }
    let budget = (u64::from(nodes) * EVENTS_PER_NODE).clamp(EVENT_BUDGET.0, EVENT_BUDGET.1);
    let affordable = (budget / events.max(1)) as u32;
    let next = match seeds {
        // The first seed only measures the cost.
        1 => SEED_BATCH.min(affordable),
        // A second budget may be spent on completing the first batch.
        _ if is_undecided => (seeds + SEED_BATCH).min(affordable.max(SEED_BATCH.min(2 * affordable))),
        _ => seeds,
    };
    next.clamp(MIN_PAIRS as u32, MAX_PAIRS as u32)
}

/// A measurement that is still waiting for its result.
struct Pending {
    position: usize,
    meter: Meter,
    from: Instant,
    /// The latest time at which to call the measuring callback again.
    due: Instant,
    watches_events: bool,
    /// The run's counters just before the measure's window, or `None` until the run has come that far.
    before: Option<Counters>,
    /// Whether the measurement has a result, which it updates only while an update's spread is still being measured.
    is_provisional: bool,
}

/// Runs a scenario with one seed until every measure has a result.
pub fn sample(model: &Model, scope: &Scope, seed: u32) -> Result<Sample, Problem> {
    let mut run = Budgeted { run: model.start(seed)?, events: 0, idle_looks: 0 };
    let (mut results, mut pending) = set_up(model, scope)?;
    if let Some(load) = pending.iter().find(|one| scope.measures[one.position] == Measure::BusiestNode) {
        run.run.count_peak_load(load.from);
    }
    let mut messages = 0;
    // Waiting for the total must change neither the window of a rate nor the number of seeds, which follows the events.
    let is_total = |one: &Pending| scope.measures[one.position] == Measure::TotalMessages;
    let is_spread = |one: &Pending| scope.measures[one.position].action() == Some(Action::Inject) && !is_total(one);
    let mut events = None;
    while let Some(due) = pending.iter().map(|one| one.due).min() {
        let is_stepping = pending.iter().any(|one| one.watches_events);
        let is_due = !(is_stepping && run.run_next(due));
        if run.is_exhausted() || is_due && !run.advance(due) {
            break;
        }
        let (trial, now) = (&*run.run, run.run.now());
        let mut has_result = false;
        pending.retain_mut(|one| {
            if !(one.watches_events || is_due && one.due <= now) {
                return true;
            }
            let Some(before) = one.before else {
                (one.before, one.due) = (Some(Counters::of(trial.tally())), one.from);
                return true;
            };
            let next = (one.meter)(trial, &before);
            match next {
                Next::At(at) => (one.due, one.watches_events) = (at, false),
                Next::Event(latest) => (one.due, one.watches_events) = (latest, true),
                Next::Done(result) | Next::Provisional(result, _) => {
                    if let Next::Provisional(_, at) = next {
                        (one.due, one.is_provisional) = (at, true);
                    }
                    has_result = true;
                    results[one.position] = result.between(one.from, now);
                    if one.position == 0 {
                        messages = trial.tally().sent - before.sent;
                    }
                }
            }
            !matches!(next, Next::Done(_))
        });
        if has_result && !pending.iter().any(is_spread) {
            pending.retain(|one| !one.is_provisional);
        }
        if has_result && pending.iter().all(is_total) {
            events = events.or(Some(run.events));
        }
    }
    for one in pending.iter().filter(|one| !one.is_provisional) {
        results[one.position] = Measured::none(Reason::TooLarge).between(one.from, run.run.now().max(one.from));
    }
    let events = events.unwrap_or(run.events);
    Ok(Sample { seed, events, messages, results, limits: run.run.tally().limits.iter().collect() })
}

/// Returns a placeholder result for every measure, and a measuring callback for each measure whose action the scenario
/// contains.
fn set_up(model: &Model, scope: &Scope) -> Result<(Vec<Measured>, Vec<Pending>), Problem> {
    let length = |name: &str, micros: u64| match Duration::from_micros(micros) {
        length if micros > 0 && length <= Duration::LONGEST => Ok(length),
        _ => Err(Problem::new(name, format!("The {name} must be more than zero and at most 100 years."))),
    };
    let (window, horizon) = (length("window", scope.window)?, length("horizon", scope.horizon)?);
    let last_command = model.commanded().1;
    let shared: Vec<_> = scope.measures.iter().copied().filter(|one| scope.own_window(*one).is_none()).collect();
    let start_among = |measure: Measure, measures: &[Measure]| match measure.action() {
        Some(_) => model.measured_from(measure),
        None => Some(model.window_start(measures)),
    };
    let shared_start = shared.iter().filter_map(|measure| start_among(*measure, &shared)).min().unwrap_or_default();
    let (mut results, mut pending) = (Vec::new(), Vec::new());
    for (position, measure) in scope.measures.iter().enumerate() {
        results.push(Measured::none(match measure.action() {
            Some(Action::Crash | Action::RollingRestart) => Reason::NoCrash,
            Some(Action::Requests) => Reason::NoRequests,
            Some(Action::Deletion) => Reason::NoDeletion,
            _ => Reason::NoUpdate,
        }));
        let own_window = scope.own_window(*measure);
        let alone = [*measure];
        let Some(from) = start_among(*measure, if own_window.is_some() { &alone } else { &shared }) else { continue };
        let (start, window) = match own_window {
            Some(micros) => (from, length("window", micros)?),
            None => (shared_start, window),
        };
        let meter = meters::new(*measure, Span { from, window, last_command, deadline: last_command + horizon }, model);
        // Traffic that the command at `start` causes counts too, so the counters are read just before it.
        let (before, due) = match start {
            Instant::ZERO => (Some(Counters::default()), from),
            _ => (None, start - Duration::from_micros(1)),
        };
        pending.push(Pending { position, meter, from, due, watches_events: false, before, is_provisional: false });
    }
    Ok((results, pending))
}

/// A run that counts its events against [`MAX_EVENTS`].
struct Budgeted {
    run: Box<dyn Trial>,
    events: u64,
    idle_looks: u32,
}

impl Budgeted {
    fn is_exhausted(&self) -> bool {
        self.events >= MAX_EVENTS || self.idle_looks >= MAX_IDLE_LOOKS
    }

    /// Returns whether the run reached `until` within its budget.
    fn advance(&mut self, until: Instant) -> bool {
        self.idle_looks = if until > self.run.now() { 0 } else { self.idle_looks + 1 };
        self.events += self.run.advance(until, MAX_EVENTS.saturating_sub(self.events));
        !self.is_exhausted()
    }

    /// Processes the next event or command, if one is due by `until`.
    fn run_next(&mut self, until: Instant) -> bool {
        let before = self.run.tally().events;
        let happened = self.run.run_next(until);
        self.events += self.run.tally().events - before;
        happened
    }
}
