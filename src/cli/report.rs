//! Shared helpers for describing runs, as JSON and as text.

use crate::explain::{Conclusion, StoryEvent};
use crate::lab::Outcome;
use crate::registry::Registry;
use crate::settings::Setup;
use crate::sim::command::{Command, Timed};
use crate::sim::query::{Ending, Until};
use crate::topology::node_names;
use serde::{Serialize, Serializer};
use std::collections::BTreeMap;

/// The reason given for a run that hit its time limit, if a higher limit would not help.
pub const HOPELESS: &str = "the end condition was not met, and cannot be without another command";

/// The reason given for a run that hit its time limit while waiting for nodes that will never stop spreading.
pub const ENDLESS: &str = "no time limit is enough: a node needs messages from its neighbors to stop spreading, \
                           and none will come (try --until all)";
const NO_UPDATE: &str = "no update had been written";
const DETECTED_AND_INFORMED: &str = "every live node had declared every crashed node dead, and had every update";
/// The metrics that go on counting while a run waits for its time limit.
const RUNNING_TOTALS: [&str; 9] =
    ["traffic", "times_heard", "redundant", "messages", "bytes", "lost", "undeliverable", "events", "seconds"];
pub const CAP_FOOTNOTE: &str = "* Counted until the time limit.\n";

/// Returns a metric's name, marked with an asterisk for [`CAP_FOOTNOTE`] if the run cannot finish and the metric keeps
/// growing until the time limit.
pub fn marked(metric: &str, cannot_finish: bool) -> String {
    format!("{metric}{}", if cannot_finish && RUNNING_TOTALS.contains(&metric) { " *" } else { "" })
}

/// Returns why no time limit would let a run finish, if that is so.
pub fn stuck_reason(conclusion: &Conclusion) -> Option<&'static str> {
    let reason = if conclusion.is_stuck { Some(HOPELESS) } else { conclusion.is_endless.then_some(ENDLESS) };
    reason.filter(|_| conclusion.outcome.ending == Ending::Cap)
}

/// Returns why a run ended, in words.
pub fn why_ended(conclusion: &Conclusion) -> &'static str {
    if conclusion.outcome.ending == Ending::All && is_value_back(conclusion) {
        return "every live node had every update meant for it, with one exception: a deleted value was back, \
                because its tombstones had expired";
    }
    stuck_reason(conclusion).unwrap_or(ending_of(&conclusion.outcome))
}

/// Returns whether a deleted value had returned by the run's end, and had not merely survived on a cut-off node.
fn is_value_back(conclusion: &Conclusion) -> bool {
    let end = conclusion.outcome.at.micros() as f64;
    let mut lines = conclusion.story.iter().flat_map(|story| &story.lines);
    conclusion.has_revived_value
        && lines.any(|line| line.at <= end && matches!(line.event, StoryEvent::ValueReturned { .. }))
}

/// A validated setup, in the form that JSON reports use.
#[derive(Serialize)]
pub struct Described<'a> {
    protocol: &'a str,
    pub nodes: u32,
    pub seed: u32,
    pub topology: &'a str,
    set: &'a BTreeMap<String, String>,
    commands: &'a [String],
    #[serde(skip)]
    setup: &'a Setup,
}

impl<'a> Described<'a> {
    pub fn new(setup: &'a Setup) -> Self {
        let whole = |text: &str| text.trim().parse().expect("a checked set-up holds numbers");
        let Setup { protocol, nodes, seed, topology, knobs, commands, branches: _, program: _ } = setup;
        let topology = if topology.is_empty() { "mesh" } else { node_names::split(topology).0 };
        Self { protocol, nodes: whole(nodes), seed: whole(seed), topology, set: knobs, commands, setup }
    }

    /// Describes the setup in one line of text, without the settings that the run ignores.
    pub fn line(&self, registry: &Registry) -> String {
        let topology = super::topology::label(self.topology);
        let mut line = format!("{}, {} nodes, {topology}, seed {}", self.protocol, self.nodes, self.seed);
        let ignored = registry.ignored_settings(self.setup);
        for (name, value) in super::zeros::readable_settings(registry, self.setup) {
            if !ignored.contains(&name.as_str()) {
                line += &format!(", {name} {value}");
            }
        }
        line
    }
}

/// Name-value pairs that serialize as a JSON object, in their original order.
pub struct ByName<T, N = &'static str>(pub Vec<(N, T)>);

impl<T: Serialize, N: Serialize> Serialize for ByName<T, N> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_map(self.0.iter().map(|(name, value)| (name, value)))
    }
}

/// Returns the name of the unit in which delays are measured.
pub fn delays_in(in_rounds: bool) -> &'static str {
    if in_rounds { "rounds" } else { "seconds" }
}

/// Formats a digest as 16 hexadecimal digits.
pub fn digest(digest: u64) -> String {
    format!("{digest:016x}")
}

/// Describes why a run ended. Unlike [`ending`], this does not present a cluster without live nodes as a success.
pub fn ending_of(outcome: &Outcome) -> &'static str {
    match outcome.ending {
        Ending::All | Ending::Quiet | Ending::Detected if outcome.metric("up") == Some(0.0) => "every node was down",
        // By default, a run also waits for crashes to be detected.
        Ending::All | Ending::Quiet if outcome.metric("detect_all").is_some() => match outcome.ending {
            _ if outcome.metric("informed").is_none() => ending(Ending::Detected),
            Ending::All => DETECTED_AND_INFORMED,
            _ => "every live node had declared every crashed node dead, and no update was spreading",
        },
        Ending::All if outcome.metric("informed").is_none() => NO_UPDATE,
        other => ending(other),
    }
}

/// Returns the text for why a run ended. That is normally `reason`, but a run that waited in vain for crash detection
/// in a protocol without a failure detector gets a text that says so.
pub fn checked_reason(registry: &Registry, setup: &Setup, until: Option<Until>, reason: &'static str) -> &'static str {
    if reason == ending(Ending::Cap)
        && matches!(until, Some(Until::Detected | Until::Failover))
        && !registry.has_failure_detector(&setup.protocol)
    {
        return "no crash was detected, because the protocol has no failure detector (try --protocol swim)";
    }
    scoped_to_injects(setup, reason)
}

/// Rewords `reason`, the text for why a run ended, to mention only injected updates if the setup has a `put` or `take`.
/// No end condition waits for those writes to a store.
pub fn scoped_to_injects(setup: &Setup, reason: &'static str) -> &'static str {
    let is_write = |timed: Timed| matches!(timed.command, Command::Custom(custom) if custom.deed == "put" || custom.deed == "take");
    match reason {
        _ if !setup.commands.iter().flat_map(|text| Timed::parse(text)).any(is_write) => reason,
        NO_UPDATE => "the last command had been given",
        DETECTED_AND_INFORMED => "every live node had declared every crashed node dead, and had every injected update",
        _ if reason == ending(Ending::All) => "every live node had every injected update meant for it",
        _ => reason,
    }
}

/// Describes why a run ended.
pub fn ending(ending: Ending) -> &'static str {
    match ending {
        Ending::All => "every live node had every update meant for it",
        Ending::Quiet => "no node was still spreading an update",
        Ending::Detected => "every live node had declared every crashed node dead",
        Ending::Time => "the end time was reached",
        Ending::Cap => "the end condition was not met within the time limit (raise it with --cap)",
    }
}
