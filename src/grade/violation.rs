//! A violated requirement.

use crate::grade::stepper::{CallQuery, Focus};
use crate::protocol::{NodeId, Update};
use crate::protocols::program::key;
use crate::protocols::program::monitor::Sent;
use crate::time::Instant;

/// A violated requirement, with its explanation.
#[derive(Clone, Debug)]
pub struct Violation {
    /// The node at fault, or `NodeId::NOBODY` if the violation concerns the whole cluster.
    pub node: NodeId,
    /// The update that the node lacks, if that is the violation.
    #[doc(alias = "update")]
    pub news: Option<Update>,
    pub(super) says: String,
    pub(super) at: Option<Instant>,
    /// Whether the run exceeded a budget, which makes it expensive to repeat.
    pub(super) over_budget: bool,
    /// When the traffic began to grow, if it exceeded the budget.
    pub(super) onset: Option<Instant>,
    /// The handler call to show, if more is known than the node and the time.
    pub(super) call: Option<CallQuery>,
    /// Whether `call` opens at a line that was seen to do something wrong in itself, such as raising an error or
    /// overwriting an update. An omission, a wrong result or too much traffic can come from any line.
    pub(super) blames_line: bool,
    /// Whether a correct program could have been this unlucky.
    pub(super) may_be_bad_luck: bool,
    pub(super) symptom: Symptom,
    /// The line of the error, if the program raised one or replaced `send`.
    pub(super) error_line: Option<u32>,
}

/// The kind of failure, which tells the diagnostic replay what to look for.
#[derive(Clone, Copy, Debug)]
pub(super) enum Symptom {
    /// The check's message is complete, so no replay is needed.
    Explained,
    /// A graded variable does not exist, or has the wrong type.
    Undefined(&'static str),
    /// The node lacks the update in [`Violation::news`].
    Missing,
    /// The node still lacked the update in [`Violation::news`] at this deadline.
    Late(Instant),
    /// The node's `alive` is wrong about this member.
    Member(NodeId),
    Average,
    /// The node sent this message when all should have been silent.
    Repeated(Sent),
}

impl Symptom {
    /// Returns the graded variable to watch in the replay.
    pub fn variable(self) -> Option<&'static str> {
        match self {
            Self::Explained => None,
            Self::Undefined(variable) => Some(variable),
            Self::Missing | Self::Late(_) | Self::Repeated(_) => Some("known"),
            Self::Member(_) => Some("alive"),
            Self::Average => Some("average"),
        }
    }
}

impl Violation {
    /// Creates a violation at `node` with the message `says`.
    pub fn new(node: NodeId, says: String) -> Self {
        Self {
            node,
            news: None,
            says,
            at: None,
            over_budget: false,
            onset: None,
            call: None,
            blames_line: false,
            may_be_bad_luck: false,
            symptom: Symptom::Explained,
            error_line: None,
        }
    }

    /// Creates a violation that occurred at time `at`.
    pub fn at(node: NodeId, says: String, at: Instant) -> Self {
        Self { at: Some(at), ..Self::new(node, says) }
    }

    /// Blames the latest call on `node` that fits `focus`, at or before `at`.
    pub(super) fn blaming(self, node: NodeId, at: Instant, focus: Focus) -> Self {
        Self { call: Some(CallQuery::latest(node, at, focus)), ..self }
    }

    /// Blames the call that `call` selects, if there is one.
    pub(super) fn blaming_call(self, call: impl Into<Option<CallQuery>>) -> Self {
        Self { call: call.into().or(self.call), ..self }
    }

    /// Marks the line at which the call opens as wrong in itself.
    pub(super) fn at_faulty_line(self) -> Self {
        Self { blames_line: true, ..self }
    }

    pub(super) fn with_symptom(self, symptom: Symptom) -> Self {
        Self { symptom, ..self }
    }

    /// Returns the call to blame: by default the node's last one, or without a node the last one that sent a message.
    pub(super) fn blamed_call(&self, ended: Instant) -> CallQuery {
        let focus = if self.node == NodeId::NOBODY { Focus::Send { to: NodeId::NOBODY } } else { Focus::Any };
        self.call.clone().unwrap_or_else(|| CallQuery::latest(self.node, self.at.unwrap_or(ended), focus))
    }

    /// Returns whether `other` is the same kind of failure, by comparing the messages without their numbers.
    pub(super) fn resembles(&self, other: &Self) -> bool {
        let words = |violation: &Self| {
            // For a traffic failure, compare only the first sentence: which budget runs out first depends on size.
            let compared = if violation.onset.is_some() { violation.says.split(". ").next() } else { None };
            compared.unwrap_or(&violation.says).replace(|c: char| c.is_ascii_digit(), "")
        };
        self.news.is_some() == other.news.is_some() && words(self) == words(other)
    }
}

/// Formats an update as its entry in `known`, such as `x3 = 1`.
pub(super) fn versioned(news: Update) -> String {
    format!("{} = {}", key(news.subject), news.version)
}

/// Formats a time for an explanation, such as `1.5 s`.
pub(super) fn time(at: Instant) -> String {
    format!("{:.1} s", at.seconds())
}
