//! Records clients' reads and writes as the clients saw them.
//!
//! A node's own request log is not enough: an entry starts only when the node handles the request, uses the node's
//! clock, and may be lost in a crash. This record copies the outcomes from those logs and corrects for all three.

use crate::observe::Observer;
use crate::protocol::{NodeId, Order, Protocol};
use crate::report::{ClientRequest, RequestLog, Version};
use crate::sim::command::Command;
use crate::sim::{Cause, Simulation};
use crate::time::Instant;
use std::collections::BTreeMap;
use std::rc::Rc;

/// All client requests so far. A request's index never changes.
#[derive(Clone, Default)]
pub(in crate::sim) struct Requests {
    all: Vec<Recorded>,
    /// The indices of the requests that wait for a paused node, by that node and the command's index.
    held: BTreeMap<(NodeId, usize), usize>,
    /// The indices of all requests without an outcome, oldest first. May also include some that have finished.
    open: Vec<usize>,
    /// The index of the write that was most recently sent or handled. `latest_writes` holds that index for each key.
    latest_write: Option<usize>,
    latest_writes: BTreeMap<Rc<str>, usize>,
}

#[derive(Clone)]
struct Recorded {
    /// The index of the command that issued the request.
    command: usize,
    request: ClientRequest,
    /// The request's index in the node's own log. `None` if it is not in that log, or once its outcome has been copied.
    source: Option<usize>,
    /// The versions that the request wrote or read, as copied from its coordinators' logs.
    versions: Vec<Version>,
}

impl Requests {
    /// Adds a request, or replaces its entry if it was waiting for a paused node. Returns its index.
    fn insert(&mut self, command: usize, request: ClientRequest, source: Option<usize>) -> usize {
        let held = self.held.remove(&(request.node, command));
        let index = held.unwrap_or(self.all.len());
        if request.written.is_some() && (held.is_none() || request.served.is_some()) {
            self.latest_write = Some(index);
            self.latest_writes.insert(request.key.clone(), index);
        }
        let recorded = Recorded { command, request, source, versions: Vec::new() };
        if held.is_some() {
            self.all[index] = recorded;
        } else {
            self.all.push(recorded);
            self.open.push(index);
        }
        index
    }
}

impl<P: Protocol, O: Observer> Simulation<P, O> {
    /// Returns all client reads and writes so far, in the order sent. Their times are simulated time, not node clocks.
    pub fn requests(&self) -> RequestLog {
        let mut all = Vec::from_iter(&self.requests.all);
        all.sort_by_key(|recorded| (recorded.command, recorded.request.node));
        all.into_iter().map(|recorded| self.with_outcome(recorded)).collect()
    }

    pub(crate) fn request_count(&self) -> usize {
        self.requests.all.len()
    }

    pub(crate) fn request(&self, index: usize) -> ClientRequest {
        self.with_outcome(&self.requests.all[index])
    }

    /// Returns the versions that a write created or that a read found. The list may contain duplicates.
    pub(crate) fn request_versions(&self, index: usize) -> Vec<Version> {
        let Recorded { request, versions, .. } = &self.requests.all[index];
        let logged = (0..self.nodes.len()).flat_map(|node| self.logged_versions(NodeId::at(node), request));
        versions.iter().copied().chain(logged).collect()
    }

    /// Returns the index of the latest write to `key`, or to any key if it is `None`. A write that waited for a paused
    /// node is ordered by when the node handled it.
    pub(crate) fn latest_write(&self, key: Option<&str>) -> Option<usize> {
        key.map_or(self.requests.latest_write, |key| self.requests.latest_writes.get(key).copied())
    }

    /// Returns the index of the latest request that has no outcome yet.
    pub(crate) fn latest_waiting(&self) -> Option<usize> {
        self.requests.open.iter().copied().rfind(|index| self.request(*index).is_waiting())
    }

