//! Validates memberlist messages that come from outside the simulation.

use super::Swim;
use super::member_state::{MemberState, State};
use super::message::{Body, MemberUpdate, Message};
use crate::protocol::{NodeId, Portable, Update};

impl Portable for Swim {
    fn is_plausible(&self, message: &Message, to: NodeId, nodes: u32) -> bool {
        let body = match &message.body {
            Body::IndirectPing { target, .. } => *target != to && exists(*target, nodes),
            Body::Sync(all) | Body::SyncReply(all) => {
                all.len() <= nodes as usize && all.iter().all(|member_state| member_state.is_plausible())
            }
            _ => true,
        };
        body && message.member_updates.iter().all(|member_update| is_valid_update(member_update, nodes))
            && message.broadcasts.iter().all(|update| update.is_plausible(nodes))
    }

    fn telling(&self, updates: Vec<Update>) -> Option<Message> {
        Some(Message { broadcasts: updates.into(), ..Message::idle() })
    }
}

fn exists(node: NodeId, nodes: u32) -> bool {
    (1..=nodes).contains(&node.number())
}

/// Returns whether a peer could have sent `update`. Nodes never send the state `ConfirmedSuspect`.
fn is_valid_update(update: &MemberUpdate, nodes: u32) -> bool {
    let member_state = update.member_state();
    let is_news = member_state != MemberState::UNKNOWN && member_state.state() != Some(State::ConfirmedSuspect);
    is_news && member_state.is_plausible() && exists(update.subject(), nodes) && exists(update.source(), nodes)
}
