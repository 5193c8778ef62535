//! Declarations of settings, which the code calls knobs.
//!
//! The page's sliders, the command line's `--set`, scenario files and the generated docs all use the same [`Knob`]
//! declarations, and every value is parsed by [`Knob::parse`].

use crate::latency::{Latency, parse_latency};
use crate::text::nearest;
use crate::time::{Duration, parse_duration};
use serde::{Deserialize, Serialize};
use std::fmt;

/// The declaration of a setting: its name, type, default and help text.
#[derive(Clone, Copy, Debug)]
#[doc(alias = "setting")]
pub struct Knob {
    /// The name in scenarios and on the command line.
    pub name: &'static str,
    /// The display name.
    pub label: &'static str,
    /// The help text, which describes the setting and the effect of raising it.
    pub help: &'static str,
    /// The source of the default value, such as a paper or a product.
    pub source: &'static str,
    /// The default value, as text for [`Knob::parse`].
    pub default: &'static str,
    /// The setting's type and range.
    pub kind: Kind,
    /// The heading under which the page shows the setting.
    pub group: &'static str,
    /// Whether `set NAME VALUE` can change the setting during a run.
    pub live: bool,
}

/// The type of a setting, with its allowed range.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Kind {
    /// One of these words.
    Choice(&'static [&'static str]),
    /// An integer in this inclusive range.
    Int(u64, u64),
    /// A fraction in this inclusive range, written `0.3` or `30%`. If the maximum is above 1, a plain decimal number.
    Share(f64, f64),
    /// A duration in this inclusive range.
    Time(Duration, Duration),
    /// A [`Latency`] whose duration parameters are at most this long.
    Latency(Duration),
    /// `true` or `false` (also `on` and `off`).
    Switch,
}

/// The parsed and validated value of a setting.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Value {
    /// An index into the setting's list of choices.
    Choice(usize),
    /// An integer.
    Int(u64),
    /// A fraction or other decimal number.
    Share(f64),
    /// A duration.
    Time(Duration),
    /// A latency distribution.
    Latency(Latency),
    /// On or off.
    Switch(bool),
}

/// What zero stands for in a setting that does not take it literally.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub enum Zero {
    /// The value of the selected profile.
    Profile {
        /// The value that takes effect.
        value: Value,
        /// The name of the switch that turns the feature off, which a user may expect zero to do.
        switch: Option<&'static str>,
    },
    /// A value that follows from the other settings, or from the operating system.
    Automatic(Value),
    /// No limit.
    NoLimit,
}

impl Zero {
    /// Returns the value that takes effect, or `None` if there is no limit.
    pub fn value(self) -> Option<Value> {
        match self {
            Self::Profile { value, .. } | Self::Automatic(value) => Some(value),
            Self::NoLimit => None,
        }
    }
}

/// A validation error, with the input field that it concerns.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[doc(alias = "validation error")]
pub struct Problem {
    /// The field: `nodes`, `seed`, `protocol`, `topology`, a knob's name, `command` or `scenario`.
    pub field: String,
    /// A sentence that says what is wrong and what is allowed.
    pub message: String,
}

impl Problem {
    /// Creates a validation error for `field`.
    pub fn new(field: &str, message: impl Into<String>) -> Self {
        Self { field: field.to_string(), message: message.into() }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)
    }
}

impl std::error::Error for Problem {}

impl Knob {
    /// Parses and validates a value. The error states the allowed range.
    pub fn parse(&self, text: &str) -> Result<Value, Problem> {
        let text = text.trim();
        self.read(text).ok_or_else(|| {
            let hint = self.suggestion(text).map(|near| format!(" Did you mean “{near}”?")).unwrap_or_default();
            Problem::new(self.name, format!("{} must be {}, not “{text}”.{hint}", self.label, self.kind))
        })
    }

    fn suggestion(&self, text: &str) -> Option<String> {
        match self.kind {
            Kind::Choice(words) => nearest(text, words.iter().copied()).map(String::from),
            Kind::Share(_, max) if max <= 1.0 => Some(format!("{text}%")).filter(|text| self.read(text).is_some()),
            _ => None,
        }
    }

