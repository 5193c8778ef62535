//! The command line's subcommands and arguments.

use super::completions::{self, Completions};
use super::find_failure::{self, FindFailure};
use super::grade::Grade;
use super::output::diagnostic;
use super::preset::PresetArgs;
use super::runs_csv::Shard;
use super::sweep_measures::MeasureArgs;
use super::what_if::{self, WhatIf};
use super::world::World;
use super::{hints, shorthand, wildcards};
use crate::advise::NETWORK_PROFILES;
use crate::advise::products::PRODUCTS;
use crate::lab::{Digest, Plan};
use crate::registry::Registry;
use crate::registry::default_write::default_end;
use crate::settings::Setup;
use crate::sim::query::Until;
use crate::text::escape_controls;
use crate::time::{Duration, parse_duration};
use clap::builder::PossibleValuesParser;
use clap::error::ErrorKind;
use clap::{Arg, Args, CommandFactory, FromArgMatches, Parser, Subcommand, value_parser};
use std::path::PathBuf;

/// Simulates gossip protocols and measures them.
///
/// Runs are deterministic: the same protocol, settings, seed and commands give the same results on every machine.
/// `list` shows each setting's default and its source.
#[derive(Parser)]
#[command(version, after_help = EXAMPLES, arg_required_else_help = true)]
pub struct Cli {
    #[command(subcommand)]
    pub task: Task,
}

impl Cli {
    /// Returns the clap command, with the protocols of `registry` as the values of `--protocol`.
    pub fn command_for(registry: &Registry) -> clap::Command {
        let protocol = |arg: Arg| {
            arg.value_parser(PossibleValuesParser::new(registry.entries().iter().map(|entry| entry.info.name)))
                .help(format!("Protocol. A sweep accepts a list [default: {}]", default_protocol(registry)))
        };
        Self::command().mut_subcommands(|task| {
            task.mut_args(|arg| if arg.get_long() == Some("protocol") { protocol(arg) } else { arg })
        })
    }

    pub fn from_matches(registry: &Registry, matches: &clap::ArgMatches) -> Result<Self, clap::Error> {
        let mut cli = Self::from_arg_matches(matches)?;
        if let Task::Run(Run { world, .. })
        | Task::Sweep(Sweep { world, .. })
        | Task::WhatIf(WhatIf { world, .. })
        | Task::FindFailure(FindFailure { world, .. }) = &mut cli.task
        {
            world.resolve(registry).map_err(|message| clap::Error::raw(ErrorKind::InvalidValue, message + "\n"))?;
        }
        Ok(cli)
    }

    /// Parses the arguments of the process. Exits after `--help`, `--version` or a usage error.
    pub fn parse_for(registry: &Registry) -> Self {
        let matches = Self::command_for(registry).try_get_matches();
        let mut cli = matches.and_then(|matches| Self::from_matches(registry, &matches)).unwrap_or_else(|error| {
            if error.use_stderr()
                && let Some(advice) = hints::advice(registry)
            {
                let text = error.render().to_string();
                diagnostic(format!("{}\n{advice}", text.split("\n\n").next().unwrap_or_default().trim_end()));
                std::process::exit(error.exit_code());
            }
            // clap would echo an argument's control characters along with its own colors.
            let is_plain = |argument: &str| escape_controls(argument) == argument;
            if !error.use_stderr() || std::env::args_os().all(|argument| is_plain(&argument.to_string_lossy())) {
                error.exit();
            }
            diagnostic(error.render());
            std::process::exit(error.exit_code())
        });
        if let Task::Summarise(Summarise { files, .. })
        | Task::Grade(Grade { files, .. })
        | Task::Advise(Advise { files, .. }) = &mut cli.task
        {
            wildcards::expand_all(files);
        }
        cli
    }
}

pub fn default_protocol(registry: &Registry) -> &'static str {
    registry.entries().first().map_or("", |entry| entry.info.name)
}

