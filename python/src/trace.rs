//! The record of one call, line by line; see [`Program::trace`](crate::Program::trace).

use crate::{Data, Fault};

/// A line-by-line record of one call.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Trace {
    /// The line of every step, in order. The last step, at line 0, is the end of the call.
    pub lines: Vec<u32>,
    /// The steps in the requested window.
    pub steps: Vec<Step>,
    /// The error that ended the call.
    pub fault: Option<Box<Fault>>,
}

/// A line that is about to run, and what it then does. Values are Python text, shortened if they are long.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Step {
    /// The qualified name of the running function; `<module>` at the top level.
    pub function: String,
    /// The names and values of that function's variables, before the line runs.
    pub locals: Vec<(String, String)>,
    /// The global variables that hold data, before the line runs.
    pub globals: Vec<(String, String)>,
    /// The name and result of the function that has just returned to this line.
    pub returned: Option<(String, String)>,
    /// The outcome of the line's `if`, `elif` or `while` condition.
    pub condition: Option<bool>,
    /// That condition with its operands' values, such as `1 != 2`, if it is a single comparison.
    pub comparison: Option<String>,
    /// The changes that the line makes to variables.
    pub changes: Vec<Change>,
    /// The receiver and contents of each message that the line sends.
    pub sent: Vec<(i64, Data)>,
    /// The output that the line prints.
    pub printed: Vec<String>,
}

/// A changed variable, dict entry or attribute.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Change {
    /// The name of the variable that holds the changed value.
    pub variable: String,
    /// The path from the variable to the value, such as `['x3']` or `.count`; empty for the variable itself.
    pub path: String,
    /// The old value, if there was one.
    pub before: Option<String>,
    /// The new value, unless it was removed.
    pub after: Option<String>,
}
