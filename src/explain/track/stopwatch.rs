//! Times how long the cluster takes to converge after an action, allowing for convergence that is lost again soon
//! afterward.

use crate::explain::output::Relapse;
use crate::time::{Instant, micros};

/// The maximum number of relapses (periods in which convergence was lost again) to keep. The oldest are dropped.
const MAX_RELAPSES: usize = 8;

#[derive(Clone, Default)]
pub(super) struct Stopwatch {
    /// Until this time, a loss of convergence that no command caused makes the stopwatch resume.
    pub aftermath_end: Instant,
    /// When the stopwatch stopped.
    end: Option<Instant>,
    /// When the stopwatch last resumed, and the `end` that it had before.
    resumed: Option<(Instant, Instant)>,
    pub relapses: Vec<Relapse>,
    is_answered: bool,
}

impl Stopwatch {
    pub fn new(aftermath_end: Instant) -> Self {
        Self { aftermath_end, ..Self::default() }
    }

    /// Returns when the stopwatch stopped, even if the cluster has diverged again since.
    pub fn end(&self) -> Option<Instant> {
        self.end
    }

    /// Resumes timing as if the cluster had never converged.
    pub fn discard_answer(&mut self) {
        (self.end, self.is_answered) = (None, false);
    }

    /// Records whether the cluster has converged at `now`. States of zero duration are ignored. If a later command
    /// undoes the convergence (`is_commanded`), that is recorded as a relapse and the stopwatch stays stopped.
    pub fn set(&mut self, now: Instant, is_answered: bool, is_commanded: bool) {
        if std::mem::replace(&mut self.is_answered, is_answered) == is_answered {
            return;
        }
        match (is_answered, self.end) {
            (true, None) => self.end = Some(self.resumed.filter(|(at, _)| *at == now).map_or(now, |(_, end)| end)),
            (true, Some(_)) => {
                let lasted = self.relapses.pop().filter(|relapse| relapse.start < micros(now));
                self.relapses.extend(lasted.map(|relapse| Relapse { end: Some(micros(now)), ..relapse }));
            }
            (false, Some(end)) if end == now || now <= self.aftermath_end && !is_commanded => {
                (self.end, self.resumed) = (None, Some((now, end)));
            }
            (false, _) => {
                self.aftermath_end = self.aftermath_end.min(now);
                let ongoing = self.relapses.pop_if(|relapse| relapse.end == Some(micros(now)));
                if self.relapses.len() == MAX_RELAPSES {
                    self.relapses.remove(0);
                }
                self.relapses.push(Relapse { start: ongoing.map_or(micros(now), |one| one.start), end: None });
            }
        }
    }
}
