//! Says what a setting of zero stands for, where it is not taken literally.

use super::output::note;
use crate::catalog::{ZeroEntry, zeros};
use crate::registry::Registry;
use crate::settings::Setup;
use crate::sim::command::{self, Command, Timed};
use crate::time::{Duration, parse_duration};
use std::collections::{BTreeMap, BTreeSet};

fn is_zero(text: &str) -> bool {
    let text = text.trim();
    text.parse() == Ok(0_u64) || parse_duration(text) == Some(Duration::ZERO)
}

/// Returns what the setting `name` stands for, if `setup` sets it to a zero that is not taken literally.
fn find(registry: &Registry, setup: &Setup, name: &str) -> Option<ZeroEntry> {
    setup.knobs.get(name).filter(|value| is_zero(value))?;
    zeros(registry, setup).into_iter().find(|entry| entry.setting == name)
}

/// Returns the text to show in place of a zero, such as "3 (profile)".
pub fn label(entry: &ZeroEntry) -> String {
    match &entry.value {
        Some(value) => format!("{value} ({})", entry.kind),
        None => format!("{} (no limit)", entry.zero),
    }
}

/// Returns a sentence that begins with the zero, such as "0 stands for no limit."
pub fn explanation(entry: &ZeroEntry) -> String {
    let meaning = match &entry.value {
        Some(value) if entry.kind == "profile" => format!("the profile's value, {value}"),
        Some(value) => format!("an automatic value, here {value}"),
        None => "no limit".into(),
    };
    let advice = entry.switch.map(|switch| format!(" To turn this off, set {switch}=false.")).unwrap_or_default();
    format!("{} stands for {meaning}.{advice}", entry.zero)
}

/// Returns a setup's settings as headings show them.
pub fn readable_settings(registry: &Registry, setup: &Setup) -> BTreeMap<String, String> {
    let mut settings = setup.knobs.clone();
    for (name, value) in &mut settings {
        if let Some(entry) = find(registry, setup, name) {
            *value = label(&entry);
        }
    }
    settings
}

/// Prints a note for each zero that the setups or their commands set, and that is not taken literally.
pub fn note_all<'a>(registry: &Registry, setups: impl IntoIterator<Item = &'a Setup>) {
    let mut notes = BTreeSet::new();
    for setup in setups {
        let initial = setup.knobs.keys().filter_map(|name| find(registry, setup, name));
        notes.extend(initial.chain(commanded(registry, setup)).map(|entry| note_text(&entry)));
    }
    notes.into_iter().for_each(note);
}

/// Prints a note if the setting `name` is a zero that is not taken literally.
pub fn note_one(registry: &Registry, setup: &Setup, name: &str) {
    if let Some(entry) = find(registry, setup, name) {
        note(note_text(&entry));
    }
}

fn note_text(entry: &ZeroEntry) -> String {
    format!("{}={}", entry.setting, explanation(entry))
}

/// Returns the zeros that a setup's commands set, each under the settings at its time.
fn commanded(registry: &Registry, setup: &Setup) -> Vec<ZeroEntry> {
    let mut commands: Vec<_> = setup.commands.iter().flat_map(|text| Timed::parse(text)).collect();
    command::sort(&mut commands);
    let mut current = setup.clone();
    let mut found = Vec::new();
    for timed in commands {
        let Command::Set(name, value) = timed.command else { continue };
        current.knobs.insert(name.clone(), value);
        found.extend(find(registry, &current, &name));
    }
    found
}
