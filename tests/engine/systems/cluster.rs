//! Helpers that run a protocol and read its nodes' state and replies.

use gossip_workshop::dice::{Dice, Purpose};
use gossip_workshop::engine::Engine;
use gossip_workshop::kit::shop::ITEMS;
use gossip_workshop::lab::Plan;
use gossip_workshop::lab::metrics::METRICS;
use gossip_workshop::protocol::{Belief, NodeId};
use gossip_workshop::registry;
use gossip_workshop::settings::Setup;
use gossip_workshop::sim::query::Until;
use gossip_workshop::time::Instant;

/// A protocol, identified by its name in the registry.
pub struct System(pub &'static str);

pub type Run = Box<dyn Engine>;
type Knobs<'a> = &'a [(&'a str, &'a str)];

impl System {
    pub fn setup(&self, nodes: u32, seed: u32, knobs: Knobs<'_>, commands: &[&str]) -> Setup {
        let mut setup =
            Setup { protocol: self.0.into(), nodes: nodes.to_string(), seed: seed.to_string(), ..Setup::default() };
        setup.knobs = knobs.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
        setup.commands = commands.iter().map(ToString::to_string).collect();
        setup
    }

    pub fn run(&self, nodes: u32, seed: u32, knobs: Knobs<'_>, commands: &[&str], seconds: u64) -> Run {
        let setup = self.setup(nodes, seed, knobs, commands);
        let mut run = registry::BUILTIN.begin(&setup).unwrap_or_else(|problems| panic!("{setup:?}: {problems:?}"));
        advance(&mut run, seconds);
        run
    }
}

pub fn advance(run: &mut Run, seconds: u64) {
    run.advance(Instant::from_micros(seconds * 1_000_000), u64::MAX);
}

/// Returns the node, label and value of each inspector fact whose label starts with `begins`.
pub fn facts(run: &Run, nodes: u32, begins: &str) -> Vec<(u32, String, String)> {
    let of = |node: u32| {
        let facts = run.inspect(NodeId::new(node)).expect("a node").facts;
        facts.into_iter().filter(|(label, _)| label.starts_with(begins)).map(move |(label, said)| (node, label, said))
    };
    (1..=nodes).flat_map(of).collect()
}

/// Returns the nodes' replies to commands, in order.
pub fn said(run: &Run) -> Vec<String> {
    let says = |text: &str| text.split_once(" replies: ").map(|(_, said)| said.to_string());
    run.log(0, usize::MAX).iter().filter_map(|line| says(&line.text)).collect()
}

/// Returns the (observer, subject) pairs of distinct nodes in which the observer holds `belief` about the subject.
pub fn believes(run: &Run, nodes: u32, belief: Belief) -> Vec<(u32, u32)> {
    let all: Vec<_> = (1..=nodes).collect();
    let beliefs = run.beliefs(&all, &all);
    let pairs = all.iter().flat_map(|observer| all.iter().map(move |subject| (*observer, *subject)));
    pairs.zip(beliefs).filter(|((a, b), found)| a != b && *found == belief as u8).map(|(pair, _)| pair).collect()
}

/// Returns the sorted values of a metric over seeds 1 to `runs`.
pub fn measure(setup: &Setup, runs: u32, name: &str) -> Vec<f64> {
    measure_by(Plan::default(), setup, runs, name)
}

/// Returns the median of a metric over runs that end after `seconds`.
pub fn median(setup: &Setup, runs: u32, seconds: u64, name: &str) -> f64 {
    let until = Some(Until::Time(Instant::from_micros(seconds * 1_000_000)));
    measure_by(Plan { until, ..Plan::default() }, setup, runs, name)[runs as usize / 2]
}

/// Checks a simulated figure against a real one, with a relative tolerance. `--nocapture` shows both.
#[track_caller]
pub fn assert_close(what: &str, simulated: f64, real: f64, tolerance: f64) {
    println!("{what}: real {real}, simulated {simulated:.2}");
    assert!((simulated / real - 1.0).abs() <= tolerance, "{what}: real {real}, simulated {simulated:.2}");
}

/// Parses `name=value` settings, and adds the latency of a loopback interface.
pub fn on_loopback(knobs: &str) -> Vec<(&str, &str)> {
    let knobs = knobs.split_whitespace().map(|knob| knob.split_once('=').expect("name=value"));
    [("latency", "0.2ms..1ms")].into_iter().chain(knobs).collect()
}

fn measure_by(plan: Plan, setup: &Setup, runs: u32, name: &str) -> Vec<f64> {
    let place = METRICS.iter().position(|metric| metric.name == name).expect(name);
    let mut values = Vec::new();
    registry::BUILTIN
        .trials(setup, plan, &mut (1..=runs), &mut |_, outcome| values.extend(outcome.values[place]))
        .unwrap_or_else(|problems| panic!("{problems:?}"));
    assert_eq!(values.len(), runs as usize, "{name} has no value in some runs");
    values.sort_by(f64::total_cmp);
    values
}

/// Returns a minute of random faults and writes for nine nodes. Each write adds a new item to one of four keys. All
/// faults end at 60 s, and each key is read at second `looks`. `under` is the keyword before a key: `key` or `cart`.
pub fn stress(seed: u32, under: &str, looks: u64) -> Vec<String> {
    let mut dice = Dice::new(u64::from(seed), Purpose::Order, 0);
    let mut left: Vec<(usize, &str)> = (0..4).flat_map(|name| ITEMS.map(move |item| (name, item))).collect();
    let mut commands = Vec::new();
    for half in 2..120 {
        let (a, b) = (1 + dice.below(9), 1 + dice.below(9));
        let command = match dice.below(16) {
            0..=7 if !left.is_empty() => {
                let (name, item) = left.swap_remove(dice.below(left.len() as u32) as usize);
                format!("put {a} item {item} {under} c{name}")
            }
            8 => format!("kill {a}"),
            9 | 10 => "restart all".to_string(),
            11 => format!("isolate {a}"),
            12 => format!("partition 1-{} | {}-9", a.min(8), a.min(8) + 1),
            13 => format!("cut {a} > {}", if a == b { b % 9 + 1 } else { b }),
            14 => format!("freeze {a}"),
            _ => {
                ["heal", "thaw all", "set latency exp(200ms)", "set latency 10ms..100ms"][dice.below(4) as usize].into()
            }
        };
        commands.push(format!("{}ms {command}", 500 * half));
    }
    let calm = ["heal", "thaw all", "set latency 10ms..100ms", "restart all"];
    commands.extend(calm.map(|command| format!("60s {command}")));
    commands.extend((0..4).map(|name| format!("{looks}s get {} {under} c{name}", name + 1)));
    commands
}
