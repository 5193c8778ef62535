//! Maps the marks that one handler call emitted to lines of a pseudocode listing.
//!
//! A handler may loop, for example over the entries of a message, but a listing shows each statement once. The marks of
//! a statement are therefore split into passes, and only one pass is kept, so that two branches of one `if` are never
//! highlighted together.

use super::call::{LineValue, Namer};
use crate::protocol::{Mark, Marked, NodeId};
use crate::report::listing::{Line, Relation};

/// The indentation of a block's top-level statements, in spaces.
const STATEMENT_INDENT: usize = 4;

/// A visible pseudocode line, and whether the current handler call can run it.
pub(super) struct Candidate {
    pub index: usize,
    pub line: &'static Line,
    pub can_run: bool,
}

/// A pseudocode line that the handler reported having run, with the [`Mark`] that reported it.
pub(super) struct Hit {
    pub index: usize,
    pub mark: Mark,
    /// The nodes that the line ran for. There are several if the handler ran the line in a loop.
    pub subjects: Vec<NodeId>,
    /// The index of the `if` or `else` branch that contains the line, within its statement.
    branch: usize,
}

/// Returns the pseudocode lines that a handler call ran, according to the `marks` that it recorded.
pub(super) fn hits(candidates: &[Candidate], marks: &[Mark]) -> Vec<Hit> {
    let continues =
        |_: &Candidate, next: &Candidate| next.line.indent() > STATEMENT_INDENT || next.line.is_alternative();
    // A loop can run a statement several times, but only one iteration is shown. Prefer the one with the most true
    // conditions, then one whose first mark has a value, then the earliest.
    let rank = |pass: &Vec<Hit>| (pass.iter().filter(|hit| hit.mark.holds).count(), pass[0].mark.value.is_some());
    let best = |statement| passes(statement, marks).into_iter().rev().max_by_key(rank);
    candidates.chunk_by(continues).filter_map(best).flatten().collect()
}

fn passes(statement: &[Candidate], marks: &[Mark]) -> Vec<Vec<Hit>> {
    let mut passes: Vec<Vec<Hit>> = Vec::new();
    for mark in marks {
        let hits = hits_of(statement, *mark);
        let Some(first) = hits.first() else { continue };
        let repeats = |hit: &Hit| Mark { subject: mark.subject, ..hit.mark } == *mark;
        let precedes = |hit: &Hit| hit.index < first.index && (hit.branch == first.branch || !hit.mark.holds);
        match passes.last_mut() {
            Some(pass) if pass.last().is_some_and(repeats) => {
                pass.iter_mut().filter(|hit| repeats(hit)).for_each(|hit| hit.subjects.push(mark.subject));
            }
            Some(pass) if pass.iter().all(precedes) => pass.extend(hits),
            _ => passes.push(hits),
        }
    }
    passes
}

fn hits_of(statement: &[Candidate], mark: Mark) -> Vec<Hit> {
    let (mut hits, mut branch) = (Vec::new(), 0);
    for &Candidate { index, line, can_run } in statement {
        branch += usize::from(line.is_alternative() && line.indent() <= STATEMENT_INDENT);
        if can_run && line.mark == mark.id && (mark.holds || line.is_condition) {
            hits.push(Hit { index, mark, subjects: vec![mark.subject], branch });
        }
    }
    hits
}

impl Hit {
    /// Returns the value to display beside `line`. A line inside a condition shows only the nodes involved, not the
    /// condition's operands again.
    pub fn value(&self, line: &Line, name: Namer<'_>) -> Option<LineValue> {
        let value = |kind, texts: &[&str], numbers: &[f64]| {
            LineValue::new(kind, self.subjects.clone(), texts.iter().map(ToString::to_string).collect(), numbers)
        };
        Some(match (self.mark.value, line.relation.map(Relation::symbol)) {
            (Some(Marked::Numbers(left, right)), Some(symbol)) => value("numbers", &[symbol], &[left, right]),
            (Some(Marked::Durations(left, right)), Some(symbol)) => {
                value("durations", &[symbol], &[left, right].map(|side| side.micros() as f64))
            }
            (Some(Marked::Majority(part, whole)), _) if line.is_condition => {
                value("share", &[], &[part.into(), whole.into()])
            }
            (Some(Marked::Update(update, held)), _) => match (line.is_condition, self.mark.holds) {
                (true, true) => LineValue::update("newer", update, held, name),
                (true, false) => value("known", &[&name(update)], &[update.version.into(), held.into()]),
                (false, _) => LineValue::update("stored", update, held, name),
            },
            (Some(Marked::Change(old, new)), _) if old == new => value("change", &[], &[new]),
            (Some(Marked::Change(old, new)), _) => value("change", &[], &[old, new]),
            (Some(Marked::Belief(belief)), _) => value("belief", &[belief.word()], &[]),
            (Some(Marked::Flag(flag)), _) => value("flag", &[if flag { "True" } else { "False" }], &[]),
            _ => return Some(value("nodes", &[], &[])).filter(|value| !value.nodes.is_empty()),
        })
    }
}