    /// Runs a node's handler for a command, and records it if it is a client's request.
    pub(in crate::sim) fn serve(&mut self, node: NodeId, command: usize, order: Order<'_>) {
        let position = self.own_log(node).len();
        self.run_handler(node, Cause::Other, &|protocol, state, ctx| protocol.order(state, ctx, order));
        let Some(logged) = self.own_log(node).get(position).filter(|_| self.is_up(node)) else {
            return self.record_unserved(node, command);
        };
        let (began, served) = (self.commands[command].at, Some(self.now));
        let mut request = ClientRequest { node, began, served, answer: None, failed: None, ..logged.clone() };
        if let (Some(clients), Order::Do(given)) = (self.protocol.reporter().clients(), order) {
            (request.named, request.is_set) = (clients.named(given.words), clients.removal.is_some());
        }
        self.record_request(command, request, Some(position));
    }

    /// Records a request that waits for a paused node. Ignores other commands.
    pub(in crate::sim) fn record_held(&mut self, node: NodeId, command: usize) {
        if let Some(request) = self.unserved(node, command) {
            let index = self.record_request(command, request, None);
            self.requests.held.insert((node, command), index);
        }
    }

    /// Records the failure of a request that a node refused or lost. Ignores other commands.
    pub(in crate::sim) fn record_unserved(&mut self, node: NodeId, command: usize) {
        if let Some(request) = self.unserved(node, command) {
            self.record_request(command, ClientRequest { failed: Some(self.now), ..request }, None);
        }
    }

    fn record_request(&mut self, command: usize, request: ClientRequest, source: Option<usize>) -> usize {
        while self.requests.open.last().is_some_and(|index| !self.request(*index).is_waiting()) {
            self.requests.open.pop();
        }
        self.requests.insert(command, request, source)
    }

    /// Copies the outcomes and versions from a node's log. If the node is down, marks its open requests as failed.
    ///
    /// Call this before the node's clock drift changes, and before a crash clears its memory.
    pub(in crate::sim) fn copy_outcomes(&mut self, node: NodeId) {
        let mut all = std::mem::take(&mut self.requests.all);
        for recorded in &mut all {
            for version in self.logged_versions(node, &recorded.request) {
                if !recorded.versions.contains(&version) {
                    recorded.versions.push(version);
                }
            }
            if recorded.request.node != node || recorded.source.is_none() {
                continue;
            }
            let mut request = self.with_outcome(recorded);
            if request.is_waiting() && !self.is_up(node) {
                request.failed = Some(self.now);
            }
            if !request.is_waiting() {
                (recorded.request, recorded.source) = (request, None);
            }
        }
        self.requests.all = all;
    }

    fn logged_versions(&self, coordinator: NodeId, request: &ClientRequest) -> impl Iterator<Item = Version> {
        // Ignore versions older than the request, because a node that lost its disk may reuse request IDs.
        let served = request.served.unwrap_or(Instant::NEVER);
        let logged = self.protocol.reporter().versions(self.node(coordinator), request.node, request.id);
        logged.iter().copied().filter(move |version| version.at >= served)
    }

    fn own_log(&self, node: NodeId) -> &[ClientRequest] {
        self.protocol.reporter().requests(self.node(node))
    }

    fn with_outcome(&self, recorded: &Recorded) -> ClientRequest {
        let mut request = recorded.request.clone();
        if let Some(logged) = recorded.source.and_then(|position| self.own_log(request.node).get(position)) {
            let on_run_clock = |steady| self.run_time(request.node, steady).max(request.served.unwrap_or_default());
            (request.answer, request.failed) =
                (logged.answer.map(|(at, items)| (on_run_clock(at), items)), logged.failed.map(on_run_clock));
        }
        request
    }

    /// Converts a past reading of a node's monotonic clock to simulated time. The drift must not have changed since.
    fn run_time(&self, node: NodeId, steady: Instant) -> Instant {
        let Some(machines) = &self.machines else { return steady };
        let ago = machines.real(node, machines.steady(node, self.now).since(steady));
        self.now - ago
    }

    /// Builds the record of a request that `node` has not handled. Returns `None` if the command is not a read or a
    /// write.
    fn unserved(&self, node: NodeId, command: usize) -> Option<ClientRequest> {
        let timed = &self.commands[command];
        let Command::Custom(custom) = &timed.command else { return None };
        self.protocol.reporter().clients()?.request(node, &custom.deed, &custom.words, timed.at)
    }
}
