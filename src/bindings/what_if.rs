//! “What if” for JavaScript: see [`lab::what_if`](crate::lab::what_if). Every function throws a list of problems.

use super::{from_js, instant, registry, to_js, too_many_nodes};
use crate::knob::Problem;
use crate::lab::what_if::{self, Finding, Measured, Scope};
use crate::registry::SetupError;
use crate::report::{Action, Measure};
use crate::settings::Setup;
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::prelude::*;

/// Returns two setups to compare: before and after changing `setting` to `value`. If the setup `script` is given, the
/// changed setup uses its commands. If `keeps_size` is true, no other setting adds nodes.
#[wasm_bindgen]
pub fn change(
    setup: JsValue,
    setting: &str,
    value: &str,
    script: JsValue,
    keeps_size: Option<bool>,
) -> Result<JsValue, JsValue> {
    let setup: Setup = from_js(setup)?;
    let script = if script.is_undefined() { setup.clone() } else { from_js(script)? };
    let mut change = if keeps_size == Some(true) {
        registry().change_at_size(&setup, setting, value, &script)
    } else {
        registry().change(&setup, setting, value, &script)
    };
    change.problems.extend(too_many_nodes(&change.after));
    Ok(to_js(&change))
}

/// Returns the setup with `setting` changed to `value`, and its commands adapted to any new cluster size.
#[wasm_bindgen]
pub fn with_setting(setup: JsValue, setting: &str, value: &str) -> Result<JsValue, JsValue> {
    reply(registry().with_setting(&from_js(setup)?, setting, value))
}

/// Returns `setup` with the commands of the setup `script`, and a list of the commands that were skipped as invalid.
#[wasm_bindgen]
pub fn with_commands(setup: JsValue, script: JsValue, setting: &str) -> Result<JsValue, JsValue> {
    Ok(to_js(&registry().with_commands(&from_js(setup)?, &from_js(script)?, setting)))
}

/// Adds the fault experiment that `question` proposes, such as a crash, to both setups. The experiment starts at `now`,
/// in microseconds, if that is given.
#[wasm_bindgen]
pub fn accept_offer(before: JsValue, after: JsValue, setting: &str, now: Option<f64>) -> Result<JsValue, JsValue> {
    reply(registry().accept_offer(&from_js(before)?, &from_js(after)?, setting, now.map(instant)))
}

/// Returns both setups with the setting's own experiment in place of their commands, as an `OwnExperiment`.
///
/// `kind` is the user's last action, if any: `update`, `crash`, `request` or `rolling-restart`. It chooses the
/// experiment for `nodes`, `loss`, `latency` and `protocol`.
#[wasm_bindgen]
pub fn own_experiment(
    before: JsValue,
    after: JsValue,
    setting: &str,
    kind: Option<String>,
) -> Result<JsValue, JsValue> {
    let action = match kind.as_deref() {
        None => None,
        Some("update") => Some(Action::Inject),
        Some("crash") => Some(Action::Crash),
        Some("request") => Some(Action::Requests),
        Some("rolling-restart") => Some(Action::RollingRestart),
        Some(other) => return Err(invalid("kind", other)),
    };
    reply(registry().own_experiment(&from_js(before)?, &from_js(after)?, setting, action))
}

/// Returns the setup that `measure` runs for `seed`. An offered experiment gets that seed's keys and faulty nodes.
#[wasm_bindgen]
pub fn with_seed(setup: JsValue, seed: u32) -> Result<JsValue, JsValue> {
    reply(registry().with_seed(&from_js(setup)?, seed))
}

/// Returns the `Scope` in which to take a list of measures from a setup.
#[wasm_bindgen]
pub fn scope_for(setup: JsValue, measures: JsValue) -> Result<JsValue, JsValue> {
    let measures = read("measures", measures)?;
    reply(registry().model(&from_js(setup)?).map(|model| model.scope(measures)))
}

/// Returns the first of a setup's commands that falls within one of a measure's results, as a `LaterCommand`, or null.
#[wasm_bindgen]
pub fn later_command(setup: JsValue, measure: JsValue, results: JsValue) -> Result<JsValue, JsValue> {
    let setup: Setup = from_js(setup)?;
    let (measure, results): (Measure, Vec<Measured>) = (read("measure", measure)?, read("results", results)?);
    Ok(to_js(&what_if::later_command(&setup.commands, measure, &results)))
}

