//! Warns of a command that is valid, but may not mean what its author intended.

use super::{Command, first_selection};
use crate::settings::Setup;
use std::collections::BTreeSet;

/// Returns a warning if a command's nodes end in what could be a negative argument, as in `read 1 -5`. That stays a
/// range, because saved runs must replay.
pub(crate) fn range_warning(command: &str) -> Option<String> {
    let (name, arguments) = command.trim().split_once(char::is_whitespace)?;
    // Splitting off a long list of nodes is slow, so rule out most commands first.
    arguments.split_whitespace().find(|word| word.starts_with('-'))?;
    let arguments = arguments.trim_start();
    let (_, rest) = first_selection(arguments)?;
    let nodes = arguments.strip_suffix(rest)?.trim_end();
    let (start, value) = nodes.rsplit_once(char::is_whitespace)?;
    if !value.starts_with('-') || value == "-" {
        return None;
    }
    let range = format!("{}{value}", start.trim_end());
    let warning =
        format!("“{name} {nodes}” applies to nodes {range}: “{value}” is read as part of a range, not as a value.");
    match Command::parse(command.trim()).ok()? {
        Command::Inject(..) => Some(format!("{warning} To inject it, put it in quotes.")),
        Command::Own(_) => Some(warning),
        // No other command has an optional value after its nodes.
        _ => None,
    }
}

/// Returns the distinct [`range_warning`]s for the commands of a setup and its branches.
pub(crate) fn range_warnings(setup: &Setup) -> BTreeSet<String> {
    let commands = setup.commands.iter().chain(setup.branches.iter().flat_map(|branch| &branch.commands));
    commands.filter_map(|timed| range_warning(timed.trim().split_once(char::is_whitespace)?.1)).collect()
}
