//! Answers the operator's question for a product: time to failover for Redis and Valkey, ring health for Mimir, Loki
//! and Tempo, and time to detection for all.

use super::config::Config;
use super::messages;
use super::question::Question;
use super::schema::{Ring, Source, quorum_warning};
use super::search::{Advice, Answer, Conclusions, Event, Search, Stage, TAKEOVER, summary};
use crate::lab::summary::Summary;
use serde::Serialize;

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
    /// Seconds from a primary's crash until a replica has taken over. `None` if none did in any run.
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
    /// A warning if one crash costs a ring of this size its quorum.
    pub no_quorum: Option<String>,
}

/// Plans the runs for a configuration and collects their results.
#[derive(Debug)]
pub struct Study<'a> {
    question: &'a Question<'a>,
    ring: Option<Ring>,
    no_quorum: Option<String>,
    assumes_replica: bool,
    /// Whether the recorded rows are long enough to tell of a failover.
    measures_takeover: bool,
    search: Search<'a>,
}

impl<'a> Study<'a> {
    /// Starts a study with `crashes` crash runs. `question` must refer to the reading of `config`.
    pub fn new(config: &Config, question: &'a Question<'a>, crashes: u32) -> Self {
        let search = Search::new(question, crashes).locking(|knob| config.locked.contains(knob));
        let assumes_replica = config.replicas().is_some_and(|replicas| replicas.source == Source::Assumed);
        let no_quorum = config.replication_factor.and_then(|factor| quorum_warning(factor, question.members));
        Self { question, ring: config.ring, no_quorum, assumes_replica, measures_takeover: false, search }
    }

    /// Records the [`STUDY_METRICS`](super::STUDY_METRICS) of a variant's next run. A time is infinite if its outcome
    /// was due and did not come, and any other missing value is NaN. Unknown variants are ignored.
    pub fn record(&mut self, event: Event, variant: usize, row: &[f64]) {
        self.measures_takeover |= row.len() > TAKEOVER;
        self.search.record(event, variant, std::array::from_fn(|column| row.get(column).copied().unwrap_or(f64::NAN)));
    }

    /// Returns the runs to make next, or `None` when the findings are final.
    pub fn next(&self) -> Option<Stage> {
        // Ring health depends on no memberlist setting, so try no variants for a product with a ring.
        self.search.next().filter(|stage| self.ring.is_none() || stage.variants == [0])
    }

    /// Returns the results so far.
    pub fn findings(&self) -> Findings {
        let Conclusions { answer, advice, fixed } = self.search.conclusions();
        let extend = |advice: Advice| self.figures(advice.variant, advice);
        Findings {
            answer: self.figures(0, answer),
            advice: advice.map(extend),
            fixed: fixed.map(extend),
            no_quorum: self.no_quorum.clone(),
        }
    }

    fn figures<T>(&self, variant: usize, base: T) -> Figures<T> {
        let crashes = self.search.crashes(variant);
        let takeover = summary(crashes, TAKEOVER);
        let is_unseen =
            self.question.expects_failover() && self.measures_takeover && takeover.is_none() && !crashes.is_empty();
        Figures {
            base,
            crashes: crashes.len(),
            takeover,
            no_takeover: self.question.failover_obstacle().or(is_unseen.then_some(messages::NO_FAILOVER_SEEN)),
            assumes_replica: self.assumes_replica,
            ring: self.ring,
        }
    }
}
