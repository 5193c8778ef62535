//! The commands with which a user, a lesson or a scenario changes a run, and their text syntax.
//!
//! Every command is recorded, so that the run can be replayed and shared. The page changes a run in no other way.
//!
//! ```text
//! inject 1            inject 1 pizza      inject 2 "Oak St"
//! kill 3              kill 10%            kill zone 2
//! remove 1            restart 3           restart 3 empty     restart all
//! anti-entropy on     set loss 30%        partition 1,2 | 3,4
//! cut 1 > 2-4         isolate 3           heal               delay zone 1 > zone 2 80ms
//! freeze 3            thaw 3              slow 3 50ms        clock 3 +2s         drift 3 -200ppm
//! corrupt 3           rolling all 10 5s 2s                   drop 1 > 2 ping     block-udp 3
//! ```
//!
//! Any other name is a protocol-specific command ([`Deed`](crate::protocol::Deed)), such as `join 5-8 via 1`.

pub(crate) mod aliases;
pub(super) mod apply_command;
pub(super) mod control;
pub(crate) mod dropping;
pub(crate) mod growth;
pub(crate) mod link_commands;
pub(crate) mod negative;
mod selection;
pub mod view;

use crate::ids::NodeId;
use crate::knob::Problem;
use crate::latency::{Latency, parse_latency};
use crate::text::nearest;
use crate::time::{Duration, Instant, parse_duration};
use std::fmt;
use std::rc::Rc;

pub use dropping::Target;
pub use link_commands::Links;
pub use selection::Selection;

/// A command with the time at which it runs.
#[derive(Clone, Debug, PartialEq)]
pub struct Timed {
    /// When the command runs. It runs after all events that are already scheduled for the same microsecond.
    pub at: Instant,
    /// The parsed command.
    pub command: Command,
    /// The command's source text, with whitespace normalized.
    text: String,
}

/// An action that changes a run from outside, such as a write, a crash or a partition.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// Writes a new update at each node: to the node's own key or, if a value is given, to the key that all nodes
    /// share.
    Inject(Selection, Option<Rc<str>>),
    /// Deletes data at each node. The merge rule defines the meaning: a tombstone, an emptied set or a decrement.
    Remove(Selection),
    /// Crashes the nodes.
    Kill(Selection),
    /// Restarts the nodes that are down. If the flag is `true`, they lose the data on their disks.
    Restart(Selection, bool),
    /// A protocol-specific command.
    Custom(Custom),
    /// Changes a setting, given its name and its new value.
    Set(String, String),
    /// Blocks all traffic between the groups.
    Partition(Vec<Selection>),
    /// Blocks links: `cut 1 > 3` or `cut 1 | 3`.
    Cut(Links),
    /// Restores links, and leaves the others as they are: `heal 1 > 3` or `heal 1 | 3`.
    Restore(Links),
    /// Blocks datagrams on these links, and lets TCP through.
    BlockUdp(Links),
    /// Drops one message in flight.
    Drop(Target),
    /// Adds a node, which joins through this contact if one is named.
    AddNode(Option<NodeId>),
    /// Blocks traffic between these nodes and all others, in both directions.
    Isolate(Selection),
    /// Sets the latency from the first group to the second.
    Delay(Selection, Selection, Latency),
    /// Pauses the nodes' processes. Incoming messages still reach their inboxes.
    #[doc(alias = "Pause")]
    Freeze(Selection),
    /// Resumes paused nodes.
    #[doc(alias = "Resume")]
    Thaw(Selection),
    /// Sets how long the nodes take to handle each message.
    Slow(Selection, Duration),
    /// Moves the nodes' wall clocks forward or back.
    Clock(Selection, Offset),
    /// Makes the nodes' clocks run fast or slow.
    Drift(Selection, Drift),
    /// Flips a bit in the next update that each node sends.
    Corrupt(Selection),
    /// Restarts the nodes in batches.
    Rolling(Rolling),
    /// Removes all partitions, cuts and UDP blocks.
    Heal,
}

