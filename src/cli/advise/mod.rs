//! `gossip-lab advise`: predicts how a real cluster handles a crash, from its configuration.

mod folder;
mod input;
mod report;

use crate::advise::{Config, NETWORK_PROFILES, Question, STUDY_METRICS, Search, Stage, Study};
use crate::cli::args::Advise;
use crate::cli::output::write_json;
use crate::cli::runs_csv::{SeedResult, Shard};
use crate::cli::sweep::outcomes;
use crate::cli::{Failure, limits};
use crate::lab::grid::Cell;
use crate::lab::metrics::METRICS;
use crate::lab::{Digest, Plan};
use crate::registry::Registry;
use crate::settings::Setup;
use report::Report;
use std::io::Write;

const DEFAULT_NODES: u32 = 100;

/// Runs `gossip-lab advise`.
pub fn advise(args: &Advise, out: &mut impl Write) -> Result<(), Failure> {
    let compares = args.files.len() == 2 && !args.merge;
    let groups = args.files.chunks(if compares { 1 } else { args.files.len() });
    let configs = groups.map(|paths| input::read(paths, args.product.as_deref()).map_err(|problem| vec![problem]));
    let configs: Vec<Config> = configs.collect::<Result<_, _>>()?;
    let reports: Vec<Report> = configs.iter().map(|config| answer(args, config)).collect::<Result<_, _>>()?;
    let text = match (args.json, reports.as_slice()) {
        (true, [only]) => return write_json(only, out),
        (true, both) => return write_json(&both, out),
        (false, [only]) => only.text(),
        (false, both) => {
            let texts =
                both.iter().zip(&args.files).map(|(report, file)| format!("{}\n{}", file.display(), report.text()));
            texts.collect::<Vec<_>>().join("\n")
        }
    };
    Ok(out.write_all(text.as_bytes())?)
}

fn answer<'a>(args: &Advise, config: &'a Config) -> Result<Report<'a>, Failure> {
    let reading = &config.reading;
    let nodes = args.nodes.unwrap_or(DEFAULT_NODES);
    config.check_size(nodes).map_err(|problem| vec![problem])?;
    let place =
        NETWORK_PROFILES.iter().find(|place| place.name == args.place).expect("the command line knows the places");
    let question = Question { reading, members: nodes, place, pause: args.pause };
    let runs = args.runs.unwrap_or_else(|| Search::usual_crashes(nodes));
    let mut study = Study::new(config, &question, runs);
    let crashes = study.next().expect("a study starts with crashes");
    let mut limited_runs = 0;
    while let Some(stage) = study.next() {
        limited_runs += run(stage, &mut study)?;
    }
    limits::note_count(limited_runs);
    let findings = study.findings();
    Ok(Report {
        product: reading.product.name,
        label: reading.product.label,
        basis: &config.basis,
        protocol: reading.product.protocol,
        nodes,
        assumes_nodes: args.nodes.is_none(),
        constants: reading.fixed(nodes),
        place: place.name,
        pause: args.pause.to_string(),
        keys: &reading.lines,
        others: reading.others,
        remarks: reading.remarks.iter().chain(&findings.no_quorum).cloned().collect(),
        findings,
        command: command(&crashes.setups[0], &crashes.until, runs),
    })
}

/// Runs a stage's simulations, and returns how many of them hit a simulator limit.
fn run(Stage { event, variants, setups, until, first, runs }: Stage, study: &mut Study) -> Result<usize, Failure> {
    let columns = STUDY_METRICS.map(|name| METRICS.iter().position(|metric| metric.name == name).expect("a metric"));
    let cells: Vec<Cell> = setups.into_iter().map(|setup| Cell { setup, chosen: Vec::new() }).collect();
    // Use the default time limit, as the page and the printed command do.
    let plan =
        Plan { until: Some(until.parse().map_err(|problem| vec![problem])?), cap: None, digest: Digest::Counters };
    let (registry, seeds) = (Registry::builtin(), u64::from(first)..u64::from(first + runs));
    let (found, _) = outcomes(&registry, &cells, &seeds, Shard::WHOLE, plan, None, None)?;
    for ((variant, cell), outcomes) in variants.into_iter().zip(&cells).zip(&found) {
        let mut ranking = registry.ranking(&cell.setup);
        for SeedResult { seed, outcome } in outcomes {
            let values = ranking.rank(*seed, &outcome.values);
            study.record(event, variant, &columns.map(|column| values[column]));
        }
    }
    Ok(limits::count(&found))
}

/// Returns the `sweep` command line that reproduces the reported times.
fn command(setup: &Setup, until: &str, runs: u32) -> String {
    let sets = setup.knobs.iter().map(|(knob, value)| format!(" --set {knob}={value}")).collect::<String>();
    let at = setup.commands.iter().filter(|command| !command.contains("inject"));
    let at = at.map(|command| format!(" --at \"{command}\"")).collect::<String>();
    let Setup { protocol, nodes, .. } = setup;
    format!("gossip-lab sweep --protocol {protocol} --nodes {nodes} --runs {runs} --until {until}{sets}{at}")
}
