//! Tries schedules, and shrinks one that fails.

use super::judge::{judge, promises};
use super::schedule::Schedule;
use super::{CONFIRMING_SEEDS, Counterexample, FailingSchedule, FailureScan, Search, Step, Violation, choose};
use crate::knob::Problem;
use crate::lab::what_if::{Model, Trial};
use crate::protocol::Limits;
use crate::settings::{self, Setup};
use crate::sim::command::Timed;
use crate::time::Instant;
use std::cell::RefCell;
use std::ops::Range;

/// A validated search on one cluster.
pub struct Searcher {
    setup: Setup,
    model: Model,
    search: Search,
    /// The simulator limits that runs have hit since this field was last cleared.
    limits: RefCell<Limits>,
}

impl Searcher {
    /// Validates `search` and creates a searcher. `model` must have been built from `setup`.
    pub fn new(setup: Setup, model: Model, search: &Search) -> Result<Self, Problem> {
        let possible = Vec::from_iter(promises(&model)?.iter().map(|search| search.promise));
        choose(&possible, Some(&search.promise.to_string()), &setup.protocol)?;
        if search.faults.is_empty() {
            return Err(Problem::new("faults", "Choose at least one kind of fault."));
        }
        if settings::present(&model.settings) < 3 {
            return Err(Problem::new("nodes", "Faults hit only a minority, so the search needs at least 3 nodes."));
        }
        Ok(Self { setup, model, search: search.clone(), limits: RefCell::default() })
    }

    pub fn scan(&self, numbers: Range<u32>) -> Result<FailureScan, Problem> {
        Ok(FailureScan { failing: self.least_failing(numbers)?, limits: self.limits.take().iter().collect() })
    }

    fn least_failing(&self, numbers: Range<u32>) -> Result<Option<FailingSchedule>, Problem> {
        let mut rare = None;
        for number in numbers {
            let schedule = Schedule::draw(&self.model, &self.search, number);
            match self.failing_seeds(&schedule, number, CONFIRMING_SEEDS)? {
                0 => {}
                CONFIRMING_SEEDS => return Ok(Some(FailingSchedule { is_rare: false, number })),
                _ => rare = rare.or(Some(FailingSchedule { is_rare: true, number })),
            }
        }
        Ok(rare)
    }

    /// Simplifies a schedule for as long as it keeps failing under the same seeds.
    pub fn shrink(&self, failing: FailingSchedule) -> Result<Option<Counterexample>, Problem> {
        let seeds = if failing.is_rare { 1 } else { CONFIRMING_SEEDS };
        let mut schedule = Schedule::draw(&self.model, &self.search, failing.number);
        // After a successful shrink, continue from the same position. Stop after a whole pass without one.
        let (mut position, mut has_shrunk) = (0, false);
        loop {
            let variant = schedule.simpler().nth(position);
            match variant {
                Some(variant) if self.failing_seeds(&variant, failing.number, seeds)? == seeds => {
                    (schedule, has_shrunk) = (variant, true);
                }
                Some(_) => position += 1,
                None if has_shrunk => (position, has_shrunk) = (0, false),
                None => break,
            }
        }
        let seed = self.seed(failing.number);
        let steps = schedule.steps(&self.model);
        let setup = self.setup_of(&steps, seed);
        let steps = steps.into_iter().map(|(step, _)| step).collect();
        self.limits.take();
        let violation = self.violation(&schedule, seed)?;
        let limits = self.limits.take().iter().collect();
        let is_rare =
            failing.is_rare && self.failing_seeds(&schedule, failing.number, CONFIRMING_SEEDS)? < CONFIRMING_SEEDS;
        let schedule = FailingSchedule { is_rare, ..failing };
        Ok(violation.map(|violation| Counterexample { setup, steps, violation, schedule, limits }))
    }

    /// Runs one schedule as the search does. Returns its setup, and the simulation at the point where the check ended.
    #[cfg(feature = "cli")]
    pub fn play(&self, number: u32) -> Result<(Setup, Box<dyn Trial>), Problem> {
        let (schedule, seed) = (Schedule::draw(&self.model, &self.search, number), self.seed(number));
        let (mut run, steps) = self.start(&schedule, seed)?;
        judge(self.search.promise, &self.model, &mut *run, &steps)?;
        Ok((self.setup_of(&schedule.steps(&self.model), seed), run))
    }

    fn setup_of(&self, steps: &[(Step, String)], seed: u32) -> Setup {
        let commands = steps.iter().map(|(step, text)| format!("{} {text}", Instant::from_micros(step.at))).collect();
        Setup { seed: seed.to_string(), commands, ..self.setup.clone() }
    }

    fn seed(&self, number: u32) -> u32 {
        self.model.settings.seed.wrapping_add(number)
    }

    /// Counts the consecutive seeds, starting with the schedule's own, under which the schedule fails. The same read
    /// must be stale under each seed, or shrinking would keep one failure for each placement of the key.
    fn failing_seeds(&self, schedule: &Schedule, number: u32, limit: u32) -> Result<u32, Problem> {
        let mut first = None;
        for count in 0..limit {
            let Some(violation) = self.violation(schedule, self.seed(number).wrapping_add(count))? else {
                return Ok(count);
            };
            let read = violation.missed_write.map(|write| (write, violation.nodes));
            if *first.get_or_insert_with(|| read.clone()) != read {
                return Ok(count);
            }
        }
        Ok(limit)
    }

    fn violation(&self, schedule: &Schedule, seed: u32) -> Result<Option<Violation>, Problem> {
        let (mut run, steps) = self.start(schedule, seed)?;
        let violation = judge(self.search.promise, &self.model, &mut *run, &steps)?;
        run.tally().limits.iter().for_each(|limit| self.limits.borrow_mut().insert(limit));
        Ok(violation)
    }

    fn start(&self, schedule: &Schedule, seed: u32) -> Result<(Box<dyn Trial>, Vec<Step>), Problem> {
        let (steps, texts): (Vec<_>, Vec<_>) = schedule.steps(&self.model).into_iter().unzip();
        let commands = steps.iter().zip(&texts).map(|(step, text)| Timed::new(Instant::from_micros(step.at), text));
        Ok((self.model.start_with(seed, commands.collect::<Result<_, _>>()?)?, steps))
    }
}
