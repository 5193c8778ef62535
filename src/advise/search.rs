//! Searches for the one setting most worth changing, by planning simulation runs and evaluating their results.
//!
//! The caller executes the runs. Each stage depends only on the [`Question`] and the results so far, so the page and
//! the command line give the same advice.

use super::question::{Change, IDLE, Question};
use crate::lab::summary::Summary;
use crate::settings::Setup;
use crate::time::Duration;
use serde::Serialize;

/// The default number of crash runs for the unchanged configuration.
const CRASHES: usize = 200;
/// The largest cluster that gets the full run counts. Larger ones get fewer, as each run is slower and has more
/// samples.
const MANY_MEMBERS: usize = 300;
/// The minimum to which a run count is reduced for a large cluster.
const MIN_RUNS: usize = 3;
/// The number of crash runs for a first estimate.
const FIRST: usize = 20;
/// The number of idle runs, which measure traffic.
const IDLE_RUNS: usize = 3;
/// The number of pause runs, which measure false positives.
const PAUSES: usize = 20;
/// The number of runs in the first, quick test of a candidate change.
const TRIALS: usize = 7;
/// The number of crash runs that measure a candidate change after it has passed the quick test.
const CONFIRMATION_RUNS: usize = 20;
/// How many of the faster variants are measured in one batch, fastest first.
const FINALISTS: usize = 3;
/// A change is recommended for speed only if it cuts the median detection time to less than this fraction.
const MAX_TIME_RATIO: f64 = 0.9;
/// If at least this share of pauses causes a false positive, reducing false positives takes priority over speed.
const FLAPPING: f64 = 0.2;
/// A change counts as reducing false positives if it cuts their rate to at most this fraction.
const MAX_FALSE_POSITIVE_RATIO: f64 = 0.5;

/// The metrics to read from each run.
pub const STUDY_METRICS: [&str; 5] = ["detect_all", "bytes_rate", "false_verdicts", "delay_last", "takeover"];
const DETECT_ALL: usize = 0;
const BYTES_RATE: usize = 1;
const FALSE_VERDICTS: usize = 2;
const DELAY_LAST: usize = 3;
pub(super) const TAKEOVER: usize = 4;

/// One run's [`STUDY_METRICS`], as a sweep ranks them: infinite if an outcome was due and did not come, and NaN if the
/// metric does not apply.
pub(super) type Row = [f64; STUDY_METRICS.len()];

/// The scenario that a run simulates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClusterEvent"))]
#[serde(rename_all = "lowercase")]
pub enum Event {
    /// A member crashes. The run ends when all members have detected the crash, and any failover is complete.
    Crash,
    /// A member crashes. The run ends after 90% of the unchanged configuration's median detection time.
    Trial,
    /// The cluster is idle.
    #[serde(rename = "calm")]
    Idle,
    /// A member pauses and then resumes.
    Pause,
}

/// A batch of runs, with the same scenario and seeds for each variant.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClusterStage"))]
pub struct Stage {
    /// The scenario to simulate.
    pub event: Event,
    /// The variants to run. 0 is the unchanged configuration, and the changes are numbered from 1.
    pub variants: Vec<usize>,
    /// The setup of each variant.
    pub setups: Vec<Setup>,
    /// When each run ends, in the syntax of [`Until`](crate::sim::query::Until).
    pub until: String,
    /// The first seed.
    pub first: u32,
    /// The number of runs per variant, with consecutive seeds.
    pub runs: u32,
}

/// One variant's results so far. For each scenario, there is one row per run, in seed order.
#[derive(Clone, Debug, Default)]
struct Found {
    crash: Vec<Row>,
    trial: Vec<Row>,
    idle: Vec<Row>,
    pause: Vec<Row>,
}

/// Summary statistics for one configuration, named after the lab's metrics.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClusterAnswer"))]
pub struct Answer {
    /// Seconds from a crash until all members have detected it.
    pub detect_all: Option<Summary>,
    /// Bytes sent per node per second, in idle runs.
    pub bytes_rate: Option<Summary>,
    /// The number of false failure verdicts in runs where a member pauses.
    pub false_verdicts: Option<Summary>,
    /// The false positive rate: the share of pause runs in which a live member was declared dead.
    #[serde(rename = "buried")]
    pub false_positive_rate: Option<f64>,
    /// Seconds until an update reaches the last member. Each crash run sends one, as a proxy for a leave message.
    pub delay_last: Option<Summary>,
}

/// A recommended change and its predicted results.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClusterAdvice"))]
pub struct Advice {
    /// The key and its new value.
    #[serde(flatten)]
    pub change: Change,
    /// The results with the change applied.
    #[serde(flatten)]
    pub answer: Answer,
    /// The change's variant number, as in [`Stage::variants`].
    pub variant: usize,
    /// Whether the change aims to reduce false positives during pauses, rather than to detect crashes sooner.
    pub spares: bool,
}

