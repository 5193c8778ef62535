//! A record of one handler call in a replay: its input and its effects, with the protocol's types erased.

use super::marked_lines::Hit;
use crate::protocol::{Belief, Mark, NodeId, Note, Update};
use crate::report::listing::{Evidence, Line, Show, Trigger, Variable, names_timer};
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
    pub has_updates: bool,
    /// The most recently written update that the message carries.
    pub latest: Option<Update>,
}

#[derive(Clone, Default)]
pub(crate) struct Call {
    pub input: Input,
    pub marks: Vec<Mark>,
    pub sent: Vec<Envelope>,
    pub notes: Vec<Note>,
    /// The labels of the timers that the handler set.
    pub timers: Vec<String>,
    pub has_answered: bool,
    pub before: Vec<Variable>,
    pub after: Vec<Variable>,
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
    /// | `known` | | the update that is not newer, if identified | if marked, its version and the one held |
    /// | `belief` | its subjects | the belief | |
    /// | `change` | the subjects, if any | | the first variable's old value if it changed, and its new value |
    /// | `share` | the subject, if any | | the part and the whole |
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

    /// Returns whether the handler call had the effect `evidence`, which implies that a pseudocode line ran.
    /// `sibling_ran` is whether the previous line with the same indentation ran.
    pub fn did(&self, evidence: Evidence, sibling_ran: bool) -> bool {
        match evidence {
            Evidence::Always => true,
            Evidence::Sent(kinds) => self.sent.iter().any(|message| kinds.contains(&&*message.kind)),
            Evidence::NotSent(kinds) => !self.did(Evidence::Sent(kinds), sibling_ran),
            Evidence::HasUpdates => self.incoming().is_some_and(|message| message.has_updates),
            Evidence::Learned => self.learned().is_some(),
            Evidence::Spreading(starts) => self.notes.contains(&Note::Spreading(starts)),
            Evidence::Believes(belief) => !self.subjects(belief).is_empty(),
            Evidence::BeliefChanged => self.first_belief().is_some(),
            Evidence::Started(name) => self.has_set(name),
            Evidence::TookOver => self.predecessor().is_some(),
            Evidence::Answered => self.has_answered,
            Evidence::Changed(name) => !named(&self.before, name).eq(named(&self.after, name)),
            Evidence::Unchanged(name) => !self.did(Evidence::Changed(name), sibling_ran),
            Evidence::Increased(name) => self.changes(name).iter().any(|(old, new)| new.value > *old),
            Evidence::Exists(name) => named(&self.after, name).next().is_some(),
            Evidence::Otherwise => !sibling_ran,
            Evidence::Either(any) => any.iter().any(|evidence| self.did(*evidence, sibling_ran)),
        }
    }

