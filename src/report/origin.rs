//! What really caused an event that a recording replays.

use crate::names::NodeId;
use crate::time::Instant;

/// The cause of a replayed note. One handler may replay several events, so its own input says nothing about them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Origin {
    /// A message.
    Message {
        /// Its sender.
        from: NodeId,
        /// The index of its kind.
        kind: u8,
        /// When it left.
        sent: Instant,
    },
    /// One of the node's timers.
    Timer,
    /// A client's write.
    Client,
    /// Something that the recording does not show.
    Unknown,
}
