//! `gossip-lab what-if`: the figures of the page's “What if” panel.

use super::Failure;
use super::args::World;
use super::output::{note, write_json};
use super::report::Described;
use super::table;
use crate::lab::what_if::{self, Asked, Comparison, Kind, Measured, Offer, Question, Sample, Scope, Verdict};
use crate::registry::{Problems, Registry};
use crate::settings::Setup;
use crate::sim::command::{Command, Timed};
use crate::time::{Duration, Instant};
use clap::{Args, value_parser};
use serde::Serialize;
use std::io::Write;

/// The time between a scenario's last command and an action that is added to it.
const OFFER_DELAY: Duration = Duration::from_secs(3);
/// The number of seeds between two tests.
const BATCH: u32 = 20;

pub const EXAMPLES: &str = "\
If the scenario has nothing to measure, the missing action is added: an update, a crash, or reads and writes during a
partition. Node 1 does not write an update otherwise. Less is better in every measure.

Examples:
  gossip-lab what-if --nodes 20 --change fanout=4
  gossip-lab what-if --protocol heartbeat --set loss=30% --at \"3s kill 3\" --change timeout=2s
  gossip-lab what-if --scenario lesson.gossip --change protocol=mail --runs 100 --json";

#[derive(Args)]
pub struct WhatIf {
    #[command(flatten)]
    world: World,
    /// The change to measure: a setting, nodes, topology or protocol, with its new value
    #[arg(long, value_name = "NAME=VALUE", value_parser = super::args::parse_pair)]
    change: (String, String),
    /// Runs for each value, with consecutive seeds starting at --seed [default: 20, and up to 100 while the test is undecided]
    #[arg(long, value_name = "R", value_parser = value_parser!(u32).range(1..=100_000))]
    runs: Option<u32>,
    /// Prints JSON, with the results of every run
    #[arg(long)]
    json: bool,
}

#[derive(Serialize)]
struct Report<'a> {
    before: Side<'a>,
    after: Side<'a>,
    scope: &'a Scope,
    measures: Vec<Row>,
}

#[derive(Serialize)]
struct Side<'a> {
    #[serde(flatten)]
    described: Described<'a>,
    samples: Vec<Sample>,
}

#[derive(Serialize)]
struct Row {
    #[serde(flatten)]
    asked: Asked,
    comparison: Comparison,
}

/// Measures both sides of the change, and prints how they compare.
pub fn what_if(registry: &Registry, args: &WhatIf, out: &mut impl Write) -> Result<(), Failure> {
    let (setting, value) = &args.change;
    let mut before = args.world.setup_as_given(registry)?;
    let mut after = changed(registry, &before, setting, value)?;
    let mut question = registry.question(&before, &after, setting)?;
    if let Some(offer) = &question.offer {
        let commands = scheduled(offer, &before);
        note(match &commands[..] {
            [command] => format!("Added “{command}”, because the scenario had nothing to measure."),
            _ => "Added a partition, writes and reads, because the scenario had too few requests to measure.".into(),
        });
        [&mut before, &mut after].into_iter().for_each(|setup| setup.commands.extend(commands.clone()));
        question = registry.question(&before, &after, setting)?;
    }
    let report = measure(registry, [&before, &after], &question, args.runs)?;
    if args.json {
        write_json(&report, out)?;
    } else {
        out.write_all(in_words(&report).as_bytes())?;
    }
    Ok(())
}

