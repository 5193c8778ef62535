//! Tracks which lines of the protocol's pseudocode listings each handler call of one node runs during a replay.

use super::call::{Call, Input, LineValue, Namer};
use super::marked_lines::{self, Candidate, Hit};
use crate::protocol::{Mark, NodeId};
use crate::report::listing::{Condition, Line, Listing, Trigger, names_timer};
use crate::settings::Settings;
use crate::time::Instant;

/// Tracks which lines of each pseudocode listing one node has executed, for the Code view.
#[derive(Clone)]
pub(crate) struct Follower {
    pub node: NodeId,
    /// How many times the node had stopped as of its last handler call. If that changes, its position in every listing
    /// is reset.
    pub process_epoch: u16,
    /// The event that will trigger the next handler call. Set only if the tracer cannot determine it, as for a deferred
    /// message part.
    pub next_input: Option<Input>,
    /// The pseudocode branches that the running handler has reported so far, through `Context::mark`.
    pub marks: Vec<Mark>,
    pub cursors: Vec<Cursor>,
}

/// A node's position in one listing.
#[derive(Clone)]
pub(crate) struct Cursor {
    lines: &'static [Line],
    /// For each line, its execution in the latest pass through its block, or `None` if it did not run.
    visits: Vec<Option<Visit>>,
    /// The highlight for the latest handler call that ran any line of this listing.
    pub latest: Option<Highlight>,
}

/// One execution of a line.
#[derive(Clone)]
pub(crate) struct Visit {
    pub at: Instant,
    pub value: Option<LineValue>,
    /// Whether the line's condition was true. `None` unless the line is a condition whose outcome the handler reported.
    pub holds: Option<bool>,
}

/// The lines and values to highlight for one handler call.
#[derive(Clone)]
pub(crate) struct Highlight {
    pub at: Instant,
    /// The indices of the lines that the call ran, in order.
    pub ran: Vec<usize>,
    /// For each line in the blocks that the call ran, its latest execution.
    pub visits: Vec<Option<Visit>>,
    /// The index of a later line in the block that waits for a timer set by this call, and that timer's name.
    pub awaits: Option<(usize, &'static str)>,
    /// When the timer in `awaits` is due.
    pub due: Option<Instant>,
}

/// Returns the first of `conditions` that `settings` do not satisfy.
pub(crate) fn unmet(conditions: &[Condition], settings: &Settings) -> Option<Condition> {
    let fails = |condition: &Condition| !condition.accepts(&settings.text(condition.setting()).unwrap_or_default());
    conditions.iter().copied().find(fails)
}

/// Returns the lines that are not hidden under these settings, with their indices.
pub(crate) fn visible(lines: &'static [Line], settings: &Settings) -> Vec<(usize, &'static Line)> {
    lines.iter().enumerate().filter(|(_, line)| unmet(line.only, settings).is_none()).collect()
}

impl Follower {
    pub fn new(node: NodeId, process_epoch: u16, listings: &[Listing]) -> Box<Self> {
        let cursors = listings.iter().map(|listing| Cursor::new(listing.lines)).collect();
        Box::new(Self { node, process_epoch, next_input: None, marks: Vec::new(), cursors })
    }

    /// Updates the node's position in every listing after it has run a handler call.
    #[cold]
    pub fn called(&mut self, at: Instant, process_epoch: u16, call: &Call, settings: &Settings, name: Namer<'_>) {
        if process_epoch != std::mem::replace(&mut self.process_epoch, process_epoch) {
            self.cursors.iter_mut().for_each(|cursor| *cursor = Cursor::new(cursor.lines));
        }
        self.cursors.iter_mut().for_each(|cursor| cursor.follow(at, call, settings, name));
    }

    /// Records the due time of a timer that the node's latest handler call set.
    #[cold]
    pub fn timer_set(&mut self, label: &str, due: Instant) {
        for highlight in self.cursors.iter_mut().filter_map(|cursor| cursor.latest.as_mut()) {
            if highlight.awaits.is_some_and(|(_, awaited)| names_timer(awaited, label)) {
                highlight.due.get_or_insert(due);
            }
        }
    }
}

impl Cursor {
    fn new(lines: &'static [Line]) -> Self {
        Self { lines, visits: vec![None; lines.len()], latest: None }
    }

