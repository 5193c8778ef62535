//! Futures that were left, as the page shows them and as a text has them.

use crate::knob::{Problem, parse_duration};
use crate::observe::recorder::Recorder;
use crate::protocol::Protocol;
use crate::settings;
use crate::sim::command::{self, Timed};
use crate::sim::history::Branch;
use crate::sim::{Simulation, aliases, growth};
use crate::time::{Duration, Instant};
use serde::Serialize;

/// A future that was left.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct BranchView {
    /// When it parts from the present future, in microseconds.
    pub parted: f64,
    /// How far it had been seen, in microseconds.
    pub seen: f64,
    /// What was done there from then on.
    pub commands: Vec<String>,
}

/// A branch for the page.
pub fn view(branch: &Branch) -> BranchView {
    let commands = branch.own_commands().map(Timed::to_string).collect();
    BranchView { parted: branch.parted.micros() as f64, seen: branch.seen.micros() as f64, commands }
}

/// A branch for a scenario's text.
pub fn write(branch: &Branch) -> settings::Branch {
    let commands = branch.own_commands().map(Timed::to_string).collect();
    settings::Branch { parted: branch.parted.to_string(), seen: branch.seen.to_string(), commands }
}

/// Returns those of a run's `commands` that its scenario has `planned`, which must be sorted. An action in the past
/// keeps these, and must not bring back any that were undone or belong to another branch.
pub fn still_planned(commands: &[Timed], planned: &[Timed]) -> Vec<Timed> {
    let is_planned = |timed: &&Timed| planned[planned.partition_point(|other| other.at < timed.at)..].contains(timed);
    commands.iter().filter(is_planned).cloned().collect()
}

/// Reads the branches of a run. Until it parts, each has the run's own `commands`.
pub fn read<P: Protocol>(
    run: &Simulation<P, Recorder>,
    commands: &[Timed],
    written: &[settings::Branch],
) -> Result<Vec<Branch>, Problem> {
    let mut branches = Vec::new();
    for branch in written {
        let (parted, seen) = (Instant::ZERO + branch_time(&branch.parted)?, Instant::ZERO + branch_time(&branch.seen)?);
        let shared = commands[..commands.partition_point(|timed| timed.at < parted)].to_vec();
        let commands = read_commands(run, shared, &branch.commands)?;
        branches.push(Branch { commands, parted, seen: seen.max(parted) });
    }
    Ok(branches)
}

/// Returns `commands` and those in `texts` in order of time, or the first that does not fit the run.
pub fn read_commands<P: Protocol>(
    run: &Simulation<P, Recorder>,
    mut commands: Vec<Timed>,
    texts: &[String],
) -> Result<Vec<Timed>, Problem> {
    for text in texts {
        commands.push(Timed::parse(text)?);
    }
    aliases::resolve(&mut commands, &run.protocol().deeds());
    command::sort(&mut commands);
    let problems = growth::check_all(run.protocol(), run.settings(), &commands);
    problems.into_iter().next().map_or(Ok(commands), Err)
}

/// Parses one of the two times of a branch.
pub fn branch_time(text: &str) -> Result<Duration, Problem> {
    let time = parse_duration(text).filter(|time| *time <= Duration::LONGEST);
    time.ok_or_else(|| Problem::new("branch", format!("A branch needs a start time, such as “8s”, not “{text}”.")))
}
