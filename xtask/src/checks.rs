//! `cargo xtask test`: its steps, and which of them each form of the command runs.

use crate::changes::Changes;
use crate::ignored::{self, Reason};
use crate::lanes::{Check, Lane, Step, in_lanes};
use crate::page::{self, INDEX, SINGLE_FILE, WASM};
use crate::report::{Exception, Outcome, passed, report};
use crate::shell::{Result, Shell, run};
use crate::slowest::{self, run_timed};
use crate::{browsers, dev, documented, engine, lints, local_paths, native, release, tools, units};

/// The size limit of the one-file page, which includes the compressed engine.
const MAX_PAGE_BYTES: usize = 5_650_000;

/// Makes the Node and browser tests load the development engine instead of `pkg/`.
pub const DEV_ENGINE_ENV: &[(&str, &str)] = &[("DEV_ENGINE", dev::ENGINE)];

/// Makes the tests take all of their cases instead of a sample.
pub const EXHAUSTIVE_ENV: &[(&str, &str)] = &[("EXHAUSTIVE", "1")];

const STEPS: &[Step] = &[
    Step { name: "format", lane: Lane::Engine, check: lints::format, quick: Some(lints::format) },
    Step { name: "fast-rust", lane: Lane::Engine, check: |shell| passed(native::test_fast(shell)), quick: None },
    Step { name: "integration", lane: Lane::Engine, check: integration, quick: Some(native_quick) },
    Step { name: "libraries", lane: Lane::Engine, check: |shell| passed(native::test_libraries(shell)), quick: None },
    Step { name: "external", lane: Lane::Engine, check: native::test_external, quick: None },
    Step { name: "documented", lane: Lane::Engine, check: |shell| passed(documented::test(shell)), quick: None },
    // This comes before `lint`, which must wait for the Cargo lock that the native tests hold.
    Step { name: "lint-wasm", lane: Lane::Either, check: lints::clippy_wasm, quick: None },
    Step {
        name: "lint",
        lane: Lane::Either,
        check: lints::clippy,
        quick: Some(|shell| lints::clippy(&shell.incremental())),
    },
    Step { name: "rustdoc", lane: Lane::Either, check: lints::rustdoc, quick: None },
    Step { name: "build", lane: Lane::Page, check: build, quick: Some(build) },
    Step { name: "bundle", lane: Lane::Page, check: |shell| passed(page::bundle(shell)), quick: None },
    Step { name: "journeys", lane: Lane::Page, check: journeys, quick: None },
    Step { name: "size", lane: Lane::Page, check: size, quick: Some(size) },
    Step { name: "lint-js", lane: Lane::Page, check: lint_js, quick: Some(lint_js) },
    Step { name: "types", lane: Lane::Page, check: types, quick: Some(types) },
    Step { name: "fast-units", lane: Lane::Page, check: units::fast, quick: None },
    Step { name: "units", lane: Lane::Page, check: units::all, quick: Some(units::all) },
    Step { name: "package", lane: Lane::Page, check: |shell| release::run_step(shell, "package"), quick: None },
    Step { name: "npm", lane: Lane::Page, check: |shell| release::run_step(shell, "npm"), quick: None },
    Step { name: "browser", lane: Lane::Page, check: browser, quick: Some(browser_quick) },
    // All browsers share one lane, because WebKit has stalled and crashed beside Chromium on two cores.
    Step { name: "webkit", lane: Lane::Page, check: |shell| webkit(shell, &[]), quick: None },
    Step { name: "firefox", lane: Lane::Page, check: |shell| firefox(shell, &[]), quick: None },
];

/// The steps of plain `cargo xtask test`. `test rest` runs the others.
const SHORT: &[&str] = &["fast-rust", "bundle", "journeys", "fast-units"];

/// Names that stand for several steps.
const GROUPS: [(&str, &[&str]); 2] =
    [("native", &["integration", "libraries", "external"]), ("page", &["bundle", "journeys", "units"])];

