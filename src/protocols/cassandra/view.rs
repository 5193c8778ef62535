//! A node's summary for the inspector, and its memory use.

use super::state::Digest;
use super::{Node, Peer, Phase};
use crate::protocol::NodeId;
use crate::report::Fact;

impl Node {
    /// Returns labeled values for the inspector: a summary of `nodetool gossipinfo` and `nodetool status`.
    pub fn facts(&self) -> Vec<(String, String)> {
        Fact::pairs(self.typed_facts())
    }

    pub(super) fn typed_facts(&self) -> Vec<Fact> {
        let phase = match self.phase {
            Phase::Asks(_) => "discovering peers (shadow round)",
            Phase::Gossips if self.has_joined => "joined the ring",
            Phase::Gossips => "bootstrapping",
        };
        let gaps = self.live.iter().map(|other| self.peers[other.index()].arrival_window.mean().seconds());
        let mut facts = vec![
            Fact::new("state", "State", phase),
            Fact::number("generation", "Generation", self.generation),
            Fact::number("version", "Version", self.version),
            Fact::node_list("up", "Up", &self.live),
            Fact::node_list("down", "Down", &self.unreachable),
        ];
        if !self.live.is_empty() {
            let mean = gaps.sum::<f64>() / self.live.len() as f64;
            let fact = Fact::new("heartbeat-interval", "Mean heartbeat interval", format!("{mean:.2} s"));
            facts.push(fact.with_numbers([mean]));
        }
        facts.extend(self.storage.facts());
        facts
    }

    /// Returns the node's approximate heap size in bytes.
    pub fn size(&self) -> usize {
        self.storage.size()
            + self.digests.len() * size_of::<(Digest, Peer)>()
            + (self.live.len() + self.unreachable.len() + self.saved.len()) * size_of::<NodeId>()
    }
}
