//! The properties that a challenge can require of a run.

mod state;
mod traffic;

use super::Violation;
use super::run::Run;
use crate::time::Duration;

/// A condition on the nodes' variables, or on the messages sent so far.
#[derive(Clone, Copy)]
pub(super) enum Property {
    /// Every running node has every update that was written, and no others.
    AllKnow,
    /// No running node has an update that no client wrote.
    NothingInvented,
    /// The average node has sent at most this many bytes so far, including packet headers.
    Bytes(u64),
    /// Every node's `average` is within this fraction of the mean of all IDs.
    Average(f64),
    /// Every node's `alive` is right about each node that started or crashed at least this long ago.
    Membership(Duration),
    /// Every update reached all running nodes within this time.
    MaxLatency(Duration),
    /// No node has sent anything for this long.
    SilentFor(Duration),
    /// Updates were sent only in reply to a request, one reply per request.
    OnlyPull,
    /// No node sent an update after receiving updates this many times.
    StopsAfter(u64),
    /// Messages traveled only along the links of the topology.
    NeighborsOnly,
    /// The nodes sent fewer messages than this per write.
    MessagesPerWrite(u64),
    /// No message had more bytes of payload than this.
    MaxMessageSize(u64),
    /// The messages sent during the preceding period had at most this many bytes of payload on average.
    MeanMessageSize(Duration, u64),
}

impl Property {
    /// Whether the check needs to know which messages contain updates.
    pub fn reads_messages(self) -> bool {
        matches!(self, Self::OnlyPull | Self::StopsAfter(_))
    }

    pub fn violation(self, run: &Run) -> Option<Violation> {
        match self {
            Self::AllKnow => state::missing_update(run).or_else(|| state::invented_update(run)),
            Self::NothingInvented => state::invented_update(run),
            Self::Bytes(limit) => traffic::too_many_bytes(run, limit),
            Self::Average(tolerance) => state::wrong_average(run, tolerance),
            Self::Membership(grace) => state::wrong_member(run, grace),
            Self::MaxLatency(limit) => state::slow_update(run, limit),
            Self::SilentFor(period) => traffic::late_message(run, period),
            Self::OnlyPull => traffic::unrequested_update(run).or_else(|| traffic::learned_without_asking(run)),
            Self::StopsAfter(times) => traffic::stale_rumor(run, times),
            Self::NeighborsOnly => traffic::shortcut(run),
            Self::MessagesPerWrite(limit) => traffic::too_many_messages(run, limit),
            Self::MaxMessageSize(limit) => traffic::oversized_message(run, limit),
            Self::MeanMessageSize(period, limit) => traffic::large_messages(run, period, limit),
        }
    }
}
