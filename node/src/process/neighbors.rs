//! Polls neighbors with `GET /`, to learn which of them are foreign nodes, whether those are up, which writers exist,
//! and what this node wrote before a restart. Other nodes' updates spread only by gossip, never by polling.

use super::foreign::{self, States};
use super::{Event, Process};
use crate::http::ServerEvent;
use gossip_workshop::protocol::NodeId;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::net::SocketAddr;

/// How often foreign neighbors (other programs that gossip in JSON) are polled, in microseconds.
const POLL_INTERVAL: u64 = 1_000_000;
/// Every third round also polls the neighbors that are not responding, and one of the other neighbors in turn.
const SLOW_POLL_EVERY: usize = 3;
/// A foreign neighbor is down after this many failed polls in a row, or as soon as it refuses a connection.
const MAX_FAILURES: u32 = 2;

/// A neighbor's response to a poll.
pub struct Snapshot {
    address: SocketAddr,
    states: States,
    /// The recent versions of this node's data that the neighbor has, each with the microseconds since it learned that
    /// version.
    history: Vec<(u32, u64)>,
    is_foreign: bool,
}

impl Snapshot {
    fn parse(address: SocketAddr, body: &[u8]) -> io::Result<Self> {
        let json: Value = serde_json::from_slice(body).unwrap_or_default();
        let invalid = || io::Error::new(ErrorKind::InvalidData, "it is not JSON with a \"states\" object");
        let states = foreign::read_states(&json["states"]).ok_or_else(invalid)?;
        let history = serde_json::from_value(json["history"].clone()).unwrap_or_default();
        Ok(Self { address, states, history, is_foreign: json["protocol"].is_null() })
    }
}

#[derive(Default)]
struct Neighbor {
    is_polling: bool,
    has_responded: bool,
    was_warned_about: bool,
    is_up: bool,
    failures: u32,
    foreign: Option<Foreign>,
}

#[derive(Default)]
struct Foreign {
    states: States,
    /// The nodes without any writes (version 0) that this neighbor was last told about.
    introduced: States,
}

#[derive(Default)]
pub struct Neighbors {
    all: BTreeMap<u32, Neighbor>,
    rounds: usize,
    /// When the next round of polls is due, in microseconds of the steady clock.
    pub next_poll: u64,
}

impl Neighbors {
    pub fn is_foreign(&self, node: u32) -> bool {
        self.all.get(&node).is_some_and(|neighbor| neighbor.foreign.is_some())
    }

    pub fn is_up(&self, node: u32) -> bool {
        self.all.get(&node).is_some_and(|neighbor| neighbor.is_up)
    }

    /// Whether the first round of polls has finished or run out of time.
    pub fn is_first_round_over(&self) -> bool {
        self.rounds > 1 || self.all.values().all(|neighbor| !neighbor.is_polling)
    }

    /// Returns, for the `hello` event, whether each neighbor that runs another program is up, and which versions it
    /// holds.
    pub fn describe_foreign(&self) -> Value {
        let describe = |(node, neighbor): (&u32, &Neighbor)| {
            let states = &neighbor.foreign.as_ref()?.states;
            Some((node.to_string(), json!({ "up": neighbor.is_up, "states": states })))
        };
        Value::Object(self.all.iter().filter_map(describe).collect())
    }
}

impl Process {
    /// Starts the polls that are due.
    pub(super) fn poll_neighbors(&mut self) {
        let (now, round) = (self.clock.now().steady.micros(), self.neighbors.rounds);
        if now < self.neighbors.next_poll {
            return;
        }
        (self.neighbors.next_poll, self.neighbors.rounds) = (now + POLL_INTERVAL, round + 1);
        let is_slow_round = round.is_multiple_of(SLOW_POLL_EVERY);
        let turn = (self.me.index() + round / SLOW_POLL_EVERY) % self.address_book.all().len().max(1);
        for (index, &node) in self.address_book.all().keys().enumerate() {
            let neighbor = self.neighbors.all.entry(node).or_default();
            let is_due = neighbor.foreign.is_some() || (is_slow_round && (!neighbor.is_up || index == turn));
            if is_due && !neighbor.is_polling {
                neighbor.is_polling = true;
                let events = self.events.clone();
                self.client.get_state(self.address_book.candidates(node), self.me.number(), move |response| {
                    let snapshot = response.and_then(|(address, body)| Snapshot::parse(address, &body));
                    let _ = events.send(Event::Polled(node, snapshot));
                });
            }
        }
    }

    pub(super) fn poll_succeeded(&mut self, node: u32, snapshot: Snapshot) {
        let Snapshot { address, states, history, is_foreign } = snapshot;
        let neighbor = self.neighbors.all.entry(node).or_default();
        let came_up = !neighbor.is_up || neighbor.foreign.is_none();
        if !neighbor.has_responded {
            self.writes.observe_history(&history, NodeId::new(node), self.clock.now().steady.micros());
        }
        let foreign = is_foreign.then(|| neighbor.foreign.take().unwrap_or_default());
        *neighbor = Neighbor { has_responded: true, is_up: true, foreign, ..Neighbor::default() };
        self.address_book.confirm(node, address);
        self.has_had_contact |= !is_foreign;
        self.observe_states(NodeId::new(node), &states);
        if is_foreign {
            if came_up {
                self.report_liveness(node, true);
            }
            self.track_foreign(node, address, states);
        } else {
            self.repeat_unreplicated_write();
        }
    }

    pub(super) fn poll_failed(&mut self, node: u32, error: &io::Error) {
        let neighbor = self.neighbors.all.entry(node).or_default();
        neighbor.is_polling = false;
        neighbor.failures += 1;
        if error.kind() == ErrorKind::InvalidData && !std::mem::replace(&mut neighbor.was_warned_about, true) {
            say!("Node {} cannot use node {node}'s response to GET /: {error}.", self.me);
        }
        if neighbor.is_up && (neighbor.failures >= MAX_FAILURES || error.kind() == ErrorKind::ConnectionRefused) {
            neighbor.is_up = false;
            if let Some(foreign) = &mut neighbor.foreign {
                *foreign = Foreign::default();
                self.report_liveness(node, false);
            }
        }
    }

    /// Reports changes in a foreign neighbor's versions. Also tells it about the nodes that exist but have not written
    /// yet (version 0), which no protocol's gossip mentions.
    fn track_foreign(&mut self, node: u32, address: SocketAddr, states: States) {
        let mut missing = self.states();
        missing.retain(|writer, version| *version == 0 && !states.contains_key(writer));
        let Some(Neighbor { foreign: Some(foreign), .. }) = self.neighbors.all.get_mut(&node) else { return };
        if !missing.is_empty() && missing != foreign.introduced {
            self.client.post(address, "/gossip", json!(missing).to_string().into(), drop);
        }
        foreign.introduced = missing;
        if foreign.states != states {
            foreign.states.clone_from(&states);
            self.speak_for(node, &states);
        }
    }

    fn report_liveness(&mut self, node: u32, is_up: bool) {
        let data = json!({ "node": node, "up": is_up, "at": self.stamp() });
        self.notify_watchers(&ServerEvent::named("foreign", &data.to_string()));
    }
}
