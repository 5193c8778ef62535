//! A protocol's metadata. Menus, forms, buttons, colors, the log, the command line and the contract tests are generated
//! from it.

use crate::knob::Knob;
use crate::report::RollingRestart;
use crate::time::Duration;
use serde::Serialize;
use std::borrow::Cow;

/// A protocol's static metadata.
#[derive(Clone, Copy, Debug)]
pub struct Info {
    /// The name in scenarios and on the command line.
    pub name: &'static str,
    /// The display name.
    pub label: &'static str,
    /// A short description of the protocol and its origin.
    pub help: &'static str,
    /// The protocol's own settings.
    ///
    /// A setting with the name of a shared one, such as `latency`, replaces it. A test in `src/registry/contract/`
    /// checks that both have the same type.
    pub knobs: &'static [Knob],
    /// The protocol's message kinds. [`Wire::kind`](super::Wire::kind) is an index into this list.
    pub messages: &'static [MessageKind<'static>],
    /// Whether the protocol has the `clock` setting, which schedules its rounds. Models of real systems use plain
    /// timers instead.
    pub ticks_by_clock: bool,
    /// The protocol's term for a crashed node: “dead” in memberlist, “failed” in Serf.
    pub crashed: &'static str,
    /// Whether a node that detects a crash notifies the others, so that they need not detect it themselves.
    pub tells_crashes: bool,
    /// The protocol-specific commands. The page may show a button for the first one that applies to running nodes
    /// ([`Needs::Running`]).
    pub deeds: &'static [Deed<'static>],
    /// The roles or locations by which the page colors and sorts nodes. Empty if all nodes are alike.
    pub groups: &'static [Group<'static>],
    /// Whether the protocol uses or rejects topologies other than the full mesh.
    pub topology: TopologyUse,
    /// The names of the settings that the “What if…” dialog offers to change. They can include `nodes` and `topology`.
    pub main_settings: &'static [&'static str],
    /// The settings, by name and value, that replace the defaults when a user chooses this protocol on the page.
    pub preset: &'static [(&'static str, &'static str)],
    /// The rolling restart that the page offers, with its preset for a gossip storm.
    pub rolling_restart: Option<RollingRestart>,
}

impl Info {
    /// Default values, for use as `Info { name, label, help, messages, ..Info::PLAIN }`.
    pub const PLAIN: Self = Self {
        name: "",
        label: "",
        help: "",
        knobs: &[],
        messages: &[],
        ticks_by_clock: false,
        crashed: "dead",
        tells_crashes: false,
        deeds: &[],
        groups: &[],
        topology: TopologyUse::Used,
        main_settings: &["nodes", "loss"],
        preset: &[],
        rolling_restart: None,
    };
}

/// How a protocol treats a topology other than the full mesh.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum TopologyUse {
    /// Nodes choose their peers among their neighbors.
    Used,
    /// Nodes contact one another directly, so a setup with another topology is rejected.
    Refused,
}

/// One kind of message.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageKind<'a> {
    /// A one-word identifier. Messages named `ping` are also counted in a metric of their own.
    pub name: &'a str,
    /// A short description for display.
    pub label: &'a str,
    /// The style of the message's arrow.
    pub shape: Shape,
}

/// The style of a message's arrow, so that message kinds can be told apart without color.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Shape {
    /// A pushed update: a solid line with a filled head.
    Push,
    /// A request: a dashed line.
    Request,
    /// A reply: a hollow head.
    Reply,
    /// A push and a pull in one message: two parallel lanes.
    Exchange,
    /// A liveness probe: a thin, dotted line.
    Probe,
    /// An anti-entropy message: a double line.
    Repair,
}

/// A description of a timer, for display.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(alias = "timer description")]
pub struct Alarm<'a> {
    /// The timer's label, in a few words.
    pub label: Cow<'a, str>,
    /// The interval, if the timer starts a periodic task such as a gossip round or a probe.
    pub every: Option<Duration>,
    /// Whether the timer is a timeout. Timers cannot be canceled, so it also fires, and is ignored, if the awaited
    /// event has happened.
    pub awaits: bool,
}

impl Alarm<'static> {
    /// Describes a periodic timer with the interval `every`.
    pub fn turn(label: &'static str, every: Duration) -> Self {
        Self { every: Some(every), ..Self::once(label) }
    }

    /// Describes a one-shot timer.
    pub fn once(label: &'static str) -> Self {
        Self { label: Cow::Borrowed(label), every: None, awaits: false }
    }

    /// Describes a timeout.
    pub fn awaits(label: &'static str) -> Self {
        Self { awaits: true, ..Self::once(label) }
    }
}

/// A set of nodes with the same role, shard or location.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Group<'a> {
    /// A one-word identifier.
    pub name: &'a str,
    /// A short description for display.
    pub label: &'a str,
}

/// The key space that a protocol divides among its nodes, such as Redis's hash slots or Cassandra's tokens.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Ring {
    /// The plural noun for positions on the ring, such as “slots”.
    pub label: &'static str,
    /// The number of positions on the ring. They are numbered from 0.
    pub places: f64,
    /// Whether a single primary serves each range, and its replicas do so only after a failover.
    pub has_shards: bool,
}

impl Ring {
    /// A consistent-hashing ring of 2^64 tokens.
    pub const TOKENS: Self = Self { label: "tokens", places: 18_446_744_073_709_551_616.0, has_shards: false };
}

/// An inclusive range of positions on a [`Ring`]. It may wrap around the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Range {
    /// The first position in the range.
    pub first: u64,
    #[allow(missing_docs)]
    pub last: u64,
}

impl From<(u64, u64)> for Range {
    fn from((first, last): (u64, u64)) -> Self {
        Self { first, last }
    }
}

/// The declaration of a protocol-specific command, such as `leave`. Users write it as `NAME NODES [ARGUMENTS]`.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[doc(alias = "command")]
pub struct Deed<'a> {
    /// The command's first word.
    pub name: &'a str,
    /// The text of the command's button.
    pub label: &'a str,
    /// The command's syntax, such as `force-leave NODES [at NODE] [prune]`.
    ///
    /// `at` or `via` names a second node, which defaults to the first running one. Other uppercase words are
    /// placeholders that the protocol parses, and lowercase words are keywords.
    pub usage: &'a str,
    /// The command's help text.
    pub help: &'a str,
    /// The kind of node that the command applies to.
    pub needs: Needs,
}

/// The kind of node that a command applies to, which decides where the command is delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Needs {
    /// Running nodes, which execute the command themselves.
    Running,
    /// The command is about nodes that may be down, as in `force-leave`. Another, running node executes it.
    Down,
    /// Nodes that join through a seed node. Those that are down are started, and know only the seed.
    Newcomers,
}

impl Deed<'_> {
    /// Returns whether `words`, the arguments after the nodes, match the keywords and placeholders of `usage` in order.
    pub fn takes(&self, words: &[String]) -> bool {
        let usage = self.usage.split_whitespace().skip(2).map(|word| word.trim_matches(['[', ']']));
        let mut usage = usage.filter(|word| !["at", "via", "NODE"].contains(word));
        let fits = |written: &str, word: &str| word == written || written.chars().all(char::is_uppercase);
        words.iter().all(|word| usage.any(|written| fits(written, word)))
    }
}
