//! The clients' view of a cluster: its availability, and the outcomes of their requests.

use super::{Reason, Version, Wait};
use crate::ids::NodeId;
use crate::time::{Duration, Instant};
use serde::Serialize;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The key that a request uses if it specifies none. The simulator's sample updates are all about lunch.
pub(crate) const DEFAULT_KEY: &str = "lunch";

/// Whether a cluster can serve its clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Service {
    /// The cluster is available. The engine separately detects shards without a master and nodes that refuse clients.
    Up,
    /// Temporarily unavailable.
    Down,
    /// Unavailable until an operator intervenes.
    Lost(Reason),
}

/// Why a running node refuses clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Unavailability {
    /// In the node's view, some keys have no live master, and the node serves only while all have one.
    Uncovered,
    /// The node cannot reach a majority of the masters.
    Minority,
}

/// The syntax of a store's client commands, such as `put 3 key lunch`.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Clients {
    /// The command that writes.
    pub write: &'static str,
    /// The command that reads.
    pub read: &'static str,
    /// The keyword that precedes the key in a command, such as `key` in `put 3 key lunch`.
    pub key: &'static str,
    /// Whether the read and write quorums add up to more than the number of replicas.
    pub quorums_overlap: bool,
    /// The word that precedes the value of a write, and the possible values.
    pub(crate) values: (&'static str, &'static [&'static str]),
    /// The command that removes an item, if a key holds a set.
    pub(crate) removal: Option<&'static str>,
}

impl Clients {
    /// Creates the syntax from the write and read commands, and the keyword that precedes a key.
    pub const fn new(write: &'static str, read: &'static str, key: &'static str, quorums_overlap: bool) -> Self {
        Self { write, read, key, quorums_overlap, values: ("", &[]), removal: None }
    }

    /// Declares the keyword and possible values of a write, as in `put 3 item tea`. The failure search uses them to
    /// give each write a distinct value.
    #[must_use]
    pub const fn with_values(self, word: &'static str, values: &'static [&'static str]) -> Self {
        Self { values: (word, values), ..self }
    }

    /// Declares that a key holds a set, such as a shopping cart: a write adds an item, and `command` removes one.
    #[must_use]
    pub const fn with_removal(self, command: &'static str) -> Self {
        Self { removal: Some(command), ..self }
    }

    /// Returns the request for a command that `node` has not handled yet, or `None` if it is not a read, write or
    /// removal.
    pub(crate) fn request(self, node: NodeId, verb: &str, words: &[String], sent: Instant) -> Option<ClientRequest> {
        let (is_set, is_removal) = (self.removal.is_some(), self.removal == Some(verb));
        if verb != self.read && !self.is_write(verb) {
            return None;
        }
        let key = argument(words, self.key).unwrap_or(DEFAULT_KEY);
        let request = ClientRequest::new(0, key, (verb != self.read).then_some(0), sent);
        Some(ClientRequest { node, served: None, named: self.named(words), is_set, is_removal, ..request })
    }

    /// Returns the item that a command's arguments name, as a bit set with one bit set, or `None` if they name no item.
    pub(crate) fn named(self, words: &[String]) -> Option<u32> {
        let name = argument(words, self.values.0)?;
        1_u32.checked_shl(self.values.1.iter().position(|value| *value == name)? as u32)
    }

    /// Returns whether a command writes or removes.
    pub(crate) fn is_write(self, verb: &str) -> bool {
        verb == self.write || self.removal == Some(verb)
    }
}

fn argument<'a>(words: &'a [String], name: &str) -> Option<&'a str> {
    words.as_chunks().0.iter().rfind(|[key, _]| key == name).map(|[_, value]| value.as_str())
}

