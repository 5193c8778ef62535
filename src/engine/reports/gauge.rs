//! Gauges: one quantity over time, with its threshold.

use super::sampler::{Sampler, Source};
use super::{Query, Reports, find};
use crate::knob::Problem;
use crate::protocol::NodeId;
use crate::report::Detector;
use crate::sim::query::Truth;
use crate::time::{Duration, Instant, micros};
use serde::Serialize;

const DEFAULT_ROUNDS: u64 = 60;
/// The longest period, in rounds, for which a chart is sampled once a round. A longer one is sampled less often.
const MAX_ROUNDS: u64 = 256;

/// A chart of one quantity over time. Times are in microseconds.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Gauge {
    /// The gauge's name in the catalog.
    pub name: &'static str,
    /// A description of what the gauge measures.
    pub title: String,
    /// The unit of the values.
    pub unit: &'static str,
    /// The node whose failure detector is shown, or 0.
    pub observer: NodeId,
    /// The monitored node, or 0.
    pub subject: NodeId,
    /// The start of the period.
    pub since: f64,
    /// The end of the period, which is the current time.
    pub until: f64,
    /// The times of the samples. A jump is two samples at the same time.
    pub at: Vec<f64>,
    /// The samples; `None` where there is no reading.
    pub values: Vec<Option<f64>>,
    /// Whether each value holds until the next sample.
    pub stepped: bool,
    /// The threshold that the values are compared with.
    pub threshold: Option<Threshold>,
    /// When new heartbeats arrived.
    pub ticks: Vec<f64>,
    /// The periods in which the monitored node was actually running, paused or crashed.
    pub truth: Vec<Period>,
    /// Status changes and other events to mark on the chart.
    pub marks: Vec<Mark>,
}

/// The threshold that a gauge's values are compared with.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Threshold {
    /// The threshold's name.
    pub label: &'static str,
    /// The threshold's latest value.
    pub value: f64,
    /// The threshold's value at each sample; empty if it is constant.
    pub values: Vec<Option<f64>>,
    /// The label for the area above the threshold; may be empty.
    pub excess: &'static str,
}

/// A period in which a node's true state did not change.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct Period {
    pub since: f64,
    pub until: f64,
    pub state: Truth,
}

/// An event on a gauge.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Mark {
    /// The time of the event.
    pub at: f64,
    /// The gauge's value at that time.
    pub value: f64,
    /// The kind of event.
    pub kind: MarkKind,
    /// A short description of the event.
    pub label: String,
    /// The node that the event is about.
    pub node: NodeId,
}

/// The kinds of [`Mark`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum MarkKind {
    /// The monitored node became suspected.
    Suspect,
    /// A crashed node was declared dead.
    Dead,
    /// The monitored node is considered alive again.
    Alive,
    /// A live node was declared dead.
    FalsePositive,
    /// The highest reading during an outage that ended before the monitored node was accused.
    Peak,
}

