//! What everybody calls a node and a piece of news.

use serde::{Deserialize, Serialize};
use std::fmt;

/// A node's number. Nodes count from 1; 0 is nobody.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NodeId(u32);

impl NodeId {
    /// Nobody: the sender of an order, the teller of what a node found out itself.
    pub const NOBODY: Self = Self(0);

    /// The node with this number.
    #[inline]
    pub const fn new(number: u32) -> Self {
        Self(number)
    }

    /// The node at this position in a list of all nodes.
    #[inline]
    pub const fn at(index: usize) -> Self {
        Self(index as u32 + 1)
    }

    /// The number, from 1.
    #[inline]
    pub const fn number(self) -> u32 {
        self.0
    }

    /// The position in a list of all nodes, from 0.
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

/// The name of one piece of news: the `version`-th (from 1) about `subject`. A newer one supersedes it, whoever writes that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Update {
    /// What it is about: what one node alone writes, by that node's number; or, as nobody's own, what all share.
    pub subject: NodeId,
    /// How many there have been about it.
    pub version: u32,
}

impl Update {
    /// Returns A, B, … Z, A2, B2 … by this update's position among all writes.
    pub(crate) fn letter_among(self, earlier: &[Self], pending: &[Self]) -> Option<String> {
        let index = earlier.iter().chain(pending).position(|written| [self, self.poisoned()].contains(written))?;
        let letter = char::from(b'A' + (index % 26) as u8);
        Some(if index < 26 { letter.into() } else { format!("{letter}{}", index / 26 + 1) })
    }

    /// The same with one bit of its version flipped, the one that makes it look newest: 2^30. What really happened to
    /// Amazon S3 on 20 July 2008 was one such bit.
    pub const fn poisoned(self) -> Self {
        Self { version: self.version ^ Self::POISON, ..self }
    }

    /// Whether it can be the name of something in a cluster of `nodes`.
    pub fn is_plausible(self, nodes: u32) -> bool {
        self.subject.number() <= nodes && (1..Self::POISON).contains(&self.version)
    }

    /// The bit that flips.
    pub const POISON: u32 = 1 << 30;

    /// Whether this is `other` or something newer about the same.
    #[inline]
    pub fn covers(self, other: Self) -> bool {
        self.subject == other.subject && self.version >= other.version
    }
}
