//! Identifiers of nodes and updates.

use serde::{Deserialize, Serialize};
use std::fmt;

/// A node's number. Nodes are numbered from 1, and 0 means no node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NodeId(u32);

impl NodeId {
    /// No node. Used, for example, as the source of something that a node wrote or detected itself.
    pub const NOBODY: Self = Self(0);

    /// Creates an ID from a one-based node number.
    #[inline]
    pub const fn new(number: u32) -> Self {
        Self(number)
    }

    /// Creates an ID from a zero-based index.
    #[inline]
    pub const fn at(index: usize) -> Self {
        Self(index as u32 + 1)
    }

    /// Returns the one-based node number.
    #[inline]
    pub const fn number(self) -> u32 {
        self.0
    }

    /// Returns the zero-based index. Must not be called on [`NOBODY`](Self::NOBODY).
    #[inline]
    pub const fn index(self) -> usize {
        debug_assert!(self.0 > 0, "nobody has no position");
        self.0 as usize - 1
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// The identifier of an update: its key (`subject`) and a version. A higher version of the same key supersedes a lower
/// one, whichever node wrote it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Update {
    /// The node whose value this updates, or [`NodeId::NOBODY`] for the cluster-wide value that any node can write.
    pub subject: NodeId,
    /// The version, counted from 1 for each subject.
    pub version: u32,
}

impl Update {
    /// Returns a letter name for this update (A to Z, then A2, B2 and so on), from its position among all writes:
    /// `earlier`, then `pending`.
    pub(crate) fn letter_among(self, earlier: &[Self], pending: &[Self]) -> Option<String> {
        let index = earlier.iter().chain(pending).position(|written| [self, self.corrupted()].contains(written))?;
        let letter = char::from(b'A' + (index % 26) as u8);
        Some(if index < 26 { letter.into() } else { format!("{letter}{}", index / 26 + 1) })
    }

    /// Returns the update corrupted by flipping bit 30 of its version, which makes it look newer than any other.
    ///
    /// A single flipped bit in gossiped state caused the Amazon S3 outage of July 20, 2008.
    pub const fn corrupted(self) -> Self {
        Self { version: self.version ^ Self::CORRUPT_BIT, ..self }
    }

    /// Returns whether the subject and version are in range for a cluster of `nodes`.
    pub fn is_plausible(self, nodes: u32) -> bool {
        self.subject.number() <= nodes && (1..Self::CORRUPT_BIT).contains(&self.version)
    }

    /// The version bit that [`corrupted`](Self::corrupted) flips.
    pub const CORRUPT_BIT: u32 = 1 << 30;

    /// Returns whether this is `other`, or a newer version of the same subject.
    #[inline]
    pub fn covers(self, other: Self) -> bool {
        self.subject == other.subject && self.version >= other.version
    }
}

/// Identifies a command that gets its reply later. See [`Context::defer_reply`](crate::protocol::Context::defer_reply).
///
/// It serves only reports, so a protocol must not hash it or base a decision on it.
#[derive(Clone, Copy, Debug, Default)]
pub struct CommandId(pub(crate) Option<usize>);
