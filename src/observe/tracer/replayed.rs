//! Finds the causes of events in a recording of real nodes.
//!
//! One handler call replays all of a node's events that are due, so its own trigger says nothing about their causes.

use super::Tracer;
use crate::observe::event::{Event, Kind};
use crate::protocol::{NodeId, Shape};
use crate::report::Origin;
use crate::time::{Duration, Instant};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// How many arrivals are kept per node. A message that TCP held back takes effect many arrivals later.
const MAX_ARRIVALS: usize = 256;
/// How much later than in the recording a replay can send a message.
const MAX_SEND_DELAY: Duration = Duration::from_secs(1);

/// What a [`Tracer`] keeps about a recording.
#[derive(Clone)]
pub(super) struct Replayed {
    /// The shape of each message kind.
    shapes: Vec<Shape>,
    /// Each node's latest receive events, oldest first.
    arrivals: BTreeMap<NodeId, VecDeque<Rc<Event>>>,
}

impl Replayed {
    pub fn new(shapes: Vec<Shape>) -> Self {
        Self { shapes, arrivals: BTreeMap::new() }
    }

    pub fn add_arrival(&mut self, arrival: &Rc<Event>) {
        let arrivals = self.arrivals.entry(arrival.node).or_default();
        if arrivals.len() == MAX_ARRIVALS {
            arrivals.pop_front();
        }
        arrivals.push_back(arrival.clone());
    }
}

impl Tracer {
    /// Returns the cause of a message to `to`. A recording shows one only for a reply, right after its request.
    pub(super) fn cause_of_send(&self, to: NodeId, kind: u8) -> Option<Rc<Event>> {
        let Some(replayed) = &self.replayed else { return self.current.clone() };
        let is_reply = replayed.shapes.get(usize::from(kind)) == Some(&Shape::Reply);
        self.current.clone().filter(|event| is_reply && event.sender() == Some(to))
    }

    /// Returns the event that stands for the recorded `origin` of a change at `node`.
    pub(super) fn recorded_cause(&mut self, at: Instant, node: NodeId, origin: Origin) -> Option<Rc<Event>> {
        let (from, kind, sent) = match origin {
            Origin::Client | Origin::Unknown => return None,
            Origin::Timer => {
                return Some(self.create(
                    at,
                    node,
                    None,
                    Kind::Timer { name: "recorded event".into(), timeout: false },
                ));
            }
            Origin::Message { from, kind, sent } => (from, kind, sent),
        };
        let is_send = |send: &Rc<Event>| {
            let is_alike = matches!(send.kind, Kind::Send { to, kind: own, .. } if (to, own) == (node, kind));
            is_alike && send.node == from && (sent..sent + MAX_SEND_DELAY).contains(&send.at)
        };
        let mut arrivals = self.replayed.as_ref()?.arrivals.get(&node).into_iter().flatten();
        if let Some(arrival) = arrivals.find(|arrival| arrival.cause.as_ref().is_some_and(is_send)) {
            return Some(arrival.clone());
        }
        // The node has stopped waiting for a message that the replay still shows in flight, or has not traced.
        let in_flight = self.in_flight.iter().flatten().map(|sent| sent.event.clone());
        let send = in_flight.filter(is_send).min_by_key(|send| send.id);
        Some(self.create(at, node, send, Kind::Receive(from)))
    }
}
