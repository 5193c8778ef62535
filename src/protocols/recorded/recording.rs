//! Parses a recording: the events that real nodes report, one per line. `report.rs` writes these lines.
//!
//! ```text
//! since 1734433200000000                     the start of the recording, in microseconds since 1970
//! message push push news                     a message kind: shape, name and label
//! believes                                   the nodes run a failure detector
//! absent 3 5                                 these nodes were not running at the start
//! 1734433201200000 1 does wrote:1:1          time, node, event
//! 1734433201300000 1 sends 2 0 24 1:1        to node 2, kind 0, 24 bytes, carrying update 1:1
//! 1734433201300104 2 hears 1 1734433201300000 useful learned:1:1
//! ```

use super::origins::MessageId;
use crate::knob::Problem;
use crate::protocol::{Belief, Means, NodeId, Shape, Update};
use crate::time::Instant;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The events reported so far. New events are only appended, at times that have not been replayed yet.
#[derive(Debug, Default)]
pub struct Recording {
    head: Head,
    /// Each node's events, in the order it reported them.
    nodes: Vec<Vec<Line>>,
    /// The effect of each message on its receiver, by sender and send time.
    heard: BTreeMap<(NodeId, u64), Effect>,
    /// The text of all lines. A line that arrived late, other than a send, carries the time at which it was replayed.
    text: String,
}

/// The header of a recording, which precedes the events.
#[derive(Clone, Debug, Default)]
pub struct Head {
    since: u64,
    /// The shape, name and label of each message kind.
    pub messages: Vec<(Shape, String, String)>,
    /// Whether the nodes run a failure detector.
    pub believes: bool,
    /// The nodes that were not running at the start, besides those of the `absent` setting.
    pub absent: BTreeSet<NodeId>,
}

/// A recorded event of one node.
#[derive(Clone, Debug)]
pub struct Line {
    pub at: Instant,
    pub event: RecordedEvent,
}

#[derive(Clone, Debug)]
pub enum RecordedEvent {
    Sends { to: NodeId, sent: u64, kind: u8, bytes: u32, tells: Rc<[Update]> },
    Hears { from: NodeId, sent: u64, notes: Rc<[StateChange]> },
    Does(Rc<[StateChange]>),
    Leaves,
}

/// The effect of a message on its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    Useful,
    Known,
    Refused,
    Nothing,
}

/// A change in a node's state, written as one word of a `hears` or `does` line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StateChange {
    Learned(Update, Means),
    Spreads(bool),
    Believes(NodeId, Belief, NodeId),
}

/// The maximum number of nodes in a recording. `MAX_BYTES` limits its text, and allows for a few hours of 50 nodes.
const MAX_NODES: usize = 10_000;
const MAX_BYTES: usize = 256 << 20;

impl Recording {
    /// Parses and appends lines. An event with a time before `soonest` is moved to `soonest`.
    pub fn read(&mut self, text: &str, soonest: Instant) -> Result<(), Problem> {
        if self.text.len() + text.len() > MAX_BYTES {
            return Err(Problem::new("program", "The recording has reached its limit of 256 MiB."));
        }
        for line in text.lines().filter(|line| !line.trim().is_empty()) {
            // Editors and mail programs add or change spaces, which carry no meaning here.
            let normalized = Vec::from_iter(line.split_whitespace()).join(" ");
            if self.read_line(&normalized, soonest).is_none() {
                return Err(Problem::new("program", format!("Invalid line in the recording: “{line}”.")));
            }
        }
        Ok(())
    }

    /// Returns the recording's header.
    pub fn head(&self) -> &Head {
        &self.head
    }

    /// Returns the whole recording as text that [`read`](Self::read) accepts.
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns the event of `node` at `index`.
    pub fn line(&self, node: NodeId, index: usize) -> Option<&Line> {
        self.nodes.get(node.index())?.get(index)
    }

    /// Returns the number of events of `node` before time `at`.
    pub fn before(&self, node: NodeId, at: Instant) -> usize {
        self.nodes.get(node.index()).map_or(0, |lines| lines.partition_point(|line| line.at < at))
    }

    /// Returns the effect of the message that `from` sent at `sent`, or `Nothing` if its receiver never reported it.
    pub fn effect(&self, from: NodeId, sent: u64) -> Effect {
        self.heard.get(&(from, sent)).copied().unwrap_or(Effect::Nothing)
    }

