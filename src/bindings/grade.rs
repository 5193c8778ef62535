//! JavaScript bindings for programming challenges: listing them, and grading a program.

use super::{refusal, to_js};
use crate::grade::{self, Assignment, challenges};
use crate::knob::Problem;
use wasm_bindgen::prelude::*;

/// Returns the descriptions of all built-in challenges, with their tests and rules.
#[wasm_bindgen(js_name = challenges)]
pub fn all() -> JsValue {
    let all: Vec<_> = challenges::ALL.iter().map(Assignment::from).collect();
    to_js(&all.iter().map(Assignment::describe).collect::<Vec<_>>())
}

/// Parses a challenge file. Throws a list of problems if it is invalid.
#[wasm_bindgen(js_name = parseChallenge)]
pub fn parse_challenge(file: &str) -> Result<JsValue, JsValue> {
    Assignment::parse(file).map(|assignment| to_js(&assignment.describe())).map_err(|problem| refusal(&problem))
}

/// Returns a warning for each test of a challenge file that an empty program passes. Throws if the file is invalid.
#[wasm_bindgen(js_name = challengeWarnings)]
pub fn challenge_warnings(file: &str) -> Result<Vec<String>, JsValue> {
    Assignment::parse(file).map(|assignment| assignment.warnings()).map_err(|problem| refusal(&problem))
}

/// Returns the line of the error that prevents a program from running, if any.
#[wasm_bindgen(js_name = programErrorLine)]
pub fn program_error_line(program: &str) -> Option<u32> {
    grade::error_line(program)
}

/// Grades a program on the challenge's test named `row`, over `runs` runs. Throws a list of problems if the program
/// cannot run.
///
/// `seed` determines the faults. `file` is the text of a challenge file to use instead of the built-in `challenge`.
/// If neither gives a seed, the faults are those of the program `seeds_of`, or else of `program` itself.
/// A `file` or `seeds_of` that is not a string is ignored.
#[wasm_bindgen]
pub fn grade(
    program: &str,
    challenge: &str,
    row: &str,
    runs: u32,
    // Without an explicit type, wasm-bindgen declares a parameter as required if a later one has such a type.
    #[wasm_bindgen(unchecked_optional_param_type = "number | null")] seed: Option<u32>,
    #[wasm_bindgen(unchecked_optional_param_type = "string | null")] file: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "string | null")] seeds_of: JsValue,
) -> Result<JsValue, JsValue> {
    let file = file.as_string();
    let assignment = file.map_or_else(|| grade::find(challenge).map(Assignment::from), |file| Assignment::parse(&file));
    let assignment = assignment.map_err(|problem| refusal(&problem))?;
    let test = assignment.tests.iter().find(|test| test.name == row);
    let missing = || refusal(&Problem::new("row", format!("The challenge “{challenge}” has no row “{row}”.")));
    let original = seeds_of.as_string().unwrap_or_else(|| program.into());
    let result = test.ok_or_else(missing)?.grade_with_seeds_of(program, runs, seed, &original);
    result.map(|result| to_js(&result)).map_err(|problems| to_js(&problems))
}
