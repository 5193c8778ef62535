//! Replaces node names in `--at` with numbers, so that the engine and saved commands see only numbers.

use super::output::note;
use crate::knob::Problem;
use crate::sim::command::{Command, Selection};
use crate::topology::node_names;

/// The characters that can separate two nodes in a command.
const SEPARATORS: [char; 3] = [',', '|', '>'];
/// The words that introduce a node.
const PREPOSITIONS: [&str; 2] = ["at ", "via "];

/// Returns timed commands with a number in place of each name that `topology` gives a node.
pub fn resolve(commands: &[String], topology: &str) -> Result<Vec<String>, Problem> {
    // An invalid topology is reported later, with its line.
    let names = node_names::read(topology).unwrap_or_default();
    if names.is_empty() {
        return Ok(commands.to_vec());
    }
    let mut resolved = Vec::new();
    for command in commands {
        let numbered = with_numbers(command, &names)
            .map_err(|cause| Problem::new("command", format!("Invalid command “{command}”: {cause}")))?;
        if numbered != *command {
            note(format!("“{command}” runs as “{numbered}”."));
        }
        resolved.push(numbered);
    }
    Ok(resolved)
}

fn with_numbers(text: &str, names: &[String]) -> Result<String, String> {
    let (time, command) = first_word(text);
    let (verb, arguments) = first_word(command);
    let is_setting = verb == "set" || matches!(Command::parse(command), Ok(Command::Set(..)));
    // Without a leading time, the words are out of position. Leave the text for the parser to reject.
    if is_setting || !time.starts_with(|first: char| first.is_ascii_digit() || first == '.') {
        return Ok(text.into());
    }
    let mut next = if verb == "add-node" { after_separator(arguments, verb) } else { Some(arguments) };
    let mut numbered = String::new();
    let mut rest = text.trim_end();
    while let Some(nodes) = next.filter(|nodes| !nodes.is_empty()) {
        let (numbers, length) = first_nodes(nodes, names)?;
        numbered += &rest[..rest.len() - nodes.len()];
        numbered += &numbers;
        rest = &nodes[length..];
        next = after_separator(rest, verb);
    }
    Ok(numbered + rest)
}

fn first_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.trim().split_once(char::is_whitespace).unwrap_or((text.trim(), ""));
    (word, rest.trim_start())
}

/// Returns the text from the next node on, or `None` if only words and amounts follow.
fn after_separator<'a>(text: &'a str, verb: &str) -> Option<&'a str> {
    let text = text.trim_start();
    let rest = match verb {
        // In `inject`, anything else after the nodes is the value to write.
        "inject" => text.strip_prefix(','),
        _ => text.strip_prefix(SEPARATORS).or_else(|| PREPOSITIONS.iter().find_map(|word| text.strip_prefix(word))),
    };
    rest.map(str::trim_start)
}

fn is_boundary(character: char) -> bool {
    character.is_whitespace() || SEPARATORS.contains(&character)
}

/// Reads the name or the selection that `text` starts with. Returns it as a selection, and its length in `text`.
fn first_nodes(text: &str, names: &[String]) -> Result<(String, usize), String> {
    let mut matches = Vec::new();
    for (number, name) in (1u32..).zip(names) {
        let quoted = || text.strip_prefix('"')?.strip_prefix(name.as_str())?.strip_prefix('"');
        let rest = text.strip_prefix(name.as_str()).or_else(quoted);
        if let Some(rest) = rest.filter(|rest| rest.chars().next().is_none_or(is_boundary)) {
            matches.push((number, name, text.len() - rest.len()));
        }
    }
    let item = text.split(SEPARATORS).next().unwrap_or(text);
    let ends = item.match_indices(char::is_whitespace).map(|(end, _)| end).chain([item.len()]);
    let selection = ends.map(|end| item[..end].trim_end()).rfind(|start| Selection::parse(start).is_some());
    let advice = "Put the name in double quotes, or use the node’s number.";
    match (&matches[..], selection) {
        ([], Some(selection)) => Ok((selection.into(), selection.len())),
        ([], None) => Err(format!("no node is named “{:.40}”.", item.trim_end())),
        ([(number, name, _)], Some(selection)) if selection != number.to_string() || selection != name.as_str() => {
            Err(format!("“{selection}” is ambiguous, because node {number} is named “{name:.40}”. {advice}"))
        }
        ([(number, _, length)], _) => Ok((number.to_string(), *length)),
        ([(first, first_name, _), (second, second_name, _), ..], _) => Err(format!(
            "this could mean node {first}, “{first_name:.40}”, or node {second}, “{second_name:.40}”. {advice}"
        )),
    }
}
