//! A run's configuration: the unvalidated [`Setup`] from a form, a URL or the command line, and the validated
//! [`Settings`].

use crate::knob::{Kind, Knob, Problem, Value};
use crate::latency::Latency;
use crate::text::nearest;
use crate::time::Duration;
use crate::topology::{Shape, node_names};
use serde::{Deserialize, Deserializer, Serialize};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The maximum cluster size. Only headless runs can be this large.
pub const MAX_NODES: u32 = 1_000_000;
/// The maximum cluster size in the browser, set by a phone's screen and memory.
pub const MAX_NODES_ON_PAGE: u32 = 20_000;

/// The `absent` setting: how many nodes are outside the cluster at the start. Only protocols with a `join` command use
/// it.
pub const ABSENT: Knob = Knob {
    name: "absent",
    label: "Absent nodes",
    help: "The number of nodes that stay outside the cluster until they join. They are the highest-numbered nodes and \
           never include node 1.",
    source: "simulator default",
    default: "0",
    kind: Kind::Int(0, 9_999),
    group: "detector",
    live: false,
};

/// Returns the number of nodes that are in the cluster at the start. They are the lowest-numbered ones.
pub fn present(settings: &Settings) -> u32 {
    let absent = if settings.has(ABSENT.name) { settings.int(ABSENT.name) } else { 0 };
    settings.initial_nodes() - absent.min(settings.initial_nodes() - 1)
}

/// The unvalidated description of a run, with every value as text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(default)]
pub struct Setup {
    /// Name of a registered protocol.
    pub protocol: String,
    /// Number of nodes.
    #[serde(deserialize_with = "text_or_number")]
    pub nodes: String,
    /// The run's seed.
    #[serde(deserialize_with = "text_or_number")]
    pub seed: String,
    /// The topology, in the syntax of [`Shape::parse`]. Empty means `mesh`.
    pub topology: String,
    /// The settings that override their defaults, by name.
    #[serde(deserialize_with = "texts_or_numbers")]
    pub knobs: BTreeMap<String, String>,
    /// Timed commands, such as `10s kill 3`.
    pub commands: Vec<String>,
    /// The run's other branches. A command given in the past starts a new branch.
    pub branches: Vec<Branch>,
    /// The Python source for the `program` protocol, or the text of a recording.
    pub program: String,
}

/// A saved branch of a run. Before it forks, it has the same commands as the run itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "SetupBranch"))]
#[serde(default)]
pub struct Branch {
    /// When the branch forks from the run, such as `8s`.
    #[serde(rename = "parted")]
    pub forked_at: String,
    /// The latest time that the branch has reached.
    pub seen: String,
    /// The branch's timed commands from the fork onward.
    pub commands: Vec<String>,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Field {
    Text(String),
    Number(f64),
    Switch(bool),
}

impl Field {
    fn into_text(self) -> String {
        match self {
            Field::Text(text) => text,
            Field::Number(number) => number.to_string(),
            Field::Switch(on) => on.to_string(),
        }
    }
}

fn text_or_number<'de, D: Deserializer<'de>>(input: D) -> Result<String, D::Error> {
    Field::deserialize(input).map(Field::into_text)
}

fn texts_or_numbers<'de, D: Deserializer<'de>>(input: D) -> Result<BTreeMap<String, String>, D::Error> {
    let fields = BTreeMap::<String, Field>::deserialize(input)?;
    Ok(fields.into_iter().map(|(name, field)| (name, field.into_text())).collect())
}

/// The validated configuration of a run.
///
/// The typed getters, such as [`int`](Self::int), panic if the setting is undeclared or has another type.
#[derive(Clone, Debug)]
pub struct Settings {
    /// Name of the protocol.
    pub protocol: Rc<str>,
    /// Number of nodes, from 1 to [`MAX_NODES`]. In a run, it includes those added so far.
    pub nodes: u32,
    /// The seed from which all of the run's randomness is derived.
    pub seed: u32,
    /// The topology.
    pub shape: Shape,
    /// The Python source for the `program` protocol, or the text of a recording.
    pub program: Rc<str>,
    /// How many nodes `add-node` has added. They are the highest-numbered ones.
    pub(crate) added: u32,
    values: Vec<(Knob, Value)>,
}

impl Setup {
    /// Returns whether the setup has a program, although its protocol runs none.
    pub(crate) fn has_unused_program(&self) -> bool {
        !matches!(self.protocol.as_str(), "program" | "recorded") && !self.program.trim().is_empty()
    }

