//! `gossip-lab find-failure`: searches for a short scenario that breaks a promise.

use super::console::{self, ProgramError};
use super::output::{diagnostic, note, write_json};
use super::report::digest;
use super::world::World;
use super::{Failure, progress};
use crate::knob::Problem;
use crate::lab::failure::{self, Counterexample, FailureScan, FaultKind, Promise, Search, Searcher, Violation};
use crate::protocol::{Limit, Limits};
use crate::registry::{Registry, SetupError};
use crate::settings::Setup;
use crate::sim::query::Until;
use crate::sim::scenario;
use crate::text::counted;
use crate::time::Instant;
use clap::{Args, value_parser};
use serde::Serialize;
use std::io::Write;
use std::{panic, thread};

/// The number of schedules that one thread tries before the results are compared.
const BATCH: u32 = 25;

pub const EXAMPLES: &str = "\
The search uses the scenario's protocol, settings and size (at most 8 nodes), but replaces its commands.
It prints a scenario for `replay`. Exit status: 0 if no run fails, 1 if one does or a program crashes,
2 for invalid input.

Examples:
  gossip-lab find-failure --protocol swim --nodes 6 --faults pause
  gossip-lab find-failure --protocol cassandra --nodes 5 --faults clock > lost-write.gossip
  gossip-lab find-failure --scenario lesson.gossip --promise delivery --runs 5000 --json";

#[derive(Args)]
pub struct FindFailure {
    #[command(flatten)]
    pub world: World,
    /// The promise to break: fresh-reads, no-false-death or delivery [default: the first that the protocol has]
    #[arg(long, value_name = "NAME")]
    promise: Option<String>,
    /// The kinds of fault to try, from crash (kill), partition, loss, pause (freeze) and clock [default: all but clock]
    #[arg(long, value_name = "KIND,...", value_delimiter = ',')]
    faults: Vec<String>,
    /// Number of schedules to try
    #[arg(long, value_name = "R", default_value_t = 1_000, value_parser = value_parser!(u32).range(1..=1_000_000))]
    runs: u32,
    /// Number of threads, which does not change the result [default: one per core]
    #[arg(long, value_name = "C", value_parser = value_parser!(u16).range(1..=1024))]
    cores: Option<u16>,
    /// Prints JSON
    #[arg(long)]
    json: bool,
}

#[derive(Serialize)]
struct Report<'a> {
    /// The cluster that was searched.
    setup: &'a Setup,
    #[serde(flatten)]
    search: &'a Search,
    /// The number of schedules that were tried.
    schedules: u32,
    failure: Option<&'a Counterexample>,
    scenario: Option<&'a str>,
    /// False if no read succeeded after an acknowledged write, so that none could be stale.
    is_tested: bool,
    /// The limits of the simulator that have changed the failing run, or else any run.
    limits: &'a [Limit],
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<&'a ProgramError>,
}