/// Runs both setups with `runs` seeds, or else with as many as the test asks for.
fn measure<'a>(
    registry: &Registry,
    setups: [&'a Setup; 2],
    question: &'a Question,
    runs: Option<u32>,
) -> Result<Report<'a>, Failure> {
    let mut sides = setups.map(|setup| Side { described: Described::new(setup), samples: Vec::new() });
    loop {
        for (side, setup) in sides.iter_mut().zip(setups) {
            let first = side.described.seed.wrapping_add(side.samples.len() as u32);
            let mut seeds = (0..runs.unwrap_or(BATCH)).map(|offset| first.wrapping_add(offset));
            side.samples.extend(registry.measure(setup, &question.scope, &mut seeds)?);
        }
        let row = |(index, asked): (usize, &Asked)| {
            let results = |side: &Side<'_>| Vec::from_iter(side.samples.iter().map(|sample| sample.results[index]));
            Row { asked: *asked, comparison: what_if::compare(&results(&sides[0]), &results(&sides[1])) }
        };
        let measures: Vec<_> = question.measures.iter().enumerate().map(row).collect();
        let is_undecided = measures.iter().any(|row| row.comparison.needs_more);
        if runs.is_some() || !is_undecided || sides[0].samples.len() >= what_if::MAX_PAIRS {
            let [before, after] = sides;
            return Ok(Report { before, after, scope: &question.scope, measures });
        }
    }
}

fn changed(registry: &Registry, setup: &Setup, setting: &str, value: &str) -> Result<Setup, Problems> {
    let mut changed = setup.clone();
    match setting {
        "protocol" => changed = registry.with_protocol(setup, value)?,
        "nodes" => changed.nodes = value.into(),
        "topology" => changed.topology = value.into(),
        _ => drop(changed.knobs.insert(setting.into(), value.into())),
    }
    let command = |text: &String| Timed::parse(text).map(|timed| timed.command);
    // As on the page, the new value holds throughout.
    changed.commands.retain(|text| !matches!(command(text), Ok(Command::Set(name, _)) if name == setting));
    let divides = |text: &String| matches!(command(text), Ok(Command::Partition(_) | Command::Cut(..)));
    if setting == "nodes" && changed.commands.iter().any(divides) {
        note("Partitions and cuts apply as written. Unlike the page, this command does not fit them to the new size.");
    }
    Ok(changed)
}

fn scheduled(offer: &Offer, setup: &Setup) -> Vec<String> {
    let last = setup.commands.iter().filter_map(|text| Some(Timed::parse(text).ok()?.at)).max();
    let start = last.unwrap_or(Instant::ZERO) + OFFER_DELAY;
    offer.commands.iter().map(|one| format!("{} {}", start + Duration::from_micros(one.after), one.text)).collect()
}

fn in_words(report: &Report<'_>) -> String {
    let [window, horizon] = [report.scope.window, report.scope.horizon].map(Duration::from_micros);
    let figure = |median: Measured| match median.kind {
        Kind::NotWithin => format!("not within {horizon}"),
        Kind::Never => "never".into(),
        _ => table::number(median.value),
    };
    let rows = report.measures.iter().map(|Row { asked, comparison }| {
        let (verdict, reason) = match comparison.verdict {
            Verdict::Same if comparison.needs_more => ("undecided".into(), None),
            Verdict::Same => ("about the same".into(), comparison.reason.or(asked.reason)),
            Verdict::Unknown => (id(Verdict::Unknown), comparison.reason),
            verdict => (id(verdict), None),
        };
        let verdict = reason.map_or_else(|| verdict.clone(), |reason| format!("{verdict} ({})", id(reason)));
        let (before, after) = (figure(comparison.before), figure(comparison.after));
        [id(asked.id), id(asked.role), before, after, id(asked.unit), format!("{:.3}", comparison.p), verdict]
    });
    format!(
        "before: {}\nafter:  {}\nmedians of {} seeds; rates cover {window}\n\n{}",
        report.before.described.line(),
        report.after.described.line(),
        report.after.samples.len(),
        table::columns(
            ["measure", "role", "before", "after", "unit", "p", "verdict"].map(String::from),
            rows,
            &[2, 3, 5]
        ),
    )
}

/// Returns the name that an enum's variant has in JSON.
fn id(variant: impl Serialize) -> String {
    serde_json::json!(variant).as_str().unwrap_or_default().into()
}