/// Runs the steps that `names` select, and returns whether they passed. A failure doesn't stop the rest: one run shows
/// everything that is wrong.
pub fn test(shell: &Shell, names: &[&str]) -> Result<bool> {
    let phases = match names {
        [] => vec![select(SHORT)?],
        ["rest"] => vec![remaining_steps()],
        ["all"] => vec![select(SHORT)?, remaining_steps()],
        ["quick"] => {
            let (changes, is_engine_current) = (Changes::find(shell), page::is_engine_current(shell));
            let quick = |step| Some((step, quick_check(step, &changes, is_engine_current)?));
            vec![STEPS.iter().filter_map(quick).collect()]
        }
        _ if needs_build(shell, names) => vec![select(&[names, &["build"]].concat())?],
        _ => vec![select(names)?],
    };
    let mut records = Vec::new();
    for steps in phases {
        let has = |name| steps.iter().any(|(step, _)| step.name == name);
        // Install toolchain components first, because rustup must not change the toolchain while a lane compiles.
        // Errors are ignored here; the step that needs the component reports them.
        if has("build") || has("lint-wasm") || !engine::is_committed(&shell.root) {
            let _ = tools::rust_target(shell, tools::WASM_TARGET);
        }
        if has("format") || has("lint") || has("lint-wasm") {
            let _ = tools::component(shell, "rustfmt", "fmt").and(tools::component(shell, "clippy", "clippy"));
        }
        let needs_all_browsers = has("firefox") && has("webkit");
        records.extend(std::thread::scope(|scope| {
            if needs_all_browsers {
                // The downloads overlap with the compiling.
                scope.spawn(|| browsers::install_all(shell));
            }
            in_lanes(shell, steps)
        })?);
    }
    slowest::print();
    if names.is_empty() {
        print_left_out();
    }
    Ok(report(&records))
}

/// Returns whether a named step would otherwise see an outdated engine, or measure the larger page of `bundle`.
fn needs_build(shell: &Shell, names: &[&str]) -> bool {
    let reads_build = ["package", "browser", "webkit", "firefox"].iter().any(|name| names.contains(name));
    names.contains(&"size") || reads_build && !engine::is_built(&shell.root)
}

/// Says what plain `cargo xtask test` has not run.
fn print_left_out() {
    let rust_tests = slowest::slow_tests_ignored();
    let node_files = units::slow_files().count();
    println!(
        "
Left out: {rust_tests} slow Rust tests, {node_files} slow Node test files, the doctests, the manual's commands,
tests that need other programs, the linters, the release build, the packages and the other browser tests.
Run those with `cargo xtask test rest`, or everything with `cargo xtask test all`."
    );
}

/// Returns the steps of `test rest`. The fast Node files are not among them, because the short run has tested an engine
/// from the same sources. The journeys run again, as part of `browser`.
fn remaining_steps() -> Vec<(&'static Step, Check)> {
    let check = |step: &Step| if step.name == "units" { units::slow } else { step.check };
    let steps = STEPS.iter().filter(|step| !SHORT.contains(&step.name));
    steps.map(|step| (step, check(step))).collect()
}

/// Returns the steps with these names, or in these groups.
fn select(names: &[&str]) -> Result<Vec<(&'static Step, Check)>> {
    let known = Vec::from_iter(GROUPS.iter().map(|(name, _)| *name).chain(STEPS.iter().map(|step| step.name)));
    if let Some(name) = names.iter().find(|name| !known.contains(name)) {
        return Err(format!(
            "unknown step `{name}`; give one of all, rest, quick and real, or any of {}",
            known.join(", ")
        ));
    }
    let groups = GROUPS.iter().filter(|(group, _)| names.contains(group));
    let names = Vec::from_iter(groups.flat_map(|(_, steps)| *steps).chain(names).copied());
    // `build` bundles the page too.
    let is_selected = |name| names.contains(&name) && !(name == "bundle" && names.contains(&"build"));
    Ok(STEPS.iter().filter(|step| is_selected(step.name)).map(|step| (step, step.check)).collect())
}

/// Returns the check that `test quick` runs for `step`, if any. If `pkg/` is outdated, the checks use the development
/// engine instead, because a release build takes minutes.
fn quick_check(step: &Step, changes: &Changes, is_engine_current: bool) -> Option<Check> {
    let check = step.quick?;
    Some(match (step.lane, step.name) {
        (_, "units") if changes.manual && !changes.page => units::links,
        (Lane::Page, _) if !changes.page => |_| Ok(Outcome::Skipped("the page did not change")),
        (Lane::Engine | Lane::Either, _) if !changes.engine => |_| Ok(Outcome::Skipped("the engine did not change")),
        _ if is_engine_current => check,
        (_, "build") => |shell| passed(dev::build(shell)),
        (_, "size") => |_| Ok(Outcome::Skipped("the release engine is out of date")),
        (_, "units") => units::on_dev_engine,
        (_, "browser") => |shell| browser_tests(shell, &["dev-server"], DEV_ENGINE_ENV).map(Outcome::PassedExcept),
        _ => check,
    })
}

