//! The commands that block and restore single links.
//!
//! ```text
//! cut 1 | 3        blocks both directions
//! heal 1 | 3       restores both directions, and leaves other links as they are
//! heal 1 > 3       restores one direction
//! block-udp 1 | 3  drops datagrams in both directions, and lets TCP through
//! block-udp 3      does the same between node 3 and all others
//! ```

use super::{Command, Selection, Timed};
use crate::knob::Problem;
use crate::protocol::NodeId;
use crate::sim::network::Network;

/// The maximum number of links to check. A command that names more is accepted even if it changes none.
const MAX_CHECKED_LINKS: usize = 100_000;

/// The links between two groups of nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Links {
    /// The senders.
    pub from: Selection,
    /// The receivers.
    pub to: Selection,
    /// Whether only the direction from `from` to `to` is meant.
    pub is_one_way: bool,
}

/// Returns whether any link may still be blocked after `commands`. A cut counts as undone only by a full `heal`, or by
/// one that names the same nodes.
pub(crate) fn leaves_links_blocked(commands: &[Timed]) -> bool {
    let mut healed = Vec::new();
    let mut latest_first = commands.iter().rev().take_while(|timed| timed.command != Command::Heal);
    latest_first.any(|Timed { command, .. }| {
        let (Command::Cut(links) | Command::Restore(links)) = command else {
            return matches!(command, Command::Partition(_) | Command::Isolate(_));
        };
        let Links { from, to, is_one_way } = links;
        let links = if *is_one_way { vec![(from, to)] } else { vec![(from, to), (to, from)] };
        if matches!(command, Command::Restore(_)) {
            healed.extend_from_slice(&links);
        }
        links.iter().any(|link| !healed.contains(link))
    })
}

impl Links {
    /// Parses `NODES > NODES` or `NODES | NODES`.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let is_one_way = text.contains('>');
        let (from, to) = text.split_once(if is_one_way { '>' } else { '|' })?;
        Some(Self { from: Selection::parse(from.trim())?, to: Selection::parse(to.trim())?, is_one_way })
    }

    /// Returns all links to and from `nodes`.
    pub(super) fn around(nodes: Selection) -> Self {
        Self { from: nodes, to: Selection::All, is_one_way: false }
    }

    /// Returns an error if the link leads from a node to itself.
    pub(super) fn check(&self) -> Result<(), Problem> {
        match [self.from.single(), self.to.single()] {
            [Some(from), Some(to)] if from == to => {
                Err(Problem::new("command", format!("A link needs two different nodes, but both ends are node {to}.")))
            }
            _ => Ok(()),
        }
    }
}

impl Network {
    /// Returns an error if a `cut` or `heal` would change none of its links. Checks only links given by node numbers.
    pub(in crate::sim) fn check_links(&self, command: &Command) -> Result<(), Problem> {
        let (named, is_cut) = match command {
            // A one-way cut is accepted even if it changes nothing.
            Command::Cut(links) if !links.is_one_way => (links, true),
            Command::Restore(links) => (links, false),
            _ => return Ok(()),
        };
        let (Selection::Numbers(from), Selection::Numbers(to)) = (&named.from, &named.to) else { return Ok(()) };
        let [from, to] =
            [from, to].map(|ranges| ranges.iter().flat_map(|(first, last)| *first..=*last).map(NodeId::new));
        let directions = if named.is_one_way { 1 } else { 2 };
        let pairs = from.flat_map(|a| to.clone().map(move |b| (a, b)));
        let mut links = pairs.flat_map(|(a, b)| [(a, b), (b, a)].into_iter().take(directions));
        let sides = self.cuts().map_or(&[][..], |cuts| &cuts.sides);
        let is_split = |a: NodeId, b: NodeId| sides.get(a.index()) != sides.get(b.index());
        let changes = |(a, b)| match is_cut {
            true => !self.closed(a, b),
            false => !is_split(a, b) && (self.closed(a, b) || self.blocks_udp(a, b)),
        };
        if links.clone().nth(MAX_CHECKED_LINKS).is_some() || links.clone().any(changes) {
            return Ok(());
        }
        let message = if is_cut {
            "That link is already blocked in both directions."
        } else if links.any(|(a, b)| is_split(a, b)) {
            "A partition blocks that link, so heal the whole network instead."
        } else {
            "That link is not cut."
        };
        Err(Problem::new("command", message))
    }
}
