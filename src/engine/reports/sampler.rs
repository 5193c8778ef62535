//! Samples a gauge by replaying a copy of the run, one event at a time.
//!
//! The copy is kept between queries, so a chart that follows a playing run replays only what is new.

use super::gauge::{Gauge, Mark, MarkKind, Period};
use crate::explain::Estimates;
use crate::protocol::{Belief, NodeId};
use crate::report::{Detector, Reading};
use crate::sim::query::{Truth, World};
use crate::time::{Duration, Instant, micros};
use std::cell::RefCell;
use std::collections::BTreeSet;

/// The number of samplers to cache, and so of gauges that can follow a run without starting over.
const MAX_SAMPLERS: usize = 2;
/// φ under a normal distribution reaches infinity within seconds. It is clipped at this multiple of the threshold.
const MAX_PHI_RATIO: f64 = 4.0;

/// What a sampler measures.
#[derive(Clone, PartialEq)]
pub(super) enum Source {
    Detector {
        observer: NodeId,
        subject: NodeId,
    },
    /// The mean send rate of these nodes, or of all nodes if the list is empty.
    Load(Vec<NodeId>),
    /// The largest error of an estimate.
    Error,
    /// The longest wait for any node's link.
    Queue,
    /// The number of nodes whose queue is longer than a probe's deadline.
    LateQueues,
}

/// The most recently used samplers of a run.
#[derive(Default)]
pub(in crate::engine) struct Samplers(RefCell<Vec<Sampler>>);

pub(super) struct Sampler {
    source: Source,
    /// The time between regular samples.
    period: Duration,
    world: Box<dyn World>,
    /// The simulated time from which the samples are complete.
    since: Instant,
    samples: Vec<Sample>,
    /// Accumulates the gauge's `ticks`, `marks` and `truth`.
    gauge: Gauge,
    last: Option<Observation>,
    /// Whether the monitored node has been paused or crashed since its last heartbeat.
    had_outage: bool,
    /// Bytes sent in the current period.
    bytes: u64,
    falsely_accused: BTreeSet<NodeId>,
}

#[derive(Clone, Copy, PartialEq)]
struct Sample {
    at: Instant,
    value: Option<f64>,
    limit: Option<f64>,
}

/// The state of a failure detector just after an event.
struct Observation {
    at: Instant,
    belief: Belief,
    reading: Option<Reading>,
    limit: Option<f64>,
    ceiling: f64,
    suspected_at: Option<Instant>,
}

impl Samplers {
    /// Removes the sampler of `source`, and returns it if it can continue to the present.
    pub(super) fn take(
        &self,
        source: &Source,
        since: Instant,
        period: Duration,
        present: &dyn World,
    ) -> Option<Sampler> {
        let mut samplers = self.0.borrow_mut();
        let index = samplers.iter().position(|sampler| sampler.source == *source)?;
        let sampler = samplers.remove(index);
        let overlaps = (sampler.since..=sampler.world.now()).contains(&since);
        (sampler.world.leads_to(present) && overlaps && sampler.period == period).then_some(sampler)
    }

    pub(super) fn put(&self, sampler: Sampler) {
        let mut samplers = self.0.borrow_mut();
        samplers.insert(0, sampler);
        samplers.truncate(MAX_SAMPLERS);
    }
}

impl Sampler {
    pub fn new(source: Source, period: Duration, mut world: Box<dyn World>) -> Self {
        if let Source::Load(_) = source {
            world.capture_sends();
        }
        let mut sampler = Self {
            source,
            period,
            since: world.now(),
            samples: Vec::new(),
            gauge: Gauge::default(),
            last: None,
            had_outage: false,
            bytes: 0,
            falsely_accused: world.tally().detection.accused().clone(),
            world,
        };
        sampler.observe();
        sampler.samples.extend(sampler.instant_sample());
        sampler
    }