impl Reports<'_> {
    /// Returns the gauge `query.name`, up to the present.
    pub fn gauge(&self, query: &Query) -> Result<Gauge, Problem> {
        self.check(query)?;
        let info = find(&self.gauges(), &query.name)?;
        let since = self.since(query);
        let gauge = match info.name {
            "informed" => Gauge { title: info.title.into(), ..self.informed(since.unwrap_or(Instant::ZERO)) },
            "load" => {
                let (gauge, limits) = self.sample(Source::Load(query.nodes().to_vec()), since);
                let threshold = threshold("link capacity", "backlog", limits);
                Gauge { title: info.title.into(), unit: "kB/s", stepped: true, threshold, ..gauge }
            }
            "queue" => {
                let (gauge, limits) = self.sample(Source::Queue, since);
                Gauge {
                    title: info.title.into(),
                    unit: "s",
                    threshold: threshold("probe deadline", "", limits),
                    ..gauge
                }
            }
            "late-queues" => {
                Gauge { title: info.title.into(), unit: "nodes", ..self.sample(Source::LateQueues, since).0 }
            }
            "error" => Gauge { title: info.title.into(), unit: "%", ..self.sample(Source::Error, since).0 },
            _ => self.detector(query)?,
        };
        Ok(Gauge { name: info.name, until: micros(self.present.now()), ..gauge })
    }

    fn detector(&self, query: &Query) -> Result<Gauge, Problem> {
        let world = self.present;
        let is_running = |node: &NodeId| world.truth(*node) == Truth::Running;
        let others = |than: Option<NodeId>| world.nodes().filter(move |node| Some(*node) != than);
        let crashed = world.tally().detection.crashes().iter().map(|crash| crash.node);
        let subject = query
            .subject
            .or_else(|| others(query.observer).find(|node| !is_running(node)))
            .or_else(|| crashed.rev().find(|node| Some(*node) != query.observer))
            .or_else(|| others(query.observer).last());
        let observer = query.observer.or_else(|| others(subject).min_by_key(|node| !is_running(node)));
        let Some((observer, subject)) = observer.zip(subject).filter(|(observer, subject)| observer != subject) else {
            return Err(Problem::new("subject", "Select two different nodes."));
        };
        let (gauge, limits) = self.sample(Source::Detector { observer, subject }, self.since(query));
        let has_suspected = limits.iter().any(Option::is_some);
        let (title, unit, label) = match world.mechanisms().detector {
            Some(Detector::Phi(_)) => {
                (format!("How strongly node {observer} suspects node {subject}"), "φ", "threshold")
            }
            Some(Detector::Timeout(_)) => {
                (format!("How long node {observer} has waited for node {subject}"), "s", "timeout")
            }
            _ if has_suspected => {
                (format!("How long node {observer} has suspected node {subject}"), "s", "suspicion timeout")
            }
            _ => (format!("Node {observer}’s suspicion timer for node {subject}"), "s", "suspicion timeout"),
        };
        Ok(Gauge { title, unit, observer, subject, threshold: threshold(label, "", limits), ..gauge })
    }

    /// Returns the samples of a source, and the threshold at each.
    fn sample(&self, source: Source, since: Option<Instant>) -> (Gauge, Vec<Option<f64>>) {
        let (now, round) = (self.present.now(), self.present.interval().micros());
        let since = since.unwrap_or_else(|| self.recent(DEFAULT_ROUNDS));
        let period = match source {
            // The peaks of a short and a long run are comparable only if both are sampled alike.
            Source::LateQueues => Duration::from_secs(1).micros(),
            _ => round * (now.since(since).micros() / round).div_ceil(MAX_ROUNDS).next_power_of_two(),
        };
        let since = Instant::from_micros(since.micros() / period * period);
        let period = Duration::from_micros(period);
        let mut sampler = self.replays.samplers.take(&source, since, period, self.present).unwrap_or_else(|| {
            let mut world = self.past.rewind(since);
            // A suspicion does not store its start, so the replay has to see it begin.
            if let Source::Detector { observer, subject } = source
                && world.has_node(observer)
                && let Some(countdown) = world.countdowns(observer).iter().find(|one| one.subject == subject)
            {
                world = self.past.rewind(since - countdown.longest);
            }
            Sampler::new(source, period, world)
        });
        let samples = sampler.sample(since, self.present);
        self.replays.samplers.put(sampler);
        samples
    }

    /// Returns the gauge of informed nodes. The recorder samples it anyway, so it needs no replay.
    fn informed(&self, since: Instant) -> Gauge {
        let (series, tally, now) = (self.present.recorder().series(), self.present.tally(), self.present.now());
        let mut gauge = Gauge { unit: "nodes", since: micros(since), stepped: true, ..Gauge::default() };
        let mut running = Vec::new();
        let past = series.at.iter().zip(&series.knows).zip(&series.up);
        let past = past.map(|((seconds, share), up)| ((seconds * 1e6).round(), (share * up).round(), *up));
        let informed = tally.order().last().and_then(|update| tally.of(*update)).map_or(0, |entry| entry.knowing);
        for (at, informed, up) in past.chain([(micros(now), informed.into(), tally.up.into())]) {
            if at >= gauge.since {
                gauge.at.push(at);
                gauge.values.push(Some(informed));
                running.push(Some(up));
            }
        }
        Gauge { threshold: threshold("running nodes", "", running), ..gauge }
    }
}

fn threshold(label: &'static str, excess: &'static str, mut values: Vec<Option<f64>>) -> Option<Threshold> {
    let value = *values.iter().flatten().next_back()?;
    if values.iter().all(|other| *other == Some(value)) {
        values.clear();
    }
    Some(Threshold { label, value, values, excess })
}
