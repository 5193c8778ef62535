//! Chooses the metrics that a table shows, with their order and units. JSON and CSV always have all of them.

use super::table;
use crate::lab::Outcome;
use crate::lab::metrics::{METRICS, Metric, Unit};
use crate::registry::Registry;

/// The condition for showing a metric. A nonzero value is always shown.
#[derive(Clone, Copy)]
enum When {
    NonZero,
    /// The metric has a value.
    Measured,
    /// An update was written.
    Updated,
    /// The protocol has a failure detector.
    Detects,
    /// The protocol has a failure detector, and a node is down at the end.
    NodeDown,
}

/// Metrics by topic, the most specific topic first. A metric that is not listed follows at the end.
const TOPICS: [(&str, &[(&str, When)]); 3] = [
    (
        "Failure detection",
        &[
            ("suspect_first", When::Measured),
            ("fail_first", When::Measured),
            ("detect_first", When::Measured),
            ("detect_median", When::Measured),
            ("detect_all", When::NodeDown),
            ("takeover", When::Measured),
            ("recovered", When::Measured),
            ("false_positives", When::Detects),
            ("false_verdicts", When::NonZero),
        ],
    ),
    (
        "Updates",
        &[
            ("rounds_to_all", When::Updated),
            ("informed", When::Updated),
            ("residue", When::Updated),
            ("delay_mean", When::Measured),
            ("delay_needed", When::Measured),
            ("delay_last", When::Measured),
            ("staleness_mean", When::NonZero),
            ("staleness_p95", When::NonZero),
            ("staleness_max", When::NonZero),
            ("traffic", When::NonZero),
            ("times_heard", When::NonZero),
            ("redundant", When::Measured),
        ],
    ),
    (
        "Network",
        &[
            ("messages", When::Measured),
            ("bytes", When::Measured),
            ("bytes_rate", When::Measured),
            ("pings_rate", When::Measured),
            ("lost", When::NonZero),
            ("undeliverable", When::NonZero),
            ("overflowed", When::NonZero),
            ("deepest_inbox", When::NonZero),
            ("slowest_link", When::NonZero),
        ],
    ),
];

/// Topics, each with the indexes in [`METRICS`] to show.
pub struct Selection(Vec<(&'static str, Vec<usize>)>);

impl Selection {
    /// Selects the metrics that are relevant to any of the runs, which are given with their numbers of nodes.
    pub fn new<'a>(
        registry: &Registry,
        protocol: &str,
        runs: impl Iterator<Item = (u32, &'a Outcome)> + Clone,
    ) -> Self {
        let values = |metric: usize| runs.clone().filter_map(move |(_, outcome)| outcome.values[metric]);
        let detects = registry.has_failure_detector(protocol);
        let up = index("up");
        let applies = |metric: usize, when: When| match when {
            _ if values(metric).any(|value| value != 0.0) => true,
            When::NonZero => false,
            When::Measured => values(metric).next().is_some(),
            When::Updated => values(index("informed")).next().is_some(),
            When::Detects => detects,
            When::NodeDown => detects && runs.clone().any(|(nodes, outcome)| outcome.values[up] < Some(nodes.into())),
        };
        let is_listed = |name| TOPICS.iter().flat_map(|(_, metrics)| *metrics).any(|(listed, _)| *listed == name);
        let others = METRICS.iter().filter(|metric| !is_listed(metric.name));
        let others: Vec<_> = others.map(|metric| (metric.name, When::Measured)).collect();
        let mut topics = Vec::new();
        for (title, metrics) in TOPICS.into_iter().chain([("Simulation", &others[..])]) {
            let shown = metrics.iter().filter(|(name, when)| applies(index(name), *when));
            let shown: Vec<_> = shown.map(|(name, _)| index(name)).collect();
            topics.extend((!shown.is_empty()).then_some((title, shown)));
        }
        Self(topics)
    }

    /// Returns a table's rows: each topic's title, then `row` of each of its metrics, indented.
    pub fn rows<const N: usize>(&self, row: impl Fn(usize) -> [String; N]) -> Vec<[String; N]> {
        let mut rows = Vec::new();
        for (title, metrics) in &self.0 {
            rows.push(std::array::from_fn(|column| if column == 0 { title.to_string() } else { String::new() }));
            for mut cells in metrics.iter().copied().map(&row) {
                cells[0].insert_str(0, "  ");
                rows.push(cells);
            }
        }
        rows
    }
}

/// Returns the index in [`METRICS`] of a metric that exists.
pub fn index(name: &str) -> usize {
    METRICS.iter().position(|metric| metric.name == name).expect("a metric's name")
}

/// Formats a value in its [`unit()`].
pub fn amount(metric: &Metric, value: Option<f64>) -> String {
    table::number(value.map(|value| if metric.unit == Unit::Share { 100.0 * value } else { value }))
}

pub fn unit(metric: &Metric, in_rounds: bool) -> &'static str {
    match (metric.name, metric.unit) {
        ("bytes", _) => "B",
        ("bytes_rate", _) => "B/s per node",
        ("up" | "false_positives", _) => "nodes",
        (_, Unit::Count) => "",
        (_, Unit::Share) => "%",
        (_, Unit::PerNode) => "per node",
        (_, Unit::Rate) => "/s per node",
        (_, Unit::Delay) if in_rounds => "rounds",
        (_, Unit::Delay | Unit::Seconds) => "s",
    }
}
