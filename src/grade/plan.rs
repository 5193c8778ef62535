//! The plan of one test run: its commands, such as writes and faults, and its timed requirements.

use super::property::Property;
use super::seconds;
use crate::dice::{Dice, Purpose};
use crate::settings::Setup;
use crate::time::{Duration, Instant, parse_duration};
use rand::seq::SliceRandom;

/// A builder for one test run, which ends after its last requirement. Its RNG depends on the run's seed, so different
/// nodes write and crash in each run.
pub struct Plan {
    /// The number of nodes.
    pub nodes: u32,
    /// The RNG for the plan's random choices.
    #[doc(alias = "rng")]
    pub dice: Dice,
    pub(super) setup: Setup,
    pub(super) requirements: Vec<Requirement>,
    /// The budgets that differ from their defaults, by name.
    pub(super) budgets: Vec<(String, String)>,
    /// Makes every random time and count its smallest or largest, to find the bounds that the rules state.
    pub(super) extreme: Option<Extreme>,
}

#[derive(Clone, Copy)]
pub(super) enum Extreme {
    Lowest,
    Highest,
}

/// A property, and the period in which it is checked once per second.
#[derive(Clone, Copy)]
pub(super) struct Requirement {
    pub from: Instant,
    pub until: Instant,
    pub timing: Timing,
    pub property: Property,
    /// Whether even a correct program can violate the property by chance. A run then fails only if a second one does.
    pub is_probabilistic: bool,
}

impl Requirement {
    pub fn new(from: Instant, until: Instant, timing: Timing, property: Property) -> Self {
        Self { from, until, timing, property, is_probabilistic: false }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Timing {
    /// At least one check must pass.
    Eventually,
    /// Every check must pass.
    Always,
}

impl Plan {
    pub(super) fn new(nodes: u32, seed: u32, program: &str) -> Self {
        let setup = Setup {
            protocol: "program".into(),
            nodes: nodes.to_string(),
            seed: seed.to_string(),
            program: program.into(),
            ..Setup::default()
        };
        let dice = Dice::new(u64::from(seed), Purpose::Order, 0);
        Self { nodes, dice, setup, requirements: Vec::new(), budgets: Vec::new(), extreme: None }
    }

    /// Sets a simulator setting for the run.
    pub fn set(&mut self, knob: &str, value: &str) {
        self.setup.knobs.insert(knob.into(), value.into());
    }

    /// Sets the network topology, such as `line`.
    pub fn topology(&mut self, shape: &str) {
        self.setup.topology = shape.into();
    }

    /// Schedules `command` at `seconds` after the start.
    pub fn at(&mut self, seconds: f64, command: &str) {
        self.setup.commands.push(format!("{}ms {command}", (seconds * 1e3) as u64));
    }

    /// Returns the number of a random node, starting at 1.
    pub fn random_node(&mut self) -> u32 {
        1 + self.dice.below(self.nodes)
    }

    /// Schedules `count` writes on random nodes, at random times between `from` and `to` seconds.
    pub fn write(&mut self, count: u32, from: f64, to: f64) {
        for _ in 0..count {
            let (at, node) = (self.between(from, to), self.random_node());
            self.at(at, &format!("inject {node}"));
        }
    }

    /// Requires `property` to hold at some check between `from` and `to` seconds. It is checked once per second.
    pub(super) fn require_within(&mut self, from: f64, to: f64, property: Property) {
        self.requirements.push(Requirement::new(seconds(from), seconds(to), Timing::Eventually, property));
    }

    /// Requires convergence between `from` and `to` seconds after the last command so far. The run ends once it is met.
    pub(super) fn converge(&mut self, from: u64, to: u64) {
        let [from, to] = [from, to].map(|seconds| self.after_last_command(seconds));
        self.requirements.push(Requirement::new(from, to, Timing::Eventually, Property::AllKnow));
    }

    /// Requires a property this many seconds after the last command so far.
    pub(super) fn require_after(&mut self, seconds: u64, property: Property) {
        let at = self.after_last_command(seconds);
        self.requirements.push(Requirement::new(at, at, Timing::Always, property));
    }

    fn after_last_command(&self, seconds: u64) -> Instant {
        let commands = self.setup.commands.iter().filter_map(|command| parse_duration(command.split(' ').next()?));
        Instant::ZERO + commands.max().unwrap_or(Duration::ZERO) + Duration::from_secs(seconds)
    }

    /// Marks the last requirement as [probabilistic](Requirement::is_probabilistic).
    pub(super) fn allow_bad_luck(&mut self) {
        self.requirements.last_mut().expect("a requirement comes first").is_probabilistic = true;
    }

    /// Requires `property` to hold at `at` seconds.
    pub(super) fn require(&mut self, at: f64, property: Property) {
        self.require_during(at, at, property);
    }

    pub(super) fn require_during(&mut self, from: f64, to: f64, property: Property) {
        self.requirements.push(Requirement::new(seconds(from), seconds(to), Timing::Always, property));
    }

    /// Returns a random whole number from 0 to `max`.
    pub(super) fn up_to(&mut self, max: u32) -> u32 {
        match self.extreme {
            None => self.dice.below(max + 1),
            Some(Extreme::Lowest) => 0,
            Some(Extreme::Highest) => max,
        }
    }

    fn unit(&mut self) -> f64 {
        match self.extreme {
            None => self.dice.unit(),
            Some(Extreme::Lowest) => 0.0,
            Some(Extreme::Highest) => 1.0,
        }
    }

    /// Returns a uniformly random time.
    pub(super) fn between(&mut self, from: f64, to: f64) -> f64 {
        from + (to - from) * self.unit()
    }

    /// Returns a random time that is usually near `from`. Rare long runs expose time limits at a low average cost.
    pub(super) fn long_tailed(&mut self, from: f64, to: f64) -> f64 {
        let unit = self.unit();
        from + (to - from) * unit * unit * unit * unit
    }

    /// Returns all nodes in random order.
    pub(super) fn shuffled(&mut self) -> Vec<u32> {
        let mut nodes: Vec<_> = (1..=self.nodes).collect();
        nodes.shuffle(&mut self.dice);
        nodes
    }

    /// Returns a command that splits the cluster into two random halves.
    pub(super) fn random_partition(&mut self) -> String {
        let nodes = self.shuffled();
        let (left, right) = nodes.split_at(nodes.len() / 2);
        format!("partition {} | {}", selection(left), selection(right))
    }

    /// Splits the cluster into two random halves for a period.
    pub(super) fn partition(&mut self, from: f64, to: f64) {
        let command = self.random_partition();
        self.at(from, &command);
        self.at(to, "heal");
    }

    /// Schedules two writes by `writer` whose messages arrive out of order, even if it sends only on ticks. The delayed
    /// messages have all arrived 4 s after the second write.
    pub(super) fn overtake(&mut self, writer: u32, at: f64) {
        for (at, latency) in [(at, "4s"), (at + 2.5, "10ms..100ms")] {
            self.at(at, &format!("set latency {latency}"));
            self.at(at, &format!("inject {writer}"));
        }
    }

    /// Crashes a node and restarts it.
    pub(super) fn outage(&mut self, node: u32, from: f64, to: f64) {
        self.at(from, &format!("kill {node}"));
        self.at(to, &format!("restart {node}"));
    }
}

/// Formats nodes for a command.
pub(super) fn selection(nodes: &[u32]) -> String {
    nodes.iter().map(u32::to_string).collect::<Vec<_>>().join(",")
}