const EXAMPLES: &str = "\
Examples:
  gossip-lab list swim
  gossip-lab run swim -n 10 --at \"5s crash 3\"
  gossip-lab sweep swim,heartbeat -n 20 --at \"5s crash 3\"
  gossip-lab run --nodes 1000 --seed 7 --set fanout=3 --set loss=1%
  gossip-lab run --nodes 50 --at \"10s kill 1\" --at \"20s restart 1 empty\" --until 60s --json
  gossip-lab sweep --nodes 1000 --runs 250 --set clock=rounds --set stop=counter --set k=1,2,3,4,5
  gossip-lab sweep --nodes 10,100,1000 --runs 100 --set \"latency=20ms,lognormal(20ms,0.5)\" --csv
  gossip-lab replay lesson.gossip";

#[derive(Subcommand)]
pub enum Task {
    /// Lists protocols, settings, topologies, metrics and commands
    List(List),
    /// Runs one simulation and prints its metrics
    #[command(after_help = RUN_EXAMPLES)]
    Run(Run),
    /// Runs every combination of the given values with many seeds, and prints statistics
    #[command(after_help = SWEEP_EXAMPLES)]
    Sweep(Sweep),
    /// Measures the gain and the cost of changing one setting, and tests whether each is due to chance
    #[command(after_help = what_if::EXAMPLES)]
    WhatIf(WhatIf),
    /// Searches for a short scenario that breaks a promise; exit status 1 if it finds one
    #[command(after_help = find_failure::EXAMPLES)]
    FindFailure(FindFailure),
    /// Prints a sweep's statistics from the files written by `sweep --each`
    #[command(name = "summarize")]
    Summarise(Summarise),
    /// Replays a scenario or recording, and prints its event log and digest
    Replay(Replay),
    /// Tests Python nodes with fault injection; exit status 1 if any test fails
    #[command(after_help = GRADE_EXAMPLES)]
    Grade(Grade),
    /// Predicts how a real cluster handles a crash, from its configuration
    #[command(after_help = ADVISE_EXAMPLES)]
    Advise(Advise),
    /// Prints a script that completes commands and flags in your shell
    #[command(after_help = completions::EXAMPLES)]
    Completions(Completions),
}

const ADVISE_EXAMPLES: &str = "\
Reads the product's own files, Kubernetes manifests, Helm values, Compose files, systemd units and command lines, up to
1,000,000 bytes. Exits with status 2 if the product is ambiguous or unsupported, or if gossip is turned off.

Examples:
  gossip-lab advise /etc/consul.d --nodes 100
  gossip-lab advise redis.conf --product valkey --nodes 6
  gossip-lab advise mimir.yaml --nodes 300 --where zones --json
  gossip-lab advise before.yaml after.yaml --nodes 100";

#[derive(Args)]
pub struct Advise {
    /// A file, a directory, or - for standard input. Two are compared; more are merged in order
    #[arg(value_name = "FILE", required = true)]
    pub files: Vec<PathBuf>,
    /// Merges two files into one configuration instead of comparing them
    #[arg(long)]
    pub merge: bool,
    /// Number of nodes in the cluster [default: 100]
    #[arg(short, long, value_name = "N", value_parser = parse_advised_nodes)]
    pub nodes: Option<u32>,
    /// Node placement: one rack, three zones of a region, or two continents
    #[arg(long = "where", value_name = "PLACE", default_value = "rack", value_parser = PossibleValuesParser::new(NETWORK_PROFILES.iter().map(|place| place.name)))]
    pub place: String,
    /// Longest pause of a healthy node, such as for garbage collection
    #[arg(long, value_name = "TIME", default_value = "1s", value_parser = parse_cap)]
    pub pause: Duration,
    /// The product to simulate, if the input fits several or none
    #[arg(long, value_name = "P", value_parser = PossibleValuesParser::new(PRODUCTS.iter().map(|product| product.name)))]
    pub product: Option<String>,
    /// Crashes to simulate [default: 200, fewer in clusters of more than 300]
    #[arg(long, value_name = "R", value_parser = value_parser!(u32).range(10..=100_000))]
    pub runs: Option<u32>,
    /// Prints JSON: an object, or an array of two
    #[arg(long)]
    pub json: bool,
}

