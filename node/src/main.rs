//! Runs the simulator's protocols as real processes: the same state machines, on real sockets and clocks.

/// Like `println!`, but does not panic if standard output is closed, as in `gossip-node class | head`.
macro_rules! say {
    ($($line:tt)*) => {{
        use std::io::Write;
        let _ = writeln!(std::io::stdout(), $($line)*);
    }};
}

mod address_book;
mod args;
mod class;
mod clock;
mod header;
mod http;
mod page;
mod process;
mod protocols;
mod routes;
mod startup;
mod up;

use args::{Cli, Task};
use clap::Parser;
use std::process::ExitCode;

fn main() -> ExitCode {
    let done = match Cli::try_parse() {
        Ok(Cli { task: Some(Task::Up(args)), .. }) => up::up(&args),
        Ok(Cli { task: Some(Task::Class(args)), .. }) => class::run(&args),
        Ok(Cli { task: None, node }) => process::run(&node),
        // Return usage errors, so that they are printed below with control characters escaped. clap would echo those
        // unchanged.
        Err(error) if error.use_stderr() => Err(error.to_string().trim_end().into()),
        Err(help) => help.exit(),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(sentence) => {
            eprintln!("{}", gossip_workshop::text::escape_controls(&sentence));
            ExitCode::from(2)
        }
    }
}
