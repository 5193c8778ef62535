//! The `gossip-lab` command line. Call [`main`] from your own binary to run it with your own protocols.

mod advise;
mod answer;
mod args;
mod comparison;
mod completions;
mod console;
mod find_failure;
mod grade;
mod hints;
mod input;
mod limits;
mod list;
mod named_nodes;
mod output;
mod preset;
mod progress;
mod reasons;
mod relevant;
mod replay;
mod replies;
mod report;
mod run;
mod runs_csv;
mod saved;
mod shorthand;
mod source;
mod statistics;
mod story;
mod summarise;
mod sweep;
mod sweep_answers;
mod sweep_measures;
mod table;
mod time_series;
mod topology;
mod what_if;
mod wildcards;
mod world;
mod zeros;

use crate::knob::Problem;
use crate::registry::{Registry, SetupError};
use args::{Cli, Task};
use output::{Escaped, Stdout, diagnostic};
use std::io::{self, ErrorKind, Write};
use std::process::ExitCode;

/// Why a subcommand did not succeed.
enum Failure {
    /// The input is invalid.
    InvalidInput(Vec<Problem>),
    /// The output could not be written.
    Output(io::Error),
    /// The output is complete, and reports that a program failed or a promise was broken.
    Failed,
}

impl From<Vec<Problem>> for Failure {
    fn from(problems: Vec<Problem>) -> Self {
        Self::InvalidInput(problems)
    }
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Output(error)
    }
}

impl From<Problem> for Failure {
    fn from(problem: Problem) -> Self {
        Self::InvalidInput(vec![problem])
    }
}

impl From<csv::Error> for Failure {
    fn from(error: csv::Error) -> Self {
        Self::Output(output::csv_error(error))
    }
}

impl From<SetupError> for Failure {
    fn from(error: SetupError) -> Self {
        Self::InvalidInput(error.problems)
    }
}

/// Runs the command line on the arguments of the process, with the protocols of `registry`.
///
/// The first protocol is the default. `advise` and `grade` always use the built-in models. Returns 0 on success, 1 if a
/// program failed, a failure was found or the output could not be written, and 2 for invalid input. `--help`,
/// `--version` and usage errors exit the process.
pub fn main(registry: &Registry) -> ExitCode {
    let task = Cli::parse_for(registry).task;
    // A log can be very long, so `replay` stops on a closed pipe. Other tasks finish, to get their exit status right.
    let mut out = Escaped::new(Stdout { ignores_closed_pipe: !matches!(task, Task::Replay(_)) });
    let done = progress::during(|| match task {
        Task::List(list) => list::list(registry, &list, &mut out),
        Task::Run(run) => run::run(registry, &run, &mut out),
        Task::Sweep(sweep) => sweep::sweep(registry, &sweep, &mut out),
        Task::WhatIf(args) => what_if::what_if(registry, &args, &mut out),
        Task::FindFailure(args) => find_failure::find_failure(registry, &args, &mut out),
        Task::Summarise(summarise) => summarise::summarise(registry, &summarise, &mut out),
        Task::Replay(replay) => replay::replay(registry, &replay, &mut out),
        Task::Grade(grade) => grade::grade(&grade, &mut out),
        Task::Advise(advise) => advise::advise(&advise, &mut out),
        Task::Completions(args) => completions::completions(registry, &args, &mut out),
    });
    match done.and_then(|()| Ok(out.flush()?)) {
        Ok(()) => ExitCode::SUCCESS,
        // The reader closed the pipe early, as in `gossip-lab replay FILE | head`.
        Err(Failure::Output(error)) if error.kind() == ErrorKind::BrokenPipe => ExitCode::SUCCESS,
        Err(Failure::Output(error)) => {
            diagnostic(format!("error: cannot write the output: {error}"));
            ExitCode::FAILURE
        }
        Err(Failure::Failed) => ExitCode::FAILURE,
        Err(Failure::InvalidInput(problems)) => {
            for problem in &problems {
                diagnostic(format!("error: {}: {}", problem.field, hints::explained(&problem.message)));
            }
            ExitCode::from(2)
        }
    }
}
