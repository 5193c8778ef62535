//! Describes what a test does to a program: its cluster, network, writes and faults.

use super::{Sample, distinct, percent, time};
use crate::latency::Latency;
use crate::settings::Settings;
use crate::sim::command::{Command, Selection};
use crate::time::{Duration, Instant};

/// The settings that have sentences of their own.
const DESCRIBED: [&str; 5] = ["latency", "loss", "duplication", "interval", "random-ids"];

/// Returns the conditions of a test. `settings` are those of the samples.
pub fn describe(samples: &[Sample], settings: &[Settings]) -> Vec<String> {
    let setup = &samples[0].plan.setup;
    let mut sentences = vec![match setup.topology.trim() {
        "" | "mesh" => format!("There are {} nodes.", setup.nodes),
        lists if lists.starts_with("lists") => format!("There are {} nodes, each with a few neighbors.", setup.nodes),
        topology => format!("There are {} nodes in the topology “{topology}”.", setup.nodes),
    }];
    if settings[0].on("random-ids") {
        sentences.push("Node IDs are random.".into());
    }
    if setup.knobs.contains_key("interval") {
        sentences.push(format!("A tick comes every {}.", time(settings[0].time("interval"))));
    }
    sentences.extend(network(&with_changes(samples, settings)));
    let others = setup.knobs.iter().filter(|(name, _)| !DESCRIBED.contains(&name.as_str()));
    sentences.extend(others.map(|(name, value)| format!("The setting “{name}” is “{value}”.")));
    sentences.extend(writes(samples));
    sentences.extend(samples.iter().flat_map(faults));
    sentences.extend(first_crash(samples));
    let end = samples.iter().flat_map(|sample| &sample.plan.requirements).map(|requirement| requirement.until).max();
    let end = Duration::from_secs(end.unwrap_or_default().micros().div_ceil(1_000_000));
    sentences.push(format!("A run lasts up to {}.", time(end)));
    distinct(sentences)
}

/// Returns the settings at the start of each sample, and after each of its `set` commands.
fn with_changes(samples: &[Sample], settings: &[Settings]) -> Vec<Settings> {
    let mut all = settings.to_vec();
    for timed in samples.iter().flat_map(|sample| &sample.commands) {
        if let Command::Set(name, value) = &timed.command {
            let mut changed = settings[0].clone();
            all.extend(changed.set(name, value).ok().map(|()| changed));
        }
    }
    all
}

fn network(settings: &[Settings]) -> Vec<String> {
    let mut sentences = vec![latency(settings)];
    let share = |name| {
        let shares = settings.iter().map(|settings| settings.share(name));
        let (min, max) = (shares.clone().fold(1.0, f64::min), shares.fold(0.0, f64::max));
        (max > 0.0).then(|| (min < max, percent(max)))
    };
    sentences.extend(share("loss").map(|(varies, max)| match varies {
        true => format!("Up to {max} of messages are lost."),
        false => format!("{max} of messages are lost."),
    }));
    sentences.extend(share("duplication").map(|(varies, max)| match varies {
        true => format!("Up to {max} of messages arrive twice."),
        false => format!("{max} of messages arrive twice."),
    }));
    sentences
}

fn latency(settings: &[Settings]) -> String {
    let mut bounds = Vec::new();
    for settings in settings {
        match settings.latency("latency") {
            Latency::Constant(latency) => bounds.push(latency),
            Latency::Uniform(min, max) => bounds.extend([min, max]),
            unbounded => return format!("The latency is “{unbounded}”, so messages can arrive in any order."),
        }
    }
    bounds.sort();
    let (min, max) = (bounds[0], bounds[bounds.len() - 1]);
    if min == max {
        format!("Messages take {}.", time(min))
    } else if max > min + settings[0].time("interval") {
        format!("Messages take {} to {}, so they can overtake those of earlier ticks.", time(min), time(max))
    } else {
        format!("Messages take {} to {}.", time(min), time(max))
    }
}

fn writes(samples: &[Sample]) -> Option<String> {
    let commands = samples.iter().flat_map(|sample| &sample.commands);
    let last = commands.filter(|timed| matches!(timed.command, Command::Inject(..))).map(|timed| timed.at).max()?;
    Some(format!("Clients write during the first {}.", time(Duration::from_secs(last.micros().div_ceil(1_000_000)))))
}

/// Returns a sentence with the earliest crash time, which tells students how long a write has to leave its writer.
fn first_crash(samples: &[Sample]) -> Option<String> {
    let commands = samples.iter().flat_map(|sample| &sample.commands);
    let first = commands.filter(|timed| matches!(timed.command, Command::Kill(_))).map(|timed| timed.at).min()?;
    Some(format!("No node crashes before {}.", time(first.since(Instant::ZERO))))
}

fn faults(sample: &Sample) -> Vec<String> {
    let commands = || sample.commands.iter().map(|timed| &timed.command);
    let is_restarted =
        |killed: &Selection| commands().any(|other| matches!(other, Command::Restart(nodes, _) if nodes == killed));
    let heals = commands().any(|command| matches!(command, Command::Heal));
    let describe = |command: &Command| {
        let sentence = match command {
            Command::Kill(nodes) if !is_restarted(nodes) => "Nodes crash and may stay down.",
            Command::Restart(..) => "Nodes crash and restart with empty memory.",
            Command::Partition(_) | Command::Isolate(_) if heals => "The network is partitioned for a while.",
            Command::Partition(_) | Command::Isolate(_) => "The network is partitioned for good.",
            Command::Cut(links) if links.is_one_way => "Some links are blocked in one direction.",
            Command::Cut(_) => "Some links are blocked in both directions.",
            Command::Freeze(_) => "Nodes are paused.",
            Command::Clock(..) => "Clocks jump.",
            Command::Delay(.., latency) => return Some(format!("Some links have the latency “{latency}”.")),
            Command::Slow(_, handling) => return Some(format!("Some nodes need {} per message.", time(*handling))),
            Command::Set(name, value) if !DESCRIBED.contains(&name.as_str()) => {
                return Some(format!("The setting “{name}” changes to “{value}”."));
            }
            _ => return None,
        };
        Some(sentence.into())
    };
    commands().filter_map(describe).collect()
}
