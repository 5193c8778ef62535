//! The metrics of a run. Each is defined once here, and has the same name in every output.

use crate::observe::staleness::Staleness;
use crate::observe::tally::{Tally, UpdateTally};
use crate::settings::Settings;
use crate::sim::clock::Clock;
use crate::time::{Duration, Instant};

/// The definition of a metric.
#[derive(Clone, Copy, Debug)]
pub struct Metric {
    /// The metric's name in JSON and in tables.
    pub name: &'static str,
    /// A short label for a menu or an axis.
    pub label: &'static str,
    /// A description of what the metric measures.
    pub help: &'static str,
    /// The unit of the metric's values.
    pub unit: Unit,
    read: fn(&Reading<'_>) -> Option<f64>,
}

/// The unit of a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A plain count.
    Count,
    /// A fraction from 0 to 1.
    Share,
    /// A count per node.
    PerNode,
    /// A count per node per second.
    Rate,
    /// Rounds if the run uses a round-based clock, and seconds otherwise.
    Delay,
    /// Seconds.
    Seconds,
}

impl Unit {
    /// Returns the unit's name for display.
    pub fn label(self) -> &'static str {
        match self {
            Self::Count => "count",
            Self::Share => "share",
            Self::PerNode => "per node",
            Self::Rate => "per node and second",
            Self::Delay => "rounds or seconds",
            Self::Seconds => "seconds",
        }
    }
}

/// The inputs from which a metric is computed.
struct Reading<'a> {
    tally: &'a Tally,
    now: Instant,
    scale: Scale,
}

/// The cluster size and round length, which are needed to convert counters into metrics.
#[derive(Clone, Copy, Debug)]
pub struct Scale {
    nodes: u32,
    /// The length of a round, if the run uses a round-based clock.
    round: Option<Duration>,
}

impl Scale {
    /// Returns the scale for runs with these settings. It does not depend on the seed.
    pub fn new(settings: &Settings) -> Self {
        Self { nodes: settings.nodes, round: Clock::new(settings).period() }
    }

    /// Returns whether delays are measured in rounds, rather than seconds.
    pub fn in_rounds(self) -> bool {
        self.round.is_some()
    }
}

/// The values of all metrics, in the order of [`METRICS`]. A metric that does not apply to the run is `None`.
pub type Values = [Option<f64>; METRICS.len()];

