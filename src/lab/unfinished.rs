//! Tells a time whose outcome was due and did not come from one that does not apply. A run's metrics have no value for
//! either, but only the first ranks last in a [`Summary`](super::summary::Summary).
//!
//! The rule reads nothing of a run but its seed and its metrics, so that it also holds for the rows of a saved sweep.

use super::metrics::{METRICS, Values};
use super::what_if::{Model, outages};
use crate::sim::command::{Command, MAX_ROLLING_DELAY, Selection};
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
    /// Whether the command crashes a member of the cluster.
    is_crash: bool,
    /// Whether a crashed node can still be down.
    has_crash: bool,
    /// Whether the commands alone do not say which nodes are down.
    has_unnamed_victims: bool,
}

impl Ranking {
    /// Creates the ranking of a scenario. `model` is needed only if it crashes nodes under a failure detector.
    /// If `is_leave_staged`, a `leave` takes effect only at the next `commit`, as in Riak.
    pub fn new(model: Option<Model>, is_leave_staged: bool) -> Self {
        let stages = model.as_ref().map(|model| stages(model, is_leave_staged)).unwrap_or_default();
        Self { model, stages, suspects: None, outages: BTreeMap::new() }
    }

    /// Returns a run's metrics, with infinity for each unfinished time, and NaN for each metric that does not apply.
    pub fn rank(&mut self, seed: u32, values: &Values) -> [f64; METRICS.len()] {
        std::array::from_fn(|index| match values[index] {
            Some(value) => value,
            None if self.is_due(METRICS[index].name, seed, values) => f64::INFINITY,
            None => f64::NAN,
        })
    }

    fn is_due(&mut self, metric: &str, seed: u32, values: &Values) -> bool {
        let has_crash = self.crashes(values).next().is_some();
        match metric {
            // These have a value if there was an update, and a live node to receive it.
            "rounds_to_all" => read(values, "informed").or(read(values, "residue")).is_some(),
            // A restart does not excuse these: it cuts off exactly the slowest runs.
            "fail_first" | "detect_first" | "detect_median" | "detect_all" => has_crash,
            "suspect_first" => has_crash && read(values, "fail_first").is_none() && self.suspects(),
            "takeover" => Vec::from_iter(self.crashes(values)).into_iter().any(|stage| self.has_outage(seed, stage)),
            // If a master returns before any node refuses queries, there is nothing to recover from.
            "recovered" => {
                self.refuses_queries() && self.lasting_crash(values).is_some_and(|stage| self.has_outage(seed, stage))
            }
            _ => false,
        }
    }

    /// Returns the stages that a run reached, or none if it left no node up to notice a crash.
    fn reached(&self, values: &Values) -> &[Stage] {
        if self.stages.is_empty() || read(values, "up") == Some(0.0) {
            return &[];
        }
        let end =
            read(values, "seconds").map_or(Instant::NEVER, |end| Instant::from_micros((end * 1e6).round() as u64));
        &self.stages[..self.stages.partition_point(|stage| stage.at <= end)]
    }

    /// Returns the crashes of a run, whether or not the nodes came back.
    fn crashes(&self, values: &Values) -> impl Iterator<Item = Stage> {
        self.reached(values).iter().copied().filter(|stage| stage.is_crash)
    }

    /// Returns the stage in which a run ended, if a crashed node was down then.
    fn lasting_crash(&self, values: &Values) -> Option<Stage> {
        let stage = *self.reached(values).last()?;
        let is_node_down = read(values, "up").is_none_or(|up| up < stage.nodes.into());
        (stage.has_crash && is_node_down).then_some(stage)
    }

    /// Returns whether the first reaction to a crash is a suspicion. Only a run can tell, so this plays one.
    fn suspects(&mut self) -> bool {
        let Some(model) = &self.model else { return false };
        *self.suspects.get_or_insert_with(|| {
            // A restart could come before any reaction.
            let mut commands = model.commands.clone();
            commands.retain(|timed| !matches!(timed.command, Command::Restart(..)));
            for timed in &mut commands {
                if let Command::Rolling(rolling) = &mut timed.command {
                    rolling.down = MAX_ROLLING_DELAY;
                }
            }
            let Ok(mut run) = model.start_with(model.settings.seed, commands) else { return false };
            let deadline = self.stages.last().map_or(Instant::ZERO, |stage| stage.at) + model.time_scale();
            while run.tally().outage.suspected.or(run.tally().outage.failed).is_none() && run.run_next(deadline) {}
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
fn stages(model: &Model, is_leave_staged: bool) -> Vec<Stage> {
    let mut stages = Vec::new();
    let mut nodes = model.settings.nodes;
    let mut down = BTreeSet::new();
    let mut staged = BTreeSet::new();
    let mut departed = BTreeSet::new();
    let mut has_unnamed_victims = false;
    for timed in &model.commands {
        let mut is_crash = false;
        match &timed.command {
            Command::Kill(nodes @ Selection::Numbers(_)) => {
                // Nobody has to detect the crash of a node that has left.
                for node in numbers(nodes).filter(|node| !departed.contains(node)) {
                    is_crash = true;
                    down.insert(node);
                }
            }
            Command::Kill(_) | Command::Rolling(_) => {
                is_crash = true;
                has_unnamed_victims = true;
            }
            Command::Custom(custom) if custom.deed == "leave" => {
                let leavers = if is_leave_staged { &mut staged } else { &mut departed };
                leavers.extend(numbers(&custom.nodes));
                continue;
            }
            Command::Custom(custom) if custom.deed == "commit" => {
                departed.append(&mut staged);
                continue;
            }
            Command::Custom(custom) if custom.deed == "join" => {
                departed.retain(|node| !may_select(&custom.nodes, *node));
                continue;
            }
            Command::Restart(nodes @ Selection::Numbers(_), _) => {
                down.retain(|node| !may_select(nodes, *node));
                departed.retain(|node| !may_select(nodes, *node));
            }
            // The metric `up` says whether any node is still down.
            Command::Restart(..) => {
                has_unnamed_victims |= !down.is_empty();
                departed.clear();
            }
            Command::AddNode(_) => nodes += 1,
            _ => continue,
        }
        let has_crash = has_unnamed_victims || !down.is_empty();
        stages.push(Stage { at: timed.at, nodes, is_crash, has_crash, has_unnamed_victims });
    }
    stages
}

/// Returns the nodes that a selection names by number.
fn numbers(nodes: &Selection) -> impl Iterator<Item = u32> {
    let ranges = if let Selection::Numbers(ranges) = nodes { &ranges[..] } else { &[] };
    ranges.iter().flat_map(|(first, last)| *first..=*last)
}

fn may_select(nodes: &Selection, node: u32) -> bool {
    let Selection::Numbers(ranges) = nodes else { return true };
    ranges.iter().any(|(first, last)| (*first..=*last).contains(&node))
}
