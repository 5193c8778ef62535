//! `cargo xtask semver`: checks that programs written against the last release still compile.

use crate::shell::{Result, Shell, run};

/// The commit of the last release.
pub const BASELINE: &str = "612d7fbc";

pub fn check(shell: &Shell, baseline: &str) -> Result {
    // Not pinned like the other tools: each version reads the rustdoc output of only a few Rust releases.
    if shell.find("cargo-semver-checks").is_none() {
        return Err("cargo-semver-checks was not found; run `cargo install --locked cargo-semver-checks`".into());
    }
    let mut command = shell.command("cargo");
    command.args(["semver-checks", "--package", "gossip-workshop", "--package", "small-python", "--all-features"]);
    // By default the step from 0.1 to 0.2 would allow every breaking change.
    run(command.args(["--baseline-rev", baseline, "--release-type", "minor"]))
}