/// Every metric. Some apply only to certain protocols, and are `None` for the others.
pub const METRICS: &[Metric] = &[
    metric("events", "Events", Unit::Count, "Number of timers fired and messages that arrived.", |r| {
        Some(r.tally.events as f64)
    }),
    metric("messages", "Messages sent", Unit::Count, "Total messages sent, of all types.", |r| {
        Some(r.tally.sent as f64)
    }),
    metric("bytes", "Bytes sent", Unit::Count, "Total bytes sent, including headers.", |r| Some(r.tally.bytes as f64)),
    metric("bytes_rate", "Bytes per node per second", Unit::Rate, "Bytes sent per node per simulated second.", |r| {
        ratio(r.tally.bytes as f64, f64::from(r.scale.nodes) * r.now.seconds())
    }),
    metric("lost", "Messages lost", Unit::Count, "Messages lost in transit.", |r| Some(r.tally.lost as f64)),
    metric(
        "undeliverable",
        "Undeliverable messages",
        Unit::Count,
        "Messages whose destination was down or unreachable.",
        |r| Some(r.tally.undeliverable as f64),
    ),
    metric(
        "traffic",
        "Update messages per node",
        Unit::PerNode,
        "Messages sent that carry an update, per node (m in Demers et al.).",
        |r| r.traced().map(|tally| tally.telling as f64 / f64::from(r.scale.nodes)),
    ),
    metric(
        "redundant",
        "Redundant messages",
        Unit::Share,
        "Fraction of delivered update messages that contained nothing new.",
        |r| r.traced().and_then(|tally| ratio(tally.redundant as f64, (tally.useful + tally.redundant) as f64)),
    ),
    metric(
        "times_heard",
        "Update messages received per node",
        Unit::PerNode,
        "Delivered messages that carry an update, per node.",
        |r| r.traced().map(|tally| (tally.useful + tally.redundant) as f64 / f64::from(r.scale.nodes)),
    ),
    metric(
        "deepest_inbox",
        "Peak inbox length",
        Unit::Count,
        "The most messages ever queued at one node. Zero if handling takes no time.",
        |r| Some(r.tally.deepest_inbox as f64),
    ),
    metric(
        "informed",
        "Informed nodes",
        Unit::Share,
        "Fraction of live nodes that have an update at the end, averaged over all updates.",
        |r| r.informed(),
    ),
    metric(
        "residue",
        "Uninformed nodes (residue)",
        Unit::Share,
        "Fraction of live nodes that lack an update at the end: 1 − informed (s in Demers et al.).",
        |r| r.informed().map(|share| 1.0 - share),
    ),
    metric(
        "delay_mean",
        "Mean update delay",
        Unit::Delay,
        "Mean time from a write until a node first receives it.",
        |r| r.mean_delay(|entry| entry.delay_sum, |entry| entry.heard),
    ),
    metric(
        "delay_needed",
        "Mean delay, counting every useful message",
        Unit::Delay,
        "Total delay of all useful messages, per node reached (t_ave in Table 1 of Demers et al.).",
        |r| r.traced().and(r.mean_delay(|entry| entry.needed_sum, |entry| entry.heard)),
    ),
    metric(
        "delay_last",
        "Maximum update delay",
        Unit::Delay,
        "Time from a write until the last node that it reaches receives it (t_last in Demers et al.).",
        |r| {
            let heard = r.tally.updates().iter().filter(|entry| entry.heard > 0);
            heard.map(|entry| entry.last.since(entry.written_at)).max().map(|delay| r.to_delay_unit(delay.micros()))
        },
    ),
    metric(
        "rounds_to_all",
        "Convergence time",
        Unit::Delay,
        "Time until every live node has every update. Empty if the cluster did not converge.",
        |r| {
            let spans = r.tally.updates().iter().map(|entry| (entry.complete, entry.complete.since(entry.written_at)));
            spans
                .max()
                .filter(|(complete, _)| *complete != Instant::NEVER)
                .map(|(_, span)| r.to_delay_unit(span.micros()))
        },
    ),
    metric(
        "detect_first",
        "Mean detection time, first node",
        Unit::Seconds,
        "Mean time from a crash until the first node declares the crashed node dead.",
        |r| r.tally.detection.mean(|crash| crash.first),
    ),
    metric(
        "detect_median",
        "Mean detection time, half of the nodes",
        Unit::Seconds,
        "Mean time from a crash until half of the live nodes declare the crashed node dead.",
        |r| r.tally.detection.mean(|crash| crash.median),
    ),
    metric(
        "detect_all",
        "Mean detection time, all nodes",
        Unit::Seconds,
        "Mean time from a crash until all live nodes declare the crashed node dead. Empty if a node that is \
         still down has not been detected.",
        |r| r.tally.detection.mean(|crash| crash.all),
    ),
    metric(
        "false_positives",
        "Nodes wrongly declared dead",
        Unit::Count,
        "Number of live nodes that another live node declared dead.",
        |r| Some(r.tally.detection.falsely_accused() as f64),
    ),
    metric(
        "false_verdicts",
        "False positives, all observers",
        Unit::Count,
        "Number of times that a live node declared another live node dead.",
        |r| Some(r.tally.detection.false_positives as f64),
    ),
    metric(
        "suspect_first",
        "Time to first suspicion",
        Unit::Seconds,
        "Time from the first crash until any node suspects a crashed node.",
        |r| r.tally.outage.suspected.map(Duration::seconds),
    ),
    metric(
        "fail_first",
        "Time to first detection",
        Unit::Seconds,
        "Time from the first crash until any node declares a crashed node dead.",
        |r| r.tally.outage.failed.map(Duration::seconds),
    ),
    metric(
        "takeover",
        "Time to first failover",
        Unit::Seconds,
        "Time from the first crash until one node takes over for another.",
        |r| r.tally.outage.taken_over.map(Duration::seconds),
    ),
    metric(
        "recovered",
        "Time to recovery",
        Unit::Seconds,
        "Time from the first crash until all live nodes accept queries again. Empty if none refused any.",
        |r| r.tally.outage.recovered.map(Duration::seconds),
    ),
    metric("pings_rate", "Pings per node per second", Unit::Rate, "Pings sent per node per simulated second.", |r| {
        let rate = ratio(r.tally.pings as f64, f64::from(r.scale.nodes) * r.now.seconds());
        rate.filter(|_| r.tally.pings > 0)
    }),
    metric(
        "staleness_mean",
        "Mean staleness",
        Unit::Seconds,
        "How long a live node’s copy of a writer’s data has been out of date at the end, on average.",
        |r| r.staleness(|staleness| staleness.mean),
    ),
    metric(
        "staleness_p95",
        "Staleness, 95th percentile",
        Unit::Seconds,
        "95th percentile of staleness at the end, over all pairs of live node and writer.",
        |r| r.staleness(|staleness| staleness.p95),
    ),
    metric(
        "staleness_max",
        "Maximum staleness",
        Unit::Seconds,
        "Maximum staleness at the end, over all pairs of live node and writer.",
        |r| r.staleness(|staleness| staleness.max),
    ),
    metric(
        "overflowed",
        "Queue overflows",
        Unit::Count,
        "Message parts dropped because a node’s queue was full.",
        |r| Some(r.tally.overflowed as f64),
    ),
    metric(
        "slowest_link",
        "Maximum link delay",
        Unit::Seconds,
        "The longest time that a message took to pass through one node’s network link.",
        |r| Some(r.tally.slowest.seconds()),
    ),
    metric("up", "Live nodes at the end", Unit::Count, "Number of nodes that are running at the end.", |r| {
        Some(f64::from(r.tally.up))
    }),
    metric("seconds", "Simulated time", Unit::Seconds, "Simulated time at the end of the run.", |r| {
        Some(r.now.seconds())
    }),
    metric(
        LIMITS_REACHED,
        "Simulator limits reached",
        Unit::Count,
        "Number of the simulator’s own limits that changed the run. It has no value if none did.",
        |r| r.tally.limits.metric(),
    ),
];