    /// Returns whether a command of the main run is an `inject`.
    pub(crate) fn has_inject(&self) -> bool {
        self.has_command("inject")
    }

    /// Returns whether a command of the main run has this name.
    pub(crate) fn has_command(&self, name: &str) -> bool {
        self.commands.iter().any(|timed| command_name(timed) == Some(name))
    }
}

/// Returns the name of a timed command, such as `kill` in `3s kill 2`.
pub(crate) fn command_name(timed: &str) -> Option<&str> {
    timed.split_whitespace().nth(1)
}

impl Settings {
    /// Validates `setup` against the declarations in `knobs`. On failure, returns all errors, not only the first.
    pub fn check(setup: &Setup, knobs: &[Knob]) -> Result<Self, Vec<Problem>> {
        let mut problems = Vec::new();
        let mut keep = |problem| {
            problems.push(problem);
        };
        let nodes = whole("nodes", "Nodes", &setup.nodes, 1, MAX_NODES).map_err(&mut keep).ok();
        let seed = whole("seed", "Seed", &setup.seed, 0, u32::MAX).map_err(&mut keep).ok();
        let topology = if setup.topology.trim().is_empty() { "mesh" } else { &setup.topology };
        let shape = Shape::parse(topology).map_err(&mut keep).ok();
        if let (Some(shape), Some(nodes)) = (&shape, nodes) {
            let _ = shape.check(nodes).and_then(|()| node_names::check_count(topology, nodes)).map_err(&mut keep);
        }
        let mut values: Vec<_> = knobs.iter().map(|knob| (*knob, knob.default_value())).collect();
        for (name, text) in &setup.knobs {
            let _ = set_value(&mut values, name, text).map_err(&mut keep);
        }
        match (nodes, seed, shape) {
            (Some(nodes), Some(seed), Some(shape)) if problems.is_empty() => {
                let [protocol, program] = [&setup.protocol, &setup.program].map(|text| text.as_str().into());
                Ok(Self { protocol, nodes, seed, shape, program, added: 0, values })
            }
            _ => Err(problems),
        }
    }

    /// Returns the initial number of nodes, including absent ones but not those from `add-node`.
    #[inline]
    pub fn initial_nodes(&self) -> u32 {
        self.nodes - self.added
    }

    /// Returns the settings for a cluster of the initial nodes plus `added` more.
    pub(crate) fn with_added(&self, added: u32) -> Self {
        Self { nodes: self.initial_nodes() + added, added, ..self.clone() }
    }

    /// Parses `text` as the new value of setting `name`. On error, nothing changes.
    pub fn set(&mut self, name: &str, text: &str) -> Result<(), Problem> {
        set_value(&mut self.values, name, text)
    }

    /// Returns whether a setting with this name is declared.
    pub fn has(&self, name: &str) -> bool {
        self.values.iter().any(|(knob, _)| knob.name == name)
    }

    /// Returns the declaration of setting `name`.
    pub fn knob(&self, name: &str) -> Result<Knob, Problem> {
        let found = self.values.iter().find(|(knob, _)| knob.name == name);
        found.map(|(knob, _)| *knob).ok_or_else(|| no_such_knob(&self.values, name))
    }