/// A client's read or write. Values are bit sets, with one bit per item.
///
/// In a node's own log, times are on that node's monotonic clock. In
/// [`Simulation::requests`](crate::sim::Simulation::requests), they are global simulation times.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ClientRequest {
    /// The ID that the node assigned to the request.
    pub id: u32,
    /// The key that is read or written.
    pub key: Rc<str>,
    /// The items that a write adds, as a bit set, or `None` for a read. The set is empty for a removal, and for a write
    /// that the node has not handled yet.
    pub written: Option<u32>,
    /// When the client sent the request.
    pub began: Instant,
    /// The time at which the request succeeded, and the items that it read, as a bit set. `None` if the request is
    /// pending or has failed.
    pub answer: Option<(Instant, u32)>,
    /// When the request was refused, timed out, or was lost in a crash.
    pub failed: Option<Instant>,
    /// When the node began to handle the request. `None` if it has not, for example because it is paused.
    pub served: Option<Instant>,
    /// The node that the client sent the request to. Unset in a node's own log.
    pub node: NodeId,
    /// The item that the client's command names, if any, as a bit set with one bit set.
    pub(crate) named: Option<u32>,
    /// Whether the key holds a set. Otherwise, it is a register.
    pub(crate) is_set: bool,
    /// Whether the request removes an item.
    pub(crate) is_removal: bool,
}

impl ClientRequest {
    fn new(id: u32, key: &str, written: Option<u32>, began: Instant) -> Self {
        let (key, served, node) = (key.into(), Some(began), NodeId::NOBODY);
        let (named, is_set, is_removal) = (None, false, written == Some(0));
        Self { id, key, written, began, answer: None, failed: None, served, node, named, is_set, is_removal }
    }

    /// Returns the items that a write adds or removes, as a bit set. Returns `None` for a read, or if the items are not
    /// known yet.
    pub(crate) fn changed(&self) -> Option<u32> {
        match self.written? {
            // A removal that specifies no item removes the first one that it reads.
            0 => self.named.or(self.answer.map(|(_, read)| read.isolate_lowest_one())),
            items => Some(items),
        }
    }

    /// Returns whether the request has neither succeeded nor failed.
    pub fn is_waiting(&self) -> bool {
        self.answer.is_none() && self.failed.is_none()
    }
}

/// The requests that clients have sent to one node, or to all nodes. The log is only for measurement, so protocols must
/// not hash it into the run's digest.
#[derive(Clone, Debug, Default)]
pub struct RequestLog {
    requests: Vec<ClientRequest>,
    /// The versions of the requests that this node has coordinated, keyed by the client's node and the request's ID.
    versions: BTreeMap<(NodeId, u32), Vec<Version>>,
}

impl RequestLog {
    /// Records a new request.
    pub fn begin(&mut self, id: u32, key: &str, written: Option<u32>, now: Instant) {
        self.requests.push(ClientRequest::new(id, key, written, now));
    }

    /// Records that a request succeeded. Ignores an id that was not recorded.
    pub fn succeed(&mut self, id: u32, read: u32, now: Instant) {
        if let Some(request) = self.requests.iter_mut().rfind(|request| request.id == id) {
            request.answer = Some((now, read));
        }
    }

    /// Records that a request failed. Ignores an id that was not recorded.
    pub fn fail(&mut self, id: u32, now: Instant) {
        if let Some(request) = self.requests.iter_mut().rfind(|request| request.id == id) {
            request.failed = Some(now);
        }
    }

    /// Records a version that this node has created or read, as the coordinator of request `id` at node `client`.
    pub fn add_version(&mut self, client: NodeId, id: u32, version: Version) {
        self.versions.entry((client, id)).or_insert_with(|| Vec::with_capacity(1)).push(version);
    }

    /// Returns what [`add_version`](Self::add_version) has recorded for a request.
    pub fn versions(&self, client: NodeId, id: u32) -> &[Version] {
        self.versions.get(&(client, id)).map_or(&[], Vec::as_slice)
    }

    /// Returns the running timeout of the latest request, if that request is still pending. `read` and `write` are the
    /// two timeout lengths.
    pub(crate) fn timeout(&self, now: Instant, read: Duration, write: Duration) -> Option<Wait> {
        let request = self.requests.last().filter(|request| request.is_waiting())?;
        let length = if request.written.is_some() { write } else { read };
        Some(Wait::running("request timeout", NodeId::NOBODY, length, now.since(request.began)))
    }

    /// Returns the requests in the order in which they began.
    pub fn requests(&self) -> &[ClientRequest] {
        &self.requests
    }
}

impl FromIterator<ClientRequest> for RequestLog {
    fn from_iter<I: IntoIterator<Item = ClientRequest>>(requests: I) -> Self {
        Self { requests: requests.into_iter().collect(), versions: BTreeMap::new() }
    }
}