    fn follow(&mut self, at: Instant, call: &Call, settings: &Settings, name: Namer<'_>) {
        let is_triggered = |triggers: &[Trigger]| triggers.iter().any(|trigger| call.matches(*trigger));
        let (ran, hits) = self.select(call, settings, &is_triggered);
        let Some(&last) = ran.last() else { return };
        self.visit(&ran, &hits, at, call, name);
        let mut visits = vec![None; self.lines.len()];
        for block in ran.iter().map(|index| self.block(*index)) {
            visits[block.clone()].clone_from_slice(&self.visits[block]);
        }
        let block = self.block(last);
        let awaits = (last + 1..block.end).find_map(|index| match self.lines[index].triggers {
            [Trigger::Timer(name)] if call.has_set(name) => Some((index, *name)),
            _ => None,
        });
        let header = &self.lines[block.start];
        if header.repeats && !ran.contains(&block.start) {
            let (next, hits) = self.select(call, settings, &|triggers| triggers == header.triggers);
            self.visit(&next, &hits, at, call, name);
        }
        self.latest = Some(Highlight { at, ran, visits, awaits, due: None });
    }

    /// Returns the indices of the lines that `call` ran, and the marks that matched them. Considers only lines whose
    /// triggers satisfy `is_triggered`.
    fn select(
        &self,
        call: &Call,
        settings: &Settings,
        is_triggered: &dyn Fn(&[Trigger]) -> bool,
    ) -> (Vec<usize>, Vec<Hit>) {
        let (mut candidates, mut triggered) = (Vec::new(), false);
        for (index, line) in self.lines.iter().enumerate() {
            if !line.triggers.is_empty() {
                triggered = is_triggered(line.triggers);
            }
            if unmet(line.only, settings).is_none() {
                candidates.push(Candidate { index, line, can_run: triggered && unmet(line.needs, settings).is_none() });
            }
        }
        let hits = marked_lines::hits(&candidates, &call.marks);
        let mut ran = vec![false; self.lines.len()];
        // The lines that enclose the current one.
        let mut path: Vec<&Candidate> = Vec::new();
        for current @ &Candidate { index, line, .. } in &candidates {
            path.retain(|outer| outer.line.indent() < line.indent());
            if hits.iter().any(|hit| hit.index == index) {
                ran[index] = true;
                path.iter().for_each(|outer| ran[outer.index] |= outer.can_run && outer.line.mark.is_empty());
            }
            path.push(current);
        }
        ((0..ran.len()).filter(|index| ran[*index]).collect(), hits)
    }

    /// Records that the lines in `ran` were executed. Clears what an earlier pass recorded for later lines of their
    /// block.
    fn visit(&mut self, ran: &[usize], hits: &[Hit], at: Instant, call: &Call, name: Namer<'_>) {
        for &index in ran {
            let (line, end) = (&self.lines[index], self.block(index).end);
            let hit = hits.iter().find(|hit| hit.index == index);
            let holds = hit.filter(|_| line.is_condition).map(|hit| hit.mark.holds);
            self.visits[index..end].fill(None);
            self.visits[index] = Some(Visit { at, value: call.value(line, hit, name), holds });
        }
    }

    /// Returns the lines of the block that contains this line, including hidden alternatives of its first line.
    fn block(&self, index: usize) -> std::ops::Range<usize> {
        let is_header = |index: usize| self.lines[index].indent() == 0;
        let is_start = |index: &usize| {
            let is_alternative = *index > 0 && is_header(index - 1) && self.lines[*index].triggers.is_empty();
            is_header(*index) && !is_alternative
        };
        let start = (0..=index).rev().find(is_start).unwrap_or(0);
        start..(index + 1..self.lines.len()).find(is_start).unwrap_or(self.lines.len())
    }
}
