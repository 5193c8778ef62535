//! Gossip with foreign nodes: other programs that exchange tables such as `{"1": 3}` over HTTP.

use super::Process;
use crate::http::Answer;
use gossip_workshop::host::erased::HostEffect;
use gossip_workshop::protocol::{DeliveryResult, NodeId, Order, Update};
use gossip_workshop::protocols::recorded::report;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The latest version of each writer.
pub type States = BTreeMap<u32, u32>;

impl Process {
    /// Handles `POST /gossip`. Invalid gossip changes nothing.
    pub(super) fn gossip(&mut self, body: &[u8], from: Option<u32>) -> Result<Answer, String> {
        let states = parse_gossip(body, self.nodes)?;
        let updates = updates(&states);
        let from = from.filter(|node| self.may_speak(*node));
        let sender = from.map_or_else(|| self.anonymous_sender(), NodeId::new);
        let effect = self.merge(sender, &updates)?;
        self.observe_states(sender, &states);
        if let Some(from) = from {
            self.speak_for(from, &states);
            let sent = self.stamp();
            self.report(sent, from, &report::sends(self.me, (0, body.len() as u32), &updates));
            self.heard(from, sent, effect);
        } else {
            self.is_sender_unknown = true;
            self.carry_out();
            self.is_sender_unknown = false;
        }
        self.recover_writes();
        self.publish_dropped(&updates);
        let mut current = self.states();
        current.remove(&NodeId::NOBODY.number());
        Ok(Answer::json(&json!({ "status": "merged", "current_state": current })))
    }

    fn merge(&mut self, sender: NodeId, updates: &[Update]) -> Result<DeliveryResult, String> {
        if updates.is_empty() {
            return Ok(DeliveryResult::default());
        }
        let (before, now, protocol) = (self.node.copy(), self.clock.now(), self.entry.info.name);
        let effect = self.try_to(|node| node.listen(now, sender, updates.to_vec()));
        // A program with its own message format may fail on JSON gossip. Roll it back instead of crashing the node.
        if let Some(HostEffect::Fault(error)) =
            self.node.copy().take_effects().iter().find(|effect| matches!(effect, HostEffect::Fault(_)))
        {
            self.node = before;
            return Err(format!("The program's on_message failed on a message of the form {{\"x1\": 3}}: {error}"));
        }
        effect.ok_or_else(|| format!("The {protocol} protocol does not accept JSON gossip. Try --protocol rumor."))
    }

    /// Republishes from this node the updates that a membership protocol ignored when they arrived as JSON gossip. Such
    /// gossip has no Lamport time, so Serf rejects it as too old once its event buffer has wrapped around.
    fn publish_dropped(&mut self, updates: &[Update]) {
        if !self.entry.has_members() {
            return;
        }
        let held = self.states();
        for update in updates.iter().filter(|update| held.get(&update.subject.number()) < Some(&update.version)) {
            if self.node.order(self.clock.now(), Order::Tell(*update)).is_ok() {
                self.carry_out();
            }
        }
    }

    /// Learns from another node's table which writers exist, and which of this node's writes it has.
    pub(super) fn observe_states(&mut self, holder: NodeId, states: &States) {
        self.writers.extend(states.range(1..=self.nodes).map(|(writer, _)| *writer));
        let version = states.get(&self.me.number()).copied().unwrap_or(0);
        if std::mem::replace(&mut self.has_had_contact, true) {
            self.writes.observe(version, holder);
        } else {
            self.writes.observe_earlier(version, holder);
        }
    }

    /// Returns whether JSON gossip may be attributed to `node`: it must be a foreign neighbor, or not in the address
    /// book.
    fn may_speak(&self, node: u32) -> bool {
        let is_other = (1..=self.nodes).contains(&node) && node != self.me.number();
        is_other && (self.neighbors.is_foreign(node) || !self.address_book.all().contains_key(&node))
    }

    /// Returns the node that stands in as the sender of anonymous gossip, and so gets the protocol's replies. Logs and
    /// events never name this stand-in.
    pub(super) fn anonymous_sender(&self) -> NodeId {
        let is_live_foreign = |node: &u32| self.neighbors.is_foreign(*node) && self.neighbors.is_up(*node);
        let other = if self.me.number() == 1 { 2 } else { 1 };
        NodeId::new(self.address_book.all().keys().copied().find(is_live_foreign).unwrap_or(other))
    }

    /// Reports the versions held by a foreign node (another program that gossips in JSON) on this node's event stream,
    /// since it has no stream of its own.
    pub(super) fn speak_for(&mut self, node: u32, states: &States) {
        let word = |update: Update| {
            let word = if update.subject.number() == node { "wrote" } else { "learned" };
            format!(" {word}:{}:{}", update.subject, update.version)
        };
        let words: String = updates(states).into_iter().map(word).collect();
        let at = self.stamp();
        self.report(at, node, &format!("does{words}"));
    }
}

fn parse_gossip(body: &[u8], nodes: u32) -> Result<States, String> {
    let entries: BTreeMap<String, u32> = serde_json::from_slice(body)
        .map_err(|error| format!("Expected a JSON object of node IDs and versions, such as {{\"1\": 3}}: {error}."))?;
    let check = |(key, version): (String, u32)| match key.parse::<u32>() {
        Ok(0) | Err(_) => Err(format!("“{key:.40}” is not a node ID. Use a number from 1 to {nodes}.")),
        Ok(node) if node > nodes && version > 0 => {
            Err(format!("Node {node} is over the limit of {nodes}. Restart the cluster with a larger --nodes."))
        }
        Ok(_) if version >= Update::CORRUPT_BIT => {
            Err(format!("Version {version} is over the limit of {}.", Update::CORRUPT_BIT - 1))
        }
        Ok(node) => Ok((node, version)),
    };
    entries.into_iter().map(check).collect()
}

/// Reads the table in a neighbor's response, skipping entries that are not a node ID and a version.
pub fn read_states(table: &Value) -> Option<States> {
    let entry = |(key, version): (&String, &Value)| Some((key.parse().ok()?, u32::try_from(version.as_u64()?).ok()?));
    Some(table.as_object()?.iter().filter_map(entry).collect())
}

/// Reads the table in a response to `POST /gossip`.
pub fn read_reply(body: &[u8]) -> Option<States> {
    read_states(&serde_json::from_slice::<Value>(body).ok()?["current_state"])
}

/// Returns the body of a `POST /gossip` that carries `updates`.
pub fn encode(updates: &[Update]) -> Vec<u8> {
    let written = updates.iter().filter(|update| update.subject != NodeId::NOBODY);
    json!(latest(written.map(|update| (update.subject.number(), update.version)))).to_string().into()
}

/// Returns the highest version of each writer. A writer has several if the protocol stores more than one key.
pub fn latest(versions: impl Iterator<Item = (u32, u32)>) -> States {
    let mut states = States::new();
    for (writer, version) in versions {
        let highest = states.entry(writer).or_default();
        *highest = version.max(*highest);
    }
    states
}

fn updates(states: &States) -> Vec<Update> {
    let written = states.iter().filter(|(_, version)| **version > 0);
    written.map(|(writer, version)| Update { subject: NodeId::new(*writer), version: *version }).collect()
}
