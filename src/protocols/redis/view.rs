//! What the inspector shows of a node, in the words of `CLUSTER NODES` and `CLUSTER INFO`.

use super::Node;
use super::failover::Handover;
use crate::protocol::NodeId;

impl Node {
    /// Role, slots, epochs, and whether it answers clients.
    pub fn facts(&self) -> Vec<(String, String)> {
        let role = match self.master {
            NodeId::NOBODY if self.slots.serves(self.me) => "master".to_string(),
            NodeId::NOBODY => "master without slots".to_string(),
            master => format!("replica of node {master}"),
        };
        let owner = if self.master == NodeId::NOBODY { self.me } else { self.master };
        let ranges: Vec<_> = self.slots.of(owner).map(|(first, last)| format!("{first}–{last}")).collect();
        let slots = if ranges.is_empty() { "none".to_string() } else { ranges.join(", ") };
        let clients = match self.state.accepts {
            // What it knew of the others is kept only while its process is down.
            _ if self.saved.is_some() => "process is down".into(),
            true => "accepted".into(),
            false => format!("rejected: {}", self.state.why()),
        };
        let mut facts = vec![
            ("Role", role),
            ("Slots", slots),
            ("Client requests", clients),
            ("Epoch", self.epoch.to_string()),
            ("Voted in epoch", self.voted.to_string()),
            ("Known masters", self.state.masters.to_string()),
            ("Replication offset", self.offset.to_string()),
        ];
        if let Some(Handover { with, .. }) = self.handover {
            facts.push(("Manual failover with", format!("node {with}")));
        }
        facts.into_iter().map(|(label, value)| (label.to_string(), value)).collect()
    }
}
