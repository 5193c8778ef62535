//! The original cause of an event that is replayed from a recording of real nodes.

use crate::ids::NodeId;
use crate::time::Instant;

/// The original cause of an event in a recording of real nodes. One handler call may replay several recorded events, so
/// the call's own trigger does not identify the cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Origin {
    /// A message.
    Message {
        /// The message's sender.
        from: NodeId,
        /// The index of the message's kind.
        kind: u8,
        /// When the message was sent.
        sent: Instant,
    },
    /// One of the node's timers.
    Timer,
    /// A client's write.
    Client,
    /// Something that the recording does not show.
    Unknown,
}
