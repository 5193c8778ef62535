//! A YAML document as a tree that keeps line numbers for error messages.

use crate::knob::Problem;
use crate::protocols::program::one_line;
use crate::text::nearest;
use saphyr_parser::{Event, Parser};
use std::ops::RangeInclusive;

/// The maximum nesting depth, which is more than any valid challenge file needs.
const MAX_DEPTH: usize = 10;

pub struct Yaml {
    line: usize,
    value: Value,
}

enum Value {
    Text(String),
    List(Vec<Yaml>),
    /// Keys and values, alternating.
    Map(Vec<Yaml>),
}

fn problem_at(line: usize, message: &str) -> Problem {
    Problem::new("challenge", format!("Line {line}: {}", one_line(message)))
}

impl Yaml {
    pub fn parse(text: &str) -> Result<Self, Problem> {
        let (mut open, mut root) = (Vec::<Self>::new(), None);
        for event in Parser::new_from_str(text) {
            let (event, span) = event
                .map_err(|error| problem_at(error.marker().line(), &format!("Invalid YAML: {}.", error.info())))?;
            let line = span.start.line();
            let mut finished = None;
            match event {
                Event::Scalar(text, ..) => finished = Some(Self { line, value: Value::Text(text.into()) }),
                Event::SequenceStart(..) => open.push(Self { line, value: Value::List(Vec::new()) }),
                Event::MappingStart(..) => open.push(Self { line, value: Value::Map(Vec::new()) }),
                Event::SequenceEnd | Event::MappingEnd => finished = open.pop(),
                Event::Alias(_) => return Err(problem_at(line, "YAML aliases are not supported. Repeat the value.")),
                Event::DocumentStart(_) if root.is_some() => {
                    return Err(problem_at(line, "A challenge file holds only one YAML document."));
                }
                _ => {}
            }
            if open.len() > MAX_DEPTH {
                return Err(problem_at(line, "This is nested too deeply."));
            }
            match open.last_mut() {
                Some(Self { value: Value::List(items) | Value::Map(items), .. }) => items.extend(finished),
                _ => root = root.or(finished),
            }
        }
        root.ok_or_else(|| problem_at(1, "The file is empty."))
    }

    /// Returns an error at this value's line.
    pub fn problem(&self, message: &str) -> Problem {
        problem_at(self.line, message)
    }

    /// Returns the error for a word that is not one of `choices`.
    pub fn unknown(&self, what: &str, word: &str, choices: &[&str]) -> Problem {
        self.problem(&match nearest(word, choices.iter().copied()) {
            Some(choice) => format!("Unknown {what} “{word}”. Did you mean “{choice}”?"),
            None => format!("Unknown {what} “{word}”. Choose from: {}.", choices.join(", ")),
        })
    }

    pub fn text(&self) -> Result<&str, Problem> {
        let Value::Text(text) = &self.value else {
            return Err(self.problem("Expected text. If it contains a colon, put it in quotes."));
        };
        Ok(text)
    }

    pub fn number(&self, range: RangeInclusive<u32>) -> Result<u32, Problem> {
        let (text, min, max) = (self.text()?, range.start(), range.end());
        let number = text.parse().ok().filter(|number| range.contains(number));
        number.ok_or_else(|| self.problem(&format!("Expected a whole number from {min} to {max}, not “{text}”.")))
    }

    pub fn list(&self) -> Result<&[Self], Problem> {
        match &self.value {
            Value::List(items) if !items.is_empty() => Ok(items),
            _ => Err(self.problem("Expected a list with at least one item, each on a line that starts with “- ”.")),
        }
    }

    /// Returns a mapping's entries. Unknown and repeated keys are errors.
    pub fn entries(&self, allowed: &[&str]) -> Result<Vec<(&str, &Self)>, Problem> {
        self.entries_except(allowed, |_, _| false)
    }

    /// Like [`entries`](Self::entries), but leaves out each key and plain value for which `is_skipped` returns `true`.
    pub fn entries_except(
        &self,
        allowed: &[&str],
        is_skipped: impl Fn(&str, &str) -> bool,
    ) -> Result<Vec<(&str, &Self)>, Problem> {
        let Value::Map(items) = &self.value else { return Err(self.problem("Expected lines of “key: value”.")) };
        let mut entries = Vec::new();
        for [key, value] in items.as_chunks().0 {
            let name = key.text()?;
            if value.text().is_ok_and(|value| is_skipped(name, value)) {
                continue;
            }
            if !allowed.contains(&name) {
                return Err(key.unknown("key", name, allowed));
            }
            if entries.iter().any(|(earlier, _)| *earlier == name) {
                return Err(key.problem(&format!("The key “{name}” appears twice.")));
            }
            entries.push((name, value));
        }
        Ok(entries)
    }

    pub fn get(&self, name: &str) -> Option<&Self> {
        let Value::Map(items) = &self.value else { return None };
        items.as_chunks().0.iter().find(|[key, _]| key.text().is_ok_and(|key| key == name)).map(|[_, value]| value)
    }

    pub fn required(&self, name: &str) -> Result<&Self, Problem> {
        self.get(name).ok_or_else(|| self.problem(&format!("The key “{name}” is missing.")))
    }
}
