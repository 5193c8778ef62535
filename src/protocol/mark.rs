//! Marks, by which a handler reports which branch it took, and with which values.
//!
//! The Code view highlights the pseudocode [lines](crate::report::listing::Line) that name a mark's ID. Marks are
//! recorded only while a replay traces the node. Otherwise, each costs one null check. They never affect a run.

use super::{Belief, Context, NodeId, Protocol, Update};
use crate::time::Duration;

/// One branch that a handler took.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Mark {
    pub id: &'static str,
    /// Whether the condition was true. `false` if the handler tested the condition and skipped its body.
    pub holds: bool,
    pub subject: NodeId,
    pub value: Option<Marked>,
}

/// The values that a [`Mark`] shows beside its pseudocode line. [`Marker`] has a method to set each variant.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Marked {
    Numbers(f64, f64),
    Durations(Duration, Duration),
    Majority(u32, u32),
    Update(Update, u32),
    Change(f64, f64),
    Belief(Belief),
    Flag(bool),
}

/// A builder that attaches values to the pseudocode line that [`Context::mark`] has just recorded.
pub struct Marker<'a>(Option<&'a mut Mark>);

impl<P: Protocol> Context<'_, P> {
    /// Records that the handler executes the pseudocode lines with this ID.
    #[inline(always)]
    pub fn mark(&mut self, id: &'static str) -> Marker<'_> {
        Marker(self.marks.as_deref_mut().map(|marks| record(marks, id)))
    }

    /// Returns whether the Code view is recording which pseudocode lines this node runs. Use it only to skip work that
    /// just [`mark`](Self::mark) needs.
    #[inline(always)]
    pub fn is_followed(&self) -> bool {
        self.marks.is_some()
    }

    /// Returns the number of marks recorded in this handler call.
    #[inline]
    pub(crate) fn mark_count(&self) -> usize {
        self.marks.as_ref().map_or(0, |marks| marks.len())
    }

    /// Filters the recorded marks from index `start` on, keeping those for which `keep` returns `true`. `keep` may also
    /// modify them.
    #[inline]
    pub(crate) fn retain_marks(&mut self, start: usize, mut keep: impl FnMut(&mut Mark) -> bool) {
        if let Some(marks) = &mut self.marks {
            marks.extract_if(start.., |mark| !keep(mark)).for_each(drop);
        }
    }
}

#[cold]
#[inline(never)]
fn record<'a>(marks: &'a mut Vec<Mark>, id: &'static str) -> &'a mut Mark {
    let index = marks.len();
    marks.push(Mark { id, holds: true, subject: NodeId::NOBODY, value: None });
    &mut marks[index]
}

impl Marker<'_> {
    #[inline(always)]
    fn edit(mut self, change: impl FnOnce(&mut Mark)) -> Self {
        if let Some(mark) = &mut self.0 {
            change(mark);
        }
        self
    }

    /// Records the outcome of a condition. If it is false, the Code view highlights the condition but not its body.
    #[inline(always)]
    pub fn holds(self, holds: bool) -> Self {
        self.edit(|mark| mark.holds = holds)
    }

    /// Records the node that the pseudocode line is about.
    #[inline(always)]
    pub fn about(self, subject: NodeId) -> Self {
        self.edit(|mark| mark.subject = subject)
    }

    /// Records the two operands of a comparison, in the order in which the pseudocode has them.
    #[inline(always)]
    pub fn numbers(self, left: impl Into<f64>, right: impl Into<f64>) -> Self {
        self.edit(|mark| mark.value = Some(Marked::Numbers(left.into(), right.into())))
    }

    /// Records the two operands of a comparison of durations.
    #[inline(always)]
    pub fn durations(self, left: Duration, right: Duration) -> Self {
        self.edit(|mark| mark.value = Some(Marked::Durations(left, right)))
    }

    /// Records the operands of a majority test: whether `part` is more than half of `whole`.
    #[inline(always)]
    pub fn majority(self, part: u32, whole: u32) -> Self {
        self.edit(|mark| mark.value = Some(Marked::Majority(part, whole)))
    }

    /// Records that `update` is newer than `held`, the version that the node had (0 for none).
    #[inline(always)]
    pub fn newer(self, update: Update, held: u32) -> Self {
        self.edit(|mark| mark.value = Some(Marked::Update(update, held)))
    }

    /// Records that the condition failed, because `update` is not newer than the version that `held` returns.
    #[inline(always)]
    pub fn not_newer(self, update: Update, held: impl FnOnce() -> u32) -> Self {
        self.holds(false).edit(|mark| mark.value = Some(Marked::Update(update, held())))
    }

    /// Records a variable's value before and after an assignment.
    #[inline(always)]
    pub fn change(self, old: impl Into<f64>, new: impl Into<f64>) -> Self {
        self.edit(|mark| mark.value = Some(Marked::Change(old.into(), new.into())))
    }

    /// Records the new membership status of the node that the line is about.
    #[inline(always)]
    pub fn belief(self, belief: Belief) -> Self {
        self.edit(|mark| mark.value = Some(Marked::Belief(belief)))
    }

    /// Records the new value of a Boolean variable.
    #[inline(always)]
    pub fn flag(self, value: bool) -> Self {
        self.edit(|mark| mark.value = Some(Marked::Flag(value)))
    }
}
