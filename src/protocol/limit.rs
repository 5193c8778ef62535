//! Limits of the simulator that can affect a run's result. A run records those that it hits, to warn the user.

use serde::Serialize;

/// A limit that the real system does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Limit {
    /// The limit on the total bytes queued in all TCP connections.
    TcpQueue,
    /// The limit on the number of members with which a joining node exchanges its state.
    JoinContacts,
    /// The limit on the number of unreachable peers that a node handles individually.
    LostPeers,
    /// The upper limit on incarnation numbers.
    Incarnation,
    /// The upper limit on suspicion timeouts.
    SuspicionTimeout,
    /// The limit on a node's clock reading, beyond which the clock wraps around.
    Clock,
}

const ALL: [(Limit, &str); 6] = [
    (Limit::TcpQueue, "With 128 MB waiting in TCP, routine messages were dropped at a partition instead of delayed."),
    (Limit::JoinContacts, "A joining node stopped after 32 of its join addresses had answered."),
    (Limit::LostPeers, "A node that had lost over 20 peers reconnected less often, or combined failure reports."),
    (Limit::Incarnation, "A node could not refute an accusation, because incarnation numbers end at 8,191."),
    (Limit::SuspicionTimeout, "A suspicion timeout was shortened to about four years."),
    (Limit::Clock, "A node's clock wrapped around after 39 days."),
];

impl Limit {
    /// Returns a sentence that says how reaching the limit has changed a run.
    pub fn effect(self) -> &'static str {
        ALL[self as usize].1
    }
}

/// A set of limits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Limits(u8);

impl Limits {
    pub fn insert(&mut self, limit: Limit) {
        self.0 |= 1 << limit as u8;
    }

    /// Returns the number of limits in the set, or `None` if it is empty. This is the metric `limits_reached`.
    pub fn metric(self) -> Option<f64> {
        (self.0 > 0).then(|| self.0.count_ones().into())
    }

    pub fn iter(self) -> impl Iterator<Item = Limit> {
        ALL.into_iter().map(|(limit, _)| limit).filter(move |limit| self.0 >> *limit as u8 & 1 == 1)
    }
}
