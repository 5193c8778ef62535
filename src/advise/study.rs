//! Answers the operator's question for a product: time to failover for Redis and Valkey, ring health for Mimir, Loki
//! and Tempo, and time to detection for all.

use super::config::Config;
use super::messages;
use super::question::Question;
use super::schema::{Ring, Source};
use super::search::{Advice, Answer, Conclusions, Event, MEASURES, Search, Stage};
use crate::lab::summary::Summary;
use crate::time::{Duration, parse_duration};
use serde::Serialize;

/// The metrics to read from each run: [`MEASURES`], then the time to failover.
pub const STUDY_METRICS: [&str; 5] = [MEASURES[0], MEASURES[1], MEASURES[2], MEASURES[3], "takeover"];

/// Time for an election, on top of the two node timeouts within which a failure is reported.
const ELECTION: Duration = Duration::from_secs(5);

/// An [`Answer`] or [`Advice`], extended with failover and ring figures.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Figures<T> {
    /// The figures that every product has.
    #[serde(flatten)]
    pub base: T,
    /// The number of simulated crashes.
    pub crashes: usize,
    /// Seconds from a primary's crash until a replica has taken over, in the runs where one did.
    pub takeover: Option<Summary>,
    /// Why no replica takes over, for a product with replicas.
    pub no_takeover: Option<&'static str>,
    /// Whether the failover time assumes a replica that the input does not show.
    pub assumes_replica: bool,
    /// When the ring marks a crashed instance unhealthy.
    pub ring: Option<Ring>,
}

/// The results of a [`Study`] so far.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Findings {
    /// The figures for the unchanged configuration.
    pub answer: Figures<Answer>,
    /// The figures with the one setting worth changing.
    pub advice: Option<Figures<Advice>>,
    /// The figures with a change that would help, but whose value the product hard-codes. Not a recommendation.
    pub fixed: Option<Figures<Advice>>,
}

/// Plans the runs for a configuration and collects their results.
#[derive(Debug)]
pub struct Study<'a> {
    question: &'a Question<'a>,
    ring: Option<Ring>,
    assumes_replica: bool,
    search: Search<'a>,
    /// For each variant, the time to failover in each crash, or NaN.
    takeovers: Vec<Vec<f64>>,
}

impl<'a> Study<'a> {
    /// Starts a study with `crashes` crash runs. `question` must refer to the reading of `config`.
    pub fn new(config: &Config, question: &'a Question<'a>, crashes: u32) -> Self {
        let takeovers = vec![Vec::new(); 1 + question.changes().len()];
        let search = Search::new(question, crashes, Vec::new()).locking(|knob| config.locked.contains(knob));
        let assumes_replica = config.replicas().is_some_and(|replicas| replicas.source == Source::Assumed);
        Self { question, ring: config.ring, assumes_replica, search, takeovers }
    }

    /// Records the [`STUDY_METRICS`] of a variant's next run. Missing values are NaN; unknown variants are ignored.
    pub fn record(&mut self, event: Event, variant: usize, row: &[f64]) {
        let Some(takeovers) = self.takeovers.get_mut(variant) else { return };
        self.search.take(event, variant, [std::array::from_fn(|column| row.get(column).copied().unwrap_or(f64::NAN))]);
        if event == Event::Crash {
            takeovers.extend(row.get(MEASURES.len()));
        }
    }

    /// Returns the runs to make next, or `None` when the findings are final.
    pub fn next(&self) -> Option<Stage> {
        // Ring health depends on no memberlist setting, so try no variants for a product with a ring.
        let mut stage = self.search.next().filter(|stage| self.ring.is_none() || stage.variants == [0])?;
        // Extend crash runs past detection, to include the failover.
        if stage.event == Event::Crash && self.has_failover() && self.obstacle().is_none() {
            let default = self.question.reading.product.knob("node-timeout").default;
            let timeouts =
                stage.setups.iter().map(|setup| setup.knobs.get("node-timeout").map_or(default, String::as_str));
            let longest = timeouts.filter_map(parse_duration).max().unwrap_or(Duration::ZERO);
            stage.until = (self.question.event() + longest * 2 + ELECTION).to_string();
        }
        Some(stage)
    }

    /// Returns the results so far.
    pub fn findings(&self) -> Findings {
        let Conclusions { answer, advice, fixed } = self.search.conclusions();
        let extend = |advice: Advice| self.figures(advice.variant, advice);
        Findings { answer: self.figures(0, answer), advice: advice.map(extend), fixed: fixed.map(extend) }
    }

    fn figures<T>(&self, variant: usize, base: T) -> Figures<T> {
        let times = &self.takeovers[variant];
        let takeover = Summary::of(times.iter().copied().filter(|time| !time.is_nan()).collect());
        let unseen = (takeover.is_none() && !times.is_empty()).then_some(messages::NO_FAILOVER_SEEN);
        let no_takeover = self.obstacle().or(unseen).filter(|_| self.has_failover());
        Figures {
            base,
            crashes: times.len(),
            takeover,
            no_takeover,
            assumes_replica: self.assumes_replica,
            ring: self.ring,
        }
    }

    fn has_failover(&self) -> bool {
        self.question.reading.product.protocol == "redis"
    }

    /// Returns the reason why the configuration rules out a failover, if it does.
    fn obstacle(&self) -> Option<&'static str> {
        let knobs = self.question.reading.all_knobs(self.question.members);
        let is = |knob: &str, value: &str| knobs.get(knob).is_some_and(|set| set == value);
        if is("no-failover", "true") {
            return Some(messages::FAILOVER_DISABLED);
        }
        (is("replicas", "0") || is("masters", &self.question.members.to_string())).then_some(messages::NO_REPLICAS)
    }
}