    /// Catches up with the present. Returns the gauge from `since` on, and the threshold at each sample.
    pub fn sample(&mut self, since: Instant, present: &dyn World) -> (Gauge, Vec<Option<f64>>) {
        let now = present.now();
        self.world.plan(present.commands());
        self.run(now);
        self.since = since;
        self.samples.retain(|sample| sample.at >= since);
        let since = micros(since);
        self.gauge.ticks.retain(|at| *at >= since);
        self.gauge.marks.retain(|mark| mark.at >= since);
        self.gauge.truth.retain(|period| period.until >= since);

        let latest = match &self.last {
            Some(last) => last.sample(now),
            None => self.instant_sample().unwrap_or_else(|| Sample {
                at: now,
                value: self.samples.last().and_then(|last| last.value),
                limit: self.capacity(),
            }),
        };
        let samples = self.samples.iter().chain([&latest]);
        let mut gauge = Gauge { since, ..self.gauge.clone() };
        gauge.truth.iter_mut().for_each(|period| period.since = period.since.max(since));
        (gauge.at, gauge.values) = samples.clone().map(|sample| (micros(sample.at), sample.value)).unzip();
        (gauge, samples.map(|sample| sample.limit).collect())
    }

    fn run(&mut self, until: Instant) {
        loop {
            let start = Instant::from_micros(self.world.now().micros() / self.period.micros() * self.period.micros());
            let end = start + self.period;
            while self.world.run_next(end.min(until)) {
                self.observe();
            }
            self.world.advance(end.min(until), u64::MAX);
            self.observe();
            if end > until {
                return;
            }
            if let Source::Load(nodes) = &self.source {
                let count = if nodes.is_empty() { self.world.settings().nodes } else { nodes.len() as u32 };
                let kilobytes = std::mem::take(&mut self.bytes) as f64 / 1_000.0;
                let value = Some(kilobytes / f64::from(count) / self.period.seconds());
                self.samples.push(Sample { at: start, value, limit: self.capacity() });
            }
            self.samples.extend(self.last.as_ref().map(|last| last.sample(end)));
            self.samples.extend(self.instant_sample());
        }
    }

    /// Returns the present value of a source that can be read at any instant.
    fn instant_sample(&self) -> Option<Sample> {
        let world = &*self.world;
        let (value, limit) = match self.source {
            Source::Error => (Estimates::of(world).error, None),
            Source::Queue => (
                Some(crate::sim::query::predicates::longest_wait(world).seconds()),
                world.mechanisms().probe_deadline.map(Duration::seconds),
            ),
            Source::LateQueues => (crate::sim::query::predicates::late_queues(world).map(|count| count as f64), None),
            Source::Detector { .. } | Source::Load(_) => return None,
        };
        Some(Sample { at: world.now(), value, limit })
    }

    /// Returns the link capacity in kB/s, if it is limited.
    fn capacity(&self) -> Option<f64> {
        Some(self.world.settings().whole("capacity") as f64 / 1_000.0).filter(|capacity| *capacity > 0.0)
    }

    fn observe(&mut self) {
        let nodes = match &self.source {
            &Source::Detector { observer, subject } => return self.observe_detector(observer, subject),
            Source::Load(nodes) => nodes,
            Source::Error | Source::Queue | Source::LateQueues => return,
        };
        self.world.drain_sends(&mut |sent, _| {
            if nodes.is_empty() || nodes.contains(&sent.from) {
                self.bytes += u64::from(sent.wire.bytes());
            }
        });
        let accused = self.world.tally().detection.accused();
        if accused.len() > self.falsely_accused.len() {
            let (at, kind) = (micros(self.world.now()), MarkKind::FalsePositive);
            for &node in accused.iter().filter(|node| self.falsely_accused.insert(**node)) {
                self.gauge.marks.push(Mark { at, value: 0.0, kind, label: "false positive".into(), node });
            }
        }
    }

