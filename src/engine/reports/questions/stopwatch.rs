//! Times a question from its action until its answer, including the action's aftermath.

use super::Relapse;
use crate::engine::reports::micros;
use crate::time::Instant;

/// Only the latest relapses are kept.
const MAX_RELAPSES: usize = 8;

#[derive(Clone, Default)]
pub(super) struct Stopwatch {
    /// An answer that is lost by this time had not really come.
    pub aftermath_end: Instant,
    /// When the stopwatch stopped.
    end: Option<Instant>,
    /// When it last ran on, and where it had stood.
    resumed: Option<(Instant, Instant)>,
    pub relapses: Vec<Relapse>,
    is_answered: bool,
}

impl Stopwatch {
    pub fn new(aftermath_end: Instant) -> Self {
        Self { aftermath_end, ..Self::default() }
    }

    /// Returns when it stopped, even if a later relapse is under way.
    pub fn end(&self) -> Option<Instant> {
        self.end
    }

    /// Runs on as if the question had never been answered.
    pub fn discard_answer(&mut self) {
        (self.end, self.is_answered) = (None, false);
    }

    /// Notes whether the question is answered now. A state that lasts for no time does not count, and a relapse that
    /// another command causes is no part of the aftermath.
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
