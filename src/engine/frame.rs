//! A snapshot of a run for the page to draw, stored as parallel arrays.

use crate::belief::{Census, Countdown};
use crate::observe::flights::Flight;
use crate::observe::recorder::Recorder;
use crate::protocol::{Belief, Knowledge, NodeId, Protocol, Range};
use crate::sim::Simulation;
use crate::time::{Duration, Instant};

/// Bits of [`Frame::state`].
pub mod bits {
    /// The node is up.
    pub const UP: u8 = 1;
    /// The node has the watched update, whose spread the page displays.
    pub const KNOWS: u8 = 2;
    /// The node is spreading the watched update, whose spread the page displays.
    pub const SPREADING: u8 = 4;
    /// The node learned the displayed (watched) update through anti-entropy.
    pub const REPAIRED: u8 = 8;
    /// The node's process is paused.
    #[doc(alias = "PAUSED")]
    pub const FROZEN: u8 = 16;
    /// The node has never started.
    pub const ABSENT: u8 = 32;
    /// The node is down because it left the cluster, not because it crashed.
    pub const LEFT: u8 = 64;
}

/// Flags in the high bits of [`Frame::fate`]. The low bits hold the [`Fate`](crate::observe::Fate).
pub mod ended {
    /// The message carried only updates that the receiver already had.
    pub const REDUNDANT: u8 = 64;
    /// The message carried an update that the receiver needed.
    pub const USEFUL: u8 = 128;
}

/// The largest cluster for which a frame lists every suspicion timeout.
const MAX_NODES_FOR_ALL_COUNTDOWNS: usize = 12;
/// The largest cluster for which a frame lists each suspect's earliest timeout. More would be unreadable on screen.
const MAX_NODES_FOR_EARLIEST_COUNTDOWN: usize = 120;

/// The largest cluster for which a frame lists ring ranges and broadcast tree links. More would be unreadable on
/// screen.
const MAX_NODES_FOR_RANGES: usize = 120;

/// The largest cluster for which a frame lists each node's next gossip turn. Larger ones have no room to show it, and
/// finding it scans the whole event queue.
const MAX_NODES_FOR_TURNS: u32 = 12;

/// The maximum number of messages in one frame. More would be unreadable on screen.
const MAX_FLIGHTS: usize = 20_000;

