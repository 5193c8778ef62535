//! Support for running a protocol as real processes on a real network.

use super::{NodeId, Protocol, Update};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// A protocol that can run outside the simulator: its messages can be serialized, and validated on receipt.
pub trait Portable: Protocol<Message: Serialize + DeserializeOwned> {
    /// Returns whether a correct node in a cluster of `nodes` could have sent `message` to `to`.
    ///
    /// Every message from a real network is untrusted, and must pass this check before a handler sees it. Simulated
    /// messages are not checked.
    fn is_plausible(&self, message: &Self::Message, to: NodeId, nodes: u32) -> bool;

    /// Returns a message that only delivers `updates`, or `None` if the protocol has no such message.
    #[doc(alias = "update message")]
    fn telling(&self, updates: Vec<Update>) -> Option<Self::Message> {
        let _ = updates;
        None
    }

    /// Converts updates that a third-party node sent as JSON to a message. Returns `None` if the protocol cannot accept
    /// them.
    fn foreign_gossip(&self, updates: Vec<Update>) -> Option<Self::Message> {
        self.telling(updates)
    }

    /// Restores the node's write counter after a restart, given that a peer has seen `writes` writes from it.
    ///
    /// Called only if [`telling`](Self::telling) returns `None`.
    fn recall(&self, node: &mut Self::Node, writes: u32) {
        let _ = (node, writes);
    }
}
