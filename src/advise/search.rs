//! The search for the one setting that is worth a change: which runs to make next, and what those that were made come to.
//!
//! Page and command line make the runs, each with what it has. What comes next hangs on the question and on what was found, and on
//! nothing else, so both say the same.

use super::question::{CALM, Change, Question};
use crate::lab::summary::Summary;
use crate::settings::Setup;
use crate::time::Duration;
use serde::{Deserialize, Serialize};

/// On how many crashes the answer rests.
const CRASHES: usize = 200;
/// Clusters up to this size get as many runs as stand here; a run of a larger one takes longer and says more, so it gets fewer.
const MANY_MEMBERS: usize = 300;
/// No figure rests on fewer.
const FEWEST: usize = 3;
/// How many crashes give a first figure; how many calm runs show how many bytes are sent; how many pauses tell whether the living are spared.
const FIRST: usize = 20;
const CALMS: usize = 3;
const PAUSES: usize = 20;
/// How many crashes show whether another value is faster at all, and how many how much.
const TRIALS: usize = 7;
const PROOFS: usize = 20;
/// How many values that are faster are measured side by side, the fastest first.
const FINALISTS: usize = 3;
/// What a change must bring to be worth a word.
const WORTH: f64 = 0.9;
/// Where a larger share of pauses ends in a verdict, sparing the living comes before haste; and what a change must leave of it at most.
const FLAPPING: f64 = 0.2;
const SPARED: f64 = 0.5;

/// What is read of each run, by the lab's names: the columns of [`Found`].
pub const MEASURES: [&str; 4] = ["detect_all", "bytes_rate", "false_verdicts", "delay_last"];

/// They themselves, NaN where there is none.
type Row = [f64; MEASURES.len()];

/// What happens in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClusterEvent"))]
#[serde(rename_all = "lowercase")]
pub enum Event {
    /// A member crashes; the run ends when all know.
    Crash,
    /// The same, but the run ends when a change would have to have shown that it is worth a word.
    Trial,
    /// Nothing.
    Calm,
    /// A member stands still for a while.
    Pause,
}

/// Runs to make: the same for each variant, with as many seeds.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClusterStage"))]
pub struct Stage {
    /// What happens in them.
    pub event: Event,
    /// Of what: 0 is the configuration as it is, others are its changes, counted from 1.
    pub variants: Vec<usize>,
    /// The set-up of each variant.
    pub setups: Vec<Setup>,
    /// When they end, in the grammar of [`Until`](crate::lab::Until).
    pub until: String,
    /// The first seed.
    pub first: u32,
    /// How many seeds.
    pub runs: u32,
}

/// What a variant's runs came to so far, in the order of their seeds: a row of [`MEASURES`] each.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
#[allow(missing_docs)]
pub struct Found {
    pub crash: Vec<Row>,
    pub trial: Vec<Row>,
    pub calm: Vec<Row>,
    pub pause: Vec<Row>,
}

/// What a configuration comes to, by the lab's names.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClusterAnswer"))]
pub struct Answer {
    /// Seconds from a crash until all know.
    pub detect_all: Option<Summary>,
    /// While nothing happens.
    pub bytes_rate: Option<Summary>,
    /// Of the member that pauses.
    pub false_verdicts: Option<Summary>,
    /// The share of pauses in which somebody took it for dead.
    pub buried: Option<f64>,
    /// Seconds until the last member has an update: before each crash one is sent, which travels as a goodbye does.
    pub delay_last: Option<Summary>,
}

/// A change, and what it would bring.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ClusterAdvice"))]
pub struct Advice {
    /// Which.
    #[serde(flatten)]
    pub change: Change,
    /// What it comes to.
    #[serde(flatten)]
    pub answer: Answer,
    /// Its place among the variants.
    pub variant: usize,
    /// Whether it is for those who only pause, rather than for finding the dead sooner.
    pub spares: bool,
}

