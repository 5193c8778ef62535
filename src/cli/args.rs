//! What may stand on the command line, and the set-up that it means.

use super::each::Shard;
use super::grade::Grade;
use crate::advise::PLACES;
use crate::advise::products::PRODUCTS;
use crate::knob::{Problem, parse_duration};
use crate::lab::grid::Axis;
use crate::lab::{Digest, Plan, Until};
use crate::registry::Registry;
use crate::settings::Setup;
use crate::sim::scenario;
use crate::time::Duration;
use clap::builder::PossibleValuesParser;
use clap::{Arg, Args, CommandFactory, FromArgMatches, Parser, Subcommand, value_parser};
use std::io::Read;
use std::path::{Path, PathBuf};

/// Runs gossip protocols without a screen, and measures them.
///
/// A run is a pure function of protocol, settings, seed and timed commands: the same line gives the same numbers on every
/// machine. What is not said is at its default, which `list` shows with its source.
#[derive(Parser)]
#[command(version, after_help = EXAMPLES, arg_required_else_help = true)]
pub struct Cli {
    #[command(subcommand)]
    pub task: Task,
}

impl Cli {
    /// Parses the arguments of the process. Exits after `--help`, `--version` or a usage error.
    pub fn parse_for(registry: &Registry) -> Self {
        let protocol = |arg: Arg| {
            arg.value_parser(PossibleValuesParser::new(registry.entries().iter().map(|entry| entry.info.name)))
                .help(format!("Protocol [default: {}]", default_protocol(registry)))
        };
        let command = Self::command().mut_subcommands(|task| {
            task.mut_args(|arg| if arg.get_long() == Some("protocol") { protocol(arg) } else { arg })
        });
        Self::from_arg_matches(&command.get_matches()).unwrap_or_else(|error| error.exit())
    }
}

fn default_protocol(registry: &Registry) -> &'static str {
    registry.entries().first().map_or("", |entry| entry.info.name)
}

const EXAMPLES: &str = "\
Examples:
  gossip-lab list
  gossip-lab run --nodes 1000 --seed 7 --set fanout=3 --set loss=1%
  gossip-lab run --nodes 50 --at \"10s kill 1\" --at \"20s restart 1 empty\" --until 60s --json
  gossip-lab sweep --nodes 1000 --runs 250 --set clock=rounds --set stop=counter --set k=1,2,3,4,5
  gossip-lab sweep --nodes 10,100,1000 --runs 100 --set \"latency=20ms,lognormal(20ms,0.5)\" --csv
  gossip-lab replay lesson.txt";

#[derive(Subcommand)]
pub enum Task {
    /// Shows protocols, knobs (range, default, where the default comes from), topologies, commands and metrics
    List(List),
    /// Runs once and measures
    #[command(after_help = RUN_EXAMPLES)]
    Run(Run),
    /// Runs with many seeds, for every combination of the values given, and shows how each metric spreads
    #[command(after_help = SWEEP_EXAMPLES)]
    Sweep(Sweep),
    /// Shows what a sweep would have shown that was run in shards, from the files that they wrote
    #[command(alias = "summarize")]
    Summarise(Summarise),
    /// Runs a scenario and prints its story, line by line, and its digest
    Replay(Replay),
    /// Tests Python nodes with fault injection; exit status 1 if any test fails
    #[command(after_help = GRADE_EXAMPLES)]
    Grade(Grade),
    /// Says what a real cluster's configuration comes to, and which setting would change that most
    #[command(after_help = ADVISE_EXAMPLES)]
    Advise(Advise),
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
    /// Members of the cluster
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = value_parser!(u32).range(2..=10_000))]
    pub nodes: u32,
    /// Where they stand: in one rack, in three zones of a region, or on two continents
    #[arg(long = "where", value_name = "PLACE", default_value = "rack", value_parser = PossibleValuesParser::new(PLACES.iter().map(|place| place.name)))]
    pub place: String,
    /// How long a healthy member may stand still, by garbage collection or a busy host
    #[arg(long, value_name = "TIME", default_value = "1s", value_parser = parse_cap)]
    pub pause: Duration,
    /// The product to answer for, if the input fits several or none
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
  gossip-lab grade my_node.py
  gossip-lab grade my_node.py --challenge anti-entropy --runs 100 --json
  gossip-lab grade submissions/ --seed 7 --csv > grades.csv
  gossip-lab grade my_node.py --challenge homework.yaml --gradescope > results.json
  gossip-lab run --program my_node.py --nodes 20 --set loss=30% --until 60s";

