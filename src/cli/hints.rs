//! Suggests corrections for command lines that are plausible but wrong.

use super::args::Cli;
use super::list::TOPICS;
use super::output::note;
use super::shorthand;
use crate::knob::Kind;
use crate::registry::Registry;
use crate::settings::Setup;
use crate::sim::command::{self, Command, Selection, Timed, aliases};
use std::collections::BTreeSet;

/// The placeholder for nodes in every command's usage.
const NODES: &str = "NODES";

/// Returns the arguments of the process, without its name.
fn arguments() -> Vec<String> {
    std::env::args_os().skip(1).map(|argument| argument.to_string_lossy().into()).collect()
}

/// Joins the program's name and `arguments` into a quoted command line that can be pasted into a shell.
fn line(arguments: &[String]) -> String {
    let program = std::env::args_os().next().unwrap_or_default().to_string_lossy().into_owned();
    let quoted = std::iter::once(&program).chain(arguments).map(|word| {
        let is_plain = |c: char| c.is_alphanumeric() || "-_=.,%/:+".contains(c) || c == std::path::MAIN_SEPARATOR;
        match word {
            _ if !word.is_empty() && word.chars().all(is_plain) => word.clone(),
            _ if word.contains(['"', '$', '`', '!']) => shlex::try_quote(word).unwrap_or_default().into(),
            // Double quotes work in every shell.
            _ => format!("\"{word}\""),
        }
    });
    quoted.collect::<Vec<_>>().join(" ")
}

/// Returns the advice for a list of values outside a sweep.
pub fn use_sweep() -> String {
    let mut arguments = arguments();
    if arguments[0] != "run" {
        return "Only `sweep` takes several values.".into();
    }
    arguments[0] = "sweep".into();
    arguments.retain(|argument| argument != "--series");
    format!("Only `sweep` takes several values. Try: {}", line(&arguments))
}

/// Returns advice for a command line that failed to parse, if there is any.
pub fn advice(registry: &Registry) -> Option<String> {
    if arguments().iter().any(|argument| argument.starts_with("--metric")) {
        return Some("`run` and `sweep --full` print every metric, and `list metrics` explains them.".into());
    }
    corrected(registry).map(|line| format!("Try: {line}"))
}

/// Returns `message`, with an explanation of the `NODES` placeholder appended if it contains one.
pub fn explained(message: &str) -> String {
    if message.contains(NODES) { format!("{message} {}", about_nodes()) } else { message.into() }
}

/// Returns a sentence that explains the `NODES` placeholder.
pub fn about_nodes() -> String {
    format!("{NODES} is 3, 1-3,9, zone 2, 30%, random or all. Masters and servers have the lowest numbers at first.")
}

/// Returns a command line to type in place of the one that was refused, if there is an obvious one.
fn corrected(registry: &Registry) -> Option<String> {
    let cli = Cli::command_for(registry);
    let mut given = with_protocol_names(registry, arguments());
    let is_protocol = |name: &String| registry.find(&shorthand::protocol(registry, name)).is_ok();
    let first = given.first()?.clone();
    let protocols = given[1..].iter().take_while(|name| is_protocol(name)).count();
    let task = match first.as_str() {
        "compare" | "run" | "sweep" if protocols > 1 => {
            let list = Vec::from_iter(given.drain(..=protocols).skip(1)).join(",");
            given.insert(0, list);
            "sweep".into()
        }
        "compare" => {
            given.remove(0);
            "sweep".into()
        }
        "help" => {
            let subject = given.get(1).filter(|name| is_protocol(name) || TOPICS.contains(&name.as_str()))?;
            return Some(line(&["list".into(), subject.clone()]));
        }
        _ if cli.find_subcommand(&first).is_some() => given.remove(0),
        _ if is_protocol(&first) || first.starts_with('-') || first.to_lowercase().ends_with(".py") => "run".into(),
        // Only `replay` plays a saved run as it was saved.
        _ if first.contains('.') => "replay".into(),
        _ => return None,
    };
    let alternatives: &[&str] = match task.as_str() {
        "run" => &["sweep"],
        "replay" => &["run", "sweep"],
        _ => &[],
    };
    std::iter::once(task.as_str()).chain(alternatives.iter().copied()).find_map(|task| {
        let fixed = with_known_flags(registry, cli.find_subcommand(task)?, &given);
        let matches = cli.clone().no_binary_name(true).try_get_matches_from(&fixed).ok()?;
        Cli::from_matches(registry, &matches).is_ok().then(|| line(&fixed))
    })
}

