//! The names of a custom graph's nodes, which follow its lists in a setup's topology:
//!
//! ```text
//! lists 1:2 2:1,3 3:2 names Ann Bob%20Lee Zoë
//! ```
//!
//! There is one word for each node, from node 1. Later nodes have no name. The words are percent-encoded, so that no
//! name can end a statement, split a CSV field or send terminal escapes. The simulation never sees them.

use crate::knob::Problem;
use crate::text::escape_controls;

pub(crate) const KEYWORD: &str = "names";

/// Returns a topology's shape, and the encoded names that follow it.
pub fn split(topology: &str) -> (&str, &str) {
    let Some((shape, names)) = topology.split_once(KEYWORD) else { return (topology, "") };
    (shape.trim_end(), names.trim())
}

/// Returns the names of nodes 1, 2 and so on.
pub fn read(topology: &str) -> Result<Vec<String>, Problem> {
    split(topology).1.split_whitespace().map(decode).collect()
}

/// Returns an error if the topology has more names than `nodes`.
pub fn check_count(topology: &str, nodes: u32) -> Result<(), Problem> {
    let count = read(topology)?.len();
    if count > nodes as usize {
        return Err(Problem::new("topology", format!("The topology has {count} names, but only {nodes} nodes.")));
    }
    Ok(())
}

/// Returns the topology text `lists` with `names` appended. No name may be empty.
pub(super) fn append(lists: &str, names: impl Iterator<Item = String>) -> String {
    let words: Vec<_> = names.map(|name| encode(&name)).collect();
    format!("{lists} {KEYWORD} {}", words.join(" "))
}

fn encode(name: &str) -> String {
    let mut word = String::new();
    for character in name.chars() {
        if character.is_alphanumeric() || "-._".contains(character) {
            word.push(character);
        } else {
            word.extend(character.to_string().bytes().map(|byte| format!("%{byte:02X}")));
        }
    }
    word
}

pub(super) fn decode(word: &str) -> Result<String, Problem> {
    let invalid = || {
        let message = format!("Invalid node name “{word:.40}”. Use percent-encoding, as in “Ann%20Lee”.");
        Problem::new("topology", message)
    };
    // Reject separators and control characters, which would break a saved scenario or terminal output.
    if word.contains([';', '#']) || escape_controls(word) != word {
        return Err(invalid());
    }
    let mut parts = word.split('%');
    let mut bytes = Vec::from(parts.next().unwrap_or(""));
    for part in parts {
        let (digits, rest) = part.split_at_checked(2).ok_or_else(invalid)?;
        // `from_str_radix` would accept a sign.
        let byte = u8::from_str_radix(digits, 16).ok().filter(|_| !digits.starts_with('+'));
        bytes.push(byte.ok_or_else(invalid)?);
        bytes.extend(rest.bytes());
    }
    String::from_utf8(bytes).map_err(|_| invalid())
}