/// The conclusions of a [`Search`] so far.
#[derive(Clone, Debug, Serialize)]
pub struct Conclusions {
    /// The results for the unchanged configuration.
    pub answer: Answer,
    /// The one setting worth changing, or `None` if there is none or the search has not found one yet.
    pub advice: Option<Advice>,
    /// A change that would help, but whose value the product hard-codes. Present only if `advice` is `None`.
    pub fixed: Option<Advice>,
}

/// The state of a search for the best change to a configuration.
#[derive(Debug)]
pub struct Search<'a> {
    question: &'a Question<'a>,
    changes: Vec<Change>,
    crashes: usize,
    found: Vec<Found>,
}

impl Found {
    /// Returns the result rows for the scenario `event`.
    fn runs(&mut self, event: Event) -> &mut Vec<Row> {
        match event {
            Event::Crash => &mut self.crash,
            Event::Trial => &mut self.trial,
            Event::Idle => &mut self.idle,
            Event::Pause => &mut self.pause,
        }
    }

    fn answer(&self) -> Answer {
        let false_positives = self.pause.iter().filter(|row| row[FALSE_VERDICTS] > 0.0).count();
        Answer {
            detect_all: summary(&self.crash, DETECT_ALL),
            bytes_rate: summary(&self.idle, BYTES_RATE),
            false_verdicts: summary(&self.pause, FALSE_VERDICTS),
            false_positive_rate: (!self.pause.is_empty()).then(|| false_positives as f64 / self.pause.len() as f64),
            delay_last: summary(&self.crash, DELAY_LAST),
        }
    }
}

/// Scales down the count `runs` for a cluster larger than [`MANY_MEMBERS`]. Returns at least [`MIN_RUNS`].
fn scaled_runs(runs: usize, members: u32) -> usize {
    (runs * MANY_MEMBERS / MANY_MEMBERS.max(members as usize)).max(MIN_RUNS)
}

/// Summarizes one metric as a sweep does. Returns `None` if no run has a value for it.
pub(super) fn summary(rows: &[Row], column: usize) -> Option<Summary> {
    Summary::of(rows.iter().map(|row| row[column]).collect()).filter(|summary| summary.count > 0)
}

/// Returns the median detection time in seconds, which is infinite unless most runs had one.
fn median_detection(rows: &[Row]) -> f64 {
    summary(rows, DETECT_ALL).map_or(f64::INFINITY, |times| times.p50)
}

impl<'a> Search<'a> {
    /// Starts a search in which the unchanged configuration gets `crashes` crash runs.
    pub fn new(question: &'a Question<'a>, crashes: u32) -> Self {
        let changes = question.changes();
        let found = vec![Found::default(); 1 + changes.len()];
        Self { question, changes, crashes: crashes as usize, found }
    }

    /// Treats the settings for which `is_locked` holds as hard-coded, so that they are never recommended.
    pub(super) fn locking(mut self, is_locked: impl Fn(&str) -> bool) -> Self {
        self.changes.iter_mut().for_each(|change| change.fixed |= is_locked(change.knob));
        self
    }

    /// Returns the default number of crash runs for a cluster of `members` nodes.
    pub fn usual_crashes(members: u32) -> u32 {
        scaled_runs(CRASHES, members) as u32
    }

    /// Records a variant's next run. Ignores an unknown variant.
    pub fn record(&mut self, event: Event, variant: usize, row: Row) {
        if let Some(found) = self.found.get_mut(variant) {
            found.runs(event).push(row);
        }
    }

    /// Returns the crash runs of a variant.
    pub(super) fn crashes(&self, variant: usize) -> &[Row] {
        &self.found[variant].crash
    }

    /// Returns the next runs to execute, or `None` when the search is complete.
    pub fn next(&self) -> Option<Stage> {
        let now = &self.found[0];
        let [first, idle_runs, pauses] =
            [FIRST, IDLE_RUNS, PAUSES].map(|runs| scaled_runs(runs, self.question.members));
        let first = (Event::Crash, first.min(self.crashes));
        let own = [first, (Event::Idle, idle_runs), (Event::Pause, pauses), (Event::Crash, self.crashes)];
        let own = own.into_iter().find_map(|(event, runs)| self.stage(event, vec![0], runs));
        // If the median run never detects the crash everywhere, assume a problem that tuning cannot fix.
        if own.is_some() || median_detection(&now.crash) == f64::INFINITY {
            return own;
        }
        self.recommendation().err()
    }

