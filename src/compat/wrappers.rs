//! Deprecated functions, implemented with their replacements.

use crate::names::{NodeId, Update};
use crate::observe::{Fate, Flight, flights::Marks};
use crate::sim::command::Command;
use crate::time::Instant;

/// A message at the moment when it is sent.
#[derive(Clone, Copy, Debug)]
#[deprecated(since = "0.2.0", note = "use `Flight`")]
pub struct Dispatch {
    /// When the message was sent.
    pub sent: Instant,
    /// When the message arrives, or would have if it were not lost.
    pub arrives: Instant,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The index in the protocol's list of message kinds.
    pub kind: u8,
    /// The size on the wire, in bytes.
    pub bytes: u32,
    /// The delivery outcome, as far as it is known when the message is sent.
    pub fate: Fate,
}

impl Flight {
    /// Returns a message that was just sent. `carries` is whether it contains the watched update.
    #[deprecated(since = "0.2.0", note = "use a struct literal with `Marks::leaving`")]
    pub fn new(dispatch: &Dispatch, carries: bool) -> Self {
        let Dispatch { sent, arrives, from, to, kind, bytes, fate } = *dispatch;
        Self { sent, arrives, from, to, bytes, kind, fate, marks: Marks::leaving(carries) }
    }
}

impl Command {
    /// Returns the command's name if it is `leave`, `join`, `force-leave` or `ask`.
    #[deprecated(since = "0.2.0", note = "match on `Command::Own`")]
    pub fn special(&self) -> Option<&'static str> {
        let Self::Own(own) = self else { return None };
        ["leave", "join", "force-leave", "ask"].into_iter().find(|name| *name == own.deed)
    }
}

/// Formats an update as `subject:version`.
#[deprecated(since = "0.2.0", note = "format the fields of `Update`")]
pub fn name(update: Update) -> String {
    format!("{}:{}", update.subject, update.version)
}