    /// Returns the value to show beside a line that this call ran. `hit` is the mark that matched the line, if any.
    pub(super) fn value(&self, line: &Line, hit: Option<&Hit>, name: Namer<'_>) -> Option<LineValue> {
        let found = || match hit {
            Some(hit) if line.sends.is_empty() => hit.value(line, name),
            Some(hit) => self.sent(line.sends, &hit.subjects, name),
            None => self.found(*line.evidence.first()?, name),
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
            Show::Receivers => found().map(|sent| nodes(sent.nodes)),
            Show::Change(variable) => self.change(variable),
            Show::Subject(variable) => named(&self.before, variable).next().map(|old| nodes(vec![old.subject])),
            Show::Share(part, whole) => self.share(part, whole),
            Show::ChangedFor(name) => Some(nodes(self.changes(name).iter().map(|(_, new)| new.subject).collect())),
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

    fn found(&self, evidence: Evidence, name: Namer<'_>) -> Option<LineValue> {
        let update = |kind| self.learned().map(|(update, held)| LineValue::update(kind, update, held, name));
        match evidence {
            Evidence::Sent(kinds) => self.sent(kinds, &[], name),
            Evidence::HasUpdates => update("newer").or_else(|| {
                let latest = self.incoming()?.latest.map(name).into_iter().collect();
                Some(LineValue::new("known", Vec::new(), latest, &[]))
            }),
            Evidence::Learned => update("stored"),
            Evidence::Believes(belief) => Some(nodes(self.subjects(belief))),
            Evidence::BeliefChanged => {
                let (_, belief) = self.first_belief()?;
                Some(LineValue::new("belief", self.subjects(belief), vec![belief.word().into()], &[]))
            }
            Evidence::TookOver => Some(LineValue::new("from", vec![self.predecessor()?], Vec::new(), &[])),
            Evidence::Changed(variable) | Evidence::Increased(variable) => self.change(variable),
            Evidence::Either(any) => self.found(*any.iter().find(|evidence| self.did(**evidence, false))?, name),
            _ => None,
        }
    }

    fn incoming(&self) -> Option<&Envelope> {
        if let Input::Message(message) = &self.input { Some(message) } else { None }
    }

    /// Returns the first update that the call stored, and the version that it replaced.
    fn learned(&self) -> Option<(Update, u32)> {
        self.notes.iter().find_map(|note| match *note {
            Note::Learned { update, held, .. } => Some((update, held)),
            _ => None,
        })
    }

    fn beliefs(&self) -> impl Iterator<Item = (NodeId, Belief)> {
        self.notes.iter().filter_map(|note| match *note {
            Note::Believes { subject, belief, .. } => Some((subject, belief)),
            _ => None,
        })
    }

    fn first_belief(&self) -> Option<(NodeId, Belief)> {
        self.beliefs().next()
    }

    fn subjects(&self, wanted: Belief) -> Vec<NodeId> {
        self.beliefs().filter(|(_, belief)| *belief == wanted).map(|(subject, _)| subject).collect()
    }

    fn predecessor(&self) -> Option<NodeId> {
        self.notes.iter().find_map(|note| if let Note::TookOver { from, .. } = note { Some(*from) } else { None })
    }

    /// Returns the old value and the new state of each variable with this name that changed.
    fn changes(&self, name: &str) -> Vec<(f64, Variable)> {
        let mut changes = Vec::new();
        for (index, new) in self.after.iter().enumerate().filter(|(_, variable)| variable.name == name) {
            let is_same = |old: &&Variable| old.subject == new.subject && old.name == name;
            // Most variables keep their index during a call, so try that index before searching.
            let old = self.before.get(index).filter(is_same).or_else(|| self.before.iter().find(is_same));
            let old = old.map_or(0.0, |old| old.value);
            if old != new.value {
                changes.push((old, *new));
            }
        }
        changes
    }

    fn change(&self, name: &str) -> Option<LineValue> {
        let changes = self.changes(name);
        let subjects = changes.iter().map(|(_, new)| new.subject).collect();
        Some(match changes.first() {
            Some((old, new)) => LineValue::new("change", subjects, Vec::new(), &[*old, new.value]),
            None => LineValue::new("change", subjects, Vec::new(), &[named(&self.after, name).next()?.value]),
        })
    }

    /// Returns the display value “`part` of `whole`” for two named variables. If there is a `part` variable for several
    /// nodes, picks a node whose membership status the call changed, or else the first whose variable changed.
    fn share(&self, part: &str, whole: &str) -> Option<LineValue> {
        let judged = named(&self.after, part).find(|part| self.beliefs().any(|(subject, _)| subject == part.subject));
        let part = judged.copied().or_else(|| Some(self.changes(part).first()?.1))?;
        let whole = named(&self.after, whole).next()?;
        Some(LineValue::new("share", vec![part.subject], Vec::new(), &[part.value, whole.value]))
    }
}

fn named<'a>(variables: &'a [Variable], name: &str) -> impl Iterator<Item = &'a Variable> {
    variables.iter().filter(move |variable| variable.name == name)
}

fn nodes(nodes: Vec<NodeId>) -> LineValue {
    LineValue::new("nodes", nodes, Vec::new(), &[])
}