const GRADE_EXAMPLES: &str = "\
Examples:
  gossip-lab grade --challenge quiet --rules
  gossip-lab grade my_node.py
  gossip-lab grade my_node.py --challenge anti-entropy --runs 100 --json
  gossip-lab grade submissions/ --seed 7 --csv > grades.csv
  gossip-lab grade my_node.py --challenge homework.yaml --gradescope > results.json
  gossip-lab run --program my_node.py --nodes 20 --set loss=30% --until 60s";

const RUN_EXAMPLES: &str = "\
Without an inject command, node 1 writes an update at 0s.

Examples:
  gossip-lab run swim -n 10 --at \"5s crash 3\"
  gossip-lab run --nodes 1000 --seed 7 --set fanout=3 --set loss=1%
  gossip-lab run --nodes 50 --at \"0s inject 1\" --at \"5s partition 1-25 | 26-50\" --at \"20s heal\" --until 60s
  gossip-lab run --nodes 1000 --preset classroom
  gossip-lab run lesson.gossip --seed 8 --json
  gossip-lab run --nodes 1000 --set mode=push --series > series.csv";

const SWEEP_EXAMPLES: &str = "\
Without an inject command, node 1 writes an update at 0s, unless you pass --measure.

Compare two failure detectors:
  gossip-lab sweep swim,heartbeat -n 20 --at \"5s crash 3\"

Reproduce Table 1 of Demers et al. 1987 (see residue, traffic, delay_needed and delay_last):
  gossip-lab sweep --nodes 1000 --runs 250 --set clock=rounds --set stop=counter --set k=1,2,3,4,5

Export convergence time by cluster size:
  gossip-lab sweep --nodes 10,100,1000,10000 --runs 100 --set fanout=1,3 --csv > time.csv

Measure what the page's Lab plots, with the page's settings:
  gossip-lab sweep --nodes 10,100,1000 --runs 20 --preset classroom --at \"0s inject 1\" --measure spread-time,missed

Split a sweep across two machines, then combine the results:
  gossip-lab sweep --nodes 100000 --runs 1000 --shard 1/2 --each runs-1.csv
  gossip-lab sweep --nodes 100000 --runs 1000 --shard 2/2 --each runs-2.csv
  gossip-lab summarize runs-*.csv";

#[derive(Args)]
pub struct List {
    /// A protocol, or one of: protocols, commands, settings, topologies, metrics
    #[arg(value_name = "PROTOCOL|TOPIC")]
    pub subject: Option<String>,
    /// Lists everything instead of an overview [default for a pipe]. With a protocol, adds the common commands
    #[arg(long)]
    pub full: bool,
    /// Prints JSON
    #[arg(long)]
    pub json: bool,
}

#[derive(Args)]
pub struct Run {
    #[command(flatten)]
    pub world: World,
    #[command(flatten)]
    pub preset: PresetArgs,
    #[command(flatten)]
    pub plan: PlanArgs,
    /// Prints JSON
    #[arg(long)]
    pub json: bool,
    /// Prints a time series with one sample per round: as CSV, or under "series" with --json
    #[arg(long)]
    pub series: bool,
}

