//! `cargo xtask semver`: checks that programs written against the last release still compile.

use crate::shell::{Result, Shell, run};
use crate::tools;

/// The commit of the last release.
pub const BASELINE: &str = "c91aa3e3";

pub fn check(shell: &Shell, baseline: &str) -> Result {
    let mut command = tools::semver_checks(shell)?;
    command.args(["semver-checks", "--package", "gossip-workshop", "--package", "small-python", "--all-features"]);
    // By default the step from 0.1 to 0.2 would allow every breaking change.
    run(command.args(["--baseline-rev", baseline, "--release-type", "minor"]))
}