/// What can be said so far.
#[derive(Clone, Debug, Serialize)]
pub struct Told {
    /// Of the configuration as it is.
    pub answer: Answer,
    /// The one setting worth a change; nothing if none is, or none has been found yet.
    pub advice: Option<Advice>,
    /// Where there is none: what would help, if the product did not fix it in its code.
    pub fixed: Option<Advice>,
}

/// A question, and what was found.
#[derive(Debug)]
pub struct Search<'a> {
    question: &'a Question<'a>,
    changes: Vec<Change>,
    crashes: usize,
    found: Vec<Found>,
}

impl Found {
    /// Where runs with such an event are kept.
    pub fn runs(&mut self, event: Event) -> &mut Vec<Row> {
        match event {
            Event::Crash => &mut self.crash,
            Event::Trial => &mut self.trial,
            Event::Calm => &mut self.calm,
            Event::Pause => &mut self.pause,
        }
    }

    fn answer(&self) -> Answer {
        let summary = |rows: &[Row], column: usize| {
            Summary::of(rows.iter().map(|row| row[column]).filter(|value| !value.is_nan()).collect())
        };
        let buried = self.pause.iter().filter(|row| row[2] > 0.0).count();
        Answer {
            detect_all: summary(&self.crash, 0),
            bytes_rate: summary(&self.calm, 1),
            false_verdicts: summary(&self.pause, 2),
            buried: (!self.pause.is_empty()).then(|| buried as f64 / self.pause.len() as f64),
            delay_last: summary(&self.crash, 3),
        }
    }
}

/// As many runs as a cluster of this size gets instead of `runs`.
fn fewer(runs: usize, members: u32) -> usize {
    (runs * MANY_MEMBERS / MANY_MEMBERS.max(members as usize)).max(FEWEST)
}

/// The median time until all knew, where those who never did count as late for ever.
fn middle(rows: &[Row]) -> f64 {
    let mut times: Vec<f64> = rows.iter().map(|row| if row[0].is_nan() { f64::INFINITY } else { row[0] }).collect();
    times.sort_by(f64::total_cmp);
    times.get(times.len() / 2).copied().unwrap_or(f64::INFINITY)
}

impl<'a> Search<'a> {
    /// Goes on from what was found, which may be nothing. The answer rests on so many crashes.
    pub fn new(question: &'a Question<'a>, crashes: u32, mut found: Vec<Found>) -> Self {
        let changes = question.changes();
        found.resize(1 + changes.len(), Found::default());
        Self { question, changes, crashes: crashes as usize, found }
    }

    /// Treats the knobs for which `is_locked` holds as constants of the product's code, which are never advised.
    pub(super) fn locking(mut self, is_locked: impl Fn(&str) -> bool) -> Self {
        self.changes.iter_mut().for_each(|change| change.fixed |= is_locked(change.knob));
        self
    }

    /// On how many crashes the answer rests where nobody says.
    pub fn usual_crashes(members: u32) -> u32 {
        fewer(CRASHES, members) as u32
    }

    /// Takes what a variant's runs of a stage came to, in the order of their seeds.
    pub fn take(&mut self, event: Event, variant: usize, rows: impl IntoIterator<Item = Row>) {
        self.found[variant].runs(event).extend(rows);
    }

    /// What to run next; nothing when all is said.
    pub fn next(&self) -> Option<Stage> {
        let now = &self.found[0];
        let [first, calms, pauses] = [FIRST, CALMS, PAUSES].map(|runs| fewer(runs, self.question.members));
        let first = (Event::Crash, first.min(self.crashes));
        let own = [first, (Event::Calm, calms), (Event::Pause, pauses), (Event::Crash, self.crashes)];
        let own = own.into_iter().find_map(|(event, runs)| self.stage(event, vec![0], runs));
        // Where a crash is never known to all, something is wrong that no other value mends.
        if own.is_some() || middle(&now.crash) == f64::INFINITY {
            return own;
        }
        self.sought().err()
    }

