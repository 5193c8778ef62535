//! Tells a negative value from the end of a range of nodes.
//!
//! A range may have spaces around its dash. In a command that takes a value after its nodes, a final `-5` is that value:
//! `read 1 -5` sets node 1 to −5. `kill` takes no value, so `kill 1 -5` is a range.

use super::Selection;

/// The commands whose optional last argument can be a negative number.
const TAKES_NUMBER: [&str; 2] = ["inject", "read"];

/// Splits the `arguments` of the command `name` into its nodes and a negative number, if that is all they hold.
pub(super) fn split<'a>(name: &str, arguments: &'a str) -> Option<(Selection, &'a str)> {
    let (nodes, value) = arguments.rsplit_once(char::is_whitespace)?;
    let digits = value.strip_prefix('-')?;
    if !TAKES_NUMBER.contains(&name) || digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    Some((Selection::parse(nodes.trim())?, value))
}

/// If earlier releases read the negative value of a timed command as the end of a range, returns the command's name,
/// and the timed command written with that range.
pub(crate) fn former_range(timed: &str) -> Option<(&str, String)> {
    let (time, command) = timed.trim().split_once(char::is_whitespace)?;
    let (name, arguments) = command.trim().split_once(char::is_whitespace)?;
    let (_, value) = split(name, arguments)?;
    let range = format!("{}{value}", arguments.strip_suffix(value)?.trim());
    Selection::parse(&range).map(|_| (name, format!("{time} {name} {range}")))
}
