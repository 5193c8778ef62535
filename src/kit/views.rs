//! Who believes what about whom, for every pair: 10,000 observers of 10,000 subjects without 10⁸ records.
//!
//! At most times nearly all agree about nearly everybody. So what all agree on about a subject stands once, in a
//! *baseline*; only an unsettled subject has a *row* with one cell per observer, which is dropped when all agree again. An
//! observer that has just started disagrees about everybody: until it has caught up it stands *apart*, with a list of
//! its own.
//!
//! ```text
//!   baseline   1  1  1  1  1  1      by subject
//!                 │        │
//!   rows          1        3         one cell per observer
//!                 3        3
//!                 3        1
//! ```
//!
//! A storage device and nothing else: it is handed to one node's handler at a time, which touches that node's cells only.
//! Rejected: a byte per pair (100 MB that every checkpoint would copy) and a table of differences per observer (four times
//! slower, and it grows with every change that all have long agreed on).

use super::prefetch;
use crate::belief::{Belief, Census, Opinion};
use crate::fingerprint::Fingerprint;
use crate::names::NodeId;

/// What every observer believes of every subject, as a small value; the default is "never heard of".
#[derive(Clone, Debug)]
pub struct Views<T> {
    /// By subject.
    baseline: Vec<T>,
    rows: Vec<Row<T>>,
    /// By observer: the list, by subject, of one that stands apart; empty, if it knows nobody.
    apart: Vec<Option<Box<[T]>>>,
    /// Observers that don't stand apart.
    together: u32,
    census: Census,
}

/// One cell per observer, or none while all hold the candidate; those of observers that stand apart mean nothing.
#[derive(Clone, Debug)]
struct Row<T> {
    cells: Box<[T]>,
    /// What most may come to agree on, and how many of the cells that count hold it.
    candidate: T,
    holders: u32,
}

impl<T> Default for Views<T> {
    fn default() -> Self {
        Self { baseline: Vec::new(), rows: Vec::new(), apart: Vec::new(), together: 0, census: Census::default() }
    }
}

impl<T: Copy + Eq + Default + Into<u32> + Into<Belief>> Views<T> {
    /// Makes room for a cluster of `nodes`, of which the first `present` are there and all believe `belief` of each other. Does
    /// nothing the second time.
    pub fn found(&mut self, nodes: u32, present: u32, belief: T) {
        self.found_each(nodes, present, |_| belief);
    }

    /// The same, where all believe something else of each.
    pub fn found_each(&mut self, nodes: u32, present: u32, belief: impl Fn(NodeId) -> T) {
        if self.baseline.is_empty() {
            let (nodes, present) = (nodes as usize, present as usize);
            self.baseline = (0..present).map(|subject| belief(NodeId::at(subject))).collect();
            self.baseline.resize(nodes, T::default());
            self.rows = self
                .baseline
                .iter()
                .map(|agreed| Row { cells: Box::default(), candidate: *agreed, holders: 0 })
                .collect();
            self.apart = vec![None; present];
            self.apart.resize(nodes, Some(Box::default()));
            self.together = present as u32;
            self.census.found(nodes, present, self.baseline[0].into());
        }
    }

    /// Adds a node that knows nobody, and that nobody knows.
    pub fn add_node(&mut self) {
        let lists = self.rows.iter_mut().map(|row| &mut row.cells).chain(self.apart.iter_mut().flatten());
        for list in lists.filter(|list| !list.is_empty()) {
            *list = list.iter().copied().chain([T::default()]).collect();
        }
        self.baseline.push(T::default());
        self.rows.push(Row { cells: Box::default(), candidate: T::default(), holders: 0 });
        self.apart.push(Some(Box::default()));
        self.census.add_node();
    }

    /// What `observer` believes of `subject`.
    #[inline]
    pub fn get(&self, observer: NodeId, subject: NodeId) -> T {
        self.seen_by(observer)(subject)
    }

    /// The same for any subject.
    #[inline]
    pub fn seen_by(&self, observer: NodeId) -> impl Fn(NodeId) -> T {
        let own = self.apart[observer.index()].as_deref();
        move |subject| match own {
            Some(own) => own.get(subject.index()).copied().unwrap_or_default(),
            None => self.rows[subject.index()].of(observer),
        }
    }

    /// For which of up to 32 things `test` holds, given what `observer` believes of its subject: a bit each, the first the lowest. Nothing
    /// hangs on a single answer, so all beliefs are fetched from memory side by side.
    #[inline(always)]
    pub fn which<U>(
        &self,
        observer: NodeId,
        things: impl DoubleEndedIterator<Item = (NodeId, U)>,
        test: impl Fn(T, U) -> bool,
    ) -> u32 {
        let add = |bits: u32, belief, thing| 2 * bits + u32::from(test(belief, thing));
        if self.apart[observer.index()].is_some() {
            return things.rfold(0, |bits, (subject, thing)| add(bits, self.get(observer, subject), thing));
        }
        let rows = &self.rows[..];
        things.rfold(0, |bits, (subject, thing)| add(bits, rows[subject.index()].of(observer), thing))
    }