    /// What can be said so far.
    pub fn told(&self) -> Told {
        let advice = self.sought().ok().flatten().map(|variant| {
            let (change, answer) = (self.changes[variant - 1].clone(), self.found[variant].answer());
            Advice { change, answer, variant, spares: self.flaps() && self.buried(variant) <= SPARED * self.buried(0) }
        });
        let (fixed, advice) =
            if advice.as_ref().is_some_and(|advice| advice.change.fixed) { (advice, None) } else { (None, advice) };
        let answer = self.found[0].answer();
        let delay_last = answer.delay_last.filter(|_| self.question.says_goodbye());
        Told { answer: Answer { delay_last, ..answer }, advice, fixed }
    }

    /// The change that is worth a word, if any is; or what has to be run to know.
    fn sought(&self) -> Result<Option<usize>, Stage> {
        let best = self.best()?;
        self.make(Event::Calm, best.into_iter().collect(), CALMS)?;
        Ok(best)
    }

    /// The same, whatever its traffic. What the product fixes comes last.
    fn best(&self) -> Result<Option<usize>, Stage> {
        let [settable, fixed] = [false, true].map(|fixed| -> Vec<usize> {
            (1..self.found.len()).filter(|variant| self.changes[variant - 1].fixed == fixed).collect()
        });
        if self.flaps() {
            for some in [&settable, &fixed] {
                if let Some(best) = self.kindest(some)? {
                    return Ok(Some(best));
                }
            }
        }
        self.make(Event::Trial, (1..self.found.len()).collect(), TRIALS)?;
        self.fastest(&settable)?.map_or_else(|| self.fastest(&fixed), |best| Ok(Some(best)))
    }

    /// The change that makes a crash known soonest, if it buries nobody whom the configuration as it is spares.
    fn fastest(&self, variants: &[usize]) -> Result<Option<usize>, Stage> {
        let limit = WORTH * middle(&self.found[0].crash);
        let time = |variant: &usize| middle(&self.found[*variant].trial);
        let mut faster: Vec<usize> = variants.iter().copied().filter(|variant| time(variant) < limit).collect();
        faster.sort_by(|one, other| time(one).total_cmp(&time(other)));
        for some in faster.chunks(FINALISTS) {
            self.make(Event::Crash, some.to_vec(), PROOFS)?;
            let proved = |variant: &usize| middle(&self.found[*variant].crash);
            let mut some: Vec<usize> = some.iter().copied().filter(|variant| proved(variant) < limit).collect();
            self.make(Event::Pause, some.clone(), PAUSES)?;
            some.retain(|variant| self.buried(*variant) <= self.buried(0));
            if let Some(best) = some.into_iter().min_by(|one, other| proved(one).total_cmp(&proved(other))) {
                return Ok(Some(best));
            }
        }
        Ok(None)
    }

    /// The change that buries the fewest of those who only pause; of several the one that finds the dead soonest.
    fn kindest(&self, variants: &[usize]) -> Result<Option<usize>, Stage> {
        let spares = |variant: &usize| self.buried(*variant) <= SPARED * self.buried(0);
        self.make(Event::Pause, variants.to_vec(), TRIALS)?;
        let some: Vec<usize> = variants.iter().copied().filter(spares).collect();
        self.make(Event::Pause, some.clone(), PAUSES)?;
        let some: Vec<usize> = some.into_iter().filter(spares).collect();
        self.make(Event::Crash, some.clone(), PROOFS)?;
        let cost = |variant: &usize| (self.buried(*variant), middle(&self.found[*variant].crash));
        Ok(some.into_iter().min_by(|one, other| cost(one).partial_cmp(&cost(other)).expect("both are numbers")))
    }

    /// In which share of its pauses a member is taken for dead.
    fn buried(&self, variant: usize) -> f64 {
        self.found[variant].answer().buried.unwrap_or_default()
    }

