//! The counters that every frame carries.

use serde::Serialize;

/// The counters of a run.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Status {
    /// The current simulated time, in microseconds.
    pub now: f64,
    /// The current simulated time, in rounds.
    pub round: f64,
    /// Length of a round, in microseconds.
    pub interval: f64,
    /// The furthest time that was reached on the current branch, in microseconds.
    pub seen: f64,
    /// The number of nodes.
    pub nodes: u32,
    /// The number of nodes that are up.
    pub up: u32,
    /// The number of nodes that are up and have the watched update, which is the one that the page highlights.
    pub knows: u32,
    /// The number of `(node, update)` pairs in which the node is spreading the update.
    pub spreading: f64,
    /// The number of updates written so far.
    pub updates: usize,
    /// The node that wrote the highlighted update. It is 0 for the value that all nodes share, and if no update is
    /// highlighted.
    pub watched_origin: u32,
    /// The version of the highlighted update; 0 if there is none.
    pub watched_version: u32,
    /// The injected text of the highlighted update, if it has any and is the value that all nodes share (no merge
    /// rule).
    pub watched_says: Option<String>,
    /// The number of timer firings and message arrivals so far.
    pub events: f64,
    /// Messages sent so far.
    pub sent: f64,
    /// Messages that reached a running node.
    pub delivered: f64,
    /// Messages lost in transit.
    pub lost: f64,
    /// Messages whose receiver was down or unreachable.
    pub undeliverable: f64,
    /// Messages that carried an update that the receiver lacked.
    pub useful: f64,
    /// Messages that carried only updates that the receiver already had. NaN if the simulator cannot tell.
    pub redundant: f64,
    /// Bytes sent so far.
    pub bytes: f64,
    /// Messages currently in flight.
    pub in_flight: usize,
    /// Whether anti-entropy is on. `None` if the protocol has no such setting.
    pub anti_entropy: Option<bool>,
    /// Whether any link is blocked by a partition or a cut.
    pub cut: bool,
    /// The current length of the longest inbox.
    pub deepest_inbox: usize,
    /// The greatest length that any inbox has reached so far.
    pub deepest_ever: usize,
    /// The longest that a message took through one node's link so far, in microseconds.
    pub slowest_link: f64,
    /// Whether the protocol has a failure detector.
    pub believes: bool,
    /// The number of running nodes that reject client requests.
    pub refusing: usize,
    /// How many times a running node began to suspect another running node.
    pub false_suspicions: f64,
    /// How many times a running node declared another running node dead.
    pub false_positives: f64,
    /// The number of nodes that were ever declared dead while running.
    pub falsely_accused: usize,
}
