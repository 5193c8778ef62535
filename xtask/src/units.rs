//! Runs the page's unit tests under Node.

use crate::checks::{DEV_ENGINE_ENV, EXHAUSTIVE_ENV};
use crate::report::{Outcome, passed};
use crate::shell::{Result, Shell, cores};
use crate::slowest::run_timed;
use crate::{engine, tools};
use std::process::Command;

const FOLDER: &str = "tests/page/unit";

/// Returns the names of the files that plain `cargo xtask test` leaves out.
pub fn slow_files() -> impl Iterator<Item = &'static str> {
    include_str!("../../tests/page/slow.txt").lines()
}

fn is_slow(name: &str) -> bool {
    slow_files().any(|slow| slow == name)
}

pub fn all(shell: &Shell) -> Result<Outcome> {
    run_files(shell, |_| true)
}

pub fn fast(shell: &Shell) -> Result<Outcome> {
    run_files(shell, |name| !is_slow(name))
}

pub fn slow(shell: &Shell) -> Result<Outcome> {
    run_files(shell, is_slow)
}

pub fn on_dev_engine(shell: &Shell) -> Result<Outcome> {
    passed(run_timed(shell, command(shell, |_| true)?.envs(DEV_ENGINE_ENV.iter().copied())))
}

/// Checks the manual's links, which needs no engine.
pub fn links(shell: &Shell) -> Result<Outcome> {
    passed(run_timed(shell, &mut command(shell, |name| name == "doc-links.test.js")?))
}

/// Runs the tests that `test` samples, with all of their cases.
pub fn sampled(shell: &Shell) -> Result<Outcome> {
    let is_sampled = |name: &str| {
        let source = std::fs::read_to_string(shell.root.join(FOLDER).join(name));
        source.is_ok_and(|source| source.contains("/sampling.js'"))
    };
    passed(run_timed(shell, command(shell, is_sampled)?.envs(EXHAUSTIVE_ENV.iter().copied())))
}

fn run_files(shell: &Shell, is_wanted: fn(&str) -> bool) -> Result<Outcome> {
    passed(run_timed(shell, command(shell, is_wanted)?.env("ENGINE_DIR", engine::prepare(shell)?)))
}

/// Returns a command that runs the test files whose names `is_wanted` accepts.
fn command(shell: &Shell, is_wanted: impl Fn(&str) -> bool) -> Result<Command> {
    tools::page_packages(shell)?;
    let folder = std::fs::read_dir(shell.root.join(FOLDER)).map_err(|problem| format!("{FOLDER}: {problem}"))?;
    let names = folder.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned());
    let tests = names.filter(|name| name.ends_with(".test.js") && !tools::is_desktop_file(name));
    // Relative, because Node reads these as patterns, and the clone's path may have brackets.
    let files = tests.filter(|name| is_wanted(name)).map(|name| format!("{FOLDER}/{name}"));
    let mut command = shell.low_priority("node");
    command.arg("--test");
    // Node's default leaves one core idle.
    command.arg(format!("--test-concurrency={}", cores())).arg("--test-reporter=spec").args(files);
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    #[test]
    fn every_slow_file_exists() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(FOLDER);
        for name in slow_files() {
            assert!(folder.join(name).is_file(), "remove {name} from tests/page/slow.txt");
        }
    }
}