/// A snapshot of a run as parallel arrays, most with one entry per node or per recent message.
///
/// Nodes are numbered from 1, and 0 means no node. Times are in microseconds.
#[derive(Clone, Debug, Default)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "FrameColumns"))]
pub struct Frame {
    /// Each node's state, as a set of [`bits`].
    #[cfg_attr(test, ts(type = "Uint8Array"))]
    pub state: Vec<u8>,
    /// The round in which each node first learned the displayed (watched) update, plus 1. It is 0 if the node has not
    /// learned the update.
    #[cfg_attr(test, ts(type = "Uint16Array"))]
    pub heard_round: Vec<u16>,
    /// When each node first learned the displayed (watched) update, or NaN if it has not.
    #[cfg_attr(test, ts(type = "Float64Array"))]
    pub heard_at: Vec<f64>,
    /// How many times each node has received the displayed (watched) update.
    #[cfg_attr(test, ts(type = "Uint16Array"))]
    pub times_heard: Vec<u16>,
    /// The node from which each node first learned the displayed (watched) update.
    #[cfg_attr(test, ts(type = "Uint32Array"))]
    pub parent: Vec<u32>,
    /// The protocol-defined group of each node.
    #[cfg_attr(test, ts(type = "Uint8Array"))]
    pub group: Vec<u8>,
    /// The number of messages waiting at each node.
    #[cfg_attr(test, ts(type = "Uint16Array"))]
    pub inbox: Vec<u16>,
    /// For each node, how many other running nodes consider it alive. Like `suspect`, `dead` and `left`, this is empty
    /// if the protocol does not track membership.
    #[cfg_attr(test, ts(type = "Uint16Array"))]
    pub alive: Vec<u16>,
    /// For each node, how many other running nodes suspect it.
    #[cfg_attr(test, ts(type = "Uint16Array"))]
    pub suspect: Vec<u16>,
    /// For each node, how many other running nodes consider it dead.
    #[cfg_attr(test, ts(type = "Uint16Array"))]
    pub dead: Vec<u16>,
    /// For each node, how many other running nodes know that it left.
    #[cfg_attr(test, ts(type = "Uint16Array"))]
    pub left: Vec<u16>,
    /// The suspected node of each pending suspicion timeout. Lists all timeouts up to 12 nodes, only each suspect's
    /// earliest up to 120 nodes, and none beyond that.
    #[cfg_attr(test, ts(type = "Uint32Array"))]
    pub suspected: Vec<u32>,
    /// The node that holds each suspicion.
    #[cfg_attr(test, ts(type = "Uint32Array"))]
    pub suspecting: Vec<u32>,
    /// When each suspicion times out and the suspect is declared dead.
    #[cfg_attr(test, ts(type = "Float64Array"))]
    pub suspicion_ends: Vec<f64>,
    /// The maximum duration of each suspicion, in microseconds.
    #[cfg_attr(test, ts(type = "Float64Array"))]
    pub suspicion_longest: Vec<f64>,
    /// When each node takes its next gossip turn, or 0 if it has none. Like `turn_every`, this is empty beyond 12
    /// nodes.
    #[cfg_attr(test, ts(type = "Float64Array"))]
    pub turn_at: Vec<f64>,
    /// The interval between each node's gossip turns.
    #[cfg_attr(test, ts(type = "Float64Array"))]
    pub turn_every: Vec<f64>,
    /// The node that holds each range of the key ring. Empty beyond 120 nodes.
    ///
    /// `range_first` and `range_last` are the range's first and last positions. `range_answers` is 1 if the node serves
    /// the range, and 0 if it only keeps a replica.
    #[cfg_attr(test, ts(type = "Uint32Array"))]
    pub range_node: Vec<u32>,
    #[allow(missing_docs)]
    #[cfg_attr(test, ts(type = "Float64Array"))]
    pub range_first: Vec<f64>,
    #[allow(missing_docs)]
    #[cfg_attr(test, ts(type = "Float64Array"))]
    pub range_last: Vec<f64>,
    #[allow(missing_docs)]
    #[cfg_attr(test, ts(type = "Uint8Array"))]
    pub range_answers: Vec<u8>,
    /// The sender on each link of a broadcast tree. Empty beyond 120 nodes.
    ///
    /// `link_to` is the receiver. `link_eager` is 1 if updates are pushed at once, and 0 if they are sent only on
    /// request.
    #[cfg_attr(test, ts(type = "Uint32Array"))]
    pub link_from: Vec<u32>,
    #[allow(missing_docs)]
    #[cfg_attr(test, ts(type = "Uint32Array"))]
    pub link_to: Vec<u32>,
    #[allow(missing_docs)]
    #[cfg_attr(test, ts(type = "Uint8Array"))]
    pub link_eager: Vec<u8>,
    /// The sender of each message.
    #[cfg_attr(test, ts(type = "Uint32Array"))]
    pub from: Vec<u32>,
    /// The receiver of each message.
    #[cfg_attr(test, ts(type = "Uint32Array"))]
    pub to: Vec<u32>,
    /// Each message's index in the protocol's list of message kinds.
    #[cfg_attr(test, ts(type = "Uint8Array"))]
    pub kind: Vec<u8>,
    /// Each message's [`Fate`](crate::observe::Fate), combined with the [`ended`] flags once it has been handled.
    #[cfg_attr(test, ts(type = "Uint8Array"))]
    pub fate: Vec<u8>,
    /// For each message, 1 if it carries the displayed (watched) update, and otherwise 0.
    #[cfg_attr(test, ts(type = "Uint8Array"))]
    pub carries: Vec<u8>,
    /// When each message was sent.
    #[cfg_attr(test, ts(type = "Float64Array"))]
    pub sent_at: Vec<f64>,
    /// When each message arrives, or would have arrived.
    #[cfg_attr(test, ts(type = "Float64Array"))]
    pub arrives_at: Vec<f64>,
    /// The total number of messages, including those omitted because the frame is full.
    pub flights_total: u32,
}

impl Frame {
    /// Takes a snapshot of `simulation`. Omits messages that ended before `since`.
    pub fn new<P: Protocol>(simulation: &Simulation<P, Recorder>, since: Instant) -> Self {
        let mut frame = Self::default();
        frame.add_nodes(simulation);
        if frame.state.len() <= MAX_NODES_FOR_RANGES {
            for node in (0..frame.state.len()).map(NodeId::at) {
                frame.add_ranges(node, &simulation.ranges(node));
                frame.add_links(node, &simulation.links(node));
            }
        }
        if simulation.settings().nodes <= MAX_NODES_FOR_TURNS {
            frame.add_turns(&simulation.next_turns());
        }
        if let Some(census) = simulation.census() {
            frame.add_beliefs(&census, &|node| simulation.belief(node, node));
            if census.by_member().len() <= MAX_NODES_FOR_EARLIEST_COUNTDOWN {
                let nodes = (0..census.by_member().len()).map(NodeId::at);
                let of = |node| simulation.countdowns(node).into_iter().map(move |countdown| (countdown, node));
                frame.add_countdowns(nodes.flat_map(of).collect());
            }
        }
        let (flights, total) = drawn_flights(simulation.observer(), since);
        frame.flights_total = total as u32;
        flights.into_iter().for_each(|flight| frame.add_flight(flight));
        frame
    }

