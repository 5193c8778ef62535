//! Validates memberlist messages that come from outside the simulation.

use super::Swim;
use super::message::{Body, Fact, Message};
use super::standing::{Standing, State};
use crate::protocol::{NodeId, Portable, Update};

impl Portable for Swim {
    fn is_plausible(&self, message: &Message, to: NodeId, nodes: u32) -> bool {
        let body = match &message.body {
            Body::IndirectPing { target, .. } => *target != to && exists(*target, nodes),
            Body::Sync(all) | Body::SyncReply(all) => {
                all.len() <= nodes as usize && all.iter().all(|standing| standing.is_plausible())
            }
            _ => true,
        };
        body && message.facts.iter().all(|fact| is_fact(fact, nodes))
            && message.told.iter().all(|update| update.is_plausible(nodes))
    }

    fn telling(&self, told: Vec<Update>) -> Option<Message> {
        Some(Message { told: told.into(), ..Message::idle() })
    }
}

fn exists(node: NodeId, nodes: u32) -> bool {
    (1..=nodes).contains(&node.number())
}

/// Returns whether `fact` is a valid membership update. `Condemned` is a local state, so it is never valid in one.
fn is_fact(fact: &Fact, nodes: u32) -> bool {
    let standing = fact.standing();
    let is_news = standing != Standing::UNKNOWN && standing.state() != Some(State::Condemned);
    is_news && standing.is_plausible() && exists(fact.subject(), nodes) && exists(fact.source(), nodes)
}