#[derive(Args)]
pub struct Sweep {
    #[command(flatten)]
    pub world: World,
    #[command(flatten)]
    pub preset: PresetArgs,
    #[command(flatten)]
    pub plan: PlanArgs,
    /// Runs per combination, with consecutive seeds starting at --seed
    #[arg(long, value_name = "R", default_value_t = 100, value_parser = value_parser!(u32).range(1..=1_000_000))]
    pub runs: u32,
    /// Number of threads [default: one per core]
    #[arg(long, value_name = "C", value_parser = value_parser!(u16).range(1..=1024))]
    pub cores: Option<u16>,
    /// Writes one CSV row per run. Rows go to FILE.partial until the sweep is complete. Replaces only a sweep's file
    #[arg(long, value_name = "FILE")]
    pub each: Option<PathBuf>,
    /// Runs only this shard, such as 3/100, and prints nothing. Combine the shards with `summarize`
    #[arg(long, value_name = "I/N", requires = "each", value_parser = Shard::parse)]
    pub shard: Option<Shard>,
    /// Reports how long the last action, such as a heal, takes to complete, instead of the metrics
    ///
    /// With --each, FILE gets one answer per run when the sweep is complete. `summarize` does not read that file.
    #[arg(long, conflicts_with_all = ["shard", "cores", "full", "brief"])]
    pub answers: bool,
    #[command(flatten)]
    pub measures: MeasureArgs,
    #[command(flatten)]
    pub form: Form,
}

/// How a sweep is printed.
#[derive(Args)]
pub struct Form {
    /// Prints JSON: an object, or an array of them if there are several combinations
    #[arg(long)]
    pub json: bool,
    /// Prints CSV, one row per combination and metric
    #[arg(long, conflicts_with = "json")]
    pub csv: bool,
    /// Prints a table of metrics for each combination [default for a pipe, and for one combination]
    #[arg(long, conflicts_with_all = ["json", "csv"])]
    pub full: bool,
    /// Prints one table with a row for each combination [default at a terminal]
    #[arg(long, conflicts_with_all = ["json", "csv", "full"])]
    pub brief: bool,
}

#[derive(Args)]
pub struct Summarise {
    /// The files written by `sweep --each` for all shards of one sweep; - reads standard input
    #[arg(value_name = "FILE", required = true)]
    pub files: Vec<PathBuf>,
    /// Summarizes the available runs even if some are missing
    #[arg(long)]
    pub partial: bool,
    #[command(flatten)]
    pub form: Form,
}

#[derive(Args)]
pub struct Replay {
    /// A scenario file; - reads standard input
    pub file: PathBuf,
    #[command(flatten)]
    pub plan: PlanArgs,
}

#[derive(Args)]
pub struct PlanArgs {
    /// When to stop: at a time such as 60s, or once a condition holds after the last command
    ///
    /// all       every live node has every update
    /// quiet     no node is spreading an update, and none is in flight
    /// detected  every live node has declared every crashed node dead
    /// failover  detected, and a replica has taken over; gives up when a redis run would normally end
    ///
    /// The default is quiet if there is a stop rule, and otherwise all. Protocols with a failure detector also wait
    /// for detected. redis, heartbeats, cassandra and riak run for a fixed time after the last command.
    /// A program without on_write() runs for 60s after the last command. `replay` stops where the file was saved.
    #[arg(long, value_name = "TIME|all|quiet|detected|failover", verbatim_doc_comment)]
    pub until: Option<Until>,
    /// Time limit for a run that waits for a condition [default: 10000 rounds]
    #[arg(long, value_name = "TIME", value_parser = parse_cap)]
    pub cap: Option<Duration>,
}

/// Parses `NAME=VALUE`.
pub fn parse_pair(text: &str) -> Result<(String, String), String> {
    let (knob, value) = text.split_once('=').ok_or("expected NAME=VALUE, such as fanout=3")?;
    Ok((knob.trim().to_string(), value.trim().to_string()))
}

fn parse_advised_nodes(text: &str) -> Result<u32, &'static str> {
    let nodes = shorthand::count(text).parse().ok().filter(|nodes| (2..=10_000).contains(nodes));
    nodes.ok_or("expected a whole number in 2..=10000")
}

fn parse_cap(text: &str) -> Result<Duration, String> {
    let time = parse_duration(text).filter(|time| *time <= Duration::LONGEST);
    time.ok_or_else(|| "expected a time such as 500ms, 60s or 2h, up to 100 years".to_string())
}

impl PlanArgs {
    pub fn plan(&self, setup: &Setup, digest: Digest) -> Plan {
        Plan { until: self.until.or_else(|| default_end(setup, self.cap)), cap: self.cap, digest }
    }
}
