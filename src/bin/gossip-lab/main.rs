//! The `gossip-lab` binary: the command line with the built-in protocols.

use gossip_workshop::cli;
use gossip_workshop::registry::Registry;
use std::process::ExitCode;

fn main() -> ExitCode {
    cli::main(&Registry::builtin())
}
