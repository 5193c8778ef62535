//! Formats a sweep as a single table, with one row per combination: its outcome, the outcome's range, and its traffic.

use super::console::Crashes;
use super::relevant::{amount, index, unit};
use super::report::Described;
use super::runs_csv::Outcomes;
use super::statistics::{Summaries, UNFINISHED_RULE};
use super::table;
use crate::lab::Outcome;
use crate::lab::grid::Cell;
use crate::lab::metrics::METRICS;
use crate::lab::summary::Summary;
use crate::registry::Registry;
use crate::settings::Setup;
use crate::text::counted;
use std::collections::{BTreeMap, BTreeSet};

/// One combination and its runs.
struct Row<'a> {
    setup: &'a Setup,
    /// The setup's settings, as the table shows them.
    knobs: BTreeMap<String, String>,
    /// The settings that its runs ignore.
    ignored: Vec<&'static str>,
    runs: &'a Outcomes,
    summaries: &'a Summaries,
    has_detector: bool,
    has_crashed: bool,
}

/// What the table shows, which depends on all of its rows.
struct Layout {
    /// Whether the outcome is the detection of a crash, rather than the spread of an update.
    shows_detection: bool,
    /// Further metrics, each with its heading.
    means: Vec<(&'static str, &'static str)>,
    /// Whether traffic is per second. A total would mostly reflect the length of the runs.
    shows_rates: bool,
}

/// Returns the table, preceded by the settings that all combinations share and followed by a legend.
pub fn text(
    registry: &Registry,
    cells: &[Cell],
    outcomes: &[Outcomes],
    summaries: &[Summaries],
    crashes: &Crashes,
) -> String {
    let protocols: BTreeSet<_> = cells.iter().map(|cell| &cell.setup.protocol).collect();
    let detectors: Vec<_> = protocols.iter().copied().filter(|name| registry.has_failure_detector(name)).collect();
    let rows = cells.iter().zip(outcomes).enumerate().map(|(position, (Cell { setup, .. }, runs))| Row {
        setup,
        knobs: super::zeros::readable_settings(registry, setup),
        ignored: registry.ignored_settings(setup),
        runs,
        summaries: &summaries[position],
        has_detector: detectors.contains(&&setup.protocol),
        has_crashed: crashes.of_cell(position).is_some(),
    });
    let rows: Vec<_> = rows.collect();
    let layout = Layout::new(&rows, protocols.len() > 1);
    let first = rows[0].settings();
    let (shared, varied): (Vec<_>, Vec<_>) =
        first.iter().partition(|(name, value)| rows.iter().all(|row| row.setting(name) == *value));
    let varied: Vec<_> = varied.iter().map(|(name, _)| *name).collect();
    let shared: String = shared
        .iter()
        .filter(|(name, _)| !rows.iter().all(|row| row.ignored.contains(name)))
        .map(|(name, value)| {
            format!("{name} {}, ", if *name == "topology" { super::topology::label(value) } else { value })
        })
        .collect();
    let runs = counted(outcomes.iter().map(Vec::len).sum(), "run");
    let mut legend = layout.legend(&rows);
    if protocols.iter().any(|name| *name == "push-sum") {
        legend += "In push-sum, converged does not mean that the estimates are right: see --answers.\n";
    }
    [table::paragraph(&format!("{shared}{runs} in all")), layout.table(&rows, &varied), legend].join("\n")
}

impl Row<'_> {
    fn settings(&self) -> Vec<(&str, &str)> {
        let Setup { protocol, nodes, .. } = self.setup;
        let basics = [("protocol", &**protocol), ("nodes", nodes), ("topology", Described::new(self.setup).topology)];
        basics.into_iter().chain(self.knobs.iter().map(|(name, value)| (&**name, &**value))).collect()
    }

    fn setting(&self, name: &str) -> &str {
        self.settings().into_iter().find(|(known, _)| *known == name).map_or("", |(_, value)| value)
    }

    fn summary(&self, value: impl Fn(&Outcome) -> Option<f64>) -> Option<Summary> {
        Summary::of(self.runs.iter().filter_map(|run| value(&run.outcome)).collect())
    }

    fn metric(&self, name: &str) -> Option<Summary> {
        self.summaries[index(name)]
    }

    fn nodes(&self) -> f64 {
        Described::new(self.setup).nodes.into()
    }

    fn has_crash_to_detect(&self) -> bool {
        let is_node_down = || self.metric("up").is_some_and(|up| up.min < self.nodes());
        let kills = self.setup.commands.iter().any(|command| command.split_whitespace().nth(1) == Some("kill"));
        self.has_detector && (self.metric("detect_first").is_some() || kills && is_node_down())
    }
}

