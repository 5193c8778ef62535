//! States a challenge's rules in sentences, for the page, the command line and the docs.
//!
//! The sentences are generated from the tests' own plans, so they cannot disagree with the grader. The page looks up
//! their translations by their exact wording.

mod conditions;
mod requirements;

use super::plan::{Extreme, Plan};
use super::{Assignment, Test, run};
use crate::protocols::program::budget::{BURST_SECONDS, Budgets};
use crate::protocols::program::monitor::LONG_CHAIN;
use crate::sim::command::Timed;
use crate::time::Duration;
use serde::Serialize;

/// How many random plans are sampled besides the two extreme ones, to cover every kind of fault in a test.
const RANDOM_SAMPLES: u32 = 8;

/// A challenge with all of its rules. Serializes to a superset of [`Assignment`].
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Challenge"))]
#[non_exhaustive]
pub struct Description<'a> {
    /// See [`Assignment::name`].
    pub name: &'a str,
    /// See [`Assignment::label`].
    pub label: &'a str,
    /// See [`Assignment::task`].
    pub task: &'a str,
    /// See [`Assignment::starter`].
    pub starter: &'a str,
    /// The graded variables, and the rules that apply to every test.
    pub rules: Vec<String>,
    /// The tests.
    #[serde(rename = "rows")]
    pub tests: Vec<TestDescription<'a>>,
}

/// A test with its rules.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct TestDescription<'a> {
    /// The test.
    #[serde(flatten)]
    pub test: &'a Test,
    /// The cluster, the network, the writes and the faults.
    pub conditions: Vec<String>,
    /// The conditions that a run must meet, and their deadlines.
    pub requirements: Vec<String>,
    /// The limits on each node's messages, bytes, steps and memory.
    pub budgets: Vec<String>,
}

/// One generated run of a test, with its commands parsed and sorted.
struct Sample {
    plan: Plan,
    commands: Vec<Timed>,
}

impl Assignment {
    /// Returns the challenge with its deadlines, loss rates, budgets and graded variables in words.
    pub fn describe(&self) -> Description<'_> {
        let (mut rules, mut tests) = (Vec::new(), Vec::new());
        for test in &self.tests {
            let samples = samples(test);
            rules.extend(requirements::variables(&samples[0].plan));
            tests.push(describe(test, &samples));
        }
        rules.extend([
            "A test earns its points only if every run passes.".into(),
            "An error, a message storm or an exceeded budget fails the run.".into(),
            format!("One call of a handler may take {} steps.", small_python::STEPS),
            format!("The nodes share their budgets per second, and may spend {BURST_SECONDS} seconds’ worth at once."),
        ]);
        let Self { name, label, task, starter, .. } = self;
        Description { name, label, task, starter, rules: distinct(rules), tests }
    }
}

/// Generates sample plans: one with every random value at its minimum, one at its maximum, and some random ones.
fn samples(test: &Test) -> Vec<Sample> {
    let extremes = [Extreme::Lowest, Extreme::Highest].map(Some).into_iter();
    let sample = |(extreme, seed)| {
        let plan = test.fill(Plan { extreme, ..Plan::new(test.nodes, seed, "") });
        let mut commands: Vec<_> = plan.setup.commands.iter().flat_map(|command| Timed::parse(command)).collect();
        commands.sort_by_key(|timed| timed.at);
        Sample { plan, commands }
    };
    extremes.chain((0..RANDOM_SAMPLES).map(|_| None)).zip(0..).map(sample).collect()
}

fn describe<'a>(test: &'a Test, samples: &[Sample]) -> TestDescription<'a> {
    let settings = |sample: &Sample| run::settings(&sample.plan).expect("a test's settings are valid");
    let settings: Vec<_> = samples.iter().map(settings).collect();
    let Budgets { messages, chained, bytes, steps, memory } = Budgets::new(&settings[0]).expect("a test has budgets");
    let (messages, chained, bytes, steps) = (messages.rate, chained.rate, bytes.rate, steps.rate);
    let mut budgets = vec![
        format!("Per node and second: {messages} messages, {bytes} bytes of payload and {steps} steps."),
        format!("A node may hold {memory} values."),
    ];
    if chained < messages {
        budgets.insert(1, format!("Only {chained} of those messages may follow a chain of {LONG_CHAIN} replies."));
    }
    TestDescription {
        test,
        conditions: conditions::describe(samples, &settings),
        requirements: distinct(requirements::describe(samples)),
        budgets,
    }
}

fn distinct(sentences: Vec<String>) -> Vec<String> {
    let is_first = |(index, sentence): &(usize, &String)| !sentences[..*index].contains(sentence);
    sentences.iter().enumerate().filter(is_first).map(|(_, sentence)| sentence.clone()).collect()
}

/// Formats a time as `250 ms` or `2.5 s`.
fn time(duration: Duration) -> String {
    match duration.micros() {
        micros @ 1..1_000_000 => format!("{} ms", micros as f64 / 1e3),
        micros => format!("{} s", micros as f64 / 1e6),
    }
}

/// Formats a fraction as `33%`.
fn percent(share: f64) -> String {
    format!("{}%", (share * 1e8).round() / 1e6)
}
