//! `gossip-lab grade`: tests one program or a whole class.

mod output;
mod search;

use crate::cli::input::{MAX_SOURCE_BYTES, printable, read};
use crate::cli::output::{diagnostic, note, write_json};
use crate::cli::{Failure, progress};
use crate::grade::{self, Assignment, TestResult, challenges};
use crate::knob::Problem;
use crate::registry::Problems;
use clap::builder::{PossibleValue, TypedValueParser};
use clap::{Args, value_parser};
use serde::Serialize;
use std::ffi::OsStr;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// The maximum number of tests that run at once. Each has its own budgets, so this bounds the memory of the process.
const MAX_THREADS: usize = 4;

#[derive(Args)]
pub struct Grade {
    /// Python programs, or folders to search for .py files; - reads a program from standard input
    #[arg(value_name = "FILE", required_unless_present = "rules")]
    pub files: Vec<PathBuf>,
    /// The path of a challenge file, or a built-in challenge
    #[arg(long, value_name = "NAME|FILE", default_value = challenges::ALL[0].name, value_parser = NameOrFile)]
    challenge: PathBuf,
    /// Runs per test
    #[arg(long, value_name = "R", default_value_t = 20, value_parser = value_parser!(u32).range(1..=10_000))]
    runs: u32,
    /// Determines the faults, which are the same for every program [default: the challenge file's seed, or 7]
    #[arg(long, value_name = "S")]
    seed: Option<u32>,
    /// Prints JSON: an object for one file, an array for several files or a folder
    #[arg(long, group = "format")]
    json: bool,
    /// Prints CSV, one row per submission
    #[arg(long, group = "format")]
    csv: bool,
    /// Prints Gradescope's results.json for one program
    #[arg(long, group = "format")]
    gradescope: bool,
    /// Prints the task with each test's deadlines, faults and budgets, instead of grading
    #[arg(long, conflicts_with_all = ["files", "csv", "gradescope"])]
    rules: bool,
}

/// Accepts any path, and lists the built-in challenges in the help.
#[derive(Clone)]
struct NameOrFile;

impl TypedValueParser for NameOrFile {
    type Value = PathBuf;

    fn parse_ref(&self, _: &clap::Command, _: Option<&clap::Arg>, value: &OsStr) -> Result<PathBuf, clap::Error> {
        Ok(value.into())
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        Some(Box::new(challenges::ALL.iter().map(|challenge| PossibleValue::new(challenge.name))))
    }
}

/// The grading result of one program.
#[derive(Serialize)]
struct Submission<'a> {
    file: String,
    challenge: &'a str,
    passed: bool,
    score: u32,
    max_score: u32,
    /// Why the program cannot run at all.
    problem: Option<String>,
    rows: Vec<TestResult>,
}

pub fn grade(args: &Grade, out: &mut impl Write) -> Result<(), Failure> {
    let assignment = load_challenge(&args.challenge).map_err(|problem| vec![problem])?;
    match args {
        Grade { rules: true, json: true, .. } => return write_json(&assignment.describe(), out),
        Grade { rules: true, .. } => return Ok(output::rules(&assignment.describe(), out)?),
        _ => {}
    }
    let files = match search::submissions(&args.files, args.gradescope) {
        Ok(files) => files,
        Err(message) => {
            if args.gradescope {
                output::gradescope_error(&message, out)?;
            }
            return Err(vec![Problem::new("program", message)].into());
        }
    };
    let is_class = args.files.len() > 1 || files.iter().map(|file| &file.path).ne(&args.files);
    let mut submissions = Vec::new();
    progress::count((files.len() * assignment.tests.len()) as u64, "tests");
    for file in &files {
        let program = file.read();
        if let (Err(message), false) = (&program, is_class || args.csv || args.gradescope) {
            return Err(vec![Problem::new("program", message)].into());
        }
        let submission = grade_program(&file.path, program, &assignment, args);
        if !(args.json || args.csv || args.gradescope) {
            output::text(&submission, is_class, out)?;
        }
        submissions.push(submission);
    }
    let passed = submissions.iter().filter(|submission| submission.passed).count();
    match args {
        Grade { csv: true, .. } => output::csv(&assignment, &submissions, out)?,
        Grade { gradescope: true, .. } => output::gradescope(&submissions[0], out)?,
        Grade { json: true, .. } if is_class => write_json(&submissions, out)?,
        Grade { json: true, .. } => write_json(&submissions[0], out)?,
        _ if is_class => writeln!(out, "{passed} of {} programs passed.", files.len())?,
        _ => {}
    }
    out.flush()?;
    if passed < files.len() && !(is_class || args.json || args.csv || args.gradescope) {
        note(format!("`gossip-lab grade --challenge {} --rules` lists the rules.", printable(&args.challenge)));
    }
    if passed == files.len() { Ok(()) } else { Err(Failure::Failed) }
}

fn load_challenge(path: &Path) -> Result<Assignment, Problem> {
    match grade::find(&printable(path)) {
        Ok(challenge) => Ok(challenge.into()),
        Err(unknown) if !path.exists() && path.extension().is_none() => Err(unknown),
        Err(_) => {
            let file = read(path, MAX_SOURCE_BYTES).map_err(|message| Problem::new("challenge", message))?;
            let name = printable(path);
            let assignment = Assignment::parse(&file).map_err(|problem| Problem::new(&name, problem.message))?;
            assignment.warnings().iter().for_each(|warning| diagnostic(format!("warning: {name}: {warning}")));
            Ok(assignment)
        }
    }
}

fn grade_program<'a>(
    file: &Path,
    program: Result<String, String>,
    assignment: &'a Assignment,
    args: &Grade,
) -> Submission<'a> {
    let join = |problems: Problems| problems.into_iter().map(|problem| problem.message).collect::<Vec<_>>().join(" ");
    let program = program.inspect_err(|_| progress::advance(assignment.tests.len() as u64));
    let (rows, problem) = match program.and_then(|program| run_tests(&program, assignment, args).map_err(join)) {
        Ok(rows) => (rows, None),
        Err(problem) => (assignment.tests.iter().map(|test| test.skipped(args.runs)).collect(), Some(problem)),
    };
    Submission {
        file: printable(file),
        challenge: &assignment.name,
        passed: rows.iter().all(|row| row.passed == row.of),
        score: rows.iter().map(|row| row.score).sum(),
        max_score: rows.iter().map(|row| row.max_score).sum(),
        problem,
        rows,
    }
}

fn run_tests(program: &str, assignment: &Assignment, args: &Grade) -> Result<Vec<TestResult>, Problems> {
    // Reverse the list so that the largest tests, which come last, start first.
    let jobs: Vec<_> = assignment.tests.iter().rev().map(|test| (test, OnceLock::new())).collect();
    let next = AtomicUsize::new(0);
    let work = || {
        while let Some((test, result)) = jobs.get(next.fetch_add(1, Ordering::Relaxed)) {
            result.get_or_init(|| test.grade(program, args.runs, args.seed));
            progress::advance(1);
        }
    };
    thread::scope(|scope| {
        for _ in 1..thread::available_parallelism().map_or(1, usize::from).min(MAX_THREADS) {
            // If a thread cannot be spawned, the others do its share of the work.
            let _ = thread::Builder::new().spawn_scoped(scope, work);
        }
        work();
    });
    jobs.into_iter().rev().map(|(_, result)| result.into_inner().expect("every test has run")).collect()
}