    /// Returns the conclusions so far.
    pub fn conclusions(&self) -> Conclusions {
        let advice = self.recommendation().ok().flatten().map(|variant| {
            let (change, answer) = (self.changes[variant - 1].clone(), self.found[variant].answer());
            Advice {
                change,
                answer,
                variant,
                spares: self.flaps()
                    && self.false_positive_rate(variant) <= MAX_FALSE_POSITIVE_RATIO * self.false_positive_rate(0),
            }
        });
        let (fixed, advice) =
            if advice.as_ref().is_some_and(|advice| advice.change.fixed) { (advice, None) } else { (None, advice) };
        let answer = self.found[0].answer();
        let delay_last = answer.delay_last.filter(|_| self.question.can_leave());
        Conclusions { answer: Answer { delay_last, ..answer }, advice, fixed }
    }

    /// Returns the variant to recommend, if any, once its traffic is measured. `Err` holds the runs still needed.
    fn recommendation(&self) -> Result<Option<usize>, Stage> {
        let best = self.best()?;
        self.require_runs(Event::Idle, best.into_iter().collect(), IDLE_RUNS)?;
        Ok(best)
    }

    /// Returns the best variant, or the runs still needed. Hard-coded settings are tried after configurable ones.
    fn best(&self) -> Result<Option<usize>, Stage> {
        let [settable, fixed] = [false, true].map(|fixed| -> Vec<usize> {
            (1..self.found.len()).filter(|variant| self.changes[variant - 1].fixed == fixed).collect()
        });
        if self.flaps() {
            for some in [&settable, &fixed] {
                if let Some(best) = self.fewest_false_positives(some)? {
                    return Ok(Some(best));
                }
            }
        }
        self.require_runs(Event::Trial, (1..self.found.len()).collect(), TRIALS)?;
        self.fastest(&settable)?.map_or_else(|| self.fastest(&fixed), |best| Ok(Some(best)))
    }

    /// Returns the variant that detects a crash soonest without raising the false positive rate.
    fn fastest(&self, variants: &[usize]) -> Result<Option<usize>, Stage> {
        let limit = MAX_TIME_RATIO * median_detection(&self.found[0].crash);
        let time = |variant: &usize| median_detection(&self.found[*variant].trial);
        let mut faster: Vec<usize> = variants.iter().copied().filter(|variant| time(variant) < limit).collect();
        faster.sort_by(|one, other| time(one).total_cmp(&time(other)));
        for some in faster.chunks(FINALISTS) {
            self.require_runs(Event::Crash, some.to_vec(), CONFIRMATION_RUNS)?;
            let proved = |variant: &usize| median_detection(&self.found[*variant].crash);
            let mut some: Vec<usize> = some.iter().copied().filter(|variant| proved(variant) < limit).collect();
            self.require_runs(Event::Pause, some.clone(), PAUSES)?;
            some.retain(|variant| self.false_positive_rate(*variant) <= self.false_positive_rate(0));
            if let Some(best) = some.into_iter().min_by(|one, other| proved(one).total_cmp(&proved(other))) {
                return Ok(Some(best));
            }
        }
        Ok(None)
    }

    /// Returns the variant that least often declares a paused member dead. Ties go to the faster crash detection.
    ///
    /// Returns `None` unless some variant at least halves the current rate.
    fn fewest_false_positives(&self, variants: &[usize]) -> Result<Option<usize>, Stage> {
        let spares = |variant: &usize| {
            self.false_positive_rate(*variant) <= MAX_FALSE_POSITIVE_RATIO * self.false_positive_rate(0)
        };
        self.require_runs(Event::Pause, variants.to_vec(), TRIALS)?;
        let some: Vec<usize> = variants.iter().copied().filter(spares).collect();
        self.require_runs(Event::Pause, some.clone(), PAUSES)?;
        let mut some: Vec<usize> = some.into_iter().filter(spares).collect();
        self.require_runs(Event::Crash, some.clone(), CONFIRMATION_RUNS)?;
        // A detector that misses real crashes is no remedy.
        some.retain(|variant| median_detection(self.crashes(*variant)).is_finite());
        let cost =
            |variant: &usize| (self.false_positive_rate(*variant), median_detection(&self.found[*variant].crash));
        Ok(some.into_iter().min_by(|one, other| cost(one).partial_cmp(&cost(other)).expect("both are numbers")))
    }

    /// Returns the share of a variant's pause runs in which a live member was declared dead.
    fn false_positive_rate(&self, variant: usize) -> f64 {
        self.found[variant].answer().false_positive_rate.unwrap_or_default()
    }

    fn flaps(&self) -> bool {
        self.false_positive_rate(0) >= FLAPPING
    }