/// The maximum for both [`Rolling::gap`] and [`Rolling::down`].
pub const MAX_ROLLING_DELAY: Duration = Duration::from_secs(86_400);

/// A protocol-specific command, split into its parts.
#[derive(Clone, Debug, PartialEq)]
pub struct Custom {
    /// The command's name, such as `join`.
    pub deed: String,
    /// The nodes listed directly after the name.
    pub nodes: Selection,
    /// A second group of nodes, with the separator that precedes it, such as `at` or `via`.
    pub others: Option<(&'static str, Selection)>,
    /// The remaining arguments.
    pub words: Vec<String>,
}

/// A rolling restart, which restarts nodes in batches.
#[derive(Clone, Debug, PartialEq)]
pub struct Rolling {
    /// The nodes to restart, in ascending order.
    pub nodes: Selection,
    /// The number of nodes that stop at once. It is at least 1.
    pub batch: u32,
    /// The time from stopping one batch to stopping the next.
    pub gap: Duration,
    /// How long each node stays down.
    pub down: Duration,
    /// Whether the nodes lose the data on their disks.
    pub empty: bool,
}

/// A signed amount by which to move a clock, such as `+2s` or `-500ms`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Offset {
    ahead: bool,
    length: Duration,
}

/// A clock's rate error in parts per million, written as `+5%` or `-200ppm`. At most 50% in either direction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Drift(i32);

impl Offset {
    fn parse(text: &str) -> Option<Self> {
        let (ahead, length) = signed(text)?;
        parse_duration(length).filter(|l| *l <= Duration::LONGEST).map(|length| Self { ahead, length })
    }

    /// Returns the offset in microseconds. A negative value moves the clock back.
    pub fn micros(self) -> i64 {
        let micros = self.length.micros() as i64;
        if self.ahead { micros } else { -micros }
    }
}

impl Drift {
    fn parse(text: &str) -> Option<Self> {
        let (fast, size) = signed(text)?;
        let millionths = match size.strip_suffix('%') {
            Some(percent) => percent.parse::<f64>().ok()? * 10_000.0,
            None => size.strip_suffix("ppm")?.parse().ok()?,
        };
        let whole = millionths as i32;
        (0.0..=500_000.0).contains(&millionths).then_some(Self(if fast { whole } else { -whole }))
    }

    /// Returns the drift in parts per million. A negative value means a slow clock.
    pub fn millionths(self) -> i64 {
        i64::from(self.0)
    }
}

fn signed(text: &str) -> Option<(bool, &str)> {
    let plus = text.strip_prefix('+').map(|rest| (true, rest));
    plus.or_else(|| text.strip_prefix('-').map(|rest| (false, rest)))
}

