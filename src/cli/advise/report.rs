//! The report of `gossip-lab advise` for one configuration, as JSON and as text.

use crate::advise::reading::{Fate, Line};
use crate::advise::{Advice, Answer, Basis, Dependency, Figures, Findings, Ring, Source};
use crate::lab::summary::Summary;
use serde::Serialize;
use std::collections::BTreeMap;

#[derive(Serialize)]
pub struct Report<'a> {
    pub product: &'static str,
    #[serde(skip)]
    pub label: &'static str,
    #[serde(flatten)]
    pub basis: &'a Basis,
    pub protocol: &'static str,
    pub nodes: u32,
    /// Whether `--nodes` was left out.
    #[serde(skip)]
    pub assumes_nodes: bool,
    /// The simulator settings that are fixed for this product, because no configuration key controls them.
    pub constants: BTreeMap<String, String>,
    #[serde(rename = "where")]
    pub place: &'static str,
    pub pause: String,
    /// Each configuration key, and whether it was used, ignored or unknown.
    pub keys: &'a [Line],
    /// How many other settings the input has.
    pub others: usize,
    /// The warnings to print above the results.
    pub remarks: Vec<String>,
    #[serde(flatten)]
    pub findings: Findings,
    /// The `sweep` command line that reproduces the reported times.
    pub command: String,
}

impl Report<'_> {
    pub fn text(&self) -> String {
        let scope = [self.basis.validation.as_str()].into_iter().chain(self.basis.notes.iter().copied());
        let paragraphs = [
            self.heading(),
            self.answer(),
            vec![self.advice()],
            scope.map(String::from).collect(),
            self.settings(),
            vec![format!("To repeat the simulated crashes:\n  {}", self.command)],
        ];
        paragraphs.map(|lines| lines.join("\n") + "\n").join("\n")
    }

    fn heading(&self) -> Vec<String> {
        let Basis { version, evidence, .. } = self.basis;
        let source = match evidence[..] {
            [] => "chosen with --product".to_string(),
            _ => format!("evidence: {}", evidence.join(", ")),
        };
        let first = format!("{}, modeled on version {version} ({source})", self.label);
        let decisive = self.basis.depends_on.iter().filter(|it| it.decisive && it.source == Source::Assumed);
        let mut assumed: Vec<_> = decisive.map(|it| format!("{} {}", it.setting, relation(&it.value))).collect();
        assumed.extend(self.assumes_nodes.then(|| format!("--nodes = {}", self.nodes)));
        let assumed = (!assumed.is_empty()).then(|| format!("assumed: {}", assumed.join(", ")));
        let warnings = self.remarks.iter().map(|remark| format!("warning: {remark}"));
        [first].into_iter().chain(warnings).chain(assumed).collect()
    }

    fn answer(&self) -> Vec<String> {
        let Self { nodes, pause, .. } = self;
        let Figures { base: answer, takeover, no_takeover, assumes_replica, ring, crashes, .. } = &self.findings.answer;
        let mut lines = Vec::from_iter(no_takeover.map(String::from));
        if let Some(ring) = ring {
            lines.push(ring_health(ring));
            lines.push("\nThe ring ignores memberlist's own failure detector, which works as follows.".to_string());
        }
        let replica = if *assumes_replica { "if the primary has a replica, it" } else { "a replica" };
        lines.extend(takeover.map(|times| format!("Failover: {replica} takes over {}.", when(times))));
        lines.push(match answer.detect_all {
            Some(times) => format!("All {nodes} members detect a crash {}.", when(times)),
            None => format!("In {crashes} runs, no crash was detected by all {nodes} members."),
        });
        lines.extend(answer.delay_last.map(|delay| {
            format!("An update, such as a graceful leave, reaches every member after {} s.", number(delay.p50))
        }));
        lines.push(format!("Each idle member sends {:.0} B/s of gossip.", bytes(answer)));
        lines.push(format!("A member that pauses for {pause} was declared dead in {}.", false_positives(answer)));
        lines
    }

    fn advice(&self) -> String {
        let Findings { answer, advice, fixed, .. } = &self.findings;
        if let Some(Ring { key, .. }) = answer.ring {
            return format!("{key} matters most. Keep it several times as long as heartbeat_period.");
        }
        let Some(Figures { base: Advice { change, answer, spares, .. }, takeover, .. }) = advice else {
            let reason = if fixed.is_some() { ": the timing is hard-coded" } else { " without more false positives" };
            return format!("No tested {} setting makes detection 10% faster{reason}.", self.label);
        };
        let effect = match takeover {
            Some(times) if times.p50.is_finite() => format!("a replica would take over after {} s", number(times.p50)),
            _ => {
                let times = answer.detect_all.expect("a change is advised only if it detects crashes");
                format!("all members would detect a crash after {} s", number(times.p50))
            }
        };
        let pause_note =
            spares.then(|| format!(" A paused member would be declared dead in {}.", false_positives(answer)));
        let (key, value, pause_note) = (&change.key, &change.written, pause_note.unwrap_or_default());
        format!("{key} matters most. At {value}, {effect}, for {:.0} B/s.{pause_note}", bytes(answer))
    }

    fn settings(&self) -> Vec<String> {
        let mut lines = vec!["The answer depends on:".to_string()];
        lines.extend(self.basis.depends_on.iter().map(|Dependency { setting, value, source, why, .. }| {
            let source = if *source == Source::File { "from your file" } else { "assumed" };
            let why = why.as_ref().map(|why| format!(" ({why})")).unwrap_or_default();
            format!("  {source:<14}  {setting} {}{why}", relation(value))
        }));
        let constants: Vec<_> = self.constants.iter().map(|(knob, value)| format!("{knob} = {value}")).collect();
        lines.extend((!constants.is_empty()).then(|| format!("  {:<14}  {}", "in the model", constants.join(", "))));
        let unused = self.keys.iter().filter_map(|Line { key, value, fate }| {
            let value = value.as_ref().map(|value| format!(" = {value}")).unwrap_or_default();
            match fate {
                Fate::Used { .. } => None,
                Fate::Ignored { why } => Some(format!("  {key}{value}: ignored ({why})")),
                Fate::Unknown { near: Some(near) } => Some(format!("  {key}: unknown; did you mean {near}?")),
                Fate::Unknown { near: None } => Some(format!("  {key}: unknown")),
            }
        });
        let unused: Vec<_> = unused.collect();
        lines.extend((!unused.is_empty() || self.others > 0).then(|| "Also in your file:".to_string()));
        lines.extend(unused);
        lines.extend((self.others > 0).then(|| format!("  other settings, not used: {}", self.others)));
        lines
    }
}