const RUN_EXAMPLES: &str = "\
Examples:
  gossip-lab run --nodes 1000 --seed 7 --set fanout=3 --set loss=1%
  gossip-lab run --nodes 50 --at \"0s inject 1\" --at \"5s partition 1-25 | 26-50\" --at \"20s heal\" --until 60s
  gossip-lab run --scenario lesson.txt --seed 8 --json
  gossip-lab run --nodes 1000 --set mode=push --series > course.csv";

const SWEEP_EXAMPLES: &str = "\
Table 1 of Demers et al. 1987, in the columns residue, traffic, delay_needed and delay_last:
  gossip-lab sweep --nodes 1000 --runs 250 --set clock=rounds --set stop=counter --set k=1,2,3,4,5

How time grows with the cluster, for a spreadsheet:
  gossip-lab sweep --nodes 10,100,1000,10000 --runs 100 --set fanout=1,3 --csv > time.csv

On two machines, and what came of both:
  gossip-lab sweep --nodes 100000 --runs 1000 --shard 1/2 --each runs-1.csv
  gossip-lab sweep --nodes 100000 --runs 1000 --shard 2/2 --each runs-2.csv
  gossip-lab summarise runs-*.csv";

#[derive(Args)]
pub struct List {
    /// Prints JSON
    #[arg(long)]
    pub json: bool,
}

#[derive(Args)]
pub struct Run {
    #[command(flatten)]
    pub world: World,
    #[command(flatten)]
    pub plan: PlanArgs,
    /// Prints JSON
    #[arg(long)]
    pub json: bool,
    /// Adds the run's course, a sample each round: as JSON under "series", else as a table separated by commas instead of the
    /// measures
    #[arg(long)]
    pub series: bool,
}

#[derive(Args)]
pub struct Sweep {
    #[command(flatten)]
    pub world: World,
    #[command(flatten)]
    pub plan: PlanArgs,
    /// Runs for each combination, with the seeds S, S+1, and so on
    #[arg(long, value_name = "R", default_value_t = 100, value_parser = value_parser!(u32).range(1..=1_000_000))]
    pub runs: u32,
    /// Threads; all cores of the machine if not said
    #[arg(long, value_name = "C", value_parser = value_parser!(u16).range(1..=1024))]
    pub cores: Option<u16>,
    /// Writes a row for each run to this file, separated by commas
    #[arg(long, value_name = "FILE")]
    pub each: Option<PathBuf>,
    /// Does only this part of the runs, such as 3/100, and says nothing of them: `summarise` does, once it has the files of all parts
    #[arg(long, value_name = "I/N", requires = "each", value_parser = Shard::parse)]
    pub shard: Option<Shard>,
    #[command(flatten)]
    pub form: Form,
}

/// How a sweep is printed.
#[derive(Args)]
pub struct Form {
    /// Prints JSON: an object, or an array of them if there are several combinations
    #[arg(long)]
    pub json: bool,
    /// Prints a row for each combination and metric, separated by commas
    #[arg(long, conflicts_with = "json")]
    pub csv: bool,
}

#[derive(Args)]
pub struct Summarise {
    /// What `sweep --each` wrote, for all shards of one sweep
    #[arg(value_name = "FILE", required = true)]
    pub files: Vec<PathBuf>,
    #[command(flatten)]
    pub form: Form,
}

#[derive(Args)]
pub struct Replay {
    /// A scenario in the workshop's text form; - reads it from the standard input
    pub file: PathBuf,
    #[command(flatten)]
    pub plan: PlanArgs,
}

/// What is run. Flags win over the scenario.
#[derive(Args)]
pub struct World {
    /// Protocol
    #[arg(long, value_name = "P")]
    protocol: Option<String>,
    /// Number of nodes, 1 to 1000000; a sweep takes several, such as 10,100,1000 [default: 4]
    #[arg(long, value_name = "N", allow_negative_numbers = true)]
    nodes: Option<String>,
    /// Seed, 0 to 4294967295 [default: 1]
    #[arg(long, value_name = "S", allow_negative_numbers = true)]
    seed: Option<String>,
    /// Who knows whom, such as ring or "random 4" [default: mesh]
    #[arg(long, value_name = "T")]
    topology: Option<String>,
    /// Turns a knob; repeatable. A sweep takes several values, such as fanout=1,2,3
    #[arg(long, value_name = "KNOB=VALUE", value_parser = parse_pair)]
    set: Vec<(String, String)>,
    /// Gives a command at a time, such as "10s kill 1"; repeatable. Unless one injects, node 1 writes an update at 0 s
    #[arg(long, value_name = "TIME COMMAND")]
    at: Vec<String>,
    /// Starts from a scenario in the workshop's text form; - reads it from the standard input
    #[arg(long, value_name = "FILE")]
    scenario: Option<PathBuf>,
    /// Runs this Python program at every node, as the protocol "program"; - reads it from the standard input
    #[arg(long, value_name = "FILE")]
    program: Option<PathBuf>,
}