/// The name, usage and description of built-in commands, for menus and error messages.
pub const COMMANDS: &[(&str, &str, &str)] = &[
    (
        "inject",
        "inject NODES [WORD]",
        "Writes a new update at each node. With a word, all nodes write to one shared key. Put several words in quotes.",
    ),
    (
        "remove",
        "remove NODES",
        "Deletes the value (tombstones), empties the set (or-set) or decrements the counter at each node.",
    ),
    ("kill", "kill NODES", "Crashes the nodes."),
    ("restart", "restart NODES [empty]", "Restarts the nodes. With “empty”, they lose the data on their disks."),
    (
        "anti-entropy",
        "anti-entropy on|off",
        "Turns anti-entropy on or off: each node periodically compares its data with a random neighbor.",
    ),
    ("set", "set KNOB VALUE", "Changes a setting during the run."),
    ("partition", "partition NODES | NODES", "Blocks all traffic between the groups."),
    ("cut", "cut NODES > NODES", "Blocks traffic from the first group to the second. Use | for both directions."),
    ("isolate", "isolate NODES", "Blocks all traffic between these nodes and the rest. They still reach one another."),
    (
        "heal",
        "heal [NODES | NODES]",
        "Removes all partitions, cuts, isolation and UDP blocks. With nodes, restores only the links between them, \
         unless a partition blocks those. Use > for one direction.",
    ),
    ("delay", "delay NODES > NODES LATENCY", "Sets the latency from the first group to the second."),
    ("freeze", "freeze NODES", "Pauses the nodes. Messages, commands and requests wait for them."),
    ("thaw", "thaw NODES", "Resumes paused nodes."),
    ("slow", "slow NODES TIME", "Sets how long the nodes take to handle each message."),
    ("clock", "clock NODES +TIME|-TIME", "Moves the nodes’ clocks forward or back."),
    ("drift", "drift NODES +SHARE%|-SHARE%", "Makes the nodes’ clocks run fast or slow."),
    ("corrupt", "corrupt NODES", "Flips a bit in the next update that each node sends."),
    (
        "rolling",
        "rolling NODES BATCH GAP DOWN [empty]",
        "Restarts the nodes in groups of BATCH, one group every GAP. Each node stays down for the time DOWN.",
    ),
    (
        "drop",
        "drop NODE > NODE [MESSAGE] [TIME]",
        "Drops one message in flight: the next to arrive, or the one with this name and arrival time.",
    ),
    (
        "block-udp",
        "block-udp NODES [| NODES]",
        "Blocks UDP to and from the nodes, or only between two groups. Use > instead of | for one direction. TCP still \
         works.",
    ),
    (
        "add-node",
        "add-node [via NODE]",
        "Adds a new, empty node with the next number. It joins through the given node, or else the first running one.",
    ),
];

/// Returns the usage of the built-in command `name`.
fn usage(name: &str) -> Option<&'static str> {
    COMMANDS.iter().find(|(known, ..)| *known == name).map(|(_, usage, _)| *usage)
}

/// Characters that a written value cannot contain, because they are syntax in a scenario.
const NOT_IN_WORDS: [char; 5] = ['"', ';', '#', '\n', '\r'];

/// Sorts commands by time. Commands with the same time keep their order.
pub fn sort(commands: &mut [Timed]) {
    commands.sort_by_key(|timed| timed.at);
}

impl Timed {
    /// Parses a time followed by a command, such as `10s kill 3`.
    pub fn parse(text: &str) -> Result<Self, Problem> {
        let (at, command) = text.trim().split_once(char::is_whitespace).unwrap_or((text, ""));
        let at = parse_duration(at).ok_or_else(|| {
            let message = format!("“{text}” must start with a time, as in “10s kill 3”.");
            Problem::new("command", message)
        })?;
        if at > Duration::LONGEST {
            return Err(Problem::new("command", format!("“{text}” is scheduled beyond the limit of a hundred years.")));
        }
        Self::new(Instant::ZERO + at, command)
    }

    /// Parses a command without a time, such as `kill 3`, and schedules it for `at`.
    pub fn new(at: Instant, text: &str) -> Result<Self, Problem> {
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        Ok(Self { at, command: Command::parse(&text)?, text })
    }

    /// Returns the command's text, without its time.
    pub fn text(&self) -> &str {
        &self.text
    }
}

impl fmt::Display for Timed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.at, self.text)
    }
}