/// Puts an equals sign before a value, unless it starts with a comparison such as `≥`.
fn relation(value: &str) -> String {
    if value.starts_with(['≥', '≠']) { value.to_string() } else { format!("= {value}") }
}

fn ring_health(Ring { component, heartbeat_timeout, heartbeat_period, earliest, .. }: &Ring) -> String {
    if *heartbeat_timeout == 0.0 {
        return format!(
            "heartbeat_timeout is 0: older releases never mark a crashed {component} unhealthy, and current ones no \
             longer support 0."
        );
    }
    let minutes = if *heartbeat_timeout >= 60.0 && heartbeat_timeout % 60.0 == 0.0 {
        format!("{}m", heartbeat_timeout / 60.0)
    } else {
        format!("{heartbeat_timeout}s")
    };
    format!(
        "The ring marks a crashed {component} unhealthy after {} to {} s (heartbeat_timeout {minutes}, with a \
         heartbeat every {heartbeat_period} s).",
        number(*earliest),
        number(*heartbeat_timeout)
    )
}

/// Says how soon something happens. A run in which it never does counts as the slowest.
fn when(times: Summary) -> String {
    let runs = times.count + times.unfinished;
    if times.p50.is_infinite() {
        return format!("in only {} of {runs} runs, and never in the others", times.count);
    }
    let range = if times.p95.is_finite() {
        format!("{} to {} s in 90% of {runs} runs", number(times.p5), number(times.p95))
    } else {
        format!("the median of {runs} runs")
    };
    let never = (times.unfinished > 0).then(|| format!("; never in {} of them", times.unfinished));
    format!("after {} s ({range}{})", number(times.p50), never.unwrap_or_default())
}

fn bytes(answer: &Answer) -> f64 {
    answer.bytes_rate.map_or(0.0, |rate| rate.p50)
}

fn false_positives(answer: &Answer) -> String {
    let pauses = answer.false_verdicts.map_or(0, |verdicts| verdicts.count);
    format!("{:.0} of {pauses} runs", answer.false_positive_rate.unwrap_or_default() * pauses as f64)
}

fn number(seconds: f64) -> String {
    if seconds < 10.0 { format!("{seconds:.1}") } else { format!("{seconds:.0}") }
}
