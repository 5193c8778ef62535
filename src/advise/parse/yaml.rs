//! Parses YAML and JSON (a subset of YAML) with `saphyr-parser`. Resolves aliases and merge keys within a budget.
//!
//! The event parser adds 49 kB to the packed page; `serde-saphyr` would add 310 kB and cannot read broken files.

use super::repair::{readable, straightened, uncommented, untabbed};
use super::tree::{Budget, Fault, MAX_DEPTH, Tree};
use saphyr_parser::{Event, Parser, ScalarStyle};
use std::collections::{BTreeMap, BTreeSet};

/// The documents of a stream, and its first syntax error.
type Stream = (Vec<Tree>, Option<Fault>);

pub fn parse(text: &str, budget: &mut Budget) -> Result<Stream, Fault> {
    let Some(line) = first_error(text) else { return Ok((load(text, budget)?, None)) };
    check_depth(text)?;
    // Look for a tab ourselves, because the parser reports it one line too early.
    let tab = text.lines().position(|line| line.trim_start_matches(' ').starts_with('\t'));
    let fault = tab.map_or(Fault::Syntax(line, "YAML"), |index| Fault::Tab(index + 1));
    // One broken document must not hide those after it.
    let mut documents = Vec::new();
    for document in text.split("\n---") {
        let repaired = first_error(document).map(|_| readable(&straightened(&untabbed(document)), first_error));
        documents.extend(load(repaired.as_deref().unwrap_or(document), budget)?);
    }
    Ok((documents, Some(fault)))
}

/// Parses JSON. Also accepts comments, and the members of an object without its braces.
pub fn parse_json(text: &str, budget: &mut Budget) -> Result<Stream, Fault> {
    // YAML rejects surrogate pairs. They only occur in names and labels, so substitute other characters.
    let mut text = uncommented(text).replace('\t', " ").replace("\\ud", "\\u4").replace("\\uD", "\\u4");
    if text.trim_start().starts_with('"') {
        text = format!("{{{text}}}");
    }
    let Some(line) = first_error(&text) else { return Ok((load(&text, budget)?, None)) };
    check_depth(&text)?;
    let repaired = readable(&text.replace(',', ",\n"), first_error);
    Ok((load(&repaired, budget)?, Some(Fault::Syntax(line.min(text.lines().count()), "JSON"))))
}

/// Fails if `text` exceeds the parser's nesting limit. Only the message tells that error from a syntax error.
fn check_depth(text: &str) -> Result<(), Fault> {
    let error = Parser::new_from_str(text).find_map(Result::err);
    if error.is_some_and(|error| error.info() == "recursion limit exceeded") { Err(Fault::TooDeep) } else { Ok(()) }
}

fn first_error(text: &str) -> Option<usize> {
    Parser::new_from_str(text).find_map(Result::err).map(|error| error.marker().line())
}

/// An unfinished sequence or mapping. A mapping's items alternate between key and value.
struct Open {
    is_map: bool,
    anchor: usize,
    items: Vec<Tree>,
}

impl Open {
    fn close(self) -> Tree {
        if !self.is_map {
            return Tree::List(self.items);
        }
        let (mut entries, mut merged) = (Vec::new(), Vec::new());
        let mut items = self.items.into_iter();
        while let (Some(key), Some(value)) = (items.next(), items.next()) {
            match (key.text().unwrap_or_default(), value) {
                ("<<", Tree::List(maps)) => merged.extend(maps),
                ("<<", map) => merged.push(map),
                (key, value) => entries.push((key.to_string(), value)),
            }
        }
        // The mapping's own keys win over merged ones, and an earlier merge wins over a later one.
        let mut taken: BTreeSet<String> = entries.iter().map(|(key, _)| key.clone()).collect();
        for map in merged {
            if let Tree::Map(inherited) = map {
                entries.extend(inherited.into_iter().filter(|(key, _)| taken.insert(key.clone())));
            }
        }
        Tree::Map(entries)
    }
}

/// Builds the documents up to the first syntax error.
fn load(text: &str, budget: &mut Budget) -> Result<Vec<Tree>, Fault> {
    let mut documents = Vec::new();
    let mut stack: Vec<Open> = Vec::new();
    let mut anchors = BTreeMap::new();
    for (event, _) in Parser::new_from_str(text).map_while(Result::ok) {
        let (anchor, tree) = match event {
            Event::SequenceStart(..) | Event::MappingStart(..) if stack.len() == MAX_DEPTH => {
                return Err(Fault::TooDeep);
            }
            Event::SequenceStart(anchor, _) | Event::MappingStart(anchor, _) => {
                stack.push(Open { is_map: matches!(event, Event::MappingStart(..)), anchor, items: Vec::new() });
                continue;
            }
            Event::SequenceEnd | Event::MappingEnd if let Some(open) = stack.pop() => (open.anchor, open.close()),
            Event::Scalar(value, style, anchor, _) => {
                let is_null = style == ScalarStyle::Plain && ["~", "null", "Null", "NULL"].contains(&&*value);
                (anchor, Tree::Scalar(if is_null { String::new() } else { value.into_owned() }))
            }
            Event::Alias(anchor) => {
                // An anchor that is still open contains its own alias, and would expand forever.
                let tree = anchors.get(&anchor).ok_or(Fault::TooExpanded)?;
                charge(tree, stack.len(), budget)?;
                (0, tree.clone())
            }
            _ => continue,
        };
        if anchor != 0 {
            charge(&tree, 0, budget)?;
            anchors.insert(anchor, tree.clone());
        }
        stack.last_mut().map_or(&mut documents, |open| &mut open.items).push(tree);
    }
    while let Some(open) = stack.pop() {
        stack.last_mut().map_or(&mut documents, |parent| &mut parent.items).push(open.close());
    }
    Ok(documents)
}

/// Charges `budget` for a copy of `tree` placed at `depth`. Fails if the copy is too large or too deep.
fn charge(tree: &Tree, depth: usize, budget: &mut Budget) -> Result<(), Fault> {
    budget.spend(tree.text().map_or(0, str::len))?;
    match tree {
        _ if depth > MAX_DEPTH => Err(Fault::TooDeep),
        Tree::List(items) => items.iter().try_for_each(|item| charge(item, depth + 1, budget)),
        Tree::Map(entries) => entries.iter().try_for_each(|(key, value)| {
            budget.spend(key.len())?;
            charge(value, depth + 1, budget)
        }),
        Tree::Scalar(_) | Tree::Command(_) => Ok(()),
    }
}
