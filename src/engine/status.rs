//! The counters that every frame carries.

use serde::Serialize;

/// The counters of a run.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Status {
    /// In microseconds.
    pub now: f64,
    /// `now` in rounds.
    pub round: f64,
    /// Length of a round, in microseconds.
    pub interval: f64,
    /// How far this future has been seen, in microseconds.
    pub seen: f64,
    /// All nodes.
    pub nodes: u32,
    /// Those that are up.
    pub up: u32,
    /// Those that are up and know the watched update.
    pub knows: u32,
    /// Pairs of node and update where the node is spreading the update.
    pub spreading: f64,
    /// Updates so far.
    pub updates: usize,
    /// What the watched update is about: a writer, or 0 for what all share and if there is none.
    pub watched_origin: u32,
    /// Version of the watched update; 0 if there is none.
    pub watched_version: u32,
    /// Its words, if it has any and is the one value that all nodes share: not under a merge rule.
    pub watched_says: Option<String>,
    /// Timers and arrivals so far.
    pub events: f64,
    /// Messages sent so far.
    pub sent: f64,
    /// Messages that reached a running node.
    pub delivered: f64,
    /// Messages lost on the way.
    pub lost: f64,
    /// Messages that found the target down or no road open.
    pub undeliverable: f64,
    /// Messages that told something needed.
    pub useful: f64,
    /// Messages that told only what was known.
    pub redundant: f64,
    /// Bytes sent so far.
    pub bytes: f64,
    /// Messages on their way.
    pub in_flight: usize,
    /// Whether anti-entropy is on, where the protocol has it.
    pub anti_entropy: Option<bool>,
    /// Whether a road is closed.
    pub cut: bool,
    /// Messages that wait at the node where most do.
    pub deepest_inbox: usize,
    /// The most that ever waited at one.
    pub deepest_ever: usize,
    /// The longest that a message took through one node's link so far, in microseconds.
    pub slowest_link: f64,
    /// Whether the protocol tells the living from the dead.
    pub believes: bool,
    /// Running nodes that refuse their clients.
    pub refusing: usize,
    /// How often a running node came to suspect a running one.
    pub false_suspicions: f64,
    /// How often a running node came to take a running one for dead.
    pub false_positives: f64,
    /// How many nodes were ever taken for dead like that.
    pub falsely_accused: usize,
}
