//! Tells a time whose outcome was due and did not come from one that does not apply. A run's metrics have no value for
//! either, but only the first ranks last in a [`Summary`](super::summary::Summary).
//!
//! The rule reads nothing of a run but its seed and its metrics, so that it also holds for the rows of a saved sweep.

use super::metrics::{METRICS, Values};
use super::what_if::{Model, outages};
use crate::sim::command::{Command, Selection};
use crate::time::Instant;
use std::collections::{BTreeMap, BTreeSet};

/// Ranks the runs of one scenario.
pub struct Ranking {
    /// `None` if the scenario has no crash to detect.
    model: Option<Model>,
    stages: Vec<Stage>,
    /// Whether the protocol suspects a node before it declares it dead, once that has been needed.
    suspects: Option<bool>,
    /// Whether clients lack service, by the stage's time. Holds only stages that are the same for every seed.
    outages: BTreeMap<Instant, bool>,
}

/// The cluster after a command that stops, restarts or adds nodes.
#[derive(Clone, Copy)]
struct Stage {
    at: Instant,
    nodes: u32,
    /// Whether a crashed node can still be down.
    has_crash: bool,
    /// Whether the commands alone do not say which nodes are down.
    has_unnamed_victims: bool,
}

impl Ranking {
    /// Creates the ranking of a scenario. `model` is needed only if it crashes nodes under a failure detector.
    pub fn new(model: Option<Model>) -> Self {
        let stages = model.as_ref().map(stages).unwrap_or_default();
        Self { model, stages, suspects: None, outages: BTreeMap::new() }
    }

    /// Returns a run's metrics, with infinity for each unfinished time, and NaN for each metric that does not apply.
    pub fn rank(&mut self, seed: u32, values: &Values) -> [f64; METRICS.len()] {
        let crash = self.lasting_crash(values);
        std::array::from_fn(|index| match values[index] {
            Some(value) => value,
            None if self.is_due(METRICS[index].name, seed, values, crash) => f64::INFINITY,
            None => f64::NAN,
        })
    }

    fn is_due(&mut self, metric: &str, seed: u32, values: &Values, crash: Option<Stage>) -> bool {
        match (metric, crash) {
            // These have a value if there was an update, and a live node to receive it.
            ("rounds_to_all", _) => read(values, "informed").or(read(values, "residue")).is_some(),
            ("fail_first" | "detect_first" | "detect_median" | "detect_all", Some(_)) => true,
            ("suspect_first", Some(_)) => read(values, "fail_first").is_none() && self.suspects(),
            ("takeover", Some(stage)) => self.has_outage(seed, stage),
            ("recovered", Some(stage)) => self.refuses_queries() && self.has_outage(seed, stage),
            _ => false,
        }
    }

    /// Returns the stage in which a run ended, if a crashed node was down then, and another node was up to notice.
    fn lasting_crash(&self, values: &Values) -> Option<Stage> {
        if self.stages.is_empty() {
            return None;
        }
        let end =
            read(values, "seconds").map_or(Instant::NEVER, |end| Instant::from_micros((end * 1e6).round() as u64));
        let stage = *self.stages.iter().rfind(|stage| stage.at <= end)?;
        let is_node_down = read(values, "up").is_none_or(|up| 0.0 < up && up < stage.nodes.into());
        (stage.has_crash && is_node_down).then_some(stage)
    }

    /// Returns whether the first reaction to a crash is a suspicion. Only a run can tell, so this plays one.
    fn suspects(&mut self) -> bool {
        let Some(model) = &self.model else { return false };
        *self.suspects.get_or_insert_with(|| {
            let Ok(mut run) = model.start_with(model.settings.seed, model.commands.clone()) else { return false };
            let deadline = self.stages.last().map_or(Instant::ZERO, |stage| stage.at) + model.time_scale();
            while run.tally().outage.suspected.or(run.tally().outage.failed).is_none() && run.happen(deadline) {}
            run.tally().outage.suspected.is_some()
        })
    }

    /// Returns whether the crashes up to `stage` took a node that clients need, such as a master rather than a replica.
    fn has_outage(&mut self, seed: u32, stage: Stage) -> bool {
        let Some(model) = &self.model else { return false };
        if stage.has_unnamed_victims {
            return outages::lacks_service_at(model, seed, stage.at);
        }
        *self.outages.entry(stage.at).or_insert_with(|| outages::lacks_service_at(model, model.settings.seed, stage.at))
    }

    /// Returns whether the nodes refuse all queries while a shard has no master.
    fn refuses_queries(&self) -> bool {
        let setting = self.model.as_ref().and_then(|model| model.settings.text("require-full-coverage"));
        setting.is_some_and(|value| value == "true")
    }
}

fn read(values: &Values, name: &str) -> Option<f64> {
    values[METRICS.iter().position(|metric| metric.name == name)?]
}

/// Returns a scenario's stages in order of time.
fn stages(model: &Model) -> Vec<Stage> {
    let mut stages = Vec::new();
    let mut nodes = model.settings.nodes;
    let mut down = BTreeSet::new();
    let mut has_unnamed_victims = false;
    for timed in &model.commands {
        match &timed.command {
            Command::Kill(Selection::Numbers(ranges)) => {
                down.extend(ranges.iter().flat_map(|(first, last)| *first..=*last));
            }
            Command::Kill(_) | Command::Rolling(_) => has_unnamed_victims = true,
            Command::Restart(Selection::Numbers(ranges), _) => {
                down.retain(|node| !ranges.iter().any(|(first, last)| (first..=last).contains(&node)));
            }
            // The metric `up` says whether any node is still down.
            Command::Restart(..) => has_unnamed_victims |= !down.is_empty(),
            Command::AddNode(_) => nodes += 1,
            _ => continue,
        }
        let has_crash = has_unnamed_victims || !down.is_empty();
        stages.push(Stage { at: timed.at, nodes, has_crash, has_unnamed_victims });
    }
    stages
}