    fn read(&self, text: &str) -> Option<Value> {
        match self.kind {
            Kind::Choice(words) => words.iter().position(|word| *word == text).map(Value::Choice),
            Kind::Int(min, max) => {
                let number = text.parse().ok().filter(|n| (min..=max).contains(n));
                number.map(Value::Int)
            }
            Kind::Share(min, max) => {
                let share = parse_share(text).filter(|share| (min..=max).contains(share));
                share.map(Value::Share)
            }
            Kind::Time(min, max) => {
                let time = parse_duration(text).filter(|time| (min..=max).contains(time));
                time.map(Value::Time)
            }
            Kind::Latency(max) => parse_latency(text).filter(|l| l.bound() <= max).map(Value::Latency),
            Kind::Switch => match text {
                "true" | "on" | "yes" => Some(Value::Switch(true)),
                "false" | "off" | "no" => Some(Value::Switch(false)),
                _ => None,
            },
        }
    }

    /// Returns the parsed default value. Panics if the declared default is invalid.
    pub fn default_value(&self) -> Value {
        self.read(self.default)
            .unwrap_or_else(|| panic!("knob {} declares the impossible default {}", self.name, self.default))
    }

    /// Formats `value` as text that [`parse`](Self::parse) accepts.
    pub fn text(&self, value: Value) -> String {
        match (self.kind, value) {
            (Kind::Choice(words), Value::Choice(index)) => words[index].to_string(),
            (_, Value::Int(number)) => number.to_string(),
            (_, Value::Share(share)) => share.to_string(),
            (_, Value::Time(time)) => time.to_string(),
            (_, Value::Latency(latency)) => latency.to_string(),
            (_, Value::Switch(on)) => on.to_string(),
            (kind, value) => panic!("knob {} of kind {kind:?} holds {value:?}", self.name),
        }
    }
}

impl fmt::Display for Kind {
    /// Describes the allowed values, as a phrase that follows "must be".
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Kind::Choice(words) => write!(f, "one of {}", words.join(", ")),
            Kind::Int(min, max) => write!(f, "a whole number from {min} to {max}"),
            Kind::Share(min, max) if *max > 1.0 => write!(f, "a number from {min} to {max}"),
            Kind::Share(min, max) => write!(f, "a percentage from {}% to {}%", min * 100.0, max * 100.0),
            Kind::Time(min, max) => write!(f, "a duration from {min} to {max}, such as 500ms or 2s"),
            Kind::Latency(max) => {
                write!(f, "a delay up to {max}, such as 20ms, 10ms..100ms, exp(20ms) or lognormal(20ms,0.5)")
            }
            Kind::Switch => write!(f, "true or false"),
        }
    }
}

/// Concatenates two slices at compile time. `N` must be their total length, and `first` must not be empty.
///
/// A protocol that builds on another uses this to extend that one's settings or message kinds.
pub const fn joined<T: Copy, const N: usize>(first: &[T], then: &[T]) -> [T; N] {
    let mut all = [first[0]; N];
    let mut index = 0;
    while index < N {
        all[index] = if index < first.len() { first[index] } else { then[index - first.len()] };
        index += 1;
    }
    all
}

fn parse_share(text: &str) -> Option<f64> {
    let number = match text.strip_suffix('%') {
        Some(percent) => percent.trim().parse::<f64>().ok()? / 100.0,
        None => text.parse().ok()?,
    };
    Some(number).filter(|n| n.is_finite())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn knob(kind: Kind) -> Knob {
        let (label, help, source, group) = ("Test", "", "", "");
        Knob { name: "test", label, help, source, default: "", kind, group, live: false }
    }

    #[test]
    fn values_round_trip_through_text() {
        let latency = knob(Kind::Latency(Duration::from_secs(60)));
        for text in ["20ms", "10ms..100ms", "exp(20ms)", "lognormal(20ms,0.5)", "0ms"] {
            let value = latency.parse(text).unwrap();
            assert_eq!(latency.text(value), text);
        }
        let share = knob(Kind::Share(0.0, 1.0));
        assert_eq!(share.parse("30%"), share.parse("0.3"));
    }

    #[test]
    fn an_out_of_range_error_states_the_range() {
        let problem = knob(Kind::Int(1, 16)).parse("17").unwrap_err();
        assert_eq!(problem.message, "Test must be a whole number from 1 to 16, not “17”.");
        let problem = knob(Kind::Choice(&["push", "pull"])).parse("psh").unwrap_err();
        assert_eq!(problem.message, "Test must be one of push, pull, not “psh”. Did you mean “push”?");
        assert!(knob(Kind::Share(0.0, 1.0)).parse("-5%").is_err());
        assert!(knob(Kind::Share(0.0, 1.0)).parse("NaN").is_err());
        assert!(knob(Kind::Latency(Duration::from_secs(1))).parse("2s").is_err());
    }
}
