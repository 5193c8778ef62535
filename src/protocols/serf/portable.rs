//! Validates Serf messages that come from outside the simulation.

use super::Serf;
use super::events::Event;
use super::members::Intent;
use super::packets::{Packet, SerfPayload};
use crate::protocol::{NodeId, Portable, Update};

/// The limit for a plausible Lamport time: about three days at a thousand events per second.
const LATEST: u32 = 1 << 28;

impl Portable for Serf {
    fn is_plausible(&self, packet: &Packet, to: NodeId, nodes: u32) -> bool {
        let is_intent = |intent: &Intent| intent.ltime < LATEST && (1..=nodes).contains(&intent.subject.number());
        let is_payload_plausible = match &packet.serf {
            SerfPayload::Nothing => true,
            SerfPayload::Broadcasts(broadcasts) => broadcasts.intents.iter().all(is_intent),
            SerfPayload::State(state) => {
                let clocks = [state.ltime, state.event_ltime].iter().all(|time| (1..LATEST).contains(time));
                clocks
                    && state.records.len() <= nodes as usize
                    && state.records.iter().all(|record| record.ltime() < LATEST)
            }
        };
        let is_event =
            |event: &Event| event.ltime < LATEST && event.bytes <= MAX_BYTES && event.update.is_plausible(nodes);
        is_payload_plausible && packet.events().all(is_event) && self.swim.is_plausible(&packet.memberlist, to, nodes)
    }

    fn telling(&self, updates: Vec<Update>) -> Option<Packet> {
        Some(Packet::telling(updates))
    }
}

/// The maximum size of an event in bytes. It must fit in a UDP datagram.
const MAX_BYTES: u32 = 65_507;
