//! An event of a challenge file: `[+]TIME[..TIME] COMMAND [N times]`.

use super::period;
use super::yaml::Yaml;
use crate::grade::Plan;
use crate::knob::Problem;
use crate::sim::command::aliases;
use crate::time::{Duration, Instant};

/// The commands that a challenge file may use. The grader's checks and explanations support only these.
const COMMANDS: [&str; 13] = [
    "inject",
    "kill",
    "restart",
    "partition",
    "cut",
    "isolate",
    "heal",
    "set",
    "delay",
    "freeze",
    "thaw",
    "slow",
    "clock",
];
/// The limit on one scenario's events, with repetitions.
const MAX_EVENTS: u32 = 2_000;

#[derive(Clone)]
pub struct Event {
    /// Whether `period` counts from the previous event.
    is_relative: bool,
    period: (Duration, Duration),
    command: String,
    times: u32,
    /// The earliest time at which the event can occur in any run.
    pub earliest: Instant,
    /// The latest time at which the event can occur in any run.
    pub latest: Instant,
}

impl Event {
    pub fn parse(field: &Yaml, earlier: &[Self], min_nodes: u32) -> Result<Self, Problem> {
        let words: Vec<_> = field.text()?.split_whitespace().collect();
        let (words, times) = match &words[..] {
            [words @ .., count, "times"] => {
                let is_digits = count.bytes().all(|byte| byte.is_ascii_digit());
                (words, count.parse().unwrap_or(if is_digits { u32::MAX } else { 0 }))
            }
            words => (words, 1),
        };
        let [time, name, arguments @ ..] = words else {
            return Err(field.problem("Expected a time and a command, such as “1s..5s inject random”."));
        };
        let (is_relative, period) = (time.starts_with('+'), period(time.trim_start_matches('+'), field)?);
        if times == 0 {
            return Err(field.problem("Expected a count such as “3 times”."));
        }
        if times > MAX_EVENTS - earlier.iter().map(|event| event.times).sum::<u32>() {
            return Err(
                field.problem(&format!("This scenario has more than {MAX_EVENTS} events, counting repetitions."))
            );
        }
        let name = aliases::target(name).unwrap_or(name);
        if !COMMANDS.contains(&name) {
            return Err(field.unknown("command", name, &COMMANDS));
        }
        if name == "restart" && arguments.contains(&"empty") {
            return Err(field.problem("Leave out “empty”: a program always restarts with empty memory."));
        }
        let command = [&[name], arguments].concat().join(" ");
        let is_node = |rest: &str| {
            let name = rest.split(|c: char| !c.is_alphanumeric()).next();
            ('a'..='z').take(min_nodes as usize).any(|letter| name == Some(letter.encode_utf8(&mut [0])))
        };
        if !command.split('$').skip(1).all(is_node) {
            return Err(field.problem("Random nodes are named $a, $b, $c and so on, at most one letter per node."));
        }
        let previous = earlier.last().filter(|_| is_relative);
        let (earliest, latest) =
            previous.map_or((Instant::ZERO, Instant::ZERO), |event| (event.earliest, event.latest));
        Ok(Self { is_relative, period, command, times, earliest: earliest + period.0, latest: latest + period.1 })
    }

    pub fn is_write(&self) -> bool {
        self.command.starts_with("inject")
    }
}

/// Adds `events` to `plan`, choosing their random times and nodes for one run.
pub fn draw(events: &[Event], plan: &mut Plan) {
    let nodes = plan.shuffled();
    let mut previous_micros = 0;
    for event in events {
        let mut command = event.command.clone();
        for (letter, node) in ('a'..='z').zip(&nodes) {
            command = command.replace(&format!("${letter}"), &node.to_string());
        }
        let (from, to) = (event.period.0.micros(), event.period.1.micros());
        let start = from + if event.is_relative { previous_micros } else { 0 };
        previous_micros = start;
        for _ in 0..event.times {
            let micros = start + 1_000 * u64::from(plan.up_to(((to - from) / 1_000) as u32));
            let command = if command == "partition random" { plan.random_partition() } else { command.clone() };
            plan.setup.commands.push(format!("{} {command}", Instant::from_micros(micros)));
            previous_micros = previous_micros.max(micros);
        }
    }
}
