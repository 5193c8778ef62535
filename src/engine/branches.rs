//! Converts a run's inactive branches to the page's view, and to and from scenario text.

use crate::knob::Problem;
use crate::observe::recorder::Recorder;
use crate::protocol::Protocol;
use crate::settings;
use crate::sim::Simulation;
use crate::sim::command::{self, Timed, aliases, growth};
use crate::sim::history::Branch;
use crate::time::{Duration, Instant, parse_duration};
use serde::Serialize;

/// An inactive branch of a run, as the page shows it.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BranchView {
    /// The time at which the branch forks from the current one, in microseconds.
    #[serde(rename = "parted")]
    pub forked_at: f64,
    /// The furthest time that was reached on the branch, in microseconds.
    pub seen: f64,
    /// The branch's commands from the fork onward.
    pub commands: Vec<String>,
}

/// Converts a branch to the form that the page shows.
pub fn view(branch: &Branch) -> BranchView {
    let commands = branch.own_commands().map(Timed::to_string).collect();
    BranchView { forked_at: branch.forked_at.micros() as f64, seen: branch.seen.micros() as f64, commands }
}

/// Converts a branch to the form that a scenario file stores.
pub fn write(branch: &Branch) -> settings::Branch {
    let commands = branch.own_commands().map(Timed::to_string).collect();
    settings::Branch { forked_at: branch.forked_at.to_string(), seen: branch.seen.to_string(), commands }
}

/// Returns those of a run's `commands` that are also in the scenario's `planned` list, which must be sorted. An action
/// in the past keeps these, and must not restore any that were undone or belong to another branch.
pub fn still_planned(commands: &[Timed], planned: &[Timed]) -> Vec<Timed> {
    let is_planned = |timed: &&Timed| planned[planned.partition_point(|other| other.at < timed.at)..].contains(timed);
    commands.iter().filter(is_planned).cloned().collect()
}

/// Parses a scenario's branches. Each one inherits the run's `commands` from before its fork.
pub fn read<P: Protocol>(
    run: &Simulation<P, Recorder>,
    commands: &[Timed],
    written: &[settings::Branch],
) -> Result<Vec<Branch>, Problem> {
    let mut branches = Vec::new();
    for branch in written {
        let (forked_at, seen) =
            (Instant::ZERO + branch_time(&branch.forked_at)?, Instant::ZERO + branch_time(&branch.seen)?);
        let shared = commands[..commands.partition_point(|timed| timed.at < forked_at)].to_vec();
        let commands = read_commands(run, shared, &branch.commands)?;
        branches.push(Branch { commands, forked_at, seen: seen.max(forked_at) });
    }
    Ok(branches)
}

/// Parses `texts` and merges them with `commands` in order of time. Fails on the first command that is invalid for
/// `run`.
pub fn read_commands<P: Protocol>(
    run: &Simulation<P, Recorder>,
    mut commands: Vec<Timed>,
    texts: &[String],
) -> Result<Vec<Timed>, Problem> {
    for text in texts {
        commands.push(Timed::parse(text)?);
    }
    aliases::resolve(&mut commands, run.protocol().info().deeds);
    command::sort(&mut commands);
    let problems = growth::check_all(run.protocol(), run.settings(), &commands);
    problems.into_iter().next().map_or(Ok(commands), Err)
}

/// Parses a branch's fork time or furthest time.
pub fn branch_time(text: &str) -> Result<Duration, Problem> {
    let time = parse_duration(text).filter(|time| *time <= Duration::LONGEST);
    time.ok_or_else(|| Problem::new("branch", format!("A branch needs a start time, such as “8s”, not “{text}”.")))
}
