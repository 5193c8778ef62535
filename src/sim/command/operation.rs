//! The complete list of commands, for code that executes or inspects them.
//!
//! [`Command`] is public and exhaustive, so it cannot gain variants. Newer commands are stored in it as a
//! [`Command::Own`] with a separator that no protocol's command has. [`Command::decode`] is the only function that
//! recognizes them.

use super::blocked_udp::BLOCK_UDP;
use super::dropping::{DROP, Target, single};
use super::{Command, Drift, Offset, Own, Rolling, Selection};
use crate::knob::Latency;
use crate::protocol::NodeId;
use crate::time::Duration;
use std::rc::Rc;

/// A decoded [`Command`]. An undocumented variant means the same as the `Command` variant of that name.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Operation<'a> {
    Inject(&'a Selection, Option<&'a Rc<str>>),
    Remove(&'a Selection),
    Kill(&'a Selection),
    Restart(&'a Selection, bool),
    Set(&'a str, &'a str),
    Partition(&'a [Selection]),
    /// Blocks links: `cut 1 > 3` or `cut 1 | 3`.
    Cut(Links<'a>),
    /// Restores links: `heal 1 > 3` or `heal 1 | 3`.
    Restore(Links<'a>),
    /// Blocks datagrams, and lets TCP through.
    BlockUdp(Links<'a>),
    Isolate(&'a Selection),
    Heal,
    Delay(&'a Selection, &'a Selection, Latency),
    /// Drops one message in flight.
    Drop(Target<'a>),
    /// Adds a node, which joins through this contact if one is named.
    AddNode(Option<NodeId>),
    Freeze(&'a Selection),
    Thaw(&'a Selection),
    Slow(&'a Selection, Duration),
    Clock(&'a Selection, Offset),
    Drift(&'a Selection, Drift),
    Corrupt(&'a Selection),
    Rolling(&'a Rolling),
    /// A protocol-specific command.
    Own(&'a Own),
}

/// The links between two groups of nodes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Links<'a> {
    pub from: &'a Selection,
    pub to: &'a Selection,
    /// Whether only the direction from `from` to `to` is meant.
    pub is_one_way: bool,
}

impl Command {
    /// Returns what this command does.
    pub(crate) fn decode(&self) -> Operation<'_> {
        match self {
            Self::Inject(nodes, word) => Operation::Inject(nodes, word.as_ref()),
            Self::Remove(nodes) => Operation::Remove(nodes),
            Self::Kill(nodes) => Operation::Kill(nodes),
            Self::Restart(nodes, empty) => Operation::Restart(nodes, *empty),
            Self::Set(knob, value) => Operation::Set(knob, value),
            Self::Partition(groups) => Operation::Partition(groups),
            Self::Cut(from, to) => Operation::Cut(Links { from, to, is_one_way: true }),
            Self::Isolate(nodes) => Operation::Isolate(nodes),
            Self::Heal => Operation::Heal,
            Self::Delay(from, to, latency) => Operation::Delay(from, to, *latency),
            Self::Freeze(nodes) => Operation::Freeze(nodes),
            Self::Thaw(nodes) => Operation::Thaw(nodes),
            Self::Slow(nodes, handling) => Operation::Slow(nodes, *handling),
            Self::Clock(nodes, offset) => Operation::Clock(nodes, *offset),
            Self::Drift(nodes, drift) => Operation::Drift(nodes, *drift),
            Self::Corrupt(nodes) => Operation::Corrupt(nodes),
            Self::Rolling(rolling) => Operation::Rolling(rolling),
            Self::Own(own) => decode_built_in(own).unwrap_or(Operation::Own(own)),
        }
    }
}

/// Returns the built-in command encoded in `own`, or `None` if `own` is protocol-specific.
fn decode_built_in(own: &Own) -> Option<Operation<'_>> {
    let (separator, to) = own.others.as_ref()?;
    let links = Links { from: &own.nodes, to, is_one_way: *separator != "|" };
    match (own.deed.as_str(), *separator) {
        ("cut", "|") => Some(Operation::Cut(links)),
        ("heal", "|" | ">") => Some(Operation::Restore(links)),
        (_, "+") => Some(Operation::AddNode(single(&own.nodes))),
        (name, ">") if name == DROP.0 => Target::new(links, &own.words).map(Operation::Drop),
        (name, _) if name == BLOCK_UDP.0 => Some(Operation::BlockUdp(links)),
        _ => None,
    }
}
