//! Grades a program against a built-in challenge or a teacher's own.

use super::file::Schedule;
use super::run::Run;
use super::{Challenge, Failure, Plan, Row, Violation, explain};
use crate::grade::stepper::CallQuery;
use crate::protocols::program;
use crate::registry::Problems;
use crate::sim::scenario;
use crate::time::Instant;
use crate::{dice, text};
use serde::Serialize;

/// The seed that every program is graded with, unless the caller or the challenge file gives another.
const DEFAULT_SEED: u32 = 7;

/// The cluster sizes that are tried to shrink a failure, and how many seeds each gets.
const SHRINK_SIZES: [u32; 10] = [2, 3, 4, 5, 6, 8, 12, 20, 50, 100];
const SHRINK_SEEDS: u32 = 10;
/// The only cluster size tried to shrink a run that exceeded a budget, as such runs are expensive. It is just large
/// enough to show a message storm.
const OVER_BUDGET_SIZE: u32 = 4;

/// A program that declares every graded variable and stores its own writes, but never sends.
const IDLE_PROGRAM: &str = "\
known, alive, average = {}, [me], me
def on_write(key, value): known[key] = value
def on_message(sender, message): pass
";
const IDLE_RUNS: u32 = 20;

/// A challenge that is ready for grading: converted from a [`Challenge`], or [parsed](Self::parse) from a file.
#[derive(Clone, Serialize)]
#[non_exhaustive]
pub struct Assignment {
    /// The identifier in URLs and reports.
    pub name: String,
    /// The goal, in one sentence.
    pub label: String,
    /// The full task.
    pub task: String,
    /// The program that students start from.
    pub starter: String,
    /// The scenarios that a program must pass.
    #[serde(rename = "rows")]
    pub tests: Vec<Test>,
}

/// One scenario of an assignment. Each run draws its own faults and writes.
#[derive(Clone, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Test {
    /// The identifier in reports.
    pub name: String,
    /// A short description of the scenario.
    pub label: String,
    /// The points that a program earns by passing every run.
    pub points: u32,
    pub(super) nodes: u32,
    pub(super) smallest: u32,
    /// The seed that the challenge file fixes.
    #[serde(skip)]
    pub(super) seed: Option<u32>,
    #[serde(skip)]
    pub(super) planner: Planner,
}

#[derive(Clone)]
pub(super) enum Planner {
    BuiltIn(fn(&mut Plan)),
    File(Schedule),
}

/// A program's result in one test.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct TestResult {
    /// The test's name.
    pub name: String,
    /// The test's label.
    pub label: String,
    /// How many runs passed.
    pub passed: u32,
    /// How many runs were requested.
    pub of: u32,
    /// How many of the requested runs were skipped. A test stops at the first run that exceeds a budget.
    pub skipped: u32,
    /// Whether each run passed.
    pub runs: Vec<bool>,
    /// The points earned: all or none.
    pub score: u32,
    /// The points available.
    pub max_score: u32,
    /// The seed of the run in `failure`.
    pub seed: Option<u32>,
    /// The smallest failing run that was found.
    #[serde(flatten)]
    #[cfg_attr(test, ts(skip))]
    pub failure: Option<Failure>,
    /// When the failing run's traffic began to grow, in microseconds, if it exceeded a traffic budget.
    pub onset: Option<f64>,
    /// The last lines that the failing node printed.
    pub printed: Vec<String>,
    /// A query for the handler call to show in the failing run; see [`find_call`](crate::grade::stepper::find_call).
    pub call: Option<CallQuery>,
    /// Whether `call` opens at the line that did the damage. Otherwise it is only a place to start looking.
    pub blames_line: bool,
    /// The line of the Python error that crashed a node in the failing run, or of the program's own `send`.
    pub error_line: Option<u32>,
    /// The update that a node lacks in the failing run, if that is the failure.
    pub missing: Option<MissingUpdate>,
}

/// An entry of `known` that did not reach a node.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct MissingUpdate {
    /// The key, such as `x3`.
    pub key: String,
    /// The node that writes the key.
    pub origin: u32,
    /// The value that was written.
    pub version: u32,
}

/// A run that failed.
struct Counterexample {
    plan: Plan,
    seed: u32,
    violation: Violation,
    ended: Instant,
    printed: Vec<String>,
}

impl From<&Challenge> for Assignment {
    fn from(challenge: &Challenge) -> Self {
        Self {
            name: challenge.name.into(),
            label: challenge.label.into(),
            task: challenge.task.into(),
            starter: challenge.starter.into(),
            tests: challenge.rows.iter().map(Test::from).collect(),
        }
    }
}

impl Assignment {
    /// Returns a warning for each test that an idle program passes in at least half of its runs.
    pub fn warnings(&self) -> Vec<String> {
        self.tests.iter().filter_map(Test::warning).collect()
    }
}

impl From<&Row> for Test {
    fn from(&Row { name, label, nodes, smallest, plan }: &Row) -> Self {
        let planner = Planner::BuiltIn(plan);
        Self { name: name.into(), label: label.into(), points: 1, nodes, smallest, seed: None, planner }
    }
}

