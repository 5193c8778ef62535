//! The load on a central server, and the queues of limited links. Times are in microseconds.

use super::Reports;
use crate::observe::{Fate, Flight};
use crate::protocol::{Belief, NodeId, Shape};
use crate::sim::query::World;
use crate::sim::query::predicates::{has_limited_links, longest_wait};
use crate::time::{Duration, Instant, micros};
use serde::Serialize;
use std::cmp::Reverse;

/// A larger cluster is drawn as dots, which have no room for a queue each.
const MAX_NODES_WITH_WAITS: u32 = 120;
/// A new sample packet is chosen only this often, so that its label can be read.
const SAMPLE_MICROS: u64 = 3_000_000;

/// Where a cluster's traffic piles up at this moment.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Load {
    /// The central server, if the protocol has one.
    pub hub: Option<HubLoad>,
    /// The links' queues, if their capacity is limited.
    pub queues: Option<LinkQueues>,
}

/// The load on a central server.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct HubLoad {
    /// The server.
    pub node: NodeId,
    /// The rate of the requests that were sent to it during the last interval and not lost. It is 0 while the server is
    /// down, and `None` if the record of messages does not reach back that far.
    pub requests_per_second: Option<f64>,
}

/// How long messages have to wait for the nodes' links.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LinkQueues {
    /// For each node, the wait in the longer of its send and receive queues. Empty above 120 nodes.
    pub waits: Vec<f64>,
    /// The longest wait at any node.
    pub longest: f64,
    /// How long a healthy node waits for the ack of a probe, if nodes probe.
    pub probe_deadline: Option<f64>,
    /// A large gossip packet that takes longer than that deadline. `None` above 120 nodes.
    pub sample: Option<GossipPacket>,
}

/// A gossip packet in flight, and the membership updates in it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
#[allow(missing_docs)]
pub struct GossipPacket {
    pub from: NodeId,
    pub to: NodeId,
    pub kind: u8,
    pub sent: f64,
    pub arrives: f64,
    /// The most common status among the updates.
    pub claim: Belief,
    /// The first member that has this status.
    pub subject: NodeId,
    /// The number of other updates, of any status.
    pub more: usize,
}

impl Reports<'_> {
    /// Returns the load on the central server, and the links' queues.
    pub fn load(&self) -> Load {
        let world = self.present;
        Load {
            hub: world.mechanisms().hub.map(|node| HubLoad { node, requests_per_second: request_rate(world, node) }),
            queues: has_limited_links(world).then(|| queues(world)),
        }
    }
}

fn queues(world: &dyn World) -> LinkQueues {
    let micros = |duration: Duration| duration.micros() as f64;
    let listed = world.nodes().filter(|_| world.settings().nodes <= MAX_NODES_WITH_WAITS);
    LinkQueues {
        waits: listed.map(|node| micros(world.link_wait(node))).collect(),
        longest: micros(longest_wait(world)),
        probe_deadline: world.mechanisms().probe_deadline.map(micros),
        sample: sample_packet(world),
    }
}

fn sample_packet(world: &dyn World) -> Option<GossipPacket> {
    let deadline = world.mechanisms().probe_deadline.filter(|_| world.settings().nodes <= MAX_NODES_WITH_WAITS)?;
    let (kinds, recorder, now) = (world.kinds(), world.recorder(), world.now());
    let period_start = now.micros() - now.micros() % SAMPLE_MICROS;
    let is_candidate = |flight: &&Flight| {
        let is_on_its_way =
            flight.fate == Fate::Arrives && flight.sent.micros() <= period_start && flight.arrives > now;
        let is_late_gossip =
            flight.arrives > flight.sent + deadline && kinds[usize::from(flight.kind)].shape == Shape::Push;
        // On a circle of nodes, only a long arrow has room for a label.
        let (gap, nodes) = (flight.from.number().abs_diff(flight.to.number()), world.settings().nodes);
        is_on_its_way && is_late_gossip && gap.min(nodes - gap) >= nodes / 4
    };
    let numbers = world.undelivered_flights().into_iter();
    let candidates = numbers.filter_map(|number| Some((number, recorder.pending_flight(number).filter(is_candidate)?)));
    // Take the largest of those that stay for the whole period, or else the last to land.
    let shown_until = |flight: &Flight| flight.arrives.micros().min(period_start + SAMPLE_MICROS);
    let (number, flight) = candidates.max_by_key(|(number, flight)| (shown_until(flight), flight.bytes, *number))?;
    let rows = world.flight_contents(number)?.rows;
    let updates = Vec::from_iter(rows.iter().filter_map(|row| Some((row.node, row.belief?))));
    let count = |claim: Belief| updates.iter().filter(|(_, other)| *other == claim).count();
    let &(subject, claim) = updates.iter().min_by_key(|(_, claim)| Reverse(count(*claim)))?;
    let &Flight { from, to, kind, sent, arrives, .. } = flight;
    Some(GossipPacket {
        from,
        to,
        kind,
        sent: micros(sent),
        arrives: micros(arrives),
        claim,
        subject,
        more: updates.len() - 1,
    })
}

fn request_rate(world: &dyn World, hub: NodeId) -> Option<f64> {
    if !world.is_up(hub) {
        return Some(0.0);
    }
    let since = world.now() - world.interval();
    let flights = || world.recorder().flights(Instant::ZERO);
    let reaches_back = flights().next().is_some_and(|oldest| oldest.sent <= since);
    if !reaches_back && (flights().count() as u64) < world.tally().sent {
        return None;
    }
    let is_counted = |flight: &&Flight| flight.sent > since && flight.to == hub && flight.fate == Fate::Arrives;
    Some(flights().filter(is_counted).count() as f64 / world.interval().seconds())
}