fn integration(shell: &Shell) -> Result<Outcome> {
    passed(native::test_integration(shell))
}

fn native_quick(shell: &Shell) -> Result<Outcome> {
    passed(native::test_quick(&shell.incremental(), &Changes::find(shell)))
}

/// Fuzzes the engine and then the Python interpreter, starting from a new seed. Each fuzz test runs for `minutes`, or
/// until its first failure.
pub fn soak(shell: &Shell, minutes: &str) -> Result {
    let minutes: f64 = minutes.parse().map_err(|_| format!("`{minutes}` is not a number of minutes"))?;
    let since_epoch = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
    let mut command = shell.command("cargo");
    let tests = ["--workspace", "--test", "engine", "--test", "mutants"];
    command.args(["test", "--profile", "soak"]).args(tests).args(["--", "--ignored", "--nocapture"]);
    let soak_tests = ignored::tests(&shell.root)?.into_iter().filter(|test| test.reason == Reason::Soak);
    command.args(soak_tests.map(|test| test.name));
    command.env("SOAK", minutes.to_string()).env("SEED", since_epoch.as_nanos().to_string());
    run(&mut command)
}

fn build(shell: &Shell) -> Result<Outcome> {
    passed(page::build(shell))
}

/// Checks the page's size, and that neither the page nor the engine contains a path of the builder's machine.
fn size(shell: &Shell) -> Result<Outcome> {
    for file in [WASM, SINGLE_FILE] {
        let bytes = tools::read(&shell.root.join(file))?;
        println!("{file}: {} bytes", bytes.len());
        if file == SINGLE_FILE && bytes.len() > MAX_PAGE_BYTES {
            return Err(format!("{file} is {} bytes; the limit is {MAX_PAGE_BYTES}", bytes.len()));
        }
        if let Some(folder) = local_paths::find(shell, &bytes)? {
            return Err(format!("{file} contains the local path {}", folder.display()));
        }
    }
    Ok(Outcome::Passed)
}

/// Lints and checks the format of every script and style sheet not listed in `biome.exempt.json`, then checks that
/// the vendored libraries match their pinned packages.
fn lint_js(shell: &Shell) -> Result<Outcome> {
    tools::page_packages(shell)?;
    run(shell.node("node_modules/@biomejs/biome/bin/biome").args(["ci", "--error-on-warnings"]))?;
    passed(run(shell.node("scripts/vendor.mjs").arg("--check")))
}

fn types(shell: &Shell) -> Result<Outcome> {
    tools::page_packages(shell)?;
    passed(run(&mut shell.node("node_modules/typescript/bin/tsc")))
}

/// Plays the four-node exercise in Chromium, and then one journey through each main part of the page.
fn journeys(shell: &Shell) -> Result<Outcome> {
    let env = [("ENGINE_DIR", engine::prepare(shell)?)];
    let exercise = browser_tests(shell, &["--grep", "@exercise"], &env)?;
    let others = browser_tests(shell, &["--grep", "@journey"], &env)?;
    Ok(Outcome::PassedExcept(exercise.into_iter().chain(others).collect()))
}

/// Runs the Chromium tests. Those that need `gossip-lab` or `gossip-node` come last, so the others run while these
/// compile.
fn browser(shell: &Shell) -> Result<Outcome> {
    let simulated = browser_tests(shell, &["--grep-invert", "@real"], &[]);
    let stopwatch = ["--test-reporter=spec", "tests/page/questions/stopwatch.test.js"];
    let real = native::build_binaries(shell)
        .and_then(|()| run_timed(shell, shell.node("--test").args(stopwatch)))
        .and_then(|()| browser_tests(shell, &["--grep", "@real", "--output", "test-results/real"], &[]));
    Ok(Outcome::PassedExcept(simulated?.into_iter().chain(real?).collect()))
}