/// Returns how many seeds a comparison should have in all, after the `seeds` that have run. `events` is the cost of one
/// seed: the number of events in both setups together.
#[wasm_bindgen]
pub fn next_seed_count(events: f64, nodes: u32, seeds: u32, is_undecided: bool) -> u32 {
    what_if::next_seed_count(events as u64, nodes, seeds, is_undecided)
}

/// Returns what to measure in order to compare two setups that differ in `setting`, as a `Question`.
#[wasm_bindgen]
pub fn question(before: JsValue, after: JsValue, setting: &str) -> Result<JsValue, JsValue> {
    reply(registry().question(&from_js(before)?, &from_js(after)?, setting))
}

/// Runs a setup with `count` consecutive seeds, starting at `first`. For each seed, returns a `Sample` with the
/// measures that `scope` lists.
#[wasm_bindgen]
pub fn measure(setup: JsValue, scope: JsValue, first: u32, count: u32) -> Result<JsValue, JsValue> {
    let (setup, scope) = (from_js(setup)?, read::<Scope>("scope", scope)?);
    if let Some(problem) = too_many_nodes(&setup) {
        return Err(to_js(&[problem]));
    }
    super::reserve_memory();
    reply(registry().measure(&setup, &scope, &mut (0..count).map(|offset| first.wrapping_add(offset))))
}

/// Compares the values of one measure before and after a change, and returns a `Comparison`. The two lists are paired
/// by index.
#[wasm_bindgen]
pub fn compare(before: JsValue, after: JsValue) -> Result<JsValue, JsValue> {
    let (before, after): (Vec<Measured>, Vec<Measured>) = (read("results", before)?, read("results", after)?);
    Ok(to_js(&what_if::compare(&before, &after)))
}

/// Compares all measures of a change, and returns a `Comparison` for each that also says whether it is a gain or a
/// cost. `findings` is a list of `{ asked, before, after }`.
#[wasm_bindgen]
pub fn judge(findings: JsValue) -> Result<JsValue, JsValue> {
    let findings: Vec<Finding> = read("findings", findings)?;
    Ok(to_js(&what_if::judge(&findings)))
}

/// Returns the names of the protocols that accept the setup's commands and have something to measure under them.
#[wasm_bindgen]
pub fn protocols_for(setup: JsValue) -> Result<JsValue, JsValue> {
    reply(registry().protocols_for(&from_js(setup)?))
}

/// Returns the `SearchPlan` for a setup: the cluster in which to search for a failure, and the properties to test.
#[wasm_bindgen]
pub fn plan_search(setup: JsValue) -> Result<JsValue, JsValue> {
    reply(registry().plan_search(&from_js(setup)?))
}

/// Tries the fault schedules numbered `first..end`. Returns a `FailureScan`: the best failing schedule, if any, and the
/// simulator limits that the runs reached.
#[wasm_bindgen]
pub fn scan_schedules(setup: JsValue, search: JsValue, first: u32, end: u32) -> Result<JsValue, JsValue> {
    reply(registry().scan_schedules(&from_js(setup)?, &read("search", search)?, first..end))
}

/// Tries the fault schedules numbered `first..end`. Returns a failing one, shrunk to a `Counterexample`, or null if
/// none fails.
#[wasm_bindgen]
pub fn find_failure(setup: JsValue, search: JsValue, first: u32, end: u32) -> Result<JsValue, JsValue> {
    reply(registry().find_failure(&from_js(setup)?, &read("search", search)?, first..end))
}

fn read<T: DeserializeOwned>(name: &str, value: JsValue) -> Result<T, JsValue> {
    serde_wasm_bindgen::from_value(value).map_err(|error| invalid(name, error))
}

fn invalid(name: &str, error: impl std::fmt::Display) -> JsValue {
    to_js(&[Problem::new(name, format!("Invalid {name}: {error}."))])
}

fn reply(result: Result<impl Serialize, SetupError>) -> Result<JsValue, JsValue> {
    result.map(|value| to_js(&value)).map_err(|error| to_js(&error.problems))
}
