//! The types with which a protocol describes its state and messages for display.
//!
//! A protocol returns these values from its [`Reporter`](crate::protocol::Reporter). It only describes one node or one
//! message; [`engine::reports`](crate::engine::reports) compares nodes and follows them over time.

mod caption;
mod card;
mod cluster;
mod direction;
mod discovery;
mod exchange;
mod fact;
mod freshness;
pub mod listing;
mod measure;
mod mechanisms;
mod membership_changes;
mod origin;
mod progress;
mod rolling_restart;
mod schedule;
mod service;
mod stop_rule;
mod trade_off;
mod version;

pub use caption::{Caption, Phase};
pub use card::{Card, Causality, Counter, Item, Row, Section, Status};
pub(crate) use cluster::FAILOVER_TIMED_OUT;
pub use cluster::{Category, Intent, Leadership, Quorums, ReplyKind};
pub use direction::Direction;
pub use discovery::{ExpectedLookup, LookupResult, ServiceCatalog, Services};
pub(crate) use exchange::{Comparison, Difference};
pub use exchange::{ExchangeContent, ExchangeStep};
pub use fact::{Fact, default_id};
pub use freshness::RequestStatus;
pub use measure::{Action, Measure, Reason, Unit};
pub use mechanisms::Mechanisms;
pub use membership_changes::{CommandPhase, JoinPlan, MembershipChanges, PendingLeave};
pub use origin::Origin;
pub use progress::{Count, Progress, Wait};
pub use rolling_restart::{RollingRestart, StormPreset};
pub use schedule::{Schedule, Victims};
pub(crate) use service::DEFAULT_KEY;
pub use service::{ClientRequest, Clients, RequestLog, Service, Unavailability};
pub use stop_rule::StopRule;
pub(crate) use trade_off::common;
pub use trade_off::{Cap, Impact, Role, TradeOff, Trend};
pub use version::{Holding, Version};

use crate::ids::NodeId;
use crate::time::{Duration, Instant};
use std::collections::BTreeMap;

/// How a protocol decides that a node has failed.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub enum Detector {
    /// A peer is declared failed when its φ (phi accrual suspicion level) exceeds this threshold.
    Phi(f64),
    /// A peer is declared failed when it has been silent for longer than this.
    Timeout(Duration),
    /// A suspicion is not refuted in time: see [`countdowns`](crate::protocol::Reporter::countdowns).
    Suspicion,
}

/// One node's state in a distributed computation of an average.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Estimate {
    /// The node's own value.
    pub input: f64,
    /// The node's current estimate of the average.
    pub value: f64,
}

impl Estimate {
    /// An estimate counts as accurate if its relative error is at most this.
    pub(crate) const ACCURACY: f64 = 0.01;
    /// Estimates count as agreeing if their relative difference is at most this.
    pub(crate) const AGREEMENT: f64 = 0.001;

    /// Returns the relative error of `value`. If the average is zero, it divides by 1 instead, as inputs are integers.
    pub(crate) fn error(value: f64, average: f64) -> f64 {
        (value - average).abs() / if average == 0.0 { 1.0 } else { average.abs() }
    }

    /// Formats `value` with `min_decimals`, or with as many as three significant digits need. Those are within 0.5%.
    pub(crate) fn format(value: f64, min_decimals: usize) -> String {
        /// Anything smaller is a rounding error around zero.
        const MAX_DECIMALS: usize = 9;
        let has_three_digits = |decimals: &usize| value.abs() * f64::from(10_u32.pow(*decimals as u32)) >= 100.0;
        let decimals = (min_decimals..MAX_DECIMALS).find(has_three_digits).unwrap_or(MAX_DECIMALS);
        let mut text = format!("{value:.decimals$}");
        let zeros = text.len() - text.trim_end_matches('0').len();
        text.truncate(text.len() - zeros.min(decimals - min_decimals));
        text
    }
}

/// The time on a node's own clocks.
#[derive(Clone, Copy, Debug)]
pub struct Clocks {
    /// The wall clock, which can be set. On a real node, it counts from the Unix epoch.
    pub wall: Instant,
    /// The monotonic clock. It must start near zero, as protocols store deadlines in few bits.
    pub steady: Instant,
}

