//! Describes values for a trace, and finds the differences between two descriptions.
//!
//! Unlike `repr()`, this runs none of the program's code and costs it no steps.

use super::{Run, bytes_repr, float_repr, string_repr};
use crate::trace::Change;
use crate::value::{Dict, Object, Value};
use std::collections::BTreeMap;

/// About how many bytes of a value's text are shown.
const MAX_LENGTH: usize = 240;
/// How many levels of dicts and instances are compared entry by entry.
const MAX_DEPTH: u32 = 3;
/// How many entries of one variable are compared. A larger dict is compared by its text.
const MAX_ENTRIES: usize = 1_000;
/// How many levels of containers are shown.
const MAX_NESTING: u32 = 8;

/// A description of a value at one step of a trace.
pub(super) struct Snapshot {
    pub text: String,
    /// The entries of a dict or the attributes of an instance, each with its subscript or dotted name.
    entries: Option<Vec<(String, Snapshot)>>,
}

/// Variables by name.
pub(super) type Variables = Vec<(String, Snapshot)>;

impl Run<'_> {
    pub(super) fn snapshot(&self, value: &Value) -> Snapshot {
        self.snapshot_within(value, 0, &mut { MAX_ENTRIES })
    }

    fn snapshot_within(&self, value: &Value, depth: u32, budget: &mut usize) -> Snapshot {
        let base = self.memory.unwrapped(value);
        let (dict, is_instance) = match self.memory.object(&base) {
            Some(Object::Dict(dict)) => (Some(dict), false),
            _ => (self.own_attributes(&base), true),
        };
        let entries = dict.filter(|dict| depth < MAX_DEPTH && dict.len() <= *budget).map(|dict| {
            *budget -= dict.len();
            let label = |key: &Value| match key.as_str() {
                Some(name) if is_instance => format!(".{name}"),
                _ => format!("[{}]", self.preview(key)),
            };
            let mut entry = |key: Value, value| (label(&key), self.snapshot_within(value, depth + 1, budget));
            dict.iter().map(|(key, value)| entry(key.value(), value)).collect()
        });
        Snapshot { text: self.preview(value), entries }
    }

    /// Returns the attributes of an instance of one of the program's classes.
    fn own_attributes(&self, value: &Value) -> Option<&Dict> {
        let class = &self.memory.instance(value)?.class;
        let is_shown = matches!(class, Value::Object(_)) || self.type_name(value) == "SimpleNamespace";
        self.memory.attributes(value).filter(|_| is_shown)
    }

    /// Returns a value as Python text. A long one ends with an ellipsis, and a long container also with its length.
    pub(super) fn preview(&self, value: &Value) -> String {
        let mut text = String::new();
        self.write_preview(value, 0, &mut text);
        if text.len() <= MAX_LENGTH {
            return text;
        }
        text.truncate(text.floor_char_boundary(MAX_LENGTH));
        match self.memory.object(&self.memory.unwrapped(value)) {
            Some(Object::List(items)) => format!("{text}… (len {})", items.len()),
            Some(Object::Dict(entries) | Object::Set(entries)) => format!("{text}… (len {})", entries.len()),
            _ => text + "…",
        }
    }

    fn write_preview(&self, value: &Value, depth: u32, text: &mut String) {
        let unlabeled = |value: Value| (None, value);
        match (value, self.memory.object(value)) {
            _ if depth > MAX_NESTING => *text += "...",
            (Value::None | Value::Unset, _) => *text += "None",
            (Value::Bool(truth), _) => *text += if *truth { "True" } else { "False" },
            (Value::Int(number), _) => *text += &number.to_string(),
            (Value::Float(number), _) => *text += &float_repr(*number),
            (Value::Text(string), _) => *text += &string_repr(&string[..string.floor_char_boundary(2 * MAX_LENGTH)]),
            (Value::Bytes(bytes), _) => *text += &bytes_repr(&bytes[..bytes.floor_char_boundary(2 * MAX_LENGTH)]),
            (Value::Tuple(tuple), _) => {
                let close = if tuple.values.len() == 1 { ",)" } else { ")" };
                self.write_items(["(", "", close], &mut tuple.values.iter().cloned().map(unlabeled), depth, text);
            }
            (_, Some(Object::List(items))) => {
                self.write_items(["[", "", "]"], &mut items.iter().cloned().map(unlabeled), depth, text);
            }
            (_, Some(Object::Set(members))) if members.is_empty() => *text += "set()",
            (_, Some(Object::Set(members))) => {
                self.write_items(["{", "", "}"], &mut members.keys().map(|key| (None, key.value())), depth, text);
            }
            (_, Some(Object::Dict(dict))) => self.write_items(["{", ": ", "}"], &mut pairs(dict), depth, text),
            (_, Some(Object::Instance(_))) => self.write_instance(value, depth, text),
            _ => *text += &self.describe(value),
        }
    }

    fn write_instance(&self, value: &Value, depth: u32, text: &mut String) {
        let (class, attributes) = (self.type_name(value), self.memory.attributes(value));
        let named = |name| attributes.and_then(|attributes| attributes.named(name));
        if let Some(member) = named("_value_").and(named("_name_")).and_then(Value::as_str) {
            *text += &format!("{class}.{member}");
        } else if let Some(base) = self.memory.base(value) {
            self.write_items([&format!("{class}("), "", ")"], &mut [(None, base)].into_iter(), depth, text);
        } else if let Some(Value::Tuple(arguments)) = named("args").filter(|_| self.is_a(value, "BaseException")) {
            let mut arguments = arguments.values.iter().map(|argument| (None, argument.clone()));
            self.write_items([&format!("{class}("), "", ")"], &mut arguments, depth, text);
        } else if let Some(attributes) = self.own_attributes(value) {
            self.write_items([&format!("{class}("), "=", ")"], &mut pairs(attributes), depth, text);
        } else {
            *text += &self.describe(value);
        }
    }

    /// Writes items between brackets, with `separator` after each key. Stops once the text is too long.
    fn write_items(
        &self,
        [open, separator, close]: [&str; 3],
        items: &mut dyn Iterator<Item = (Option<Value>, Value)>,
        depth: u32,
        text: &mut String,
    ) {
        *text += open;
        for (index, (key, value)) in items.enumerate() {
            if text.len() > MAX_LENGTH {
                return;
            }
            *text += if index > 0 { ", " } else { "" };
            match key {
                Some(Value::Text(name)) if separator == "=" => *text += &name,
                Some(key) => self.write_preview(&key, depth + 1, text),
                None => {}
            }
            *text += separator;
            self.write_preview(&value, depth + 1, text);
        }
        *text += close;
    }
}