    fn add_nodes<P: Protocol>(&mut self, simulation: &Simulation<P, Recorder>) {
        let nodes = simulation.settings().nodes as usize;
        let spread = simulation.observer().watched_spread();
        let interval = simulation.interval();
        for index in 0..nodes {
            let node = NodeId::at(index);
            let knowledge = spread.map(|spread| simulation.knowledge(node, spread.update));
            let heard = spread.map_or(Instant::NEVER, |spread| spread.heard[index]);
            let mut state = if simulation.is_up(node) { bits::UP } else { 0 };
            state |= match knowledge {
                None | Some(Knowledge::Susceptible) => 0,
                Some(Knowledge::Removed) => bits::KNOWS,
                Some(Knowledge::Infective) => bits::KNOWS | bits::SPREADING,
            };
            if state & bits::KNOWS > 0 && spread.is_some_and(|spread| spread.repaired[index]) {
                state |= bits::REPAIRED;
            }
            let round = match heard {
                Instant::NEVER => 0,
                heard => (heard.micros() / interval.micros() + 1).min(u64::from(u16::MAX)) as u16,
            };
            if simulation.is_frozen(node) {
                state |= bits::FROZEN;
            }
            // `process_epoch` counts how often the node has stopped, so a node that is down and has never stopped has
            // never started.
            if !simulation.is_up(node) && simulation.process_epoch(node) == 0 {
                state |= bits::ABSENT;
            }
            if simulation.observer().has_left(node) {
                state |= bits::LEFT;
            }
            self.state.push(state);
            self.inbox.push(simulation.inbox(node).min(usize::from(u16::MAX)) as u16);
            self.group.push(simulation.group(node) as u8);
            self.heard_round.push(round);
            self.heard_at.push(if heard == Instant::NEVER { f64::NAN } else { heard.micros() as f64 });
            self.times_heard.push(spread.map_or(0, |spread| spread.times[index]));
            self.parent.push(spread.map_or(0, |spread| spread.parent[index].number()));
        }
    }

    fn add_links(&mut self, node: NodeId, links: &[(NodeId, bool)]) {
        for (to, is_eager) in links {
            self.link_from.push(node.number());
            self.link_to.push(to.number());
            self.link_eager.push(u8::from(*is_eager));
        }
    }

    fn add_ranges(&mut self, node: NodeId, ranges: &[(Range, bool)]) {
        for (Range { first, last }, answers) in ranges {
            self.range_node.push(node.number());
            self.range_first.push(*first as f64);
            self.range_last.push(*last as f64);
            self.range_answers.push(u8::from(*answers));
        }
    }

    fn add_turns(&mut self, turns: &[Option<(Instant, Duration)>]) {
        for turn in turns {
            let (at, every) = turn.unwrap_or_default();
            self.turn_at.push(at.micros() as f64);
            self.turn_every.push(every.micros() as f64);
        }
    }

    /// Adds how many nodes assign each membership status to each node, excluding the node's `own` view of itself.
    fn add_beliefs(&mut self, census: &Census, own: &dyn Fn(NodeId) -> Belief) {
        for (index, status_counts) in census.by_member().iter().enumerate() {
            let others = status_counts.without(own(NodeId::at(index)));
            let count = |belief| others.of(belief).min(u32::from(u16::MAX)) as u16;
            self.alive.push(count(Belief::Alive));
            self.suspect.push(count(Belief::Suspect));
            self.dead.push(count(Belief::Dead));
            self.left.push(count(Belief::Left));
        }
    }

    fn add_countdowns(&mut self, mut all: Vec<(Countdown, NodeId)>) {
        all.sort_unstable_by_key(|(countdown, observer)| (countdown.subject, countdown.ends, *observer));
        if self.alive.len() > MAX_NODES_FOR_ALL_COUNTDOWNS {
            all.dedup_by_key(|(countdown, _)| countdown.subject);
        }
        for (countdown, observer) in all {
            self.suspected.push(countdown.subject.number());
            self.suspecting.push(observer.number());
            self.suspicion_ends.push(countdown.ends.micros() as f64);
            self.suspicion_longest.push(countdown.longest.micros() as f64);
        }
    }

    fn add_flight(&mut self, flight: &Flight) {
        self.from.push(flight.from.number());
        self.to.push(flight.to.number());
        self.kind.push(flight.kind);
        self.fate.push(fate_of(flight));
        self.carries.push(u8::from(flight.carries()));
        self.sent_at.push(flight.sent.micros() as f64);
        self.arrives_at.push(flight.arrives.micros() as f64);
    }
}

/// Returns the messages that fit in a frame, and the total number before that limit was applied.
pub(crate) fn drawn_flights(recorder: &Recorder, since: Instant) -> (Vec<&Flight>, usize) {
    let mut flights: Vec<&Flight> = recorder.flights(since).collect();
    let total = flights.len();
    flights.drain(..total.saturating_sub(MAX_FLIGHTS));
    (flights, total)
}

/// Encodes a message's delivery outcome as an entry of [`Frame::fate`].
#[doc(alias = "delivery outcome")]
pub fn fate_of(flight: &Flight) -> u8 {
    let mark = match (flight.was_useful(), flight.was_redundant()) {
        (true, _) => ended::USEFUL,
        (false, true) => ended::REDUNDANT,
        (false, false) => 0,
    };
    flight.fate as u8 | mark
}