/// Runs `gossip-lab find-failure`. If it finds a failing scenario, it prints that and returns an error.
pub fn find_failure(registry: &Registry, args: &FindFailure, out: &mut impl Write) -> Result<(), Failure> {
    let given = args.world.setup_as_given(registry)?;
    let plan = registry.plan_search(&given)?;
    let faults = args.faults.iter().map(|name| name.parse()).collect::<Result<Vec<FaultKind>, _>>()?;
    let faults = if faults.is_empty() { FaultKind::DEFAULT } else { &faults[..] };
    let promise = plan.promise(args.promise.as_deref()).map_err(|problem| explained(problem, args))?;
    let search = Search::new(promise, faults);
    let setup = &plan.setup;
    if setup.nodes != given.nodes {
        note(format!("Searching a cluster of {} nodes instead of {}.", setup.nodes, given.nodes));
    }
    if !given.commands.is_empty() {
        note("The search keeps the settings that the scenario ends with, and replaces its commands.");
    }
    let FailureScan { failing, limits } = scan(registry, setup, &search, args)?;
    let mut found = match failing {
        Some(failing) => registry.find_failure(setup, &search, failing.number..failing.number + 1)?,
        None => None,
    };
    let confirmed = found.as_ref().filter(|found| !found.schedule.is_rare);
    let schedules = confirmed.map_or(args.runs, |found| found.schedule.number + 1);
    let searcher = registry.searcher(setup, &search)?;
    let crash = if setup.protocol == "program" { find_crash(&searcher, schedules, found.as_ref())? } else { None };
    // Discard the violation if the program crashed, because the crash may have caused it.
    found.take_if(|_| crash.is_some());
    let scenario = match &crash {
        Some(Crash { setup, end, .. }) => Some(saved_at(registry, setup, *end, "# The program crashes in this run.")?),
        None => found.as_ref().map(|found| scenario_of(registry, promise, found)).transpose()?,
    };
    let report = Report {
        setup,
        search: &search,
        schedules,
        failure: found.as_ref(),
        scenario: scenario.as_deref(),
        is_tested: found.is_some() || promise != Promise::FreshReads || has_read_after_write(&searcher, schedules)?,
        limits: found.as_ref().map_or(&limits, |found| &found.limits),
        error: crash.as_ref().map(|crash| &crash.error),
    };
    if args.json {
        write_json(&report, out)?;
    } else {
        out.write_all(report.scenario.unwrap_or_default().as_bytes())?;
    }
    super::limits::note_each(report.limits.iter().copied());
    diagnostic(summary(&report));
    if scenario.is_some() { Err(Failure::Failed) } else { Ok(()) }
}

/// Appends to `problem` an explanation of why the protocol lacks the requested promise.
fn explained(problem: Problem, args: &FindFailure) -> Problem {
    let reason = match args.promise.as_deref() {
        Some("fresh-reads") => " Only stores that acknowledge writes promise fresh reads.",
        Some("no-false-death") => " Only a failure detector declares nodes dead.",
        Some("delivery") => {
            " Only protocols that are meant to get an update to every node promise delivery. Redis, for example, \
             gossips about nodes and slots, and sends a published message only once."
        }
        _ => "",
    };
    Problem { message: problem.message + reason, ..problem }
}

fn summary(report: &Report<'_>) -> String {
    let Search { promise, faults, .. } = report.search;
    let tried = format!("{} (faults: {})", counted(report.schedules as usize, "schedule"), failure::list(faults));
    let meaning = match promise {
        Promise::FreshReads => "No read missed an acknowledged write",
        Promise::NoFalseDeath => "No node was declared dead without having crashed",
        Promise::Delivery => "Every live node got the update",
    };
    match (report.error, report.failure) {
        (Some(error), _) => format!("error: {error}"),
        (_, Some(found)) => format!("Found a violation of {promise} in {tried}:\n{}.", in_words(*promise, found)),
        _ if report.is_tested => format!("No violation of {promise} in {tried}.\n{meaning}. That is not a proof."),
        _ => format!("There was nothing to test in {tried}:\nno read succeeded after an acknowledged write."),
    }
}

/// A run in which a program has crashed by `end`.
struct Crash {
    setup: Setup,
    end: Instant,
    error: ProgramError,
}

/// Repeats the schedules that were tried, and then the shrunk one, until the program crashes.
fn find_crash(searcher: &Searcher, schedules: u32, found: Option<&Counterexample>) -> Result<Option<Crash>, Failure> {
    progress::count(schedules.into(), "schedules checked for errors");
    let tried = (0..schedules).map(|number| searcher.play(number).map(|(setup, run)| (setup, run.now())));
    for run in tried.chain(found.map(|found| Ok((found.setup.clone(), Instant::from_micros(found.violation.at))))) {
        let (setup, end) = run?;
        if let Some(error) = console::find_error(&setup, Until::Time(end))? {
            return Ok(Some(Crash { setup, end, error }));
        }
        progress::advance(1);
    }
    Ok(None)
}

