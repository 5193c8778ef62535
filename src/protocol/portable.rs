//! Protocols whose nodes can be processes of their own, on real machines and networks.

use super::{NodeId, Protocol, Update};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// A protocol whose messages can be written down, and read again from whoever sends them.
pub trait Portable: Protocol<Message: Serialize + DeserializeOwned> {
    /// Whether a node of a cluster of `nodes` could have said this to `to`. Asked of all that comes from outside, where anybody can send
    /// anything, before a handler sees it: inside the simulator nodes are honest.
    fn is_plausible(&self, message: &Self::Message, to: NodeId, nodes: u32) -> bool;

    /// These updates as a message, if the protocol has one that does no more than tell.
    fn telling(&self, updates: Vec<Update>) -> Option<Self::Message> {
        let _ = updates;
        None
    }

    /// Returns the message that delivers a foreign node's JSON gossip, or `None` if the protocol cannot accept it.
    fn foreign_gossip(&self, updates: Vec<Update>) -> Option<Self::Message> {
        self.telling(updates)
    }

    /// Goes on counting where an earlier process has stopped: others remember so many writes of this node, and it is not told of them by a
    /// message.
    fn recall(&self, node: &mut Self::Node, writes: u32) {
        let _ = (node, writes);
    }
}
