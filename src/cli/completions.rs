//! `gossip-lab completions`: a completion script for a shell.

use super::Failure;
use super::args::Cli;
use crate::registry::Registry;
use clap::Args;
use clap_complete::Shell;
use std::io::Write;
use std::path::PathBuf;

pub const EXAMPLES: &str = "\
Add the line for your shell to its startup file:
  eval \"$(gossip-lab completions bash)\"
  eval \"$(gossip-lab completions zsh)\"
  gossip-lab completions fish | source
  gossip-lab completions powershell | Out-String | Invoke-Expression";

#[derive(Args)]
pub struct Completions {
    /// The shell to print the script for
    #[arg(ignore_case = true)]
    shell: Shell,
}

/// Prints the script for the name that this program was started with.
pub fn completions(registry: &Registry, args: &Completions, out: &mut impl Write) -> Result<(), Failure> {
    let program = PathBuf::from(std::env::args_os().next().unwrap_or_default());
    let name = program.file_stem().and_then(|name| name.to_str()).unwrap_or("gossip-lab");
    // The generator panics if it cannot write.
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut Cli::command_for(registry), name, &mut script);
    Ok(out.write_all(&script)?)
}