    /// Prefetches what `observer` believes of up to 32 subjects.
    #[inline(always)]
    pub(crate) fn prefetch(&self, observer: NodeId, subjects: impl Iterator<Item = NodeId>) {
        let cells = subjects.filter_map(|subject| self.rows[subject.index()].cells.get(observer.index()));
        prefetch::scattered(cells, |cell| (*cell).into());
    }

    /// Lets `observer` believe `belief` of `subject`.
    #[inline]
    pub fn set(&mut self, observer: NodeId, subject: NodeId, belief: T) {
        let held = self.put(observer, subject, belief);
        self.census.change(subject, held.into(), belief.into());
    }

    /// Writes a belief down, uncounted; the answer is what it replaces.
    #[inline(always)]
    fn put(&mut self, observer: NodeId, subject: NodeId, belief: T) -> T {
        if let Some(own) = &mut self.apart[observer.index()] {
            if own.is_empty() {
                *own = filled(T::default(), self.baseline.len());
            }
            return std::mem::replace(&mut own[subject.index()], belief);
        }
        let row = &mut self.rows[subject.index()];
        if row.is_settled() {
            if belief == row.candidate {
                return belief;
            }
            (row.cells, row.holders) = (filled(row.candidate, self.apart.len()), self.together);
        }
        let held = std::mem::replace(&mut row.cells[observer.index()], belief);
        row.count(held, belief, &self.apart);
        if row.holders == self.together {
            self.baseline[subject.index()] = row.candidate;
            row.cells = Box::default();
        }
        held
    }

    /// How many observers believe what of each subject.
    pub fn census(&self) -> &Census {
        &self.census
    }

    /// Returns the number of subjects that observers disagree about.
    #[deprecated(since = "0.2.0", note = "use `census`")]
    pub fn unsettled(&self) -> usize {
        self.rows.iter().filter(|row| !row.is_settled()).count()
    }

    /// Everything that `observer` believes, by subject.
    pub fn all(&self, observer: NodeId) -> Box<[T]> {
        match &self.apart[observer.index()] {
            Some(own) if !own.is_empty() => own.clone(),
            Some(_) => vec![T::default(); self.baseline.len()].into(),
            None => self.rows.iter().map(|row| row.of(observer)).collect(),
        }
    }

    /// Lets `observer` forget everybody: its process has stopped, and its memory is gone.
    pub fn forget(&mut self, observer: NodeId) {
        for subject in (0..self.baseline.len()).map(NodeId::at) {
            let held = self.get(observer, subject);
            self.census.change(subject, held.into(), T::default().into());
        }
        if self.apart[observer.index()].replace(Box::default()).is_some() {
            return;
        }
        self.together -= 1;
        for subject in 0..self.rows.len() {
            let row = &mut self.rows[subject];
            if !row.is_settled() {
                row.holders -= u32::from(row.of(observer) == row.candidate);
                self.settle(subject);
            }
        }
    }

    /// Lets `observer` stand with the others again, if it has come to believe what they believe of nearly everybody.
    pub fn gather(&mut self, observer: NodeId) {
        let Some(own) = self.apart[observer.index()].take() else { return };
        let differs =
            |(subject, belief): &(usize, &T)| self.rows[*subject].is_settled() && self.baseline[*subject] != **belief;
        if own.is_empty() || own.iter().enumerate().filter(differs).count() > own.len() / 100 {
            self.apart[observer.index()] = Some(own);
            return;
        }
        self.together += 1;
        for (subject, belief) in own.iter().enumerate() {
            let row = &mut self.rows[subject];
            if !row.is_settled() {
                row.cells[observer.index()] = *belief;
                row.holders += u32::from(*belief == row.candidate);
                self.settle(subject);
            } else {
                // It has counted as one that agrees since `together` grew.
                self.put(observer, NodeId::at(subject), *belief);
            }
        }
    }

    /// Drops a row on which all agree, after observers have come or gone.
    fn settle(&mut self, subject: usize) {
        let row = &mut self.rows[subject];
        let mut counting = row.cells.iter().zip(&self.apart).filter(|(_, apart)| apart.is_none());
        if row.holders == 0
            && let Some((belief, _)) = counting.next()
        {
            row.candidate = *belief;
            row.recount(&self.apart);
        }
        if row.holders == self.together && self.together > 0 {
            self.baseline[subject] = row.candidate;
            row.cells = Box::default();
        }
    }

    /// Roughly how many bytes this takes.
    pub fn size(&self) -> usize {
        let own = self.apart.iter().flatten().filter(|own| !own.is_empty());
        let lists = self.rows.iter().filter(|row| !row.is_settled()).count() + own.count();
        let fixed = size_of::<T>() + size_of::<Opinion>() + size_of::<Row<T>>() + size_of::<Option<Box<[T]>>>();
        self.baseline.len() * (fixed + lists * size_of::<T>())
    }

    /// Adds all beliefs to a run's digest.
    pub fn fingerprint(&self, print: &mut Fingerprint) {
        let mut add =
            |beliefs: &[T]| beliefs.iter().for_each(|belief| print.add(u64::from(Into::<u32>::into(*belief))));
        add(&self.baseline);
        self.rows.iter().for_each(|row| add(&row.cells));
        self.apart.iter().flatten().for_each(|own| add(own));
    }
}