impl Layout {
    fn new(rows: &[Row<'_>], has_several_protocols: bool) -> Self {
        let shows_detection = rows.iter().any(Row::has_crash_to_detect);
        let has_detector = rows.iter().any(|row| row.has_detector);
        let is_measured = |name| rows.iter().any(|row| row.metric(name).is_some());
        let means = [
            (!shows_detection && is_measured("residue")).then_some(("residue", "missed %")),
            is_measured("takeover").then_some(("takeover", "failover s")),
            has_detector.then_some(("false_positives", "false dead")),
        ];
        let means = means.into_iter().flatten().collect();
        Self { shows_detection, means, shows_rates: has_detector || has_several_protocols }
    }

    /// Returns the name of the metric that times the outcome.
    fn outcome(&self) -> &'static str {
        if self.shows_detection { "detect_all" } else { "rounds_to_all" }
    }

    fn headings(&self) -> Vec<&'static str> {
        let outcome = [if self.shows_detection { "detected" } else { "converged" }, "median", "p5–p95"];
        let cost = if self.shows_rates { ["messages/s", "bytes/s"] } else { ["messages", "bytes"] };
        outcome.into_iter().chain(self.means.iter().map(|(_, heading)| *heading)).chain(cost).collect()
    }

    fn figures(&self, row: &Row<'_>) -> Vec<String> {
        let name = self.outcome();
        let applies = if self.shows_detection { row.has_detector } else { row.metric("informed").is_some() };
        let none = || table::number(None);
        let time = |value| {
            format!("{} {}", table::number(Some(value)), unit(&METRICS[index(name)], row.runs[0].outcome.in_rounds))
        };
        let mut figures = match row.metric(name) {
            _ if row.has_crashed => vec!["crashed".into(), none(), none()],
            Some(Summary { count, p5, p50, p95, .. }) => vec![
                format!("{count}/{}", row.runs.len()),
                if p50.is_finite() { time(p50) } else { none() },
                table::range(p5, p95),
            ],
            None if applies => vec![format!("0/{}", row.runs.len()), none(), none()],
            None => vec![none(); 3],
        };
        for (name, _) in &self.means {
            figures.push(amount(&METRICS[index(name)], row.metric(name).map(|summary| summary.mean)));
        }
        for name in ["messages", "bytes"] {
            let cost = row.summary(|outcome| {
                let seconds =
                    if self.shows_rates { outcome.metric("seconds").filter(|time| *time > 0.0)? } else { 1.0 };
                Some(outcome.metric(name)? / seconds)
            });
            figures.push(table::number(cost.map(|cost| cost.mean / row.nodes())));
        }
        figures
    }

    /// Gives each varied setting a column. If that is too wide, the rows are numbered, and a key follows.
    fn table(&self, rows: &[Row<'_>], varied: &[&str]) -> String {
        let with_labels = |headings: &[&str], labels: &dyn Fn(u32, &Row<'_>) -> Vec<String>| {
            let all = [headings, &self.headings()].concat();
            let rows = (1..).zip(rows).map(|(number, row)| [labels(number, row), self.figures(row)].concat());
            table::render(&all, rows, &Vec::from_iter(headings.len()..all.len()), None)
        };
        let wide = with_labels(varied, &|_, row| varied.iter().map(|name| row.setting(name).into()).collect());
        if wide.lines().all(|line| line.chars().count() <= table::WIDTH.into()) {
            return wide;
        }
        let key = (1u32..).zip(rows).map(|(number, row)| {
            let settings: Vec<_> = varied.iter().map(|name| format!("{name}={}", row.setting(name))).collect();
            vec![number.to_string(), settings.join(" ")]
        });
        [with_labels(&["#"], &|number, _| vec![number.to_string()]), table::render(&[], key, &[], Some(1))].join("\n")
    }

    fn legend(&self, rows: &[Row<'_>]) -> String {
        let mut lines = vec![match self.shows_detection {
            true => "detected: Runs in which every live node detected every crash, and how long that took.".to_string(),
            false => "converged: Runs in which every live node got every update, and how long that took.".to_string(),
        }];
        lines.extend(
            self.means.iter().map(|(name, heading)| format!("{heading}: {}, on average.", METRICS[index(name)].label)),
        );
        let mut shown = self.means.iter().map(|(name, _)| *name).chain([self.outcome()]);
        if shown.any(|name| rows.iter().any(|row| row.metric(name).is_some_and(|summary| summary.unfinished > 0))) {
            lines.push(UNFINISHED_RULE.trim_end().into());
        }
        lines.push(
            "Traffic is per node. Counts stop when a run ends: set --until to compare traffic or false alarms.\n\
             --answers times the last action instead, such as a heal or an average. --full shows every metric."
                .into(),
        );
        lines.join("\n") + "\n"
    }
}
