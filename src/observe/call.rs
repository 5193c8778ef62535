//! A record of one handler call in a replay: its input and its effects, with the protocol's types erased.

use super::marked_lines::Hit;
use crate::protocol::{Mark, NodeId, Update};
use crate::report::listing::{Line, Show, Trigger, names_timer};
use crate::time::Instant;
use serde::Serialize;
use std::collections::BTreeSet;
use std::rc::Rc;

/// The event that triggered a handler.
#[derive(Clone, Default)]
pub(crate) enum Input {
    Timer(Rc<str>),
    Message(Envelope),
    Command,
    #[default]
    Other,
}

/// A message that a call handled or sent.
#[derive(Clone)]
pub(crate) struct Envelope {
    /// The sender of an incoming message, or the receiver of an outgoing one.
    pub peer: NodeId,
    /// The name of the message's kind, such as `ping`.
    pub kind: Rc<str>,
    /// The most recently written update that the message carries.
    pub latest: Option<Update>,
}

#[derive(Clone, Default)]
pub(crate) struct Call {
    pub input: Input,
    pub marks: Vec<Mark>,
    pub sent: Vec<Envelope>,
    /// The labels of the timers that the handler set.
    pub timers: Vec<String>,
}

/// The run-time value shown beside a line of a pseudocode listing. The caller formats it as text.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LineValue {
    /// The type of the value, which determines what the other fields hold:
    ///
    /// | kind | `nodes` | `texts` | `numbers` |
    /// | --- | --- | --- | --- |
    /// | `from`, `to` | the sender or receivers | the latest update carried, if any | |
    /// | `nodes` | any | | |
    /// | `newer`, `stored` | | the new update, then the one that it replaces, if any | their versions |
    /// | `known` | the subjects, if any | the update that is not newer | its version and the one held |
    /// | `belief` | its subjects | the belief | |
    /// | `change` | the subjects, if any | | the old value if it changed, and the new value |
    /// | `share` | the subjects, if any | | the part and the whole |
    /// | `numbers`, `durations` | the subjects, if any | the operator, such as `>=` | its two sides; times in microseconds |
    /// | `flag` | | `True` or `False` | |
    /// | `elapsed` | | | microseconds |
    /// | `timer` | the subject, if any | | its start and end, in microseconds |
    pub kind: &'static str,
    /// The nodes that the value refers to.
    pub nodes: Vec<NodeId>,
    /// Update names and other text. Update names can be user input.
    pub texts: Vec<String>,
    /// The numeric parts of the value, as listed under `kind`.
    pub numbers: Vec<f64>,
}

impl LineValue {
    pub(crate) fn new(kind: &'static str, mut nodes: Vec<NodeId>, texts: Vec<String>, numbers: &[f64]) -> Self {
        nodes.retain(|node| *node != NodeId::NOBODY);
        let mut seen = BTreeSet::new();
        nodes.retain(|node| seen.insert(*node));
        Self { kind, nodes, texts, numbers: numbers.to_vec() }
    }

    /// Creates the display value for `update`, which replaces version `held` (0 for none).
    pub(super) fn update(kind: &'static str, update: Update, held: u32, name: Namer<'_>) -> Self {
        let mut texts = vec![name(update)];
        texts.extend((held > 0).then(|| name(Update { version: held, ..update })));
        Self::new(kind, Vec::new(), texts, &[update.version.into(), held.into()])
    }

    pub(crate) fn timer(subject: NodeId, start: Instant, end: Instant) -> Self {
        Self::new("timer", vec![subject], Vec::new(), &[start.micros() as f64, end.micros() as f64])
    }
}

/// A function that returns the display name of an update.
pub(crate) type Namer<'a> = &'a dyn Fn(Update) -> String;

impl Call {
    pub fn matches(&self, trigger: Trigger) -> bool {
        match (trigger, &self.input) {
            (Trigger::Timer(name), Input::Timer(fired)) => names_timer(name, fired),
            (Trigger::Message(kind), Input::Message(message)) => kind == &*message.kind,
            (Trigger::AnyMessage, Input::Message(_)) | (Trigger::Command, Input::Command) => true,
            _ => trigger == Trigger::Anything,
        }
    }

    /// Returns whether the call set the timer that a listing calls `name`.
    pub fn has_set(&self, name: &str) -> bool {
        self.timers.iter().any(|label| names_timer(name, label))
    }

    /// Returns the value to show beside a line that this call ran. `hit` is the mark that matched the line, if any.
    pub(super) fn value(&self, line: &Line, hit: Option<&Hit>, name: Namer<'_>) -> Option<LineValue> {
        let found = || match hit? {
            hit if line.sends.is_empty() => hit.value(line, name),
            hit => self.sent(line.sends, &hit.subjects, name),
        };
        let incoming = || {
            let message = self.incoming()?;
            Some(LineValue::new("from", vec![message.peer], message.latest.map(name).into_iter().collect(), &[]))
        };
        match line.show {
            Show::Auto | Show::Countdown => found().or_else(|| incoming().filter(|_| !line.triggers.is_empty())),
            Show::Nothing | Show::Elapsed => None,
            Show::Incoming => incoming(),
            Show::Sender => incoming().map(|value| LineValue { texts: Vec::new(), ..value }),
            Show::Receivers => found().map(|sent| LineValue::new("nodes", sent.nodes, Vec::new(), &[])),
        }
    }

    /// Describes the sent messages of the given `kinds`. If `receivers` names any node, only messages to those nodes
    /// count.
    fn sent(&self, kinds: &[&str], receivers: &[NodeId], name: Namer<'_>) -> Option<LineValue> {
        let to_anyone = receivers.iter().all(|node| *node == NodeId::NOBODY);
        let fits =
            |message: &&Envelope| kinds.contains(&&*message.kind) && (to_anyone || receivers.contains(&message.peer));
        let sent = self.sent.iter().filter(fits);
        let latest = sent.clone().next()?.latest.map(name).into_iter().collect();
        Some(LineValue::new("to", sent.map(|message| message.peer).collect(), latest, &[]))
    }

    fn incoming(&self) -> Option<&Envelope> {
        if let Input::Message(message) = &self.input { Some(message) } else { None }
    }
}
