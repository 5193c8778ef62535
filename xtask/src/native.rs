//! Builds and runs the Rust tests, compiling the optimized engine only once.

use crate::report::{Exception, Outcome};
use crate::shell::{Result, Shell, run};
use crate::{external, tools};
use std::process::Command;

/// Every test target except the libraries' unit tests and the documentation's examples.
const INTEGRATION_TESTS: [&str; 4] = ["--bins", "--examples", "--test", "*"];

/// Unit tests need their own copy of the engine. Optimizing it would take minutes and save seconds.
const UNIT_TESTS: [&str; 3] = ["--lib", "--config", "profile.test.package.gossip-workshop.opt-level=0"];

/// Always selects the whole workspace: another selection changes the dependencies' features, and recompiles the engine.
fn cargo_test(shell: &Shell, arguments: &[&str]) -> Command {
    let mut command = shell.command("cargo");
    command.args(["test", "--workspace", "--all-features", "--no-fail-fast"]).args(arguments);
    command
}

/// Runs every test, even after a failure, and lists those whose program is missing as skipped.
pub fn test_all(shell: &Shell) -> Result<Outcome> {
    // One test runs a sweep with GNU parallel.
    if shell.find("parallel").is_none() {
        let _ = tools::debian_package(shell, "parallel");
    }
    let selections: [&[&str]; 3] = [&INTEGRATION_TESTS, &UNIT_TESTS, &["--doc"]];
    let mut results = Vec::from(selections.map(|selection| run(&mut cargo_test(shell, selection))));
    let (runnable, skipped): (Vec<_>, Vec<_>) =
        external::tests(shell)?.into_iter().partition(|test| test.can_run(shell));
    if !runnable.is_empty() {
        for selection in [&INTEGRATION_TESTS[..], &UNIT_TESTS] {
            let names = runnable.iter().map(|test| &test.name);
            results.push(run(cargo_test(shell, selection).args(["--", "--ignored"]).args(names)));
        }
    }
    // Runs the manual's commands with the gossip-lab that the tests built.
    tools::page_packages(shell)?;
    results.push(run(shell.node("--test").arg("tests/docs/commands.test.js")));
    results.into_iter().collect::<Result>()?;
    let skipped = skipped.iter().map(|test| format!("{} (needs {})", test.name, test.program));
    Ok(Outcome::PassedExcept(skipped.map(|test| Exception { status: "skipped".into(), test }).collect()))
}

/// Runs the unit tests, the golden digests and the source checks.
pub fn test_quick(shell: &Shell) -> Result {
    let units = run(&mut cargo_test(shell, &UNIT_TESTS));
    run(&mut cargo_test(shell, &["--test", "determinism", "--test", "tidy"])).and(units)
}

/// Builds `gossip-lab` and `gossip-node` in `target/debug/`, as the tests do.
pub fn build_binaries(shell: &Shell) -> Result {
    run(cargo_test(shell, &INTEGRATION_TESTS).arg("--no-run"))
}