    fn flaps(&self) -> bool {
        self.buried(0) >= FLAPPING
    }

    /// Has so many runs of each variant, or fewer where the cluster is large; else says which are missing.
    fn make(&self, event: Event, variants: Vec<usize>, runs: usize) -> Result<(), Stage> {
        self.stage(event, variants, fewer(runs, self.question.members)).map_or(Ok(()), Err)
    }

    /// The runs that are missing to so many of each variant.
    fn stage(&self, event: Event, variants: Vec<usize>, runs: usize) -> Option<Stage> {
        let made = |variant: &usize| self.found[*variant].clone().runs(event).len();
        let fewest = variants.iter().map(made).min().filter(|made| *made < runs)?;
        let variants: Vec<usize> = variants.into_iter().filter(|variant| made(variant) == fewest).collect();
        let change = |variant: &usize| variant.checked_sub(1).map(|place| &self.changes[place]);
        let setup = |variant: &usize| match event {
            Event::Pause => self.question.pause(change(variant)),
            Event::Calm => self.question.calm(change(variant)),
            Event::Crash | Event::Trial => self.question.crash(change(variant)),
        };
        let until = match event {
            Event::Crash => "detected".to_string(),
            Event::Trial => {
                let limit = (1e6 * WORTH * middle(&self.found[0].crash)).min(3_600e6);
                (self.question.event() + Duration::from_micros(limit as u64)).to_string()
            }
            Event::Pause => self.question.settled().to_string(),
            Event::Calm => CALM.to_string(),
        };
        let setups = variants.iter().map(setup).collect();
        Some(Stage { event, variants, setups, until, first: 1 + fewest as u32, runs: (runs - fewest) as u32 })
    }
}

#[cfg(test)]
mod tests {
    use super::super::PLACES;
    use super::super::reading::read;
    use super::*;

    /// Answers every stage with these times, by the knob that was changed: seconds until all know, and verdicts on who pauses.
    fn conclude(text: &str, product: &str, runs: impl Fn(Option<&Change>) -> (f64, f64)) -> Option<Change> {
        let reading = read(text, Some(product)).unwrap();
        let question = Question { reading: &reading, members: 100, place: &PLACES[0], pause: Duration::from_secs(1) };
        let mut search = Search::new(&question, 50, Vec::new());
        while let Some(stage) = search.next() {
            for variant in stage.variants {
                let (time, verdicts) = runs(variant.checked_sub(1).map(|place| &search.changes[place]));
                let row = [time, 100.0, if stage.event == Event::Pause { verdicts } else { 0.0 }, 0.5];
                search.take(stage.event, variant, vec![row; stage.runs as usize]);
            }
        }
        assert_eq!(search.told().answer.detect_all.unwrap().count, 50);
        let Told { advice, fixed, .. } = search.told();
        advice.or(fixed).map(|advice| advice.change)
    }

    #[test]
    fn the_fastest_that_spares_the_living_is_the_advice() {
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
    fn where_the_living_are_buried_sparing_them_comes_first() {
        let runs = |change: Option<&Change>| match change.map(|change| (change.knob, change.value.as_str())) {
            Some(("suspicion-mult", "8")) => (20.0, 0.0),
            Some(("probe-interval", "2s")) => (30.0, 0.0),
            Some(("gossip-nodes", _)) => (5.0, 1.0),
            _ => (10.0, 1.0),
        };
        assert_eq!(conclude("", "consul", runs).unwrap().value, "8");
    }

    #[test]
    fn what_the_product_fixes_is_said_only_where_nothing_else_helps() {
        let runs = |change: Option<&Change>| (if change.is_some_and(|change| change.fixed) { 10.0 } else { 50.0 }, 0.0);
        let advice = conclude("", "mimir", runs).unwrap();
        assert!(advice.fixed && advice.knob == "probe-interval", "{advice:?}");
    }
}
