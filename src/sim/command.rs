//! What a visitor, a lesson or a scenario may do to a run, and the words for it.
//!
//! A command is an event like any other: recorded, replayable, shareable. The page changes a run in no other way.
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
//! Any other name is a protocol's own command ([`Deed`](crate::protocol::Deed)): `join 5-8 via 1`.

use super::aliases;
use super::blocked_udp::{self, BLOCK_UDP};
use super::dropping::{self, DROP};
use super::growth::{self, ADD_NODE};
use super::link_commands;
use crate::knob::{Latency, Problem, edits, nearest, parse_duration, parse_latency};
use crate::time::{Duration, Instant};
use std::fmt;
use std::rc::Rc;

pub use super::selection::Selection;

/// A command and when it is given.
#[derive(Clone, Debug, PartialEq)]
pub struct Timed {
    /// When; a command acts after everything else that happens in its microsecond.
    pub at: Instant,
    /// What.
    pub command: Command,
    /// The same as it was written.
    text: String,
}

/// What may be done to a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// Write something new at each of these nodes: of its own, or this about what all share.
    Inject(Selection, Option<Rc<str>>),
    /// Take back what was written: at each of these nodes, what the merge rule understands by it.
    Remove(Selection),
    /// Crash these nodes.
    Kill(Selection),
    /// Start these nodes again, with (false) or without (true) their disks.
    Restart(Selection, bool),
    /// What only nodes of this protocol can do.
    Own(Own),
    /// Turn a knob.
    Set(String, String),
    /// Nodes of different groups stop talking.
    Partition(Vec<Selection>),
    /// Close the roads from the first to the second; the way back stays open.
    Cut(Selection, Selection),
    /// Cut these nodes off from all others, both ways.
    Isolate(Selection),
    /// Messages from the first to the second take this long.
    Delay(Selection, Selection, Latency),
    /// Stop these processes where they are; their machines still receive.
    Freeze(Selection),
    /// Let them go on.
    Thaw(Selection),
    /// These nodes work this long on each message.
    Slow(Selection, Duration),
    /// Move the clocks of these nodes.
    Clock(Selection, Offset),
    /// Let the clocks of these nodes run too fast or too slow.
    Drift(Selection, Drift),
    /// Flip a bit in the next news that each of these nodes tells.
    Corrupt(Selection),
    /// Restart these nodes batch by batch.
    Rolling(Rolling),
    /// Open every road.
    Heal,
}

/// The longest gap and the longest rest of a rolling restart.
pub const LONGEST_ROLL: Duration = Duration::from_secs(86_400);

/// A protocol's own command, as it was written.
#[derive(Clone, Debug, PartialEq)]
pub struct Own {
    /// Which.
    pub deed: String,
    /// What stands behind its name.
    pub nodes: Selection,
    /// After `at` or `via`: the other nodes.
    pub others: Option<(&'static str, Selection)>,
    /// The rest.
    pub words: Vec<String>,
}

/// A restart of many nodes, some at a time.
#[derive(Clone, Debug, PartialEq)]
pub struct Rolling {
    /// Which, in ascending order.
    pub nodes: Selection,
    /// How many stop at once, at least one.
    pub batch: u32,
    /// From one batch's stop to the next one's.
    pub gap: Duration,
    /// How long each node is down.
    pub down: Duration,
    /// Whether their disks are gone.
    pub empty: bool,
}

/// How far a clock is moved: `+2s`, `-500ms`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Offset {
    ahead: bool,
    length: Duration,
}

/// How much too fast a clock runs, in millionths: `+5%`, `-200ppm`. Less than 50 % either way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Drift(i32);

impl Offset {
    fn parse(text: &str) -> Option<Self> {
        let (ahead, length) = signed(text)?;
        parse_duration(length).filter(|l| *l <= Duration::LONGEST).map(|length| Self { ahead, length })
    }

    /// In microseconds; negative is behind.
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

    /// In millionths; negative is too slow.
    pub fn millionths(self) -> i64 {
        i64::from(self.0)
    }
}

fn signed(text: &str) -> Option<(bool, &str)> {
    let plus = text.strip_prefix('+').map(|rest| (true, rest));
    plus.or_else(|| text.strip_prefix('-').map(|rest| (false, rest)))
}

/// Name, usage and meaning of each command, for menus and messages.
pub const COMMANDS: [(&str, &str, &str); 18] = [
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
];

/// Returns the name, usage and meaning of every command. [`COMMANDS`] is public, so its length is fixed.
pub(crate) fn all() -> impl Iterator<Item = &'static (&'static str, &'static str, &'static str)> {
    COMMANDS.iter().chain([&DROP, &BLOCK_UDP, &ADD_NODE])
}

