//! The lab's face for JavaScript: bare runs by the seed, what they come to, and what theory says.

use super::replies::Cell;
use super::{from_js, problems, refusal, registry, to_js};
use crate::forecast;
use crate::knob::Problem;
use crate::lab::grid::{self, Axis};
use crate::lab::metrics::METRICS;
use crate::lab::summary::Summary;
use crate::lab::{self, Digest, Outcome, Plan, Until};
use crate::protocol::{Limits, NodeId};
use crate::settings::Setup;
use crate::topology::edge_list;
use js_sys::Float64Array;
use serde::Deserialize;
use wasm_bindgen::prelude::*;

/// What varies, as somebody wrote it.
#[derive(Deserialize)]
struct Varied {
    name: String,
    values: String,
}

/// A set-up for each combination of values, the last axis turning fastest; `axes` is a list of `{ name, values }`, where the name is a
/// knob's, `nodes` or `topology` and the values are written with commas between them.
#[wasm_bindgen]
pub fn cells(setup: JsValue, axes: JsValue) -> Result<JsValue, JsValue> {
    let setup = from_js(setup)?;
    let axes: Vec<Varied> = serde_wasm_bindgen::from_value(axes)?;
    let axes: Vec<_> = axes.iter().map(|axis| Axis::new(&axis.name, &axis.values)).collect();
    let cells = grid::cells(&setup, &axes).into_iter().map(|grid::Cell { mut setup, chosen }| {
        setup.topology = setup.knobs.remove("topology").unwrap_or(setup.topology);
        Cell { setup, chosen }
    });
    Ok(to_js(&cells.collect::<Vec<_>>()))
}

/// Reads an edge list. Returns `nodes`, `topology`, `named_topology` and a `summary` for the user. Throws a problem.
#[wasm_bindgen(js_name = readEdgeList)]
pub fn read_edge_list(text: &str) -> Result<JsValue, JsValue> {
    edge_list::read(text).map(|graph| to_js(&graph)).map_err(|problem| refusal(&problem))
}

/// Runs a set-up once for each of `count` seeds from `first` on, until `until` (`60s`, `all`, `quiet`; empty is as the command line
/// has it). Answers with a row per seed: every metric in the order of the catalog (NaN where it has no meaning), then 1 if what the run
/// waited for never came. Throws a list of problems; a count of 0 only checks. A program that crashes is a problem.
#[wasm_bindgen]
pub fn trials(setup: JsValue, until: &str, first: u32, count: u32) -> Result<Float64Array, JsValue> {
    let mut setup = from_js(setup)?;
    let mut wrong = problems(&setup);
    let until = end(until).map_err(|problem| wrong.push(problem)).unwrap_or_default();
    if !wrong.is_empty() {
        return Err(to_js(&wrong));
    }
    setup.commands = lab::with_update(setup.commands);
    let plan = Plan { until, cap: None, digest: Digest::Counters };
    let mut rows = Vec::with_capacity(count as usize * (METRICS.len() + 2));
    let mut crash = None;
    let mut report = |seed, outcome: Outcome, limits: Limits| {
        crash = crash.take().or_else(|| find_crash(&setup, seed, &outcome));
        rows.extend(outcome.values.into_iter().chain([limits.metric()]).map(|value| value.unwrap_or(f64::NAN)));
        rows.push(f64::from(u8::from(outcome.ending == lab::Ending::Cap)));
    };
    let mut seeds = (0..count).map(|seed| first.wrapping_add(seed));
    registry().trials_with_limits(&setup, plan, &mut seeds, &mut report).map_err(|error| to_js(&error.problems))?;
    crash.map_or_else(|| Ok(Float64Array::from(&rows[..])), |problem| Err(to_js(&[problem])))
}

/// Repeats a program's run that ended with nodes down, to see whether the program crashed them.
fn find_crash(setup: &Setup, seed: u32, outcome: &Outcome) -> Option<Problem> {
    let nodes: u32 = setup.nodes.trim().parse().ok()?;
    if setup.protocol != "program" || outcome.metric("up") == Some(nodes.into()) {
        return None;
    }
    let mut run = registry().begin(&Setup { seed: seed.to_string(), ..setup.clone() }).ok()?;
    run.advance(outcome.at, u64::MAX);
    let (node, error) = (1..=nodes).find_map(|node| Some((node, run.inspect(NodeId::new(node)).ok()?.fault?)))?;
    Some(Problem::new("program", format!("With seed {seed}, the program crashed on node {node}: {error}")))
}

/// How values spread: count, mean, sd, p5, p50, p95, min, max; null if there are none. NaN counts as none.
#[wasm_bindgen]
pub fn summary(values: &[f64]) -> JsValue {
    to_js(&Summary::of(values.iter().copied().filter(|value| !value.is_nan()).collect()))
}

/// What a metric comes to on average by theory: `value` (null if theory has none) and a `sentence`. Throws a list of problems.
#[wasm_bindgen]
pub fn expected(setup: JsValue, until: &str, metric: &str) -> Result<JsValue, JsValue> {
    let mut setup = from_js(setup)?;
    setup.commands = lab::with_update(setup.commands);
    let until = end(until).map_err(|problem| refusal(&problem))?;
    let expected = forecast::expected(&setup, until, metric).map_err(|problems| to_js(&problems))?;
    Ok(to_js(&expected))
}

/// The equations of a disease for a set-up: columns `at` (intervals), `informed` and `infective`, the `residue`, and a `sentence`.
/// Throws a list of problems.
#[wasm_bindgen]
pub fn epidemic(setup: JsValue) -> Result<JsValue, JsValue> {
    let epidemic = forecast::epidemic(&from_js(setup)?).map_err(|problems| to_js(&problems))?;
    Ok(to_js(&epidemic))
}

/// Where runs end; nothing is left to the protocol.
fn end(text: &str) -> Result<Option<Until>, Problem> {
    let text = text.trim();
    if text.is_empty() { Ok(None) } else { text.parse().map(Some) }
}
