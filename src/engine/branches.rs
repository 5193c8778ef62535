//! Futures that were left, as the page shows them and as a text has them.

use crate::settings;
use crate::sim::command::Timed;
use crate::sim::history::Branch;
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
