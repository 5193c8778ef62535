//! Formats the nodes' replies to a run's commands, including their refusals.

use crate::sim::inspect::monitor::LoggedReply;
use serde_json::{Value, json};

/// The maximum number of replies to print per command. Any further ones are only counted.
const MAX_PER_COMMAND: usize = 3;

/// Formats the replies as a paragraph that starts with an empty line. Returns an empty string if there are none.
pub fn text(replies: &[LoggedReply]) -> String {
    let mut text = String::from(if replies.is_empty() { "" } else { "\nReplies to commands\n" });
    for group in replies.chunk_by(|first, second| first.commands_before == second.commands_before) {
        for reply in group.iter().take(MAX_PER_COMMAND) {
            text += &format!("  Node {} at {}: {}\n", reply.node, reply.at, reply.text);
        }
        if group.len() > MAX_PER_COMMAND {
            text += &format!("  … and {} more, which --json lists\n", group.len() - MAX_PER_COMMAND);
        }
    }
    text
}

/// Returns the `replies` of `run --json`. Times are in seconds.
pub fn json(replies: &[LoggedReply]) -> Vec<Value> {
    let seconds = |reply: &LoggedReply| reply.at.micros() as f64 / 1e6;
    replies.iter().map(|reply| json!({ "at": seconds(reply), "node": reply.node, "text": &*reply.text })).collect()
}
