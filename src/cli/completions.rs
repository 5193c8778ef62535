//! `gossip-lab completions`: a completion script for a shell.

use super::Failure;
use super::args::Cli;
use super::list::TOPICS;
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

/// Prints the completion script, using the name under which this program was started.
pub fn completions(registry: &Registry, args: &Completions, out: &mut impl Write) -> Result<(), Failure> {
    let program = PathBuf::from(std::env::args_os().next().unwrap_or_default());
    let name = program.file_stem().and_then(|name| name.to_str()).unwrap_or("gossip-lab");
    let subjects: Vec<_> = registry.entries().iter().map(|entry| entry.info.name).chain(TOPICS).collect();
    let mut cli = Cli::command_for(registry)
        .mut_subcommand("list", |list| list.mut_arg("subject", |subject| subject.value_parser(subjects)));
    // For a name with a hyphen, the Bash script of clap_complete 4.6 completes nothing after the subcommand.
    let stand_in = if args.shell == Shell::Bash { name.replace('-', "_") } else { name.into() };
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut cli, &stand_in, &mut script);
    let script = String::from_utf8_lossy(&script).replace(&format!(" {stand_in}\n"), &format!(" {name}\n"));
    Ok(out.write_all(script.as_bytes())?)
}