    /// Succeeds if each variant has `runs` runs, scaled down for a large cluster. Otherwise, `Err` holds missing runs.
    fn require_runs(&self, event: Event, variants: Vec<usize>, runs: usize) -> Result<(), Stage> {
        self.stage(event, variants, scaled_runs(runs, self.question.members)).map_or(Ok(()), Err)
    }

    /// Returns the missing runs of the variants that have the fewest, or `None` if all have at least `runs`.
    fn stage(&self, event: Event, variants: Vec<usize>, runs: usize) -> Option<Stage> {
        let made = |variant: &usize| self.found[*variant].clone().runs(event).len();
        let fewest = variants.iter().map(made).min().filter(|made| *made < runs)?;
        let variants: Vec<usize> = variants.into_iter().filter(|variant| made(variant) == fewest).collect();
        let change = |variant: &usize| variant.checked_sub(1).map(|place| &self.changes[place]);
        let setup = |variant: &usize| match event {
            Event::Pause => self.question.pause(change(variant)),
            Event::Idle => self.question.idle(change(variant)),
            Event::Crash | Event::Trial => self.question.crash(change(variant)),
        };
        let until = match event {
            Event::Crash if self.question.expects_failover() => "failover".to_string(),
            Event::Crash => "detected".to_string(),
            Event::Trial => {
                let limit = (1e6 * MAX_TIME_RATIO * median_detection(&self.found[0].crash)).min(3_600e6);
                (self.question.event() + Duration::from_micros(limit as u64)).to_string()
            }
            Event::Pause => self.question.settled().to_string(),
            Event::Idle => IDLE.to_string(),
        };
        let setups = variants.iter().map(setup).collect();
        Some(Stage { event, variants, setups, until, first: 1 + fewest as u32, runs: (runs - fewest) as u32 })
    }
}

#[cfg(test)]
mod tests {
    use super::super::NETWORK_PROFILES;
    use super::super::reading::read;
    use super::*;

    /// Runs a search on fake results and returns the chosen change. `runs` maps a change to its detection time in
    /// seconds and its number of false verdicts.
    fn conclude(text: &str, product: &str, runs: impl Fn(Option<&Change>) -> (f64, f64)) -> Option<Change> {
        let reading = read(text, Some(product)).unwrap();
        let question =
            Question { reading: &reading, members: 100, place: &NETWORK_PROFILES[0], pause: Duration::from_secs(1) };
        let mut search = Search::new(&question, 50);
        while let Some(stage) = search.next() {
            for variant in stage.variants {
                let (time, verdicts) = runs(variant.checked_sub(1).map(|place| &search.changes[place]));
                let row = [time, 100.0, if stage.event == Event::Pause { verdicts } else { 0.0 }, 0.5, f64::NAN];
                (0..stage.runs).for_each(|_| search.record(stage.event, variant, row));
            }
        }
        assert_eq!(search.conclusions().answer.detect_all.unwrap().count, 50);
        let Conclusions { advice, fixed, .. } = search.conclusions();
        advice.or(fixed).map(|advice| advice.change)
    }

    #[test]
    fn advises_the_fastest_change_without_more_false_positives() {
        let runs = |change: Option<&Change>| match change.map(|change| change.knob) {
            Some("probe-interval") => (2.0, 1.0),
            Some("suspicion-mult") => (5.0, 0.0),
            Some("gossip-nodes") => (9.5, 0.0),
            _ => (10.0, 0.0),
        };
        assert_eq!(conclude("", "consul", runs).unwrap().knob, "suspicion-mult");
        assert_eq!(conclude("", "consul", |change| (if change.is_some() { 9.5 } else { 10.0 }, 0.0)), None);
    }

    #[test]
    fn reducing_false_positives_comes_before_speed() {
        let runs = |change: Option<&Change>| match change.map(|change| (change.knob, change.value.as_str())) {
            Some(("suspicion-mult", "8")) => (20.0, 0.0),
            Some(("probe-interval", "2s")) => (30.0, 0.0),
            Some(("gossip-nodes", _)) => (5.0, 1.0),
            _ => (10.0, 1.0),
        };
        assert_eq!(conclude("", "consul", runs).unwrap().value, "8");
    }

    #[test]
    fn a_change_that_never_detects_a_crash_is_not_advised() {
        let runs = |change: Option<&Change>| if change.is_some() { (f64::INFINITY, 0.0) } else { (10.0, 1.0) };
        assert_eq!(conclude("", "consul", runs), None);
    }

    #[test]
    fn hard_coded_values_are_a_last_resort() {
        let runs = |change: Option<&Change>| (if change.is_some_and(|change| change.fixed) { 10.0 } else { 50.0 }, 0.0);
        let advice = conclude("", "mimir", runs).unwrap();
        assert!(advice.fixed && advice.knob == "probe-interval", "{advice:?}");
    }
}
