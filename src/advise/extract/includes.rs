//! Follows the `include` directives of redis.conf, within the input. Nothing is read from disk.

use super::File;
use super::entry::Entry;
use super::programs::base_name;
use super::walker::{Input, NamedText};
use crate::advise::parse::Format;
use std::collections::{BTreeMap, BTreeSet};

/// The number of `include` directives that are followed. Any further ones count as missing.
const MAX_INCLUDES: usize = 100;

/// Gives the entries of each included file the precedence of their `include`, and lists the files that are missing.
pub fn follow(input: &mut Input) {
    let mut by_directive = BTreeMap::new();
    let includes = input.entries.iter().enumerate().filter(|(_, entry)| is_include(entry));
    for (count, (index, entry)) in includes.enumerate() {
        let texts = if count < MAX_INCLUDES { targets(input, entry) } else { Vec::new() };
        if texts.is_empty() {
            input.missing_includes.push(entry.value.clone());
        } else {
            by_directive.insert(index, Vec::from_iter(texts.into_iter().flat_map(|text| text.entries.clone())));
        }
    }
    input.includes = by_directive;
    let included = input.included_entries();
    let mut all = Vec::from_iter(0..input.entries.len());
    all.sort_by_key(|index| !included.contains(index));
    let order = input.reading_order(all);
    for (position, index) in order.into_iter().enumerate().rev() {
        input.entries[index].position = position;
        for inner in input.includes.get(&index).into_iter().flatten() {
            input.entries[*inner].origin.document = input.entries[index].origin.document;
        }
    }
}

impl Input {
    /// Returns the entries of each document that no other includes, with those that it includes, in reading order.
    pub fn whole_documents(&self) -> BTreeMap<usize, Vec<usize>> {
        let included = self.included_entries();
        let mut documents = BTreeMap::<_, Vec<_>>::new();
        for (index, entry) in self.entries.iter().enumerate().filter(|(index, _)| !included.contains(index)) {
            documents.entry(entry.origin.document).or_default().push(index);
        }
        documents.into_iter().map(|(document, own)| (document, self.reading_order(own))).collect()
    }

    fn included_entries(&self) -> BTreeSet<usize> {
        self.includes.values().flatten().copied().collect()
    }

    /// Returns the `pending` entries in the order in which Redis reads them: each `include` is followed by the entries
    /// of the files that it names.
    fn reading_order(&self, mut pending: Vec<usize>) -> Vec<usize> {
        // Go backward, so that a file that is included twice counts where it is included last, and a cycle ends.
        let mut seen = BTreeSet::new();
        let mut order = Vec::new();
        while let Some(index) = pending.pop() {
            if seen.insert(index) {
                order.push(index);
                pending.extend(self.includes.get(&index).into_iter().flatten());
            }
        }
        order.reverse();
        order
    }
}

fn is_include(entry: &Entry) -> bool {
    let is_directive = entry.origin.format == Format::Lines && entry.name().eq_ignore_ascii_case("include");
    let is_flag = entry.name() == "--include" && entry.origin.program.is_some();
    is_directive || is_flag
}

/// Returns the files that `include` names, in lexical order. The input has no directories, so only names are compared.
fn targets<'a>(input: &'a Input, include: &Entry) -> Vec<&'a NamedText> {
    let pattern = base_name(&include.value);
    let is_named = |text: &&NamedText| {
        let name = File::rendered_name(base_name(&text.name));
        match pattern.split_once('*') {
            _ if name.is_empty() => false,
            Some((start, end)) => name.strip_prefix(start).is_some_and(|rest| rest.ends_with(end)),
            None => name == pattern,
        }
    };
    // A file that has this very directive is not the one that it means, whatever its name.
    let is_same = |entry: &Entry| is_include(entry) && entry.value == include.value;
    let is_other = |text: &&NamedText| !input.entries[text.entries.clone()].iter().any(is_same);
    let mut texts: Vec<_> = input.texts.iter().filter(is_named).filter(is_other).collect();
    texts.sort_by_key(|text| &text.name);
    texts
}
