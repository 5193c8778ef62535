//! A requirement of a challenge file: `at TIME`, `by TIME` or `during TIME..TIME`, then a property.

use super::event::Event;
use super::yaml::Yaml;
use super::{duration, period};
use crate::grade::plan::{Requirement, Timing};
use crate::grade::property::Property;
use crate::knob::Problem;
use crate::time::{Duration, Instant};

/// How a property is built from the value that follows its name.
#[derive(Clone, Copy)]
enum Syntax {
    Plain(Property),
    Time(fn(Duration) -> Property),
    Count(fn(u64) -> Property),
    Percentage(fn(f64) -> Property),
}

const PROPERTIES: [(&str, Syntax); 12] = [
    ("converged", Syntax::Plain(Property::AllKnow)),
    ("nothing-invented", Syntax::Plain(Property::NothingInvented)),
    ("average", Syntax::Percentage(Property::Average)),
    ("membership", Syntax::Time(Property::Membership)),
    ("max-latency", Syntax::Time(Property::MaxLatency)),
    ("silent-for", Syntax::Time(Property::SilentFor)),
    ("only-pull", Syntax::Plain(Property::OnlyPull)),
    ("stops-after", Syntax::Count(Property::StopsAfter)),
    ("neighbors-only", Syntax::Plain(Property::NeighborsOnly)),
    ("max-bytes-per-node", Syntax::Count(Property::Bytes)),
    ("messages-per-write-below", Syntax::Count(Property::MessagesPerWrite)),
    ("max-message-size", Syntax::Count(Property::MaxMessageSize)),
];

/// Parses a requirement, and refuses one that is checked too early for any program to fail it.
pub fn parse(field: &Yaml, events: &[Event]) -> Result<Requirement, Problem> {
    let words: Vec<_> = field.text()?.split_whitespace().collect();
    let [when @ ("at" | "by" | "during"), time, name, ref value @ ..] = words[..] else {
        return Err(field.problem("Expected “at”, “by” or “during”, a time and a property, as in “by 60s converged”."));
    };
    let (from, until) =
        if when == "during" { period(time, field)? } else { duration(time, field).map(|at| (at, at))? };
    let (from, until) = (Instant::ZERO + from, Instant::ZERO + until);
    let property = parse_property(name, &value.join(" "), field)?;
    let started = || events.iter().filter(|event| event.earliest <= until);
    let has_write = |margin| started().any(|event| event.is_write() && event.earliest + margin <= until);
    let is_too_early = match property {
        Property::AllKnow | Property::OnlyPull | Property::StopsAfter(_) => !has_write(Duration::ZERO),
        Property::MaxLatency(limit) => !has_write(limit),
        Property::Membership(grace) if until < Instant::ZERO + grace => {
            return Err(field.problem("This check comes before the grace period ends, so every program would pass."));
        }
        _ => false,
    };
    if is_too_early {
        return Err(field.problem("Every program would pass this check. Add an “inject” event well before the check."));
    }
    if when == "by" && matches!(property, Property::AllKnow | Property::Average(_)) {
        let last_event = started().map(|event| event.latest.min(until)).max().unwrap_or(Instant::ZERO);
        return Ok(Requirement::new(last_event, until, Timing::Eventually, property));
    }
    // The other properties hold trivially at the start, so "by" checks them at the deadline.
    Ok(Requirement::new(from, until, Timing::Always, property))
}

fn parse_property(name: &str, value: &str, field: &Yaml) -> Result<Property, Problem> {
    let Some((_, syntax)) = PROPERTIES.into_iter().find(|(known, _)| *known == name) else {
        return Err(field.unknown("property", name, &PROPERTIES.map(|(name, _)| name)));
    };
    let (property, expected) = match syntax {
        Syntax::Time(build) => return duration(value, field).map(build),
        Syntax::Plain(property) => (value.is_empty().then_some(property), "no value"),
        Syntax::Count(build) => (value.parse().ok().filter(|count| *count > 0).map(build), "a positive whole number"),
        Syntax::Percentage(build) => {
            let percent = value.strip_suffix('%').and_then(|percent| percent.trim().parse::<f64>().ok());
            let percent = percent.filter(|percent| (0.0..100.0).contains(percent));
            (percent.map(|percent| build(percent / 100.0)), "a percentage, such as 1%")
        }
    };
    property.ok_or_else(|| field.problem(&format!("“{name}” takes {expected}.")))
}