/// The name of the metric that counts the simulator's [limits](crate::protocol::Limit) that a run has hit.
pub const LIMITS_REACHED: &str = "limits_reached";

const fn metric(
    name: &'static str,
    label: &'static str,
    unit: Unit,
    help: &'static str,
    read: fn(&Reading<'_>) -> Option<f64>,
) -> Metric {
    Metric { name, label, help, unit, read }
}

/// Computes every metric from a run's counters at time `now`.
pub fn measure(tally: &Tally, scale: Scale, now: Instant) -> Values {
    let reading = Reading { tally, now, scale };
    std::array::from_fn(|index| (METRICS[index].read)(&reading))
}

impl Reading<'_> {
    /// Returns the tally, or `None` if it cannot tell which messages carried updates.
    fn traced(&self) -> Option<&Tally> {
        (!self.tally.has_untraced_updates).then_some(self.tally)
    }

    fn informed(&self) -> Option<f64> {
        let updates = self.tally.updates();
        let knowing: u64 = updates.iter().map(|entry| u64::from(entry.knowing)).sum();
        let lacking: u64 = updates.iter().map(|entry| u64::from(self.tally.lacking(entry))).sum();
        ratio(knowing as f64, (knowing + lacking) as f64)
    }

    fn mean_delay(&self, sum: fn(&UpdateTally) -> u64, count: fn(&UpdateTally) -> u64) -> Option<f64> {
        let total = |part: fn(&_) -> u64| self.tally.updates().iter().map(part).sum::<u64>();
        ratio(self.to_delay_unit(total(sum)), total(count) as f64)
    }

    /// Returns the selected staleness statistic, or `None` if nothing was written or no node is running.
    fn staleness(&self, which: fn(&Staleness) -> f64) -> Option<f64> {
        let staleness = Staleness::of(self.tally, self.now);
        (staleness.pairs > 0).then(|| which(&staleness))
    }

    fn to_delay_unit(&self, micros: u64) -> f64 {
        micros as f64 / self.scale.round.unwrap_or(Duration::from_secs(1)).micros() as f64
    }
}

fn ratio(part: f64, whole: f64) -> Option<f64> {
    (whole > 0.0).then(|| part / whole)
}