impl Command {
    /// Parses a command without a time, such as `kill 3`.
    pub fn parse(text: &str) -> Result<Self, Problem> {
        let (name, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        // In a saved scenario, these characters would end the command.
        if text.contains([';', '#']) {
            return Err(reserved_character(text));
        }
        Self::read(name, rest.trim()).ok_or_else(|| misused(name, text))
    }

    fn read(name: &str, rest: &str) -> Option<Self> {
        let nodes = || Selection::parse(rest);
        match name {
            "inject" => Self::read_news(rest),
            "remove" => nodes().map(Self::Remove),
            "kill" => nodes().map(Self::Kill),
            "restart" => {
                let (nodes, empty) = strip_word(rest, "empty");
                Some(Self::Restart(Selection::parse(nodes)?, empty))
            }
            "set" => {
                let (knob, value) = rest.split_once(char::is_whitespace)?;
                Some(Self::Set(knob.into(), value.trim().into()))
            }
            "partition" if rest.contains('|') => {
                rest.split('|').map(|group| Selection::parse(group.trim())).collect::<Option<_>>().map(Self::Partition)
            }
            "cut" => Links::parse(rest).map(Self::Cut),
            "isolate" => nodes().map(Self::Isolate),
            "heal" if rest.is_empty() => Some(Self::Heal),
            "heal" => Links::parse(rest).map(Self::Restore),
            "delay" => {
                let (link, latency) = rest.rsplit_once(char::is_whitespace)?;
                let (from, to) = arrow(link)?;
                Some(Self::Delay(from, to, parse_latency(latency)?))
            }
            "freeze" => nodes().map(Self::Freeze),
            "thaw" => nodes().map(Self::Thaw),
            "corrupt" => nodes().map(Self::Corrupt),
            "rolling" => Rolling::parse(rest).map(Self::Rolling),
            "drop" if rest.contains('>') => Target::parse(rest).map(Self::Drop),
            "block-udp" => Links::parse(rest).or_else(|| nodes().map(Links::around)).map(Self::BlockUdp),
            "add-node" if let Some(command) = growth::parse(rest) => Some(command),
            // `NAME on` and `NAME off` are short for `set`, as in `anti-entropy on`.
            _ if matches!(rest, "on" | "off") => Some(Self::Set(name.into(), rest.into())),
            "slow" | "clock" | "drift" => Self::read_amount(name, rest),
            // A protocol may have commands of its own with these two names.
            "drop" | "add-node" => Custom::parse(name, rest).map(Self::Custom),
            _ if usage(name).is_some() => None,
            _ => Custom::parse(name, rest).map(Self::Custom),
        }
    }

    fn read_news(rest: &str) -> Option<Self> {
        if let Some((nodes, value)) = negative::split("inject", rest) {
            return Some(Self::Inject(nodes, Some(value.into())));
        }
        if let Some(nodes) = Selection::parse(rest) {
            return Some(Self::Inject(nodes, None));
        }
        let (nodes, word) = match rest.strip_suffix('"') {
            Some(rest) => rest.split_once('"')?,
            None => rest.rsplit_once(char::is_whitespace)?,
        };
        let word = Some(word.trim()).filter(|word| !word.is_empty() && !word.contains(NOT_IN_WORDS))?;
        Some(Self::Inject(Selection::parse(nodes.trim())?, Some(word.into())))
    }

    /// Parses the arguments of `slow`, `clock` or `drift`: a selection of nodes, followed by an amount.
    fn read_amount(name: &str, rest: &str) -> Option<Self> {
        let (nodes, amount) = rest.rsplit_once(char::is_whitespace)?;
        let nodes = Selection::parse(nodes.trim())?;
        match name {
            "slow" => parse_duration(amount).map(|handling| Self::Slow(nodes, handling)),
            "clock" => Offset::parse(amount).map(|offset| Self::Clock(nodes, offset)),
            "drift" => Drift::parse(amount).map(|drift| Self::Drift(nodes, drift)),
            _ => None,
        }
    }

    /// Returns every selection of nodes in the command.
    pub fn selections(&self) -> Vec<Selection> {
        match self {
            Self::Inject(nodes, _)
            | Self::Remove(nodes)
            | Self::Kill(nodes)
            | Self::Restart(nodes, _)
            | Self::Isolate(nodes)
            | Self::Freeze(nodes)
            | Self::Thaw(nodes)
            | Self::Slow(nodes, _)
            | Self::Clock(nodes, _)
            | Self::Drift(nodes, _)
            | Self::Corrupt(nodes)
            | Self::Rolling(Rolling { nodes, .. })
            | Self::Custom(Custom { nodes, others: None, .. }) => vec![nodes.clone()],
            Self::Cut(Links { from, to, .. })
            | Self::Restore(Links { from, to, .. })
            | Self::BlockUdp(Links { from, to, .. })
            | Self::Delay(from, to, _)
            | Self::Custom(Custom { nodes: from, others: Some((_, to)), .. }) => vec![from.clone(), to.clone()],
            Self::Partition(groups) => groups.clone(),
            Self::Drop(target) => vec![target.from.into(), target.to.into()],
            Self::AddNode(Some(contact)) => vec![(*contact).into()],
            Self::AddNode(None) | Self::Set(..) | Self::Heal => Vec::new(),
        }
    }

    /// Returns whether the protocol defines what this command does, and may reply to it.
    pub(crate) fn is_defined_by_protocol(&self) -> bool {
        matches!(self, Self::Custom(_) | Self::AddNode(_))
    }
}

impl Custom {
    fn parse(name: &str, rest: &str) -> Option<Self> {
        let (nodes, rest) = negative::split(name, rest).or_else(|| first_selection(rest))?;
        let prepositions = ["at", "via"].into_iter();
        let preposition = prepositions
            .filter_map(|preposition| Some((preposition, rest.strip_prefix(preposition)?.strip_prefix(' ')?)))
            .next();
        let (others, rest) = match preposition {
            Some((preposition, rest)) => {
                first_selection(rest).map(|(others, rest)| (Some((preposition, others)), rest))?
            }
            None => (None, rest),
        };
        Some(Self { deed: name.into(), nodes, others, words: rest.split_whitespace().map(String::from).collect() })
    }
}

/// Splits `text` into its longest prefix that is a valid selection of nodes, and the rest.
fn first_selection(text: &str) -> Option<(Selection, &str)> {
    let ends = text.match_indices(char::is_whitespace).map(|(index, _)| index).chain([text.len()]);
    let mut found = ends.filter_map(|end| Some((Selection::parse(text[..end].trim())?, text[end..].trim())));
    found.next_back()
}

impl Rolling {
    fn parse(text: &str) -> Option<Self> {
        let (text, empty) = strip_word(text, "empty");
        let (text, down) = text.rsplit_once(char::is_whitespace)?;
        let (text, gap) = text.trim().rsplit_once(char::is_whitespace)?;
        let (nodes, batch) = text.trim().rsplit_once(char::is_whitespace)?;
        let batch = batch.parse().ok().filter(|batch| *batch > 0)?;
        let nodes = Selection::parse(nodes.trim())?;
        Some(Self { nodes, batch, gap: parse_duration(gap)?, down: parse_duration(down)?, empty })
    }
}

/// Removes the suffix `word` from `text`. Returns the remaining text, and whether the suffix was present.
fn strip_word<'a>(text: &'a str, word: &str) -> (&'a str, bool) {
    match text.strip_suffix(word) {
        Some(rest) => (rest.trim(), true),
        None => (text, false),
    }
}

