//! The simulated network between real nodes. It holds each message for as long as it would travel in a simulation.
//!
//! A datagram is lost, delayed or duplicated. A stream message waits for the handshake and the resends of the TCP
//! model, and is lost only if its connection times out. Each request has a connection of its own.

use super::network::{Network, Transmission};
use super::tcp::{Step, Transfer};
use crate::dice::Dice;
use crate::protocol::{Connection, NodeId};
use crate::time::{Duration, Instant};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, VecDeque};

/// The most bytes of a message that are split into segments. This bounds the memory that an untrusted size can take.
const MAX_PAYLOAD_BYTES: u32 = 64 << 10;
/// The most unanswered requests that are remembered for a pair of nodes. Some stream messages never get a reply.
const MAX_OPEN_REQUESTS: usize = 16;

/// What TCP needs to know about a stream message: its size, and its connection's timeouts in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StreamTerms {
    payload: u32,
    is_reply: bool,
    connect_timeout: Option<u64>,
    user_timeout: Option<u64>,
    deadline: Option<u64>,
    deadline_excludes_opening: bool,
}

impl StreamTerms {
    /// Describes a message of `payload` bytes on `connection`.
    pub fn new(connection: Connection, payload: u32) -> Self {
        Self {
            payload,
            is_reply: connection.is_reply,
            connect_timeout: connection.connect_timeout.map(Duration::micros),
            user_timeout: connection.user_timeout.map(Duration::micros),
            deadline: connection.deadline.map(Duration::micros),
            deadline_excludes_opening: connection.deadline_excludes_opening,
        }
    }

    /// Returns the message's connection. Without timeouts of its own it has Linux's, so no message waits forever.
    fn connection(self) -> Connection {
        let duration = |micros: u64| Duration::from_micros(micros).min(Duration::LONGEST);
        Connection {
            is_reply: self.is_reply,
            connect_timeout: self.connect_timeout.map(duration),
            user_timeout: Some(self.user_timeout.map_or(Connection::LINUX_TIMEOUT, duration)),
            deadline: self.deadline.map(duration),
            deadline_excludes_opening: self.deadline_excludes_opening,
            ..Connection::SINGLE_USE
        }
    }
}

/// A message that has crossed the network.
pub struct Arrival<M> {
    pub from: NodeId,
    pub to: NodeId,
    pub message: M,
    /// For a request on a stream, when its sender stops waiting for a reply. Pass it to [`Transit::expect_reply`].
    pub reply_by: Option<Instant>,
}

struct Held<M> {
    arrival: Arrival<M>,
    /// `None` once only the way to the receiver remains.
    transfer: Option<Box<Transfer>>,
}

/// The messages of type `M` that are on their way between real nodes. All times are on the caller's monotonic clock.
pub struct Transit<M> {
    network: Network,
    rng_key: u64,
    message_count: u64,
    /// The messages, by the time of their next step and then in the order sent.
    held: BTreeMap<(Instant, u64), Held<M>>,
    /// The deadlines of the unanswered requests, by sender and receiver. A node answers them in order of arrival.
    requests: BTreeMap<(NodeId, NodeId), VecDeque<Instant>>,
}

impl<M: Clone> Transit<M> {
    /// Creates an empty network. `rng_key` must differ for each process.
    pub fn new(network: Network, rng_key: u64) -> Self {
        Self { network, rng_key, message_count: 0, held: BTreeMap::new(), requests: BTreeMap::new() }
    }

    /// Sends a message on a `stream`, or else as a datagram.
    pub fn send(&mut self, now: Instant, from: NodeId, to: NodeId, stream: Option<StreamTerms>, message: M) {
        self.message_count += 1;
        let mut dice = Dice::from_key(self.rng_key, self.message_count);
        let mut held = Held { arrival: Arrival { from, to, message, reply_by: None }, transfer: None };
        let Some(terms) = stream else {
            let Transmission::Arrives(delay) = self.network.transmission(from, to, false, &mut dice) else { return };
            if let Some(delay) = self.network.second_copy(from, to, &mut dice) {
                let arrival = Arrival { message: held.arrival.message.clone(), ..held.arrival };
                self.held.insert((now + delay, self.message_count), Held { arrival, transfer: None });
                self.message_count += 1;
            }
            self.held.insert((now + delay, self.message_count), held);
            return;
        };
        let mut closes = Instant::NEVER;
        if terms.is_reply {
            closes = self.requests.get_mut(&(to, from)).and_then(VecDeque::pop_front).unwrap_or(Instant::NEVER);
        } else {
            held.arrival.reply_by = Some(Instant::NEVER);
        }
        let write = (terms.connection(), terms.payload.min(MAX_PAYLOAD_BYTES));
        held.transfer = Some(Transfer::new(&self.network, now, (from, to), write, closes, dice).into());
        self.held.insert((now, self.message_count), held);
    }

    /// Notes that `to` has received a request from `from`, whose reply is lost unless it arrives before `reply_by`.
    pub fn expect_reply(&mut self, now: Instant, from: NodeId, to: NodeId, reply_by: Instant) {
        let deadlines = self.requests.entry((from, to)).or_default();
        // A request that was never answered must not pass its deadline on to this one's reply.
        deadlines.retain(|deadline| *deadline > now);
        if deadlines.len() == MAX_OPEN_REQUESTS {
            deadlines.pop_front();
        }
        deadlines.push_back(reply_by);
    }

    /// Returns when to call [`take_arrival`](Self::take_arrival) next, or `None` if no message is on its way.
    pub fn due(&self) -> Option<Instant> {
        self.held.first_key_value().map(|((at, _), _)| *at)
    }

    /// Removes and returns the next message that has arrived by `now`.
    pub fn take_arrival(&mut self, now: Instant) -> Option<Arrival<M>> {
        loop {
            let ((at, number), mut held) = self.held.first_entry().filter(|first| first.key().0 <= now)?.remove_entry();
            let Some(transfer) = &mut held.transfer else { return Some(held.arrival) };
            // Each step runs at its own time, so that a caller who wakes late does not stretch TCP's schedule.
            let next = match transfer.advance(&self.network, at) {
                Step::Waits(next) => next,
                Step::Arrives(arrives) => {
                    held.arrival.reply_by = held.arrival.reply_by.and(Some(transfer.deadline()));
                    held.transfer = None;
                    arrives
                }
                Step::TimedOut => continue,
            };
            self.held.insert((next, number), held);
        }
    }

    /// Changes the network's settings or blocked links.
    pub fn change_network(&mut self, now: Instant, change: impl FnOnce(&mut Network)) {
        change(&mut self.network);
        // A handshake at a blocked link does not retry by itself.
        let is_dialing = |held: &Held<M>| held.transfer.as_ref().is_some_and(|transfer| transfer.is_dialing());
        let asleep: Vec<_> = self.held.extract_if((now, 0).., |_, held| is_dialing(held)).collect();
        self.held.extend(asleep.into_iter().map(|((_, number), held)| ((now, number), held)));
    }

    /// Discards the messages that a node which has just stopped was still trying to send, and the requests that it had
    /// yet to answer.
    pub fn stop(&mut self, node: NodeId) {
        self.held.retain(|_, held| held.transfer.is_none() || held.arrival.from != node);
        self.requests.retain(|(_, to), _| *to != node);
    }
}
