//! Builds and runs the Rust tests, compiling the optimized engine only once.

use crate::changes::Changes;
use crate::report::{Exception, Outcome};
use crate::shell::{Result, Shell, run};
use crate::slowest::run_timed;
use crate::{external, tools};
use std::process::Command;

/// Every test target except the libraries' unit tests and the documentation's examples.
const INTEGRATION_TESTS: [&str; 4] = ["--bins", "--examples", "--test", "*"];

/// Cargo's arguments for the unit tests. These need their own copy of the engine, and optimizing it would take minutes
/// to save seconds.
const UNIT_TESTS: [&str; 3] = ["--lib", "--config", "profile.test.package.gossip-workshop.opt-level=0"];

const PROPTEST_SEED: &str = "PROPTEST_RNG_SEED";

/// Returns a `cargo test` command. It always selects the whole workspace, because another selection changes the
/// dependencies' features and recompiles the engine.
fn cargo_test(shell: &Shell, arguments: &[&str]) -> Command {
    let mut command = shell.command("cargo");
    command.args(["test", "--workspace", "--all-features", "--no-fail-fast"]).args(arguments);
    // Property tests would otherwise draw new cases in every run.
    command.env(PROPTEST_SEED, std::env::var_os(PROPTEST_SEED).unwrap_or_else(|| "1".into()));
    command
}

/// Runs the selected tests, and records their durations where that is possible.
fn run_tests(shell: &Shell, selection: &[&str], test_arguments: &[&str]) -> Result {
    let mut command = cargo_test(shell, selection);
    if cfg!(unix) {
        // `--report-time` is unstable. A runner unlocks it for the test programs alone: in Cargo's own environment,
        // the variable would recompile the dependencies.
        command.args(["--config", "target.'cfg(unix)'.runner = 'env RUSTC_BOOTSTRAP=1'"]);
        command.args(["--", "-Zunstable-options", "--report-time"]);
    } else {
        command.arg("--");
    }
    run_timed(shell, command.args(test_arguments))
}

/// Runs the integration tests, and then the manual's commands with the `gossip-lab` that they built.
pub fn test_integration(shell: &Shell) -> Result {
    let tests = run_tests(shell, &INTEGRATION_TESTS, &[]);
    tools::page_packages(shell)?;
    let manual = ["--test-reporter=spec", "tests/project/docs/commands.test.js"];
    tests.and(run_timed(shell, shell.node("--test").args(manual)))
}

/// Runs the libraries' unit tests and doctests.
pub fn test_libraries(shell: &Shell) -> Result {
    run_tests(shell, &UNIT_TESTS, &[]).and(run(&mut cargo_test(shell, &["--doc"])))
}

/// Runs the tests that need another program, and lists those whose program is missing as skipped.
pub fn test_external(shell: &Shell) -> Result<Outcome> {
    // One test runs a sweep with GNU parallel.
    tools::find_or_install(shell, &["parallel"], || shell.find("parallel"));
    let (runnable, skipped): (Vec<_>, Vec<_>) =
        external::tests(shell)?.into_iter().partition(|test| test.can_run(shell));
    if !runnable.is_empty() {
        let arguments: Vec<_> = ["--ignored"].into_iter().chain(runnable.iter().map(|test| &*test.name)).collect();
        run_tests(shell, &INTEGRATION_TESTS, &arguments).and(run_tests(shell, &UNIT_TESTS, &arguments))?;
    }
    let skipped = skipped.iter().map(|test| format!("{} (needs {})", test.name, test.program));
    Ok(Outcome::PassedExcept(skipped.map(|test| Exception { status: "skipped".into(), test }).collect()))
}

/// Runs the contract and the system tests of the changed protocols, the changed tests, the TCP model's tests, the
/// snapshots of runs and listings, the golden digests, the source checks and the unit tests.
pub fn test_quick(shell: &Shell, changes: &Changes) -> Result {
    let names = Vec::from_iter(changes.protocols.iter().map(String::as_str)).join(",");
    let mut engine = cargo_test(shell, &["--test", "engine", "--"]);
    engine.args(["contract::", "tcp::", "stories::", "listings::snapshots::"]);
    engine.args(changes.protocols.iter().map(|name| format!("systems::{name}")));
    println!("Checking the contract of: {}", if names.is_empty() { "every protocol" } else { &names });
    let results = [
        run_timed(shell, engine.args(&changes.tests).env("PROTOCOLS", &names)),
        run_tests(shell, &["--test", "determinism", "--test", "tidy"], &[]),
        run_tests(shell, &UNIT_TESTS, &[]),
    ];
    results.into_iter().collect()
}

/// Runs the tests that `cargo xtask test` samples, with all of their seeds and rows.
pub fn test_sweeps(shell: &Shell) -> Result {
    let mut command = cargo_test(shell, &["--test", "engine", "--", "--include-ignored"]);
    command.args(include_str!("../../tests/engine/sampled.txt").lines());
    // Skip the open-ended tests, which `cargo xtask soak` runs.
    command.args(["--skip", "no_scenario_breaks_anything_or_takes_long", "--skip", "in_a_soak_test"]);
    run(command.envs([("EXHAUSTIVE", "1"), ("SEEDS", "150"), ("QUESTION_SEEDS", "60"), ("CLAIM_SEEDS", "1-4")]))
}

/// Runs the tests of `modules`, and has them rewrite the files that they would compare with.
pub fn rewrite_snapshots(shell: &Shell, modules: &[&str]) -> Result {
    let filters: Vec<_> = modules.iter().map(|module| format!("{module}::")).collect();
    let selections: [&[&str]; 2] = [&INTEGRATION_TESTS, &UNIT_TESTS];
    let rewrite = |selection| run(cargo_test(shell, selection).arg("--").args(&filters).env("REWRITE", "1"));
    selections.into_iter().try_for_each(rewrite)
}

/// Builds `gossip-lab` and `gossip-node` in `target/debug/`, as the tests do.
pub fn build_binaries(shell: &Shell) -> Result {
    run(cargo_test(shell, &INTEGRATION_TESTS).arg("--no-run"))
}
