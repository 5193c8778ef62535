//! The `block-udp` command: a firewall that drops datagrams and lets TCP through, until `heal`.
//!
//! ```text
//! block-udp all              in the whole cluster
//! block-udp 3                to and from node 3
//! block-udp 1,2 | 3,4        between two groups
//! block-udp 1 > 2            in one direction
//! ```

use super::{Command, Own, Selection};

/// The command's name, usage and description.
pub(crate) const BLOCK_UDP: (&str, &str, &str) = (
    "block-udp",
    "block-udp NODES [| NODES]",
    "Blocks UDP to and from the nodes, or only between two groups. Use > instead of | for one direction. TCP still \
     works.",
);

/// Parses the arguments of `block-udp`.
pub(super) fn parse(text: &str) -> Option<Command> {
    let split = |separator| text.split_once(separator).map(|(from, to)| (from, separator, to));
    let (from, separator, to) = split(">").or_else(|| split("|")).unwrap_or((text, "|", "all"));
    let (nodes, to) = (Selection::parse(from.trim())?, Selection::parse(to.trim())?);
    Some(Command::Own(Own { deed: BLOCK_UDP.0.into(), nodes, others: Some((separator, to)), words: Vec::new() }))
}