#[cold]
fn filled<T: Copy>(value: T, len: usize) -> Box<[T]> {
    vec![value; len].into()
}

impl<T: Copy + Eq> Row<T> {
    /// What an observer believes that stands with the others.
    #[inline(always)]
    fn of(&self, observer: NodeId) -> T {
        *self.cells.get(observer.index()).unwrap_or(&self.candidate)
    }

    fn is_settled(&self) -> bool {
        self.cells.is_empty()
    }

    /// Keeps `holders` right after a cell has changed. When nobody is left with the candidate, the newest belief takes its
    /// place: it is the one on its way to all.
    #[inline]
    fn count(&mut self, held: T, belief: T, apart: &[Option<Box<[T]>>]) {
        self.holders += u32::from(belief == self.candidate);
        self.holders -= u32::from(held == self.candidate);
        if self.holders == 0 {
            self.candidate = belief;
            self.recount(apart);
        }
    }

    #[cold]
    fn recount(&mut self, apart: &[Option<Box<[T]>>]) {
        let counts = |(cell, apart): &(&T, &Option<Box<[T]>>)| apart.is_none() && **cell == self.candidate;
        self.holders = self.cells.iter().zip(apart).filter(counts).count() as u32;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    const NODES: u32 = 4;

    /// Small numbers stand for beliefs.
    impl From<u32> for Belief {
        fn from(number: u32) -> Self {
            [Belief::Unknown, Belief::Alive, Belief::Suspect, Belief::Dead, Belief::Left][number as usize % 5]
        }
    }

    #[derive(Clone, Copy, Debug)]
    enum Step {
        Set(usize, usize, u32),
        Forget(usize),
        Gather(usize),
    }

    fn steps() -> impl Strategy<Value = Vec<Step>> {
        let node = || 0..NODES as usize;
        let step = prop_oneof![
            8 => (node(), node(), 0u32..4).prop_map(|(o, s, b)| Step::Set(o, s, b)),
            1 => node().prop_map(Step::Forget),
            2 => node().prop_map(Step::Gather),
        ];
        prop::collection::vec(step, 0..200)
    }

    proptest! {
        /// Against the plainest representation: a square of cells.
        #[test]
        fn the_same_as_a_square_of_cells(steps in steps()) {
            let mut views = Views::default();
            views.found(NODES, NODES, 1u32);
            let mut square = [[1u32; NODES as usize]; NODES as usize];
            for step in steps {
                match step {
                    Step::Set(o, s, belief) => {
                        views.set(NodeId::at(o), NodeId::at(s), belief);
                        square[o][s] = belief;
                    }
                    Step::Forget(o) => {
                        views.forget(NodeId::at(o));
                        square[o] = [0; NODES as usize];
                    }
                    Step::Gather(o) => views.gather(NodeId::at(o)),
                }
                for (o, row) in square.iter().enumerate() {
                    prop_assert_eq!(&*views.all(NodeId::at(o)), row);
                }
                for (s, opinion) in views.census().opinions().iter().enumerate() {
                    for belief in 0u32..5 {
                        let count = square.iter().filter(|row| row[s] == belief).count();
                        prop_assert_eq!(opinion.of(belief.into()) as usize, count);
                    }
                }
            }
        }
    }

    #[test]
    fn a_row_lives_while_observers_differ() {
        let mut views = Views::default();
        views.found(3, 3, 1u32);
        for observer in [0, 2, 1] {
            views.set(NodeId::at(observer), NodeId::at(1), 3);
        }
        assert!(views.rows.iter().all(Row::is_settled), "all agree on something new");
        views.forget(NodeId::at(1));
        views.set(NodeId::at(0), NodeId::at(1), 5);
        views.set(NodeId::at(2), NodeId::at(1), 5);
        assert!(views.rows.iter().all(Row::is_settled), "who has stopped does not count");
    }

    #[test]
    fn who_is_absent_knows_nobody_and_nobody_knows_it() {
        let mut views = Views::default();
        views.found(3, 2, 7u32);
        let node = NodeId::at;
        assert_eq!([0, 1, 2].map(|observer| views.get(node(observer), node(0))), [7, 7, 0]);
        assert_eq!([0, 1, 2].map(|observer| views.get(node(observer), node(2))), [0, 0, 0]);
        views.set(node(2), node(2), 7);
        views.set(node(2), node(1), 7);
        assert_eq!(*views.all(node(2)), [0, 7, 7]);
    }

    #[test]
    fn who_has_caught_up_stands_with_the_others_again() {
        let mut views = Views::default();
        views.found(3, 3, 1u32);
        views.forget(NodeId::at(0));
        views.gather(NodeId::at(0));
        assert!(views.apart[0].is_some(), "it knows nobody yet");
        (0..3).for_each(|subject| views.set(NodeId::at(0), NodeId::at(subject), 1));
        views.gather(NodeId::at(0));
        assert!(views.apart[0].is_none());
        assert!(views.rows.iter().all(Row::is_settled));
    }
}