/// What a scenario's text reads as something else.
const NOT_IN_WORDS: [char; 5] = ['"', ';', '#', '\n', '\r'];

/// Puts commands in order of time; those of one moment stay in order.
pub fn sort(commands: &mut [Timed]) {
    commands.sort_by_key(|timed| timed.at);
}

impl Timed {
    /// Reads `10s kill 3`.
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

    /// Reads `kill 3`, for this moment.
    pub fn new(at: Instant, text: &str) -> Result<Self, Problem> {
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        Ok(Self { at, command: Command::parse(&text)?, text })
    }

    /// What was written, without its time.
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
    /// Reads one command, without its time.
    pub fn parse(text: &str) -> Result<Self, Problem> {
        let (name, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
        // A saved scenario would read these as the end of the command.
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
            "cut" if !rest.contains('>') => link_commands::parse(name, rest),
            "cut" => arrow(rest).map(|(from, to)| Self::Cut(from, to)),
            "isolate" => nodes().map(Self::Isolate),
            "heal" if rest.is_empty() => Some(Self::Heal),
            "heal" => link_commands::parse(name, rest),
            "delay" => {
                let (roads, latency) = rest.rsplit_once(char::is_whitespace)?;
                let (from, to) = arrow(roads)?;
                Some(Self::Delay(from, to, parse_latency(latency)?))
            }
            "freeze" => nodes().map(Self::Freeze),
            "thaw" => nodes().map(Self::Thaw),
            "corrupt" => nodes().map(Self::Corrupt),
            "rolling" => Rolling::parse(rest).map(Self::Rolling),
            "drop" if rest.contains('>') => dropping::parse(rest),
            "block-udp" => blocked_udp::parse(rest),
            "add-node" if let Some(command) = growth::parse(rest) => Some(command),
            // Any switch: “anti-entropy on”.
            _ if matches!(rest, "on" | "off") => Some(Self::Set(name.into(), rest.into())),
            "slow" | "clock" | "drift" => Self::read_amount(name, rest),
            _ if COMMANDS.iter().any(|(known, ..)| *known == name) => None,
            _ => Own::parse(name, rest).map(Self::Own),
        }
    }

    fn read_news(rest: &str) -> Option<Self> {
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

    /// Commands that end in an amount.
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

    /// Every selection of nodes in the command.
    pub fn selections(&self) -> Vec<&Selection> {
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
            | Self::Corrupt(nodes) => vec![nodes],
            Self::Rolling(rolling) => vec![&rolling.nodes],
            Self::Own(Own { nodes, others, .. }) => {
                [nodes].into_iter().chain(others.as_ref().map(|(_, others)| others)).collect()
            }
            Self::Partition(groups) => groups.iter().collect(),
            Self::Cut(from, to) | Self::Delay(from, to, _) => vec![from, to],
            Self::Set(..) | Self::Heal => Vec::new(),
        }
    }
}

impl Own {
    fn parse(name: &str, rest: &str) -> Option<Self> {
        let (nodes, rest) = first_selection(rest)?;
        let doors = ["at", "via"].into_iter();
        let door = doors.filter_map(|door| Some((door, rest.strip_prefix(door)?.strip_prefix(' ')?))).next();
        let (others, rest) = match door {
            Some((door, rest)) => first_selection(rest).map(|(others, rest)| (Some((door, others)), rest))?,
            None => (None, rest),
        };
        Some(Self { deed: name.into(), nodes, others, words: rest.split_whitespace().map(String::from).collect() })
    }
}

/// The longest selection that a text begins with, and the rest.
fn first_selection(text: &str) -> Option<(Selection, &str)> {
    let ends = text.match_indices(char::is_whitespace).map(|(place, _)| place).chain([text.len()]);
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

/// Takes a word off the end, if it is there.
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
    // Short names are left out, because a store's `put` and `get` are one letter from `cut` and `set`.
    let is_misspelled = all().any(|(known, ..)| known.len() > 3 && edits(name, known) == 1);
    let message = match all().find(|(known, ..)| *known == name) {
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

/// Refuses a name that is neither a command nor among these, the protocol's own.
pub fn unknown(name: &str, own: &[&str]) -> Problem {
    let names: Vec<_> = all().map(|(known, ..)| *known).chain(own.iter().copied()).collect();
    let hint = nearest(name, names.iter().copied().chain(aliases::ALIASES.map(|(alias, _)| alias)))
        .map(|near| format!(" Did you mean “{near}”?"))
        .unwrap_or_default();
    Problem::new("command", format!("There is no command “{name}”. Available commands: {}.{hint}", names.join(", ")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_read() {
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
    fn what_does_not_read_is_refused_with_the_usage() {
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