/// Rewrites other names for protocols, such as `memberlist`. Valkey is a version of `redis`, so it needs a setting too.
fn with_protocol_names(registry: &Registry, mut arguments: Vec<String>) -> Vec<String> {
    let (mut is_value, mut is_valkey) = (false, false);
    for word in &mut arguments {
        if !is_value && let Some(protocol) = registry.synonym(word) {
            is_valkey |= word.eq_ignore_ascii_case("valkey");
            *word = protocol.into();
        }
        is_value = word.starts_with('-') && word != "--protocol";
    }
    if is_valkey && !arguments.iter().any(|word| word.contains("version=")) {
        let is_alone = arguments.iter().filter(|word| registry.find(word).is_ok()).count() == 1;
        arguments.extend(is_alone.then(|| ["--set".into(), "version=valkey-9.1".into()]).into_iter().flatten());
    }
    arguments
}

/// Rewrites `--fanout 3` and `fanout=3` with `--set`, `--kill 3` with `--at`, and a bare number with `-n`.
fn with_known_flags(registry: &Registry, task: &clap::Command, given: &[String]) -> Vec<String> {
    let settings: BTreeSet<_> =
        registry.entries().iter().flat_map(|entry| entry.knobs()).map(|knob| knob.name).collect();
    let is_command =
        |name: &str| aliases::target(name).is_some() || command::COMMANDS.iter().any(|(known, ..)| *known == name);
    let mut arguments = vec![task.get_name().to_string()];
    let mut words = given.iter().peekable();
    while let Some(word) = words.next() {
        let (flag, attached) = word.split_once('=').map_or((word.as_str(), None), |(flag, value)| (flag, Some(value)));
        let (name, is_flag) = (flag.trim_start_matches("--"), flag.starts_with("--"));
        let name =
            if is_flag && ["duration", "time"].contains(&name) && !settings.contains(name) { "until" } else { name };
        let is_unquoted = words.peek().is_some_and(|next| !next.contains(' '));
        let mut value = || attached.or_else(|| words.next_if(|next| !next.starts_with('-')).map(String::as_str));
        match task.get_arguments().find(|known| known.get_long() == Some(name)) {
            _ if word == "-n" => arguments.extend([Some("-n"), value()].into_iter().flatten().map(String::from)),
            _ if shorthand::count(word).parse::<u32>().is_ok() => arguments.extend(["-n".into(), word.clone()]),
            Some(_) if word == "--at" && is_unquoted => {
                arguments.extend([word.clone(), Vec::from_iter(std::iter::from_fn(value)).join(" ")]);
            }
            _ if !is_flag && attached.is_none() => arguments.push(word.clone()),
            Some(known) if known.get_action().takes_values() => {
                arguments.push(format!("--{name}"));
                arguments.extend(value().map(String::from));
            }
            None if settings.contains(name) => {
                arguments.extend(["--set".into(), format!("{name}={}", value().unwrap_or("true"))]);
            }
            None if is_command(name) => {
                arguments.extend(["--at".into(), format!("10s {name} {}", value().unwrap_or_default())]);
            }
            _ => arguments.push(word.clone()),
        }
    }
    // Without `--change`, assume that the last `--set` was meant as the change.
    if task.get_name() == "what-if"
        && !arguments.iter().any(|argument| argument == "--change")
        && let Some(last) = arguments.iter_mut().rfind(|argument| *argument == "--set")
    {
        *last = "--change".into();
    }
    arguments
}

/// Prints a note if one value is injected at several nodes at once, because those writes compete instead of forming one
/// rumor.
pub fn note_competing_writes(setup: &Setup) {
    let mut seen = BTreeSet::new();
    let competes = |timed: &Timed| match &timed.command {
        Command::Inject(nodes, Some(word)) => !seen.insert((timed.at, word.clone())) || !is_one_node(nodes),
        _ => false,
    };
    if let Some(timed) = setup.commands.iter().flat_map(|text| Timed::parse(text)).find(competes) {
        note(format!(
            "With “{timed}”, several nodes make competing writes, and the metrics wait until all nodes agree."
        ));
    }
}

fn is_one_node(nodes: &Selection) -> bool {
    match nodes {
        Selection::Numbers(ranges) => matches!(ranges[..], [(first, last)] if first == last),
        other => matches!(other, Selection::Random),
    }
}

/// Prints a note for each percentage setting that is written as `1`, which means 100%.
pub fn note_whole_shares<'a>(registry: &Registry, setups: impl IntoIterator<Item = &'a Setup>) {
    let mut ones = BTreeSet::new();
    for setup in setups {
        let changes =
            setup.commands.iter().flat_map(|text| Timed::parse(text)).filter_map(|timed| match timed.command {
                Command::Set(name, value) => Some((name, value)),
                _ => None,
            });
        let settings = setup.knobs.clone().into_iter().chain(changes);
        ones.extend(settings.filter(|(_, value)| value == "1").map(|(name, _)| (&setup.protocol, name)));
    }
    let shares = ones.iter().filter_map(|(protocol, name)| {
        let knob = registry.find(protocol).ok()?.knobs().into_iter().find(|knob| knob.name == name)?;
        matches!(knob.kind, Kind::Share(_, max) if max <= 1.0).then_some(name)
    });
    for name in BTreeSet::from_iter(shares) {
        note(format!("{name}=1 means 100%. For one percent, write {name}=1%."));
    }
}
