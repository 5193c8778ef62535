//! Warns about keys that look like gossip settings but match no schema rule, so that none is dropped silently.

use super::{Matcher, path_of};
use crate::advise::messages::{self, fill};
use crate::advise::schema::reading::{Fate, Line};
use crate::advise::schema::values::{is_misspelling, letters, safe_name};
use crate::text::nearest;
use std::collections::BTreeSet;

/// The minimum length of a key that is reported wherever it occurs. Shorter ones, such as `profile`, are common words.
pub(super) const MIN_DISTINCTIVE: usize = 9;

impl Matcher<'_> {
    /// Reports what looks like a gossip setting but matched nothing: unknown, misspelled and misplaced keys.
    pub(super) fn report_strays(&mut self) {
        let (product, label) = (self.reading.product, self.schema.signature.label);
        let names = product.configurable().map(|(name, _)| name).chain(self.ring.map(|_| "heartbeat_timeout"));
        let mut names: Vec<(&str, String)> = names.map(|name| (name, letters(name))).collect();
        names.retain(|(_, letters)| letters.len() >= MIN_DISTINCTIVE);
        let namespace = path_of(product, product.prefix);
        let inside = if namespace.is_empty() { Vec::new() } else { self.select(&format!("{namespace}*")) };
        let inside = BTreeSet::from_iter(inside);
        let applied = self.lines.values().filter_map(|line| Some((letters(&line.key), line.value.clone()?)));
        let applied = BTreeSet::from_iter(applied);
        let misplaced = fill(messages::MISPLACED, &[label]);
        for index in Vec::from_iter(self.entries.keys().copied().filter(|index| !self.is_listed(*index))) {
            let written = letters(self.entries[&index].name());
            let meant = names.iter().find(|(_, name)| is_misspelling(&written, name)).map(|(name, _)| *name);
            // The definition of a YAML anchor repeats a setting that was applied where its alias is.
            if applied.contains(&(written.clone(), self.entries[&index].value.clone())) {
                continue;
            }
            if !inside.contains(&index) && names.iter().any(|(_, name)| written.ends_with(name)) {
                self.reject_entry(index, None, &misplaced);
            } else if inside.contains(&index) || meant.is_some() {
                let key = safe_name(self.entries[&index].name(), !self.entries[&index].value.is_empty());
                // Stop suggesting after 1,000 keys: the search is slow, and so many unknown keys are not typos.
                let known = product.keys.iter().map(|key| key.name).filter(|_| self.lines.len() < 1_000);
                let near = meant.or_else(|| nearest(&key, known));
                let unknown = fill(messages::UNKNOWN_KEY, &[label]);
                self.report(key.clone(), meant.map_or(unknown, |meant| fill(messages::MISSPELLED, &[meant])));
                self.lines.insert(index, Line { key, value: None, fate: Fate::Unknown { near } });
            }
        }
    }
}
