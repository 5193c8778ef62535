//! A node's details for the inspector, in the terms of `CLUSTER NODES` and `CLUSTER INFO`.

use super::Node;
use super::failover::ManualFailover;
use crate::protocol::NodeId;
use crate::report::Fact;
use std::rc::Rc;

impl Node {
    /// Returns the node's approximate heap size in bytes.
    pub(super) fn size(&self) -> usize {
        let lists = size_of_val(&**self.suspects) + size_of_val(&*self.failed) + size_of_val(&*self.ballots);
        let saved = self.saved.as_ref().map_or(0, |saved| size_of_val(&**saved) / Rc::strong_count(saved));
        self.peers.size() + self.links.size() + self.reports.size() + self.slots.share() + lists + saved
    }

    /// Returns label and value pairs for the node's role, slots and epochs, and whether it accepts clients.
    pub fn facts(&self) -> Vec<(String, String)> {
        Fact::pairs(self.typed_facts())
    }

    pub(super) fn typed_facts(&self) -> Vec<Fact> {
        let role = match self.master {
            NodeId::NOBODY if self.slots.serves(self.me) => "master".to_string(),
            NodeId::NOBODY => "master without slots".to_string(),
            master => format!("replica of node {master}"),
        };
        let owner = if self.master == NodeId::NOBODY { self.me } else { self.master };
        let ranges: Vec<_> = self.slots.of(owner).map(|(first, last)| format!("{first}–{last}")).collect();
        let slots = if ranges.is_empty() { "none".to_string() } else { ranges.join(", ") };
        let clients: String = match self.state.accepts {
            // `saved` is set only while the process is down.
            _ if self.saved.is_some() => "process is down".into(),
            true => "accepted".into(),
            false => format!("rejected: {}", self.why_rejecting()),
        };
        let bounds = self.slots.of(owner).flat_map(|(first, last)| [f64::from(first), f64::from(last)]);
        let accepts = self.state.accepts && self.saved.is_none();
        let mut facts = vec![
            Fact::new("role", "Role", role).about(self.master),
            Fact::new("slots", "Slots", slots).with_numbers(bounds),
            Fact::new("accepts-clients", "Client requests", clients).with_numbers([f64::from(accepts)]),
            Fact::number("epoch", "Epoch", self.epoch),
            Fact::number("voted-epoch", "Voted in epoch", self.voted),
            Fact::number("masters", "Known masters", self.state.masters),
            Fact::number("replication-offset", "Replication offset", self.offset),
        ];
        if let Some(ManualFailover { with, .. }) = self.manual_failover {
            facts.push(Fact::new("manual-failover", "Manual failover with", format!("node {with}")).about(with));
        }
        facts
    }
}
