//! The `what-if` comparison: the fault schedules that it offers, its answers, and its statistical test.
//! `tests/engine/cli/what_if.rs` checks what the command prints.

mod bytes;
mod cases;
mod comparison;
mod find_failure;
mod harms;
mod like_with_like;
mod merge;
mod offers;
mod own_experiment;
mod side_effects;
mod storm;
mod textbook;
mod trade_offs;

use serde_json::Value;
use std::process::Command;

/// Returns the JSON of `gossip-lab what-if`, which runs in `tests/fixtures/cases/what-if/`.
#[track_caller]
fn answer(arguments: &str) -> Value {
    let mut command = Command::new(env!("CARGO_BIN_EXE_gossip-lab"));
    command.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/cases/what-if"));
    let output = command.args(["what-if", "--json"]).args(shlex::split(arguments).unwrap()).output().unwrap();
    assert!(output.status.success(), "{arguments}: {}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

#[track_caller]
fn row<'a>(answer: &'a Value, measure: &str) -> &'a Value {
    let rows = answer["measures"].as_array().unwrap();
    rows.iter().find(|row| row["id"] == measure).unwrap_or_else(|| panic!("no {measure} in {}", answer["scope"]))
}

/// Returns a measure's median before and after the change.
#[track_caller]
fn medians(answer: &Value, measure: &str) -> [f64; 2] {
    ["before", "after"].map(|side| comparison(answer, measure)[side]["value"].as_f64().unwrap())
}

#[track_caller]
fn comparison<'a>(answer: &'a Value, measure: &str) -> &'a Value {
    &row(answer, measure)["comparison"]
}