    /// Returns the kind of a message and when it was sent, if its sender reported it in time.
    pub(super) fn departure(&self, (sender, receiver, timestamp): MessageId) -> Option<(u8, Instant)> {
        let at = Instant::from_micros(timestamp.saturating_sub(self.head.since));
        let lines = &self.nodes.get(sender.index())?[self.before(sender, at)..];
        let kind = lines.iter().take_while(|line| line.at == at).find_map(|line| match line.event {
            RecordedEvent::Sends { to, sent, kind, .. } if (to, sent) == (receiver, timestamp) => Some(kind),
            _ => None,
        })?;
        (usize::from(kind) < self.head.messages.len()).then_some((kind, at))
    }

    fn read_line(&mut self, line: &str, soonest: Instant) -> Option<()> {
        let (first, rest) = line.split_once(' ').unwrap_or((line, ""));
        match first {
            "since" => self.head.since = rest.trim().parse().ok()?,
            "believes" => self.head.believes = true,
            "absent" => self.head.absent = rest.split(' ').map(number).collect::<Option<_>>()?,
            "message" => {
                let mut words = rest.splitn(3, ' ');
                let (shape, name) = (shape(words.next()?)?, words.next()?.to_string());
                self.head.messages.push((shape, name, words.next().unwrap_or("").to_string()));
            }
            _ => return self.read_event(first.parse().ok()?, rest, soonest),
        }
        self.text += &format!("{line}\n");
        Some(())
    }

    fn read_event(&mut self, told_at: u64, rest: &str, soonest: Instant) -> Option<()> {
        let mut words = rest.split(' ');
        let node = number(words.next()?).filter(|node| node.index() < MAX_NODES)?;
        let event = match words.next()? {
            "sends" => {
                let (to, kind) = (number(words.next()?)?, words.next()?.parse().ok()?);
                let bytes = words.next()?.parse().ok()?;
                let tells = words.map(update).collect::<Option<_>>()?;
                RecordedEvent::Sends { to, sent: told_at, kind, bytes, tells }
            }
            "hears" => {
                let (from, sent) = (number(words.next()?)?, words.next()?.parse().ok()?);
                let effect = match words.next()? {
                    "useful" => Effect::Useful,
                    "known" => Effect::Known,
                    "refused" => Effect::Refused,
                    _ => Effect::Nothing,
                };
                self.heard.insert((from, sent), effect);
                RecordedEvent::Hears { from, sent, notes: words.map(word).collect::<Option<_>>()? }
            }
            "does" => RecordedEvent::Does(words.map(word).collect::<Option<_>>()?),
            "leaves" => RecordedEvent::Leaves,
            _ => return None,
        };
        if self.nodes.len() <= node.index() {
            self.nodes.resize_with(node.index() + 1, Vec::new);
        }
        let lines = &mut self.nodes[node.index()];
        let soonest = soonest.micros().max(lines.last().map_or(0, |line| line.at.micros()));
        let at = told_at.saturating_sub(self.head.since).max(soonest);
        lines.push(Line { at: Instant::from_micros(at), event });
        // Store a late event with its replay time, so that it replays the same way again. A send keeps its original
        // time, which identifies the message.
        let is_late = told_at.saturating_sub(self.head.since) < at && !rest.contains(" sends ");
        let at = if is_late { self.head.since + at } else { told_at };
        self.text += &format!("{at} {rest}\n");
        Some(())
    }
}

fn number(text: &str) -> Option<NodeId> {
    text.parse().ok().filter(|number| *number > 0).map(NodeId::new)
}

fn update(text: &str) -> Option<Update> {
    let (subject, version) = text.split_once(':')?;
    Some(Update { subject: NodeId::new(subject.parse().ok()?), version: version.parse().ok().filter(|it| *it > 0)? })
}

fn shape(word: &str) -> Option<Shape> {
    Some(match word {
        "push" => Shape::Push,
        "request" => Shape::Request,
        "reply" => Shape::Reply,
        "exchange" => Shape::Exchange,
        "probe" => Shape::Probe,
        "repair" => Shape::Repair,
        _ => return None,
    })
}

fn word(text: &str) -> Option<StateChange> {
    let (first, rest) = text.split_once(':').unwrap_or((text, ""));
    let belief = match first {
        "wrote" => return Some(StateChange::Learned(update(rest)?, Means::Own)),
        "learned" => return Some(StateChange::Learned(update(rest)?, Means::Rumor)),
        "repaired" => return Some(StateChange::Learned(update(rest)?, Means::Repair)),
        "spreads" => return Some(StateChange::Spreads(true)),
        "rests" => return Some(StateChange::Spreads(false)),
        "unknown" => Belief::Unknown,
        "alive" => Belief::Alive,
        "suspect" => Belief::Suspect,
        "dead" => Belief::Dead,
        "left" => Belief::Left,
        _ => return None,
    };
    let (subject, source) = rest.split_once(':').unwrap_or((rest, "0"));
    Some(StateChange::Believes(number(subject)?, belief, NodeId::new(source.parse().ok()?)))
}