    fn observe_detector(&mut self, observer: NodeId, subject: NodeId) {
        if !self.world.has_node(observer.max(subject)) {
            return;
        }
        let now = self.world.now();
        let truth = self.observe_truth(subject);
        let next = Observation::new(&*self.world, observer, subject, self.last.as_ref());
        let Some(last) = self.last.take() else {
            self.samples.push(next.sample(now));
            self.last = Some(next);
            return;
        };
        let got_heartbeat = last.heartbeat().zip(next.heartbeat()).is_some_and(|(last, next)| last != next);
        let survived = got_heartbeat && self.had_outage && truth.state == Truth::Running;
        if (last.heartbeat(), last.belief, last.limit) != (next.heartbeat(), next.belief, next.limit) {
            let before = last.sample(now);
            self.samples.extend([before, next.sample(now)]);
            self.gauge.ticks.extend(got_heartbeat.then_some(micros(now)));
            if let Some((kind, label)) = verdict(last.belief, next.belief, truth, survived) {
                let value = before.value.unwrap_or(0.0);
                self.gauge.marks.push(Mark { at: micros(now), value, kind, label, node: subject });
            }
        }
        self.had_outage = truth.state != Truth::Running || self.had_outage && !got_heartbeat;
        self.last = Some(next);
    }

    /// Records whether `subject` is now running, paused or crashed, and returns the period for which that has held.
    fn observe_truth(&mut self, subject: NodeId) -> Period {
        let (now, state) = (micros(self.world.now()), self.world.truth(subject));
        if let Some(period) = self.gauge.truth.last_mut() {
            period.until = now;
            if period.state == state {
                return *period;
            }
        }
        let crash =
            self.world.tally().detection.crashes().iter().rfind(|crash| crash.node == subject && crash.is_still_down);
        let period = Period { since: crash.map_or(now, |crash| micros(crash.at)), until: now, state };
        self.gauge.truth.push(period);
        period
    }
}

/// Returns the chart mark for a status change, if it needs one. `survived` means that a heartbeat has just ended an
/// outage.
fn verdict(old: Belief, new: Belief, truth: Period, survived: bool) -> Option<(MarkKind, String)> {
    Some(match new {
        Belief::Alive if old == new && survived => (MarkKind::Peak, "no false positive".into()),
        _ if old == new || old == Belief::Unknown => return None,
        Belief::Alive => (MarkKind::Alive, "alive again".into()),
        Belief::Suspect => (MarkKind::Suspect, "suspected".into()),
        Belief::Dead if truth.state == Truth::Crashed => {
            (MarkKind::Dead, format!("declared dead {:.1} s after the crash", (truth.until - truth.since) / 1e6))
        }
        Belief::Dead => (MarkKind::FalsePositive, "false positive".into()),
        Belief::Unknown | Belief::Left => return None,
    })
}

impl Observation {
    fn new(world: &dyn World, observer: NodeId, subject: NodeId, last: Option<&Self>) -> Self {
        let (at, belief) = (world.now(), world.belief(observer, subject));
        let is_monitored = belief != Belief::Unknown && world.truth(observer) != Truth::Crashed;
        let reading = if is_monitored { world.reading(observer, subject) } else { None };
        let plain = Self { at, belief, reading, limit: None, ceiling: f64::MAX, suspected_at: None };
        match world.mechanisms().detector {
            Some(Detector::Phi(limit)) => Self { limit: Some(limit), ceiling: limit * MAX_PHI_RATIO, ..plain },
            Some(Detector::Timeout(timeout)) => Self { limit: Some(timeout.seconds()), ..plain },
            _ if !is_monitored => plain,
            _ => {
                let countdowns = if belief == Belief::Suspect { world.countdowns(observer) } else { Vec::new() };
                let Some(countdown) = countdowns.iter().find(|countdown| countdown.subject == subject) else {
                    return Self { reading: Some(Reading { heartbeat: 0, value_after: Box::new(|_| 0.0) }), ..plain };
                };
                let start = last.and_then(|last| last.suspected_at).unwrap_or(at);
                let (reading, limit) = (Reading::silence(0, at.since(start)), countdown.ends.since(start).seconds());
                Self { reading: Some(reading), limit: Some(limit), suspected_at: Some(start), ..plain }
            }
        }
    }

    fn heartbeat(&self) -> Option<u64> {
        self.reading.as_ref().map(|reading| reading.heartbeat)
    }

    /// Returns the detector's value at a later time, given that nothing has happened in between.
    fn sample(&self, at: Instant) -> Sample {
        let value = self.reading.as_ref().map(|reading| (reading.value_after)(at.since(self.at)).min(self.ceiling));
        Sample { at, value, limit: self.limit }
    }
}
