//! Generates scenario text: setting values from their declared ranges, and commands from their usage strings.

use gossip_workshop::knob::{Kind, Knob};
use gossip_workshop::registry::Entry;
use gossip_workshop::sim::command::COMMANDS;
use gossip_workshop::time::Duration;
use proptest::prelude::*;

/// Generates the name of one of `knobs` and a valid value for it.
pub fn knob(knobs: &[Knob]) -> impl Strategy<Value = (&'static str, String)> + use<> {
    prop::sample::select(knobs.to_vec()).prop_flat_map(|knob| setting(&knob).prop_map(move |value| (knob.name, value)))
}

/// Generates a valid value for a setting, favoring the ends of its range.
pub fn setting(knob: &Knob) -> BoxedStrategy<String> {
    match knob.kind {
        Kind::Choice(words) => prop::sample::select(words.to_vec()).prop_map(String::from).boxed(),
        Kind::Switch => prop::sample::select(vec!["true", "false", "on", "off"]).prop_map(String::from).boxed(),
        Kind::Int(min, max) => between(min, max).prop_map(|number| number.to_string()).boxed(),
        Kind::Share(min, max) => {
            prop_oneof![Just(min), Just(max), min..=max].prop_map(|share| share.to_string()).boxed()
        }
        Kind::Time(min, max) => time(min, max).prop_map(|time| time.to_string()).boxed(),
        Kind::Latency(max) => latency(max),
    }
}

/// Generates `min`, `max`, or a log-uniform number between them.
fn between(min: u64, max: u64) -> impl Strategy<Value = u64> {
    let magnitude = 0.0..((max - min) as f64 + 1.0).log2();
    prop_oneof![1 => Just(min), 1 => Just(max), 8 => magnitude.prop_map(move |power| min + power.exp2() as u64 - 1)]
}

fn time(min: Duration, max: Duration) -> impl Strategy<Value = Duration> {
    between(min.micros(), max.micros()).prop_map(Duration::from_micros)
}

fn latency(max: Duration) -> BoxedStrategy<String> {
    let time = || time(Duration::ZERO, max);
    prop_oneof![
        time().prop_map(|time| time.to_string()),
        (time(), time()).prop_map(|(one, other)| format!("{}..{}", one.min(other), one.max(other))),
        time().prop_map(|mean| format!("exp({mean})")),
        (time(), 0.0..4.0).prop_map(|(median, sigma)| format!("lognormal({median},{sigma})")),
    ]
    .boxed()
}

/// Generates a time in the first minute. A third are round values, so that commands often coincide.
pub fn moment() -> impl Strategy<Value = Duration> {
    let round = prop::sample::select(vec![0, 1, 2, 5, 10]).prop_map(Duration::from_secs);
    prop_oneof![1 => round, 2 => time(Duration::ZERO, Duration::from_secs(60))]
}

/// Generates a topology other than the mesh.
pub fn topology(nodes: u32) -> impl Strategy<Value = String> {
    let plain = prop::sample::select(vec!["ring", "line", "star", "grid", "cube", "imperfect grid", "tree"])
        .prop_map(String::from);
    let list = move |node: u32| format!(" {node}:{}", 1 + node % nodes);
    prop_oneof![
        4 => plain,
        2 => (1..=nodes).prop_map(|picks| format!("random {picks}")),
        1 => (1..=nodes).prop_map(move |last| format!("lists{}", (1..=last).map(list).collect::<String>())),
    ]
}

/// Generates a built-in or protocol-specific command from its usage string.
pub fn command(entry: &'static Entry, nodes: u32) -> BoxedStrategy<String> {
    let everybody_s = COMMANDS.iter().map(|(_, usage, _)| *usage);
    let usages: Vec<_> = everybody_s.chain(entry.info.deeds.iter().map(|deed| deed.usage)).collect();
    prop::sample::select(usages).prop_flat_map(move |usage| written(usage, entry, nodes)).boxed()
}

fn written(usage: &'static str, entry: &'static Entry, nodes: u32) -> BoxedStrategy<String> {
    if usage == "set KNOB VALUE" {
        return knob(&entry.knobs()).prop_map(|(name, value)| format!("set {name} {value}")).boxed();
    }
    let words = |text: &'static str| text.split_whitespace().map(|part| word(part, nodes)).collect::<Vec<_>>();
    // Parts in brackets are optional.
    let mut parts = usage.split(" [").map(|part| words(part.trim_end_matches(']')));
    let always = parts.next().expect("a name");
    let maybe: Vec<_> = parts.map(prop::option::of).collect();
    let join = |(always, maybe): (Vec<String>, Vec<Option<Vec<String>>>)| {
        [always, maybe.into_iter().flatten().flatten().collect()].concat().join(" ").trim().to_string()
    };
    (always, maybe).prop_map(join).boxed()
}

/// Generates one word of a usage string, replacing an uppercase placeholder with a value.
fn word(part: &'static str, nodes: u32) -> BoxedStrategy<String> {
    if part.len() > 1 && part.contains('|') {
        let choices: Vec<_> = part.split('|').map(|choice| word(choice, nodes)).collect();
        return prop::sample::select(choices).prop_flat_map(|choice| choice).boxed();
    }
    let stands = part.trim_matches(|sign: char| !sign.is_ascii_uppercase());
    let something = match stands {
        "" => return Just(part.to_string()).boxed(),
        "NODES" | "NODE" => selection(nodes),
        "SERVICE" | "ZONE" | "BATCH" => (1u32..=4).prop_map(|number| number.to_string()).boxed(),
        "NUMBER" => (0u32..1_000).prop_map(|number| number.to_string()).boxed(),
        "SLOTS" => prop::sample::select(vec!["0-99", "5461", "0-16383"]).prop_map(String::from).boxed(),
        "TIME" | "GAP" | "DOWN" => moment().prop_map(|time| time.to_string()).boxed(),
        "LATENCY" => latency(Duration::from_secs(1)),
        "SHARE" => (0u32..=50).prop_map(|share| share.to_string()).boxed(),
        // A protocol-specific argument, such as a key. The protocol rejects values that it does not accept.
        _ => prop::sample::select(vec!["pizza", "7", "\"Oak St\""]).prop_map(String::from).boxed(),
    };
    something.prop_map(move |something| part.replace(stands, &something)).boxed()
}

fn selection(nodes: u32) -> BoxedStrategy<String> {
    let node = move || 1..=nodes;
    let some = prop::sample::select(vec!["all", "random", "30%", "zone 1", "1"]).prop_map(String::from);
    prop_oneof![
        2 => some,
        3 => node().prop_map(|node| node.to_string()),
        1 => (node(), node()).prop_map(|(one, other)| format!("{}-{}", one.min(other), one.max(other))),
        1 => (node(), node()).prop_map(|(one, other)| format!("{one},{other}")),
    ]
    .boxed()
}