fn arrow(text: &str) -> Option<(Selection, Selection)> {
    let (from, to) = text.split_once('>')?;
    Some((Selection::parse(from.trim())?, Selection::parse(to.trim())?))
}

fn reserved_character(text: &str) -> Problem {
    let message = format!("Invalid command “{text}”: values cannot contain quotes, semicolons or hash marks.");
    Problem::new("command", message)
}

fn misused(name: &str, text: &str) -> Problem {
    // Treat a name one edit away from a built-in command as a typo. Skip three-letter commands, because a store's `put`
    // and `get` are one letter away from `cut` and `set`.
    let is_misspelled = COMMANDS.iter().any(|(known, ..)| known.len() > 3 && strsim::levenshtein(name, known) == 1);
    let message = match COMMANDS.iter().find(|(known, ..)| *known == name) {
        Some(("inject", ..)) if text.contains(NOT_IN_WORDS) => return reserved_character(text),
        _ if name != "rolling" && !is_misspelled && counts_from_zero(name, text) => {
            format!("Invalid command “{text}”: nodes and zones are numbered from 1, as in “kill 1”.")
        }
        None if aliases::target(name).is_some() => format!("Invalid command “{text}”. Usage: “{name} NODES”."),
        Some((_, usage, _)) => format!("Invalid command “{text}”. Usage: “{usage}”."),
        None => return unknown(name, &[]),
    };
    Problem::new("command", message)
}