impl Test {
    /// Runs a program `runs` times. Returns an error if the program cannot run at all.
    ///
    /// The runs' seeds derive from `seed`, else from the challenge file's seed, else from 7.
    pub fn grade(&self, program: &str, runs: u32, seed: Option<u32>) -> Result<TestResult, Problems> {
        let program = &text::normalize(program);
        program::read(program).map_err(|problem| vec![problem])?;
        let source = seed.or(self.seed).unwrap_or(DEFAULT_SEED).to_string();
        let seed_of = |run: u32| {
            let bytes = source.bytes().chain(self.name.bytes());
            (bytes.fold(dice::mix(run.into()), |hash, byte| dice::mix(hash ^ u64::from(byte))) >> 32) as u32
        };
        let (mut result, mut shown) = (self.skipped(runs), None);
        for run in 0..runs {
            result.skipped -= 1;
            let mut failed = self.attempt(program, self.nodes, seed_of(run))?;
            if failed.as_ref().is_some_and(|failed| failed.violation.may_be_bad_luck) {
                failed = self.attempt(program, self.nodes, seed_of(!run))?;
            }
            match failed {
                None => {
                    result.runs[run as usize] = true;
                    result.passed += 1;
                }
                Some(failed) if failed.violation.over_budget => {
                    shown = Some(failed);
                    break;
                }
                failed => shown = shown.or(failed),
            }
        }
        match shown {
            Some(failed) => self.shrink(program, &failed.violation, &seed_of).unwrap_or(failed).report(result),
            None => Ok(TestResult { score: self.points, ..result }),
        }
    }

    /// Returns the result for a program that was not run.
    pub fn skipped(&self, runs: u32) -> TestResult {
        TestResult {
            name: self.name.clone(),
            label: self.label.clone(),
            of: runs,
            skipped: runs,
            runs: vec![false; runs as usize],
            max_score: self.points,
            ..TestResult::default()
        }
    }

    /// Returns a warning if a program that never sends passes at least half of the runs.
    fn warning(&self) -> Option<String> {
        let mut failures = 0;
        for seed in 0..IDLE_RUNS {
            failures += u32::from(!matches!(self.attempt(IDLE_PROGRAM, self.nodes, seed), Ok(None)));
            if failures > IDLE_RUNS / 2 {
                return None;
            }
        }
        let (passed, name) = (IDLE_RUNS - failures, &self.name);
        Some(format!(
            "An empty program, which sends nothing, passes {passed} of {IDLE_RUNS} runs of the test “{name}”."
        ))
    }

    /// Adds the test's events and requirements to an empty plan.
    pub(super) fn fill(&self, mut plan: Plan) -> Plan {
        match &self.planner {
            Planner::BuiltIn(fill) => fill(&mut plan),
            Planner::File(schedule) => schedule.fill(&mut plan),
        }
        plan
    }

    fn attempt(&self, program: &str, nodes: u32, seed: u32) -> Result<Option<Counterexample>, Problems> {
        let plan = self.fill(Plan::new(nodes, seed, program));
        let mut run = Run::start(&plan)?;
        let violation = run.judge(&plan);
        Ok(violation.map(|violation| Counterexample {
            plan,
            seed,
            ended: run.now(),
            printed: run.printed(violation.node),
            violation,
        }))
    }

    /// Looks for a smaller cluster that fails in the same way. Skips sizes that the scenario does not fit.
    fn shrink(&self, program: &str, violation: &Violation, seed_of: &dyn Fn(u32) -> u32) -> Option<Counterexample> {
        let (sizes, seeds): (&[u32], _) =
            if violation.over_budget { (&[OVER_BUDGET_SIZE], 1) } else { (&SHRINK_SIZES, SHRINK_SEEDS) };
        for &nodes in sizes.iter().filter(|nodes| (self.smallest..self.nodes).contains(nodes)) {
            for run in 0..seeds {
                match self.attempt(program, nodes, seed_of(run)) {
                    Ok(Some(failed)) if failed.violation.resembles(violation) => return Some(failed),
                    Ok(Some(failed)) if failed.violation.over_budget => break,
                    _ => {}
                }
            }
        }
        None
    }
}

impl Counterexample {
    /// Adds the explanation and the replay to a result.
    fn report(self, result: TestResult) -> Result<TestResult, Problems> {
        let Self { plan, seed, violation, ended, printed } = self;
        let (violation, reprinted) = explain::diagnose(&plan, violation, ended)?;
        let printed = reprinted.unwrap_or(printed);
        let call = Some(violation.blamed_call(ended));
        let failure = Failure {
            nodes: plan.nodes,
            says: violation.says,
            at: violation.at.unwrap_or(ended).micros() as f64,
            node: violation.node.number(),
            scenario: scenario::write(&plan.setup),
        };
        let onset = violation.onset.map(|onset| onset.micros() as f64);
        let missing = violation.news.map(|update| MissingUpdate {
            key: program::key(update.subject),
            origin: update.subject.number(),
            version: update.version,
        });
        Ok(TestResult {
            seed: Some(seed),
            failure: Some(failure),
            onset,
            printed,
            call,
            blames_line: violation.blames_line,
            error_line: violation.error_line,
            missing,
            ..result
        })
    }
}
