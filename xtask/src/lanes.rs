//! Runs the steps of `cargo xtask test` in two lanes, to keep two cores busy.

use crate::progress;
use crate::report::{Outcome, Record};
use crate::shell::{Result, Shell};
use std::fs::File;
use std::path::Path;
use std::sync::{Mutex, OnceLock};

pub type Check = fn(&Shell) -> Result<Outcome>;

pub struct Step {
    pub name: &'static str,
    pub lane: Lane,
    pub check: Check,
    /// The check that `test quick` runs instead, or `None` if it omits this step.
    pub quick: Option<Check>,
}

/// The thread on which a step runs. The engine's and the page's steps overlap well, because compilers use all available
/// cores, whereas browser tests mostly wait.
#[derive(Clone, Copy, PartialEq)]
pub enum Lane {
    Engine,
    /// Steps that use the built page. They do not run if the build failed, so that they cannot pass on an older build.
    Page,
    /// Steps that run on whichever of the two threads is free first.
    Either,
}

impl Step {
    fn makes_page(&self) -> bool {
        matches!(self.name, "build" | "bundle")
    }
}

/// Runs `steps`. If there are both engine and page steps, the engine's run in the background. A lane that finishes
/// takes over the steps that either lane can run.
pub fn in_lanes(shell: &Shell, steps: Vec<(&Step, Check)>) -> Result<Vec<Record>> {
    let of = |lanes: &[Lane]| Vec::from_iter(steps.iter().copied().filter(|(step, _)| lanes.contains(&step.lane)));
    let (engine, page) = (of(&[Lane::Engine]), of(&[Lane::Page]));
    let built = OnceLock::new();
    let shown = |(step, check): (&Step, Check)| after_build(step, &built, || in_view(shell, step, check));
    if page.is_empty() || of(&[Lane::Engine, Lane::Either]).is_empty() {
        return Ok(steps.into_iter().map(shown).collect());
    }
    let either = Mutex::new(of(&[Lane::Either]).into_iter());
    let take = || either.lock().expect("no holder panics").next();
    let hidden = |(step, check): (&Step, Check)| aside(shell, step, check);
    let records = std::thread::scope(|scope| {
        let beside = scope.spawn(|| Vec::from_iter(engine.into_iter().chain(std::iter::from_fn(take)).map(hidden)));
        let in_front = Vec::from_iter(page.into_iter().chain(std::iter::from_fn(take)).map(shown));
        beside.join().map(|records| [records, in_front].into_iter().flatten().collect())
    });
    records.map_err(|_| "a step panicked".into())
}

/// Runs a step, unless it needs the page and `built` says that the build failed.
fn after_build(step: &Step, built: &OnceLock<bool>, run: impl FnOnce() -> Record) -> Record {
    let needs_page = step.lane == Lane::Page && !step.makes_page();
    if needs_page && built.get() == Some(&false) {
        return Record { name: step.name, seconds: 0.0, result: Err("not run, because the build failed".into()) };
    }
    let record = run();
    if step.makes_page() {
        built.get_or_init(|| record.result.is_ok());
    }
    record
}

/// Runs a step and shows its output live.
fn in_view(shell: &Shell, step: &Step, check: Check) -> Record {
    progress::in_foreground(step.name, || Record::of(step.name, || check(shell)))
}

/// Runs a step with its output in a log file, and prints the log only if the step fails.
fn aside(shell: &Shell, step: &Step, check: Check) -> Record {
    let path = shell.root.join(format!("target/{}.log", step.name));
    let (seconds, result) = match File::create(&path) {
        Ok(log) => {
            let record = Record::of(step.name, || with_progress(step, &path, || check(&shell.aside(log))));
            (record.seconds, record.result)
        }
        Err(problem) => (0.0, Err(format!("{}: {problem}", path.display()))),
    };
    match &result {
        Ok(_) => println!("\n==> {} (in the background) passed in {seconds:.1} s", step.name),
        Err(_) => {
            println!(
                "\n==> {} (in the background) failed:\n{}",
                step.name,
                std::fs::read_to_string(&path).unwrap_or_default()
            )
        }
    }
    Record { name: step.name, seconds, result }
}

/// Prints the last line of a background step's log at intervals, until `work` returns.
fn with_progress<T>(step: &Step, log: &Path, work: impl FnOnce() -> T) -> T {
    let describe = |seconds| {
        let text = std::fs::read_to_string(log).unwrap_or_default();
        let line = text.trim_end().lines().next_back().unwrap_or("starting").trim();
        format!("{} (in the background, {seconds} s): {line:.100}", step.name)
    };
    progress::while_reporting(describe, work)
}