#[derive(Args)]
pub struct PlanArgs {
    /// Ends at a time such as 60s; at "all", when every living node knows every update; at "quiet", when nobody spreads anything
    /// and no message on its way tells anything; or at "detected", when all living nodes take every crashed one for dead
    /// [default: quiet if there is a stop rule, else all, and detected too where nodes watch each other; redis, heartbeats,
    /// cassandra, riak: until it is clear what comes of a crash]
    #[arg(long, value_name = "TIME|all|quiet|detected")]
    until: Option<Until>,
    /// Ends here at the latest, if "all" or "quiet" do not come [default: 10000 rounds]
    #[arg(long, value_name = "TIME", value_parser = parse_cap)]
    cap: Option<Duration>,
}

fn parse_pair(text: &str) -> Result<(String, String), String> {
    let (knob, value) = text.split_once('=').ok_or("write it as KNOB=VALUE, such as fanout=3")?;
    Ok((knob.trim().to_string(), value.trim().to_string()))
}

fn parse_cap(text: &str) -> Result<Duration, String> {
    parse_duration(text).ok_or_else(|| "write a time such as 500ms, 60s or 2h".to_string())
}

impl PlanArgs {
    pub fn plan(&self, digest: Digest) -> Plan {
        Plan { until: self.until, cap: self.cap, digest }
    }
}

impl World {
    /// The set-up for a single run.
    pub fn setup(&self, registry: &Registry) -> Result<Setup, Vec<Problem>> {
        let mut setup = self.base(registry)?;
        setup.knobs.extend(self.set.iter().cloned());
        setup.nodes = self.nodes.clone().unwrap_or(setup.nodes);
        Ok(setup)
    }

    /// What varies in a sweep: every knob that was given, and the number of nodes.
    pub fn axes(&self) -> Vec<Axis> {
        let nodes = self.nodes.iter().map(|nodes| Axis::new("nodes", nodes));
        nodes.chain(self.set.iter().map(|(knob, values)| Axis::new(knob, values))).collect()
    }

    /// The set-up but for what may vary in a sweep.
    pub fn base(&self, registry: &Registry) -> Result<Setup, Vec<Problem>> {
        self.refuse_twice()?;
        let mut setup = match &self.scenario {
            Some(file) => read(registry, file)?,
            None => scenario::read(&format!("gossip {}\nprotocol {}", scenario::VERSION, default_protocol(registry)))
                .map_err(|problem| vec![problem])?,
        };
        if let Some(file) = &self.program {
            setup.program = text("program", file)?;
            setup.protocol = "program".into();
        }
        setup.protocol = self.protocol.clone().unwrap_or(setup.protocol);
        setup.seed = self.seed.clone().unwrap_or(setup.seed);
        setup.topology = self.topology.clone().unwrap_or(setup.topology);
        setup.commands.extend(self.at.iter().cloned());
        setup.commands = crate::lab::with_update(setup.commands);
        Ok(setup)
    }

    fn refuse_twice(&self) -> Result<(), Vec<Problem>> {
        let again = |(index, (knob, _)): (usize, &(String, String))| {
            let message = "is set twice; write it once (a sweep takes several values, such as fanout=1,2,3).";
            self.set[..index].iter().any(|(earlier, _)| earlier == knob).then(|| Problem::new(knob, message))
        };
        let problems: Vec<_> = self.set.iter().enumerate().filter_map(again).collect();
        if problems.is_empty() { Ok(()) } else { Err(problems) }
    }
}

/// Reads a scenario.
pub fn read(registry: &Registry, file: &Path) -> Result<Setup, Vec<Problem>> {
    let text = text("scenario", file)?;
    let setup = scenario::read(&text).map_err(|problem| vec![problem])?;
    if let Some(note) = super::corrected::note(registry, &text, &setup) {
        eprintln!("note: {note}");
    }
    Ok(setup)
}

/// Reads a file, or the standard input where it is called `-`.
pub fn text(field: &str, file: &Path) -> Result<String, Vec<Problem>> {
    let text = match file.to_str() {
        Some("-") => {
            let mut text = String::new();
            std::io::stdin().read_to_string(&mut text).map(|_| text)
        }
        _ => std::fs::read_to_string(file),
    };
    text.map_err(|error| vec![Problem::new(field, format!("{} cannot be read: {error}.", file.display()))])
}
