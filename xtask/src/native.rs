//! Builds and runs the Rust tests: the fast ones on an unoptimized engine, and the slow ones on an optimized one.

use crate::changes::Changes;
use crate::ignored::{self, IgnoredTest, Reason};
use crate::report::{Exception, Outcome};
use crate::shell::{Result, Shell, ask, run};
use crate::slowest::run_timed;
use crate::tools;
use std::process::Command;

/// Selects the build that the slow tests need.
const OPTIMIZED: &str = "--profile=optimized";

/// Every test target except the libraries' unit tests and the doctests. The unit tests need their own copy of the
/// engine, and optimizing it would take minutes to save seconds.
const INTEGRATION_TESTS: [&str; 5] = [OPTIMIZED, "--bins", "--examples", "--test", "*"];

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
fn run_tests(shell: &Shell, selection: &[&str], test_arguments: &[String]) -> Result {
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

/// Runs the unit and integration tests that are not ignored.
pub fn test_fast(shell: &Shell) -> Result {
    run_tests(shell, &["--tests"], &[])
}

/// Runs the fast and the slow integration tests, and then the manual's commands with the `gossip-lab` that they built.
pub fn test_integration(shell: &Shell) -> Result {
    let tests = run_tests(shell, &INTEGRATION_TESTS, &ignored::include_slow(&shell.root)?);
    tools::page_packages(shell)?;
    let manual = ["--test-reporter=spec", "tests/project/docs/commands.test.js"];
    tests.and(run_timed(shell, shell.node("--test").args(manual)))
}

/// Runs only the integration tests of real nodes.
pub fn test_real_nodes(shell: &Shell) -> Result {
    run_tests(shell, &[OPTIMIZED, "--test", "real"], &ignored::include_slow(&shell.root)?)
}

/// Runs the libraries' unit tests and doctests.
pub fn test_libraries(shell: &Shell) -> Result {
    let unit_tests = run_tests(shell, &["--lib"], &ignored::include_slow(&shell.root)?);
    unit_tests.and(run(&mut cargo_test(shell, &["--doc"])))
}

/// Runs the tests that need another program, and lists those whose program is missing as skipped.
pub fn test_external(shell: &Shell) -> Result<Outcome> {
    // One test runs a sweep with GNU parallel.
    tools::find_or_install(shell, &["parallel"], || shell.find("parallel"));
    let mut runnable = Vec::new();
    let mut skipped = Vec::new();
    for IgnoredTest { name, reason } in ignored::tests(&shell.root)? {
        let Reason::Needs(program) = reason else { continue };
        if is_usable(shell, &program) {
            runnable.push(name);
        } else {
            skipped.push(Exception { status: "skipped".into(), test: format!("{name} (needs {program})") });
        }
    }
    if !runnable.is_empty() {
        let arguments = [vec!["--ignored".into()], runnable].concat();
        run_tests(shell, &INTEGRATION_TESTS, &arguments).and(run_tests(shell, &["--lib"], &arguments))?;
    }
    Ok(Outcome::PassedExcept(skipped))
}

fn is_usable(shell: &Shell, program: &str) -> bool {
    let output = |program, arguments: &[&str]| ask(shell.command(program).args(arguments)).unwrap_or_default();
    match program {
        // moreutils has another program of this name.
        "parallel" => output("parallel", &["--version"]).starts_with("GNU parallel"),
        // Without an idle node, the job would wait forever.
        "sbatch" => !output("sinfo", &["--noheader", "--states=idle", "--format=%n"]).is_empty(),
        // The interpreter follows this version. Windows and macOS ship a stub that only offers to install Python.
        "python3" => output("python3", &["--version"]).starts_with("Python 3.15."),
        program => shell.find(program).is_some(),
    }
}

/// Runs the contract and the system tests of the changed protocols, the changed tests, the TCP model's tests, the
/// snapshots of runs and listings, the golden digests, the source checks and the unit tests.
pub fn test_quick(shell: &Shell, changes: &Changes) -> Result {
    let names = Vec::from_iter(changes.protocols.iter().map(String::as_str)).join(",");
    let include_slow = ignored::include_slow(&shell.root)?;
    let mut engine = cargo_test(shell, &[OPTIMIZED, "--test", "engine", "--"]);
    engine.args(&include_slow);
    engine.args(["contract::", "tcp::", "stories::", "listings::snapshots::"]);
    engine.args(changes.protocols.iter().map(|name| format!("systems::{name}")));
    println!("Checking the contract of: {}", if names.is_empty() { "every protocol" } else { &names });
    let results = [
        run_timed(shell, engine.args(&changes.tests).env("PROTOCOLS", &names)),
        run_tests(shell, &[OPTIMIZED, "--test", "determinism", "--test", "tidy"], &include_slow),
        run_tests(shell, &["--lib"], &include_slow),
    ];
    results.into_iter().collect()
}

/// Runs the tests that `cargo xtask test` samples, with all of their seeds and rows.
pub fn test_sweeps(shell: &Shell) -> Result {
    let mut command = cargo_test(shell, &[OPTIMIZED, "--test", "engine", "--", "--include-ignored"]);
    command.args(include_str!("../../tests/engine/sampled.txt").lines());
    // Skip the open-ended tests, which `cargo xtask soak` runs.
    command.args(["--skip", "no_scenario_breaks_anything_or_takes_long", "--skip", "in_a_soak_test"]);
    run(command.envs([("EXHAUSTIVE", "1"), ("SEEDS", "150"), ("QUESTION_SEEDS", "60"), ("CLAIM_SEEDS", "1-4")]))
}

/// Runs the tests of `modules`, and has them rewrite the files that they would compare with.
pub fn rewrite_snapshots(shell: &Shell, modules: &[&str]) -> Result {
    let mut command = cargo_test(shell, &["--lib", "--test", "engine", "--"]);
    command.args(ignored::include_slow(&shell.root)?);
    command.args(modules.iter().map(|module| format!("{module}::")));
    run(command.env("REWRITE", "1"))
}

/// Builds `gossip-lab` and `gossip-node` in `target/optimized/`, as the slow tests do.
pub fn build_binaries(shell: &Shell) -> Result {
    run(cargo_test(shell, &INTEGRATION_TESTS).arg("--no-run"))
}