    /// Returns the name and value of every setting that differs from its default.
    pub fn changed(&self) -> impl Iterator<Item = (&'static str, String)> + '_ {
        let changed = self.values.iter().filter(|(knob, value)| knob.default_value() != *value);
        changed.map(|(knob, value)| (knob.name, knob.text(*value)))
    }

    /// Returns the value of setting `name` as text in scenario syntax, or `None` if there is no such setting.
    pub(crate) fn text(&self, name: &str) -> Option<String> {
        self.values.iter().find(|(knob, _)| knob.name == name).map(|(knob, value)| knob.text(*value))
    }

    /// Returns the integer setting `name`. Panics if the value does not fit in 32 bits.
    pub fn int(&self, name: &str) -> u32 {
        let number = self.whole(name);
        u32::try_from(number).unwrap_or_else(|_| panic!("knob {name} holds {number}: more than 32 bits"))
    }

    /// Returns the integer setting `name` as a `u64`.
    pub fn whole(&self, name: &str) -> u64 {
        match self.value(name) {
            Value::Int(number) => number,
            // A decimal setting can also be read as an integer if its value has no fractional part.
            Value::Share(number) if number == number as u64 as f64 => number as u64,
            other => panic!("knob {name} holds {other:?}, not a whole number"),
        }
    }

    /// Returns the fraction or decimal setting `name`.
    pub fn share(&self, name: &str) -> f64 {
        match self.value(name) {
            Value::Share(share) => share,
            other => panic!("knob {name} holds {other:?}, not a share"),
        }
    }

    /// Returns the duration setting `name`.
    pub fn time(&self, name: &str) -> Duration {
        match self.value(name) {
            Value::Time(time) => time,
            other => panic!("knob {name} holds {other:?}, not a time"),
        }
    }

    /// Returns the latency setting `name`.
    pub fn latency(&self, name: &str) -> Latency {
        match self.value(name) {
            Value::Latency(latency) => latency,
            other => panic!("knob {name} holds {other:?}, not a latency"),
        }
    }

    /// Returns the Boolean setting `name`.
    pub fn on(&self, name: &str) -> bool {
        match self.value(name) {
            Value::Switch(on) => on,
            other => panic!("knob {name} holds {other:?}, not a switch"),
        }
    }

    /// Returns the selected value of the choice setting `name`.
    pub fn choice(&self, name: &str) -> &'static str {
        let (knob, value) = self.entry(name);
        match (knob.kind, value) {
            (Kind::Choice(words), Value::Choice(index)) => words[*index],
            (_, other) => panic!("knob {name} holds {other:?}, not a choice"),
        }
    }

    fn value(&self, name: &str) -> Value {
        self.entry(name).1
    }

    fn entry(&self, name: &str) -> &(Knob, Value) {
        let found = self.values.iter().find(|(knob, _)| knob.name == name);
        found.unwrap_or_else(|| panic!("no knob {name} is declared"))
    }
}

fn set_value(values: &mut [(Knob, Value)], name: &str, text: &str) -> Result<(), Problem> {
    match values.iter_mut().find(|(knob, _)| knob.name == name) {
        Some((knob, value)) => {
            *value = knob.parse(text)?;
            Ok(())
        }
        None => Err(no_such_knob(values, name)),
    }
}

fn no_such_knob(values: &[(Knob, Value)], name: &str) -> Problem {
    let names = values.iter().map(|(knob, _)| knob.name);
    let hint = match nearest(name, names.clone()) {
        Some(near) => format!("Did you mean “{near}”?"),
        None => format!("Available settings: {}.", names.collect::<Vec<_>>().join(", ")),
    };
    Problem::new(name, format!("Unknown setting “{name}”. {hint}"))
}

fn whole(field: &str, label: &str, text: &str, min: u32, max: u32) -> Result<u32, Problem> {
    let number = text.trim().parse().ok().filter(|number| (min..=max).contains(number));
    let message = || format!("{label} must be a whole number from {min} to {max}, not “{text}”.");
    number.ok_or_else(|| Problem::new(field, message()))
}

#[cfg(test)]
mod tests {
    use super::*;

    const FANOUT: Knob = Knob {
        name: "fanout",
        label: "Fanout",
        help: "",
        source: "",
        default: "1",
        kind: Kind::Int(1, 16),
        group: "",
        live: true,
    };

    fn setup(nodes: &str, seed: &str) -> Setup {
        Setup { nodes: nodes.into(), seed: seed.into(), ..Setup::default() }
    }

    #[test]
    fn absurd_settings_are_all_reported_at_once() {
        let mut absurd = setup("0", "seven");
        absurd.topology = "moebius".into();
        absurd.knobs.insert("fanot".into(), "3".into());
        let problems = Settings::check(&absurd, &[FANOUT]).unwrap_err();
        let fields: Vec<_> = problems.iter().map(|p| p.field.as_str()).collect();
        assert_eq!(fields, ["nodes", "seed", "topology", "fanot"]);
        assert!(problems[0].message.contains("from 1 to 1000000"));
        assert!(problems[3].message.contains("“fanout”"));
    }

    #[test]
    fn a_rejected_value_changes_nothing() {
        let mut settings = Settings::check(&setup("4", "1"), &[FANOUT]).unwrap();
        assert!(settings.set("fanout", "0").is_err());
        assert_eq!(settings.int("fanout"), 1);
        settings.set("fanout", "3").unwrap();
        assert_eq!(settings.changed().collect::<Vec<_>>(), [("fanout", "3".to_string())]);
    }
}