/// Returns whether an invalid command would be valid with 1 in place of each 0.
fn counts_from_zero(name: &str, text: &str) -> bool {
    const SEPARATORS: [char; 5] = [' ', ',', '-', '|', '>'];
    let parts = text[name.len()..].trim().split_inclusive(SEPARATORS);
    let parts =
        parts.map(|part| if part.trim_end_matches(SEPARATORS) == "0" { part.replace('0', "1") } else { part.into() });
    Command::read(name, &parts.collect::<String>()).is_some()
}

/// Returns the error for an unknown command `name`, with a list of valid names. `own` holds the protocol's commands.
pub fn unknown(name: &str, own: &[&str]) -> Problem {
    let names: Vec<_> = COMMANDS.iter().map(|(known, ..)| *known).chain(own.iter().copied()).collect();
    let hint = nearest(name, names.iter().copied().chain(aliases::ALIASES.map(|(alias, _)| alias)))
        .map(|near| format!(" Did you mean “{near}”?"))
        .unwrap_or_default();
    Problem::new("command", format!("There is no command “{name}”. Available commands: {}.{hint}", names.join(", ")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn valid_commands_parse() {
        for text in [
            "10s kill 3",
            "0ms inject 1",
            "0ms inject 1 pizza",
            "0ms inject zone 2 7",
            "0ms inject 1-3 \"Oak St\"",
            "3s remove 2",
            "20s restart 1 empty",
            "20s restart all",
            "20s leave 3",
            "20s join 5-8 via 1",
            "20s ask 3 2",
            "20s ask zone 2 1 in 3",
            "20s force-leave 3 at 1",
            "20s force-leave 3,4 at 1 prune",
            "1.5s partition 1,2 | 3-4",
            "1s cut 1 > 2-4",
            "1s set loss 30%",
            "1s anti-entropy on",
            "1s set anti-entropy true",
            "1s kill 10%",
            "1s kill zone 2",
            "1s isolate random",
            "1s heal",
            "0ms delay zone 1 > zone 2 80ms..120ms",
            "1s freeze 1-3",
            "1s thaw all",
            "1s slow 3 50ms",
            "1s clock 2 -1.5s",
            "1s drift 2 +50000ppm",
            "1s corrupt 4",
            "1s rolling all 10 5s 2s",
            "1s rolling 10% 1 500ms 2s empty",
        ] {
            assert_eq!(Timed::parse(text).unwrap().to_string(), text);
        }
    }

    #[test]
    fn a_malformed_command_is_rejected_with_its_usage() {
        let refusal = |text| Timed::parse(text).unwrap_err().message;
        assert!(refusal("kill 3").contains("must start with a time"));
        assert!(refusal("1s kil three").contains("Did you mean “kill”"));
        assert!(refusal("1s kill three").contains("kill NODES"));
        assert!(refusal("1s kill 0").contains("numbered from 1"));
        assert!(refusal("1s inject 1 Oak St").contains("inject NODES [WORD]"));
        assert!(refusal("1s inject 1 \"a \"b\" c\"").contains("cannot contain quotes"));
        assert!(refusal("1s partition 1,2").contains("NODES | NODES"));
        assert!(refusal("18446744073709s heal").contains("a hundred years"));
    }
}
