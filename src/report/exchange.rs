//! Describes one message of an anti-entropy exchange, and what its receiver finds in it.

use super::Card;
use crate::ids::Update;
use serde::Serialize;

/// What a message of an exchange carries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum ExchangeContent {
    /// The sender's entries, whether the receiver needs them or not.
    State,
    /// A request for the receiver's entries.
    Request,
    /// Version numbers, without values.
    Versions,
    /// Hashes of a Merkle tree.
    Hashes,
    /// The entries that the receiver was found to lack.
    Updates,
}

/// Describes one message of an exchange. [`Exchange::describe`](crate::kit::repair::Exchange::describe) makes it.
#[derive(Clone, Debug)]
pub struct ExchangeStep {
    pub(crate) content: ExchangeContent,
    /// The updates whose values the message carries.
    pub(crate) updates: Vec<Update>,
    /// How the message differs from its receiver's state. `None` if no receiver was given, or if there is nothing to
    /// compare.
    pub(crate) comparison: Option<Comparison>,
}

/// How a message differs from its receiver's state. Each pair has the sender's side first.
#[derive(Clone, Debug)]
pub(crate) enum Comparison {
    /// The root hashes of both Merkle trees.
    Roots([u64; 2]),
    Entries {
        differences: Vec<Difference>,
        /// Whether the message covers all of the sender's state. If so, an empty `differences` means that the two nodes
        /// agree.
        is_complete: bool,
        /// The merged values of the sender and the receiver. Set only if a merge rule is in use and the message holds
        /// the sender's whole value.
        merged: Option<Box<[Card; 2]>>,
    },
}

/// One key of which two nodes hold different versions.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Difference {
    pub sender: Option<Update>,
    pub receiver: Option<Update>,
    /// Whether the exchange's direction lets the newer version reach the other node.
    pub is_repairable: bool,
}
