//! A run's state with the protocol's type erased. The [predicates](super::predicates) are read from it.

use super::has_spread_ended;
use crate::belief::Census;
use crate::observe::{Observer, Tally};
use crate::protocol::{Belief, Knowledge, NodeId, Protocol, Range, Ring, Update};
use crate::report::{
    ClientRequest, Clients, Estimate, Holding, Mechanisms, Placement, RequestLog, Row, Service, Version,
};
use crate::settings::Settings;
use crate::sim::Simulation;
use crate::sim::network::Cuts;
use crate::time::Instant;
use std::borrow::Cow;

/// The methods of [`Simulation`] and [`Reporter`](crate::protocol::Reporter) that both the page's reports and the lab's
/// measurements need.
pub(crate) trait Cluster {
    fn now(&self) -> Instant;
    fn settings(&self) -> &Settings;
    fn tally(&self) -> &Tally;
    fn is_up(&self, node: NodeId) -> bool;
    fn is_frozen(&self, node: NodeId) -> bool;
    fn cuts(&self) -> Option<&Cuts>;
    fn knowledge(&self, node: NodeId, update: Update) -> Knowledge;
    fn recipients(&self, update: Update) -> Option<Vec<NodeId>>;
    fn telling_in_flight(&self) -> bool;
    fn has_spread_ended(&self) -> bool;
    fn estimate(&self, node: NodeId) -> Option<Estimate>;
    fn census(&self) -> Option<Cow<'_, Census>>;
    fn belief(&self, observer: NodeId, subject: NodeId) -> Belief;
    fn monitors(&self, observer: NodeId, subject: NodeId) -> bool;
    fn ring(&self) -> Option<Ring>;
    fn ranges(&self, node: NodeId) -> Vec<(Range, bool)>;
    fn service(&self, running: &[NodeId]) -> Option<Service>;
    fn accepts_clients(&self, node: NodeId) -> bool;
    fn clients(&self) -> Option<Clients>;
    fn mechanisms(&self) -> &Mechanisms;
    fn placement(&self, node: NodeId, key: &str) -> Option<Placement>;
    fn copies(&self, node: NodeId, key: &str) -> Vec<Row>;
    fn hint_owners(&self, node: NodeId, key: &str) -> Vec<NodeId>;
    fn holding(&self, node: NodeId, key: &str, hint_for: Option<NodeId>, write: &[Version]) -> Option<Holding>;
    fn request_count(&self) -> usize;
    fn request(&self, index: usize) -> ClientRequest;
    fn request_versions(&self, index: usize) -> Vec<Version>;
    fn latest_write(&self, key: Option<&str>) -> Option<usize>;
    fn latest_waiting(&self) -> Option<usize>;

    /// Returns whether `node` exists yet. Nodes can be added during a run.
    fn has_node(&self, node: NodeId) -> bool {
        node.number() <= self.settings().nodes
    }

    fn knows(&self, node: NodeId, update: Update) -> bool {
        self.knowledge(node, update) != Knowledge::Susceptible
    }

    fn sharded_ring(&self) -> Option<Ring> {
        self.ring().filter(|ring| ring.has_shards)
    }

    fn has_shards(&self) -> bool {
        self.sharded_ring().is_some()
    }

    /// Returns a copy of the log of all client requests.
    fn requests(&self) -> RequestLog {
        (0..self.request_count()).map(|index| self.request(index)).collect()
    }

    /// Returns whether the link between two nodes is open in both directions.
    fn are_linked(&self, a: NodeId, b: NodeId) -> bool {
        a == b || self.cuts().is_none_or(|cuts| !cuts.closes(a, b) && !cuts.closes(b, a))
    }
}

impl<P: Protocol, O: Observer> Cluster for Simulation<P, O> {
    fn now(&self) -> Instant {
        self.now()
    }

    fn settings(&self) -> &Settings {
        self.settings()
    }

    fn tally(&self) -> &Tally {
        self.tally()
    }

    fn is_up(&self, node: NodeId) -> bool {
        self.is_up(node)
    }

    fn is_frozen(&self, node: NodeId) -> bool {
        self.is_frozen(node)
    }

    fn cuts(&self) -> Option<&Cuts> {
        self.cuts()
    }

    fn knowledge(&self, node: NodeId, update: Update) -> Knowledge {
        self.knowledge(node, update)
    }

    fn recipients(&self, update: Update) -> Option<Vec<NodeId>> {
        self.protocol().recipients(update)
    }

    fn telling_in_flight(&self) -> bool {
        self.telling_in_flight()
    }

    fn has_spread_ended(&self) -> bool {
        let is_idle = || self.mechanisms().is_reactive && !self.is_undelivered(&|_, _, _| true);
        has_spread_ended(self) || is_idle()
    }

    fn estimate(&self, node: NodeId) -> Option<Estimate> {
        self.protocol().reporter().estimate(self.node(node))
    }

    fn census(&self) -> Option<Cow<'_, Census>> {
        self.census()
    }

    fn belief(&self, observer: NodeId, subject: NodeId) -> Belief {
        self.belief(observer, subject)
    }

    fn monitors(&self, observer: NodeId, subject: NodeId) -> bool {
        self.protocol().reporter().monitors(observer, subject, self.topology())
    }

    fn ring(&self) -> Option<Ring> {
        self.protocol().ring()
    }

    fn ranges(&self, node: NodeId) -> Vec<(Range, bool)> {
        self.ranges(node)
    }

    fn service(&self, running: &[NodeId]) -> Option<Service> {
        self.protocol().reporter().service(&Vec::from_iter(running.iter().map(|node| self.node(*node))))
    }

    fn accepts_clients(&self, node: NodeId) -> bool {
        self.protocol().reporter().accepts_clients(self.node(node))
    }

    fn mechanisms(&self) -> &Mechanisms {
        self.mechanisms()
    }

    fn clients(&self) -> Option<Clients> {
        self.protocol().reporter().clients()
    }

    fn placement(&self, node: NodeId, key: &str) -> Option<Placement> {
        self.protocol().reporter().placement(node, self.node(node), self.commons(), key)
    }

    fn copies(&self, node: NodeId, key: &str) -> Vec<Row> {
        self.protocol().reporter().copies(self.node(node), key)
    }

    fn hint_owners(&self, node: NodeId, key: &str) -> Vec<NodeId> {
        self.protocol().reporter().hint_owners(self.node(node), key)
    }

    fn holding(&self, node: NodeId, key: &str, hint_for: Option<NodeId>, write: &[Version]) -> Option<Holding> {
        self.protocol().reporter().holding(self.node(node), key, hint_for, write)
    }

    fn request_count(&self) -> usize {
        self.request_count()
    }

    fn request(&self, index: usize) -> ClientRequest {
        self.request(index)
    }

    fn request_versions(&self, index: usize) -> Vec<Version> {
        self.request_versions(index)
    }

    fn latest_write(&self, key: Option<&str>) -> Option<usize> {
        self.latest_write(key)
    }

    fn latest_waiting(&self) -> Option<usize> {
        self.latest_waiting()
    }
}