/// Returns whether any schedule has a successful read that began after a write was acknowledged.
fn has_read_after_write(searcher: &Searcher, schedules: u32) -> Result<bool, Problem> {
    for number in 0..schedules {
        let (_, run) = searcher.play(number)?;
        let log = run.requests();
        let mut answered = log.requests().iter().filter_map(|request| Some((request, request.answer?.0)));
        let first_ack = answered.clone().filter(|(request, _)| request.written.is_some()).map(|(_, at)| at).min();
        if first_ack.is_some_and(|at| answered.any(|(request, _)| request.written.is_none() && request.began >= at)) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Scans the schedules in parallel, one batch per thread at a time, and reads the results in order.
fn scan(registry: &Registry, setup: &Setup, search: &Search, args: &FindFailure) -> Result<FailureScan, SetupError> {
    let cores = args.cores.map_or_else(|| thread::available_parallelism().map_or(1, usize::from), usize::from);
    let starts = Vec::from_iter((0..args.runs).step_by(BATCH as usize));
    let (mut rare, mut limits) = (None, Limits::default());
    progress::count(args.runs.into(), "schedules");
    for starts in starts.chunks(cores) {
        let results: Vec<_> = thread::scope(|scope| {
            let spawn = |&start: &u32| {
                let work = move || registry.scan_schedules(setup, search, start..args.runs.min(start + BATCH));
                (thread::Builder::new().spawn_scoped(scope, work), work)
            };
            let threads: Vec<_> = starts.iter().map(spawn).collect();
            let results = threads.into_iter().map(|(thread, work)| match thread {
                Ok(thread) => thread.join().unwrap_or_else(|cause| panic::resume_unwind(cause)),
                // If the thread could not be spawned, do its work on the current thread.
                Err(_) => work(),
            });
            results.collect()
        });
        for result in results {
            progress::advance(BATCH.into());
            let scan = result?;
            scan.limits.iter().for_each(|limit| limits.insert(*limit));
            match scan.failing {
                Some(failing) if !failing.is_rare => return Ok(scan),
                failing => rare = rare.or(failing),
            }
        }
    }
    Ok(FailureScan { failing: rare, limits: limits.iter().collect() })
}

/// Returns the scenario, saved at the violation so that `replay` stops there.
fn scenario_of(registry: &Registry, promise: Promise, found: &Counterexample) -> Result<String, SetupError> {
    let at = Instant::from_micros(found.violation.at);
    let seeds = match found.schedule.is_rare {
        true => "The failure depends on the seed.".into(),
        false => format!("It fails under {} consecutive seeds.", failure::CONFIRMING_SEEDS),
    };
    saved_at(registry, &found.setup, at, &format!("# At {at}, {}.\n# {seeds}", in_words(promise, found)))
}

fn saved_at(registry: &Registry, setup: &Setup, at: Instant, comments: &str) -> Result<String, SetupError> {
    let mut run = registry.begin(setup)?;
    run.seek(at);
    Ok(format!(
        "{}{comments}\n# stands at {} us, digest {}\n",
        scenario::write(setup),
        at.micros(),
        digest(run.digest())
    ))
}

fn in_words(promise: Promise, found: &Counterexample) -> String {
    let Violation { nodes, accuser, missed_write, is_timeout, .. } = &found.violation;
    let nodes = format!("{} {}", if nodes.len() == 1 { "node" } else { "nodes" }, failure::list(nodes));
    match (promise, accuser, missed_write) {
        (_, _, Some(write)) => {
            format!("the read through {nodes} misses the acknowledged write “{}”", found.setup.commands[*write])
        }
        (_, Some(accuser), _) => format!("node {accuser} declares {nodes} dead, although it never crashed"),
        (Promise::NoFalseDeath, ..) => format!("{nodes} is declared dead, although it never crashed"),
        _ if *is_timeout => format!("the update has still not reached {nodes}"),
        _ => format!("no node passes the update on anymore, and it never reached {nodes}"),
    }
}
