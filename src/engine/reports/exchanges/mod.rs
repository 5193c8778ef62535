//! Anti-entropy exchanges: which messages belong to one, what both nodes had, and what came of it.
//!
//! Nothing is recorded while a run plays. The first query starts a traced copy of the run, and later ones advance it.

mod comparison;
mod log;

pub use comparison::{ComparisonResult, Held, StateComparison, WriteStamp};
pub(in crate::engine) use log::KeptLog;

use super::Reports;
use crate::observe::Fate;
use crate::protocol::NodeId;
use crate::report::ExchangeContent;
use crate::time::{Instant, micros};
use log::Log;
use serde::Serialize;

/// The largest cluster for which exchanges are reported. The page draws no messages in a larger one.
const MAX_NODES: u32 = 120;
/// A report lists at most this many recent exchanges, and this many earlier ones that repaired a node.
const MAX_RECENT: usize = 256;
const MAX_REPAIRS: usize = 128;
/// The maximum number of rounds that a replay goes back.
const MAX_ROUNDS: u64 = 200;
/// The number of messages in the longest exchange: five levels of hashes, a digest, a request and the entries.
const MAX_MESSAGES: u64 = 8;

/// One anti-entropy exchange between two nodes. Times are in microseconds.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ExchangeView {
    /// The node that started the exchange.
    pub caller: NodeId,
    /// The node that `caller` chose to compare state with.
    pub peer: NodeId,
    /// The messages sent so far, in order.
    pub messages: Vec<ExchangeMessage>,
    /// The result of the exchange so far.
    pub outcome: ExchangeOutcome,
    /// When the exchange's last message arrived or failed; `None` while a message is undelivered.
    pub ended_at: Option<f64>,
    /// How many of the exchanges that began at the same instant, as in a synchronous round, have reached their peer.
    pub round_comparisons: usize,
}

/// One message of an exchange.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ExchangeMessage {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The index of the message's kind among the protocol's messages.
    pub kind: u8,
    /// When the message was sent.
    pub sent_at: f64,
    /// When the message arrives, or would have arrived.
    pub arrives_at: f64,
    /// The delivery outcome so far: a [`Fate`] as a number.
    pub fate: u8,
    /// When the receiver handled the message, or when a failed message would have arrived; `None` until then.
    pub ended_at: Option<f64>,
    /// What the message carries.
    pub content: ExchangeContent,
    /// The name of the latest update whose value the message carries.
    pub update: Option<String>,
    /// Whether that update deletes something.
    pub is_removal: bool,
    /// What the receiver found, if it compared the message with its own state.
    pub comparison: Option<StateComparison>,
    /// Whether the message brought the receiver a newer entry.
    pub repairs: bool,
    /// Whether the message repaired the node that had the older side of the latest comparison. With several
    /// differences, the other node may take something too.
    pub brings_newer: bool,
}

/// The result of an anti-entropy exchange.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ExchangeOutcome {
    /// A message is still undelivered, and none has repaired a node.
    Pending,
    /// At least one of the nodes took a newer entry.
    Repaired,
    /// The nodes found their states equal.
    Same,
    /// The nodes did not find their states equal, but neither took anything.
    NothingNew,
    /// A message was not delivered, and none repaired a node.
    Lost,
}

impl ExchangeView {
    /// Derives each message's `brings_newer` from the comparisons up to it.
    fn mark_newer(&mut self) {
        let mut stale = None;
        for message in &mut self.messages {
            if let Some(comparison) = &message.comparison {
                stale = match comparison.result {
                    ComparisonResult::SenderNewer => Some(message.to),
                    ComparisonResult::ReceiverNewer => Some(message.from),
                    _ => None,
                };
            }
            message.brings_newer = message.repairs && stale == Some(message.to);
        }
    }

    /// Derives `outcome` and `ended_at` from the messages.
    fn update_outcome(&mut self) {
        let messages = || self.messages.iter();
        let ended_at = messages().try_fold(0.0, |latest: f64, message| Some(latest.max(message.ended_at?)));
        let mut comparisons = messages().filter_map(|message| message.comparison.as_ref());
        self.outcome = if messages().any(|message| message.repairs) {
            ExchangeOutcome::Repaired
        } else if ended_at.is_none() {
            ExchangeOutcome::Pending
        } else if messages().any(|message| message.fate != Fate::Arrives as u8) {
            ExchangeOutcome::Lost
        } else if comparisons.any(|comparison| comparison.result == ComparisonResult::Same) {
            ExchangeOutcome::Same
        } else {
            ExchangeOutcome::NothingNew
        };
        self.ended_at = ended_at;
    }
}

impl Reports<'_> {
    /// Returns the exchanges that had not ended before `since`, and the earlier ones that delivered the watched
    /// update, in the order in which they began. Other earlier repairs may be listed too.
    ///
    /// The list is empty if the protocol does not [describe](crate::protocol::Reporter::exchange_step) its exchanges,
    /// above 120 nodes, and if the nodes hold megabytes of data.
    pub fn exchanges(&self, since: Instant) -> Vec<ExchangeView> {
        if self.present.settings().nodes > MAX_NODES || !self.present.can_trace_exchanges() {
            return Vec::new();
        }
        let limit = self.recent(MAX_ROUNDS);
        let start = since.min(self.first_repair()).clamp(limit, self.present.now());
        let kept = self.replays.exchanges.take().filter(|log| log.can_continue(start, self.present));
        let mut log = kept.unwrap_or_else(|| Log::new(start, (self.past.checkpoint)(self.lead_in(start).max(limit))));
        log.catch_up(self.present);
        let exchanges = log.select(micros(since));
        self.replays.exchanges.set(Some(log));
        exchanges
    }

    /// Returns when anti-entropy first delivered the highlighted update, or `NEVER`.
    fn first_repair(&self) -> Instant {
        let Some(spread) = self.present.recorder().watched_spread() else { return Instant::NEVER };
        let repairs = spread.heard.iter().zip(&spread.repaired).filter(|(_, is_repaired)| **is_repaired);
        repairs.map(|(at, _)| *at).min().unwrap_or(Instant::NEVER)
    }

    /// Returns a time early enough to precede the start of every exchange that is in progress at time `at`. An exchange
    /// that a paused node held up may have begun earlier.
    fn lead_in(&self, at: Instant) -> Instant {
        let flights = self.present.recorder().flights(Instant::ZERO);
        let slowest = flights.map(|flight| flight.arrives.since(flight.sent)).max().unwrap_or_default();
        at - slowest * MAX_MESSAGES
    }
}