/// The state of one node's failure detector for one peer.
pub struct Reading {
    /// A value that identifies the peer's latest heartbeat. It changes whenever a new heartbeat arrives.
    pub heartbeat: u64,
    /// A function that predicts the detector's value (φ, or the silence in seconds) if the given extra time passes
    /// without a heartbeat.
    pub value_after: Box<dyn Fn(Duration) -> f64>,
}

impl Reading {
    /// Creates the state of a plain timeout detector whose peer has been silent for `silence`.
    pub fn silence(heartbeat: u64, silence: Duration) -> Self {
        Self { heartbeat, value_after: Box::new(move |more| (silence + more).seconds()) }
    }
}

/// Where a key belongs under consistent hashing.
#[derive(Clone, Debug)]
pub struct Placement {
    pub(crate) clockwise: Vec<NodeId>,
    pub(crate) replicas: usize,
    /// The physical node of each virtual node (vnode) that could serve the key, so a node can appear many times. Set
    /// only if quorums count vnodes.
    pub(crate) vnode_hosts: Option<Vec<NodeId>>,
    /// Whether the ring has at least as many members as the replication factor.
    pub(crate) is_full: bool,
}

impl Placement {
    /// The number of nodes that follow the replicas on the ring and are kept for drawing.
    const SUCCESSORS: usize = 7;
    /// At least this many members are kept, so that the stage can draw the whole ring: 12 nodes, and three that join.
    pub(crate) const MIN_KEPT: usize = 15;

    /// Creates a placement from the ring's distinct members, clockwise from the key. The first `replicas` store the
    /// key.
    pub fn new(clockwise: impl Iterator<Item = NodeId>, replicas: u32) -> Self {
        // The ring iterator has no size hint. This capacity is enough for the usual replica counts.
        let mut nodes = Vec::with_capacity(Self::MIN_KEPT);
        nodes.extend(clockwise.take(Self::MIN_KEPT.max(replicas as usize + Self::SUCCESSORS)));
        let is_full = nodes.len() >= replicas as usize;
        Self { replicas: nodes.len().min(replicas as usize), is_full, clockwise: nodes, vnode_hosts: None }
    }

    /// Returns the nodes that store the key.
    pub fn owners(&self) -> &[NodeId] {
        &self.clockwise[..self.replicas]
    }

    /// Returns the replicas and the few nodes that follow them.
    pub(crate) fn nearest(&self) -> &[NodeId] {
        &self.clockwise[..self.clockwise.len().min(self.replicas + Self::SUCCESSORS)]
    }
}

/// A position in a Merkle tree: the level, with the root at 0, and the index within that level.
pub type Cell = (u32, u32);

/// One replica's Merkle tree.
#[derive(Clone, Debug)]
pub struct Merkle {
    /// Identifies the key range that the tree covers.
    pub range: u64,
    /// The number of children of each inner tree node.
    pub fanout: u32,
    /// Levels below the root.
    pub depth: u32,
    /// The hash of every tree node that has entries below it, by position.
    pub hashes: BTreeMap<Cell, u64>,
    /// The entries that were hashed.
    pub entries: Vec<MerkleEntry>,
}

/// An entry under a Merkle tree.
#[derive(Clone, Debug)]
pub struct MerkleEntry {
    /// The index of the leaf that contains the entry.
    pub leaf: u32,
    /// The entry's value, with one row per sibling.
    pub rows: Vec<Row>,
    /// The entry's size in a message, in bytes.
    pub bytes: u32,
}

/// The step of a Merkle tree comparison that one message carries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MerkleStep {
    /// See [`Merkle::range`].
    pub range: u64,
    /// The positions of the tree nodes whose hashes the message carries. Empty if the message carries entries instead.
    pub cells: Vec<Cell>,
}

/// Abbreviates a hash to its first three hexadecimal digits.
pub fn short_hash(hash: u64) -> String {
    format!("{:03x}", hash >> 52)
}