/// Runs the browser tests that `test` samples or leaves out.
pub fn sampled_browser_tests(shell: &Shell) -> Result<Outcome> {
    browser_tests(shell, &["--grep", "@sampled|@exhaustive"], EXHAUSTIVE_ENV).map(Outcome::PassedExcept)
}

/// Checks that the page opens, both as ES modules and from disk.
fn browser_quick(shell: &Shell) -> Result<Outcome> {
    browser_tests(shell, &["opens"], &[]).map(Outcome::PassedExcept)
}

/// Runs the Playwright tests that match `filters`, and returns those that were skipped.
fn browser_tests(shell: &Shell, filters: &[&str], env: &[(&str, &str)]) -> Result<Vec<Exception>> {
    tools::page_packages(shell)?;
    let mut command = shell.node("node_modules/@playwright/test/cli.js");
    if let Some(chromium) = browsers::headless_chromium(shell)? {
        command.env("CHROMIUM", chromium);
    }
    command.envs(env.iter().copied());
    let file = shell.root.join("test-results/exceptions.tsv");
    run_timed(shell, command.arg("test").args(filters).env("TEST_EXCEPTIONS_FILE", &file))?;
    let text = std::fs::read_to_string(&file).map_err(tools::at(&file))?;
    let rows = text.lines().filter_map(|line| line.split_once('\t'));
    Ok(rows.map(|(status, test)| Exception { status: status.into(), test: test.into() }).collect())
}

/// Skips a step, or fails it if `REQUIRE_BROWSERS` is set.
fn missing_browser(reason: &'static str) -> Result<Outcome> {
    match std::env::var_os("REQUIRE_BROWSERS") {
        Some(_) => Err(reason.into()),
        None => Ok(Outcome::Skipped(reason)),
    }
}

/// Tests the page in Firefox, whose rules for local files differ from Chromium's. Uses a separate script, because
/// Playwright cannot drive a stock Firefox.
pub fn firefox(shell: &Shell, env: &[(&str, &str)]) -> Result<Outcome> {
    tools::page_packages(shell)?;
    let Some(firefox) = browsers::firefox(shell) else {
        return missing_browser("Firefox was not found; set FIREFOX to its path");
    };
    // Ubuntu's Firefox is a snap, which cannot read the system's temporary folder.
    let temp = shell.root.join("target/firefox-tmp");
    std::fs::create_dir_all(&temp).map_err(|problem| format!("{}: {problem}", temp.display()))?;
    let mut command = shell.node("tests/page/browser/firefox.mjs");
    command.env("TMPDIR", temp);
    passed(run(command.args([INDEX, SINGLE_FILE]).env("FIREFOX", firefox).envs(env.iter().copied())))
}

pub fn webkit(shell: &Shell, env: &[(&str, &str)]) -> Result<Outcome> {
    tools::page_packages(shell)?;
    if !browsers::has_webkit(shell) {
        return missing_browser("WebKitWebDriver or Xvfb was not found; on Debian: webkit2gtk-driver, xvfb");
    }
    let mut command = shell.node("--test-reporter=spec");
    passed(run_timed(shell, command.args(["tests/page/browser/webkit.mjs", SINGLE_FILE]).envs(env.iter().copied())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ci_runs_every_step_and_tests_the_page_on_a_new_engine() {
        let rest = Vec::from_iter(remaining_steps().iter().map(|(step, _)| step.name));
        assert!(STEPS.iter().all(|step| SHORT.contains(&step.name) || rest.contains(&step.name)));
        let after_build = Vec::from_iter(rest.into_iter().skip_while(|name| *name != "build"));
        assert!(after_build.contains(&"browser"));
        assert!(after_build.contains(&"units"));
    }

    #[test]
    fn names_select_steps_and_groups() {
        let selected = |names| select(names).map(|steps| Vec::from_iter(steps.iter().map(|(step, _)| step.name)));
        assert_eq!(selected(&["size", "native"]).unwrap(), ["integration", "libraries", "external", "size"]);
        assert_eq!(selected(&["page", "build"]).unwrap(), ["build", "journeys", "units"]);
        assert!(selected(&["unit"]).unwrap_err().starts_with("unknown step `unit`"));
    }
}
