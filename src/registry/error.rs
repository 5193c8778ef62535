//! The error of an invalid setup.

use crate::knob::Problem;
use std::fmt;

/// Everything that is wrong with a setup. Displays one problem per line.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SetupError {
    /// Each problem, with the field that it concerns.
    pub problems: Vec<Problem>,
}

impl fmt::Display for SetupError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lines = self.problems.iter().map(|problem| format!("{}: {}", problem.field, problem.message));
        f.write_str(&lines.collect::<Vec<_>>().join("\n"))
    }
}

impl std::error::Error for SetupError {}

impl From<Problem> for SetupError {
    fn from(problem: Problem) -> Self {
        vec![problem].into()
    }
}

impl From<Vec<Problem>> for SetupError {
    fn from(problems: Vec<Problem>) -> Self {
        Self { problems }
    }
}

impl From<SetupError> for Vec<Problem> {
    fn from(error: SetupError) -> Self {
        error.problems
    }
}
