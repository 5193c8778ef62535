//! What is shown of a node, and how much it holds.

use super::state::Digest;
use super::{Node, Peer, Phase};
use crate::protocol::NodeId;

impl Node {
    /// What the inspector shows: what `nodetool gossipinfo` and `status` say in short.
    pub fn facts(&self) -> Vec<(String, String)> {
        let phase = match self.phase {
            Phase::Asks(_) => "discovering peers (shadow round)",
            Phase::Gossips if self.has_joined => "joined the ring",
            Phase::Gossips => "bootstrapping",
        };
        let peers = |nodes: &[NodeId]| match nodes {
            [] => "none".to_string(),
            few if few.len() <= 10 => few.iter().map(NodeId::to_string).collect::<Vec<_>>().join(", "),
            many => many.len().to_string(),
        };
        let gaps = self.live.iter().map(|other| self.peers[other.index()].rhythm.mean().seconds());
        let mut facts = vec![
            ("State", phase.to_string()),
            ("Generation", self.generation.to_string()),
            ("Version", self.version.to_string()),
            ("Up", peers(&self.live)),
            ("Down", peers(&self.unreachable)),
        ];
        if !self.live.is_empty() {
            facts.push(("Mean heartbeat interval", format!("{:.2} s", gaps.sum::<f64>() / self.live.len() as f64)));
        }
        facts.into_iter().map(|(label, value)| (label.to_string(), value)).chain(self.storage.facts()).collect()
    }

    /// Roughly how many bytes it takes.
    pub fn size(&self) -> usize {
        self.storage.size()
            + self.digests.len() * size_of::<(Digest, Peer)>()
            + (self.live.len() + self.unreachable.len() + self.saved.len()) * size_of::<NodeId>()
    }
}