fn pairs(dict: &Dict) -> impl Iterator<Item = (Option<Value>, Value)> {
    dict.iter().map(|(key, value)| (Some(key.value()), value.clone()))
}

/// Appends the differences between two sets of variables to `changes`.
pub(super) fn differences(before: &Variables, after: &Variables, changes: &mut Vec<Change>) {
    compare(before, after, None, "", changes);
}

/// Compares the entries at `path` in `variable`, or the variables themselves if it is `None`.
fn compare(before: &Variables, after: &Variables, variable: Option<&str>, path: &str, changes: &mut Vec<Change>) {
    let mut old: BTreeMap<_, _> = before.iter().map(|(label, snapshot)| (label, snapshot)).collect();
    let mut pairs: Vec<_> = after.iter().map(|(label, new)| (label, old.remove(label), Some(new))).collect();
    pairs.extend(old.into_iter().map(|(label, removed)| (label, Some(removed), None)));
    for (label, before, after) in pairs {
        let (variable, path) = variable.map_or((&**label, String::new()), |name| (name, [path, label].concat()));
        let [old_entries, new_entries] = [before, after].map(|snapshot| snapshot?.entries.as_ref());
        let [before, after] = [before, after].map(|snapshot| Some(&snapshot?.text));
        if let Some((old_entries, new_entries)) = old_entries.zip(new_entries) {
            compare(old_entries, new_entries, Some(variable), &path, changes);
        } else if before != after {
            changes.push(Change { variable: variable.into(), path, before: before.cloned(), after: after.cloned() });
        }
    }
}
