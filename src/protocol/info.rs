//! How a protocol describes itself. Menus, forms, buttons, colours, the log, the command line and tests are made from this;
//! nobody else knows a protocol by name.

use crate::knob::Knob;
use crate::time::Duration;
use serde::Serialize;
use std::borrow::Cow;

/// What is fixed about a protocol.
#[derive(Clone, Copy, Debug)]
pub struct Info {
    /// The name in scenarios and on the command line.
    pub name: &'static str,
    /// The name on the page.
    pub label: &'static str,
    /// What it is and where it comes from.
    pub help: &'static str,
    /// Its own knobs. One with the name of a shared knob, such as `latency`, takes its place; `src/contract/` lists these, and sees
    /// to it that the kinds agree.
    pub knobs: &'static [Knob],
    /// Its messages; [`Wire::kind`](super::Wire::kind) is a position here.
    pub messages: &'static [MessageKind<'static>],
    /// Whether it ticks by the `clock` knob. The protocols of real systems set real timers only.
    pub ticks_by_clock: bool,
    /// What it calls a node that it takes for crashed: memberlist says “dead”, Serf “failed”.
    pub crashed: &'static str,
    /// Whether who takes a node for crashed tells the others, so that they need not find out by themselves.
    pub tells_crashes: bool,
    /// Its own commands. The first that running nodes do is the one to begin with: it has a button of its own.
    pub deeds: &'static [Deed<'static>],
    /// The groups that its nodes fall into by role or place, for colours and order; none if all are alike.
    pub groups: &'static [Group<'static>],
}

impl Info {
    /// What most leave as it is: `Info { name, label, help, messages, ..Info::PLAIN }` is all that a protocol must say.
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
    };
}

/// What a protocol does with a topology other than the mesh.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum TopologyUse {
    /// Nodes choose their peers among their neighbors.
    Used,
    /// Nodes contact one another regardless of it.
    Ignored,
    /// The run does not start.
    Refused,
}

/// One kind of message.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageKind<'a> {
    /// One word. What is called `ping` has a rate of its own in the lab.
    pub name: &'a str,
    /// What it says, in a few words.
    pub label: &'a str,
    /// How it is drawn.
    pub shape: Shape,
}

/// How a message is drawn, so that kinds differ by shape before colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Shape {
    /// News on its way: solid, filled head.
    Push,
    /// A question: dashed.
    Request,
    /// An answer: hollow head.
    Reply,
    /// News and question in one: two lanes.
    Exchange,
    /// Are you there: thin and dotted.
    Probe,
    /// Replicas compare all they have: double line.
    Repair,
}

/// What a timer is to people who watch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Alarm<'a> {
    /// What it is time for, in a few words.
    pub says: Cow<'a, str>,
    /// If it begins what each node does again and again (gossip, a probe, a comparison): how far apart these turns are.
    pub every: Option<Duration>,
    /// Whether it waits for something. Then it fires also when that has come, and is ignored: timers are never called off.
    pub awaits: bool,
}

impl Alarm<'static> {
    /// The beginning of a turn.
    pub fn turn(says: &'static str, every: Duration) -> Self {
        Self { every: Some(every), ..Self::once(says) }
    }

    /// Something that is due once.
    pub fn once(says: &'static str) -> Self {
        Self { says: Cow::Borrowed(says), every: None, awaits: false }
    }

    /// The end of patience.
    pub fn awaits(says: &'static str) -> Self {
        Self { awaits: true, ..Self::once(says) }
    }
}

/// Nodes of one role, shard or place.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Group<'a> {
    /// One word.
    pub name: &'a str,
    /// What they are, in a few words.
    pub label: &'a str,
}

/// The ring of all keys, which a protocol shares out among its nodes: hash slots, tokens.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Ring {
    /// What its places are called, several of them: “slots”.
    pub label: &'static str,
    /// How many there are, counted from 0.
    pub places: f64,
    /// Whether one node answers for each part, and those with a copy only once they have taken over.
    pub has_shards: bool,
}

impl Ring {
    /// One of 2^64 places, of which each node has some.
    pub const TOKENS: Self = Self { label: "tokens", places: 18_446_744_073_709_551_616.0, has_shards: false };
}

/// A part of a [`Ring`], from its first place to its last. It may go past the end, and on from the start.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Range {
    /// Both belong to it.
    pub first: u64,
    #[allow(missing_docs)]
    pub last: u64,
}

impl From<(u64, u64)> for Range {
    fn from((first, last): (u64, u64)) -> Self {
        Self { first, last }
    }
}

/// A command of the protocol's own. It is given as `NAME NODES`, and may go on as its usage says.
#[derive(Clone, Copy, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Deed<'a> {
    /// The word that it begins with.
    pub name: &'a str,
    /// A button's.
    pub label: &'a str,
    /// How all of it is written: `force-leave NODES [at NODE] [prune]`. After `at` or `via` stands the other node; without, it is the
    /// first that runs. Other words in capitals stand for what the protocol reads by itself, those in small letters for themselves.
    pub usage: &'a str,
    /// What it does.
    pub help: &'a str,
    /// Which nodes it is for.
    pub needs: Needs,
}

/// Which nodes a command is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Needs {
    /// Running ones: they do it.
    Running,
    /// Those that are down; the other node does it about them.
    Down,
    /// Any, to whom the other is a door. Who does not run is started, and knows only that one.
    Newcomers,
}

impl Deed<'_> {
    /// Whether this may stand behind the nodes: each word must be that of the usage, or what one there in capitals stands for, in the
    /// same order.
    pub fn takes(&self, words: &[String]) -> bool {
        let usage = self.usage.split_whitespace().skip(2).map(|word| word.trim_matches(['[', ']']));
        let mut usage = usage.filter(|word| !["at", "via", "NODE"].contains(word));
        let fits = |written: &str, word: &str| word == written || written.chars().all(char::is_uppercase);
        words.iter().all(|word| usage.any(|written| fits(written, word)))
    }
}
