//! Looks up a single message and its outcome, for a user who is following it.

use super::log::LogLine;
use crate::engine::frame::fate_of;
use crate::observe::Fate;
use crate::observe::flights::Flight;
use crate::observe::recorder::{Event, Line, Recorder};
use crate::time::Instant;
use serde::Serialize;

/// Identifies a message, on every branch in which it is sent.
///
/// If the network duplicates the message, this refers to the copy that was created first.
#[derive(Clone, Copy, Debug)]
pub struct Name {
    /// The sender's node number.
    pub from: u32,
    /// The receiver's node number.
    pub to: u32,
    /// Position in the protocol's list of message kinds.
    pub kind: u8,
    /// The time at which the message was sent.
    pub sent: Instant,
}

/// A message and its outcome so far. Times are in microseconds.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageView {
    /// The sender's node number.
    pub from: u32,
    /// The receiver's node number.
    pub to: u32,
    /// Position in the protocol's list of message kinds.
    pub kind: u8,
    /// The delivery outcome, encoded as in [`Frame::fate`](crate::engine::frame::Frame::fate).
    pub fate: u8,
    /// Whether the message carries the update that the page is highlighting.
    pub carries: bool,
    /// The size on the wire, in bytes.
    pub bytes: u32,
    /// When the message was sent.
    pub sent_at: f64,
    /// When the message arrives, or would have arrived.
    pub arrives_at: f64,
    /// When the receiver finished handling the message, or delivery failed. `None` while it is in flight or queued.
    pub ended_at: Option<f64>,
    /// The log lines for the changes that the message caused at its receiver. Recorded only in small clusters.
    pub caused: Vec<LogLine>,
}

/// Returns the message `name` as of `now`, or `None` if the recorder does not have it. `tell` formats a log line.
pub fn look(
    recorder: &Recorder,
    now: Instant,
    name: &Name,
    tell: &dyn Fn(u64, &Line) -> LogLine,
) -> Option<MessageView> {
    let flight = recorder.flights(name.sent).find(|flight| is(flight, name))?;
    let (ended, caused) = if flight.has_ended() { end_of(recorder, flight) } else { (None, Vec::new()) };
    let ended = match flight.fate {
        _ if flight.has_ended() => Some(ended.unwrap_or(flight.arrives)),
        Fate::Arrives => None,
        _ => Some(flight.arrives).filter(|arrives| *arrives <= now),
    };
    Some(MessageView {
        from: name.from,
        to: name.to,
        kind: name.kind,
        fate: fate_of(flight),
        carries: flight.carries(),
        bytes: flight.bytes,
        sent_at: flight.sent.micros() as f64,
        arrives_at: flight.arrives.micros() as f64,
        ended_at: ended.map(|at| at.micros() as f64),
        caused: caused.into_iter().map(|(number, line)| tell(number, line)).collect(),
    })
}

fn is(flight: &Flight, Name { from, to, kind, sent }: &Name) -> bool {
    flight.sent == *sent && flight.from.number() == *from && flight.to.number() == *to && flight.kind == *kind
}

/// Returns the time at which the log records the message's end, and the lines that handling it added right after that.
fn end_of<'a>(recorder: &'a Recorder, flight: &Flight) -> (Option<Instant>, Vec<(u64, &'a Line)>) {
    let (first, lines) = recorder.log(0);
    // Lost messages are logged when they are sent.
    let is_loss = |line: &Line| matches!(line.event, Event::Message(_, Fate::Lost | Fate::Cut, _));
    let mut later = (first..).zip(lines).filter(|(_, line)| line.at >= flight.arrives && !is_loss(line));
    let is_end = |line: &Line| {
        (line.peer, line.node) == (flight.from, flight.to)
            && matches!(line.event, Event::Message(kind, ..) if kind == flight.kind)
    };
    let Some((_, end)) = later.find(|(_, line)| is_end(line)) else { return (None, Vec::new()) };
    let is_effect = |line: &Line| {
        (line.at, line.node) == (end.at, flight.to)
            && matches!(line.event, Event::Learned(..) | Event::Believed(..) | Event::Accused(..))
    };
    (Some(end.at), later.take_while(|(_, line)| is_effect(line)).collect())
}
