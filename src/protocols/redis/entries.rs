//! The randomly sampled entries of a gossip section.
//!
//! After a mass restart, millions of packets carry hundreds of entries each, and almost all of them say the same
//! thing: this node answered within the current second. Such entries travel as one bit each, so the sender need not
//! look them up and the receiver can discard the redundant ones 64 at a time.

use super::message::{Name, Rumor};
use super::node_set::NodeSet;
use super::peers::Recent;

/// The gossip entries that a ping or pong carries about a random sample of nodes.
#[derive(Clone, Debug)]
pub struct Entries {
    /// The entries that are stored as one bit each: healthy nodes that have their original ID and share a pong time.
    pub group: Option<Box<Recent>>,
    /// All other entries, in the order drawn.
    pub listed: Box<[Rumor]>,
    len: u16,
}

impl Entries {
    /// Stores every entry individually, without a group.
    pub fn listed(entries: Vec<Rumor>) -> Self {
        Self { group: None, len: entries.len() as u16, listed: entries.into() }
    }

    /// Stores `group` as a bit set, and the other entries individually. `group` must be a subset of `entries`.
    pub fn grouped(mut entries: Vec<Rumor>, group: Recent) -> Self {
        let (len, mut kept) = (entries.len(), 0);
        if (group.nodes.count() as usize) < len {
            // Remove the group's members from the list without branching. `retain` would be slower, because the
            // processor cannot predict which entries stay.
            for index in 0..len {
                let entry = entries[index];
                entries[kept] = entry;
                kept += usize::from(!group.nodes.contains(entry.name.node()));
            }
        }
        Self { group: Some(Box::new(group)), listed: entries[..kept].into(), len: len as u16 }
    }

    /// Returns the number of entries on the wire.
    pub fn len(&self) -> usize {
        self.len.into()
    }

    /// Returns every entry, the listed ones first.
    pub fn iter(&self) -> impl Iterator<Item = Rumor> + '_ {
        let healthy = |node, pong| Rumor { name: Name::new(node, 0), has_failed: false, pong };
        let grouped =
            self.group.iter().flat_map(move |group| group.nodes.iter().map(move |node| healthy(node, group.second)));
        self.listed.iter().copied().chain(grouped)
    }

    /// Returns the nodes that the sender has not marked FAIL.
    pub fn healthy(&self) -> NodeSet {
        let mut nodes = self.group.as_ref().map(|group| group.nodes).unwrap_or_default();
        self.listed.iter().for_each(|rumor| nodes.set(rumor.name.node(), !rumor.has_failed));
        nodes
    }
}
