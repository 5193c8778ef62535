//! The project's own commands: `cargo xtask demo` shows the workshop, `cargo xtask test` tests everything. Both get
//! what the machine lacks, and both work in a fresh clone.

mod browsers;
mod checks;
mod page;
mod receipts;
mod shell;
mod tools;

use shell::{Result, Shell};
use std::process::ExitCode;

const USAGE: &str = "\
usage: cargo xtask <command>
  demo            build the page and open it
  build           build the page: pkg/ and www/dist/
  serve [port]    build the page and serve it to this machine, port 8137 unless told
  renew           build the page and put it into the repository, where it opens without tools
  test quick      what tells most in little time, before each commit
  test [step...]  everything, or only the named steps
  soak [minutes]  random scenarios and storms of faults, ten minutes unless told; each time others
  receipts        puts real clusters of Serf and Redis beside simulated ones";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match dispatch(&words) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(problem) => {
            eprintln!("\nerror: {problem}");
            ExitCode::FAILURE
        }
    }
}

/// Whether all went well; what is false has already been reported.
fn dispatch(words: &[&str]) -> Result<bool> {
    let shell = Shell::new(tools::private_folders)?;
    match words {
        ["demo"] => page::demo(&shell)?,
        ["build"] => page::build(&shell)?,
        ["serve"] => page::serve(&shell, "8137")?,
        ["serve", port] => page::serve(&shell, port)?,
        ["renew"] => page::renew(&shell)?,
        ["test", steps @ ..] => return checks::test(&shell, steps),
        ["receipts"] => receipts::receipts(&shell)?,
        ["soak"] => checks::soak(&shell, "10")?,
        ["soak", minutes] => checks::soak(&shell, minutes)?,
        [] => println!("{USAGE}"),
        _ => return Err(format!("no such command\n{USAGE}")),
    }
    Ok(true)
}
