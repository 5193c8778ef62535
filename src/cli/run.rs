//! `gossip-lab run`: runs one simulation and prints its results.

use super::answer::{Answers, QuestionJson, conclude, horizon};
use super::args::Run;
use super::console::{self, ProgramError};
use super::output::{diagnostic, note, write_json};
use super::relevant::{Selection, amount, unit};
use super::report::{
    ByName, CAP_FOOTNOTE, Described, checked_reason, delays_in, digest, marked, stuck_reason, why_ended,
};
use super::time_series::TimeSeries;
use super::{Failure, table};
use crate::explain::{Conclusion, Estimates};
use crate::lab::metrics::{METRICS, Metric, Unit};
use crate::lab::{Digest, Outcome};
use crate::registry::Registry;
use crate::settings::Setup;
use crate::sim::query::Ending;
use crate::text::counted;
use serde::Serialize;
use serde_json::{Value, json};
use std::io::Write;

/// Runs `gossip-lab run`.
pub fn run(registry: &Registry, args: &Run, out: &mut impl Write) -> Result<(), Failure> {
    let setup = args.preset.apply(registry, args.world.setup(registry)?)?;
    let plan = args.plan.plan(&setup, Digest::Whole);
    let horizon = horizon(registry, &setup, &args.plan)?;
    let (conclusion, error) = if setup.protocol == "program" {
        console::conclude(&setup, plan, horizon)?
    } else {
        (conclude(registry, &setup, plan, horizon)?, None)
    };
    if conclusion.failed_additions > 0 {
        note(format!(
            "{} could not be added, for lack of a running contact",
            counted(conclusion.failed_additions, "node")
        ));
    }
    let cannot_finish = stuck_reason(&conclusion).is_some();
    let ending = checked_reason(registry, &setup, plan.until, why_ended(&conclusion));
    let Conclusion { outcome, questions, story, limits, estimates, at, replies, .. } = conclusion;
    let answers = Answers::new(if error.is_none() { questions } else { Vec::new() });
    if outcome.ending == Ending::Cap {
        note(ending);
    }
    super::limits::note_each(limits.iter());
    let series = args.series.then(|| TimeSeries::of(registry, &setup, &outcome)).transpose()?;
    match (args.json, series) {
        (true, series) => {
            let estimate_error = estimates.error.map(|percent| percent / 100.0);
            let report = RunReport::new(&setup, &outcome, series.map(TimeSeries::by_name));
            let (error, question) = (error.as_ref(), answers.json());
            let replies = super::replies::json(&replies);
            let story = story.as_ref().map(super::story::json);
            write_json(&RunReport { error, question, story, replies, estimate_error, cannot_finish, ..report }, out)?;
        }
        (false, Some(series)) => series.write_csv(out)?,
        (false, None) => {
            let mut answers =
                super::replies::text(&replies) + &answers.text() + &describe_estimates(&estimates).unwrap_or_default();
            if at > outcome.at && error.is_none() {
                answers += &format!("\nThe metrics end at {}; the question was followed until {at}.\n", outcome.at);
            }
            answers += &story.as_ref().map(super::story::text).unwrap_or_default();
            let ending = error.as_ref().map_or_else(|| ending.into(), ProgramError::to_string);
            out.write_all(in_words(registry, &setup, &outcome, &ending, &answers, cannot_finish).as_bytes())?
        }
    }
    let Some(error) = error else { return Ok(()) };
    out.flush()?;
    diagnostic(format!("error: {error}"));
    Err(Failure::Failed)
}

#[derive(Serialize)]
struct RunReport<'a> {
    #[serde(flatten)]
    described: Described<'a>,
    ended: Ending,
    /// Whether the run is known to be unable to finish, however high the time limit.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    cannot_finish: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<&'a ProgramError>,
    delays_in: &'static str,
    #[serde(flatten)]
    metrics: ByName<Value>,
    question: Option<QuestionJson<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    story: Option<Vec<Value>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    replies: Vec<Value>,
    /// In an averaging protocol, the largest relative error of any node's estimate when tracking ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    estimate_error: Option<f64>,
    digest: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    series: Option<ByName<Vec<f64>, String>>,
}

impl<'a> RunReport<'a> {
    fn new(setup: &'a Setup, outcome: &Outcome, series: Option<ByName<Vec<f64>, String>>) -> Self {
        let values = METRICS.iter().zip(outcome.values);
        Self {
            described: Described::new(setup),
            ended: outcome.ending,
            cannot_finish: false,
            error: None,
            delays_in: delays_in(outcome.in_rounds),
            metrics: ByName(values.map(|(metric, value)| (metric.name, figure(metric, value))).collect()),
            question: None,
            story: None,
            replies: Vec::new(),
            estimate_error: None,
            digest: digest(outcome.digest),
            series,
        }
    }
}

/// Converts a metric's value to JSON. Counts are written as integers.
fn figure(metric: &Metric, value: Option<f64>) -> Value {
    match (metric.unit, value) {
        (Unit::Count, Some(count)) => json!(count as u64),
        (_, value) => json!(value),
    }
}

fn describe_estimates(Estimates { estimates, error, .. }: &Estimates) -> Option<String> {
    let [lowest, highest] = [f64::min, f64::max].map(|pick| table::number(estimates.iter().copied().reduce(pick)));
    Some(format!("  The estimates range from {lowest} to {highest}; the largest error is {:.2}%.\n", (*error)?))
}

fn in_words(
    registry: &Registry,
    setup: &Setup,
    outcome: &Outcome,
    ending: &str,
    answers: &str,
    cannot_finish: bool,
) -> String {
    let described = Described::new(setup);
    let rows = Selection::new(registry, &setup.protocol, [(described.nodes, outcome)].into_iter()).rows(|index| {
        let metric = &METRICS[index];
        match outcome.values[index] {
            None => [metric.name, "not reached", "", metric.label].map(String::from),
            value => {
                let name = marked(metric.name, cannot_finish);
                [name.as_str(), &amount(metric, value), unit(metric, outcome.in_rounds), metric.label].map(String::from)
            }
        }
    });
    format!(
        "{}\nended at {}: {ending}\n\n{}{}{}{}\ndigest {}\n",
        described.line(registry),
        outcome.at,
        table::columns([const { String::new() }; 4], rows, &[1]),
        if cannot_finish { CAP_FOOTNOTE } else { "" },
        answers,
        super::preset::hint(registry, [setup]),
        digest(outcome.digest)
    )
}
